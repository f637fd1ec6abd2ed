//! Compares the results of a command, or the rows of a view, in all worlds that one of the declarations reaches.
//!
//! A proof that they agree comes first. Without one, only a run on the interpreter counts as a difference: the world
//! that a solver suggests may be unreachable.
//!
//! The prover gets two conditions: `accepts`, that the new command accepts what the old one rejected, which is
//! compatible, and `breaks`, that the results differ in any other way. If a limit on amounts rises from 100 to 200,
//! `breaks` is proved never to hold, and a search finds an amount such as 101 as an example of `accepts`.

use super::logic::{FALSE, TRUE, all, any, differ};
use super::notes::{Grounds, Notes};
use super::observe::ComparedItem;
use super::outcomes::Differences;
use super::proof::{ProofMeans, ProofResult, ScopedCondition};
use super::timers::runs_unasked;
use super::translate::{Gap, Translator};
use super::walk::{DifferenceSearch, Sought};
use super::{VersionComparison, Versions};
use crate::pairing::{Named, kept};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Command, CommandId, Entity, Expr, Root, Slot, System, View};

pub(super) fn command<'a>(
    comparison: &mut VersionComparison<'a>,
    before: &'a Command,
    after: &'a Command,
    notes: &mut Notes,
) {
    let conditions = conditions_of_change(comparison.versions, before, after);
    let proofs = match &conditions {
        Ok(ChangeConditions { breaks, accepts }) => {
            let mut ask =
                |condition: &Expr| comparison.prover.answer(&ScopedCondition::about_command(before, condition.clone()));
            ChangeProofs { breaks: ask(breaks), accepts: ask(accepts) }
        }
        Err(gap) => {
            ChangeProofs { breaks: ProofResult::Unknown(gap.cause()), accepts: ProofResult::Unknown(gap.cause()) }
        }
    };

    let Versions { old, new } = comparison.versions;
    let item = ComparedItem::Command(id_in(old, before), id_in(new, before));
    let break_condition = conditions.as_ref().ok().map(|conditions| &conditions.breaks);
    settle(comparison, item, break_condition, &proofs, notes);
}

/// The two conditions for the prover.
struct ChangeConditions {
    breaks: Expr,
    accepts: Expr,
}

/// The prover's answers to the question whether each of the [`ChangeConditions`] can hold.
struct ChangeProofs {
    breaks: ProofResult,
    accepts: ProofResult,
}

impl ChangeProofs {
    /// The values of fields with which Z3 has satisfied each condition. A search tries them as inputs.
    fn hints(&self) -> Vec<&[(String, Value)]> {
        let hints = [&self.breaks, &self.accepts].into_iter().filter_map(|answer| match answer {
            ProofResult::Possible(values) => Some(values.as_slice()),
            ProofResult::Never(_) | ProofResult::Unknown(_) => None,
        });
        hints.collect()
    }
}

/// Fails with a `Gap` if the two commands cannot be written in the terms of the old declaration, which a proof needs.
fn conditions_of_change(versions: Versions<'_>, before: &Command, after: &Command) -> Result<ChangeConditions, Gap> {
    let Differences { breaks, accepts, .. } = Differences::new(versions, before, after)?;
    // A timer or a delivery that accepts more acts in more cases, and no client has asked for that.
    Ok(if runs_unasked(after) {
        ChangeConditions { breaks: any([breaks, accepts]), accepts: FALSE }
    } else {
        ChangeConditions { breaks, accepts }
    })
}

/// The id of the command with this one's name, which the system must have.
fn id_in(system: &System, command: &Command) -> CommandId {
    let index = command.position_in(&system.commands);
    CommandId(index.expect("only commands that both versions have are compared"))
}

pub(super) fn view_rows<'a>(
    comparison: &mut VersionComparison<'a>,
    before: &'a View,
    after: &'a View,
    notes: &mut Notes,
) {
    let versions = comparison.versions;
    let breaks = match rows_differ(versions, before, after) {
        Ok(condition) => comparison.prover.answer(&ScopedCondition::about_row(versions.old, before.entity, condition)),
        Err(gap) => ProofResult::Unknown(gap.cause()),
    };
    // A view rejects nothing, so each difference is breaking.
    let accepts = ProofResult::Never(ProofMeans::NormalForm);
    settle(comparison, ComparedItem::View(before, after), None, &ChangeProofs { breaks, accepts }, notes);
}

