//! The round trip through five serde formats. The programs of random declarations include this file too.

use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fmt::Debug;

/// Asserts that each format reads back what it has written. A second value follows, which a wrong length would harm.
pub(crate) fn assert_round_trips<T: Serialize + DeserializeOwned + PartialEq + Debug>(value: &T) {
    let written = (value, 7_u8);
    let check = |format: &str, read: (T, u8)| assert_eq!((&read.0, read.1), written, "{format}");

    let mut cbor = Vec::new();
    ciborium::into_writer(&written, &mut cbor).expect("CBOR");
    check("CBOR", ciborium::from_reader(cbor.as_slice()).expect("CBOR"));
    check("JSON", serde_json::from_slice(&serde_json::to_vec(&written).expect("JSON")).expect("JSON"));
    check(
        "MessagePack",
        rmp_serde::from_slice(&rmp_serde::to_vec(&written).expect("MessagePack")).expect("MessagePack"),
    );
    check("bincode", bincode::deserialize(&bincode::serialize(&written).expect("bincode")).expect("bincode"));
    check("postcard", postcard::from_bytes(&postcard::to_vec(&written).expect("postcard")).expect("postcard"));
}
