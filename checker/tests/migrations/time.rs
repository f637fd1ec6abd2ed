//! Migrations of declarations with time.

use super::cases::{expect, next, without_solver};
use super::{judge, options, printed};
use selvedge_report::verdict::Exit;
use selvedge_tests::need;

const LOANS: &str = r#"context test.loans @ "1" {
    actor desk;
    entity Loan { key id: Int; lent: Timestamp; states initial Out, final Recalled; move recall: Out -> Recalled; }
    command Lend(id: Int) on Loan[id] { lent when absent => create, set { lent = now }; known otherwise => keep; }
    command Recall(id: Int) on Loan[id] by desk due self.lent + 14d when in Out { recalled otherwise => move recall; }
    bound one { Loan: 1; Recall.delay: 1h; }
    never early: some l in Loan: l in Recalled && now < l.lent + 14d;
    never late: some l in Loan: l in Out && now > l.lent + 30d;
    eventually ends: all l in Loan: l in Out leads to l in Recalled;
}"#;

#[test]
fn untouched_rules_with_time_are_as_in_the_old_version() {
    let words = ["early", "late", "ends"].map(|rule| format!("`{rule}`: holds within the bound `one`, as in the old"));
    let words = words.each_ref().map(String::as_str);
    expect(LOANS, &next(LOANS, &[]), &without_solver(&["bound one"]), Exit::Holds, &words);

    let unproved =
        ["early", "late", "ends", "timers_advance"].map(|it| format!("`{it}`: incomplete: the check of the new"));
    let unproved = unproved.each_ref().map(String::as_str);
    expect(LOANS, &next(LOANS, &[]), &without_solver(&[]), Exit::Inconclusive, &unproved);
}

#[test]
fn a_changed_assumption_touches_the_rules_that_depend_on_its_command() {
    let options = without_solver(&["bound one"]);
    expect(LOANS, &next(LOANS, &[("delay: 1h", "delay: 17d")]), &options, Exit::Violated, &["`late`: violated"]);
    let skewed = next(LOANS, &[("Loan: 1;", "Loan: 1; desk.skew: 1s;")]);
    expect(LOANS, &skewed, &options, Exit::Violated, &["`early`: violated", "ahead"]);
}

#[test]
fn the_assumptions_of_every_bound_count() {
    need!(Z3);
    let skewed =
        next(LOANS, &[("never early", "bound skewed { Loan: 1; Recall.delay: 1h; desk.skew: 1s; } never early")]);
    let options = options(&["skip late", "skip ends"]);
    expect(LOANS, &skewed, &options, Exit::Violated, &["`early`: violated", "ahead"]);
}

/// Each command keeps its two delays, but the long ones now stand together.
#[test]
fn the_delays_of_one_bound_count_together() {
    let steps = r#"context test.steps @ "1" {
        entity Job { key id: Int; start: Timestamp; at: Timestamp; states initial A, B, final C; move one: A -> B; move two: B -> C; }
        command Start(id: Int) on Job[id] { new when absent => create, set { start = now, at = now }; known otherwise => keep; }
        command One(id: Int) on Job[id] due self.at when in A { done otherwise => move one, set { at = now }; }
        command Two(id: Int) on Job[id] due self.at when in B { done otherwise => move two; }
        bound x { Job: 1; Two.delay: 10min; One.delay: 1min; }
        bound y { Job: 1; Two.delay: 1min; One.delay: 10min; }
        always quick: all j in Job: j in {A, B} implies now <= j.start + 12min;
    }"#;
    let swapped = next(
        steps,
        &[("10min; One.delay: 1min", "10min; One.delay: 600s"), ("1min; One.delay: 10min", "1min; One.delay: 1min")],
    );
    expect(steps, &swapped, &without_solver(&[]), Exit::Violated, &["`quick`: violated"]);
}

