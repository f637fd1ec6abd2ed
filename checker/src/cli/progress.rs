//! The progress of a check on stderr: an updated line on a terminal, otherwise a line at intervals.

use super::ProgressArgs;
use super::output::complain;
use crate::sync::Mutex;
use crate::sync::mpsc::{RecvTimeoutError, Sender, channel};
use crate::sync::thread::{self, JoinHandle};
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressFinish, ProgressStyle};
use selvedge_engine::check::PlanProgress;
use selvedge_engine::memory::bytes_in_use;
use selvedge_engine::progress::{Progress, Stage, Watch};
use selvedge_engine::report::Style;
use selvedge_engine::report::internal::violation_text;
use selvedge_engine::support::numbers::grouped;
use selvedge_engine::verdict::Verdict;
use std::collections::BTreeSet;
use std::io::IsTerminal;
use std::sync::{Arc, PoisonError};
use std::time::{Duration, Instant};

/// The time between two updates on a terminal.
const FRAME: Duration = Duration::from_millis(100);

/// The time after which a terminal shows violations ahead of the report. A quick check shows them only once.
const PATIENCE: Duration = Duration::from_secs(1);

/// The maximum number of open rules that a line names.
const MAX_NAMED: usize = 3;

/// Reports the progress of a check until it is dropped.
pub(super) struct ProgressReporter {
    /// Dropping the sender ends the thread.
    end: Option<Sender<()>>,
    thread: Option<JoinHandle<()>>,
    news: Arc<Mutex<PlanNews>>,
}

/// The progress of the plan, for the thread to show.
#[derive(Default)]
struct PlanNews {
    /// The current method, with the open rules.
    method: String,
    /// The names of the violated rules.
    violated: BTreeSet<String>,
    /// The text of the violations that have not been shown yet.
    unshown: String,
}

impl ProgressReporter {
    /// Starts to report the progress of the check of `name`, unless the options say not to.
    pub(super) fn start(name: &str, watch: &Arc<Watch>, args: &ProgressArgs) -> Self {
        let news = Arc::new(Mutex::new(PlanNews::default()));
        if args.quiet {
            return Self { end: None, thread: None, news };
        }
        let on_terminal = is_on_terminal();
        let every = if on_terminal { FRAME } else { Duration::from_secs(args.progress_every.get()) };
        let mut line_state = ProgressLine {
            name: name.to_owned(),
            stage: Stage::default(),
            since: Instant::now(),
            last_line: Instant::now(),
        };
        let (end, ended) = channel::<()>();
        let watch = Arc::clone(watch);
        let shared = Arc::clone(&news);
        let thread = thread::spawn(move || {
            let started = Instant::now();
            let bar = on_terminal.then(bar);
            while ended.recv_timeout(every) == Err(RecvTimeoutError::Timeout) {
                let mut news = shared.lock().unwrap_or_else(PoisonError::into_inner);
                let line = line_state.line(&news.method, watch.progress(), bytes_in_use());
                match &bar {
                    Some(bar) => {
                        if started.elapsed() >= PATIENCE && !news.unshown.is_empty() {
                            bar.suspend(|| complain(&std::mem::take(&mut news.unshown)));
                        }
                        bar.set_message(line);
                        bar.tick();
                    }
                    None => complain(&line),
                }
            }
            if let Some(bar) = bar {
                bar.finish_and_clear();
            }
        });
        Self { end: Some(end), thread: Some(thread), news }
    }

    /// Names the method that begins, and the rules or other parts that it is applied to.
    pub(super) fn show_method(&self, method: &str, subjects: &[&str]) {
        self.news.lock().unwrap_or_else(PoisonError::into_inner).method = method_text(method, subjects);
    }

    /// Names the method that begins and the open rules. A terminal also gets the violations that are new.
    pub(super) fn show(&self, state: &PlanProgress<'_>, style: Style) {
        let mut news = self.news.lock().unwrap_or_else(PoisonError::into_inner);
        news.method = method_text(state.method, &state.open_rules());

        let Some(report) = state.report else { return };
        for rule in report.rules.iter().filter(|rule| rule.verdict == Verdict::Violated) {
            if news.violated.insert(rule.name.clone()) {
                news.unshown += &violation_text(report, rule, style);
            }
        }
    }
}

impl Drop for ProgressReporter {
    fn drop(&mut self) {
        self.end = None;
        if let Some(thread) = self.thread.take() {
            // A panic of the progress thread must not fail the check.
            let _ = thread.join();
        }
    }
}

fn is_on_terminal() -> bool {
    std::io::stderr().is_terminal() && std::env::var_os("TERM").is_some_and(|term| term != "dumb")
}

/// Shows how many mutants have been begun, until it is dropped.
pub(super) struct MutantProgress<'a> {
    name: &'a str,
    args: &'a ProgressArgs,
    bar: Option<ProgressBar>,
    last_line: Mutex<Instant>,
}

impl<'a> MutantProgress<'a> {
    pub(super) fn start(name: &'a str, args: &'a ProgressArgs) -> Self {
        let bar = (!args.quiet && is_on_terminal()).then(|| {
            let bar = bar().with_message(format!("{name}: exploring the system without faults"));
            bar.enable_steady_tick(FRAME);
            bar.with_finish(ProgressFinish::AndClear)
        });
        Self { name, args, bar, last_line: Mutex::new(Instant::now()) }
    }

