//! `selvedge trace` on commands that have only a result, or not even that.

use super::log_cases::assert_exit;
use super::log_histories::{assert_followed, assert_told};
use fastrand::Rng;
use selvedge_tests::scaled;
use serde_json::json;

const PARCELS: &str = "context post {
    entity Parcel {
        key id: Int;
        states initial Packed, Shipped, final Delivered; move ship: Packed -> Shipped; move deliver: Shipped -> Delivered;
    }
    error Known {} error TooEarly {}
    command Pack(id: Int) on Parcel[id] { packed when absent => create; known otherwise => reject Known; }
    command Ship(id: Int) on Parcel[id] { shipped when in Packed => move ship; early otherwise => reject TooEarly; }
    command Deliver(id: Int) on Parcel[id] { delivered when in Shipped => move deliver; early otherwise => reject TooEarly; }
}";

const COMMANDS: [&str; 3] = ["Pack", "Ship", "Deliver"];

/// The name of a column, with its texts for a success and for a refusal.
const COLUMNS: [[&str; 3]; 13] = [
    ["result", "ok", "refused"],
    ["Outcome", "SUCCESS", "FAILED"],
    ["reply", "accepted", "denied"],
    ["status", "ok", "error"],
    ["http_status", "200", "409"],
    ["http_code", "201", "422"],
    ["ergebnis", "ok", "rejected"],
    ["ok", "true", "false"],
    ["success", "1", "0"],
    ["is_accepted", "t", "f"],
    ["refused", "false", "true"],
    ["response_error", "no", "yes"],
    ["error", "", "conflict"],
];

/// Random commands for two parcels: the key, the name, and whether it takes place.
fn run(random: &mut Rng) -> Vec<(usize, &'static str, bool)> {
    let mut steps = [1, 0];
    let mut lines = vec![(0, "Pack", true)];
    for _ in 0..random.usize(2..8) {
        let id = random.usize(..2);
        let command = random.usize(..3);
        let takes_place = steps[id] == command;
        steps[id] += usize::from(takes_place);
        lines.push((id, COMMANDS[command], takes_place));
    }
    lines
}

#[test]
fn wrong_successes_and_wrong_refusals_both_fail() {
    for seed in 0..scaled(78) {
        let random = &mut Rng::with_seed(seed);
        let [column, yes, no] = COLUMNS[usize::try_from(seed).expect("it is small") % COLUMNS.len()];
        let form = random.u8(..4);
        let log = |lines: &[(usize, &str, bool)]| {
            let lines = lines.iter().map(|(id, command, takes_place)| {
                let result = if *takes_place { yes } else { no };
                match form {
                    0 => format!("{id},{command},{result}\n"),
                    1 => format!("id={id} command={command} {column}={result}\n"),
                    2 => format!("{}\n", json!({ "id": id, "command": command, column: result })),
                    _ => format!("{}\n", json!({ "command": { *command: { "id": id } }, column: result })),
                }
            });
            let header = if form == 0 { format!("id,command,{column}\n") } else { String::new() };
            header + &lines.collect::<String>()
        };

        let mut lines = run(random);
        assert_followed(PARCELS, &log(&lines), &[], 0, "every line is explained\n");

        let wrong = random.usize(1..lines.len());
        lines[wrong].2 ^= true;
        let number = wrong + 1 + usize::from(form == 0);
        assert_followed(PARCELS, &log(&lines), &[], 1, &format!("line {number} is unexplained"));
    }
}

