//! The progress of `selvedge mutants` on stderr: a bar on a terminal, otherwise a line at intervals.

use super::ProgressArgs;
use super::output::complain;
use super::progress::{FRAME, bar, is_on_terminal};
use crate::sync::Mutex;
use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};
use std::sync::PoisonError;
use std::time::Instant;

/// Shows how many mutants have been begun, until it is dropped.
pub(super) struct MutantProgress<'a> {
    name: &'a str,
    /// The lock keeps the calls of several threads apart.
    display: Mutex<MutantDisplay>,
}

enum MutantDisplay {
    Quiet,
    /// A spinner until the number of mutants is known, and then a bar.
    Bar(ProgressBar),
    Lines {
        seconds_between: u64,
        last_line: Instant,
    },
}

impl<'a> MutantProgress<'a> {
    pub(super) fn start(name: &'a str, args: &ProgressArgs) -> Self {
        let display = if args.quiet {
            MutantDisplay::Quiet
        } else if is_on_terminal() {
            let bar = bar().with_message(format!("{name}: exploring the system without faults"));
            bar.enable_steady_tick(FRAME);
            MutantDisplay::Bar(bar.with_finish(ProgressFinish::AndClear))
        } else {
            MutantDisplay::Lines { seconds_between: args.progress_every.get(), last_line: Instant::now() }
        };
        Self { name, display: Mutex::new(display) }
    }

    pub(super) fn show(&self, begun: usize, all: usize) {
        match &mut *self.display.lock().unwrap_or_else(PoisonError::into_inner) {
            MutantDisplay::Quiet => {}
            MutantDisplay::Bar(bar) => {
                if bar.length().is_none() {
                    let style = ProgressStyle::with_template("{spinner} {msg} {wide_bar} {pos} of {len} mutants");
                    bar.set_length(all as u64);
                    bar.set_message(self.name.to_owned());
                    bar.set_style(style.expect("the template is a sound one"));
                }
                bar.set_position(bar.position().max(begun as u64));
            }
            MutantDisplay::Lines { seconds_between, last_line } => {
                if last_line.elapsed().as_secs() >= *seconds_between {
                    *last_line = Instant::now();
                    complain(&format!("{}: {begun} of {all} mutants", self.name));
                }
            }
        }
    }
}
