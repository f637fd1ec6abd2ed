//! The program `selvedge-host`. Its source is in `daemons/host`.

fn main() -> std::process::ExitCode {
    selvedge_host::program::main()
}
