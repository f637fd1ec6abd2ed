//! The place from which a new crate takes the crates of Selvedge.

use serde_json::Value;
use std::path::{Path, PathBuf};

/// The root of the repository in which this program was compiled.
const BUILT_IN: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/..");

/// The place from which a new crate takes the crates of Selvedge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Source {
    /// A clone of the repository, by its path.
    Clone(PathBuf),
    /// The repository at a URL, at one revision if that is known.
    Git {
        /// The URL, as git knows it.
        url: String,
        /// The commit.
        rev: Option<String>,
    },
    /// The registry, from this version on.
    Registry(String),
}

impl Source {
    /// The source that `--selvedge` names: a URL, or the directory of a clone.
    ///
    /// # Errors
    /// If the directory holds no clone.
    pub fn named(name: &str) -> Result<Self, String> {
        let repository = git_url(name).map(|url| Self::Git { url, rev: None });
        clone_at(Path::new(name)).or(repository).ok_or_else(|| {
            format!("`{name}` is no repository of Selvedge: name its URL or the directory of a clone with `--selvedge`")
        })
    }

    /// The source of this program. It is the first of these that exists:
    ///
    /// 1. the repository from which cargo installed the program into the directory in which it lies,
    /// 2. the clone in which it was built,
    /// 3. the repository from which cargo installed it into cargo's home, the default root,
    /// 4. the registry.
    #[must_use]
    pub fn of_this_program() -> Self {
        let home = cargo_home();
        // A checkout in cargo's home belongs to its cache, and is no clone to depend on.
        let is_built_in_cache = home.as_ref().is_some_and(|home| Path::new(BUILT_IN).starts_with(home));
        let clone = if is_built_in_cache { None } else { clone_at(Path::new(BUILT_IN)) };
        // `cargo install --root ROOT` writes `ROOT/bin/selvedge`.
        let beside_program = || installed_in(std::env::current_exe().ok()?.parent()?.parent()?);
        let source = beside_program().or(clone).or_else(|| installed_in(&home?));
        source.unwrap_or_else(|| Self::Registry(env!("CARGO_PKG_VERSION").to_owned()))
    }

    /// A warning with its remedy, unless any machine can fetch Selvedge from here.
    pub(crate) fn caveat(&self) -> Option<&'static str> {
        match self {
            Self::Git { url, .. } if !url.starts_with("file:") => None,
            Self::Clone(_) | Self::Git { .. } => Some(
                "only this machine can build it, because Cargo.toml names Selvedge by a path; for CI or Docker, use `--selvedge URL`",
            ),
            Self::Registry(_) => Some(
                "Cargo cannot build it while Selvedge is not on crates.io, and no clone was found; use `--selvedge URL` or \
                 `--selvedge PATH`",
            ),
        }
    }

    /// The value of a dependency in `Cargo.toml` on the crate in this folder of the repository.
    pub(super) fn dependency(&self, folder: &str) -> String {
        self.dependency_with(folder, None)
    }

    /// The same, with a feature of the crate.
    pub(super) fn dependency_with(&self, folder: &str, feature: Option<&str>) -> String {
        // A JSON string is a TOML string.
        let quoted = |text: &str| Value::from(text).to_string();
        let place = match self {
            Self::Clone(root) => format!("path = {}", quoted(&root.join(folder).display().to_string())),
            Self::Git { url, rev: None } => format!("git = {}", quoted(url)),
            Self::Git { url, rev: Some(rev) } => format!("git = {}, rev = {}", quoted(url), quoted(rev)),
            Self::Registry(version) if feature.is_none() => return quoted(version),
            Self::Registry(version) => format!("version = {}", quoted(version)),
        };
        let features = feature.map_or_else(String::new, |feature| format!(", features = [{}]", quoted(feature)));
        format!("{{ {place}{features} }}")
    }
}

/// The URL of a repository in a form that Cargo accepts. Git also has the short form `user@host:path`.
fn git_url(name: &str) -> Option<String> {
    if name.contains("://") {
        return Some(name.to_owned());
    }

    let (login, path) = name.split_once(':')?;
    let is_short_form = login.contains('@') && !login.contains('/');
    if is_short_form { Some(format!("ssh://{login}/{}", path.trim_start_matches('/'))) } else { None }
}

