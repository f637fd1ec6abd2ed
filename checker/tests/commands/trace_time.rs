//! `selvedge trace` with declarations that read the clock.

use selvedge::{Store, Timestamp, wire};
use selvedge_engine::declaration::Declaration;
use selvedge_report::verdict::Verdict;
use selvedge_tests::systems::plans::{PlansStore, SOURCE};
use selvedge_trace::logs::{self, TraceOptions};
use serde_json::{Value, json};

const HOLDS: &str = "context holds {
    entity Order { key id: Int; expires: Timestamp; states initial Pending, final Paid, final Cancelled;
        move pay: Pending -> Paid; move cancel: Pending -> Cancelled; }
    command Place(id: Int) on Order[id] {
        placed when absent => create, set { expires = now + 1h }; again otherwise => keep; }
    command Pay(id: Int) on Order[id] {
        unknown when absent => keep; paid when in Pending && now < self.expires => move pay; late otherwise => keep; }
    command Expire(id: Int) on Order[id] due self.expires when in Pending { expired otherwise => move cancel; }
    bound small { Order: 1; Expire.delay: 1min; }
    never paid_late: some o in Order: o in Paid && now < o.expires - 1h;
}";

fn traced(source: &str, lines: &[Value], options: TraceOptions) -> (Verdict, String) {
    let declaration =
        Declaration::parse("test.life", source, false).unwrap_or_else(|error| panic!("{}", error.message));
    let log: Vec<String> = lines.iter().map(Value::to_string).collect();
    let traced = logs::trace(&declaration.system, log.join("\n").as_bytes(), options).unwrap();
    (traced.verdict(), logs::text(&traced, "system", "log"))
}

fn row(time: &str, state: &str) -> Value {
    let row = json!({"id": 1, "state": state, "expires": "2028-01-01T11:00:00Z"});
    json!({"at": format!("2028-01-01T{time}Z"), "row": row})
}

fn command(time: &str, name: &str, id: i64, outcome: &str) -> Value {
    json!({"at": format!("2028-01-01T{time}Z"), "command": {name: {"id": id}}, "reply": {"command": name, "outcome": outcome}})
}

