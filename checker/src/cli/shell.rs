//! `selvedge completions` and `selvedge man`.

use super::destination::{UsedFiles, is_standard_stream};
use super::output;
use clap::{Args, Command};
use clap_complete::Shell;
use clap_mangen::Man;
use selvedge_engine::declaration::CommandError;
use selvedge_report::verdict::Exit;
use std::path::{Path, PathBuf};

#[derive(Debug, Args)]
pub(super) struct CompletionsArgs {
    /// The shell to write for
    shell: Shell,
}

#[derive(Debug, Args)]
pub(super) struct ManArgs {
    /// Write a page for every command to this directory, instead of the main page to stdout
    #[arg(long, short, value_name = "DIR")]
    output: Option<PathBuf>,
}

/// Prints a completion script.
pub(super) fn completions(args: &CompletionsArgs, mut program: Command) -> Result<Exit, CommandError> {
    let mut script = Vec::new();
    clap_complete::generate(args.shell, &mut program, "selvedge", &mut script);
    output::print(&String::from_utf8_lossy(&script))?;
    Ok(Exit::Holds)
}

/// Prints the main manual page, or writes a page for every command.
pub(super) fn man(args: &ManArgs, program: Command) -> Result<Exit, CommandError> {
    match &args.output {
        Some(directory) if !is_standard_stream(directory) => write_pages(directory, program)?,
        _ => output::print(&rendered(&Man::new(program))?)?,
    }
    Ok(Exit::Holds)
}

fn write_pages(directory: &Path, program: Command) -> Result<(), CommandError> {
    std::fs::create_dir_all(directory).map_err(|error| {
        let help = "name a directory for the pages";
        CommandError::usage(format!("`--output` cannot create `{}`: {error}\n  help: {help}", directory.display()))
    })?;

    let mut program = program.disable_help_subcommand(true);
    program.build();
    let mut used = UsedFiles::new(Vec::new());
    let mut pages = Vec::new();
    for page in program.get_subcommands().chain([&program]).cloned().map(Man::new) {
        pages.push((used.claim("--output", &directory.join(page.get_filename()))?, rendered(&page)?));
    }
    pages.iter().try_for_each(|(path, text)| output::write(path, text))
}

fn rendered(page: &Man) -> Result<String, CommandError> {
    let mut roff = Vec::new();
    page.render(&mut roff).map_err(|error| CommandError::usage(format!("cannot render the page: {error}")))?;
    Ok(String::from_utf8_lossy(&roff).into_owned())
}
