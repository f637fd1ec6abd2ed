//! The SQL schema of a declaration ([`schema`]), and the steps from one schema to the next ([`migration()`]).
//!
//! Both start from the same conditions on a legal row: the schema renders them as `CHECK` constraints, and a migration
//! proves that those of the old declaration imply those of the new one.

mod condition;
mod ddl;
mod dialect;
mod migration;
mod solver;
mod table;

pub use ddl::schema;
pub use dialect::Dialect;
pub use migration::{
    DefaultValue, FieldDefault, Migration, MigrationOptions, Problem, ProblemKind, RowConversion, StateSplit,
    migration, migration_from_text,
};
