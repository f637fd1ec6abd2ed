//! Mistakes with the parameters and the order of views, with supplied values, and with isolation.

use super::{diagnosed, edited};
use selvedge_spec::Code::{self, BadQuery, BadSupplied, BreaksIsolation};

const SOURCE: &str = r"selvedge::lifecycle! { context shop {
    newtype Tenant(Int in 0..=9);
    supplied tenant: Tenant isolates;
    supplied user: String;
    record Id { tenant: Tenant, name: String }
    entity Account { key id: Tenant; states initial final Active; }
    entity Order {
        key id: Id;
        parent: Id;
        other: Id?;
        size: Int;
        note: String?;
        tags: List<Id>;
        states initial final Placed;
    }
    event Made { id: Id }
    error Full {}
    command Join(id: ref Account) on Account[id] { joined when absent => create; again otherwise => keep; }
    command Place(id: Id, parent: Id, other: Id?, size: Int, note: String?, tags: List<Id>) on Order[id] {
        again when present => keep;
        full when input.size > 9 => reject Full;
        placed otherwise => create, set { parent, other, size, note, tags }, emit Made;
    }
    view Orders(parent: Id, least: Int) of Order {
        rows when self.parent == input.parent && self.size >= input.least;
        order by size;
        fresh read_your_writes;
        show all;
    }
} }";

const GUARD: &str = "input.size > 9";
const VIEW: &str = "view Orders(parent: Id, least: Int) of Order";
const RANGE: &str = "self.size >= input.least";

