//! What an expression reads. [`Expr::visit_reads`] is the only analysis of that; a tool keeps the reads that concern it.
//!
//! For example, `Room[input.room].size > count(g in Guest: g in Inside)` reads the slot `size` of a room, the input
//! `room`, the rows of `Guest`, and the state of the bound row.

#![deny(clippy::wildcard_enum_match_arm)]

use super::{
    Aggregate, EntityId, Expr, ListQuery, Lookup, Outcome, Path, PathRoots, Root, RuleBody, Slot, StateId, Step,
    System, Time, ValueExpr, operands,
};
use crate::sort::inserted;
use std::collections::BTreeSet;

/// Something on which the value of an expression depends.
#[derive(Clone, Copy, Debug)]
pub enum Read<'a> {
    /// The key, the state or a field of the row at the root of the path. The path may select a part of it.
    Slot(Slot, &'a Path),
    /// Whether a row is in one of these states.
    StateTest(&'a Root, &'a BTreeSet<StateId>),
    /// Whether a row exists. For `basis is gone`, that row is [`Root::Basis`].
    Existence(&'a Root),
    /// Which rows an entity has. What the aggregate reads of each row are further reads.
    Rows(Aggregate<'a>),
    /// The input with this index. The path may select a part of it.
    Input(usize, &'a Path),
    /// An element of a list. That list is another read.
    Element(&'a Path),
    /// `now`.
    Clock,
}

impl<'a> Read<'a> {
    /// The row and the slot, if a single row is read. [`Slot::Key`] also stands for the existence of the row.
    #[must_use]
    pub fn slot(self) -> Option<(&'a Root, Slot)> {
        match self {
            Self::Slot(slot, path) => Some((&path.root, slot)),
            Self::StateTest(row, _) => Some((row, Slot::State)),
            Self::Existence(row) => Some((row, Slot::Key)),
            Self::Rows(_) | Self::Input(..) | Self::Element(_) | Self::Clock => None,
        }
    }

    /// The lookup, if a row is read that is found by its key.
    #[must_use]
    pub fn lookup(self) -> Option<&'a Lookup> {
        if let Some((Root::Other(lookup), _)) = self.slot() { Some(lookup) } else { None }
    }

    /// The entity, if rows are read that are not in scope: one that is found by its key, or all.
    #[must_use]
    pub fn related_entity(self) -> Option<EntityId> {
        if let Self::Rows(rows) = self { Some(rows.entity) } else { self.lookup().map(|lookup| lookup.entity) }
    }

    /// Visits this read, and then those of the key by which its row is found.
    fn visit(self, roots: &PathRoots, visit: &mut VisitRead<'a, '_>) {
        visit(self, roots);
        if let Some(lookup) = self.lookup() {
            lookup.key.visit_read(roots, visit);
        }
    }
}

/// A function that gets each read, and the meaning of the roots at its position.
type VisitRead<'a, 'f> = dyn FnMut(Read<'a>, &PathRoots) + 'f;

impl Path {
    fn visit_read<'a>(&'a self, roots: &PathRoots, visit: &mut VisitRead<'a, '_>) {
        let read = match self.steps[0] {
            // The path only wraps a computed key, which is a child of the expression.
            _ if matches!(self.root, Root::Key(..)) => return,
            Step::Slot(slot) => Read::Slot(slot, self),
            Step::Input(index) => Read::Input(index, self),
            Step::Element | Step::Field(_) => Read::Element(self),
        };
        read.visit(roots, visit);
    }
}

impl Expr {
    /// Calls `visit` for each read, also for those in the keys of other rows. `roots` are those outside the expression,
    /// and `visit` gets them with the rows that are bound around the read.
    pub fn visit_reads<'a>(&'a self, roots: &PathRoots, visit: &mut VisitRead<'a, '_>) {
        if let Some(rows) = Aggregate::of(self) {
            visit(Read::Rows(rows), roots);
        }

        match self {
            Self::Path(path) | Self::Is(path, _) => path.visit_read(roots, visit),
            Self::Sum(path, rows) | Self::Unique(path, rows) => path.visit_read(&roots.bind(rows.entity), visit),
            Self::Elements(elements) => elements.paths().for_each(|path| path.visit_read(roots, visit)),
            Self::In(row, states) => Read::StateTest(row, states).visit(roots, visit),
            Self::Exists(row, _) => Read::Existence(row).visit(roots, visit),
            Self::Gone => visit(Read::Existence(&Root::Basis), roots),
            Self::Time(Time::Now | Time::Next(..)) => visit(Read::Clock, roots),
            // These read nothing more than their children.
            Self::Time(Time::Millis(_) | Time::Months(..) | Time::Instant(_))
            | Self::Literal(_)
            | Self::Compare(..)
            | Self::Not(_)
            | Self::All(_)
            | Self::Any(_)
            | Self::Implies(..)
            | Self::Quantified { .. }
            | Self::Count(_)
            | Self::Arithmetic(..)
            | Self::Convert(..)
            | Self::Position(_)
            | Self::Record(..) => {}
        }

        self.for_each_child(|child, role| match role.bound {
            Some(entity) => child.visit_reads(&roots.bind(entity), visit),
            None => child.visit_reads(roots, visit),
        });
    }

    /// Lists the reads, for a caller that does not ask for the entities of the rows in scope.
    #[must_use]
    pub fn reads(&self) -> Vec<Read<'_>> {
        let mut reads = Vec::new();
        self.visit_reads(&PathRoots::new(None, None), &mut |read, _| reads.push(read));
        reads
    }

    /// Returns true if some read passes the test.
    #[must_use]
    pub fn has_read(&self, test: impl Fn(Read<'_>) -> bool) -> bool {
        let mut found = false;
        self.visit_reads(&PathRoots::new(None, None), &mut |read, _| found = found || test(read));
        found
    }
}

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
            | Self::Position(_)
            | Self::Record(..) => false,
        }
    }

    /// Returns true if the expression reads an input.
    #[must_use]
    pub fn reads_input(&self) -> bool {
        self.has_read(|read| matches!(read, Read::Input(..)))
    }

    /// Returns true if the value of the expression depends on `now`.
    #[must_use]
    pub fn reads_clock(&self) -> bool {
        self.has_read(|read| matches!(read, Read::Clock))
    }

    /// The rows that the expression looks up by their keys.
    #[must_use]
    pub fn lookups(&self) -> BTreeSet<Lookup> {
        inserted(self.reads().into_iter().filter_map(Read::lookup).cloned())
    }

    /// Returns true if the condition reads `basis`.
    #[must_use]
    pub fn reads_basis(&self) -> bool {
        self.reads_root(&Root::Basis)
    }

    /// Returns true if the condition reads the state, a field or the existence of a row.
    #[must_use]
    pub fn reads_root(&self, row: &Root) -> bool {
        self.has_read(|read| read.slot().is_some_and(|(root, _)| root == row))
    }

    /// Returns true if the condition reads rows other than those in its scope.
    #[must_use]
    pub fn relates_rows(&self) -> bool {
        self.has_read(|read| read.related_entity().is_some())
    }

    /// Returns true if the expression reads the position of an element.
    #[must_use]
    pub fn reads_position(&self) -> bool {
        self.contains(|part| matches!(part, Self::Position(_)))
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
    /// The values from which a record or a list is built, or the condition and the branches of a conditional value.
    #[must_use]
    pub fn parts(&self) -> Vec<&Self> {
        match self {
            Self::Record(_, fields) => fields.iter().collect(),
            Self::List(list, edits) => std::iter::once(&**list).chain(edits.iter().map(|(_, item)| item)).collect(),
            Self::Retained(retained) => retained.parts.iter().collect(),
            Self::If(choice) => vec![&choice.test, &choice.then, &choice.otherwise],
            Self::Literal(_) | Self::Path(_) | Self::Number(_) | Self::Absent => Vec::new(),
        }
    }

    /// Returns true if the value depends on the input.
    #[must_use]
    pub fn reads_input(&self) -> bool {
        operands(self).iter().any(Expr::reads_input)
    }

    fn computes_numbers(&self) -> bool {
        match self {
            Self::Number(value) => !value.is_condition() || value.computes_numbers(),
            Self::Record(..) | Self::List(..) | Self::If(_) | Self::Retained(_) => {
                self.parts().into_iter().any(Self::computes_numbers)
            }
            Self::Literal(_) | Self::Path(_) | Self::Absent => false,
        }
    }

    /// Returns true if the expression reads rows other than those in its scope.
    #[must_use]
    pub fn relates_rows(&self) -> bool {
        operands(self).iter().any(Expr::relates_rows)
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
