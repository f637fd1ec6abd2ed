//! The command line: its arguments, and a module for each subcommand.

mod check;
mod conform;
mod destination;
mod diff;
mod documents;
mod explain;
mod explore;
mod export;
mod fmt;
mod glossary;
mod init;
mod interruptible;
mod lint;
mod lsp;
mod method_trace;
mod migrate;
mod mutant_progress;
mod mutants;
mod output;
pub(crate) mod program;
mod progress;
mod replay;
mod shell;
mod signals;
mod sources;
mod target;
mod trace;
mod watch;
mod watchdog;
mod wrap;

use clap::{Args, Parser, Subcommand, ValueEnum};
use output::Output;
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::GeneratedSystem;
use selvedge_engine::declaration::CommandError;
use selvedge_render::Format;
use selvedge_report::verdict::Exit;
use std::ffi::OsString;
use std::path::PathBuf;
use std::process::ExitCode;
use target::Targets;

const EXIT_CODES: &str = "Exit codes: 0 holds, 1 violated, 2 wrong command line or file, 3 errors in the declaration, \
    4 incomplete, 5 vacuous, 70 internal error, 130 interrupted";

/// The main help fits one screen. So it leaves the options, which are those of `check`, to that command's help.
const HELP: &str = "\
Usage: selvedge COMMAND [OPTIONS] FILE       `selvedge FILE` is `check`

Example:
  selvedge init shop && selvedge check shop/src/lifecycle.life

Commands:
{subcommands}

`selvedge COMMAND --help` lists the options of a command.{after-help}";

/// Check lifecycles declared with `selvedge::lifecycle!`, and the code generated from them
#[derive(Debug, Parser)]
#[command(name = "selvedge", version, about, long_about = None, after_long_help = EXIT_CODES, help_template = HELP)]
struct Cli {
    #[command(subcommand)]
    command: Option<Command>,
    #[command(flatten)]
    check: CheckArgs,
    /// Use colours
    #[arg(long, global = true, value_enum, default_value_t = Colour::Auto)]
    color: Colour,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Colour {
    /// On a terminal, unless `NO_COLOR` is set
    Auto,
    Always,
    Never,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Check the rules in every reachable world (the default command)
    Check(CheckArgs),
    /// Report the errors in declarations without exploring anything
    Lint(lint::LintArgs),
    /// Format declarations
    Fmt(fmt::FmtArgs),
    /// Print the reference page of a system as Markdown
    Doc(DocArgs),
    /// Print the lifecycle diagram of an entity
    Graph(GraphArgs),
    /// Explore a system step by step in a browser
    Explore(ExploreArgs),
    /// Export a system as a model, a schema or test vectors
    Export(export::ExportArgs),
    /// Replay a counterexample, and report where its result differs
    Replay(ReplayArgs),
    /// Check the log of a running system against its declaration
    Trace(trace::TraceArgs),
    /// Test another implementation against the declaration
    Conform(conform::ConformArgs),
    /// List the changes between two declarations that break clients
    Diff(diff::DiffArgs),
    /// Prove that stored rows fit a new declaration, and write the SQL
    Migrate(migrate::MigrateArgs),
    /// Seed faults in a system, and list those that no rule finds
    Mutants(mutants::MutantsArgs),
    /// Create a crate that declares a lifecycle
    Init(init::InitArgs),
    /// Run the language server for editors over stdin and stdout
    Lsp,
    /// Print a completion script for a shell
    Completions(shell::CompletionsArgs),
    /// Print the manual page, or write one for every command
    Man(shell::ManArgs),
    /// Explain an error code, a built-in rule or a word of a report
    Explain {
        /// The code or the word, such as `outcome_shadowed` or `world` [default: list all]
        #[arg(value_name = "WORD")]
        words: Vec<String>,
    },
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Args)]
#[expect(clippy::struct_excessive_bools, reason = "independent options")]
struct CheckArgs {
    /// Systems by name, or files that contain a declaration [default: all compiled systems; examples only in a clone]
    targets: Vec<String>,
    /// Check only within this bound [default: all bounds, and proofs beyond them]
    #[arg(long, value_name = "NAME")]
    bound: Option<String>,
    /// Skip the bounds that no rule names with `within`
    #[arg(long)]
    unbounded: bool,
    /// Check only this rule; repeatable
    #[arg(long, value_name = "NAME")]
    rule: Vec<String>,
    /// Output format
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
    /// Also write a report to a file in any of these formats, such as `html=report.html`; repeatable
    #[arg(long, value_name = "FORMAT=PATH")]
    report: Vec<String>,
    /// Add methods, grounds, coverage, every built-in rule, and the steps to hazards
    #[arg(long, short)]
    verbose: bool,
    /// Check again whenever one of the files changes
    #[arg(long)]
    watch: bool,
    /// The program Z3, for proofs by induction without a bound [default: z3]
    #[arg(long, value_name = "PROGRAM")]
    solver: Option<PathBuf>,
    /// Write the inferred invariants and the paths to the declaration's `.proof` file, which later checks use
    #[arg(long, requires = "targets", conflicts_with = "watch")]
    keep_proofs: bool,
    /// Write the proofs as an SMT-LIB script that a solver can confirm; with `--bound`, implies `--unbounded`
    #[arg(long, value_name = "PATH")]
    certificate: Option<PathBuf>,
    // The help of `--engine` and `--policy` depends on the examples, so `program::command` writes it.
    #[arg(long, value_enum)]
    engine: Option<EngineChoice>,
    #[command(flatten)]
    exact: ExactArgs,
    /// Explore only worlds that are at most this many steps from the initial one
    #[arg(long, value_name = "STEPS")]
    max_depth: Option<u32>,
    /// Stop the exploration at this many worlds
    #[arg(long, value_name = "WORLDS")]
    max_worlds: Option<usize>,
    /// Stop the exploration after this many seconds
    #[arg(long, value_name = "SECONDS")]
    timeout: Option<u64>,
    /// Stop at the first violation; the rules that are not decided by then are incomplete
    #[arg(long)]
    fail_fast: bool,
    /// Number of threads [default: one for each processor]
    #[arg(long, value_name = "THREADS")]
    threads: Option<std::num::NonZero<usize>>,
    #[command(flatten)]
    progress: ProgressArgs,
    #[arg(long, hide = true)]
    policy: Option<String>,
    /// Switch off a method, to measure what it adds
    #[arg(long, hide = true, value_name = "NAME")]
    without_method: Vec<String>,
    /// Name each method on stderr when it begins
    #[arg(long, hide = true)]
    trace_methods: bool,
}

