//! Reads the URL of a `PostgreSQL` database. `sqlx` ignores the parameters that it does not know, also those by which
//! other drivers ask for TLS, and logs their values, of which one may be a password.

use percent_encoding::percent_decode_str;
use sqlx::postgres::{PgConnectOptions, PgSslMode};
use std::net::IpAddr;
use std::path::Path;

/// The parameters that are left to `sqlx`, apart from `options[NAME]`.
const KNOWN: &str =
    "sslcert ssl-cert sslkey ssl-key statement-cache-capacity host port dbname user password application_name options";
/// A parameter with one of these in its name is about encryption.
const TLS_WORDS: [&str; 6] = ["ssl", "tls", "encrypt", "secure", "channelbinding", "gssenc"];
/// The parameters of `libpq` that only adjust TLS if it is used.
const TLS_DETAILS: &str = "sslcompression sslkeylogfile sslmaxprotocolversion sslminprotocolversion sslpassword sslsni";
/// The values that allow plain text. The last is the default of `sslnegotiation`.
const OPTIONAL: &str = "0 false no off disable disabled allow prefer preferred postgres";

/// Finds the value of an environment variable.
type Environment<'a> = &'a dyn Fn(&str) -> Option<String>;

/// A parameter of the URL, or an environment variable.
struct Setting {
    name: String,
    value: String,
}

/// All that decides about TLS.
struct TlsSettings {
    mode: Option<Setting>,
    /// The only authority, or `system`.
    root: Option<Setting>,
    /// An authority in addition to those of the system.
    extra_root: Option<Setting>,
    /// The address that replaces that of the host.
    address: Option<Setting>,
    /// The names of other settings, each with the least mode that it asks for.
    demands: Vec<(String, PgSslMode)>,
}

/// Returns options with at least the TLS that any setting asks for. Another host is verified unless one names a mode.
pub(crate) fn connect_options(url: &str) -> sqlx::Result<PgConnectOptions> {
    connect_options_in(url, &|name| Some(std::env::var_os(name)?.to_string_lossy().into_owned()))
}

fn connect_options_in(url: &str, environment: Environment) -> sqlx::Result<PgConnectOptions> {
    let (base, query) = url.trim().split_once('?').unwrap_or((url.trim(), ""));
    let mut tls = TlsSettings::of(environment);
    let mut kept = Vec::new();

    for parameter in query.split('&').filter(|parameter| !parameter.is_empty()) {
        let decoded = percent_decode_str(parameter).decode_utf8_lossy();
        let (name, value) = decoded.split_once('=').unwrap_or((&decoded, ""));
        // Without `=`, the text may be a part of a password.
        let shown = if decoded.contains('=') { name } else { "" };
        if ["sslmode=", "ssl="].iter().any(|inner| normalized(value).contains(inner)) && name != "password" {
            return Err(refusal(format!("write `&` after the value of `{name}`")));
        }

        let setting = Some(Setting { name: name.to_owned(), value: value.to_owned() });
        match name {
            "sslmode" | "ssl-mode" => tls.mode = setting,
            "sslrootcert" | "ssl-root-cert" | "ssl-ca" => tls.root = setting,
            "extra-root-cert" => tls.extra_root = setting,
            "hostaddr" => {
                tls.address = setting;
                kept.push(parameter);
            }
            _ if is_listed(KNOWN, name) || name.starts_with("options[") => kept.push(parameter),
            _ if normalized(name) == "sslmode" => return Err(refusal(format!("write `sslmode` in place of `{name}`"))),
            _ if is_about_certificates(&normalized(name)) => {
                return Err(refusal(format!(
                    "the driver would ignore `{shown}`: remove it. Certificates are named by `sslrootcert`, \
                     `extra-root-cert` and `sslcert`"
                )));
            }
            _ => {
                if let Some(mode) = demanded_mode(&normalized(name), &normalized(value)) {
                    tracing::warn!(name = shown, "an unknown parameter of the database's URL only makes TLS mandatory");
                    tls.demands.push((shown.to_owned(), mode));
                } else {
                    tracing::warn!(name = shown, "the URL of the database has an unknown parameter");
                }
            }
        }
    }
    tls.apply(format!("{base}?{}", kept.join("&")).parse()?, environment)
}

impl TlsSettings {
    fn of(environment: Environment) -> Self {
        let variable = |name: &str| Some(Setting { name: name.to_owned(), value: environment(name)? });
        Self {
            mode: variable("PGSSLMODE"),
            root: variable("PGSSLROOTCERT"),
            extra_root: None,
            address: variable("PGHOSTADDR"),
            demands: Vec::new(),
        }
    }

