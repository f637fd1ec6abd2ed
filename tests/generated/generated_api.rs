//! The examples of `docs/reference/generated-api.md`. Each block of Rust on the page is the body of a test here.

#![allow(clippy::wildcard_imports, clippy::items_after_statements, reason = "examples are written to be read")]

use selvedge::wire::{self, WireError};
use selvedge::{Hold, Rejected, Shared, Slot, Store, Timestamp};
use selvedge_tests::systems::parcels::*;
use serde_json::json;

const PAGE: &str = include_str!("../../docs/reference/generated-api.md");

/// The blocks of the page in this language, each with the number of its first line.
fn blocks(language: &str) -> Vec<(usize, Vec<&'static str>)> {
    let fence = format!("```{language}");
    let mut lines = (1..).zip(PAGE.lines());
    let mut blocks = Vec::new();
    while let Some((number, _)) = lines.find(|(_, line)| *line == fence) {
        let block = lines.by_ref().map(|(_, line)| line).take_while(|line| *line != "```");
        blocks.push((number + 1, block.collect()));
    }
    blocks
}

/// True if the lines of the block follow each other in the text, whatever their indentation.
fn is_quoted(block: &[&str], text: &str) -> bool {
    let text: Vec<_> = text.lines().map(str::trim).collect();
    let block: Vec<_> = block.iter().map(|line| line.trim()).collect();
    text.windows(block.len()).any(|lines| lines == block)
}

#[test]
fn every_example_of_the_page_is_a_test() {
    let sources = [
        include_str!("generated_api.rs"),
        include_str!("../src/systems/parcels.rs"),
        include_str!("../../runtime/tests/illegal/illegal_command.rs"),
    ];
    let examples = blocks("rust");
    assert!(examples.len() > 15, "the page has {} examples", examples.len());
    for (line, example) in examples {
        assert!(sources.iter().any(|source| is_quoted(&example, source)), "no test has the example in line {line}");
    }
}

/// A test of the runtime compares the recorded error with the compiler's.
#[test]
fn the_page_quotes_the_error_of_an_illegal_command() {
    let message = include_str!("../../runtime/tests/illegal/illegal_command.stderr");
    let quoted = blocks("text");
    assert_eq!(quoted.len(), 1);
    for line in &quoted[0].1 {
        assert!(message.contains(line), "the compile error does not contain: {line}");
    }
}

fn pack() -> Pack {
    Pack { id: ParcelId::new("p1"), weight: Grams::new(500).expect("a legal weight") }
}

fn ship() -> Ship {
    Ship { id: ParcelId::new("p1"), courier: "Ann".to_owned() }
}

fn deliver(courier: &str) -> Deliver {
    Deliver { id: ParcelId::new("p1"), courier: courier.to_owned() }
}

fn packed_parcel() -> Parcel<Packed> {
    let absent::PackOutcome::Packed { parcel, .. } = absent::pack(pack());
    parcel
}

fn shipped_parcel() -> Parcel<Shipped> {
    let packed::ShipOutcome::Shipped { parcel, .. } = packed_parcel().ship(ship());
    parcel
}

fn store_with_shipped_parcel() -> Parcels {
    let mut parcels = Parcels::new();
    parcels.insert(shipped_parcel());
    parcels
}

#[test]
fn executing_a_command() {
    let mut parcels = Parcels::new();
    let reply = parcels.execute(Command::Pack(Pack { id: ParcelId::new("p1"), weight: Grams::MIN }));
    assert_eq!(reply.outcome, Outcome::PackPacked);
    assert!(matches!(reply.event, Some(Event::ParcelPacked(_))));

    let unknown = ParcelId::new("p2");
    let reply = parcels.execute(Discard { id: unknown.clone() }.into());
    assert!(reply.outcome.is_rejection());
    assert_eq!(reply.error, Some(Error::UnknownParcel(UnknownParcel { id: unknown })));
}

#[test]
fn typed_rows() {
    let parcel: Parcel<Packed> = packed_parcel();
    let packed::ShipOutcome::Shipped { parcel, event } = parcel.ship(ship());
    let parcel: Parcel<Shipped> = parcel;
    assert_eq!(parcel.courier(), "Ann"); // `&String`, because every shipped parcel has a courier
    assert_eq!(event, ParcelShipped { id: ParcelId::new("p1"), courier: "Ann".to_owned() });
}

#[test]
fn rejections() {
    let Rejected { subject, error } = shipped_parcel().deliver(deliver("Ben")).unwrap_err();
    assert_eq!(error.to_string(), "wrong courier: id p1, courier Ben");
    assert!(subject.deliver(deliver("Ann")).is_ok()); // `subject` is the unchanged parcel
}

