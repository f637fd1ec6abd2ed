//! The one maker of values, for every command that needs some.
//!
//! Each value is one that the generated code accepts: it keeps to ranges, to the lengths of texts, and to what is known
//! about a Rust type. So a type can have more values than the maker. A proof that needs different ones asks
//! [`different`], which says when they have run out.

#![deny(clippy::wildcard_enum_match_arm)]

mod doubts;

pub use doubts::{Doubt, doubts};

use crate::interpret::Value;
use crate::ir::{Field, Lengths, RustType, System, Type, TypeKind};
use crate::places::{EXAMPLE_INSTANT, SECOND, ValueSort, sort_of};
use jiff::Timestamp;
use std::collections::BTreeSet;

/// The deepest nesting of lists in which a sample has elements. A record can contain itself through a list.
const SAMPLE_LISTS: usize = 3;

/// Returns the value with the least content: zero, empty, or absent wherever the type allows that.
#[must_use]
pub fn simplest(system: &System, ty: &Type) -> Value {
    make(system, ty, Recipe::Simplest, 0)
}

/// Returns a simple value to show to a user. Its texts are neither instants nor the names of variants.
#[must_use]
pub fn legible(system: &System, ty: &Type) -> Value {
    make(system, ty, Recipe::Legible, 0)
}

/// Returns a short value. Different indices give different values until they run out, and then repeat them.
#[must_use]
pub fn nth(system: &System, ty: &Type, index: usize) -> Value {
    make(system, ty, Recipe::Nth(index), 0)
}

/// Returns a value whose parts differ from each other, and from those of other samples. So a test shows where each is
/// written.
#[must_use]
pub fn sample(system: &System, ty: &Type, number: i64) -> Value {
    make(system, ty, Recipe::Sample(number), 0)
}

/// Returns the number that the part with an index has in the sample with this number.
#[must_use]
pub fn number_of_part(number: i64, index: usize) -> i64 {
    number.wrapping_mul(7).wrapping_add(i64::try_from(index).unwrap_or_default())
}

/// Turns a made-up text into a value of a type of texts: with a length that it allows, or in the form of its example.
#[must_use]
pub fn text(system: &System, ty: &Type, text: &str) -> Value {
    if let Some(length) = system.text_length(ty) {
        Value::text(&length.fitted(text))
    } else if let Some(rust) = RustType::of(system, ty) {
        Value::text(&rust.fitted_text(text))
    } else {
        Value::text(text)
    }
}

/// Different values of a type.
pub struct Supply {
    /// The values, in the order of [`nth`].
    pub values: Vec<Value>,
    /// True if they are fewer than were asked for, although the type may have more.
    pub has_run_out: bool,
}

/// Returns this many different values of a type, or as many as the maker has.
#[must_use]
pub fn different(system: &System, ty: &Type, count: usize) -> Supply {
    let mut seen = BTreeSet::new();
    let mut values = Vec::new();
    // An example can be given twice, and two texts can be fitted to the same.
    for index in 0..count.saturating_mul(2) {
        let value = if let Type::List(item) = system.underlying_type(ty) {
            // There are lists of every length, however few values their elements have.
            Value::List(vec![make(system, item, Recipe::Nth(index), 1); index].into())
        } else {
            nth(system, ty, index)
        };
        if seen.insert(value.clone()) {
            values.push(value);
        }
        if values.len() == count {
            return Supply { values, has_run_out: false };
        }
    }

    let has_run_out = values.len() < count && size(system, ty) != Some(values.len());
    Supply { values, has_run_out }
}

/// Returns the number of values of a type, if they can be numbered.
fn size(system: &System, ty: &Type) -> Option<usize> {
    let (sort, (low, high)) = sort_of(system, ty);
    match sort {
        ValueSort::Bool | ValueSort::Enum | ValueSort::Int | ValueSort::Instant => (high - low + 1).try_into().ok(),
        ValueSort::Unordered | ValueSort::Record => None,
    }
}

/// The choice of the parts of a value. Each is described at the function of its name.
#[derive(Clone, Copy)]
enum Recipe {
    Simplest,
    Legible,
    Nth(usize),
    Sample(i64),
}

