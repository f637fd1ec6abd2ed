//! Progress that depends on messages: each condition of its proof, and random designs against the complete search.

use super::{options, ranks_and_hangs};
use crate::plan::laws::with_kept_proofs;
use crate::plan::planned;
use crate::unbounded::support::{certificate, confirm, declared, is_proved, pairs, rule, shown};
use fastrand::Rng;
use selvedge_engine::declaration::Declaration;
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::declaration::with_proof_text;
use selvedge_report::verdict::Verdict;
use selvedge_tests::{first_seed, need, scaled};
use std::collections::BTreeMap;

const PAIRS: &str = include_str!("messages.txt");

/// Puts some items into a declaration of orders that ask for something.
fn with_orders(items: &str) -> String {
    format!(
        "context orders {{
        newtype Id(Int in 1..=2); newtype Small(Int in 0..=2);
        entity Order {{ key id: Id; left: Small; states initial Idle, Asking, final Done; move ask: Idle -> Asking; move end: Asking -> Done; }}
        event Asked {{ id: Id }}
        command Place(id: Id) on Order[id] {{ ok when absent => create, set {{ left = 1 }}; no otherwise => keep; }}
        {items}
        eventually ends: all o in Order: o in Asking leads to o in Done;\n}}"
    )
}

fn with_bound(text: &str, entries: &str) -> String {
    format!("{} bound whole {{ {entries} }} }}", text.strip_suffix('}').expect("a declaration ends so"))
}

fn verdict_in_bound(text: &str, entries: &str) -> Verdict {
    let in_bound = Options { bound: Some("whole".to_owned()), ..options() };
    rule(&planned(&with_bound(text, entries), &in_bound), "ends").verdict
}

