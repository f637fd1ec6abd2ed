//! Compares the pages of views with the interpreter.
//!
//! A query reads only the rows of the entities that it names, so each set of such rows is compared once.
//! Each parameter takes the values that these rows have in its columns, and is also left out if it is optional.
//!
//! For example, a view selects by `owner` and an optional `colour`, and the rows are (ann, red) and (ben, blue). It is
//! read for both owners, each with red, with blue and without a colour, and each time in pages of one and of two rows.
//!
//! A *selector* compares a parameter with a column of the view's own row. A view can also test *related* rows, which it
//! looks up by key or *searches* with a quantifier.

use crate::subject::{Fault, Observed};
use crate::support::fast_map::Set;
use crate::support::sync::RwLock;
use selvedge::Store;
use selvedge::query::{Page, PageRequest};
use selvedge_spec::internal::{Aggregate, RelatedTest, inserted, is_searched, values};
use selvedge_spec::interpret::{self, Input, Row, Scope, Value, World, wire as reference};
use selvedge_spec::ir::{EntityId, Expr, Freshness, Lookup, Path, Query, Root, Step, System, Type, TypeKind, View};
use selvedge_spec::storage;
use serde_json::Value as Json;
use std::collections::BTreeSet;
use std::sync::{Arc, PoisonError};

/// The sizes of pages. With one row each, every row gives a cursor. With two, the store sorts within a page.
const PAGE_SIZES: [usize; 2] = [1, 2];

/// Reads a page, given the name of a view, its parameters, a limit and a cursor.
pub(crate) type PageReader<'a> = &'a dyn Fn(&str, &Json, usize, Option<&str>) -> Result<Page<Json>, String>;

/// Reads a page of a store, as a [`PageReader`] does.
pub(crate) fn read<S: Store>(
    store: &S,
    view: &str,
    parameters: &Json,
    limit: usize,
    cursor: Option<&str>,
) -> Result<Page<Json>, String> {
    let index = S::QUERIES.iter().position(|query| query.name == view).ok_or("the store has no pages of it")?;
    let request = PageRequest::new::<S>(index, parameters, limit, cursor).map_err(|error| error.to_string())?;
    Ok(store.read_page(&request))
}

/// The index of a view, and the rows that it can read.
type ComparedRows = (usize, Vec<(EntityId, Arc<Row>)>);

/// The sets of rows whose pages are as declared.
#[derive(Debug, Default)]
pub(super) struct PageCheck(RwLock<Set<ComparedRows>>);

impl PageCheck {
    /// Compares the queries of a store. If `lags`, an `eventual` view is compared only when it has caught up.
    pub(super) fn compare(
        &self,
        system: &System,
        observed: &Observed,
        lags: bool,
        read: PageReader<'_>,
    ) -> Result<(), Fault> {
        for (index, view) in system.views.iter().enumerate().filter(|(_, view)| view.query.is_some()) {
            if lags && view.freshness == Freshness::Eventual && is_behind(system, index, observed) {
                continue;
            }
            let others = view.related().map(other_entities).unwrap_or_default();
            let is_read = |entity| entity == view.entity || others.contains(&entity);
            let rows = observed.rows.shared_rows().filter(|(entity, _)| is_read(*entity));
            let key = (index, rows.map(|(entity, row)| (entity, Arc::clone(row))).collect());
            if !self.0.read().unwrap_or_else(PoisonError::into_inner).contains(&key) {
                compare_view(system, view, &observed.rows, &PAGE_SIZES, read)
                    .map_err(|words| Fault::Pages(view.freshness, words))?;
                self.0.write().unwrap_or_else(PoisonError::into_inner).insert(key);
            }
        }
        Ok(())
    }
}

/// Returns true if the view with this index does not yet show what the rows contain.
fn is_behind(system: &System, view: usize, observed: &Observed) -> bool {
    let Ok(mut expected) = interpret::view_rows(system, &system.views[view], &observed.rows) else { return false };
    expected.sort();
    expected != observed.views[view]
}