#[test]
fn creating_a_row() {
    let absent::PackOutcome::Packed { parcel, .. } = absent::pack(pack());
    let mut parcels = Parcels::new();
    parcels.insert(parcel);
    assert_eq!(parcels.len(), 1);
}

#[test]
fn rows_in_any_state() {
    let mut parcels = store_with_shipped_parcel();
    let id = ParcelId::new("p1");
    match parcels.get_mut(&id) {
        Some(AnyParcel::Shipped(parcel)) => {
            let parcel: ParcelMut<'_, Shipped> = parcel;
            assert!(parcel.deliver(deliver("Ann")).is_ok());
        }
        Some(other) => panic!("the parcel is {}", other.state()),
        None => panic!("there is no parcel"),
    }
    assert_eq!(parcels.get(&id).map(ParcelRow::state), Some(ParcelState::Delivered));
}

#[test]
fn slots() {
    let mut parcels = store_with_shipped_parcel();
    let slot: Slot<ParcelRow> = parcels.slot(&ParcelId::new("p1")).expect("the parcel exists");
    assert_eq!(parcels.at(slot).map(ParcelRow::state), Some(ParcelState::Shipped));
    parcels.remove(&ParcelId::new("p1"));
    assert!(parcels.at(slot).is_none());
}

#[test]
fn views() {
    let parcels = store_with_shipped_parcel();
    let underway: Vec<UnderwayRow> = parcels.underway().collect();
    assert_eq!(underway, [UnderwayRow { id: ParcelId::new("p1"), courier: Some("Ann".to_owned()) }]);
    assert_eq!(parcels.view().count(), 1); // the view `Parcels`, after which the store is named
}

#[test]
fn threads() {
    let parcels = Shared::new(Parcels::new());
    std::thread::scope(|scope| {
        scope.spawn(|| parcels.execute(pack().into()));
    });
    assert_eq!(parcels.read(Parcels::len), 1);
}

#[test]
fn saving_and_loading() -> Result<(), WireError> {
    let saved: Vec<(&str, serde_json::Value)> = store_with_shipped_parcel().rows();
    let mut parcels = Parcels::new();
    for (entity, row) in &saved {
        parcels.load(entity, row)?;
    }
    assert_eq!(parcels, store_with_shipped_parcel());

    let row = json!({ "id": "p2", "weight": 1, "state": "Shipped" });
    let error = parcels.load("Parcel", &row).unwrap_err();
    assert_eq!(error.to_string(), "at `courier`: must be present in state `Shipped`");
    Ok(())
}

