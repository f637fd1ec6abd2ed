//! The constructs that are added to a finished outline. An edit does nothing if the outline lacks what it needs.

use super::outline::{Field, Outcome, Outline, Sender};
use super::{Construct, parts};
use fastrand::Rng;

/// An edit is tried on one in so many outlines.
pub(super) fn rarity(outline: &Outline, edit: Construct) -> u8 {
    match edit {
        // Unlike the others, they apply to every outline.
        Construct::InitialStates
        | Construct::RustTypes
        | Construct::Impossible
        | Construct::EveryStep
        | Construct::Until => 10,
        // Few outlines have both a list and a reference, so this would hardly ever meet `len` of a text.
        Construct::FollowedReferences if outline.bounds[0].entries.iter().any(|(name, _)| name == "word") => 1,
        _ => 3,
    }
}

/// Adds one of [`Construct::EDITS`].
pub(super) fn apply(outline: &mut Outline, edit: Construct, random: &mut Rng) {
    match edit {
        Construct::InitialStates => start_in_second_state(outline, random),
        Construct::TextLimits => limit_texts(outline, random),
        Construct::TextLengths => measure_text(outline, random),
        Construct::StateParameters => select_by_state(outline, random),
        Construct::FollowedReferences => follow_reference(outline, random),
        Construct::BuiltAddresses => build_addresses(outline, random),
        Construct::RustTypes => use_rust_types(outline, random),
        Construct::ConditionalAlso => add_conditions_to_also(outline, random),
        Construct::Impossible => add_impossible_outcome(outline, random),
        Construct::EveryStep => judge_every_step(outline, random),
        Construct::Until => end_runs(outline, random),
        mark => parts::mark_events(outline, mark, random),
    }
}

fn one_of<T: Copy>(random: &mut Rng, all: &[T]) -> T {
    all[random.usize(..all.len())]
}

/// Lets `Make` and `also` create a lamp in `S1`, which is either initial or named by the move `on`.
fn start_in_second_state(outline: &mut Outline, random: &mut Rng) {
    let is_initial = random.u8(..3) > 0;
    let forms = if is_initial { ["create in S0", "create in S1"] } else { ["create", "create, move on"] };
    if is_initial {
        outline.entities[0].states[1].insert_str(0, "initial ");
    }

    for command in &mut outline.commands {
        if let Some(index) = command.outcomes.iter().position(|it| command.name == "Make" && it.name == "made") {
            let mut ahead = command.outcomes[index].clone();
            ahead.name = String::from("ahead");
            ahead.guard = ahead.guard.map(|guard| guard + " && input.ahead");
            ahead.effects[0] = String::from(forms[1]);
            command.outcomes.insert(index, ahead);
            command.inputs.push(Field::new("ahead", "Bool"));
        }

        for effect in command.outcomes.iter_mut().flat_map(|outcome| &mut outcome.effects) {
            if effect == "create" && command.entity == "Lamp" {
                *effect = String::from(forms[0]);
            } else if effect.starts_with("also Lamp[") {
                *effect = effect.replace("create", one_of(random, &forms));
            }
        }
    }
}

/// The limits are so tight that most texts which a tool makes up do not fit.
fn limit_texts(outline: &mut Outline, random: &mut Rng) {
    let limited = format!("(String in {})", one_of(random, &["1..=1", "0..=1", "1..=3"]));
    outline.definitions.iter_mut().for_each(|item| *item = item.replace("(String)", &limited));

    if outline.entities[0].fields.iter().any(|field| field.name == "label") {
        outline.definitions.push(format!("newtype Label{limited};"));
        retype(outline, "label", "String", "Label");
    }
}

/// Gives all fields, inputs and parameters of this name another type.
fn retype(outline: &mut Outline, name: &str, old: &str, new: &str) {
    let stored = outline.entities.iter_mut().flat_map(|entity| &mut entity.fields);
    let emitted = outline.events.iter_mut().flat_map(|event| &mut event.fields);
    let sent = outline.commands.iter_mut().flat_map(|command| &mut command.inputs);
    for field in stored.chain(emitted).chain(sent).filter(|field| field.name == name) {
        field.ty = field.ty.replace(old, new);
    }
    for view in &mut outline.views {
        *view = view.replace(&format!("{name}: {old}"), &format!("{name}: {new}"));
    }
}

