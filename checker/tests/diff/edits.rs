//! Edits of a random declaration. Each returns `None` if its result is invalid.

use fastrand::Rng;
use selvedge_tests::generator::outline::{Command, Outcome, Sender};
use selvedge_tests::generator::{Construct, Drawn, Outline};

/// Parts of a text that a mutant exchanges for each other.
const EXCHANGES: [&[&str]; 19] = [
    &[" == ", " != ", " < ", " <= ", " > ", " >= "],
    &[" && ", " || "],
    &[" + ", " - ", " * "],
    &[" 0", " 1", " 2", " 3"],
    &["S0", "S1", "S2"],
    &["Red", "Green"],
    &["min(", "max("],
    &["is some", "is none"],
    &["all ", "some ", "first "],
    &["keep", "reject Refused", "delete"],
    &["input.n", "self.level", "input.spare"],
    &["input.id", "input.other", "self.id"],
    &["input.lit", "!input.lit", "true"],
    &["input.hue", "Red"],
    &["now", "self.at"],
    &["append(", "remove(", "insert("],
    &["self.items", "input.items", "[]"],
    &["{ delete }", "{ clear { next } }"],
    &["x.level", "y.level", "self.level"],
];

/// Changes one place in a command of the service or in a view. Returns the name of the command too.
pub(crate) fn mutant(drawn: &Drawn, random: &mut Rng) -> Option<(Option<String>, Drawn)> {
    let mut outline = drawn.outline.clone();

    let name = if !outline.views.is_empty() && random.u8(..4) == 0 {
        mutate(outline.views.iter_mut().collect(), random)?;
        None
    } else {
        let index = command_of_the_service(&outline, random);
        mutate_command(&mut outline.commands[index], random)?;
        Some(outline.commands[index].name.clone())
    };
    Some((name, Drawn::of(drawn.seed, outline).ok()?))
}

fn command_of_the_service(outline: &Outline, random: &mut Rng) -> usize {
    let is_own = |index: &usize| !outline.entity(&outline.commands[*index].entity).is_outside;
    random.choice((0..outline.commands.len()).filter(is_own).collect::<Vec<_>>()).expect("there is `Go`")
}

fn mutate_command(command: &mut Command, random: &mut Rng) -> Option<()> {
    let outcome = random.choice(&mut command.outcomes)?;
    if outcome.effects.len() > 1 && random.u8(..8) == 0 {
        return outcome.effects.pop().map(drop);
    }

    let mut texts = Vec::new();
    for Outcome { guard, effects, .. } in &mut command.outcomes {
        texts.extend(guard.iter_mut().chain(effects));
    }
    if let Sender::Timer(due) = &mut command.sender {
        texts.push(due);
    }
    mutate(texts, random)
}

/// Exchanges one part of one of these texts.
fn mutate(mut texts: Vec<&mut String>, random: &mut Rng) -> Option<()> {
    let mut places = Vec::new();
    for (index, text) in texts.iter().enumerate() {
        for class in EXCHANGES {
            for from in class {
                places.extend(text.match_indices(from).map(|(at, _)| (index, at, *from, class)));
            }
        }
    }

    let (index, at, from, class) = random.choice(places)?;
    let to = random.choice(class.iter().filter(|to| **to != from).collect::<Vec<_>>())?;
    texts[index].replace_range(at..at + from.len(), to);
    Some(())
}

/// Renames types, a move, a group, bound rows and a field, and keeps all names on the wire.
pub(super) fn renamed(drawn: &Drawn) -> String {
    let mut outline = drawn.outline.clone();
    let mut names = vec![
        ("Hue", "Tint"),
        ("Level", "Grade"),
        ("Spot", "Site"),
        ("Lit", "Shining"),
        ("off", "darken"),
        ("x", "row"),
    ];

    // Views, events and `reads` take their names from the fields.
    if ![Construct::Views, Construct::Events, Construct::Reads].iter().any(|it| drawn.has(*it)) {
        names.push(("level", "height"));
        let fields = outline.entities.iter_mut().flat_map(|entity| &mut entity.fields);
        fields.filter(|field| field.name == "level").for_each(|field| field.ty += " as \"level\"");
    }

    let is_word = |letter: char| letter.is_alphanumeric() || letter == '_';
    let rename = |piece: &str| {
        let word = piece.trim_end_matches(|letter| !is_word(letter));
        let new = names.iter().find(|(old, _)| *old == word).map_or(word, |(_, new)| new);
        format!("{new}{}", &piece[word.len()..])
    };
    let text: String = outline.to_string().split_inclusive(|letter| !is_word(letter)).map(rename).collect();
    text.replace("as \"height\"", "as \"level\"")
}

