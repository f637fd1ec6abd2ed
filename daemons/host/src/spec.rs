//! The specs of Deployments: a Worker and the weights of its Versions, parsed strictly (WD-03 to WD-10).

use selvedge::wire::WireError;
use selvedge_model::worker_deployment::{Uid, Weight};
use serde::{Deserialize, Deserializer};
use serde_json::Value;
use std::collections::BTreeMap;

/// The sum of the weights of an allocation, in basis points (WD-06).
pub const WHOLE: i64 = 10_000;

/// The maximum number of Versions in one allocation (WD-05).
const MAX_VERSIONS: usize = 8;

/// A complete allocation: a Worker, and its Versions by UID with their weights.
///
/// Two specs are equal exactly if they have the same Worker and the same weights for the same Versions. The order of
/// the list and of the keys does not matter (WD-10).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Spec {
    worker: Uid,
    versions: BTreeMap<Uid, Weight>,
}

impl Spec {
    /// Parses a spec.
    ///
    /// # Errors
    /// If the text is invalid JSON, or deviates from the only valid form: an unknown or duplicate key, `null`, a weight
    /// that is no integer from 1 to 10000, a duplicate Version, or a sum of weights other than 10000 (WD-09). The error
    /// contains the path to the wrong value.
    pub fn from_json(text: &str) -> Result<Self, WireError> {
        selvedge_json::from_str(text).and_then(WrittenSpec::checked)
    }

    /// Reads the spec in a body.
    pub(super) fn from_value(value: &Value) -> Result<Self, WireError> {
        selvedge_json::from_value(value).and_then(WrittenSpec::checked)
    }

    /// The Worker whose new work is distributed.
    #[must_use]
    pub const fn worker(&self) -> &Uid {
        &self.worker
    }

    /// The Versions with their weights, by UID.
    pub fn versions(&self) -> impl ExactSizeIterator<Item = (&Uid, Weight)> {
        self.versions.iter().map(|(version, weight)| (version, *weight))
    }
}

/// A spec whose weights are not checked yet.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WrittenSpec {
    worker: Reference,
    versions: Vec<Item>,
}

impl WrittenSpec {
    fn checked(self) -> Result<Spec, WireError> {
        let versions = allocation(self.versions).map_err(|error| error.under("versions"))?;
        Ok(Spec { worker: self.worker.resource_uid.into(), versions })
    }
}

/// Collects the items of the list by Version, and checks the sum of their weights.
fn allocation(items: Vec<Item>) -> Result<BTreeMap<Uid, Weight>, WireError> {
    if items.is_empty() || items.len() > MAX_VERSIONS {
        return Err(WireError::new(format!("expected 1 to {MAX_VERSIONS} Versions, found {}", items.len())));
    }
    let mut versions = BTreeMap::new();
    for (index, Item { worker_version, weight }) in items.into_iter().enumerate() {
        let version = Uid::from(worker_version.resource_uid);
        if versions.contains_key(&version) {
            let message = format!("the Version `{version}` occurs twice: give it one weight");
            return Err(WireError::new(message).under("resourceUid").under("workerVersion").at_index(index));
        }
        versions.insert(version, weight);
    }
    match versions.values().map(Weight::get).sum() {
        WHOLE => Ok(versions),
        sum => Err(WireError::new(format!("the weights amount to {sum}, not to {WHOLE}"))),
    }
}

/// One entry of `versions` (WD-05).
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Item {
    worker_version: Reference,
    weight: Weight,
}

/// `{"resourceUid": ...}` (WD-04): the only form of a reference to another Resource.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Reference {
    resource_uid: Id,
}

/// A valid UID or name.
#[derive(Deserialize)]
#[serde(try_from = "String")]
pub(super) struct Id(String);

impl TryFrom<String> for Id {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let form = "a letter or digit, then at most 127 of letters, digits, `.`, `_`, `-`";
        if is_id(&text) { Ok(Self(text)) } else { Err(format!("{text:?} cannot be used: expected {form}")) }
    }
}

/// Deserializes a field that is a UID or a name.
pub(super) fn id<'de, D: Deserializer<'de>, T: From<Id>>(deserializer: D) -> Result<T, D::Error> {
    Id::deserialize(deserializer).map(T::from)
}

impl From<Id> for Uid {
    fn from(id: Id) -> Self {
        Self::new(id.0)
    }
}

impl From<Id> for String {
    fn from(id: Id) -> Self {
        id.0
    }
}

/// Returns true if a text is a valid UID or name (HA-12): a letter or digit, followed by at most 127 letters, digits,
/// `.`, `_` or `-`.
#[must_use]
pub fn is_id(text: &str) -> bool {
    text.len() <= 128
        && text.starts_with(|first: char| first.is_ascii_alphanumeric())
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
}