/// A part of the declaration, its replacement, and the code of the one error, if there is one.
pub(super) const EDITS: &[(&str, &str, Option<Code>)] = &[
    (RANGE, "input.least < self.size && self.note is some", None),
    (RANGE, "self.size == input.least && self.id.name == input.parent.name", None),
    (RANGE, "self.size != input.least", None),
    (RANGE, "self.size + 1 >= input.least", Some(BadQuery)),
    (RANGE, "(self.size >= input.least || self.size == 0)", None),
    (RANGE, "(self.note is none || self.size >= input.least)", None),
    (RANGE, "!(self.size >= input.least)", None),
    (RANGE, "self.size >= 0", Some(BadQuery)),
    (RANGE, "self.size >= input.least && Order[self.parent] is some", None),
    (RANGE, "(Order[self.parent] is none || Order[self.parent].size != input.least)", None),
    (RANGE, "Order[self.parent] is some && Order[self.parent].size > input.least + 1", Some(BadQuery)),
    (RANGE, "self.size >= input.least && Order[input.parent] is some", Some(BadQuery)),
    (RANGE, "self.size >= input.least && Order[Id { tenant = 1, name = \"a\" }] is some", Some(BadQuery)),
    (RANGE, "self.size >= input.least && Account[1] is some", Some(BadQuery)),
    (RANGE, "self.size >= input.least && (some o in Order: o.parent == self.id)", None),
    (RANGE, "(some o in Order: o.parent == self.id && o.size > input.least)", None),
    (RANGE, "(some o in Order: o.id.name == self.id.name && o.size > input.least)", Some(BreaksIsolation)),
    (RANGE, "(some o in Order: o.other == input.parent && o.size == input.least)", None),
    (RANGE, "(some o in Order: o.parent != self.id && o.size == input.least)", Some(BreaksIsolation)),
    (RANGE, "(some o in Order: o.id.tenant == 1 && o.size == input.least)", Some(BreaksIsolation)),
    (RANGE, "(all o in Order: o.parent == self.id implies o.size > input.least)", None),
    (RANGE, "(all o in Order: o.size == input.least implies o.parent == self.id)", Some(BreaksIsolation)),
    (RANGE, "(some o in Order: o.parent == self.id || o.size == input.least)", Some(BadQuery)),
    (RANGE, "(some o in Order: o.parent == self.id && o.size + self.size > input.least)", Some(BadQuery)),
    (RANGE, "(some o in Order: o.id == self.id && some p in Order: p.size == input.least)", Some(BadQuery)),
    (RANGE, "(count(o in Order: o.parent == self.id) > input.least)", Some(BadQuery)),
    (RANGE, "self.state == input.least", Some(Code::TypeMismatch)),
    ("least: Int", "least: Int, state: OrderState", Some(BadQuery)),
    ("Join(id: ref Account", "Join(state: OrderState, id: ref Account", Some(Code::UnknownName)),
    (RANGE, "self.size >= input.least && len(self.tags) > 0", Some(BadQuery)),
    (RANGE, "self.size >= input.most", Some(Code::UnknownName)),
    ("(parent: Id, least", "(parent: Id?, least", Some(BadQuery)),
    ("least: Int", "least: Int as \"limit\"", Some(BadQuery)),
    ("least: Int", "least: Int, tenant: Tenant?", Some(BadQuery)),
    ("least: Int", "least: Int, tenant: Tenant", None),
    ("least: Int", "least: Int, tenant: Int", Some(BadSupplied)),
    ("least: Int", "least: Int as \"tenant\"", Some(Code::WireCollision)),
    ("by size", "by parent desc, size asc, state", None),
    ("by size", "by state, size", None),
    ("by size", "none", None),
    ("by size", "by size, note", Some(BadQuery)),
    ("by size", "by size, tags", Some(BadQuery)),
    ("by size", "by size, weight", Some(Code::UnknownName)),
    ("by size", "by self.size", Some(Code::Syntax)),
    ("by size", "by", Some(Code::Syntax)),
    ("show all", "show { id, size }", None),
    ("show all", "show { id }", Some(BadQuery)),
    ("show all", "show { size }", Some(BadQuery)),
    ("of Order {", "of Order by nobody {", Some(Code::UnknownName)),
    (VIEW, "actor a; view Orders(parent: Id, least: Int) of Order by a, b", Some(Code::UnknownName)),
    (VIEW, "actor a; view Orders(parent: Id, least: Int) of Order by a, a", Some(Code::DuplicateName)),
    (VIEW, "actor a; view Orders(parent: Id, least: Int) of Order by a,", Some(Code::Syntax)),
    (VIEW, "actor a; actor b; view Orders(parent: Id, least: Int) of Order by a | b", Some(Code::Syntax)),
    ("user: String;", "user: String?;", Some(BadSupplied)),
    ("user: String;", "user: Id;", Some(BadSupplied)),
    ("user: String;", "user: Tenant;", Some(BadSupplied)),
    ("user: String;", "user: String isolates;", Some(BadSupplied)),
    ("user: String;", "size: String;", Some(BadSupplied)),
    ("user: String;", "user: String; record Caller { a: Int }", Some(Code::NameCollision)),
    ("Tenant isolates", "Tenant", Some(Code::NoIsolation)),
    ("Join(id: ref Account", "Join(all: List<Tenant>, id: ref Account", Some(BadSupplied)),
    ("command Join(", "record Tree { id: Id, below: List<Tree> } command Join(tree: Tree, ", Some(BadSupplied)),
    (
        "event Made",
        "entity Plan { key id: Int; states initial final On; } command Add(id: Int) on Plan[id] { a when absent => create; b otherwise => keep; } event Made",
        Some(Code::SharedRows),
    ),
    (
        "event Made",
        "entity Plan { key id: Int; by: Id; states initial final On; } command Add(id: Int, by: Id) on Plan[id] { a when absent => create, set { by }; b otherwise => keep; } event Made",
        Some(BreaksIsolation),
    ),
    // Each pair differs in whether only the caller's rows count.
    (GUARD, "some o in Order: o.parent == input.parent", None),
    (GUARD, "some o in Order: o.parent != input.parent", Some(BreaksIsolation)),
    (GUARD, "some o in Order: o.id.tenant == input.id.tenant", None),
    (GUARD, "some o in Order: o.id.name == input.id.name", Some(BreaksIsolation)),
    (GUARD, "some o in Order: o.parent == input.id && o.size == 1", None),
    (GUARD, "some o in Order: o.parent == input.id || o.size == 1", Some(BreaksIsolation)),
    (GUARD, "all o in Order: o.parent == input.id implies o.size == 1", None),
    (GUARD, "all o in Order: o.parent == input.id && o.size == 1", Some(BreaksIsolation)),
    (GUARD, "some o in Order: o.other == input.id", None),
    (GUARD, "some o in Order: o.other == input.other", Some(BreaksIsolation)),
    (GUARD, "count(o in Order: o.parent == input.id) > 1", None),
    (GUARD, "count(o in Order: o.parent == o.id) > 1", Some(BreaksIsolation)),
    (GUARD, "sum(o.size for o in Order) > 1", Some(BreaksIsolation)),
    (GUARD, "unique(o.size for o in Order)", Some(BreaksIsolation)),
    (GUARD, "some o in Order: o.id == input.parent && some p in Order: p.parent == o.id", None),
    (GUARD, "some o in Order: o.id == input.parent && some p in Order: o.parent == input.id", Some(BreaksIsolation)),
    (GUARD, "some o in Order: Order[o.parent] is some && o.id == Order[o.parent].parent", Some(BreaksIsolation)),
    (GUARD, "some o in Order: o.id.tenant == 1", Some(BreaksIsolation)),
    (GUARD, "Account[input.id.tenant] is some", None),
    (GUARD, "Account[1] is some", Some(BreaksIsolation)),
    (GUARD, "Account[input.id.tenant + 1] is some", Some(BreaksIsolation)),
    ("set { parent,", "set { parent = { tenant = input.id.tenant, name = \"x\" },", None),
    ("set { parent,", "set { parent = { tenant = 1, name = \"x\" },", Some(BreaksIsolation)),
    ("set { parent,", "set { parent = { tenant = input.id.tenant / 2, name = \"x\" },", Some(BreaksIsolation)),
    ("set { parent,", "set { parent = { tenant = input.size, name = \"x\" },", Some(Code::TypeMismatch)),
    ("note, tags }", "note, tags = [input.id] }", None),
    ("note, tags }", "note, tags = [{ tenant = 1, name = \"x\" }] }", Some(BreaksIsolation)),
    ("size, note, tags }", "size = count(o in Order), note, tags }", Some(BreaksIsolation)),
    ("emit Made;", "emit Made { id = { tenant = 1, name = \"x\" } };", Some(BreaksIsolation)),
    ("emit Made;", "emit Made, also each o in Order: o.parent == input.id && o.id != input.id { delete };", None),
    (
        "emit Made;",
        "emit Made, also each o in Order: o.size == 0 && o.id != input.id { delete };",
        Some(BreaksIsolation),
    ),
];

