//! The advice at the end of an incomplete or vacuous report. Each function below handles one cause, and returns `None`
//! if that does not apply. The first advice wins.
//!
//! A *rank* is the ranking function that proves a liveness rule. A *kept* proof is one that the proof file lists.
//! `Omissions` is the part of a report that says what the check could not do. For example, `with_kept_proofs` names
//! the rules with a kept proof. A *derived* bound is one that the check has made up, and that a user can declare.

use super::declared_bounds::command_with_full_inbox;
use super::liveness::KEPT_GROWING;
use super::mixed_tenants::edits_against_mixed_tenants;
use crate::limits::{Limits, Stop};
use crate::options::Options;
use crate::report::internal::{Omissions, open_rules, proof_path, written_part};
use crate::report::{Extent, Report, RuleReport};
use crate::rules::row_liveness::RowLiveness;
use crate::rules::{Builtin, Kind};
use crate::verdict::Verdict;

/// The unit of `--memory`, in bytes.
const MEBIBYTE: u64 = 1 << 20;

/// Adds the next step to a report that is incomplete or vacuous.
pub(super) fn add_next_step(report: &mut Report, options: &Options, can_advise_empty_bound: bool) {
    if matches!(report.verdict, Verdict::Holds | Verdict::Violated) {
        return;
    }

    Omissions::of_mut(report).next_step = raise_limit(report, options)
        .or_else(|| raise_capacity(report))
        .or_else(|| shorten_path(report))
        .or_else(|| install_solver(report))
        .or_else(|| refuse_mixed_tenants(report))
        .or_else(|| do_without_proof(report, options, can_advise_empty_bound))
        .or_else(|| give_up_rank(report))
        .or_else(|| allow_outcome(report))
        .or_else(|| decide_rule(report))
        .or_else(|| Some("check again with `--verbose`, which has the grounds of each verdict".to_owned()));
}

/// Advises to raise or drop the limit that has ended the check.
fn raise_limit(report: &Report, options: &Options) -> Option<String> {
    let limits = options.limits;
    let undecided = report.rules.iter().filter(|rule| rule.verdict == Verdict::Incomplete);
    let reasons: Vec<_> = report.incomplete.iter().chain(undecided.map(|rule| &rule.detail)).collect();
    let has = |stop: Stop| reasons.iter().any(|reason| names_stop(reason, stop));

    // An interruption or a timeout that ends the solver shows only in a note, and not in `reasons`. So these two are
    // also tested directly.
    let is_interrupted = has(Stop::Interrupted) || options.watch.is_interrupted();
    let is_late = has(Stop::Time) || limits.time.is_some_and(|time| report.seconds >= time.as_secs_f64());

    let option = match limits {
        _ if is_interrupted => return Some("check again, and let it finish".to_owned()),
        Limits { time: Some(time), .. } if is_late => format!("--timeout {}", 10 * time.as_secs().max(1)),
        Limits { depth: Some(_), .. } if has(Stop::Depth) => return Some(without("--max-depth")),
        Limits { worlds: Some(_), .. } if has(Stop::Worlds) => return Some(without("--max-worlds")),
        Limits { bytes: Some(_), .. } if has(Stop::Memory) => return Some(without("--memory")),
        _ if has(Stop::Memory) => format!("--memory {}", 4 * (limits.max_bytes() / MEBIBYTE)),
        _ => return None,
    };
    Some(format!("check again with `{option}`"))
}

fn without(option: &str) -> String {
    format!("check again without `{option}`")
}

/// Doubles the room for the messages that did not fit into the bound.
fn raise_capacity(report: &Report) -> Option<String> {
    if report.verdict != Verdict::Incomplete {
        return None;
    }

    let system = &report.declaration.system;
    let bound = system.bounds.iter().find(|bound| bound.name.text == report.bound)?;
    let command = command_with_full_inbox(report)?;
    let capacity = bound.messages.get(command.0)?;
    let entry = format!("{}.messages: {};", system.command(command).name, 2 * capacity);
    Some(format!("write `{entry}` in the bound `{}`", bound.name))
}

