//! The shipped manifests on a cluster, and a controller with their service account.

use std::io::Write as _;
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use k8s_openapi::api::authentication::v1::TokenRequest;
use k8s_openapi::api::coordination::v1::{Lease, LeaseSpec};
use k8s_openapi::api::core::v1::ServiceAccount;
use kube::api::{Patch, PatchParams, PostParams};
use kube::{Api, Client};
use serde_json::{Value, json};

use super::account::{NAME, NAMESPACE};
use super::{Audit, Controller, Testbed, in_effect};

/// A cluster with drainplan installed.
pub struct Installation {
    // Dropped in this order: first the controller, then its server.
    pub controller: Controller,
    pub testbed: Testbed,
}

impl Installation {
    /// Creates the cluster, applies the manifests and starts the controller.
    pub async fn create(name: &str, keep: bool, program: PathBuf) -> Result<Self> {
        Self::on(Testbed::up(name, keep).await?, program).await
    }

    /// Applies the manifests and starts the controller.
    pub async fn on(testbed: Testbed, program: PathBuf) -> Result<Self> {
        let manifests = super::in_repository("manifests");
        testbed.kubectl(&["apply", "--server-side", "-k", &manifests.display().to_string()]).await?;
        // Pods of the Deployment would only be simulated. A real process runs on this machine instead.
        let deployment = format!("deployment/{NAME}");
        testbed.kubectl(&["scale", "--namespace", NAMESPACE, &deployment, "--replicas=0"]).await?;
        testbed.crds_established().await?;
        in_effect::rules(testbed.client()).await?;

        let kubeconfig = kubeconfig(&testbed);
        let token = token(testbed.client(), NAMESPACE, NAME).await?;
        write_private(&kubeconfig, &with_token(testbed.kubeconfig(), &token)?)?;
        let log = testbed.dir().join("logs/controller.log");
        let controller = Controller::new(program, &kubeconfig, NAMESPACE, log)?;
        controller.start().await?;
        Ok(Self { controller, testbed })
    }

    /// Applies a folder of `manifests/components`. Returns when its permissions and its policies are in effect.
    pub async fn add_component(&self, name: &str) -> Result<()> {
        self.testbed.kubectl(&["apply", "--server-side", "-k", &component(name)]).await?;
        in_effect::rules(self.client()).await
    }

    /// Deletes a component, and restarts the controller, which remembers permissions for a while.
    pub async fn remove_component(&self, name: &str) -> Result<()> {
        self.testbed.kubectl(&["delete", "--ignore-not-found", "-k", &component(name)]).await?;
        in_effect::rules(self.client()).await?;
        self.kill_controller().await?;
        self.controller.start().await
    }

    /// Changes how the controller connects to the server from its next start on. Overrides fields of the kubeconfig's
    /// cluster, such as `server`, and returns the path of the kubeconfig.
    pub fn reroute(&self, mut cluster: Value) -> Result<PathBuf> {
        let path = kubeconfig(&self.testbed);
        let mut config: Value = serde_json::from_slice(&std::fs::read(&path)?)?;
        let present = config.pointer_mut("/clusters/0/cluster").context("no cluster in the kubeconfig")?;
        let authority = present.get("certificate-authority").cloned();
        let authority = authority.map(|path| ("certificate-authority".to_owned(), path));
        cluster.as_object_mut().context("no fields of a cluster")?.extend(authority);
        *present = cluster;
        write_private(&path, &config.to_string())?;
        Ok(path)
    }

    /// Writes a kubeconfig with the permissions of a service account, and returns its path.
    pub async fn kubeconfig_of(&self, namespace: &str, account: &str) -> Result<PathBuf> {
        let token = token(self.client(), namespace, account).await?;
        self.kubeconfig_with(&format!("{namespace}-{account}"), &token)
    }

    /// Writes a kubeconfig with a token, and returns its path.
    pub fn kubeconfig_with(&self, name: &str, token: &str) -> Result<PathBuf> {
        let path = self.testbed.dir().join(format!("{name}.kubeconfig"));
        write_private(&path, &with_token(self.testbed.kubeconfig(), token)?)?;
        Ok(path)
    }

    /// Returns the controller's Lease.
    pub async fn lease(&self) -> Result<LeaseSpec> {
        let lease = self.leases().get(NAME).await.context("no lease of the controller")?;
        lease.spec.context("an empty lease")
    }

    /// Kills the controller with SIGKILL and releases its Lease, so that the next one need not wait.
    pub async fn kill_controller(&self) -> Result<()> {
        self.controller.kill()?;
        self.end_lease().await
    }

    /// Ends the lease of a controller that is dead.
    pub async fn end_lease(&self) -> Result<()> {
        let ended = Patch::Merge(json!({"spec": {"holderIdentity": null}}));
        match self.leases().patch(NAME, &PatchParams::default(), &ended).await {
            // It was killed before it had a lease.
            Err(kube::Error::Api(status)) if status.code == 404 => Ok(()),
            ended => ended.map(drop).context("ending the lease"),
        }
    }

    pub fn leases(&self) -> Api<Lease> {
        Api::namespaced(self.client(), NAMESPACE)
    }

    /// Returns a client with all permissions.
    pub fn client(&self) -> Client {
        self.testbed.client()
    }

    /// The server's audit log.
    pub fn audit(&self) -> Audit {
        Audit::new(&self.testbed.audit_log())
    }
}

fn component(name: &str) -> String {
    super::in_repository("manifests/components").join(name).display().to_string()
}

/// Returns the path of the controller's kubeconfig.
fn kubeconfig(testbed: &Testbed) -> PathBuf {
    testbed.dir().join("controller.kubeconfig")
}

async fn token(client: Client, namespace: &str, account: &str) -> Result<String> {
    let accounts: Api<ServiceAccount> = Api::namespaced(client, namespace);
    let asked: TokenRequest =
        serde_json::from_value(json!({"spec": {"audiences": [], "expirationSeconds": 7200}}))?;
    let issued = accounts
        .create_token_request(account, &PostParams::default(), &asked)
        .await
        .with_context(|| format!("no token for the service account {namespace}/{account}"))?;
    issued.status.and_then(|status| status.token).context("the server issued no token")
}

/// Returns a kubeconfig for the same server with a token instead of the administrator's certificate. JSON is valid
/// YAML.
fn with_token(kubeconfig: &Path, token: &str) -> Result<String> {
    let read = kube::config::Kubeconfig::read_from(kubeconfig)?;
    let cluster = read.clusters.first().and_then(|named| named.cluster.as_ref()).context("no cluster")?;
    let cluster: Value = serde_json::to_value(cluster)?;
    let config = json!({
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": NAME,
        "contexts": [{"name": NAME, "context": {"cluster": "testbed", "user": NAME}}],
        "clusters": [{"name": "testbed", "cluster": cluster}],
        "users": [{"name": NAME, "user": {"token": token}}],
    });
    Ok(config.to_string())
}

fn write_private(path: &Path, text: &str) -> Result<()> {
    let mut file =
        std::fs::OpenOptions::new().write(true).create(true).truncate(true).mode(0o600).open(path)?;
    Ok(file.write_all(text.as_bytes())?)
}
