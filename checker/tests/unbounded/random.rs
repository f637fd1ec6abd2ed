//! Random declarations: no check within a bound contradicts a check without one.
//!
//! `SELVEDGE_DECLARATIONS=10000` sets their number. A failing test names the seed, and `SELVEDGE_SEED` continues from it.

use crate::unbounded::support::{
    certificate, checked, confirm, declared, has_z3, invariants, shown, unbounded, with_rules,
};
use crate::unbounded::{draw, draw_accounts};
use selvedge_engine::check::{EngineChoice, Options};
use selvedge_engine::declaration::Declaration;
use selvedge_engine::limits::Limits;
use selvedge_engine::report::{Extent, Report};
use selvedge_engine::rules::Kind;
use selvedge_engine::verdict::Verdict;
use selvedge_tests::asked_or;
use std::collections::BTreeMap;

/// The valid declarations with their seeds: without a bound, and the text with bounds.
pub(crate) fn declarations() -> impl Iterator<Item = (u64, Declaration, String)> {
    (0..).filter_map(|seed| {
        let (text, with_bound) = draw::declaration(seed);
        Some((seed, Declaration::parse("random.life", &text, false).ok()?, with_bound))
    })
}

/// The most arrangements of one search.
pub(crate) const ARRANGEMENTS: usize = 100;

/// Each engine with the most worlds that it explores in a bound.
const ENGINES: [(EngineChoice, usize); 3] =
    [(EngineChoice::Exact, 5000), (EngineChoice::Walk, 200), (EngineChoice::Stateright, 200)];

fn limits(worlds: usize) -> Limits {
    Limits { worlds: Some(worlds), ..Limits::default() }
}

#[test]
fn no_bound_contradicts_a_proof() {
    let (has_z3, mut counts) = (has_z3(), BTreeMap::new());
    let mut count = |what: &str, number| *counts.entry(what.to_owned()).or_insert(0) += number;
    let first = asked_or("SELVEDGE_SEED", 0);
    let asked = asked_or("SELVEDGE_DECLARATIONS", 60);
    for (seed, declaration, with_bounds) in declarations().take(asked).filter(|(seed, ..)| *seed >= first) {
        let mut options = Options { limits: limits(ARRANGEMENTS), ..unbounded() };
        // The solver takes much longer than the searches.
        let uses_solver = has_z3 && seed % 10 == 0;
        options.unbounded.solver = (!uses_solver).then(|| "./no-solver".into());
        options.unbounded.certificate = uses_solver;
        let report = checked(&declaration, &options);
        let pasted = Declaration::parse("random.life", &with_rules(&with_bounds, invariants(&report)), false);
        let mut result =
            pasted.map_err(|refusal| refusal.message).and_then(|it| compare_with_bounds(&report, &it, &mut count));
        if uses_solver {
            result = result.and(confirm(certificate(&report)).map(|questions| count("questions to Z3", questions)));
        }
        if let Err(fault) = result {
            panic!("seed {seed}: {fault}\n{with_bounds}\n{}", shown(&report));
        }
    }
    let summary: Vec<_> = counts.iter().map(|(what, count)| format!("{count} {what}")).collect();
    println!("compared: {}", summary.join(", "));
    assert!(counts["proofs that a whole bound confirms"] >= 50 && counts["paths"] >= 50, "{counts:?}");
}

#[test]
#[ignore = "slow: needs Z3"]
fn no_bound_contradicts_a_proof_with_inferred_invariants() {
    if !has_z3() {
        return;
    }
    let mut counts = BTreeMap::new();
    let mut count = |what: &str, number| *counts.entry(what.to_owned()).or_insert(0) += number;
    // One of these takes as long as ten of the other declarations with Z3.
    let asked = asked_or::<u64>("SELVEDGE_DECLARATIONS", 40) / 10;
    for seed in 0..asked {
        let (text, with_bounds) = draw_accounts::declaration(seed);
        let mut options = Options { limits: limits(ARRANGEMENTS), ..unbounded() };
        options.unbounded.certificate = seed % 10 == 0;
        let report = checked(&declared(&text), &options);
        let result =
            compare_with_bounds(&report, &declared(&with_rules(&with_bounds, invariants(&report))), &mut count);
        if let Err(fault) = result.and(confirm(certificate(&report))) {
            panic!("seed {seed}: {fault}\n{with_bounds}\n{}", shown(&report));
        }
    }
    let summary: Vec<_> = counts.iter().map(|(what, count)| format!("{count} {what}")).collect();
    println!("compared accounts: {}", summary.join(", "));
    assert!(counts["inferred invariants"] > 0 && counts["proofs that a whole bound confirms"] > 0, "{counts:?}");
}

