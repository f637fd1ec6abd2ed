//! The files that `selvedge check` reads and writes.

use super::publish::claim_job_summary;
use crate::cli::CheckArgs;
use crate::cli::destination::UsedFiles;
use crate::cli::target::CliTarget;
use selvedge_engine::declaration::CommandError;
use selvedge_render::Format;
use selvedge_report::declaration::{RefusedDeclaration, proof_path};
use std::path::PathBuf;

/// Claims every file that the check writes, and returns those of `--report`.
pub(super) fn claim_files(
    args: &CheckArgs,
    targets: &[Result<CliTarget, RefusedDeclaration>],
) -> Result<Vec<(Format, PathBuf)>, CommandError> {
    let sources = targets.iter().flat_map(|target| match target {
        Ok(target) => target.files(),
        // The reports are written for a declaration with errors too.
        Err(refused) => refused.errors.iter().map(|error| PathBuf::from(&error.path)).collect(),
    });
    let mut used = UsedFiles::new(sources.chain(args.solver.clone()).collect()).with_stdout();

    if args.keep_proofs {
        for target in targets.iter().flatten().filter(|target| !target.is_loop()) {
            used.claim_proof_file(proof_path(&target.declaration))?;
        }
    }
    if let Some(path) = &args.certificate {
        used.claim("--certificate", path)?;
    }
    if args.format == Format::Github {
        claim_job_summary(&mut used)?;
    }
    args.report.iter().map(|report| used.claim_report(report, Format::named)).collect()
}
