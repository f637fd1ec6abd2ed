//! `selvedge check`.
//!
//! A target is a file or a compiled system. Three terms concern only the compiled examples:
//!
//! - The *main job* is a check that names no target and no bound. It checks each example within its `main_bounds`, and
//!   its overview has *captions*: a title and a sentence on what holds.
//! - A *loop* (`is_loop`) is a system together with a controller, which is code that reads rows and sends commands. It
//!   has a search and rules of its own, and no proofs.
//! - A *policy* is a variant of that controller. `Policy::Seed` is the default one, `published`.

use super::output::{self, Output};
use super::progress::ProgressReporter;
use super::signals::CaughtSignals;
use super::target::{CliTarget, Targets};
use super::watchdog::guarded;
use super::{CheckArgs, ExactArgs};
use crate::check::{CheckOptions, EngineChoice};
use crate::controller::reconcile::Policy;
use crate::sync::Mutex;
use clap::ValueEnum;
use selvedge_engine::check::{CheckPlan, PlanProgress};
use selvedge_engine::declaration::{CommandError, RefusedDeclaration};
use selvedge_engine::internal::{proof_file_problems, require_rules, without_methods};
use selvedge_engine::limits::{Limits, Stop};
use selvedge_engine::progress::Watch;
use selvedge_engine::report::internal::{captioned_overview, proof_path, proof_text, with_proof_file};
use selvedge_engine::report::{Format, Report, Style};
use selvedge_engine::search::Slicing;
use selvedge_engine::unbounded::UnboundedOptions;
use selvedge_engine::verdict::{Exit, Verdict};
use selvedge_spec::storage::whole_table_notes;
use selvedge_systems::internal::caption;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::{Arc, PoisonError};
use std::time::Duration;

/// The environment variable in which GitHub Actions names the file for a job's summary.
const JOB_SUMMARY: &str = "GITHUB_STEP_SUMMARY";

/// Checks every target and reports on all of them.
pub(super) fn check(args: &CheckArgs, known: Targets<'_>, output: &Output) -> Result<Exit, CommandError> {
    let files = args.report.iter().map(|report| report_file(report, Format::named)).collect::<Result<Vec<_>, _>>()?;
    if args.engine.unwrap_or_default() != EngineChoice::Exact && args.exact.symmetry {
        return Err(CommandError::usage("`--symmetry` needs the exact engine: omit it, or omit `--engine`"));
    }

    let signals = CaughtSignals::new()?;
    let options = check_options(args, signals.watch());

    let mut targets = match load_targets(known, &args.targets) {
        Ok(targets) => targets,
        Err(refused) => return publish_errors(args.format, &files, refused),
    };
    targets.iter().for_each(|target| super::lint::warn(&target.declaration));
    if options.unbounded.enabled && uses_default_targets(args) {
        targets.retain(|target| !target.is_loop());
    }
    validate(args, &targets)?;

    let checks: Vec<_> = targets.iter().flat_map(|target| checks_of(args, target, &options)).collect();
    let has_captions = is_main_job(args) && targets.iter().all(|target| !target.main_bounds().is_empty());
    let destination = ReportDestination { args, files: &files, output, has_captions, watch: &options.watch };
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

    drop(signals);
    let exit = publish(&destination, &reports);
    proof_files.into_iter().try_for_each(|(target, text)| write_proof_file(target, text.as_deref())).and(exit)
}

/// Returns the targets with these names, or else all that are refused.
fn load_targets(known: Targets<'_>, names: &[String]) -> Result<Vec<CliTarget>, Vec<RefusedDeclaration>> {
    let mut targets = Vec::new();
    let mut refused = Vec::new();
    for found in known.all(names) {
        match found {
            Ok(target) => targets.push(target),
            Err(refusal) => refused.push(refusal),
        }
    }
    if refused.is_empty() { Ok(targets) } else { Err(refused) }
}

