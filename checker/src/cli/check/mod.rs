//! `selvedge check`: plans the checks of all targets, runs one after the other, and publishes their reports.
//!
//! A target is a file or a compiled system. A *loop* (`is_loop`) is a compiled system together with a controller, which
//! is code that reads rows and sends commands. It has a search and rules of its own, and no proofs.

mod files;
mod overrun;
mod planning;
mod publish;

pub(super) use publish::job_summary;

use super::CheckArgs;
use super::output::{self, Output};
use super::progress::ProgressReporter;
use super::signals::CaughtSignals;
use super::target::{CliTarget, Targets};
use super::watchdog::guarded;
use crate::sync::Mutex;
use files::claim_files;
use overrun::publish_and_exit;
use planning::{PlannedCheck, check_options, checks_of, is_main_job, uses_default_targets};
use publish::{ReportDestination, publish_errors};
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::__private::check::{PlanProgress, require_rules, trying_proofs, without_methods};
use selvedge_engine::__private::limits::Stop;
use selvedge_engine::__private::unbounded::proof_file_problems;
use selvedge_engine::CheckPlan;
use selvedge_engine::declaration::CommandError;
use selvedge_render::Format;
use selvedge_report::declaration::{RefusedDeclaration, proof_path, proof_text, with_proof_file};
use selvedge_report::report::{Report, Style};
use selvedge_report::verdict::Exit;
use std::path::Path;
use std::sync::PoisonError;

/// Checks every target and reports on all of them.
pub(super) fn check(args: &CheckArgs, known: Targets<'_>, output: &Output) -> Result<Exit, CommandError> {
    if args.engine.unwrap_or_default() != EngineChoice::Exact && args.exact.symmetry {
        return Err(CommandError::usage("`--symmetry` needs the exact engine: omit it, or omit `--engine`"));
    }

    let signals = CaughtSignals::new()?;
    let options = check_options(args, signals.watch());

    let found = known.all(&args.targets);
    let files = claim_files(args, &found)?;
    let mut targets = match all_valid(found) {
        Ok(targets) => targets,
        Err(refused) => return publish_errors(args.format, &files, refused),
    };
    // A loop has no proofs, so a check without a bound skips it unless the user names it.
    if options.unbounded.enabled && uses_default_targets(args) {
        targets.retain(|target| !target.is_loop());
    }
    validate(args, known, &targets)?;

    let checks: Vec<_> = targets.iter().flat_map(|target| checks_of(args, target, &options)).collect();
    // An overview describes each example in a sentence, if all of them are checked in their usual bounds.
    let captioned = if is_main_job(args) { &checks[..] } else { &[] };
    let destination = ReportDestination { args, files: &files, output, captioned, watch: &options.watch };

    let mut reports = Vec::new();
    let mut proof_files = Vec::new();
    for (index, planned) in checks.iter().enumerate() {
        let give_up = |stop, so_far| publish_and_exit(&destination, &reports, &checks[index..], stop, so_far);
        let FinishedCheck { report, proofs } = run_check(args, planned, output, give_up)?;
        reports.push(report);
        if args.keep_proofs {
            proof_files.push((planned.target, proofs));
        }
    }

    // From here on, Ctrl-C ends the process at once.
    drop(signals);

    // The proofs are kept even if a report cannot be written.
    let published = destination.publish(&reports);
    for (target, text) in proof_files {
        write_proof_file(target, text.as_deref())?;
    }
    published
}

/// Returns the targets, or else all that are refused.
fn all_valid(found: Vec<Result<CliTarget, RefusedDeclaration>>) -> Result<Vec<CliTarget>, Vec<RefusedDeclaration>> {
    let mut targets = Vec::new();
    let mut refused = Vec::new();
    for target in found {
        match target {
            Ok(target) => targets.push(target),
            Err(refusal) => refused.push(refusal),
        }
    }
    if refused.is_empty() { Ok(targets) } else { Err(refused) }
}