/// Makes a value that is nested in this number of lists.
fn make(system: &System, ty: &Type, recipe: Recipe, lists: usize) -> Value {
    let (_, range) = sort_of(system, ty);
    match system.underlying_type(ty) {
        Type::Bool => ValueSort::Bool.value(recipe.choice(range)),
        Type::Int => ValueSort::Int.value(recipe.integer(range)),
        Type::Timestamp => recipe.instant(),
        Type::String => text(system, ty, &recipe.text()),
        Type::Json => recipe.json(),
        Type::List(item) | Type::Set(item) if lists < recipe.filled_lists() => {
            Value::List([make(system, item, recipe, lists + 1)].into())
        }
        Type::List(_) | Type::Set(_) => Value::List([].into()),
        Type::Ref(entity) => make(system, system.identity(*entity), recipe, lists),
        Type::Named(id) => match &system.type_def(*id).kind {
            TypeKind::Newtype(base, _) => make(system, base, recipe, lists),
            TypeKind::Enum(_) => ValueSort::Enum.value(recipe.choice(range)),
            TypeKind::Record(fields) => record(system, fields, recipe, lists),
            TypeKind::External(_) => match RustType::of(system, ty) {
                Some(rust) => Value::Json(rust.nth_json(recipe.index()).into()),
                None => recipe.json(),
            },
        },
    }
}

fn record(system: &System, fields: &[Field], recipe: Recipe, lists: usize) -> Value {
    let mut values = Vec::new();
    for (index, field) in fields.iter().enumerate() {
        values.push(match recipe {
            Recipe::Simplest | Recipe::Legible if field.optional => None,
            Recipe::Simplest | Recipe::Legible | Recipe::Nth(_) => Some(make(system, &field.ty, recipe, lists)),
            Recipe::Sample(number) => {
                Some(make(system, &field.ty, Recipe::Sample(number_of_part(number, index)), lists))
            }
        });
    }
    Value::Record(values.into())
}

impl Recipe {
    /// Chooses a Boolean or a variant, by its number.
    fn choice(self, range: (i128, i128)) -> i128 {
        match self {
            Self::Simplest | Self::Legible => range.0,
            Self::Nth(_) => self.integer(range),
            Self::Sample(_) => range.1,
        }
    }

    fn integer(self, (low, high): (i128, i128)) -> i128 {
        match self {
            Self::Simplest => 0.clamp(low, high),
            Self::Legible => 1.clamp(low, high),
            Self::Nth(index) => low + (1.clamp(low, high) - low + index as i128) % (high - low + 1),
            Self::Sample(number) => i128::from(number).clamp(low, high),
        }
    }

    fn instant(self) -> Value {
        match self {
            Self::Simplest | Self::Legible => Value::Timestamp(Timestamp::UNIX_EPOCH),
            Self::Nth(index) => ValueSort::Instant.value(EXAMPLE_INSTANT + index as i128 * SECOND),
            Self::Sample(number) => Value::Timestamp(Timestamp::from_second(number).unwrap_or_default()),
        }
    }

    fn text(self) -> String {
        match self {
            Self::Simplest => String::new(),
            Self::Legible => "a b".to_owned(),
            Self::Nth(index) => ('a'..='z').nth(index).map_or_else(|| format!("a{index}"), String::from),
            Self::Sample(number) => format!("text {number}"),
        }
    }

    fn json(self) -> Value {
        Value::Json(match self {
            Self::Simplest | Self::Legible => "null".into(),
            Self::Nth(index) => index.to_string().into(),
            Self::Sample(number) => format!("{{\"any\":{number}}}").into(),
        })
    }

    /// Chooses among the values of a Rust type.
    fn index(self) -> usize {
        match self {
            Self::Simplest | Self::Legible => 0,
            Self::Nth(index) => index,
            Self::Sample(number) => usize::try_from(number).unwrap_or_default(),
        }
    }

    /// Returns the deepest nesting of lists that gets an element.
    fn filled_lists(self) -> usize {
        match self {
            Self::Simplest | Self::Legible => 0,
            Self::Nth(_) => 1,
            Self::Sample(_) => SAMPLE_LISTS,
        }
    }
}
