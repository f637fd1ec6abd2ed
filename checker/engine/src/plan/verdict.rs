//! Turns the evidence of all methods into one report.
//!
//! With bounds, the report is that on the chosen one. Other methods widen the scopes of its rules, and add coverage and
//! counterexamples. Only an executed counterexample can make its verdict worse.

use super::run::PlanRun;
use crate::evidence::ProofFile;
use crate::memory::peak_bytes;
use crate::report::internal::{Omissions, add_coverage, judged, open_rules, proof_path};
use crate::report::{Extent, Report, RuleReport, UnboundedReport, VerdictScope};
use crate::rules::{Kind, rules_of};
use crate::support::numbers::grouped;
use crate::verdict::Verdict;

/// The results of the methods so far.
#[derive(Default)]
pub(super) struct MethodReports {
    /// The search within the chosen bound, which is the first by default.
    pub(super) chosen: Option<Report>,
    /// A command for whose messages that bound has too few slots.
    pub(super) overflowing_command: Option<String>,
    /// The names of further bounds with their searches; `None` if one is too large to begin.
    pub(super) others: Vec<(String, Option<Report>)>,
    /// The results without a bound, for each set of assumptions. The first has those of the chosen bound.
    pub(super) proofs: Vec<Report>,
    /// The plain check that has followed one with the demand for proofs.
    pub(super) plain: Option<Report>,
    /// The *start* of each bound: the index of the first bound that has the same first worlds.
    pub(super) starts: Vec<usize>,
    /// The start that each of the `proofs` assumes.
    starts_of_proofs: Vec<usize>,
}

impl PlanRun<'_> {
    /// Reports on the evidence so far; `None` before the first method has ended.
    pub(super) fn report(&self) -> Option<Report> {
        let reports = &self.reports;
        let mut report = match &reports.chosen {
            None => reports.proofs.first()?.clone(),
            Some(chosen) => reports.proof_in_place_of(chosen).unwrap_or_else(|| self.with_joint_coverage(chosen)),
        };
        report.declaration = self.declaration.clone();
        let false_where_skipped =
            reports.proofs.iter().flat_map(|it| Omissions::of(it).false_where_skipped.clone()).collect();
        let with_too_few_values =
            reports.proofs.iter().flat_map(|it| Omissions::of(it).with_too_few_values.clone()).collect();
        *Omissions::of_mut(&mut report) =
            Omissions { false_where_skipped, with_too_few_values, ..Omissions::default() };

        if reports.chosen.is_some() {
            if self.is_whole {
                reports.widen_scopes(&mut report);
                reports.add_other_bounds(&mut report, self.plan.rules);
                reports.add_counterexamples_of_bounds(&mut report);
                reports.add_counterexamples_beyond_bounds(&mut report);
            } else {
                reports.name_violations_beyond_bound(&mut report);
            }
        }
        if let Some(plain) = &reports.plain {
            add_counterexamples_of(plain, &mut report);
        }
        self.leave_out_unselected(&mut report);
        if self.is_whole
            && let Ok(file) = ProofFile::of(self.declaration)
        {
            demand_kept_proofs(file.proved, &mut report);
        }

        if !reports.others.is_empty() || !reports.proofs.is_empty() {
            report.seconds = self.started.elapsed().as_secs_f64();
            report.peak_bytes = peak_bytes();
        }
        Some(judged(report))
    }

    /// Adds the coverage of the other bounds in declared order, until nothing is vacuous or a rule is violated. Then adds
    /// that of the paths beyond them.
    fn with_joint_coverage(&self, chosen: &Report) -> Report {
        let mut report = chosen.clone();
        for (name, other) in &self.reports.others {
            if report.verdict != Verdict::Vacuous || report.steps == 0 {
                break;
            }
            let Some(other) = other else {
                report.method += &format!("; the bound `{name}` adds no coverage, because it cannot be checked");
                continue;
            };

            // A check that has seen a violation must not pass. Whoever has chosen a bound gets the report on that one.
            if other.verdict == Verdict::Violated {
                if self.options.bound.is_some() {
                    report.method +=
                        &format!("; the bound `{name}` adds no coverage, because a rule is violated in it");
                } else {
                    report = other.clone();
                    report.method +=
                        &format!("; searched because the bound `{}` does not reach everything", chosen.bound);
                }
                break;
            }

            let has_added = add_coverage(&mut report, other);
            if other.incomplete.is_some() {
                let worlds = grouped(other.worlds);
                report.method +=
                    &format!("; coverage includes an incomplete search of the bound `{name}` ({worlds} worlds)");
            } else if has_added {
                report.method += &format!("; coverage includes the bound `{name}`");
            }
        }

        if self.is_whole && report.verdict == Verdict::Vacuous && report.steps > 0 {
            let added = self.reports.proofs.iter().filter(|beyond| add_coverage(&mut report, beyond)).count();
            if added > 0 {
                report.method += "; coverage includes paths beyond the bounds";
            }
        }
        report
    }

    fn leave_out_unselected(&self, report: &mut Report) {
        // A rule that is missing from both lists counts as not examined.
        let is_declared = |name: &&String| self.declaration.system.rules.iter().any(|rule| rule.name.text == **name);
        for name in self.plan.rules.iter().filter(is_declared) {
            report.not_applicable.retain(|other| other != name);
        }

        for info in rules_of(&self.declaration.system).into_iter().filter(|info| !self.plan.selects(&info.name)) {
            // Every method evaluates the built-in rules, and a violation that was seen must not pass.
            if find(report, &info.name).is_some_and(is_refuted) {
                continue;
            }
            report.rules.retain(|rule| rule.name != info.name);
            report.findings.retain(|hazard| hazard.name != info.name);
            report.not_applicable.retain(|name| *name != info.name);
            report.not_applicable.push(info.name.clone());
            Omissions::of_mut(report).unselected_rules.push(info.name);
        }
    }
}

