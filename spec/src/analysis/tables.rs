//! Storage mappings: resolves each `table` item, and adds it to its entity and fields.

use super::scope::GlobalScope;
use crate::ast::{ColumnDecl, ColumnTypeDecl, Context, SpellingDecl, TableDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{ColumnMapping, Entity, Field, Name, SpanId, SqlType, System, TableMapping, TypeKind};
use crate::storage::{self, MOST_NAME_BYTES, StoredType, record_fields, stored_type};
use std::collections::BTreeMap;

/// Adds the mappings to the system.
pub(super) fn map(context: &Context, system: &mut System, scope: &GlobalScope<'_>) {
    scope.check_distinct("table of", &mut context.tables.iter().map(|decl| &decl.entity));
    for decl in &context.tables {
        let Some(id) = scope.entity(&decl.entity) else { continue };
        let before = scope.problems();
        system.entities[id.0] = Mapper { system, scope }.entity(system.entity(id), decl);
        if scope.problems() == before {
            Mapper { system, scope }.check_columns(system.entity(id), decl);
        }
    }
}

/// The values of a column.
struct ColumnContent<'a> {
    ty: StoredType,
    /// `state` or `variant`.
    kind: &'static str,
    /// The states or variants, with their wire names. Other types have none.
    choices: Vec<(&'a Name, &'a str)>,
}

struct Mapper<'a> {
    system: &'a System,
    scope: &'a GlobalScope<'a>,
}

impl<'a> Mapper<'a> {
    fn refuse(&self, at: SpanId, message: String, help: &str) {
        self.scope.report(Diagnostic::new(Code::BadMapping, at, message).help(help));
    }

    fn entity(&self, entity: &'a Entity, decl: &TableDecl) -> Entity {
        let subjects: Vec<Name> = decl.columns.iter().map(subject).collect();
        self.scope.check_distinct("mapping of", &mut subjects.iter());
        let fields: Vec<&Field> = std::iter::once(&entity.key).chain(&entity.fields).collect();
        let mut mapped = entity.clone();
        let mut table = TableMapping { name: self.sql_name(decl.name.as_ref()), state: ColumnMapping::default() };
        for column in &decl.columns {
            if column.field.text == "state" && column.part.is_none() {
                let choices = entity.states.iter().map(|state| (&state.name, state.wire.as_str())).collect();
                table.state = self.column(column, &ColumnContent { ty: StoredType::Text, kind: "state", choices });
            } else if let Some(index) = self.find("field", &column.field, fields.iter().map(|field| &field.name)) {
                let field = if index == 0 { &mut mapped.key } else { &mut mapped.fields[index - 1] };
                self.field(column, fields[index], field.column.get_or_insert_default());
            }
        }
        Entity { table: Some(table), ..mapped }
    }

    /// The index of a name among declared ones.
    fn find(&self, kind: &str, name: &Name, declared: impl Iterator<Item = &'a Name> + Clone) -> Option<usize> {
        let found = declared.clone().enumerate().find(|(_, declared)| declared.text == name.text);
        match found {
            Some((_, declared)) => self.scope.add_reference(name, declared.at),
            None => self.scope.report_unknown(kind, name, &mut declared.map(Name::as_str)),
        }
        found.map(|(index, _)| index)
    }

