//! Progress across rows against the complete search, on random pools of jobs. The types of their keys are so small that
//! one bound has every run.

use super::{options, ranks_and_hangs};
use crate::plan::planned;
use crate::unbounded::support::{declared, is_proved, rule, shown};
use fastrand::Rng;
use selvedge_engine::declaration::Declaration;
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::verdict::Verdict;
use selvedge_tests::{first_seed, is_long_run, need, scaled};
use std::collections::BTreeMap;

const TAKES_SLOT: &str = ", also Pool[self.pool] { set { free = max(Pool[self.pool].free - 1, 0) } }";
const FREES_SLOT: &str = ", also Pool[self.pool] { set { free = min(Pool[self.pool].free + 1, 2) } }";

/// The conditions for which a blocked job waits, besides a free slot.
const START_GUARDS: &[&str] = &[
    "Pool[self.pool] in Open",
    "!(some k in Job: k.pool == self.pool && k in Running)",
    "count(k in Job: k.pool == self.pool && k in Running) < 2",
    "(all k in Job: k in {Blocked, Done})",
    "!(some k in Job: k in Blocked && k.id < self.id)",
    "sum(k.left for k in Job: k in Running) == 0",
];

const ADMISSIONS: &[&str] = &["is some", "in Open", "in Open", "is some && (all p in Pool: p in Open)"];

/// The conditions under which a shut pool opens again.
const REOPENINGS: &[&str] = &[
    "",
    "",
    " && !(some k in Job: k.pool == input.id && k in Running)",
    " && count(k in Job: k.pool == input.id && k in {Blocked, Running}) == 0",
    " && self.free > 0",
];

/// Further commands, each with its entity and its outcome. `FREE` mostly frees the slot of the job.
const DISTURBANCES: &[(&str, &str)] = &[
    ("Job", "in Running && Pool[self.pool] is some => move block FREE"),
    ("Job", "in Running && Pool[self.pool] is some => delete FREE"),
    ("Job", "in Running => set { left = 1 }"),
    ("Job", "in Blocked => delete"),
    ("Job", "in Done => delete"),
    ("Job", "in Done && Pool[self.pool] in Open => move block"),
    ("Job", "in Blocked && Pool[input.pool] is some => set { pool }"),
    (
        "Job",
        "in Running && input.other != input.id && Job[input.other] in Blocked => delete, also Job[input.other] { move run }",
    ),
    ("Pool", "in Shut => keep, also each k in Job: k.pool == input.id && k in Blocked { move end }"),
    ("Pool", "in Shut => set { free = 2 }, also each k in Job: k.pool == input.id && k in Running { move block }"),
    ("Pool", "in Shut && !(some k in Job: k.pool == input.id) => delete"),
    ("Pool", "in Shut => delete"),
];

const CLAIMS: &[&str] = &[
    "all j in Job: j in Blocked leads to j in {Running, Done}",
    "all j in Job: j in Blocked leads to j in {Running, Done}",
    "all j in Job: j in {Blocked, Running} leads to j in Done",
    "all j in Job: j in Running leads to !(j in Running)",
    "all j in Job: j in Blocked leads to j in Done || Pool[j.pool] in Open",
    "all p in Pool: p in Shut leads to p in Open",
    "all p in Pool: p in Shut leads to p in Open || (all k in Job: k.pool == p.id implies k in {Blocked, Done})",
    "all p in Pool: p.free == 0 leads to p.free > 0",
    "all p in Pool: p in Shut leads to count(k in Job: k.pool == p.id && k in Running) < 2",
];

/// A report has each of these words for some proofs of a long run.
const ARGUMENTS: &[&str] = &["`count(", " of Job`", "the progress of other rows", "it needs the rule"];

const RULES: [&str; 2] = ["ends", "also_ends"];

/// Writes one declaration.
struct Writer {
    random: Rng,
    has_slots: bool,
}

