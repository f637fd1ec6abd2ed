//! Pairs of versions that differ in what follows from names, in senders, in sources or in facts.

use crate::diff::edits::{mutant, with_added_command};
use fastrand::Rng;
use selvedge_tests::generator::outline::{Command, Field, Outcome, Sender};
use selvedge_tests::generator::{Construct, Drawn, Generator, Outline};

/// A random declaration, with an owner, a second source and a fact where it has room for them.
pub(super) fn first_version(seed: u64, random: &mut Rng) -> Drawn {
    let kinds = [Construct::Messages, Construct::Tenants, Construct::Reads, Construct::Views];
    let generator = Generator::all().with(random.choice(kinds).expect("a kind"));
    let drawn = generator.declarations_from(seed * 1_000).next().expect("they do not end");

    let additions = [add_owner, add_source, add_fact, |outline: &mut Outline| outline.version = Some("1".to_owned())];
    additions.into_iter().fold(drawn, |drawn, add| drawn.edited(add).unwrap_or(drawn))
}

/// A next version for each kind of edit that gives a valid one.
pub(super) fn next_versions(old: &Drawn, random: &mut Rng) -> Vec<Drawn> {
    let edits = [rename_field, rename_input, change_sender, add_short_cut];
    let mut all = Vec::new();
    for edit in edits {
        all.extend((0..4).find_map(|_| old.edited(|outline| edit(outline, random)).filter(|new| new.text != old.text)));
    }
    all.extend(mutant(old, random).map(|(_, new)| new));
    all.extend(with_added_command(old, random));

    all.iter().filter_map(|new| new.edited(|outline| outline.version = Some("2".to_owned()))).collect()
}

/// A command on a lamp with one outcome that does something.
fn command(outline: &Outline, name: &str, guard: &str, effect: &str) -> Command {
    let outcomes = [("done", guard, effect), ("kept", "absent || present", "keep")].map(|(name, guard, effect)| {
        Outcome { name: name.to_owned(), guard: Some(guard.to_owned()), effects: vec![effect.to_owned()] }
    });
    let inputs = vec![Field::new("id", &outline.entities[0].key_type)];
    Command {
        name: name.to_owned(),
        inputs,
        entity: "Lamp".to_owned(),
        actor: None,
        sender: Sender::Client,
        bindings: Vec::new(),
        outcomes: outcomes.into(),
    }
}

fn texts(commands: &mut [Command]) -> impl Iterator<Item = &mut String> {
    commands.iter_mut().flat_map(|Command { bindings, outcomes, .. }| {
        let in_outcomes = outcomes.iter_mut().flat_map(|it| it.guard.iter_mut().chain(&mut it.effects));
        bindings.iter_mut().map(|binding| &mut binding.value).chain(in_outcomes)
    })
}

fn add_owner(outline: &mut Outline) {
    let mut own = command(outline, "Own", "present", "set { user = input.user }");
    own.inputs.push(Field::new("user", "String"));
    outline.commands.push(own);
    outline.entities[0].fields.push(Field::new("user", "String?"));
    outline.definitions.push("supplied user: String;".to_owned());
}

/// Gives each message a field `m` with the type of its `n`.
fn add_source(outline: &mut Outline) {
    for event in &mut outline.events {
        let Some(first) = event.fields.iter().find(|field| field.name == "n") else { continue };
        event.fields.push(Field::new("m", &first.ty.clone()));

        let start = format!("emit {} {{", event.name);
        texts(&mut outline.commands).for_each(|text| *text = text.replace(&start, &format!("{start} m = 1,")));
    }
}

/// Lets each lamp in `S1` have a `stamp`.
fn add_fact(outline: &mut Outline) {
    for outcome in outline.commands.iter_mut().filter(|it| it.entity == "Lamp").flat_map(|it| &mut it.outcomes) {
        if outcome.effects.iter().any(|effect| effect == "move on") {
            match outcome.effects.iter_mut().find(|effect| effect.starts_with("set {")) {
                Some(set) => set.insert_str("set {".len(), " stamp = 1,"),
                None => outcome.effects.push("set { stamp = 1 }".to_owned()),
            }
        }
    }
    outline.entities[0].fields.push(Field::new("stamp", "Int?"));
    outline.rules.push("always stamped: all x in Lamp: x in S1 implies x.stamp is some;".to_owned());
    outline
        .views
        .push("view Whole of Lamp { rows all; order none; fresh read_your_writes; show { stamp, state }; }".to_owned());
}

fn behind_wire_name(field: &mut Field, name: &str) {
    *field = Field::new(name, &format!("{} as {:?}", field.ty, field.name));
}

fn rename_field(outline: &mut Outline, random: &mut Rng) {
    let Some(field) = random.choice(&mut outline.entities[0].fields) else { return };
    let old = field.name.clone();
    behind_wire_name(field, "renamed");

    for text in texts(&mut outline.commands).chain(&mut outline.rules).chain(&mut outline.views) {
        *text = text.replace(&format!(" {old} = "), " renamed = ").replace(&format!(".{old}"), ".renamed");
        *text = text.replace("input.renamed", &format!("input.{old}"));
    }
}

/// In a command with `from`, that also changes the source of the input.
fn rename_input(outline: &mut Outline, random: &mut Rng) {
    let Some(command) = random.choice(&mut outline.commands) else { return };
    let Some(input) = command.inputs.iter_mut().find(|input| input.name == "n") else { return };
    behind_wire_name(input, "m");

    for text in texts(std::slice::from_mut(command)) {
        *text = text.replace("input.n", "input.m");
    }
}

fn draw_sender(outline: &Outline, random: &mut Rng) -> Sender {
    let messages = outline.events.iter().map(|event| Sender::Message(event.name.clone()));
    random
        .choice(messages.chain([Sender::Client, Sender::Reader("level".to_owned())]).collect::<Vec<_>>())
        .expect("a client")
}

fn change_sender(outline: &mut Outline, random: &mut Rng) {
    let index = random.usize(..outline.commands.len());
    outline.commands[index].sender = draw_sender(outline, random);
}

/// Adds a command that takes a move and sets nothing, which weakens the facts of its target.
fn add_short_cut(outline: &mut Outline, random: &mut Rng) {
    let mut added = Command { sender: draw_sender(outline, random), ..command(outline, "Force", "in S0", "move on") };
    if let Sender::Reader(name) = &added.sender {
        added.inputs.extend(outline.entities[0].fields.iter().find(|field| field.name == *name).cloned());
    }
    outline.commands.push(added);
}
