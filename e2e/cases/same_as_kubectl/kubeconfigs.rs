//! Kubeconfigs and the global flags of kubectl, on nodes with one pod.

use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, Result, ensure};
use base64::prelude::{BASE64_STANDARD, BASE64_URL_SAFE_NO_PAD, Engine as _};
use futures::FutureExt as _;
use harness::{CaseEnv, Template, command};
use serde_json::{Value, json};

use super::servers;
use super::twin::Ends::{self, Fails, FailsUntouched, Succeeds};
use super::twin::{Twin, all, compare};
use crate::cases::command_limits::administrator;
use crate::cases::drain_command::grant_drain;

/// A row: more flags, `$KUBECONFIG`, and a JSON merge patch of the cluster and the user in the file `config`.
///
/// Unchanged, `config` works. It also has the cluster and the user `good`, which no patch changes. The file `unset` has an empty
/// current-context. Words that begin with `$` are replaced.
type Row = (&'static str, &'static str, &'static str, Ends);

const WRONG_TOKEN: &str = r#"{"user": {"token": "wrong"}}"#;
const NO_USER: &str = r#"{"user": {"token": null}}"#;
const WRONG_SERVER: &str = r#"{"cluster": {"server": "https://127.0.0.1:1"}}"#;
const NO_AUTHORITY: &str = r#"{"cluster": {"certificate-authority": null}}"#;

const ROWS: &[Row] = &[
    // Files.
    ("", "config", "{}", Succeeds),
    ("", "absent:unset::config", "{}", Succeeds),
    ("--kubeconfig config", "absent", "{}", Succeeds),
    ("--kubeconfig absent", "config", "{}", Fails),
    ("--context absent", "config", "{}", Fails),
    (
        "",
        "config",
        r#"{"cluster": {"certificate-authority-data": "", "tls-server-name": ""}, "user": {"client-key": ""}}"#,
        Succeeds,
    ),
    // Flags that replace its values.
    ("", "config", WRONG_TOKEN, Fails),
    ("--token $TOKEN", "config", WRONG_TOKEN, Succeeds),
    ("--user good", "config", WRONG_TOKEN, Succeeds),
    ("--user absent", "config", "{}", Fails),
    ("--cluster good", "config", WRONG_SERVER, Succeeds),
    ("--cluster absent", "config", "{}", Fails),
    ("-s $SERVER", "config", WRONG_SERVER, Succeeds),
    ("--server=$SERVER --token=$TOKEN --certificate-authority=$PKI/ca.crt", "absent", "{}", Succeeds),
    ("", "config", NO_AUTHORITY, Fails),
    ("--insecure-skip-tls-verify", "config", NO_AUTHORITY, Succeeds),
    ("--tls-server-name=wrong.example.dev", "config", "{}", Fails),
    ("--tls-server-name=localhost --request-timeout=60", "config", "{}", Succeeds),
    ("--request-timeout=1ns", "config", "{}", Fails),
    ("--client-certificate=$PKI/admin.crt --client-key=$PKI/admin.key -v 6", "config", NO_USER, Succeeds),
    ("--as nobody", "config", "{}", Fails),
    ("--as somebody --as-group other --as-group system:masters --as-uid 7", "config", "{}", Succeeds),
    // Permissions.
    ("--as system:serviceaccount:$NAMESPACE:drainer", "config", "{}", Succeeds),
    ("--as system:serviceaccount:$NAMESPACE:cordoner", "config", "{}", FailsUntouched),
    (
        "--as system:serviceaccount:$NAMESPACE:drainer --disable-eviction --dry-run=server",
        "config",
        "{}",
        Fails,
    ),
    // Credentials.
    ("", "config", r#"{"user": {"token": null, "tokenFile": "token"}}"#, Succeeds),
    ("", "config", r#"{"user": {"token": null, "tokenFile": "absent"}}"#, Fails),
    (
        "",
        "config",
        r#"{"user": {"token": null, "client-certificate": "$PKI/v1.crt", "client-key": "$PKI/admin.key"}}"#,
        Succeeds,
    ),
    (
        "",
        "config",
        r#"{"user": {"token": null, "client-certificate-data": "$CERTIFICATE", "client-key-data": "$KEY"}}"#,
        Succeeds,
    ),
    (
        "",
        "config",
        r#"{"user": {"token": null, "exec": {$PLUGIN, "args": ["-c", "echo please log in >&2; echo >>runs; cat token.json"]}}}"#,
        Succeeds,
    ),
    (
        "",
        "config",
        r#"{"user": {"token": null, "exec": {$PLUGIN, "args": ["-c", "echo >>runs; cat certificate.json"]}}}"#,
        Succeeds,
    ),
    ("", "config", r#"{"user": {"token": null, "exec": {$PLUGIN, "args": ["-c", "exit 1"]}}}"#, Fails),
    (
        "--token $TOKEN",
        "config",
        r#"{"user": {"token": null, "exec": {$PLUGIN, "args": ["-c", "exit 1"]}}}"#,
        Succeeds,
    ),
    (
        "--client-certificate=$PKI/admin.crt --client-key=$PKI/admin.key",
        "config",
        r#"{"user": {"token": null, "exec": {$PLUGIN, "args": ["-c", "echo please log in >&2; exit 1"]}}}"#,
        Succeeds,
    ),
    (
        "",
        "config",
        r#"{"user": {"token": null, "username": "a", "password": "b", "exec": {$PLUGIN, "args": ["-c", "cat token.json"]}}}"#,
        Fails,
    ),
    (
        "",
        "config",
        r#"{"user": {"token": null, "exec": {$PLUGIN, "interactiveMode": "Always", "args": ["-c", "cat token.json"]}}}"#,
        Fails,
    ),
    (
        "",
        "config",
        r#"{"user": {"token": null, "exec": {$PLUGIN, "interactiveMode": null, "args": ["-c", "cat token.json"]}}}"#,
        Fails,
    ),
    (
        "-s $PLAIN",
        "config",
        r#"{"user": {"token": null, "exec": {$PLUGIN, "args": ["-c", "echo please log in >&2; cat token.json"]}}}"#,
        Fails,
    ),
    (
        "",
        "config",
        r#"{"user": {"token": null, "auth-provider": {$OIDC, "client-id": "public", "refresh-token": "first"}}}}"#,
        Succeeds,
    ),
    (
        "",
        "config",
        r#"{"user": {"token": null, "auth-provider": {$OIDC, "client-id": "private", "client-secret": "secret", "refresh-token": "first"}}}}"#,
        Succeeds,
    ),
    (
        "",
        "config",
        r#"{"user": {"token": null, "auth-provider": {$OIDC, "client-id": "public", "refresh-token": "used"}}}}"#,
        Fails,
    ),
    // Gateways.
    ("-s $THROTTLING", "config", "{}", Succeeds),
    ("-s $BUFFERING", "config", "{}", Succeeds),
];

/// The words that are replaced in a row.
struct Words(Vec<(&'static str, String)>);

impl Words {
    fn fill(&self, text: &str) -> String {
        self.0.iter().fold(text.to_owned(), |text, (word, value)| text.replace(word, value))
    }
}

/// The comparison of case `drains_as_kubectl_drain_does` for 43 kubeconfigs and global flags: tokens, certificates, credential plugins, OIDC, permissions and
/// gateways.
pub async fn connects_as_kubectl_does(env: CaseEnv) -> Result<()> {
    let testbed = &env.installation.testbed;
    let administrator: Value = serde_json::from_slice(&std::fs::read(administrator(&env).await?)?)?;
    let token = administrator["users"][0]["user"]["token"].as_str().context("no token")?.to_owned();
    grant_drain(&env, "drainer", &["get", "patch"], &["create"]).await?;
    grant_drain(&env, "cordoner", &["get", "patch"], &["get"]).await?;
    let pki = testbed.dir().join("pki");
    certificate_of_version_1(&pki).await?;
    let (buffering, throttling) = (servers::buffering(testbed).await?, servers::throttling(testbed).await?);
    let provider = servers::oidc(testbed, token.clone()).await?;
    let expired = format!("e30.{}.e30", BASE64_URL_SAFE_NO_PAD.encode(r#"{"exp": 1000}"#));
    let oidc = format!(
        r#""name": "oidc", "config": {{"idp-issuer-url": "{}", "idp-certificate-authority": "$PKI/ca.crt", "id-token": "{expired}""#,
        provider.url()
    );
    let plugin =
        r#""apiVersion": "client.authentication.k8s.io/v1", "interactiveMode": "Never", "command": "sh""#;
    let words = Words(vec![
        ("$OIDC", oidc),
        ("$PLUGIN", plugin.to_owned()),
        ("$TOKEN", token),
        ("$SERVER", format!("https://{}", testbed.server()?)),
        ("$PLAIN", format!("http://{}", testbed.server()?)),
        ("$BUFFERING", buffering.url()),
        ("$THROTTLING", throttling.url()),
        ("$NAMESPACE", env.name.clone()),
        ("$CERTIFICATE", BASE64_STANDARD.encode(std::fs::read(pki.join("v1.crt"))?)),
        ("$KEY", BASE64_STANDARD.encode(std::fs::read(pki.join("admin.key"))?)),
        ("$PKI", pki.display().to_string()),
    ]);
    let mut rows = Vec::new();
    for (number, row) in ROWS.iter().enumerate() {
        rows.push((format!("{row:?}"), play(&env, &words, number, *row).boxed()));
    }
    all(rows).await
}

/// Signs a certificate for the administrator's key as tutorials do. Without extensions OpenSSL before 3.2 writes version 1.
async fn certificate_of_version_1(pki: &Path) -> Result<()> {
    for line in [
        "req -new -key admin.key -subj /CN=tutorial/O=system:masters -out v1.csr",
        "x509 -req -in v1.csr -CA ca.crt -CAkey ca.key -set_serial 7 -days 1 -out v1.crt",
    ] {
        let mut openssl = Command::new("openssl");
        openssl.args(line.split(' ')).current_dir(pki);
        command(openssl).await?;
    }
    Ok(())
}

async fn play(env: &CaseEnv, words: &Words, number: usize, (flags, files, patch, ends): Row) -> Result<()> {
    let mut twins = Twin::pair(env, number, &format!("NODE --force {}", words.fill(flags))).await?;
    for twin in &mut twins {
        files.clone_into(&mut twin.kubeconfig);
        write_files(&twin.directory, words, patch)?;
        let name = format!("lone-{}", twin.node);
        let template =
            Template::new().only_on(&[&twin.node]).label("kind", "lone").sim("terminate-after", "1s");
        env.namespace.pod(&name, &template).await?;
        env.namespace.all_ready(&name, 1).await?;
    }
    compare(env, &twins, ends).await?;
    let ours = |file: &str| std::fs::read_to_string(twins[1].directory.join(file));
    if patch.contains(">>runs") {
        ensure!(ours("runs")? == "\n", "the plugin has run {} times", ours("runs")?.len());
    }
    if patch.contains("\"first\"") {
        let stored = kube::config::Kubeconfig::from_yaml(&ours("config")?)?;
        let stored = serde_json::to_value(stored)?;
        let tokens = &stored["users"][0]["user"]["auth-provider"]["config"];
        ensure!(
            tokens["refresh-token"] == "second" && tokens["id-token"] == words.fill("$TOKEN"),
            "stored: {tokens}"
        );
        ensure!(
            stored["users"][1]["name"] == "good" && stored["current-context"] == "it",
            "stored: {stored}"
        );
    }
    Ok(())
}

/// Writes the kubeconfigs, a token file that ends in a newline, and what the credential plugins print.
fn write_files(directory: &Path, words: &Words, patch: &str) -> Result<()> {
    let good = json!({
        "cluster": {"server": words.fill("$SERVER"), "certificate-authority": words.fill("$PKI/ca.crt")},
        "user": {"token": words.fill("$TOKEN")},
    });
    let mut changed = good.clone();
    json_patch::merge(&mut changed, &serde_json::from_str(&words.fill(patch))?);
    let both = |kind: &str| json!([{"name": "it", kind: changed[kind]}, {"name": "good", kind: good[kind]}]);
    let config = json!({
        "apiVersion": "v1", "kind": "Config", "current-context": "it",
        "contexts": [{"name": "it", "context": {"cluster": "it", "user": "it"}}],
        "clusters": both("cluster"), "users": both("user"),
    });
    let credential = |status: Value| {
        json!({"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": status})
            .to_string()
    };
    let pem = |file: &str| std::fs::read_to_string(words.fill(file));
    for (file, text) in [
        ("config", config.to_string()),
        ("unset", "current-context: ''\n".to_owned()),
        ("token", words.fill("$TOKEN\n")),
        (
            "token.json",
            credential(json!({"token": words.fill("$TOKEN"), "expirationTimestamp": "2100-01-01T00:00:00Z"})),
        ),
        (
            "certificate.json",
            credential(
                json!({"clientCertificateData": pem("$PKI/v1.crt")?, "clientKeyData": pem("$PKI/admin.key")?}),
            ),
        ),
    ] {
        std::fs::write(directory.join(file), text)?;
    }
    Ok(())
}
