//! The conditions that a stored value has its declared type and satisfies a fact. Unlike constraints, they also cover the
//! elements of lists and the instants in JSON.

use crate::dialect::Dialect;
use crate::query::{Stored, Translated, Translator};
use crate::table::variants;
use selvedge_spec::ir::{Fact, Field, IntRange, Known, Presence, Type, TypeKind, stored_range};
use selvedge_spec::storage::{StoredType, record_fields, stored_type};

/// RFC 3339, for `PostgreSQL`. It leaves only the length of the month open.
const INSTANT: &str = "^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])T([01][0-9]|2[0-3])(:[0-5][0-9]){2}\
                       ([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$";

impl<'a> Translator<'a> {
    /// The condition that a field is legal. `outer` are the types of the lists around it.
    pub(super) fn has_type(&self, value: &Stored<'_>, field: &'a Field, outer: &mut Vec<&'a Type>) -> Translated {
        let mut parts = self.type_conditions(value, &field.ty, outer)?;
        let presence = value.presence();
        if !field.optional {
            parts.insert(0, format!("{presence} IS NOT NULL"));
            return Ok(parts.join(" AND "));
        }
        // An absent field is omitted, even if its type includes `null`.
        if stored_type(self.system, &field.ty) == StoredType::Json && !matches!(value, Stored::Parts(_)) {
            parts.push(format!("NOT {}", self.dialect.is_json(&value.json(self.dialect), "'null'")));
        }
        Ok(if parts.is_empty() {
            "1 = 1".to_owned()
        } else {
            format!("({presence} IS NULL OR {})", parts.join(" AND "))
        })
    }

    /// The conditions that a present value has a type.
    fn type_conditions(&self, value: &Stored<'_>, ty: &'a Type, outer: &mut Vec<&'a Type>) -> Translated<Vec<String>> {
        let Self { system, dialect, .. } = *self;
        let stored = stored_type(system, ty);
        let form = match value {
            Stored::Column(column, sql) => dialect.column_form(column, sql, false),
            Stored::Json(json) => self.json_form(value, json, stored),
            Stored::Parts(_) => None,
        };
        let mut parts: Vec<String> = form.into_iter().collect();

        let IntRange { low, high } = stored_range(system, ty);
        let is_limited = IntRange { low, high } != IntRange::INT || matches!(value, Stored::Json(_));
        match system.underlying_type(ty) {
            Type::Int if is_limited => {
                parts.push(format!("{} BETWEEN {low} AND {high}", value.scalar(dialect, stored)));
            }
            Type::String if let Some(IntRange { low, high }) = system.text_length(ty) => {
                parts.push(format!("{} BETWEEN {low} AND {high}", dialect.length(&value.scalar(dialect, stored))));
            }
            Type::Named(_) if stored == StoredType::Text => parts.push(value.is_one_of(dialect, &variants(system, ty))),
            list @ (Type::List(item) | Type::Set(item)) => {
                parts.extend(self.list_conditions(value, item, matches!(list, Type::Set(_)), outer)?);
            }
            _ if system.is_composite(ty) => {}
            _ if let Some(TypeKind::Record(fields)) = system.underlying_kind(ty) => {
                if !matches!(value, Stored::Parts(_)) {
                    let json = value.json(dialect);
                    let keys: Vec<String> = fields.iter().map(|field| field.wire.clone()).collect();
                    let is_closed = dialect.has_no_other_keys(&json, &keys);
                    parts.push(format!("CASE WHEN {} THEN {is_closed} END", dialect.is_json(&json, "'object'")));
                }
                for (index, field) in fields.iter().enumerate() {
                    parts.push(self.has_type(&value.field(dialect, index, field), field, outer)?);
                }
            }
            _ => {}
        }

        Ok(parts)
    }

    fn list_conditions(
        &self,
        list: &Stored<'_>,
        item: &'a Type,
        is_set: bool,
        outer: &mut Vec<&'a Type>,
    ) -> Translated<Vec<String>> {
        if outer.contains(&item) {
            return Err("it contains itself");
        }
        let mut parts = vec![self.dialect.is_json(&list.json(self.dialect), "'array'")];
        let variable = self.elements(list);
        let element = Stored::Json(variable.json);
        outer.push(item);
        let legal = self.type_conditions(&element, item, outer)?.join(" AND ");
        outer.pop();
        if !legal.is_empty() {
            parts.push(format!("NOT EXISTS (SELECT 1 FROM {} WHERE ({legal}) IS NOT TRUE)", variable.source));
        }
        if is_set {
            let value = self.exact(&element, item)?;
            parts.push(format!("(SELECT count(*) = count(DISTINCT {value}) FROM {})", variable.source));
        }
        Ok(parts)
    }

