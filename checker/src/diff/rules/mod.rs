//! Compares declared rules: their conditions, their fairness assumptions, and the bounds in which they are checked.
//!
//! Conditions are compared in normal form, so `never count > 4` is the same promise as `always count < 5`. If two
//! conditions are not shown to be equivalent, the change counts as breaking, even if the new one is stronger.

mod fairness;
mod normal;

use super::bounds::LimitedClaim;
use super::logic::differ;
use super::notes::{Grounds, Notes};
use super::proof::{ProofResult, ScopedCondition};
use super::{VersionComparison, Versions};
use crate::pairing::Paired;
use fairness::compare_fairness;
use normal::NormalRule;
use selvedge_spec::ir::{EntityId, Rule, RuleBody, RuleKind, RuleOrigin};
use selvedge_spec::print::Printer;

pub(super) fn compare<'a>(comparison: &mut VersionComparison<'a>, rule: &Paired<'a, Rule>, notes: &mut Notes) {
    let versions @ Versions { old, new } = comparison.versions;
    let Rule { name, kind, body, origin, within: _, docs: _ } = rule.item();
    match origin {
        RuleOrigin::Declared => {}
        // The end of a bound is no promise.
        RuleOrigin::Until => return,
        // The outcome itself is compared with its command.
        RuleOrigin::Impossible => {
            if let Paired::Both(before, after) = *rule {
                compare_bounds(versions, before, after, notes);
            }
            return;
        }
    }

    let noun = if *kind == RuleKind::Hazard { "hazard" } else { "rule" };
    let after = match *rule {
        Paired::Both(_, after) => after,
        Paired::Added(_) => {
            return notes.fits(format!("the {noun} `{name}` is new"), Some(Printer::new(new).rule(body)));
        }
        Paired::Removed(before) => match successor(versions, before) {
            Some(after) => {
                notes.fits(format!("the {noun} `{name}` is now called `{}`", after.name), None);
                after
            }
            None if *kind == RuleKind::Hazard => return notes.fits(format!("the hazard `{name}` is removed"), None),
            None => return notes.breaks(format!("the rule `{name}` is removed"), Some(Printer::new(old).rule(body))),
        },
    };
    compare_conditions(comparison, rule.item(), after, notes);
    compare_bounds(versions, rule.item(), after, notes);
    if let (RuleBody::Run(old_body), RuleBody::Run(new_body)) = (body, &after.body) {
        compare_fairness(versions, name.as_str(), old_body, new_body, notes);
    }
}

/// Finds the added rule that says the same as a removed one.
fn successor<'a>(versions: Versions<'a>, before: &Rule) -> Option<&'a Rule> {
    let meaning = NormalRule::new(versions, versions.old, before).ok()?;
    let mut added =
        versions.new.rules.iter().filter(|rule| versions.old.rules.iter().all(|old| old.name.text != rule.name.text));
    added.find(|rule| NormalRule::new(versions, versions.new, rule).is_ok_and(|other| other == meaning))
}

/// A rule is a promise by its wording, so a change breaks it unless the two conditions are shown to be equivalent.
fn compare_conditions(comparison: &mut VersionComparison<'_>, before: &Rule, after: &Rule, notes: &mut Notes) {
    let Versions { old, new } = comparison.versions;

    let doubt = match equivalence(comparison, before, after) {
        RuleEquivalence::SameNormalForm => return,
        RuleEquivalence::Asked(ProofResult::Never(means)) => {
            notes.grounds = Grounds::Proof(means);
            return;
        }
        RuleEquivalence::Asked(ProofResult::Unknown(cause)) if comparison.deadline.stop().is_some() => {
            return notes.undecided(cause);
        }
        RuleEquivalence::Asked(ProofResult::Unknown(cause)) => format!(" (not shown to be equivalent: {cause})"),
        RuleEquivalence::Asked(ProofResult::Possible(_)) | RuleEquivalence::NotComparable => String::new(),
    };

    let text = |system, rule: &Rule| {
        let keyword = if before.kind == after.kind { String::new() } else { format!("{}: ", rule.kind.keyword()) };
        keyword + &Printer::new(system).rule(&rule.body)
    };
    let witness = format!("{} -> {}{doubt}", text(old, before), text(new, after));
    notes.breaks(format!("the rule `{}` has changed", before.name), Some(witness));
}

enum RuleEquivalence {
    SameNormalForm,
    /// The prover's answer to the question whether the two conditions can differ.
    Asked(ProofResult),
    /// A rule has no normal form, or the prover cannot be asked about the difference.
    NotComparable,
}

fn equivalence(comparison: &mut VersionComparison<'_>, before: &Rule, after: &Rule) -> RuleEquivalence {
    let versions @ Versions { old, new } = comparison.versions;
    let Ok(old_rule) = NormalRule::new(versions, old, before) else { return RuleEquivalence::NotComparable };
    let Ok(new_rule) = NormalRule::new(versions, new, after) else { return RuleEquivalence::NotComparable };
    if old_rule == new_rule {
        return RuleEquivalence::SameNormalForm;
    }

    // The prover handles only conditions about one world, and needs an addressed row. Any will do: it may be absent, so
    // no world is left out.
    if let Some(old_condition) = old_rule.world_condition()
        && let Some(new_condition) = new_rule.world_condition()
        && old_rule.kind == new_rule.kind
        && !old.entities.is_empty()
    {
        let question =
            ScopedCondition::about_row(old, EntityId(0), differ(old_condition.clone(), new_condition.clone()));
        return RuleEquivalence::Asked(comparison.prover.answer(&question));
    }
    RuleEquivalence::NotComparable
}

fn compare_bounds(versions: Versions<'_>, before: &Rule, after: &Rule, notes: &mut Notes) {
    let claim = LimitedClaim {
        subject: format!("the rule `{}`", before.name),
        within: [&before.within, &after.within],
        asks_for_path: matches!(before.kind, RuleKind::Reach | RuleKind::Hazard),
    };
    claim.compare(versions, notes);
}