#[test]
fn wire_format() -> Result<(), WireError> {
    let command: Command = wire::from_str(r#"{"Pack":{"id":"p1","weight":500}}"#)?;
    let reply = Parcels::new().execute(command);
    let text = r#"{"command":"Pack","outcome":"packed","event":{"ParcelPacked":{"id":"p1","weight":500}}}"#;
    assert_eq!(wire::to_string(&reply)?, text);

    let error = wire::from_str::<Command>(r#"{"Pack":{"id":"p1","wieght":500}}"#).unwrap_err();
    assert_eq!(error.to_string(), "at `Pack.wieght`: unknown key \"wieght\", did you mean `weight`?");
    Ok(())
}

#[test]
fn newtypes() {
    assert_eq!(ParcelId::new("p1").as_str(), "p1");
    assert_eq!(Grams::new(500).map(|weight| weight.get()), Ok(500));
    let error = Grams::new(0).unwrap_err();
    assert_eq!(error.to_string(), "expected a `Grams` from 1 to 30000, found 0");
}

#[test]
fn generic_code() {
    /// Works for owned and borrowed parcels in every state.
    fn label<S: State, R: Hold<ParcelRow>>(parcel: &Parcel<S, R>) -> String {
        format!("{} ({})", parcel.id(), S::STATE)
    }
    assert_eq!(label(&packed_parcel()), "p1 (Packed)");

    /// Works for every system.
    fn replay<S: Store>(commands: impl IntoIterator<Item = S::Command>) -> S {
        let mut store = S::default();
        for command in commands {
            store.execute(command);
        }
        store
    }
    assert_eq!(replay::<Parcels>([pack().into()]).len(), 1);
}

#[test]
fn jiff_timestamps() {
    let epoch = Timestamp::from_unix(0, 0).expect("a year with four digits");
    assert_eq!(jiff::Timestamp::from(epoch), jiff::Timestamp::UNIX_EPOCH);
    assert_eq!(Timestamp::try_from(jiff::Timestamp::UNIX_EPOCH), Ok(epoch));
}

mod review {
    selvedge::lifecycle!(file = "../examples/lifecycles/review.life");
}

#[test]
fn calls_without_the_key() {
    let packed::ShipOutcome::Shipped { parcel, .. } = packed_parcel().do_ship("Ann".to_owned());
    assert!(parcel.do_deliver("Ann".to_owned()).is_ok());
}

#[test]
fn commands_in_any_state() {
    let parcel: AnyParcel = packed_parcel().into_any();
    let (parcel, reply) = parcel.deliver(deliver("Ann"));
    assert_eq!(reply.outcome, Outcome::DeliverWrongState);

    let (parcel, reply) = parcel.do_discard();
    assert_eq!((parcel, reply.outcome), (None, Outcome::DiscardDiscarded));
}

#[test]
fn several_events() {
    use review::{absent, draft};
    let absent::WriteOutcome::Written { document, .. } = absent::write(review::Write { document: 1, author: None });
    let outcome = document.do_discard();
    let draft::DiscardOutcome::Discarded { events: (discarded, _notified) } = &outcome;
    assert_eq!(discarded.document, 1);

    let reply = review::Reply::from(outcome);
    let events: Vec<_> = reply.events().map(|(row, event)| (row, event.name())).collect();
    assert_eq!(events, [(None, "Discarded"), (None, "AuthorNotified")]);
}

#[test]
fn actors() {
    use selvedge::{ActorOf, Authorize};
    type Actor = ActorOf<review::Command>;

    let command = review::Command::from(review::Submit { document: 1 });
    assert_eq!(command.actor(), Some(Actor::Author));
    let error = command.issued_by(Actor::Reviewer).unwrap_err();
    assert_eq!(error.to_string(), "`reviewer` may not issue a command of `author`");
}

#[test]
fn a_command_on_a_row_in_any_state_equals_the_dispatcher() {
    for parcel in [packed_parcel().into_any(), shipped_parcel().into_any()] {
        let mut store = Parcels::new();
        store.insert(parcel.clone());
        let (id, mut borrowed, mut other) = (ParcelId::new("p1"), store.clone(), store.clone());
        assert_eq!(borrowed.get_mut(&id).unwrap().ship(ship()).1, store.execute(ship().into()));
        assert_eq!(borrowed, store);
        let reply = other.execute(Discard { id: id.clone() }.into());
        assert_eq!(parcel.do_discard(), (other.remove(&id), reply));
    }
}

#[test]
#[should_panic(expected = "names another row")]
fn a_row_in_any_state_refuses_another_key() {
    let _ = packed_parcel().into_any().discard(Discard { id: ParcelId::new("p2") });
}

#[test]
fn an_actor_may_issue_its_own_commands_and_those_of_nobody() {
    use selvedge::{ActorOf, Authorize};
    for command in [review::Command::from(review::Submit { document: 1 }), review::Discard { document: 1 }.into()] {
        assert_eq!(command.clone().issued_by(ActorOf::<review::Command>::Author), Ok(command));
    }
}

#[test]
fn the_forms_of_a_row_convert_to_each_other() {
    let mut parcel = AnyParcel::from(ParcelRow::from(packed_parcel()));
    let reply = parcel.execute(ship().into()).expect("`Ship` needs only this row");
    let parcel: Parcel<Shipped> = parcel.try_into().expect("it is shipped");
    assert_eq!((reply.outcome, &parcel), (Outcome::ShipShipped, &shipped_parcel()));

    let text = wire::to_string(&parcel).unwrap();
    let error = wire::from_str::<Parcel<Packed>>(&text).unwrap_err();
    assert_eq!(error.to_string(), "at `state`: expected the state `Packed`, found `Shipped`");
    assert_eq!(serde_json::from_str::<Parcel<Shipped>>(&text).unwrap(), parcel);
}

#[test]
fn a_single_row_returns_the_commands_that_need_a_store() {
    let mut parcel = packed_parcel().into_any();
    for command in [Command::from(Ship { id: ParcelId::new("p2"), ..ship() }), Discard { id: ship().id }.into()] {
        assert_eq!(parcel.execute(command.clone()).unwrap_err().subject, command);
    }
    assert_eq!(parcel, packed_parcel().into_any());
}

#[test]
fn generic_code_calls_commands_on_a_row_with_a_carried_value() {
    fn hand_over<S: AcceptsShip, R: Hold<ParcelRow>>(parcel: Parcel<S, R>) -> Parcel<Shipped, R> {
        let packed::ShipOutcome::Shipped { parcel, .. } = parcel.ship(ship());
        parcel
    }

    let parcel: ParcelWith<Shipped, char> = hand_over(packed_parcel().carry('a'));
    let (kept, _) = parcel.into_any().do_discard();
    assert_eq!(kept.unwrap().into_parts(), (shipped_parcel().into_any(), 'a'));
}
