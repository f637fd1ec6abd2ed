//! The program `selvedge-host`.

fn main() -> std::process::ExitCode {
    selvedge_host::program::main()
}
