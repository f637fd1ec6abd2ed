//! Compares the results of a command, or the rows of a view, in all worlds that one of the declarations reaches.
//!
//! A proof that they agree comes first. Without one, only a run on the interpreter counts as a difference: the world
//! that a solver suggests may be unreachable.
//!
//! The prover gets two conditions: `accepts`, that the new command accepts what the old one rejected, which is
//! compatible, and `breaks`, that the results differ in any other way.

use super::logic::{FALSE, TRUE, all, any, differ};
use super::notes::{Grounds, Notes};
use super::observe::ComparedItem;
use super::outcomes::Differences;
use super::proof::{ProofMeans, ProofResult, ScopedCondition};
use super::timers::runs_unasked;
use super::translate::{Gap, Translator};
use super::walk::DifferenceSearch;
use super::{Paired, VersionComparison, Versions, paired};
use selvedge_spec::ir::{Command, CommandId, Entity, Expr, Root, Slot, System, View};

pub(super) fn command<'a>(
    comparison: &mut VersionComparison<'a>,
    before: &'a Command,
    after: &'a Command,
    notes: &mut Notes,
) {
    let mut goal = None;
    let (breaks, accepts) = match Differences::new(comparison.versions, before, after) {
        Ok(Differences { breaks, accepts, .. }) => {
            // A timer or a delivery that accepts more acts in more cases, and no client has asked for that.
            let (breaks, accepts) =
                if runs_unasked(after) { (any([breaks, accepts]), FALSE) } else { (breaks, accepts) };
            goal = Some(breaks.clone());

            let mut ask = |condition| comparison.prover.answer(&ScopedCondition::about_command(before, condition));
            (ask(breaks), ask(accepts))
        }
        Err(gap) => (ProofResult::Unknown(gap.cause()), ProofResult::Unknown(gap.cause())),
    };

    let Versions { old, new } = comparison.versions;
    let subject = ComparedItem::Command(id_in(old, before), id_in(new, before));
    settle(comparison, subject, goal.as_ref(), &breaks, &accepts, notes);
    if matches!(breaks, ProofResult::Never(_)) && !matches!(accepts, ProofResult::Never(_)) && notes.changes.is_empty()
    {
        notes.fits(format!("`{}` may accept what was rejected, although no example was found", before.name), None);
    }
}

/// The id of the command with this one's name, which the system must have.
fn id_in(system: &System, command: &Command) -> CommandId {
    CommandId(system.commands.iter().take_while(|other| other.name.text != command.name.text).count())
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
    settle(comparison, ComparedItem::View(before, after), None, &breaks, &accepts, notes);
}

/// States that a row is in only one of two views. Both must take their common columns from the same fields.
fn rows_differ(versions @ Versions { old, new }: Versions<'_>, before: &View, after: &View) -> Result<Expr, Gap> {
    let old_entity = old.entity(before.entity);
    let new_entity = new.entity(after.entity);
    let columns = paired(&before.fields, &after.fields, |field| field.wire.as_str());
    let mut columns = columns.into_iter().filter_map(Paired::both);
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

/// Searches for examples of what the proofs left open, and notes what remains open after that. `goal` is the condition
/// under which a command breaks clients.
fn settle<'a>(
    comparison: &VersionComparison<'a>,
    subject: ComparedItem<'a>,
    goal: Option<&Expr>,
    breaks: &ProofResult,
    accepts: &ProofResult,
    notes: &mut Notes,
) {
    if let ProofResult::Never(method) = breaks {
        notes.grounds = Grounds::Proof(*method);
        if let ProofResult::Never(other) = accepts {
            notes.grounds = Grounds::Proof(*method.max(other));
            return;
        }
    }
    let hints = [breaks, accepts].into_iter().filter_map(|answer| match answer {
        ProofResult::Possible(values) => Some(values.as_slice()),
        ProofResult::Never(_) | ProofResult::Unknown(_) => None,
    });
    let may_break = !matches!(breaks, ProofResult::Never(_));
    let end_of_search =
        DifferenceSearch::new(comparison, subject, may_break).run(goal, &hints.collect::<Vec<_>>(), notes);
    let unproved = match breaks {
        ProofResult::Never(_) => return,
        ProofResult::Possible(_) => "Z3 does not exclude a difference, perhaps only in worlds that no run reaches",
        ProofResult::Unknown(cause) => cause,
    };
    // A breaking example, if the search has noted one, takes precedence over this cause.
    notes.undecided(if unproved == end_of_search { end_of_search } else { format!("{end_of_search}; {unproved}") });
}
