//! Encodes a world, and one step from it.

use super::formula::{Moment, Quantifier, TermScope};
use super::{and, between, integer, or};
use crate::unbounded::lists::NEEDS_A_BOUND;
use crate::unbounded::place_id::PlaceId;
use crate::unbounded::places::{PathRoots, ValuePlaces, ValueSort, number};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Change, CommandId, Effect, EntityId, OutcomeId, Rule, RuleBody, RuleKind, Target, ValueExpr};

/// A function from the keys of an entity.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum RowFunction {
    Exists,
    State,
    /// The presence of the value at a place.
    Has(PlaceId),
    /// The value at a place. It is arbitrary if the value is absent.
    At(PlaceId),
}

impl RowFunction {
    pub(super) fn sort(self) -> &'static str {
        if matches!(self, Self::Exists | Self::Has(_)) { "Bool" } else { "Int" }
    }
}

/// The variable for the key in definitions of functions.
const KEY: &str = "key";

/// A change of the rows whose key satisfies a formula.
#[derive(Clone)]
struct EncodedChange {
    entity: EntityId,
    selects: String,
    writes: Vec<(RowFunction, String)>,
}

/// An SMT-LIB script under construction.
#[derive(Clone)]
pub(super) struct SmtScript<'a> {
    pub(super) places: &'a ValuePlaces<'a>,
    pub(super) text: String,
    /// True if only the `named` keys can have rows. Every formula is then exact and without quantifiers.
    pub(super) is_finite: bool,
    /// For each entity, the terms for keys that the script speaks about.
    pub(super) named: Vec<Vec<String>>,
    /// The strings that occur. Each is encoded as its index, so no text of a user enters the script.
    pub(super) strings: Vec<Value>,
    /// The sums over rows, each with the term that it adds up.
    pub(super) sums: Vec<(EntityId, String)>,
    /// The number of variables in scope.
    pub(super) depth: usize,
    /// True if a formula may depend on the changes of the step.
    pub(super) reads_changes: bool,
    /// A construct that the script cannot express. The script is then meaningless.
    pub(super) unsupported: Option<&'static str>,
    changes: Vec<EncodedChange>,
    constants: usize,
}

impl<'a> SmtScript<'a> {
    /// Declares a world whose rows have their types: any, or one with at most these numbers of rows.
    pub(super) fn new(places: &'a ValuePlaces<'a>, rows: Option<&[usize]>) -> Self {
        let mut script = Self::untyped(places, rows);
        for entity in (0..places.entities.len()).map(EntityId) {
            let typed = script.types(entity);
            script.assert(&typed);
        }
        script
    }

    /// Declares a world without any assumption about the values of its rows.
    pub(super) fn untyped(places: &'a ValuePlaces<'a>, rows: Option<&[usize]>) -> Self {
        let mut script = Self {
            places,
            text: super::solver::LOGIC.to_owned(),
            is_finite: rows.is_some(),
            named: vec![Vec::new(); places.entities.len()],
            strings: Vec::new(),
            sums: Vec::new(),
            depth: 0,
            reads_changes: false,
            unsupported: None,
            changes: Vec::new(),
            constants: 0,
        };
        for entity in (0..places.entities.len()).map(EntityId) {
            if places.all[places.key(entity)].sort == ValueSort::Record {
                script.unsupported = Some("keys that are records");
            }
            for function in script.functions(entity) {
                script.text +=
                    &format!("(declare-fun |{}| (Int) {})\n", script.name(entity, function), function.sort());
            }
            for _ in 0..rows.map_or(0, |rows| rows[entity.0]) {
                let key = script.constant();
                script.assert(&format!("(not {})", is_among(&key, &script.named[entity.0])));
                script.named[entity.0].push(key);
            }
        }
        script
    }

    /// States that a term is in the range of a place.
    pub(super) fn typed(&self, place: PlaceId, term: &str) -> String {
        let place = &self.places.all[place];
        if matches!(place.sort, ValueSort::Unordered | ValueSort::Record) {
            and(&[])
        } else {
            between(term, place.range)
        }
    }

    pub(super) fn assert(&mut self, formula: &str) {
        self.text += &format!("(assert {formula})\n");
    }

    /// Declares a new integer.
    pub(super) fn constant(&mut self) -> String {
        self.constants += 1;
        self.text += &format!("(declare-const c{} Int)\n", self.constants);
        format!("c{}", self.constants)
    }

    pub(super) fn literal(&mut self, value: &Value) -> String {
        if let Some(number) = number(value) {
            return integer(number);
        }
        let index = self.strings.iter().position(|known| known == value).unwrap_or(self.strings.len());
        if index == self.strings.len() {
            self.strings.push(value.clone());
        }
        index.to_string()
    }

