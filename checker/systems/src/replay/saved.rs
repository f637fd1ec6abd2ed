//! Reads saved paths: files that the explorer writes, and reports in JSON.

use selvedge_engine::declaration::Declaration;
use selvedge_report::report::{FirstRowReport, Late, StepReport};
use selvedge_spec::ir::CLOCK_START;
use selvedge_spec::spelling::nearest;
use serde::{Deserialize, Serialize};
use serde_json::Value as Json;

/// Increased when a field changes its meaning or is removed.
const SCHEMA_VERSION: u32 = 1;

/// A path from a file.
#[derive(Clone, Debug)]
pub struct SavedPath {
    /// The path of the declaring file.
    pub declaration: String,
    /// The target of the path, in words.
    pub leads_to: String,
    /// The name of the rule to which it leads, if it comes from a report.
    pub rule: Option<String>,
    /// The rows of the world in which it starts.
    pub start: Vec<FirstRowReport>,
    /// The instant at which it starts, in milliseconds since 1970.
    pub clock_start: i64,
    /// Its steps.
    pub steps: Vec<SavedStep>,
    /// The number of steps before the cycle, if the path is an infinite run.
    pub loop_from: Option<usize>,
    /// The loop, if the path is that of a controller.
    pub in_loop: Option<SavedLoop>,
}

/// The loop of a controller to which a path belongs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedLoop {
    /// The name of the policy in the file.
    pub policy: String,
    /// The name of the bound.
    pub bound: String,
}

/// A step from a file.
#[derive(Clone, Debug, Deserialize)]
pub struct SavedStep {
    /// The command as the report shows it.
    #[serde(default)]
    pub command: String,
    /// The command on the wire.
    pub wire: Json,
    /// The phase of an asynchronous command: issued or executed. `None` if this step does both.
    #[serde(default)]
    pub late: Option<Late>,
    /// The outcome of the command.
    pub outcome: String,
    /// The state of the row before the step.
    pub from: String,
    /// The state of the row after the step.
    pub to: String,
    /// The fields that changed.
    pub changes: Json,
    /// The other rows that changed. `None` if the file lists none, as those of earlier releases never do.
    #[serde(default)]
    pub others: Option<Json>,
    /// The milliseconds that pass, if the step is no command but a wait.
    #[serde(default)]
    pub passes_ms: Option<i64>,
    /// The milliseconds by which the clock of the command's actor is ahead.
    #[serde(default)]
    pub skew_ms: Option<i64>,
}

#[derive(Serialize)]
struct PathFile<'a> {
    schema_version: u32,
    declaration: &'a str,
    bound: &'a str,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    start: &'a [FirstRowReport],
    #[serde(skip_serializing_if = "Option::is_none")]
    clock_start_ms: Option<i64>,
    steps: &'a [StepReport],
}

/// Writes a path that starts without rows as a file.
#[must_use]
pub fn saved(declaration: &Declaration, bound: &str, steps: &[StepReport]) -> String {
    saved_from(declaration, bound, &[], steps)
}

/// Writes a path that starts with these rows as a file.
#[must_use]
pub fn saved_from(declaration: &Declaration, bound: &str, start: &[FirstRowReport], steps: &[StepReport]) -> String {
    let clock_start_ms = Some(declaration.lowered.clock_start).filter(|start| *start != CLOCK_START);
    let file = PathFile {
        schema_version: SCHEMA_VERSION,
        declaration: &declaration.path,
        bound,
        start,
        clock_start_ms,
        steps,
    };
    let mut text = serde_json::to_string_pretty(&file).unwrap_or_default();
    text.push('\n');
    text
}

#[derive(Deserialize)]
struct FileVersion {
    schema_version: u32,
    /// Only a report has this field; a file of the explorer has a single path.
    #[serde(default)]
    systems: Option<Json>,
}

#[derive(Deserialize)]
struct SinglePath {
    declaration: String,
    #[serde(default)]
    start: Vec<FirstRowReport>,
    #[serde(default)]
    clock_start_ms: ClockStart,
    steps: Vec<SavedStep>,
}

/// The start of a path's clock. A file names it only if it is earlier than usual.
#[derive(Clone, Copy, Deserialize)]
#[serde(try_from = "i64")]
struct ClockStart(i64);

impl Default for ClockStart {
    fn default() -> Self {
        Self(CLOCK_START)
    }
}

impl TryFrom<i64> for ClockStart {
    type Error = &'static str;

    fn try_from(start: i64) -> Result<Self, Self::Error> {
        if (0..=CLOCK_START).contains(&start) {
            Ok(Self(start))
        } else {
            Err("`clock_start_ms` is not between 1970 and 2028")
        }
    }
}

#[derive(Deserialize)]
struct SystemEntry {
    #[serde(default)]
    clock_start_ms: ClockStart,
    declaration: String,
    #[serde(default)]
    bound: String,
    #[serde(default)]
    policy: Option<String>,
    rules: Vec<RulePath>,
    findings: Vec<RulePath>,
}

