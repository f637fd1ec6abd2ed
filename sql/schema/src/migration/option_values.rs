//! Reads the right side of `--default` and `--rename`: `VALUE` or `VALUE if CONDITION`.

use super::rows::DefaultValue;
use super::rust_values::refuse_illegal;
use super::values::misfit;
use crate::dialect::Dialect;
use crate::table::Table;
use selvedge_spec::interpret::wire::{decode_value, encode_value};
use selvedge_spec::ir::build::all;
use selvedge_spec::ir::{Expr, Field, FieldId, Path, Root, Slot, Step, Type};
use selvedge_spec::print::Printer;
use selvedge_spec::storage::{StoredType, record_fields, stored_type};
use selvedge_spec::{parse_row_condition, source};
use serde_json::Value;

/// The reader for the options of one table.
pub(super) struct OptionReader<'a> {
    pub(super) old: &'a Table<'a>,
    pub(super) new: &'a Table<'a>,
    /// The text of the old declaration, in which expressions are resolved.
    pub(super) old_text: Option<&'a str>,
    pub(super) dialect: Dialect,
}

impl OptionReader<'_> {
    /// Splits a text into its value and its condition. An `if` in a JSON string or in plain words belongs to the value.
    pub(super) fn split<'t>(&self, text: &'t str) -> (&'t str, Option<&'t str>) {
        let is_quoted = |value: &str| value.contains('"') && value.parse::<Value>().is_err();
        let mut parts = text.match_indices(" if ").map(|(at, word)| (text[..at].trim(), &text[at + word.len()..]));
        let found = parts.find(|(value, condition)| {
            self.is_expression(condition) && (!is_quoted(value) || self.is_expression(value))
        });
        match found.filter(|_| text.parse::<Value>().is_err()) {
            Some((value, condition)) => (value, Some(condition)),
            None => (text, None),
        }
    }

    /// Returns true if a text reads a row, as `self.total`, `count(b in Booking)` and `Settings[1].currency` do.
    fn is_expression(&self, text: &str) -> bool {
        let has = |word: &str| {
            text.match_indices(word).any(|(at, _)| !text[..at].ends_with(|c: char| c.is_alphanumeric() || c == '_'))
        };
        let mut entities = self.old.system.entities.iter().map(|entity| &entity.name);
        has("self.")
            || has("self in ")
            || entities
                .any(|name| has(&format!("{name}[")) || [':', ')'].iter().any(|end| has(&format!("in {name}{end}"))))
    }

    /// Reads a condition on the old row.
    pub(super) fn condition(&self, text: &str) -> Result<Expr, String> {
        let old_text = self.old_text.ok_or("an expression needs the text of the old declaration")?;
        let in_macro = source::lifecycles(old_text).ok().and_then(|mut found| found.pop());
        let declaration = in_macro.map_or_else(|| source::tokens(old_text), Ok).map_err(|error| error.message)?;
        let condition = parse_row_condition(declaration, self.old.entity.name.as_str(), text).map_err(|problems| {
            let words = problems.iter().take(1).flat_map(|first| [Some(&first.message), first.help.as_ref()]);
            format!("in the old declaration: {}", words.flatten().cloned().collect::<Vec<_>>().join("; "))
        })?;
        if condition.reads_elements() {
            return Err("a step cannot read the elements of a list or a set".to_owned());
        }
        Ok(condition)
    }

    /// Reads a default with its condition.
    pub(super) fn default(&self, field: &Field, text: &str) -> Result<(DefaultValue, Option<Expr>), String> {
        let (text, condition_text) = self.split(text);
        let condition = condition_text.map(|text| self.condition(text)).transpose()?;
        if text.parse::<Value>().is_ok() || !self.is_expression(text) {
            return Ok((self.constant(field, text)?, condition));
        }
        let value =
            self.computed(text, condition_text).map_err(|words| format!("{words}; a string needs quotes here"))?;
        let (ty, is_optional) = self.type_of(&value);
        let systems = [self.old.system, self.new.system];
        let fits = match (stored_type(systems[0], &ty), stored_type(systems[1], &field.ty)) {
            (StoredType::Json, StoredType::Json) => misfit(systems, &ty, &field.ty).is_none(),
            (from, to) => from == to,
        };
        if !fits {
            let (given, wanted) = (Printer::new(systems[0]).ty(&ty), Printer::new(systems[1]).ty(&field.ty));
            if given == wanted {
                return Err(format!("the new version of `{wanted}` does not take every value of the old one"));
            }
            return Err(format!("the value has the type `{given}`, and the field the type `{wanted}`"));
        }
        let present = match &value {
            Expr::Path(path) if is_optional => Some(Expr::Is(path.clone(), true)),
            _ => None,
        };
        let condition = condition.into_iter().chain(present).reduce(|first, second| all([first, second]));
        Ok((DefaultValue::Computed(value, ty), condition))
    }

    fn computed(&self, text: &str, condition: Option<&str>) -> Result<Expr, String> {
        // A whole field can be copied whatever its type. The language itself has only operands that it can compare.
        let fields = &self.old.entity.fields;
        if let Some(index) = fields.iter().position(|field| text.strip_prefix("self.") == Some(field.name.as_str())) {
            return Ok(Expr::Path(Path { root: Root::Bound(0), steps: vec![Step::Slot(Slot::Field(FieldId(index)))] }));
        }
        source::tokens(text).map_err(|error| error.message)?;
        let premise = condition.map(|condition| format!("({condition}) implies ")).unwrap_or_default();
        let compared = match self.condition(&format!("{premise}{text} == {text}"))? {
            Expr::Implies(_, compared) if condition.is_some() => *compared,
            compared => compared,
        };
        // Equality of optional values tests their presence first, so the comparison comes last. A chain of one part
        // compares records.
        let mut last = &compared;
        while let Expr::All(parts) | Expr::Any(parts) = last
            && let [_, .., part] = &parts[..]
        {
            last = part;
        }
        match last {
            Expr::Compare(_, value, again) if value == again && !matches!(**value, Expr::Literal(_)) => {
                Ok((**value).clone())
            }
            _ => Err("expected a field of `self`, a computed number, or another value that is no record".to_owned()),
        }
    }

    /// The type of a computed value, and true if it can be absent.
    fn type_of(&self, value: &Expr) -> (Type, bool) {
        let Expr::Path(path) = value else { return (Type::Int, false) };
        let system = self.old.system;
        let entity = if let Root::Other(lookup) = &path.root { system.entity(lookup.entity) } else { self.old.entity };
        let mut field = &entity.key;
        for step in &path.steps {
            match step {
                Step::Slot(Slot::Field(id)) => field = entity.field(*id),
                Step::Slot(Slot::State) => return (Type::Json, false),
                Step::Field(index) => field = &record_fields(system, &field.ty)[*index],
                _ => {}
            }
        }
        (field.ty.clone(), field.optional)
    }

    fn constant(&self, field: &Field, text: &str) -> Result<DefaultValue, String> {
        let system = self.new.system;
        let decode = |json: &Value| decode_value(system, &field.ty, json).map_err(|error| error.to_string());
        let value = if let Ok(json) = text.parse::<Value>() {
            match decode(&json) {
                // `12` can be a text without its quotes. The quotes of a string are never a part of it.
                Err(error) if !json.is_string() => decode(&text.into()).map_err(|_| error)?,
                value => value?,
            }
        } else {
            let last = text.rsplit('.').next().unwrap_or(text);
            let is_field = self.old.fields().chain(self.new.fields()).any(|field| field.name.text == last);
            if is_field && !crate::table::variants(system, &field.ty).iter().any(|name| name == text) {
                return Err(format!("write `self.{last}` for the field of the old row, or `\"{text}\"` for this text"));
            }
            // A string needs no quotes.
            decode(&text.into())?
        };
        refuse_illegal(system, &field.ty, &value)?;
        storable(self.dialect, stored_type(system, &field.ty), &encode_value(system, &field.ty, &value))?;
        Ok(DefaultValue::Constant(value))
    }
}

fn has_zero(value: &Value) -> bool {
    match value {
        Value::String(text) => text.contains('\0'),
        Value::Array(items) => items.iter().any(has_zero),
        Value::Object(members) => members.iter().any(|(name, value)| name.contains('\0') || has_zero(value)),
        _ => false,
    }
}

/// Refuses a constant that the database would reject or round.
fn storable(dialect: Dialect, ty: StoredType, value: &Value) -> Result<(), String> {
    let is_limited = dialect == Dialect::Postgres && ty == StoredType::Timestamp;
    let instant = value.as_str().filter(|_| is_limited).unwrap_or_default();
    let fraction = instant.split(['.', 'Z']).nth(1).unwrap_or_default();
    let problem = if has_zero(value) {
        "a step cannot contain the character U+0000"
    } else if instant.starts_with("0000") {
        "PostgreSQL has no year 0"
    } else if fraction.trim_end_matches('0').len() > 6 {
        "PostgreSQL stores at most six digits after the second"
    } else {
        return Ok(());
    };
    Err(problem.to_owned())
}
