//! The internal identity of a workload's content, which customers must not see.

use std::fmt;
use std::sync::Arc;

/// The internal identity of the thing that a workload runs.
///
/// It is carried and compared, and written to no output (RC-22): it has no `Display` and no `Serialize`, its `Debug`
/// hides the text, and nothing outside this crate can read the text back.
///
/// ```
/// # use selvedge_reconcile::BlobId;
/// let blob = BlobId::new("blob");
/// assert!(blob.clone() == blob && blob < BlobId::from("blob-2"));
/// assert_eq!(format!("{blob:?}"), "BlobId(redacted)");
/// # assert_eq!(format!("{}", "blob"), "blob");
/// # assert_eq!(serde_json::to_string(&"blob").unwrap(), "\"blob\"");
/// ```
///
/// A text for people, a document on the wire and the text itself do not compile:
///
/// ```compile_fail,E0277
/// # use selvedge_reconcile::BlobId;
/// format!("{}", BlobId::new("blob"));
/// ```
/// ```compile_fail,E0277
/// # use selvedge_reconcile::BlobId;
/// serde_json::to_string(&BlobId::new("blob")).unwrap();
/// ```
/// ```compile_fail,E0616
/// # use selvedge_reconcile::BlobId;
/// let _: &str = &BlobId::new("blob").0;
/// ```
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BlobId(Arc<str>);

impl BlobId {
    /// Creates an identity from a text.
    #[must_use]
    pub fn new(text: impl Into<Arc<str>>) -> Self {
        Self(text.into())
    }

    /// The text, for the label in which the engine stores it. Only operators can read an engine's labels.
    #[cfg(feature = "docker")]
    pub(crate) fn for_label(&self) -> &str {
        &self.0
    }
}

impl From<&str> for BlobId {
    fn from(text: &str) -> Self {
        Self::new(text)
    }
}

impl fmt::Debug for BlobId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("BlobId(redacted)")
    }
}
