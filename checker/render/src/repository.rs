//! Paths from the root of the repository, as code hosts read them.

use std::env;
use std::path::{Component, Path, PathBuf};

/// The path of a file from the root of the repository. GitHub Actions names the root in `GITHUB_WORKSPACE`; elsewhere,
/// and for files outside of it, the path stays as it is.
pub(super) fn path_in_repository(path: &str) -> String {
    let root = env::var_os("GITHUB_WORKSPACE").filter(|root| !root.is_empty());
    let inside = root.zip(env::current_dir().ok()).and_then(|(root, here)| inside(path, &here, Path::new(&root)));
    inside.unwrap_or_else(|| path.to_owned())
}

fn inside(path: &str, here: &Path, root: &Path) -> Option<String> {
    let mut whole = PathBuf::new();
    for component in here.join(path).components() {
        match component {
            Component::CurDir => {}
            Component::ParentDir => drop(whole.pop()),
            other => whole.push(other),
        }
    }
    Some(whole.strip_prefix(root).ok()?.to_str()?.replace('\\', "/"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_start_at_the_root_of_the_repository() {
        let inside = |path, here: &str| inside(path, Path::new(here), Path::new("/r"));
        assert_eq!(inside("src/a.rs", "/r/model").as_deref(), Some("model/src/a.rs"));
        assert_eq!(inside("./../b.life", "/r/model").as_deref(), Some("b.life"));
        assert_eq!(inside("/r/c.life", "/elsewhere").as_deref(), Some("c.life"));
        assert_eq!(inside("../../c.life", "/r/model"), None);
    }
}
