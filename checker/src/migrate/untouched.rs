//! Finds the rules that a migration cannot affect, by their [cones](super::influence).
//!
//! The *cone* of a rule is the columns that it reads, with all that commands read to write them. The *step* converts
//! the stored rows. For example, a new field `nickname` with a command that sets it cannot affect `balance >= 0`.
//!
//! Suppose that both versions have the rule, the step changes no column of the cone, and the old and the new commands
//! do the same to these columns. Then the runs across the migration show in the cone exactly what the old version's
//! runs show. That is so from any stored rows, so it needs no test of them.
//!
//! Commands do the same if they have the same text within the cone, or if `diff` proves it. A client's command that only
//! rejects more takes runs away, so it keeps each rule about worlds.
//!
//! It is harmless to miss an unaffected rule: the other methods then judge it.

use super::influence::{CommandInput, Cone};
use super::renumber::Renumber;
use super::union::Union;
use crate::diff::{CommandLikeness, covers_bound};
use selvedge_spec::ir::{EntityId, Rule, RuleBody};
use selvedge_spec::print::Printer;
use selvedge_sql_schema::RowConversion;

/// The differences within a cone that do not count.
#[derive(Clone, Copy)]
pub(super) enum Tolerated<'l> {
    Nothing,
    /// The instants at which timers are due, if nothing else in the cone reads the clock or has a `delay`. The old version
    /// can then take the same steps in the same order: it only waits before each timer until that is due.
    Deadlines,
    /// Changed commands that are proved to add no step to the old ones. There is an entry for each new command.
    LikeCommands(&'l [CommandLikeness]),
}

/// Returns true if a migration changes nothing on which a rule of the new version depends.
pub(super) fn is_unaffected(union: &Union<'_>, rule: &Rule, tolerated: Tolerated<'_>) -> bool {
    let mut cone = Cone::new(union);
    cone.add_rule(rule);
    match tolerated {
        Tolerated::Nothing => {}
        // Rules over steps and runs notice a timer that is not due.
        Tolerated::Deadlines => cone.ignores_deadlines = matches!(rule.body, RuleBody::World(_)),
        Tolerated::LikeCommands(likenesses) => add_stand_ins(&mut cone, union, likenesses, rule),
    }

    add_inputs_of_namesake(&mut cone, union, rule);

    let is_old_rule =
        union.old.rules.iter().any(|old| says_the_same(union, old, rule) && covers_bounds(union, old, rule));
    if !is_old_rule {
        return false;
    }

    let slices = cone.close();
    // Only the closed cone shows whether the deadlines were rightly ignored.
    let ignored_deadlines_matter = cone.ignores_deadlines && cone.is_timed;
    cone.is_unchanged(&slices) && !ignored_deadlines_matter
}

/// Returns true if an old and a new rule have the same kind, conditions and fairness, whatever their names are.
fn says_the_same(union: &Union<'_>, old: &Rule, new: &Rule) -> bool {
    let printer = Printer::new(&union.system);
    let old_body = Renumber::new(union).rule(&old.body);
    old.kind == new.kind
        && printer.rule(&old_body) == printer.rule(&new.body)
        && fairness_text(&printer, &old_body) == fairness_text(&printer, &new.body)
}

fn fairness_text(printer: &Printer<'_>, body: &RuleBody) -> String {
    if let RuleBody::Run(run) = body { printer.fairness(run) } else { String::new() }
}

/// Returns true if an old rule is claimed wherever a new one is. With `within`, it speaks only for what its bounds allow.
fn covers_bounds(union: &Union<'_>, old: &Rule, new: &Rule) -> bool {
    if old.within.is_empty() {
        return true;
    }
    if new.within.is_empty() {
        return false;
    }

    new.within.iter().all(|new_index| {
        let new_bound = &union.new.bounds[*new_index];
        let mut old_bounds = old.within.iter().map(|old_index| &union.old.bounds[*old_index]);
        old_bounds.any(|old_bound| covers_bound((union.old, old_bound), (union.new, new_bound)))
    })
}

/// A rule about one command reads inputs of the new command. This adds the inputs with those names of the old command,
/// so that their values are compared. The cone must have only what the rule itself reads.
fn add_inputs_of_namesake(cone: &mut Cone<'_>, union: &Union<'_>, rule: &Rule) {
    if let RuleBody::Step(step) = &rule.body
        && let Some(new) = step.command.map(|id| union.new.command(id))
        && let Some(old_index) = union.old.commands.iter().position(|old| old.name.text == new.name.text)
    {
        let read_names: Vec<_> = cone.inputs.iter().map(|read| new.inputs[read.position].name.as_str()).collect();
        for (position, input) in union.old.commands[old_index].inputs.iter().enumerate() {
            if read_names.contains(&input.name.as_str()) {
                cone.inputs.insert(CommandInput { command: union.old_command_index(old_index), position });
            }
        }
    }
}

/// Lets old commands stand in for the new ones of which enough is proved, and which get the same inputs.
fn add_stand_ins<'a>(cone: &mut Cone<'a>, union: &Union<'a>, likenesses: &[CommandLikeness], rule: &Rule) {
    for (index, (new, likeness)) in union.new.commands.iter().zip(likenesses).enumerate() {
        let Some(old) = union.old.commands.iter().position(|old| old.name.text == new.name.text) else { continue };

        // A rejected timer or message waits, and rules over steps and runs see rejections.
        let may_reject = new.due.is_none() && new.from.is_none() && matches!(rule.body, RuleBody::World(_));
        let least = if may_reject { CommandLikeness::Stricter } else { CommandLikeness::Equal };
        if *likeness >= least && union.sending(index) == union.sending(union.old_command_index(old)) {
            cone.stand_ins.insert(new.name.as_str());
        }
    }
}

/// Returns true if a migration changes nothing that decides whether rows can return to their initial state.
pub(super) fn keeps_resettable(union: &Union<'_>) -> bool {
    let mut cone = Cone::new(union);
    for (index, _) in union.new.entities.iter().enumerate().filter(|(_, entity)| entity.is_resettable) {
        cone.add_states(EntityId(index));
        let mut conversions = union.conversions.iter().filter(|conversion| conversion.new.0 == index);
        if !conversions.all(|conversion| resets_as_before(union, conversion)) {
            return false;
        }
    }
    let slices = cone.close();
    cone.is_unchanged(&slices)
}

/// Returns true if the old entity was resettable, and each of its states is initial or final exactly if its new one is.
fn resets_as_before(union: &Union<'_>, conversion: &RowConversion) -> bool {
    let old = union.old.entity(conversion.old);
    let new = union.new.entity(conversion.new);
    old.is_resettable
        && old.state_ids().zip(&conversion.states).all(|(before, after)| {
            let Some(after) = *after else { return false };
            old.state(before).is_final == new.state(after).is_final && old.is_initial(before) == new.is_initial(after)
        })
}