impl MethodReports {
    /// Notes the start of the next proof, and forgets that of an attempt which has left no report.
    pub(super) fn begin_proof(&mut self, start: usize) {
        self.starts_of_proofs.truncate(self.proofs.len());
        self.starts_of_proofs.push(start);
    }

    /// Stores the report of the latest proof, in place of an earlier version of it.
    pub(super) fn set_proof(&mut self, index: usize, report: Report) {
        self.proofs.truncate(index);
        self.proofs.push(report);
    }

    pub(super) fn other_reports(&self) -> impl Iterator<Item = &Report> {
        self.others.iter().filter_map(|(_, report)| report.as_ref())
    }

    /// Returns the proof if it holds where the search has run out of slots. It covers every run of the bound.
    fn proof_in_place_of(&self, chosen: &Report) -> Option<Report> {
        let command = self.overflowing_command.as_ref()?;
        let mut proof = self.proofs.first()?.clone();
        if proof.verdict != Verdict::Holds {
            return None;
        }

        proof.bound_says += &format!(
            " The bound `{}` has no room for all messages to `{command}`, so the check went on without a bound.",
            chosen.bound
        );
        Some(proof)
    }

    /// Says how far each rule holds.
    fn widen_scopes(&self, report: &mut Report) {
        if report.unbounded.is_none() {
            let beyond = self.proofs.first().and_then(|proof| proof.unbounded.clone()).unwrap_or_default();
            report.unbounded = Some(UnboundedReport { scopes: Vec::new(), ..beyond });
            for rule in report.rules.clone() {
                let proof = self.weakest_proof(&rule);
                widen_scope(report, rule, proof);
            }
        }
    }

    /// Returns a result that proves a rule, provided that there is one for every start. Otherwise it returns the failed
    /// attempt, if any. One for each start is enough, because a proof holds for all delays and for the greatest skews.
    fn weakest_proof(&self, rule: &RuleReport) -> Option<&Report> {
        let mut first = None;
        for start in &self.starts {
            let proofs = self.proofs.iter().zip(&self.starts_of_proofs);
            let mut attempts = proofs.filter(|(_, assumed)| *assumed == start).map(|(proof, _)| proof);
            let Some(proof) = attempts.clone().find(|proof| proves(proof, rule)) else { return attempts.next() };
            first.get_or_insert(proof);
        }
        first
    }

