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
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::encoding::signature::RowFunction;
use selvedge_spec::interpret::{Input, Row, Value, World, admits};
use selvedge_spec::ir::{CommandId, EntityId, RustType, StateId, System, Type};
use selvedge_spec::places::{FlatValues, PRESENT, PlaceId, PlaceRange, ValueSort, number, sort_of};
use selvedge_spec::values::nth;

/// The number of times that one value may occur in a list that is read from a model. Z3 chooses thousands where nothing
/// depends on the count. Cutting the list short does no harm, since such a world only suggests something.
///
/// A larger constant of the declaration may limit the length of the list, so [`max_occurrences`] allows more then.
const MAX_OCCURRENCES: usize = 100;

/// The greatest constant of a declaration that can raise [`MAX_OCCURRENCES`].
const MAX_LENGTH_CONSTANT: usize = 5_000;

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
        if !self.script.worlds.signature.has_clock {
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
        for (index, keys) in self.script.worlds.domain.named.clone().iter().enumerate() {
            let entity = EntityId(index);
            for key in keys {
                let exists = self.script.read(entity, RowFunction::Exists, key, moment);
                if self.solver.evaluate(&exists)? != 1 {
                    continue;
                }
                world.put(entity, self.row(entity, key, moment)?);
            }
        }
        Some(world)
    }

    fn row(&mut self, entity: EntityId, key: &str, moment: Moment) -> Option<Row> {
        let places = self.script.places;
        let state = self.script.read(entity, RowFunction::State, key, moment);
        let state = StateId(self.index(&state)?);
        let values = self.values(places.entities[entity.0], Holder::Row { entity, key, moment })?;
        Some(places.row(entity, state, &values))
    }

    /// Reads the input of a command in the step that has this index, as the `declared` system takes it.
    pub(super) fn input(&mut self, declared: &System, command: CommandId, step: usize) -> Option<Input> {
        let places = self.script.places;
        let inputs = places.commands[command.0];
        let values = self.values(inputs, Holder::Input { step })?;

        // With messages, the encoded command has further inputs, which choose rows in their logs. These are cut off.
        let mut input = places.nest(inputs.start, &values);
        input.truncate(declared.command(command).inputs.len());
        Some(Input(input))
    }

    /// Evaluates the presence and the value of consecutive places.
    fn values(&mut self, range: PlaceRange, holder: Holder<'_>) -> Option<FlatValues> {
        let places = self.script.places;
        let terms: Vec<_> = range.iter().map(|place| holder.terms(self.script, place)).collect();
        let asked: Vec<_> = terms.iter().flat_map(|it| [it.has.as_str(), &it.value]).collect();
        let answers = self.solver.evaluate_all(&asked)?;
        let (pairs, _) = answers.as_chunks::<2>();

        let mut values: FlatValues = Vec::new();
        for ((place, terms), &[has, number]) in range.iter().zip(terms).zip(pairs) {
            // A record comes before its fields.
            let is_absent = |record: PlaceId| values.get(record.offset_from(range.start)) == Some(&None);
            let declared = &places.all[place];
            let value = if has != 1 || declared.parent.is_some_and(is_absent) {
                None
            } else if declared.sort == ValueSort::Record {
                Some(PRESENT)
            } else if let Some(list) = terms.list {
                Some(self.list(place, &list, number)?)
            } else {
                Some(self.value(&declared.ty, number)?)
            };
            values.push(value);
        }
        Some(values)
    }

    /// Reads the list at a place, whose value in the model is the mere label `list_number`. The model tells only how
    /// often each element occurs, and at most which one is first. So the other elements are put in ascending order, and
    /// so are all elements of a set.
    fn list(&mut self, place: PlaceId, list: &ListTerm, list_number: i128) -> Option<Value> {
        let places = self.script.places;
        let is_set = matches!(places.system.underlying_type(&places.all[place].ty), Type::Set(_));
        let first = if is_set { None } else { self.script.known_first_element(&integer(list_number)) };
        let first = first.and_then(|term| self.solver.evaluate(&term));

        let mut front = Vec::new();
        let mut others = Vec::new();
        for element in self.script.worlds.domain.elements.clone() {
            let count = self.occurrences(list, &element)?;
            if count > 0 {
                let number = self.solver.evaluate(&element)?;
                let value = self.value(places.element_type(place)?, number)?;
                let part = if first == Some(number) { &mut front } else { &mut others };
                part.extend(std::iter::repeat_n(value, count));
            }
        }

        // The values in `front` have one number, and so are equal.
        others.sort();
        Some(Value::List(front.into_iter().chain(others).collect()))
    }

    /// Reads how often an element occurs in a list, up to a limit.
    fn occurrences(&mut self, list: &ListTerm, element: &str) -> Option<usize> {
        let count = self.index(&list.count(element))?;
        Some(if count > MAX_OCCURRENCES { count.min(max_occurrences(self.system())) } else { count })
    }

    /// Converts a number of the model to a value of a type, and adds it to `numbers` if that is an integer.
    fn value(&mut self, ty: &Type, number: i128) -> Option<Value> {
        let (sort, (low, high)) = sort_of(self.script.places.system, ty);
        // A record gets here only as an element of a list. Its number is then a code, like that of a string.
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
        self.constant_with_code(ty, code).or_else(|| self.example_for_code(ty, code))
    }

    /// Returns the string constant of the script that has a code, if it is a value of the type.
    fn constant_with_code(&self, ty: &Type, code: i128) -> Option<Value> {
        let system = self.system();
        let constant = self.script.text.strings().get(usize::try_from(code).ok()?)?;
        let are_strings = matches!((constant, system.underlying_type(ty)), (Value::Text(_), Type::String));
        // The code can be that of a constant of another type, which has other lengths.
        let fits = are_strings && admits(system, ty, constant) && RustType::of(system, ty).is_none();
        if fits { Some(constant.clone()) } else { None }
    }

    /// Makes up a value for a code that stands for no constant. The first such code gets the first example of the type,
    /// the second code the second, and so on. Equal codes get equal values. Examples that are constants are skipped.
    fn example_for_code(&mut self, ty: &Type, code: i128) -> Option<Value> {
        let system = self.system();
        let strings = self.script.text.strings();
        if !self.other_codes.contains(&code) {
            self.other_codes.push(code);
        }
        let index = self.other_codes.iter().position(|other| *other == code)?;
        let examples = (0..=index + strings.len()).map(|seed| nth(system, ty, seed));
        examples.filter(|value| !strings.contains(value)).nth(index)
    }
}