fn install_solver(report: &Report) -> Option<String> {
    Omissions::of(report).missing_solver.as_ref()?;
    if unproved_rule(report).is_none() && !report.rules.iter().any(|rule| lacks_rank(report, rule)) {
        return None;
    }
    let step = if cfg!(feature = "solver") {
        "install Z3 with `apt install z3` or `brew install z3`"
    } else {
        "write `features = [\"solver\"]` at the dependency `selvedge-engine`"
    };
    Some(step.to_owned())
}

/// Returns true for a liveness rule that a rank might prove, and that keeps the check from passing.
fn lacks_rank(report: &Report, rule: &RuleReport) -> bool {
    let system = report.declaration.system.as_declared();
    let index = system.rules.iter().position(|declared| declared.name.text == rule.name);
    let is_demanded =
        rule.verdict == Verdict::Incomplete || Omissions::of(report).with_kept_proofs.contains(&rule.name);
    is_demanded && index.is_some_and(|index| RowLiveness::of(system, index).is_some_and(|it| it.has_fairness()))
}

/// Advises on a rule whose path is known but too long. No solver and no lemma can help there.
fn shorten_path(report: &Report) -> Option<String> {
    let open = open_rules(report);
    let rule = Omissions::of(report).with_overlong_runs.iter().find(|rule| open.contains(&rule.as_str()))?;
    Some(format!("check once with smaller limits in the guards, to see the run that decides `{rule}`"))
}

/// Advises on a rule that a command with several tenants may break. No lemma can help there, and no run sends one.
fn refuse_mixed_tenants(report: &Report) -> Option<String> {
    let open = open_rules(report);
    Omissions::of(report).with_mixed_tenants.iter().find(|rule| open.contains(&rule.as_str()))?;
    edits_against_mixed_tenants(report.declaration.system.as_declared())
}

/// Returns a safety rule that has neither a proof nor a counterexample.
fn unproved_rule(report: &Report) -> Option<&RuleReport> {
    let open = open_rules(report);
    report.rules.iter().find(|rule| {
        matches!(rule.kind, Kind::Always | Kind::Never)
            && open.contains(&rule.name.as_str())
            && report.scope(&rule.name).is_some_and(|scope| scope.extent != Extent::Unbounded)
    })
}

/// Advises on a safety rule without a proof. Only the author can find a lemma, so it also offers a way to ask for less.
/// `can_advise_empty_bound` says that a search of `bound small {}` is known to end.
fn do_without_proof(report: &Report, options: &Options, can_advise_empty_bound: bool) -> Option<String> {
    let rule = &unproved_rule(report)?.name;
    let has_bounds = !report.declaration.system.bounds.is_empty();
    let file = proof_path(&report.declaration);
    let lemma = format!(
        "look for a run that breaks `{rule}`, and if there is none, prove it with a lemma in {}",
        file.display()
    );

    // The way to ask for less depends on what demands the proof: the proof file, `--unbounded`, or the lack of a bound.
    let otherwise = if Omissions::of(report).with_kept_proofs.contains(rule) {
        "check once with `--keep-proofs`".to_owned()
    } else if has_bounds {
        if !options.unbounded.enabled {
            // Nothing demands it, so the report has another cause.
            return None;
        }
        without("--unbounded")
    } else if can_advise_empty_bound && !options.unbounded.enabled {
        "write `bound small {}` in the declaration".to_owned()
    } else {
        // A bound might be too large to search, or `--unbounded` would still demand the proof.
        return Some(lemma);
    };
    Some(format!("{lemma}; or, to go on without that proof, {otherwise}"))
}