/// Turns texts and JSON into Rust types with the same values, and gives `Make` an input of a Rust type.
fn use_rust_types(outline: &mut Outline, random: &mut Rng) {
    let text = outline.to_string();
    let has_constant = ["=", "==", "!="].iter().any(|operator| text.contains(&format!("label {operator} \"")));
    if text.contains("label: String") && !has_constant {
        outline.definitions.push("type Label = std::string::String like \"l#####\";".to_owned());
        retype(outline, "label", "String", "Label");
    }
    if text.contains("note: Json") && !text.contains("null") {
        outline.definitions.push("type Note = selvedge::Json like { \"b\": [0.5], \"a\": -1 }, 2;".to_owned());
        retype(outline, "note", "Json", "Note");
    }

    // These refuse nearly all values that a tool could make up for a text or for JSON.
    let strict = ["std::net::SocketAddr like \"127.0.0.1:#####\"", "f64", "[u8; 2] like [0, 255]"];
    if let Some(make) = outline.commands.iter_mut().find(|it| it.name == "Make" && it.sender == Sender::Client) {
        let after_key = usize::from(make.inputs[0].name == "id");
        make.inputs.insert(after_key, Field::new("token", "Token"));
        outline.definitions.push(format!("type Token = {};", one_of(random, &strict)));
    }
}

/// The two words differ only in their lengths, and the shorter one has more bytes.
fn measure_text(outline: &mut Outline, random: &mut Rng) {
    let has_list = outline.entities[0].fields.iter().any(|field| field.ty.contains('<'));
    let Some(go) = outline.commands.iter_mut().find(|command| has_list && command.name == "Go") else { return };
    let Some(guard) = go.outcomes.iter_mut().find(|it| it.name == "lit").and_then(|it| it.guard.as_mut()) else {
        return;
    };

    *guard += &format!(" && len(input.word) {}", one_of(random, &["== 1", "> 1", "> Int(self.level)"]));
    go.inputs.push(Field::new("word", "String"));
    outline.bounds[0].entries.push(("word".to_owned(), "{\"\u{20ac}\", \"ab\"}".to_owned()));
}

fn select_by_state(outline: &mut Outline, random: &mut Rng) {
    if outline.views.is_empty() {
        return;
    }

    let (mark, condition) =
        one_of(random, &[("", "input.state == self.state"), ("?", "input.state is none || self.state == input.state")]);
    let order = one_of(random, &["none", "by state desc", "by level"]);
    outline.views.push(format!("view ByState(state: LampState{mark}) of Lamp {{ rows when {condition}; order {order}; fresh read_your_writes; show all; }}"));
}

fn follow_reference(outline: &mut Outline, random: &mut Rng) {
    let mut fields = outline.entities.iter().flat_map(|entity| entity.fields.iter().map(|field| (&entity.name, field)));
    let Some((entity, Field { name, ty })) = fields.find(|(_, field)| field.ty.starts_with("ref ")) else { return };
    let other = outline.entity(ty["ref ".len()..].trim_end_matches('?'));
    let Some(level) = other.fields.iter().find(|field| field.name == "level") else { return };

    let mut filters = vec![
        ("", "$ is some && $.level == input.level"),
        ("", "($ is none || input.level != $.level)"),
        ("", "!($ in S0 && $.level < input.level)"),
        ("?", "(input.level is some implies $ in S1 && $.level >= input.level)"),
        ("", "!(some o in OTHER: o.id == self.FIELD && o in S0 && o.level > input.level)"),
        (
            "?",
            "(all o in OTHER: self.FIELD == o.id implies (input.level is none || o.level != input.level || $ in S1))",
        ),
        (
            "",
            "(some o in OWN: o.FIELD == self.FIELD && o.id != self.id && OTHER[o.FIELD] is some \
             && OTHER[o.FIELD].level <= input.level)",
        ),
    ];
    if outline.entity(entity).fields.iter().any(|own| own.name == level.name && own.ty == level.ty) {
        filters.push(("", "$ is some && (self.level != input.level || in S0) && self.level <= input.level"));
    }

    let (mark, condition) = one_of(random, &filters);
    let presence = if ty.ends_with('?') { format!("self.{name} is some && ") } else { String::new() };
    let condition = presence + &condition.replace('$', "OTHER[self.FIELD]");
    let condition = condition.replace("OTHER", &other.name).replace("OWN", entity).replace("FIELD", name);
    outline.views.push(format!("view Referring(level: {}{mark}) of {entity} {{ rows when {condition}; order none; fresh read_your_writes; show all; }}", level.ty));
}

