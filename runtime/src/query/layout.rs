//! The constant description of a query, which `lifecycle!` writes.

use crate::Timestamp;
use crate::storage::ColumnType;
use crate::wire::WireError;
use alloc::string::String;
use serde_json::Value;

/// A view that is read in pages.
#[derive(Debug)]
pub struct QueryLayout {
    /// The declared name.
    pub name: &'static str,
    /// The name of the first actor that may read it. `None` is any actor.
    pub actor: Option<&'static str>,
    /// The parameters that a client sends.
    pub parameters: &'static [QueryParameter],
    /// The index of the table.
    pub table: usize,
    /// The SQL view that has the rows of the filter, with the value of index `n` as `selvedge_n`.
    pub sql_view: &'static str,
    /// The values by which rows are selected and sorted.
    pub values: &'static [SortedValue],
    /// The comparisons with parameters.
    pub selectors: &'static [Selector],
    /// The condition that is tested on each row that the index finds.
    #[doc(hidden)]
    pub related: Option<RelatedTest>,
    /// The order: indices of values, each with true if it descends.
    pub order: &'static [(usize, bool)],
    /// The wire name of each column in the view, and in the row.
    pub shown: &'static [(&'static str, &'static str)],
    /// Checks the JSON of all parameters, and returns its one form on the wire.
    pub normalize: fn(&Value) -> Result<Value, WireError>,
}

/// A parameter of a view.
#[derive(Debug)]
pub struct QueryParameter {
    /// The name on the wire.
    pub wire: &'static str,
    /// The kind of its JSON.
    pub ty: ColumnType,
    /// True if it can be absent.
    pub optional: bool,
}

/// A single value of a row.
#[derive(Debug)]
pub struct SortedValue {
    /// The wire names that lead to it.
    pub path: &'static [&'static str],
    /// Its order.
    pub kind: SortKind,
}

/// The comparison of a value of a row with a parameter. It is left out if the parameter is absent.
#[derive(Debug)]
pub struct Selector {
    /// The index of the left operand in [`QueryLayout::values`].
    pub value: usize,
    /// The operator.
    pub comparison: Comparison,
    /// The wire names that lead to the right operand in the parameters.
    pub parameter: &'static [&'static str],
}

/// A condition on the columns of the SQL view that no index serves.
#[doc(hidden)]
#[derive(Debug)]
pub enum RelatedTest {
    /// All parts hold.
    All(&'static [Self]),
    /// Some part holds.
    Any(&'static [Self]),
    /// The column `selvedge_test_n` with this number is true, or the part of a subquery that has the number.
    Column(usize),
    /// The parameter at these wire names is present (true) or absent (false).
    Given(&'static [&'static str], bool),
    /// A comparison holds. It does not if the parameter is absent.
    Compares(Selector),
}

/// An operator that an index can serve.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Comparison {
    /// `==`
    Eq,
    /// `<`
    Lt,
    /// `<=`
    Le,
    /// `>`
    Gt,
    /// `>=`
    Ge,
}

/// The order of single values.
#[derive(Clone, Copy, Debug)]
pub enum SortKind {
    /// `false` before `true`.
    Bool,
    /// By size.
    Int,
    /// By the bytes in UTF-8.
    Text,
    /// The earlier first.
    Timestamp,
    /// The variants or states with these wire names, in this order.
    Choice(&'static [&'static str]),
}

/// A single value in the form in which it is compared, in memory and in a database.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SortValue {
    /// An integer, or the rank of a Boolean, a variant or a state, from 0.
    Int(i64),
    /// A text.
    Text(String),
    /// An instant.
    Timestamp(Timestamp),
}

impl SortKind {
    /// Converts a value from the wire. `None` if it is of another kind.
    pub(super) fn read(self, json: &Value) -> Option<SortValue> {
        Some(match self {
            Self::Bool => SortValue::Int(json.as_bool()?.into()),
            Self::Int => SortValue::Int(json.as_i64()?),
            Self::Text => SortValue::Text(json.as_str()?.into()),
            Self::Timestamp => SortValue::Timestamp(json.as_str()?.parse().ok()?),
            Self::Choice(names) => SortValue::Int((0..).zip(names).find(|(_, name)| json.as_str() == Some(name))?.0),
        })
    }
}
