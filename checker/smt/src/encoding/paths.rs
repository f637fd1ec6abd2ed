//! Encodes paths of a few steps in a world with few rows.
//!
//! A path is encoded in order: `small` declares the keys that can have rows, `start_in` fixes the first world, each
//! `optional_step` adds a step, and `last_step` ends the path. The engine executes each path that the solver finds, so
//! a restriction or an approximation here cannot cause a false verdict.
//!
//! For example, the path `Place?, Pay?, (any)` has two optional steps and a last one. The solver chooses which of the
//! first two are taken, all inputs, and the outcome of the last. Each step goes through three stages:
//!
//! 1. `declare_inputs_in_path` declares its inputs.
//! 2. `step_with` asserts its guards, and collects its changes.
//! 3. `advance` turns these changes into the next world, and moves the script's position there.
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields. A world is a set of functions
//! from keys, a few for each place. All terms are SMT-LIB text. As in SMT-LIB, a *constant* is an unknown that the solver
//! chooses; a known value is a *literal*.

#![deny(clippy::wildcard_enum_match_arm)]

use super::clock::Months;
use super::formula::{Moment, TermScope};
use super::lists::{ELEMENT, FIRST};
use super::records::components_of;
use super::script::{KEY, RowFunction, SmtScript};
use super::{and, has_value, integer, or};
use selvedge_spec::internal::places::{PlaceId, ValuePlaces, ValueSort};
use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::{CommandId, EntityId, OutcomeId};

/// The integer that encodes the first fixed string key. String literals are numbered from 0, below it.
pub(crate) const FIRST_KEY: usize = 1_000_000;

/// A term of the sort `Bool`.
type BoolTerm = String;
/// A term of the sort `Int`.
type IntTerm = String;
/// A term for the key of a row.
type KeyTerm = String;

/// One step of a path, which any of some outcomes can answer.
#[derive(Clone)]
pub struct SymbolicStep {
    /// The number of steps before it.
    pub index: usize,
    pub answers: Vec<PossibleAnswer>,
    /// The reading of the clock at the next step. The world after this step lasts until then.
    pub until: IntTerm,
}

impl SymbolicStep {
    /// Returns the single outcome of a step from [`SmtScript::optional_step`].
    pub(super) fn only_answer(&self) -> &PossibleAnswer {
        &self.answers[0]
    }
}

#[derive(Clone)]
pub struct PossibleAnswer {
    /// The formula that this outcome answers.
    pub is_taken: BoolTerm,
    pub command: CommandId,
    pub outcome: OutcomeId,
    pub scope: TermScope,
}

/// Tells if nothing depends on the integers at a place but whether they are equal.
pub type IsOpaque<'f> = &'f dyn Fn(PlaceId) -> bool;

impl<'a> SmtScript<'a> {
    /// Declares a world with the keys of the first worlds and this many others for each entity.
    pub fn small(places: &'a ValuePlaces<'a>, rows: &[usize], first: &[World], is_opaque: IsOpaque<'_>) -> Self {
        // The order matters. The keys of `first` come before the fixed keys, which must not repeat them. The list laws
        // come last, because they cover only the keys (`named`) and list values (`elements`) that are known by then.
        // The caller constrains the values of the rows, for example with `start_in`.
        let no_keys = vec![0; places.entities.len()];
        let mut script = Self::untyped(places, Some(&no_keys));
        // After months of 31 days, a timer is due in the real calendar too.
        script.months = Months::Longest;
        for (entity, row) in first.iter().flat_map(World::all_rows) {
            let key = script.key_literal(entity, &row.key);
            if !script.named[entity.0].contains(&key) {
                script.named[entity.0].push(key);
            }
        }

        let tenant = script.only_tenant(first);
        for entity in (0..places.entities.len()).map(EntityId) {
            for index in 0..rows[entity.0] {
                match script.fixed_key(entity, index, &tenant, is_opaque) {
                    Some(key) if !script.named[entity.0].contains(&key) => script.named[entity.0].push(key),
                    Some(_) | None => script.name_new_key(entity),
                }
            }
        }

        // If lists are encoded, `untyped` has named one element, whose value the solver chooses.
        if let Some(unknown) = script.elements.first().cloned() {
            script.name_elements_of(first, &unknown);
        }
        // Lists can contain only named elements. Allow a further value for each new key of the largest entity.
        let spare_elements = *rows.iter().max().unwrap_or(&0);
        script.name_elements(script.elements.len() + spare_elements);
        script.assert_list_laws();
        script
    }

