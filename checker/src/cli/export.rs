//! `selvedge export`.

use super::destination::ResultDestination;
use super::migrate::DialectChoice;
use super::output;
use super::target::{CliTarget, Targets};
use crate::conform;
use clap::{Args, ValueEnum};
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_report::declaration::decode_text;
use selvedge_report::verdict::Exit;
use selvedge_spec::export::{self, Unexportable};
use selvedge_spec::ir::System;
use selvedge_spec::storage::{filter_notes, loading_notes, summing_notes};
use selvedge_sql_schema::{Dialect, Script, adoption, audit};
use serde_json::Value;
use std::path::{Path, PathBuf};

#[derive(Debug, Args)]
pub(super) struct ExportArgs {
    /// Output format
    #[arg(value_enum)]
    format: ExportFormat,
    /// A system by name, or a file that contains a declaration
    target: String,
    /// The bound that makes the system finite [default: the first declared one, or else a derived one] (promela, murphi, tla)
    #[arg(long, value_name = "NAME")]
    bound: Option<String>,
    /// Omit the declared rules, to compare state spaces only (promela, murphi, tla)
    #[arg(long)]
    without_rules: bool,
    /// The database; required (sql, adoption, audit)
    #[arg(long, value_enum)]
    dialect: Option<DialectChoice>,
    /// Create the table of this entity although it has a `table` item; repeatable (adoption)
    #[arg(long, value_name = "ENTITY")]
    create: Vec<String>,
    /// The API group of the custom resources, such as `loom.example.org`; required unless the system is compiled in
    /// with one (crd)
    #[arg(long, value_name = "GROUP")]
    group: Option<String>,
    /// The entity whose rows become the status of resources; required if there are several (crd)
    #[arg(long, value_name = "NAME")]
    entity: Option<String>,
    /// A JSON file with CEL rules and descriptions for the fields of the spec (crd)
    #[arg(long, value_name = "PATH")]
    spec_rules: Option<PathBuf>,
    /// Describe only what this actor may call (openapi)
    #[arg(long, value_name = "NAME")]
    actor: Option<String>,
    /// Write to this file instead of stdout
    #[arg(long, short, value_name = "PATH")]
    output: Option<PathBuf>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum ExportFormat {
    /// A machine as a Rust module that depends on nothing
    Rust,
    /// The bounded system for SPIN
    Promela,
    /// The bounded system for rumur and `CMurphi`
    Murphi,
    /// The bounded system as a TLA+ module for TLC
    Tla,
    /// Test vectors for other implementations: on each line a command, the rows before, and the expected reply and rows
    Vectors,
    /// The checked declaration as JSON
    Json,
    /// JSON Schema of commands, replies, rows and view rows, as strict as the generated decoders
    Schema,
    /// The tables, constraints and indexes that store the system in a database
    Sql,
    /// The SQL step that adopts existing tables without rewriting their rows
    Adoption,
    /// A SQL query that lists the stored rows which break a type, a fact or a rule
    Audit,
    /// The wire format over HTTP as an `OpenAPI` 3.1 description: a path for each command and each view
    Openapi,
    /// A Kubernetes `CustomResourceDefinition` whose status is the row
    Crd,
}

impl ExportFormat {
    fn is_bounded(self) -> bool {
        matches!(self, Self::Promela | Self::Murphi | Self::Tla)
    }

    fn is_sql(self) -> bool {
        matches!(self, Self::Sql | Self::Adoption | Self::Audit)
    }

