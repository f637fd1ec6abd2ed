//! Counts the CPU instructions of each benchmark task with callgrind. The counts do not depend on the load of the
//! machine, so CI can limit them. Prints the table of `benches/RESULTS.md`.
//!
//!     cargo bench --package selvedge-benches --bench instructions [-- --check | --write]
//!
//! Needs valgrind and binutils (Debian packages of these names). `--check` fails if a ratio is more than 5 % worse than
//! in the committed table, or if typed calls no longer compile to the same machine code as direct writes to fields.
//! `--write` replaces the committed table.

#[path = "instructions/code.rs"]
mod code;
#[path = "instructions/count.rs"]
mod count;
#[path = "instructions/table.rs"]
mod table;
mod work;

use std::process::ExitCode;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).filter(|argument| argument != "--bench").collect();
    let arguments: Vec<_> = arguments.iter().map(String::as_str).collect();
    let done = match arguments.as_slice() {
        [] => table::counted().map(|table| print!("{table}")),
        ["--write"] => table::counted().and_then(|table| table::write(&table)),
        ["--check"] => code::compared().and_then(|()| table::counted()).and_then(|table| table::check(&table)),
        // `cargo test --benches` passes this flag, and only wants to know that the program starts.
        ["--test"] => {
            work::all().iter().for_each(|work| (work.prepare)(1)());
            Ok(())
        }
        [count::UNITS, group, name] => count::do_units(group, name),
        _ => Err("known are `--check`, `--write` and `--test`".to_owned()),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("error: {message}");
            ExitCode::FAILURE
        }
    }
}
