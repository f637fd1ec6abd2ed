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
use selvedge_spec::ir::{Command, Expr, Step};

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
        let Reading { system, mapping, .. } = self.reading;
        let Ok(id) = self.reading.entity(members.get("entity").map(Member::text).as_deref()) else { return };
        let entity = system.entity(id);

        let doubts = self.doubts.entry(id).or_insert_with(|| {
            let fields = entity.fields.iter().filter(|field| field.optional && form == Form::Csv);
            let lacking =
                fields.filter(|field| !table::has_field(system, field, members) && !mapping.names_column_of(field));
            Doubts { lacking: lacking.map(|field| field.name.text.clone()).collect(), ..Doubts::default() }
        });

        // Unless `--column` or the declaration's `table` names the key's column, `order_id` is a rival of `id`: in
        // `id=501 order_id=7`, the `id` may only number the lines. It is no rival if it is a declared field.
        let is_key_column_named = mapping.names_column_of(&entity.key) || table::column(&entity.key).is_some();
        if doubts.other_key.is_none() && !is_key_column_named {
            let name = format!("{}{}", entity.name, entity.key.name);
            let key = members.get(&entity.key.wire).map(Member::text);
            let rival =
                members.0.iter().find(|(column, member)| is_same_name(column, &name) && Some(member.text()) != key);
            if let Some((column, _)) = rival {
                let is_declared = entity.fields.iter().any(|field| is_same_name(&field.wire, &name));
                if !is_declared {
                    doubts.other_key = Some(column.to_string());
                }
            }
        }
    }

    /// Notes the first optional input of a line's command that has no column, although a guard tests its presence.
    pub(super) fn note_lacking_input(&mut self, members: &Members) {
        let Reading { system, mapping, .. } = self.reading;
        let Some(command) = members.get("command").and_then(|name| self.reading.command(&name.text())) else { return };

        let tested = command
            .inputs
            .iter()
            .enumerate()
            .filter(|(index, input)| input.optional && tests_presence(command, *index));
        let mut optional = tested.map(|(_, input)| input);
        if let Some(input) =
            optional.find(|input| !table::has_field(system, input, members) && !mapping.names_column_of(input))
        {
            let doubts = self.doubts.entry(command.entity).or_default();
            doubts.lacking_input.get_or_insert_with(|| input.name.text.clone());
        }
    }
}

/// Returns true if a guard of a command asks whether the input at this position is present.
fn tests_presence(command: &Command, input: usize) -> bool {
    let mut guards = command.outcomes.iter().flat_map(|outcome| &outcome.guard);
    guards.any(|guard| guard.contains(|part| matches!(part, Expr::Is(path, _) if path.steps == [Step::Input(input)])))
}
