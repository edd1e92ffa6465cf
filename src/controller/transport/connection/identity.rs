//! The client certificate. rustls' own set-up refuses X.509 version 1, which `openssl x509 -req` writes and the API server accepts.

use std::sync::{Arc, Mutex, PoisonError};

use anyhow::{Context as _, bail, ensure};
use base64::prelude::{BASE64_STANDARD, Engine as _};
use kube::config::AuthInfo;
use rustls::client::ResolvesClientCert;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::sign::CertifiedKey;
use rustls::{InconsistentKeys, SignatureScheme};
use secrecy::ExposeSecret;

/// The certificate that new connections show.
#[derive(Debug, Default)]
pub struct Identity(Mutex<Option<Arc<CertifiedKey>>>);

impl Identity {
    /// Replaces the certificate.
    pub fn set(&self, certificate: Option<CertifiedKey>) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = certificate.map(Arc::new);
    }

    fn get(&self) -> Option<Arc<CertifiedKey>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}

impl ResolvesClientCert for Identity {
    fn resolve(&self, _: &[&[u8]], _: &[SignatureScheme]) -> Option<Arc<CertifiedKey>> {
        self.get()
    }

    fn has_certs(&self) -> bool {
        self.get().is_some()
    }
}

/// Returns the certificate of a user of the kubeconfig.
pub fn of_user(user: &AuthInfo) -> anyhow::Result<Option<CertifiedKey>> {
    let chain = user.client_certificate_data.as_deref();
    let chain = data_or_file("client-certificate", chain, user.client_certificate.as_deref())?;
    let key = user.client_key_data.as_ref().map(ExposeSecret::expose_secret);
    match (chain, data_or_file("client-key", key, user.client_key.as_deref())?) {
        (Some(chain), Some(key)) => from_pem(&chain, &key).map(Some),
        (Some(_), None) => bail!("there is a client-certificate, but no client-key"),
        (None, _) => Ok(None),
    }
}

/// Returns what a kubeconfig has in base64, or else in a file.
pub fn data_or_file(field: &str, data: Option<&str>, file: Option<&str>) -> anyhow::Result<Option<Vec<u8>>> {
    if let Some(data) = data {
        let decoded = BASE64_STANDARD.decode(data.split_whitespace().collect::<String>()).ok();
        return decoded.map(Some).with_context(|| format!("{field}-data is not base64"));
    }
    file.map(|file| std::fs::read(file).with_context(|| format!("cannot read the {field} {file}")))
        .transpose()
}

/// Reads certificates in PEM. Other sections are skipped.
pub fn certificates(pem: &[u8]) -> Vec<CertificateDer<'static>> {
    CertificateDer::pem_slice_iter(pem).map_while(Result::ok).collect()
}

/// Reads a certificate and its key. The parser's errors may quote the key, so they are dropped.
pub fn from_pem(chain: &[u8], key: &[u8]) -> anyhow::Result<CertifiedKey> {
    let chain = certificates(chain);
    ensure!(!chain.is_empty(), "the client certificate is not in the format PEM");
    let key = PrivateKeyDer::from_pem_slice(key).ok().context("the client key is not in the format PEM")?;
    let key = rustls::crypto::ring::sign::any_supported_type(&key).context("cannot use the client key")?;
    let certified = CertifiedKey::new(chain, key);
    // The key of a certificate of version 1 cannot be compared.
    let mismatch = rustls::Error::InconsistentKeys(InconsistentKeys::KeyMismatch);
    ensure!(
        certified.keys_match() != Err(mismatch),
        "the client key does not belong to the client certificate"
    );
    Ok(certified)
}
