//! Helpers: the tickets, checks of them, and the expected results of rules.

use crate::engine::support::check_narrowly;
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::{Report, RuleReport};
use selvedge_report::verdict::Verdict;

pub(crate) const ENGINES: [EngineChoice; 3] = [EngineChoice::Exact, EngineChoice::Walk, EngineChoice::Stateright];

/// A ticket waits, is parked and unparked, served and requeued, or thrown away.
const TICKETS: &str = include_str!("tickets.life");

/// The tickets with these rules.
#[track_caller]
pub(crate) fn tickets(rules: &str) -> Declaration {
    declared(&TICKETS.replace("// Rules come here.", rules))
}

/// The declaration in a `.life` text.
#[track_caller]
pub(crate) fn declared(text: &str) -> Declaration {
    Declaration::parse("test.life", text, false).unwrap_or_else(|refused| panic!("{}", refused.message))
}

/// Options for a check within this bound, with this engine and without limits.
pub(crate) fn within(bound: &str, engine: EngineChoice) -> Options {
    Options { bound: Some(bound.to_owned()), engine, ..Options::default() }
}

#[track_caller]
pub(crate) fn checked(declaration: &Declaration, options: &Options) -> Report {
    check_narrowly(declaration, options).unwrap_or_else(|refused| panic!("{}", refused.message))
}

/// Returns the rule with this name.
#[track_caller]
pub(crate) fn rule<'r>(report: &'r Report, name: &str) -> &'r RuleReport {
    report.rules.iter().find(|rule| rule.name == name).unwrap_or_else(|| panic!("no rule `{name}`"))
}

/// The result of a liveness rule: it holds, is vacuous, is undecided, or is violated by a run with these lengths of
/// stem and cycle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum End {
    Holds,
    Vacuous,
    Incomplete,
    Run(usize, usize),
}

#[track_caller]
pub(crate) fn end(rule: &RuleReport) -> End {
    match (rule.verdict, &rule.path, rule.loop_from) {
        (Verdict::Holds, None, None) => End::Holds,
        (Verdict::Vacuous, None, None) => End::Vacuous,
        (Verdict::Incomplete, None, None) => End::Incomplete,
        (Verdict::Violated, Some(path), Some(way)) => End::Run(way, path.len() - way),
        other => panic!("{}: {other:?}", rule.name),
    }
}
