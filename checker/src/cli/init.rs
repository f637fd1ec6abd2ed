//! `selvedge init`.

use super::destination::require_unused_directory;
use super::output;
use crate::init::{Source, TEMPLATES, Template, crate_name};
use clap::Args;
use selvedge_engine::declaration::CommandError;
use selvedge_report::verdict::Exit;
use std::fs;
use std::path::{Path, PathBuf};

#[derive(Debug, Args)]
pub(super) struct InitArgs {
    /// The directory of the new crate, which also gives it its name; it must not exist yet, or be empty
    directory: PathBuf,
    /// The lifecycle to begin with: `order`, `resource`, `machine` for a library without dependencies, or `service` for a program that serves it over HTTP
    #[arg(long, value_name = "NAME")]
    template: Option<String>,
    /// The repository of Selvedge that the new crate depends on: a URL, or the directory of a clone; the one that this
    /// program comes from by default
    #[arg(long, value_name = "URL|PATH")]
    selvedge: Option<String>,
}

/// Writes a crate that declares a lifecycle.
pub(super) fn init(args: &InitArgs) -> Result<Exit, CommandError> {
    let default_template = TEMPLATES[0].name;
    let template =
        Template::named(args.template.as_deref().unwrap_or(default_template)).map_err(CommandError::usage)?;
    let directory = &args.directory;
    let shown = directory.display();
    require_unused_directory("init", directory)?;

    let absolute = resolved(directory);
    let name = crate_name(&absolute).map_err(CommandError::usage)?;
    let source = match &args.selvedge {
        Some(selvedge) => Source::named(selvedge).map_err(CommandError::usage)?,
        None => Source::of_this_program(),
    };
    write_all(directory, &template.files_from(&name, &source, is_nested(&absolute)))?;
    let next = if template.is_service() {
        "`cargo run` serves it on http://127.0.0.1:3000"
    } else {
        "`cargo test` compiles it and explores every interleaving"
    };
    let caveat = source.caveat().map_or_else(String::new, |caveat| format!("  {caveat}\n"));
    let report = format!(
        "{shown}: created the crate `{name}`, {}\n  src/lifecycle.life declares its lifecycle\n  {next}; \
         `selvedge check {shown}/src/lifecycle.life` explores without compiling\n{caveat}",
        template.about
    );
    output::print(&report)?;
    Ok(Exit::Holds)
}

/// Resolves `.` and `..`, so that the crate gets the directory's real name. That fails for a directory that does not
/// exist yet, whose path is only made absolute, if possible.
fn resolved(directory: &Path) -> PathBuf {
    fs::canonicalize(directory).or_else(|_| std::path::absolute(directory)).unwrap_or_else(|_| directory.to_owned())
}

/// Returns true if a directory above has a workspace, to which cargo would count the new crate.
fn is_nested(directory: &Path) -> bool {
    let manifests = directory.ancestors().skip(1).map(|above| above.join("Cargo.toml"));
    let texts = manifests.filter_map(|manifest| fs::read_to_string(manifest).ok());
    texts.into_iter().any(|text| text.lines().any(|line| line.trim_start().starts_with("[workspace")))
}

/// Writes all files, or leaves nothing behind.
fn write_all(directory: &Path, files: &[(PathBuf, String)]) -> Result<(), CommandError> {
    let existed = directory.exists();
    let written = files.iter().try_for_each(|(path, text)| {
        let path = directory.join(path);
        let parent = path.parent().unwrap_or(directory);
        fs::create_dir_all(parent)
            .map_err(|error| CommandError::usage(format!("cannot create `{}`: {error}", parent.display())))?;
        output::write(&path, text)
    });
    if written.is_err() {
        // The directory was new or empty, so this function has written everything in it. The first error is the one to
        // report.
        let _ = if existed { clear(directory) } else { fs::remove_dir_all(directory) };
    }
    written
}

fn clear(directory: &Path) -> std::io::Result<()> {
    for entry in fs::read_dir(directory)? {
        let path = entry?.path();
        if path.is_dir() { fs::remove_dir_all(path)? } else { fs::remove_file(path)? }
    }
    Ok(())
}
