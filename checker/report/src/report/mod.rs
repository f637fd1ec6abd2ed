//! The report of a check, and its text.

mod advice;
mod assumptions;
mod bound_values;
mod cells;
mod checklist;
mod coverage;
mod demands;
pub mod explanation;
mod first_row;
pub mod flights;
pub mod flow;
pub mod grounds;
mod left_out;
mod messages;
mod path;
mod permanent_rows;
pub mod phrases;
mod repeats;
mod scope;
mod setting;
pub mod source_line;
mod text;
mod time;
mod wording;
pub mod wrapping;

pub use advice::NextStep;
pub use cells::{CellReport, CellStatus};
pub use checklist::{finding_of, has_final_violation, judged, open_rules};
pub use coverage::{Reached, coverage, coverage_within};
pub use demands::Demands;
pub use first_row::{FirstRowReport, first_rows_text};
pub use flights::messages_in_flight;
pub use flow::StepFlow;
pub use messages::siblings;
pub use path::{Change, ChangedRow, Late, StepReport, command_text, describe_path, describe_path_from};
pub use permanent_rows::PermanentRows;
pub use phrases::code_spans;
pub use repeats::{PathPart, abridged, folded, unfolded};
pub use scope::{Extent, INVARIANTS, UnboundedReport, VerdictScope};
pub use setting::{PolicyName, ReportBound, ReportEngine, SubjectKind};
pub use text::claims::written_part;
pub use text::outline::{Outline, OutlinedPath, OutlinedRule, OutlinedStep};
pub use text::{Blame, Caption, Cause, Style, captioned_overview, hazard_text, overview, text, violation_text};
pub use time::{instant_text, skew_text};
pub use wording::{Wording, text_with_unit};
pub use wrapping::wrap_words;

use crate::EngineChoice;
use crate::declaration::Declaration;
use crate::rules::{Kind, RuleInfo, rules_of};
use crate::stop::Stop;
use crate::verdict::Verdict;
use explanation::Explanation;
use selvedge_spec::ir::Bound;
use std::sync::Arc;

/// The result of one check.
#[derive(Clone, Debug)]
pub struct Report {
    /// The checked declaration with its text.
    pub declaration: Declaration,
    /// The system's declared name.
    pub system: String,
    /// The path of the declaring file.
    pub path: String,
    /// The bound to which the sizes and the coverage belong.
    pub bound: ReportBound,
    /// False if the user has limited the check to that bound.
    pub looks_beyond_bound: bool,
    /// The engine that explored.
    pub engine: ReportEngine,
    /// The subject of the check, such as the generated code.
    pub subject: SubjectKind,
    /// The verdict on the whole check: that of its [checklist](Report::checklist).
    pub verdict: Verdict,
    /// The reason why the exploration is not complete, if it is not.
    pub incomplete: Option<String>,
    /// The limit among those reasons, if there is one.
    pub stop: Option<Stop>,
    /// The method of the exploration and its assumption, in a sentence.
    pub method: String,
    /// The number of representatives that symmetry reduction explored. Each stands for all worlds that differ from it
    /// only by swapped identities.
    pub orbits: Option<u64>,
    /// The number of commands within the bound, by the command's name.
    pub factors: Vec<(String, u128)>,
    /// The total number of commands within the bound.
    pub commands: usize,
    /// The number of distinct worlds, including the initial one. See [`Report::has_saturated_counts`].
    pub worlds: usize,
    /// The number of executed steps: a complete exploration executes every command in every world.
    pub steps: u128,
    /// The greatest distance of a world from the initial one, in steps.
    pub depth: u32,
    /// The declared items that were reached, and those that were not.
    pub coverage: Coverage,
    /// The coverage of every command, state and outcome, possible or not.
    pub cells: Vec<CellReport>,
    /// Each rule with its verdict.
    pub rules: Vec<RuleReport>,
    /// Rules about which nothing is claimed: the bound has no instance of them, or they name other bounds.
    pub not_applicable: Vec<String>,
    /// Those of them that `--rule` has left out.
    pub unselected_rules: Vec<String>,
    /// The hazards that the declaration permits.
    pub findings: Vec<FoundHazard>,
    /// The duration in seconds.
    pub seconds: f64,
    /// The peak memory use in bytes.
    pub peak_bytes: u64,
    /// The scopes of the verdicts, if the check went beyond one bound. If it had none, `worlds` may count
    /// *arrangements*: classes of worlds whose values are in the same order.
    pub unbounded: Option<UnboundedReport>,
    /// The note that there is no solver, if a method has asked for it.
    pub missing_solver: Option<String>,
    /// The thing to do after an incomplete or vacuous check.
    pub next_step: Option<NextStep>,
}