/// The entities whose rows a condition looks up or searches.
fn other_entities(condition: &Expr) -> Vec<EntityId> {
    let mut entities: Vec<_> = condition.lookups().iter().map(|lookup| lookup.entity).collect();
    condition.visit(&mut |part| entities.extend(Aggregate::of(part).map(|search| search.entity)));
    entities
}

/// Reads all pages of a view for all parameters, and describes the first difference.
pub(crate) fn compare_view(
    system: &System,
    view: &View,
    world: &World,
    limits: &[usize],
    read: PageReader<'_>,
) -> Result<(), String> {
    let Some(query) = &view.query else { return Ok(()) };
    for input in inputs_to_try(system, view, query, world) {
        let values = query.parameters.iter().zip(&input.0);
        let parameters: Json = values
            .filter_map(|(parameter, value)| {
                Some((parameter.wire.as_str(), reference::encode_value(system, &parameter.ty, value.as_ref()?)))
            })
            .collect();
        let expected = interpret::query_rows(system, view, world, &input).map_err(|error| error.to_string())?;
        let expected: Vec<Json> = expected.iter().map(|row| reference::encode_view_row(system, view, row)).collect();
        for limit in limits {
            compare_pages(&expected, *limit, |cursor| read(view.name.as_str(), &parameters, *limit, cursor))
                .map_err(|words| format!("the view `{}` for {parameters} in pages of {limit}: {words}", view.name))?;
        }
    }
    Ok(())
}

/// Follows the cursors from the first page to the last, and compares the pages with the expected rows.
fn compare_pages(
    mut expected: &[Json],
    limit: usize,
    read: impl Fn(Option<&str>) -> Result<Page<Json>, String>,
) -> Result<(), String> {
    let mut cursor = None;
    loop {
        let page = read(cursor.as_deref())?;
        let (rows, rest) = expected.split_at(limit.min(expected.len()));
        if page.rows != rows {
            return Err(format!("a page has the rows {} instead of {}", Json::from(page.rows), Json::from(rows)));
        }
        match (&page.next, rest) {
            (None, []) => return Ok(()),
            (None, _) => return Err("a page has no cursor although rows follow".to_owned()),
            (Some(_), []) => return Err("the last page has a cursor".to_owned()),
            (Some(_), _) => {}
        }
        cursor = page.next;
        expected = rest;
    }
}

/// Lists the inputs with which a view is read. An *input* has a value, or none, for each parameter.
///
/// It starts from each input that matches a row, with and without its optional parameters. Then it varies one parameter
/// at a time: that takes the value of another row, or is absent. So every selector both holds and fails wherever the
/// rows allow that.
fn inputs_to_try(system: &System, view: &View, query: &Query, world: &World) -> BTreeSet<Input> {
    let matching = matching_inputs(system, view, query, world);

    let mut all = matching.clone();
    for (index, parameter) in query.parameters.iter().enumerate() {
        let values: BTreeSet<_> =
            inserted(matching.iter().map(|base| &base.0[index]).chain(parameter.optional.then_some(&None)));
        for mut input in matching.iter().flat_map(|base| [base.clone(), without_optional(query, base)]) {
            for value in &values {
                input.0[index].clone_from(value);
                all.insert(input.clone());
            }
        }
    }
    all
}

/// For each row of the view's entity, the inputs in which a parameter equals a column with which it is compared.
fn matching_inputs(system: &System, view: &View, query: &Query, world: &World) -> BTreeSet<Input> {
    let test = storage::query(system, view).and_then(|stored| stored.related);
    let comparisons = test.iter().flat_map(RelatedTest::comparisons);
    let looked_up: Vec<_> = comparisons.filter(|(column, _)| !is_searched(&column.root)).collect();
    let selectors: Vec<_> = query.selectors.iter().map(|selector| (&selector.column, &selector.parameter)).collect();

    let searched = values_of_searched_rows(system, test.as_ref(), world);

    let mut matching = BTreeSet::new();
    for row in world.rows(view.entity) {
        let scope = Scope::row(system, world, view.entity, row);
        let selecting = compared_values(&scope, &selectors);
        for of_searched_row in &searched {
            let tested = [compared_values(&scope, &looked_up), of_searched_row.clone()].concat();
            // A parameter can be compared with several columns, and takes the first candidate. So each column gets a
            // turn at the front.
            for first in 0..tested.len().max(1) {
                let candidates = selecting.iter().chain(&tested[first..]).chain(&tested);
                matching.insert(input_with(system, query, &|steps| first_value(candidates.clone(), steps)));
            }
        }
    }
    matching
}

