//! The program `selvedge-reconcile`.

fn main() -> std::process::ExitCode {
    selvedge_reconcile::program::main()
}
