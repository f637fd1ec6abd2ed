//! Time in a *phased system*, which executes old commands, converts the stored rows, and executes new commands.
//!
//! The timers of a version start and stop with its code, which a `due` cannot say. So a phased system has no timers:
//! they are ordinary commands, whose outcome `not_due` keeps them from being early. That allows every `delay`, so what
//! holds there holds in the real system. A path counts only if no timer in it is too late ([`punctual`]).
//!
//! Delays and skews come from the bounds of both versions. A *skew* is the error that a bound allows the clock of an
//! actor. A *small* bound is one that nobody has declared, so it takes these assumptions from the declared ones. The
//! *union* is one system with the items of both versions.

use super::bounds::{BoundChoice, bound_or_first};
use super::legal::all_rows;
use super::union::{CodeVersion, Union};
use selvedge_spec::ir::build::{all, any, compare, compute, implies};
use selvedge_spec::ir::{Arithmetic, Bound, Comparison, Due, Expr, Literal, Root, System, Time};
use std::collections::BTreeMap;

/// A bound of each version that has one.
pub(super) struct VersionBounds<'a> {
    pub(super) old: Option<&'a Bound>,
    pub(super) new: Option<&'a Bound>,
}

impl<'a> VersionBounds<'a> {
    pub(super) fn of(&self, version: CodeVersion) -> Option<&'a Bound> {
        match version {
            CodeVersion::Old => self.old,
            CodeVersion::New => self.new,
        }
    }
}

/// A timer of either version, with the ids of the union.
pub(super) struct UnionTimer {
    /// The index of its command.
    pub(super) command: usize,
    pub(super) due: Due,
}

/// A timer that a bound gives a `delay`.
pub(super) struct UnionTimerDelay<'a> {
    version: CodeVersion,
    /// The index of its command in the union.
    command: usize,
    due: &'a Due,
    delay: i64,
}

/// What one bound assumes about the time of one command.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct TimeAssumption {
    delay: Option<i64>,
    skew: i64,
}

impl<'a> Union<'a> {
    /// The declared bounds whose delays apply. The new version gives the chosen bound; in place of a small one, it
    /// gives that of `--bound`, or else its first. The old version gives its bound of the same name, or else its first.
    pub(super) fn assuming_bounds(&self, choice: BoundChoice) -> VersionBounds<'a> {
        let new = match choice {
            BoundChoice::Declared(index) => self.new.bounds.get(index),
            BoundChoice::Small(_) => bound_or_first(self.new, self.options.check.bound.as_deref()),
        };
        VersionBounds { old: bound_or_first(self.old, new.map(|bound| bound.name.as_str())), new }
    }

    /// The skew of each actor of the union. A declared bound gives its own. With a small bound, an actor gets its
    /// greatest skew in any bound of its version: a proof uses these skews, and has to cover all bounds.
    pub(super) fn skews(&self, choice: BoundChoice) -> Vec<i64> {
        let mut skews = Vec::new();
        let VersionBounds { old, new } = self.assuming_bounds(choice);
        // In the union, the old actors follow the new ones.
        for (system, chosen) in [(self.new, new), (self.old, old)] {
            let bounds: Vec<_> = match choice {
                BoundChoice::Declared(_) => chosen.into_iter().collect(),
                BoundChoice::Small(_) => system.bounds.iter().collect(),
            };
            let greatest = |actor: usize| bounds.iter().map(|bound| bound.skew[actor]).max().unwrap_or(0);
            skews.extend((0..system.actors.len()).map(greatest));
        }
        skews
    }

    /// The timers that have a `delay`.
    pub(super) fn delays(&self, choice: BoundChoice) -> Vec<UnionTimerDelay<'_>> {
        let bounds = self.assuming_bounds(choice);
        let delayed = self.timers.iter().filter_map(|UnionTimer { command, due }| {
            let (version, id) = self.locate(*command);
            Some(UnionTimerDelay { version, command: *command, due, delay: bounds.of(version)?.delay[id.0]? })
        });
        delayed.collect()
    }

    /// Returns true if some bound of its version gives a command a `delay`.
    pub(super) fn has_delay(&self, index: usize) -> bool {
        let (_, id) = self.locate(index);
        self.declaring_system(index).bounds.iter().any(|bound| bound.delay[id.0].is_some())
    }

    /// Describes the delays and skews that the bounds of its version assume for a command. The text is only compared
    /// between the versions: equal texts mean equal assumptions.
    pub(super) fn timing(&self, index: usize) -> String {
        let (version, command) = self.declared(index);
        let (_, id) = self.locate(index);
        let has_timer = command.due.is_some();
        if !command.reads_clock() && command.from.is_none() {
            return format!("{has_timer} untimed");
        }

        let mut by_bound = BTreeMap::new();
        for bound in &version.bounds {
            let skew = bound.skew_of(&command.by);
            by_bound.insert(bound.name.as_str(), TimeAssumption { delay: bound.delay[id.0], skew });
        }

        // A rule can rest on the assumptions that stand together in one bound, so the names of the bounds matter unless
        // all agree. A version without a bound has no limit on delays, and no skew.
        let first = by_bound.values().next().copied().unwrap_or_default();
        if by_bound.values().all(|other| *other == first) {
            format!("{has_timer} {first:?}")
        } else {
            format!("{has_timer} {by_bound:?}")
        }
    }
}

