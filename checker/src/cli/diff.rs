//! `selvedge diff`.

use super::ProgressArgs;
use super::output::{self, OutputFormat};
use super::progress::ProgressReporter;
use super::signals::CaughtSignals;
use super::target::Targets;
use crate::diff;
use clap::Args;
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::__private::unbounded::{UnboundedOptions, proof_file_problems};
use selvedge_engine::Options;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_report::declaration::{decode_text, proof_path, with_proof_bytes};
use selvedge_report::verdict::Exit;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

#[derive(Debug, Args)]
pub(super) struct DiffArgs {
    /// The old declaration: a file, a compiled system, or a file in a git revision, such as
    /// `HEAD~1:model/src/loom_agent.rs`
    old: String,
    /// The new declaration, given in the same ways
    new: String,
    /// Output format
    #[arg(long, value_enum, default_value_t = OutputFormat::Text)]
    format: OutputFormat,
    /// The program Z3, for proofs that changed guards and effects mean the same [default: z3]
    #[arg(long, value_name = "PROGRAM")]
    solver: Option<PathBuf>,
    /// Search this many worlds for an example of each suspected change [default: 100000]
    #[arg(long, value_name = "WORLDS")]
    max_worlds: Option<usize>,
    /// End proofs and searches after this time, and report what is left as incomplete
    #[arg(long, value_name = "SECONDS")]
    timeout: Option<u64>,
    #[command(flatten)]
    progress: ProgressArgs,
}

/// Compares two declarations.
pub(super) fn diff(args: &DiffArgs, targets: Targets<'_>) -> Result<Exit, CommandError> {
    let old = read_version(&args.old, targets.of_the_past())?;
    let new = read_version(&args.new, targets)?;
    let signals = CaughtSignals::new()?;
    let options = Options {
        limits: Limits { worlds: args.max_worlds, time: args.timeout.map(Duration::from_secs), ..Limits::default() },
        watch: signals.watch(),
        unbounded: UnboundedOptions { solver: args.solver.clone(), ..UnboundedOptions::default() },
        ..Options::default()
    };
    let progress = ProgressReporter::start(&new.system.name.text, &options.watch, &args.progress);
    let compared = diff::compare_observed([&old, &new], &options, &|part| progress.show_method("comparison", &[part]));
    drop(progress);
    drop(signals);
    let render = match args.format {
        OutputFormat::Text => diff::text,
        OutputFormat::Json => diff::json,
    };
    output::print(&render(&compared, &args.old, &args.new))?;
    Ok(if options.watch.is_interrupted() { Exit::Interrupted } else { compared.exit() })
}

/// Reads one of two versions with its proof file, and reports the damaged lines of that.
pub(super) fn read_version(name: &str, targets: Targets<'_>) -> Result<Declaration, CommandError> {
    let declaration = read_declaration(name, targets)?;
    for problem in proof_file_problems(&declaration) {
        output::complain(&format!("note: {problem}"));
    }
    Ok(declaration)
}

fn read_declaration(name: &str, targets: Targets<'_>) -> Result<Declaration, CommandError> {
    match name.split_once(':') {
        // A single letter before the colon is the drive of a Windows path.
        Some((revision, path)) if revision.len() > 1 && !Path::new(name).exists() => {
            let text = decode_text(&file_at_revision(revision, path)?)
                .map_err(|problem| CommandError::usage(format!("`{name}` {problem}")))?;
            let declaration = Declaration::analyse(path, &text, targets.colour, targets.lints)?;

            let path = proof_path(&declaration).to_string_lossy().into_owned();
            // A declaration needs no proof file.
            let proofs = file_at_revision(revision, &path).unwrap_or_default();
            Ok(with_proof_bytes(declaration, &format!("{revision}:{path}"), &proofs))
        }
        _ => Ok(targets.find(name)?.declaration),
    }
}

/// The content of a file in a git revision.
fn file_at_revision(revision: &str, path: &str) -> Result<Vec<u8>, CommandError> {
    if revision.starts_with('-') {
        return Err(CommandError::usage(format!("`{revision}` is not a git revision")));
    }
    let git = Command::new("git").args(["show", &format!("{revision}:{path}")]).output();
    let git = git.map_err(|error| CommandError::usage(format!("cannot run git for `{revision}:{path}`: {error}")))?;
    if !git.status.success() {
        let message = String::from_utf8_lossy(&git.stderr);
        return Err(CommandError::usage(format!("git has no `{revision}:{path}`: {}", message.trim())));
    }
    Ok(git.stdout)
}
