//! Declarations of public TLA+ specifications, whose numbers of worlds are known from their authors.
//!
//! Each specification of <https://github.com/tlaplus/Examples> begins with all of its rows. The files here say so with
//! `start`. Those in `created` have a command that creates the rows, and the worlds before it add to the number.

mod paths;

use crate::engine::support::check_narrowly;
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use std::path::Path;

/// A specification and its result.
struct Known {
    file: &'static str,
    /// The specification, and the origin of the number.
    origin: &'static str,
    /// The number of distinct states.
    worlds: usize,
    /// The number of worlds in which commands create the rows, in the file in `created`.
    extra: usize,
    /// The rule that is violated, and the length of its shortest path. In `created`, that is longer by `extra` steps.
    violated: Option<(&'static str, usize)>,
}

const fn known(
    file: &'static str,
    origin: &'static str,
    worlds: usize,
    extra: usize,
    violated: Option<(&'static str, usize)>,
) -> Known {
    Known { file, origin, worlds, extra, violated }
}

const KNOWN: [Known; 14] = [
    known("tcommit", "transaction_commit/TCommit", 34, 1, None),
    known("twophase", "transaction_commit/TwoPhase", 288, 1, None),
    known("diehard", "DieHard/DieHard, by a search of its own", 16, 1, Some(("four", 6))),
    known("missionaries", "MissionariesAndCannibals, by a search of its own", 64, 7, Some(("solved", 11))),
    known("hanoi", "tower_of_hanoi/Hanoi", 243, 5, Some(("solved", 31))),
    known("ewd840", "ewd840/EWD840", 302, 1, None),
    known("peterson", "locks_auxiliary_vars/Peterson", 42, 1, None),
    known("barrier", "barriers/Barrier", 64, 6, None),
    known("acp_nb_wrong", "acp/ACP_NB_WRONG_TLC, by a search of its own", 13_756, 1, Some(("split", 12))),
    known("smokers", "CigaretteSmokers/CigaretteSmokers", 6, 1, None),
    known("tokenring", "ewd426/TokenRing", 46_656, 9_331, None),
    known("acp_sb", "acp/ACP_SB_TLC", 54_944, 1, None),
    known("allocator", "allocator/SimpleAllocator", 400, 0, None),
    known("rw", "ReadersWriters/MC", 21_527, 0, None),
];

const ENGINES: [EngineChoice; 3] = [EngineChoice::Exact, EngineChoice::Walk, EngineChoice::Stateright];

fn check(file: &str, engine: EngineChoice) -> Report {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/known_answers").join(file);
    let declaration = Declaration::read(&path.display().to_string(), false);
    let declaration = declaration.unwrap_or_else(|refused| panic!("{}", refused.message));
    let options = Options { engine, ..Options::default() };
    check_narrowly(&declaration, &options).unwrap_or_else(|refused| panic!("{}", refused.message))
}

#[track_caller]
fn assert_known(report: &Report, origin: &str, worlds: usize, violated: Option<(&str, usize)>) {
    assert_eq!(report.worlds, worlds, "{origin}");
    let broken = report.rules.iter().filter(|rule| rule.verdict == Verdict::Violated);
    let broken: Vec<_> = broken.map(|rule| (rule.name.as_str(), rule.path.as_deref().map_or(0, <[_]>::len))).collect();
    assert_eq!(broken, Vec::from_iter(violated), "{origin}: {:#?}", report.coverage);
    let expected = if violated.is_some() { Verdict::Violated } else { Verdict::Holds };
    assert_eq!(report.verdict, expected, "{origin}: {:#?}", report.coverage);
}

/// With `start`, there are exactly the worlds of the specification, and each path has exactly its steps.
#[test]
fn systems_that_start_with_rows_have_the_stated_worlds() {
    for Known { file, origin, worlds, violated, .. } in &KNOWN {
        assert_known(&check(&format!("{file}.life"), EngineChoice::Exact), origin, *worlds, *violated);
    }
}

/// Searches that assume nothing find the same.
#[test]
fn every_engine_finds_the_stated_worlds() {
    for Known { file, origin, worlds, violated, .. } in KNOWN.iter().filter(|known| known.worlds < 1_000) {
        for engine in [EngineChoice::Walk, EngineChoice::Stateright] {
            assert_known(&check(&format!("{file}.life"), engine), origin, *worlds, *violated);
        }
    }
}

/// A command that creates the rows adds the worlds before them.
#[test]
fn systems_that_create_their_rows_have_more_worlds() {
    for Known { file, origin, worlds, extra, violated } in &KNOWN {
        let report = check(&format!("created/{file}.life"), EngineChoice::Exact);
        assert_eq!(report.worlds, worlds + extra, "{origin}");
        let length = |name: &str| report.rules.iter().find(|rule| rule.name == name)?.path.as_deref().map(<[_]>::len);
        assert_eq!(violated.and_then(|(name, _)| length(name)), violated.map(|(_, steps)| steps + extra), "{origin}");
    }
}