/// Lets some commands take the fields of their key as inputs, in either order, and their events carry these.
fn build_addresses(outline: &mut Outline, random: &mut Rng) {
    let is_nested = outline.definitions.iter().any(|item| item.starts_with("record Place"));
    let mut parts = [
        Field::new("tenant", "Tenant"),
        if is_nested { Field::new("place", "Place") } else { Field::new("number", "Int") },
    ];
    random.shuffle(&mut parts);

    let mut events = Vec::new();
    for command in outline.commands.iter_mut().filter(|command| command.inputs[0].ty == "Key") {
        match &command.sender {
            Sender::Message(event) => events.push(event.clone()),
            Sender::Client | Sender::Reader(_) if command.name == "Go" || random.bool() => {}
            _ => continue,
        }
        command.inputs.remove(0);
        command.inputs.extend(parts.clone());
    }

    let values: String = parts.iter().map(|Field { name, .. }| format!(" {name} = input.id.{name},")).collect();
    for event in outline.events.iter_mut().filter(|event| events.contains(&event.name)) {
        event.fields.extend(parts.clone());
        let start = format!("emit {} {{", event.name);
        for effect in outline.commands.iter_mut().flat_map(|it| &mut it.outcomes).flat_map(|it| &mut it.effects) {
            *effect = effect.replace(&start, &format!("{start}{values}"));
        }
    }
}

/// Gives each `also` of an existing row a condition. Where it can, that takes the test for the row out of the guard.
fn add_conditions_to_also(outline: &mut Outline, random: &mut Rng) {
    for command in &mut outline.commands {
        let own_test = if command.entity == "Loan" { "$ is some && self in Held" } else { "$ is some && self in S0" };
        add_conditions(&mut command.outcomes, own_test, random);
    }
}

fn add_conditions(outcomes: &mut [Outcome], own_test: &str, random: &mut Rng) {
    for Outcome { guard, effects, .. } in outcomes {
        // An `also` with a condition counts as `each`, which can neither create a row nor send a message.
        let is_possible = |effect: &str| ["also each", "create", "Asked", "Told"].iter().all(|it| !effect.contains(it));
        for effect in effects.iter_mut().filter(|effect| is_possible(effect)) {
            let Some((key, change)) = effect.strip_prefix("also ").and_then(|it| it.split_once("] {")) else {
                continue;
            };
            let row = format!("{key}]");
            *guard = guard.as_ref().map(|guard| guard.trim_end_matches(&format!(" && {row} is some")).to_owned());

            let condition = one_of(random, &["$ is some", "$ in S0", "$ is some && $.level == 0", own_test]);
            *effect = format!("also {row} when {} {{{change}", condition.replace('$', &row));
        }
    }
}

/// The claim is true in some declarations, and false in others.
fn add_impossible_outcome(outline: &mut Outline, random: &mut Rng) {
    let commands: Vec<_> = outline.commands.iter_mut().filter(|command| command.entity == "Lamp").collect();
    let command = random.choice(commands).expect("every declaration has `Go`");
    let guard = one_of(random, &["in S1 && self.level == 0", "in S1 && self.level == 1", "in S0 && self.level == 1"]);

    let effects = vec!["impossible".to_owned()];
    command.outcomes.insert(0, Outcome { name: "broken".to_owned(), guard: Some(guard.to_owned()), effects });
}

/// Adds `until`, unless a rule is about runs that never end.
fn end_runs(outline: &mut Outline, random: &mut Rng) {
    if outline.rules.iter().any(|rule| rule.starts_with("eventually")) {
        return;
    }
    let ends = ["some x in Lamp: x in S1", "some x in Lamp: x.level == 1", "count(x in Lamp) == 2"];
    outline.bounds[0].until = Some(one_of(random, &ends).to_owned());
}

/// Adds rules about creations, deletions and answers without a row.
fn judge_every_step(outline: &mut Outline, random: &mut Rng) {
    let claims = [
        ("always", ": before is none && after is some implies after.level == 0"),
        ("always", ": before is none implies !(after in S1)"),
        ("always", " by Go: after is some"),
        ("always", " by Go.lit: after.level >= before.level"),
        ("never", ": before is some && after is none"),
        ("never", ": before is none && after is some && after.level == 1"),
        ("reach", " by Go: before is none && after is none"),
    ];
    for name in ["g", "h"] {
        let (kind, claim) = one_of(random, &claims);
        outline.rules.push(format!("{kind} {name}: every step of Lamp{claim};"));
    }
}
