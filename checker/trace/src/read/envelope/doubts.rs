//! Notes the columns that may be misread, so that a line which they could explain is not blamed on the program.
//!
//! For example, a CSV file has no column for the optional field `note`. A line that needs a `note` is then reported as
//! not decided. A *bare row* has its fields as columns, and an *activity* has a command's name and inputs as columns.

use super::LineReader;
use crate::read::forms::Form;
use crate::read::members::{Member, Members};
use crate::read::reading::Reading;
use crate::read::spelling::is_same_name;
use crate::read::table;
use selvedge_spec::ir::{Command, Entity, Expr, Field, Step};

/// The columns of an entity in which a log of bare rows or of activities may be misread.
#[derive(Default)]
pub(crate) struct Doubts {
    /// A column such as `order_id` that differs from `id`. In a history table, it is the key.
    pub(crate) other_key: Option<String>,
    /// The optional fields for which a CSV file has no column.
    pub(crate) lacking: Vec<String>,
    /// An optional input that has no column, although a guard of a logged command tests its presence.
    pub(crate) lacking_input: Option<String>,
}

impl LineReader<'_> {
    /// Notes the columns of a bare row that may be misread. They matter only if a line is unexplained.
    pub(super) fn note_doubts(&mut self, members: &Members, form: Form) {
        let reading = self.reading;
        // Doubts are kept by entity, so a line without a known entity adds none.
        let Ok(id) = self.reading.entity(members.get("entity").map(Member::text).as_deref()) else { return };
        let entity = reading.system.entity(id);

        let doubts = self.doubts.entry(id).or_insert_with(|| {
            // In other forms, each line has its own keys, and an absent value has none.
            let fields = if form == Form::Csv { &entity.fields[..] } else { &[] };
            let lacking = fields.iter().filter(|field| field.optional && lacks_column(reading, field, members));
            Doubts { lacking: lacking.map(|field| field.name.text.clone()).collect(), ..Doubts::default() }
        });
        if doubts.other_key.is_none() {
            doubts.other_key = other_key_column(reading, entity, members);
        }
    }

    /// Notes the first optional input of a line's command that has no column, although a guard tests its presence.
    pub(super) fn note_lacking_input(&mut self, members: &Members) {
        let Some(command) = members.get("command").and_then(|name| self.reading.command(&name.text())) else { return };

        let mut inputs = command.inputs.iter().enumerate();
        let lacking = inputs.find(|(index, input)| {
            input.optional && tests_presence(command, *index) && lacks_column(self.reading, input, members)
        });
        if let Some((_, input)) = lacking {
            let doubts = self.doubts.entry(command.entity).or_default();
            doubts.lacking_input.get_or_insert_with(|| input.name.text.clone());
        }
    }
}

/// Returns true if neither a line nor `--column` has anything for a field.
fn lacks_column(reading: Reading, field: &Field, members: &Members) -> bool {
    !table::has_field(reading.system, field, members) && !reading.mapping.names_column_of(field)
}

/// Finds a column that may be the real key: `order_id` in `id=501 order_id=7`, where `id` may only number the lines.
fn other_key_column(reading: Reading, entity: &Entity, members: &Members) -> Option<String> {
    let is_key_column_named = reading.mapping.names_column_of(&entity.key) || table::column(&entity.key).is_some();
    if is_key_column_named {
        return None;
    }

    let name = format!("{}{}", entity.name, entity.key.name);
    let key = members.get(&entity.key.wire).map(Member::text);
    let (column, _) =
        members.0.iter().find(|(column, member)| is_same_name(column, &name) && Some(member.text()) != key)?;
    let is_declared_field = entity.fields.iter().any(|field| is_same_name(&field.wire, &name));
    if is_declared_field { None } else { Some(column.to_string()) }
}

/// Returns true if a guard of a command asks whether the input at this position is present.
fn tests_presence(command: &Command, input: usize) -> bool {
    let mut guards = command.outcomes.iter().flat_map(|outcome| &outcome.guard);
    guards.any(|guard| guard.contains(|part| matches!(part, Expr::Is(path, _) if path.steps == [Step::Input(input)])))
}
