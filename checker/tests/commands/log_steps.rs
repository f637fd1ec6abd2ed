//! `selvedge trace` on what a line of a row says about its step: the move, and the commands that can have made it.

use super::log_cases::assert_exit;
use super::log_histories::ORDERS;
use fastrand::Rng;
use selvedge_tests::scaled;
use serde_json::{Value, json};
use std::collections::BTreeMap;

const STATES: [&str; 4] = ["Placed", "Paid", "Shipped", "Cancelled"];
const DECLARED: [[&str; 2]; 3] = [["Placed", "Paid"], ["Paid", "Shipped"], ["Placed", "Cancelled"]];

#[test]
fn the_summary_counts_the_moves_that_the_lines_state() {
    let all_options: [&[&str]; 5] = [&[], &["--midway"], &["--gaps"], &["--coalesced", "2"], &["--reordered", "1"]];
    for seed in 0..scaled(20) {
        let random = &mut Rng::with_seed(seed);
        let options = all_options[usize::try_from(seed).expect("it is small") % all_options.len()];
        let mut log = String::from("id,old,state");
        let mut stated = BTreeMap::<_, u64>::new();
        for _ in 0..40 {
            let [from, to] = [(); 2].map(|()| STATES[random.usize(..4)]);
            log += &format!("\no{},{from},{to}", random.u8(..6));
            *stated.entry([from, to]).or_default() += 1;
        }
        stated.retain(|[from, to], _| from != to);

        let out = assert_exit(ORDERS, &[&log], &[options, &["--before", "old", "--format", "json"]].concat(), 1);
        let summary = &serde_json::from_str::<Value>(&out).expect("one object")["summary"];
        let moves = summary["entities"][0]["moves"].as_array().expect("a list").iter();
        let counted = moves.map(|it| (["from", "to"].map(|side| it[side].as_str().unwrap_or("absent")), &it["count"]));
        let counted: BTreeMap<_, _> = counted.map(|(states, count)| (states, count.as_u64().unwrap_or(0))).collect();
        assert_eq!(counted, stated, "{options:?}\n{log}");

        // With `--coalesced`, a line may stand for several steps.
        for ([from, to], count) in stated.iter().filter(|(it, _)| !DECLARED.contains(it) && !options.contains(&"2")) {
            let words = format!("{from} -> {to}, which is not declared");
            let kind = summary["kinds"].as_array().expect("a list").iter().find(|it| it["example"]["kind"] == *words);
            assert_eq!(kind.map(|kind| &kind["lines"]), Some(&json!(count)), "{words}, {options:?}\n{log}");
        }
    }
}

#[test]
fn missing_lines_excuse_a_broken_chain_but_no_move_that_a_line_states() {
    for (last, exit) in [("Paid,Shipped", 0), ("Paid,Placed", 1), ("Placed,Shipped", 1)] {
        assert_exit(ORDERS, &["id,old,state\na,,Placed", &format!("a,{last}")], &["--before", "old", "--gaps"], exit);
    }
}

const LOANS: &str = "context min.loans {
    entity Loan { key id: Int; cents: Int; states initial final Open; }
    command Lend(id: Int, cents: Int, fee: Int) on Loan[id] {
        lent when absent => create, set { cents };
        changed when input.fee >= 0 && input.fee <= input.cents => set { cents };
        stays otherwise => keep;
    }
    ITEMS
}";

#[test]
fn a_rule_about_one_command_is_broken_if_no_explanation_keeps_it() {
    let only_down = "always wanted: step of Loan by Lend: after.cents <= before.cents;";
    let raise = |guard: &str| {
        format!(
            "command Raise(id: Int) on Loan[id] {{ raised when present && {guard} => set {{ cents = 900 }}; stays otherwise => keep; }}"
        )
    };
    let sweep = |change: &str| {
        format!(
            "entity Day {{ key n: Int; states initial final Over; }}
            command End(n: Int) on Day[n] {{
                ended when absent => create; again otherwise => keep, also each l in Loan: l.cents == 100 {{ set {{ cents = {change} }} }};
            }}"
        )
    };
    let never_raised = "never other: step of Loan by Raise: after.cents > before.cents;";

    for (items, exit) in [
        (only_down.to_owned(), 1),
        (only_down.replace("Lend", "Lend.changed"), 1),
        (only_down.replace("Lend", "Lend.stays"), 0),
        (only_down.replace("<=", ">="), 0),
        // The row shows one input, and leaves the other open within the guard.
        ("never wanted: step of Loan by Lend: input.cents > 500;".to_owned(), 1),
        ("never wanted: step of Loan by Lend: input.fee > 500;".to_owned(), 0),
        ("always wanted: step of Loan by Lend: input.fee > 900;".to_owned(), 1),
        ("never wanted: step of Loan by Lend: count(l in Loan: l.cents > 500) > 0;".to_owned(), 1),
        // Another command explains the line only if its guard holds.
        (format!("{only_down} {}", raise("self.cents == 100")), 0),
        (format!("{only_down} {}", raise("self.cents == 101")), 1),
        (format!("{only_down} {} {never_raised}", raise("self.cents == 100")), 4),
        (format!("{only_down} {}", sweep("900")), 0),
        (format!("{only_down} {}", sweep("50")), 1),
    ] {
        let row = |cents| json!({ "entity": "Loan", "row": { "id": 1, "cents": cents, "state": "Open" } }).to_string();
        let day = json!({ "entity": "Day", "row": { "n": 1, "state": "Over" } }).to_string();
        let lines = [if items.contains("Day") { day } else { String::new() }, row(100), row(900)];
        let out = assert_exit(&LOANS.replace("ITEMS", &items), &[&lines.join("\n")], &[], exit);
        assert_eq!(out.contains("line 3 breaks the rule `wanted`"), exit == 1, "{items}\n{out}");
    }
}
