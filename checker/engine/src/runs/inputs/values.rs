//! Draws the value of one input, with the odds of the run's style.

use super::{MAX_LENGTH, RandomInputs};
use crate::random_values::DrawValues;
use crate::runs::odds::Odds;
use crate::runs::stored::stored_numbers;
use selvedge_spec::interpret::{Value, World, admits};
use selvedge_spec::ir::{EntityId, Field, IntRange, Lengths, RustType, System, Type};
use selvedge_spec::places::{ValueSort, number, sort_of};
use selvedge_spec::values::nth;

/// The largest constant that a style without large numbers uses.
const MAX_NARROW_CONSTANT: i128 = 100;

/// The largest small number in a key that is drawn as any other value. A large key would hardly ever name a row.
const KEY_SCALE: i128 = 3;

/// The source of a drawn number. If the source has nothing to offer, the number is a small one.
#[derive(Clone, Copy)]
enum NumberSource {
    Stored,
    DifferenceOfStored,
    Constant,
    EndOfRange,
    Negative,
    Small,
}

const NUMBER_SOURCES: [(NumberSource, u8); 6] = [
    (NumberSource::Stored, 3),
    (NumberSource::DifferenceOfStored, 1),
    (NumberSource::Constant, 3),
    (NumberSource::EndOfRange, 1),
    (NumberSource::Negative, 1),
    (NumberSource::Small, 7),
];

/// The source of a drawn key. If the source has nothing to offer, the key is one of the style's.
#[derive(Clone, Copy)]
enum KeySource {
    AnyValue,
    ExistingRow,
    EndOfRange,
    Style,
}

const KEY_SOURCES: [(KeySource, u8); 4] =
    [(KeySource::AnyValue, 1), (KeySource::ExistingRow, 7), (KeySource::EndOfRange, 3), (KeySource::Style, 5)];

/// The drawing of one input, with all its parts.
pub(super) struct ValueDraw<'i, 'a> {
    inputs: &'i mut RandomInputs<'a>,
    /// The time near which instants are drawn.
    now: i64,
    /// The upper limit of a "small" number.
    scale: i128,
    /// True while `key_at_end` draws a key.
    is_at_end: bool,
    /// The element types of the lists that are being drawn, the outermost first.
    open_lists: Vec<&'a Type>,
}

impl<'i, 'a> ValueDraw<'i, 'a> {
    pub(super) fn new(inputs: &'i mut RandomInputs<'a>, now: i64, scale: i128) -> Self {
        Self { inputs, now, scale, is_at_end: false, open_lists: Vec::new() }
    }

    fn allows_large_numbers(&self) -> bool {
        self.inputs.style.is_wide
    }

    fn has_time(&self) -> bool {
        self.inputs.style.waits.is_some()
    }

    fn has_messages(&self) -> bool {
        self.inputs.style.deliveries.is_some()
    }

    fn instant_near_now(&mut self) -> Value {
        let durations = self.inputs.one_of(&[-1, 0, 1, 1, 1, 2]);
        Value::instant(i128::from(self.now) + durations * i128::from(self.inputs.duration()))
    }

    /// Draws one of the first values of a type, such as a text. Sometimes it is a constant, or has a length that
    /// matters.
    fn word(&mut self, system: &System, ty: &Type) -> Value {
        let vocabulary_size = self.inputs.style.words * 2;
        let word = nth(system, ty, self.inputs.random.usize(..vocabulary_size));
        // A constant or a text of another length need not be legal for a Rust type.
        if RustType::of(system, ty).is_some() {
            return word;
        }
        if let Some(text) = self.with_compared_length(&word, ty) {
            return text;
        }

        match self.inputs.constant_like(&word) {
            Some(constant) if self.inputs.one_in(4) && admits(system, ty, &constant) => constant,
            Some(_) | None => word,
        }
    }

    /// Sometimes gives a text a length near one that the declaration asks for. It draws no random number for a type
    /// that nothing measures, so the runs of a declaration without `len(text)` do not depend on it.
    fn with_compared_length(&mut self, word: &Value, ty: &Type) -> Option<Value> {
        let Value::Text(text) = word else { return None };
        let lengths = self.inputs.text_lengths.of(ty);
        if lengths.is_empty() || self.inputs.random.bool() {
            return None;
        }

        let length = self.inputs.one_of(&lengths);
        Some(Value::text(&IntRange { low: length, high: length }.fitted(text)))
    }

