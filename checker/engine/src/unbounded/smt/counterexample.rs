//! Finds a small world from which one step breaks a rule: a counterexample to induction.

use super::apply;
use super::formula::Moment;
use super::induction::{FailedInduction, InductiveClaim};
use super::script::{RowFunction, SmtScript};
use super::solver::SmtSolver;
use crate::report::{FirstRowReport, describe_path, first_rows_text};
use crate::state_graph::{Action, Delivery, PathStep};
use crate::unbounded::UnboundedCheck;
use crate::unbounded::place_id::PlaceId;
use crate::unbounded::places::{FlatValues, PRESENT, ValuePlaces, ValueSort};
use selvedge_spec::interpret::{Input, Value, World};
use selvedge_spec::ir::{CommandId, EntityId, OutcomeId, StateId};
use std::sync::Arc;

/// The most rows of each entity in a world that is shown.
const MAX_SHOWN: usize = 3;

impl<'a> UnboundedCheck<'a> {
    /// Describes a world with as few rows as possible from which a step breaks a claim; `None` if there is no small one.
    pub(super) fn counterexample(
        &self,
        solver: &mut SmtSolver<'_>,
        claim: &InductiveClaim<'a>,
        step: (CommandId, OutcomeId),
        all: &[InductiveClaim<'a>],
    ) -> Result<Option<FailedInduction>, String> {
        let rows = vec![MAX_SHOWN; self.places.entities.len()];
        let Some(mut script) = claim.broken_by(SmtScript::new(self.places, Some(&rows)), step, all) else {
            return Ok(None);
        };
        let mut counted = Vec::new();
        for (entity, keys) in script.named.clone().iter().enumerate() {
            for key in keys {
                counted.push(format!(
                    "(ite {} 1 0)",
                    script.read(EntityId(entity), RowFunction::Exists, key, Moment::Before)
                ));
            }
        }
        let mut smallest = None;
        while solver.is_satisfiable(&script.text)? == Some(true) {
            let mut model = SolverModel { solver, script: &mut script, others: Vec::new(), numbers: Vec::new() };
            let Some((world, input)) = model.world().zip(model.input(step.0)) else { break };
            let (numbers, count) = (model.numbers, world.all_rows().count());
            smallest = Some(FailedInduction { reason: self.describe_step(world, (step.0, input)), numbers });
            script.assert(&format!("(< {} {count})", apply("+", "0", &counted)));
        }
        Ok(smallest)
    }

    fn describe_step(&self, world: World, command: (CommandId, Input)) -> String {
        let rows = first_rows_text(&FirstRowReport::all(self.places.system, &world));
        let rows = if rows.is_empty() { "no rows" } else { &rows };
        let step = PathStep { before: Arc::new(world), act: Action { command: 0, way: Delivery::AtOnce }, after: None };
        let step = &describe_path(self.declaration, &[command], &[step])[0];
        format!(
            "induction fails: in a world with {rows}, {} answers `{}` and breaks the rule. If no run reaches that world, \
             add a rule that excludes it",
            step.command, step.outcome
        )
    }
}

/// Returns the integers of some small world and input for which an outcome answers.
pub(super) fn numbers_for(
    solver: &mut SmtSolver<'_>,
    places: &ValuePlaces<'_>,
    step: (CommandId, OutcomeId),
) -> Result<Vec<i128>, String> {
    let mut script = SmtScript::new(places, Some(&vec![1; places.entities.len()]));
    let scope = script.step(step);
    script.assert_answers(step.1, &scope);
    if script.unsupported.is_some() || solver.is_satisfiable(&script.text)? != Some(true) {
        return Ok(Vec::new());
    }
    let mut model = SolverModel { solver, script: &mut script, others: Vec::new(), numbers: Vec::new() };
    let is_read = model.world().is_some() && model.input(step.0).is_some();
    Ok(if is_read { model.numbers } else { Vec::new() })
}

/// The solver's values for a script with finitely many rows.
struct SolverModel<'m, 's, 'p> {
    solver: &'m mut SmtSolver<'s>,
    script: &'m mut SmtScript<'p>,
    /// The codes of the strings that are no constants.
    others: Vec<i128>,
    /// The integers read so far.
    numbers: Vec<i128>,
}

impl SolverModel<'_, '_, '_> {
    fn world(&mut self) -> Option<World> {
        let places = self.script.places;
        let mut world = World::empty(places.system);
        for (index, keys) in self.script.named.clone().iter().enumerate() {
            let entity = EntityId(index);
            for key in keys {
                let mut read = |function| self.script.read(entity, function, key, Moment::Before);
                if self.solver.evaluate(&read(RowFunction::Exists))? == 1 {
                    let state = StateId(self.solver.evaluate(&read(RowFunction::State))?.try_into().ok()?);
                    let terms =
                        places.entities[index].iter().map(|at| (read(RowFunction::Has(at)), read(RowFunction::At(at))));
                    let terms: Vec<_> = terms.collect();
                    world.put(entity, places.row(entity, state, &self.values(places.key(entity), &terms)?));
                }
            }
        }
        Some(world)
    }

    fn input(&mut self, command: CommandId) -> Option<Input> {
        let places = self.script.places;
        let inputs = places.commands[command.0];
        let terms: Vec<_> = inputs.iter().map(|place| self.script.input(place)).collect();
        Some(Input(places.nest(inputs.start, &self.values(inputs.start, &terms)?)))
    }

    /// Evaluates the presence and the value of consecutive places.
    fn values(&mut self, first: PlaceId, terms: &[(String, String)]) -> Option<FlatValues> {
        let mut values = Vec::new();
        for (place, (has, value)) in first.onwards().zip(terms) {
            let number = self.solver.evaluate(value)?;
            values.push(if self.solver.evaluate(has)? == 1 { Some(self.value(place, number)?) } else { None });
        }
        Some(values)
    }

    fn value(&mut self, place: PlaceId, number: i128) -> Option<Value> {
        let (places, strings) = (self.script.places, &self.script.strings);
        match places.all[place].sort {
            ValueSort::Record => Some(PRESENT),
            ValueSort::Unordered => {
                let constant = usize::try_from(number).ok().and_then(|index| strings.get(index));
                if constant.is_some() && matches!(places.example(place, 0), Value::Text(_)) {
                    return constant.cloned();
                }
                if !self.others.contains(&number) {
                    self.others.push(number);
                }
                let index = self.others.iter().position(|other| *other == number)?;
                (0..=index + strings.len())
                    .map(|seed| places.example(place, seed))
                    .filter(|value| !strings.contains(value))
                    .nth(index)
            }
            sort => {
                self.numbers.extend((sort == ValueSort::Int).then_some(number));
                Some(sort.value(number))
            }
        }
    }
}