#[test]
fn each_condition_of_a_proof_with_messages_decides_a_pair() {
    need!(Z3);
    let plan = ranks_and_hangs(CheckPlan::new());
    let mut wrong = Vec::new();
    for (title, both) in pairs(PAIRS) {
        let [right, faulty] = both.map(|items| with_orders(&items));
        for (text, is_true) in [(&right, true), (&faulty, false)] {
            let report = plan.check_interpreted(&declared(text), &options()).expect("it can be checked");
            if is_proved(&report, "ends") != is_true {
                wrong.push(format!("{title}: the rule is {is_true}\n{}", shown(&report)));
            }
        }
        if verdict_in_bound(&faulty, "Order: 2;") != Verdict::Violated {
            wrong.push(format!("{title}: the faulty design has no hang"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_message_arrives_only_for_the_key_that_is_built_of_its_fields() {
    need!(Z3);
    let text = "context parcels {
        newtype Id(Int in 1..=2); newtype Part(Int in 1..=2);
        record Slot { order: Id, part: Part }
        entity Parcel { key id: Slot; states initial Open, final Packed; move pack: Open -> Packed; }
        event Opened { order: Id, part: Part }
        command Begin(order: Id, part: Part) on Parcel[Slot { order, part }] { ok when absent => create, emit Opened { order, part = PART }; no otherwise => keep; }
        command Pack(order: Id, part: Part) on Parcel[Slot { order, part }] from Opened { ok when in Open => move pack; no otherwise => keep; }
        eventually ends: all p in Parcel: p in Open leads to p in Packed;
    }";
    let [right, faulty] = ["input.part", "1"].map(|part| planned(&text.replace("PART", part), &options()));
    assert!(is_proved(&right, "ends"), "{}", shown(&right));
    assert_eq!(rule(&faulty, "ends").verdict, Verdict::Violated, "{}", shown(&faulty));
}

#[test]
fn an_open_rule_names_the_state_in_which_no_step_is_sure() {
    need!(Z3);
    let text = with_orders(
        "error Busy {}
        command Ask(id: Id) on Order[id] { ok when in Idle => move ask, emit Asked; no otherwise => keep; }
        command Serve(id: Id) on Order[id] from Asked { ok when in Asking => move end; busy otherwise => reject Busy; }
        command Drop(id: Id) on Order[id] due self.until when in Idle { ok otherwise => delete; }",
    );
    let text = text
        .replace("left: Small;", "left: Small; until: Timestamp;")
        .replace("left = 1", "left = 1, until = now + 1h");
    let plan = ranks_and_hangs(CheckPlan::new());
    let shown = shown(&plan.check_interpreted(&declared(&text), &options()).expect("it can be checked"));
    assert!(
        shown.split_whitespace().collect::<Vec<_>>().join(" ").contains("sure to end a wait in `Asking`"),
        "{shown}"
    );
}

#[test]
fn a_proof_names_its_messages_and_is_confirmed_and_kept() {
    need!(Z3);
    let (_, [right, _]) = pairs(PAIRS).find(|(title, _)| title.starts_with("a request")).expect("the pair exists");
    let text = with_orders(&right);
    let mut with_certificate = options();
    with_certificate.unbounded.certificate = true;
    let report = planned(&text, &with_certificate);
    assert!(shown(&report).contains("it needs the delivery of messages to `Take`"), "{}", shown(&report));
    confirm(certificate(&report)).expect("Z3 agrees");

    let (_, file) = with_kept_proofs(&text, &options());
    let declaration = with_proof_text(declared(&text), &file);
    let again = CheckPlan::new().check_interpreted(&declaration, &options()).expect("it can be checked");
    assert!(is_proved(&again, "ends") && !shown(&again).contains("--keep-proofs"), "{file}\n{}", shown(&again));
}

/// Writes a declaration in which an order goes from `S0` to `S3`. Each step is mostly sent by a message of the step before.
struct Writer {
    random: Rng,
    moves: Vec<String>,
    items: Vec<String>,
}

impl Writer {
    fn sometimes(&mut self, one_in: u8, text: &str) -> String {
        if self.random.u8(..one_in) == 0 { text.to_owned() } else { String::new() }
    }

    fn mostly(&mut self, text: &str) -> String {
        if self.random.u8(..8) > 0 { text.to_owned() } else { String::new() }
    }

    /// Writes the effect that takes an order to a state, and mostly asks for the next step.
    fn moved(&mut self, from: usize, to: usize) -> String {
        self.moves.push(format!("move m{}: S{from} -> S{to};", self.moves.len()));
        let emission = if to < 3 && to > 0 { self.mostly(&format!(", emit Ask{to}")) } else { String::new() };
        format!("move m{}{emission}", self.moves.len() - 1)
    }

    /// Adds the commands that take an order on from a state, with or without a provider.
    fn add_step(&mut self, state: usize) {
        let order = self.sometimes(4, "unordered");
        self.items.push(format!("event Ask{state} {order} {{ id: Id }}"));

        let has_provider = self.random.u8(..3) == 0;
        if has_provider {
            let [first, again] = [(); 2].map(|()| self.mostly(&format!(", emit Answer{state}")));
            let refusal = self.sometimes(8, &format!("busy when absent && input.id == 1 => reject Refused{state};"));
            let error = if refusal.is_empty() { String::new() } else { format!("error Refused{state} {{}}") };
            self.items.push(format!(
                "outside provider{state} {{ entity Charge{state} {{ key id: Id; states initial final Taken; }} event Answer{state} {{ id: Id }} {error}
                command Take{state}(id: Id) on Charge{state}[id] from Ask{state} {{ {refusal} ok when absent => create{first}; again otherwise => keep{again}; }} }}"
            ));
        }

        let event = if has_provider { "Answer" } else { "Ask" };
        let again = self.mostly(&format!(", emit Ask{state}"));
        let left = if self.random.u8(..6) == 0 { "1" } else { "self.left - 1" };
        let retry =
            self.sometimes(3, &format!("more when in S{state} && self.left > 0 => set {{ left = {left} }}{again};"));
        let other_state = self.random.usize(..4);
        let refusal = self.sometimes(6, &format!("busy when in S{other_state} && self.left == 1 => reject Busy;"));
        let effect = self.moved(state, state + 1);
        self.items.push(format!(
            "command Step{state}(id: Id) on Order[id] from {event}{state} {{ {refusal} {retry} ok when in S{state} => {effect}; no otherwise => keep; }}"
        ));
    }

    /// Adds a command of a client that may disturb the order.
    fn add_disturbance(&mut self, number: usize) {
        let [state, asked] = [(); 2].map(|()| self.random.usize(1..3));
        let effect = match self.random.u8(..5) {
            0 => self.moved(state, 0),
            1 => self.moved(state, 3 - state),
            2 => self.moved(0, state),
            3 => "set { left = 1 }".to_owned(),
            _ => format!("set {{ left = 0 }}, emit Ask{asked}"),
        };
        let state = if self.moves.last().is_some_and(|it| effect.starts_with("move") && it.contains("S0 ->")) {
            0
        } else {
            state
        };
        let once = self.mostly("&& self.left != 0");
        self.items.push(format!(
            "command Disturb{number}(id: Id) on Order[id] {{ ok when in S{state} {once} => {effect}; no otherwise => keep; }}"
        ));
    }

    fn declaration(mut self) -> String {
        let start = self.moved(0, 1);
        (1..3).for_each(|state| self.add_step(state));
        (0..self.random.usize(..3)).for_each(|number| self.add_disturbance(number));

        let items = self.items.join("\n");
        let error = if items.contains("reject Busy") { "error Busy {}" } else { "" };
        let claim = self.random.choice([
            "o in S1 leads to !(o in S1)",
            "o in S2 leads to !(o in S2)",
            "o in S1 leads to o in {S0, S3}",
        ]);
        format!(
            "context drawn {{ newtype Id(Int in 1..=1); newtype Small(Int in 0..=2); {error}
            entity Order {{ key id: Id; left: Small; states initial S0, S1, S2, final S3; {} }}
            command Place(id: Id) on Order[id] {{ ok when absent => create, set {{ left = 2 }}; no otherwise => keep; }}
            command Begin(id: Id) on Order[id] {{ ok when in S0 => {start}; no otherwise => keep; }}
            {items}
            eventually ends: all o in Order: {};\n}}",
            self.moves.join(" "),
            claim.expect("there are some"),
        )
    }
}