    fn name(self) -> String {
        self.to_possible_value().map_or(String::new(), |value| value.get_name().to_owned())
    }
}

/// Writes a system in another format.
pub(super) fn export(args: &ExportArgs, targets: Targets<'_>) -> Result<Exit, CommandError> {
    check_options(args)?;
    let mut target = targets.find(&args.target)?;
    if target.is_loop() {
        // The worlds of a loop also contain the controller's plans, which the declaration does not describe.
        let message = format!("`{}` is a controller's loop, which cannot be exported", args.target);
        return Err(CommandError::usage(format!("{message}: export its declaration `{}`", target.declaration.path)));
    }
    let inputs = target.files().into_iter().chain(args.spec_rules.clone()).collect();
    let destination = match args.format {
        ExportFormat::Rust => ResultDestination::of_exported_rust(args.output.as_deref(), inputs)?,
        _ => ResultDestination::of_result(args.output.as_deref(), inputs)?,
    };
    if args.format.is_bounded() {
        target.derive_missing_bound(args.bound.as_deref());
    }

    let system = &*target.declaration.system.service();
    let text = match args.format {
        ExportFormat::Rust => rust(&target.declaration)?,
        ExportFormat::Promela => bounded(args, &target, export::promela)?,
        ExportFormat::Murphi => bounded(args, &target, export::murphi)?,
        ExportFormat::Tla => bounded(args, &target, export::tla)?,
        ExportFormat::Vectors => return vectors(&destination, system),
        ExportFormat::Json => document(&export::declaration(system)),
        ExportFormat::Schema => document(&export::schema(system)),
        ExportFormat::Sql => sql(args, system)?,
        ExportFormat::Adoption => return script(&destination, &adoption(system, &args.create, dialect(args)?)?),
        ExportFormat::Audit => return script(&destination, &audit(system, dialect(args)?)?),
        ExportFormat::Openapi => openapi(args, system)?,
        ExportFormat::Crd => document(&crd(args, &target)?),
    };
    destination.write(&text)?;
    Ok(Exit::Holds)
}

/// Rejects options that do not apply to the format.
fn check_options(args: &ExportArgs) -> Result<(), CommandError> {
    let is_bounded = args.format.is_bounded();
    let is_crd = args.format == ExportFormat::Crd;
    let given = [
        ("--bound", args.bound.is_some(), is_bounded),
        ("--dialect", args.dialect.is_some(), args.format.is_sql()),
        ("--create", !args.create.is_empty(), args.format == ExportFormat::Adoption),
        ("--without-rules", args.without_rules, is_bounded),
        ("--actor", args.actor.is_some(), args.format == ExportFormat::Openapi),
        ("--group", args.group.is_some(), is_crd),
        ("--entity", args.entity.is_some(), is_crd),
        ("--spec-rules", args.spec_rules.is_some(), is_crd),
    ];
    match given.iter().find(|(_, is_given, is_meant)| *is_given && !is_meant) {
        None => Ok(()),
        Some((option, ..)) => {
            let format = args.format.name();
            Err(CommandError::usage(format!("`{option}` does not apply to the format `{format}`: omit it")))
        }
    }
}

/// An exporter: it takes a system, the index of a bound, and whether to include the declared rules.
type Exporter = fn(&System, usize, bool) -> Result<String, Unexportable>;

fn bounded(args: &ExportArgs, target: &CliTarget, write: Exporter) -> Result<String, CommandError> {
    let system = &target.declaration.system;
    let (bound, _) = target.declaration.bound(args.bound.as_deref())?;
    Ok(write(system, bound, !args.without_rules)?)
}

fn rust(declaration: &Declaration) -> Result<String, CommandError> {
    selvedge_standalone::export(&declaration.path, &declaration.text).map_err(CommandError::usage)
}

fn sql(args: &ExportArgs, system: &System) -> Result<String, CommandError> {
    let schema = selvedge_sql_schema::schema(system, dialect(args)?)?;
    let service = system.service();
    let costs = [loading_notes(&service), summing_notes(&service), filter_notes(&service)].concat();
    for note in [selvedge_spec::storage::whole_table_notes(system), costs].concat() {
        output::complain(&format!("note: {note}"));
    }
    Ok(schema)
}

fn openapi(args: &ExportArgs, system: &System) -> Result<String, CommandError> {
    let description = match &args.actor {
        Some(actor) => export::openapi_for_actor(system, actor)?,
        None => export::openapi(system)?,
    };
    Ok(document(&description))
}

fn dialect(args: &ExportArgs) -> Result<Dialect, CommandError> {
    let missing = format!("the format `{}` needs `--dialect postgres` or `--dialect sqlite`", args.format.name());
    args.dialect.map(Dialect::from).ok_or_else(|| CommandError::usage(missing))
}

/// Writes a script about stored rows, and names what it cannot check.
fn script(destination: &ResultDestination, script: &Script) -> Result<Exit, CommandError> {
    destination.write(&script.sql)?;
    for unchecked in &script.unchecked {
        output::complain(&format!("not checked: {unchecked}"));
    }
    Ok(if script.unchecked.is_empty() { Exit::Holds } else { Exit::Inconclusive })
}

/// Writes test vectors. They need no bound: the guards determine the inputs, and where rows are related, all bounds are
/// used.
fn vectors(destination: &ResultDestination, system: &System) -> Result<Exit, CommandError> {
    let vectors = conform::vectors(system);
    destination.write(&conform::lines(system, &vectors))?;
    for missing in &vectors.missing {
        output::complain(&format!("no vector for {missing}"));
    }
    Ok(if vectors.missing.is_empty() { Exit::Holds } else { Exit::Inconclusive })
}

fn crd(args: &ExportArgs, target: &CliTarget) -> Result<Value, CommandError> {
    let system = &*target.declaration.system;
    let group = args.group.as_deref().or(target.group()).ok_or_else(|| {
        let place = format!("context {}", system.name);
        CommandError::usage(format!(
            "{place}: a declaration has no API group: pass one, such as `--group loom.example.org`"
        ))
    })?;
    let entity = target.entity(args.entity.as_deref())?;
    if system.is_outside(entity) {
        return Err(CommandError::usage(format!("`{}` is outside the service", system.entity(entity).name)));
    }

    Ok(match &args.spec_rules {
        Some(path) => export::crd_with_spec_rules(system, entity, group, &read_json(path)?)?,
        None => export::crd(system, entity, group)?,
    })
}

fn read_json(path: &Path) -> Result<Value, CommandError> {
    let unreadable = |error: String| CommandError::usage(format!("cannot read `{}` as JSON: {error}", path.display()));
    let bytes = std::fs::read(path).map_err(|error| unreadable(error.to_string()))?;
    let text = decode_text(&bytes).map_err(|problem| unreadable(format!("it {problem}")))?;
    serde_json::from_str(&text).map_err(|error| unreadable(error.to_string()))
}

fn document(value: &Value) -> String {
    format!("{value:#}\n")
}
