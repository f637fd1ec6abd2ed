//! Helpers: declarations, checks of them, and access to reports.

use selvedge::Store;
use selvedge_engine::__private::check::{EngineChoice, check_subject, without_derived_bounds};
use selvedge_engine::__private::subject::{Generated, Subject};
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_engine::{CheckPlan, GeneratedSystem, Options};
use selvedge_model::loom_agent;
use selvedge_report::report::{Report, RuleReport};
use selvedge_report::verdict::Verdict;
use selvedge_spec::interpret::Input;
use selvedge_spec::ir::{CommandId, LoweredSystem};
use selvedge_systems::EXAMPLES;
use std::sync::Arc;

pub(crate) const ENGINES: [EngineChoice; 3] = [EngineChoice::Exact, EngineChoice::Walk, EngineChoice::Stateright];

/// The text of the door declaration.
pub(crate) const DOOR: &str = include_str!("door.life");

/// The comment in that text that tests replace by further rules.
const MORE: &str = "// More rules come here.";

/// The declaration in a `.life` text.
#[track_caller]
pub(crate) fn declared(text: &str) -> Declaration {
    Declaration::parse("test.life", text, false).unwrap_or_else(|refused| panic!("{}\n{text}", refused.message))
}

/// The declaration in a Rust text.
#[track_caller]
pub(crate) fn declared_rust(text: &str) -> Declaration {
    Declaration::parse("test.rs", text, false).unwrap_or_else(|refused| panic!("{}", refused.message))
}

/// The door with these additional rules.
#[track_caller]
pub(crate) fn door_with(rules: &str) -> Declaration {
    assert!(DOOR.contains(MORE));
    declared(&DOOR.replace(MORE, rules))
}

/// Changes one part of a text, which must occur exactly once. The spaces between words and before `=>` do not matter.
#[track_caller]
pub(crate) fn changed(text: &str, from: &str, to: &str) -> String {
    let (text, from) = (squeezed(text), squeezed(from));
    assert_eq!(text.matches(&from).count(), 1, "`{from}` is to be there once");
    text.replace(&from, to)
}

/// The text with single spaces, and with each `=>` on the line of its guard.
fn squeezed(text: &str) -> String {
    let mut squeezed = text.to_owned();
    while squeezed.contains("  ") {
        squeezed = squeezed.replace("  ", " ");
    }
    squeezed.replace("\n =>", " =>")
}

/// The declaration of `LoomAgent`, parsed from a changed text.
#[track_caller]
pub(crate) fn loom_agent(text: &str) -> Declaration {
    declared_rust(text)
}

/// The text of `LoomAgent`.
pub(crate) const LOOM_AGENT: &str = loom_agent::SOURCE;

/// Options for a check within this bound, with this engine and without limits.
pub(crate) fn within(bound: &str, engine: EngineChoice) -> Options {
    Options { bound: Some(bound.to_owned()), engine, ..Options::default() }
}

/// Checks the interpreter within the first bound.
#[track_caller]
pub(crate) fn interpreted(declaration: &Declaration, options: &Options) -> Report {
    check_narrowly(declaration, options).unwrap_or_else(|refused| panic!("{}", refused.message))
}

/// Checks a generated store against a declaration.
#[track_caller]
pub(crate) fn generated<S: Store + 'static>(declaration: &Declaration, options: &Options) -> Report {
    subject(declaration, options, |system, commands| Generated::<S>::new(Arc::clone(system), commands))
}

/// Checks any subject against a declaration.
#[track_caller]
pub(crate) fn subject<S: Subject>(
    declaration: &Declaration,
    options: &Options,
    make: impl FnOnce(&Arc<LoweredSystem>, &[(CommandId, Input)]) -> Result<S, String>,
) -> Report {
    check_subject(declaration, options, make).unwrap_or_else(|refused| panic!("{}", refused.message))
}

/// Returns the rule with this name.
#[track_caller]
pub(crate) fn rule<'r>(report: &'r Report, name: &str) -> &'r RuleReport {
    let found = report.rules.iter().find(|rule| rule.name == name);
    found.unwrap_or_else(|| panic!("no rule `{name}`; not applicable are {:?}", report.not_applicable))
}

/// The names of the rules with this verdict.
pub(crate) fn ended(report: &Report, verdict: Verdict) -> Vec<&str> {
    report.rules.iter().filter(|rule| rule.verdict == verdict).map(|rule| rule.name.as_str()).collect()
}

/// Asserts that the rule is violated, and the length of its path.
#[track_caller]
pub(crate) fn assert_violated(report: &Report, name: &str, steps: usize, what: &str) {
    assert_eq!(report.verdict, Verdict::Violated, "{what}");
    let violated = ended(report, Verdict::Violated);
    assert!(violated.contains(&name), "{what}: `{name}` is to be violated, not {violated:?}");
    let rule = rule(report, name);
    let path = rule.path.as_deref().map(<[_]>::len);
    assert_eq!(path, Some(steps), "{what}: steps to `{name}`: {}\n{:#?}", rule.detail, rule.path);
}

/// The options with the first declared bound, unless they name one.
fn in_one_bound(declaration: &Declaration, options: &Options) -> Options {
    let first = declaration.lowered.bounds.first().map(|bound| bound.name.text.clone());
    Options { bound: options.bound.clone().or(first), ..options.clone() }
}

/// Checks the interpreter within one bound, by default the first. If the options ask for no bound or none is declared,
/// it tries the proofs and the runs instead, without the derived bounds that could hide their faults.
pub(crate) fn check_narrowly(declaration: &Declaration, options: &Options) -> Result<Report, CommandError> {
    without_derived_bounds(CheckPlan::new()).check_interpreted(declaration, &in_one_bound(declaration, options))
}

/// Like [`check_narrowly`], for generated code.
pub(crate) fn check_generated_narrowly(
    system: &GeneratedSystem,
    declaration: &Declaration,
    options: &Options,
) -> Result<Report, CommandError> {
    system.check(declaration, &in_one_bound(declaration, options), without_derived_bounds(CheckPlan::new()))
}

/// The example system of this name.
pub(crate) fn example(name: &str) -> &'static GeneratedSystem {
    EXAMPLES.iter().map(|example| &example.system).find(|system| system.name == name).expect("it is an example")
}
