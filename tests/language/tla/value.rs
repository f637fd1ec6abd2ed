//! The values of TLA+ that the exports use.

use std::collections::{BTreeMap, BTreeSet};

/// A value. A record is a function on the names of its fields.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Value {
    Truth(bool),
    Number(i64),
    Text(String),
    Set(BTreeSet<Value>),
    Function(BTreeMap<Value, Value>),
    /// All functions from one set to another.
    Functions(Box<Value>, Box<Value>),
    /// All records with fields in these sets.
    Records(BTreeMap<Value, Value>),
}

impl Value {
    pub(crate) fn is_in(&self, set: &Self) -> bool {
        match (self, set) {
            (_, Self::Set(values)) => values.contains(self),
            (Self::Function(of), Self::Functions(from, to)) => {
                Self::Set(of.keys().cloned().collect()) == **from && of.values().all(|value| value.is_in(to))
            }
            (Self::Function(of), Self::Records(sets)) => {
                of.keys().eq(sets.keys()) && of.values().zip(sets.values()).all(|(value, set)| value.is_in(set))
            }
            _ => panic!("{self:?} is asked for in {set:?}"),
        }
    }

    /// The value of a function at an argument, for reading or changing.
    pub(crate) fn at(&mut self, argument: &Self) -> &mut Self {
        let Self::Function(of) = self else { panic!("{self:?} is no function") };
        of.get_mut(argument).unwrap_or_else(|| panic!("{argument:?} is outside of the domain"))
    }

    pub(crate) fn number(&self) -> i64 {
        let Self::Number(number) = self else { panic!("{self:?} is no number") };
        *number
    }

    pub(crate) fn holds(&self) -> bool {
        let Self::Truth(holds) = self else { panic!("{self:?} is neither true nor false") };
        *holds
    }

    /// Applies an operator to two values. Only numbers can be ordered.
    pub(crate) fn infix(&self, symbol: &str, right: &Self) -> Self {
        let numbers = || (self.number(), right.number());
        match symbol {
            "+" => Self::Number(numbers().0 + numbers().1),
            "-" => Self::Number(numbers().0 - numbers().1),
            "*" => Self::Number(numbers().0 * numbers().1),
            "\\div" => Self::Number(numbers().0.div_euclid(numbers().1)),
            "%" => Self::Number(numbers().0.rem_euclid(numbers().1)),
            ".." => Self::Set((numbers().0..=numbers().1).map(Self::Number).collect()),
            "\\in" => Self::Truth(self.is_in(right)),
            "=" => Self::Truth(numbers().0 == numbers().1),
            "#" => Self::Truth(numbers().0 != numbers().1),
            "<" => Self::Truth(numbers().0 < numbers().1),
            "=<" => Self::Truth(numbers().0 <= numbers().1),
            ">" => Self::Truth(numbers().0 > numbers().1),
            ">=" => Self::Truth(numbers().0 >= numbers().1),
            other => panic!("{other}"),
        }
    }
}
