//! The public API that is new in e0a9e2f9, and the bytes that it wrote.

use selvedge::wire;
use selvedge_engine::check::CheckPlan;
use selvedge_engine::stateright::{Checker, Model};
use selvedge_engine::{GeneratedSystem, declaration::Declaration, model::StoreModel, system};
use selvedge_lifecycles::loom_agent::{LoomAgents, SOURCE};
use serde::{Serialize, de::DeserializeOwned};
use std::fmt::Debug;
use upload::{Aborted, AcceptsAbort, AnyUpload, Done, Id, Limits, Ratio, Sending, Upload, commands};
use upload::{UploadRow, UploadState, UploadStore, UploadWith};
use uuid::Uuid;

mod upload {
    selvedge::lifecycle!(file = "src/upload.life");
}
mod shelves {
    selvedge::lifecycle!(file = "src/shelves.life");
}
mod values {
    selvedge::lifecycle!(file = "src/values.life");
}

const UPLOAD: GeneratedSystem = system!("upload", UploadStore, "src/upload.life");
const LIMITS: Limits = Limits { parts: 200, bytes: 70_000, offset: -300 };

fn id() -> Id {
    Uuid::from_u128(0xabc).into()
}

impl UploadWith<Sending, Vec<u8>> {
    fn push(mut self, byte: u8) -> Self {
        self.carried_mut().push(byte);
        self.part().unwrap()
    }
}

#[test]
fn a_machine_carries_a_value() {
    let upload = Upload::new_with(Vec::new(), id(), LIMITS).start().push(1).push(2);
    let refused = upload.part().unwrap_err();
    assert_eq!(refused.subject.sent(), 2);
    assert_eq!(refused.subject.abort().into_carried(), [1, 2]);
    assert_eq!(*Upload::new(id(), LIMITS).carry("socket").carried(), "socket");
}

#[test]
fn generic_calls_and_calls_in_place() {
    fn give_up<S: AcceptsAbort>(upload: Upload<S>) -> Upload<Aborted> {
        upload.abort()
    }
    assert_eq!(give_up(Upload::new(id(), LIMITS)), give_up(Upload::new(id(), LIMITS).start()));

    let mut upload = AnyUpload::from(UploadRow::from(Upload::new(id(), LIMITS)));
    assert!(upload.part().is_err() && upload.start().is_ok());
    let reply = upload.execute(commands::Finish { id: id(), ratio: Ratio::new(0.5).unwrap() }.into()).unwrap();
    assert!(!reply.outcome.is_rejection());
    let done: Upload<Done> = upload.try_into().unwrap();
    assert_eq!((*done.ratio().get(), id().into_inner()), (0.5, Uuid::from_u128(0xabc)));
    assert!(Ratio::new(f64::NAN).is_err() && LIMITS <= LIMITS);
}

#[test]
fn the_whole_check_passes() {
    UPLOAD.assert_all_hold();
    let _ = CheckPlan::new().only_rules(&[]);
}

/// Without `shelves.proof`, this fails.
#[test]
fn the_kept_lemma_proves_the_rule() {
    selvedge_tests::need!(Z3);
    system!("shelves", shelves::ShelvesStore, "src/shelves.life").assert_holds("unbounded");
}

#[test]
fn stateright_checks_own_properties() {
    let model = UPLOAD.model::<UploadStore>("small").unwrap().always("one", |store| store.len() <= 1);
    let model = model.sometimes("done", |store| store.iter().any(|row| row.state() == UploadState::Done));
    let _: &[String] = model.left_out();
    model.checker().spawn_bfs().join().assert_properties();

    let declaration = Declaration::parse("loom_agent.rs", SOURCE, false).unwrap();
    assert!(StoreModel::<LoomAgents>::new(&declaration, "s").is_ok());
}

/// `bytes/NAME.txt` has one line for each format: its name, and the bytes in hexadecimal.
fn assert_saved<T: Serialize + DeserializeOwned + wire::Decode + PartialEq + Debug>(name: &str, value: &T) {
    let path = format!("bytes/{name}.txt");
    let saved = std::fs::read_to_string(path).unwrap();
    assert_eq!(saved.lines().count(), 5);
    for (format, hex) in saved.lines().map(|line| line.split_once(' ').unwrap()) {
        let bytes: Vec<_> =
            (0..hex.len()).step_by(2).map(|at| u8::from_str_radix(&hex[at..at + 2], 16).unwrap()).collect();
        let read: T = match format {
            "cbor" => ciborium::from_reader(&bytes[..]).unwrap(),
            "messagepack" => rmp_serde::from_slice(&bytes).unwrap(),
            "bincode" => bincode::deserialize(&bytes).unwrap(),
            "postcard" => postcard::from_bytes(&bytes).unwrap(),
            _ => wire::from_str(str::from_utf8(&bytes).unwrap()).unwrap(),
        };
        assert_eq!(&read, value, "{name} in {format}");
    }
}

#[test]
fn saved_bytes_are_read() {
    assert_saved("typed", &Upload::new(id(), LIMITS).start().finish(Ratio::new(0.1 + 0.2).unwrap()));
    assert_saved("any", &Upload::new(id(), LIMITS).into_any());
    assert_saved("refusal", &UploadStore::new().execute(commands::Start { id: id() }.into()));

    let json = r#"{"Put":{"id":1,"value":{"yes":true,"wide":-9223372036854775808,"a":65535,"b":-128,"c":-70000,"title":"café",
        "at":"2026-01-01T00:00:00.5Z","span":1500,"json":{"a":[1.5,null]},"bytes":[0,255],"colours":["Green","Red"],"given":0}}}"#;
    let command: values::Command = wire::from_str(json).unwrap();
    let mut store = values::ThingStore::new();
    assert_saved("command", &command);
    assert_saved("events", &store.execute(command.clone()));
    assert_saved("rejection", &store.execute(command));
    assert_saved("row", &values::AnyThing::from(store.get(&1).unwrap().clone()));
}
