//! The advice on a log without a valid line depends on the cause of its first flaw, whatever text the log has.

use super::Cause;
use crate::findings::Traced;
use crate::logs::trace;
use crate::options::TraceOptions;
use selvedge_spec::{declare, source};

const ORDERS: &str = "context min.orders {
    entity Order {
        key id: Int; total: Int; sent: Timestamp?;
        states initial Open, final Paid; move pay: Open -> Paid;
    }
    error No {}
    command Place(id: Int, total: Int, sent: Timestamp?) on Order[id] {
        ok when absent => create, set { total, sent }; no otherwise => reject No;
    }
    command Pay(id: Int) on Order[id] { ok when in Open => move pay; no otherwise => reject No; }
}";

fn check(log: &str) -> Traced {
    let system = declare(source::tokens(ORDERS).expect("it has tokens")).system.expect("it is valid");
    trace(&system, log.as_bytes(), TraceOptions::default()).expect("it is read")
}

fn row(members: &str) -> String {
    format!("{{\"row\": {{\"id\": 1, {members}}}}}\n")
}

#[test]
fn each_flaw_has_its_cause() {
    let dated = r#"{"row": {"id": 1, "state": "Open", "total": 1}, "at": "03/04/2026"}"#;
    for (log, cause) in [
        (format!("{dated}\n"), Cause::Time),
        (dated.to_owned(), Cause::Time),
        (row(r#""state": "Open", "total": 1, "sent": "03/04/2026 10:00""#), Cause::Time),
        (row(r#""state": "Open""#), Cause::MissingField("total".to_owned())),
        (row(r#""state": "Open", "sum": 1"#), Cause::Mismatch),
        (row(r#""state": "Lost", "total": 1"#), Cause::Mismatch),
        ("{\"row\": {\n".to_owned(), Cause::Other),
    ] {
        assert_eq!(check(&log).summary.first_cause, Some(cause), "{log}");
    }
}

#[test]
fn a_logged_value_does_not_choose_the_advice() {
    for text in ["`--date-order`", "x: missing key", ": state: one of "] {
        let traced = check(&row(&format!(r#""state": "Open", "total": "{text}""#)));
        assert_eq!(traced.summary.first_cause, Some(Cause::Mismatch), "{text}");

        let advice = traced.checklist.entries()[0].finding.detail();
        assert_eq!(advice, "no line is valid: is it the log of another system?", "{text}");
    }
}

#[test]
fn only_undeclared_states_keep_their_numbers_in_a_kind() {
    let count_kinds = |members: [&str; 2]| check(&members.map(row).concat()).summary.kinds.len();
    assert_eq!(count_kinds([r#""state": "S1", "total": 1"#, r#""state": "S2", "total": 1"#]), 2);

    let quoting =
        [r#""state": "Open", "total": ": state: one of 1""#, r#""state": "Open", "total": ": state: one of 2""#];
    assert_eq!(count_kinds(quoting), 1);
}
