//! Narrows the windows of the lines of one row in a tie.
//!
//! Tied lines of one row share a window, which is right only for the one that is taken first.
//!
//! For example, a row has a line at 9:00 and two at 10:00. Whichever of the two is taken first has the window from 9:00
//! to 10:00. The steps of the other came after it, so they can only have been at 10:00.

use crate::line::{LogLine, ObservedRow, RowId, Window};
use selvedge_spec::ir::System;
use std::collections::BTreeMap;

/// For each row that has had a line in the current tie, the window of its further lines there.
#[derive(Clone, Default)]
pub(super) struct TiedWindows(BTreeMap<RowId, Window>);

impl TiedWindows {
    pub(super) fn window_of(&self, system: &System, line: &LogLine) -> Window {
        let row = if line.shares_window { line.row_id(system) } else { None };
        row.and_then(|row| self.0.get(&row).copied()).unwrap_or(line.window)
    }

    /// Notes that a line, which shows the row `seen`, is taken next.
    pub(super) fn note_taken(&mut self, line: &LogLine, seen: &ObservedRow) {
        if !line.shares_window {
            return;
        }

        let next_window = if seen.row.is_some() {
            // Its steps came after this line's, which may have been up to `lag` before their common timestamp.
            line.window.end(line.lag)
        } else {
            // Outside a tie, the line that creates a deleted row again has a window without a start. So it has here.
            Window { last: line.window.last, ..Window::ALL }
        };
        self.0.insert((seen.entity, seen.key.clone()), next_window);
    }
}
