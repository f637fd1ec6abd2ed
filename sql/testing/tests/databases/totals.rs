//! The aggregates that a database computes have the values that the store in memory computes from rows.

use crate::support::{declare, on_both, open};
use selvedge::storage::Persistent;
use selvedge::wire;
use selvedge_spec::storage::{loading_notes, summing_notes};
use selvedge_sql::Backend;
use serde_json::json;
use sqlx::Pool;
use std::collections::BTreeSet;
use system::{Command, EntryStore};

const SOURCE: &str = include_str!("totals.life");
const BUILT: &str = include_str!("built_totals.life");

#[allow(dead_code, unreachable_pub)]
mod system {
    selvedge::lifecycle!(file = "tests/databases/totals.life");
}

#[allow(dead_code, unreachable_pub)]
mod built {
    selvedge::lifecycle!(file = "tests/databases/built_totals.life");
}

on_both!(both_ways_agree, both_ways_agree_on_built_keys);

async fn both_ways_agree<B: Backend>(pool: Pool<B>) {
    const NUMBERS: [i64; 7] = [i64::MIN, i64::MIN + 1, -1, 0, 1 << 32, i64::MAX - 1, i64::MAX];
    // PostgreSQL can compare neither of the last values, so it must supply rows.
    const LABELS: [&str; 4] = ["a", "A", "a ", "a\0"];
    const INSTANTS: [&str; 3] = ["2026-01-01T00:00:00Z", "2026-01-01T00:00:00.5Z", "2026-01-01T00:00:00.000000001Z"];

    let database = open::<EntryStore, B>(&pool, SOURCE).await;
    let mut store = EntryStore::new();
    let mut rng = fastrand::Rng::with_seed(1);
    let mut outcomes = BTreeSet::new();
    let mut sums = BTreeSet::new();

    for name in ["Put", "Ask", "Ask", "Put", "Ask", "Load"].repeat(70) {
        let mut input = json!({ "id": rng.i64(0..12), "team": rng.i64(0..3) });
        if name != "Load" {
            let unstorable = usize::from(name == "Put");
            input["amount"] = json!(rng.choice(NUMBERS));
            input["label"] = LABELS[rng.usize(..LABELS.len() - unstorable)].into();
            input["at"] = INSTANTS[rng.usize(..INSTANTS.len() - unstorable)].into();
            if rng.bool() {
                input["extra"] = json!(rng.choice(NUMBERS));
            }
        }
        if name == "Put" {
            input["small"] = rng.i64(-5..=5).into();
            input["kind"] = json!(rng.choice(["Plain", "Rare"]));
            input["flag"] = rng.bool().into();
        }

        let command: Command = wire::from_value(&json!({ name: input })).unwrap();
        let reply = database.run(command.clone()).await.unwrap();
        assert_eq!(reply, store.execute(command), "{input} on {store:?}");

        let reply = wire::to_value(&reply).unwrap();
        outcomes.insert((name, reply["outcome"].to_string()));
        sums.extend(reply["error"]["Found"]["wide"].as_i64());
    }

    assert_eq!(outcomes.len(), 9, "{outcomes:?}");
    assert!(sums.contains(&i64::MIN) && sums.contains(&i64::MAX), "{sums:?}");
}

#[test]
fn only_a_read_whose_rows_nothing_else_needs_has_totals() {
    assert_eq!([0, 1, 2].map(|command| EntryStore::totals(command).len()), [0, 10, 0]);

    let notes = loading_notes(&declare(SOURCE).system);
    assert!(matches!(&notes[..], [note] if note.starts_with("`Load` loads each row of `Entry`")), "{notes:?}");
}

async fn both_ways_agree_on_built_keys<B: Backend>(pool: Pool<B>) {
    let database = open::<built::LoanStore, B>(&pool, BUILT).await;
    let mut store = built::LoanStore::new();
    let mut rng = fastrand::Rng::with_seed(1);
    let mut positive = BTreeSet::new();

    for name in ["Lend", "Ask"].repeat(60) {
        let [id, reader, backer] =
            [9, 3, 3].map(|end| json!({ "place": { "team": rng.u8(..2) }, "number": rng.u8(1..end) }));
        let input = match name {
            "Ask" => json!({ "id": id, "team": rng.u8(..2), "digit": rng.u8(..2) }),
            _ if rng.bool() => json!({ "id": id, "reader": reader, "size": rng.u8(..10) }),
            _ => json!({ "id": id, "reader": reader, "size": rng.u8(..10), "backer": backer }),
        };

        let command: built::Command = wire::from_value(&json!({ name: input })).unwrap();
        let reply = database.run(command.clone()).await.unwrap();
        assert_eq!(reply, store.execute(command), "{input} on {store:?}");

        let reply = wire::to_value(&reply).unwrap();
        let totals = reply["error"]["Found"].as_object().into_iter().flatten();
        positive.extend(totals.filter(|(_, total)| **total != 0).map(|(name, _)| name.clone()));
    }
    assert_eq!(positive.len(), 6, "{positive:?}");
}

#[test]
fn a_built_key_keeps_the_totals() {
    assert_eq!(loading_notes(&declare(BUILT).system), [""; 0]);
    assert_eq!(built::LoanStore::totals(1).len(), 8);
}

#[test]
fn only_a_sum_in_a_guard_points_to_a_total_in_a_field() {
    assert_eq!(summing_notes(&declare(BUILT).system), [""; 0]);

    let summing =
        BUILT.replace("!(some l in Loan: nested == l.reader)", "sum(l.size for l in Loan: l.reader == nested) > 9");
    let notes = summing_notes(&declare(&summing).system);
    assert!(
        matches!(&notes[..], [note] if note.contains("`Ask` sums rows of `Loan`") && note.contains("A total in a field"))
    );
}
