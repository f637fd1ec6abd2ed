//! Writes a path as a Rust test, for a crate that uses the generated code.

use super::{Replayed, SavedPath};
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::{Late, StepReport, instant_text};
use selvedge_spec::interpret::wire;
use selvedge_spec::ir::System;

/// The source of a test that executes the path on this store and expects the current result. The store has nothing
/// of an `outside` block, so those steps and rows are left out.
#[must_use]
pub fn promoted(declaration: &Declaration, saved: &SavedPath, replayed: &Replayed, store: &str, name: &str) -> String {
    let system = &declaration.system;
    let service = system.service();
    let type_name = store.rsplit("::").next().unwrap_or(store);

    let commands = commands_of(&service, saved, replayed);
    let steps: String = commands.iter().map(TimedCommand::line_of_step).collect();
    let rows = last_rows(system, replayed);

    let start_rows = first_rows(&service, saved);
    let start_constant = if start_rows.is_empty() { String::new() } else { constant_of_start(&start_rows) };
    let load_start = if start_rows.is_empty() { "" } else { LOAD };

    let instants_constant = if service.reads_clock() { constant_of_instants(&commands) } else { String::new() };
    let loop_head = if service.reads_clock() { EACH_TIMED_STEP } else { EACH_STEP };
    format!(
        r#"//! `{system_name}`: {leads_to}. Written by `selvedge replay --promote`.

use selvedge::{{Store, wire}};
use {store};
{start_constant}
/// Each command as JSON, and the outcome that answers it.
#[rustfmt::skip]
const STEPS: &[(&str, &str)] = &[
{steps}];
{instants_constant}
/// The rows afterwards: the entity, and the row on the wire.
#[rustfmt::skip]
const ROWS: &[(&str, &str)] = &[
{rows}];

#[test]
fn {name}() {{
    let mut store = {type_name}::default();
{load_start}{loop_head}        let command = wire::from_str(command).expect("the command is still declared");
        let reply = wire::to_value(&store.execute(command)).expect("a reply can be encoded");
        assert_eq!(reply["outcome"], *outcome, "{{reply}}");
    }}
    let read = |row: &str| serde_json::from_str::<serde_json::Value>(row).expect("a row is JSON");
    let rows: Vec<_> = ROWS.iter().map(|(entity, row)| (*entity, read(row))).collect();
    assert_eq!(Store::rows(&store), rows);
}}
"#,
        system_name = system.name,
        leads_to = saved.leads_to,
    )
}

/// A command that the store executes.
struct TimedCommand<'r> {
    step: &'r StepReport,
    /// The instant that it reads.
    instant: i64,
}

impl TimedCommand<'_> {
    fn line_of_step(&self) -> String {
        format!("    ({}, {:?}),\n", raw(&self.step.wire.to_string()), self.step.outcome)
    }
}

/// Lists the commands of a path that the service executes.
fn commands_of<'r>(service: &System, saved: &SavedPath, replayed: &'r Replayed) -> Vec<TimedCommand<'r>> {
    let mut commands = Vec::new();
    let mut now = saved.clock_start;
    let reports = replayed.steps.iter().map(|step| &step.told);
    // A command in flight changes nothing before its delivery.
    for step in reports.filter(|step| step.late != Some(Late::Issued)) {
        if let Some(time) = step.passes_ms {
            now += time;
        } else if has_entity(service, &step.entity) {
            commands.push(TimedCommand { step, instant: now + step.skew_ms.unwrap_or(0) });
        }
    }
    commands
}

/// The lines of the constant `START`.
fn first_rows(service: &System, saved: &SavedPath) -> String {
    let own = saved.start.iter().filter(|row| has_entity(service, &row.entity));
    own.map(|row| line_of_row(&row.entity, &row.row)).collect()
}

/// The lines of the constant `ROWS`.
fn last_rows(system: &System, replayed: &Replayed) -> String {
    let all = replayed.rows.iter().flat_map(|rows| rows.all_rows());
    let own = all.filter(|(entity, _)| !system.is_outside(*entity));
    own.map(|(entity, row)| line_of_row(&system.entity(entity).name.text, &wire::encode_row(system, entity, row)))
        .collect()
}

fn line_of_row(entity: &str, row: &serde_json::Value) -> String {
    format!("    ({entity:?}, {}),\n", raw(&row.to_string()))
}

fn has_entity(service: &System, name: &str) -> bool {
    service.entities.iter().any(|entity| entity.name.text == name)
}

/// The constant with the first rows.
fn constant_of_start(rows: &str) -> String {
    format!(
        "
/// The rows at the start: the entity, and the row as JSON.
#[rustfmt::skip]
const START: &[(&str, &str)] = &[
{rows}];
"
    )
}

/// The constant with the instants of the commands.
fn constant_of_instants(commands: &[TimedCommand<'_>]) -> String {
    let instants: String =
        commands.iter().map(|command| format!("    {:?},\n", instant_text(command.instant))).collect();
    format!(
        "\n/// The instant that each command reads.\n#[rustfmt::skip]\nconst INSTANTS: &[&str] = &[\n{instants}];\n"
    )
}

const EACH_STEP: &str = "    for (command, outcome) in STEPS {\n";

/// The clock of an actor with a skew can go back, which only `set_clock` allows.
const EACH_TIMED_STEP: &str = r#"    for ((command, outcome), now) in STEPS.iter().zip(INSTANTS) {
        Store::set_clock(&mut store, now.parse().expect("an instant"));
"#;

/// Loads the first rows.
const LOAD: &str = r#"    for (entity, row) in START {
        let row = serde_json::from_str(row).expect("a row is JSON");
        Store::load_unchecked(&mut store, entity, &row).expect("the row is still declared");
    }
"#;

/// A raw string literal with as many `#` as the text needs.
fn raw(text: &str) -> String {
    let longest = text.split('"').skip(1).map(|part| part.bytes().take_while(|byte| *byte == b'#').count()).max();
    let marks = "#".repeat(longest.map_or(1, |longest| longest + 1));
    format!("r{marks}\"{text}\"{marks}")
}

#[cfg(test)]
mod tests {
    use super::raw;

    #[test]
    fn a_raw_string_ends_where_it_should() {
        assert_eq!(raw("a"), "r#\"a\"#");
        assert_eq!(raw("\"#\"##"), "r###\"\"#\"##\"###");
    }
}
