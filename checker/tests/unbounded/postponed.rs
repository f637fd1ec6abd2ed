//! A search of arrangements that is postponed and repeated withdraws only its own obstacles.

use crate::plan::{planned, without_solver};
use crate::unbounded::support::{is_proved, shown};

/// An entity whose search is postponed, because it stores a counter. `#` stands for its number.
const COUNTS: &str = "
    entity E# { key id: Int; n: Count; states initial final On; }
    command Tick#(id: Int) on E#[id] {
        made when absent => create, set { n = 0 };
        ticks when self.n < 6000 => set { n = self.n + 1 };
        full otherwise => keep;
    }
    command Look#(id: Int, a: Bool, b: Bool) on E#[id] { seen otherwise => keep; }";

/// An entity whose search tries only samples, and so proves nothing.
const COMPUTES: &str = "
    entity E# { key id: Int; total: Int; states initial final On; }
    command Make#(id: Int, amount: Int) on E#[id] {
        made when absent && input.amount > 0 && input.amount < 1000000 => create, set { total = input.amount * 2 };
        known otherwise => keep;
    }";

/// The built-in rules have one search for each entity.
#[test]
fn built_in_rules_are_proved_only_if_the_search_for_each_entity_is_a_proof() {
    let mut options = without_solver();
    options.unbounded.enabled = true;
    for entities in [[COUNTS, COMPUTES], [COMPUTES, COUNTS], [COUNTS, COUNTS]] {
        let items: String = (0..).zip(entities).map(|(number, text)| text.replace('#', &format!("{number}"))).collect();
        let report = planned(&format!("context t.postponed {{ newtype Count(Int in 0..=6000); {items} }}"), &options);
        assert_eq!(is_proved(&report, "one_outcome"), !entities.contains(&COMPUTES), "{}", shown(&report));
    }
}