    /// Lets lists contain the values that they have in some worlds.
    /// Named elements must be distinct, so each value has to differ from the element `unknown`.
    fn name_elements_of(&mut self, worlds: &[World], unknown: &str) {
        for value in worlds.iter().flat_map(World::all_rows).flat_map(|(_, row)| row.fields.iter().flatten()) {
            let Value::List(items) = value else { continue };
            for item in items.iter() {
                let element = self.literal(item);
                if !self.elements.contains(&element) {
                    self.assert(&format!("(distinct {unknown} {element})"));
                    self.elements.push(element);
                }
            }
        }
    }

    /// Returns the tenant of the fixed keys: that of a first row, or else a new one.
    pub(crate) fn only_tenant(&mut self, first: &[World]) -> IntTerm {
        let places = self.places;
        // The places of a row are consecutive, from its key onwards.
        let mut values = first
            .iter()
            .flat_map(World::all_rows)
            .flat_map(|(entity, row)| places.key(entity).onwards().zip(places.flatten(entity, row)));
        match values.find(|(place, _)| places.system.is_tenant(&places.all[*place].ty)) {
            Some((_, Some(tenant))) => self.literal(&tenant),
            _ => FIRST_KEY.to_string(),
        }
    }

    /// Returns the key with an index, if the keys of an entity are one string or one opaque integer, perhaps with a tenant.
    /// These have no order and tenants are kept apart, so fixing such keys loses few paths, and saves the solver many cases.
    fn fixed_key(&self, entity: EntityId, index: usize, tenant: &str, is_opaque: IsOpaque<'_>) -> Option<KeyTerm> {
        let places = self.places;
        let key = places.key(entity);
        let mut components = Vec::new();
        let mut own_parts = 0;
        for component in components_of(places, key) {
            let RowFunction::At(place) = component else { return None };
            let is_tenant = place != key && places.system.is_tenant(&places.all[place].ty);
            let (low, high) = places.all[place].range;
            let number = low.max(0) + index as i128;
            components.push(match places.all[place].sort {
                ValueSort::Unordered if is_tenant => tenant.to_owned(),
                ValueSort::Unordered => (FIRST_KEY + index).to_string(),
                ValueSort::Int if !is_tenant && is_opaque(place) && number <= high => integer(number),
                ValueSort::Int | ValueSort::Bool | ValueSort::Enum | ValueSort::Instant | ValueSort::Record => {
                    return None;
                }
            });
            own_parts += usize::from(!is_tenant);
        }
        if own_parts == 1 { Some(self.key_from(entity, &components)) } else { None }
    }

    /// Asserts that the world is one of some worlds. Returns the integer that is its index.
    pub fn start_in(&mut self, worlds: &[World]) -> IntTerm {
        let start = self.constant();
        let cases = worlds.iter().enumerate().map(|(index, it)| and(&[format!("(= {start} {index})"), self.is(it)]));
        let cases: Vec<_> = cases.collect();
        self.assert(&or(&cases));
        start
    }

