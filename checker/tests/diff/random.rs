//! Random pairs of declarations.

use super::brute_force::{Difference, difference, replay};
use super::{compare, edits, parse};
use fastrand::Rng;
use selvedge_checker::__private::diff::{Concern, text};
use selvedge_report::verdict::Exit;
use selvedge_spec::ir::System;
use selvedge_tests::generator::{Drawn, Generator};
use selvedge_tests::{need, scaled};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The limit of worlds for each search. A small one makes more pairs undecided, and no answer wrong.
const SEARCHED_WORLDS: usize = 1_000;

/// Brute force tries up to about four times as many worlds.
const TRIED_WORLDS: usize = 25;

/// Declarations with all constructs, each as `selvedge diff` reads it.
fn declarations() -> impl Iterator<Item = (Drawn, Arc<System>)> {
    Generator::all().declarations().map(|drawn| {
        let system = parse(&drawn.text).expect("it is valid");
        (drawn, system)
    })
}

#[test]
fn verdicts_on_mutants_agree_with_brute_force() {
    need!(Z3);
    assert_agreement(true);
}

#[test]
fn verdicts_without_a_solver_agree_with_brute_force() {
    assert_agreement(false);
}

fn assert_agreement(has_z3: bool) {
    let pairs = declarations().flat_map(|(drawn, old)| {
        let mut random = Rng::with_seed(drawn.seed);
        let attempts = (0..5).filter_map(move |_| {
            let (name, mutant) = edits::mutant(&drawn, &mut random)?;
            Some((format!("{drawn}\n{}", mutant.text), name, Arc::clone(&old), parse(&mutant.text).ok()?))
        });
        attempts.take(2)
    });
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for (sources, name, old, new) in pairs.take(scaled(42)) {
        let compared = compare(&old, &new, has_z3, SEARCHED_WORLDS);
        let context = format!("{sources}\n{}", text(&compared, "old", "new"));
        let (old, new) = (old.service(), new.service());
        for change in &compared.changes {
            if let Some(witness) = &change.witness {
                let expected = if change.breaking { Difference::Breaks } else { Difference::Accepts };
                assert_eq!(replay(&old, &new, witness), expected, "{context}");
            } else {
                // Replies with several events, facts, and the parameters of queries, are compared by their form. So
                // are routes, which a changed view loses if it reads `now` or no longer keeps tenants apart.
                let is_by_form = change.concern == Concern::Wire && new.has_more_events()
                    || change.what.starts_with("the parameter")
                    || change.what.starts_with("a row of")
                    || change.what.starts_with("the route") && name.is_none();
                assert!(!change.breaking || is_by_form, "{context}");
            }
        }
        let found = || difference(&old, &new, name.as_deref(), TRIED_WORLDS);
        let (answer, allowed) = match compared.exit() {
            Exit::Holds if compared.changes.is_empty() => ("no change", Some(Difference::None)),
            Exit::Holds => ("compatible", Some(Difference::Accepts)),
            Exit::Violated => ("breaking", None),
            _ if found() == Difference::Breaks => ("undecided although brute force finds a break", None),
            _ => ("undecided", None),
        };
        assert!(allowed.is_none_or(|allowed| found() <= allowed), "{context}");
        *counts.entry(answer).or_default() += 1;
    }
    println!("mutants: {counts:?}");
    let has_passed = counts.contains_key("compatible") || counts.contains_key("no change");
    assert!(has_passed && counts.contains_key("breaking"), "both kinds of answer are tested: {counts:?}");
}

/// This needs no Z3.
#[test]
fn harmless_edits_are_decided() {
    type Edit = fn(&Drawn, &mut Rng) -> Option<String>;
    let edits: [(&str, Edit); 3] = [
        ("renamed", |drawn, _| Some(edits::renamed(drawn))),
        ("reordered", |drawn, random| Some(edits::reordered(drawn, random)?.text)),
        ("added", |drawn, random| Some(edits::with_added_command(drawn, random)?.text)),
    ];
    let count = scaled(42) / edits.len();
    for (kind, edit) in edits {
        let pairs = declarations().filter_map(|(drawn, old)| {
            let edited = edit(&drawn, &mut Rng::with_seed(drawn.seed)).filter(|edited| *edited != drawn.text)?;
            let new = parse(&edited).ok().filter(|new| new.has_more_events() == old.has_more_events())?;
            Some((format!("{drawn}\n{edited}"), old, new))
        });
        let mut undecided = 0;
        for (sources, old, new) in pairs.take(count) {
            let compared = compare(&old, &new, false, SEARCHED_WORLDS);
            let context = format!("{sources}\n{}", text(&compared, "old", "new"));
            // A new command can leave rows without a fact that clients were promised.
            if kind == "added" && compared.changes.iter().any(|change| change.what.starts_with("a row of")) {
                continue;
            }
            assert_ne!(compared.exit(), Exit::Violated, "{context}");

            // A rule about outside items is compared by its text, which has its states in the order of the entity.
            if kind == "reordered" && context.contains("compared only by their text") {
                continue;
            }
            let others = compared.changes.iter().filter(|change| !change.what.starts_with("the command `Also"));
            if compared.exit() != Exit::Holds || others.count() > 0 {
                println!("{context}");
                undecided += 1;
            }
        }
        println!("{kind}: {undecided} of {count} undecided");
        assert!(undecided * 50 <= count, "{kind}: {undecided} of {count} pairs are undecided");
    }
}
