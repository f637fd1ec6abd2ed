//! Ranks and hangs against the complete search, on random declarations whose values are few enough to visit.

use super::{options, ranks_and_hangs};
use crate::plan::planned;
use crate::unbounded::support::{declared, is_proved, rule, shown};
use fastrand::Rng;
use selvedge_engine::declaration::Declaration;
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::verdict::Verdict;
use selvedge_tests::{first_seed, is_long_run, need, scaled};
use std::collections::BTreeMap;
use std::fmt::Write;

const ROW_CONDITIONS: &[&str] = &[
    "ROW.a > 0",
    "ROW.a == 0",
    "ROW.a < 3",
    "ROW.a == 3",
    "ROW.b > 0",
    "ROW.b < 2",
    "ROW.a < ROW.b",
    "ROW.a >= ROW.b",
    "ROW.a != ROW.b",
    "ROW.a == ROW.b",
    "(ROW.a + 4 - ROW.b) % 4 < 2",
    "ROW.a % 2 == 0",
    "ROW.a + ROW.b < 4",
    "ROW.flag",
    "!ROW.flag",
    "ROW.mark is some",
    "ROW.mark is none",
];

const INPUT_CONDITIONS: &[&str] =
    &["input.n > self.a", "input.n < self.a", "input.n == self.b + 1", "input.n * 2 == self.a", "input.n == 3"];

const UPDATES: &[&str] = &[
    "a = min(self.a + 1, 3)",
    "a = max(self.a - 1, 0)",
    "a = max(self.a - 2, 0)",
    "a = (self.a + 1) % 4",
    "a = (self.a + 2) % 4",
    "a = (self.a - self.b).rem_euclid(4)",
    "a = self.b / 2",
    "a = 0",
    "a = self.b",
    "b = min(self.b + 1, 3)",
    "b = max(self.b - 1, 0)",
    "b = 3",
    "flag = true",
    "flag = false",
    "flag = !self.flag",
    "mark = self.a",
];

/// Updates that need the optional field to be present and positive.
const MARK_UPDATES: &[&str] = &["mark = self.mark - 1", "mark = (self.mark + 1) % 4", "mark = (self.mark + 2) % 4"];

const INPUT_UPDATES: &[&str] =
    &["a = input.n", "b = input.n", "a = min(self.a + input.n, 3)", "a = max(self.a - input.n, 0)"];

const QUEUE_CONDITIONS: &[&str] = &[
    "(first q in self.queue: q == input.n)",
    "(first q in self.queue: input.n == q)",
    "!(first q in self.queue: q == input.n)",
    "input.n in self.queue",
    "!(input.n in self.queue)",
    "len(self.queue) == 0",
];

/// Each of these stands in a good part of the declarations that are proved, and of those that are refuted.
const FEATURES: &[&str] = &[
    "under fair",
    "strongly fair",
    ", fair",
    ".o",
    " || C",
    "on any row",
    "reject",
    "delete",
    " due ",
    "now >=",
    "also",
    "input.n >",
    "append",
    "first q",
];

/// Writes one declaration.
#[expect(clippy::struct_excessive_bools, reason = "they are independent choices")]
struct Writer {
    random: Rng,
    has_time: bool,
    has_log: bool,
    has_queue: bool,
    has_second_row: bool,
}

impl Writer {
    fn one_in(&mut self, count: u8) -> bool {
        self.random.u8(..count) == 0
    }

    fn pick(&mut self, choices: &[&str]) -> String {
        choices[self.random.usize(..choices.len())].to_owned()
    }

    fn row_condition(&mut self, row: &str) -> String {
        self.pick(ROW_CONDITIONS).replace("ROW", row)
    }

    fn guard(&mut self, state: &str, has_input: bool) -> String {
        let mut parts = vec![format!("in {state}")];
        if !self.one_in(3) {
            parts.push(self.row_condition("self"));
        }
        if has_input && self.one_in(4) {
            parts.push(self.pick(INPUT_CONDITIONS));
        }
        if has_input && self.has_time && self.one_in(4) {
            parts.push(self.pick(&["now >= self.at", "now >= self.at", "now < self.at"]));
        }
        if has_input && self.has_queue && !self.one_in(3) {
            parts.push(self.pick(QUEUE_CONDITIONS));
        }
        parts.join(" && ")
    }

