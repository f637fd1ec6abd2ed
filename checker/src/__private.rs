//! The items that only the program `selvedge` and our tests use. They may change in any release.

pub mod cli {
    pub use crate::cli::program::{command, run_with_examples};
}

pub mod conform {
    pub use crate::conform::vectors;
}

pub mod diff {
    pub use crate::diff::{Compared, Concern, compare, compare_with, json, text};
}

pub mod init {
    pub use crate::init::TEMPLATES;
}

pub mod migrate {
    pub use crate::migrate::{JudgedMigration, MigrateOptions, judge_migration};
}

pub mod mutants {
    pub use crate::mutants::{Case, Mutant, MutantResult, Survey, json, mutants_of, run, text};
}
