//! Reads worlds and inputs from a model of the solver.
//!
//! The solver's values are all integers: true is 1, and a string is a code. A method returns `None` if the solver gives
//! no value, or one that cannot be converted.
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields.

use super::solver::SmtSolver;
use crate::runs::constants_of;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::integer;
use selvedge_smt::encoding::lists::ListTerm;
use selvedge_smt::encoding::script::{RowFunction, SmtScript};
use selvedge_spec::internal::RustType;
use selvedge_spec::internal::places::{FlatValues, PRESENT, PlaceId, PlaceRange, ValueSort, number, sort_of};
use selvedge_spec::internal::values::nth;
use selvedge_spec::interpret::{Input, Value, World, admits};
use selvedge_spec::ir::{CommandId, EntityId, StateId, System, Type};

/// The maximum number of times that one value occurs in a list that is read from a model, unless the declaration has a
/// larger constant. Z3 chooses thousands where nothing depends on the number. Fewer do no harm, since such a world only
/// suggests something.
const MAX_OCCURRENCES: usize = 100;

/// The greatest constant of a declaration that can raise [`MAX_OCCURRENCES`].
const MAX_LENGTH: usize = 5_000;

/// The solver's values for a script with finitely many rows.
pub(super) struct SolverModel<'m, 's, 'p> {
    solver: &'m mut SmtSolver<'s>,
    script: &'m mut SmtScript<'p>,
    /// The codes of the strings that are not constants of the script, in the order in which they were read.
    other_codes: Vec<i128>,
    /// The integers read so far.
    pub(super) numbers: Vec<i128>,
}

impl<'m, 's, 'p> SolverModel<'m, 's, 'p> {
    pub(super) fn new(solver: &'m mut SmtSolver<'s>, script: &'m mut SmtScript<'p>) -> Self {
        Self { solver, script, other_codes: Vec::new(), numbers: Vec::new() }
    }

