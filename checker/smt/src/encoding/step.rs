//! Encodes a step: the inputs of a command, the guards and changes of an outcome, and the world after them.
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields. A world is a set of functions
//! from keys, a few for each place. For `set { paid = true }` on the row `k`, the function after the step is
//! `paid_after(key) = if key == k { 1 } else { paid(key) }`. Proofs rely on this encoding, so it must admit every real
//! step.

use super::formula::{Moment, PlaceTerms, Quantifier, TermScope};
use super::lists::ELEMENT;
use super::records::key_sort;
use super::script::{KEY, RowFunction, SmtScript, is_among};
use super::{FALSE, TRUE, and, or};
use selvedge_spec::internal::PathRoots;
use selvedge_spec::internal::places::PlaceId;
use selvedge_spec::ir::{
    Assignment, Change, CommandId, Comparison, Effect, EntityId, Expr, OutcomeId, Path, Root, Rule, RuleBody, RuleKind,
    Slot, Step, Target, ValueExpr,
};

/// A change of the rows whose key satisfies a formula.
#[derive(Clone)]
pub(crate) struct EncodedChange {
    pub answer: (CommandId, OutcomeId),
    pub entity: EntityId,
    /// The formula over [`KEY`] that is true for the changed rows.
    pub selects: String,
    /// The named key of the only row that it can change; `None` if it can change several.
    pub only_key: Option<String>,
    /// The new value of each function for these rows. A later entry overrides an earlier one.
    pub writes: Vec<(RowFunction, String)>,
}