/// The clone of the repository in this directory, if there is one.
fn clone_at(path: &Path) -> Option<Source> {
    let is_whole = has_crate(path, "runtime", "selvedge") && has_crate(path, "checker/engine", "selvedge-engine");
    if is_whole { canonical(path).map(Source::Clone) } else { None }
}

fn has_crate(root: &Path, folder: &str, name: &str) -> bool {
    let manifest = std::fs::read_to_string(root.join(folder).join("Cargo.toml")).unwrap_or_default();
    manifest.lines().any(|line| line.trim() == format!("name = \"{name}\""))
}

/// The canonical path, without the prefix `\\?\` that it has on Windows. Cargo's own paths lack that prefix.
fn canonical(path: &Path) -> Option<PathBuf> {
    let path = std::fs::canonicalize(path).ok()?;
    Some(path.to_str().and_then(without_verbatim_prefix).map_or(path, PathBuf::from))
}

fn without_verbatim_prefix(path: &str) -> Option<String> {
    let rest = path.strip_prefix(r"\\?\")?;
    let has_drive = rest.get(1..3) == Some(r":\");
    if has_drive { Some(rest.to_owned()) } else { rest.strip_prefix(r"UNC\").map(|share| format!(r"\\{share}")) }
}

fn cargo_home() -> Option<PathBuf> {
    let home = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    home.or_else(|| Some(std::env::home_dir()?.join(".cargo"))).and_then(|home| canonical(&home))
}

/// The git repository from which cargo installed this program into the directory `root`.
fn installed_in(root: &Path) -> Option<Source> {
    installed_from(&std::fs::read_to_string(root.join(".crates2.json")).ok()?)
}

/// The git repository from which cargo installed this program, according to cargo's list of installed programs.
fn installed_from(list: &str) -> Option<Source> {
    let list: Value = serde_json::from_str(list).ok()?;
    // `selvedge-checker 0.1.0 (git+https://example.org/selvedge?branch=main#0123abc)`
    let prefix = format!("{} {} (git+", env!("CARGO_PKG_NAME"), env!("CARGO_PKG_VERSION"));
    let source = list["installs"].as_object()?.keys().find_map(|package| package.strip_prefix(&prefix))?;
    let (url, rev) = source.strip_suffix(')')?.rsplit_once('#')?;
    let url = url.split_once('?').map_or(url, |(url, _)| url);
    Some(Source::Git { url: url.to_owned(), rev: Some(rev.to_owned()) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_repository_of_an_installed_program_is_found() {
        let package = |source: &str| {
            let version = env!("CARGO_PKG_VERSION");
            format!(
                r#"{{"installs": {{"bat 1.0.0 (git+https://x#1)": {{}}, "selvedge-checker {version} ({source})": {{}}}}}}"#
            )
        };
        let git = |url: &str, rev: &str| Some(Source::Git { url: url.to_owned(), rev: Some(rev.to_owned()) });
        assert_eq!(
            installed_from(&package("git+https://example.org/s?branch=main#0a1b")),
            git("https://example.org/s", "0a1b")
        );
        assert_eq!(installed_from(&package("git+file:///srv/s#0a1b")), git("file:///srv/s", "0a1b"));
        assert_eq!(installed_from(&package("path+file:///srv/s")), None);
        assert_eq!(installed_from("{"), None);
    }

    #[test]
    fn paths_of_windows_get_their_usual_form() {
        assert_eq!(without_verbatim_prefix(r"\\?\C:\a b").as_deref(), Some(r"C:\a b"));
        assert_eq!(without_verbatim_prefix(r"\\?\UNC\server\share").as_deref(), Some(r"\\server\share"));
        assert_eq!(without_verbatim_prefix(r"\\?\Volume{1}\a"), None);
        assert_eq!(without_verbatim_prefix("/a"), None);
    }

    #[test]
    fn dependencies_are_valid_toml_for_any_path() {
        let dependency = Source::Clone(PathBuf::from("/a \"b\"")).dependency("runtime");
        assert_eq!(dependency, r#"{ path = "/a \"b\"/runtime" }"#);
        assert_eq!(Source::Registry("0.1.0".to_owned()).dependency("runtime"), r#""0.1.0""#);
        let git = Source::Git { url: "https://example.org/s".to_owned(), rev: Some("0a1b".to_owned()) };
        assert_eq!(git.dependency("runtime"), r#"{ git = "https://example.org/s", rev = "0a1b" }"#);
    }
}