    pub(super) fn system(&self) -> &'p System {
        self.script.places.system
    }

    /// Evaluates a time in milliseconds; `None` if the script encodes no time.
    pub(super) fn instant(&mut self, term: &str) -> Option<i64> {
        if !self.script.has_clock {
            return None;
        }
        self.solver.evaluate(term)?.try_into().ok()
    }

    /// Evaluates the time that the command reads.
    pub(super) fn clock(&mut self) -> Option<i64> {
        self.instant(&self.script.clock_reading.clone())
    }

    pub(super) fn index(&mut self, term: &str) -> Option<usize> {
        self.solver.evaluate(term)?.try_into().ok()
    }

    pub(super) fn world(&mut self, moment: Moment) -> Option<World> {
        let places = self.script.places;
        let mut world = World::empty(places.system);
        for (index, keys) in self.script.named.clone().iter().enumerate() {
            let entity = EntityId(index);
            for key in keys {
                let exists = self.script.read(entity, RowFunction::Exists, key, moment);
                if self.solver.evaluate(&exists)? != 1 {
                    continue;
                }
                let state = self.script.read(entity, RowFunction::State, key, moment);
                let state = StateId(self.index(&state)?);
                let values = self.values(places.entities[index], &|script, place| PlaceTerms {
                    has: script.read(entity, RowFunction::Has(place), key, moment),
                    value: script.read(entity, RowFunction::At(place), key, moment),
                    list: if script.is_list(place) {
                        Some(script.stored_list(entity, place, key, moment))
                    } else {
                        None
                    },
                })?;
                world.put(entity, places.row(entity, state, &values));
            }
        }
        Some(world)
    }

    /// Reads the input of a command in the step that has this index.
    pub(super) fn input(&mut self, command: CommandId, step: usize) -> Option<Input> {
        let places = self.script.places;
        let inputs = places.commands[command.0];
        let values = self.values(inputs, &|script, place| {
            let (has, value) = script.input_at(place, step);
            let list = if script.is_list(place) { Some(script.input_list_at(place, step)) } else { None };
            PlaceTerms { has, value, list }
        });

        // With messages, the encoded command has further inputs, which choose rows in their logs. These are cut off.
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
        let terms: Vec<_> = range.iter().map(|place| terms(self.script, place)).collect();
        let asked: Vec<_> = terms.iter().flat_map(|it| [it.has.as_str(), &it.value]).collect();
        let numbers = self.solver.evaluate_all(&asked)?;

        let mut values = Vec::new();
        for ((place, terms), [has, value]) in range.iter().zip(terms).zip(numbers.as_chunks().0) {
            let is_in_absent_record = places.all[place]
                .parent
                .is_some_and(|record| values.get(record.offset_from(range.start)) == Some(&None));
            values.push(match terms.list {
                _ if *has != 1 || is_in_absent_record => None,
                _ if places.all[place].sort == ValueSort::Record => Some(PRESENT),
                Some(list) => Some(self.list(place, &list, *value)?),
                None => Some(self.value(&places.all[place].ty, *value)?),
            });
        }
        Some(values)
    }

    /// Reads the list that has a number in the model. The model tells only how often each element occurs, and at most
    /// which one is first. So the other elements are put in ascending order, and so are all elements of a set.
    fn list(&mut self, place: PlaceId, list: &ListTerm, list_number: i128) -> Option<Value> {
        let places = self.script.places;
        let is_set = matches!(places.system.underlying_type(&places.all[place].ty), Type::Set(_));
        let first = if is_set { None } else { self.script.known_first_element(&integer(list_number)) };
        let first = first.and_then(|term| self.solver.evaluate(&term));

        let mut items = Vec::new();
        for element in self.script.elements.clone() {
            let mut count = self.index(&list.count(&element))?;
            if count > MAX_OCCURRENCES {
                count = count.min(max_occurrences(self.system()));
            }
            if count > 0 {
                let number = self.solver.evaluate(&element)?;
                let value = self.value(places.element_type(place)?, number)?;
                // `false` sorts before `true`, which brings the first element to the front.
                let is_later = first != Some(number);
                items.extend(std::iter::repeat_n((is_later, value), count));
            }
        }
        items.sort();
        Some(Value::List(items.into_iter().map(|(_, value)| value).collect()))
    }

    /// Converts a number of the model to a value of a type, and adds it to `numbers` if that is an integer.
    fn value(&mut self, ty: &Type, number: i128) -> Option<Value> {
        let (sort, (low, high)) = sort_of(self.script.places.system, ty);
        if matches!(sort, ValueSort::Record | ValueSort::Unordered) {
            return self.value_of_code(ty, number);
        }
        if sort == ValueSort::Int {
            self.numbers.push(number);
        }
        if (low..=high).contains(&number) { Some(sort.value(number)) } else { None }
    }

    /// Returns the string constant that has a code, or else an example of the type that stands for this code.
    fn value_of_code(&mut self, ty: &Type, code: i128) -> Option<Value> {
        let system = self.script.places.system;
        let strings = &self.script.strings;
        let constant = usize::try_from(code).ok().and_then(|index| strings.get(index));
        // The code can be that of a constant of another type, which has other lengths.
        if let (Some(text @ Value::Text(_)), Type::String) = (constant, system.underlying_type(ty))
            && admits(system, ty, text)
            && RustType::of(system, ty).is_none()
        {
            return constant.cloned();
        }

        // The nth other code stands for the nth example that is no constant, so equal codes give equal values.
        if !self.other_codes.contains(&code) {
            self.other_codes.push(code);
        }
        let index = self.other_codes.iter().position(|other| *other == code)?;
        let examples = (0..=index + strings.len()).map(|seed| nth(system, ty, seed));
        examples.filter(|value| !strings.contains(value)).nth(index)
    }
}

/// Returns a number of elements that exceeds each limit of a declaration.
fn max_occurrences(system: &System) -> usize {
    let numbers = constants_of(system).into_iter().filter_map(|constant| usize::try_from(number(&constant)?).ok());
    numbers.filter(|limit| *limit <= MAX_LENGTH).map(|limit| limit + 1).fold(MAX_OCCURRENCES, usize::max)
}

/// The terms for the value at one place.
struct PlaceTerms {
    has: String,
    value: String,
    list: Option<ListTerm>,
}
