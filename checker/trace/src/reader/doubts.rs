//! Keeps a line from being accused if a likely misreading of the log would explain it.

use super::LogReader;
use crate::follow::why::Deviation;
use crate::read::quoting::for_shell;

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

        let doubts = self.lines.doubts.get(&deviation.entity())?;
        if let Some(other_key) = &doubts.other_key {
            let key = &self.setup.system.entity(deviation.entity()).key.name;
            let option = for_shell(&format!("{key}={other_key}"));
            return Some(format!(
                "it is unexplained if `{key}` is the key: if `{other_key}` is, add `--column {option}`; if not, `--column {key}={key}`"
            ));
        }

        let lacking = deviation.fields.iter().find(|field| doubts.lacking.contains(field));
        let lacking = lacking.or(doubts.lacking_input.as_ref())?;
        Some(format!(
            "it needs `{lacking}`, and the log has no such column: export it, name it with `--column {lacking}=COLUMN`, \
             or say with `--column {lacking}=` that it is absent"
        ))
    }
}
