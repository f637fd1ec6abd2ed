//! Declarations with tenants, time and messages, checked without a bound.

use crate::unbounded::support::{checked, declared, is_proved, rule, shown, unbounded, with_rules};
use selvedge_checker::__private::mutants::{self, Case, MutantResult};
use selvedge_engine::__private::check::without_methods;
use selvedge_engine::{CheckPlan, Options};
use selvedge_render::Format;
use selvedge_report::report::{Report, Style};
use selvedge_report::verdict::Verdict;
use selvedge_tests::{need, scaled};
use std::collections::BTreeSet;

const TICKETS: &str = include_str!("../../../examples/tickets/src/lifecycle.life");

/// Faults of the tickets: the rule that breaks, and the edits. The first five break different rules.
const FAULTS: [(&str, &[(&str, &str)]); 11] = [
    ("no_over_refund", &[("input.booking && r in {Requested, Done}", "input.booking && r in {Done}")]),
    ("never_oversold", &[("sold = Show[input.show].sold + Sold(input.seats)", "sold = Sold(input.seats)")]),
    ("charged_once", &[("set { booking, stray = true }", "set { booking, stray = false }")]),
    ("kept_charge_is_paid", &[("expire: Unpaid", "expire: Occupying"), ("when in Unpaid {", "when in Occupying {")]),
    ("paid_has_charge", &[("{ set { refunded = Booking", "{ clear { charge }, set { refunded = Booking")]),
    ("sold_is_the_sum", &[("s.sold - Sold(self.seats)", "s.sold - 1")]),
    ("sold_is_the_sum", &[("s.sold - Sold(Booking[self.booking].seats)", "s.sold")]),
    ("never_oversold", &[("sold = Show[self.show].sold + Sold(self.seats)", "sold = Sold(self.seats)")]),
    ("never_oversold", &[("> Sold(Show[self.show].capacity)", "> 100000")]),
    ("never_oversold", &[("=> reject NameTaken;", "=> set { capacity };")]),
    ("no_over_refund", &[("r in {Requested, Done}) + input.amount", "r in {Requested}) + input.amount")]),
];

fn edited(text: &str, edits: &[(&str, &str)]) -> String {
    edits.iter().fold(text.to_owned(), |text, (old, new)| {
        assert!(text.contains(old), "`{old}` is not in the declaration");
        text.replacen(old, new, 1)
    })
}

/// Removes the bounds of the tickets, and the rule that needs one.
fn without_bounds(text: &str) -> String {
    let (before, rest) = text.split_once("    // Each bound").expect("the tickets have bounds");
    let safety: Vec<_> = rest.lines().skip_while(|line| !line.starts_with("    always")).collect();
    format!("{before}{}", safety.join("\n").replace("eventually", "// eventually"))
}

fn check(text: &str) -> Report {
    checked(&declared(text), &Options::default())
}

/// Checks with random runs alone.
fn run(text: &str) -> Report {
    let mut options = Options::default();
    options.unbounded.enabled = true;
    options.unbounded.solver = Some("no solver".into());
    checked(&declared(text), &options)
}

#[test]
fn the_tickets_are_proved_and_their_report_fits_a_screen() {
    need!(Z3);
    let report = check(&without_bounds(TICKETS));
    let text = shown(&report);
    assert!(report.verdict == Verdict::Holds && text.contains("7 of 7 declared safety rules are proved"), "{text}");
    assert!(is_proved(&report, "timers_advance"), "{text}");

    let short = Format::Text.render(report.verdict, &[report], Style { colour: false, width: 100, verbose: false });
    assert!(short.lines().count() <= 15, "{short}");
}

fn assert_violated(faults: &[(&str, &[(&str, &str)])]) {
    for (name, edits) in faults {
        let declaration = declared(&edited(&without_bounds(TICKETS), edits));
        let report = CheckPlan::new().check_interpreted(&declaration, &Options::default()).expect("a report");
        let found = rule(&report, name);
        assert!(found.verdict == Verdict::Violated && found.path.is_some(), "{edits:?}: {}", shown(&report));
    }
}

#[test]
fn a_fault_that_needs_two_refunds_is_found() {
    need!(Z3);
    assert_violated(&FAULTS[..1]);
}

#[test]
#[ignore = "slow: checks faulty services"]
fn each_planted_fault_of_the_tickets_gets_a_path() {
    need!(Z3);
    assert_violated(&FAULTS[1..scaled(5).clamp(1, FAULTS.len())]);
}

/// Services of six trades, each with five true rules and no lemma. The first two need a sum and a count.
const TRADES: [&str; 6] = [
    include_str!("services/lab.life"),
    include_str!("services/rental.life"),
    include_str!("services/payroll.life"),
    include_str!("services/lockers.life"),
    include_str!("services/domains.life"),
    include_str!("services/subs.life"),
];