    pub(super) fn show(&self, begun: usize, all: usize) {
        let mut last_line = self.last_line.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(bar) = &self.bar {
            if bar.length().is_none() {
                let style = ProgressStyle::with_template("{spinner} {msg} {wide_bar} {pos} of {len} mutants");
                bar.set_length(all as u64);
                bar.set_message(self.name.to_owned());
                bar.set_style(style.expect("the template is a sound one"));
            }
            bar.set_position(bar.position().max(begun as u64));
        } else if !self.args.quiet && last_line.elapsed().as_secs() >= self.args.progress_every.get() {
            *last_line = Instant::now();
            complain(&format!("{}: {begun} of {all} mutants", self.name));
        }
    }
}

fn bar() -> ProgressBar {
    let style = ProgressStyle::with_template("{spinner} {wide_msg}").expect("the template is a sound one");
    ProgressBar::with_draw_target(None, ProgressDrawTarget::stderr()).with_style(style)
}

/// The state behind the progress lines: the name of the system, the current stage and its start.
struct ProgressLine {
    name: String,
    stage: Stage,
    since: Instant,
    last_line: Instant,
}

impl ProgressLine {
    fn line(&mut self, method: &str, progress: Progress, bytes: u64) -> String {
        if progress.stage != self.stage {
            // The stage began after the last line. Counting from now would divide its worlds by no time at all.
            self.stage = progress.stage;
            self.since = self.last_line;
        }
        self.last_line = Instant::now();

        let counts = describe(progress, self.since.elapsed(), bytes);
        match method {
            "" => format!("{}: {counts}", self.name),
            // Runs and the solver count no worlds.
            _ if progress == Progress::default() => format!("{}: {method}", self.name),
            _ => format!("{}: {method} · {counts}", self.name),
        }
    }
}

/// `inference for one, two, three and 2 more`
fn method_text(method: &str, open: &[&str]) -> String {
    match open.len() {
        0 => method.to_owned(),
        1..=MAX_NAMED => format!("{method} for {}", open.join(", ")),
        count => format!("{method} for {} and {} more", open[..MAX_NAMED].join(", "), count - MAX_NAMED),
    }
}

/// `combinations: 5,675 of 9,000 worlds, 1,200/s · frontier 70 · depth 5 · 12 MiB · 3 s left`
fn describe(progress: Progress, took: Duration, bytes: u64) -> String {
    let stage = match progress.stage {
        Stage::Worlds => "world by world",
        Stage::Identities => "each identity",
        Stage::Beside => "each identity with another",
        Stage::Combinations => "combinations",
        Stage::Orbits => "combinations up to names",
        Stage::Levels => "level by level",
        Stage::Runs => "fair runs",
        Stage::Invariants => {
            let total = grouped(progress.total.unwrap_or(0));
            return format!(
                "invariants: {} of {total} candidates dropped · {} MiB",
                grouped(progress.found),
                grouped(bytes >> 20)
            );
        }
    };

    let of = progress.total.map_or(String::new(), |total| format!(" of {}", grouped(total)));
    let rate = u128::from(progress.found) * 1000 / took.as_millis().max(1);
    let left = progress.total.filter(|_| rate > 0).map_or(String::new(), |total| {
        let seconds = u128::from(total.saturating_sub(progress.found)).div_ceil(rate);
        format!(" · {} s left", grouped(seconds))
    });

    format!(
        "{stage}: {}{of} worlds, {}/s · frontier {} · depth {} · {} MiB{left}",
        grouped(progress.found),
        grouped(rate),
        grouped(progress.frontier),
        progress.depth,
        grouped(bytes >> 20),
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use selvedge_tests::schedules::on_all;

    /// Dropping the reporter ends its thread on every schedule.
    #[test]
    fn reporting_ends() {
        on_all(|| {
            let args = ProgressArgs { quiet: false, progress_every: std::num::NonZero::new(60).expect("not zero") };
            let reporter = ProgressReporter::start("a check", &Arc::default(), &args);
            thread::yield_now();
            drop(reporter);
        });
    }

    #[test]
    fn time_left_is_shown_if_the_total_is_known() {
        let progress =
            Progress { stage: Stage::Combinations, found: 3_000, frontier: 70, depth: 5, total: Some(9_001) };
        let line = describe(progress, Duration::from_secs(2), 12 << 20);
        let expected = "combinations: 3,000 of 9,001 worlds, 1,500/s · frontier 70 · depth 5 · 12 MiB · 5 s left";
        assert_eq!(line, expected);
        let unknown = describe(Progress { total: None, stage: Stage::Worlds, ..progress }, Duration::from_secs(2), 0);
        assert_eq!(unknown, "world by world: 3,000 worlds, 1,500/s · frontier 70 · depth 5 · 0 MiB");
        let inferring = describe(Progress { stage: Stage::Invariants, ..progress }, Duration::ZERO, 0);
        assert_eq!(inferring, "invariants: 3,000 of 9,001 candidates dropped · 0 MiB");
        let at_once = describe(Progress { found: 0, ..progress }, Duration::ZERO, 0);
        assert!(!at_once.contains("left"), "{at_once}");
    }
}
