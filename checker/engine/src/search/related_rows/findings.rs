//! The worlds and steps that a search has found for each rule.

use crate::rules::RuleId;
use crate::rules::compiled::CompiledRules;
use crate::search::related_rows::execute::LocalAction;
use crate::search::related_rows::identities::Packed;
use crate::state_graph::WorldId;
use std::collections::BTreeMap;

/// The nearest finding of each kind for each rule.
pub(super) type Findings = BTreeMap<FindingKey, RuleFinding>;

/// A rule and a kind of finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct FindingKey {
    pub(super) rule: RuleId,
    pub(super) kind: FindingKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum FindingKind {
    /// The witness decides the rule.
    Decision,
    /// The rule cannot be evaluated at the witness.
    Error,
}

impl FindingKey {
    /// Returns true unless such a finding is an example that the rule asks for, or the rule does not apply.
    pub(super) fn is_violation(self, rules: &CompiledRules) -> bool {
        rules.is_violation(self.rule, self.kind == FindingKind::Error)
    }
}

/// A witness that decides a rule, or at which the rule cannot be evaluated. Nearer witnesses sort first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RuleFinding {
    /// The world in which the query was answered.
    pub(super) world: WorldId,
    pub(super) witness: WitnessAt,
    pub(super) detail: String,
}

/// The place of a witness, seen from the world of its [`RuleFinding`].
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum WitnessAt {
    /// That world itself.
    World,
    /// A step from that world, or its result. They share a variant so that such witnesses sort by their action first.
    Step { action: LocalAction, part: StepPart },
}

/// The part of a step that is the witness.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum StepPart {
    /// The step itself.
    Itself,
    /// This world, to which the step leads. Any other step into it would serve as well.
    WorldAfter(Packed),
}

impl WitnessAt {
    pub(super) fn action(&self) -> Option<LocalAction> {
        match self {
            Self::World => None,
            Self::Step { action, .. } => Some(*action),
        }
    }
}