    /// Adds the rules that name other bounds: those that hold there, and those that the user has `asked` for by name. The
    /// latter hold only if they do in each bound that they name.
    fn add_other_bounds(&self, report: &mut Report, asked: &[String]) {
        for other in self.chosen.iter().chain(self.other_reports()) {
            for rule in other.rules.iter().filter(|rule| names_bounds(other, &rule.name)) {
                let is_asked = asked.contains(&rule.name);
                let counts = match find(report, &rule.name) {
                    None => rule.verdict == Verdict::Holds || is_asked,
                    Some(known) => is_asked && known.verdict == Verdict::Holds && rule.verdict == Verdict::Incomplete,
                };
                if counts {
                    report.findings.extend(other.findings.iter().filter(|it| it.name == rule.name).cloned());
                    set_rule(report, rule.clone(), within(&other.bound, String::new()));
                }
            }
        }

        let system = report.declaration.system.clone();
        for bound in &system.bounds[1..] {
            let is_complete = |other: &Report| other.bound == bound.name.text && other.incomplete.is_none();
            if !self.other_reports().any(is_complete) {
                Omissions::of_mut(report).unfinished_bounds.push(bound.name.text.clone());
            }
        }
    }

    fn add_counterexamples_of_bounds(&self, report: &mut Report) {
        for other in self.other_reports() {
            for rule in other.rules.iter().filter(|rule| rule.verdict == Verdict::Violated) {
                if is_violated(report, &rule.name) {
                    continue;
                }

                // A missing example may be due to the size of a bound.
                if is_refuted(rule) {
                    set_rule(report, rule.clone(), within(&other.bound, String::new()));
                    if !names_bounds(report, &rule.name) {
                        self.advise_on_bound(report);
                    }
                } else {
                    note(
                        report,
                        format!("`{}` lacks a path within the bound `{1}`: see `--bound {1}`.", rule.name, other.bound),
                    );
                }
            }
        }
    }

    /// Adds the paths that keep the first rows and delays of some bound, but not its keys and values.
    fn add_counterexamples_beyond_bounds(&self, report: &mut Report) {
        for proof in &self.proofs {
            for rule in proof.rules.iter().filter(|rule| is_refuted(rule)) {
                if !is_violated(report, &rule.name)
                    && !names_bounds(report, &rule.name)
                    && let Some(scope) = proof.scope(&rule.name)
                {
                    set_rule(report, rule.clone(), scope.clone());
                    self.advise_on_bound(report);
                }
            }
        }
    }

    /// Names what a failed proof has refuted, for a caller who has asked about one bound. Its paths may leave that bound.
    fn name_violations_beyond_bound(&self, report: &mut Report) {
        let Some(reason) = &mut report.incomplete else { return };
        for rule in self.proofs.iter().flat_map(|proof| &proof.rules).filter(|rule| is_refuted(rule)) {
            *reason += &format!("; `--unbounded` shows a path that breaks `{}`", rule.name);
        }
    }

    /// Tells those who meant only the chosen bound how to say so.
    fn advise_on_bound(&self, report: &mut Report) {
        if let Some(Report { bound, incomplete: None, .. }) = &self.chosen {
            let remedy = format!("write `within {bound}` after the rule's name, or use `--bound {bound}`");
            note(report, format!("A path leaves the bound `{bound}`. To claim only that bound, {remedy}."));
        }
    }
}

fn add_counterexamples_of(plain: &Report, report: &mut Report) {
    for rule in plain.rules.iter().filter(|rule| is_refuted(rule)) {
        if !is_violated(report, &rule.name) {
            let scope = plain.scope(&rule.name).cloned().unwrap_or_else(|| within(&plain.bound, String::new()));
            set_rule(report, rule.clone(), scope);
        }
    }
}

