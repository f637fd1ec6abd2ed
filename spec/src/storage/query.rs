//! The values by which a query selects and sorts, and the indexes that it needs.

use super::{StoredType, hash, stored_type};
use crate::ir::{Comparison, Entity, Path, Query, Selector, System, TypeKind, View};
use crate::print::Printer;
use crate::spelling::snake;
use crate::storage::{RelatedTest, is_searched};
use std::collections::BTreeSet;

/// A query as a store answers it.
#[derive(Clone, Debug)]
pub struct StoredQuery<'a> {
    /// The query.
    pub query: &'a Query,
    /// The name of the SQL view that has the rows of the filter, with the value of index `n` as `selvedge_n`.
    pub name: String,
    /// The distinct values of the selectors, of the order, and of the filter, except those of searched rows.
    pub values: Vec<SortedValue<'a>>,
    /// The filter after the index.
    #[doc(hidden)]
    pub related: Option<RelatedTest<'a>>,
}

/// A single value of a row.
#[derive(Clone, Debug)]
pub struct SortedValue<'a> {
    /// The path from the row.
    pub path: &'a Path,
    /// The wire names along that path.
    pub wire: Vec<&'a str>,
    /// The way in which such values are compared.
    pub kind: SortKind<'a>,
}

/// The order of single values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SortKind<'a> {
    /// `false` before `true`.
    Bool,
    /// By size.
    Int,
    /// By the bytes in UTF-8.
    Text,
    /// The earlier first.
    Timestamp,
    /// Variants or states, in declared order: the declared name and the wire name of each.
    Choice(Vec<(&'a str, &'a str)>),
}

/// The stored form of a view, if it is a query.
///
/// The name of the SQL view depends on the version, so that two versions can run at once, and on its content, so that a
/// program never reads the view of another declaration. It must be the same in every release.
#[must_use]
pub fn query<'a>(system: &'a System, view: &'a View) -> Option<StoredQuery<'a>> {
    let query = view.query.as_ref()?;
    let mut seen = BTreeSet::new();
    let paths = query.selectors.iter().map(|it| &it.column).chain(query.order.iter().map(|key| &key.column));
    let related = query.related.as_ref().map(|condition| RelatedTest::of(condition, true)).transpose().ok()?;
    let paths = paths.chain(related.iter().flat_map(RelatedTest::values).filter(|value| !is_searched(&value.root)));
    let entity = system.entity(view.entity);
    let values: Vec<_> = paths.filter(|path| seen.insert(*path)).map(|path| value(system, entity, path)).collect();

    let printer = Printer::new(system).on(view.entity).with_inputs(&query.parameters);
    let conditions: Vec<_> =
        view.filter.iter().chain(&query.related).map(|condition| printer.expr(condition)).collect();
    let version = system.version.as_deref().unwrap_or_default();
    let mut parts = vec![system.name.as_str(), version, view.name.as_str(), entity.name.as_str()];
    parts.extend(conditions.iter().map(String::as_str));
    parts.extend(values.iter().flat_map(hashed_names));
    let name = snake(view.name.as_str());
    let name = format!("selvedge_view_{}_{:08x}", &name[..name.floor_char_boundary(40)], hash(parts) >> 32);
    Some(StoredQuery { query, name, values, related })
}

/// The names of a value on which the name of its SQL view depends.
pub(super) fn hashed_names<'a>(value: &SortedValue<'a>) -> Vec<&'a str> {
    let mut names = [&[""], &value.wire[..]].concat();
    if let SortKind::Choice(choices) = &value.kind {
        names.extend(choices.iter().map(|(_, wire)| wire));
    }
    names
}

pub(super) fn value<'a>(system: &'a System, entity: &'a Entity, path: &'a Path) -> SortedValue<'a> {
    let fields = system.fields_along(entity, &[], path);
    let Some(last) = fields.last() else {
        let states = entity.states.iter().map(|state| (state.name.as_str(), state.wire.as_str()));
        return SortedValue { path, wire: vec!["state"], kind: SortKind::Choice(states.collect()) };
    };
    let kind = match (system.underlying_kind(&last.ty), stored_type(system, &last.ty)) {
        (Some(TypeKind::Enum(variants)), _) => {
            SortKind::Choice(variants.iter().map(|(name, _)| (name.as_str(), name.as_str())).collect())
        }
        (_, StoredType::Bool) => SortKind::Bool,
        (_, StoredType::Int) => SortKind::Int,
        (_, StoredType::Timestamp) => SortKind::Timestamp,
        (_, StoredType::Text | StoredType::Json) => SortKind::Text,
    };
    SortedValue { path, wire: fields.iter().map(|field| field.wire.as_str()).collect(), kind }
}

impl StoredQuery<'_> {
    /// The index in [`values`](Self::values) of a column of a selector or of the order.
    #[must_use]
    pub fn position(&self, column: &Path) -> usize {
        self.values.iter().take_while(|value| value.path != column).count()
    }

    /// One index for each combination of optional parameters: first the values that are compared by `==`, then the rest
    /// of the order. Each value comes with true if it descends.
    #[must_use]
    pub fn indexes(&self) -> BTreeSet<Vec<(usize, bool)>> {
        let equal: Vec<_> = self.query.selectors.iter().filter(|it| it.comparison == Comparison::Eq).collect();
        let optional = equal.iter().filter(|it| self.query.is_optional(it)).map(|it| it.parameter.steps[0]);
        let optional = Vec::from_iter(optional.collect::<BTreeSet<_>>());
        let index = |absent: usize| {
            let is_absent = |it: &Selector| {
                optional
                    .iter()
                    .position(|step| *step == it.parameter.steps[0])
                    .is_some_and(|bit| absent >> bit & 1 == 1)
            };
            let fixed = equal.iter().filter(|it| !is_absent(it)).map(|it| (self.position(&it.column), false));
            let sorted = self.query.order.iter().map(|key| (self.position(&key.column), key.is_descending));
            let mut seen = BTreeSet::new();
            fixed.chain(sorted).filter(|(value, _)| seen.insert(*value)).collect()
        };
        (0..1 << optional.len()).map(index).collect()
    }
}