    /// Lists the functions that describe the rows of an entity.
    pub(super) fn functions(&self, entity: EntityId) -> Vec<RowFunction> {
        let mut functions = vec![RowFunction::Exists, RowFunction::State];
        for place in self.places.entities[entity.0].iter().skip(1) {
            functions.extend(self.places.all[place].optional.then_some(RowFunction::Has(place)));
            functions.push(RowFunction::At(place));
        }
        functions
    }

    pub(super) fn name(&self, entity: EntityId, function: RowFunction) -> String {
        match function {
            RowFunction::Exists => format!("{} exists", self.places.system.entity(entity).name),
            RowFunction::State => format!("{} state", self.places.system.entity(entity).name),
            RowFunction::Has(place) => format!("{} is some", self.places.all[place].name),
            RowFunction::At(place) => format!("{} value", self.places.all[place].name),
        }
    }

    /// Applies a function to a key, before or after the step.
    pub(super) fn read(&mut self, entity: EntityId, function: RowFunction, key: &str, moment: Moment) -> String {
        let writes =
            |change: &EncodedChange| change.entity == entity && change.writes.iter().any(|write| write.0 == function);
        let name = self.name(entity, function);
        match function {
            RowFunction::At(place) if place == self.places.key(entity) => key.to_owned(),
            RowFunction::Has(place) if !self.places.all[place].optional => and(&[]),
            _ if moment == Moment::After && self.changes.iter().any(writes) => {
                self.reads_changes = true;
                format!("(|{name} after| {key})")
            }
            RowFunction::Exists if self.is_finite => {
                format!("(and {} (|{name}| {key}))", is_among(key, &self.named[entity.0]))
            }
            _ => format!("(|{name}| {key})"),
        }
    }

    /// Returns the presence and the value of an input.
    pub(super) fn input(&self, place: PlaceId) -> (String, String) {
        let place = &self.places.all[place];
        let has = if place.optional { format!("|input {} is some|", place.name) } else { and(&[]) };
        (has, format!("|input {}|", place.name))
    }

    /// Remembers a key, so that quantifiers and sums treat its row on its own.
    pub(super) fn name_key(&mut self, entity: EntityId, key: &str) {
        if !self.is_finite && self.depth == 0 && !self.named[entity.0].iter().any(|known| known == key) {
            self.named[entity.0].push(key.to_owned());
        }
    }

    /// Declares the inputs of a command and defines the world after an outcome. Returns the scope of the guards.
    pub(super) fn step(&mut self, (id, outcome): (CommandId, OutcomeId)) -> TermScope {
        let places = self.places;
        let command = places.system.command(id);
        for place in places.commands[id.0].iter() {
            let (has, value) = self.input(place);
            if places.all[place].optional {
                self.text += &format!("(declare-const {has} Bool)\n");
            }
            self.text += &format!("(declare-const {value} Int)\n");
            // The decoder and the interpreter refuse any other input.
            self.assert(&self.typed(place, &value));
        }
        let key = self.input(places.input(id, command.key_input)).1;
        let scope = TermScope {
            roots: PathRoots::new(Some(command.entity), Some(id)),
            key,
            ..TermScope::world(Moment::Before)
        };
        let outcome = command.outcome(outcome);
        let own =
            Change { entity: command.entity, effect: &outcome.effect, sets: &outcome.sets, clears: &outcome.clears };
        self.change_one(own, &scope.key, &scope);
        for also in &outcome.also {
            match &also.target {
                Target::One(lookup) => {
                    let key = self.path(&lookup.key, 0, &scope).1;
                    self.change_one(also.change(), &key, &scope);
                }
                Target::Each { entity, condition } => {
                    let inner = scope.bind(*entity, KEY);
                    self.depth += 1;
                    let exists = self.read(*entity, RowFunction::Exists, KEY, Moment::Before);
                    let selects = and(&[exists, self.condition(condition, true, &inner)]);
                    self.change(also.change(), selects, &inner);
                    self.depth -= 1;
                }
            }
        }
        (0..places.entities.len()).for_each(|entity| self.define_after(EntityId(entity)));
        scope
    }

    fn change_one(&mut self, change: Change<'_>, key: &str, scope: &TermScope) {
        self.name_key(change.entity, key);
        if self.is_finite {
            self.assert(&is_among(key, &self.named[change.entity.0]));
        }
        self.change(change, format!("(= {KEY} {key})"), scope);
    }

