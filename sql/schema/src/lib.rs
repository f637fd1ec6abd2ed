//! The SQL schema of a declaration ([`schema`]), and the steps from one schema to the next ([`migration()`]).
//!
//! Both start from the same conditions on a legal row: the schema renders them as `CHECK` constraints, and a migration
//! proves that those of the old declaration imply those of the new one. For tables that exist already,
//! [`audit()`] lists the illegal rows, and [`adoption()`] adds the constraints.

mod adoption;
mod audit;
mod column;
mod composites;
mod condition;
mod constraint;
mod control_characters;
mod ddl;
mod dialect;
mod migration;
mod precision;
mod query;
mod searched;
mod solver;
mod step;
mod table;
mod views;

pub use adoption::adoption;
pub use audit::{Script, audit};
pub use ddl::schema;
pub use dialect::Dialect;
pub use migration::{
    DefaultValue, FieldDefault, Migration, MigrationOptions, MigrationRequest, Premise, Problem, ProblemKind,
    RowConversion, StateSplit, is_constraint, migration, plan_migration,
};

/// Items for the other crates of Selvedge. They may change in any release.
#[doc(hidden)]
pub mod __private {
    pub use crate::migration::unknown_values;
}
