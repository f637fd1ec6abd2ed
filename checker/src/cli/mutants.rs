//! `selvedge mutants`.

use super::ProgressArgs;
use super::output::{self, OutputFormat};
use super::progress::MutantProgress;
use super::signals::CaughtSignals;
use super::target::Targets;
use crate::seeded_faults::{self, SurveyWatch};
use clap::Args;
use selvedge_engine::check::all_threads;
use selvedge_engine::declaration::CommandError;
use selvedge_engine::rules::rules_of;
use selvedge_engine::verdict::Exit;
use selvedge_spec::names::nearest;
use std::collections::BTreeSet;
use std::num::NonZero;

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
    /// Number of threads [default: one for each processor]
    #[arg(long, value_name = "THREADS")]
    threads: Option<NonZero<usize>>,
    #[command(flatten)]
    progress: ProgressArgs,
}

/// Seeds every fault in a system and reports which rule finds it.
pub(super) fn mutants(args: &MutantsArgs, targets: Targets<'_>) -> Result<Exit, CommandError> {
    let declaration = targets.find(&args.target)?.declaration;
    let names: Vec<String> = rules_of(&declaration.system).into_iter().map(|rule| rule.name).collect();
    for name in &args.without {
        if !names.contains(name) {
            let near = nearest(name, names.iter().map(String::as_str));
            let near = near.map_or(String::new(), |near| format!(", did you mean `{near}`?"));
            return Err(CommandError::usage(format!("no rule is called `{name}`{near}")));
        }
    }
    let without: BTreeSet<String> = args.without.iter().cloned().collect();
    let threads = args.threads.map_or_else(all_threads, NonZero::get);
    let signals = CaughtSignals::new()?;
    let watch = &signals.watch();
    let progress = MutantProgress::start(&declaration.system.name.text, &args.progress);
    let observer = SurveyWatch { watch, progress: &|begun, all| progress.show(begun, all) };
    let survey = if args.unbounded {
        seeded_faults::run_unbounded(&declaration, &without, threads, observer)?
    } else {
        seeded_faults::run_watched(&declaration, args.bound.as_deref(), &without, threads, observer)?
    };
    drop((progress, signals));
    output::print(&match args.format {
        OutputFormat::Text => seeded_faults::text(&survey, args.verbose),
        OutputFormat::Json => seeded_faults::json(&survey),
    })?;
    Ok(if watch.is_interrupted() { Exit::Interrupted } else { survey.exit() })
}