    /// States that the world before the step is exactly this one.
    pub fn is(&mut self, world: &World) -> BoolTerm {
        let places = self.places;
        let mut parts = Vec::new();
        for entity in (0..places.entities.len()).map(EntityId) {
            let keys: Vec<_> = world.rows(entity).map(|row| self.key_literal(entity, &row.key)).collect();
            for key in self.named[entity.0].clone() {
                parts
                    .push(has_value(self.read(entity, RowFunction::Exists, &key, Moment::Before), keys.contains(&key)));
            }

            for (row, key) in world.rows(entity).zip(&keys) {
                let state = self.read(entity, RowFunction::State, key, Moment::Before);
                parts.push(format!("(= {state} {})", row.state.0));
                for (place, value) in places.key(entity).onwards().zip(places.flatten(entity, row)) {
                    if places.all[place].optional {
                        let has = self.read(entity, RowFunction::Has(place), key, Moment::Before);
                        parts.push(has_value(has, value.is_some()));
                    }
                    // The fields of a record have places of their own.
                    if let Some(value) = value
                        && !places.is_record(place)
                    {
                        parts.extend(self.stores(entity, key, place, &value));
                    }
                }
            }
        }

        and(&parts)
    }

    /// Lists the equations which say that a row has a value at a place.
    fn stores(&mut self, entity: EntityId, key: &str, place: PlaceId, value: &Value) -> Vec<BoolTerm> {
        let stored = self.read(entity, RowFunction::At(place), key, Moment::Before);
        let mut equations = vec![format!("(= {stored} {})", self.literal(value))];
        let (true, Value::List(items)) = (self.is_list(place), value) else { return equations };

        if let Some(first) = items.first() {
            equations.push(format!("(= ({FIRST} {stored}) {})", self.literal(first)));
        }
        let stored = self.stored_list(entity, place, key, Moment::Before);
        let given = self.constant_list(value);
        equations.push(format!("(= {} {})", stored.length, given.length));
        for element in &self.elements {
            equations.push(format!("(= {} {})", stored.count(element), given.count(element)));
        }
        equations
    }

    /// Defines the world after the last step of a path, which any outcome can answer.
    pub fn last_step(&mut self) -> SymbolicStep {
        let choice = self.constant();
        let mut answers = Vec::new();
        for command in (0..self.places.system.commands.len()).map(CommandId) {
            let scope = self.declare_inputs_in_path(command);
            for outcome in self.places.system.command(command).outcome_ids() {
                let is_taken = format!("(= {choice} {})", answers.len());
                answers.push(PossibleAnswer { is_taken, command, outcome, scope: scope.clone() });
            }
        }
        // The solver has to choose one of the answers.
        self.assert(&format!("(< (- 1) {choice} {})", answers.len()));
        let step = self.step_with(answers);
        // Unlike `advance`, this renames nothing, so later tables still read the old world. Nor does it assert list
        // laws: `assert_list_laws` speaks of the world before a step, and no step follows.
        for (entity, function) in self.written_functions() {
            let table = self.table_after(entity, function);
            self.define_function(&self.name_after(entity, function), entity, function, &table);
        }
        step
    }

    /// Lets a path take a step of one outcome for one key, or leave it out. The world after it becomes the one before the next.
    pub fn optional_step(&mut self, command: CommandId, outcome: OutcomeId, key: &str) -> SymbolicStep {
        let mut scope = self.declare_inputs_in_path(command);
        // The solver chooses this Boolean. If it is true, the input has to address `key`.
        let is_taken = self.implying(&format!("(= {} {key})", scope.key));
        key.clone_into(&mut scope.key);

        let step = self.step_with(vec![PossibleAnswer { is_taken, command, outcome, scope }]);
        self.advance();
        step
    }

    fn declare_inputs_in_path(&mut self, command: CommandId) -> TermScope {
        // Runs have no skew.
        let scope = TermScope { clock: Self::time_of_step(self.position.step()), ..self.declare_inputs(command) };
        self.assert_one_tenant(command);
        scope
    }

    /// Encodes the guards and effects of each answer, and lets time pass. The caller defines the world after the step.
    fn step_with(&mut self, answers: Vec<PossibleAnswer>) -> SymbolicStep {
        for answer in &answers {
            self.under_condition(&answer.is_taken, |script| {
                script.add_changes(answer.outcome, &answer.scope);
                script.assert_answers(answer.outcome, &answer.scope);
            });
        }
        SymbolicStep { index: self.position.step(), answers, until: self.wait_after_step() }
    }

