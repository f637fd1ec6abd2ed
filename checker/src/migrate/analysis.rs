//! The static analysis in a system with the commands of both versions.

use selvedge_spec::ir::{Answers, ExemptPart, Exemption, Fact, Facts, Known, Presence, System};

/// Replaces the results of the static analysis, which hold for one version only, by ones that claim nothing.
pub(super) fn forget_analysis(system: &mut System) {
    system.exemptions.push(Exemption { rule: "events_rebuild_rows", part: ExemptPart::System, reason: String::new() });
    for entity in &mut system.entities {
        let presence = |optional| if optional { Presence::Either } else { Presence::Present };
        let fields = entity.fields.iter().map(|field| Fact { presence: presence(field.optional), value: Known::Any });
        entity.facts = vec![Some(Facts { fields: fields.collect() }); entity.states.len()];
    }
    for command in &mut system.commands {
        let all: Vec<_> = command.outcome_ids().collect();
        command.answers =
            Answers { states: vec![all.clone(); system.entities[command.entity.0].states.len()], absent: all };
    }
}
