//! Compares the pages of views with the interpreter.
//!
//! A view with a *query* takes parameters, and is read page by page. It is read for each of the [`inputs`] that the
//! rows suggest, in pages of one and of two rows. The result depends only on the rows of the entities that the view
//! names, so each set of such rows is compared once.

mod inputs;

use crate::subject::{Fault, Observed};
use crate::support::fast_map::Set;
use crate::support::sync::RwLock;
use inputs::inputs_to_try;
use selvedge::Store;
use selvedge::query::{Page, PageRequest};
use selvedge_spec::interpret::{self, Input, Row, World, wire as reference};
use selvedge_spec::ir::{Aggregate, EntityId, Expr, Freshness, Query, System, View};
use serde_json::Value as Json;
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

/// A view with all rows on which its pages depend.
#[derive(Debug, PartialEq, Eq, Hash)]
struct ComparedRows {
    view: usize,
    rows: Vec<(EntityId, Arc<Row>)>,
}

impl ComparedRows {
    fn new(index: usize, view: &View, world: &World) -> Self {
        let others = view.related().map(other_entities).unwrap_or_default();
        let rows = world.shared_rows().filter(|(entity, _)| *entity == view.entity || others.contains(entity));
        Self { view: index, rows: rows.map(|(entity, row)| (entity, Arc::clone(row))).collect() }
    }
}

/// The sets of rows whose pages are as declared.
#[derive(Debug, Default)]
pub(super) struct PageCheck(RwLock<Set<ComparedRows>>);

impl PageCheck {
    /// Compares the pages of each view that has a query. `lags` says that the store updates its `eventual` views in
    /// later steps of their own. Such a view is then compared only when it has caught up with the rows.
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

            let key = ComparedRows::new(index, view, &observed.rows);
            if !self.0.read().unwrap_or_else(PoisonError::into_inner).contains(&key) {
                compare_view(system, view, &observed.rows, &PAGE_SIZES, read)
                    .map_err(|words| Fault::Pages(view.freshness, words))?;
                self.0.write().unwrap_or_else(PoisonError::into_inner).insert(key);
            }
        }
        Ok(())
    }
}

/// Returns true if the view with this index does not yet show what the rows contain. A view that the interpreter
/// cannot evaluate is not behind, so its comparison is not skipped.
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
        let parameters = encode_parameters(system, query, &input);
        let expected = interpret::query_rows(system, view, world, &input).map_err(|error| error.to_string())?;
        let expected: Vec<Json> = expected.iter().map(|row| reference::encode_view_row(system, view, row)).collect();
        for limit in limits {
            compare_pages(&expected, *limit, |cursor| read(view.name.as_str(), &parameters, *limit, cursor))
                .map_err(|words| format!("the view `{}` for {parameters} in pages of {limit}: {words}", view.name))?;
        }
    }
    Ok(())
}

/// Encodes the parameters that are present as an object.
fn encode_parameters(system: &System, query: &Query, input: &Input) -> Json {
    let values = query.parameters.iter().zip(&input.0);
    let members = values.filter_map(|(parameter, value)| {
        Some((parameter.wire.as_str(), reference::encode_value(system, &parameter.ty, value.as_ref()?)))
    });
    members.collect()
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
