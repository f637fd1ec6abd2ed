//! The steps of one command from one world of the search.
//!
//! They form a small state graph of their own, which has that world, the [`ORIGIN`], and its successors.

use super::LocalAction;
use crate::rules::{Builtin, RuleId};
use crate::search::related_rows::findings::{FindingKey, FindingKind, RuleFinding, StepPart, WitnessAt};
use crate::search::related_rows::identities::Packed;
use crate::search::related_rows::tally::QueryTally;
use crate::search::related_rows::unfit::Unfit;
use crate::state_graph::{Action, StateGraph, SystemState, Witness, WorldId};
use crate::step::Lockstep;
use crate::step::Successor;
use selvedge_spec::interpret::World;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The number of a world in the graph of one execution. A plain [`WorldId`] in this file is a number of the search.
type LocalWorldId = WorldId;

/// The world in which an execution starts.
pub(super) const ORIGIN: LocalWorldId = 0;

/// All worlds of an execution but the origin.
pub(super) type LocalSuccessors = BTreeMap<LocalWorldId, LocalSuccessor>;

pub(super) struct LocalSuccessor {
    /// The first step that leads to it.
    pub(super) action: LocalAction,
    pub(super) packed: Packed,
}

/// A command that was executed in each way in which it can be delivered.
pub(super) struct Execution {
    pub(super) graph: StateGraph,
    origin: SystemState,
    steps: Vec<(Action, Successor)>,
}

impl Execution {
    /// Executes the bound's command with this index. The graph of `lockstep` is empty before and after that.
    pub(super) fn run(lockstep: &Lockstep, origin: SystemState, command: usize) -> Self {
        lockstep.start_at(&origin);
        let actions = lockstep.actions(&origin, &[command]).into_iter();
        // A step has no successor if, for example, the code under check fails in it. The graph records that fault.
        let steps = actions.filter_map(|action| Some((action, lockstep.step_from(ORIGIN, &origin, action)?))).collect();
        let (graph, _) = lockstep.finish();
        Self { graph, origin, steps }
    }

    /// Returns the rows of a world. Fails if the code under check does not show them.
    pub(super) fn rows_in(&self, world: LocalWorldId) -> Result<Arc<World>, Unfit> {
        self.graph.rows(world).ok_or(Unfit::System)
    }

    /// Iterates over the steps that lead to another world than the origin.
    pub(super) fn changing_steps(&self) -> impl Iterator<Item = (LocalAction, &Successor)> {
        let changing = self.steps.iter().filter(|(_, after)| after.number != ORIGIN);
        changing.map(|(action, after)| (self.local(*action), after))
    }

    /// Returns the number of steps, and the rules that they exercise. The search caches this for all worlds that agree
    /// with the origin on the rows that the command reads.
    pub(super) fn tally(&self) -> QueryTally {
        let mut exercised = self.graph.exercised_in(ORIGIN).clone();
        // The other rows of a world decide whether it exercises these rules, so `AnswerCache::look_up` adds them for
        // each world.
        exercised.remove(Builtin::FactsHold);
        exercised.remove(Builtin::OthersUntouched);
        QueryTally { steps: self.graph.steps, exercised }
    }

    /// Passes each witness to `found`, as a finding in the world of the search that is the origin.
    pub(super) fn for_each_finding(
        &self,
        origin: WorldId,
        successors: &LocalSuccessors,
        mut found: impl FnMut(FindingKey, RuleFinding),
    ) {
        for rule in (0..self.graph.rules()).map(RuleId) {
            let record = self.graph.record(rule);
            let decision = (FindingKind::Decision, record.decided);
            let failed_evaluation = (FindingKind::Error, record.unevaluable);
            for (kind, witness) in [decision, failed_evaluation] {
                let Some(witness) = witness else { continue };
                let witness = self.seen_from_origin(witness, successors);
                found(FindingKey { rule, kind }, RuleFinding { world: origin, witness, detail: record.detail.clone() });
            }
        }
    }

    fn seen_from_origin(&self, witness: Witness, successors: &LocalSuccessors) -> WitnessAt {
        match (witness.action, successors.get(&witness.world)) {
            // Steps are taken only from the origin.
            (Some(action), _) => WitnessAt::Step { action: self.local(action), part: StepPart::Itself },
            (None, Some(LocalSuccessor { action, packed })) => {
                WitnessAt::Step { action: *action, part: StepPart::WorldAfter(packed.clone()) }
            }
            // The only world that is no successor is the origin.
            (None, None) => WitnessAt::World,
        }
    }

    fn local(&self, action: Action) -> LocalAction {
        LocalAction::new(action, &self.origin.in_flight)
    }
}