/// Warns or fails if the arguments or the proof files do not suit the targets, before any check has taken time.
fn validate(args: &CheckArgs, targets: &[CliTarget]) -> Result<(), CommandError> {
    if args.policy.is_some() && !targets.iter().any(CliTarget::is_loop) {
        output::complain("warning: `--policy` has no effect, because only the target `reconcile` has policies");
    }
    for target in targets {
        if target.is_loop() && !args.rule.is_empty() {
            return Err(CommandError::usage("the loop of a controller checks all its rules: omit `--rule`"));
        }
        require_rules(&target.declaration, &args.rule)?;
        if args.keep_proofs {
            proof_text(&target.declaration).map_err(CommandError::usage)?;
        }
        warn_of_damaged_proofs(target, args.format);
    }
    Ok(())
}

fn check_options(args: &CheckArgs, watch: Arc<Watch>) -> CheckOptions {
    let ExactArgs { symmetry, no_symmetry, memory, full: _ } = args.exact;
    CheckOptions {
        bound: args.bound.clone(),
        policy: args.policy.unwrap_or_default(),
        engine: args.engine.unwrap_or_default(),
        limits: Limits {
            depth: args.max_depth,
            worlds: args.max_worlds,
            time: args.timeout.map(Duration::from_secs),
            bytes: memory.map(|mebibytes| mebibytes.saturating_mul(1 << 20)),
            fail_fast: args.fail_fast,
        },
        symmetry,
        no_symmetry,
        slicing: Slicing::default(),
        threads: args.threads.map(std::num::NonZero::get),
        watch,
        unbounded: UnboundedOptions {
            enabled: args.unbounded || args.certificate.is_some(),
            solver: args.solver.clone(),
            certificate: args.certificate.is_some(),
            after_full_room: true,
        },
    }
}

/// A target with one bound and one policy.
struct PlannedCheck<'a> {
    target: &'a CliTarget,
    options: CheckOptions,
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
    PlannedCheck { target, options }: &PlannedCheck<'_>,
    output: &Output,
    give_up: impl FnOnce(Stop, Option<Report>) + Send,
) -> Result<FinishedCheck, CommandError> {
    let so_far = Mutex::new(None);
    let progress = ProgressReporter::start(&target.declaration.system.name.text, &options.watch, &args.progress);
    let observer = |state: &PlanProgress<'_>| {
        if args.trace_methods {
            output::complain(&super::method_trace::line_for(state));
        }
        progress.show(state, Style { colour: output.colour, width: output.width, verbose: false });
        *so_far.lock().unwrap_or_else(PoisonError::into_inner) = state.report.cloned();
    };
    let kept = Mutex::new(None);
    let keeper = |text: &str| *kept.lock().unwrap_or_else(PoisonError::into_inner) = Some(text.to_owned());

    let check = || {
        let plan =
            without_methods(CheckPlan::new(), &args.without_method)?.only_rules(&args.rule).observed_by(&observer);
        target.check_with(options, if args.keep_proofs { plan.keeping_proofs(&keeper) } else { plan })
    };
    let report = guarded(options.limits, &options.watch, check, |stop| give_up(stop, take(&so_far)))?;
    Ok(FinishedCheck { report, proofs: take(&kept) })
}

