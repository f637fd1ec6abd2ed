//! The example systems: every bound that can be exported, in three checkers.

use super::tools::{Found, Witnesses, checked, index};
use crate::engine::support::example;
use selvedge_engine::GeneratedSystem;
use selvedge_engine::declaration::Declaration;
use selvedge_spec::export;
use selvedge_systems::EXAMPLES;

/// The bounds of each system that the other checkers explore. The rest is too large for a test.
const WITNESSED: &[(&str, &[&str])] =
    &[("loom_agent", &["s", "m", "t", "times"]), ("container", &["s", "t"]), ("worker_deployment", &["ci"])];

/// One line of the table.
pub(crate) struct Line {
    pub(crate) system: &'static str,
    pub(crate) bound: &'static str,
    pub(crate) ours: Found,
    pub(crate) spin: Found,
    pub(crate) rumur: Found,
}

pub(crate) fn declaration(system: &GeneratedSystem) -> Declaration {
    system.declaration(false).unwrap_or_else(|refused| panic!("{}", refused.message))
}

/// Computes every line of the table.
pub(crate) fn lines(witnesses: &Witnesses) -> Vec<Line> {
    let mut lines = Vec::new();
    for (name, bounds) in WITNESSED {
        let declaration = declaration(example(name));
        for bound in *bounds {
            let report = checked(&declaration, bound);
            let ours = Found { worlds: report.worlds, steps: report.steps, broken: None };
            let witnesses = witnesses.for_steps(report.steps);
            let (spin, rumur) = (witnesses.spin(&declaration, bound), witnesses.rumur(&declaration, bound));
            assert_eq!(spin, ours, "{name} {bound}");
            assert_eq!(rumur, ours, "{name} {bound}");
            lines.push(Line { system: name, bound, ours, spin, rumur });
        }
    }
    lines
}

#[test]
fn every_system_has_witnesses() {
    let witnessed: Vec<&str> = WITNESSED.iter().map(|(name, _)| *name).collect();
    let declared = EXAMPLES.iter().filter(|example| example.controller.is_none());
    let compiled: Vec<&str> = declared.map(|example| example.system.name).collect();
    assert_eq!(witnessed, compiled);
}

/// A construct that cannot be exported is rejected with its name and a remedy.
#[test]
fn unsupported_constructs_are_rejected() {
    let declaration = declaration(example("loom_agent"));
    for export in [export::promela, export::murphi] {
        let refused = export(&declaration.system, index(&declaration, "late"), true).expect_err("commands under way");
        let words =
            "bound late: `LoomAgent.late` has no counterpart in an export: choose a bound without commands in flight";
        assert_eq!(refused.to_string(), words);
    }
}
