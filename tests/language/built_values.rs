//! Values that a command builds or makes sure of: records, tested optional values, quotients and stored conditions.

use selvedge_spec::ir::System;
use selvedge_spec::print::Printer;
use selvedge_spec::{Code, declare, format, source};

/// A declaration with one more outcome of `Go`, and more items.
fn text(outcome: &str, items: &str) -> String {
    format!(
        r#"context built {{
            newtype Tenant(String);
            supplied tenant: Tenant isolates;
            newtype Count(Int in 0..=9);
            record Id {{ tenant: Tenant, name: String, rank: Count }}
            entity Item {{
                key id: Id; next: Id?; label: String; count: Count; is_low: Bool; until: Timestamp;
                states initial final Kept;
            }}
            event Named {{ name: String }}
            command Make(id: Id, next: Id?, until: Timestamp) on Item[id] {{
                made when absent => create, set {{ next, until, label = "", count = 0, is_low = true }}, emit Named {{ name = "" }};
                again otherwise => keep;
            }}
            command Go(id: Id, tenant: Tenant, name: String, alias: String?, rank: Count, part: Count, any: Int) on Item[id] {{
                missing when absent => keep;
                {outcome};
                rest otherwise => keep;
            }}
            {items}
        }}"#
    )
}

fn analysed(text: &str) -> Result<System, Vec<Code>> {
    let analysis = declare(source::tokens(text).expect("tokens"));
    let codes = |analysis: Box<selvedge_spec::Analysis>| analysis.diagnostics.iter().map(|it| it.code).collect();
    analysis.into_valid().map(|(system, _)| system).map_err(codes)
}

/// The outcome as the printer writes it.
fn printed(system: &System) -> String {
    let command = &system.commands[1];
    let (printer, outcome) = (Printer::new(system).in_command(command), &command.outcomes[1]);
    format!("it when {} => {}", printer.guard(outcome.guard.as_ref()), printer.effects_in_full(outcome).join(", "))
}