#[test]
fn a_migration_starts_before_the_instants_of_both_versions() {
    need!(Z3);
    let postdated = ("lent = now", r#"lent = max(now, "2026-06-01T00:00:00Z")"#);
    let new = next(LOANS, &[postdated, ("l in Recalled && now < l.lent + 14d", "now < l.lent")]);
    let options = options(&["skip late"]);
    expect(LOANS, &new, &options, Exit::Violated, &["`early`: violated"]);
}

#[test]
fn the_old_timer_fires_until_the_old_code_stops() {
    let new = next(LOANS, &[("14d", "21d")]);
    let path =
        ["`early`: violated", "14 d pass", "old Recall(", "timer `Recall`: was `due self.lent + 14d", "both fire"];
    expect(LOANS, &new, &without_solver(&[]), Exit::Violated, &path);
}

#[test]
fn a_changed_rule_is_searched_with_any_delay() {
    let new = next(LOANS, &[("14d", "7d")]);
    let searched = ["`early`: holds within the bound `one`", "`ends`: holds within the bound `one`"];
    expect(LOANS, &new, &without_solver(&["bound one", "skip late"]), Exit::Holds, &searched);
    // The timers are punctual, so the path on which `late` breaks is not a real one.
    expect(LOANS, &new, &without_solver(&["bound one"]), Exit::Inconclusive, &["it breaks if a timer is late"]);
}

#[test]
fn a_changed_rule_is_proved_with_any_delay() {
    need!(Z3);
    let new = next(LOANS, &[("14d", "7d")]);
    expect(LOANS, &new, &options(&["skip late", "skip ends"]), Exit::Holds, &["`early`: proved"]);
}

#[test]
fn each_new_changed_or_removed_timer_has_a_line() {
    let old = &format!("{}}}", &LOANS[..LOANS.find("bound one").expect("a bound")]);
    let purge = "command Purge(id: Int) on Loan[id] due self.lent + 90d { purged otherwise => delete; } command Lend";
    let new = next(old, &[("command Lend", purge), ("move recall;", "move recall, set { lent = now };")]);
    let lines = ["timer `Purge`: new, `due self.lent + 90d`", "timer `Recall`: has other outcomes"];
    expect(old, &new, &without_solver(&[]), Exit::Holds, &lines);
    expect(&new, old, &without_solver(&[]), Exit::Holds, &["timer `Purge`: removed; it fires until"]);
}

/// An offer closes before its reminder is due.
const OFFERS: &str = r#"context test.offers @ "1" {
    entity Offer { key id: Int; made: Timestamp; is_reminded: Bool; states initial Open, final Closed; move close: Open -> Closed; }
    command Make(id: Int) on Offer[id] {
        made when absent && input.id > 0 => create, set { made = now, is_reminded = false }; known when absent || present => keep;
    }
    command Close(id: Int) on Offer[id] due self.made + 2d when in Open { closed otherwise => move close; }
    command Remind(id: Int) on Offer[id] due self.made + 3d when in Open && !self.is_reminded { sent otherwise => set { is_reminded = true }; }
    bound one { Offer: 1; }
    always numbered: count(o in Offer: o.id < 1) == 0;
    always few: count(o in Offer: o.is_reminded) < 2;
}"#;

#[test]
fn a_deadline_touches_a_rule_only_through_a_delay_or_the_clock() {
    need!(Z3);
    let migrate = |old: &str, exit, words| {
        let untouched = "`numbered`: as in the old version, because the migration changes nothing";
        expect(old, &next(old, &[("+ 3d", "+ 1d")]), &options(&[""]), exit, &[untouched, words]);
    };
    migrate(
        &OFFERS.replace("id > 0", "id == 1"),
        Exit::Holds,
        "`few`: as in the old version, because it does not depend on when",
    );

    migrate(&OFFERS.replace("Offer: 1;", "Offer: 1; Close.delay: 1h;"), Exit::Violated, "`few`: violated");
    let guarded = OFFERS.replace("sent otherwise", "late when now >= self.made + 2d => move close; sent otherwise");
    migrate(&guarded, Exit::Violated, "`few`: violated");
}

#[test]
fn a_monthly_timer_fires_after_its_anchor_unless_it_counts_back() {
    need!(Z3);
    let monthly = |count| LOANS.replace("due self.lent + 14d", &format!("due months(self.lent + 14d, {count})"));
    let is_proved = |count| {
        let judged = judge(LOANS, &next(&monthly(count), &[]), &options(&["offline", "skip late", "skip ends"]));
        printed(&judged).contains("`early`: proved")
    };
    assert_eq!([1, -1].map(is_proved), [true, false]);
}

#[test]
fn an_unfinished_search_does_not_blame_a_late_timer() {
    let old = LOANS.replace("Loan: 1;", "Loan: 4;");
    let mut options = without_solver(&["bound one", "skip early", "skip ends"]);
    options.check.limits.worlds = Some(300);

    let words = ["`late`: incomplete", "the search without late timers is incomplete"];
    expect(&old, &next(&old, &[("14d", "7d")]), &options, Exit::Inconclusive, &words);
}
