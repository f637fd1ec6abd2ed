//! Edits of the text of a random declaration. The result may be invalid; callers skip those.

use fastrand::Rng;

/// Parts of a text that a mutant exchanges for each other.
const EXCHANGES: [&[&str]; 20] = [
    &[" == ", " != ", " < ", " <= ", " > ", " >= "],
    &[" && ", " || "],
    &[" + ", " - ", " * "],
    &[" 0", " 1", " 2", " 3"],
    &["S0", "S1", "S2"],
    &["Red", "Green"],
    &["min(", "max("],
    &["is some", "is none"],
    &["all ", "some ", "first "],
    &["keep;", "reject Refused;", "delete;"],
    &["input.n", "input.id", "input.other", "self.level", "self.id"],
    &["input.on", "!input.on", "true"],
    &["input.hue", "Red"],
    &["input.owner", "self.owner"],
    &["move m0", "move m1", "move m2"],
    &["append(", "remove(", "insert("],
    &["self.items", "input.items", "[]"],
    &[", emit Changed", ""],
    &["{ delete }", "{ clear { next } }"],
    &["x.level", "x.id", "self.level"],
];

/// Splits a declaration so that each command and each view is a part of its own.
fn parts(text: &str) -> Vec<String> {
    let mut parts = vec![String::new()];
    for line in text.split_inclusive('\n') {
        let start = line.trim_start();
        if start.starts_with("command ") || start.starts_with("view ") {
            parts.push(String::new());
        }
        let last = parts.last_mut().expect("there is a part");
        last.push_str(line);
        if line == "    }\n" && is_command(last) || start.starts_with("view ") {
            parts.push(String::new());
        }
    }
    parts
}

fn is_command(part: &str) -> bool {
    part.trim_start().starts_with("command ")
}

/// Changes one place in a command or a view. Returns the name of that item and the text.
pub(super) fn mutant(text: &str, random: &mut Rng) -> Option<(String, String)> {
    let mut parts = parts(text);
    let items = parts.iter_mut().filter(|part| is_command(part) || part.trim_start().starts_with("view "));
    let part = random.choice(items.collect::<Vec<_>>())?;
    *part = mutate(part, random)?;
    let name = part.split([' ', '(']).filter(|word| !word.is_empty()).nth(1)?.to_owned();
    Some((name, parts.concat()))
}

fn mutate(part: &str, random: &mut Rng) -> Option<String> {
    let mut places = Vec::new();
    for class in EXCHANGES {
        for from in class.iter().filter(|from| !from.is_empty()) {
            places.extend(part.match_indices(from).map(|(at, _)| (at, *from, class)));
        }
    }
    let (at, from, class) = random.choice(places)?;
    let to = random.choice(class.iter().filter(|to| **to != from).collect::<Vec<_>>())?;
    Some([&part[..at], to, &part[at + from.len()..]].concat())
}

/// Renames types, moves, groups, bound rows and a field, and keeps all names on the wire.
pub(super) fn renamed(text: &str) -> String {
    let names = [
        ("Hue", "Tint"),
        ("Level", "Grade"),
        ("Spot", "Place"),
        ("Lit", "Shining"),
        ("m0", "first_move"),
        ("off", "darken"),
        ("x", "row"),
        // A view names its columns after the fields.
        ("level", if text.contains(" view ") { "level" } else { "height" }),
    ];
    let is_word = |letter: char| letter.is_alphanumeric() || letter == '_';
    let rename = |piece: &str| {
        let word = piece.trim_end_matches(|letter| !is_word(letter));
        let new = names.iter().find(|(old, _)| *old == word).map_or(word, |(_, new)| new);
        format!("{new}{}", &piece[word.len()..])
    };
    let text: String = text.split_inclusive(|letter| !is_word(letter)).map(rename).collect();
    text.replace("height: Int;", "height: Int as \"level\";").replace("height: Grade;", "height: Grade as \"level\";")
}

/// Reorders commands, inputs, fields, states, variants, the operands of guards, and outcomes that exclude each other.
pub(super) fn reordered(text: &str, random: &mut Rng) -> String {
    let mut parts = parts(text);
    let places: Vec<usize> = (0..parts.len()).filter(|index| is_command(&parts[*index])).collect();
    let mut commands: Vec<String> = places.iter().map(|index| reordered_command(&parts[*index], random)).collect();
    random.shuffle(&mut commands);
    places.iter().zip(commands).for_each(|(index, command)| parts[*index] = command);
    let line = |line: &str| format!("{}\n", shuffled_between(line, "states ", ";", random));
    let mut text: String = parts.concat().lines().map(line).collect();
    for (first, second) in [("Red", "Green"), ("floor: Int", "lit: Bool?"), ("id: Int", "size: Int")] {
        text = text.replace(&format!("{{ {first}, {second} }}"), &format!("{{ {second}, {first} }}"));
    }
    for (one, other) in [
        ("level: Level; ", "next: ref Lamp?;"),
        ("items: List<Level>; ", "tags: Set<ref Lamp>;"),
        ("level: Int;\n        ", "spare: Int?;"),
    ] {
        text = text.replace(&format!("{one}{other}"), &format!("{other} {one}"));
    }
    text
}

/// Shuffles the list that a line has between two marks.
fn shuffled_between(line: &str, start: &str, end: &str, random: &mut Rng) -> String {
    let Some((before, (list, after))) = line.split_once(start).and_then(|(a, b)| Some((a, b.split_once(end)?))) else {
        return line.to_owned();
    };
    let mut items: Vec<&str> = list.split(", ").collect();
    random.shuffle(&mut items);
    [before, start, &items.join(", "), end, after].concat()
}

fn reordered_command(command: &str, random: &mut Rng) -> String {
    let mut lines: Vec<String> = command.lines().map(str::to_owned).collect();
    lines[0] = shuffled_between(&lines[0], "(", ")", random);
    for index in 2..lines.len() {
        // A test of the state that is joined by `&&` excludes the absent row, and another single state.
        let tests = |line: &str, test: &str| line.contains(&format!(" when {test}"));
        let exclude = |one, other| tests(&lines[index - 1], one) && tests(&lines[index], other);
        if (exclude("absent =>", "in ") || exclude("in S0 &&", "in S1 &&")) && random.bool() {
            lines.swap(index - 1, index);
        }
    }
    for line in &mut lines[1..] {
        if let Some((name, (guard, effects))) =
            line.split_once(" when ").and_then(|(a, b)| Some((a, b.split_once(" =>")?)))
        {
            *line = format!("{name} when {} =>{effects}", reordered_condition(guard, random));
        }
    }
    lines.join("\n") + "\n"
}

/// Splits a condition at an operator outside all brackets.
fn operands<'t>(condition: &'t str, operator: &str) -> Vec<&'t str> {
    let mut operands = Vec::new();
    let (mut depth, mut start) = (0, 0);
    for (at, letter) in condition.char_indices() {
        depth += i32::from("([".contains(letter)) - i32::from(")]".contains(letter));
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

/// Adds a mutant of a command under a new name, before the original.
pub(super) fn with_added_command(text: &str, random: &mut Rng) -> Option<String> {
    let mut parts = parts(text);
    let index = random.choice((0..parts.len()).filter(|index| is_command(&parts[*index])).collect::<Vec<_>>())?;
    let added = mutate(&parts[index], random)?.replacen("command ", "command Also", 1);
    parts.insert(index, added);
    Some(parts.concat())
}
