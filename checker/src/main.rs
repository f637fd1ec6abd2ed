//! The command `selvedge`.

use selvedge_allocator as _;
use std::process::ExitCode;

fn main() -> ExitCode {
    selvedge_checker::cli::run(selvedge_checker::systems::SYSTEMS, std::env::args_os())
}
