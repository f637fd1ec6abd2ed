//! The results of all mutants as text for people.
//!
//! A *mutant* is the system with one fault, and an *operator* is a kind of fault. A `Survey` has a `Case` for each
//! mutant. That is *killed* if it violates a rule, *equivalent* if it provably behaves as the system does, and has
//! *survived* if it differs but violates no rule. The comparison with the unchanged declaration can kill a mutant too,
//! so `OwnRules` says which faults the declared rules find without it.

use super::super::{Case, MutantResult, OwnRules, Proof, Survey};
use super::{OperatorEntry, ResultCounts, by_operator, why};
use crate::mutants::random_runs::NO_BOUND;
use selvedge_engine::__private::support::numbers::{grouped, plural};
use std::collections::BTreeMap;
use std::fmt::{Display, Write as _};

/// The maximum number of faults that are listed as missed by the declared rules, unless all are asked for.
const MAX_MISSED: usize = 20;

/// The results as text; `verbose` includes the killed mutants.
#[must_use]
pub fn text(survey: &Survey, verbose: bool) -> String {
    text_with(survey, None, verbose)
}

/// The results as text, with what the declared rules find by themselves.
pub(crate) fn text_with(survey: &Survey, declared_rules: Option<&OwnRules>, verbose: bool) -> String {
    let mut text = format!("{} ({})\n", survey.system, survey.path);
    let scope = if survey.bounds.is_empty() { within(NO_BOUND) } else { format!("within {}", quoted(&survey.bounds)) };
    let _ = writeln!(text, "mutants of the interpreted declaration {scope}");
    if !survey.left_out.is_empty() {
        let _ = writeln!(text, "skipped {}, where the unchanged declaration violates a rule", quoted(&survey.left_out));
    }
    if !survey.without.is_empty() {
        let _ = writeln!(text, "ignored rules: {}", quoted(&survey.without));
    }
    text.push('\n');
    write_operators(&mut text, survey);
    write_killers(&mut text, survey);
    write_equivalents(&mut text, survey);
    if verbose {
        write_results(&mut text, survey, "killed", killed);
    }
    write_results(&mut text, survey, "undecided", undecided);
    write_results(&mut text, survey, "survived", survived);
    if let Some(declared_rules) = declared_rules {
        write_own_rules(&mut text, declared_rules, verbose);
    }
    let _ = writeln!(text, "{}", summary(survey));
    text
}

fn write_own_rules(text: &mut String, declared_rules: &OwnRules, verbose: bool) {
    let OwnRules { scope, found, missed } = declared_rules;
    if !missed.is_empty() {
        let shown = if verbose { missed.len() } else { missed.len().min(MAX_MISSED) };
        let _ = writeln!(text, "found only by the comparison with the declaration\n  {}", missed[..shown].join("\n  "));
        if shown < missed.len() {
            let _ = writeln!(text, "  and {} more, which `--verbose` lists", missed.len() - shown);
        }
        text.push('\n');
    }

    let all = plural(found.len() + missed.len(), "fault");
    let _ = writeln!(text, "the declared rules alone find {} of {all} in the declaration, {scope}", found.len());
}

fn quoted(names: &[String]) -> String {
    names.iter().map(|name| format!("`{name}`")).collect::<Vec<_>>().join(", ")
}

fn write_operators(text: &mut String, survey: &Survey) {
    // Most surveys decide every mutant, and need no column for the others.
    let has_undecided = ResultCounts::count(&survey.cases).undecided > 0;
    let last = |cell: &dyn Display| if has_undecided { format!(" {cell:>9}") } else { String::new() };
    let head = format!("{:<22} {:>7} {:>7} {:>10} {:>8}", "fault", "mutants", "killed", "equivalent", "survived");
    let _ = writeln!(text, "  {head}{}", last(&"undecided"));
    for OperatorEntry { name: operator, says, counts } in by_operator(survey) {
        let ResultCounts { planted, killed, equivalent, survived, undecided } = counts;
        let undecided = last(&undecided);
        let _ = writeln!(
            text,
            "  {operator:<22} {planted:>7} {killed:>7} {equivalent:>10} {survived:>8}{undecided}  {says}"
        );
    }
    text.push('\n');
}

/// The mutants that one rule was the first to kill.
#[derive(Default)]
struct KillTally {
    count: usize,
    longest_path: Option<usize>,
}