/// The condition that no timer of one version is later than its `delay`, whichever clock judges that.
///
/// With a `delay` of 60 s and a greatest skew of 5 s, it demands `now <= due + 55 s`: a clock that is 5 s ahead then
/// shows at most `due + 60 s`. The margin can be negative. Too strict a condition is harmless, because it only drops
/// paths.
pub(super) fn punctual(union: &Union<'_>, choice: BoundChoice, version: CodeVersion) -> Expr {
    let skew = union.skews(choice).into_iter().max().unwrap_or(0);
    let timers = union.delays(choice).into_iter().filter(|timer| timer.version == version);
    let row_of_quantifier = Root::Bound(0);
    let conditions = timers.map(|UnionTimerDelay { command, due, delay, .. }| {
        let margin = Expr::Literal(Literal::Int((delay - skew).into()));
        let latest = compute(Arithmetic::Add, of_row(&due.instant, &row_of_quantifier), margin);
        let is_in_time = compare(Comparison::Le, Expr::Time(Time::Now), latest);
        let body = implies(of_row(&due.condition, &row_of_quantifier), is_in_time);
        all_rows(union.system.commands[command].entity, body)
    });
    all(conditions)
}

/// Prepares a phased system for an induction. Lets each timer with `due months(anchor, count)` fire from its anchor
/// on, or at any time if `count` is negative, because induction does not cover the calendar.
///
/// That only adds worlds. It takes away steps of `not_due`, so it does not suit rules over steps.
pub(super) fn without_calendar(union: &Union<'_>, system: &mut System) {
    for UnionTimer { command, due } in &union.timers {
        let Expr::Time(Time::Months(anchor, count)) = &due.instant else { continue };
        let has_begun = compare(Comparison::Ge, Expr::Time(Time::Now), (**anchor).clone());
        let goes_back = compare(Comparison::Lt, (**count).clone(), Expr::Literal(Literal::Int(0)));

        let may_fire = vec![Expr::Exists(Root::Row, true), due.condition.clone(), any([has_begun, goes_back])];
        system.commands[*command].outcomes[Due::NOT_DUE.0].guard = Some(Expr::Not(all(may_fire).into()));
    }
}

/// Rewrites a part of a timer, which reads nothing but `self`, for another row: `self.expires` becomes `row.expires`.
pub(super) fn of_row(expr: &Expr, row: &Root) -> Expr {
    let mut rewritten = expr.map_children(|child, _| of_row(child, row));
    match &mut rewritten {
        Expr::Path(path) | Expr::Is(path, _) if path.root == Root::Row => path.root = row.clone(),
        // These test a row, which can only be `self`.
        Expr::In(root, _) | Expr::Exists(root, _) => *root = row.clone(),
        _ => {}
    }
    rewritten
}
