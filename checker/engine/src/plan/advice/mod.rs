//! The advice at the end of an incomplete or vacuous report. Each method of [`Adviser`] handles one cause, and returns
//! `None` if that does not apply. The first advice wins.

mod mixed_tenants;
mod within_edits;

use crate::ledger::{Asks, EarlyEnd, Entry, Gaps, Ground, InDerivedBound, InductionFailure, Judge, Obstacle};
use crate::limits::{Limits, Stop};
use crate::options::Options;
use crate::report::{NextStep, Report, written_part};
use crate::rules::row_liveness::RowLiveness;
use crate::rules::{Builtin, Kind, RuleRef};
use crate::verdict::Verdict;
use mixed_tenants::edits_against_mixed_tenants;
use selvedge_report::declaration::proof_path;
use selvedge_spec::ir::Rule;
use within_edits::{WithinEdits, bounds_that_hold};

/// The unit of `--memory`, in bytes.
const MEBIBYTE: u64 = 1 << 20;

pub(super) struct Adviser<'l> {
    judge: Judge<'l>,
    options: &'l Options,
    report: &'l Report,
    /// The rules that are incomplete, with their grounds.
    incomplete: Vec<(&'l Entry, Ground<'l>)>,
    /// Those among them that need a proof, and have none.
    unproved: Vec<&'l Entry>,
}

impl<'l> Adviser<'l> {
    pub(super) fn new(judge: Judge<'l>, options: &'l Options, report: &'l Report) -> Self {
        let verdicts = judge.verdicts().filter(|(_, judgement)| judgement.verdict == Verdict::Incomplete);
        let incomplete: Vec<_> = verdicts.map(|(entry, judgement)| (entry, judgement.ground)).collect();

        let lacks_proof = |entry: &&Entry| {
            matches!(entry.asks, Asks::NoCounterexample { .. })
                && judge.needs_proof(entry)
                && judge.proofs(entry).is_err()
        };
        let unproved = incomplete.iter().map(|(entry, _)| *entry).filter(lacks_proof).collect();
        Self { judge, options, report, incomplete, unproved }
    }

    /// Returns `None` if the check holds or is violated.
    pub(super) fn next_step(&self) -> Option<NextStep> {
        if matches!(self.report.verdict, Verdict::Holds | Verdict::Violated) {
            return None;
        }

        // No `within` is proposed while a method that could refute the rule is missing, or has a run against it.
        let first = self
            .raise_limit()
            .or_else(|| self.raise_capacity())
            .or_else(|| self.shorten_path())
            .or_else(|| self.add_example())
            .or_else(|| self.install_solver())
            .or_else(|| self.refuse_mixed_tenants());
        let otherwise = || {
            self.prove_by_lemma()
                .map(|lemma| self.or_check_what_holds(lemma))
                .or_else(|| self.allow_outcome())
                .or_else(|| self.decide_rule())
                .unwrap_or_else(|| "check again with `--verbose`, which has the grounds of each verdict".to_owned())
        };

        let step = first.map(NextStep::new).or_else(|| self.claim_what_was_shown());
        Some(step.unwrap_or_else(|| NextStep::new(otherwise())))
    }

    /// Advises to raise or drop the limit that has ended the check.
    fn raise_limit(&self) -> Option<String> {
        let limits = self.options.limits;
        let of_rules = self.incomplete.iter().filter_map(|(entry, ground)| self.stop_of(entry, *ground));
        let stops: Vec<_> = self.report.stop.into_iter().chain(of_rules).collect();
        let has = |stop| stops.contains(&stop);

        // The solver leaves no stop in the ledger, so these two are also tested directly.
        let is_interrupted = has(Stop::Interrupted) || self.options.watch.is_interrupted();
        let is_late = has(Stop::Time) || limits.time.is_some_and(|time| self.report.seconds >= time.as_secs_f64());

        let without = |option| Some(format!("check again without `{option}`"));
        let option = match limits {
            _ if is_interrupted => return Some("check again, and let it finish".to_owned()),
            Limits { time: Some(time), .. } if is_late => format!("--timeout {}", 10 * time.as_secs().max(1)),
            Limits { depth: Some(_), .. } if has(Stop::Depth) => return without("--max-depth"),
            Limits { worlds: Some(_), .. } if has(Stop::Worlds) => return without("--max-worlds"),
            Limits { bytes: Some(_), .. } if has(Stop::Memory) => return without("--memory"),
            _ if has(Stop::Memory) => format!("--memory {}", 4 * (limits.max_bytes() / MEBIBYTE)),
            _ => return None,
        };
        Some(format!("check again with `{option}`"))
    }

