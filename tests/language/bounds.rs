//! Bounds: first worlds, and values that are records, lists or JSON.

use selvedge_spec::interpret::wire::encode_row;
use selvedge_spec::interpret::{Value, first_worlds, inputs};
use selvedge_spec::ir::{CommandId, System};
use selvedge_spec::{declare, source};

/// The system of a text, or its first problem with the help.
fn declared(text: &str) -> Result<System, String> {
    let found = declare(source::tokens(text).expect("tokens"));
    match found.diagnostics.first() {
        None => Ok(found.system.expect("a system without problems")),
        Some(problem) => {
            Err(format!("{}: {}\n{}", problem.code, problem.message, problem.help.as_deref().unwrap_or_default()))
        }
    }
}

/// Lamps that no command creates, and rooms that one does.
fn lamps(bound: &str) -> String {
    format!(
        "context example.lamps {{
            entity Lamp {{
                key lamp: Int; level: Int; note: String?;
                states initial Dark, Lit, final Broken;
                move light: Dark -> Lit; move dim: Lit -> Dark; move break: any -> Broken;
            }}
            entity Room {{ key room: Int; size: Int; owner: String?; states initial Free, final Let; move let: Free -> Let; }}
            error NoRow {{ number: Int }}
            command Push(lamp: Int) on Lamp[lamp] {{
                missing when absent    => reject NoRow {{ number = input.lamp }};
                lit     when in Dark   => move light;
                dark    when in Lit    => move dim, set {{ note = \"off\" }};
                broken  otherwise      => keep;
            }}
            command Drop(lamp: Int) on Lamp[lamp] {{
                missing when absent    => reject NoRow {{ number = input.lamp }};
                dropped otherwise      => move break;
            }}
            command Build(room: Int) on Room[room] {{ built when absent => create, set {{ size = 3 }}; stays otherwise => keep; }}
            command Rent(room: Int, owner: String) on Room[room] {{
                missing when absent    => reject NoRow {{ number = input.room }};
                rented  when in Free   => move let, set {{ owner }};
                taken   otherwise      => keep;
            }}
            bound small {{ Lamp: 2; Room: 1; owner: {{\"ann\"}}; {bound} }}
        }}"
    )
}

/// The rows of each first world as JSON.
fn first(bound: &str) -> Vec<String> {
    let system = declared(&lamps(bound)).unwrap_or_else(|problem| panic!("{problem}"));
    let worlds = first_worlds(&system, &system.bounds[0]);
    let row = |(entity, row)| encode_row(&system, entity, row).to_string();
    worlds.iter().map(|world| world.all_rows().map(row).collect::<Vec<_>>().join(" ")).collect()
}

#[test]
fn first_worlds_are_all_combinations() {
    assert_eq!(
        first("start { each Lamp in Dark { level = 1 } }"),
        [r#"{"lamp":1,"level":1,"state":"Dark"} {"lamp":2,"level":1,"state":"Dark"}"#]
    );
    // A row that is named by its key is not one of `each`.
    assert_eq!(
        first(
            "start { each Lamp in Dark { level = 1 }; Lamp[2] in {Lit, Broken} { level = 2, note = {none, \"a\"} } }"
        ),
        [
            r#"{"lamp":1,"level":1,"state":"Dark"} {"lamp":2,"level":2,"state":"Lit"}"#,
            r#"{"lamp":1,"level":1,"state":"Dark"} {"lamp":2,"level":2,"note":"a","state":"Lit"}"#,
            r#"{"lamp":1,"level":1,"state":"Dark"} {"lamp":2,"level":2,"state":"Broken"}"#,
            r#"{"lamp":1,"level":1,"state":"Dark"} {"lamp":2,"level":2,"note":"a","state":"Broken"}"#,
        ]
    );
    // Several blocks are alternatives, and a world that two of them describe is one.
    let blocks = "start { Lamp[1] in Dark { level = 1..=2 } } start { } start { Lamp[1] in Dark { level = 2 } };";
    assert_eq!(
        first(blocks),
        [r#"{"lamp":1,"level":1,"state":"Dark"}"#, r#"{"lamp":1,"level":2,"state":"Dark"}"#, "",]
    );
    // Where commands create rows, first rows agree with them.
    assert_eq!(
        first("start { Lamp[1] in Dark { level = 1 }; Room[1] in Let { size = 3, owner = \"ben\" } }"),
        [r#"{"lamp":1,"level":1,"state":"Dark"} {"owner":"ben","room":1,"size":3,"state":"Let"}"#]
    );
}

/// Invalid bounds, with the beginning of the message and a part of the help.
const REFUSED: &[(&str, &str, &str)] = &[
    (
        "start { Lamp[3] in Dark { level = 1 } }",
        "bad_bound: the bound `small` has no `Lamp` with the key 3",
        "give the entity more",
    ),
    ("start { Lamp[1] in Dark }", "bad_bound: this row of `Lamp` lacks its field `level`", "add `{ level = ... }`"),
    ("start { Lamp[1] in Dark { level = none } }", "bad_bound: `level` is never absent", "leave `none` out"),
    ("start { Lamp[1] in Dark { level = {} } }", "bad_bound: the domain of `level` is empty", "at least one"),
    ("start { Lamp[1] in Dark { height = 1 } }", "unknown_name: no field is called `height`", ""),
    ("start { Lamp[1] in Grey { level = 1 } }", "unknown_name: no state is called `Grey`", ""),
    ("start { Lam[1] in Dark { level = 1 } }", "unknown_name: no entity is called `Lam`", "did you mean `Lamp`?"),
    (
        "start { Lamp in Dark { level = 1 } }",
        "syntax: expected the key of the row, `[...]`, or `each` before the entity",
        "",
    ),
    ("start { Lamp[1] Dark { level = 1 } }", "syntax: expected `in`, found `Dark`", ""),
    (
        "start { Lamp[1] in Dark { level = 1 }; Lamp[1] in Lit { level = 1 } }",
        "bad_bound: this `start` has the row of `Lamp` already",
        "another `start`",
    ),
    (
        "start { each Lamp in Dark { level = 0..=999 } }",
        "bad_bound: 1000000 first worlds, more than",
        "fewer states and values",
    ),
    // Facts that follow from the commands.
    (
        "start { Room[1] in Let { size = 3 } }",
        "bad_bound: no command leaves a row of `Room` in `Let` without `owner`",
        "in `Let`, `owner` is present",
    ),
    (
        "start { Room[1] in Free { size = 3, owner = \"ann\" } }",
        "bad_bound: no command leaves a row of `Room` in `Free` with `owner = \"ann\"`",
        "in `Free`, `owner` is absent",
    ),
    (
        "start { Room[1] in Free { size = {3, 4} } }",
        "bad_bound: no command leaves a row of `Room` in `Free` with `size = 4`",
        "= 3",
    ),
];

#[test]
fn impossible_first_rows_are_refused_with_the_remedy() {
    for (bound, message, help) in REFUSED {
        let problem = declared(&lamps(bound)).expect_err(bound);
        assert!(problem.starts_with(message) && problem.contains(help), "{bound}\n{problem}");
    }
}

/// Without a brace, `start` and `up` are names as any other.
#[test]
fn new_words_stay_names() {
    let text = "context example.races {
        entity Race { key race: Int; start: Int; up: Int; states initial final Planned; }
        entity Lap { key start: Int; states initial final Planned; }
        command Plan(race: Int, start: Int, up: Int) on Race[race] { planned when absent => create, set { start, up }; again otherwise => keep; }
        command Add(start: Int) on Lap[start] { added when absent => create; again otherwise => keep; }
        bound small { Race: 1; Lap: 1; start: {5, 6}; up: {7}; start { Lap[1] in Planned; each Race in Planned { start = 5, up = 7 } } }
    }";
    let system = declared(text).unwrap_or_else(|problem| panic!("{problem}"));
    assert_eq!(inputs(&system.bounds[0], CommandId(0)).count(), 2);
    assert_eq!(first_worlds(&system, &system.bounds[0])[0].all_rows().count(), 2);
}

/// The values of the second input within a bound, as text.
fn values(ty: &str, bound: &str) -> Result<Vec<String>, String> {
    let text = format!(
        "context example.shop {{
            enum Colour {{ Red, Blue }}
            record Address {{ city: String, zip: Int? }}
            record Parcel {{ to: Address, colour: Colour, fragile: Bool }}
            newtype Tags(List<String>);
            entity Order {{ key order: Int; value: {ty}?; states initial final Placed; }}
            command Place(order: Int, value: {ty}) on Order[order] {{ placed when absent => create, set {{ value }}; again otherwise => keep; }}
            #[allow(unused_type, reason = \"one of them is\")]
            record Spare {{ to: Address, parcel: Parcel, tags: Tags }}
            bound small {{ Order: 1; {bound} }}
        }}"
    );
    let system = declared(&text)?;
    let ty = &system.commands[0].inputs[1].ty;
    let value = |value: &Value| selvedge_spec::interpret::wire::encode_value(&system, ty, value).to_string();
    Ok(inputs(&system.bounds[0], CommandId(0)).map(|input| value(input.0[1].as_ref().expect("a value"))).collect())
}

#[test]
fn records_lists_and_json_have_values() {
    let two = [r#"{"city":"a"}"#, r#"{"city":"a","zip":3}"#];
    let cases: &[(&str, &str, &[&str])] = &[
        ("Address", "value: {Address { city = \"a\" }, Address { city = \"a\", zip = 3 }};", &two),
        ("Address", "Address.city: {\"a\"}; Address.zip: {none, 3};", &two),
        ("Address", "String: {\"a\"}; Int: {3};", &two),
        ("Address", "zip: {none, 3};", &two),
        ("Tags", "", &["[]", r#"["a"]"#]),
        ("Json", "", &["1"]),
        ("Address", "city: {\"a\"}; zip: {none, 3};", &two),
        (
            "Parcel",
            "Address: {Address { city = \"a\", zip = none }}; Parcel.fragile: {true};",
            &[
                r#"{"colour":"Red","fragile":true,"to":{"city":"a"}}"#,
                r#"{"colour":"Blue","fragile":true,"to":{"city":"a"}}"#,
            ],
        ),
        ("List<String>", "value: {[], [\"a\", \"b\"]};", &["[]", r#"["a","b"]"#]),
        ("List<Bool>", "value: up to 1 of {true, false};", &["[]", "[true]", "[false]"]),
        ("Tags", "value: up to 2 of {\"a\"};", &["[]", r#"["a"]"#, r#"["a","a"]"#]),
        ("List<Int>", "value: up to 1 of 4..=5;", &["[]", "[4]", "[5]"]),
        (
            "Json",
            r#"value: {1, "a\n\"\\", null, true, [1, "a"], Json { b = [], a = Json { } }};"#,
            &["1", r#""a\n\"\\""#, "null", "true", r#"[1,"a"]"#, r#"{"a":{},"b":[]}"#],
        ),
    ];
    for (ty, bound, expected) in cases {
        let found = values(ty, bound).unwrap_or_else(|problem| panic!("{ty}: {bound}\n{problem}"));
        assert_eq!(found, *expected, "{ty}: {bound}");
    }
}

#[test]
fn wrong_values_are_refused_with_the_remedy() {
    let cases = [
        (
            "Address",
            "value: {\"a\"};",
            "bad_bound: expected `Address`, found a string",
            "write a record: `Address { field = ... }`",
        ),
        (
            "Address",
            "value: {Parcel { city = \"a\" }};",
            "bad_bound: expected `Address`, found `Parcel`",
            "write `Address { ... }`",
        ),
        (
            "Address",
            "value: {Address { zip = 1 }};",
            "bad_bound: this `Address` lacks its field `city`",
            "add `city = ...`",
        ),
        ("Address", "value: {Address { town = 1 }};", "unknown_name: no field is called `town`", ""),
        ("Address", "Address.town: {\"a\"};", "unknown_name: no field is called `town`", ""),
        (
            "Address",
            "Address.city: {\"a\", \"b\"}; Address.zip: 0..=9998;",
            "bad_bound: the fields of `Address` have 19998 combinations",
            "list those",
        ),
        ("List<String>", "value: {\"a\"};", "bad_bound: expected `List<String>`, found a string", "write a list"),
        ("List<String>", "value: {[1]};", "type_mismatch: expected `String`, found an integer", ""),
        (
            "List<Int>",
            "value: up to 9 of 0..=9;",
            "bad_bound: over 10000 lists have up to 9 of 10 elements",
            "allow fewer elements",
        ),
        ("List<Int>", "value: up to 9999 of {1};", "bad_bound: the lists of up to 9999 elements contain over", "fewer"),
        ("Int", "value: up to 2 of {1};", "bad_bound: `value` is a `Int`, not a list", "write its values"),
        ("Json", "value: {Red};", "bad_bound: expected a JSON value", "Json { key = ... }"),
    ];
    for (ty, bound, message, help) in cases {
        let Err(problem) = values(ty, bound) else { panic!("{ty}: {bound} is accepted") };
        assert!(problem.starts_with(message) && problem.contains(help), "{ty}: {bound}\n{problem}");
    }
}

#[test]
fn a_count_gives_record_keys_one_tenant_unless_the_bound_lists_more() {
    let keys = |fields: &str, entries: &str| {
        let system = declared(&format!(
            "context example.shelves {{
                newtype Shop(String);
                supplied shop: Shop isolates;
                record Place {{ aisle: String, number: Int }}
                record ShelfId {{ {fields} }}
                entity Shelf {{ key id: ShelfId; states initial final Built; }}
                command Build(id: ShelfId) on Shelf[id] {{ built when absent => create; known otherwise => keep; }}
                command Look(id: ShelfId, near: Place) on Shelf[id] {{ seen when absent || present => keep; }}
                bound few {{ Shelf: 3; near: {{Place {{ aisle = \"x\", number = 9 }}}}; {entries} }}
            }}"
        ));
        let system = system.unwrap_or_else(|problem| panic!("{problem}"));
        let ty = &system.entities[0].key.ty;
        let keys = system.bounds[0].keys[0].iter();
        keys.map(|key| selvedge_spec::interpret::wire::encode_value(&system, ty, &key.into())).collect::<Vec<_>>()
    };
    let shelf = |shop: &str, name: &str| serde_json::json!({"shop": shop, "name": name});

    assert_eq!(keys("name: String, shop: Shop", ""), [shelf("a", "a"), shelf("a", "b"), shelf("a", "c")]);
    assert_eq!(
        keys("shop: Shop, name: String", r#"Shop: {"x", "y"};"#),
        [shelf("x", "a"), shelf("y", "a"), shelf("x", "b")]
    );
    assert_eq!(
        keys("shop: Shop, place: Place", "")[2],
        serde_json::json!({"shop": "a", "place": {"aisle": "a", "number": 3}})
    );
}

#[test]
fn a_bound_is_refused_by_the_number_of_its_commands_and_by_the_length_of_its_values() {
    let long_list = format!("[{}]", vec!["1"; 5_000].join(", "));
    let long_text = format!("{:?}", "a".repeat(160_000));
    let with = |inputs: &str, entries: &str| {
        declared(&format!(
            "context c {{
                #[allow(unused_type, reason = \"only some cases have it\")]
                record Pair {{ n: Int, l: List<Int> }}
                entity E {{ key id: Int; states initial final A; }}
                command Add(id: Int, {inputs}) on E[id] {{ made when absent => create; no otherwise => keep; }}
                bound b {{ E: 1; {entries} }}
            }}"
        ))
    };
    let flags = (0..20).map(|index| format!("f{index}: Bool")).collect::<Vec<_>>().join(", ");

    assert!(with("n: Int, m: Int", "n: 1..=1000; m: 1..=1000;").is_ok());
    for (inputs, entries, expected) in [
        ("n: Int, m: Int", "n: 0..=1000; m: 1..=1000;".to_owned(), "has 1001000 commands, more than the limit"),
        (&flags, String::new(), "has 1048576 commands"),
        ("n: Int, l: List<Int>", format!("n: 0..=9000; l: {{{long_list}}};"), "values in its commands"),
        ("n: Int, t: String", format!("n: 0..=9000; t: {{{long_text}}};"), "values in its commands"),
        ("n: Int, l: List<Int>", "n: 0..=9000; l: up to 99 of {1};".to_owned(), "values in its commands"),
        ("p: Pair", format!("n: 0..=9000; l: {{{long_list}}};"), "`Pair` have 9001 combinations"),
        ("l: List<List<Int>>", format!("l: up to 999 of {{{long_list}}};"), "contain over 1000000 values"),
    ] {
        let problem = with(inputs, &entries).map(drop).expect_err(inputs);
        assert!(problem.starts_with("bad_bound") && problem.contains(expected), "{inputs}: {problem}");
    }

    let first_rows = format!("start {{ Lamp[1] in Dark {{ level = 0..=9000, note = {long_text} }} }}");
    let problem = declared(&lamps(&first_rows)).map(drop).unwrap_err();
    assert!(problem.contains("values in its commands and first worlds"), "{problem}");
}

#[test]
fn many_parts_within_the_limits_are_refused_together() {
    let each = |count, item: &dyn Fn(usize) -> String| (0..count).map(item).collect::<String>();
    let command = |index| {
        format!(
            "command Add{index}(id: Int, l: List<Int>) on E[id] {{ made when absent => create; no when in A => move end; kept otherwise => keep; }}"
        )
    };
    let bound = |index| format!("bound b{index} {{ E: 1; l: up to 1400 of {{1}}; }}");
    let either_state = each(17, &|index| format!("E[{}] in {{A, B}};", index + 1));
    let first_rows = format!("bound b {{ E: 1..=5000; l: {{[]}}; start {{ each E in A; {either_state} }} }}");

    for (items, expected) in [
        (each(150, &command) + &bound(0), "the bounds list over 10000000 values"),
        (command(0) + &each(150, &bound), "the bounds list over 10000000 values"),
        (command(0) + &first_rows, "values in its commands and first worlds"),
    ] {
        let entity = "entity E { key id: Int; states initial A, final B; move end: A -> B; }";
        let problem = declared(&format!("context c {{ {entity} {items} }}")).map(drop).unwrap_err();
        assert!(problem.starts_with("bad_bound") && problem.contains(expected), "{problem}");
    }
}
