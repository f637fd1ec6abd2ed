//! `selvedge-reconcile` for the tests of this package. Cargo gives a test only the programs of its own package, and the
//! released name belongs to `selvedge-model`.

fn main() -> std::process::ExitCode {
    selvedge_reconcile::program::main()
}