    /// The condition that a JSON value is a Boolean, an integer, a text or an instant.
    fn json_form(&self, value: &Stored<'_>, json: &str, ty: StoredType) -> Option<String> {
        let dialect = self.dialect;
        let is_text = dialect.is_json(json, dialect.choose("'string'", "'text'"));
        let scalar = value.scalar(dialect, ty);
        Some(match (ty, dialect) {
            (StoredType::Json, _) => return None,
            (StoredType::Bool, _) => dialect.is_json(json, dialect.choose("'boolean'", "'true', 'false'")),
            (StoredType::Text, _) => is_text,
            (StoredType::Int, Dialect::Postgres) => format!("CAST({json} AS text) ~ '^-?[0-9]+$'"),
            (StoredType::Int, Dialect::Sqlite) => {
                format!("{} AND typeof({scalar}) = 'integer'", dialect.is_json(json, "'integer'"))
            }
            // The calendar repeats after 400 years, and `PostgreSQL` has no year 0.
            (StoredType::Timestamp, Dialect::Postgres) => {
                let part = |start, length| format!("CAST(substr({scalar}, {start}, {length}) AS integer)");
                let date = format!("make_date({} + 400, {}, 1) + ({} - 1)", part(1, 4), part(6, 2), part(9, 2));
                format!("CASE WHEN {scalar} ~ '{INSTANT}' THEN extract(month FROM {date}) = {} END", part(6, 2))
            }
            (StoredType::Timestamp, Dialect::Sqlite) => {
                let seconds = format!("substr({scalar}, 1, 19)");
                let zone = format!("ltrim(substr({scalar}, 20), '.0123456789')");
                let fraction = format!("substr({scalar}, 20, length({scalar}) - 19 - length({zone}))");
                format!(
                    "{seconds} = strftime('%Y-%m-%dT%H:%M:%S', julianday({seconds})) \
                     AND ({fraction} = '' OR {fraction} GLOB '.[0-9]*' AND {fraction} NOT GLOB '.*.*' AND length({fraction}) <= 10) \
                     AND ({zone} = 'Z' OR {zone} GLOB '[-+][0-2][0-9]:[0-5][0-9]' AND substr({zone}, 2, 2) < '24')"
                )
            }
        })
    }

    /// The condition that a field satisfies a fact; `None` if its type implies that.
    pub(super) fn has_fact(&self, value: &Stored<'_>, field: &Field, fact: &Fact) -> Option<String> {
        let dialect = self.dialect;
        let scalar = value.scalar(dialect, stored_type(self.system, &field.ty));
        let known = match &fact.value {
            Known::Any => None,
            Known::Bool(truth) => Some(format!("{scalar} = {}", dialect.constant(StoredType::Bool, &(*truth).into()))),
            Known::Int(set) => {
                let ranges = set.ranges.iter().map(|(low, high)| format!("{scalar} BETWEEN {low} AND {high}"));
                Some(format!("({})", ranges.reduce(|a, b| format!("{a} OR {b}")).unwrap_or_else(|| "0 = 1".to_owned())))
            }
            Known::Enum(set) => {
                let names = variants(self.system, &field.ty);
                Some(value.is_one_of(dialect, &set.iter().map(|index| &names[*index]).collect::<Vec<_>>()))
            }
            Known::Record(facts) => {
                let fields = record_fields(self.system, &field.ty).iter().enumerate().zip(facts);
                let each =
                    fields.filter_map(|((index, it), fact)| self.has_fact(&value.field(dialect, index, it), it, fact));
                each.reduce(|a, b| format!("{a} AND {b}"))
            }
        };

        let presence = value.presence();
        match (fact.presence, known) {
            (Presence::Absent, _) => Some(format!("{presence} IS NULL")),
            (_, known) if !field.optional => known,
            (Presence::Present, None) => Some(format!("{presence} IS NOT NULL")),
            (Presence::Present, Some(known)) => Some(format!("{presence} IS NOT NULL AND {known}")),
            (Presence::Either, known) => known.map(|known| format!("({presence} IS NULL OR {known})")),
        }
    }
}
