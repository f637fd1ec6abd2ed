//! Runs complete searches under many thread schedules. Several threads must find exactly what one thread finds.

use crate::declaration::Declaration;
use crate::explored::{Explored, Method};
use crate::limits::{Limits, Stop};
use crate::progress::Watch;
use crate::rules::RuleResult;
use crate::search::{BreadthFirst, Engine, Exact};
use crate::subject::{Generated, Interpreted, Opaque, Subject};
use crate::support::Instant;
use crate::support::sync::thread;
use crate::task::Task;
use selvedge_model::loom_agent::{LoomAgents, SOURCE};
use selvedge_spec::interpret::{self, Input};
use selvedge_spec::ir::{CommandId, LoweredSystem};
use selvedge_tests::schedules::on_many;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, OnceLock};

/// The largest number of scheduler turns before an interruption. No search of these tests takes longer.
const MAX_DELAY: usize = 20_000;

/// Each schedule interrupts this many turns later than the one before it.
const DELAY_STEP: usize = 97;

/// A system with a bound, from which each search creates its task.
#[derive(Clone)]
pub(super) struct SearchFixture {
    system: Arc<LoweredSystem>,
    commands: Arc<[(CommandId, Input)]>,
    bound: usize,
    symmetry: bool,
}

impl SearchFixture {
    fn parse(path: &str, text: &str, bound: &str) -> Self {
        let declared = Declaration::parse(path, text, false).unwrap_or_else(|error| panic!("{}", error.message));
        let system = declared.lowered;
        let bound = system.bounds.iter().position(|it| it.name.text == bound).expect("the bound is declared");
        let commands = interpret::commands(&system, &system.bounds[bound]).collect();
        Self { system, commands, bound, symmetry: false }
    }

    fn task(&self, subject: impl Subject, threads: usize, watch: &Arc<Watch>) -> Task {
        let subject = Opaque::new(subject);
        Task {
            system: Arc::clone(&self.system),
            commands: Arc::clone(&self.commands),
            first: subject.first_worlds(&self.system, &self.system.bounds[self.bound]).expect("first worlds"),
            subject,
            limits: Limits::default(),
            bound: self.bound,
            late: vec![0; self.system.entities.len()].into(),
            symmetry: self.symmetry,
            no_symmetry: false,
            threads,
            started: Instant::now(),
            watch: Arc::clone(watch),
        }
    }

    pub(super) fn interpreted_task(&self, threads: usize, watch: &Arc<Watch>) -> Task {
        self.task(Interpreted::new(Arc::clone(&self.system), Arc::clone(&self.commands)), threads, watch)
    }

    fn interpreted(&self, threads: usize, watch: &Arc<Watch>) -> Explored {
        Exact.explore(&self.interpreted_task(threads, watch)).expect("no contradiction")
    }

    fn generated(&self, threads: usize, watch: &Arc<Watch>) -> Explored {
        let subject = Generated::<LoomAgents>::new(Arc::clone(&self.system), &self.commands).expect("commands");
        Exact.explore(&self.task(subject, threads, watch)).expect("no contradiction")
    }
}

/// A search with this number of threads, which the watch can interrupt.
trait RunSearch: Fn(usize, &Arc<Watch>) -> Explored + Send + Sync + 'static {}

impl<F: Fn(usize, &Arc<Watch>) -> Explored + Send + Sync + 'static> RunSearch for F {}

/// Checks that three threads find the same as one, including every path, under many schedules.
fn assert_independent_of_schedule(schedules: usize, search: impl RunSearch) {
    let expected = OnceLock::new();
    on_many(schedules, move || {
        let expected = expected.get_or_init(|| search(1, &Arc::default()));
        assert_equal(expected, &search(3, &Arc::default()));
    });
}

#[track_caller]
fn assert_equal(expected: &Explored, found: &Explored) {
    let expected = format!("{expected:#?}");
    let found = format!("{found:#?}");
    let difference = expected.lines().zip(found.lines()).find(|(left, right)| left != right);
    assert!(expected == found, "several threads find something else than one: {difference:?}");
}

/// Interrupts a search at different times. It must be complete or report the interruption, and must report nothing that
/// the complete search does not find, and no shorter path.
fn assert_interruption_is_reported(schedules: usize, search: impl RunSearch) {
    let expected = OnceLock::new();
    let next_delay = AtomicUsize::new(0);
    let complete = Arc::new(AtomicUsize::new(0));
    let interrupted = Arc::new(AtomicUsize::new(0));
    let count_complete = Arc::clone(&complete);
    let count_interrupted = Arc::clone(&interrupted);

    on_many(schedules, move || {
        let expected = expected.get_or_init(|| search(1, &Arc::default()));
        let watch = Arc::<Watch>::default();
        let delay = next_delay.fetch_add(DELAY_STEP, Ordering::Relaxed) % MAX_DELAY;
        let interrupting = Arc::clone(&watch);
        thread::spawn(move || {
            (0..delay).for_each(|_| thread::yield_now());
            interrupting.interrupt();
        });

        let found = search(2, &watch);
        if found.stop.is_none() {
            count_complete.fetch_add(1, Ordering::Relaxed);
            return assert_equal(expected, &found);
        }

        count_interrupted.fetch_add(1, Ordering::Relaxed);
        assert_eq!(found.stop, Some(Stop::Interrupted));
        assert!(found.worlds <= expected.worlds && found.steps <= expected.steps && found.depth <= expected.depth);
        for (rule_result, expected) in found.rule_results.iter().zip(&expected.rule_results) {
            let length = |rule_result: &RuleResult| rule_result.decided.as_ref().map(Vec::len);
            let is_confirmed = length(expected).is_some() && length(expected) <= length(rule_result);
            assert!(
                rule_result.decided.is_none() || is_confirmed,
                "{rule_result:?}, and the complete search {expected:?}"
            );
        }
    });

    let complete = complete.load(Ordering::Relaxed);
    let interrupted = interrupted.load(Ordering::Relaxed);
    assert!(complete > 0 && interrupted > 0, "{complete} searches were complete, {interrupted} interrupted");
}