/// The declared items that were reached, and those that were not.
#[derive(Clone, Debug, Default)]
pub struct Coverage {
    /// Outcomes.
    pub outcomes: Share,
    /// Moves.
    pub moves: Share,
    /// States.
    pub states: Share,
    /// Cells: triples of command, state (or absence) and outcome.
    pub cells: Share,
    /// The cells that are possible, but neither reached nor demanded. They are not among `cells`.
    #[doc(hidden)]
    pub excused_cells: std::collections::BTreeSet<crate::steps::Cell>,
    /// The items behind these numbers.
    #[doc(hidden)]
    pub reached: coverage::Reached,
}

/// The coverage of one kind of declared item.
#[derive(Clone, Debug, Default)]
pub struct Share {
    /// The number of declared items.
    pub declared: usize,
    /// The number of reached items.
    pub reached: usize,
    /// The names of the unreached items.
    pub missing: Vec<String>,
}

impl Share {
    /// Counts one declared item.
    pub fn count(&mut self, reached: bool, name: impl FnOnce() -> String) {
        self.declared += 1;
        if reached {
            self.reached += 1;
        } else {
            self.missing.push(name());
        }
    }
}

/// One rule with its verdict.
#[derive(Clone, Debug)]
pub struct RuleReport {
    /// Its name.
    pub name: String,
    /// The origin and the form of the rule.
    pub kind: Kind,
    /// The rule's documentation.
    pub says: String,
    /// The verdict. A hazard holds if a path to it was found.
    pub verdict: Verdict,
    /// The number of worlds in which the rule was exercised.
    pub worlds_exercised: u64,
    /// An explanation of the verdict; empty if there is none.
    pub detail: String,
    /// A counterexample, or a path to a hazard or to a world that a `reach` rule asks for.
    pub path: Option<Arc<[StepReport]>>,
    /// True if a search has excluded a shorter path: within its bound, or else for all values and rows.
    pub is_path_shortest: bool,
    /// The reason why that path breaks a declared rule.
    pub explanation: Option<Explanation>,
    /// The rows of the world in which that path starts.
    pub start: Vec<FirstRowReport>,
    /// The number of steps before the cycle, if the path is an infinite run. The steps after them repeat forever; if
    /// there are none, the run stutters in the last world.
    pub loop_from: Option<usize>,
}

impl RuleReport {
    /// The result for a rule about which nothing is known.
    #[must_use]
    pub fn incomplete(rule: RuleInfo) -> Self {
        Self {
            name: rule.name,
            kind: rule.kind,
            says: rule.says,
            verdict: Verdict::Incomplete,
            worlds_exercised: 0,
            detail: String::new(),
            path: None,
            is_path_shortest: false,
            explanation: None,
            start: Vec::new(),
            loop_from: None,
        }
    }
}

/// A danger that the declaration permits.
#[derive(Clone, Debug)]
pub struct FoundHazard {
    /// The hazard's name.
    pub name: String,
    /// The hazard's documentation.
    pub says: String,
    /// A path to it.
    pub path: Arc<[StepReport]>,
    /// The rows of the world in which that path starts.
    pub start: Vec<FirstRowReport>,
}

impl FoundHazard {
    /// The finding for a hazard rule whose condition was reached.
    #[must_use]
    pub fn of(rule: &RuleReport) -> Self {
        Self {
            name: rule.name.clone(),
            says: rule.says.clone(),
            path: rule.path.clone().unwrap_or_default(),
            start: rule.start.clone(),
        }
    }
}

impl Report {
    /// Returns true if there are more worlds than `worlds` can count. The numbers of worlds and steps, also those of
    /// the rules, are then lower bounds. No verdict depends on them.
    #[must_use]
    pub fn has_saturated_counts(&self) -> bool {
        self.worlds == usize::MAX
    }

    /// The report on a check that gave no results, for this reason. Without a bound, it was an unbounded check.
    #[must_use]
    pub fn unexamined(declaration: &Declaration, bound: Option<&Bound>, engine: EngineChoice, reason: String) -> Self {
        let rules = rules_of(&declaration.lowered).into_iter().map(RuleReport::incomplete);

        let report = Self {
            declaration: declaration.clone(),
            system: declaration.system.name.text.clone(),
            path: declaration.path.clone(),
            bound: bound.map_or(ReportBound::Unbounded { summary: String::new() }, ReportBound::of),
            engine: ReportEngine::Chosen(engine),
            subject: SubjectKind::Nothing,
            verdict: Verdict::Incomplete,
            incomplete: Some(reason),
            stop: None,
            method: "none".to_owned(),
            orbits: None,
            factors: Vec::new(),
            commands: 0,
            worlds: 0,
            steps: 0,
            depth: 0,
            coverage: Coverage::default(),
            cells: CellReport::all(&declaration.lowered, &Coverage::default()),
            rules: rules.collect(),
            not_applicable: Vec::new(),
            findings: Vec::new(),
            seconds: 0.0,
            peak_bytes: 0,
            looks_beyond_bound: false,
            unselected_rules: Vec::new(),
            missing_solver: None,
            next_step: None,
            unbounded: bound.is_none().then(UnboundedReport::default),
        };
        judged(report)
    }
}
