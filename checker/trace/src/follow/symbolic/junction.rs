//! Builds conjunctions and disjunctions in their normal form: flat, without constants, and with at least two parts.

use super::term::{Operator, Term};

#[derive(Clone, Copy)]
pub(super) enum Junction {
    All,
    Any,
}

impl Junction {
    /// Joins conditions. It reads no part after one that decides the result.
    pub(super) fn of(self, mut parts: impl Iterator<Item = Term>) -> Term {
        // Most junctions have only constants, and need no list.
        while let Some(part) = parts.next() {
            match part {
                Term::Bool(value) if value == self.neutral() => {}
                Term::Bool(deciding) => return Term::Bool(deciding),
                first => return self.flattened(&mut std::iter::once(first).chain(parts)),
            }
        }
        Term::Bool(self.neutral())
    }

    fn flattened(self, parts: &mut dyn Iterator<Item = Term>) -> Term {
        let mut kept = Vec::new();
        for part in parts {
            match part {
                Term::Bool(value) if value == self.neutral() => {}
                Term::Bool(deciding) => return Term::Bool(deciding),
                Term::Node(inner, parts) if inner == self.operator() => kept.extend_from_slice(&parts),
                repeated if kept.last() == Some(&repeated) => {}
                part => kept.push(part),
            }
        }

        match kept.len() {
            0 => Term::Bool(self.neutral()),
            1 => kept.remove(0),
            _ => Term::Node(self.operator(), kept.into()),
        }
    }

    /// The value of a part that changes nothing. Its opposite decides the result.
    fn neutral(self) -> bool {
        matches!(self, Self::All)
    }

    fn operator(self) -> Operator {
        match self {
            Self::All => Operator::All,
            Self::Any => Operator::Any,
        }
    }
}
