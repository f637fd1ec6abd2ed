//! The bodies of webhooks. `clients/credentials.py` tests their signatures.

use crate::program::{Program, command, id, key, one_seat};
use serde_json::json;

#[test]
fn an_envelope_becomes_its_command() {
    let program = Program::start(None);
    let provider = program.stranger().with("x-role", "provider");
    let data = json!({ "charge": key("c"), "booking": key("b"), "id": key("r"), "ok": true, "note": null });

    for (kind, outcome) in [("charge.succeeded", "stray"), ("charge.failed", "stale"), ("refund.answered", "duplicate")]
    {
        let envelope = json!({ "type": kind, "timestamp": "2026-01-01T00:00:00Z", "data": data });
        assert_eq!(provider.post("/provider", &envelope).body["outcome"], outcome);
    }
    let flat = json!({ "type": "charge.failed", "booking": key("b") });
    assert_eq!(provider.post("/provider", &flat).body["outcome"], "stale");
}

/// The value of `WEBHOOK_EVENTS` in the manual.
fn documented_events() -> &'static str {
    let manual = include_str!("../../../docs/reference/services.md");
    let mut blocks = manual.split("```").filter_map(|block| block.strip_prefix("json"));
    blocks.find(|block| block.contains("payment.succeeded")).unwrap()
}

#[test]
fn settings_describe_the_events_of_another_provider() {
    let program = Program::start_with(vec![("WEBHOOK_EVENTS", documented_events()), ("WEBHOOK_TYPE", "/event/name")]);
    let provider = program.stranger().with("x-role", "provider");
    let ann = program.client("acme", "ann", "customer,staff");
    let send = |kind: &str, refund: &str| {
        let data = json!({ "payment_id": "pay_1", "metadata": { "booking": "b", "refund": refund } });
        provider.post("/provider", &json!({ "event": { "name": kind }, "data": data }))
    };
    program.open_show("acme", 1);
    assert_eq!(ann.outcome("Book", &one_seat("b")), "held");

    for (kind, outcome) in [("payment.failed", "declined"), ("payment.succeeded", "paid")] {
        assert_eq!(ann.outcome("Pay", &id("b")), "started");
        assert_eq!(send(kind, "").body["outcome"], outcome);
    }
    assert_eq!(ann.get("/rows/MyBookings?key.name=b").body["charge"]["name"], "pay_1");

    for (kind, outcome) in [("refund.failed", "failed"), ("refund.succeeded", "last")] {
        let refund = json!({ "id": { "name": outcome }, "booking": { "name": "b" }, "amount": 500 });
        assert_eq!(ann.outcome("RequestRefund", &refund), "requested");
        assert_eq!(send(kind, outcome).body["outcome"], outcome);
    }

    send("charge.failed", "").assert_problem(422, "payment.failed");
    provider.post("/provider", &json!({ "event": { "name": "payment.failed" } })).assert_problem(422, "name");
}

#[test]
fn a_wrong_setting_stops_the_start_with_a_remedy() {
    let folder = tempfile::tempdir().unwrap();
    for (name, value, remedy) in [
        ("WEBHOOK_TYPE", "type", "such as /type"),
        ("WEBHOOK_EVENTS", "{paid}", "line 1 column 2: write a JSON object"),
        ("WEBHOOK_EVENTS", "{}", "write a JSON object"),
        ("WEBHOOK_EVENTS", r#"{"x": {"CloseShow": {"id": "/id"}}}"#, "for `x`, write an object with one of"),
        ("WEBHOOK_EVENTS", r#"{"x": {"RefundAnswered": {"id": "/id"}}}"#, "exactly the inputs id, ok"),
        ("WEBHOOK_EVENTS", r#"{"x": {"ChargeFailed": {"booking": {"name": "data.id"}}}}"#, r#"{"const": "data.id"}"#),
    ] {
        let output = command(folder.path()).env(name, value).output().unwrap();
        let error = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success() && error.contains(name) && error.contains(remedy), "{error}");
    }
}

#[test]
fn each_refusal_is_logged_and_counted_without_the_body() {
    let program = Program::start(None);
    let provider = program.stranger().with("x-role", "provider");

    for (body, status, detail, reason) in [
        (&b"hushed\xff"[..], 400, "UTF-8", "not UTF-8"),
        (b"hushed", 400, "", "no JSON"),
        (br#"{"type": "hushed"}"#, 422, "charge.failed", "type is not in WEBHOOK_EVENTS"),
        (br#"{"type": "charge.failed", "data": "hushed"}"#, 422, "booking", "do not fit"),
        (br#"{"CloseShow": {"id": {"tenant": "a", "name": "hushed"}}}"#, 403, "provider", "is not in COMMANDS"),
    ] {
        provider.send("POST", "/provider", body).assert_problem(status, detail);
        assert!(program.log().contains(reason) && !program.log().contains("hushed"), "{}", program.log());
    }

    let series =
        |status| format!(r#"request_duration_seconds_count{{route="/provider",outcome="",status="{status}"}}"#);
    assert_eq!([400, 403, 422].map(|status| program.metric(&series(status))), [2.0, 1.0, 2.0].map(Some));
}