    fn updates(&mut self, has_input: bool) -> String {
        let mut updates = BTreeMap::new();
        for _ in 0..self.random.usize(1..3) {
            let update = if has_input && self.one_in(5) { self.pick(INPUT_UPDATES) } else { self.pick(UPDATES) };
            updates.insert(update.chars().next(), update);
        }
        if self.has_time && self.one_in(3) {
            updates.insert(None, "at = now + 1s".to_owned());
        }
        if self.has_log && self.random.bool() {
            updates.insert(Some('l'), "LOG_ENTRY".to_owned());
        }
        if has_input && self.has_queue && self.random.bool() {
            updates.insert(Some('q'), "queue = remove(self.queue, input.n)".to_owned());
        }
        format!("set {{ {} }}", updates.into_values().collect::<Vec<_>>().join(", "))
    }

    fn effects(&mut self, has_input: bool) -> String {
        match self.random.u8(..14) {
            0 => "delete".to_owned(),
            1 if has_input => "reject Refused".to_owned(),
            2 => "clear { mark }".to_owned(),
            3..=5 => "move to_done".to_owned(),
            6 | 7 => format!("move to_{}, {}", self.pick(&["a", "b"]), self.updates(has_input)),
            8 => format!("move to_{}", self.pick(&["a", "b"])),
            _ => self.updates(has_input),
        }
    }

    fn outcomes(&mut self, has_input: bool) -> String {
        let mut outcomes = String::new();
        for index in 0..self.random.usize(1..4) {
            let state = self.pick(&["A", "B", "{A, B}", "{A, B}"]);
            write!(outcomes, "o{index} when {} => {}; ", self.guard(&state, has_input), self.effects(has_input))
                .unwrap();
        }
        if self.one_in(4) {
            let update = self.pick(MARK_UPDATES);
            write!(outcomes, "marked when in {{A, B}} && self.mark is some && self.mark > 0 => set {{ {update} }}; ")
                .unwrap();
        }
        if self.random.bool() {
            outcomes += "ended when in {A, B} => move to_done; ";
        }
        outcomes
    }

    fn timer(&mut self) -> String {
        let condition = if self.one_in(3) { format!(" && {}", self.row_condition("self")) } else { String::new() };
        let last = self.pick(&["move to_done", "set { at = now + 1s }", "move to_b, set { at = now + 1s }"]);
        let guard = self.guard("{A, B}", false);
        let first = self.pick(UPDATES);
        format!(
            "command Timer(id: Int) on Job[id] due self.at when in {{A, B}}{condition} {{
                o0 when {guard} => set {{ {first}, at = now + 1s }}; last otherwise => {last}; }}\n"
        )
    }

    /// Writes a command that changes one job by way of another.
    fn meddler(&mut self) -> String {
        self.has_second_row = true;
        let update = self.pick(&["a = 0", "a = 3", "b = 0", "flag = true", "flag = false"]);
        format!(
            "command Meddle(id: Int, other: ref Job) on Job[id] {{
                met when present && input.id != input.other && Job[input.other] in {{A, B}} => keep, also Job[input.other] {{ set {{ {update} }} }};
                idle otherwise => keep; }}\n"
        )
    }

    fn assumption(&mut self, command: usize, commands: usize) -> String {
        let strength = if self.one_in(4) { "strongly " } else { "" };
        let rest = match self.random.u8(..10) {
            0 => ".o0".to_owned(),
            1 | 2 if commands > 1 => format!(" || C{}", (command + 1) % commands),
            3 => {
                self.has_second_row = true;
                " on any row".to_owned()
            }
            _ => String::new(),
        };
        format!("{strength}fair C{command}{rest}")
    }

    fn rule(&mut self, commands: usize) -> String {
        let mut fair: Vec<_> = (0..commands).collect();
        fair.retain(|_| !self.one_in(5));
        let fair: Vec<_> = fair.into_iter().map(|command| self.assumption(command, commands)).collect();
        let under = if fair.is_empty() { String::new() } else { format!(" under {}", fair.join(", ")) };

        let premise = if self.one_in(5) {
            self.row_condition("j")
        } else {
            format!("j in {}", self.pick(&["A", "A", "{A, B}", "B"]))
        };
        let goal =
            if self.one_in(3) { format!("j in Done || {}", self.row_condition("j")) } else { "j in Done".to_owned() };
        format!("eventually ends{under}: all j in Job: {premise} leads to {goal};")
    }

    /// Returns the declaration without a bound, and with one that has all values.
    ///
    /// Some updates are logged. The log has no limit, and no search could finish with it. So in the bounded
    /// text it is a flag, which also changes with each entry, and which nothing reads either.
    fn declarations(&mut self) -> [String; 2] {
        let (field, start) = if self.has_time { ("at: Timestamp;", ", at = now + 1s") } else { ("", "") };
        let (log_field, first_log) = if self.has_log { ("LOG_FIELD", ", FIRST_LOG") } else { ("", "") };
        let (queue, first_queue) =
            if self.has_queue { ("queue: List<Small>;", ", queue = [input.n, 1]") } else { ("", "") };
        let first = self.pick(&["a = input.n, b = 0", "a = 0, b = input.n", "a = 2, b = 1"]);
        let mut text = format!(
            "context drawn {{
            newtype Small(Int in 0..=3);
            error Refused {{}}
            entity Job {{ key id: Int; a: Small; b: Small; flag: Bool; mark: Small?; {field} {log_field} {queue} states initial A, B, Done;
                move to_a: any -> A; move to_b: any -> B; move to_done: any -> Done; }}
            command Make(id: Int, n: Small) on Job[id] {{
                made when absent => create, set {{ {first}, flag = false{start}{first_log}{first_queue} }}; known otherwise => keep; }}
            command Again(id: Int) on Job[id] {{
                first when in Done && self.flag => move to_a; second when in Done && self.a > 1 => move to_b;
                ended when in {{A, B}} && self.b > 2 => move to_done; idle otherwise => keep; }}\n"
        );

        let commands = self.random.usize(1..4);
        for index in 0..commands {
            let outcomes = self.outcomes(true);
            writeln!(
                text,
                "command C{index}(id: Int, n: Small) on Job[id] {{ {outcomes}idle otherwise => reject Refused; }}"
            )
            .unwrap();
        }
        if self.has_time && !self.one_in(3) {
            text += &self.timer();
        }
        if !self.has_time && self.one_in(6) {
            text += &self.meddler();
        }
        text += &self.rule(commands);

        let rows = if self.has_second_row { 2 } else { 1 };
        let logging = |field: &str, first: &str, entry: &str| {
            text.replace("LOG_FIELD", field).replace("FIRST_LOG", first).replace("LOG_ENTRY", entry)
        };
        let endless = logging("log: List<Bool>;", "log = []", "log = append(self.log, true)");
        let finite = logging("log: Bool;", "log = false", "log = !self.log");
        [format!("{endless}\n}}"), format!("{finite}\nbound whole {{ Job: {rows}; n: {{0, 1, 2, 3}}; }}\n}}")]
    }
}

