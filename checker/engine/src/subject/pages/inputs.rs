//! Chooses the inputs with which the pages of a view are read. An *input* has a value, or none, for each parameter.
//!
//! A view compares its parameters with columns. The inputs take their values from these columns, so that each
//! comparison both holds and fails wherever the rows allow that. A column belongs to the view's own row, to a row that
//! the view *looks up* by key, or to one that it *searches* with a quantifier. The last two are *related* rows.
//!
//! For example, a view selects by `owner` and an optional `colour`, and the rows are (ann, red) and (ben, blue). It is
//! read for both owners, each with red, with blue and without a colour.
//!
//! Or a view of orders compares the parameter `city` with that of the order's customer, who is looked up, and with that
//! of some parcel, which is searched. With a customer in Oslo and a parcel in Rome, it is read for both cities.

use selvedge_spec::interpret::{Input, Scope, Value, World};
use selvedge_spec::ir::{Lookup, Path, Query, Root, Step, System, Type, TypeKind, View};
use selvedge_spec::sort::inserted;
use selvedge_spec::storage::{RelatedTest, is_searched};
use selvedge_spec::{storage, values};
use std::collections::BTreeSet;

/// Lists the inputs with which a view is read.
///
/// It starts from each input that matches a row, with and without its optional parameters. Then it varies one parameter
/// at a time: that takes the value of another row, or is absent.
pub(super) fn inputs_to_try(system: &System, view: &View, query: &Query, world: &World) -> BTreeSet<Input> {
    let matching = matching_inputs(system, view, query, world);

    let mut all = matching.clone();
    for (index, parameter) in query.parameters.iter().enumerate() {
        let mut values: BTreeSet<&Option<Value>> = inserted(matching.iter().map(|base| &base.0[index]));
        if parameter.optional {
            values.insert(&None);
        }

        for mut input in matching.iter().flat_map(|base| [base.clone(), without_optional(query, base)]) {
            for value in &values {
                input.0[index].clone_from(value);
                all.insert(input.clone());
            }
        }
    }
    all
}

fn without_optional(query: &Query, input: &Input) -> Input {
    let values = query.parameters.iter().zip(&input.0);
    Input(values.map(|(parameter, value)| if parameter.optional { None } else { value.clone() }).collect())
}

/// Lists, for each row of the view's entity, the inputs whose parameters equal columns with which they are compared.
fn matching_inputs(system: &System, view: &View, query: &Query, world: &World) -> BTreeSet<Input> {
    let test = storage::query(system, view).and_then(|stored| stored.related);
    let own_comparisons: Vec<_> =
        query.selectors.iter().map(|selector| (&selector.column, &selector.parameter)).collect();
    let mut lookup_comparisons = test.as_ref().map(RelatedTest::comparisons).unwrap_or_default();
    lookup_comparisons.retain(|(column, _)| !is_searched(&column.root));
    let searched_rows = candidates_of_searched_rows(system, test.as_ref(), world);

    let mut matching = BTreeSet::new();
    for row in world.rows(view.entity) {
        let scope = Scope::row(system, world, view.entity, row);
        let own = candidates_of_row(&scope, &own_comparisons);
        let looked_up = candidates_of_row(&scope, &lookup_comparisons);
        for searched in &searched_rows {
            let related = [looked_up.as_slice(), searched].concat();
            matching.extend(CandidateValues { own: &own, related }.into_inputs(system, query));
        }
    }
    matching
}

/// A value for a parameter, or for a field of one: that of a column with which it is compared.
#[derive(Clone)]
struct Candidate<'a> {
    parameter: &'a Path,
    /// `None` if the column has no value.
    value: Option<Value>,
}

/// Lists the candidates of each row that a test searches. The first list is empty, and stands for no such row.
fn candidates_of_searched_rows<'a>(
    system: &System,
    test: Option<&'a RelatedTest<'_>>,
    world: &World,
) -> Vec<Vec<Candidate<'a>>> {
    let mut by_row = vec![Vec::new()];
    for search in test.into_iter().flat_map(RelatedTest::searches) {
        let mut comparisons = search.test.comparisons();
        comparisons.retain(|(column, _)| is_searched(&column.root));
        let scopes = world.rows(search.entity).map(|row| Scope::row(system, world, search.entity, row));
        by_row.extend(scopes.map(|scope| candidates_of_row(&scope, &comparisons)));
    }
    by_row
}

/// Reads one candidate from the row of a scope for each comparison, which is a column and its parameter.
fn candidates_of_row<'a>(scope: &Scope<'_>, comparisons: &[(&Path, &'a Path)]) -> Vec<Candidate<'a>> {
    let stored = |column: &Path| Some(scope.find(&from_own_row(column)).ok()??.into_owned());
    comparisons.iter().map(|(column, parameter)| Candidate { parameter, value: stored(column) }).collect()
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

/// The candidates from one row of the view and from its related rows. A parameter takes its first candidate, and those
/// of the view's own row come first.
struct CandidateValues<'a> {
    own: &'a [Candidate<'a>],
    related: Vec<Candidate<'a>>,
}

impl CandidateValues<'_> {
    /// Builds one input with each related candidate at the front, because a parameter may have several of them.
    fn into_inputs(mut self, system: &System, query: &Query) -> Vec<Input> {
        let mut inputs = vec![self.input(system, query)];
        for _ in 1..self.related.len() {
            self.related.rotate_left(1);
            inputs.push(self.input(system, query));
        }
        inputs
    }

    /// Builds an input in which every parameter is present.
    fn input(&self, system: &System, query: &Query) -> Input {
        let parameters = query.parameters.iter().enumerate();
        let values =
            parameters.map(|(index, parameter)| self.value(system, &parameter.ty, &mut vec![Step::Input(index)]));
        Input(values.map(Some).collect())
    }

    /// Builds the value of the parameter, or the field of one, whose path has these steps. If no candidate supplies it,
    /// a record is built field by field, and any other type gets its simplest legal value.
    fn value(&self, system: &System, ty: &Type, steps: &mut Vec<Step>) -> Value {
        let first = self.own.iter().chain(&self.related).find(|candidate| candidate.parameter.steps == *steps);
        if let Some(Candidate { value: Some(value), .. }) = first {
            return value.clone();
        }
        let Some(TypeKind::Record(fields)) = system.underlying_kind(ty) else { return values::simplest(system, ty) };

        let parts = fields.iter().enumerate().map(|(index, field)| {
            steps.push(Step::Field(index));
            let part = if field.optional { None } else { Some(self.value(system, &field.ty, steps)) };
            steps.pop();
            part
        });
        Value::Record(parts.collect())
    }
}
