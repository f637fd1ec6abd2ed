//! The data that conditions and outcomes read, and the dependencies between rows that follow.

#![deny(clippy::wildcard_enum_match_arm)]

use super::{Expr, ListQuery, Lookup, Outcome, Root, RuleBody, System, ValueExpr};
use crate::sort::inserted;
use std::collections::BTreeSet;

impl Expr {
    /// Returns true for a number of rows or elements, which is never negative.
    #[doc(hidden)]
    #[must_use]
    pub fn is_count(&self) -> bool {
        matches!(self, Self::Count(_)) || matches!(self, Self::Elements(elements) if elements.query == ListQuery::Count)
    }

    /// Returns true for an expression that is computed to be true or false. A constant or a path is none.
    #[must_use]
    pub fn is_condition(&self) -> bool {
        match self {
            Self::Compare(..)
            | Self::Is(..)
            | Self::In(..)
            | Self::Exists(..)
            | Self::Gone
            | Self::Not(_)
            | Self::All(_)
            | Self::Any(_)
            | Self::Implies(..)
            | Self::Quantified { .. }
            | Self::Unique(..) => true,
            Self::Elements(elements) => !elements.is_number(),
            Self::Literal(_)
            | Self::Path(_)
            | Self::Count(_)
            | Self::Sum(..)
            | Self::Arithmetic(..)
            | Self::Convert(..)
            | Self::Time(_)
            | Self::Record(..) => false,
        }
    }

    /// Returns true if the expression reads an input.
    #[must_use]
    pub fn reads_input(&self) -> bool {
        let mut reads = false;
        self.visit_paths(&mut |path| reads |= path.root == Root::Input);
        reads
    }

    /// The rows that the expression looks up by their keys.
    #[must_use]
    pub fn lookups(&self) -> BTreeSet<Lookup> {
        let mut roots = Vec::new();
        self.visit_paths(&mut |path| roots.push(path.root.clone()));
        self.visit(&mut |part| {
            if let Self::In(root, _) | Self::Exists(root, _) = part {
                roots.push(root.clone());
            }
        });
        inserted(roots.into_iter().filter_map(|root| if let Root::Other(lookup) = root { Some(*lookup) } else { None }))
    }

    /// Returns true if the condition reads `basis`.
    #[must_use]
    pub fn reads_basis(&self) -> bool {
        self.contains(|part| matches!(part, Self::Gone)) || self.reads_root(&Root::Basis)
    }

    /// Returns true if the condition reads the state, a field or the existence of a row.
    #[must_use]
    pub fn reads_root(&self, row: &Root) -> bool {
        let mut reads = self.contains(|part| matches!(part, Self::In(root, _) | Self::Exists(root, _) if root == row));
        self.visit_paths(&mut |path| reads |= path.root == *row);
        reads
    }

    /// Returns true if the condition reads rows other than those in its scope.
    #[must_use]
    pub fn relates_rows(&self) -> bool {
        self.contains(|part| match part {
            Self::Quantified { .. } | Self::Count(_) | Self::Sum(..) | Self::Unique(..) => true,
            Self::In(root, _) | Self::Exists(root, _) => root.is_other(),
            Self::Path(path) | Self::Is(path, _) => path.root.is_other(),
            Self::Elements(elements) => elements.paths().any(|path| path.root.is_other()),
            Self::Literal(_)
            | Self::Compare(..)
            | Self::Gone
            | Self::Not(_)
            | Self::All(_)
            | Self::Any(_)
            | Self::Implies(..)
            | Self::Arithmetic(..)
            | Self::Convert(..)
            | Self::Time(_)
            | Self::Record(..) => false,
        })
    }

    /// Returns true if the condition reads the elements of a list or a set.
    #[must_use]
    pub fn reads_elements(&self) -> bool {
        self.contains(|part| matches!(part, Self::Elements(_)))
    }

    fn computes_numbers(&self) -> bool {
        self.contains(|part| matches!(part, Self::Arithmetic(..) | Self::Elements(_) | Self::Time(_)))
    }
}

impl Root {
    /// Returns true for a row that is found by its key.
    #[must_use]
    pub fn is_other(&self) -> bool {
        matches!(self, Self::Other(_))
    }
}

impl ValueExpr {
    /// The values from which a record or a list is built.
    #[must_use]
    pub fn parts(&self) -> Vec<&Self> {
        match self {
            Self::Record(_, fields) => fields.iter().collect(),
            Self::List(list, edits) => std::iter::once(&**list).chain(edits.iter().map(|(_, item)| item)).collect(),
            Self::Literal(_) | Self::Path(_) | Self::Number(_) | Self::Absent => Vec::new(),
        }
    }

    /// Returns true if the value depends on the input.
    #[must_use]
    pub fn reads_input(&self) -> bool {
        match self {
            Self::Path(path) => path.root == Root::Input,
            Self::Record(..) | Self::List(..) => self.parts().into_iter().any(Self::reads_input),
            Self::Number(number) => number.reads_input(),
            Self::Literal(_) | Self::Absent => false,
        }
    }

    fn computes_numbers(&self) -> bool {
        match self {
            Self::Number(value) => !value.is_condition() || value.computes_numbers(),
            Self::Record(..) | Self::List(..) => self.parts().into_iter().any(Self::computes_numbers),
            Self::Literal(_) | Self::Path(_) | Self::Absent => false,
        }
    }

    /// Returns true if the expression reads rows other than those in its scope.
    #[must_use]
    pub fn relates_rows(&self) -> bool {
        match self {
            Self::Path(path) => path.root.is_other(),
            Self::Record(..) | Self::List(..) => self.parts().into_iter().any(Self::relates_rows),
            Self::Number(expr) => expr.relates_rows(),
            Self::Literal(_) | Self::Absent => false,
        }
    }
}

impl Outcome {
    /// Returns true if the outcome reads or changes rows that its command does not address.
    #[must_use]
    pub fn relates_rows(&self) -> bool {
        !self.also.is_empty()
            || self.guard.as_ref().is_some_and(Expr::relates_rows)
            || self.sources().any(ValueExpr::relates_rows)
    }
}

impl System {
    /// Returns true if a command or a rule computes numbers.
    #[must_use]
    pub fn computes_numbers(&self) -> bool {
        let outcomes = self.commands.iter().flat_map(|command| &command.outcomes);
        let guards = outcomes.clone().filter_map(|outcome| outcome.guard.as_ref());
        let rules = self.rules.iter().filter_map(|rule| match &rule.body {
            RuleBody::World(body) => Some(body),
            RuleBody::Step(body) => Some(&body.condition),
            RuleBody::Run(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => None,
        });
        outcomes.flat_map(Outcome::sources).any(ValueExpr::computes_numbers)
            || guards.chain(rules).any(Expr::computes_numbers)
    }

    /// Returns true if a command, a view or a rule over steps reads or changes rows other than its own. Otherwise rows
    /// are independent, and the checker explores each of them alone.
    #[must_use]
    pub fn relates_rows(&self) -> bool {
        let mut outcomes = self.commands.iter().flat_map(|command| &command.outcomes);
        let mut filters = self.views.iter().flat_map(|view| view.filter.iter().chain(view.related()));
        let mut rules = self.rules.iter();
        outcomes.any(Outcome::relates_rows)
            || filters.any(Expr::relates_rows)
            || rules.any(|rule| matches!(&rule.body, RuleBody::Step(body) if body.condition.relates_rows()))
    }
}