/// Options of the exact engine.
#[derive(Clone, Debug, Default, PartialEq, Eq, Args)]
struct ExactArgs {
    /// Symmetry reduction: if worlds differ only by swapped identities, explore one of them (exact engine)
    #[arg(long, conflicts_with_all = ["max_depth", "max_worlds"])]
    symmetry: bool,
    /// No symmetry reduction, which a search of more than 100,000 worlds otherwise uses if it saves time
    #[arg(long, conflicts_with = "symmetry")]
    no_symmetry: bool,
    /// Stop the exploration when its worlds take this many mebibytes
    #[arg(long, value_name = "MIB")]
    memory: Option<u64>,
}

/// Options for the progress on stderr. Stdout contains only the report.
#[derive(Clone, Debug, PartialEq, Eq, Args)]
struct ProgressArgs {
    /// Do not show progress on stderr
    #[arg(long, short)]
    quiet: bool,
    /// Seconds between progress lines if stderr is not a terminal
    #[arg(long, value_name = "SECONDS", default_value_t = USUAL_INTERVAL)]
    progress_every: std::num::NonZero<u64>,
}

const USUAL_INTERVAL: std::num::NonZero<u64> = std::num::NonZero::new(10).expect("ten seconds are some");

impl Default for ProgressArgs {
    fn default() -> Self {
        Self { quiet: false, progress_every: USUAL_INTERVAL }
    }
}

#[derive(Debug, Args)]
struct DocArgs {
    /// A system by name, or a file that contains a declaration
    target: String,
    /// Write to this file instead of stdout
    #[arg(long, short, value_name = "PATH")]
    output: Option<PathBuf>,
}

