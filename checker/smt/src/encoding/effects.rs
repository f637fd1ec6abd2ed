//! Encodes the effects of an outcome as a list of changes. Proofs rely on this encoding, so it must admit every real
//! step.

use super::changes::{ChangeOrigin, EncodedChange, OutcomePart, Writes};
use super::formula::{Moment, PlaceTerms, TermScope};
use super::list_edits::ListAssignment;
use super::lists::ListTerm;
use super::operands::FieldOffset;
use super::signature::RowFunction;
use super::translator::Translator;
use super::{FALSE, KEY, TRUE, and, is_among};
use selvedge_spec::ir::Conditional;
use selvedge_spec::ir::{
    Assignment, Change, Comparison, Effect, EntityId, Expr, FieldId, OutcomeId, Path, Root, Slot, Step, Target,
    ValueExpr,
};
use selvedge_spec::places::PlaceId;
use std::collections::BTreeSet;

/// The fields whose assignments a path leaves out, since nothing that it asks for depends on them.
pub(super) type IgnoredFields = BTreeSet<(EntityId, FieldId)>;

/// Encodes the effects of one outcome.
pub(super) struct Effects<'s, 'a> {
    pub(super) translator: Translator<'s, 'a>,
    pub(super) ignored: &'s IgnoredFields,
    /// The formula that the outcome is taken.
    pub(super) is_taken: &'s str,
}

