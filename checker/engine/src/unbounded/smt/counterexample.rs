//! Finds a small world from which one step breaks a rule: a counterexample to induction.

use super::induction::{FailedClaim, assume};
use super::solver::SmtSolver;
use crate::report::{FirstRowReport, describe_path_from, first_rows_text, instant_text, skew_text};
use crate::state_graph::{Action, Delivery, PathStep};
use crate::unbounded::UnboundedCheck;
use selvedge_smt::encoding::apply;
use selvedge_smt::encoding::clock::NOW;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::lists::ListTerm;
use selvedge_smt::encoding::script::{RowFunction, SmtScript};
use selvedge_spec::internal::RustType;
use selvedge_spec::internal::places::{FlatValues, PRESENT, ValueSort, example, sort_of};
use selvedge_spec::internal::places::{PlaceId, PlaceRange};
use selvedge_spec::interpret::{Input, Value, World, admits};
use selvedge_spec::ir::{CLOCK_START, CommandId, EntityId, StateId, System, Type};
use std::sync::Arc;

/// The most rows of each entity in a world that is shown.
const MAX_SHOWN: usize = 3;

/// The most times that one value occurs in a list that is read from a model.
const MAX_OCCURRENCES: usize = 100;

/// A step that breaks a rule, from a world that may be unreachable.
pub(super) struct ShownStep {
    pub(super) text: String,
    /// The integers of the world and of the input.
    pub(super) numbers: Vec<i128>,
}

impl UnboundedCheck<'_> {
    /// Describes a world with as few rows as possible from which a step breaks a claim, or says that there is no small one.
    pub(super) fn counterexample(
        &self,
        solver: &mut SmtSolver<'_>,
        failure: &FailedClaim<'_>,
    ) -> Result<ShownStep, String> {
        let without_world = |why: &str| ShownStep { text: format!("{}{why}", failure.reason), numbers: Vec::new() };
        let Some(step) = failure.step else { return Ok(without_world("")) };

        let rows = vec![MAX_SHOWN; self.places.entities.len()];
        let script = failure.claim.broken_by(SmtScript::new(self.places, Some(&rows)), step);
        let Some(mut script) = script.filter(|it| it.approximated.or(it.unsupported).is_none()) else {
            return Ok(without_world(""));
        };
        assume(&mut script, &failure.assumed);

        let mut counted = Vec::new();
        for (entity, keys) in script.named.clone().iter().enumerate() {
            for key in keys {
                counted.push(format!(
                    "(ite {} 1 0)",
                    script.read(EntityId(entity), RowFunction::Exists, key, Moment::Before)
                ));
            }
        }

        let mut answer = solver.is_satisfiable(&script.text)?;
        let mut smallest = without_world(&match answer {
            None => format!(", and {} gave up on finding a small world in which it breaks", solver.name()),
            Some(true) => String::new(),
            Some(false) => format!(
                ", and found no world with up to {MAX_SHOWN} rows of each entity in which it breaks: that needs more rows, \
                 or a law of counts and sums that the induction lacks"
            ),
        });

        // After each model, ask for one with fewer rows, until there is none.
        while answer == Some(true) {
            let mut model = SolverModel::new(solver, &mut script);
            let Some((world, input)) = model.world().zip(model.input(step.0, 0)) else { break };
            let (numbers, count) = (model.numbers, world.all_rows().count());
            let mut instant = |term| solver.evaluate(term).and_then(|it| i64::try_from(it).ok());
            let clocks = script.clock.as_deref().and_then(|clock| instant(NOW).zip(instant(clock)));
            smallest = ShownStep { text: self.describe_step(world, (step.0, input), clocks), numbers };
            script.assert(&format!("(< {} {count})", apply("+", "0", &counted)));
            answer = solver.is_satisfiable(&script.text)?;
        }
        Ok(smallest)
    }

    /// Describes a step. `clocks` are the true time and the one that the command reads.
    fn describe_step(&self, world: World, command: (CommandId, Input), clocks: Option<(i64, i64)>) -> String {
        let rows = first_rows_text(&FirstRowReport::all(self.places.system, &world));
        let rows = if rows.is_empty() { "no rows" } else { &rows };
        let at = clocks.map_or_else(String::new, |(now, _)| format!(" at {}", instant_text(now)));
        let (now, read) = clocks.unwrap_or((CLOCK_START, CLOCK_START));
        let act = Action { command: 0, way: Delivery::with_skew(read - now) };
        let step = PathStep { before: Arc::new(world), act, after: None };
        let step = &describe_path_from(self.declaration, &[command], &[step], now)[0];
        format!(
            "induction fails: in a world with {rows}{at}, {}{} answers `{}` and breaks the rule. If no run reaches that world, \
             add a rule that excludes it",
            skew_text(step),
            step.command,
            step.outcome
        )
    }
}

/// The solver's values for a script with finitely many rows.
pub(super) struct SolverModel<'m, 's, 'p> {
    solver: &'m mut SmtSolver<'s>,
    script: &'m mut SmtScript<'p>,
    /// The codes of the strings that are no constants.
    others: Vec<i128>,
    /// The integers read so far.
    numbers: Vec<i128>,
}