    /// Adds one line to the mapping of a field. A record can have several lines.
    fn field(&self, decl: &ColumnDecl, field: &'a Field, mapping: &mut ColumnMapping) {
        let one_way = "map the record as one column, or its parts";
        let is_split = matches!(decl.ty, Some((_, ColumnTypeDecl::Columns)));
        if decl.part.is_none() && !is_split {
            if !mapping.parts.is_empty() {
                self.refuse(decl.field.at, format!("`{}` has a column for each part", field.name), one_way);
            }
            *mapping = self.column(decl, &self.content(field));
            return;
        }
        let parts = record_fields(self.system, &field.ty);
        let is_plain = |part: &Field| !part.optional && stored_type(self.system, &part.ty) != StoredType::Json;
        if parts.is_empty() || self.system.is_composite(&field.ty) || !parts.iter().all(is_plain) {
            let help = "that needs a record whose fields are required, and are not records, lists or `Json`";
            return self.refuse(decl.field.at, format!("`{}` cannot have a column for each part", field.name), help);
        }
        if mapping.name.is_some() || (decl.part.is_none() && (decl.name.is_some() || decl.spellings.is_some())) {
            return self.refuse(decl.field.at, format!("`{}` has no column of its own", field.name), one_way);
        }
        mapping.parts.resize(parts.len(), ColumnMapping::default());
        let names = parts.iter().map(|part| &part.name);
        if let Some(index) = decl.part.as_ref().and_then(|part| self.find("field", part, names)) {
            mapping.parts[index] = self.column(decl, &self.content(&parts[index]));
        }
    }