#[test]
#[ignore = "slow: infers the invariants of whole services"]
fn the_rules_of_other_trades_are_proved() {
    need!(Z3);
    for text in TRADES.iter().take(scaled(2)) {
        let shown = shown(&check(text));
        assert!(shown.contains("5 of 5 declared safety rules are proved"), "{shown}");
    }
}

#[test]
fn the_designs_with_a_basis_and_with_a_set_of_keys_are_proved() {
    need!(Z3);
    let fence = include_str!("../../../examples/outside/fence.life");
    let refunds = include_str!("../../../examples/outside/refunds.life");
    for (text, name) in [(fence, "own_result"), (refunds, "once")] {
        let report = checked(&declared(text), &unbounded());
        assert!(is_proved(&report, name), "{}", shown(&report));
    }
}

/// Two events of one row, of which the first sends two commands.
const ACCOUNTS: &str = r#"#[allow(events_rebuild_rows, reason = "they only notify")]
context bank.accounts {
    entity Account { key id: Int; states initial final Open; }
    entity Debit { key id: Int; times: Int; states initial final Made; }
    entity Credit { key id: Int; states initial final Made; }
    entity Letter { key id: Int; states initial final Sent; }
    event Opened { id: Int }
    event Welcomed { id: Int }
    command Open(id: Int) on Account[id] { made when absent => create, emit Opened, emit Welcomed; again otherwise => keep; }
    command Take(id: Int) on Debit[id] from Opened { made when absent => create, set { times = 1 }; again otherwise => set { times = 2 }; }
    command Give(id: Int) on Credit[id] from Opened { made when absent => create; again otherwise => keep; }
    command Write(id: Int) on Letter[id] from Welcomed { made when absent => create; again otherwise => keep; }
    always in_order: all l in Letter: Debit[l.id] is some;
    always together: all d in Debit: Credit[d.id] is some;
    always once: all d in Debit: d.times == 1;
    never taken: some d in Debit: d.times == 1;
}"#;

#[test]
fn a_path_keeps_to_the_order_and_the_transactions_of_the_outbox() {
    let report = run(ACCOUNTS);
    for name in ["in_order", "together", "once"] {
        assert_eq!(rule(&report, name).verdict, Verdict::Incomplete, "{}", shown(&report));
    }

    let path = rule(&report, "taken").path.as_deref().unwrap_or_default().iter();
    let commands: Vec<_> = path.map(|step| step.command.split('(').next().unwrap_or_default()).collect();
    assert_eq!(commands, ["Open", "Take", "Give"], "a path ends after its transaction");

    let swapped = run(&edited(ACCOUNTS, &[("emit Opened, emit Welcomed", "emit Welcomed, emit Opened")]));
    assert_eq!(rule(&swapped, "in_order").verdict, Verdict::Violated, "{}", shown(&swapped));

    for event in ["event Opened", "event Welcomed"] {
        let overtaken = run(&edited(ACCOUNTS, &[(event, &format!("{event} unordered"))]));
        assert_eq!(rule(&overtaken, "in_order").verdict, Verdict::Violated, "{}", shown(&overtaken));
    }
}

const OFFERS: &str = "context shop.offers {
    entity Offer { key id: Int; ends: Timestamp; states initial Open, final Closed; move close: Open -> Closed; }
    command Make(id: Int) on Offer[id] { made when absent => create, set { ends = now + 90s }; known otherwise => keep; }
    command Close(id: Int) on Offer[id] due self.ends when in Open { closed otherwise => move close; }
    never late: some o in Offer: o in Open && now > o.ends + 5s;
}";

#[test]
fn a_path_waits_as_long_as_the_delays_allow() {
    let report = run(OFFERS);
    let waits = rule(&report, "late").path.as_deref().unwrap_or_default().iter().filter_map(|step| step.passes_ms);
    assert!(matches!(waits.collect::<Vec<_>>()[..], [wait] if wait > 95_000), "{}", shown(&report));

    let punctual = run(&with_rules(OFFERS, &["bound one { Offer: 1; Close.delay: 5s; }".to_owned()]));
    assert_eq!(rule(&punctual, "late").verdict, Verdict::Incomplete, "no path is late: {}", shown(&punctual));
}

#[test]
fn the_solver_and_the_guided_search_each_find_an_instant_that_no_run_tries() {
    need!(Z3);
    let declaration = declared(&edited(OFFERS, &[("now > o.ends + 5s", "(now - o.ends) * 3 == 9021ms")]));
    let others = ["runs:2", "runs:5", "derived bounds:3", "derived bounds:4"].map(str::to_owned);
    for (omitted, finder) in [(&others[..], "Z3 found"), (&[], "a random run found")] {
        let plan = without_methods(CheckPlan::new(), omitted).expect("there is such a method");
        let report = plan.check_interpreted(&declaration, &Options::default()).expect("it can be checked");
        let steps = rule(&report, "late").path.as_deref().map_or(usize::MAX, <[_]>::len);
        assert!(steps <= 4 && shown(&report).contains(finder), "{}", shown(&report));
    }
}

