//! Encodes the effects of an outcome as a list of changes, from which the world after the step is defined.
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields. A world is a set of functions
//! from keys, a few for each place. A change says which rows it selects, and what it writes to these functions. For
//! `set { paid = true }` on the row `k`, it selects `(= key k)` and writes 1 to the value of `paid`.
//!
//! A key is *named* if the script has a term for it. In a *finite* script, only named keys have rows. Proofs rely on this
//! encoding, so it must admit every real step.
//!
//! The solver may have a choice among several outcomes. A change applies only if its outcome is the one *taken*, for
//! which `SmtScript::taken` is the formula. A script for a path may also *ignore* the assignments to some fields, if
//! nothing that it asks for depends on them.

use super::formula::{Moment, PlaceTerms, TermScope};
use super::lists::ListTerm;
use super::operands::FieldOffset;
use super::script::{KEY, RowFunction, SmtScript, is_among};
use super::{FALSE, TRUE, and};
use selvedge_spec::ir::{
    Assignment, Change, CommandId, Comparison, Effect, EntityId, Expr, OutcomeId, Path, Root, Slot, Step, Target,
    ValueExpr,
};
use selvedge_spec::places::PlaceId;

/// The new value of each function for some rows. A later entry overrides an earlier one.
type Writes = Vec<(RowFunction, String)>;

/// A change of the rows whose key satisfies a formula.
#[derive(Clone)]
pub(crate) struct EncodedChange {
    pub origin: ChangeOrigin,
    pub entity: EntityId,
    /// The formula over [`KEY`] that is true for the changed rows.
    pub selects: String,
    /// The named key of the only row that it can change; `None` if it can change several.
    pub only_key: Option<String>,
    pub writes: Writes,
}

/// The part of the declaration that makes a change.
#[derive(Clone, Copy)]
pub(crate) struct ChangeOrigin {
    pub command: CommandId,
    pub outcome: OutcomeId,
    pub part: OutcomePart,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum OutcomePart {
    /// The effect on the row that the command addresses. Each outcome has exactly one, which may write nothing.
    Addressed,
    Also,
}

impl SmtScript<'_> {
    /// Records the changes of an outcome: first that of the addressed row, and then one for each `also`.
    pub(crate) fn add_changes(&mut self, id: OutcomeId, scope: &TermScope) {
        let command = self.places.system.command(scope.roots.command);
        let outcome = command.outcome(id);
        let origin = |part| ChangeOrigin { command: scope.roots.command, outcome: id, part };

        let own =
            Change { entity: command.entity, effect: &outcome.effect, sets: &outcome.sets, clears: &outcome.clears };
        self.change_one(origin(OutcomePart::Addressed), own, &scope.key, scope);

        for also in &outcome.also {
            let origin = origin(OutcomePart::Also);
            match &also.target {
                Target::One(lookup) => {
                    let key = self.key_at(lookup.entity, &lookup.key, scope);
                    self.change_one(origin, also.change(), &key, scope);
                }
                Target::Each { condition, .. } => self.change_each(origin, also.change(), condition, scope),
            }
        }
    }

    /// Records a change of the row with a key.
    fn change_one(&mut self, origin: ChangeOrigin, change: Change<'_>, key: &str, scope: &TermScope) {
        let entity = change.entity;
        self.name_key(entity, key);
        if self.is_finite {
            self.assert_key_is_named(entity, key);
        }

        let selects = and(&[self.taken().to_owned(), format!("(= {KEY} {key})")]);
        let writes = self.writes_of_change(change, scope);
        self.changes.push(EncodedChange { origin, entity, selects, only_key: Some(key.to_owned()), writes });
    }

    /// Asserts that a changed row has a named key, so that no other key has a row after the step. That loses the steps
    /// on other keys, so only a finite script may do it.
    fn assert_key_is_named(&mut self, entity: EntityId, key: &str) {
        self.assert_if_taken(&is_among(key, &self.named[entity.0]));
    }

    /// Records a change of each row that satisfies the condition of an `also each`.
    fn change_each(&mut self, origin: ChangeOrigin, change: Change<'_>, condition: &Expr, scope: &TermScope) {
        let entity = change.entity;
        let only_key = self.selected_key(entity, condition, scope);

        // The condition and the new values read the selected row, whose key is the variable `KEY`.
        let inner = scope.bind(entity, KEY);
        self.under_variable(|script| {
            let exists = script.read(entity, RowFunction::Exists, KEY, Moment::Before);
            let is_selected = and(&[exists, script.condition(condition, true, &inner)]);
            let selects = and(&[script.taken().to_owned(), is_selected]);
            let writes = script.writes_of_change(change, &inner);
            script.changes.push(EncodedChange { origin, entity, selects, only_key, writes });
        });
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

    /// Lists what a change writes to each row that it selects.
    fn writes_of_change(&mut self, change: Change<'_>, scope: &TermScope) -> Writes {
        let places = self.places;
        let entity = change.entity;
        let declared = places.system.entity(entity);
        let mut writes = Vec::new();
        match change.effect {
            Effect::Create(initial) => {
                writes.extend([(RowFunction::Exists, TRUE.to_owned()), (RowFunction::State, initial.0.to_string())]);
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
            writes.push((RowFunction::Has(places.field(entity, *field)), FALSE.to_owned()));
        }
        for set in self.encoded_assignments(entity, change.sets) {
            writes.extend(self.writes_of_assignment(places.field(entity, set.field), &set.value, scope));
        }
        writes
    }

    /// Lists the assignments to an entity that the script does not ignore.
    pub(crate) fn encoded_assignments<'s>(&self, entity: EntityId, sets: &'s [Assignment]) -> Vec<&'s Assignment> {
        sets.iter().filter(|set| !self.ignored.contains(&(entity, set.field))).collect()
    }