impl<'a> Effects<'_, 'a> {
    /// Lists the changes of an outcome: first that of the addressed row, and then one for each `also`.
    pub(super) fn changes(&mut self, id: OutcomeId, scope: &TermScope) -> Vec<EncodedChange> {
        let command = self.translator.places.system.command(scope.roots.command);
        let outcome = command.outcome(id);
        let origin = |part| ChangeOrigin { command: scope.roots.command, outcome: id, part };

        let own =
            Change { entity: command.entity, effect: &outcome.effect, sets: &outcome.sets, clears: &outcome.clears };
        let mut changes = vec![self.change_one(origin(OutcomePart::Addressed), own, &scope.key, scope)];

        for also in &outcome.also {
            let origin = origin(OutcomePart::Also);
            changes.push(match &also.target {
                Target::One(lookup) => {
                    let key = self.translator.key_at(lookup.entity, &lookup.key, scope);
                    self.change_one(origin, also.change(), &key, scope)
                }
                Target::Each { condition, .. } => self.change_each(origin, also.change(), condition, scope),
            });
        }
        changes
    }

    /// Returns a change of the row with a key.
    fn change_one(&mut self, origin: ChangeOrigin, change: Change<'_>, key: &str, scope: &TermScope) -> EncodedChange {
        let entity = change.entity;
        self.translator.name_key(entity, key);
        if self.translator.worlds.domain.is_finite {
            self.assert_key_is_named(entity, key);
        }

        let selects = and(&[self.is_taken.to_owned(), format!("(= {KEY} {key})")]);
        let writes = self.writes_of_change(change, scope);
        EncodedChange { origin, entity, selects, only_key: Some(key.to_owned()), writes }
    }

    /// Asserts that a changed row has a named key, so that no other key has a row after the step. That loses the steps
    /// on other keys, so only a finite script may do it.
    fn assert_key_is_named(&mut self, entity: EntityId, key: &str) {
        let is_named = is_among(key, &self.translator.worlds.domain.named[entity.0]);
        self.translator.text.assert_if_taken(self.is_taken, &is_named);
    }

    /// Returns a change of each row that satisfies the condition of an `also each`.
    fn change_each(
        &mut self,
        origin: ChangeOrigin,
        change: Change<'_>,
        condition: &Expr,
        scope: &TermScope,
    ) -> EncodedChange {
        let entity = change.entity;
        let only_key = self.selected_key(entity, condition, scope);

        // The condition and the new values read the selected row, whose key is the variable `KEY`.
        let inner = scope.bind(entity, KEY);
        self.translator.under_variable(|translator| {
            let exists = translator.worlds.read(entity, RowFunction::Exists, KEY, Moment::Before);
            let is_selected = and(&[exists, translator.condition(condition, true, &inner)]);
            let selects = and(&[self.is_taken.to_owned(), is_selected]);

            let mut of_row =
                Effects { translator: translator.reborrow(), ignored: self.ignored, is_taken: self.is_taken };
            EncodedChange { origin, entity, selects, only_key, writes: of_row.writes_of_change(change, &inner) }
        })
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

        let key = self.translator.key_at(entity, &other, scope);
        self.translator.name_key(entity, &key);
        Some(key)
    }

    /// Lists what a change writes to each row that it selects.
    fn writes_of_change(&mut self, change: Change<'_>, scope: &TermScope) -> Writes {
        let places = self.translator.places;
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
        for set in encoded_assignments(self.ignored, entity, change.sets) {
            writes.extend(self.writes_of_assignment(places.field(entity, set.field), &set.value, scope));
        }
        writes
    }

    /// Lists the new value of each function that an assignment to a place changes.
    ///
    /// The value `At` of a list is its identifier, and its contents are `Length` and `Occurrences`.
    ///
    /// For an optional record `job` with the list `job.tags`, a written-out record sets `Has(job)`, and then `Has`, `At`,
    /// `Length` and `Occurrences` of `job.tags`. Clearing `job` sets only `Has(job)`. Its fields keep their old values,
    /// which mean nothing while it is absent, and the next assignment of a record writes each of them.
    fn writes_of_assignment(&mut self, place: PlaceId, source: &ValueExpr, scope: &TermScope) -> Writes {
        match source {
            ValueExpr::Absent => vec![(RowFunction::Has(place), FALSE.to_owned())],
            ValueExpr::If(choice) => self.writes_of_choice(place, choice, scope),
            ValueExpr::Record(_, fields) => self.writes_of_record(place, fields, scope),
            ValueExpr::Path(path) if !self.translator.worlds.signature.is_list(place) => {
                self.writes_of_copy(place, path, scope)
            }
            ValueExpr::Path(list) => {
                let contents = self.writes_of_contents(place, source, scope);
                [contents, writes_of_value(place, self.translator.terms_at(list, scope))].concat()
            }
            ValueExpr::List(base, edits) => {
                let contents = self.writes_of_contents(place, source, scope);
                let identifier = self.list_assignment(place, scope).identifier(base, edits);
                [contents, writes_of_value(place, PlaceTerms::present(identifier))].concat()
            }
            ValueExpr::Retained(retained) => {
                let contents = self.writes_of_contents(place, source, scope);
                let identifier = self.list_assignment(place, scope).identifier_of_kept(retained.kept());
                [contents, writes_of_value(place, PlaceTerms::present(identifier))].concat()
            }
            // A literal may be a list too.
            ValueExpr::Literal(literal) => {
                let contents = self.writes_of_contents(place, source, scope);
                let value = self.translator.text.literal(&literal.into());
                [contents, writes_of_value(place, PlaceTerms::present(value))].concat()
            }
            ValueExpr::Number(condition) if condition.is_condition() => {
                // An assigned condition has no quantifier, so its formula is exact, and also decides when the bit is 0.
                let bit = format!("(ite {} 1 0)", self.translator.condition(condition, true, scope));
                writes_of_value(place, PlaceTerms::present(bit))
            }
            ValueExpr::Number(number) => {
                writes_of_value(place, PlaceTerms::present(self.translator.operand(number, scope)))
            }
        }
    }

    /// Merges the writes of two branches. A function that only one of them writes means nothing after the other.
    fn writes_of_choice(&mut self, place: PlaceId, choice: &Conditional, scope: &TermScope) -> Writes {
        // The condition has no quantifier, so its formula is exact.
        let condition = self.translator.condition(choice.condition(), true, scope);
        let [mut merged, otherwise] = [true, false].map(|holds| {
            let is_chosen = if holds { condition.clone() } else { format!("(not {condition})") };
            let is_taken = &and(&[self.is_taken.to_owned(), is_chosen]);
            let mut branch = Effects { translator: self.translator.reborrow(), ignored: self.ignored, is_taken };
            branch.writes_of_assignment(place, choice.branch(holds), scope)
        });

        for (function, other) in otherwise {
            match merged.iter_mut().find(|(written, _)| *written == function) {
                Some((_, term)) if *term == other => {}
                Some((_, term)) => *term = format!("(ite {condition} {term} {other})"),
                None => merged.push((function, other)),
            }
        }
        merged
    }

    /// Lists the writes for a record that is written out field by field.
    fn writes_of_record(&mut self, place: PlaceId, fields: &[ValueExpr], scope: &TermScope) -> Writes {
        let mut writes = vec![(RowFunction::Has(place), TRUE.to_owned())];
        for (index, field) in fields.iter().enumerate() {
            writes.extend(self.writes_of_assignment(self.translator.places.record_field(place, index), field, scope));
        }
        writes
    }

    /// Lists the writes that copy the value at the end of a path to a place. A record is copied with all places inside it.
    fn writes_of_copy(&mut self, place: PlaceId, path: &Path, scope: &TermScope) -> Writes {
        let mut writes = Vec::new();
        for inner in self.translator.places.with_fields(place).iter() {
            let offset = FieldOffset::of(inner, place);
            writes.extend(writes_of_value(inner, self.translator.terms_within(path, offset, scope)));
            if self.translator.worlds.signature.is_list(inner) {
                writes.extend(writes_of_list(inner, self.translator.list_within(path, offset, scope)));
            }
        }
        writes
    }

    /// Lists the writes of a list's contents; none if the place has no list, or the script does not encode contents.
    fn writes_of_contents(&mut self, place: PlaceId, source: &ValueExpr, scope: &TermScope) -> Writes {
        if self.translator.worlds.signature.is_list(place) {
            writes_of_list(place, self.list_assignment(place, scope).assigned_list(source))
        } else {
            Vec::new()
        }
    }

    fn list_assignment<'l>(&'l mut self, place: PlaceId, scope: &'l TermScope) -> ListAssignment<'l, 'a> {
        ListAssignment { translator: self.translator.reborrow(), place, scope, is_taken: self.is_taken }
    }
}

/// Lists the assignments to an entity that the script does not ignore.
pub(super) fn encoded_assignments<'s>(
    ignored: &IgnoredFields,
    entity: EntityId,
    sets: &'s [Assignment],
) -> Vec<&'s Assignment> {
    sets.iter().filter(|set| !ignored.contains(&(entity, set.field))).collect()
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
