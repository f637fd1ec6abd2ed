//! Tells whether a row that is stuck within a bound is stuck in the real system too.
//!
//! Take `under fair Pay`, and a bound whose only amount is too small. A run that never pays is fair there, but a real client
//! has the right amount. If the run ends in `Cancelled`, where `Pay` changes nothing whatever it gets, it is fair anyway.
//! Likewise, the only way back of a `resettable` row may take an input that the bound lacks.
//!
//! A wrong "no" only leaves the rule undecided. A wrong "yes" would report a violation that is none.

use super::exhaustive::has_every_value;
use crate::report::{ChangedRow, RuleReport, StepReport};
use crate::rules::{Builtin, Kind};
use crate::verdict::Verdict;
use selvedge_spec::interpret::{Value, wire};
use selvedge_spec::ir::{
    Bound, Command, CommandId, EntityId, Expr, Fairness, LoweredSystem, Outcome, OutcomeId, RuleBody, RunBody, StateId,
    System, ValueExpr,
};
use std::collections::{BTreeMap, BTreeSet};

/// Returns true if a rule is violated within a bound, and further inputs or keys may mend that.
pub(crate) fn may_be_due_to_bound(system: &LoweredSystem, bound: &Bound, rule: &RuleReport) -> bool {
    let (Verdict::Violated, Some(path)) = (rule.verdict, &rule.path) else { return false };
    let system = system.as_declared();
    // The given bound may also have the hidden rows of messages.
    let bound = system.bounds.iter().find(|declared| declared.name.text == bound.name.text).unwrap_or(bound);
    let run = StuckRun { system, bound, path };
    if rule.kind == Kind::Builtin {
        return rule.name == Builtin::RowsComeBack.name() && !run.has_no_way_back();
    }

    let declared = system.rules.iter().find(|declared| declared.name.text == rule.name);
    matches!(declared.map(|it| &it.body), Some(RuleBody::Run(body)) if !run.stays_fair(body, rule.loop_from.unwrap_or(0)))
}

/// A path within a bound, after which a row makes no progress there.
struct StuckRun<'a> {
    system: &'a System,
    bound: &'a Bound,
    path: &'a [StepReport],
}

impl<'a> StuckRun<'a> {
    /// Returns true if the run stays fair when clients can send every input.
    ///
    /// The run repeats a *cycle* forever, and is fair within the bound. It becomes unfair only if an input that the
    /// bound lacks enables a fair command in that cycle. So for each fair command one of two things has to hold: no
    /// input lets it act in the states of the cycle, or the bound lacks neither a value nor a key that could.
    fn stays_fair(&self, body: &RunBody, loop_from: usize) -> bool {
        let states = self.states_from(loop_from);
        body.fair.iter().flat_map(Fairness::commands).all(|(id, fair_outcome)| {
            let command = self.system.command(id);
            let is_there = |state: &StateId| states.contains(&NamedState::of(self.system, command.entity, *state));
            let places = self.system.entity(command.entity).state_ids().filter(is_there).map(Some).chain([None]);
            places.filter(|place| can_act(command, *place, fair_outcome)).all(|place| self.has_every_step(id, place))
        })
    }

    /// Returns true if the bound has every step that the resettable rows can take after the path.
    fn has_no_way_back(&self) -> bool {
        let system = self.system;
        let last_states = self.states_from(self.path.len());
        let resettable = (0..).map(EntityId).zip(&system.entities).filter(|(_, entity)| entity.is_resettable());
        resettable.into_iter().all(|(id, entity)| {
            let is_last = |state: &StateId| last_states.contains(&NamedState::of(system, id, *state));
            let mut states: BTreeSet<_> = entity.state_ids().filter(is_last).collect();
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
        has_keys && (!outcomes.any(depends_on_input) || others.all(|index| self.has_every_value(id, index)))
    }

    fn has_every_value(&self, id: CommandId, input: usize) -> bool {
        has_every_value(self.system, &self.system.command(id).inputs[input], &self.bound.inputs[id.0][input])
    }

    /// Returns true if each row of an entity on the path has a key of the bound. A command addresses only such keys, so
    /// it is enough to look at the rows that an `also` changes.
    fn has_all_keys(&self, id: EntityId) -> bool {
        let entity = self.system.entity(id);
        let text = |key| wire::encode_value(self.system, &entity.key.ty, &Value::from(key)).to_string();
        let is_known = |row: &ChangedRow| self.bound.keys[id.0].iter().any(|key| text(key) == row.row);
        let changed = self.path.iter().flat_map(|step| &step.others);
        changed.filter(|row| row.entity == entity.name.text).all(is_known)
    }

    /// Lists the states that rows may have once the path has taken this many steps.
    fn states_from(&self, first_step: usize) -> BTreeSet<NamedState<'a>> {
        let mut last_before = BTreeMap::new();
        let mut states = BTreeSet::new();
        for (index, step) in self.path.iter().enumerate() {
            let others = step.others.iter().map(|other| (&other.entity, &other.row, &other.to));
            for (entity, key, state) in others.chain([(&step.entity, &step.row, &step.to)]) {
                let entered = NamedState { entity, state };
                if index < first_step {
                    last_before.insert((entity, key), entered);
                } else {
                    states.insert(entered);
                }
            }
        }
        states.extend(last_before.into_values());

        // The path need not name a first row.
        for row in self.bound.start.iter().flat_map(|start| &start.rows) {
            states.extend(row.states.iter().map(|state| NamedState::of(self.system, row.entity, *state)));
        }
        states
    }
}

/// A state by the names that a report has for it, such as `Order` and `Paid`.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct NamedState<'p> {
    entity: &'p str,
    state: &'p str,
}

impl<'p> NamedState<'p> {
    fn of(system: &'p System, entity: EntityId, state: StateId) -> Self {
        let entity = system.entity(entity);
        Self { entity: entity.name.as_str(), state: entity.state(state).name.as_str() }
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
