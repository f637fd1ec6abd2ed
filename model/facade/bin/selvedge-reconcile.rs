//! The program `selvedge-reconcile`. Its source is in `daemons/reconcile`.

fn main() -> std::process::ExitCode {
    selvedge_reconcile::program::main()
}
