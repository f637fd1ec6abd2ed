//! The keys of lamps: records, tenants, and what tells one key from another.

use crate::generator::Construct;
use crate::generator::draft::{CHANGES, Draft};
use crate::generator::grammar::Place;
use crate::generator::outline::Sender;

pub(super) fn add(draft: &mut Draft) {
    search_all_tenants(draft);
    draft.grammar.add("number", &["$"]);
    draft.input("other", "ref Lamp", "");

    if draft.has(Construct::RecordKeys) {
        if !draft.has(Construct::Tenants) && draft.one_in(4) {
            add_links(draft);
        } else {
            use_records(draft);
        }
    }
    if draft.has(Construct::Tenants) {
        draft.outline.definitions.push("supplied tenant: Tenant isolates;".to_owned());
    }
    search_own_tenant(draft);
    if draft.has(Construct::DistinctKeys) {
        tell_keys_apart(draft);
        if draft.has(Construct::RelatedRows) && !draft.has(Construct::Tenants) && draft.one_in(3) {
            add_seats(draft);
        }
    }
}

/// From now on, searches are limited to the caller's tenant, if there are tenants.
pub(super) fn search_own_tenant(draft: &mut Draft) {
    if draft.has(Construct::Tenants) {
        draft.grammar.set("own", &["$.id.tenant == input.id.tenant && "]);
        draft.grammar.set("if_own", &["$.id.tenant == input.id.tenant implies "]);
    }
}

/// From now on, searches are not limited to a tenant.
pub(super) fn search_all_tenants(draft: &mut Draft) {
    draft.grammar.set("own", &[""]);
    draft.grammar.set("if_own", &[""]);
}

/// Returns true if the keys of lamps are numbers.
pub(super) fn are_numbers(draft: &Draft) -> bool {
    draft.outline.entities[0].keys.is_empty()
}

/// Makes the key a record, flat or nested. The second key differs from the first only in its first or its last part.
fn use_records(draft: &mut Draft) {
    draft.define("Tenant", "newtype Tenant(String);");
    let is_nested = draft.one_in(3);
    if is_nested {
        draft.define("Place", "record Place { lit: Bool, number: Int }");
        draft.define("Key", "record Key { tenant: Tenant, place: Place }");
        draft.grammar.set("number", &["$.place.number"]);
        draft.grammar.add("part", &["tenant", "place", "place.number"]);
        draft.grammar.add("key_of", &["{ tenant = input.id.tenant, place = $.place }"]);
        draft.grammar.add(
            "built",
            &[
                "Key { tenant = input.id.tenant, place = $.place }",
                "Key { tenant = input.id.tenant, place = Place { lit = input.id.place.lit, number = $.place.number } }",
            ],
        );
    } else {
        draft.define("Key", "record Key { tenant: Tenant, number: Int }");
        draft.grammar.set("number", &["$.number"]);
        draft.grammar.add("part", &["tenant", "number"]);
        draft.grammar.add("key_of", &["{ tenant = input.id.tenant, number = $.number }"]);
        draft.grammar.add("built", &["Key { number = $.number, tenant = input.id.tenant }"]);
    }

    let key = |(tenant, number): (&str, u8)| {
        if is_nested {
            format!("Key {{ tenant = \"{tenant}\", place = Place {{ lit = true, number = {number} }} }}")
        } else {
            format!("Key {{ tenant = \"{tenant}\", number = {number} }}")
        }
    };
    let keys = draft.one_of(&[[("a", 1), ("a", 2), ("b", 1), ("b", 2)], [("a", 1), ("b", 1), ("a", 2), ("b", 2)]]);
    let lamp = draft.entity_mut("Lamp");
    lamp.key_type = String::from("Key");
    lamp.keys = keys.map(key).into();

    // Both sides of a comparison take the same part.
    let part = draft.expand("<part>");
    draft.grammar.set("part", &[&part]);
    draft.grammar.add("pair", &["x.id.<part> <is> y.id.<part>"]);
    draft.grammar.add(
        "test",
        &["input.other <is> input.id", "input.other.<part> <is> input.id.<part>", "input.id <is> <built:input.other>"],
    );

    if draft.has(Construct::BuiltKeys) {
        look_up_built_keys(draft);
    }
}