    /// Draws a number for a type with this range. The caller clamps it.
    fn number(&mut self, low: i128, high: i128, world: &World) -> i128 {
        if self.is_at_end {
            return self.inputs.one_of(&[low, high, high - 1]);
        }

        let small = low.max(0) + self.inputs.random.i128(0..=self.scale);
        let offset = self.inputs.one_of(&[0, 0, 0, 1, -1]);
        let special = match self.inputs.random.weighted(&NUMBER_SOURCES) {
            NumberSource::Stored => self.stored_number(world),
            NumberSource::DifferenceOfStored => {
                self.stored_number(world).zip(self.stored_number(world)).map(|(one, other)| (one - other).abs())
            }
            NumberSource::Constant => {
                let constant = self.inputs.integer_constant();
                constant.filter(|constant| self.allows_large_numbers() || *constant <= MAX_NARROW_CONSTANT)
            }
            NumberSource::EndOfRange if self.allows_large_numbers() => Some(self.inputs.one_of(&[low, high])),
            NumberSource::Negative if low < 0 => Some(-small),
            NumberSource::Small | NumberSource::EndOfRange | NumberSource::Negative => None,
        };
        special.map_or(small, |special| special + offset)
    }

    /// Draws a key as any other value of its type, whatever the scale of the input is.
    fn small_key(&mut self, system: &'a System, ty: &'a Type, world: &World) -> Value {
        let scale = std::mem::replace(&mut self.scale, KEY_SCALE);
        let key = self.value(system, ty, world);
        self.scale = scale;
        key
    }

    /// Draws a key whose numbers are at the ends of their ranges.
    fn key_at_end(&mut self, system: &'a System, ty: &'a Type, world: &World) -> Value {
        self.is_at_end = true;
        let key = self.value(system, ty, world);
        self.is_at_end = false;
        key
    }

    fn stored_number(&mut self, world: &World) -> Option<i128> {
        self.inputs.random.choice(stored_numbers(world)).and_then(number)
    }
}

impl<'a> DrawValues<'a> for ValueDraw<'_, 'a> {
    fn key(&mut self, system: &'a System, entity: EntityId, world: &World) -> Value {
        let ty = system.identity(entity);
        let rows = world.rows(entity).len();
        match self.inputs.random.weighted(&KEY_SOURCES) {
            KeySource::AnyValue => self.small_key(system, ty, world),
            // The ends matter only if a guard computes a key, which can then leave its range.
            KeySource::EndOfRange if self.inputs.computes_keys && self.allows_large_numbers() => {
                self.key_at_end(system, ty, world)
            }
            KeySource::ExistingRow if rows > 0 => {
                world.rows(entity).nth(self.inputs.random.usize(..rows)).expect("a row").key.clone()
            }
            KeySource::Style | KeySource::EndOfRange | KeySource::ExistingRow => {
                nth(system, ty, self.inputs.random.usize(..self.inputs.style.keys[entity.0]))
            }
        }
    }

    fn field(&mut self, system: &'a System, field: &'a Field, world: &World) -> Option<Value> {
        if field.optional && self.inputs.one_in(4) { None } else { Some(self.value(system, &field.ty, world)) }
    }

    fn open_lists(&mut self) -> &mut Vec<&'a Type> {
        &mut self.open_lists
    }

    fn scalar(&mut self, system: &System, ty: &Type, world: &World) -> Value {
        let (sort, (low, high)) = sort_of(system, ty);
        match system.underlying_type(ty) {
            _ if matches!(sort, ValueSort::Bool | ValueSort::Enum) => sort.value(self.inputs.random.i128(low..=high)),
            Type::Timestamp if self.has_time() && !self.inputs.one_in(4) => self.instant_near_now(),
            Type::Int => sort.value(self.number(low, high, world).clamp(low, high)),
            _ => self.word(system, ty),
        }
    }

    /// Draws the length of a list. With time or messages, it is sometimes just beyond a small constant, such as 6 for
    /// `len(items) <= 5`. No exhaustive search comes after the runs there, so they have to try such lengths.
    fn length(&mut self) -> usize {
        let short = self.inputs.random.u8(..3).into();
        let has_time_or_messages = self.has_time() || self.has_messages();
        if !has_time_or_messages || !self.inputs.one_in(16) {
            return short;
        }
        let constant = self.inputs.integer_constant();
        match constant.map(usize::try_from) {
            Some(Ok(constant)) if constant < MAX_LENGTH => constant + 1,
            _ => short,
        }
    }
}