/// For each row that a test searches, the values with which it compares parameters. The first entry is empty, for no row.
fn values_of_searched_rows<'a>(
    system: &System,
    test: Option<&'a RelatedTest<'_>>,
    world: &World,
) -> Vec<Vec<ComparedValue<'a>>> {
    let mut searched = vec![Vec::new()];
    for search in test.into_iter().flat_map(RelatedTest::searches) {
        let mut compared = search.test.comparisons();
        compared.retain(|(column, _)| is_searched(&column.root));
        let scopes = world.rows(search.entity).map(|row| Scope::row(system, world, search.entity, row));
        searched.extend(scopes.map(|scope| compared_values(&scope, &compared)));
    }
    searched
}

/// A parameter or a part of one, with the value of a column with which it is compared.
#[derive(Clone)]
struct ComparedValue<'a> {
    parameter: &'a Path,
    value: Option<Value>,
}

/// The value of the first candidate for the parameter with these steps.
fn first_value<'a>(mut candidates: impl Iterator<Item = &'a ComparedValue<'a>>, steps: &[Step]) -> Option<Value> {
    candidates.find(|candidate| candidate.parameter.steps == steps)?.value.clone()
}

/// Returns the value that some row suggests for a parameter, or for a field of one, given the steps of its path.
type SuggestedValue<'a> = &'a dyn Fn(&[Step]) -> Option<Value>;

/// Builds an input in which every parameter is present.
fn input_with(system: &System, query: &Query, suggested: SuggestedValue<'_>) -> Input {
    let values = query.parameters.iter().enumerate().map(|(index, parameter)| {
        Some(parameter_value(system, &parameter.ty, &mut vec![Step::Input(index)], suggested))
    });
    Input(values.collect())
}

/// For each column and its parameter, that parameter with the value that the row of the scope has.
fn compared_values<'a>(scope: &Scope<'_>, compared: &[(&Path, &'a Path)]) -> Vec<ComparedValue<'a>> {
    let stored = |column: &Path| Some(scope.find(&from_own_row(column)).ok()??.into_owned());
    compared.iter().map(|(column, parameter)| ComparedValue { parameter, value: stored(column) }).collect()
}

/// Makes a path start at the row of the scope. The path of a searched column starts at the variable of a quantifier,
/// which that scope does not bind.
fn from_own_row(path: &Path) -> Path {
    let root = match &path.root {
        Root::Other(lookup) => Root::Other(Box::new(Lookup { entity: lookup.entity, key: from_own_row(&lookup.key) })),
        _ => Root::Row,
    };
    Path { root, steps: path.steps.clone() }
}

fn without_optional(query: &Query, input: &Input) -> Input {
    let values = query.parameters.iter().zip(&input.0);
    Input(values.map(|(parameter, value)| if parameter.optional { None } else { value.clone() }).collect())
}

/// Builds a value for the parameter, or the field of one, at the path `steps`. A part without a suggested value gets
/// the simplest legal one.
fn parameter_value(system: &System, ty: &Type, steps: &mut Vec<Step>, suggested: SuggestedValue<'_>) -> Value {
    if let Some(value) = suggested(steps) {
        return value;
    }
    let Some(TypeKind::Record(fields)) = system.underlying_kind(ty) else { return values::simplest(system, ty) };

    let parts = fields.iter().enumerate().map(|(index, field)| {
        steps.push(Step::Field(index));
        let part = if field.optional { None } else { Some(parameter_value(system, &field.ty, steps, suggested)) };
        steps.pop();
        part
    });
    Value::Record(parts.collect())
}
