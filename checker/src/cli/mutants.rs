//! `selvedge mutants`.

use super::ProgressArgs;
use super::mutant_progress::MutantProgress;
use super::output::{self, OutputFormat};
use super::signals::CaughtSignals;
use super::target::Targets;
use crate::mutants::{self, OwnRules, SurveyWatch};
use crate::sync::mpsc::{RecvTimeoutError, Sender, channel};
use crate::sync::thread::{self, JoinHandle};
use clap::Args;
use selvedge_engine::__private::check::{all_threads, require_rules};
use selvedge_engine::__private::progress::Watch;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::report::{Style, violation_text};
use selvedge_report::verdict::{Exit, Verdict};
use std::collections::BTreeSet;
use std::num::NonZero;
use std::sync::Arc;
use std::time::Duration;

/// The maximum number of worlds of each search in the preliminary check of the unchanged declaration.
const MAX_WORLDS: usize = 50_000;

#[derive(Debug, Args)]
pub(super) struct MutantsArgs {
    /// A system by name, or a file that contains a declaration
    target: String,
    /// The bound to check within [default: the first declared one]
    #[arg(long, value_name = "NAME")]
    bound: Option<String>,
    /// Execute the mutants in random runs; the default if no bound is declared
    #[arg(long, conflicts_with = "bound")]
    unbounded: bool,
    /// Output format
    #[arg(long, value_enum, default_value_t = OutputFormat::Text)]
    format: OutputFormat,
    /// Show for every mutant which rule finds it, and after how many steps
    #[arg(long, short)]
    verbose: bool,
    /// Ignore a rule, to see which faults only it finds; repeatable
    #[arg(long, value_name = "RULE")]
    without: Vec<String>,
    /// Stop after this many seconds, and report the mutants that are left as undecided
    #[arg(long, value_name = "SECONDS")]
    timeout: Option<u64>,
    /// Number of threads [default: one for each processor]
    #[arg(long, value_name = "THREADS")]
    threads: Option<NonZero<usize>>,
    #[command(flatten)]
    progress: ProgressArgs,
}

/// Checks each *mutant*, a copy of the system with one fault, and reports which rule finds it.
pub(super) fn mutants(args: &MutantsArgs, targets: Targets<'_>) -> Result<Exit, CommandError> {
    let declaration = targets.find(&args.target)?.declaration;
    require_rules(&declaration, &args.without)?;
    let without: BTreeSet<String> = args.without.iter().cloned().collect();
    let threads = args.threads.map_or_else(all_threads, NonZero::get);
    let signals = CaughtSignals::new()?;
    let watch = &signals.watch();
    let alarm = args.timeout.map(|seconds| Alarm::set(Duration::from_secs(seconds), watch));

    let survey = with_progress(&declaration.system.name.text, args, watch, |observer| {
        // A rule that is violated without any fault would kill every mutant. With `--bound`, only violations within it
        // matter, and the survey looks for those itself.
        if args.bound.is_none() {
            require_no_violation(&declaration, threads, watch)?;
        }
        if args.unbounded {
            mutants::run_unbounded(&declaration, &without, threads, observer)
        } else {
            mutants::run_watched(&declaration, args.bound.as_deref(), &without, threads, observer)
        }
    })?;

    // The survey also kills a mutant that merely differs from the declaration. This second pass tells which of the
    // killed mutants a declared rule finds too.
    let mut options = Options { bound: args.bound.clone(), watch: Arc::clone(watch), ..Options::default() };
    options.unbounded.enabled = args.unbounded;
    let declared_rules = with_progress("the declared rules alone", args, watch, |observer| {
        OwnRules::of(&declaration, &survey, options, threads, observer)
    })?;

    // From here on, Ctrl-C ends the process at once.
    drop(signals);
    let is_interrupted = watch.is_interrupted();
    let is_timed_out = alarm.is_some_and(Alarm::has_rung) && is_interrupted;
    output::print(&match args.format {
        OutputFormat::Text => mutants::text_with(&survey, declared_rules.as_ref(), args.verbose),
        OutputFormat::Json => mutants::json_with(&survey, declared_rules.as_ref()),
    })?;
    Ok(match survey.exit() {
        Exit::Holds if is_timed_out => Exit::Inconclusive,
        _ if is_interrupted && !is_timed_out => Exit::Interrupted,
        exit => exit,
    })
}

/// Interrupts a watch after some time.
struct Alarm {
    cancel: Sender<()>,
    thread: JoinHandle<bool>,
}

impl Alarm {
    fn set(after: Duration, watch: &Arc<Watch>) -> Self {
        let (cancel, cancelled) = channel();
        let watch = Arc::clone(watch);
        let thread = thread::spawn(move || {
            let rings = cancelled.recv_timeout(after) == Err(RecvTimeoutError::Timeout) && !watch.is_interrupted();
            if rings {
                watch.interrupt();
            }
            rings
        });
        Self { cancel, thread }
    }

    /// Cancels the alarm, and returns true if it has come before that, and before any other interruption.
    fn has_rung(self) -> bool {
        drop(self.cancel);
        self.thread.join().unwrap_or(false)
    }
}

/// Shows the progress of one pass over the mutants, under this title.
fn with_progress<T>(title: &str, args: &MutantsArgs, watch: &Arc<Watch>, pass: impl FnOnce(SurveyWatch<'_>) -> T) -> T {
    let progress = MutantProgress::start(title, &args.progress);
    pass(SurveyWatch { watch, progress: &|begun, all| progress.show(begun, all) })
}

/// Fails with the reason if any method refutes a rule of the unchanged declaration.
fn require_no_violation(declaration: &Declaration, threads: usize, watch: &Arc<Watch>) -> Result<(), CommandError> {
    let mut options = Options { threads: Some(threads), watch: Arc::clone(watch), ..Options::default() };
    options.limits.fail_fast = true;
    options.limits.worlds = Some(MAX_WORLDS);

    let report = match CheckPlan::new().check_interpreted(declaration, &options) {
        // The bound may be too large. Random runs do not use it, and a survey within it reports the error itself.
        Err(error) if error.exit == Exit::Usage => return Ok(()),
        result => result?,
    };
    let refuted = report.rules.iter().find(|rule| rule.verdict == Verdict::Violated);
    let Some(rule) = refuted else { return Ok(()) };

    let path = violation_text(&report, rule, Style { colour: false, width: 100, verbose: false });
    let message =
        format!("error: `{}` violates `{}` without any fault\n{}", declaration.path, rule.name, path.trim_end());
    Err(CommandError { message, exit: Exit::Violated })
}