    fn apply(mut self, options: PgConnectOptions, environment: Environment) -> sqlx::Result<PgConnectOptions> {
        if let Some(system) = self.root.take_if(|root| root.value == "system") {
            self.demands.push((system.name, PgSslMode::VerifyFull));
        }
        if let Some(extra) = &self.extra_root {
            self.demands.push((extra.name.clone(), PgSslMode::VerifyFull));
        }
        let mode = self.mode(&options)?;

        // `sqlx` has read `PGSSLROOTCERT` too, even if the URL replaces it.
        let options = options.ssl_mode(mode).ssl_root_cert_from_pem(Vec::new());
        match (self.root.filter(|root| !root.value.is_empty()), self.extra_root, mode) {
            (_, _, PgSslMode::Disable) => Ok(options),
            (Some(root), Some(extra), _) => Err(refusal(format!(
                "`{}` allows no other root than its own: remove one of it and `{}`",
                root.name, extra.name
            ))),
            (Some(root), None, _) => {
                require_only_root(&root, environment)?;
                // As in `libpq`, a root is verified in the weaker modes too.
                Ok(options.ssl_mode(stricter(mode, PgSslMode::VerifyCa)).ssl_root_cert(root.value))
            }
            (None, Some(extra), _) => Ok(options.ssl_root_cert(extra.value)),
            (None, None, PgSslMode::VerifyCa) => Err(refusal(
                "`verify-ca` would accept the public certificate of any host: write `verify-full`, or name your \
                 authority by `sslrootcert=FILE`",
            )),
            (None, None, _) => Ok(options),
        }
    }

    fn mode(&self, options: &PgConnectOptions) -> sqlx::Result<PgSslMode> {
        let named = match &self.mode {
            Some(Setting { name, value }) => {
                let modes = "disable, allow, prefer, require, verify-ca or verify-full";
                let mode = value.parse().map_err(|_| refusal(format!("give `{name}` one of the values {modes}")))?;
                if let (PgSslMode::Disable, Some((other, _))) = (mode, self.demands.first()) {
                    return Err(refusal(format!(
                        "`{other}` asks for TLS, and `{name}` disables it: remove one of them"
                    )));
                }
                mode
            }
            None if self.is_local(options) => PgSslMode::Prefer,
            None => PgSslMode::VerifyFull,
        };
        Ok(self.demands.iter().map(|(_, mode)| *mode).fold(named, stricter))
    }

    fn is_local(&self, options: &PgConnectOptions) -> bool {
        let is_loopback = |host: &str| {
            let address = host.trim_matches(['[', ']']).parse::<IpAddr>();
            host.eq_ignore_ascii_case("localhost") || address.is_ok_and(|address| address.is_loopback())
        };
        let host = options.get_host();
        let is_local_host = options.get_socket().is_some() || host.starts_with('/') || is_loopback(host);
        is_local_host && self.address.as_ref().is_none_or(|address| is_loopback(&address.value))
    }
}

/// In every mode, `sqlx` adds a root file to the roots of the system. Only these variables can replace those.
fn require_only_root(root: &Setting, environment: Environment) -> sqlx::Result<()> {
    let replaces_system = environment("SSL_CERT_FILE").is_some_and(|file| Path::new(&file) == Path::new(&root.value));
    if replaces_system && environment("SSL_CERT_DIR").is_none_or(|folders| folders.is_empty()) {
        return Ok(());
    }
    Err(refusal(format!(
        "the driver would trust the authorities of the system besides that of `{}`: to trust both, replace it by \
         `extra-root-cert=FILE` in the URL; to make the whole program trust only yours, set `SSL_CERT_FILE` to the \
         same path, and unset `SSL_CERT_DIR`",
        root.name
    )))
}

/// Returns true if a parameter may name an authority, or a list of revoked certificates.
fn is_about_certificates(name: &str) -> bool {
    ["cert", "crl", "trust"].iter().any(|word| name.contains(word))
        || is_listed("ca cafile sslca tlsca tlscafile", name)
}

fn demanded_mode(name: &str, value: &str) -> Option<PgSslMode> {
    if !TLS_WORDS.iter().any(|word| name.contains(word)) || is_listed(TLS_DETAILS, name) || is_listed(OPTIONAL, value) {
        return None;
    }
    Some(match value {
        "verifyca" => PgSslMode::VerifyCa,
        "verifyfull" | "strict" => PgSslMode::VerifyFull,
        _ => PgSslMode::Require,
    })
}

fn stricter(first: PgSslMode, second: PgSslMode) -> PgSslMode {
    if strictness(second) > strictness(first) { second } else { first }
}

fn strictness(mode: PgSslMode) -> u8 {
    match mode {
        PgSslMode::Disable | PgSslMode::Allow | PgSslMode::Prefer => 0,
        PgSslMode::Require => 1,
        PgSslMode::VerifyCa => 2,
        PgSslMode::VerifyFull => 3,
    }
}

fn normalized(text: &str) -> String {
    text.replace(['_', '-', '+', ' '], "").to_ascii_lowercase()
}

fn is_listed(words: &str, word: &str) -> bool {
    words.split(' ').any(|listed| listed == word)
}

fn refusal(remedy: impl Into<sqlx::error::BoxDynError>) -> sqlx::Error {
    sqlx::Error::Configuration(remedy.into())
}

#[cfg(test)]
mod tests;
