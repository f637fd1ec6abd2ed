//! Lets the search tell rows apart by a few of their fields, so that it gets off a plateau.
//!
//! A rule allows as many fills as a prescription has authorised. One fill of one authorised is as close to breaking it as a
//! path can be, so the search keeps no other. But the fault may need two. Seen through the field `authorised`, the path with two
//! has features of its own, and is kept too. All fields at once would make nearly every path new, so the search changes its
//! lens from time to time.

use crate::support::fast_map::hash;
use crate::support::random::Rng;
use selvedge_spec::internal::places::{ValueSort, number, sort_of};
use selvedge_spec::interpret::{Row, Value};
use selvedge_spec::ir::{EntityId, Field, System, Type};
use std::collections::BTreeSet;

/// The maximum number of fields of each entity.
const MAX_FIELDS: usize = 3;

/// The numbers from this one on look alike, unless they are constants of the declaration.
const MANY: i128 = 4;

/// Some fields of each entity. The default has none.
#[derive(Default)]
pub(super) struct Lens {
    fields: Vec<BTreeSet<usize>>,
    constants: BTreeSet<i128>,
}

impl Lens {
    pub(super) fn drawn(system: &System, constants: &[Value], random: &mut Rng) -> Self {
        let mut fields = Vec::new();
        for entity in &system.entities {
            let visible: Vec<_> =
                (0..entity.fields.len()).filter(|it| is_visible(system, &entity.fields[*it])).collect();
            fields.push((0..MAX_FIELDS).filter_map(|_| random.choice(&visible).copied()).collect());
        }
        Self { fields, constants: constants.iter().filter_map(number).collect() }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.fields.is_empty()
    }

    /// Returns a hash of what the lens shows of a row.
    pub(super) fn view(&self, entity: EntityId, row: &Row) -> u64 {
        let fields = self.fields.get(entity.0).into_iter().flatten();
        fields.fold(0, |view, field| hash((view, field, row.fields[*field].as_ref().map(|value| self.class_of(value)))))
    }

    fn class_of(&self, value: &Value) -> Option<i128> {
        let size = if let Value::List(elements) = value { elements.len() as i128 } else { number(value)? };
        Some(if self.constants.contains(&size) { size } else { size.clamp(-1, MANY) })
    }
}

fn is_visible(system: &System, field: &Field) -> bool {
    let is_scalar = matches!(sort_of(system, &field.ty).0, ValueSort::Bool | ValueSort::Enum | ValueSort::Int);
    let is_list = matches!(system.underlying_type(&field.ty), Type::List(_) | Type::Set(_));
    is_list || is_scalar && !matches!(field.ty, Type::Ref(_))
}
