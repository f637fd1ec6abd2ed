//! Temporary folders.

use std::fs;
use std::path::Path;
use tempfile::TempDir;

/// An empty folder of one test, removed when this is dropped. Paths of files are texts, as arguments of commands are.
#[derive(Debug)]
pub struct Scratch(TempDir);

#[expect(clippy::missing_panics_doc, reason = "each method fails the test if the file system does")]
impl Scratch {
    /// Makes a folder. The name only helps to recognise it, and need not be unique.
    #[must_use]
    pub fn new(name: &str) -> Self {
        Self(TempDir::with_prefix(format!("selvedge-{name}-")).expect("a folder can be made"))
    }

    /// The folder.
    #[must_use]
    pub fn directory(&self) -> &Path {
        self.0.path()
    }

    /// The path of a file in the folder.
    #[must_use]
    pub fn path(&self, name: &str) -> String {
        self.directory().join(name).to_str().expect("the path is UTF-8").to_owned()
    }

    /// Writes a file and returns its path.
    #[track_caller]
    pub fn file(&self, name: &str, text: impl AsRef<[u8]>) -> String {
        let path = self.path(name);
        fs::write(&path, text).expect("the file can be written");
        path
    }

    /// The text of a file.
    #[must_use]
    #[track_caller]
    pub fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).expect("the file can be read")
    }

    /// The names of all files in the folder, sorted.
    #[must_use]
    pub fn names(&self) -> Vec<String> {
        let entries = fs::read_dir(self.directory()).expect("the folder can be read");
        let mut names: Vec<String> =
            entries.map(|entry| entry.expect("an entry").file_name().into_string().expect("UTF-8")).collect();
        names.sort();
        names
    }
}
