//! Tells whether a run that is fair within a derived bound is fair in the real system too.
//!
//! Take `under fair Pay`, and a bound whose only amount is too small. A run that never pays is fair there, but a real client
//! has the right amount. If the run ends in `Cancelled`, where `Pay` changes nothing whatever it gets, it is fair anyway.
//!
//! A wrong "no" only leaves the rule undecided. A wrong "yes" would report a violation that is none.

use super::DerivedBound;
use super::domains::has_few_values;
use crate::report::{ChangedRow, RuleReport, StepReport};
use selvedge_spec::interpret::{Value, wire};
use selvedge_spec::ir::{Command, EntityId, Fairness, OutcomeId, RuleBody, StateId, System};
use std::collections::{BTreeMap, BTreeSet};

impl DerivedBound {
    /// Returns true if a run that breaks a liveness rule stays fair when clients can send every input.
    ///
    /// The run repeats a *cycle* forever, and is fair within the bound. It becomes unfair only if an input that the
    /// bound lacks enables a fair command in that cycle. So for each fair command one of two things has to hold: no
    /// input lets it act in the states of the cycle, or the bound lacks neither a value nor a key that could.
    pub(crate) fn is_fair_beyond(&self, rule: &RuleReport) -> bool {
        let system = self.declaration.system.as_declared();
        let declared = system.rules.iter().find(|declared| declared.name.text == rule.name);
        let Some(RuleBody::Run(body)) = declared.map(|declared| &declared.body) else { return false };
        let path = rule.path.as_deref().unwrap_or_default();
        let cycle_states = states_in_cycle(path, rule.loop_from.unwrap_or(0));

        body.fair.iter().flat_map(Fairness::commands).all(|(id, fair_outcome)| {
            let command = system.command(id);
            let has_all_values = |index: usize| has_few_values(system, &command.inputs[index]);
            let mut inputs = 0..command.inputs.len();

            let has_all_inputs = match where_it_acts(system, command, fair_outcome, &cycle_states) {
                Acts::Nowhere => return true,
                // A key that the bound lacks has no row, so the command cannot act on it.
                Acts::OnlyOnRows => inputs.all(|index| index == command.key_input || has_all_values(index)),
                Acts::WithoutRow => inputs.all(has_all_values),
            };
            has_all_inputs && self.has_all_keys(system, command.entity, path)
        })
    }

    /// Returns true if each row of an entity on a path has a key of the bound. A command addresses only such keys, so
    /// it is enough to look at the rows that an `also` changes.
    fn has_all_keys(&self, system: &System, id: EntityId, path: &[StepReport]) -> bool {
        let entity = system.entity(id);
        let text = |key| wire::encode_value(system, &entity.key.ty, &Value::from(key)).to_string();
        let is_known = |row: &ChangedRow| self.bound().keys[id.0].iter().any(|key| text(key) == row.row);
        let changed = path.iter().flat_map(|step| &step.others);
        changed.filter(|row| row.entity == entity.name.text).all(is_known)
    }
}

/// The keys for which some input may enable a fair command during a cycle.
enum Acts {
    Nowhere,
    OnlyOnRows,
    /// Keys without a row, and perhaps others.
    WithoutRow,
}

/// A state by the names that a report has for it, such as `Order` and `Paid`.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct NamedState<'p> {
    entity: &'p str,
    state: &'p str,
}

/// Finds where a command can act while rows have some states. Without a `fair_outcome`, all its outcomes are fair.
fn where_it_acts(
    system: &System,
    command: &Command,
    fair_outcome: Option<OutcomeId>,
    states: &BTreeSet<NamedState<'_>>,
) -> Acts {
    if can_act(command, None, fair_outcome) {
        return Acts::WithoutRow;
    }

    let entity = system.entity(command.entity);
    for state in entity.state_ids() {
        let named = NamedState { entity: entity.name.as_str(), state: entity.state(state).name.as_str() };
        if states.contains(&named) && can_act(command, Some(state), fair_outcome) {
            return Acts::OnlyOnRows;
        }
    }
    Acts::Nowhere
}

/// Returns true if an outcome that counts as fair, and has an effect, can answer in a state or without a row.
fn can_act(command: &Command, state: Option<StateId>, fair_outcome: Option<OutcomeId>) -> bool {
    let answers = command.answers.at(state).iter().filter(|it| fair_outcome.is_none_or(|fair| fair == **it));
    answers.map(|id| command.outcome(*id)).any(|outcome| outcome.changes_rows() || outcome.emissions().next().is_some())
}

/// Lists the states that rows have once a path has come to its cycle, which begins at the step `loop_from`. A derived
/// bound has no first rows, so the path names every row.
fn states_in_cycle(path: &[StepReport], loop_from: usize) -> BTreeSet<NamedState<'_>> {
    let mut last_before_cycle = BTreeMap::new();
    let mut entered_in_cycle = BTreeSet::new();
    for (index, step) in path.iter().enumerate() {
        let others = step.others.iter().map(|other| (&other.entity, &other.row, &other.to));
        for (entity, key, state) in others.chain([(&step.entity, &step.row, &step.to)]) {
            let entered = NamedState { entity, state };
            if index < loop_from {
                last_before_cycle.insert((entity, key), entered);
            } else {
                entered_in_cycle.insert(entered);
            }
        }
    }
    entered_in_cycle.into_iter().chain(last_before_cycle.into_values()).collect()
}