    /// Lists the new value of each function that an assignment to a place changes.
    ///
    /// The value `At` of a list is an *identifier*, an integer that stands for the list. Its *contents* are `Length`
    /// and `Occurrences`. Not every script encodes contents, and `is_list` is true only where this one does.
    ///
    /// For an optional record `job` with the list `job.tags`, a written-out record sets `Has(job)`, and then `Has`, `At`,
    /// `Length` and `Occurrences` of `job.tags`. Clearing `job` sets only `Has(job)`. Its fields keep their old values,
    /// which mean nothing while it is absent, and the next assignment of a record writes each of them.
    fn writes_of_assignment(&mut self, place: PlaceId, source: &ValueExpr, scope: &TermScope) -> Writes {
        match source {
            ValueExpr::Absent => vec![(RowFunction::Has(place), FALSE.to_owned())],
            ValueExpr::Record(_, fields) => self.writes_of_record(place, fields, scope),
            ValueExpr::Path(path) if !self.is_list(place) => self.writes_of_copy(place, path, scope),
            ValueExpr::Path(list) => {
                let contents = self.writes_of_contents(place, source, scope);
                [contents, writes_of_value(place, self.terms_at(list, scope))].concat()
            }
            ValueExpr::List(base, edits) => {
                let contents = self.writes_of_contents(place, source, scope);
                let identifier = self.built_list(place, base, edits, scope);
                [contents, writes_of_value(place, PlaceTerms::present(identifier))].concat()
            }
            // A literal may be a list too.
            ValueExpr::Literal(literal) => {
                let contents = self.writes_of_contents(place, source, scope);
                let value = self.literal(&literal.into());
                [contents, writes_of_value(place, PlaceTerms::present(value))].concat()
            }
            ValueExpr::Number(condition) if condition.is_condition() => {
                // An assigned condition has no quantifier, so its formula is exact, and also decides when the bit is 0.
                let bit = format!("(ite {} 1 0)", self.condition(condition, true, scope));
                writes_of_value(place, PlaceTerms::present(bit))
            }
            ValueExpr::Number(number) => writes_of_value(place, PlaceTerms::present(self.operand(number, scope))),
        }
    }

    /// Lists the writes for a record that is written out field by field.
    fn writes_of_record(&mut self, place: PlaceId, fields: &[ValueExpr], scope: &TermScope) -> Writes {
        let mut writes = vec![(RowFunction::Has(place), TRUE.to_owned())];
        for (index, field) in fields.iter().enumerate() {
            writes.extend(self.writes_of_assignment(self.places.record_field(place, index), field, scope));
        }
        writes
    }

    /// Lists the writes that copy the value at the end of a path to a place. A record is copied with all places inside it.
    fn writes_of_copy(&mut self, place: PlaceId, path: &Path, scope: &TermScope) -> Writes {
        let mut writes = Vec::new();
        for inner in self.places.with_fields(place).iter() {
            let offset = FieldOffset::of(inner, place);
            writes.extend(writes_of_value(inner, self.terms_within(path, offset, scope)));
            if self.is_list(inner) {
                writes.extend(writes_of_list(inner, self.list_within(path, offset, scope)));
            }
        }
        writes
    }

    /// Lists the writes of a list's contents; none if the place has no list, or the script does not encode contents.
    fn writes_of_contents(&mut self, place: PlaceId, source: &ValueExpr, scope: &TermScope) -> Writes {
        if self.is_list(place) { writes_of_list(place, self.assigned_list(place, source, scope)) } else { Vec::new() }
    }

    /// Lists the changes that the step makes to the rows of an entity.
    pub(super) fn changes_of(&self, entity: EntityId) -> impl Iterator<Item = &EncodedChange> {
        self.changes.iter().filter(move |change| change.entity == entity)
    }

    /// Returns true if the step may change a function.
    pub(super) fn is_written(&self, entity: EntityId, function: RowFunction) -> bool {
        self.changes_of(entity).flat_map(|change| &change.writes).any(|(written, _)| *written == function)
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
}

fn writes_of_value(place: PlaceId, terms: PlaceTerms) -> Writes {
    vec![(RowFunction::Has(place), terms.is_present), (RowFunction::At(place), terms.value)]
}

fn writes_of_list(place: PlaceId, list: ListTerm) -> Writes {
    vec![(RowFunction::Length(place), list.length), (RowFunction::Occurrences(place), list.occurrences)]
}

/// Returns true if a path certainly does not read the row that an `also each` binds.
fn is_same_for_all_rows(path: &Path) -> bool {
    match &path.root {
        Root::Input | Root::Row => true,
        Root::Other(lookup) => is_same_for_all_rows(&lookup.key),
        Root::Bound(_) | Root::Key(..) | Root::Element(_) | Root::Before | Root::After | Root::Basis => false,
    }
}