    /// Returns the limit that has ended the work on an incomplete rule.
    fn stop_of(&self, entry: &Entry, ground: Ground<'_>) -> Option<Stop> {
        match ground {
            Ground::Search(bound) => self.judge.ledger.search(bound)?.stop,
            Ground::Unproved(Some(attempt)) if self.judge.demand.main.is_none() => {
                let gaps = &entry.attempted[attempt].gaps;
                match (&gaps.derived_bound, &gaps.arrangements.early_end) {
                    (Some(InDerivedBound::Unfinished { stop, .. }), _) => *stop,
                    (_, Some(EarlyEnd::Limit { stop, .. })) => Some(*stop),
                    _ => None,
                }
            }
            _ => None,
        }
    }

    /// Doubles the room for the messages that did not fit into the main bound.
    fn raise_capacity(&self) -> Option<String> {
        if self.report.verdict != Verdict::Incomplete {
            return None;
        }

        let main = self.judge.demand.main?;
        let system = &self.judge.ledger.declaration.lowered;
        let command = self.judge.ledger.search(main)?.command_with_full_inbox(system)?;

        let bound = &system.bounds[main];
        let entry = format!("{}.messages: {};", system.command(command).name, 2 * bound.messages.get(command.0)?);
        Some(format!("write `{entry}` in the bound `{}`", bound.name))
    }

    /// Advises on a rule whose path is known but too long. No solver and no lemma can help there.
    fn shorten_path(&self) -> Option<String> {
        let rule = self.rule_with(|gaps| gaps.overlong_run.is_some())?;
        Some(format!("check once with smaller limits in the guards, to see the run that decides `{rule}`"))
    }

    /// Advises on a rule whose search has had too few values of a Rust type. Another one may refute the rule.
    fn add_example(&self) -> Option<String> {
        let is_lack = |obstacle: &Obstacle| matches!(obstacle, Obstacle::TooFewValues(_));
        let rule = self.rule_with(|gaps| gaps.arrangements.obstacles.iter().any(is_lack))?;
        Some(format!("add another example after `like` to each Rust type that `{rule}` depends on"))
    }

    fn install_solver(&self) -> Option<String> {
        let system = &*self.judge.ledger.declaration.system;
        let may_have_rank = |entry: &Entry| match entry.id.rule() {
            RuleRef::Declared(index) if entry.rule.kind == Kind::Eventually => {
                RowLiveness::of_leads_to(system, index).is_some_and(|rule| rule.has_fairness())
            }
            _ => false,
        };
        self.judge.ledger.missing_solver.as_ref()?;
        self.unproved.iter().find(|entry| is_for_induction(entry) || may_have_rank(entry))?;

        let step = if cfg!(feature = "solver") {
            "install Z3 with `apt install z3` or `brew install z3`"
        } else {
            "remove `default-features = false` from the dependency `selvedge-engine`"
        };
        Some(step.to_owned())
    }

    /// Advises on a rule that a command with several tenants may break. No lemma can help there, and no run sends one.
    fn refuse_mixed_tenants(&self) -> Option<String> {
        self.rule_with(|gaps| gaps.induction.as_ref().is_some_and(|it| it.cause == InductionFailure::MixedTenants))?;
        edits_against_mixed_tenants(&self.judge.ledger.declaration.system)
    }

    /// Names a declared rule that is neither decided nor proved, and for which an attempt has such a gap.
    fn rule_with(&self, has_gap: impl Fn(&Gaps) -> bool) -> Option<&str> {
        let mut open = self.judge.verdicts().filter(|(entry, judgement)| {
            entry.rule.kind != Kind::Builtin && !matches!(judgement.ground, Ground::Path(_) | Ground::Proof(_))
        });
        let (entry, _) =
            open.find(|(entry, _)| entry.attempted.iter().any(|it| it.proof.is_none() && has_gap(&it.gaps)))?;
        Some(&entry.rule.name)
    }

    /// Advises on rules without a proof, if all of them have held within bounds.
    fn claim_what_was_shown(&self) -> Option<NextStep> {
        let first = self.unproved.first()?;
        // A proof that covers only the first rows of a bound lacks no lemma, and has no run against it.
        let mut findings = self.unproved.iter().flat_map(|entry| &entry.attempted);
        let seek = if !first.attempted.is_empty() && findings.all(|it| it.fixed_entity.is_some()) {
            "add a command that creates those rows".to_owned()
        } else {
            self.prove_by_lemma().unwrap_or_else(|| format!("look for a run that breaks `{}`", first.rule.name))
        };

        let Some(edits) = WithinEdits::of(&self.judge, &self.unproved) else {
            // `timers_advance` has no place for `within`.
            let bound = bounds_that_hold(&self.judge, first).into_iter().next()?;
            return Some(NextStep::new(format!("{seek}. Or check only what was shown, with `--bound {bound}`")));
        };

        let rules = &self.judge.ledger.declaration.system.rules;
        let is_limited = |rule: &&Rule| self.unproved.iter().any(|entry| entry.rule.name == rule.name.text);
        let loss = match rules.iter().filter(is_limited).find(|rule| rule.row_constraint().is_some()) {
            Some(rule) => format!(", although no SQL constraint or decoder tests `{}` then", rule.name),
            None => String::new(),
        };
        Some(NextStep { advice: format!("{seek}. Or claim only what was shown{loss}"), edits: edits.into_lines() })
    }

