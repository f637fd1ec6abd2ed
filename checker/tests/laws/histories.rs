//! The proposals of `trace` against histories of which it is known whether they have a fault.

use super::{follow_proposals, seeds};
use crate::commands::log_histories::ORDERS;
use fastrand::Rng;
use serde_json::{Value, json};
use std::collections::BTreeMap;

const CORRECT: [&[&str]; 4] =
    [&["placed", "paid"], &["placed", "paid", "shipped"], &["placed", "cancelled"], &["placed"]];
const FAULTY: [&[&str]; 6] = [
    &["placed", "shipped"],
    &["placed", "paid", "cancelled"],
    &["placed", "paid", "placed"],
    &["placed", "unpaid", "shipped"],
    &["placed", "paid", "skipped"],
    &["placed", "not_cancelled"],
];

/// Names of the states before a change and after it. The last two say nothing.
const SIDES: [[&str; 2]; 8] = [
    ["old_value", "new_value"],
    ["from", "to"],
    ["fromString", "toString"],
    ["previous_status", "status"],
    ["state", "next_state"],
    ["before.status", "after.status"],
    ["old_record.state", "record.state"],
    ["left", "right"],
];

/// The key of a row, the field that changes, and its two values.
type Change = (usize, &'static str, [&'static str; 2]);

fn pick<T: Copy>(random: &mut Rng, all: &[T]) -> T {
    all[random.usize(..all.len())]
}

/// The changes of some orders, the oldest first.
fn changes(is_faulty: bool, random: &mut Rng) -> Vec<Change> {
    let mut lives: Vec<_> = (0..random.usize(..4)).map(|_| pick(random, &CORRECT)).collect();
    lives.push(pick(random, if is_faulty { &FAULTY } else { &CORRECT[..3] }));
    let mut turns: Vec<_> = lives.iter().enumerate().flat_map(|(key, life)| vec![key; life.len()]).collect();
    random.shuffle(&mut turns);

    let mut states = vec![""; lives.len()];
    let change = |key: usize| {
        let after = *lives[key].split_off_first().expect("a state for each turn");
        (key, "status", [std::mem::replace(&mut states[key], after), after])
    };
    turns.into_iter().map(change).collect()
}

/// Writes changes in a random shape.
fn export(mut changes: Vec<Change>, random: &mut Rng) -> String {
    let sides = if random.bool() { pick(random, &SIDES) } else { ["", pick(random, &["state", "status", "value"])] };
    let is_nested = sides[0].contains('.');
    let key = pick(random, &["id", "order_id", "orderId", "case", "record_id"]);
    let serial = pick(random, &["", "seq", if key == "id" { "history_id" } else { "id" }]);
    let time = pick(random, &["", "", "at", "changed_at", "timestamp", "created", "stamped"]);
    let subject = if is_nested { "" } else { pick(random, &["", "", "field", "attribute"]) };

    if !sides[0].is_empty() && random.bool() {
        changes.retain(|(.., [before, _])| !before.is_empty());
    }
    for _ in 0..if subject.is_empty() { 0 } else { random.usize(..5) } {
        changes.insert(random.usize(..=changes.len()), (0, "note", ["", pick(random, &["call", "paid", "post"])]));
    }

    let order = random.fork();
    let mut lines = Vec::new();
    for (index, (row, field, values)) in changes.into_iter().enumerate() {
        let mut cells = vec![
            (serial.to_owned(), (index + 1).to_string()),
            (time.to_owned(), format!("2026-05-01T10:{index:02}:00Z")),
            (subject.to_owned(), field.to_owned()),
            ("changed_by".to_owned(), pick(random, &["ann", "ben"]).to_owned()),
            (if is_nested { "" } else { key }.to_owned(), format!("o{row}")),
        ];
        for (name, value) in sides.into_iter().zip(values) {
            cells.push(match name.split_once('.') {
                Some((object, _)) if value.is_empty() => (object.to_owned(), String::new()),
                Some((object, state)) => {
                    (object.to_owned(), json!({ key: format!("o{row}"), state: value }).to_string())
                }
                None => (name.to_owned(), value.to_owned()),
            });
        }
        cells.retain(|(name, _)| !name.is_empty());
        order.clone().shuffle(&mut cells);
        lines.push(cells);
    }

    // Without a time or a number, nothing tells a reversed history from a faulty one.
    if [time, serial] != ["", ""] && random.u8(..3) == 0 {
        lines.reverse();
    }
    if is_nested || random.u8(..4) == 0 { as_json(&lines) } else { as_csv(&lines, pick(random, &[",", ";", "\t"])) }
}

fn as_json(lines: &[Vec<(String, String)>]) -> String {
    let member = |(name, text): &(String, String)| {
        let value = if text.is_empty() { Value::Null } else { text.parse().unwrap_or_else(|_| json!(text)) };
        format!("{name:?}:{value}")
    };
    lines.iter().map(|cells| format!("{{{}}}\n", cells.iter().map(member).collect::<Vec<_>>().join(","))).collect()
}

fn as_csv(lines: &[Vec<(String, String)>], separator: &str) -> String {
    let header: Vec<_> = lines[0].iter().map(|(name, _)| name.as_str()).collect();
    let rows = lines.iter().map(|cells| cells.iter().map(|(_, text)| text.as_str()).collect());
    [header].into_iter().chain(rows).map(|cells| cells.join(separator) + "\n").collect()
}

#[test]
fn the_proposals_acquit_no_faulty_history_and_accuse_no_correct_one() {
    let mut counts = BTreeMap::new();
    let mut wrong = Vec::new();
    for seed in seeds(60) {
        let random = &mut Rng::with_seed(seed);
        let is_faulty = random.bool();
        let log = export(changes(is_faulty, random), random);

        let mut given = if random.bool() { vec!["--midway"] } else { Vec::new() };
        let (mut exit, mut transcript) = follow_proposals(ORDERS, &log, &given);
        // Only the user can say that the lines about notes are to be left out.
        let conditions = ["field=status", "attribute=status"];
        if let Some(condition) = conditions.iter().find(|it| transcript.contains(&format!("`--where {it}`"))) {
            assert_ne!(exit, 0, "{transcript}");
            given.extend(["--where", condition]);
            (exit, transcript) = follow_proposals(ORDERS, &log, &given);
        }
        if exit == i32::from(!is_faulty) {
            wrong.push(format!("case {seed} exits with {exit}:\n{transcript}"));
        }
        *counts.entry((if is_faulty { "faulty" } else { "correct" }, exit)).or_insert(0) += 1;
    }

    println!("histories by exit code: {counts:?}");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    let decided = counts[&("correct", 0)] + counts[&("faulty", 1)];
    assert!(decided * 2 > counts.values().sum(), "advice that never decides would keep the law too: {counts:?}");
}