/// States that a row is in only one of two views. Both must take their common columns from the same fields.
fn rows_differ(versions @ Versions { old, new }: Versions<'_>, before: &View, after: &View) -> Result<Expr, Gap> {
    let old_entity = old.entity(before.entity);
    let new_entity = new.entity(after.entity);
    let mut columns = kept(&before.fields, &after.fields);
    if old_entity.name.text != new_entity.name.text
        || columns.any(|(was, is)| column_source(old_entity, was.slot) != column_source(new_entity, is.slot))
    {
        return Err(Gap::Unknown("a source for the columns".to_owned()));
    }

    Ok(all([
        Expr::Exists(Root::Row, true),
        differ(normal_filter(versions, old, before)?, normal_filter(versions, new, after)?),
    ]))
}

/// The wire name of the key or the field that a column shows; `None` for the state.
fn column_source(entity: &Entity, slot: Slot) -> Option<&str> {
    match slot {
        Slot::Key => Some(&entity.key.wire),
        Slot::Field(id) => Some(&entity.field(id).wire),
        Slot::State => None,
    }
}

fn normal_filter(versions: Versions<'_>, system: &System, view: &View) -> Result<Expr, Gap> {
    let translator = Translator::new(versions, system).on(view.entity);
    view.filter.as_ref().map_or(Ok(TRUE), |filter| translator.condition(filter))
}

/// Notes what the proofs establish, and searches for examples of what they leave open. `break_condition` guides that
/// search. Only a command has one, and only if [`conditions_of_change`] has succeeded.
fn settle<'a>(
    comparison: &VersionComparison<'a>,
    item: ComparedItem<'a>,
    break_condition: Option<&Expr>,
    proofs: &ChangeProofs,
    notes: &mut Notes,
) {
    // A search adds its examples to the notes, and returns the reason why it ended.
    let search = |sought: Sought, notes: &mut Notes| -> String {
        DifferenceSearch::new(comparison, item, sought).run(break_condition, &proofs.hints(), notes)
    };

    match (&proofs.breaks, &proofs.accepts) {
        // Nothing has changed. The report names the more powerful means of the two proofs.
        (ProofResult::Never(means), ProofResult::Never(other_means)) => {
            notes.grounds = Grounds::Proof(*means.max(other_means));
        }
        // No client breaks, but a command may accept more.
        (ProofResult::Never(means), _) => {
            notes.grounds = Grounds::Proof(*means);
            search(Sought::CompatibleChange, notes);
            if notes.changes.is_empty()
                && let ComparedItem::Command(old_id, _) = item
            {
                let name = &comparison.versions.old.command(old_id).name;
                notes.fits(format!("`{name}` may accept what was rejected, although no example was found"), None);
            }
        }
        // In the other two cases clients may break, and only an example can decide that.
        (ProofResult::Possible(_), _) => {
            let why_search_ended = search(Sought::BreakingChange, notes);
            let why_unproved = "Z3 does not exclude a difference, perhaps only in worlds that no run reaches";
            leave_undecided_unless_refuted(why_search_ended, why_unproved, notes);
        }
        (ProofResult::Unknown(why_unproved), _) => {
            let why_search_ended = search(Sought::BreakingChange, notes);
            leave_undecided_unless_refuted(why_search_ended, why_unproved, notes);
        }
    }
}

fn leave_undecided_unless_refuted(why_search_ended: String, why_unproved: &str, notes: &mut Notes) {
    if notes.changes.iter().any(|change| change.breaking) {
        return;
    }

    // The two texts are equal if one limit has ended both the proof and the search.
    let is_one_cause = why_search_ended == why_unproved;
    notes.undecided(if is_one_cause { why_search_ended } else { format!("{why_search_ended}; {why_unproved}") });
}
