//! Changes of the parameters, the order and the actor of a view, and of supplied values.

use super::{compare, parse};
use selvedge_report::verdict::Exit;

const SOURCE: &str = "context shop.carts {
    actor till;
    newtype Tenant(String);
    supplied tenant: Tenant isolates;
    record CartId { tenant: Tenant, number: Int }
    entity Cart { key id: CartId; owner: String; size: Int; states initial final Open; }
    command Fill(id: CartId, owner: String, size: Int) on Cart[id] by till {
        made when absent => create, set { owner, size }; kept otherwise => keep;
    }
    view Carts(least: Int) of Cart { order by size; fresh eventual; rows when self.size >= input.least; }
    bound b { Cart: {CartId { tenant = \"a\", number = 1 }}; owner: {\"ann\"}; size: {1}; }
}";

#[test]
fn a_change_of_what_a_request_means_is_reported() {
    let old = parse(SOURCE).unwrap();
    let head = "least: Int) of Cart { order by size; fresh eventual; rows when";
    let with_owner = |parameter, test| head.replace("Int)", &format!("Int, {parameter})")) + test;
    let mut wrong = Vec::new();
    for (find, replace, exit, words) in [
        ("self.size >= input.least", "input.least <= self.size", Exit::Holds, ""),
        ("by size", "by size, id", Exit::Holds, ""),
        (
            head,
            &with_owner("owner: String?", " (input.owner is none || self.owner == input.owner) &&"),
            Exit::Holds,
            "new parameter `owner`",
        ),
        (head, &with_owner("owner: String", " self.owner == input.owner &&"), Exit::Violated, "new parameter `owner`"),
        (">= input", "> input", Exit::Violated, "`least` selects other rows"),
        ("least", "smallest", Exit::Violated, "no longer has the parameter `least`"),
        ("by size", "by size, id desc", Exit::Violated, "another order"),
        ("of Cart {", "of Cart by till {", Exit::Violated, "is now read by `till`"),
        ("actor till;", "actor till; supplied owner: String;", Exit::Violated, "now supplies `owner`"),
    ] {
        let compared = compare(&old, &parse(&SOURCE.replace(find, replace)).unwrap(), false, 2_000);
        let text = selvedge_checker::__private::diff::text(&compared, "old", "new");
        if compared.exit() != exit || !text.contains(words) {
            wrong.push(format!("{replace}: {text}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn only_an_actor_that_loses_its_access_is_broken() {
    for place in ["Cart[id]", "of Cart"] {
        let with = |actors: &str| {
            let declared: String = actors.split(", ").map(|actor| format!("actor {actor};")).collect();
            let text = SOURCE.replace(" by till", "").replace("actor till;", &declared);
            let text = text.replace(place, &format!("{place} by {actors}"));
            let allow = if place == "of Cart" { r#"#[allow(command_without_actor, reason = "open")]"# } else { "" };
            parse(&format!("{allow} {text}")).unwrap()
        };

        for (new, exit) in
            [("b, a", Exit::Holds), ("a, b, c", Exit::Holds), ("a", Exit::Violated), ("a, c", Exit::Violated)]
        {
            assert_eq!(compare(&with("a, b"), &with(new), false, 2_000).exit(), exit, "{place} by {new}");
        }
    }
}

#[test]
fn a_changed_search_never_passes() {
    let search = "some c in Cart: c.id.tenant == self.id.tenant && c in Open && c.size >= input.least";
    let old = SOURCE.replace("self.size >= input.least", search);
    let exit = |new: &str| compare(&parse(&old).unwrap(), &parse(new).unwrap(), false, 2_000).exit();

    assert_eq!(exit(&old), Exit::Holds);
    for new in ["c.size > input", "self.size >= input", "c.id.number >= input"] {
        assert_ne!(exit(&old.replace("c.size >= input", new)), Exit::Holds, "{new}");
    }
}

#[test]
fn comparisons_with_one_parameter_count_together() {
    let with = |operators: &[&str]| {
        let parts: Vec<_> = operators.iter().map(|operator| format!("self.size {operator} input.least")).collect();
        parse(&SOURCE.replace("self.size >= input.least", &parts.join(" && "))).unwrap()
    };

    for (old, new, exit) in [
        (&["<"][..], &["<=", "<"][..], Exit::Holds),
        (&["=="], &["<=", ">="], Exit::Holds),
        (&["<="], &["<=", "<"], Exit::Violated),
        (&[">="], &["<=", ">="], Exit::Violated),
    ] {
        assert_eq!(compare(&with(old), &with(new), false, 2_000).exit(), exit, "{old:?} to {new:?}");
    }
}

#[test]
fn an_event_that_leaves_or_enters_the_responses_breaks_clients() {
    let emitting = SOURCE.replace("set { owner, size };", "set { owner, size }, emit Filled;");
    let with =
        |word| parse(&emitting.replace("actor till;", &format!("actor till; event Filled {word} {{}}"))).unwrap();
    for (old, new, words) in [
        ("", "internal", "is now internal"),
        ("internal", "", "is no longer internal"),
        ("internal", "unordered internal", "is now unordered"),
        ("unordered", "", "is no longer unordered"),
    ] {
        let compared = compare(&with(old), &with(new), false, 2_000);
        let text = selvedge_checker::__private::diff::text(&compared, "old", "new");
        assert!(compared.exit() == Exit::Violated && text.contains(words), "{text}");
    }
}

#[test]
fn a_condition_on_another_row_is_compared_by_wire_names() {
    let with = |first: &str, second: &str, condition: &str| {
        let text = format!(
            r#"context a.b {{
                entity Shelf {{ key id: Int; states initial final {first} as "x", initial final {second} as "y"; }}
                entity Book {{ key id: Int; shelf: ref Shelf; states initial final Kept; }}
                command Build(id: Int) on Shelf[id] {{
                    low when absent && input.id < 0 => create in {first};
                    high when absent => create in {second};
                    known otherwise => keep;
                }}
                command Put(id: Int, shelf: ref Shelf) on Book[id] {{ ok when absent => create, set {{ shelf }}; known otherwise => keep; }}
                view Books of Book {{ rows when {condition}; order by id; fresh read_your_writes; show all; }}
            }}"#
        );
        parse(&text).unwrap()
    };

    for condition in ["Shelf[self.shelf] in Near", "!(Shelf[self.shelf] in Far)"] {
        let old = with("Near", "Far", condition);
        assert_eq!(compare(&old, &with("Near", "Far", condition), false, 2_000).exit(), Exit::Holds);
        assert_ne!(compare(&old, &with("Far", "Near", condition), false, 2_000).exit(), Exit::Holds, "{condition}");
    }
}

#[test]
fn no_command_of_an_example_mixes_tenants() {
    let old = "context test.shelves {
        newtype Tenant(String);
        supplied tenant: Tenant isolates;
        error Full {}
        record Id { tenant: Tenant, number: Int }
        entity Shelf { key id: Id; states initial final Open; }
        entity Book { key id: Id; shelf: Id; states initial final Kept; }
        command Build(id: Id) on Shelf[id] { built when absent => create; again otherwise => keep; }
        command Put(id: Id, shelf: Id) on Book[id] {
            full when count(b in Book: b.shelf == input.shelf) >= 4 => reject Full;
            put when absent => create, set { shelf };
            again otherwise => keep;
        }
    }";
    let new = old.replace(">= 4", ">= 3");
    let changes = compare(&parse(old).unwrap(), &parse(&new).unwrap(), false, 5_000).changes;

    let witnesses: Vec<_> = changes.iter().filter_map(|change| change.witness.as_deref()).collect();
    assert!(!witnesses.is_empty(), "{changes:?}");
    for witness in witnesses {
        let witness: serde_json::Value = witness.parse().unwrap();
        let commands = witness["path"].as_array().unwrap().iter().chain([&witness["command"]]);
        for put in commands.filter_map(|command| command.get("Put")) {
            assert_eq!(put["id"]["tenant"], put["shelf"]["tenant"], "{witness}");
        }
    }
}

#[test]
fn a_new_optional_input_is_absent_only_if_clients_choose_it() {
    let old = "context test.orders {
        #[allow(no_isolation, reason = \"there is one tenant\")]
        supplied user: String;
        entity Order { key id: Int; note: String?; states initial Open, final Paid; move pay: Open -> Paid; }
        event Placed { id: Int, note: String? }
        command Place(id: Int, note: String?) on Order[id] {
            placed when absent => create, set { note }, emit Placed;
            again otherwise => keep;
        }
        command Pay(id: Int) on Order[id] SOURCE { paid when in Open => move pay; stale when absent || present => keep; }
    }";
    for (input, [before, after], is_compatible) in [
        ("note", ["", ""], true),
        ("user", ["", ""], false),
        ("note", ["from Placed", "from Placed"], false),
        ("note", ["", "reads note"], false),
    ] {
        let new = old
            .replace("Pay(id: Int)", &format!("Pay(id: Int, {input}: String?)"))
            .replace("when in Open", &format!("when in Open && input.{input} is none"));
        let [old, new] = [old.replace("SOURCE", before), new.replace("SOURCE", after)].map(|it| parse(&it).unwrap());
        let compared = compare(&old, &new, false, 500);
        assert_eq!(compared.exit() == Exit::Holds, is_compatible, "{input} {after}: {compared:?}");
    }
}