#[test]
fn no_proof_and_no_hang_with_messages_contradicts_the_complete_search() {
    need!(Z3);
    let rules = ["ends".to_owned()];
    let plan = ranks_and_hangs(CheckPlan::new().only_rules(&rules));
    let writers =
        (first_seed()..).map(|seed| Writer { random: Rng::with_seed(seed), moves: Vec::new(), items: Vec::new() });
    let valid = writers.map(Writer::declaration).filter(|text| Declaration::parse("drawn.life", text, false).is_ok());

    let mut counts: BTreeMap<_, usize> = BTreeMap::new();
    let total = scaled(4);
    for text in valid.take(total) {
        let report = plan.check_interpreted(&declared(&text), &options()).expect("it can be checked");
        // With more messages than it has room for, the search may be incomplete.
        let truth = verdict_in_bound(&text, "Order: 1;");
        let (result, contrary) = match rule(&report, "ends").verdict {
            Verdict::Violated => ("refuted", Some(Verdict::Holds)),
            _ if is_proved(&report, "ends") => ("proved", Some(Verdict::Violated)),
            _ => ("undecided", None),
        };
        assert_ne!(Some(truth), contrary, "it is wrongly {result}: {text}\n{}", shown(&report));
        *counts.entry(format!("{result}, and in the bound {truth:?}")).or_default() += 1;
    }

    counts.iter().for_each(|(result, count)| println!("{result}: {count}"));
    assert!(counts["proved, and in the bound Holds"] >= total / 8, "too few were proved");
}
