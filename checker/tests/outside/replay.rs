//! A saved path against a version that assumes more.

use crate::commands::support::{Scratch, run_in};

const POST: &str = "context test.post {
    entity Order { key id: Int; at: Timestamp; states initial Open, final Closed; move close: Open -> Closed; }
    entity Bill { key id: Int; states initial final Written; }
    entity Parcel { key id: Int; states initial final Sent; }
    event Billed unordered { id: Int }
    event Picked { id: Int }
    command Place(id: Int) on Order[id] { placed when absent => create, set { at = now }, emit Billed, emit Picked; stays otherwise => keep; }
    command Close(id: Int) on Order[id] due self.at + 1min when in Open { closed otherwise => move close; }
    command Write(id: Int) on Bill[id] from Billed { written when absent => create; stays otherwise => keep; }
    command Send(id: Int) on Parcel[id] from Picked { sent when absent => create; stays otherwise => keep; }
    bound one { Order: 1; Bill: 1; Parcel: 1; }
    always in_order: all p in Parcel: Bill[p.id] is some;
    always closes: all o in Order: o in Open implies now <= o.at + 1h;
    always bills: all o in Order: Bill[o.id] is none implies now <= o.at + 1h;
}";

#[test]
fn a_path_ends_where_an_order_or_a_delay_rules_it_out() {
    let scratch = Scratch::new("replay-mended");
    scratch.file("old.life", POST);
    scratch.file(
        "report.json",
        run_in(scratch.directory(), &["check", "old.life", "--bound", "one", "--format", "json"]).out,
    );

    let assuming = |entry| POST.replace("Order: 1;", &format!("Order: 1; {entry};"));
    for (rule, new, exit, words) in [
        ("in_order", POST.replace(" unordered", ""), 1, "an earlier message of its row waits for `Write`"),
        ("closes", assuming("Close.delay: 1min"), 1, "longer than the `delay` of `Close`"),
        ("bills", assuming("Write.delay: 1min"), 1, "longer than the `delay` of `Write`"),
        ("closes", assuming("Close.delay: 2d"), 0, "violates closes"),
    ] {
        scratch.file("new.life", new);
        let ran = run_in(scratch.directory(), &["replay", "report.json", "--rule", rule, "--against", "new.life"]);
        assert!(ran.exit == exit && ran.out.contains(words), "{}", ran.text());
        assert_eq!(ran.out.contains("   violates"), exit == 0, "{}", ran.out);
    }
}

/// The rule is false only if `Send` comes after 50 s, and `Write` is still missing after 90 s. Neither wait lasts a
/// minute, but both together do.
#[test]
fn a_delivery_does_not_restart_the_delay_of_an_unrelated_message() {
    let late = "always late: all p in Parcel: all o in Order: \
        p.at == o.at + 50s && Bill[o.id] is none implies now <= o.at + 90s;";
    let timed = POST
        .replace("entity Parcel { key id: Int;", "entity Parcel { key id: Int; at: Timestamp;")
        .replace("sent when absent => create", "sent when absent => create, set { at = now }")
        .replace("always in_order:", &format!("{late} always in_order:"));

    for picked in ["event Picked", "event Picked unordered"] {
        let scratch = Scratch::new("replay-unrelated");
        let old = timed.replace("event Picked", picked);
        scratch.file("old.life", &old);
        let check = ["check", "old.life", "--bound", "one", "--rule", "late", "--format", "json"];
        scratch.file("report.json", run_in(scratch.directory(), &check).out);

        for (delay, exit, words) in [("1min", 1, "longer than the `delay` of `Write`"), ("2min", 0, "violates late")] {
            scratch.file("new.life", old.replace("Order: 1;", &format!("Order: 1; Write.delay: {delay};")));
            let ran = run_in(scratch.directory(), &["replay", "report.json", "--against", "new.life"]);
            assert!(ran.exit == exit && ran.out.contains(words), "{picked}, {delay}: {}", ran.text());
        }
    }
}
