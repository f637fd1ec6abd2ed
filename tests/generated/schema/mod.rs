//! The JSON Schema of `selvedge export schema` accepts exactly what the generated decoders accept.
//!
//! The documents are commands, replies, rows and view rows of the generated code. Most of them are mutated: a key is
//! removed, added or renamed, or a value is replaced. The mutations exclude differences that JSON Schema cannot
//! express: it treats `1.0` as `1`, and it sees no duplicate keys.

mod conditions;
mod crd;
mod declaration;
mod documents;
mod openapi;
mod rows;
mod texts;

use documents::{Dice, change, originals};
use jsonschema::Validator;
use selvedge::wire::{Decode, from_value};
use selvedge_model::loom_agent::{AnyLoomAgent, Command, LoomAgentSpec, LoomAgentsRow, Reply, SOURCE};
use selvedge_spec::ir::System;
use selvedge_spec::{declare, export, source};
use selvedge_tests::scaled;
use serde_json::{Value, json};

/// The default number of documents.
const FEW: usize = 20_000;

pub(crate) fn system() -> System {
    let tokens = source::lifecycles(SOURCE).expect("it is Rust").remove(0);
    declare(tokens).into_valid().expect("it is sound").0
}

fn decodes<T: Decode>(document: &Value) -> Result<(), String> {
    from_value::<T>(document).map(drop).map_err(|error| error.to_string())
}

/// A kind of document: its name in the schema, and its decoder.
type Kind = (&'static str, fn(&Value) -> Result<(), String>);

pub(crate) const KINDS: [Kind; 5] = [
    ("command", decodes::<Command>),
    ("reply", decodes::<Reply>),
    ("row.LoomAgent", decodes::<AnyLoomAgent>),
    ("view.LoomAgents", decodes::<LoomAgentsRow>),
    ("type.LoomAgentSpec", decodes::<LoomAgentSpec>),
];

fn validator(schema: &Value, definition: &str) -> Validator {
    let mut schema = schema.clone();
    schema["$ref"] = json!(format!("#/$defs/{definition}"));
    jsonschema::options().should_validate_formats(true).build(&schema).expect("it is a schema")
}

#[test]
fn schema_and_decoders_agree() {
    let count = scaled(FEW);
    let schema = export::schema(&system());
    let originals = originals();
    let mut dice = Dice::new(1);
    for (kind, (definition, decode)) in KINDS.iter().enumerate() {
        let validator = validator(&schema, definition);
        let (mut accepted, mut refused) = (0_usize, 0_usize);
        for _ in 0..count / KINDS.len() {
            let mut document = dice.pick(&originals[kind]).clone();
            for _ in 0..dice.below(3) {
                change(&mut document, &mut dice);
            }
            let decoded = decode(&document);
            let found = validator.validate(&document).map_err(|error| error.to_string());
            assert_eq!(decoded.is_ok(), found.is_ok(), "{definition} {document}\n{decoded:?}\n{found:?}");
            *(if decoded.is_ok() { &mut accepted } else { &mut refused }) += 1;
        }
        println!("{definition}: {accepted} accepted and {refused} refused by both");
        assert!(accepted * 10 > refused && refused * 10 > accepted, "{definition}: {accepted} and {refused}");
    }
}

/// Documents that only the decoder rejects, as `docs/reference/exports.md` lists them.
#[test]
fn values_that_only_the_decoder_rejects() {
    let validator = validator(&export::schema(&system()), "command");
    let document = json!({"ApplyLoomAgent": {"name": "a", "generation": 1.0}});
    assert!(validator.is_valid(&document));
    assert!(decodes::<Command>(&document).is_err_and(|error| error.contains("generation")));
    let twice = r#"{"DeleteLoomAgent": {"name": "a", "name": "a"}}"#;
    assert!(validator.is_valid(&twice.parse().expect("JSON keeps the last")));
    assert!(serde_json::from_str::<Command>(twice).is_err_and(|error| error.to_string().contains("name")));
}