/// Outcomes of which the first is accepted, and the second refused. `«one¦other»` marks where they differ.
const PAIRS: &[(&str, Code)] = &[
    // Records.
    ("Item[Id { tenant«¦ = \"a\"», name, rank }] is some => keep", Code::BreaksIsolation),
    ("Item[Id { tenant, name«, rank¦» }] is some => keep", Code::MissingPayload),
    ("Item[Id { tenant, name, rank«¦, age = 1» }] is some => keep", Code::UnknownName),
    ("Item[«Id¦Count» { tenant, name, rank }] is some => keep", Code::TypeMismatch),
    ("Item[Id { tenant, name = input.«name¦any», rank }] is some => keep", Code::TypeMismatch),
    ("«input.alias is some && ¦»Item[Id { tenant, name = input.alias, rank }] is some => keep", Code::MayBeAbsent),
    ("Item[Id { tenant, name, rank = Count(«Int(input.rank)¦input.any» + 1) }] is some => keep", Code::OutOfRange),
    ("self.id «==¦<» Id { tenant, name, rank = 3 } => keep", Code::TypeMismatch),
    ("Id { tenant, name, rank } != «input.id¦Id { tenant, name, rank }» => keep", Code::TypeMismatch),
    ("(some x in Item: «x.id¦x.next» «==¦!=» Id { tenant, name, rank }) => keep", Code::BreaksIsolation),
    ("input.any > 0 => set { next = «Id¦Named» { tenant, name, rank } }", Code::UnknownName),
    // No row is changed twice.
    (
        "input.id != Id { tenant, name, rank = «input.rank¦input.part» } && Item[Id { tenant, name, rank }] is some \
         => clear { next }, also Item[Id { tenant, name, rank }] { delete }",
        Code::BadEffect,
    ),
    (
        "input.name != «input.id.name¦self.label» && Item[Id { tenant, name, rank }] is some \
         => clear { next }, also Item[Id { tenant, name, rank }] { delete }",
        Code::BadEffect,
    ),
    (
        "input.id.rank == 0 && Item[Id { tenant, name, rank = 1 }] is some && Item[Id { tenant, name, rank = «2¦1» }] is some \
         && input.id != Id { tenant, name, rank = 1 } && input.id != Id { tenant, name, rank = 2 } \
         => keep, also Item[Id { tenant, name, rank = 1 }] { delete }, also Item[Id { tenant, name, rank = «2¦1» }] { delete }",
        Code::BadEffect,
    ),
    // The key of a new row fits its type.
    (
        "input.rank < «9¦10 - 0» && input.any > 0 && Item[Id { tenant, name, rank = input.rank + 1 }] is none \
         => keep, also Item[Id { tenant, name, rank = input.rank + 1 }] \
         { create, set { label = \"\", count = 0, is_low = true, until = self.until } }",
        Code::OutOfRange,
    ),
    // Optional values.
    ("input.alias is «some¦none» => set { label = input.alias }", Code::MayBeAbsent),
    ("input.alias is some «&&¦||» input.any > 0 => keep, emit Named { name = input.alias }", Code::MayBeAbsent),
    ("input.alias «==¦!=» input.name => set { next = { tenant, name = input.alias, rank } }", Code::MayBeAbsent),
    // Divisors.
    ("input.rank != «0¦1» => set { count = self.count / Int(input.rank) }", Code::TypeMismatch),
    ("input.any «>¦!=» 0 => set { count = self.count % input.any % 10 }", Code::TypeMismatch),
    ("«1¦0» <= input.any && 7 / input.any > 1 => keep", Code::TypeMismatch),
    ("input.rank > 0 => set { count = self.count / «Int(input.rank)¦input.rank» }", Code::TypeMismatch),
    ("input.any > 0 => set { count = «9¦10» / input.any }", Code::OutOfRange),
    ("input.any > 0 && input.any <= «10¦11» => set { count = Count(99 % input.any) }", Code::OutOfRange),
    (
        "input.rank > 0 && input.part <= input.rank«¦ + 1» => set { count = self.count * Int(input.part) / Int(input.rank) }",
        Code::OutOfRange,
    ),
    // Stored conditions.
    ("input.any > 0 => set { «is_low¦label» = (self.count < 3 || input.alias is none) }", Code::TypeMismatch),
    ("input.any > 0 => set { «is_low¦label» = self.is_low implies (self.count < 3) }", Code::TypeMismatch),
    ("input.any > 0 => set { «is_low¦label» = (self.count < 3) implies (input.alias is none) }", Code::TypeMismatch),
    ("input.any > 0 => set { is_low = «!self.is_low¦!present» }", Code::TypeMismatch),
];

/// `Tag` has fewer fields than `Item`, so a field of an item is none of a tag.
#[test]
fn a_condition_on_a_bound_row_may_compare_the_fields_of_any_other_row() {
    let tags = "entity Tag { key id: Id; states initial final Hung; }
        command Hang(id: Id) on Tag[id] { hung when absent => create; again otherwise => keep; }";
    for other in ["self.label", "x.label", "input.name", "Item[input.id].label"] {
        for comparison in [format!("{other} == t.id.name"), format!("t.id.name == {other}")] {
            let with = |tie: &str| {
                let guard = format!("some x in Item: x.id == input.id && (some t in Tag: {comparison}{tie})");
                analysed(&text(&format!("it when Item[input.id] is some && ({guard}) => keep"), tags)).err()
            };
            assert_eq!(with(" && t.id.tenant == input.tenant"), None, "{comparison}");
            assert_eq!(with(""), Some(vec![Code::BreaksIsolation]), "{comparison}");
        }
    }
}

#[test]
fn each_condition_of_a_value_is_needed() {
    for (both, code) in PAIRS {
        let [right, wrong] = [0, 1].map(|side| {
            let parts = both.split(['«', '»']).map(|part| part.split('¦').nth(side).unwrap_or(part));
            format!("it when {}", parts.collect::<String>())
        });
        let system = analysed(&text(&right, "")).unwrap_or_else(|codes| panic!("{right}: {codes:?}"));
        assert_eq!(analysed(&text(&wrong, "")).err().as_deref(), Some(&[*code][..]), "{wrong}");

        let again = analysed(&text(&printed(&system), "")).unwrap_or_else(|codes| panic!("{right}: {codes:?}"));
        assert_eq!(printed(&again), printed(&system));
    }
}