/// Names the lamp that has the tenant of the addressed one and the rest of another key.
fn look_up_built_keys(draft: &mut Draft) {
    let key = draft.expand_at(
        "<built:input.other>",
        &Place { inputs: ["id", "other"].map(str::to_owned).into(), ..Place::default() },
    );
    let row = format!("Lamp[{key}]");
    let tests = [format!("{row} in <states>"), format!("({row} is some && {row}.level <op> input.n)")];

    let grammar = &mut draft.grammar;
    grammar.add("test", &[&tests[0], &tests[1]]);
    grammar.add("change", &[&format!("set {{ level = {row}.level }}«{row} is some»")]);
    grammar.add(
        "also",
        &[
            &format!("also {row} {{ <change><also_emit> }}«input.id != {key} && {row} is some»<changes_rows>"),
            &format!("also {row} {{ create, set {{ <new_lamp> }} }}«input.id != {key} && {row} is none»<changes_rows>"),
        ],
    );
    let test = &tests[usize::from(draft.one_in(2))];
    draft.outcome("Go", &format!("found when in S<bit> && {test} => {CHANGES}"));
}

/// Adds an entity whose key consists of keys of lamps. The second of them can be optional.
fn add_links(draft: &mut Draft) {
    let is_optional = draft.one_in(3);
    let keys = if is_optional {
        draft.define("Ends", "record Ends { one: Int, two: Int? }");
        ["one = 1, two = 1", "one = 2", "one = 2, two = 1", "one = 1"]
    } else {
        draft.define("Ends", "record Ends { one: Int, two: Int }");
        ["one = 1, two = 2", "one = 2, two = 1", "one = 1, two = 1", "one = 2, two = 2"]
    };

    let link = draft.entity("Link", &["initial final S0"], &[]);
    link.key_type = String::from("Ends");
    link.keys = keys.map(|key| format!("Ends {{ {key} }}")).into();
    let rows = if is_optional { 3 } else { draft.one_of(&[2, 4]) };
    draft.set_rows("Link", rows);

    let linked = if draft.has(Construct::BuiltKeys) {
        let other = if is_optional { "one = input.id.one" } else { "one = input.id.two, two = input.id.one" };
        &format!("linked when absent && Link[Ends {{ {other} }}] is none => create")
    } else if draft.has(Construct::RelatedRows) {
        "linked when absent && Lamp[input.id.one] in <states> && count(w in Link) < 2 => create"
    } else {
        "linked when absent => create"
    };
    draft.grammar.add("claim", &["count(w in Link) == 2 && <links>", "count(w in Link) == 1 && <links>"]);
    draft.grammar.add("world", &["<links>"]);
    draft.command("Join", "Link", Sender::Client, &[linked, "kept when absent || present => keep"]);
    draft.grammar.add(
        "links",
        &[
            "(some w in Link: w.id.one <is> w.id.two)",
            "(all w in Link: all v in Link: w.id.one <is> v.id.one)",
            "(some w in Link: all v in Link: w.id.two <is> v.id.two)",
        ],
    );
}

/// Adds an entity with keys at the ends of a Rust integer, and a command that looks for a neighbour beyond them.
fn add_seats(draft: &mut Draft) {
    let (numbers, step) = draft.one_of(&[([0, 1, 2, 255], "- 1"), ([255, 254, 253, 0], "+ 1")]);
    let is_record = draft.has(Construct::BuiltKeys);
    if is_record {
        draft.define("SeatKey", "record SeatKey { number: u8 }");
    }
    let key = |number: &str| if is_record { format!("SeatKey {{ number = {number} }}") } else { number.to_owned() };

    let seat = draft.entity("Seat", &["initial final S0"], &[]);
    seat.key_type = String::from(if is_record { "SeatKey" } else { "u8" });
    seat.keys = numbers.map(|number: u8| key(&number.to_string())).into();
    draft.set_rows("Seat", 2);

    let neighbour = key(&format!("input.id{} {step}", if is_record { ".number" } else { "" }));
    let adjacent = format!("adjacent when Seat[{neighbour}] is some => keep");
    draft.command("Sit", "Seat", Sender::Client, &["sat when absent => create", &adjacent, "kept otherwise => keep"]);
}

fn tell_keys_apart(draft: &mut Draft) {
    let grammar = &mut draft.grammar;
    grammar.add("test", &["<number:input.id> != 2", "<number:input.other> <order> <number:input.id>"]);
    grammar.add("row", &["<number:$.id> <is> 2"]);
    grammar.add("pair", &["(<number:x.id> <order> <number:y.id> && <lamp:x> && <lamp:y>)"]);
    grammar.add("world", &["sum(<number:x.id> for x in Lamp: <own:x><lamp:x>) != 1"]);

    if are_numbers(draft) {
        draft.grammar.add("constant_key", &["1", "2"]);
        draft.grammar.add(
            "world",
            &[
                "Lamp[<constant_key>] in <states>",
                "Lamp[<constant_key>] is <presence>",
                "(some x in Lamp: Lamp[x.id - 1] in <states>)",
                "(Lamp[input.id <plus_one>] is <presence>)",
            ],
        );
        if draft.one_in(2) {
            draft.input("other", "ref Lamp", "{<constant_key>}");
        }
    }
}
