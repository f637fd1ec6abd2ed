//! `explore` and `export` derive a bound for a declaration that has none.

use super::support::{Ran, Scratch, run_in};
use crate::explorer::support::Explorer;

const ORDER: &str = "machine Order {
    charged: Bool = false;
    states initial Placed, Paid, final Shipped;
    pay: Placed -> Paid => set { charged = true };
    refund: Paid -> Paid => set { charged = false };
    ship: Paid -> Shipped;
    always shipped_is_charged: self in Shipped implies self.charged;
}";

const HALL: &str = "context hall {
    entity Guest { key id: Int; states initial final Inside; }
    command Enter(id: Int) on Guest[id] {
        entered when absent => create;
        again otherwise => keep;
    }
    always at_most_two: count(guest in Guest) <= 2;
}";

#[test]
fn an_export_is_that_of_the_bound_which_its_note_prints() {
    for (text, bound) in [(ORDER, "bound derived {}"), (HALL, "bound derived { Guest: 3; }")] {
        let scratch = Scratch::new("derived-export");
        scratch.file("bare.life", text);
        scratch.file("bounded.life", text.replace("always", &format!("{bound} always")));

        for format in ["promela", "murphi", "tla"] {
            let bare = run_in(scratch.directory(), &["export", format, "bare.life"]);
            assert!(bare.exit == 0 && bare.err.contains(&format!("`{bound}` is used")), "{}", bare.err);

            let bounded = run_in(scratch.directory(), &["export", format, "bounded.life"]);
            assert_eq!((bounded.out, bounded.err.as_str()), (bare.out, ""));
        }
    }
}

#[test]
fn no_bound_is_derived_for_another_name_or_format() {
    let scratch = Scratch::new("derived-unasked");
    scratch.file("order.life", ORDER);

    let Ran { exit, err, .. } = run_in(scratch.directory(), &["export", "tla", "order.life", "--bound", "large"]);
    assert!(exit == 2 && err.starts_with("error: `order.life` declares no bound"), "{err}");

    let Ran { exit, out, err } = run_in(scratch.directory(), &["export", "json", "order.life"]);
    assert!(exit == 0 && err.is_empty() && !out.contains("\"derived\""), "{out}{err}");
}

#[test]
fn the_explorer_walks_to_the_violation_of_a_machine() {
    let scratch = Scratch::new("derived-explore");
    let explorer = Explorer::start(&[&scratch.file("order.life", ORDER)]);

    let mut page = explorer.get(&explorer.first());
    for command in ["new(", "pay(", "refund(", "ship("] {
        page = explorer.get(&page.step(&[command]));
    }
    assert!(page.body.contains("derived bound") && page.body.contains("This world violates"), "{}", page.body);
}