    fn change(&mut self, change: Change<'_>, selects: String, scope: &TermScope) {
        let places = self.places;
        let entity = change.entity;
        let declared = places.system.entity(entity);
        let mut writes = Vec::new();
        match change.effect {
            Effect::Create => {
                writes.extend([(RowFunction::Exists, and(&[])), (RowFunction::State, declared.initial.0.to_string())]);
                writes.extend(places.entities[entity.0].iter().map(|place| (RowFunction::Has(place), or(&[]))));
            }
            Effect::Move(id) => writes.push((RowFunction::State, declared.move_(*id).to.0.to_string())),
            Effect::Delete => writes.push((RowFunction::Exists, or(&[]))),
            Effect::Update | Effect::Keep | Effect::Reject { .. } => {}
        }
        for field in change.clears {
            self.write(places.field(entity, *field), &ValueExpr::Absent, scope, &mut writes);
        }
        for set in change.sets {
            self.write(places.field(entity, set.field), &set.value, scope, &mut writes);
        }
        self.changes.push(EncodedChange { entity, selects, writes });
    }

    fn write(
        &mut self,
        place: PlaceId,
        source: &ValueExpr,
        scope: &TermScope,
        writes: &mut Vec<(RowFunction, String)>,
    ) {
        writes.push((RowFunction::Has(place), (*source != ValueExpr::Absent).to_string()));
        match source {
            ValueExpr::List(..) => unreachable!("{NEEDS_A_BOUND}"),
            ValueExpr::Absent => {}
            ValueExpr::Literal(literal) => writes.push((RowFunction::At(place), self.literal(&literal.into()))),
            ValueExpr::Number(number) => writes.push((RowFunction::At(place), self.operand(number, scope))),
            ValueExpr::Path(path) => {
                for inner in self.places.with_fields(place).iter() {
                    let (has, value) = self.path(path, inner.offset_from(place), scope);
                    writes.extend([(RowFunction::Has(inner), has), (RowFunction::At(inner), value)]);
                }
            }
            ValueExpr::Record(_, fields) => {
                for (index, field) in fields.iter().enumerate() {
                    self.write(self.places.record_field(place, index), field, scope, writes);
                }
            }
        }
    }

    /// Defines the functions that the step changes. The last write of a change counts.
    ///
    /// The order of the changes does not matter: the static analysis lets no step change a row twice, and the
    /// interpreter refuses such a step.
    fn define_after(&mut self, entity: EntityId) {
        for function in self.functions(entity) {
            let before = self.read(entity, function, KEY, Moment::Before);
            let mut after = before.clone();
            for change in self.changes.iter().filter(|change| change.entity == entity) {
                if let Some((_, value)) = change.writes.iter().rfind(|write| write.0 == function) {
                    after = format!("(ite {} {value} {after})", change.selects);
                }
            }
            if after != before {
                let (name, sort) = (self.name(entity, function), function.sort());
                self.text += &format!("(define-fun |{name} after| (({KEY} Int)) {sort} {after})\n");
            }
        }
    }

    /// Asserts that an outcome answers: its guard holds, and none above it.
    pub(super) fn assert_answers(&mut self, outcome: OutcomeId, scope: &TermScope) {
        for (index, above) in self.places.system.command(scope.roots.command).outcomes[..=outcome.0].iter().enumerate()
        {
            if let Some(guard) = &above.guard {
                let formula = self.condition(guard, index == outcome.0, scope);
                self.assert(&formula);
            }
        }
    }

    /// States that the step breaks a rule over steps; `None` if the rule does not apply to the step.
    pub(super) fn breaks(&mut self, rule: &Rule, outcome: OutcomeId, scope: &TermScope) -> Option<String> {
        let RuleBody::Step(body) = &rule.body else { return None };
        if body.command.is_some_and(|only| only != scope.roots.command)
            || body.outcome.is_some_and(|only| only != outcome)
        {
            return None;
        }
        let changes = &self.changes[..if body.command.is_some() { 1 } else { self.changes.len() }];
        let changes = changes.iter().filter(|change| change.entity == body.entity);
        let selects: Vec<String> = changes.map(|change| change.selects.clone()).collect();
        if selects.is_empty() {
            return None;
        }
        Some(self.quantify(body.entity, Quantifier::Some, Moment::After, &|script, key| {
            let roots = PathRoots::new(Some(body.entity), body.command);
            let scope = TermScope { roots, key: key.to_owned(), ..TermScope::world(Moment::After) };
            and(&[
                format!("(let (({KEY} {key})) {})", or(&selects)),
                script.read(body.entity, RowFunction::Exists, key, Moment::Before),
                script.condition(&body.condition, rule.kind != RuleKind::Always, &scope),
            ])
        }))
    }
}

/// States that a key is one of some keys.
pub(super) fn is_among(key: &str, keys: &[String]) -> String {
    or(&keys.iter().map(|other| format!("(= {key} {other})")).collect::<Vec<_>>())
}
