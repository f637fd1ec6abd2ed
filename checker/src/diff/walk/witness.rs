//! Shortens the run that leads to a difference between two declarations, and describes it for the user.

use super::run::{Leader, LeaderRun};
use crate::diff::DiffDeadline;
use crate::diff::clock::instant_json;
use crate::diff::convert::rows_json;
use crate::diff::notes::Notes;
use crate::diff::observe::{ComparedItem, ObservedResult, Worlds};
use selvedge_spec::interpret::{Input, wire};

/// The number of steps that may be spent on shortening one example.
const SHORTENING_STEPS: usize = 50_000;

/// A run, and the difference that shows at its end.
pub(super) struct DifferenceWitness<'a> {
    pub(super) run: LeaderRun<'a>,
    pub(super) seen: ObservedResult,
}

impl DifferenceWitness<'_> {
    /// Removes commands from the run as long as `item` shows the same difference for `input` (delta debugging).
    /// Two differences are the same if they have the same description, `what`.
    pub(super) fn shortened(mut self, item: ComparedItem<'_>, input: &Input, deadline: DiffDeadline<'_>) -> Self {
        let versions = self.run.versions;

        // A pass tries to remove one stretch of `width` commands after another. If none can go, the width is halved.
        let mut spent = 0;
        let mut width = self.run.commands.len();
        while width > 0 {
            let length_before_pass = self.run.commands.len();
            let mut end = length_before_pass;
            while end > 0 && spent < SHORTENING_STEPS && deadline.stop().is_none() {
                let start = end.saturating_sub(width);
                let mut shorter = self.run.clone();
                shorter.commands.drain(start..end);
                spent += shorter.commands.len();

                if let Some(worlds) = shorter.replay()
                    && let Some(seen) = item.observe(versions, &worlds, input)
                    && seen.what == self.seen.what
                {
                    self = Self { run: shorter, seen };
                }
                end = start;
            }
            if self.run.commands.len() == length_before_pass {
                width /= 2;
            }
        }
        self
    }

    /// Notes the difference. Its example in JSON gains the run.
    pub(super) fn add_to(self, notes: &mut Notes) {
        let Self { run, seen: ObservedResult { breaking, what, witness: mut json } } = self;

        // The example has the addressed row already, if there is one. So the rows are listed only if there are others.
        let shown_rows = usize::from(!json["row"].is_null());
        if let Some(Worlds { old, .. }) = run.replay()
            && old.all_rows().count() > shown_rows
        {
            json["rows"] = rows_json(run.versions.old, &old);
        }

        let path = run.commands.iter().map(|command| wire::encode_command(run.system(), command.id, &command.input));
        json["path"] = path.collect();
        if run.versions.read_clock() {
            json["path_at"] = run.commands.iter().map(|command| instant_json(command.at)).collect();
            json["at"] = instant_json(run.now);
        }
        let starts_with_rows = run.first.all_rows().next().is_some();
        if starts_with_rows {
            json["first_rows"] = rows_json(run.system(), &run.first);
        }
        // The leader is the declaration whose commands make up the path. The JSON names it unless it is the old one.
        if run.leader == Leader::New {
            json["path_in"] = "new".into();
        }

        notes.add(breaking, what, Some(json.to_string()));
    }
}
