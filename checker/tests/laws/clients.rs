//! `diff` against what the macro derives, and against the description that old clients have.

use super::edits::{first_version, next_versions};
use super::{json, run, seeds};
use fastrand::Rng;
use proc_macro2::{Delimiter, TokenStream, TokenTree};
use selvedge_spec::interface::{Action, operations};
use selvedge_spec::interpret::{self, Input, Value, wire};
use selvedge_spec::ir::System;
use selvedge_tests::generator::Drawn;
use selvedge_tests::{Scratch, need};
use serde_json::Value as Json;
use std::collections::BTreeMap;

/// Calls a function with each pair that `diff` passes, and with its number of changes.
fn for_passed_pairs(seed: u64, mut law: impl FnMut(&Drawn, &Drawn, usize)) {
    let scratch = Scratch::new("client-law");
    let random = &mut Rng::with_seed(seed);
    let old = first_version(seed, random);
    scratch.file("old.life", &old.text);

    for new in next_versions(&old, random) {
        scratch.file("new.life", &new.text);
        let ran = run(&scratch, &["diff", "old.life", "new.life", "--max-worlds", "30", "--format", "json"]);
        if ran.exit == 0 {
            law(&old, &new, json(&ran)["changes"].as_array().expect("a list").len());
        }
    }
}

/// The whole `impl Served` of the generated code. Its fields have only their names on the wire.
fn served(drawn: &Drawn) -> String {
    let analysis = selvedge_spec::declare(selvedge_spec::source::tokens(&drawn.text).expect("tokens"));
    let code = crate::expand::expand(
        &analysis.system.expect("it is valid"),
        &analysis.spans,
        None,
        &crate::expand::Runtime {
            path: quote::quote!(selvedge),
            greatest_feature: Some(crate::expand::Feature::Store),
        },
    );
    body_after(code, "Served").expect("every store is served")
}

fn body_after(code: TokenStream, name: &str) -> Option<String> {
    let mut is_next = false;
    code.into_iter().find_map(|token| match token {
        TokenTree::Group(body) if is_next && body.delimiter() == Delimiter::Brace => Some(body.to_string()),
        TokenTree::Group(group) => body_after(group.stream(), name),
        other => {
            is_next |= matches!(other, TokenTree::Ident(word) if word == name);
            None
        }
    })
}

/// The commands of the service for messages in which each field has its own name on the wire as its value.
fn deliveries(system: &System) -> Vec<(&str, Input)> {
    let mut all = Vec::new();
    for command in system.commands.iter().filter(|command| !system.is_outside(command.entity)) {
        let Some(event) = command.from.as_ref().and_then(|from| from.event) else { continue };
        let values: Vec<_> = system.events[event.0].fields.iter().map(|field| Some(Value::text(&field.wire))).collect();
        all.push((command.name.as_str(), Input::from_event(command, &values)));
    }
    all
}

#[test]
fn without_a_change_for_clients_the_macro_derives_the_same_service() {
    need!(Z3);
    let mut pairs = 0;
    for seed in seeds(5) {
        for_passed_pairs(seed, |old, new, changes| {
            if changes == 0 {
                assert_eq!(served(old), served(new), "case {seed} is served otherwise: {old}\n{new}");
                assert_eq!(
                    deliveries(&old.system),
                    deliveries(&new.system),
                    "case {seed} has other sources: {old}\n{new}"
                );
                pairs += 1;
            }
        });
    }
    println!("unchanged pairs: {pairs}");
    assert!(pairs > 0);
}

/// The replies and the rows of views on random runs of the new version, by the name of their schema in the old one.
fn answers(old: &System, new: &System, random: &mut Rng) -> BTreeMap<String, Vec<Json>> {
    let commands: Vec<_> = interpret::commands(new, &new.bounds[0]).collect();
    let known = operations(old);
    let mut answers: BTreeMap<_, Vec<_>> = BTreeMap::new();

    for _ in 0..10 {
        let mut world = random.choice(interpret::first_worlds(new, &new.bounds[0])).expect("a world");
        for now in (new.clock_start..).take(12) {
            let Some((id, input)) = random.choice(&commands) else { break };
            let step = interpret::step_at(new, &world, *id, input, now).expect("a result");
            interpret::apply(&mut world, &step);

            let command = new.command(*id);
            let is_offered =
                known.iter().any(|it| matches!(it.action, Action::Command(own) if own.name.text == command.name.text));
            if is_offered && wire::decode_command(old, wire::encode_command(new, *id, input)).is_ok() {
                let mut reply = wire::Reply::from_step(*id, &step);
                reply.event.take_if(|(event, _)| new.events[event.0].is_internal);
                reply.more_events.retain(|more| !new.events[more.event.0.0].is_internal);
                let schema = format!("outcome.{}.{}", command.name, command.outcome(step.outcome).name);
                answers.entry(schema).or_default().push(wire::encode_reply(new, &reply));
            }

            for view in &new.views {
                let rows = interpret::view_rows_at(new, view, &world, now).expect("rows");
                answers
                    .entry(format!("view.{}", view.name))
                    .or_default()
                    .extend(rows.iter().map(|row| wire::encode_view_row(new, view, row)));
            }
        }
    }
    answers
}

#[test]
fn the_old_description_accepts_the_answers_of_a_compatible_version() {
    need!(Z3);
    let mut count = 0;
    for seed in seeds(5) {
        for_passed_pairs(seed, |old, new, _| {
            // A description also promises what rules say, and it is for `check` to refute these.
            let plain = old.edited(|outline| outline.rules.clear()).expect("a declaration needs no rule");
            let service = plain.system.service();
            let description = selvedge_spec::export::openapi(&service).expect("a description");

            for (name, all) in answers(&service, &new.system.service(), &mut Rng::with_seed(seed)) {
                let schema = serde_json::json!({ "$ref": format!("#/components/schemas/{name}"), "components": description["components"] });
                let validator =
                    jsonschema::draft202012::new(&schema).unwrap_or_else(|error| panic!("{error}: {old}\n{new}"));
                for answer in &all {
                    assert!(validator.is_valid(answer), "case {seed}: `{name}` refuses {answer}: {old}\n{new}");
                }
                count += all.len();
            }
        });
    }
    println!("accepted answers: {count}");
    assert!(count > 0);
}