    fn content(&self, field: &'a Field) -> ColumnContent<'a> {
        let choices = match self.system.underlying_kind(&field.ty) {
            Some(TypeKind::Enum(variants)) => variants.iter().map(|(name, _)| (name, name.as_str())).collect(),
            _ => Vec::new(),
        };
        ColumnContent { ty: stored_type(self.system, &field.ty), kind: "variant", choices }
    }

    fn column(&self, decl: &ColumnDecl, content: &ColumnContent<'a>) -> ColumnMapping {
        let before = self.scope.problems();
        let name = self.sql_name(decl.name.as_ref());
        let spellings = self.spellings(decl, content);
        let has_numbers = decl.spellings.iter().flatten().any(|it| it.is_number);
        let sql_type = match &decl.ty {
            Some((_, ColumnTypeDecl::Sql(ty))) => Some(ty.clone()),
            Some((at, ColumnTypeDecl::Columns)) => {
                self.refuse(*at, format!("`{}` has no parts", subject(decl)), "`columns` is for a record");
                None
            }
            None => has_numbers.then_some(SqlType::Integer(64)),
        };
        let mapping = ColumnMapping { name, sql_type, spellings, parts: Vec::new() };
        if decl.whole && self.scope.problems() == before {
            self.check_type(decl, content, &mapping, has_numbers);
        }
        mapping
    }

    fn sql_name(&self, name: Option<&Name>) -> Option<String> {
        name.inspect(|name| self.check_length(name.as_str(), name.at)).map(|name| name.text.clone())
    }

    fn check_length(&self, name: &str, at: SpanId) {
        if !(1..=MOST_NAME_BYTES).contains(&name.len()) {
            self.refuse(at, format!("`{name}` is not an SQL name"), "such a name has 1 to 63 bytes");
        }
    }

    /// The stored spellings in declared order; none if some are missing.
    fn spellings(&self, decl: &ColumnDecl, content: &ColumnContent<'a>) -> Vec<String> {
        let Some(given) = &decl.spellings else { return Vec::new() };
        if content.choices.is_empty() {
            let message = format!("`{}` has no states or variants to spell", subject(decl));
            self.refuse(decl.field.at, message, "leave the braces out");
            return Vec::new();
        }
        self.scope.check_distinct("spelling of", &mut given.iter().map(|it| &it.name));
        self.scope.check_distinct("stored value", &mut given.iter().map(|it| &it.stored));
        if let Some(other) = given.iter().find(|it| it.is_number != given[0].is_number) {
            self.refuse(other.stored.at, "a column stores texts or numbers".into(), "spell all values in one way");
        }
        let names = content.choices.iter().map(|(name, _)| *name);
        let resolve =
            |it: &SpellingDecl| Some((self.find(content.kind, &it.name, names.clone())?, it.stored.to_string()));
        let found: BTreeMap<usize, String> = given.iter().filter_map(resolve).collect();
        let Some((_, missing)) = names.enumerate().find(|(index, _)| !found.contains_key(index)) else {
            return found.into_values().collect();
        };
        if decl.whole && found.len() == given.len() {
            let message = format!("the {} `{missing}` has no stored spelling", content.kind);
            self.refuse(decl.field.at, message, &format!("add `{missing} = ...`"));
        }
        Vec::new()
    }

    /// Reports a SQL type that cannot hold the values.
    fn check_type(&self, decl: &ColumnDecl, content: &ColumnContent<'a>, mapping: &ColumnMapping, has_numbers: bool) {
        let (Some((at, _)), Some(ty)) = (&decl.ty, &mapping.sql_type) else { return };

        let is_text = matches!(ty, SqlType::Text | SqlType::Varchar(_));
        let (fits, help) = match content.ty {
            _ if has_numbers => (ty.range().is_some(), "numbers need `smallint`, `integer` or `bigint`"),
            _ if !content.choices.is_empty() => (
                is_text || matches!(ty, SqlType::Enum(_)),
                "write `text`, `varchar` or `enum`, or spell each value as a number: `{ Open = 0, Shut = 1 }`",
            ),
            StoredType::Text => (is_text || *ty == SqlType::Uuid, "write `text`, `varchar` or `uuid`"),
            StoredType::Int => (
                ty.range().is_some() || matches!(ty, SqlType::Numeric(..)),
                "write `smallint`, `integer`, `bigint` or `numeric`",
            ),
            StoredType::Timestamp => (
                matches!(ty, SqlType::Timestamp(_) | SqlType::Timestamptz(_) | SqlType::Date),
                "write `timestamp`, `timestamptz` or `date`",
            ),
            StoredType::Bool | StoredType::Json => (false, "leave the type out"),
        };
        if !fits {
            return self.refuse(*at, format!("`{ty}` cannot store `{}`", subject(decl)), help);
        }

        if let SqlType::Enum(name) = ty {
            self.check_length(name, *at);
        }

        let spelled = content.choices.iter().enumerate();
        let mut stored = spelled.map(|(index, (_, wire))| mapping.spellings.get(index).map_or(*wire, String::as_str));
        if let Some(wide) = stored.find(|text| !ty.holds(text)) {
            self.refuse(*at, format!("`{wide}` is too wide for `{ty}`"), "choose a wider type, or another spelling");
        }
    }

    /// Reports two values in one column, and two entities in one table.
    fn check_columns(&self, entity: &Entity, decl: &TableDecl) {
        let name = storage::table_name(entity);
        // The default name of an entity whose mapping comes later is not final.
        let is_same = |other: &&Entity| other.table.is_some() && storage::table_name(other) == name;
        if let Some(other) = self.system.entities.iter().filter(is_same).find(|it| it.name.text != entity.name.text) {
            let message = format!("`{}` and `{}` are both in the table `{name}`", other.name, entity.name);
            self.refuse(decl.entity.at, message, "give each entity a table of its own");
        }
        let mut seen = BTreeMap::new();
        let columns = storage::columns(self.system, entity);
        for (whole, column) in columns.iter().flat_map(|whole| whole.leaves().iter().map(move |leaf| (whole, leaf))) {
            let own =
                if whole.parts.is_empty() { column.wire.clone() } else { format!("{}.{}", whole.wire, column.wire) };
            // `SQLite` ignores the case of names.
            if let Some(first) = seen.insert(column.name.to_ascii_lowercase(), own.clone()) {
                let message = format!("`{first}` and `{own}` are both in the column `{}`", column.name);
                self.refuse(decl.entity.at, message, "give each a column of its own");
            }
        }
    }
}

/// The words before `as`: `id.tenant`.
fn subject(decl: &ColumnDecl) -> Name {
    let part = decl.part.as_ref().map(|part| format!(".{part}")).unwrap_or_default();
    Name { text: format!("{}{part}", decl.field), at: decl.field.at }
}