/// Lets a rule that the proof file lists as proved fail the check without a proof.
fn demand_kept_proofs(proved: Vec<String>, report: &mut Report) {
    let lost: Vec<_> = open_rules(report).into_iter().filter(|name| proved.iter().any(|it| it == name)).collect();
    if !lost.is_empty() {
        let text = format!(
            "No longer proved, although {} says so: `{}`. To accept that, delete the line, or check with `--keep-proofs`.",
            proof_path(&report.declaration).display(),
            lost.join("`, `")
        );
        note(report, text);
    }
    Omissions::of_mut(report).with_kept_proofs = proved;
}

/// Gives a rule the scope of its proof, or else that of the bound with the reason why there is no proof.
fn widen_scope(report: &mut Report, mut rule: RuleReport, proof: Option<&Report>) {
    if rule.verdict == Verdict::Violated || rule.kind.is_search() {
        return;
    }
    let verdict = proof.and_then(|proof| find(proof, &rule.name)).map(|rule| rule.verdict);
    let scope = proof.and_then(|proof| proof.scope(&rule.name));

    if let Some(scope) = scope
        && proof.is_some_and(|proof| proves(proof, &rule))
    {
        if rule.verdict == Verdict::Vacuous {
            "no step breaks the rule, but no bound reaches its premise".clone_into(&mut rule.detail);
        } else if rule.verdict == Verdict::Incomplete && verdict == Some(Verdict::Holds) {
            rule.verdict = Verdict::Holds;
            rule.detail.clear();
        }
        set_rule(report, rule, scope.clone());
    } else if rule.verdict == Verdict::Holds && rule.kind != Kind::Builtin {
        let reason = scope.map(|scope| scope.reason.clone()).unwrap_or_default();
        let scope = within(&report.bound, reason);
        set_rule(report, rule, scope);
    }
}

fn proves(proof: &Report, rule: &RuleReport) -> bool {
    let verdict = find(proof, &rule.name).map(|rule| rule.verdict);
    // This extent also marks a proof that something is never reached, which a built-in rule would report as vacuous.
    let is_unbroken =
        if rule.kind == Kind::Builtin { verdict == Some(Verdict::Holds) } else { verdict != Some(Verdict::Violated) };
    is_unbroken && proof.scope(&rule.name).is_some_and(|scope| scope.extent == Extent::Unbounded)
}

/// Replaces the verdict and the scope of a rule, or adds them in the order of the rules.
fn set_rule(report: &mut Report, rule: RuleReport, scope: VerdictScope) {
    let scopes = &mut report.unbounded.get_or_insert_default().scopes;
    scopes.retain(|(name, _)| *name != rule.name);
    scopes.push((rule.name.clone(), scope));
    report.not_applicable.retain(|name| *name != rule.name);

    if let Some(known) = report.rules.iter_mut().find(|known| known.name == rule.name) {
        *known = rule;
    } else {
        let earlier = rules_of(&report.declaration.system).into_iter().take_while(|info| info.name != rule.name);
        let position = earlier.filter(|info| find(report, &info.name).is_some()).count();
        report.rules.insert(position, rule);
    }
}

fn note(report: &mut Report, text: String) {
    let notes = &mut report.unbounded.get_or_insert_default().notes;
    if !notes.contains(&text) {
        notes.push(text);
    }
}

fn within(bound: &str, reason: String) -> VerdictScope {
    VerdictScope { extent: Extent::Bound, bound: Some(bound.to_owned()), reason }
}

fn find<'r>(report: &'r Report, name: &str) -> Option<&'r RuleReport> {
    report.rules.iter().find(|rule| rule.name == name)
}

fn is_violated(report: &Report, name: &str) -> bool {
    find(report, name).is_some_and(|rule| rule.verdict == Verdict::Violated)
}

/// Returns true if a rule has a counterexample.
fn is_refuted(rule: &RuleReport) -> bool {
    rule.verdict == Verdict::Violated && rule.path.is_some()
}

/// Returns true if the rule of this name has a `within`.
fn names_bounds(report: &Report, name: &str) -> bool {
    report.declaration.system.rules.iter().any(|rule| rule.name.text == name && !rule.within.is_empty())
}
