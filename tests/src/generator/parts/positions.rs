//! Every kind of expression in every position: the command `Look`, which answers with and without its row, a view and a
//! rule.
//!
//! The other parts write conditions only where the addressed row is known. These symbols are valid wherever they stand:
//!
//! | symbol | stands for |
//! | --- | --- |
//! | `<atom>` | a test of the addressed row, or a `<test>` that reads the row only if it exists |
//! | `<mixed>` | one or two of them |
//! | `<quantity>` | an `Int`, mostly over the rows or elements that such a condition selects |
//! | `<condition>` | a `<mixed>`, or a comparison of a `<quantity>` |

use super::keys;
use crate::generator::Construct;
use crate::generator::draft::Draft;
use crate::generator::grammar::Place;
use crate::generator::outline::{Binding, Event, Field, Sender};

/// The mark of alternatives that test the presence or the state of the addressed row.
const TESTS_ROW: &str = "<tests_row>";

/// The mark of alternatives that rely on the addressed row.
const NEEDS_ROW: &str = "<needs_row>";

const LISTS: [&str; 4] = [".items", ".tags", ".pairs", ".members"];

pub(super) fn add(draft: &mut Draft) {
    keys::search_own_tenant(draft);
    draft.define("Turn", "newtype Turn(Int in 0..=2);");
    draft.input("turn", "Turn", "{0, 1, 2}");
    add_symbols(draft);
    add_command(draft);

    keys::search_all_tenants(draft);
    // With tenants, an index has to answer each view.
    if draft.has(Construct::Views) && !draft.has(Construct::Tenants) {
        add_view(draft);
    }
    add_rule(draft);
}

fn add_symbols(draft: &mut Draft) {
    let without_row = Place { fields: Vec::new(), ..draft.place_in_go() };
    let plain = [(); 4].map(|()| draft.expand_at("<test>", &without_row));

    let grammar = &mut draft.grammar;
    grammar.add("tests_row", &[""]);
    grammar.add("needs_row", &[""]);
    grammar.add("test", &["<related>(some x in Lamp: <own:x>x.id != self.id && x.label <is> self.label)"]);
    grammar.add("plain", &plain.each_ref().map(String::as_str));
    grammar.add(
        "own_test",
        &[
            "present",
            "absent",
            "elsewhere",
            "self in <states>",
            "Lamp[input.id] is <presence>",
            "Lamp[input.id] in <states>",
        ],
    );
    grammar.add(
        "own_test",
        &["(present && <test>)", "(absent || <test>)", "(self in <states> && <test>)", "(present implies <test>)"],
    );
    grammar.add("atom", &["<tests_row><own_test>"]);
    // Only the guard of `lost` shows that the row exists in this turn.
    grammar.add("atom", &["<plain>", "<needs_row><test>", "(input.turn == 0 && <test>)", "input.n <is_level>"]);
    grammar.add("mixed", &["<atom>", "<atom>", "!(<atom>)", "(<atom> <joint> <atom>)", "(<atom> implies <atom>)"]);

    grammar.add("selected", &["<own:w><mixed>", "<own:w>(<lamp:w> <joint> <mixed>)"]);
    grammar.add(
        "quantity",
        &[
            "<related>count(w in Lamp: <selected>)",
            "<related>count(w in Lamp: <selected>)",
            "<related>Int(sum(w.level for w in Lamp: <selected>))",
            "<related><tests_row>Int(sum(self.level for w in Lamp: present && <selected>))",
            "count(k in input.items: <mixed>)",
            "<needs_row>count(k in self.items: <mixed>)",
            "<needs_row>count(k in self.tags: <mixed>)",
        ],
    );
    grammar.add(
        "spare_quantity",
        &["Int(input.n)", "(Int(input.n).rem_euclid(2) <plus_one>)", "<needs_row>Int(self.level)"],
    );
    grammar.add("condition", &["<mixed>", "<mixed>", "<mixed>", "<quantity> <op> 1"]);

    grammar.add("other_lamp", &["Lamp[input.other]"]);
    if grammar.defines("constant_key") {
        grammar.add("other_lamp", &["Lamp[<quantity>]"]);
    }
}

fn add_command(draft: &mut Draft) {
    let mut writer = Writer { place: draft.place_in_go(), bindings: Vec::new(), draft };
    let outcomes = [writer.creation(), writer.update(), writer.rejection()];
    let last = writer.last_outcome();
    let bindings = writer.bindings;

    let mut all = vec!["lost when absent && input.turn == 0 => <idle>"];
    all.extend(outcomes.iter().flatten().chain([&last]).map(String::as_str));
    draft.command("Look", "Lamp", Sender::Client, &all);
    draft.command_mut("Look").bindings = bindings;
    draft.write_last_command();
}

/// Writes the outcomes of `Look`, and collects their `let` statements.
struct Writer<'d> {
    draft: &'d mut Draft,
    place: Place,
    bindings: Vec<Binding>,
}

/// Whether the addressed row exists where an outcome answers.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Row {
    Present,
    Absent,
    Either,
}