    /// Asserts that the inputs of a command have one tenant, as those from the server do.
    pub(crate) fn assert_one_tenant(&mut self, command: CommandId) {
        if let Some(equation) = self.same_tenants(&self.input_values(command)) {
            self.assert(&equation);
        }
    }

    /// Lists the places in the input of a command, each with the term for its value.
    pub fn input_values(&self, command: CommandId) -> Vec<(PlaceId, IntTerm)> {
        self.places.commands[command.0].iter().map(|place| (place, self.input(place).1)).collect()
    }

    /// States that the tenants among some values are equal; `None` if there are fewer than two.
    pub fn same_tenants(&self, values: &[(PlaceId, IntTerm)]) -> Option<BoolTerm> {
        let places = self.places;
        let mut tenants = Vec::new();
        for (place, term) in values {
            if !places.is_record(*place) && places.system.is_tenant(&places.all[*place].ty) {
                tenants.push(term.as_str());
            }
        }
        if tenants.len() > 1 { Some(format!("(= {})", tenants.join(" "))) } else { None }
    }

    /// Makes the world after the step the one before the next. Only the functions that it changes get new names.
    pub(crate) fn advance(&mut self) {
        // Each table reads the old world, so all are made before the position moves.
        let changed = self.written_functions();
        let tables: Vec<_> = changed.iter().map(|(entity, function)| self.table_after(*entity, *function)).collect();

        self.position.advance(changed.iter().copied());
        self.changes.clear();
        for ((entity, function), table) in changed.iter().copied().zip(tables) {
            self.define_function(&self.name(entity, function), entity, function, &table);
        }

        // An edit keeps the laws of a list, except in a list of records: there the solver chooses the integer that
        // encodes the element, so the laws must constrain that choice.
        if changed.iter().any(|(_, function)| self.is_length_of_records(*function)) {
            self.assert_list_laws();
        }
    }

    fn is_length_of_records(&self, function: RowFunction) -> bool {
        matches!(function, RowFunction::Length(place) if self.element_sort(place).0 == ValueSort::Record)
    }

    /// Names each value of a function after the step, and returns a term that selects among these.
    ///
    /// The step itself must stand in no `define-fun`. Z3 4.8 can take minutes to read one that nests these tables, and no limit ends that.
    fn table_after(&mut self, entity: EntityId, function: RowFunction) -> String {
        let after = self.term_after(entity, function);
        let mut cases = Vec::new();
        for key in self.named[entity.0].clone() {
            let value = format!("(let (({KEY} {key})) {after})");
            if matches!(function, RowFunction::Occurrences(_)) {
                for element in self.elements.clone() {
                    let count = self.named_value(function, &format!("(let (({ELEMENT} {element})) {value})"));
                    cases.push((format!("(and (= {KEY} {key}) (= {ELEMENT} {element}))"), count));
                }
            } else {
                cases.push((format!("(= {KEY} {key})"), self.named_value(function, &value)));
            }
        }

        // Any other key has no row, and any other element does not occur. The other values of such a row do not matter.
        let last = match function {
            RowFunction::Exists => "false".to_owned(),
            RowFunction::Occurrences(_) => integer(0),
            RowFunction::State | RowFunction::Has(_) | RowFunction::At(_) | RowFunction::Length(_) => {
                cases.pop().expect("a path has a key for each entity").1
            }
        };
        cases.into_iter().rfold(last, |others, (test, value)| format!("(ite {test} {value} {others})"))
    }

    fn named_value(&mut self, function: RowFunction, term: &str) -> String {
        let name = self.new_name();
        self.text += &format!("(declare-const {name} {})\n(assert (= {name} {term}))\n", function.sort());
        name
    }
}
