//! The requests of a caller, completed by the values that the server supplies.
//!
//! A server that knows commands, views and entities only by their names uses [`command`], [`page`] and [`row`]. Each
//! fills in the supplied values and refuses a request that contains others. So what it returns reaches only the rows of
//! the caller's tenant. None of them checks the actor. [`reply`] gives the part of a reply that is meant for the caller.

#[doc(hidden)]
pub use crate::built_key::BuiltKey;
pub use crate::operation::{Action, Operation, UrlParameter};
pub use crate::query::RequestError;

use crate::query::PageRequest;
use crate::storage::Persistent;
use crate::wire::{self, WireError};
use alloc::string::ToString;
use alloc::vec::Vec;
use core::fmt::Debug;
use serde_core::Serialize;
use serde_json::{Map, Value};

/// A store that answers requests. `lifecycle!` implements it.
pub trait Served: Persistent {
    /// The struct of the supplied values, or `()` if the declaration has none.
    type Caller: Serialize + Clone + Debug + Send + Sync + 'static;

    /// The paths of `selvedge export openapi`.
    const OPERATIONS: &'static [Operation];

    /// The name and the supplied parts of each command without `due` and `from`.
    #[doc(hidden)]
    const SENT: &'static [(&'static str, &'static [SuppliedPart])];

    /// The supplied parts of the parameters of each query.
    #[doc(hidden)]
    const ASKED: &'static [&'static [SuppliedPart]] = &[];

    /// The names of the events that are `internal`.
    #[doc(hidden)]
    const INTERNAL_EVENTS: &'static [&'static str] = &[];

    /// The keys that commands build of several inputs.
    #[doc(hidden)]
    const BUILT_KEYS: &'static [BuiltKey] = &[];

    /// The access to the rows of each table.
    #[doc(hidden)]
    const ROWS: &'static [RowAccess];

    /// The actors after the `by` of an operation. If there are none, every caller may use it.
    #[must_use]
    fn permitted_actors(operation: &Operation) -> &[&'static str] {
        operation.actor.as_slice()
    }
}

/// The wire names that lead to a place, and the wire name of the caller's value for it. A list on the way stands for
/// each of its elements.
#[doc(hidden)]
pub type SuppliedPart = (&'static [&'static str], &'static str);

/// The way in which a caller reads a row by its key.
#[doc(hidden)]
#[derive(Debug)]
pub struct RowAccess {
    /// Checks a key, and returns its one form on the wire.
    pub normalize: fn(&Value) -> Result<Value, WireError>,
    /// The tenants in the key, as places in the row.
    pub tenants: &'static [SuppliedPart],
    /// The places in the row that must have the caller's values.
    pub owners: &'static [SuppliedPart],
}

/// A checked request for one row.
#[derive(Clone, Debug)]
pub struct RowRequest {
    table: usize,
    key: Value,
    owners: Vec<(&'static [&'static str], Value)>,
}

impl RowRequest {
    /// The index of the table.
    #[must_use]
    pub fn table(&self) -> usize {
        self.table
    }

    /// The whole key.
    #[must_use]
    pub fn key(&self) -> &Value {
        &self.key
    }

    /// Returns true if the caller may see the row with that key: each field that has the name of a supplied value has
    /// the caller's.
    #[must_use]
    pub fn admits(&self, row: &Value) -> bool {
        self.owners.iter().all(|(path, own)| path.iter().try_fold(row, |value, name| value.get(name)) == Some(own))
    }
}

/// Makes a command of its name and the JSON object of its inputs.
///
/// # Errors
/// If no client sends such a command, or the input contains a supplied value of another caller or does not have its
/// declared form.
pub fn command<S: Served>(caller: &S::Caller, name: &str, mut input: Value) -> Result<S::Command, RequestError> {
    let (name, parts) = S::SENT.iter().find(|(it, _)| *it == name).ok_or_else(|| unknown(name))?;
    fill(&mut input, parts, &wire::to_value(caller)?)?;

    let decode = |input| wire::from_value(&Value::from_iter([(*name, input)]));
    Ok(match S::BUILT_KEYS.iter().find(|key| key.command == *name) {
        Some(key) => decode(key.gathered(input)?).map_err(|error| key.in_request(error))?,
        None => decode(input)?,
    })
}