/// Three doors with two rules that relate rows. One holds; the other is violated in several worlds of the same depth.
///
/// A door alone has 7 worlds, which gives 7³ = 343. If the order of the doors is ignored, 84 *orbits* remain.
fn doors() -> SearchFixture {
    let rules = "never two_bricked: some one in Door: some other in Door:
            one.number != other.number && one in Bricked && other in Bricked;
        always bricked_alone: all one in Door: all other in Door:
            one.number == other.number || one in Bricked implies one.width < 3;";
    let text = include_str!("../../../tests/engine/door.life").replace("// More rules come here.", rules);
    SearchFixture::parse(
        "door.life",
        &text.replace("Door: 2; width: {1, 2}; who: {\"ann\", \"ben\"}", "Door: 3; width: {1, 2}; who: {\"ann\"}"),
        "two",
    )
}

/// A rollout, whose rows are related, with a violated rule.
fn roll() -> SearchFixture {
    let text = include_str!("../../../tests/engine/roll.life");
    let rule = "never spent: some o in Operation: some v in Version: o in Done && v in Retired;";
    SearchFixture::parse("roll.life", &text.replace("never undone", &format!("{rule} never undone")), "two")
}

/// Seats and bookings, this many of each, with a violated rule. No rule needs the edges.
pub(super) fn seats(size: usize) -> SearchFixture {
    let text = include_str!("../../../tests/engine/seats.life");
    let more = format!(
        "bound sized {{ Seat: {size}; Booking: {size}; start {{ each Seat in Free; }} }}
        never two_paid: count(b in Booking: b in Paid) == 2; always one_owner"
    );
    SearchFixture::parse("seats.life", &text.replace("always one_owner", &more), "sized")
}

#[test]
fn combinations() {
    let doors = doors();
    assert_independent_of_schedule(40, move |threads, watch| {
        let found = doors.interpreted(threads, watch);
        assert!(matches!(found.method, Method::Exhaustion(_)) && found.worlds == 343);
        found
    });
}

#[test]
fn orbits() {
    let doors = SearchFixture { symmetry: true, ..doors() };
    assert_independent_of_schedule(40, move |threads, watch| {
        let found = doors.interpreted(threads, watch);
        assert!(matches!(found.method, Method::Symmetry { orbits: 84, .. }) && found.worlds == 343);
        found
    });
}

#[test]
fn related_rows() {
    let roll = roll();
    assert_independent_of_schedule(60, move |threads, watch| {
        let found = roll.interpreted(threads, watch);
        assert!(matches!(found.method, Method::Joined(_)) && found.worlds == 84);
        found
    });
}

/// If no rule needs the edges, a thread drops the steps to worlds that it has seen recently. Which steps these are
/// depends on the schedule, but the result must not.
#[test]
fn related_rows_without_edges() {
    let seats = seats(2);
    assert_independent_of_schedule(20, move |threads, watch| {
        let found = seats.interpreted(threads, watch);
        if threads == 1 {
            let walked = BreadthFirst.explore(&seats.interpreted_task(1, watch)).expect("no contradiction");
            let [walked, own] =
                [&walked, &found].map(|it| format!("{} {} {:#?}", it.worlds, it.steps, it.rule_results));
            assert_eq!(walked, own);
        }
        assert!(matches!(found.method, Method::Joined(_)));
        found
    });
}

/// Threads share the cache of decoded replies.
#[test]
fn generated_code() {
    let source = SOURCE.replace("generation: {1, 2};", "generation: {1};");
    let agents = SearchFixture::parse("loom_agent.rs", &source, "t");
    assert_independent_of_schedule(10, move |threads, watch| agents.generated(threads, watch));
}

#[test]
fn interrupted_combinations() {
    let doors = doors();
    assert_interruption_is_reported(40, move |threads, watch| doors.interpreted(threads, watch));
}

#[test]
fn interrupted_orbits() {
    let doors = SearchFixture { symmetry: true, ..doors() };
    assert_interruption_is_reported(40, move |threads, watch| doors.interpreted(threads, watch));
}

#[test]
fn interrupted_related_rows() {
    let roll = roll();
    assert_interruption_is_reported(40, move |threads, watch| roll.interpreted(threads, watch));
}