/// Reorders commands, inputs, fields, states, variants, the operands of guards, and outcomes that exclude each other.
pub(super) fn reordered(drawn: &Drawn, random: &mut Rng) -> Option<Drawn> {
    drawn.edited(|outline| {
        // The commands that come from one event run in their declared order.
        if !drawn.has(Construct::SeveralReceivers) {
            random.shuffle(&mut outline.commands);
        }
        outline.commands.iter_mut().for_each(|command| reorder_command(command, random));
        outline.entities.iter_mut().for_each(|entity| random.shuffle(&mut entity.fields));
        outline.events.iter_mut().for_each(|event| random.shuffle(&mut event.fields));

        // A query can sort by states and variants.
        if !drawn.has(Construct::Queries) {
            outline.entities.iter_mut().for_each(|entity| random.shuffle(&mut entity.states));
            outline.definitions.iter_mut().for_each(|item| *item = item.replace("Red, Green", "Green, Red"));
        }
    })
}

fn reorder_command(command: &mut Command, random: &mut Rng) {
    random.shuffle(&mut command.inputs);

    for index in 1..command.outcomes.len() {
        // A test of the state that is joined by `&&` excludes the absent row, and another single state.
        let guard = |index: usize| command.outcomes[index].guard.as_deref().unwrap_or_default();
        let (one, other) = (guard(index - 1), guard(index));
        let exclude =
            one == "absent" && other.starts_with("in ") || one.starts_with("in S0 &&") && other.starts_with("in S1 &&");
        if exclude && random.bool() {
            command.outcomes.swap(index - 1, index);
        }
    }

    for guard in command.outcomes.iter_mut().filter_map(|outcome| outcome.guard.as_mut()) {
        *guard = reordered_condition(guard, random);
    }
}

/// Splits a condition at an operator outside all brackets.
fn operands<'t>(condition: &'t str, operator: &str) -> Vec<&'t str> {
    let mut operands = Vec::new();
    let (mut depth, mut start) = (0, 0);
    for (at, letter) in condition.char_indices() {
        depth += i32::from("([{".contains(letter)) - i32::from(")]}".contains(letter));
        if depth == 0 && at >= start && condition[at..].starts_with(operator) {
            operands.push(&condition[start..at]);
            start = at + operator.len();
        }
    }
    operands.push(&condition[start..]);
    operands
}

fn reordered_condition(condition: &str, random: &mut Rng) -> String {
    if [": ", " implies "].iter().any(|mark| operands(condition, mark).len() > 1) {
        return condition.to_owned();
    }
    for joint in [" || ", " && "] {
        let parts = operands(condition, joint);
        if parts.len() > 1 {
            let mut parts: Vec<String> = parts.into_iter().map(|part| reordered_condition(part, random)).collect();
            // A test that makes a later operand readable has to stay before it.
            if !parts.iter().any(|part| ["in ", " is ", "present"].iter().any(|test| part.contains(test)))
                || random.u8(..8) == 0
            {
                random.shuffle(&mut parts);
            }
            return parts.join(joint);
        }
    }
    for (operator, mirrored) in
        [(" == ", " == "), (" != ", " != "), (" < ", " > "), (" <= ", " >= "), (" > ", " < "), (" >= ", " <= ")]
    {
        if let [left, right] = operands(condition, operator)[..] {
            return [right, mirrored, left].concat();
        }
    }
    match condition.strip_prefix('(').and_then(|inner| inner.strip_suffix(')')) {
        Some(inner) => format!("({})", reordered_condition(inner, random)),
        None => condition.to_owned(),
    }
}

/// Adds a mutant of a command that clients send under a new name, before the original.
pub(crate) fn with_added_command(drawn: &Drawn, random: &mut Rng) -> Option<Drawn> {
    let index = command_of_the_service(&drawn.outline, random);
    let mut added = drawn.outline.commands[index].clone();
    // One that runs unasked changes what old clients see.
    if matches!(added.sender, Sender::Timer(_) | Sender::Message(_)) {
        return None;
    }

    mutate_command(&mut added, random)?;
    added.name.insert_str(0, "Also");
    drawn.edited(|outline| outline.commands.insert(index, added))
}