impl Writer {
    fn one_in(&mut self, count: u8) -> bool {
        self.random.u8(..count) == 0
    }

    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.random.usize(..choices.len())]
    }

    fn command(&mut self, name: &str, entity: &str, outcome: &str) -> String {
        let frees = if self.has_slots && !self.one_in(8) { FREES_SLOT } else { "" };
        let outcome = outcome.replace(" FREE", frees);
        let pool = if outcome.contains("input.pool") { ", pool: ref Pool" } else { "" };
        let other = if outcome.contains("input.other") { ", other: ref Job" } else { "" };
        format!(
            "command {name}(id: {entity}Id{pool}{other}) on {entity}[id] {{ ok when {outcome}; idle otherwise => keep; }}\n"
        )
    }

    fn start(&mut self) -> String {
        let mut guards = vec!["in Blocked", "Pool[self.pool] is some"];
        if self.has_slots {
            guards.push("Pool[self.pool].free > 0");
        }
        if !self.has_slots || self.one_in(4) {
            guards.push(self.pick(START_GUARDS));
        }
        format!("{} => move run{}", guards.join(" && "), if self.has_slots { TAKES_SLOT } else { "" })
    }

    /// Returns the commands, and the names of those that may be fair.
    fn commands(&mut self) -> (String, Vec<String>) {
        let admission = self.pick(ADMISSIONS);
        let admit = format!("absent && Pool[input.pool] {admission} => create, set {{ pool, left = 1 }}");
        let mut text = self.command("Build", "Pool", "absent => create, set { free = 2 }");
        text += &self.command("Admit", "Job", &admit);
        text += &self.command("Close", "Pool", "in Open => move shut");

        let end = self.pick(&["move end", "move end", "delete"]);
        let mut may_be_fair = vec![
            ("Start".to_owned(), "Job", self.start()),
            ("Work".to_owned(), "Job", "in Running && self.left > 0 => set { left = self.left - 1 }".to_owned()),
            (
                "Finish".to_owned(),
                "Job",
                format!("in Running && self.left == 0 && Pool[self.pool] is some => {end} FREE"),
            ),
            ("Reopen".to_owned(), "Pool", format!("in Shut{} => move open", self.pick(REOPENINGS))),
        ];
        for index in 0..self.random.usize(..3) {
            let (entity, outcome) = self.pick(DISTURBANCES);
            if self.one_in(3) {
                may_be_fair.push((format!("Help{index}"), entity, outcome.to_owned()));
            } else {
                text += &self.command(&format!("Disturb{index}"), entity, outcome);
            }
        }

        for (name, entity, outcome) in &may_be_fair {
            text += &self.command(name, entity, outcome);
        }
        (text, may_be_fair.into_iter().map(|(name, ..)| name).collect())
    }

    fn assumption(&mut self, command: &str) -> String {
        let strength = if self.one_in(if command == "Start" { 4 } else { 2 }) { "" } else { "strongly " };
        let rows = if self.one_in(8) { " on any row" } else { "" };
        format!("{strength}fair {command}{rows}")
    }

    /// Writes two rules, which often have the same assumptions.
    fn rules(&mut self, commands: &[String]) -> String {
        let mut assumptions: Vec<_> = commands.iter().map(|command| self.assumption(command)).collect();
        let mut text = String::new();
        for name in RULES {
            let index = self.random.usize(..commands.len());
            if self.one_in(4) {
                assumptions[index] = self.assumption(&commands[index]);
            }
            let mut assumed = assumptions.clone();
            if self.one_in(4) {
                assumed.remove(index);
            }
            text += &format!("eventually {name} under {}: {};\n", assumed.join(", "), self.pick(CLAIMS));
        }
        text
    }

    /// Returns the declaration without a bound, and with one that has all keys.
    fn declarations(&mut self) -> [String; 2] {
        let (pools, jobs) = self.pick(&[(1, 3), (1, 3), (2, 2)]);
        let (commands, may_be_fair) = self.commands();
        let rules = self.rules(&may_be_fair);
        let moves = [
            ("run", "Blocked -> Running"),
            ("end", "{Blocked, Running} -> Done"),
            ("block", "{Running, Done} -> Blocked"),
        ];
        let used = moves.iter().filter(|(name, _)| commands.contains(&format!("move {name}")));
        let moves: Vec<_> = used.map(|(name, states)| format!("move {name}: {states};")).collect();

        let text = format!(
            "context drawn {{
            newtype PoolId(Int in 1..={pools}); newtype JobId(Int in 1..={jobs}); newtype Small(Int in 0..=2);
            entity Pool {{ key id: PoolId; free: Small; states initial Open, Shut; move shut: Open -> Shut; move open: Shut -> Open; }}
            entity Job {{ key id: JobId; pool: ref Pool; left: Small; states initial Blocked, Running, {} Done; {} }}
            {commands}{rules}",
            if commands.contains("move block") { "" } else { "final" },
            moves.join(" "),
        );
        [format!("{text}}}"), format!("{text}bound whole {{ Pool: {pools}; Job: {jobs}; }}\n}}")]
    }
}

fn valid_declarations() -> impl Iterator<Item = [String; 2]> {
    let drawn = (first_seed()..).map(|seed| {
        let mut random = Rng::with_seed(seed);
        Writer { has_slots: random.bool(), random }.declarations()
    });
    drawn.filter(|[_, bounded]| Declaration::parse("drawn.life", bounded, false).is_ok())
}

#[test]
fn no_proof_and_no_hang_across_rows_contradicts_the_complete_search() {
    need!(Z3);
    let rules = RULES.map(String::from);
    let plan = ranks_and_hangs(CheckPlan::new().only_rules(&rules));
    let in_bound = Options { bound: Some("whole".to_owned()), ..options() };

    let mut counts: BTreeMap<_, usize> = BTreeMap::new();
    let total = scaled(4);
    for [text, bounded] in valid_declarations().take(total) {
        let search = planned(&bounded, &in_bound);
        let report = plan.check_interpreted(&declared(&text), &options()).expect("it can be checked");

        for name in RULES {
            let truth = rule(&search, name).verdict;
            let (result, is_right) = match (rule(&report, name).verdict, truth) {
                (_, Verdict::Incomplete) => ("without a complete search", false),
                (Verdict::Violated, _) => ("refuted", truth == Verdict::Violated),
                _ if is_proved(&report, name) => ("proved", truth == Verdict::Holds),
                (_, Verdict::Violated) => ("false, and undecided", true),
                (_, Verdict::Holds) => ("true, and undecided", true),
                (_, Verdict::Vacuous) => ("vacuous", true),
            };
            assert!(is_right, "`{name}` is wrongly {result}: {bounded}\n{}\n{}", shown(&report), shown(&search));
            *counts.entry(result).or_default() += 1;
        }
        for argument in ARGUMENTS.iter().filter(|argument| shown(&report).contains(**argument)) {
            *counts.entry(argument).or_default() += 1;
        }
    }

    counts.iter().for_each(|(result, count)| println!("{result}: {count}"));
    assert!(counts["proved"] >= total / 4, "too few were proved");
    if is_long_run() {
        assert!(ARGUMENTS.iter().all(|argument| counts.contains_key(argument)), "an argument is never used");
    }
}
