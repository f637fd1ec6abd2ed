//! Images, and the logins to their registries.

use super::DockerError;
use super::connection::Client;
use super::error::found;
use crate::relaxed::relaxed;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use bollard::auth::DockerCredentials;
use bollard::query_parameters::{CreateImageOptionsBuilder, InspectImageOptions};
use futures_util::TryStreamExt;
use serde_json::Value;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// The name under which `docker login` stores the login to Docker Hub.
const DOCKER_HUB: &str = "https://index.docker.io/v1/";

/// Fetches an image unless it is available.
pub(super) async fn ensure(client: &Client, name: &str, logins: Option<PathBuf>) -> Result<(), DockerError> {
    let about = |error: DockerError| error.about(&format!("image `{name}`"));
    let inspected = client.convert(client.docker.inspect_image(name, None::<InspectImageOptions>).await);
    if found(inspected).map_err(about)?.is_some() {
        return Ok(());
    }
    let login = match logins {
        None => None,
        Some(file) => {
            let registry = registry(name).to_owned();
            let read = tokio::task::spawn_blocking(move || login(&file, &registry)).await;
            read.unwrap_or_else(|error| Err(error.to_string())).map_err(DockerError::refused).map_err(about)?
        }
    };
    let options = CreateImageOptionsBuilder::new().from_image(&with_tag(name)).build();
    let pulled = client.docker.create_image(Some(options), None, login);
    client.convert(pulled.try_for_each(|_progress| async { Ok(()) }).await).map_err(about)
}

/// Adds the default tag to a name. Without a tag, the engine would fetch every image of the repository.
fn with_tag(name: &str) -> String {
    let last = name.rsplit('/').next().unwrap_or(name);
    if last.contains([':', '@']) { name.to_owned() } else { format!("{name}:latest") }
}

/// The registry of an image, by the name that `docker login` uses.
fn registry(name: &str) -> &str {
    match name.split_once('/') {
        Some(("docker.io" | "index.docker.io", _)) => DOCKER_HUB,
        Some((first, _)) if first.contains(['.', ':']) || first == "localhost" => first,
        _ => DOCKER_HUB,
    }
}

/// Reads the login to a registry from a configuration file of the Docker command, or from the credential helper that
/// the file names.
fn login(file: &Path, registry: &str) -> Result<Option<DockerCredentials>, String> {
    let fail = |error: &dyn std::fmt::Display| format!("{}: {error}", file.display());
    let bytes = match fs::read(file) {
        Ok(bytes) => bytes,
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(None),
        Err(error) => return Err(fail(&error)),
    };
    let text = relaxed(&selvedge_json::text_of(&bytes).map_err(|error| fail(&error))?);
    if text.trim().is_empty() {
        return Ok(None);
    }
    let config: Value = serde_json::from_str(&text).map_err(|error| fail(&error))?;
    let helper = config["credHelpers"][registry].as_str().or(config["credsStore"].as_str());
    if let Some(helper) = helper.filter(|helper| !helper.is_empty()) {
        return ask_helper(helper, registry).map_err(|error| fail(&error));
    }
    // Like the Docker command, accepts an entry under a URL of the registry.
    let by_url = || config["auths"].as_object()?.iter().find(|(key, _)| host_name(key) == host_name(registry));
    let Some(entry) = config["auths"].get(registry).or_else(|| Some(by_url()?.1)) else { return Ok(None) };
    let login = |username: &str, password: &str| DockerCredentials {
        username: Some(username.to_owned()),
        password: Some(password.to_owned()),
        identitytoken: entry["identitytoken"].as_str().map(str::to_owned),
        serveraddress: Some(registry.to_owned()),
        ..DockerCredentials::default()
    };
    let Some(auth) = entry["auth"].as_str() else { return Ok(None) };
    let decoded = STANDARD.decode(auth).ok().and_then(|bytes| String::from_utf8(bytes).ok());
    match decoded.as_deref().and_then(|text| text.split_once(':')) {
        Some((username, password)) => Ok(Some(login(username, password))),
        None => Err(fail(&format!("the login to `{registry}` is none: run `docker login {registry}` again"))),
    }
}

/// Removes the scheme and the path from the name of a registry.
fn host_name(registry: &str) -> &str {
    let rest = registry.split_once("://").map_or(registry, |(_, rest)| rest);
    rest.split_once('/').map_or(rest, |(host, _)| host)
}

/// Asks a credential helper of the Docker command.
fn ask_helper(helper: &str, registry: &str) -> Result<Option<DockerCredentials>, String> {
    let program = format!("docker-credential-{helper}");
    let fail = |error: std::io::Error| format!("`{program}`: {error}");
    let mut child = Command::new(&program)
        .arg("get")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .map_err(fail)?;
    if let Some(mut input) = child.stdin.take() {
        // A helper may answer and exit before it has read its input.
        let _ = input.write_all(registry.as_bytes());
    }
    let output = child.wait_with_output().map_err(fail)?;
    // A helper fails if it has no login for the registry.
    let Ok(answer) = serde_json::from_slice::<Value>(&output.stdout) else { return Ok(None) };
    let text = |name: &str| answer[name].as_str().map(str::to_owned);
    let is_token = answer["Username"] == "<token>";
    Ok(Some(DockerCredentials {
        username: text("Username").filter(|_| !is_token),
        password: text("Secret").filter(|_| !is_token),
        identitytoken: text("Secret").filter(|_| is_token),
        serveraddress: Some(registry.to_owned()),
        ..DockerCredentials::default()
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_image_without_a_tag_means_latest() {
        let names = [
            ("nginx", "nginx:latest"),
            ("nginx:1", "nginx:1"),
            ("localhost:5000/app", "localhost:5000/app:latest"),
            ("localhost:5000/app:2", "localhost:5000/app:2"),
            ("app@sha256:00", "app@sha256:00"),
        ];
        for (name, expected) in names {
            assert_eq!(with_tag(name), expected);
        }
    }

    #[test]
    fn the_login_comes_from_the_configuration_of_docker() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("config.json");
        let auth = STANDARD.encode("user:pass:word");
        fs::write(&file, format!(r#"{{"auths":{{"localhost:5000":{{"auth":"{auth}"}},"{DOCKER_HUB}":{{}}}}}}"#))
            .unwrap();
        let found = login(&file, registry("localhost:5000/app:1")).unwrap().expect("there is one");
        assert_eq!((found.username.as_deref(), found.password.as_deref()), (Some("user"), Some("pass:word")));
        for image in ["nginx", "library/nginx", "registry.example/app"] {
            assert_eq!(login(&file, registry(image)), Ok(None), "{image}");
        }
        assert_eq!(login(&folder.path().join("none"), "a"), Ok(None));
        fs::write(&file, r#"{"auths":{"a":{"auth":"!"}}}"#).unwrap();
        let message = login(&file, "a").expect_err("it is no login");
        assert!(message.ends_with("the login to `a` is none: run `docker login a` again"), "{message}");
    }
}
