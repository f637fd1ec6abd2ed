//! Finds the rules that a migration cannot affect, by their [cones](super::influence).
//!
//! The *cone* of a rule is the columns that it reads, with all that commands read to write them. For example, a new
//! field `nickname` with a command that sets it cannot affect `balance >= 0`.
//!
//! Suppose that converting the stored rows changes no column of the cone, and that the old and the new commands do the
//! same to these columns. Then the runs across the migration show in the cone exactly what the old version's runs show.
//! If both versions also have the same first rows, those are the runs of the new version, which its check judges.
//!
//! Commands do the same if they have the same text within the cone, or if `diff` proves it. A client's command that
//! only rejects more takes runs away, so the old version's runs still include all others.
//!
//! It is harmless to miss an unaffected rule: the other methods then judge it.

use super::bounds::starts_like_new_version;
use super::influence::{CommandInput, Cone, Leniency};
use super::renumber::Renumber;
use super::union::{CodeVersion, Union};
use crate::diff::{CommandLikeness, covers_bound};
use selvedge_spec::ir::{EntityId, Rule, RuleBody};
use selvedge_spec::print::Printer;
use std::collections::BTreeSet;

/// Finds the old rule that claims all that a new one does.
pub(super) fn old_rule<'a>(union: &Union<'a>, rule: &Rule) -> Option<&'a Rule> {
    union.old.rules.iter().find(|old| says_the_same(union, old, rule) && covers_bounds(union, old, rule))
}

/// Returns true if a migration changes nothing on which a rule of the new version depends. `limits` has the bounds to
/// which the rule is limited, if it is.
pub(super) fn is_untouched(union: &Union<'_>, rule: &Rule, limits: &[usize]) -> bool {
    has_runs_of_new_version(union, &|| reads_in_both_versions(union, rule), &Leniency::None, limits)
}

/// The same, apart from the instants at which timers are due, if nothing else in the cone reads the clock or has a
/// `delay`. Either version can then take the same steps in the same order: it only waits before each timer until that
/// is due. Rules over steps and runs notice a timer that is not due.
pub(super) fn is_touched_only_by_deadlines(union: &Union<'_>, rule: &Rule, limits: &[usize]) -> bool {
    matches!(rule.body, RuleBody::World(_))
        && has_runs_of_new_version(union, &|| reads_in_both_versions(union, rule), &Leniency::Deadlines, limits)
}

/// Returns true if a migration changes nothing that decides whether rows can return to their initial state.
pub(super) fn keeps_resettable(union: &Union<'_>, limits: &[usize]) -> bool {
    let reads = || {
        let mut cone = Cone::new(union);
        let resettable = union.new.entities.iter().enumerate().filter(|(_, entity)| entity.is_resettable());
        resettable.for_each(|(index, _)| cone.add_states(EntityId(index)));
        cone
    };
    has_runs_of_new_version(union, &reads, &Leniency::None, limits)
}

fn has_runs_of_new_version<'a>(
    union: &Union<'_>,
    reads: &dyn Fn() -> Cone<'a>,
    leniency: &Leniency<'_>,
    limits: &[usize],
) -> bool {
    reads().survives_migration(leniency) && starts_like_new_version(union, &reads().closed(), limits)
}

/// Returns true if the old version has each run across the migration, as far as a rule can tell. `likenesses` has what
/// is proved about each new command.
pub(super) fn has_runs_of_old_version(union: &Union<'_>, rule: &Rule, likenesses: &[CommandLikeness]) -> bool {
    reads_in_both_versions(union, rule).survives_migration(&Leniency::StandIns(stand_ins(union, likenesses, rule)))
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

/// Returns true if an old rule is claimed wherever a new one is. With `within`, it speaks only for what its bounds
/// allow.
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

/// A rule's direct reads. A rule about one command reads inputs of the new command. The result also has the inputs
/// with those names of the old command, so that their values are compared.
fn reads_in_both_versions<'a>(union: &'a Union<'a>, rule: &Rule) -> Cone<'a> {
    let mut cone = Cone::of_rule(union, rule);
    if let RuleBody::Step(step) = &rule.body
        && let Some(new) = step.command.map(|id| union.new.command(id))
        && let Some(old) = union.namesake_of(new, CodeVersion::Old)
    {
        let read_names: Vec<_> = cone.inputs().iter().map(|read| new.inputs[read.position].name.as_str()).collect();
        for (position, input) in union.declared_command(old).inputs.iter().enumerate() {
            if read_names.contains(&input.name.as_str()) {
                cone.add_input(CommandInput { command: old, position });
            }
        }
    }
    cone
}

/// The names of the new commands for which the old ones can *stand in*, so that the two need not be compared. If the
/// new `Pay` only has a further guard that rejects, the old `Pay` stands in for it in a rule about worlds.
fn stand_ins<'a>(union: &Union<'a>, likenesses: &[CommandLikeness], rule: &Rule) -> BTreeSet<&'a str> {
    let mut names = BTreeSet::new();
    // The union begins with the new commands, so these have the same index in it.
    for (new_index, (new, likeness)) in union.new.commands.iter().zip(likenesses).enumerate() {
        let Some(old_index) = union.namesake_of(new, CodeVersion::Old) else { continue };

        let adds_no_step = match likeness {
            CommandLikeness::Equal => true,
            // It rejects more. But a rejected timer or message waits, and rules over steps and runs see rejections.
            CommandLikeness::Stricter => {
                let is_timer_or_message = new.due.is_some() || new.from.is_some();
                !is_timer_or_message && matches!(rule.body, RuleBody::World(_))
            }
            CommandLikeness::Unknown => false,
        };
        // Both must also come at the same times, and with the same inputs.
        if adds_no_step && union.sending(new_index) == union.sending(old_index) {
            names.insert(new.name.as_str());
        }
    }
    names
}
