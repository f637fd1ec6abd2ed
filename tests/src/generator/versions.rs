//! Earlier versions of a drawn declaration, with the options of `selvedge migrate` that lead from each to the next.
//!
//! It is easier to take something out of a valid declaration than to put it in, so each edit works backwards. It is
//! named after what the later version does.

use super::grammar::words;
use super::outline::{Command, Field, Outcome, Sender};
use super::{Drawn, Outline};
use fastrand::Rng;
use selvedge_spec::interpret::wire::encode_value;
use selvedge_spec::ir::{System, Type, TypeKind};

/// The edits that are tried for one earlier version. Many leave the declaration invalid, or as it is.
const TRIES: usize = 20;

/// A declaration, and the way to it from the version before.
#[derive(Clone, Debug)]
pub struct Version {
    /// The declaration.
    pub drawn: Drawn,
    /// The values of `--default`.
    pub defaults: Vec<String>,
    /// The values of `--rename`.
    pub renames: Vec<String>,
    /// The values of `--drop`.
    pub drops: Vec<String>,
}

impl Version {
    fn new(drawn: Drawn) -> Self {
        Self { drawn, defaults: Vec::new(), renames: Vec::new(), drops: Vec::new() }
    }

    /// The declaration before an edit, if that is another valid one. The edit notes its options in `self`.
    fn earlier(&mut self, edit: impl FnOnce(&mut Outline, &mut Self)) -> Option<Self> {
        let mut later = self.clone();
        let earlier = self.drawn.edited(|outline| edit(outline, &mut later))?;
        if earlier.outline == self.drawn.outline {
            return None;
        }

        *self = later;
        Some(Self::new(earlier))
    }
}

impl Drawn {
    /// Three versions, of which the last is this declaration with enough keys for old and new rows.
    #[must_use]
    pub fn versions(&self, random: &mut Rng) -> Option<[Version; 3]> {
        let last = self.edited(|outline| {
            for (entity, count) in outline.bounds.iter_mut().flat_map(|bound| &mut bound.rows) {
                match entity.as_str() {
                    "Lamp" | "Remote" => *count = 2.max(*count),
                    "Loan" => *count = 4,
                    _ => {}
                }
            }
        })?;

        let mut versions = (0..TRIES).find_map(|_| {
            let mut third = Version::new(last.clone());
            let (first, second) = if random.bool() {
                add_then_read(&mut third, random)?
            } else {
                let mut second = third.earlier(|outline, later| edit(outline, later, random))?;
                (second.earlier(|outline, later| edit(outline, later, random))?, second)
            };
            Some([first, second, third])
        })?;
        for (number, version) in (1..).zip(&mut versions) {
            version.drawn = version.drawn.edited(|outline| outline.version = Some(number.to_string()))?;
        }
        Some(versions)
    }
}

/// The usual way to a new field: one version adds it, and the next relies on it.
fn add_then_read(third: &mut Version, random: &mut Rng) -> Option<(Version, Version)> {
    let field = draw_field(&third.drawn.outline, random);
    let mut second = third.earlier(|outline, _| starts_reading(outline, &field))?;
    let first = second.earlier(|outline, later| adds_field(outline, later, &field, random))?;
    Some((first, second))
}

fn edit(outline: &mut Outline, later: &mut Version, random: &mut Rng) {
    match random.u8(..12) {
        0..3 => {
            let field = draw_field(outline, random);
            starts_reading(outline, &field);
            adds_field(outline, later, &field, random);
        }
        3 | 4 => changes_guard(outline, random),
        5 => outline.rules.retain(|_| random.bool()),
        6 => renames_state(outline, later),
        7 => merges_state(outline, later, random),
        8 => drops_field(outline, later),
        9 => {
            if let Some(event) = random.choice(&outline.events).map(|event| event.name.clone()) {
                rename(outline, &event, "Former");
            }
        }
        10 => texts(outline).into_iter().for_each(|text| *text = text.replace("1ms", "2ms")),
        _ => {
            let unisolated = "#[allow(no_isolation, reason = \"not yet\")] supplied tenant: Tenant;";
            let isolating = outline.definitions.iter_mut().filter(|item| item.ends_with("isolates;"));
            isolating.for_each(|item| unisolated.clone_into(item));
        }
    }
}

/// Draws a field of `Lamp`. A default is most easily wrong for those that relate rows, so they come more often.
fn draw_field(outline: &Outline, random: &mut Rng) -> String {
    let weight = |field: &Field| if field.name == "used" || field.ty.starts_with("ref") { 6 } else { 1 };
    let fields = outline.entity("Lamp").fields.iter().flat_map(|field| vec![&field.name; weight(field)]);
    random.choice(fields.collect::<Vec<_>>()).expect("a lamp has a level").clone()
}