impl<'m, 's, 'p> SolverModel<'m, 's, 'p> {
    pub(super) fn new(solver: &'m mut SmtSolver<'s>, script: &'m mut SmtScript<'p>) -> Self {
        Self { solver, script, others: Vec::new(), numbers: Vec::new() }
    }

    pub(super) fn system(&self) -> &'p System {
        self.script.places.system
    }

    /// Evaluates a time in milliseconds; `None` if the script encodes no time.
    pub(super) fn instant(&mut self, term: &str) -> Option<i64> {
        self.script.clock.as_ref()?;
        self.solver.evaluate(term)?.try_into().ok()
    }

    pub(super) fn index(&mut self, term: &str) -> Option<usize> {
        self.solver.evaluate(term)?.try_into().ok()
    }

    fn world(&mut self) -> Option<World> {
        let places = self.script.places;
        let mut world = World::empty(places.system);
        for (index, keys) in self.script.named.clone().iter().enumerate() {
            let entity = EntityId(index);
            for key in keys {
                let exists = self.script.read(entity, RowFunction::Exists, key, Moment::Before);
                if self.solver.evaluate(&exists)? != 1 {
                    continue;
                }
                let state = self.script.read(entity, RowFunction::State, key, Moment::Before);
                let state = StateId(self.index(&state)?);
                let values = self.values(places.entities[index], &|script, place| PlaceTerms {
                    has: script.read(entity, RowFunction::Has(place), key, Moment::Before),
                    value: script.read(entity, RowFunction::At(place), key, Moment::Before),
                    list: script.is_list(place).then(|| script.stored_list(entity, place, key, Moment::Before)),
                })?;
                world.put(entity, places.row(entity, state, &values));
            }
        }
        Some(world)
    }

    /// Reads the input of a command in the step that has `time` steps before it.
    pub(super) fn input(&mut self, command: CommandId, time: usize) -> Option<Input> {
        let places = self.script.places;
        let inputs = places.commands[command.0];
        let last = std::mem::replace(&mut self.script.time, time);
        let values = self.values(inputs, &|script, place| {
            let (has, value) = script.input(place);
            PlaceTerms { has, value, list: script.is_list(place).then(|| script.input_list(place)) }
        });
        self.script.time = last;

        // Further inputs choose rows in the logs of messages.
        let mut input = places.nest(inputs.start, &values?);
        if places.entities.len() > places.system.as_declared().entities.len() {
            input.truncate(places.system.as_declared().command(command).inputs.len());
        }
        Some(Input(input))
    }

    /// Evaluates the presence and the value of consecutive places.
    fn values(
        &mut self,
        range: PlaceRange,
        terms: &dyn Fn(&mut SmtScript<'p>, PlaceId) -> PlaceTerms,
    ) -> Option<FlatValues> {
        let places = self.script.places;
        let mut values = Vec::new();
        for place in range.iter() {
            let PlaceTerms { has, value, list } = terms(self.script, place);
            values.push(match list {
                _ if self.solver.evaluate(&has)? != 1 => None,
                _ if places.all[place].sort == ValueSort::Record => Some(PRESENT),
                Some(list) => Some(self.list(places.element_type(place)?, &list)?),
                None => Some(self.value(&places.all[place].ty, &value)?),
            });
        }
        Some(values)
    }

    /// Reads a list in ascending order, which suits a set too.
    fn list(&mut self, element_type: &Type, list: &ListTerm) -> Option<Value> {
        let mut items = Vec::new();
        for element in self.script.elements.clone() {
            let count = self.index(&list.count(&element)).filter(|count| *count <= MAX_OCCURRENCES)?;
            if count > 0 {
                items.extend(std::iter::repeat_n(self.value(element_type, &element)?, count));
            }
        }
        items.sort();
        Some(Value::List(items.into()))
    }

    fn value(&mut self, ty: &Type, term: &str) -> Option<Value> {
        let number = self.solver.evaluate(term)?;
        let system = self.script.places.system;
        let strings = &self.script.strings;
        let (sort, (low, high)) = sort_of(system, ty);
        if !matches!(sort, ValueSort::Record | ValueSort::Unordered) {
            self.numbers.extend((sort == ValueSort::Int).then_some(number));
            return (low..=high).contains(&number).then(|| sort.value(number));
        }
        let constant = usize::try_from(number).ok().and_then(|index| strings.get(index));
        // The number can be that of a constant of another type, which has other lengths.
        if let (Some(text @ Value::Text(_)), Type::String) = (constant, system.underlying_type(ty))
            && admits(system, ty, text)
            && RustType::of(system, ty).is_none()
        {
            return constant.cloned();
        }
        if !self.others.contains(&number) {
            self.others.push(number);
        }
        let index = self.others.iter().position(|other| *other == number)?;
        let examples = (0..=index + strings.len()).map(|seed| example(system, ty, seed, false));
        examples.filter(|value| !strings.contains(value)).nth(index)
    }
}

/// The terms for the value at one place.
struct PlaceTerms {
    has: String,
    value: String,
    list: Option<ListTerm>,
}
