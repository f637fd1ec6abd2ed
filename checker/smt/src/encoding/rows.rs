//! Encodes what is known of every row without a rule: its types, and the facts of its state.
//!
//! A *place* is a key, a field or an input, also within a record. A row has two terms for it: `Has` says whether there
//! is a value, and `At` gives it. `has_value(formula, false)` is the negation of a formula.

use super::formula::Moment;
use super::quantifiers::Quantifier;
use super::script::{RowFunction, SmtScript, is_among};
use super::{TRUE, and, between, has_value, or};
use selvedge_spec::ir::{EntityId, Fact, FieldId, Known, Presence};
use selvedge_spec::places::PlaceId;

/// A row in one world.
#[derive(Clone, Copy)]
struct RowTerm<'k> {
    entity: EntityId,
    key: &'k str,
    moment: Moment,
}

impl SmtScript<'_> {
    fn of_row(&mut self, row: RowTerm<'_>, function: RowFunction) -> String {
        self.read(row.entity, function, row.key, row.moment)
    }

    /// States that all rows of an entity have their types.
    ///
    /// This restricts absent values too. It excludes no real world: nothing reads them, and no range is empty.
    pub fn types(&mut self, entity: EntityId, moment: Moment) -> String {
        self.quantify(entity, Quantifier::All, moment, &|script, key| script.types_of_row(entity, key, moment))
    }

    /// States that one row has its types.
    pub fn types_of_row(&mut self, entity: EntityId, key: &str, moment: Moment) -> String {
        let row = RowTerm { entity, key, moment };
        let states = self.places.system.entity(entity).states.len() as i128;
        let mut parts = vec![between(&self.of_row(row, RowFunction::State), (0, states - 1))];
        for place in self.places.entities[entity.0].iter() {
            let value = self.of_row(row, RowFunction::At(place));
            parts.push(self.typed(place, &value));
            parts.extend(self.has_illegal_element(entity, place, key, moment).map(|it| has_value(it, false)));
        }
        and(&parts)
    }

    /// States that after the step some row has a key or a value outside its type. A state is always a declared one,
    /// because steps write only those.
    pub fn breaks_types(&mut self, entity: EntityId) -> String {
        self.quantify(entity, Quantifier::Some, Moment::After, &|script, key| {
            let row = RowTerm { entity, key, moment: Moment::After };
            let mut cases = Vec::new();
            for place in script.places.entities[entity.0].iter() {
                let value = script.of_row(row, RowFunction::At(place));
                let mut parts = vec![has_value(script.typed(place, &value), false)];
                // A value is present only if the records around it are.
                let mut enclosing = Some(place);
                while let Some(place) = enclosing {
                    parts.push(script.of_row(row, RowFunction::Has(place)));
                    enclosing = script.places.all[place].parent;
                }
                cases.push(and(&parts));
                cases.extend(script.has_illegal_element(entity, place, key, Moment::After));
            }
            or(&cases)
        })
    }

    /// States that all rows of an entity satisfy the facts of their states, or that one does not.
    pub fn facts(&mut self, entity: EntityId, value: bool, moment: Moment) -> String {
        self.quantify(entity, Quantifier::of_universal(value), moment, &|script, key| {
            has_value(script.facts_of_row(entity, key, moment), value)
        })
    }

    /// States that one row satisfies the facts of its state.
    pub fn facts_of_row(&mut self, entity: EntityId, key: &str, moment: Moment) -> String {
        let first_field = self.places.field(entity, FieldId(0));
        let row = RowTerm { entity, key, moment };
        let state = self.of_row(row, RowFunction::State);
        let mut cases = Vec::new();
        for (index, facts) in self.places.system.entity(entity).facts.iter().enumerate() {
            // A state in which no row can be has no facts. It gets no case, so the formula excludes it.
            if let Some(facts) = facts {
                cases.push(and(&[
                    format!("(= {state} {index})"),
                    self.facts_of_fields(row, first_field, &facts.fields),
                ]));
            }
        }
        or(&cases)
    }

    /// States a fact for each field of a row or a record. `first` is the place of its first field.
    fn facts_of_fields(&mut self, row: RowTerm<'_>, first: PlaceId, facts: &[Fact]) -> String {
        let mut parts = Vec::new();
        for (index, fact) in facts.iter().enumerate() {
            let place = self.places.sibling(first, index);
            let has = self.of_row(row, RowFunction::Has(place));
            let value = self.of_row(row, RowFunction::At(place));
            let known = match &fact.value {
                Known::Any => TRUE.to_owned(),
                Known::Bool(known) => format!("(= {value} {})", u8::from(*known)),
                Known::Int(set) => {
                    let in_ranges = set.ranges.iter().map(|&(low, high)| between(&value, (low.into(), high.into())));
                    or(&in_ranges.collect::<Vec<_>>())
                }
                Known::Enum(variants) => is_among(&value, &variants.iter().map(usize::to_string).collect::<Vec<_>>()),
                Known::Record(fields) => self.facts_of_fields(row, self.places.record_field(place, 0), fields),
            };
            parts.push(match fact.presence {
                Presence::Absent => has_value(has, false),
                Presence::Present => and(&[has, known]),
                Presence::Either => format!("(=> {has} {known})"),
            });
        }
        and(&parts)
    }
}