#[test]
fn a_column_called_result_needs_no_option() {
    for (last, exit, words) in [
        ("Deliver,refused", 0, ""),
        ("Deliver,early", 0, ""),
        ("Deliver,too_early", 0, ""),
        ("Ship,shipped", 0, ""),
        ("Deliver,503", 0, ""),
        ("Deliver,ok", 1, "the declaration rejects `Deliver` on a row that was Packed"),
        ("Ship,refused", 1, "`Ship` was refused, but the declaration accepts it"),
        ("Ship,early", 1, "cannot be `early`"),
        ("Deliver,Known", 1, "cannot be `Known`"),
        ("Ship,0", 4, "`--value success=0` or `--value refusal=0`"),
        ("Deliver,", 4, "`--succeeded`"),
    ] {
        let log = format!("id,command,result\n1,Pack,ok\n1,{last}");
        assert!(assert_exit(PARCELS, &[&log], &[], exit).contains(words), "{log}");
    }

    assert_exit(&PARCELS.replace("Known", "Refused"), &["id,command,result\n1,Pack,ok\n1,Deliver,refused"], &[], 0);

    let unclear = "id,command,result\n1,Pack,ok\n1,Ship,fine";
    assert_told(PARCELS, unclear, "--value success=fine", 0);
    assert_told(PARCELS, unclear, "--value refusal=fine", 1);
    assert_told(PARCELS, unclear, "--column reply=", 0);
    assert_told(PARCELS, "id,command,status\n1,Pack,fine\n1,Ship,nope", "--column reply=status", 2);
    assert_exit(PARCELS, &["id,command,result\n1,Ship,refused"], &[], 5);
}

#[test]
fn results_narrow_down_rows_that_the_log_has_not_shown() {
    for (second, exit) in [("Deliver,ok", 0), ("Deliver,refused", 1), ("Ship,ok", 1), ("Ship,refused", 0)] {
        assert_exit(PARCELS, &["id,command,result\n1,Ship,ok", &format!("1,{second}")], &["--midway"], exit);
    }
}

#[test]
fn the_result_of_a_machine_may_be_its_next_state() {
    let machine = "machine Order { key id: Int; states initial Placed, Paid, final Failed; pay: Placed -> Paid; fail: Paid -> Failed; }";
    for (lines, exit) in [("1,pay,paid\n1,fail,failed", 0), ("1,fail,failed", 1), ("1,pay,refused", 1)] {
        assert_exit(machine, &["id,command,result", lines], &[], exit);
    }
}

#[test]
fn a_refusal_that_no_line_shows_acquits_only_if_the_user_expects_one() {
    let labelled = |name: &str| json!({ "command": { name: { "id": 1 } } }).to_string();
    let illegal = [labelled("Pack"), labelled("Deliver")].join("\n");
    for log in ["id,command\n1,Pack\n1,Deliver", "id,command,error_count\n1,Pack,0\n1,Deliver,1", &illegal] {
        assert_told(PARCELS, log, "--succeeded", 1);
        assert_told(PARCELS, log, "--attempted", 0);
        assert_followed(PARCELS, log, &[], 1, "the declaration rejects `Deliver`");
        assert_exit(PARCELS, &[&log.replace("Deliver", "Ship")], &[], 0);
    }

    // Neither line is certainly refused, but one of them is.
    assert_followed(PARCELS, "id,command\n1,Deliver\n1,Ship", &["--midway"], 1, "line 3 is unexplained");
    assert_followed(PARCELS, "id,command\n1,Ship\n1,Deliver", &["--midway"], 0, "");
}

#[test]
fn a_timer_that_is_not_due_counts_as_refused() {
    let holds = "context min.holds {
        entity Hold { key id: Int; ends: Timestamp; states initial Kept, final Lapsed; move lapse: Kept -> Lapsed; }
        command Keep(id: Int) on Hold[id] { kept when absent => create, set { ends = now + 1h }; known otherwise => keep; }
        command Lapse(id: Int) on Hold[id] due self.ends when in Kept { lapsed otherwise => move lapse; }
    }";
    let log = |time| format!("id,command,at\n1,Keep,2026-05-01T10:00:00Z\n1,Lapse,2026-05-01T{time}:00Z");
    assert_told(holds, &log("10:59"), "--succeeded", 1);
    assert_exit(holds, &[&log("11:00")], &[], 0);
}
