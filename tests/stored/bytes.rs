//! Values that were saved in the binary formats of serde, and as JSON.

use crate::packets::{Check, Queue};
use crate::sample;
use selvedge::wire;
use serde::de::DeserializeOwned;
use std::fmt::Debug;
use upload::{Id, Limits, Ratio, Upload, UploadStore, commands};
use uuid::Uuid;

mod upload {
    selvedge::lifecycle!(file = "samples/e0a9e2f9/upload.life");
}
mod values {
    selvedge::lifecycle!(file = "samples/e0a9e2f9/values.life");
}

const LIMITS: Limits = Limits { parts: 200, bytes: 70_000, offset: -300 };

fn id() -> Id {
    Uuid::from_u128(0xabc).into()
}

/// `NAME.txt` has one line for each format: its name, and the bytes in hexadecimal.
fn assert_saved<T: DeserializeOwned + wire::Decode + PartialEq + Debug>(name: &str, value: &T) {
    let saved = sample(&format!("{name}.txt"));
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
    assert_saved("e0a9e2f9/bytes/typed", &Upload::new(id(), LIMITS).start().finish(Ratio::new(0.1 + 0.2).unwrap()));
    assert_saved("e0a9e2f9/bytes/any", &Upload::new(id(), LIMITS).into_any());
    assert_saved("e0a9e2f9/bytes/refusal", &UploadStore::new().execute(commands::Start { id: id() }.into()));

    let json = r#"{"Put":{"id":1,"value":{"yes":true,"wide":-9223372036854775808,"a":65535,"b":-128,"c":-70000,"title":"café",
        "at":"2026-01-01T00:00:00.5Z","span":1500,"json":{"a":[1.5,null]},"bytes":[0,255],"colours":["Green","Red"],"given":0}}}"#;
    let command: values::Command = wire::from_str(json).unwrap();
    let mut store = values::ThingStore::new();
    assert_saved("e0a9e2f9/bytes/command", &command);
    assert_saved("e0a9e2f9/bytes/events", &store.execute(command.clone()));
    assert_saved("e0a9e2f9/bytes/rejection", &store.execute(command));
    assert_saved("e0a9e2f9/bytes/row", &values::AnyThing::from(store.get(&1).unwrap().clone()));
}

#[test]
fn saved_variants_arrays_and_wide_numbers_are_read() {
    let checks = [("plain", Check::Plain), ("tuple", Check::Parity(7)), ("named", Check::Range { low: 1, high: 200 })];
    for (name, check) in checks {
        let command = Queue { id: 1, check, header: [0, 1, 254, 255], offset: u64::MAX };
        assert_saved(&format!("0.2.0/bytes/{name}"), &command);
    }
}
