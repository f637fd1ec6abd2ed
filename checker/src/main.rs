//! The command `selvedge`.

use selvedge_allocator as _;
use selvedge_checker::__private::cli::run_with_examples;
use selvedge_systems::EXAMPLES;
use std::process::ExitCode;

fn main() -> ExitCode {
    run_with_examples(&EXAMPLES, std::env::args_os())
}