#[test]
fn steps_are_neither_early_nor_late() {
    use Verdict::{Holds, Incomplete, Violated};
    let placed = || command("10:00:00", "Place", 1, "placed");
    let pending = || row("10:00:00", "Pending");
    let mut timeless = placed();
    timeless.as_object_mut().unwrap().remove("at");
    let mut wrong = Vec::new();
    for (lines, verdict, words) in [
        (vec![pending(), row("10:02:00", "Cancelled")], Violated, "it is 58min early"),
        (vec![pending(), row("11:00:00", "Cancelled")], Holds, "every line is explained"),
        (vec![row("09:59:59", "Pending")], Violated, "line 1 is unexplained"),
        (vec![pending(), row("12:00:00", "Paid")], Holds, "every line is explained"),
        (vec![pending(), row("11:00:00", "Pending"), row("11:00:30", "Paid")], Violated, "line 3 is unexplained"),
        (
            vec![pending(), row("11:00:40", "Pending"), row("11:01:20", "Pending")],
            Violated,
            "at line 3 `Expire` is overdue",
        ),
        (vec![placed(), command("10:59:59.9999", "Expire", 1, "expired")], Violated, "it is 1ms early"),
        (vec![placed(), command("11:01:00", "Expire", 1, "expired")], Holds, "every line is explained"),
        (vec![placed(), command("11:01:00.001", "Expire", 1, "expired")], Violated, "a timer is overdue"),
        (
            vec![placed(), command("12:00:00", "Place", 2, "placed")],
            Violated,
            "overdue for Order 1: it has been due for 1h",
        ),
        (
            vec![placed(), command("10:30:00", "Pay", 1, "paid"), command("12:00:00", "Pay", 1, "late")],
            Holds,
            "reads `now`",
        ),
        (vec![placed(), command("11:00:00", "Pay", 1, "paid")], Violated, "line 2 is unexplained"),
        (vec![timeless], Incomplete, "it has no `at`"),
    ] {
        let found = traced(HOLDS, &lines, TraceOptions::default());
        if found.0 != verdict || !found.1.contains(words) {
            wrong.push(format!("{}\n{words}: {:?} {}", json!(lines), found.0, found.1));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn hidden_steps_stay_between_the_instants_of_their_lines() {
    let options = TraceOptions { coalesced: Some(3), midway: true, ..TraceOptions::default() };
    let verdict = |time| traced(HOLDS, &[row("10:00:00", "Pending"), row(time, "Cancelled")], options).0;
    assert_eq!([verdict("10:59:00"), verdict("11:00:00")], [Verdict::Violated, Verdict::Holds]);
}

#[test]
fn the_logs_of_a_generated_store_are_explained() {
    let start: Timestamp = "2028-01-31T00:00:00Z".parse().unwrap();
    let mut waiting = vec![
        json!({"Switch": {"name": "a", "mode": 0}}),
        json!({"Switch": {"name": "a", "mode": 2}}),
        json!({"Switch": {"name": "a", "mode": 2}}),
        json!({"Schedule": {"name": "a", "at": start, "pause": 600_000}}),
        json!({"Subscribe": {"id": 1, "anchor": "2027-12-31T00:10:00Z", "periods": 1}}),
    ];
    let mut store = PlansStore::new();
    let mut commands = Vec::new();
    let mut rows = Vec::new();
    for minute in 0..40 {
        let now = Timestamp::from_millis(start.millis() + minute * 60_000);
        let due = store.next_due().filter(|timer| timer.at <= now).map(|timer| timer.command);
        let sent = || waiting.pop_if(|_| minute % 4 == 0).map(|json| wire::from_value(&json).unwrap());
        let Some(command) = due.or_else(sent) else { continue };
        commands.push(json!({"at": now, "command": command, "reply": store.execute_at(command.clone(), now)}));
        rows.extend(store.rows().into_iter().map(|(entity, row)| json!({"at": now, "entity": entity, "row": row})));
    }
    for lines in [&commands[..], &rows, &commands[3..]] {
        let midway = lines.len() < commands.len();
        let (verdict, text) = traced(SOURCE, lines, TraceOptions { midway, ..TraceOptions::default() });
        assert_eq!(verdict, Verdict::Holds, "{text}");
    }
}

#[test]
fn only_an_instant_that_falls_is_blamed_on_the_clock() {
    let source =
        HOLDS.replace("expires: Timestamp;", "expires: Timestamp; cents: Int;").replace("+ 1h }", "+ 1h, cents = 50 }");
    let placed = command("10:00:00", "Place", 1, "placed");
    let mut changed = row("10:00:00", "Pending");
    changed["row"]["cents"] = 0.into();

    let (verdict, text) = traced(&source, &[placed, changed], TraceOptions::default());
    assert!(verdict == Verdict::Violated && !text.contains("--tolerance"), "{text}");
}

#[test]
fn a_text_that_no_line_shows_has_one_length_within_its_limit() {
    let source = "context notes {
        newtype Title(String in 1..=3);
        entity Note { key id: Int; size: Int; is_long: Bool; states initial final Kept; }
        command Write(id: Int, title: Title) on Note[id] {
            written when absent => create, set { size = len(input.title), is_long = len(input.title) > 1 };
            again otherwise => keep;
        }
    }";
    for (size, is_long) in (0..5).flat_map(|size| [(size, false), (size, true)]) {
        let line = json!({"row": {"id": 1, "state": "Kept", "size": size, "is_long": is_long}});
        let is_possible = (1..=3).contains(&size) && is_long == (size > 1);
        let (verdict, text) = traced(source, &[line], TraceOptions::default());
        assert_eq!(verdict, if is_possible { Verdict::Holds } else { Verdict::Violated }, "{text}");
    }
}
