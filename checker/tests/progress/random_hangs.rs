//! Dead ends and cycles against the complete search, on random declarations with related rows. Their keys and inputs
//! have so few values that one bound has all runs, so a rule that holds in it has no hang.

use super::hangs::searched;
use super::options;
use crate::plan::{planned, without_solver};
use crate::unbounded::support::{rule, shown};
use fastrand::Rng;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::verdict::Verdict;
use selvedge_tests::{first_seed, is_long_run, scaled};
use std::collections::BTreeMap;

/// Conditions on the world. Each guard has tested that the pool exists.
const WORLD_CONDITIONS: &[&str] = &[
    "Pool[0].free > 0",
    "Pool[0].free < 2",
    "Pool[0].flag",
    "!Pool[0].flag",
    "(some k in Job: k in B)",
    "(all k in Job: k in {A, Done})",
    "count(k in Job: k in {A, B}) < 2",
    "(all k in Job: k.a <= Pool[0].free)",
];

const INPUT_CONDITIONS: &[&str] = &[
    "input.n > Pool[0].free",
    "input.n < Pool[0].free",
    "input.n != Pool[0].free && input.n <= 1",
    "input.n == Pool[0].free + 1",
    "input.n * 2 == Pool[0].free + 1",
    "(some k in Job: k.a > input.n)",
    "Job[input.other] in B",
    "Job[input.other] is none",
    "Job[input.other] is some && Job[input.other].a < input.n",
];

const JOB_CONDITIONS: &[&str] = &["self.a > 0", "self.a < 2", "self.id == 0", "(all k in Job: k.a >= self.a)"];

const JOB_EFFECTS: &[&str] = &[
    "move to_done",
    "move to_done",
    "move to_a",
    "move to_b",
    "delete",
    "set { a = min(self.a + 1, 2) }",
    "set { a = max(self.a - 1, 0) }",
    "set { a = Pool[0].free }",
];

/// Updates of the pool, which they call `POOL`.
const POOL_UPDATES: &[&str] = &[
    "free = min(POOL.free + 1, 2)",
    "free = max(POOL.free - 1, 0)",
    "free = 2",
    "flag = true",
    "flag = false",
    "flag = !POOL.flag",
];

const RUNS: &[&str] = &[
    "all j in Job: j in {A, B} leads to j in Done",
    "all j in Job: j in A leads to j in Done",
    "all j in Job: j in A leads to j in {B, Done}",
    "all j in Job: j in B && WORLD leads to j in Done",
    "all j in Job: j in A leads to j in Done || WORLD",
    "all j in Job: j in A leads to j in Done forever",
    "(some j in Job: j in A) leads to WORLD",
    "WORLD",
];

/// In a long run, each of these stands in a rule that holds, and in one that is refuted.
const FEATURES: &[&str] =
    &["strongly", "on any row", " || C", ".o0", " due ", " from ", "also each", "input.other]", "input.n >"];

/// Writes one declaration.
struct Writer {
    random: Rng,
    has_timer: bool,
    has_messages: bool,
}

impl Writer {
    fn one_in(&mut self, count: u8) -> bool {
        self.random.u8(..count) == 0
    }

    fn pick(&mut self, choices: &[&str]) -> String {
        choices[self.random.usize(..choices.len())].to_owned()
    }

    /// Writes a guard that begins with `first`, and may have a condition from each list.
    fn guard(&mut self, first: &str, lists: &[&[&str]]) -> String {
        let mut parts = vec![first.to_owned(), "Pool[0] is some".to_owned()];
        for list in lists {
            if self.one_in(3) {
                parts.push(self.pick(list));
            }
        }
        parts.join(" && ")
    }

    fn job_outcome(&mut self, lists: &[&[&str]]) -> String {
        let states = self.pick(&["in A", "in B", "in {A, B}", "in {A, B}"]);
        let mut text = format!("when {} => {}", self.guard(&states, lists), self.pick(JOB_EFFECTS));
        if self.one_in(3) {
            text += &format!(", also Pool[0] {{ set {{ {} }} }}", self.pick(POOL_UPDATES).replace("POOL", "Pool[0]"));
        }
        text
    }

    fn pool_outcome(&mut self) -> String {
        let lists = [WORLD_CONDITIONS, INPUT_CONDITIONS];
        if self.one_in(3) {
            let row = self.pick(&["present", "absent"]);
            let change = self.pick(&["k in A { move to_b }", "k in B { move to_done }", "k.a > 0 { set { a = 0 } }"]);
            return format!("when {} => keep, also each k in Job: {change}", self.guard(&row, &lists));
        }
        format!(
            "when {} => set {{ {} }}",
            self.guard("present", &lists),
            self.pick(POOL_UPDATES).replace("POOL", "self")
        )
    }

    fn command(&mut self, index: usize) -> String {
        let is_on_job = !self.one_in(3);
        let mut outcomes = Vec::new();
        for number in 0..self.random.usize(1..4) {
            let lists = [JOB_CONDITIONS, WORLD_CONDITIONS, INPUT_CONDITIONS];
            let outcome = if is_on_job { self.job_outcome(&lists) } else { self.pool_outcome() };
            let event = if is_on_job && self.has_messages && self.one_in(4) { ", emit Sent" } else { "" };
            outcomes.push(format!("o{number} {outcome}{event};"));
        }
        if is_on_job && self.random.bool() {
            outcomes.push("ended when in {A, B} => move to_done;".to_owned());
        }

        let entity = if is_on_job { "Job" } else { "Pool" };
        let outcomes = outcomes.join(" ");
        format!(
            "command C{index}(id: Id, n: Small, other: ref Job) on {entity}[id] {{ {outcomes} idle otherwise => reject Refused; }}"
        )
    }