/// Makes the request for a page from the name of a view and the JSON object of its parameters.
///
/// # Errors
/// If no view with pages has the name, the parameters contain a supplied value of another caller, or they, the limit
/// or the cursor do not fit the view.
pub fn page<S: Served>(
    caller: &S::Caller,
    view: &str,
    mut parameters: Value,
    limit: usize,
    cursor: Option<&str>,
) -> Result<PageRequest, RequestError> {
    let index = S::QUERIES.iter().position(|it| it.name == view).ok_or_else(|| unknown(view))?;
    fill(&mut parameters, S::ASKED[index], &wire::to_value(caller)?)?;
    PageRequest::new::<S>(index, &parameters, limit, cursor)
}

/// Makes the request for a row from the name of its entity and its key without the tenant. A key that is the tenant
/// itself is given as `null`.
///
/// # Errors
/// If no entity has the name, or the key contains another tenant or does not have its declared form.
pub fn row<S: Served>(caller: &S::Caller, entity: &str, key: Value) -> Result<RowRequest, RequestError> {
    let table = S::LAYOUT.tables.iter().position(|it| it.entity == entity).ok_or_else(|| unknown(entity))?;
    let (access, name, caller) = (&S::ROWS[table], S::LAYOUT.tables[table].columns[0].wire, wire::to_value(caller)?);
    let mut row = Value::Object(Map::from_iter((!key.is_null()).then(|| (name.to_string(), key))));
    fill(&mut row, access.tenants, &caller)?;
    let key = (access.normalize)(&row[name]).map_err(|error| error.under(name))?;
    let owners = access.owners.iter().map(|(path, value)| (*path, caller[value].clone())).collect();
    Ok(RowRequest { table, key, owners })
}

/// The JSON of a reply without its `internal` events.
///
/// # Errors
/// As [`wire::to_value`].
pub fn reply<S: Served>(reply: &S::Reply) -> Result<Value, WireError> {
    let is_internal = |event: &Value| S::INTERNAL_EVENTS.iter().any(|name| event.get(name).is_some());
    let mut reply = wire::to_value(reply)?;

    if let Value::Object(members) = &mut reply {
        members.retain(|name, value| match (name.as_str(), value) {
            ("event", event) => !is_internal(event),
            ("more_events", Value::Array(events)) => {
                events.retain(|entry| !is_internal(&entry["event"]));
                !events.is_empty()
            }
            _ => true,
        });
    }
    Ok(reply)
}

fn unknown(name: &str) -> RequestError {
    RequestError::Unknown(name.to_string())
}

fn fill(request: &mut Value, parts: &[SuppliedPart], caller: &Value) -> Result<(), RequestError> {
    let mut each = parts.iter();
    each.try_for_each(|(path, name)| {
        put(request, path, &caller[name]).ok_or_else(|| RequestError::Supplied(path.join(".")))
    })
}

/// Inserts a value at the end of a path, and fails if another one is there. The same one is there if a client sends back
/// a key that it has received. Where the path ends early, the request has no record that could contain the value: it
/// lacks an optional one, or the decoder refuses it.
fn put(place: &mut Value, path: &[&str], value: &Value) -> Option<()> {
    match (place, path) {
        (Value::Array(items), _) => items.iter_mut().try_for_each(|item| put(item, path, value)),
        (Value::Object(fields), [last]) => {
            fields.insert((*last).to_string(), value.clone()).is_none_or(|sent| sent == *value).then_some(())
        }
        (Value::Object(fields), [next, rest @ ..]) => fields.get_mut(*next).map_or(Some(()), |it| put(it, rest, value)),
        _ => Some(()),
    }
}
