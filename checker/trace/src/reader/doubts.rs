//! Keeps a line from being accused if a likely misreading of the log would explain it.

use super::LogReader;
use crate::follow::why::Deviation;
use selvedge_spec::ir::{Command, Expr, Field, Step};

impl LogReader<'_> {
    /// Says how the way in which the log is read could be at fault for an unexplained line, and how to settle that.
    pub(super) fn doubt_about(&self, deviation: &Deviation) -> Option<String> {
        if deviation.is_slightly_early && self.mapping.tolerance.is_none() {
            let help = "if `at` is taken after the step, add `--tolerance 1s`; if not, `--tolerance 0s`";
            return Some(format!("{}: {help}", deviation.why.found));
        }

        if self.sorting.may_lack_line_of(&deviation.row) {
            return Some("a line that `--sort` cannot place may come before it".to_owned());
        }

        let lacking = &self.lacking_column(deviation)?.name;
        Some(format!(
            "it needs `{lacking}`, and the log has no such column: export it, name it with `--column {lacking}=COLUMN`, \
             or say with `--column {lacking}=` that it is absent"
        ))
    }

    /// Finds an optional value for which a CSV file has no column: a field in which a row differs, or an input whose
    /// presence a logged command tests. In other forms, each line has its own keys, and an absent value has none.
    fn lacking_column(&self, deviation: &Deviation) -> Option<&Field> {
        let header = self.header.as_ref()?;
        if !self.lines.is_export() || self.mapping.column("row").is_some() {
            return None;
        }

        let system = self.setup.system;
        let fields =
            system.entity(deviation.entity()).fields.iter().filter(|it| deviation.fields.contains(&it.name.text));

        let logged = system.commands.iter().zip(&self.is_logged).filter(|(_, is_logged)| **is_logged);
        let inputs = logged.filter(|(command, _)| command.entity == deviation.entity()).flat_map(|(command, _)| {
            command
                .inputs
                .iter()
                .enumerate()
                .filter(|(index, _)| tests_presence(command, *index))
                .map(|(_, input)| input)
        });
        fields.chain(inputs).find(|field| field.optional && !header.has_column_of(field))
    }
}

/// Returns true if a guard of a command asks whether the input at this position is present.
fn tests_presence(command: &Command, input: usize) -> bool {
    let mut guards = command.outcomes.iter().flat_map(|outcome| &outcome.guard);
    guards.any(|guard| guard.contains(|part| matches!(part, Expr::Is(path, _) if path.steps == [Step::Input(input)])))
}
