//! The date and the revision of a report, which tell two printed reports apart.

use selvedge::Timestamp;
use selvedge_report::declaration::Declaration;
use selvedge_report::report::Report;
use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;
use std::time::UNIX_EPOCH;

/// `2026-01-01 12:00 UTC · revision 1a2b3c4`. `SOURCE_DATE_EPOCH` replaces the clock, for reproducible builds.
pub(super) fn stamp(reports: &[Report]) -> String {
    let fixed = std::env::var("SOURCE_DATE_EPOCH").ok().and_then(|seconds| seconds.parse().ok());
    let seconds = fixed.or_else(|| UNIX_EPOCH.elapsed().ok()?.as_secs().try_into().ok());
    let instant = seconds.and_then(|seconds| Timestamp::from_unix(seconds, 0).ok());
    let date = instant.map(|instant| format!("{:.16} UTC", instant.to_string().replace('T', " ")));
    let revisions: BTreeSet<String> = reports.iter().filter_map(|report| revision(&report.declaration)).collect();
    date.into_iter().chain(revisions).collect::<Vec<_>>().join(" · ")
}

/// The commit of the Git repository in which the declaration's file lies.
fn revision(declaration: &Declaration) -> Option<String> {
    let file = Path::new(&declaration.path).canonicalize().ok()?;
    let folder = file.parent()?;
    let commit = git(folder, &["rev-parse", "--short", "HEAD"])?;
    let committed = git(folder, &["cat-file", "blob", &format!("HEAD:./{}", file.file_name()?.to_str()?)]);
    let is_committed = committed.is_some_and(|text| text.lines().eq(declaration.text.lines()));
    Some(format!("revision {}{}", commit.trim(), if is_committed { "" } else { " with a changed declaration" }))
}

/// Runs Git in a folder, and returns its output if it succeeds.
fn git(folder: &Path, arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").args(arguments).current_dir(folder).output().ok()?;
    if output.status.success() { String::from_utf8(output.stdout).ok() } else { None }
}
