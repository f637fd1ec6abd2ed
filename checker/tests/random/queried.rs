//! The parts into which the analysis splits the condition of a query select the same rows as the condition.

use super::count;
use fastrand::Rng;
use selvedge_spec::interpret::{Input, Scope, Value, World, apply, commands, query_rows, step_at};
use selvedge_spec::ir::{Query, Selector, Step, System, View};
use selvedge_tests::generator::{Construct, Generator, Outline};

#[test]
fn filter_and_selectors_select_what_the_condition_does() {
    let mut selected = 0;
    let mut left_out = 0;

    let declarations = Generator::all().with(Construct::Queries).declarations();
    for drawn in declarations.filter_map(|drawn| drawn.edited(with_three_lamps)).take(count()) {
        let system = &drawn.system;
        let view = &system.views[0];
        let query = view.query.as_ref().expect("it has parameters");
        let all: Vec<_> = commands(system, &system.bounds[0]).collect();

        let mut random = Rng::with_seed(drawn.seed);
        let mut world = World::empty(system);
        for _ in 0..60 {
            let (id, input) = &all[random.usize(..all.len())];
            let result = step_at(system, &world, *id, input, system.clock_start).expect("an outcome answers");
            apply(&mut world, &result);
            let Some(parameters) = parameters(system, view, query, &world, &mut random) else { continue };

            let passes = world.rows(view.entity).filter(|row| {
                let scope = Scope::row(system, &world, view.entity, row);
                view.filter.as_ref().is_none_or(|filter| scope.holds(filter).expect("it reads no absent value"))
                    && query.selectors.iter().all(|selector| selects(selector, &scope, &parameters))
            });
            let keys: Vec<_> = passes.map(|row| Some(row.key.clone())).collect();

            let rows = query_rows(system, view, &world, &parameters).expect("it reads no absent value");
            let mut expected: Vec<_> = rows.into_iter().map(|mut row| row.swap_remove(0)).collect();
            expected.sort();
            assert_eq!(keys, expected, "{parameters:?}, {drawn}");

            selected += keys.len();
            left_out += world.rows(view.entity).len() - keys.len();
        }
    }

    assert!(selected > 5 * count() && left_out > 5 * count(), "{selected} {left_out}");
}

fn with_three_lamps(outline: &mut Outline) {
    outline.bounds[0].rows[0].1 = 3;
}

/// Draws each parameter from a row's value of that name. `None` if a required one finds no value.
fn parameters(system: &System, view: &View, query: &Query, world: &World, random: &mut Rng) -> Option<Input> {
    let fields = &system.entity(view.entity).fields;
    let rows: Vec<_> = world.rows(view.entity).collect();

    let mut values = Vec::new();
    for parameter in &query.parameters {
        let row = random.choice(&rows)?;
        let value = match (fields.iter().position(|field| field.name.text == parameter.name.text), &row.key) {
            (Some(index), _) => row.fields[index].clone(),
            (None, Value::Record(parts)) if system.is_tenant(&parameter.ty) => parts[0].clone(),
            (None, key) => Some(key.clone()),
        };
        values.push(if parameter.optional { value.filter(|_| random.bool()) } else { Some(value?) });
    }
    Some(Input(values))
}

fn selects(selector: &Selector, scope: &Scope<'_>, parameters: &Input) -> bool {
    let parameter = selector.parameter.steps.iter().try_fold(&Value::Bool(false), |value, step| match (step, value) {
        (Step::Input(index), _) => parameters.0[*index].as_ref(),
        (Step::Field(index), Value::Record(fields)) => fields[*index].as_ref(),
        _ => panic!("{step:?} is no step of a parameter"),
    });
    let column = scope.find(&selector.column).ok().flatten();
    parameter.is_none_or(|parameter| column.is_some_and(|column| selector.comparison.holds((*column).cmp(parameter))))
}