    fn receiver(&mut self) -> String {
        let outcome = self.job_outcome(&[JOB_CONDITIONS, WORLD_CONDITIONS]);
        let last = self.pick(&["keep", "reject Refused"]);
        format!("command Get(id: Id) on Job[id] from Sent {{ got {outcome}; last otherwise => {last}; }}")
    }

    fn timer(&mut self) -> String {
        let condition = self.pick(&["in A", "in B", "in {A, B}", "in {A, B} && self.a < 2"]);
        let guard = self.guard("present", &[WORLD_CONDITIONS]);
        format!(
            "command Timer(id: Id) on Job[id] due self.at when {condition} {{
                rang when {guard} => move to_done; later otherwise => set {{ at = now + 1s }}; }}"
        )
    }

    fn assumption(&mut self, command: usize, commands: usize) -> String {
        let strength = if self.one_in(3) { "strongly " } else { "" };
        let rest = match self.random.u8(..10) {
            0 => ".o0".to_owned(),
            1 => format!(" || C{}", (command + 1) % commands),
            2 => " on any row".to_owned(),
            _ => String::new(),
        };
        format!("{strength}fair C{command}{rest}")
    }

    fn rule(&mut self, commands: usize) -> String {
        let mut fair: Vec<_> = (0..commands).collect();
        fair.retain(|command| *command == 0 || !self.one_in(4));
        let fair: Vec<_> = fair.into_iter().map(|command| self.assumption(command, commands)).collect();
        let world = format!("(Pool[0] is some && {})", self.pick(WORLD_CONDITIONS));
        format!("eventually ends under {}: {};", fair.join(", "), self.pick(RUNS).replace("WORLD", &world))
    }

    /// Returns the declaration without a bound, and with one that has all values.
    fn declarations(&mut self) -> [String; 2] {
        let (field, start) = if self.has_timer { ("at: Timestamp;", ", at = now + 1s") } else { ("", "") };
        let mut items = vec![format!(
            "newtype Id(Int in 0..=1);
            newtype Small(Int in 0..=2);
            error Refused {{}}
            event Sent {{ id: Id }}
            entity Pool {{ key id: Id; free: Small; flag: Bool; states initial final Here; }}
            entity Job {{ key id: Id; a: Small; {field} states initial A, B, Done;
                move to_a: any -> A; move to_b: any -> B; move to_done: any -> Done; }}
            command Build(id: Id) on Pool[id] {{
                made when absent && input.id == 0 => create, set {{ free = 1, flag = false }}; known otherwise => keep; }}
            command Make(id: Id, n: Small) on Job[id] {{
                made when absent && Pool[0] is some => create, set {{ a = input.n{start} }}, emit Sent; known otherwise => keep; }}
            command Again(id: Id) on Job[id] {{
                first when in Done && self.a == 1 => move to_a; second when in Done && self.a == 2 => move to_b;
                ended when in {{A, B}} => move to_done; idle otherwise => keep; }}"
        )];

        let commands = self.random.usize(2..4);
        items.extend((0..commands).map(|index| self.command(index)));
        if self.has_messages {
            items.push(self.receiver());
        }
        if self.has_timer {
            items.push(self.timer());
        }
        items.push(self.rule(commands));

        let items = items.join("\n");
        ["", "bound whole { Pool: 0..=1; Job: 0..=1; n: {0, 1, 2}; }"]
            .map(|bound| format!("context drawn {{\n{items}\n{bound}\n}}"))
    }
}

fn valid_declarations() -> impl Iterator<Item = [String; 2]> {
    let drawn = (first_seed()..).map(|seed| {
        Writer { random: Rng::with_seed(seed), has_timer: seed % 5 == 3, has_messages: seed % 5 == 4 }.declarations()
    });
    drawn.filter(|[_, bounded]| Declaration::parse("drawn.life", bounded, false).is_ok())
}

#[test]
#[ignore = "slow: takes several seconds"]
fn no_hang_of_related_rows_contradicts_the_complete_search() {
    let mut in_bound = Options { bound: Some("whole".to_owned()), ..options() };
    in_bound.limits.worlds = Some(5_000);
    in_bound.unbounded = without_solver().unbounded;

    let mut counts: BTreeMap<_, usize> = BTreeMap::new();
    let total = scaled(12);
    for [text, bounded] in valid_declarations().take(total) {
        let search = planned(&bounded, &in_bound);
        let truth = rule(&search, "ends").verdict;
        if truth == Verdict::Incomplete {
            continue;
        }

        let report = searched(&text, &without_solver());
        let is_refuted = rule(&report, "ends").verdict == Verdict::Violated;
        assert!(!is_refuted || truth == Verdict::Violated, "{bounded}\n{}\n{}", shown(&report), shown(&search));

        let result = match (truth, is_refuted) {
            (_, true) => "refuted",
            (Verdict::Violated, false) => "false, and undecided",
            (_, false) => "true",
        };
        for feature in FEATURES.iter().filter(|feature| text.contains(**feature)).chain([&"all"]) {
            *counts.entry((*feature, result)).or_default() += 1;
        }
    }

    counts.iter().for_each(|((feature, result), count)| println!("`{feature}`: {count} {result}"));
    let features = if is_long_run() { FEATURES } else { &[] };
    for result in ["true", "refuted"] {
        assert!(counts[&("all", result)] >= total / 10, "too few were {result}");
        assert!(features.iter().all(|feature| counts.contains_key(&(feature, result))), "a feature is never {result}");
    }
}