/// Writes a table of the rules that have killed mutants, most first.
fn write_killers(text: &mut String, survey: &Survey) {
    let mut by_rule: BTreeMap<&str, KillTally> = BTreeMap::new();
    for case in &survey.cases {
        if let MutantResult::Killed { rules, path_length, .. } = &case.fate {
            let tally = by_rule.entry(rules.first().map_or("", String::as_str)).or_default();
            tally.count += 1;
            tally.longest_path = tally.longest_path.max(*path_length);
        }
    }
    let mut killers: Vec<_> = by_rule.into_iter().collect();
    killers.sort_by_key(|(_, tally)| std::cmp::Reverse(tally.count));

    let _ = writeln!(text, "  {:<28} {:>7} {:>13}", "first rule to find it", "mutants", "longest path");
    for (rule, KillTally { count, longest_path }) in killers {
        let longest = longest_path.map_or("none".to_owned(), |longest| longest.to_string());
        let _ = writeln!(text, "  {rule:<28} {count:>7} {longest:>13}");
    }
    text.push('\n');
}

/// The equivalent mutants, grouped by their proofs.
fn write_equivalents(text: &mut String, survey: &Survey) {
    let mut proved: Vec<(&[Proof], Vec<&Case>)> = Vec::new();
    for case in &survey.cases {
        if let MutantResult::Equivalent(proofs) = &case.fate {
            match proved.iter_mut().find(|(other, _)| other == proofs) {
                Some((_, cases)) => cases.push(case),
                None => proved.push((proofs, vec![case])),
            }
        }
    }

    for (proofs, cases) in proved {
        let bounds: Vec<_> =
            proofs.iter().map(|proof| format!("in all {} worlds of `{}`", proof.worlds, proof.bound)).collect();
        let scope =
            if bounds.is_empty() { "for every value and any number of rows".to_owned() } else { bounds.join(" and ") };
        let _ = writeln!(text, "equivalent: the same rows, views and replies {scope}");
        for case in cases {
            let _ = writeln!(text, "  {}\n    {}", case.id, why(case.operator));
        }
        text.push('\n');
    }
}

/// Writes a section with the mutants for whose result `words` has a description.
fn write_results(text: &mut String, survey: &Survey, title: &str, words: impl Fn(&MutantResult) -> Option<String>) {
    let selected = survey.cases.iter().filter_map(|case| Some((&case.id, words(&case.fate)?)));
    let lines: Vec<String> = selected.map(|(id, words)| format!("  {id}\n    {words}\n")).collect();
    if !lines.is_empty() {
        let _ = writeln!(text, "{title}\n{}", lines.concat());
    }
}

fn within(bound: &str) -> String {
    if bound == NO_BOUND { "in random runs".to_owned() } else { format!("within `{bound}`") }
}

fn killed(fate: &MutantResult) -> Option<String> {
    let MutantResult::Killed { rules, path_length, bound } = fate else { return None };
    let path = path_length.map_or("without a path".to_owned(), |length| format!("after {}", plural(length, "step")));
    Some(format!("{path} {}: {}", within(bound), rules.join(", ")))
}

fn undecided(fate: &MutantResult) -> Option<String> {
    match fate {
        MutantResult::Undecided { bound } => {
            Some(format!("`{bound}` has too many worlds to compare, or leaves out commands"))
        }
        MutantResult::Unnoticed { bound } if bound == NO_BOUND => {
            Some("no random run shows a difference; only a bound can prove that there is none".to_owned())
        }
        MutantResult::Unnoticed { bound } => {
            Some(format!("no rule is violated within `{bound}`, and zones prove no equivalence"))
        }
        _ => None,
    }
}

fn survived(fate: &MutantResult) -> Option<String> {
    let MutantResult::Survived { bound, shows_after } = fate else { return None };
    Some(format!("differs after {} {}, and no rule is violated", plural(*shows_after, "step"), within(bound)))
}

fn summary(survey: &Survey) -> String {
    let ResultCounts { planted, killed, equivalent, survived, undecided } = ResultCounts::count(&survey.cases);
    if planted == 0 {
        return "no mutants: there is nothing to change".to_owned();
    }
    let [killed, equivalent, survived] = [killed, equivalent, survived].map(grouped);
    let undecided = if undecided > 0 { format!(", {} undecided", grouped(undecided)) } else { String::new() };
    let is_interrupted = survey.cases.iter().any(|case| case.fate == MutantResult::Interrupted);
    let interrupted = if is_interrupted { "; interrupted" } else { "" };
    format!(
        "{}: {killed} killed, {equivalent} proved equivalent{undecided}, {survived} survived{interrupted}",
        plural(planted, "mutant")
    )
}