#[test]
#[ignore = "slow: needs Z3"]
fn no_bound_contradicts_a_proof_about_records_as_keys() {
    let asked = asked_or("SELVEDGE_DECLARATIONS", 8);
    let drawn = (0..).filter_map(|seed| Some((seed, crate::random::sound(seed, crate::random::draw::Draw::keyed)?)));
    let mut decided = 0;
    for (seed, (text, declaration)) in drawn.take(asked) {
        let mut options = Options { limits: limits(ARRANGEMENTS), ..unbounded() };
        options.unbounded.solver = (!has_z3() || seed % 2 == 1).then(|| "./no-solver".into());
        let report = checked(&declaration, &options);
        let mut count =
            |what: &str, number| decided += if what == "paths" || what.starts_with("proofs by") { number } else { 0 };
        if let Err(fault) = compare_with_bounds(&report, &declaration, &mut count) {
            panic!("seed {seed}: {fault}\n{text}\n{}", shown(&report));
        }
    }
    assert!(decided > 0, "no rule has a proof or a path");
}

/// Compares a report with those of every engine in every bound.
fn compare_with_bounds(
    report: &Report,
    declaration: &Declaration,
    count: &mut dyn FnMut(&str, usize),
) -> Result<(), String> {
    let text = shown(report);
    if let Some(fault) =
        ["could not be replayed", "a step failed", "the solver "].into_iter().find(|it| text.contains(it))
    {
        return Err(fault.to_owned());
    }
    let mut others = Vec::new();
    for bound in &declaration.system.bounds {
        count("bounds", 1);
        for (engine, worlds) in ENGINES {
            let bound = Some(bound.name.text.clone());
            let options = Options { bound, engine, limits: limits(worlds), threads: Some(1), ..Options::default() };
            let bounded = checked(declaration, &options);
            compare(report, &bounded).map_err(|fault| format!("{fault}\n{}", shown(&bounded)))?;
            count(&format!("bounds that {} completed", engine.word()), bounded.incomplete.is_none().into());
            others.extend(bounded.rules);
        }
    }
    count("inferred invariants", invariants(report).len());
    count("paths", report.rules.iter().filter(|rule| rule.path.is_some()).count());
    for rule in report.rules.iter().filter(|rule| rule.kind != Kind::Builtin && rule.path.is_none()) {
        let scope = report.scope(&rule.name).expect("each rule has a scope");
        if scope.extent == Extent::Unbounded {
            count(if scope.reason.contains("induction") { "proofs by induction" } else { "proofs by search" }, 1);
            count("proofs with inferred invariants", scope.reason.contains("inferred").into());
            let is_confirmed = others.iter().any(|other| other.name == rule.name && other.verdict == rule.verdict);
            count("proofs that a whole bound confirms", is_confirmed.into());
        } else {
            count("open rules", 1);
        }
    }
    Ok(())
}

fn compare(report: &Report, bounded: &Report) -> Result<(), String> {
    let Declaration { system, text, .. } = &report.declaration;
    let has_shortest_paths = !system.computes_numbers() && !text.contains("y in E") && !system.relates_rows();
    for other in &bounded.rules {
        if other.name.starts_with("inferred_") && other.path.is_some() {
            return Err(format!("the bound contradicts `{}`", other.name));
        }
        let Some(rule) = report.rules.iter().find(|rule| rule.name == other.name) else { continue };
        if report.scope(&rule.name).is_some_and(|scope| scope.extent == Extent::Unbounded) {
            let is_unreached = matches!(rule.verdict, Verdict::Vacuous | Verdict::Violated);
            if other.path.is_some() || is_unreached && other.verdict == Verdict::Holds {
                return Err(format!("the bound contradicts `{}`", rule.name));
            }
        } else if let (true, Some(path), Some(other)) = (has_shortest_paths, &rule.path, &other.path)
            && other.len() < path.len()
        {
            return Err(format!("the bound has a shorter path for `{}`", rule.name));
        }
    }
    Ok(())
}
