//! Sends the results of `selvedge check` to stdout, to files, and to the summary of a job of GitHub Actions.

use super::planning::{PlannedCheck, uses_default_targets};
use crate::cli::CheckArgs;
use crate::cli::destination::UsedFiles;
use crate::cli::output::{self, Output};
use selvedge_engine::__private::progress::Watch;
use selvedge_engine::declaration::CommandError;
use selvedge_render::Format;
use selvedge_report::declaration::RefusedDeclaration;
use selvedge_report::report::{Report, Style, captioned_overview};
use selvedge_report::verdict::{Exit, Verdict};
use selvedge_spec::storage::whole_table_notes;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The environment variable in which GitHub Actions names the file for a job's summary.
const JOB_SUMMARY: &str = "GITHUB_STEP_SUMMARY";

/// The files and formats in which the reports are written.
pub(super) struct ReportDestination<'a> {
    pub(super) args: &'a CheckArgs,
    pub(super) files: &'a [(Format, PathBuf)],
    pub(super) output: &'a Output,
    /// The checks to which an overview gives a title and a sentence on what holds, if they are about an example.
    pub(super) captioned: &'a [PlannedCheck<'a>],
    pub(super) watch: &'a Watch,
}

impl ReportDestination<'_> {
    /// Prints the reports, writes all files, and returns the exit code.
    pub(super) fn publish(&self, reports: &[Report]) -> Result<Exit, CommandError> {
        let args = self.args;
        let verdict = reports.iter().map(|report| report.verdict).max().unwrap_or(Verdict::Vacuous);
        let style = Style { colour: self.output.colour, width: self.output.width, verbose: args.verbose };

        let is_text = args.format == Format::Text;
        let is_overview = is_text && uses_default_targets(args) && reports.len() > 1 && !args.verbose;
        let text = if is_overview {
            let caption_of = |report: &Report| self.captioned.iter().find(|check| check.matches(report))?.caption();
            captioned_overview(verdict, reports, style, &caption_of)
        } else {
            args.format.render(verdict, reports, style)
        };

        // Stdout comes first, because drawing takes time. Its failure stops no file: the check may have been long.
        let printed = output::print(&text);
        self.write_files(verdict, reports, Style { colour: false, ..style })?;
        printed?;

        if is_text && !is_overview {
            output::print(&notes_on_services(reports))?;
        }
        if let Some(path) = &args.certificate {
            write_certificate(path, reports)?;
        }
        if args.format == Format::Github {
            job_summary(&Format::Markdown.render(verdict, reports, style))?;
        }
        Ok(if self.watch.is_interrupted() { Exit::Interrupted } else { verdict.exit() })
    }

    /// Tries to write every file, and returns the first error.
    fn write_files(&self, verdict: Verdict, reports: &[Report], style: Style) -> Result<(), CommandError> {
        let mut result = Ok(());
        for (format, path) in self.files {
            let written = output::write(path, &format.render(verdict, reports, style));
            result = result.and(written);
        }
        result
    }
}

/// The notes on what the service of each checked declaration loads.
fn notes_on_services(reports: &[Report]) -> String {
    let mut declarations: Vec<_> = reports.iter().map(|report| &report.declaration).collect();
    // A controller has one report for each policy, and a system one for each bound.
    declarations.dedup_by(|one, other| Arc::ptr_eq(&one.system, &other.system));

    let notes = declarations.iter().flat_map(|declaration| whole_table_notes(&declaration.system.service()));
    notes.map(|note| format!("note: {note}\n")).collect()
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

/// Reports the targets that give no declaration: to people on stderr, and in each format that was asked for.
///
/// `refused` must not be empty. Each has its errors twice: as one text for people (`error`), and one by one for the
/// other formats (`errors`).
pub(super) fn publish_errors(
    format: Format,
    files: &[(Format, PathBuf)],
    refused: Vec<RefusedDeclaration>,
) -> Result<Exit, CommandError> {
    let exit = refused[0].error.exit;
    refused.iter().for_each(|refused| output::complain(&refused.error.message));
    let errors: Vec<_> = refused.into_iter().flat_map(|refused| refused.errors).collect();
    let has_prevented_check = true;
    let rendered = |format: Format| format.render_errors(&errors, has_prevented_check);

    // An earlier report must not stay, even after a mistyped name: it would be taken for the result of this check.
    let written = files.iter().try_for_each(|(format, path)| output::write(path, &rendered(*format)));

    let has_invalid_declaration = errors.iter().any(|error| error.exit() != Exit::Usage);
    if has_invalid_declaration && format != Format::Text {
        output::print(&rendered(format))?;
    }
    if has_invalid_declaration && format == Format::Github {
        job_summary(&rendered(Format::Markdown))?;
    }
    written.map(|()| exit)
}

/// Claims the file for the summary of the job, if GitHub Actions runs the command.
pub(super) fn claim_job_summary(used: &mut UsedFiles) -> Result<Option<PathBuf>, CommandError> {
    match std::env::var_os(JOB_SUMMARY) {
        Some(path) if !path.is_empty() => used.claim(JOB_SUMMARY, Path::new(&path)).map(Some),
        _ => Ok(None),
    }
}

/// Adds Markdown to the summary of the job, if GitHub Actions runs the command.
pub(in crate::cli) fn job_summary(text: &str) -> Result<(), CommandError> {
    let Some(path) = claim_job_summary(&mut UsedFiles::new(Vec::new()))? else { return Ok(()) };
    let written = std::fs::OpenOptions::new().append(true).create(true).open(&path);
    written.and_then(|mut file| file.write_all(text.as_bytes())).map_err(|error| {
        CommandError::usage(format!("cannot add to `{}`, which {JOB_SUMMARY} names: {error}", path.display()))
    })
}
