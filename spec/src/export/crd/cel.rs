//! Validation rules for the API server, in the Common Expression Language: the facts of each state, and declared rules
//! about a single row.

use super::super::Unexportable;
use crate::ir::{EntityId, Fact, Facts, Field, IntSet, Known, Presence, Rule, RuleKind, State, System, Type, TypeKind};
use crate::print::Printer;
use serde_json::{Value, json};

/// Reserved words, which must be escaped in paths.
const RESERVED: &[&str] = &[
    "as",
    "break",
    "const",
    "continue",
    "else",
    "false",
    "for",
    "function",
    "if",
    "import",
    "in",
    "let",
    "loop",
    "namespace",
    "null",
    "package",
    "return",
    "true",
    "var",
    "void",
    "while",
];

/// The validation rules of a status, and the names of declared rules that cannot be translated.
pub(super) struct StatusRules {
    pub(super) claimed: Vec<Value>,
    pub(super) unclaimed: Vec<String>,
}

/// Translates the rules for a status. `derived` is the index of a field that is computed from the row and not stored.
pub(super) fn rules(system: &System, entity: EntityId, derived: Option<usize>) -> StatusRules {
    let row = StatusRow { system, entity, derived };
    let mut rules = StatusRules { claimed: row.facts(), unclaimed: Vec::new() };
    for rule in &system.rules {
        match row.rule(rule) {
            Some(text) => rules.claimed.push(validation(&text, &format!("{}: {}", rule.name, sentence(rule)))),
            None if matches!(rule.kind, RuleKind::Always | RuleKind::Never) => {
                rules.unclaimed.push(rule.name.text.clone());
            }
            // Reachability and liveness rules make no statement about a single status.
            None => {}
        }
    }
    rules
}

/// Refuses a field that a validation rule reads although Kubernetes hides it from CEL. `place` and `path` name the
/// owner of the fields in the declaration and in CEL.
pub(super) fn check_access(
    system: &System,
    fields: &[Field],
    place: &str,
    path: &str,
    rules: &[Value],
) -> Result<(), Unexportable> {
    for field in fields {
        let name = escaped(&field.wire);
        let (place, path) = (format!("{place}.{}", field.name), format!("{path}.{name}"));
        let reads =
            |rule: &str| rule.split(&path).skip(1).any(|rest| rest.is_empty() || rest.starts_with([' ', '.', ')']));
        if !rules.iter().filter_map(|rule| rule["rule"].as_str()).any(reads) {
            continue;
        }

        if name.starts_with(|c: char| c.is_ascii_digit())
            || !name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
        {
            let words = "validation rules read only names that begin with a letter and consist of ASCII letters, digits \
                         and `_.-/`: give the field such a wire name with `as \"...\"`";
            return Err(Unexportable::new(place, words));
        }
        if is_untyped(system, &field.ty) {
            let words = "validation rules cannot read `Json` or an external type, not even whether it is present: wrap \
                         it in a record, such as `record Detail { value: Json }`";
            return Err(Unexportable::new(place, words));
        }

        if let Some(TypeKind::Record(fields)) = system.underlying_kind(&field.ty) {
            check_access(system, fields, &place, &path, rules)?;
        }
    }

    Ok(())
}

fn is_untyped(system: &System, ty: &Type) -> bool {
    match system.underlying_type(ty) {
        Type::Json => true,
        Type::List(item) => is_untyped(system, item),
        ty => matches!(system.underlying_kind(ty), Some(TypeKind::External(_))),
    }
}

/// A row, read as the status `self`.
pub(super) struct StatusRow<'a> {
    pub(super) system: &'a System,
    pub(super) entity: EntityId,
    pub(super) derived: Option<usize>,
}

