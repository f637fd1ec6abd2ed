//! A decoder demands what the analysis has proved about the fields within a record, but only while that is present.

use selvedge::wire;
use serde_json::{Value, json};

mod parcel {
    selvedge::lifecycle! {
        machine Parcel {
            record Seal { number: Int? }
            record Label { zone: Int?, note: String?, seal: Seal? }
            key id: Int;
            label: Label?;
            states initial final Open;
            mark(zone: Int): Open => set { label = { zone } };
            close(zone: Int, number: Int): Open => set { label = { zone, seal = { number } } };
        }
    }
}

fn decoded(label: Option<Value>) -> Result<(), String> {
    let mut row = json!({"id": 1, "state": "Open"});
    if let Some(label) = label {
        row["label"] = label;
    }
    wire::from_value::<parcel::AnyParcel>(&row).map(drop).map_err(|error| error.to_string())
}

#[test]
fn a_record_can_be_absent_at_each_depth() {
    for label in [None, Some(json!({"zone": 1})), Some(json!({"zone": 1, "seal": {"number": 2}}))] {
        assert_eq!(decoded(label), Ok(()));
    }
}

#[test]
fn a_present_record_satisfies_its_facts() {
    for (label, words) in [
        (json!({}), "`label.zone`: must be present"),
        (json!({"zone": 1, "seal": {}}), "`label.seal.number`: must be present"),
        (json!({"zone": 1, "note": "a"}), "`label.note`: must be absent"),
    ] {
        let error = decoded(Some(label)).expect_err(words);
        assert!(error.contains(words), "{error}");
    }
}