#[test]
fn a_timer_that_stays_due_is_found_and_never_passes_untried() {
    let stuck =
        edited(OFFERS, &[("{ closed otherwise", "{ waits when now < self.ends + 1s => keep; closed otherwise")]);
    assert_eq!(rule(&run(&stuck), "timers_advance").verdict, Verdict::Violated);
    assert_eq!(rule(&run(OFFERS), "timers_advance").verdict, Verdict::Incomplete);
}

#[test]
fn random_runs_kill_the_mutants_of_a_declaration_without_a_bound() {
    let offers = edited(OFFERS, &[("o in Open && now > o.ends + 5s", "o in Closed && now < o.ends")]);
    let survey = |text: &str| mutants::run(&declared(text), None, &BTreeSet::new(), 1);

    let cases = survey(&offers).unwrap_or_else(|refused| panic!("{}", refused.message)).cases;
    for part in ["Make.made/ends=90001ms", "Close.not_due/<:<="] {
        let is_killed = |case: &Case| case.id.ends_with(part) && matches!(case.fate, MutantResult::Killed { .. });
        assert!(cases.iter().any(is_killed), "{part}: {cases:?}");
    }
    let equivalent = cases.iter().filter(|case| matches!(case.fate, MutantResult::Equivalent(_)));
    assert_eq!(
        equivalent.map(|case| case.id.as_str()).collect::<Vec<_>>(),
        ["guard-part-dropped:Close.not_due/part-1"]
    );
    assert!(survey(OFFERS).is_err_and(|refused| refused.message.contains("violates `late` without any fault")));
}

const INVOICES: &str = "context shop.invoices {
    newtype Tenant(String);
    supplied tenant: Tenant isolates;
    record InvoiceId { tenant: Tenant, name: String }
    entity Invoice { key id: InvoiceId; total: Int; states initial Open, final Paid; move pay: Open -> Paid; }
    command Bill(id: InvoiceId, total: Int) on Invoice[id] { made when absent && input.total > 40 => create, set { total }; no when absent || present => keep; }
    command Pay(id: InvoiceId, amount: Int) on Invoice[id] { paid when in Open && input.amount == self.total => move pay; no when absent || present => keep; }
    eventually paid under fair Pay: all i in Invoice: i in Open leads to i in Paid;
}";

#[test]
fn a_liveness_rule_gets_a_bound_that_reaches_its_premise_and_can_be_pasted() {
    let report = run(INVOICES);
    assert_eq!(rule(&report, "paid").verdict, Verdict::Incomplete, "{}", shown(&report));
    crate::plan::assert_holds_only_within_bound(INVOICES, "paid");
}

#[test]
fn a_derived_bound_violates_no_rule_for_lack_of_an_input() {
    let unfair = run(&edited(INVOICES, &[(" under fair Pay", "")]));
    assert_eq!(rule(&unfair, "paid").verdict, Verdict::Violated, "{}", shown(&unfair));

    let rare =
        run(&edited(INVOICES, &[("input.amount == self.total", "input.amount.div_euclid(7919) == self.total + 13")]));
    assert_eq!(rule(&rare, "paid").verdict, Verdict::Incomplete, "{}", shown(&rare));
}

#[test]
fn a_derived_bound_violates_no_rule_for_lack_of_a_key() {
    let text = "context port.tugs {
        entity Tow { key id: Int; states initial Waiting, final Done; move finish: Waiting -> Done; }
        entity Tug { key id: Int; states initial Afloat, final Sunk; move sink: Afloat -> Sunk; }
        command Ask(id: Int) on Tow[id] { asked when absent => create; known otherwise => keep; }
        command Launch(id: Int) on Tug[id] { launched when absent => create; known otherwise => keep; }
        command Sink(id: Int) on Tug[id] { sunk when in Afloat && count(t in Tug: t in Sunk) < 5 => move sink; no when absent || present => keep; }
        command Pull(id: Int) on Tow[id] { done when in Waiting && (some t in Tug: t in Afloat) => move finish; no when absent || present => keep; }
        eventually towed under fair Launch, fair Pull: all t in Tow: t in Waiting leads to t in Done;
    }";
    let report = run(text);
    assert_eq!(rule(&report, "towed").verdict, Verdict::Incomplete, "{}", shown(&report));
}

#[test]
fn a_derived_bound_has_a_second_row_of_the_same_tenant() {
    let only_first = "amount: Int) on Invoice[id] { paid when in Open && input.amount == self.total";
    let with_guard =
        ") on Invoice[id] { paid when in Open && count(i in Invoice: i in Paid && i.id.tenant == input.id.tenant) < 1";
    let report = run(&edited(INVOICES, &[(&format!(", {only_first}"), with_guard)]));
    assert_eq!(rule(&report, "paid").verdict, Verdict::Violated, "{}", shown(&report));
}
