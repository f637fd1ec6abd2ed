//! What the search of a bound shows: its size, its coverage, and an answer for each rule.
//!
//! A real path decides a rule even after a partial search. The absence of a path counts only after a finished one.

use super::messages::{forget_paths_with_lost_messages, inexact_reason, overflow_reasons};
use super::{Asks, FoundPath, Origin, declared_rule};
use crate::declaration::Declaration;
use crate::entity_reads::related_groups;
use crate::explored::{Explored, Method, ZoneSummary};
use crate::limits::Stop;
use crate::rules::{Builtin, RuleId, RuleResult, rules_of};
use selvedge_report::report::{Reached, SubjectKind};
use selvedge_spec::interpret::Input;
use selvedge_spec::ir::{Command, CommandId, EntityId, Inbox, LoweredSystem};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

/// The subject of a search.
#[derive(Clone, Copy)]
pub(crate) struct SearchInput<'a> {
    pub(crate) declaration: &'a Declaration,
    pub(crate) bound: usize,
    pub(crate) commands: &'a Arc<[(CommandId, Input)]>,
    pub(crate) subject: SubjectKind,
    /// True if symmetry reduction was asked for.
    pub(crate) asks_for_symmetry: bool,
}

pub(crate) struct BoundResult {
    pub(crate) search: BoundSearch,
    /// The name of each rule that applies within the bound, with its answer.
    pub(crate) answers: Vec<(String, SearchAnswer)>,
}

/// A search, apart from its answers. [`Explored`] explains the fields that come from there.
pub(crate) struct BoundSearch {
    pub(crate) bound: usize,
    pub(crate) subject: SubjectKind,
    pub(crate) asks_for_symmetry: bool,
    pub(crate) command_count: usize,
    pub(crate) took: Duration,
    pub(crate) worlds: u64,
    pub(crate) steps: u128,
    pub(crate) depth: u32,
    pub(crate) reached: Reached,
    pub(crate) event_faults: BTreeSet<String>,
    pub(crate) method: Method,
    pub(crate) contents: Vec<(EntityId, usize)>,
    pub(crate) symmetry_obstacles: Vec<String>,
    pub(crate) stop: Option<Stop>,
    /// Describes the messages that have not fitted into the bound, or that the search has not followed exactly.
    pub(crate) message_doubts: Vec<String>,
}

/// What a search shows about one rule.
pub(crate) struct SearchAnswer {
    pub(crate) path: Option<FoundPath>,
    /// The number of worlds that have exercised the rule.
    pub(crate) exercised: u64,
    /// The reason why the absence of a path, or of some coverage, shows nothing; `None` if the search is finished.
    pub(crate) gap: Option<SearchGap>,
}

pub(crate) enum SearchGap {
    /// Some steps were not explored.
    Unfinished,
    /// Zones or messages were too coarse, for this reason.
    Imprecise(String),
    /// Zones allow a run that decides the rule, but have no real instants for it, for this reason.
    UnconfirmedRun(String),
    /// A row is stuck, but an input or a key that the bound lacks may free it.
    MayLackInput,
    /// A row cannot return to an initial state, as described, but the bound leaves out steps that may lead it there.
    MayLackWayBack(String),
}

impl SearchAnswer {
    pub(crate) fn has_counterexample(&self) -> bool {
        self.path.as_ref().is_some_and(|path| path.is_counterexample)
    }

    /// Returns true if the search has visited all worlds, and none of them decides the rule.
    pub(crate) fn is_clear(&self) -> bool {
        self.path.is_none() && self.gap.is_none()
    }
}

impl BoundSearch {
    /// Returns true if it has visited every world, and left nothing in doubt.
    pub(crate) fn is_finished(&self) -> bool {
        self.stop.is_none() && self.message_doubts.is_empty() && self.subject != SubjectKind::Undecodable
    }

    /// Returns the first command for which a message has found no free slot.
    pub(crate) fn command_with_full_inbox(&self, system: &LoweredSystem) -> Option<CommandId> {
        let is_full = |inbox: &Inbox| {
            [Inbox::FULL, Inbox::MERGED].iter().any(|state| self.reached.states.contains(&(inbox.keys.0, *state)))
        };
        system.commands.iter().position(|command| command.inbox.as_ref().is_some_and(is_full)).map(CommandId)
    }
}

