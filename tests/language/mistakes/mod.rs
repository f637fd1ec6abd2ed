//! One error causes one message, at the smallest wrong token, with a remedy.

mod alone;
mod habits;
mod machines;
mod outside;
mod proposals;
mod queries;
mod rust_forms;
mod several;
mod standalone;
mod time;
mod together;

use selvedge_spec::source::{byte_range, lifecycles};
use selvedge_spec::{Analysis, Code, declare};
use std::collections::BTreeSet;

/// An earlier declaration of `LoomAgent`. It need not follow the model, because only the edits matter.
const LOOM_AGENT: &str = include_str!("loom_agent.txt");

/// One diagnostic: the code, the text under the caret and the help.
struct Diagnosed {
    code: Code,
    line: usize,
    column: usize,
    caret: String,
    message: String,
    help: Option<String>,
}

/// The diagnostics of a Rust file with one declaration.
fn diagnosed(text: &str) -> Vec<Diagnosed> {
    let tokens = lifecycles(text).expect("the text is made of tokens").remove(0);
    let Analysis { spans, diagnostics, .. } = declare(tokens);
    let diagnosed = diagnostics.into_iter().map(|problem| {
        let (line, column) = spans.position(problem.at);
        let caret = text[byte_range(&spans, problem.at)].to_owned();
        Diagnosed { code: problem.code, line, column: column + 1, caret, message: problem.message, help: problem.help }
    });
    diagnosed.collect()
}

/// Replaces a part of the text, which must occur exactly once.
fn edited(text: &str, find: &str, replace: &str) -> String {
    assert_eq!(text.matches(find).count(), 1, "`{find}` stands there once");
    text.replace(find, replace)
}

/// Errors that no edit of `LoomAgent` can cause.
const ELSEWHERE: &[(Code, &str)] = &[
    (
        Code::AmbiguousPayload,
        "context a { entity Door { key plate: Int; width: Int; states initial final Hung; }
         event Hung1 { width: Int }
         command Paint(plate: Int, width: String) on Door[plate] {
             hung when absent => create, set { width = 3 };
             gone otherwise => delete, emit Hung1;
         } }",
    ),
    (
        Code::NoBasis,
        "context a { entity Door { key plate: Int; states initial final Shut; }
         command Hang(plate: Int) on Door[plate] { hung when absent => create; stays otherwise => keep; }
         always was_shut: every step of Door: basis in Shut; }",
    ),
    (
        Code::NoWayBack,
        "context a { entity Door { key plate: Int; states initial Shut, Open; move open: any -> Open; resettable; }
         command Push(plate: Int) on Door[plate] { hung when absent => create; opened otherwise => move open; } }",
    ),
    (
        Code::OutOfRange,
        "context a { entity Door { key plate: Int; knocks: Int; states initial final Shut; move knock: any -> Shut; }
         command Knock(plate: Int) on Door[plate] {
             hung when absent => create, set { knocks = 0 };
             knocked otherwise => move knock, set { knocks = self.knocks + 1 };
         } }",
    ),
    (
        Code::BadMapping,
        "context a { entity Door { key plate: Int; states initial final Hung; } table Door { plate: uuid; }
         command Hang(plate: Int) on Door[plate] { hung when absent => create; stays otherwise => keep; } }",
    ),
    (
        Code::TwoReadings,
        "machine Door { tilt: i8 = 0; states initial final Shut; lean(by: i8): Shut => set { tilt = by / 2 }; }",
    ),
    (
        Code::SkippedCreation,
        "context a { entity Door { key plate: Int; states initial final Hung; }
         command Hang(plate: Int) on Door[plate] { hung when absent => create; stays otherwise => keep; }
         always was_hung: step of Door: after in Hung implies before in Hung; }",
    ),
    (
        Code::SkippedDeletion,
        "context a { entity Door { key plate: Int; states initial final Hung; }
         command Hang(plate: Int) on Door[plate] { hung when absent => create; gone otherwise => delete; }
         always stays: step of Door: before in Hung implies after in Hung; }",
    ),
    (
        Code::HiddenFieldInReply,
        "context a { entity Door { key plate: Int; pin: Int; states initial final Hung; } error Taken { pin: Int }
         command Hang(plate: Int) on Door[plate] { hung when absent => create, set { pin = 1 }; no otherwise => reject Taken; }
         view Doors of Door { fresh eventual; show { plate }; } }",
    ),
    (
        Code::CommandWithoutActor,
        "context a { actor guest; entity Door { key plate: Int; states initial final Hung; }
         command Hang(plate: Int) on Door[plate] { hung when absent => create; stays otherwise => keep; }
         view Doors of Door by guest { fresh eventual; } }",
    ),
    (
        Code::DeadEndState,
        "context a { entity Door { key plate: Int; states initial Hung; }
         command Hang(plate: Int) on Door[plate] { hung when absent => create; stays otherwise => keep; } }",
    ),
];

