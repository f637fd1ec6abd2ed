//! The machine in a file.

use selvedge_spec::ir::System;
use selvedge_spec::{Analysis, examine, obstacles_to_standing_alone, render_plain, render_plain_lex_error, source};
use std::path::Path;

/// Reads a `.life` file, or the `lifecycle!` in a Rust file. Also returns the reading where a `usize` has 32 bits.
///
/// # Errors
/// The rendered problems, if the text has no valid machine that can stand alone.
pub fn read(path: &str, text: &str) -> Result<(System, Option<System>), String> {
    let is_rust = Path::new(path).extension().is_some_and(|it| it == "rs");
    let found = source::declarations(text, is_rust).map_err(|error| render_plain_lex_error(&error, text, path))?;
    let Analysis { system, spans, mut diagnostics, narrow, .. } = examine(found.into_iter().collect(), false);
    if diagnostics.is_empty() {
        diagnostics.extend(system.iter().flat_map(obstacles_to_standing_alone));
    }
    let (Some(system), []) = (system, &diagnostics[..]) else {
        let problems: Vec<_> = diagnostics.iter().map(|problem| render_plain(problem, &spans, text, path)).collect();
        return Err(problems.join("\n"));
    };
    Ok((system, narrow.and_then(|it| it.system)))
}