impl BoundResult {
    /// Keeps of an exploration what real runs confirm.
    pub(crate) fn new(input: SearchInput<'_>, mut explored: Explored, took: Duration) -> Self {
        let system = &input.declaration.lowered;
        let mut message_doubts = overflow_reasons(system, &system.bounds[input.bound], &explored);
        let lacks_steps = !message_doubts.is_empty() || input.subject == SubjectKind::Undecodable;
        if !message_doubts.is_empty() {
            forget_paths_with_lost_messages(system, &mut explored);
        }

        let mut answers = Vec::new();
        let results = std::mem::take(&mut explored.rule_results);
        for ((id, rule), result) in (0..).map(RuleId).zip(rules_of(system)).zip(results) {
            let inexact = inexact_reason(input, &explored, id, &result);
            message_doubts.extend(inexact.clone().filter(|reason| !message_doubts.contains(reason)));

            if declared_rule(system, id).is_none_or(|declared| declared.is_decided_within(input.bound)) {
                let doubt = doubt_of_zones(system, &explored, id).or(inexact.map(SearchGap::Imprecise));
                let is_unfinished = lacks_steps || has_left_out_steps(&explored, id);
                answers.push((rule.name, answer(input, id, result, doubt, is_unfinished)));
            }
        }

        let search = BoundSearch {
            bound: input.bound,
            subject: input.subject,
            asks_for_symmetry: input.asks_for_symmetry,
            command_count: input.commands.len(),
            took,
            worlds: explored.worlds,
            steps: explored.steps,
            depth: explored.depth,
            reached: Reached { cells: explored.cells, moves: explored.moves, states: explored.states },
            event_faults: explored.event_faults,
            method: explored.method,
            contents: explored.contents,
            symmetry_obstacles: explored.symmetry_obstacles,
            stop: explored.stop,
            message_doubts,
        };
        Self { search, answers }
    }

    pub(crate) fn answer(&self, rule: &str) -> Option<&SearchAnswer> {
        self.answers.iter().find(|(name, _)| name == rule).map(|(_, answer)| answer)
    }
}

fn answer(
    input: SearchInput<'_>,
    id: RuleId,
    result: RuleResult,
    doubt: Option<SearchGap>,
    is_unfinished: bool,
) -> SearchAnswer {
    let exercised = result.exercised;
    if doubt.is_some() {
        return SearchAnswer { path: None, exercised, gap: doubt };
    }

    let path = FoundPath::new(input.declaration, id, input.commands, result, Origin::Bound(input.bound));
    match path {
        Some(path)
            if id == Builtin::RowsComeBack.into() && may_lack_way_back(&input.declaration.lowered, input.bound) =>
        {
            SearchAnswer { path: None, exercised, gap: Some(SearchGap::MayLackWayBack(path.observed)) }
        }
        path => SearchAnswer { path, exercised, gap: is_unfinished.then_some(SearchGap::Unfinished) },
    }
}

fn doubt_of_zones(system: &LoweredSystem, explored: &Explored, rule: RuleId) -> Option<SearchGap> {
    let zones = explored.method.zones()?;
    if Asks::of(system, rule).is_coverage() {
        return zones.open_coverage.clone().map(SearchGap::Imprecise);
    }

    let reason = zones.open.get(&rule)?.clone();
    Some(if zones.suspected.contains(&rule) { SearchGap::UnconfirmedRun(reason) } else { SearchGap::Imprecise(reason) })
}

/// Returns true if some steps were not explored for a rule. Doubt about another rule does not affect it.
fn has_left_out_steps(explored: &Explored, rule: RuleId) -> bool {
    let zones: Option<&ZoneSummary> = explored.method.zones();
    let has_stopped_early = match explored.stop {
        None => false,
        Some(Stop::Undecided) => zones.is_none_or(|zones| zones.declined.is_some()),
        Some(_) => true,
    };
    // The search without clocks was finished for a settled rule, so it does not matter where zones have stopped.
    has_stopped_early && !zones.is_some_and(|zones| zones.settled.contains(&rule))
}

/// Returns true if a bound leaves out steps that may lead a row of a resettable entity to an initial state.
///
/// A bound removes steps by `until` and by `without`; too few keys or values are no excuse. An `until` can cut off any
/// way back. A command after `without` matters only if it changes a row or emits an event, and addresses a resettable
/// entity or one that is related to it. A bound that `resettable within` names has no excuse.
fn may_lack_way_back(system: &LoweredSystem, bound: usize) -> bool {
    let system = system.as_declared();
    if system.entities.iter().flat_map(|entity| &entity.resettable).any(|claim| claim.within.contains(&bound)) {
        return false;
    }

    let mut resettable_groups = related_groups(system);
    resettable_groups.retain(|group| group.iter().any(|entity| system.entity(*entity).is_resettable()));

    let may_lead_back = |command: &Command| {
        let has_effect =
            command.outcomes.iter().any(|outcome| outcome.changes_rows() || outcome.emissions().next().is_some());
        has_effect && resettable_groups.iter().any(|group| group.contains(&command.entity))
    };
    let commands = (0..system.commands.len()).map(CommandId);
    let mut left_out = commands.filter(|id| system.bounds[bound].leaves_out(system, *id));

    system.end_of_runs(bound).is_some() || left_out.any(|id| may_lead_back(system.command(id)))
}
