//! Patterns, and what they say about the value that they match.

use super::{ConditionDecl, Constructor, Operand, Selector};
use crate::ir::{Comparison, Name, SpanId};

#[derive(Clone, Debug)]
pub(crate) enum Pattern {
    /// `_`
    Any,
    /// `name`, or `name @ pattern`
    Binding(Name, Box<Pattern>),
    /// `5`
    Constant(Operand),
    /// `5..=7`, `5..8`, `5..` or `..=7`. The upper end comes with its comparison.
    Range(SpanId, Option<Operand>, Option<(Comparison, Operand)>),
    /// `Some(a)`, `None`, `(a, b)`, `Fast` or `Crc { sum }`.
    Built(SpanId, Constructor, Vec<(Name, Pattern)>),
    /// `a | b`
    Or(Vec<Pattern>),
}

impl Pattern {
    /// Returns the condition that a value matches; `None` if every value does.
    pub(crate) fn test(&self, value: &Operand) -> Option<ConditionDecl> {
        let compare =
            |comparison, at, end: &Operand| ConditionDecl::Compare(comparison, at, value.clone(), end.clone());
        let parts: Vec<_> = match self {
            Self::Any => return None,
            Self::Binding(_, pattern) => return pattern.test(value),
            Self::Constant(constant) => return Some(compare(Comparison::Eq, constant.location(), constant)),
            Self::Or(patterns) => {
                return patterns
                    .iter()
                    .map(|pattern| pattern.test(value))
                    .collect::<Option<_>>()
                    .map(ConditionDecl::any);
            }
            Self::Range(at, low, high) => {
                let low = low.iter().map(|low| compare(Comparison::Ge, *at, low));
                low.chain(high.iter().map(|(below, high)| compare(*below, *at, high))).collect()
            }
            Self::Built(at, constructor, fields) => {
                let is_tuple = matches!(constructor, Constructor::Tuple);
                let own = if is_tuple { None } else { Some(value.clone().has(*at, constructor.clone())) };
                let inner = fields.iter().filter_map(|(name, pattern)| pattern.test(&field(value, constructor, name)));
                own.into_iter().chain(inner).collect()
            }
        };
        if parts.is_empty() { None } else { Some(ConditionDecl::all(parts)) }
    }

    /// Returns true if one value may match two alternatives that bind names.
    pub(crate) fn can_bind_in_two_ways(&self) -> bool {
        match self {
            Self::Any | Self::Constant(_) | Self::Range(..) => false,
            Self::Binding(_, pattern) => pattern.can_bind_in_two_ways(),
            Self::Built(_, _, fields) => fields.iter().any(|(_, pattern)| pattern.can_bind_in_two_ways()),
            Self::Or(patterns) => patterns.iter().enumerate().any(|(index, pattern)| {
                let overlaps = patterns[..index].iter().any(|earlier| !earlier.excludes(pattern));
                pattern.can_bind_in_two_ways() || (overlaps && pattern.binds())
            }),
        }
    }

    fn binds(&self) -> bool {
        match self {
            Self::Any | Self::Constant(_) | Self::Range(..) => false,
            Self::Binding(..) => true,
            Self::Built(_, _, fields) => fields.iter().any(|(_, pattern)| pattern.binds()),
            Self::Or(patterns) => patterns.iter().any(Self::binds),
        }
    }

    /// Returns true if the two patterns have different constructors in some place, so that no value matches both.
    fn excludes(&self, other: &Self) -> bool {
        let [Self::Built(_, own, own_fields), Self::Built(_, others, other_fields)] = [self, other] else {
            return false;
        };
        let differs = match (own, others) {
            (Constructor::Variant(own), Constructor::Variant(others)) => own.names[0].text != others.names[0].text,
            _ => std::mem::discriminant(own) != std::mem::discriminant(others),
        };
        let excludes_field = |(name, own): &(Name, Self)| {
            other_fields.iter().any(|(other_name, others)| name.text == other_name.text && own.excludes(others))
        };
        differs || own_fields.iter().any(excludes_field)
    }

    /// Lists the names that it binds, each with its part of a value that matches.
    pub(crate) fn bindings(&self, value: &Operand) -> Vec<(Name, Operand)> {
        match self {
            Self::Any | Self::Constant(_) | Self::Range(..) => Vec::new(),
            Self::Binding(name, pattern) => [vec![(name.clone(), value.clone())], pattern.bindings(value)].concat(),
            Self::Built(_, constructor, fields) => {
                fields.iter().flat_map(|(name, pattern)| pattern.bindings(&field(value, constructor, name))).collect()
            }
            Self::Or(patterns) => {
                let mut from_last = patterns.iter().rev();
                let last = from_last.next().map(|last| last.bindings(value)).unwrap_or_default();
                from_last.fold(last, |later, pattern| pattern.bindings_or(value, later))
            }
        }
    }

    /// Lists its bindings, which have the values of `later` unless it matches. A name that one of them lacks is unbound.
    fn bindings_or(&self, value: &Operand, later: Vec<(Name, Operand)>) -> Vec<(Name, Operand)> {
        let own = self.bindings(value);
        let Some(test) = self.test(value) else { return own };
        let chosen = |(name, otherwise): (Name, Operand)| {
            let (_, then) = own.iter().find(|(other, _)| other.text == name.text)?;
            let choice = Operand::choice(name.at, test.clone(), then.clone(), otherwise);
            Some((name, choice))
        };
        later.into_iter().filter_map(chosen).collect()
    }
}

fn field(value: &Operand, constructor: &Constructor, name: &Name) -> Operand {
    value.clone().part(name.at, Selector::Matched(constructor.clone(), name.clone()))
}
