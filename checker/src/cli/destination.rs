//! Decides where a command may write. No output replaces an input, another output, or a source file.

use super::output;
use same_file::{Handle, is_same_file};
use selvedge_engine::declaration::CommandError;
use std::fs;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

/// The path that stands for stdin or stdout.
const STANDARD_STREAM: &str = "-";

/// The place for one result of a command.
#[derive(Debug)]
pub(super) enum ResultDestination {
    Stdout,
    File(PathBuf),
}

impl ResultDestination {
    /// The destination of `--output` in a command that has one result, and reads these files.
    pub(super) fn of_result(path: Option<&Path>, inputs: Vec<PathBuf>) -> Result<Self, CommandError> {
        match path {
            Some(path) if !is_standard_stream(path) => UsedFiles::new(inputs).claim("--output", path).map(Self::File),
            _ => Ok(Self::Stdout),
        }
    }

    /// Does the same for exported Rust. It may be a `.rs` file that is new, or that an export has written.
    pub(super) fn of_exported_rust(path: Option<&Path>, inputs: Vec<PathBuf>) -> Result<Self, CommandError> {
        let Some(file) = path.filter(|path| SourceKind::of(path) == Some(SourceKind::Rust)) else {
            return Self::of_result(path, inputs);
        };
        if file.symlink_metadata().is_ok()
            && !fs::read_to_string(file).is_ok_and(|it| selvedge_standalone::is_exported(&it))
        {
            return Err(refusal(
                "--output",
                file,
                "no export has written it",
                "name another file, or delete this one first",
            ));
        }
        Ok(Self::File(file.to_owned()))
    }

    pub(super) fn write(&self, text: &str) -> Result<(), CommandError> {
        match self {
            Self::Stdout => output::print(text),
            Self::File(path) => output::write(path, text),
        }
    }
}

/// The files that one command reads and writes. It claims each output here before it begins its work.
#[derive(Debug)]
pub(super) struct UsedFiles {
    inputs: Vec<PathBuf>,
    /// Each output with the option that names it.
    outputs: Vec<(&'static str, PathBuf)>,
    /// The standard streams in use, with their names. The shell may have connected them to files.
    streams: Vec<(&'static str, Handle)>,
}

impl UsedFiles {
    /// The files of a command that reads these inputs, of which `-` is stdin.
    pub(super) fn new(inputs: Vec<PathBuf>) -> Self {
        let reads_stdin = inputs.iter().any(|input| is_standard_stream(input));
        let stdin = if reads_stdin { Handle::stdin().ok() } else { None };
        Self { inputs, outputs: Vec::new(), streams: stdin.map(|stdin| ("stdin", stdin)).into_iter().collect() }
    }

    /// Adds stdout, for a command that prints a report besides the files that it writes.
    pub(super) fn with_stdout(mut self) -> Self {
        self.streams.extend(Handle::stdout().map(|stdout| ("stdout", stdout)));
        self
    }

    /// Claims the file that an option names, and returns its path.
    pub(super) fn claim(&mut self, option: &'static str, path: &Path) -> Result<PathBuf, CommandError> {
        let refuse = |reason: &str, help: &str| Err(refusal(option, path, reason, help));
        if is_standard_stream(path) {
            return refuse("stdout has the report that `--format` chooses", "name a file; `./-` is one called `-`");
        }
        if path.as_os_str().is_empty() || path.is_dir() {
            return refuse("it is not a file", "add the name of the file");
        }
        // A pipe or a device has no content to lose.
        if path.exists() && !path.is_file() {
            return Ok(path.to_owned());
        }

        let file = match resolved(path) {
            Ok(file) => file,
            Err(error) if error.kind() == ErrorKind::NotFound => {
                return refuse("there is no directory for it", "create the directory first");
            }
            Err(error) => return refuse(&error.to_string(), "name another file"),
        };
        let source = SourceKind::of(path).or(SourceKind::of(&file));
        if let Some(reason) = self.other_use(path).or(source.map(SourceKind::reason)) {
            let help = format!("name another file after `{option}`; if you mean this one, rename that file afterwards");
            return refuse(&reason, &help);
        }

        self.outputs.push((option, path.to_owned()));
        Ok(path.to_owned())
    }

    /// Claims the file of `--report json=report.json`, and returns it with its format.
    pub(super) fn claim_report<F>(
        &mut self,
        argument: &str,
        format_named: fn(&str) -> Result<F, String>,
    ) -> Result<(F, PathBuf), CommandError> {
        let Some((format, path)) = argument.split_once('=') else {
            let help = "write FORMAT=PATH, such as `json=report.json`";
            return Err(CommandError::usage(format!("`{argument}` does not name a file\n  help: {help}")));
        };
        Ok((format_named(format).map_err(CommandError::usage)?, self.claim("--report", Path::new(path))?))
    }

    /// Claims a proof file, which is an input that `--keep-proofs` asks to rewrite.
    pub(super) fn claim_proof_file(&mut self, path: PathBuf) -> Result<(), CommandError> {
        const OPTION: &str = "--keep-proofs";

        self.inputs.retain(|input| *input != path);
        let linked = resolved(&path).ok().and_then(|file| SourceKind::of(&file));
        let other_source = linked.filter(|kind| *kind != SourceKind::Proofs);
        if let Some(reason) = self.other_use(&path).or(other_source.map(SourceKind::reason)) {
            let help = "name each declaration once, and give it a proof file of its own";
            return Err(refusal(OPTION, &path, &reason, help));
        }

        self.outputs.push((OPTION, path));
        Ok(())
    }

    /// Describes the use that the command already has for a file.
    fn other_use(&self, path: &Path) -> Option<String> {
        let mut named_inputs = self.inputs.iter().filter(|input| !is_standard_stream(input));
        if let Some(input) = named_inputs.find(|input| is_one_file(input, path)) {
            return Some(format!("it would replace the input `{}`", input.display()));
        }
        if let Some((option, output)) = self.outputs.iter().find(|(_, output)| is_one_file(output, path)) {
            return Some(format!("`{option}` already writes `{}`", output.display()));
        }
        let file = if path.is_file() { Handle::from_path(path).ok()? } else { return None };
        let (stream, _) = self.streams.iter().find(|(_, stream)| *stream == file)?;
        Some(format!("it is also {stream}"))
    }
}

/// A kind of file that people write or keep, and that no report or document is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum SourceKind {
    Declaration,
    Proofs,
    Rust,
}

impl SourceKind {
    fn of(path: &Path) -> Option<Self> {
        match path.extension()?.to_ascii_lowercase().to_str()? {
            "life" => Some(Self::Declaration),
            "proof" => Some(Self::Proofs),
            "rs" => Some(Self::Rust),
            _ => None,
        }
    }

