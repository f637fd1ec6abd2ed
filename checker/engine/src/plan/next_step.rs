//! The advice at the end of an incomplete or vacuous report. Each function below handles one cause, and returns `None`
//! if that does not apply. The first advice wins.
//!
//! A *rank* is the ranking function that proves a liveness rule. A *derived* bound is one that the check has made up,
//! and that a user can declare.

use super::declared_bounds::command_with_full_inbox;
use super::liveness::KEPT_GROWING;
use super::mixed_tenants::edits_against_mixed_tenants;
use super::mode::Mode;
use super::run::PlanRun;
use super::sources::MethodReports;
use super::within_edits::unproved_rules;
use crate::limits::{Limits, Stop};
use crate::options::Options;
use crate::report::{Extent, Report, RuleReport, open_rules, written_part};
use crate::rules::row_liveness::RowLiveness;
use crate::rules::{Builtin, Kind, RuleInfo, TimerRule};
use crate::verdict::Verdict;
use selvedge_report::declaration::proof_path;
use selvedge_report::report::{Gap, NextStep};
use selvedge_spec::ir::Rule;

/// The unit of `--memory`, in bytes.
const MEBIBYTE: u64 = 1 << 20;

impl PlanRun<'_> {
    /// Adds the next step to a report that is incomplete or vacuous.
    pub(super) fn add_next_step(&self, report: &mut Report) {
        if matches!(report.verdict, Verdict::Holds | Verdict::Violated) {
            return;
        }

        let unproved = if self.mode == Mode::OneBound { Vec::new() } else { unproved_rules(report) };
        // No `within` is proposed while a method that could refute the rule is missing, or has a run against it.
        let first = raise_limit(report, self.options)
            .or_else(|| raise_capacity(report))
            .or_else(|| shorten_path(report, &self.reports))
            .or_else(|| add_example(report, &self.reports))
            .or_else(|| install_solver(report, &unproved))
            .or_else(|| refuse_mixed_tenants(report, &self.reports));
        let otherwise = || {
            prove_by_lemma(report, &unproved)
                .map(|lemma| or_check_what_holds(report, lemma))
                .or_else(|| allow_outcome(report))
                .or_else(|| decide_rule(report))
                .unwrap_or_else(|| "check again with `--verbose`, which has the grounds of each verdict".to_owned())
        };

        let step = first.map(NextStep::new).or_else(|| self.claim_what_was_shown(report, &unproved));
        report.next_step = Some(step.unwrap_or_else(|| NextStep::new(otherwise())));
    }

    /// Advises on rules without a proof, if all of them have held within bounds.
    fn claim_what_was_shown(&self, report: &Report, unproved: &[RuleInfo]) -> Option<NextStep> {
        let first = unproved.first()?;
        // A proof that covers only the first rows of a bound lacks no lemma, and has no run against it.
        let is_proved_for_first_rows = |rule: &RuleInfo| {
            let mut scopes = self.reports.attempt_reports().map(|attempt| attempt.scope(&rule.name));
            scopes.all(|scope| scope.is_some_and(|scope| scope.extent == Extent::Bound))
        };
        let seek = if unproved.iter().all(is_proved_for_first_rows) {
            "add a command that creates those rows".to_owned()
        } else {
            prove_by_lemma(report, unproved).unwrap_or_else(|| format!("look for a run that breaks `{}`", first.name))
        };

        let Some(edits) = self.within_edits(report, unproved) else {
            // `timers_advance` has no place for `within`.
            let bound = self.declared_bounds_of(first).into_iter().next()?;
            return Some(NextStep::new(format!("{seek}. Or check only what was shown, with `--bound {bound}`")));
        };

        let rules = &self.declaration.system.rules;
        let is_limited = |rule: &&Rule| unproved.iter().any(|info| info.name == rule.name.text);
        let loss = match rules.iter().filter(is_limited).find(|rule| rule.row_constraint().is_some()) {
            Some(rule) => format!(", although no SQL constraint or decoder tests `{}` then", rule.name),
            None => String::new(),
        };
        Some(NextStep { advice: format!("{seek}. Or claim only what was shown{loss}"), edits: edits.into_lines() })
    }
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

    let system = &report.declaration.lowered;
    let bound = system.bounds.iter().find(|bound| report.bound.is(bound.name.as_str()))?;
    let command = command_with_full_inbox(report)?;
    let capacity = bound.messages.get(command.0)?;
    let entry = format!("{}.messages: {};", system.command(command).name, 2 * capacity);
    Some(format!("write `{entry}` in the bound `{}`", bound.name))
}

