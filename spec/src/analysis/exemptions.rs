//! Built-in rules that the declaration switches off for some of its parts: `#[allow(rule, reason = "...")]`.

use crate::ast::{Attributes, Context};
use crate::code::Code;
use crate::ir::{
    ALLOWABLE_RULES, CommandId, Due, EntityId, EventId, ExemptPart, Exemption, OutcomeId, Role, StateId, System,
    entered_state,
};

/// The name of the rule that requires every outcome to answer some command.
const EVERY_OUTCOME: &str = "every_outcome_reached";

/// Collects the exemptions of a declaration without errors.
pub(super) fn exemptions(context: &Context, system: &System) -> Vec<Exemption> {
    let mut found = Vec::new();
    add(&context.attributes, ExemptPart::System, &mut found);
    for (index, event) in context.events.iter().enumerate() {
        add(&event.attributes, ExemptPart::Event(EventId(index)), &mut found);
    }
    for (index, command) in context.commands.iter().enumerate() {
        if command.due.is_some() {
            let part = ExemptPart::Outcome(CommandId(index), Due::NOT_DUE);
            found.push(Exemption { rule: EVERY_OUTCOME, part, reason: "a timer sends no command early".to_owned() });
        }
        for (outcome, decl) in (usize::from(command.due.is_some())..).zip(&command.outcomes) {
            let part = ExemptPart::Outcome(CommandId(index), OutcomeId(outcome));
            add(&command.attributes, part, &mut found);
            add(&decl.attributes, part, &mut found);
            if decl.impossible.is_some() {
                found.push(Exemption { rule: EVERY_OUTCOME, part, reason: "it is declared as impossible".to_owned() });
            }
            if decl.role == Role::Refused {
                found.push(Exemption { rule: EVERY_OUTCOME, part, reason: "no transition applies".to_owned() });
            }
        }
    }

    for (index, entity) in context.entities.iter().enumerate() {
        for (state, decl) in entity.states.iter().enumerate() {
            add_ways_into(system, EntityId(index), StateId(state), &decl.attributes, &mut found);
        }
    }
    found
}

/// Exempts the outcomes that lead into a state, if its attributes say that no row gets there.
fn add_ways_into(system: &System, id: EntityId, state: StateId, attributes: &Attributes, found: &mut Vec<Exemption>) {
    let entity = system.entity(id);
    let names = [EVERY_OUTCOME, Code::UnreachableState.name()];
    let Some(allow) = attributes.allows.iter().find(|allow| names.contains(&allow.code.as_str())) else { return };
    // Every row begins in an initial state. One that the analysis rules out is left out of the coverage anyway.
    if entity.is_initial(state) || entity.facts[state.0].is_none() {
        return;
    }

    for (index, command) in system.commands.iter().enumerate() {
        for outcome in command.outcome_ids() {
            let mut changes = command.outcome(outcome).changes(command.entity);
            if changes.any(|change| change.entity == id && entered_state(entity, change.effect) == Some(state)) {
                allow.used.set(true);
                let part = ExemptPart::Outcome(CommandId(index), outcome);
                found.push(Exemption { rule: EVERY_OUTCOME, part, reason: allow.reason.clone().unwrap_or_default() });
            }
        }
    }
}

fn add(attributes: &Attributes, part: ExemptPart, found: &mut Vec<Exemption>) {
    for allow in &attributes.allows {
        let Some(rule) = ALLOWABLE_RULES.into_iter().find(|rule| *rule == allow.code.text) else { continue };
        if rule == EVERY_OUTCOME && matches!(part, ExemptPart::Event(_)) {
            continue;
        }
        allow.used.set(true);
        found.push(Exemption { rule, part, reason: allow.reason.clone().unwrap_or_default() });
    }
}