fn take<T>(shared: &Mutex<Option<T>>) -> Option<T> {
    shared.lock().unwrap_or_else(PoisonError::into_inner).take()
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

/// Reports the targets that give no declaration: to people on stderr, and in each format that was asked for.
fn publish_errors(
    format: Format,
    files: &[(Format, PathBuf)],
    refused: Vec<RefusedDeclaration>,
) -> Result<Exit, CommandError> {
    let exit = refused[0].error.exit;
    refused.iter().for_each(|refused| output::complain(&refused.error.message));
    let errors: Vec<_> = refused.into_iter().flat_map(|refused| refused.errors).collect();
    // An earlier report must not stay, even after a mistyped name: it would be taken for the result of this check.
    let written = files.iter().try_for_each(|(format, path)| output::write(path, &format.render_errors(&errors, true)));
    if errors.iter().all(|error| error.exit() == Exit::Usage) {
        return written.map(|()| exit);
    }
    if format != Format::Text {
        output::print(&format.render_errors(&errors, true))?;
    }
    if format == Format::Github {
        job_summary(&Format::Markdown.render_errors(&errors, true))?;
    }
    written.map(|()| exit)
}

/// Ends the process, because the first of the unfinished checks does not stop. It and all later ones are reported as
/// given up, except for the results that it has `so_far`.
fn publish_and_exit(
    destination: &ReportDestination<'_>,
    finished: &[Report],
    unfinished: &[PlannedCheck<'_>],
    stop: Stop,
    so_far: Option<Report>,
) -> ! {
    let mut lost: Vec<_> = unfinished.iter().map(|planned| given_up(planned.target, &planned.options, stop)).collect();
    if let Some(report) = so_far {
        lost[0] = cut_short(report, stop);
    }

    let reports: Vec<_> = finished.iter().cloned().chain(lost).collect();
    let exit = publish(destination, &reports).unwrap_or_else(|error| {
        output::complain(&error.message);
        error.exit
    });
    std::process::exit(exit as i32)
}

/// The report on a check that did not end by itself after a limit, or that was to come after such a one.
fn given_up(target: &CliTarget, options: &CheckOptions, stop: Stop) -> Report {
    let declaration = &target.declaration;
    let bound = if options.unbounded.enabled { None } else { declaration.bound(options.bound.as_deref()).ok() };
    let reason = format!(
        "{}, and a search did not end by itself, so there are no results; look for deeply nested quantifiers",
        stop.reason()
    );
    Report::unexamined(declaration, bound.map(|(_, bound)| bound), options.engine, reason)
}

/// The report on the methods before one that did not end by itself.
fn cut_short(mut report: Report, stop: Stop) -> Report {
    let note = format!("A method did not end by itself, so its results are missing: {}.", stop.reason());
    report.unbounded.get_or_insert_default().notes.push(note);
    report
}

/// Where the reports go, and in which form.
struct ReportDestination<'a> {
    args: &'a CheckArgs,
    files: &'a [(Format, PathBuf)],
    output: &'a Output,
    has_captions: bool,
    watch: &'a Watch,
}

/// Prints the reports, writes all files, and returns the exit code.
fn publish(destination: &ReportDestination<'_>, reports: &[Report]) -> Result<Exit, CommandError> {
    let ReportDestination { args, files, output, has_captions, watch } = *destination;
    let verdict = reports.iter().map(|report| report.verdict).max().unwrap_or(Verdict::Vacuous);
    let style = Style { colour: output.colour, width: output.width, verbose: args.verbose };
    let plain = Style { colour: false, ..style };
    let is_overview = args.format == Format::Text && uses_default_targets(args) && reports.len() > 1 && !args.verbose;
    let caption_of = |report: &Report| if has_captions { caption(report) } else { None };
    let text = if is_overview {
        captioned_overview(verdict, reports, style, &caption_of)
    } else {
        args.format.render(verdict, reports, style)
    };
    // The verdict comes first, because drawing takes time. A failure stops no other output: the check may have been long.
    let printed = output::print(&text);
    let written = files.iter().map(|(format, path)| output::write(path, &format.render(verdict, reports, plain)));
    written.fold(Ok(()), Result::and).and(printed)?;
    if args.format == Format::Text && !is_overview {
        let mut declarations: Vec<_> = reports.iter().map(|report| &report.declaration).collect();
        // A controller has one report for each policy, and a system one for each bound.
        declarations.dedup_by(|one, other| Arc::ptr_eq(&one.system, &other.system));
        let notes = declarations.iter().flat_map(|declaration| {
            let service = declaration.system.service();
            [whole_table_notes(&service), crate::disclosures::notes(&service, None)].concat()
        });
        output::print(&notes.map(|note| format!("note: {note}\n")).collect::<String>())?;
    }
    if let Some(path) = &args.certificate {
        write_certificate(path, reports)?;
    }
    if args.format == Format::Github {
        job_summary(&Format::Markdown.render(verdict, reports, style))?;
    }
    Ok(if watch.is_interrupted() { Exit::Interrupted } else { verdict.exit() })
}

/// Writes the certificates of all reports. An empty one replaces the file too, so that no earlier proof stays there.
fn write_certificate(path: &Path, reports: &[Report]) -> Result<(), CommandError> {
    let text: String =
        reports.iter().filter_map(|report| Some(report.unbounded.as_ref()?.certificate.as_str())).collect();
    if text.is_empty() {
        output::complain(&format!("warning: `{}` is empty, because no proof has a certificate", path.display()));
    }
    output::write(path, &text)
}

/// Lists the checks of a target.
fn checks_of<'a>(args: &CheckArgs, target: &'a CliTarget, common: &CheckOptions) -> Vec<PlannedCheck<'a>> {
    let mut options = common.clone();
    let mut bounds = vec![options.bound.clone()];

    // The check of all examples has to be quick, and to work without Z3.
    if is_main_job(args) && !target.main_bounds().is_empty() {
        bounds = target.main_bounds().iter().map(|&bound| Some(bound.to_owned())).collect();
        // An option of the exact engine asks for that engine.
        if args.engine.is_none() && args.exact == ExactArgs::default() {
            options.engine = target.main_engine();
        }
    }

    let mut checks = Vec::new();
    for &policy in policies(args, target) {
        checks.extend(bounds.iter().map(|bound| PlannedCheck {
            target,
            options: CheckOptions { policy, bound: bound.clone(), ..options.clone() },
        }));
    }
    checks
}