#[derive(Deserialize)]
struct RulePath {
    name: String,
    #[serde(default)]
    path: Option<Vec<SavedStep>>,
    #[serde(default)]
    start: Vec<FirstRowReport>,
    #[serde(default)]
    loop_from: Option<usize>,
}

impl SavedPath {
    /// Reads a saved path, or a report's path to this rule or hazard.
    ///
    /// # Errors
    /// If the file has another format, or if `rule` does not select exactly one path.
    pub fn read(bytes: &[u8], rule: Option<&str>) -> Result<Self, String> {
        let text = selvedge_report::declaration::decode_text(bytes).map_err(|problem| format!("it {problem}"))?;
        let json: Json = serde_json::from_str(&text).map_err(|error| format!("it is not JSON: {error}"))?;

        let neither = "it is neither a report of `selvedge check --format json` nor a path saved in the explorer";
        let version = FileVersion::deserialize(&json).map_err(|_| neither.to_owned())?;
        if version.schema_version != SCHEMA_VERSION {
            let found = version.schema_version;
            return Err(format!("it has schema version {found}, but this program reads version {SCHEMA_VERSION}"));
        }

        let Some(systems) = version.systems else {
            let SinglePath { declaration, start, clock_start_ms, steps } =
                SinglePath::deserialize(&json).map_err(|error| format!("{neither}: {error}"))?;
            if rule.is_some() {
                return Err("it holds one path and no rules, so `--rule` chooses nothing".to_owned());
            }
            return Ok(Self {
                declaration,
                leads_to: "the saved path".to_owned(),
                rule: None,
                start,
                clock_start: clock_start_ms.0,
                steps,
                loop_from: None,
                in_loop: None,
            });
        };

        let systems = Vec::<SystemEntry>::deserialize(&systems).map_err(|error| format!("{neither}: {error}"))?;
        select_path(systems, rule)
    }
}

/// A path, with the name of the rule to which it leads.
struct NamedPath {
    rule: String,
    path: SavedPath,
}

/// The paths of a report.
#[derive(Default)]
struct RulePaths {
    found: Vec<NamedPath>,
    /// The names of the rules that have no path.
    pathless_rules: Vec<String>,
}

impl RulePaths {
    fn collect(systems: Vec<SystemEntry>) -> Self {
        let mut paths = Self::default();
        for system in systems {
            let in_loop = system.policy.map(|policy| SavedLoop { policy, bound: system.bound });
            for RulePath { name, path, start, loop_from } in system.rules.into_iter().chain(system.findings) {
                let Some(steps) = path else {
                    paths.pathless_rules.push(name);
                    continue;
                };
                let what = if loop_from.is_some() { "the run that violates" } else { "the path to" };
                let path = SavedPath {
                    declaration: system.declaration.clone(),
                    leads_to: format!("{what} `{name}`"),
                    rule: Some(name.clone()),
                    start,
                    clock_start: system.clock_start_ms.0,
                    steps,
                    loop_from,
                    in_loop: in_loop.clone(),
                };
                paths.add(NamedPath { rule: name, path });
            }
        }
        paths
    }

    /// Keeps the first path to each rule of a system. A hazard is listed among the rules and among the findings, and in
    /// each bound.
    fn add(&mut self, new: NamedPath) {
        let is_same_rule = |known: &NamedPath| {
            known.rule == new.rule
                && known.path.declaration == new.path.declaration
                && known.path.in_loop == new.path.in_loop
        };
        if !self.found.iter().any(is_same_rule) {
            self.found.push(new);
        }
    }

    fn names(&self) -> impl Iterator<Item = &str> {
        self.found.iter().map(|found| found.rule.as_str())
    }

    fn names_as_text(&self) -> String {
        if self.found.is_empty() { "none".to_owned() } else { self.names().collect::<Vec<_>>().join(", ") }
    }

    /// Says why there is no path to a rule.
    fn why_missing(&self, rule: &str) -> String {
        if self.pathless_rules.iter().any(|name| name == rule) {
            return format!("its rule `{rule}` has no path (rules with one: {})", self.names_as_text());
        }
        let near = nearest(rule, self.names());
        let near = near.map_or(String::new(), |near| format!(", did you mean `{near}`?"));
        format!("it has no rule `{rule}`{near} (rules with a path: {})", self.names_as_text())
    }
}

/// The path to the rule of this name, or the only path.
fn select_path(systems: Vec<SystemEntry>, rule: Option<&str>) -> Result<SavedPath, String> {
    let mut paths = RulePaths::collect(systems);
    let fits = |index: &usize| rule.is_none_or(|rule| paths.found[*index].rule == rule);
    let fitting: Vec<usize> = (0..paths.found.len()).filter(fits).collect();
    match (&fitting[..], rule) {
        ([one], _) => Ok(paths.found.swap_remove(*one).path),
        ([], None) => Err("none of its rules has a path".to_owned()),
        ([], Some(rule)) => Err(paths.why_missing(rule)),
        (_, None) => Err(format!("which path? `--rule` is one of: {}", paths.names_as_text())),
        (_, Some(rule)) => Err(format!("several of its systems have a rule `{rule}`: check one of them by itself")),
    }
}
