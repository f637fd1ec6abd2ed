//! Tells whether a row that is stuck within a bound is stuck in the real system too.
//!
//! Take `under fair Pay`, and a bound whose only amount is too small. A run that never pays is fair there, but a real client
//! has the right amount. If the run ends in `Cancelled`, where `Pay` changes nothing whatever it gets, it is fair anyway.
//! Likewise, the only way back of a `resettable` row may take an input that the bound lacks.
//!
//! A wrong "no" only leaves the rule undecided. A wrong "yes" would report a violation that is none.

use super::exhaustive::has_every_value;
use crate::ledger::{BoundResult, FoundPath, SearchGap, declared_rule};
use crate::rules::Builtin;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{
    Bound, Command, CommandId, EntityId, Expr, Fairness, Outcome, OutcomeId, RuleBody, RunBody, StateId, System,
    ValueExpr,
};
use std::collections::BTreeSet;

/// Withdraws each counterexample of a search that further inputs or keys may mend, if its rule is claimed for them too.
pub(crate) fn withdraw_stuck_runs(result: &mut BoundResult, claims_all_worlds: impl Fn(&str) -> bool) {
    for (name, answer) in &mut result.answers {
        if answer.path.as_ref().is_some_and(|path| may_be_due_to_bound(path, result.search.bound))
            && claims_all_worlds(name)
        {
            answer.path = None;
            answer.gap = Some(SearchGap::MayLackInput);
        }
    }
}

fn may_be_due_to_bound(path: &FoundPath, bound: usize) -> bool {
    // The lowered form of the bound may also have the hidden rows of messages.
    let system = path.declaration.lowered.as_declared();
    let run = StuckRun { system, bound: &system.bounds[bound], path };
    if path.rule == Builtin::RowsComeBack.into() {
        return !run.has_no_way_back();
    }

    let name = declared_rule(&path.declaration.lowered, path.rule).map(|rule| &rule.name.text);
    let declared = system.rules.iter().find(|declared| Some(&declared.name.text) == name);
    matches!(declared.map(|it| &it.body), Some(RuleBody::Run(body)) if !run.stays_fair(body))
}

/// A path within a bound, after which a row makes no progress there.
struct StuckRun<'a> {
    system: &'a System,
    bound: &'a Bound,
    path: &'a FoundPath,
}

impl StuckRun<'_> {
    /// Returns true if the run stays fair when clients can send every input.
    ///
    /// The run repeats a *cycle* forever, and is fair within the bound. It becomes unfair only if an input that the
    /// bound lacks enables a fair command in that cycle. So for each fair command one of two things has to hold: no
    /// input lets it act in the states of the cycle, or the bound lacks neither a value nor a key that could.
    fn stays_fair(&self, body: &RunBody) -> bool {
        let cycle_start = self.path.cycle_start.unwrap_or(0);
        body.fair.iter().flat_map(Fairness::commands).all(|(id, fair_outcome)| {
            let command = self.system.command(id);
            let places = self.states_from(command.entity, cycle_start).into_iter().map(Some).chain([None]);
            places.filter(|place| can_act(command, *place, fair_outcome)).all(|place| self.has_every_step(id, place))
        })
    }

    /// Returns true if the bound has every step that the resettable rows can take after the path.
    fn has_no_way_back(&self) -> bool {
        let system = self.system;
        let resettable = (0..).map(EntityId).zip(&system.entities).filter(|(_, entity)| entity.is_resettable());
        resettable.into_iter().all(|(id, entity)| {
            let mut states = self.states_from(id, self.path.steps.len());
            // A row that has come to an initial state is not the stuck one.
            states.retain(|state| !entity.is_initial(*state));
            for _ in entity.state_ids() {
                let moves = entity.moves.iter().filter(|it| it.from.iter().any(|from| states.contains(from)));
                states.extend(moves.map(|it| it.to).filter(|to| !entity.is_initial(*to)).collect::<Vec<_>>());
            }

            let mut related = system.commands.iter().flat_map(|it| &it.outcomes).flat_map(|it| &it.also);
            !related.any(|also| also.entity() == id)
                && system.commands_on(id).all(|(command_id, command)| {
                    let is_isolated = command.from.is_none() && !command.outcomes.iter().any(Outcome::relates_rows);
                    let mut places = states.iter().copied().map(Some).filter(|place| can_act(command, *place, None));
                    places.all(|place| is_isolated && self.has_every_step(command_id, place))
                })
        })
    }

    /// Returns true if the bound has all that a command can do to a row in this state, or to a key without a row.
    fn has_every_step(&self, id: CommandId, place: Option<StateId>) -> bool {
        let command = self.system.command(id);
        let sent_keys = self.bound.inputs[id.0][command.key_input].len();
        let has_keys = match place {
            // A key that the bound lacks has no row.
            Some(_) => sent_keys >= self.bound.keys[command.entity.0].len() && self.has_all_keys(command.entity),
            None => self.has_every_value(id, command.key_input),
        };

        let mut outcomes = command.answers.at(place).iter().map(|id| command.outcome(*id));
        let mut others = (0..command.inputs.len()).filter(|index| *index != command.key_input);
        // A command with `reads` is sent only with the values that a row has.
        let needs_values = !command.reads.is_empty() || outcomes.any(depends_on_input);
        has_keys && (!needs_values || others.all(|index| self.has_every_value(id, index)))
    }

    fn has_every_value(&self, id: CommandId, input: usize) -> bool {
        has_every_value(self.system, &self.system.command(id).inputs[input], &self.bound.inputs[id.0][input])
    }

    /// Returns true if each row of an entity on the path has a key of the bound.
    fn has_all_keys(&self, id: EntityId) -> bool {
        let known: BTreeSet<_> = self.bound.keys[id.0].iter().map(Value::from).collect();
        self.path.worlds_from(0).flat_map(|world| world.rows(id)).all(|row| known.contains(&row.key))
    }

    /// Lists the states that rows of an entity may have once the path has taken this many steps.
    fn states_from(&self, id: EntityId, steps: usize) -> BTreeSet<StateId> {
        let on_path = self.path.worlds_from(steps).flat_map(|world| world.rows(id)).map(|row| row.state);
        // A search of independent groups leaves the first rows of the other groups out of its worlds.
        let first_rows = self.bound.start.iter().flat_map(|start| &start.rows).filter(|row| row.entity == id);
        on_path.chain(first_rows.flat_map(|row| row.states.iter().copied())).collect()
    }
}

fn depends_on_input(outcome: &Outcome) -> bool {
    let is_accepted_with_input = !outcome.is_rejection() && outcome.sources().any(ValueExpr::reads_input);
    outcome.guard.as_ref().is_some_and(Expr::reads_input) || is_accepted_with_input || !outcome.also.is_empty()
}

/// Returns true if an outcome that counts as fair, and has an effect, can answer in a state or without a row.
fn can_act(command: &Command, state: Option<StateId>, fair_outcome: Option<OutcomeId>) -> bool {
    let answers = command.answers.at(state).iter().filter(|it| fair_outcome.is_none_or(|fair| fair == **it));
    answers.map(|id| command.outcome(*id)).any(|outcome| outcome.changes_rows() || outcome.emissions().next().is_some())
}