/// The total that the field `used` keeps for the lamp with this key.
fn total(outline: &Outline, key: &str) -> Option<String> {
    let rule = outline.rules.iter().find_map(|rule| rule.strip_prefix("always within: all x in Lamp: "))?;
    Some(rule.strip_suffix(" <= x.most;")?.replace("x.id", key))
}

/// Earlier guards compute the total that a field keeps, and do without any other field.
fn starts_reading(outline: &mut Outline, field: &str) {
    let totals = [("Lamp[input.other].used", "input.other"), ("self.used", "self.id")];
    let totals = totals.map(|(stored, key)| (stored, total(outline, key).filter(|_| field == "used")));

    let outcomes = outline.commands.iter_mut().flat_map(|command| &mut command.outcomes);
    for guard in outcomes.filter_map(|outcome| outcome.guard.as_mut()) {
        for (stored, total) in &totals {
            *guard = guard.replace(stored, total.as_deref().unwrap_or(stored));
        }
        let mut parts = split(guard, " && ");
        parts.retain(|part| !mentions(part, field));
        *guard = if parts.is_empty() { "present".to_owned() } else { parts.join(" && ") };
    }
    outline.rules.retain(|rule| !mentions(rule, field));
}

fn adds_field(outline: &mut Outline, later: &mut Version, field: &str, random: &mut Rng) {
    let system = &later.drawn.system;
    let declared = system.entities[0].fields.iter().find(|it| it.name.text == field).expect("a field of `Lamp`");
    let computed = match declared.ty {
        Type::Ref(entity) if entity.0 == 0 => Some("self.id".to_owned()),
        _ => total(outline, "self.id").filter(|_| field == "used"),
    };
    let value = computed.filter(|_| random.u8(..3) == 0).unwrap_or_else(|| constant(system, &declared.ty));
    if !declared.optional || random.bool() {
        later.defaults.push(format!("Lamp.{field}={value}"));
    }

    outline.entities[0].fields.retain(|it| it.name != field);
    outline.events.iter_mut().for_each(|event| event.fields.retain(|it| it.name != field));
    outline.views.retain(|view| words(view).all(|word| word != field));
    for row in outline.bounds.iter_mut().flat_map(|bound| &mut bound.starts).flatten() {
        *row = without_item(row, field);
    }
    for outcome in outline.commands.iter_mut().flat_map(|command| &mut command.outcomes) {
        outcome.effects = outcome.effects.iter().map(|effect| without_item(effect, field)).collect();
        outcome.effects.retain(|effect| !effect.ends_with("{  }") && !effect.ends_with("{ set {  } }"));
        if outcome.effects.is_empty() {
            outcome.effects.push("keep".to_owned());
        }
    }
}

/// A value of a type, as JSON.
fn constant(system: &System, ty: &Type) -> String {
    match (ty, system.underlying_type(ty), system.underlying_kind(ty)) {
        (Type::Ref(entity), ..) => encode_value(system, ty, &(&system.bounds[0].keys[entity.0][0]).into()).to_string(),
        (.., Some(TypeKind::Enum(variants))) => format!("\"{}\"", variants[0].0),
        (.., Some(TypeKind::Record(fields))) => {
            let members = fields.iter().map(|field| format!("\"{}\":{}", field.wire, constant(system, &field.ty)));
            format!("{{{}}}", members.collect::<Vec<_>>().join(","))
        }
        (_, Type::Bool, _) => "true".to_owned(),
        (_, Type::String, _) => "\"a\"".to_owned(),
        (_, Type::Timestamp, _) => "\"2028-01-01T00:00:00Z\"".to_owned(),
        (_, Type::List(_) | Type::Set(_), _) => "[]".to_owned(),
        _ => "0".to_owned(),
    }
}

/// The later guard has another comparison, or one more condition.
fn changes_guard(outline: &mut Outline, random: &mut Rng) {
    let outcomes = outline.commands.iter_mut().flat_map(|command| &mut command.outcomes);
    let guards = outcomes.filter_map(|outcome| outcome.guard.as_mut());
    let Some(guard) = random.choice(guards.collect::<Vec<_>>()) else { return };

    let changes =
        [(" < ", " <= "), (" <= ", " < "), (" > ", " >= "), (" >= ", " > "), (" == ", " != "), (" != ", " == ")];
    let change = random.choice(changes.into_iter().filter(|(from, _)| guard.contains(from)).collect::<Vec<_>>());
    *guard = match change.filter(|_| random.bool()) {
        Some((from, to)) => guard.replacen(from, to, 1),
        None => split(guard, " && ")[0].to_owned(),
    };
}