#[test]
fn one_mistake_with_a_query_or_a_caller_gives_one_message() {
    assert!(diagnosed(SOURCE).is_empty(), "{}", diagnosed(SOURCE)[0].message);
    let mut wrong = Vec::new();
    for &(find, replace, code) in EDITS {
        let found = diagnosed(&edited(SOURCE, find, replace));
        if found.iter().map(|it| it.code).ne(code) {
            wrong.push(format!("{replace}: {:?}", found.iter().map(|it| (it.code, &it.message)).collect::<Vec<_>>()));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_query_can_have_several_actors() {
    let text = edited(SOURCE, VIEW, "actor a; actor b; view Orders(parent: Id, least: Int) of Order by a, b");
    let text = edited(&text, "context shop", r#"#[allow(command_without_actor, reason = "open")] context shop"#);
    assert!(diagnosed(&text).is_empty(), "{}", diagnosed(&text)[0].message);
}

#[test]
fn the_new_words_are_still_names() {
    for word in ["supplied", "isolates", "desc", "asc", "by", "limit"] {
        let text = format!(
            "selvedge::lifecycle! {{ context a {{
                actor {word};
                record Caller {{ {word}: Int }}
                record ListQuery {{ a: Caller }}
                entity E {{ key {word}: Int; a: ListQuery; states initial final On; }}
                command C({word}: Int, a: ListQuery) on E[{word}] by {word} reads a {{ {word} when absent => create, set {{ a }}; b otherwise => keep; }}
                view List of E {{ fresh eventual; }}
                view Sorted of E by {word} {{ order by {word} desc; fresh eventual; }}
            }} }}"
        );
        assert!(diagnosed(&text).is_empty(), "{word}: {}", diagnosed(&text)[0].message);
    }
}
