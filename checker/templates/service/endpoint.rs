//! Calls another service over HTTP.

use axum::http::Uri;
use std::net::IpAddr;
use std::time::Duration;
use ureq::tls::{RootCerts, TlsConfig};

/// The time for a whole call. Without a limit, a server that hangs would keep a thread for ever.
const TIMEOUT: Duration = Duration::from_secs(10);

/// A URL, and a client that blocks while it calls it.
pub(crate) struct Endpoint {
    pub(crate) agent: ureq::Agent,
    pub(crate) url: Uri,
}

impl Endpoint {
    pub(crate) fn new(url: &str) -> Result<Self, &'static str> {
        let url: Uri = url.parse().map_err(|_| "it is no URL: write `https://HOST/PATH`")?;
        let host = url.host().unwrap_or_default().trim_matches(['[', ']']);
        let is_loopback = host == "localhost" || host.parse::<IpAddr>().is_ok_and(|address| address.is_loopback());
        match url.scheme_str() {
            Some("https") => {}
            Some("http") if is_loopback => {}
            _ => return Err("anybody on the way could read or change a call: use `https`"),
        }

        // This fails only if the program has chosen a provider already.
        #[allow(deprecated, reason = "`sqlx` uses it too, and another provider would be a second library")]
        let _ = rustls::crypto::ring::default_provider().install_default();
        let tls = TlsConfig::builder().root_certs(RootCerts::PlatformVerifier).build();
        let config = ureq::Agent::config_builder().tls_config(tls).timeout_global(Some(TIMEOUT));
        // A redirect must not lead to plain HTTP on another host.
        let config = if is_loopback { config.proxy(None).max_redirects(0) } else { config.https_only(true) };
        Ok(Self { agent: config.max_idle_connections(0).build().new_agent(), url })
    }
}
