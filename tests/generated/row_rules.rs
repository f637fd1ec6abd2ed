//! Every decoder of a row tests the rules about that row, unless its name says `unchecked`.

use selvedge::{Store, wire};
use serde_json::{Value, json};

mod bank {
    selvedge::lifecycle! {
        context bank {
            entity Card { key id: Int; spent: u16; limit: u16; holds: List<Int>; until: Timestamp; states initial final Open; }
            entity Branch { key id: Int; states initial final Staffed; }
            command Issue(id: Int, limit: u16) on Card[id] {
                issued when absent => create, set { spent = 0, limit, holds = [], until = now };
                known otherwise => keep;
            }
            command Found(id: Int) on Branch[id] { founded when absent => create; known otherwise => keep; }
            bound small { Card: 1; Branch: 1; limit: {10}; }

            always within_limit: all card in Card: card.spent <= card.limit;
            never empty_hold: some card in Card: some hold in card.holds: hold == 0;
            always numbered: all branch in Branch: branch.id > 0;
            always lucky: !(some card in Card: card.spent == 7);
            always round: (all card in Card: card.spent != 8) && count(card in Card) > 1;
            never odd: (some branch in Branch: branch.id == 9) || !(all card in Card: card.spent != 9);

            always has_branch: all card in Card: Branch[card.id] is some;
            always begun: all card in Card: card.until <= now;
            always modest within small: all card in Card: card.limit < 5;
            always either: (all card in Card: card.spent == 0) || (all branch in Branch: branch.id == 0);
            reach unused: all card in Card: card.spent > 0;
        }
    }
}

use bank::card::Open;
use bank::{AnyCard, BankStore, Card, CardRow};

/// A card that breaks each rule which is not about one row alone.
fn card(spent: u16, holds: &[i64]) -> Value {
    json!({ "id": 0, "spent": spent, "limit": 10, "holds": holds, "until": "2999-01-01T00:00:00Z", "state": "Open" })
}

/// The errors of all checked decoders of a type.
fn errors<T: wire::Decode + serde::de::DeserializeOwned>(row: &Value) -> [Option<String>; 4] {
    let canonical = wire::to_string(&wire::from_value_unchecked::<CardRow>(row).unwrap()).unwrap();
    [
        wire::from_value::<T>(row).err().map(|error| error.to_string()),
        wire::from_str::<T>(&canonical).err().map(|error| error.to_string()),
        wire::from_str::<T>(&format!("{row:#}")).err().map(|error| error.to_string()),
        serde_json::from_value::<T>(row.clone()).err().map(|error| error.to_string()),
    ]
}

#[test]
fn every_decoder_tests_the_rules_about_one_row_and_no_others() {
    for (row, rule) in [
        (card(10, &[1]), None),
        (card(11, &[]), Some("within_limit")),
        (card(0, &[1, 0]), Some("empty_hold")),
        (card(7, &[]), Some("lucky")),
        (card(8, &[]), Some("round")),
        (card(9, &[]), Some("odd")),
    ] {
        let expected = rule.map(|rule| format!("this row breaks the rule `{rule}`"));
        let decoded = [errors::<CardRow>(&row), errors::<AnyCard>(&row), errors::<Card<Open>>(&row)];
        assert!(decoded.iter().flatten().all(|error| *error == expected), "{row}: {decoded:?}");

        let mut store = BankStore::new();
        assert_eq!(store.load("Card", &row).err().map(|error| error.to_string()), expected);
        assert_eq!(store.is_empty(), rule.is_some());
    }
}

#[test]
fn each_entity_has_its_own_rules() {
    let load = |id: i64| BankStore::new().load("Branch", &json!({ "id": id, "state": "Staffed" }));
    assert_eq!(load(1), Ok(()));
    assert_eq!(load(0).unwrap_err().to_string(), "this row breaks the rule `numbered`");
}

#[test]
fn an_unchecked_way_skips_only_the_rules() {
    let row = card(900, &[]);
    assert_eq!(wire::from_value_unchecked::<AnyCard>(&row).unwrap().row().spent(), 900);
    assert_eq!(wire::from_value_unchecked::<Card<Open>>(&row).unwrap().spent(), 900);

    let mut store = BankStore::new();
    store.load_unchecked("Card", &row).unwrap();
    assert_eq!(store.rows(), [("Card", row.clone())]);

    let mut out_of_range = row;
    out_of_range["spent"] = json!(-1);
    assert_eq!(store.load_unchecked("Card", &out_of_range).unwrap_err().path, "spent");
}
