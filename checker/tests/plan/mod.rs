//! The plain check, which uses every method.

mod beyond_bounds;
mod command;
mod counters;
mod coverage;
mod derived;
mod every_step;
mod explanations;
mod forbidden;
mod impossible;
pub(crate) mod laws;
mod liveness;
mod main_report;
mod next_step;
mod obligations;
mod short_paths;
mod swarm;
mod until;
pub(crate) mod within;

use crate::unbounded::support::{declared, rule, shown, with_rules};
use selvedge_engine::__private::check::without_methods;
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;

/// Nothing keeps two guests from taking one room.
const HOTEL: &str = "context hotel {
    entity Guest { key id: Int; room: Int; states initial final Here; }
    command Enter(id: Int, room: Int) on Guest[id] { came when absent => create, set { room }; again when absent || present => keep; }
    ITEMS
}";

const PRIVATE: &str = "always private: unique(g.room for g in Guest);";

/// A timer counts to 30.
const ALARM: &str = "context alarm {
    newtype Rings(Int in 0..=530);
    entity Alarm { key id: Int; rings: Rings; next: Timestamp; states initial On, final Off; move end: On -> Off; }
    command Set(id: Int) on Alarm[id] { made when absent => create, set { rings = 0, next = now + 1h }; again otherwise => keep; }
    command Ring(id: Int) on Alarm[id] due self.next when in On {
        rang when self.rings < 30 => set { rings = self.rings + 1, next = now + 1h };
        ended otherwise => move end;
    }
    ITEMS
}";

fn with_items(text: &str, items: &[&str]) -> String {
    text.replace("ITEMS", &items.join("\n"))
}

pub(crate) fn without_solver() -> Options {
    let mut options = Options::default();
    options.unbounded.solver = Some("./no-solver".into());
    options
}

#[track_caller]
pub(crate) fn planned(text: &str, options: &Options) -> Report {
    CheckPlan::new()
        .check_interpreted(&declared(text), options)
        .unwrap_or_else(|error| panic!("{}\n{text}", error.message))
}

/// Asserts the verdict of a rule in a plain check without Z3.
#[track_caller]
fn assert_rule(text: &str, name: &str, verdict: Verdict) -> Report {
    let report = planned(text, &without_solver());
    assert_eq!(rule(&report, name).verdict, verdict, "{}", shown(&report));
    report
}

/// Lists the derived bounds that the advice proposes for the rules if no method asks for Z3.
fn proposed_bounds(text: &str) -> Vec<String> {
    let proofs = ["induction", "ranks"].map(String::from);
    let plan = without_methods(CheckPlan::new(), &proofs).expect("the methods exist");
    let report = plan.check_interpreted(&declared(text), &without_solver()).expect("it can be checked");
    report.next_step.into_iter().flat_map(|step| step.edits).filter(|edit| edit.starts_with("bound ")).collect()
}

/// Asserts that an `eventually` rule is incomplete without Z3, and holds once it names the bound in which it was
/// searched: the first declared one, or else the derived one. Returns the edited text.
#[track_caller]
pub(crate) fn assert_holds_only_within_bound(text: &str, name: &str) -> String {
    let report = assert_rule(text, name, Verdict::Incomplete);
    let (text, bound) = if let Some(bound) = report.declaration.lowered.bounds.first() {
        (text.to_owned(), bound.name.as_str())
    } else {
        let bounds = proposed_bounds(text);
        assert!(!bounds.is_empty(), "there is no derived bound: {}", shown(&report));
        (with_rules(text, &bounds), "small")
    };

    let limited = text.replace(&format!("eventually {name}"), &format!("eventually {name} within {bound}"));
    assert_rule(&limited, name, Verdict::Holds);
    limited
}