/// Warns or fails if the arguments or the proof files do not suit the targets, before any check has taken time.
fn validate(args: &CheckArgs, known: Targets<'_>, targets: &[CliTarget]) -> Result<(), CommandError> {
    if args.policy.is_some() && !targets.iter().any(CliTarget::is_loop) {
        let reason = match known.examples.iter().find(|example| example.controller.is_some()) {
            Some(example) => format!("only the target `{}` has policies", example.system.name),
            None => "no target has policies".to_owned(),
        };
        output::complain(&format!("warning: `--policy` has no effect, because {reason}"));
    }
    for target in targets {
        if target.is_loop() && !args.rule.is_empty() {
            return Err(CommandError::usage("the loop of a controller checks all its rules: omit `--rule`"));
        }
        require_rules(&target.declaration, &args.rule)?;
        if args.keep_proofs {
            // A proof file that exists but cannot be read must not be overwritten.
            proof_text(&target.declaration).map_err(CommandError::usage)?;
        }
        warn_of_damaged_proofs(target, args.format);
    }
    Ok(())
}

struct FinishedCheck {
    report: Report,
    /// The text for the proof file, if `--keep-proofs` has produced one.
    proofs: Option<String>,
}

/// Runs one check, and shows its progress. If it overruns a limit, another thread calls `give_up` with the report of the
/// methods that have ended.
fn run_check(
    args: &CheckArgs,
    PlannedCheck { target, policy, options, tries_proofs }: &PlannedCheck<'_>,
    output: &Output,
    give_up: impl FnOnce(Stop, Option<Report>) + Send,
) -> Result<FinishedCheck, CommandError> {
    let so_far = Latest::new();
    let progress = ProgressReporter::start(&target.declaration.system.name.text, &options.watch, &args.progress);
    let observer = |state: &PlanProgress<'_>| {
        if args.trace_methods {
            output::complain(&super::method_trace::line_for(state));
        }
        progress.show(state, Style { colour: output.colour, width: output.width, verbose: false });
        so_far.set(state.report.cloned());
    };

    let proofs = Latest::new();
    let keep_proofs = |text: &str| proofs.set(Some(text.to_owned()));

    let check = || {
        let plan = without_methods(CheckPlan::new(), &args.without_method)?;
        if let Some(policy) = policy {
            return policy.check(&target.declaration, options);
        }

        let plan = plan.only_rules(&args.rule).observed_by(&observer);
        let plan = if args.keep_proofs { plan.keeping_proofs(&keep_proofs) } else { plan };
        target.check(options, if *tries_proofs { trying_proofs(plan) } else { plan })
    };
    let report = guarded(options.limits, &options.watch, check, |stop| give_up(stop, so_far.take()))?;
    Ok(FinishedCheck { report, proofs: proofs.take() })
}

/// The last value that a callback of the plan has received, for any thread to take.
struct Latest<T>(Mutex<Option<T>>);

impl<T> Latest<T> {
    fn new() -> Self {
        Self(Mutex::new(None))
    }

    fn set(&self, value: Option<T>) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = value;
    }

    fn take(&self) -> Option<T> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).take()
    }
}

/// Names the damaged parts of a proof file on stderr, if the format has no place for notes.
fn warn_of_damaged_proofs(target: &CliTarget, format: Format) {
    if matches!(format, Format::Junit | Format::Sarif | Format::Github) {
        for problem in proof_file_problems(&target.declaration) {
            output::complain(&format!("warning: {problem}"));
        }
    }
}

fn write_proof_file(target: &CliTarget, text: Option<&str>) -> Result<(), CommandError> {
    let path = proof_path(&target.declaration);
    let Some(text) = text else {
        let reason = if target.is_loop() { "the loop of a controller has no proofs" } else { "a rule is violated" };
        output::complain(&format!("warning: `{}` is not written, because {reason}", path.display()));
        return Ok(());
    };

    // A check can take minutes, in which the user may have added a lemma.
    let current = with_proof_file(target.declaration.clone(), Path::new(&target.declaration.path));
    if proof_text(&current) != proof_text(&target.declaration) {
        return Err(CommandError::usage(format!("`{}` has changed during the check: check again", path.display())));
    }
    output::write(&path, text)
}
