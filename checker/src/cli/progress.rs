//! The progress of a check on stderr: an updated line on a terminal, otherwise a line at intervals.

use super::ProgressArgs;
use super::output::complain;
use crate::sync::Mutex;
use crate::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use crate::sync::thread::{self, JoinHandle};
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use selvedge_engine::__private::check::PlanProgress;
use selvedge_engine::__private::memory::bytes_in_use;
use selvedge_engine::__private::progress::{Progress, Stage, Watch};
use selvedge_engine::__private::support::numbers::grouped;
use selvedge_report::report::{Style, violation_text};
use selvedge_report::verdict::Verdict;
use std::collections::BTreeSet;
use std::io::IsTerminal;
use std::sync::{Arc, PoisonError};
use std::time::{Duration, Instant};

/// The time between two updates on a terminal.
pub(super) const FRAME: Duration = Duration::from_millis(100);

/// The time after which a terminal shows violations ahead of the report. A quick check shows them only once.
const PATIENCE: Duration = Duration::from_secs(1);

/// The maximum number of open rules that a line names.
const MAX_NAMED: usize = 3;

/// Reports the progress of a check until it is dropped.
pub(super) struct ProgressReporter {
    /// `None` with `--quiet`.
    display: Option<DisplayThread>,
    news: Arc<Mutex<PlanNews>>,
}

struct DisplayThread {
    /// Dropping the sender ends the thread.
    end: Sender<()>,
    handle: JoinHandle<()>,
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
            return Self { display: None, news };
        }

        let display = ProgressDisplay {
            name: name.to_owned(),
            watch: Arc::clone(watch),
            news: Arc::clone(&news),
            stage_timer: StageTimer::start(),
        };
        let interval = Duration::from_secs(args.progress_every.get());
        let (end, ended) = channel();
        let handle = thread::spawn(move || {
            if is_on_terminal() { display.update_bar(&ended) } else { display.print_lines(interval, &ended) }
        });
        Self { display: Some(DisplayThread { end, handle }), news }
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
        if let Some(DisplayThread { end, handle }) = self.display.take() {
            drop(end);
            // A panic of the progress thread must not fail the check.
            let _ = handle.join();
        }
    }
}

/// The state of the thread that shows the progress.
struct ProgressDisplay {
    /// The name of the system.
    name: String,
    watch: Arc<Watch>,
    news: Arc<Mutex<PlanNews>>,
    stage_timer: StageTimer,
}

impl ProgressDisplay {
    /// Redraws one line of a terminal until the check has `ended`, and prints violations above it.
    fn update_bar(mut self, ended: &Receiver<()>) {
        let started = Instant::now();
        let bar = bar();
        while ended.recv_timeout(FRAME) == Err(RecvTimeoutError::Timeout) {
            let line = self.next_line();
            let mut news = self.news.lock().unwrap_or_else(PoisonError::into_inner);
            if started.elapsed() >= PATIENCE && !news.unshown.is_empty() {
                bar.suspend(|| complain(&std::mem::take(&mut news.unshown)));
            }
            bar.set_message(line);
            bar.tick();
        }
        bar.finish_and_clear();
    }

    /// Prints a line at intervals until the check has `ended`.
    fn print_lines(mut self, interval: Duration, ended: &Receiver<()>) {
        while ended.recv_timeout(interval) == Err(RecvTimeoutError::Timeout) {
            complain(&self.next_line());
        }
    }

    fn next_line(&mut self) -> String {
        let news = self.news.lock().unwrap_or_else(PoisonError::into_inner);
        let progress = self.watch.progress();
        let counts = describe(progress, self.stage_timer.observe(progress.stage), bytes_in_use());

        match news.method.as_str() {
            "" => format!("{}: {counts}", self.name),
            // Runs and the solver count no worlds.
            method if progress == Progress::default() => format!("{}: {method}", self.name),
            method => format!("{}: {method} · {counts}", self.name),
        }
    }
}

/// Estimates how long the current stage has lasted, from occasional observations.
struct StageTimer {
    stage: Stage,
    stage_start: Instant,
    last_observation: Instant,
}

impl StageTimer {
    fn start() -> Self {
        Self { stage: Stage::default(), stage_start: Instant::now(), last_observation: Instant::now() }
    }

    /// Notes the current stage, and returns its duration so far.
    fn observe(&mut self, stage: Stage) -> Duration {
        if stage != self.stage {
            // The stage began after the last observation. Counting from this one would divide its worlds by no time.
            self.stage = stage;
            self.stage_start = self.last_observation;
        }
        self.last_observation = Instant::now();
        self.stage_start.elapsed()
    }
}

pub(super) fn is_on_terminal() -> bool {
    std::io::stderr().is_terminal() && std::env::var_os("TERM").is_some_and(|term| term != "dumb")
}

pub(super) fn bar() -> ProgressBar {
    let style = ProgressStyle::with_template("{spinner} {wide_msg}").expect("the template is a sound one");
    ProgressBar::with_draw_target(None, ProgressDrawTarget::stderr()).with_style(style)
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
        Stage::Independence => "each identity with another",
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
    let left = match progress.total {
        Some(total) if rate > 0 => {
            let seconds = u128::from(total.saturating_sub(progress.found)).div_ceil(rate);
            format!(" · {} s left", grouped(seconds))
        }
        _ => String::new(),
    };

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