/// Returns [`MAX_OCCURRENCES`], or a count that exceeds each constant that may limit the length of a list.
fn max_occurrences(system: &System) -> usize {
    let numbers = constants_of(system).into_iter().filter_map(|constant| usize::try_from(number(&constant)?).ok());
    numbers.filter(|limit| *limit <= MAX_LENGTH_CONSTANT).map(|limit| limit + 1).fold(MAX_OCCURRENCES, usize::max)
}

/// The terms for the value at one place.
struct PlaceTerms {
    has: String,
    value: String,
    list: Option<ListTerm>,
}

/// A row or an input, which has a value at each of its places.
#[derive(Clone, Copy)]
enum Holder<'k> {
    Row {
        entity: EntityId,
        key: &'k str,
        moment: Moment,
    },
    /// The input of the step with this index.
    Input {
        step: usize,
    },
}

impl Holder<'_> {
    fn terms(self, script: &mut SmtScript<'_>, place: PlaceId) -> PlaceTerms {
        match self {
            Self::Row { entity, key, moment } => {
                let has = script.read(entity, RowFunction::Has(place), key, moment);
                let value = script.read(entity, RowFunction::At(place), key, moment);
                let list = if script.worlds.signature.is_list(place) {
                    Some(script.worlds.stored_list(entity, place, key, moment))
                } else {
                    None
                };
                PlaceTerms { has, value, list }
            }
            Self::Input { step } => {
                let (has, value) = script.worlds.input_at(place, step);
                let list = if script.worlds.signature.is_list(place) {
                    Some(script.worlds.input_list_at(place, step))
                } else {
                    None
                };
                PlaceTerms { has, value, list }
            }
        }
    }
}
