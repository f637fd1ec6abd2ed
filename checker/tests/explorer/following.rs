//! The explorer follows its file, and says what its checks have shown.

use crate::explorer::support::Explorer;
use crate::explorer::webdriver::Browser;
use selvedge_tests::Scratch;
use serde_json::json;
use std::time::Duration;

const ORDER: &str = "machine Order {
    is_charged: Bool = false;
    states initial Placed, Paid, final Shipped;
    pay: Placed -> Paid => set { is_charged = true };
    refund: Paid -> Paid => set { is_charged = false };
    ship: Paid -> Shipped;
    always shipped_is_charged: self in Shipped implies self.is_charged;
}";

fn repaired() -> String {
    ORDER.replace("Paid -> Paid", "Paid -> Placed")
}

/// Returns the first page once both checks have ended.
fn settled(explorer: &Explorer) -> String {
    while explorer.get("/status").body.contains("still running") {
        std::thread::sleep(Duration::from_millis(50));
    }
    explorer.get(&explorer.first()).body
}

#[track_caller]
fn has(page: &str, all: &[&str]) {
    for words in all {
        assert!(page.contains(words), "{words:?} is not in {page}");
    }
}

#[test]
fn a_violation_is_gone_after_its_repair_and_an_error_after_the_next_good_save() {
    let folder = Scratch::new("followed");
    let file = folder.file("order.life", ORDER);
    let explorer = Explorer::start(&[&file]);
    let old_link = explorer.first();
    has(&settled(&explorer), &["is violated within this bound", "always: self in Shipped implies self.is_charged"]);

    folder.file("order.life", ORDER.replace("-> Shipped", "-> Shiped"));
    let broken = explorer.get(&old_link);
    assert_eq!(broken.status, 503);
    has(&broken.body, &["did you mean `Shipped`"]);
    std::fs::remove_file(&file).expect("it is there");
    has(&explorer.get("/").body, &["cannot read"]);

    folder.file("order.life", repaired());
    let page = settled(&explorer);
    has(&page, &["The check of this bound has finished", "<code>selvedge check</code> passes"]);
    assert!(!page.contains("is violated"), "{page}");
    assert_eq!(explorer.get(&old_link).headers["location"], explorer.first());
}

#[test]
#[ignore = "slow: needs a browser"]
fn an_open_page_loads_again_when_the_file_changes() {
    let folder = Scratch::new("followed-in-browser");
    let explorer = Explorer::start(&[&folder.file("order.life", ORDER)]);
    let Some(browser) = Browser::start("following", &json!({})) else { return };
    browser.open(&format!("http://127.0.0.1:{}/", explorer.port));
    browser.wait_for("Initial world");

    folder.file("order.life", "machine Order {");
    browser.wait_for("The file has an error");
    folder.file("order.life", repaired());
    browser.wait_for("Initial world");
}

#[test]
fn the_steps_of_a_machine_have_its_own_words() {
    let folder = Scratch::new("own-words");
    let explorer = Explorer::start(&[&folder.file("order.life", ORDER)]);
    settled(&explorer);
    let page = explorer.get("/search?rule=shipped_is_charged").body;
    has(&page, &["After 4 steps", "<code>refund()</code>", "stays Paid", "This world violates"]);
    assert!(!page.contains("instance: 1") && !page.contains("by the move"), "{page}");
}

#[test]
fn a_path_beyond_the_bound_is_offered() {
    let text = "machine Tank {
        level: u8 = 0;
        states initial Idle, final Sealed;
        fill(litres: u8): Idle -> Sealed => set { level = input.litres };
        never overfull: self.level > 200;
        bound small { Tank: 1; litres: {1, 2}; }
    }";
    let folder = Scratch::new("beyond");
    let explorer = Explorer::start(&[&folder.file("tank.life", text)]);
    let page = settled(&explorer);
    has(&page, &["finds beyond this bound", "/search?beyond=overfull", "1 row of Tank", "<mark>litres</mark> 1, 2"]);
    has(&explorer.get("/search?beyond=overfull").body, &["A path that violates overfull", "fill(litres: 2"]);
}

#[test]
fn a_rule_is_not_called_violated_for_a_value_that_the_bound_lacks() {
    let lock =
        "machine Lock { states initial Shut, final Open; attempt(code: u16): Shut -> Open when input.code * 3 == 999;";
    let folder = Scratch::new("lacking");
    for rest in [
        "eventually opens under fair attempt: self in Shut leads to self in Open; }",
        "reach opens: self in Open; bound small { Lock: 1; code: {1}; } }",
    ] {
        let page = settled(&Explorer::start(&[&folder.file("lock.life", format!("{lock} {rest}"))]));
        assert!(!page.contains("is violated"), "{page}");
    }
}

#[test]
fn a_check_that_has_not_finished_does_not_pass_for_a_proof() {
    let text = "machine Counter {
        count: u32 = 0;
        states initial final Running;
        tick: Running when self.count < 4000000000 => set { count = self.count + 1 };
        always few: self.count < 3999999999;
        bound one { Counter: 1; }
    }";
    let folder = Scratch::new("unfinished");
    let explorer = Explorer::start(&[&folder.file("counter.life", text)]);
    let page = explorer.get(&explorer.first()).body;
    let says_so = page.contains("bound is still running") || page.contains("bound has not finished");
    assert!(says_so && !page.contains("passes"), "{page}");
}

#[test]
fn a_wait_names_its_timer_and_a_duration_has_its_unit() {
    let text = "machine Lease {
        length: Duration?;
        ends: Timestamp?;
        states initial Free, Held, final Over;
        hold: Free -> Held => set { length = 90s, ends = now + 90s };
        expire: Held -> Over due self.ends;
    }";
    let folder = Scratch::new("timer");
    let explorer = Explorer::start(&[&folder.file("lease.life", text)]);
    let created = explorer.get(&explorer.get(&explorer.first()).step(&["new("]));
    has(&explorer.get(&created.step(&["hold("])).body, &["then <code>expire()</code> is due", "<code>90s</code>"]);
}
