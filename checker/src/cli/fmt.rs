//! `selvedge fmt`.

use super::output::{self, Output};
use clap::Args;
use selvedge_engine::declaration::CommandError;
use selvedge_report::declaration::{WIDTH, decode_text, render_diagnostics};
use selvedge_report::verdict::Exit;
use selvedge_spec::format::{self, FormatError};
use selvedge_spec::{render_lex_error, source};
use std::io::Read;
use std::path::Path;

#[derive(Debug, Args)]
pub(super) struct FmtArgs {
    /// Files that contain declarations, `.life` or `.rs`; `-` formats stdin to stdout
    #[arg(required = true)]
    files: Vec<String>,
    /// Change nothing; list the files that are not formatted, and exit with 1 if there are any
    #[arg(long)]
    check: bool,
}

/// Formats every file, and continues after a file that cannot be formatted.
pub(super) fn fmt(args: &FmtArgs, output: &Output) -> Result<Exit, CommandError> {
    let mut exit = Exit::Holds;
    let mut stdout = String::new();
    for path in &args.files {
        match format_file(path, args.check, output) {
            Ok(FileFormatting::Unchanged) => {}
            Ok(FileFormatting::Piped(text)) => stdout += &text,
            Ok(FileFormatting::Rewritten) => stdout += &format!("{path}: formatted\n"),
            Ok(FileFormatting::Differs { line }) => {
                stdout += &format!("{path}:{line}: not formatted: run `selvedge fmt {path}`\n");
                exit = graver(exit, Exit::Violated);
            }
            Err(error) => {
                output::complain(&error.message);
                exit = graver(exit, error.exit);
            }
        }
    }
    output::print(&stdout)?;
    Ok(exit)
}

/// The exit code for two files together, which does not depend on their order.
fn graver(one: Exit, other: Exit) -> Exit {
    let gravest_first = [Exit::Usage, Exit::Internal, Exit::Invalid, Exit::Violated];
    gravest_first.into_iter().find(|exit| [one, other].contains(exit)).unwrap_or(Exit::Holds)
}

/// The result of formatting one file.
enum FileFormatting {
    Unchanged,
    Rewritten,
    /// The formatted text of stdin.
    Piped(String),
    /// With `--check`: the first line that formatting would change.
    Differs {
        line: usize,
    },
}

fn format_file(path: &str, check: bool, output: &Output) -> Result<FileFormatting, CommandError> {
    let bytes = read(path)?;
    let text = decode_text(&bytes).map_err(|problem| CommandError::usage(format!("`{path}` {problem}")))?;
    let formatted = format_text(path, &text, output)?;
    if path == "-" && !check {
        return Ok(FileFormatting::Piped(with_mark_of(path, &bytes, &formatted)?));
    }
    if formatted == text {
        return Ok(FileFormatting::Unchanged);
    }
    if check {
        let line = text.lines().zip(formatted.lines()).take_while(|(before, after)| before == after).count() + 1;
        return Ok(FileFormatting::Differs { line });
    }
    output::write(Path::new(path), &with_mark_of(path, &bytes, &formatted)?)?;
    Ok(FileFormatting::Rewritten)
}

/// Gives a formatted text the byte order mark of its original. Refuses UTF-16, which is never written.
fn with_mark_of(path: &str, original: &[u8], formatted: &str) -> Result<String, CommandError> {
    let Ok(original) = str::from_utf8(original) else {
        return Err(CommandError::usage(format!("`{path}` is UTF-16, which `fmt` does not write: save it as UTF-8")));
    };
    let mark = if original.starts_with('\u{feff}') { "\u{feff}" } else { "" };
    Ok(format!("{mark}{formatted}"))
}

fn read(path: &str) -> Result<Vec<u8>, CommandError> {
    let mut bytes = Vec::new();
    let read = if path == "-" {
        std::io::stdin().lock().read_to_end(&mut bytes).map(drop)
    } else {
        std::fs::read(path).map(|read| bytes = read)
    };
    read.map_err(|error| CommandError::usage(format!("cannot read `{path}`: {error}")))?;
    Ok(bytes)
}

fn format_text(path: &str, text: &str, output: &Output) -> Result<String, CommandError> {
    let is_rust = Path::new(path).extension().is_some_and(|ending| ending.eq_ignore_ascii_case("rs"));
    // Formatting would hide a slip: it would move a trailing `///` to the next item, or make `1, 000` of `1,000`.
    let without_slips = source::declarations(text, is_rust).map_err(FormatError::Lex);
    let formatted = without_slips.and_then(|_| format::file(text, is_rust));
    formatted.map_err(|error| {
        let colour = output.stderr_colour;
        let (message, exit) = match error {
            FormatError::Lex(error) => (render_lex_error(&error, text, path, colour, WIDTH), Exit::Invalid),
            FormatError::Syntax(declared) => (render_diagnostics(path, text, &declared, colour), Exit::Invalid),
            FormatError::Changed => (
                format!("error: formatting `{path}` would change more than white space, so the file is unchanged; please report it"),
                Exit::Internal,
            ),
        };
        CommandError { message: message.trim_end().to_owned(), exit }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// No known file makes the formatter fail, so the command cannot show this.
    #[test]
    fn no_later_file_hides_a_graver_failure() {
        let rising = [Exit::Holds, Exit::Violated, Exit::Invalid, Exit::Internal, Exit::Usage];
        for (index, grave) in rising.into_iter().enumerate() {
            for mild in &rising[..=index] {
                assert_eq!([graver(grave, *mild), graver(*mild, grave)], [grave; 2]);
            }
        }
    }
}
