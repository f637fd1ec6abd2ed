//! Reads the configuration files of the host.

use crate::http::Tokens;
use crate::program::options::Options;
use crate::program::workers::Workers;
use std::error::Error;
use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::Path;

/// Reads the file with Workers.
pub(crate) fn workers(options: &Options) -> Result<Workers, String> {
    let workers = read(options.workers(), Workers::from_json)?;
    options.check_traffic(&workers)?;
    Ok(workers)
}

/// An error in the file with Workers.
pub(crate) fn at_workers(options: &Options, detail: &str) -> String {
    format!("{}: {detail}", options.workers().display())
}

/// Reads a file and parses it.
fn read<T, E: Error>(path: &Path, from_json: impl FnOnce(&str) -> Result<T, E>) -> Result<T, String> {
    let bytes = fs::read(path).map_err(|error| format!("{}: {error}", path.display()))?;
    let text = selvedge_json::text_of(&bytes).map_err(|error| format!("{}: {error}", path.display()))?;
    from_json(&text).map_err(|error| {
        let hint = match serde_json::from_str::<serde_json::Value>(&text) {
            Ok(_) => "",
            Err(error) if error.is_eof() => " (the file is empty or cut off; `--help` shows an example)",
            Err(_) if text.contains(['“', '”', '„']) => " (JSON needs straight quotes: replace “ and ” by \")",
            Err(_) => " (JSON has no comments, and no comma behind the last item)",
        };
        format!("{}: {error}{hint}", path.display())
    })
}

/// Reads the token file, and checks that only its owner can read it.
pub(crate) fn tokens(options: &Options) -> Result<Tokens, String> {
    let path = options.token_file();
    let mode = fs::metadata(path).map_err(|error| format!("{}: {error}", path.display()))?.mode() & 0o777;
    if mode & 0o077 != 0 {
        return Err(format!("{} can be read by others (mode {mode:03o}): chmod 600 it", path.display()));
    }
    read(path, Tokens::from_json)
}
