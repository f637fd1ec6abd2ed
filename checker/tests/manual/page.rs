//! Markdown files of the repository.

use crate::manual::block::{self, Block};
use std::fs;
use std::path::{Path, PathBuf};

/// The root of the repository.
pub(crate) fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

/// A Markdown file.
pub(crate) struct Page {
    /// The path from the root of the repository.
    pub(crate) name: String,
    pub(crate) text: String,
}

impl Page {
    /// Reads the page at this path from the root.
    pub(crate) fn read(name: &str) -> Self {
        let text = fs::read_to_string(root().join(name)).unwrap_or_else(|error| panic!("{name}: {error}"));
        Self { name: name.to_owned(), text }
    }

    /// The README, CONTRIBUTING, the pages in `docs/` and those of the example systems.
    pub(crate) fn manual() -> Vec<Self> {
        let of_manual = |page: &Self| page.is_topic() || page.name == "README.md" || page.name == "CONTRIBUTING.md";
        Self::all().into_iter().filter(of_manual).collect()
    }

    /// Returns true for a page in `docs/` or `model/`, and for the page of a daemon, which is named after its folder.
    pub(crate) fn is_topic(&self) -> bool {
        let path = Path::new(&self.name);
        let folder = path.parent().and_then(Path::file_name);
        let is_about_examples = path.starts_with("model") && !path.ends_with("README.md");
        path.starts_with("docs") || is_about_examples || (path.starts_with("daemons") && path.file_stem() == folder)
    }

    /// Every Markdown file except test results.
    pub(crate) fn all() -> Vec<Self> {
        let mut pages: Vec<_> = files("md").iter().map(|name| Self::read(name)).collect();
        pages.sort_by(|a, b| a.name.cmp(&b.name));
        pages
    }

    pub(crate) fn blocks(&self) -> Vec<Block<'_>> {
        block::blocks(&self.text)
    }

    /// Returns true if a test of another crate runs all examples of this page.
    pub(crate) fn has_own_test(&self) -> bool {
        let others =
            ["daemons/", "docs/reference/errors.md", "docs/reference/generated-api.md", "docs/reference/language.md"];
        others.iter().any(|path| self.name.starts_with(path))
    }

    /// The page with whose files this one starts.
    pub(crate) fn previous(&self) -> Option<Self> {
        let name = self.text.lines().find_map(|line| line.strip_prefix("<!-- continues ")?.strip_suffix(" -->"));
        name.map(Self::read)
    }

    pub(crate) fn write(&self, text: &str) {
        fs::write(root().join(&self.name), text).unwrap_or_else(|error| panic!("{}: {error}", self.name));
    }
}

/// The paths of all files with this extension, without build and test results.
pub(crate) fn files(extension: &str) -> Vec<String> {
    let root = root();
    let mut directories = vec![root.clone()];
    let mut files = Vec::new();
    while let Some(directory) = directories.pop() {
        for entry in fs::read_dir(directory).expect("a directory").map(|entry| entry.expect("an entry")) {
            let (path, name) = (entry.path(), entry.file_name().to_string_lossy().into_owned());
            let is_source = !name.starts_with('.') && name != "target" && name != "node_modules" && name != "golden";
            if entry.file_type().expect("a type").is_dir() && is_source {
                directories.push(path);
            } else if path.extension().is_some_and(|end| end == extension) {
                files.push(path.strip_prefix(&root).expect("a path below the root").display().to_string());
            }
        }
    }
    files
}
