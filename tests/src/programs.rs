//! Programs that a test needs and a machine may lack.

use std::io::{ErrorKind, Write};
use std::process::Command;

/// Returns true if the program is installed. Otherwise [skips](skip) the test, and names Debian's package.
#[must_use]
pub fn is_installed(program: &str, package: &str) -> bool {
    let started = Command::new(program).arg("--version").output();
    // A version manager's script exits with 127, as a shell does, if it does not find the real program.
    let is_missing = match started {
        Ok(output) => output.status.code() == Some(127),
        Err(error) => error.kind() == ErrorKind::NotFound,
    };
    if is_missing {
        skip(&format!("`{program}` is missing; on Debian, `apt install {package}` installs it"));
    }
    !is_missing
}

/// Prints that the current test cannot run, and why.
///
/// # Panics
/// If the variable `CI` is set, because there every test has to run.
pub fn skip(reason: &str) {
    assert!(std::env::var_os("CI").is_none(), "{reason}");
    let thread = std::thread::current();
    let line = format!("SKIPPED {}: {reason}\n", thread.name().unwrap_or("a test"));
    // The test harness would hide the output of `eprintln`.
    std::io::stderr().write_all(line.as_bytes()).expect("stderr is open");
}