    /// Advises on a safety rule without a proof. Only the author can find its lemma.
    fn prove_by_lemma(&self) -> Option<String> {
        let rule = &self.unproved.iter().find(|entry| is_for_induction(entry))?.rule.name;
        let file = proof_path(&self.judge.ledger.declaration);
        Some(format!(
            "look for a run that breaks `{rule}`, and if there is none, prove it with a lemma in {}",
            file.display()
        ))
    }

    /// Advises on the first outcome that no run has reached, at all or in some state.
    fn allow_outcome(&self) -> Option<String> {
        let ledger = self.judge.ledger;
        let coverage = self.judge.coverage();
        let is_unmet =
            |rule: Builtin| self.judge.verdict(&ledger[rule.into()]).is_some_and(|it| it.verdict != Verdict::Holds);
        let missing = if is_unmet(Builtin::EveryOutcomeReached) {
            coverage.outcomes.missing.first()?
        } else if is_unmet(Builtin::EveryCellReached) {
            coverage.cells.missing.first()?
        } else {
            return None;
        };

        let allow = "#[allow(every_outcome_reached, reason = \"...\")]";
        let (missing, part) = match written_part(&ledger.declaration, missing) {
            Some(transition) => (transition, "transition"),
            None => (format!("`{missing}`"), "outcome"),
        };
        Some(format!(
            "see whether the guards let {missing} occur. If it need not, or only after very many steps, write `{allow}` before that {part}"
        ))
    }

    /// Advises on a declared rule whose premise no path has reached, or that no bound has decided.
    fn decide_rule(&self) -> Option<String> {
        let mut declared = self.judge.verdicts().filter(|(entry, _)| entry.rule.kind != Kind::Builtin);
        let (entry, judgement) = declared.find(|(_, judgement)| judgement.verdict != Verdict::Holds)?;
        let name = &entry.rule.name;

        let in_derived_bound = match (judgement.ground, self.judge.demand.main) {
            (Ground::Unproved(Some(attempt)), None) => entry.attempted[attempt].gaps.derived_bound.as_ref(),
            _ => None,
        };
        let may_be_vacuous = judgement.verdict == Verdict::Vacuous || matches!(judgement.ground, Ground::Proof(_));
        Some(match (entry.rule.kind, in_derived_bound) {
            (_, Some(InDerivedBound::Unfinished { counters, .. })) if !counters.is_empty() => {
                self.or_check_what_holds(format!("give {} fewer values", counters.join(" or ")))
            }
            (Kind::Eventually, Some(InDerivedBound::Unfinished { stop: Some(Stop::Worlds), .. })) => {
                format!("paste the derived bound, with values that get to the premise of `{name}` in fewer steps")
            }
            (Kind::Eventually, _) if self.judge.ledger.declaration.lowered.bounds.is_empty() => format!(
                "paste the derived bound, with inputs that get to the premise of `{name}`, and that its fair commands accept"
            ),
            _ if may_be_vacuous || entry.rule.kind.is_search() => {
                format!("write a bound with the values that get to `{name}`; if there are none, delete that rule")
            }
            _ => return None,
        })
    }

    /// Adds to some advice the options that select only the declared rules that hold, and the coverage if that does.
    fn or_check_what_holds(&self, advice: String) -> String {
        let holding = self.judge.verdicts().filter(|(entry, judgement)| {
            let is_listed = entry.rule.kind != Kind::Builtin || entry.id == Builtin::EveryOutcomeReached.into();
            is_listed && judgement.verdict == Verdict::Holds
        });
        let options: Vec<_> = holding.map(|(entry, _)| format!("--rule {}", entry.rule.name)).collect();
        if options.is_empty() {
            advice
        } else {
            format!("{advice}. Or check only what was shown, with `{}`", options.join(" "))
        }
    }
}

/// Returns true for an unproved rule that is neither about liveness nor `rows_come_back`.
fn is_for_induction(entry: &Entry) -> bool {
    entry.rule.kind != Kind::Eventually && entry.id != Builtin::RowsComeBack.into()
}
