//! The entry of one rule: what the rule claims, and what the methods have shown about it.

use super::{FoundPath, Gaps, Proof, SearchAnswer};
use crate::rules::{Builtin, RuleId, RuleInfo, RuleRef, TimerRule};
use selvedge_spec::ir::{Rule, RuleBody, RuleKind, System};
use std::collections::BTreeMap;

pub(crate) struct Entry {
    pub(crate) id: RuleId,
    pub(crate) rule: RuleInfo,
    pub(crate) asks: Asks,
    /// The bounds after its `within`. For `rows_come_back`, these are the bounds after each `resettable`.
    pub(crate) within: Vec<usize>,
    /// True if it makes a claim about all worlds, so that no finished search can settle it.
    pub(crate) claims_all_worlds: bool,
    /// False if the caller needs no verdict on it.
    pub(crate) is_selected: bool,

    /// The answer of each declared bound that has been searched.
    pub(crate) searched: BTreeMap<usize, SearchAnswer>,
    /// The findings of each attempt.
    pub(crate) attempted: Vec<AttemptFindings>,
    /// A counterexample or an example from an attempt.
    pub(crate) path: Option<FoundPath>,
    /// The number of paths or searches with which the attempts have exercised it.
    pub(crate) exercised: u64,
}

/// What a rule asks for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Asks {
    /// No path may break it.
    NoCounterexample {
        /// False for a built-in rule and for an `impossible` outcome, which cannot be vacuous.
        needs_premise: bool,
    },
    /// Some path must reach its condition.
    Example,
    /// The paths together must reach all items of one kind.
    Coverage(Covered),
}

/// A kind of declared item that paths have to reach.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Covered {
    Outcomes,
    Moves,
    States,
    Cells,
}

/// What one attempt has found out about a rule.
#[derive(Default)]
pub(crate) struct AttemptFindings {
    pub(crate) proof: Option<Proof>,
    /// The name of an entity on which the proof depends, and that no command creates. The proof then covers only the
    /// first rows of the attempt's bound.
    pub(crate) fixed_entity: Option<String>,
    /// They matter only while there is no proof.
    pub(crate) gaps: Gaps,
}

impl Entry {
    pub(super) fn new(system: &System, id: RuleId, rule: RuleInfo, is_selected: &dyn Fn(&str) -> bool) -> Self {
        let (within, claims_all_worlds) = if let Some(declared) = declared_rule(system, id) {
            (declared.within.clone(), declared.within.is_empty())
        } else if id == Builtin::RowsComeBack.into() {
            let claims = system.entities.iter().flat_map(|entity| &entity.resettable);
            (claims.flat_map(|claim| claim.within.clone()).collect(), system.is_resettable_without_bound())
        } else {
            // Of the other built-in rules, only this one is about the design. The rest test Selvedge, or ask for coverage.
            (Vec::new(), TimerRule::of(system, id) == Some(TimerRule::TimersAdvance))
        };

        Self {
            id,
            asks: Asks::of(system, id),
            within,
            claims_all_worlds,
            is_selected: is_selected(&rule.name),
            rule,
            searched: BTreeMap::new(),
            attempted: Vec::new(),
            path: None,
            exercised: 0,
        }
    }

    /// Lists its counterexamples and examples. Those from declared bounds come first, because each is the shortest
    /// within its bound.
    pub(crate) fn paths(&self) -> impl Iterator<Item = &FoundPath> {
        self.searched.values().filter_map(|answer| answer.path.as_ref()).chain(&self.path)
    }

    pub(crate) fn has_path(&self) -> bool {
        self.paths().next().is_some()
    }

    /// Returns the number of steps of its shortest path.
    pub(crate) fn path_length(&self) -> Option<usize> {
        self.paths().map(|path| path.steps.len()).min()
    }

    /// Returns true if any method has reached its premise.
    pub(crate) fn is_exercised(&self) -> bool {
        self.exercised > 0 || self.searched.values().any(|answer| answer.exercised > 0)
    }

    /// Returns the gaps of the attempt in progress.
    pub(crate) fn gaps(&self) -> &Gaps {
        &self.attempted.last().expect("an attempt has begun").gaps
    }

    pub(crate) fn gaps_mut(&mut self) -> &mut Gaps {
        &mut self.attempted.last_mut().expect("an attempt has begun").gaps
    }

    /// Adds a proof from the attempt in progress. It is trusted.
    pub(crate) fn prove(&mut self, proof: Proof, fixed_entity: Option<String>) {
        let findings = self.attempted.last_mut().expect("an attempt has begun");
        findings.proof = Some(proof);
        findings.fixed_entity = fixed_entity;
    }
}

impl Asks {
    pub(crate) fn of(system: &System, id: RuleId) -> Self {
        let Some(rule) = declared_rule(system, id) else {
            return match id.rule() {
                RuleRef::Builtin(Builtin::EveryOutcomeReached) => Self::Coverage(Covered::Outcomes),
                RuleRef::Builtin(Builtin::EveryMoveReached) => Self::Coverage(Covered::Moves),
                RuleRef::Builtin(Builtin::EveryStateReached) => Self::Coverage(Covered::States),
                RuleRef::Builtin(Builtin::EveryCellReached) => Self::Coverage(Covered::Cells),
                _ => Self::NoCounterexample { needs_premise: false },
            };
        };

        match (&rule.body, rule.kind) {
            (RuleBody::EveryOutcome, _) => Self::Coverage(Covered::Outcomes),
            (RuleBody::EveryMove, _) => Self::Coverage(Covered::Moves),
            (RuleBody::EveryState, _) => Self::Coverage(Covered::States),
            (_, RuleKind::Reach | RuleKind::Hazard) => Self::Example,
            (_, RuleKind::Always | RuleKind::Never | RuleKind::Eventually) => {
                Self::NoCounterexample { needs_premise: !rule.forbids_outcome() }
            }
        }
    }

    pub(crate) fn is_coverage(self) -> bool {
        matches!(self, Self::Coverage(_))
    }
}

/// Returns the declaration of a rule; `None` for a built-in one.
pub(crate) fn declared_rule(system: &System, id: RuleId) -> Option<&Rule> {
    match id.rule() {
        RuleRef::Builtin(_) => None,
        // The built-in rules about timers are numbered after the declared ones.
        RuleRef::Declared(index) => system.rules.get(index),
    }
}