fn renames_state(outline: &mut Outline, later: &mut Version) {
    for entity in outline.entities.iter().filter(|entity| !entity.is_outside) {
        if entity.states.iter().any(|state| words(state).any(|word| word == "S1")) {
            later.renames.push(format!("{}.T1=S1", entity.name));
        }
    }
    rename(outline, "S1", "T1");
}

/// The earlier version can park a lamp. The later one puts such lamps into other states.
fn merges_state(outline: &mut Outline, later: &mut Version, random: &mut Rng) {
    let lamp = &mut outline.entities[0];
    lamp.states.push("final Parked".to_owned());
    lamp.members.push("move park: S0 -> Parked".to_owned());

    let outcome = |name: &str, guard: &str, effect: &str| Outcome {
        name: name.to_owned(),
        guard: Some(guard.to_owned()),
        effects: vec![effect.to_owned()],
    };
    outline.commands.push(Command {
        name: "Park".to_owned(),
        inputs: vec![Field::new("id", &lamp.key_type)],
        entity: "Lamp".to_owned(),
        actor: None,
        sender: Sender::Client,
        bindings: Vec::new(),
        outcomes: vec![outcome("parked", "in S0", "move park"), outcome("kept", "absent || present", "keep")],
    });

    later.renames.push(format!("Lamp.Parked=S{}", random.u8(..2)));
    if random.bool() {
        later.renames.push("Lamp.Parked=S1 if self.level == 1".to_owned());
    }
}

fn drops_field(outline: &mut Outline, later: &mut Version) {
    outline.entities[0].fields.push(Field::new("memo", "Int?"));
    later.drops.push("Lamp.memo".to_owned());

    let outcomes = outline.commands.iter_mut().filter(|it| it.entity == "Lamp").flat_map(|it| &mut it.outcomes);
    for effect in outcomes.flat_map(|outcome| &mut outcome.effects).filter(|effect| effect.starts_with("set { ")) {
        effect.insert_str("set { ".len(), "memo = 1, ");
    }
}

/// All texts of an outline that can name a state, an event or a duration.
fn texts(outline: &mut Outline) -> Vec<&mut String> {
    let Outline { entities, events, commands, views, bounds, rules, .. } = outline;
    let mut all: Vec<_> = views.iter_mut().chain(rules).collect();
    all.extend(entities.iter_mut().flat_map(|entity| entity.states.iter_mut().chain(&mut entity.members)));
    all.extend(events.iter_mut().map(|event| &mut event.name));
    all.extend(bounds.iter_mut().flat_map(|bound| &mut bound.starts).flatten());
    for command in commands {
        if let Sender::Timer(text) | Sender::Message(text) = &mut command.sender {
            all.push(text);
        }
        all.extend(command.bindings.iter_mut().map(|binding| &mut binding.value));
        all.extend(command.outcomes.iter_mut().flat_map(|it| it.guard.iter_mut().chain(&mut it.effects)));
    }
    all
}

fn rename(outline: &mut Outline, from: &str, to: &str) {
    texts(outline).into_iter().for_each(|text| *text = text.replace(from, to));
}

fn mentions(text: &str, field: &str) -> bool {
    text.split('.').skip(1).any(|rest| words(rest).next() == Some(field))
}

/// Returns true if a text closes each of its brackets.
fn is_closed(text: &str) -> bool {
    text.matches(['(', '{', '[']).count() == text.matches([')', '}', ']']).count()
}

/// Splits a text at the separators that are in no brackets.
fn split<'t>(text: &'t str, separator: &str) -> Vec<&'t str> {
    let mut parts = Vec::new();
    let mut start = 0;
    for (at, _) in text.match_indices(separator) {
        if is_closed(&text[start..at]) {
            parts.push(&text[start..at]);
            start = at + separator.len();
        }
    }
    parts.push(&text[start..]);
    parts
}

/// Removes `field = ...`, or a bare `field`, from the braces at the end of a text and from all within them.
fn without_item(text: &str, field: &str) -> String {
    // Earlier braces can belong to a built key.
    let last = text.rmatch_indices("{ ").find(|(at, _)| is_closed(&text[..*at]));
    let Some(((at, brace), rest)) = last.zip(text.strip_suffix(" }")) else { return text.to_owned() };
    let head = &text[..at];
    let inner = rest.get(at + brace.len()..).unwrap_or_default();

    let kept = split(inner, ", ").into_iter().filter(|item| item.split(" = ").next() != Some(field));
    let items: Vec<_> = kept.map(|item| without_item(item, field)).collect();
    format!("{head}{{ {} }}", items.join(", "))
}
