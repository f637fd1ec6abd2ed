//! Compiles random declarations, and compares their generated code on both databases with the interpreter.
//!
//! The tests run the same driver on fixed declarations, because this run builds `sqlx` once more.

use crate::Server;
use selvedge_sql_schema::{Dialect, schema};
use selvedge_tests::compiled::{Programs, store_of};
use selvedge_tests::generator::{Construct, Drawn, Generator};
use std::path::Path;

const DEPENDENCIES: &str = "
selvedge-spec = { path = 'WORKSPACE/spec', default-features = false }
selvedge-sql = { path = 'WORKSPACE/sql', features = ['postgres', 'sqlite'] }
serde_json = { version = '1', default-features = false, features = ['std'] }
sqlx = { version = '0.9', default-features = false, features = ['runtime-tokio'] }
tokio = { version = '1', features = ['rt'] }
";

const DRIVER: &str = include_str!("../tests/databases/driven/driver.rs");

/// Runs this many declarations, and returns a summary. `program` is a file in `target/debug`.
#[must_use]
pub fn run(server: &Server, program: &Path, count: usize) -> String {
    use Construct::{Also, AnswersWithoutRow, ConditionalAlso, Documents, FollowedReferences, Queries, Timers, Totals};

    let generator = Generator::all()
        .without(Construct::Composites, "SQL selects no rows by a part of one")
        .without(Construct::Outside, "no code is generated for it")
        .without(Construct::FirstRows, "only commands write to the database");
    let sets: [&[Construct]; 8] = [
        &[],
        &[AnswersWithoutRow, Also],
        &[Documents],
        &[ConditionalAlso],
        &[Timers],
        &[Queries],
        &[Totals],
        &[FollowedReferences],
    ];

    // The schema enforces some rules, and would refuse the commands that break them.
    let declarations = generator.declarations_with_each(&sets).map(Drawn::for_compiler);
    let declarations = declarations.filter_map(|drawn| drawn.edited(|outline| outline.rules.clear()));

    let folder = program.with_file_name("../tmp");
    let arguments = [&*server.url()];
    let programs =
        Programs { name: "stored", folder: &folder, dependencies: DEPENDENCIES, arguments: &arguments, source };
    let commands = programs.run(declarations, count);
    format!("compiled: {count} declarations agree in {commands} commands on each database")
}

fn source(declarations: &[Drawn]) -> String {
    let mut program = format!("#![allow(warnings)]\nmod driver {{\n{DRIVER}}}\n");
    let mut comparisons = String::new();
    for (index, drawn) in declarations.iter().enumerate() {
        let Drawn { seed, text, system, .. } = drawn;
        let schemas = [Dialect::Sqlite, Dialect::Postgres]
            .map(|dialect| schema(system, dialect).unwrap_or_else(|error| panic!("{error}\n{drawn}")));

        program += &format!("mod drawn{index} {{ selvedge::lifecycle! {{\n{text}\n}} }}\n");
        comparisons += &format!(
            "    driver::compare_on_both::<drawn{index}::{}>(&url, {seed}, {text:?}, {schemas:?}),\n",
            store_of(drawn)
        );
    }
    let url = "let url = std::env::args().nth(1).unwrap();";
    program + &format!("fn main() {{ {url} print!(\"{{}}\", [\n{comparisons}].iter().sum::<usize>()); }}\n")
}
