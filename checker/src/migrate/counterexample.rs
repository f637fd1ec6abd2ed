//! The text of a counterexample. It describes the commands of the migration itself by what happens in the database.
//!
//! Such a command moves the extra row of a [phased system](super::phases) from one phase to the next. For example, the
//! move from `Old` to `Converted` reads `before.sql changes Order[1] (paid = false)`.
//!
//! `MIGRATION` is the entity of that row, and its states are the phases. Old code runs in `Old`, both versions in
//! `Both`, and only new code in `New`. The conversion of the rows leads to `Converted`. With a backfill, each write of
//! old code in `Both` leads to `Written`, from where a trigger converts it.

use super::backfill::ROW_COMMAND;
use super::evidence::{Conclusion, RefutingRun};
use super::phases::MIGRATION;
use super::union::Union;
use selvedge_report::report::{ChangedRow, PathPart, RuleReport, StepReport, first_rows_text, folded, skew_text};
use selvedge_spec::ir::EntityId;

/// The conclusion from a counterexample of a phased system. Its text begins with `words`.
pub(super) fn refuted(words: &str, union: &Union<'_>, rule: &RuleReport) -> Conclusion {
    Conclusion::Refuted { example: example_text(words, union, rule), run: RefutingRun::AcrossMigration }
}

/// The conclusion from a counterexample in the check of the new version.
pub(super) fn refuted_alone(union: &Union<'_>, rule: &RuleReport) -> Conclusion {
    let example = example_text("violated by the new version alone", union, rule);
    Conclusion::Refuted { example, run: RefutingRun::NewVersionAlone }
}

fn example_text(words: &str, union: &Union<'_>, rule: &RuleReport) -> String {
    let path = describe(union, rule);
    let separator = if path.is_empty() || path.starts_with('\n') { "" } else { ": " };
    format!("{words}{separator}{path}")
}

/// Describes the counterexample of a rule: its explanation, and a line for each step.
pub(super) fn describe(union: &Union<'_>, rule: &RuleReport) -> String {
    let first_rows: Vec<_> = rule.start.iter().filter(|row| row.entity != MIGRATION).cloned().collect();
    let mut lines = vec![rule.detail.clone()];
    if !first_rows.is_empty() {
        lines.push(format!("  from {}", first_rows_text(&first_rows)));
    }

    let path = rule.path.as_deref().unwrap_or_default();
    lines.extend(match rule.loop_from {
        None => lines_of_path(union, path),
        Some(loop_from) => lines_of_loop(union, path, loop_from),
    });
    lines.join("\n")
}

/// Numbers the steps that the user would notice, and folds those that repeat.
fn lines_of_path(union: &Union<'_>, path: &[StepReport]) -> Vec<String> {
    let shown: Vec<_> = path.iter().filter(|step| describe_step(union, step).is_some()).cloned().collect();
    let lines = folded(&shown).into_iter().map(|part| match part {
        PathPart::Step(number, step) => format!("  {number}. {}", describe_step(union, step).unwrap_or_default()),
        PathPart::Repeats(sentence) => format!("  {sentence}"),
    });
    lines.collect()
}

/// Describes an endless run, which repeats the steps from the index `loop_from` on. Without any, it stands still.
fn lines_of_loop(union: &Union<'_>, path: &[StepReport], loop_from: usize) -> Vec<String> {
    let mut lines = Vec::new();
    let mut number = 0;
    for (index, step) in path.iter().enumerate() {
        if index == loop_from {
            lines.push("  then again and again:".to_owned());
        }
        if let Some(text) = describe_step(union, step) {
            number += 1;
            lines.push(format!("  {number}. {text}"));
        }
    }
    if loop_from == path.len() {
        lines.push("  then nothing has to happen any more".to_owned());
    }
    lines
}

/// Describes a step; `None` for a change of the phase that the user would not notice.
fn describe_step(union: &Union<'_>, step: &StepReport) -> Option<String> {
    // The command that backfills one row has a sentence as its name, such as "the backfill converts Order".
    if step.command.starts_with(ROW_COMMAND) {
        return Some(step.command.clone());
    }
    if step.entity != MIGRATION {
        return Some(format!("{}: {}{}", step.command, skew_text(step), step.outcome_text()));
    }

    let changed_rows = || step.others.iter().filter_map(|row| describe_row(union, row)).collect::<Vec<_>>();
    match (step.from.as_str(), step.to.as_str()) {
        ("Old", "Converted") => {
            let rows = changed_rows();
            let converter = if union.has_backfill() { "the backfill" } else { "before.sql" };
            let changed = if rows.is_empty() { "no row".to_owned() } else { rows.join(", ") };
            Some(format!("{converter} changes {changed}"))
        }
        ("Written", "Converted") => {
            let rows = changed_rows();
            if rows.is_empty() { None } else { Some(format!("a trigger changes {}", rows.join(", "))) }
        }
        ("Both", "New") => Some("the old code stops".to_owned()),
        _ => None,
    }
}

/// Describes what the conversion changes in a row, if anything.
fn describe_row(union: &Union<'_>, row: &ChangedRow) -> Option<String> {
    let state = old_state_name(union, row).filter(|old| *old != row.to).map(|old| format!("{old} -> {}", row.to));
    let fields = row.changes.iter().map(|it| format!("{} = {}", it.field, it.after.as_deref().unwrap_or("none")));
    let changes: Vec<_> = state.into_iter().chain(fields).collect();
    if changes.is_empty() { None } else { Some(format!("{}[{}] ({})", row.entity, row.row, changes.join(", "))) }
}

/// The name that the old version has for the state of a row before its conversion. A report has the name from the
/// union, which is the new one for a renamed state.
fn old_state_name<'a>(union: &Union<'a>, row: &ChangedRow) -> Option<&'a str> {
    union.old.entities.iter().enumerate().find_map(|(index, old)| {
        let old_entity = EntityId(index);
        let entity = union.system.entity(union.ids.entity_in_union(old_entity));
        if entity.name.text != row.entity {
            return None;
        }

        let name_in_union = |old_state| &entity.state(union.ids.state_in_union(old_entity, old_state)).name.text;
        let old_state = old.state_ids().find(|old_state| *name_in_union(*old_state) == row.from)?;
        Some(old.state(old_state).name.as_str())
    })
}
