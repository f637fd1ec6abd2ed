//! Puts a ledger into words. Nothing here decides a verdict, and no method reads the result.
//!
//! | module | writes |
//! |---|---|
//! | this one | the parts about the whole check |
//! | `rule`, `grounds` | the verdict on one rule, and its footnote |
//! | `method`, `incomplete`, `further_bounds` | how the main bound was searched, why that is not finished, and what other bounds add |
//! | `attempts`, `notes` | the summary of the proofs, and the remarks |

mod attempts;
mod further_bounds;
mod grounds;
mod incomplete;
mod method;
mod notes;
mod rule;

pub(crate) use incomplete::why_unfinished;
#[cfg(feature = "solver")]
pub(crate) use notes::row_limits_text;
pub(crate) use selvedge_report::report::*;

use crate::ledger::{BoundSearch, Claims, Demand, Judge, Ledger};
use crate::memory::peak_bytes;
use crate::verdict::Verdict;
use rule::JudgedRule;
use selvedge_spec::interpret;

/// Reports on what a ledger has so far. It must have the search of the main bound, or else an attempt.
pub(crate) fn report(ledger: &Ledger, demand: &Demand) -> Report {
    let judge = Judge::new(ledger, demand);
    let mut report = without_sizes(&judge);
    add_rules(&judge, &mut report);

    match demand.main {
        Some(bound) => {
            describe_search(&judge, ledger.search(bound).expect("the main bound is searched first"), &mut report);
        }
        None => attempts::describe(&judge, &mut report),
    }
    judged(report)
}

fn without_sizes(judge: &Judge<'_>) -> Report {
    let Judge { ledger, demand, .. } = judge;
    let coverage = judge.coverage();
    let declaration = &ledger.declaration;
    let beyond_bound = || UnboundedReport {
        scopes: Vec::new(),
        notes: notes::notes(judge),
        certificate: ledger.certificate.clone(),
        // The invariants of different attempts can share a name.
        invariants: ledger.attempts.first().map(|attempt| attempt.invariants.clone()).unwrap_or_default(),
    };

    Report {
        declaration: declaration.clone(),
        system: declaration.system.name.text.clone(),
        path: declaration.path.clone(),
        bound: ReportBound::Unbounded { summary: String::new() },
        looks_beyond_bound: demand.claims == Claims::AsDeclared,
        engine: ReportEngine::Chosen(ledger.engine),
        subject: SubjectKind::Nothing,
        verdict: Verdict::Incomplete,
        incomplete: None,
        stop: None,
        method: String::new(),
        orbits: None,
        factors: Vec::new(),
        commands: 0,
        worlds: 0,
        steps: 0,
        depth: 0,
        coverage: coverage.clone(),
        cells: CellReport::all(&declaration.lowered, coverage),
        rules: Vec::new(),
        not_applicable: Vec::new(),
        unselected_rules: Vec::new(),
        findings: Vec::new(),
        seconds: ledger.started.elapsed().as_secs_f64(),
        peak_bytes: peak_bytes(),
        unbounded: demand.counts_attempts().then(beyond_bound),
        missing_solver: ledger.missing_solver.clone(),
        next_step: None,
    }
}

fn add_rules(judge: &Judge<'_>, report: &mut Report) {
    for entry in judge.ledger.entries() {
        let name = &entry.rule.name;
        let Some(judgement) = judge.verdict(entry) else {
            report.not_applicable.push(name.clone());
            if !entry.is_selected {
                report.unselected_rules.push(name.clone());
            }
            continue;
        };

        let judged = JudgedRule { judge, entry, judgement };
        if let Some(unbounded) = &mut report.unbounded {
            unbounded.scopes.extend(judged.scope().map(|scope| (name.clone(), scope)));
        }
        let rule = judged.report();
        if rule.is_found_hazard() {
            report.findings.push(FoundHazard::of(&rule));
        }
        report.rules.push(rule);
    }
}

/// Gives a report the sizes and the method of the search of its main bound.
fn describe_search(judge: &Judge<'_>, search: &BoundSearch, report: &mut Report) {
    let system = &judge.ledger.declaration.lowered;
    let bound = &system.bounds[search.bound];
    let factors = interpret::factors(system, bound);

    report.bound = ReportBound::of(bound);
    report.subject = search.subject;
    report.incomplete = why_unfinished(system, search).map(|reason| reason + &further_bounds::violations_beyond(judge));
    report.stop = search.stop;
    report.method = method::method_of(search) + &further_bounds::contributions(judge, search);
    report.orbits = search.method.orbits();
    report.factors = factors.iter().map(|it| (system.command(it.command).name.text.clone(), it.count())).collect();
    report.commands = search.command_count;
    report.worlds = usize::try_from(search.worlds).unwrap_or(usize::MAX);
    report.steps = search.steps;
    report.depth = search.depth;

    // The rate of a single search should not include the time for its preparation.
    if judge.ledger.searches.len() == 1 && judge.ledger.attempts.is_empty() {
        report.seconds = search.took.as_secs_f64();
    }
}
