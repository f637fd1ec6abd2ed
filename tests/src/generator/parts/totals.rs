//! Loans that draw on a lamp, which keeps their total and perhaps a list of them.
//!
//! The rules about the total are true but not inductive. Each piece has a right form, and now and then gets a slightly
//! wrong one.

use super::keys;
use crate::generator::Construct;
use crate::generator::draft::Draft;
use crate::generator::outline::Sender;

pub(super) fn add(draft: &mut Draft) {
    if !draft.has(Construct::Totals) {
        return;
    }

    draft.define("Amount", "newtype Amount(Int in 0..=1000);");
    draft.input("amount", "Amount", "{1}");
    draft.field("Lamp", "most", "Amount");
    draft.field("Lamp", "used", "Amount");
    draft.entity("Loan", &["initial Held", "final Ended"], &["move end: Held -> Ended"]);
    draft.field("Loan", "lender", "ref Lamp");
    draft.field("Loan", "weight", "Amount");

    let used = mostly(draft, "0", &["1"]);
    let least = mostly(draft, "self.used", &["self.used - 1", "1"]);
    draft.grammar.add("new_used", &[used]);
    draft.grammar.add("new_most", &["input.amount"]);
    draft.grammar.add("next_most", &[&format!("input.amount«input.amount >= {least}»")]);
    draft.grammar.add("first_used", &["0"]);
    draft.grammar.add("first_most", &["1", "2"]);

    let counts = draft.one_in(2);
    add_members(draft);
    add_commands(draft, counts);

    let total = if counts { "count(" } else { "sum(w.weight for " };
    let counted = mostly(draft, "Held", &["{Held, Ended}"]);
    let rule =
        format!("always within: all x in Lamp: {total}w in Loan: w.lender == x.id && w in {counted}) <= x.most;");
    draft.outline.rules.push(rule);
    draft
        .grammar
        .add("likely", &["step of Lamp: after.used <= after.most", "all w in Loan: w in Held implies w.weight > 0"]);
}

fn mostly(draft: &mut Draft, right: &'static str, wrong: &[&'static str]) -> &'static str {
    if draft.one_in(9) { draft.one_of(wrong) } else { right }
}

fn add_members(draft: &mut Draft) {
    if !draft.has(Construct::Lists) {
        draft.grammar.add("joins", &[""]);
        draft.grammar.add("leaves", &[""]);
        return;
    }

    let is_set = keys::are_numbers(draft) && draft.one_in(2);
    draft.field("Lamp", "members", if is_set { "Set<ref Loan>" } else { "List<ref Loan>" });
    let add = if is_set { "insert" } else { "append" };
    let leaves = mostly(draft, ", members = remove(Lamp[self.lender].members, input.id)", &[""]);

    let grammar = &mut draft.grammar;
    grammar.add("new_members", &["[]"]);
    grammar.add("first_members", &["[]"]);
    grammar.add("joins", &[&format!(", members = {add}(Lamp[input.other].members, input.id)")]);
    grammar.add("leaves", &[leaves]);
    grammar.add(
        "likely",
        &[
            "all x in Lamp: all m in x.members: Loan[m] in Held",
            "all w in Loan: w in Held implies Lamp[w.lender] is some && w.id in Lamp[w.lender].members",
            "all x in Lamp: len(x.members) <= 2",
        ],
    );
}

fn add_commands(draft: &mut Draft, counts: bool) {
    let (asked, taken) = if counts { ("1", "1") } else { ("input.amount", "self.weight") };
    let exceeds = mostly(draft, ">", &[">=", "- 1 >", "- 2 >"]);
    let least = mostly(draft, "1", &["0"]);
    let more = mostly(draft, "", &[" - 1", " * 2", " * 0"]);

    let lender = "Lamp[input.other]";
    let refused = format!(
        "refused when present || {lender} is none || input.amount < {least} || {lender}.used + {asked} {exceeds} {lender}.most => keep"
    );
    let lent = format!(
        "lent otherwise => create; set {{ lender = input.other, weight = input.amount }}; \
         also {lender} {{ set {{ used = min({lender}.used + {asked}, 1000)<joins> }} }}"
    );
    draft.command("Take", "Loan", Sender::Client, &[&refused, &lent]);

    let lender = "Lamp[self.lender]";
    let ended = format!(
        "ended when in Held && {lender} is some => move end; \
         also {lender} {{ set {{ used = max({lender}.used - {taken}{more}, 0)<leaves> }} }}"
    );
    let is_message = draft.has(Construct::SeveralReceivers);
    let sender = if is_message { Sender::Message("Asked".to_owned()) } else { Sender::Client };
    draft.command("Settle", "Loan", sender, &[&ended, "kept when absent || present => keep"]);
}