#[test]
fn every_code_is_given_by_some_text() {
    let mut given: BTreeSet<&str> = BTreeSet::new();
    for (code, text) in ELSEWHERE {
        let found = diagnosed(&format!("lifecycle! {{ {text} }}"));
        assert_eq!(found.iter().map(|diagnosed| diagnosed.code).collect::<Vec<_>>(), [*code], "{text}");
        given.insert(code.name());
    }
    given.extend(alone::codes());
    given.extend(queries::EDITS.iter().filter_map(|(.., code)| code.map(Code::name)));
    given.extend(time::EDITS.iter().chain(outside::EDITS).map(|(.., code)| code.name()));
    for (code, text) in [(Code::NestingTooDeep, deep(200)), (Code::TooManyCases, wide(12))] {
        let found = diagnosed(&format!("lifecycle! {{ {text} }}"));
        assert_eq!(found.iter().map(|diagnosed| diagnosed.code).collect::<Vec<_>>(), [code]);
        given.insert(code.name());
    }
    let missing: Vec<_> = Code::ALL.iter().map(|code| code.name()).filter(|code| !given.contains(code)).collect();
    assert!(missing.is_empty(), "no text for: {}", missing.join(", "));
}

/// A message repeats a computed key as it is written.
#[test]
fn a_message_shows_the_computed_key() {
    for key in ["(input.plate + 5) % 6", "min(input.plate, 3 - 1) * 2", "input.plate / 2 - (1 + input.plate % 9)"] {
        let found = diagnosed(&format!(
            "lifecycle! {{ context a {{ entity Door {{ key plate: Int; states initial final Hung; }}
             command Hang(plate: Int) on Door[plate] {{
                 hung when absent => create; gone when input.plate < 0 || input.plate > 9 => keep;
                 ends otherwise => delete, also Door[{key}] {{ delete }};
             }} }} }}"
        ));
        let is_shown = found.iter().any(|diagnosed| diagnosed.message.contains(&format!("`Door[{key}]`")));
        assert!(is_shown, "{key}: {:?}", found.iter().map(|diagnosed| &diagnosed.message).collect::<Vec<_>>());
    }
}

/// A guard inside this number of brackets.
fn deep(brackets: usize) -> String {
    let (open, close) = ("(".repeat(brackets), ")".repeat(brackets));
    format!(
        "context a {{ entity Door {{ key plate: Int; states initial final Hung; }}
         command Hang(plate: Int) on Door[plate] {{ hung when {open}absent{close} => create; stays otherwise => keep; }} }}"
    )
}

/// A command whose guards compare this number of inputs in pairs, and each with the key.
fn wide(inputs: usize) -> String {
    let declared: Vec<_> = (0..inputs).map(|index| format!(", i{index}: Int")).collect();
    let declared = declared.concat();
    let pairs = (1..inputs).map(|index| format!("input.i{} != input.i{index}", index - 1));
    let guard =
        pairs.chain((0..inputs).map(|index| format!("input.i{index} < input.plate"))).collect::<Vec<_>>().join(" && ");
    format!(
        "context a {{ entity Door {{ key plate: Int; states initial final Hung; }}
         command Hang(plate: Int{declared}) on Door[plate] {{ hung when absent => create; other when {guard} => keep; stays otherwise => keep; }} }}"
    )
}
