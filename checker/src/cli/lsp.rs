//! `selvedge lsp`.

use crate::lsp::{self, SessionEnd};
use selvedge_engine::declaration::CommandError;
use selvedge_report::verdict::Exit;

/// Runs the language server over stdin and stdout.
pub(super) fn serve() -> Result<Exit, CommandError> {
    let end = lsp::run().map_err(|error| CommandError::usage(format!("cannot talk to the editor: {error}")))?;
    Ok(match end {
        SessionEnd::Regular => Exit::Holds,
        // The protocol wants the exit code 1.
        SessionEnd::ExitWithoutShutdown => Exit::Violated,
    })
}