    fn reason(self) -> String {
        let fact = match self {
            Self::Declaration => "a `.life` file is for a declaration",
            Self::Proofs => "a `.proof` file is for the proofs of a declaration",
            Self::Rust => "a `.rs` file is for Rust code",
        };
        fact.to_owned()
    }
}

/// Refuses a path at which anything is, even a link to nothing.
pub(super) fn require_new_file(option: &str, path: &Path) -> Result<(), CommandError> {
    if path.symlink_metadata().is_ok() {
        return Err(refusal(option, path, "it already exists", "remove it, or choose another name"));
    }
    Ok(())
}

/// Refuses a path at which anything but an empty directory is, or would be once its parents are created. `named_by` is
/// the option or the command that takes the path.
pub(super) fn require_unused_directory(named_by: &str, directory: &Path) -> Result<(), CommandError> {
    let refuse = |reason, help| Err(refusal(named_by, directory, reason, help));
    if is_standard_stream(directory) {
        return refuse("stdout cannot hold several files", "name a directory; `./-` is one called `-`");
    }
    // `missing/../shop` names nothing until `missing` is created, and then it names `shop`, which may be in use.
    if directory.ancestors().any(|above| above.ends_with("..") && !above.exists()) {
        return refuse("it leads through a directory that does not exist", "write it without `..`");
    }

    let is_taken = match fs::read_dir(directory) {
        Ok(mut entries) => entries.next().is_some(),
        // Collecting the components drops a final `/`, with which a link would be followed.
        Err(_) => directory.components().collect::<PathBuf>().symlink_metadata().is_ok(),
    };
    if is_taken {
        return refuse("it already exists and is not empty", "choose another directory, or move this one away first");
    }
    Ok(())
}

/// Returns true for `-`.
pub(super) fn is_standard_stream(path: &Path) -> bool {
    path.as_os_str() == STANDARD_STREAM
}

fn refusal(option: &str, path: &Path, reason: &str, help: &str) -> CommandError {
    CommandError::usage(format!("`{option}` cannot write `{}`: {reason}\n  help: {help}", path.display()))
}

/// Returns true if two paths lead to one file, which need not exist yet.
fn is_one_file(one: &Path, other: &Path) -> bool {
    // The comparison opens both, and opening a named pipe would wait for its writer.
    if one.is_file()
        && other.is_file()
        && let Ok(is_same) = is_same_file(one, other)
    {
        return is_same;
    }
    matches!((resolved(one), resolved(other)), (Ok(one), Ok(other)) if one == other)
}

/// The canonical path of a file, or of the one that writing to this path would create.
fn resolved(path: &Path) -> io::Result<PathBuf> {
    let path = std::path::absolute(path)?;
    match (fs::canonicalize(&path), path.parent(), path.file_name()) {
        // A cycle of links is another error, so the recursion ends.
        (Err(error), Some(directory), Some(name)) if error.kind() == ErrorKind::NotFound => match path.read_link() {
            Ok(target) => resolved(&directory.join(target)),
            Err(_) => Ok(fs::canonicalize(directory)?.join(name)),
        },
        (canonical, ..) => canonical,
    }
}