/// Advises on a liveness rule that the proof file lists as proved, and that now holds only within a bound.
fn give_up_rank(report: &Report) -> Option<String> {
    let open = open_rules(report);
    let has_lost_rank = |rule: &&RuleReport| {
        rule.verdict == Verdict::Holds && open.contains(&rule.name.as_str()) && lacks_rank(report, rule)
    };
    let name = &report.rules.iter().find(has_lost_rank)?.name;
    Some(format!(
        "look for a run that breaks `{name}`; or, to go on without that proof, check once with `--keep-proofs`"
    ))
}

/// Advises on the first outcome that no run has reached, at all or in some state.
fn allow_outcome(report: &Report) -> Option<String> {
    let coverage = &report.coverage;
    let is_unmet =
        |builtin: Builtin| report.rules.iter().any(|it| it.name == builtin.name() && it.verdict != Verdict::Holds);
    let missing = if is_unmet(Builtin::EveryOutcomeReached) {
        coverage.outcomes.missing.first()?
    } else if is_unmet(Builtin::EveryCellReached) {
        coverage.cells.missing.first()?
    } else {
        return None;
    };

    let allow = "#[allow(every_outcome_reached, reason = \"...\")]";
    let (missing, part) = match written_part(&report.declaration, missing) {
        Some(transition) => (transition, "transition"),
        None => (format!("`{missing}`"), "outcome"),
    };
    Some(format!(
        "see whether the guards let {missing} occur. If it need not, or only after very many steps, write `{allow}` before that {part}"
    ))
}

/// Advises on a declared rule whose premise no path has reached, or that no bound has decided.
fn decide_rule(report: &Report) -> Option<String> {
    let rule = report.rules.iter().find(|rule| rule.kind != Kind::Builtin && rule.verdict != Verdict::Holds)?;
    if let Some(counters) = growing_counters(rule) {
        return Some(format!(
            "give {counters} fewer values; or check only your other rules and the outcomes, with `{}`",
            selection_without_counters(report)
        ));
    }

    let name = &rule.name;
    Some(match rule.kind {
        Kind::Eventually if names_stop(&rule.detail, Stop::Worlds) => {
            format!("paste the derived bound, with values that get to the premise of `{name}` in fewer steps")
        }
        Kind::Eventually if report.declaration.system.bounds.is_empty() => {
            format!(
                "paste the derived bound, with inputs that get to the premise of `{name}`, and that its fair commands accept"
            )
        }
        _ if may_be_vacuous(rule) || matches!(rule.kind, Kind::Reach | Kind::Hazard) => {
            format!("write a bound with the values that get to `{name}`; if there are none, delete that rule")
        }
        _ => return None,
    })
}

/// Returns the options that select the declared rules which no counter keeps undecided, and the coverage.
fn selection_without_counters(report: &Report) -> String {
    let others = report.rules.iter().filter(|rule| rule.kind != Kind::Builtin && growing_counters(rule).is_none());
    let options: String = others.map(|rule| format!("--rule {} ", rule.name)).collect();
    format!("{options}--rule {}", Builtin::EveryOutcomeReached.name())
}

// A report has the following causes only as text. These functions alone depend on its words.

/// Returns true if the reason for an incomplete result is this limit or interruption.
fn names_stop(reason: &str, stop: Stop) -> bool {
    reason.contains(stop.reason())
}

/// Returns the counters whose many values have kept a liveness rule undecided: `a or b`, if its detail ends with
/// ", since the fair commands keep changing a or b".
fn growing_counters(rule: &RuleReport) -> Option<&str> {
    rule.detail.split_once(KEPT_GROWING).map(|(_, counters)| counters)
}

/// Returns true if no path has reached the premise of a rule. If induction has proved the rule, its verdict is
/// incomplete, and its detail ends with "so it may be vacuous".
fn may_be_vacuous(rule: &RuleReport) -> bool {
    rule.verdict == Verdict::Vacuous || rule.detail.contains("vacuous")
}