#[test]
fn a_constant_record_stands_wherever_a_record_can() {
    let constants = r#"const FIRST = Id { tenant = "a", name = NAME, rank = 1 }; const NAME = "ann";"#;
    let with = |record: &str| {
        let items = format!(
            "{constants} never gone: Item[{record}] is none && (some x in Item: x.next == {record});
             bound one {{ Item: {{{record}}}; Id: {{{record}}}; Tenant: {{\"a\"}}; String: {{\"a\"}}; Count: {{1}}; Int: {{1}};
                 until: {{now}}; }}"
        );
        let system = analysed(&text("it when input.any > 0 => keep", &items)).expect("it is valid");
        (Printer::new(&system).rule(&system.rules[0].body), system.bounds[0].keys.clone())
    };
    assert_eq!(with("FIRST"), with(r#"Id { rank = 1, name = "ann", tenant = "a" }"#));

    for (constant, code) in [
        (r#"Id { tenant = "a", name = 1, rank = 1 }"#, Code::TypeMismatch),
        (r#"Id { tenant = "a", name = input.name, rank = 1 }"#, Code::TypeMismatch),
        (r#"Id { tenant = "a", rank = 1 }"#, Code::MissingPayload),
    ] {
        for uses in ["", "never one: Item[WRONG] is some; never two: Item[WRONG] is none;"] {
            let found = analysed(&text("it when input.any > 0 => keep", &format!("const WRONG = {constant}; {uses}")));
            assert_eq!(found.err(), Some(vec![code]), "{constant} {uses}");
        }
    }
}

/// The braces after a variant or a constant are those of the command or of the `also`.
#[test]
fn a_block_is_no_record() {
    let text = "context blocks {
        enum Kind { Spot, Plain }
        record Spot { floor: Int }
        entity Item { key id: Int; kind: Kind; spot: Spot; until: Timestamp; states initial final Kept; }
        command Make(id: Int, kind: Kind, spot: Spot, until: Timestamp) on Item[id] {
            made when absent => create, set { kind, spot, until }, also each x in Item: x.kind == Spot { delete };
            again otherwise => keep, also each x in Item: x.id != input.id && x.spot == Spot { floor = 1 } { delete };
        }
        command Drop(id: Int) on Item[id] due self.until when self.kind == Spot { dropped otherwise => delete; }
        command Lift(id: Int) on Item[id] due self.until when self.spot == Spot { floor = 1 } { lifted otherwise => delete; }
    }";
    let formatted = format::life(text).expect("it can be formatted");
    assert!(formatted.contains("when self.spot == Spot { floor = 1 } {"), "{formatted}");
    assert_eq!(analysed(&formatted).map(|system| system.commands.len()), Ok(3));
}

#[test]
fn records_that_double_at_each_level_are_refused() {
    let levels = |item: &dyn Fn(usize, usize) -> String| (1..40).map(|n| item(n, n - 1)).collect::<String>();
    let records = levels(&|n, inner| format!("record R{n} {{ a: R{inner}, b: R{inner} }}"));
    let constants = levels(&|n, inner| format!("const C{n} = R{n} {{ a = C{inner}, b = C{inner} }};"));

    for (leaf, key, more, code) in [
        ("Bool", "Int", "bound b { Item: 1; }".to_owned(), Code::BadBound),
        ("Int", "R39", "bound b { Item: 1; }".to_owned(), Code::BadBound),
        ("Int", "Int", format!("const C0 = R0 {{ a = 1 }}; {constants}"), Code::NestingTooDeep),
    ] {
        let found = analysed(&format!(
            "context deep {{ record R0 {{ a: {leaf} }} {records} entity Item {{ key id: {key}; states initial final Kept; }}
             command Make(id: {key}, r: R39) on Item[id] {{ made when absent => create; again otherwise => keep; }} {more} }}"
        ));
        assert!(found.err().is_some_and(|codes| codes.contains(&code)), "{leaf} {key} {code}");
    }
}
