//! What the command line knows of an example: a system that comes with the program.

use crate::replay::{Replayed, SavedPath};
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::__private::progress::Watch;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_engine::{GeneratedSystem, Options};
use selvedge_report::report::{Caption, PolicyName, Report};
use selvedge_report::verdict::Verdict;
use selvedge_spec::ir::RuleKind;
use std::fmt::Debug;
use std::io::BufRead;
use std::path::Path;

/// A system that comes with the program, and its treatment in a check without a target.
#[derive(Debug)]
pub struct Example {
    /// The system.
    pub system: GeneratedSystem,
    /// Its title, its main rules in a sentence, and the causes of its hazards.
    pub caption: Caption,
    /// The bounds in which it is checked if the user names no target. Together they leave out no rule.
    pub main_bounds: &'static [&'static str],
    /// The engine for these bounds.
    pub main_engine: EngineChoice,
    /// The Kubernetes API group, if the rows are the status of custom resources.
    pub group: Option<&'static str>,
    /// Another path by which stored reports name the declaring file.
    pub stored_path: Option<&'static str>,
    /// The controller with which the system is checked, in place of the plan of a check.
    pub controller: Option<ControllerChecks>,
}

/// The checks that a *loop* brings along. That is a system together with its controller, which is code that reads rows
/// and sends commands.
#[derive(Clone, Copy, Debug)]
pub struct ControllerChecks {
    /// The controller's name in a sentence, with its article.
    pub name: &'static str,
    /// The variants of the controller. The first is the default.
    pub policies: &'static [&'static dyn PolicyCheck],
    /// Checks a log of the controller.
    pub trace: TraceLog,
}

/// A function that checks a log, whose name it gets too. The watch says whether a signal has ended the reading.
pub type TraceLog = fn(&mut dyn BufRead, &str, &Watch) -> Result<TracedLog, CommandError>;

/// The result of checking the log of a controller.
#[derive(Debug)]
pub struct TracedLog {
    /// The verdict.
    pub verdict: Verdict,
    /// The report for people.
    pub text: String,
    /// The report as JSON.
    pub json: String,
}

/// The check of a loop under one *policy*, which is a variant of its controller.
pub trait PolicyCheck: Debug + Sync {
    /// The name of the policy.
    fn name(&self) -> PolicyName;

    /// Its description in the help of `--policy`.
    fn help(&self) -> &'static str;

    /// Its main rules in one sentence, for the caption.
    fn holds(&self) -> &'static str;

    /// Names its hazards within one of the main bounds.
    fn hazards_in(&self, bound: &str) -> Vec<String>;

    /// Checks the loop.
    ///
    /// # Errors
    /// If the options name an unknown bound, or ask for a check without one.
    fn check(&self, declaration: &Declaration, options: &Options) -> Result<Report, CommandError>;

    /// Replays a path of the loop.
    ///
    /// # Errors
    /// If the bound is unknown.
    fn replay(&self, declaration: &Declaration, bound: &str, saved: &SavedPath) -> Result<Replayed, CommandError>;
}

impl Example {
    /// Returns true if commands without a target use the example. They do so only inside the repository that declares
    /// it, so that elsewhere nobody takes its report for that of their own system.
    #[must_use]
    pub fn is_default(&self) -> bool {
        let is_declared_below = |directory: &Path| directory.join(self.system.path()).is_file();
        std::env::current_dir().is_ok_and(|here| here.ancestors().any(is_declared_below))
    }

    /// The policies of its controller, the default first; none if it has no controller.
    #[must_use]
    pub fn policies(&self) -> &'static [&'static dyn PolicyCheck] {
        self.controller.map_or(&[], |controller| controller.policies)
    }

    /// Lists the hazards, each with the first of the main bounds that has it.
    #[must_use]
    pub fn hazards(&self, declaration: &Declaration) -> Vec<(String, &'static str)> {
        let mut hazards: Vec<(String, &str)> = Vec::new();
        for &bound in self.main_bounds {
            let mut names = match self.policies().first() {
                Some(policy) => policy.hazards_in(bound),
                None => declared_hazards(declaration, bound),
            };

            names.retain(|name| hazards.iter().all(|(known, _)| known != name));
            hazards.extend(names.into_iter().map(|name| (name, bound)));
        }
        hazards
    }
}

fn declared_hazards(declaration: &Declaration, bound: &str) -> Vec<String> {
    let Ok((index, _)) = declaration.bound(Some(bound)) else { return Vec::new() };
    let rules = declaration.lowered.rules.iter().filter(|rule| rule.is_decided_within(index));
    rules.filter(|rule| rule.kind == RuleKind::Hazard).map(|rule| rule.name.text.clone()).collect()
}
