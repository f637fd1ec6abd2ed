//! Finds the rules that a migration cannot affect, by their [cones](super::influence).
//!
//! If both versions have the rule, the step changes no column of the cone, and the old and the new commands do the same
//! to these columns, then the runs across the migration show in the cone exactly what the old version's runs show.
//! That is so from any stored rows, so it needs no test of them.
//!
//! Commands do the same if they have the same text within the cone, or if `diff` proves it. A client's command that only
//! rejects more takes runs away, so it keeps each rule about worlds.

use super::influence::Cone;
use super::renumber::Renumber;
use super::union::Union;
use crate::diff::{CommandLikeness, covers_bound};
use selvedge_spec::ir::{EntityId, Field, Rule, RuleBody, StateId};
use selvedge_spec::print::Printer;

/// The differences within a cone that do not count.
#[derive(Clone, Copy)]
pub(super) enum Tolerated<'l> {
    Nothing,
    /// The instants at which timers are due, if nothing else in the cone reads the clock or has a `delay`. The old version
    /// can then take the same steps in the same order: it only waits before each timer until that is due.
    Deadlines,
    /// Commands of which enough is proved. There is an entry for each new command.
    LikeCommands(&'l [CommandLikeness]),
}

/// Returns true if a migration changes nothing on which a rule of the new version depends.
pub(super) fn is_unaffected(union: &Union<'_>, rule: &Rule, tolerated: Tolerated<'_>) -> bool {
    let printer = Printer::new(&union.system);
    let meaning = |body: &RuleBody| {
        (printer.rule(body), if let RuleBody::Run(run) = body { printer.fairness(run) } else { String::new() })
    };
    // The old rule speaks only for what its own bounds allow.
    let is_covered = |old: &Rule| {
        let covers = |before: usize, after: usize| {
            covers_bound((union.old, &union.old.bounds[before]), (union.new, &union.new.bounds[after]))
        };
        old.within.is_empty()
            || !rule.within.is_empty()
                && rule.within.iter().all(|after| old.within.iter().any(|it| covers(*it, *after)))
    };
    let is_same = |old: &Rule| {
        (old.kind, meaning(&Renumber::new(union).rule(&old.body))) == (rule.kind, meaning(&rule.body))
            && is_covered(old)
    };

    let mut cone = Cone::new(union);
    cone.add_rule(rule);
    match tolerated {
        Tolerated::Nothing => {}
        // Rules over steps and runs notice a timer that is not due.
        Tolerated::Deadlines => cone.ignores_deadlines = matches!(rule.body, RuleBody::World(_)),
        Tolerated::LikeCommands(likenesses) => add_stand_ins(&mut cone, union, likenesses, rule),
    }

    // The old command reads the same inputs for the rule, and they need the same values.
    if let RuleBody::Step(step) = &rule.body
        && let Some(new) = step.command.map(|id| union.new.command(id))
        && let Some(index) = union.old.commands.iter().position(|old| old.name.text == new.name.text)
    {
        let is_read =
            |input: &Field| cone.inputs.iter().any(|(_, index)| new.inputs[*index].name.text == input.name.text);
        let inputs = union.old.commands[index].inputs.iter().enumerate().filter(|(_, input)| is_read(input));
        let inputs: Vec<_> = inputs.map(|(input, _)| (union.new.commands.len() + index, input)).collect();
        cone.inputs.extend(inputs);
    }
    union.old.rules.iter().any(is_same) && cone.close() && !(cone.ignores_deadlines && cone.is_timed)
}

/// Lets old commands stand in for the new ones of which enough is proved, and which get the same inputs.
fn add_stand_ins<'a>(cone: &mut Cone<'a>, union: &Union<'a>, likenesses: &[CommandLikeness], rule: &Rule) {
    for (index, (new, likeness)) in union.new.commands.iter().zip(likenesses).enumerate() {
        let Some(old) = union.old.commands.iter().position(|old| old.name.text == new.name.text) else { continue };

        // A rejected timer or message waits, and rules over steps and runs see rejections.
        let may_reject = new.due.is_none() && new.from.is_none() && matches!(rule.body, RuleBody::World(_));
        let least = if may_reject { CommandLikeness::Stricter } else { CommandLikeness::Equal };
        if *likeness >= least && union.sending(index) == union.sending(union.new.commands.len() + old) {
            cone.stand_ins.insert(new.name.as_str());
        }
    }
}

/// Returns true if a migration changes nothing that decides whether rows can return to their initial state.
pub(super) fn keeps_resettable(union: &Union<'_>) -> bool {
    let mut cone = Cone::new(union);
    let mut entities = union.new.entities.iter().enumerate().filter(|(_, entity)| entity.is_resettable);
    let was_resettable = entities.all(|(index, new)| {
        cone.add_states(EntityId(index));
        union.conversions.iter().filter(|it| it.new.0 == index).all(|conversion| {
            let old = union.old.entity(conversion.old);
            let keeps_role = |before: StateId, after: StateId| {
                old.state(before).is_final == new.state(after).is_final
                    && old.is_initial(before) == new.is_initial(after)
            };
            let mut states = old.state_ids().zip(&conversion.states);
            old.is_resettable && states.all(|(before, after)| after.is_some_and(|after| keeps_role(before, after)))
        })
    });
    was_resettable && cone.close()
}