impl Writer<'_> {
    fn creation(&mut self) -> Option<String> {
        if self.draft.one_in(2) {
            return None;
        }

        let guard = self.guard(Row::Absent);
        let level = self.level(Row::Absent);
        let level = self.bind(level);
        self.draft.grammar.set("new_level", &[&level]);
        let also = self.also(Row::Absent);
        Some(format!("made when absent && {guard} => create{also}; changes"))
    }

    fn update(&mut self) -> Option<String> {
        if self.draft.one_in(3) {
            return None;
        }

        let guard = self.guard(Row::Present);
        let mut values = format!("level = {}", self.level(Row::Present));
        if self.place.fields.iter().any(|field| field == "lit") {
            values.extend([", lit = ", &self.truth(Row::Present)]);
        }
        let also = self.also(Row::Present);
        Some(format!("changed when present && {guard} => set {{ {values} }}{also}"))
    }

    fn rejection(&mut self) -> Option<String> {
        let has_other_effects = self.draft.has(Construct::Also) || self.draft.has(Construct::Events);
        if has_other_effects && self.draft.one_in(2) {
            return None;
        }

        self.draft.define("Denied", "error Denied { size: Int, is_met: Bool }");
        let guard = self.condition(Row::Either);
        let payload = self.payload();
        Some(format!("denied when input.n == 1 && (input.turn == 2 || {guard}) => reject Denied {payload}"))
    }

    fn last_outcome(&mut self) -> String {
        let mut outcome = format!("seen otherwise => keep{}", self.also(Row::Either));
        if self.draft.has(Construct::Events) {
            let id = Field::new("id", &self.draft.outline.entities[0].key_type);
            let fields = vec![id, Field::new("size", "Int"), Field::new("is_met", "Bool")];
            let event = Event { name: "Seen".to_owned(), is_outside: false, marks: Vec::new(), fields };
            self.draft.outline.events.push(event);
            outcome.extend(["; emit Seen ", &self.payload()]);
        }
        outcome
    }

    /// A guard that an input can always make true or false, so that no outcome is shadowed.
    fn guard(&mut self, row: Row) -> String {
        format!("input.turn == 1 && ({} || input.n == 1)", self.condition(row))
    }

    /// A further effect that changes other lamps, if the declaration has such changes.
    fn also(&mut self, row: Row) -> String {
        if !self.draft.has(Construct::Also) {
            return String::new();
        }

        let condition = self.condition(row);
        let level = self.level(row);
        let change = format!("{{ set {{ level = {level} }} }}");
        if self.draft.one_in(2) {
            return format!("; also each z in Lamp: <own:z>z.id != input.id && ({condition}) {change}");
        }

        let lamp = self.draft.expand_at("<other_lamp>", &self.place_of(row));
        let lamp = self.maybe_bind(lamp);
        format!("; also {lamp} when {lamp} is some && {lamp}.id != input.id && ({condition}) {change}")
    }

    fn payload(&mut self) -> String {
        format!("{{ size = {}, is_met = {} }}", self.number(Row::Either), self.truth(Row::Either))
    }

    fn condition(&mut self, row: Row) -> String {
        // Within a longer condition, a test of the row is mostly outweighed by a part that needs the row too.
        let is_bare = row == Row::Either && self.draft.one_in(3);
        let form = if is_bare { self.draft.one_of(&["present", "absent"]) } else { "<condition>" };
        let condition = self.draft.expand_at(form, &self.place_of(row));
        self.maybe_bind(condition)
    }

    /// A condition as a value, which neither searches nor tests the addressed row.
    fn truth(&mut self, row: Row) -> String {
        let place = self.place_of(row).banning(&[TESTS_ROW, "(some ", "(all ", "unique("]).banning(&LISTS);
        let truth = self.draft.expand_at("<condition>", &place);
        self.maybe_bind(truth)
    }

    /// A number as a value. One that tests the addressed row reads no list.
    fn number(&mut self, row: Row) -> String {
        let may_test_row = self.draft.has(Construct::RelatedRows) && !self.draft.one_in(3);
        let place = self.place_of(row).banning(if may_test_row { &LISTS } else { &[TESTS_ROW] });

        let over_rows = self.draft.grammar.expand("<quantity>", &place, &mut self.draft.random);
        let number = over_rows.unwrap_or_else(|| self.draft.expand_at("<spare_quantity>", &place));
        self.maybe_bind(number)
    }

    /// A level of 0 or 1, so that the worlds stay few.
    fn level(&mut self, row: Row) -> String {
        format!("{}(({}).rem_euclid(2))", self.draft.expand("<level_type>"), self.number(row))
    }

    fn place_of(&self, row: Row) -> Place {
        self.place.banning(match row {
            Row::Present => &[],
            Row::Absent => &[NEEDS_ROW, "input.turn == 0"],
            Row::Either => &[NEEDS_ROW],
        })
    }

    fn maybe_bind(&mut self, value: String) -> String {
        if self.draft.one_in(3) { self.bind(value) } else { value }
    }

    /// Declares a `let`, and returns its name. No name begins with another.
    fn bind(&mut self, value: String) -> String {
        let name = format!("named{:02}", self.bindings.len());
        self.bindings.push(Binding { name: name.clone(), value });
        name
    }
}

fn add_view(draft: &mut Draft) {
    let keys = ["id", "other"].map(str::to_owned);
    let place = Place { inputs: keys.into(), ..draft.place_in_go() }.banning(&["elsewhere"]);
    let view = "view Chosen of Lamp { rows when <condition>; order none; fresh read_your_writes; show all; }";
    let view = draft.expand_at(view, &place);
    draft.outline.views.push(view.replace("input.id", "self.id").replace("input.other", "self.id"));
}

fn add_rule(draft: &mut Draft) {
    let place = Place { fields: draft.place_in_go().fields, ..draft.place_after("Go") }.banning(&[TESTS_ROW]);
    let side = draft.one_of(&["before.", "after."]);
    let rule = draft.expand_at("<kind> i: step of Lamp by Go: <condition>;", &place);
    draft.outline.rules.push(rule.replace("self.", side));
}