impl SmtScript<'_> {
    /// Declares the inputs of a command and defines the world after an outcome. Returns the scope of the guards.
    pub fn step(&mut self, step: (CommandId, OutcomeId)) -> TermScope {
        let (id, outcome) = step;
        let scope = self.declare_inputs(id);
        self.add_changes(outcome, &scope);
        self.define_world_after();
        scope
    }

    /// Declares the inputs of a command. Returns the scope of its guards.
    pub(crate) fn declare_inputs(&mut self, id: CommandId) -> TermScope {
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
            if self.is_list(place) {
                self.declare_input_list(place);
            }
        }
        let roots = PathRoots::new(Some(command.entity), Some(id));
        let scope = TermScope { roots, clock: self.clock_of(command), ..TermScope::world(Moment::Before) };
        let key = Path { root: Root::Input, steps: vec![Step::Input(command.key_input)] };
        TermScope { key: self.key_at(command.entity, &key, &scope), ..scope }
    }

    /// Encodes the changes of an outcome.
    pub(crate) fn add_changes(&mut self, id: OutcomeId, scope: &TermScope) {
        let command = self.places.system.command(scope.roots.command);
        let answer = (scope.roots.command, id);
        let outcome = command.outcome(id);
        let own =
            Change { entity: command.entity, effect: &outcome.effect, sets: &outcome.sets, clears: &outcome.clears };
        self.change_one(answer, own, &scope.key, scope);
        for also in &outcome.also {
            match &also.target {
                Target::One(lookup) => {
                    let key = self.key_at(lookup.entity, &lookup.key, scope);
                    self.change_one(answer, also.change(), &key, scope);
                }
                Target::Each { entity, condition } => {
                    let inner = scope.bind(*entity, KEY);
                    let only_key = self.selected_key(*entity, condition, scope);
                    self.depth += 1;
                    let exists = self.read(*entity, RowFunction::Exists, KEY, Moment::Before);
                    let selects = and(&[exists, self.condition(condition, true, &inner)]);
                    self.change(answer, also.change(), selects, only_key, &inner);
                    self.depth -= 1;
                }
            }
        }
    }

    /// Names and returns the only key that a condition `... && x.key == path` can select. `also ... when` is translated
    /// to an `also each` with such a condition.
    fn selected_key(&mut self, entity: EntityId, condition: &Expr, scope: &TermScope) -> Option<String> {
        let Expr::All(parts) = condition else { return None };
        let (Comparison::Eq, [Expr::Path(own), Expr::Path(other)]) = parts.last()?.as_comparison()? else {
            return None;
        };
        let is_own_key = own.root == Root::Bound(0) && own.steps == [Step::Slot(Slot::Key)];
        if !is_own_key || !is_same_for_all_rows(&other) {
            return None;
        }

        let key = self.key_at(entity, &other, scope);
        self.name_key(entity, &key);
        Some(key)
    }

    /// States that a condition has a value for some row that the step changes. Returns `None` if the step can change
    /// any number of rows of the entity.
    pub fn in_changed_row(&mut self, entity: EntityId, condition: &Expr, value: bool) -> Option<String> {
        let changes = self.changes.iter().filter(|change| change.entity == entity && !change.writes.is_empty());
        let keys: Vec<String> = changes.map(|change| change.only_key.clone()).collect::<Option<_>>()?;

        let mut cases = Vec::new();
        for key in keys {
            let exists = self.read(entity, RowFunction::Exists, &key, Moment::After);
            let scope = TermScope::world(Moment::After).bind(entity, &key);
            cases.push(and(&[exists, self.condition(condition, value, &scope)]));
        }
        Some(or(&cases))
    }

    pub(crate) fn define_world_after(&mut self) {
        // Each definition mentions the old function, which must not count as a read by a condition or an effect.
        let is_read = self.is_read.clone();
        for (entity, function) in self.written_functions() {
            let after = self.term_after(entity, function);
            self.define_function(&self.name_after(entity, function), entity, function, &after);
        }
        self.is_read = is_read;
    }

    /// Encodes an outcome whose guards and effects apply only if `is_taken` holds.
    pub(super) fn under_condition(&mut self, is_taken: &str, encode: impl FnOnce(&mut Self)) {
        is_taken.clone_into(&mut self.taken);
        encode(self);
        TRUE.clone_into(&mut self.taken);
    }

    /// Asserts a formula under the condition that the current outcome answers.
    pub(crate) fn assert_if_taken(&mut self, formula: &str) {
        let is_always_taken = self.taken == TRUE;
        self.assert(&if is_always_taken { formula.to_owned() } else { format!("(=> {} {formula})", self.taken) });
    }

    /// Records a change of the row with a key. In a finite script, that key has to be a named one.
    fn change_one(&mut self, answer: (CommandId, OutcomeId), change: Change<'_>, key: &str, scope: &TermScope) {
        self.name_key(change.entity, key);
        if self.is_finite {
            self.assert_if_taken(&is_among(key, &self.named[change.entity.0]));
        }
        self.change(answer, change, format!("(= {KEY} {key})"), Some(key.to_owned()), scope);
    }

    /// Records a change of the rows that satisfy `selects`. [`EncodedChange`] explains that and `only_key`.
    fn change(
        &mut self,
        answer: (CommandId, OutcomeId),
        change: Change<'_>,
        selects: String,
        only_key: Option<String>,
        scope: &TermScope,
    ) {
        let places = self.places;
        let entity = change.entity;
        let declared = places.system.entity(entity);
        let mut writes = Vec::new();
        match change.effect {
            Effect::Create | Effect::CreateIn(_) => {
                writes.extend([
                    (RowFunction::Exists, TRUE.to_owned()),
                    (RowFunction::State, declared.created_in(change.effect).0.to_string()),
                ]);
                // A new row has no optional value, unless an assignment below overrides this.
                for place in places.entities[entity.0].iter() {
                    writes.push((RowFunction::Has(place), FALSE.to_owned()));
                }
            }
            Effect::Move(id) => writes.push((RowFunction::State, declared.move_(*id).to.0.to_string())),
            Effect::Delete => writes.push((RowFunction::Exists, FALSE.to_owned())),
            Effect::Update | Effect::Keep | Effect::Reject { .. } => {}
        }
        for field in change.clears {
            self.write(places.field(entity, *field), &ValueExpr::Absent, scope, &mut writes);
        }
        for set in self.followed(entity, change.sets) {
            self.write(places.field(entity, set.field), &set.value, scope, &mut writes);
        }

        let selects = and(&[self.taken.clone(), selects]);
        self.changes.push(EncodedChange { answer, entity, selects, only_key, writes });
    }

    /// Lists the assignments to an entity that the script does not ignore.
    pub(crate) fn followed<'s>(&self, entity: EntityId, sets: &'s [Assignment]) -> Vec<&'s Assignment> {
        sets.iter().filter(|set| !self.ignored.contains(&(entity, set.field))).collect()
    }

    /// Adds to `writes` the new value of each function that an assignment to a place changes.
    fn write(
        &mut self,
        place: PlaceId,
        source: &ValueExpr,
        scope: &TermScope,
        writes: &mut Vec<(RowFunction, String)>,
    ) {
        writes.push((RowFunction::Has(place), (*source != ValueExpr::Absent).to_string()));
        if self.is_list(place) && *source != ValueExpr::Absent {
            let list = self.assigned_list(place, source, scope);
            writes.extend([
                (RowFunction::Length(place), list.length),
                (RowFunction::Occurrences(place), list.occurrences),
            ]);
        }
        match source {
            ValueExpr::List(base, edits) => {
                writes.push((RowFunction::At(place), self.built_list(place, base, edits, scope)));
            }
            ValueExpr::Absent => {}
            ValueExpr::Literal(literal) => writes.push((RowFunction::At(place), self.literal(&literal.into()))),
            ValueExpr::Number(condition) if condition.is_condition() => {
                // It has no quantifier, so its formula is false exactly if it is.
                writes.push((RowFunction::At(place), format!("(ite {} 1 0)", self.condition(condition, true, scope))));
            }
            ValueExpr::Number(number) => writes.push((RowFunction::At(place), self.operand(number, scope))),
            ValueExpr::Path(path) => {
                for inner in self.places.with_fields(place).iter() {
                    let PlaceTerms { is_present, value } = self.path(path, inner.offset_from(place), scope);
                    writes.extend([(RowFunction::Has(inner), is_present), (RowFunction::At(inner), value)]);
                    // A list at `place` itself has been written above.
                    if inner != place && self.is_list(inner) {
                        let list = self.list_at(path, inner.offset_from(place), scope);
                        writes.push((RowFunction::Length(inner), list.length));
                        writes.push((RowFunction::Occurrences(inner), list.occurrences));
                    }
                }
            }
            ValueExpr::Record(_, fields) => {
                for (index, field) in fields.iter().enumerate() {
                    self.write(self.places.record_field(place, index), field, scope, writes);
                }
            }
        }
    }

    /// Lists the functions that the step may change.
    pub(crate) fn written_functions(&self) -> Vec<(EntityId, RowFunction)> {
        let mut written = Vec::new();
        for entity in (0..self.places.entities.len()).map(EntityId) {
            let functions = self.functions(entity).into_iter().filter(|function| self.is_written(entity, *function));
            written.extend(functions.map(|function| (entity, function)));
        }
        written
    }

    pub(crate) fn name_after(&self, entity: EntityId, function: RowFunction) -> String {
        format!("{} after", self.name(entity, function))
    }

    /// Returns the value of a function for [`KEY`] after the step. The last write of a change counts.
    ///
    /// The order of the changes does not matter: the static analysis lets no step change a row twice, and the
    /// interpreter refuses such a step.
    pub(crate) fn term_after(&mut self, entity: EntityId, function: RowFunction) -> String {
        let mut after = self.read(entity, function, KEY, Moment::Before);
        for change in self.changes.iter().filter(|change| change.entity == entity) {
            if let Some((_, value)) = change.writes.iter().rfind(|write| write.0 == function) {
                after = format!("(ite {} {value} {after})", change.selects);
            }
        }
        after
    }

    pub(crate) fn define_function(&mut self, name: &str, entity: EntityId, function: RowFunction, body: &str) {
        let is_binary = matches!(function, RowFunction::Occurrences(_));
        let element = if is_binary { format!(" ({ELEMENT} Int)") } else { String::new() };
        let key = key_sort(self.places, entity);
        self.text += &format!("(define-fun |{name}| (({KEY} {key}){element}) {} {body})\n", function.sort());
    }

    /// Asserts that an outcome answers: its guard holds, and none above it. Leaving out a guard without an encoding only
    /// admits more steps.
    pub fn assert_answers(&mut self, outcome: OutcomeId, scope: &TermScope) {
        for (index, above) in self.places.system.command(scope.roots.command).outcomes[..=outcome.0].iter().enumerate()
        {
            let Some(guard) = &above.guard else { continue };
            let mut construct = None;
            let formula = self.attempt(|script| {
                let formula = script.condition(guard, index == outcome.0, scope);
                construct = script.unsupported;
                formula
            });
            match formula {
                Some(formula) => self.assert_if_taken(&formula),
                None => self.approximated = construct,
            }
        }
    }

    /// States that the step breaks a rule over steps; `None` if the rule does not apply to the step. If the script has
    /// a basis, this also asserts what is known of it.
    pub fn breaks(&mut self, rule: &Rule, outcome: OutcomeId, scope: &TermScope) -> Option<String> {
        let RuleBody::Step(body) = &rule.body else { return None };
        if body.command.is_some_and(|only| only != scope.roots.command)
            || body.outcome.is_some_and(|only| only != outcome)
        {
            return None;
        }

        let is_about_addressed_row = body.command.is_some() || body.reads_basis();
        // The change of the addressed row comes first.
        let changes = self.changes.iter().filter(|change| change.answer == (scope.roots.command, outcome));
        let changes = changes
            .take(if is_about_addressed_row { 1 } else { usize::MAX })
            .filter(|change| change.entity == body.entity);
        let selects: Vec<String> = changes.map(|change| change.selects.clone()).collect();
        if selects.is_empty() {
            return None;
        }
        if self.has_basis {
            let known = self.known_basis(scope);
            self.assert(&known);
        }

        let fails_at = |script: &mut Self, key: &str| {
            let roots = PathRoots::new(Some(body.entity), body.command);
            let clock = Self::time_of_step(script.position.step());
            let scope = TermScope { roots, key: key.to_owned(), clock, ..TermScope::world(Moment::After) };

            let mut parts = vec![format!("(let (({KEY} {key})) {})", or(&selects))];
            if !body.covers_absent_rows() {
                parts.push(script.read(body.entity, RowFunction::Exists, key, Moment::Before));
            }
            parts.push(script.condition(&body.condition, rule.kind != RuleKind::Always, &scope));
            and(&parts)
        };
        Some(if body.covers_absent_rows() {
            self.quantify_keys(body.entity, Quantifier::Some, &fails_at)
        } else {
            self.quantify(body.entity, Quantifier::Some, Moment::After, &fails_at)
        })
    }
}

/// Returns true if a path certainly does not read the row that an `also each` binds.
fn is_same_for_all_rows(path: &Path) -> bool {
    match &path.root {
        Root::Input | Root::Row => true,
        Root::Other(lookup) => is_same_for_all_rows(&lookup.key),
        Root::Bound(_) | Root::Key(..) | Root::Element(_) | Root::Before | Root::After | Root::Basis => false,
    }
}