fn valid_declarations() -> impl Iterator<Item = [String; 2]> {
    let drawn = (first_seed()..).map(|seed| {
        let mut random = Rng::with_seed(seed);
        Writer {
            has_time: random.u8(..4) == 0,
            has_log: random.u8(..5) == 0,
            has_queue: seed % 6 == 5,
            has_second_row: false,
            random,
        }
        .declarations()
    });
    drawn.filter(|[_, bounded]| Declaration::parse("drawn.life", bounded, false).is_ok())
}

#[test]
fn no_rank_and_no_hang_contradicts_the_complete_search() {
    need!(Z3);
    let rules = ["ends".to_owned()];
    let plan = ranks_and_hangs(CheckPlan::new().only_rules(&rules));

    // Two rows with timers can have millions of zones.
    let mut in_bound = Options { bound: Some("whole".to_owned()), ..options() };
    in_bound.limits.worlds = Some(20_000);

    let mut counts: BTreeMap<_, usize> = BTreeMap::new();
    let total = scaled(20);
    for [text, bounded] in valid_declarations().take(total) {
        let search = planned(&bounded, &in_bound);
        let truth = rule(&search, "ends").verdict;
        let report = plan.check_interpreted(&declared(&text), &options()).expect("it can be checked");

        let (result, is_right) = match (rule(&report, "ends").verdict, truth) {
            (_, Verdict::Incomplete) => ("without a complete search", true),
            (Verdict::Violated, _) => ("refuted", truth == Verdict::Violated),
            _ if is_proved(&report, "ends") => ("proved", truth == Verdict::Holds),
            (_, Verdict::Violated) => ("false, and undecided", true),
            (_, Verdict::Holds) => ("true, and undecided", true),
            (_, Verdict::Vacuous) => ("vacuous", true),
        };
        assert!(is_right, "wrongly {result}: {bounded}\n{}\n{}", shown(&report), shown(&search));

        let features = FEATURES.iter().filter(|feature| text.contains(**feature));
        for feature in features.chain([&"all"]) {
            *counts.entry((*feature, result)).or_default() += 1;
        }
    }

    counts.iter().for_each(|((feature, result), count)| println!("`{feature}`: {count} {result}"));
    let features = if is_long_run() { FEATURES } else { &[] };
    for result in ["proved", "refuted"] {
        assert!(counts[&("all", result)] >= total / 10, "too few were {result}");
        assert!(features.iter().all(|feature| counts.contains_key(&(feature, result))), "a feature is never {result}");
    }
}