fn install_solver(report: &Report, unproved: &[RuleInfo]) -> Option<String> {
    report.missing_solver.as_ref()?;
    unproved.iter().find(|rule| is_for_induction(rule) || may_have_rank(report, rule))?;

    let step = if cfg!(feature = "solver") {
        "install Z3 with `apt install z3` or `brew install z3`"
    } else {
        "remove `default-features = false` from the dependency `selvedge-engine`"
    };
    Some(step.to_owned())
}

fn is_for_induction(rule: &RuleInfo) -> bool {
    matches!(rule.kind, Kind::Always | Kind::Never) || rule.name == TimerRule::TimersAdvance.name()
}

/// Returns true for a liveness rule of the form that a rank can prove.
fn may_have_rank(report: &Report, rule: &RuleInfo) -> bool {
    let system = &*report.declaration.system;
    let index = system.rules.iter().position(|declared| declared.name.text == rule.name);
    index.is_some_and(|index| RowLiveness::of_leads_to(system, index).is_some_and(|it| it.has_fairness()))
}

/// Names a rule that is open in the report, and for which an attempt has this gap.
fn open_rule_with<'m>(gap: Gap, report: &Report, methods: &'m MethodReports) -> Option<&'m str> {
    let open = open_rules(report);
    let hindered = methods.attempted_rules().filter(|rule| rule.gaps.contains(&gap));
    hindered.map(|rule| rule.name.as_str()).find(|name| open.contains(name))
}

/// Advises on a rule whose path is known but too long. No solver and no lemma can help there.
fn shorten_path(report: &Report, methods: &MethodReports) -> Option<String> {
    let rule = open_rule_with(Gap::OverlongRun, report, methods)?;
    Some(format!("check once with smaller limits in the guards, to see the run that decides `{rule}`"))
}

/// Advises on a rule whose search has had too few values of a Rust type. Another one may refute the rule.
fn add_example(report: &Report, methods: &MethodReports) -> Option<String> {
    let rule = open_rule_with(Gap::TooFewValues, report, methods)?;
    Some(format!("add another example after `like` to each Rust type that `{rule}` depends on"))
}

/// Advises on a rule that a command with several tenants may break. No lemma can help there, and no run sends one.
fn refuse_mixed_tenants(report: &Report, methods: &MethodReports) -> Option<String> {
    open_rule_with(Gap::MixedTenants, report, methods)?;
    edits_against_mixed_tenants(&report.declaration.system)
}

/// Advises on a safety rule without a proof. Only the author can find its lemma.
fn prove_by_lemma(report: &Report, unproved: &[RuleInfo]) -> Option<String> {
    let rule = &unproved.iter().find(|rule| is_for_induction(rule))?.name;
    let file = proof_path(&report.declaration);
    Some(format!(
        "look for a run that breaks `{rule}`, and if there is none, prove it with a lemma in {}",
        file.display()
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
        return Some(or_check_what_holds(report, format!("give {counters} fewer values")));
    }

    let name = &rule.name;
    Some(match rule.kind {
        Kind::Eventually if names_stop(&rule.detail, Stop::Worlds) => {
            format!("paste the derived bound, with values that get to the premise of `{name}` in fewer steps")
        }
        Kind::Eventually if report.declaration.lowered.bounds.is_empty() => {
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

/// Adds to some advice the options that select only the declared rules that hold, and the coverage if that does.
fn or_check_what_holds(report: &Report, advice: String) -> String {
    let is_listed = |rule: &&RuleReport| rule.kind != Kind::Builtin || rule.name == Builtin::EveryOutcomeReached.name();
    let holding = report.rules.iter().filter(is_listed).filter(|rule| rule.verdict == Verdict::Holds);
    let options: Vec<_> = holding.map(|rule| format!("--rule {}", rule.name)).collect();
    if options.is_empty() {
        advice
    } else {
        format!("{advice}. Or check only what was shown, with `{}`", options.join(" "))
    }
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