fn uses_default_targets(args: &CheckArgs) -> bool {
    args.targets.is_empty()
}

/// Returns true if the arguments choose neither the systems nor their bounds.
fn is_main_job(args: &CheckArgs) -> bool {
    uses_default_targets(args) && args.bound.is_none() && !args.unbounded && args.certificate.is_none()
}

/// The policies under which a target is checked.
fn policies<'p>(args: &'p CheckArgs, target: &CliTarget) -> &'p [Policy] {
    match &args.policy {
        Some(policy) => std::slice::from_ref(policy),
        None if uses_default_targets(args) && target.is_loop() => Policy::value_variants(),
        None => &[Policy::Seed],
    }
}

/// Adds Markdown to the summary of the job, if GitHub Actions runs the command.
pub(super) fn job_summary(text: &str) -> Result<(), CommandError> {
    let Some(path) = std::env::var_os(JOB_SUMMARY).filter(|path| !path.is_empty()) else { return Ok(()) };
    let written = std::fs::OpenOptions::new().append(true).create(true).open(&path);
    written.and_then(|mut file| file.write_all(text.as_bytes())).map_err(|error| {
        CommandError::usage(format!(
            "cannot add to `{}`, which {JOB_SUMMARY} names: {error}",
            PathBuf::from(path).display()
        ))
    })
}

/// Parses `json=report.json`.
pub(super) fn report_file<F>(
    argument: &str,
    named: fn(&str) -> Result<F, String>,
) -> Result<(F, PathBuf), CommandError> {
    let help = "\n  help: write FORMAT=PATH, such as `json=report.json`";
    let Some((format, path)) = argument.split_once('=') else {
        return Err(CommandError::usage(format!("`{argument}` does not name a file{help}")));
    };
    let format = named(format).map_err(CommandError::usage)?;
    if path.is_empty() || Path::new(path).is_dir() {
        return Err(CommandError::usage(format!("`{path}` is not a file{help}")));
    }
    let path = PathBuf::from(path);
    // This fails before the check and not after it.
    if let Some(directory) = path.parent().filter(|parent| !parent.as_os_str().is_empty() && !parent.is_dir()) {
        let message = format!("cannot write `{}`: there is no directory `{}`", path.display(), directory.display());
        return Err(CommandError::usage(message));
    }
    Ok((format, path))
}
