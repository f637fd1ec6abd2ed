//! Commands that come from events.

use selvedge::{Store, wire};
use selvedge_tests::systems::deliveries::{Command, DeliveriesStore, Resend, Send, Track};

#[test]
fn an_event_gives_its_commands_in_every_form() {
    let mut store = DeliveriesStore::new();
    let _ = store.execute(Send { id: 7, note: "a".into() }.into());
    let reply = store.execute(Resend { id: 7 }.into());
    let event = reply.event.as_ref().expect("`keep` emits");
    let expected = [Command::from(Track { id: 7, note: Some("a".into()) })];
    assert_eq!(event.commands(), expected);
    assert_eq!(DeliveriesStore::commands_after(&reply), expected);
    assert_eq!(DeliveriesStore::commands_from(&wire::to_value(event).expect("JSON")).expect("an event"), expected);
    assert!(DeliveriesStore::commands_from(&serde_json::json!({ "Lost": { "id": 7 } })).is_err());
}

#[test]
fn clients_send_neither_deliveries_nor_outside_commands() {
    let decode = |command: Command| DeliveriesStore::decode_from_client(&wire::to_string(&command).expect("JSON"));
    assert!(decode(Send { id: 7, note: "a".into() }.into()).is_ok());
    let refused = decode(Resend { id: 7 }.into()).expect_err("it comes from an event");
    assert!(refused.to_string().contains("only the event `Lost`"), "{refused}");
    assert!(wire::from_str::<Command>(r#"{"Crash":{"id":7}}"#).is_err());
}
