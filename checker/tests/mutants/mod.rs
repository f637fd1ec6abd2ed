//! Mutation testing of rules: some rule kills every mutant that behaves differently, and the others are proved
//! equivalent.

mod cli;
mod door;
mod loom_agent;
mod messages;
mod rows;

use selvedge_checker::__private::mutants::{Case, MutantResult, Survey, run};
use selvedge_engine::declaration::Declaration;
use std::collections::BTreeSet;

/// Surveys the mutants of a declaration without these rules.
#[track_caller]
fn survey(declaration: &Declaration, bound: &str, without: &[&str], threads: usize) -> Survey {
    let without: BTreeSet<String> = without.iter().map(|rule| (*rule).to_owned()).collect();
    run(declaration, Some(bound), &without, threads).unwrap_or_else(|refused| panic!("{}", refused.message))
}

/// The mutants with such a result.
fn those(survey: &Survey, is: impl Fn(&MutantResult) -> bool) -> Vec<&str> {
    survey.cases.iter().filter(|case| is(&case.fate)).map(|case| case.id.as_str()).collect()
}

#[track_caller]
fn case<'s>(survey: &'s Survey, id: &str) -> &'s Case {
    survey.cases.iter().find(|case| case.id == id).unwrap_or_else(|| panic!("no mutant is called `{id}`"))
}

/// Asserts which rule kills a mutant first, after how many steps, and within which bound.
#[track_caller]
fn assert_killed(survey: &Survey, id: &str, rule: &str, steps: usize, bound: &str) {
    match &case(survey, id).fate {
        MutantResult::Killed { rules, path_length, bound: within } => {
            assert_eq!((rules[0].as_str(), *path_length, within.as_str()), (rule, Some(steps), bound), "{id}");
        }
        other => panic!("`{id}` is not killed: {other:?}"),
    }
}