impl StatusRow<'_> {
    /// Translates the facts of each state.
    fn facts(&self) -> Vec<Value> {
        let entity = self.system.entity(self.entity);
        let printer = Printer::new(self.system).on(self.entity);
        let state = |(state, facts): (&State, &Option<Facts>)| {
            let elsewhere = format!("self.state != {}", quoted(&state.wire));
            let Some(facts) = facts else {
                return Some(validation(&elsewhere, &format!("{}: no row can be in this state", state.name)));
            };
            let facts = self.stored(facts);
            let fields = entity.fields.iter().zip(&facts.fields);
            let terms: Vec<String> = fields.filter_map(|(field, fact)| self.fact("self", field, fact)).collect();
            let message = format!("in {}: {}", state.name, printer.facts(&facts));
            (!terms.is_empty()).then(|| validation(&format!("{elsewhere} || ({})", terms.join(" && ")), &message))
        };
        entity.states.iter().zip(&entity.facts).filter_map(state).collect()
    }

    /// Removes the fact about the derived field, which is present in a status and absent in a row.
    fn stored(&self, facts: &Facts) -> Facts {
        let mut facts = facts.clone();
        if let Some(index) = self.derived {
            facts.fields[index] = Fact { presence: Presence::Either, value: Known::Any };
        }
        facts
    }

    /// Translates the fact about a field of the value at `path`.
    fn fact(&self, path: &str, field: &Field, fact: &Fact) -> Option<String> {
        let here = format!("{path}.{}", escaped(&field.wire));
        let known = || self.known(&here, &field.ty, &fact.value);
        match fact.presence {
            Presence::Absent => Some(format!("!has({here})")),
            _ if !field.optional => known(),
            Presence::Present => {
                Some([Some(format!("has({here})")), known()].into_iter().flatten().collect::<Vec<_>>().join(" && "))
            }
            Presence::Either => known().map(|known| format!("(!has({here}) || {known})")),
        }
    }

    fn known(&self, path: &str, ty: &Type, known: &Known) -> Option<String> {
        match (known, self.system.underlying_kind(ty)) {
            (Known::Bool(value), _) => one_of(path, std::iter::once(value.to_string()), 2),
            (Known::Int(set), _) => integers(path, set),
            (Known::Enum(variants), Some(TypeKind::Enum(names))) => {
                one_of(path, variants.iter().map(|index| quoted(names[*index].0.as_str())), names.len())
            }
            (Known::Record(facts), Some(TypeKind::Record(fields))) => {
                let terms: Vec<String> =
                    fields.iter().zip(facts).filter_map(|(field, fact)| self.fact(path, field, fact)).collect();
                (!terms.is_empty()).then(|| terms.join(" && "))
            }
            (Known::Any | Known::Enum(_) | Known::Record(_), _) => None,
        }
    }
}

fn validation(rule: &str, message: &str) -> Value {
    json!({ "rule": rule, "message": message })
}

/// The documentation of a rule on one line.
fn sentence(rule: &Rule) -> String {
    let docs = rule.docs.split_whitespace().collect::<Vec<_>>().join(" ");
    if docs.is_empty() { format!("a rule that {} holds", rule.kind.keyword()) } else { docs }
}

/// `path in ['A', 'B']`. Returns `None` if these are all values.
pub(super) fn one_of(path: &str, values: impl Iterator<Item = String>, all: usize) -> Option<String> {
    match values.collect::<Vec<_>>().as_slice() {
        values if values.len() == all => None,
        [one] => Some(format!("{path} == {one}")),
        values => Some(format!("{path} in [{}]", values.join(", "))),
    }
}

fn integers(path: &str, set: &IntSet) -> Option<String> {
    let range = |(low, high): &(i128, i128)| match (*low, *high) {
        (IntSet::LOW, IntSet::HIGH) => None,
        (low, high) if low == high => Some(format!("{path} == {low}")),
        (IntSet::LOW, high) => Some(format!("{path} <= {high}")),
        (low, IntSet::HIGH) => Some(format!("{path} >= {low}")),
        (low, high) => Some(format!("{path} >= {low} && {path} <= {high}")),
    };
    let ranges: Option<Vec<String>> = set.ranges.iter().map(range).collect();
    match ranges?.as_slice() {
        [one] => Some(one.clone()),
        ranges => Some(format!("({})", ranges.join(" || "))),
    }
}

/// Quotes a string. CEL has the same syntax as JSON.
pub(super) fn quoted(text: &str) -> String {
    Value::from(text).to_string()
}

/// Escapes a key as Kubernetes requires.
pub(super) fn escaped(key: &str) -> String {
    if RESERVED.contains(&key) {
        return format!("__{key}__");
    }
    key.replace("__", "__underscores__").replace('.', "__dot__").replace('-', "__dash__").replace('/', "__slash__")
}