#[derive(Debug, Args)]
struct GraphArgs {
    /// A system by name, or a file that contains a declaration
    target: String,
    /// Output format
    #[arg(long, value_enum, default_value_t = GraphFormat::Mermaid)]
    format: GraphFormat,
    /// The entity to draw; required if there are several
    #[arg(long)]
    entity: Option<String>,
    /// Draw a move that starts in every state once for each state
    #[arg(long)]
    each: bool,
    /// Write to this file instead of stdout
    #[arg(long, short, value_name = "PATH")]
    output: Option<PathBuf>,
}

#[derive(Debug, Args)]
struct ExploreArgs {
    /// A system by name, or a file that contains a declaration [default: the first compiled system; examples only
    /// in a clone]
    target: Option<String>,
    /// The bound that provides the inputs of commands [default: the first declared one, or else a derived one]
    #[arg(long, value_name = "NAME")]
    bound: Option<String>,
    /// The port on 127.0.0.1 to listen on; 0 selects a free one
    #[arg(long, default_value_t = 7878)]
    port: u16,
}

#[derive(Debug, Args)]
struct ReplayArgs {
    /// A report written by `check --format json`, or a path saved in the explorer
    file: PathBuf,
    /// The rule or hazard whose path is replayed; required if the report contains several paths
    #[arg(long, value_name = "NAME")]
    rule: Option<String>,
    /// Replay on this system or declaration instead of the one that the file names
    #[arg(long, value_name = "TARGET")]
    against: Option<String>,
    /// Write a Rust test that executes the path and expects its current result
    #[arg(long, value_name = "PATH.rs")]
    promote: Option<PathBuf>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum GraphFormat {
    Mermaid,
    /// Graphviz
    Dot,
    Svg,
}

/// Runs the command line for these systems, each of which [`system!`](crate::system) has made.
pub fn run(systems: &[GeneratedSystem], arguments: impl IntoIterator<Item = OsString>) -> ExitCode {
    program::run(systems, &[], arguments)
}

fn dispatch(cli: Cli, targets: Targets<'_>, output: Output) -> Exit {
    let result = chosen_command(cli, targets).and_then(|command| execute(command, targets, output));
    result.unwrap_or_else(|error| {
        output::complain(&error.message);
        error.exit
    })
}

/// The named command, or else `check`.
fn chosen_command(cli: Cli, targets: Targets<'_>) -> Result<Command, CommandError> {
    match cli.command {
        Some(command) if cli.check == CheckArgs::default() => Ok(command),
        Some(_) => Err(CommandError::usage("targets and options of a check must follow the word `check`")),
        None if let Some(error) = targets.mistyped(&cli.check.targets) => Err(error),
        None => Ok(Command::Check(cli.check)),
    }
}

fn execute(command: Command, targets: Targets<'_>, output: Output) -> Result<Exit, CommandError> {
    match command {
        Command::Check(args) if args.watch => watch::watch(&args, targets, &output),
        Command::Check(args) => check::check(&args, targets, &output),
        Command::Lint(args) => lint::lint(&args, targets),
        Command::Fmt(args) => fmt::fmt(&args, &output),
        Command::Doc(args) => documents::doc(&args, targets),
        Command::Graph(args) => documents::graph(&args, targets),
        Command::Explore(args) => explore::explore(&args, targets),
        Command::Export(args) => export::export(&args, targets),
        Command::Replay(args) => replay::replay(&args, targets),
        Command::Trace(args) => trace::trace(&args, targets, &output),
        Command::Conform(args) => conform::conform(&args, targets),
        Command::Diff(args) => diff::diff(&args, targets),
        Command::Migrate(args) => migrate::migrate(args, targets),
        Command::Mutants(args) => mutants::mutants(&args, targets),
        Command::Init(args) => init::init(&args),
        Command::Lsp => lsp::serve(),
        Command::Completions(args) => shell::completions(&args, program::command(targets.examples)),
        Command::Man(args) => shell::man(&args, program::command(targets.examples)),
        Command::Explain { words } => explain::explain(&words.join(" "), targets, &output),
    }
}
