//! Guesses the columns of the key, the fields and the inputs.
//!
//! `path` is that of the object with the row or the inputs, as [`Column::path`] gives it. A column is *known* if the
//! reader finds it without a further option. A *scope* is a column such as `tenant`, within whose values a key is
//! unique. With a wrong key each line can seem to be a new row, which hides faults, so a column whose values repeat
//! is preferred.

use super::sample::{Column, words};
use super::states::EARLIER;
use super::{Guess, STATE_NAMES, column_option};
use crate::read::keyless::ImpliedKey;
use crate::read::spelling::{is_field, is_same_name};
use crate::read::table;
use selvedge_spec::internal::has_added_key;
use selvedge_spec::ir::{Entity, Field, Type};
use selvedge_spec::storage::record_fields;

/// The usual names of a key, the likeliest first.
const KEY_NAMES: [&str; 7] = ["caseid", "case", "case:concept:name", "recordid", "objectid", "entityid", "id"];
/// Words in the names of other columns that may be a key.
const KEY_WORDS: [&str; 9] = ["id", "key", "case", "pk", "no", "number", "ref", "reference", "uuid"];
/// The usual names of a column within whose values a key is unique.
const SCOPES: [&str; 3] = ["namespace", "tenant", "tenantid"];

impl<'a> Guess<'a> {
    /// Proposes the options for a log of commands by name.
    pub(super) fn activities(&mut self, column: &'a Column) {
        let reading = self.reading;
        if !column.is_called("command") {
            self.propose_column("command", &column.name);
        }
        self.take(column);

        let commands: Vec<_> = column.values().filter_map(|value| reading.command(value)).collect();
        let Some(first) = commands.first().copied().or(reading.system.commands.first()) else { return };
        let key = &first.inputs[first.key_input];
        let mut inputs: Vec<&Field> = Vec::new();
        for input in commands.iter().flat_map(|command| &command.inputs) {
            if inputs.iter().chain([&key]).all(|known| known.wire != input.wire) {
                inputs.push(input);
            }
        }

        let entity = reading.system.entity(first.entity);
        self.fields(entity, key, &inputs, column.path());
        let names: Vec<_> = reading.system.commands.iter().map(|command| command.name.as_str()).collect();
        self.values(entity, column, &names, &|value| reading.command(value).is_some());
    }

    /// Finds the columns of the object at a path.
    pub(super) fn fields(&mut self, entity: &Entity, key: &Field, fields: &[&Field], path: &str) {
        let known: Vec<_> = fields.iter().map(|field| self.take_known(field, path)).collect();
        self.key = self.key_columns(entity, key, path);
        self.key.clone().iter().for_each(|column| self.take(column));
        if ImpliedKey::of(self.reading).is_some() {
            self.one_machine(key);
        }

        let system = self.reading.system;
        for (field, known) in fields.iter().zip(known) {
            // The status of a resource also has parts that are derived for its readers.
            if self.is_watch() && field.optional && !self.is_written(field) {
                self.propose_column(field.name.as_str(), "");
                continue;
            }

            let column = known.or_else(|| self.guess_column(field.name.as_str(), field, path));
            if *system.underlying_type(&field.ty) == Type::Timestamp && !table::is_in_utc(field) {
                self.instants.extend(column);
            }
        }
    }

    /// Decides whether the log of a machine has no key, or one that the reader has not found.
    fn one_machine(&mut self, key: &Field) {
        let is_settled = self.reading.mapping.names_column_of(key);
        let is_candidate = |it: &&Column| it.has_word(&KEY_WORDS) && it.counts.len() > 1 && it.repeats();
        let other = if is_settled { None } else { self.unassigned.iter().copied().find(is_candidate) };
        let candidate = self.key.first().copied().or(other);
        let Some(column) = candidate else {
            self.is_one_machine = true;
            return;
        };

        let name = key.name.as_str();
        let mut question = format!(
            "if `{}` tells machines apart, add {}; if the log is that of one machine, `--column {name}=`",
            column.name.escape_debug(),
            column_option(name, &column.name)
        );
        let has_no_key = has_added_key(self.reading.system);
        if has_no_key && !column.mostly(|text| text.parse::<i64>().is_ok()) {
            question += &format!("; a key of text needs `key {name}: String;` in the machine");
            self.questions.push(question.clone());
        } else if has_no_key && column.is_called("id") && !column.repeats() {
            // It may only number the lines.
            self.questions.push(question.clone());
        }
        if self.coverage.is_keyless {
            self.withdraw(question);
        }
    }

    fn is_written(&self, field: &Field) -> bool {
        let system = self.reading.system;
        system.changes().any(|change| {
            change.sets.iter().any(|set| system.entity(change.entity).field(set.field).wire == field.wire)
        })
    }

    /// Takes the column that the user has named, or else one that needs no option.
    fn take_known(&mut self, field: &Field, path: &str) -> Option<&'a Column> {
        let is_its =
            |name: &str| is_field(name, field) || table::column(field).is_some_and(|own| is_same_name(name, own));
        let is_within =
            |column: &&Column| column.name.strip_prefix(path).is_some_and(|it| it.split('.').take(1).any(is_its));

        let own: Vec<_> = if self.reading.mapping.names_column_of(field) {
            [self.named(&field.wire), self.named(field.name.as_str())].concat()
        } else {
            self.all.iter().filter(is_within).collect()
        };
        own.iter().for_each(|column| self.take(column));
        own.first().copied()
    }

    /// Proposes the only column whose name has that of a field, as `guest_email` has `email`.
    fn guess_column(&mut self, name: &str, field: &Field, path: &str) -> Option<&'a Column> {
        if self.is_readable
            || self.reading.mapping.column(name).is_some()
            || self.reading.mapping.names_column_of(field)
        {
            return None;
        }

        let wanted = words(field.name.as_str());
        let fits = |column: &&Column| {
            let own = words(column.own_name());
            let is_near = column.name.starts_with(path) || (self.is_watch() && !field.optional);
            let has_name = own.ends_with(&wanted) || (!field.optional && own.starts_with(&wanted));
            is_near && has_name && !column.has_word(&EARLIER)
        };
        let fitting: Vec<_> = self.unassigned.iter().copied().filter(fits).collect();
        let exact: Vec<_> = fitting.iter().copied().filter(|column| is_field(column.own_name(), field)).collect();

        let best = if exact.is_empty() { &fitting } else { &exact };
        let [column] = best[..] else {
            if !fitting.is_empty() {
                self.ask(name, &fitting);
            }
            return None;
        };
        self.propose_column(name, within(path, column));
        self.take(column);
        Some(column)
    }

    /// The position of a column's name among those for a key. In a history, `order_id` is likelier than `id`.
    pub(super) fn key_rank(entity: &Entity, key: &Field, column: &Column) -> Option<usize> {
        let own = [format!("{}{}", entity.name, key.name), format!("{}id", entity.name), entity.name.text.clone()];
        own.iter()
            .map(String::as_str)
            .chain(KEY_NAMES)
            .chain([key.name.as_str(), &key.wire])
            .position(|name| column.is_called(name))
    }

    /// Finds the columns that together make up the key, and proposes them unless they are known.
    fn key_columns(&mut self, entity: &Entity, key: &Field, path: &str) -> Vec<&'a Column> {
        let name = key.name.as_str();
        let system = self.reading.system;
        if !record_fields(system, &key.ty).is_empty() {
            return self.key_parts(key, path);
        }
        if self.reading.mapping.names_column_of(key) {
            return [self.named(name), self.named(&key.wire)].concat();
        }

        let known = self.take_known(key, path);
        let mut columns = Vec::new();
        if self.is_watch() {
            columns.extend(["object.metadata.namespace", "object.metadata.name"].iter().filter_map(|it| self.find(it)));
            if let Some(uid) = self.find("object.metadata.uid") {
                self.propose_column("uid", &uid.name);
            }
        } else {
            let Some(column) = self.single_key(entity, key, known, path) else {
                return self.guess_column(name, key, path).into_iter().collect();
            };

            self.key = vec![column];
            match self.scope_of(column) {
                // Joined columns are a text, so only a key of that type can include its scope.
                Some(scope) if *system.underlying_type(&key.ty) == Type::String => columns.push(scope),
                Some(scope) => {
                    let question = format!(
                        "one key has several values of `{}`: choose one with `--where`, or add {} if that is one row",
                        scope.name.escape_debug(),
                        column_option(name, within(path, column))
                    );
                    self.doubt = Some(question.clone());
                    self.questions.push(question);
                }
                None => {}
            }
            columns.push(column);
        }

        let joined = columns.iter().map(|column| within(path, column)).collect::<Vec<_>>().join("+");
        if known.is_none_or(|known| within(path, known) != joined) {
            self.propose_column(name, &joined);
        }
        columns
    }

    /// Finds a scope in the object of the key that differs between two lines with the same key.
    fn scope_of(&self, key: &Column) -> Option<&'a Column> {
        let steps = self.steps();
        let is_scope =
            |column: &Column| column.path() == key.path() && SCOPES.iter().any(|name| column.is_called(name));
        let separates = |scope: &Column| steps.iter().any(|&[older, newer]| scope.at(older) != scope.at(newer));
        self.unassigned.iter().copied().find(|column| is_scope(column) && separates(column))
    }

    /// Finds a key of one column. The `known` one, which the reader takes by its name, may only number the lines.
    fn single_key(
        &mut self,
        entity: &Entity,
        key: &Field,
        known: Option<&'a Column>,
        path: &str,
    ) -> Option<&'a Column> {
        if known.is_some_and(|column| column.repeats() || table::column(key).is_some()) {
            return known;
        }
        let name = key.name.as_str();
        let near: Vec<_> =
            self.unassigned.iter().copied().filter(|it| it.name.starts_with(path) && !it.has_word(&EARLIER)).collect();
        if let Some(nested) = nested_key(entity, key, &near) {
            if let Some(known) = known {
                let option = column_option(name, within(path, known));
                self.doubt =
                    Some(format!("`{}` seems to be the key; if not, add {option}", nested.name.escape_debug()));
            }
            return Some(nested);
        }

        let ranked = near.iter().filter_map(|column| Some((Self::key_rank(entity, key, column)?, *column)));
        let likeliest = ranked.min_by_key(|(rank, column)| (!column.repeats(), *rank)).map(|(_, column)| column);

        let chosen = match (known, likeliest) {
            (Some(known), Some(other)) if other.repeats() => {
                let option = column_option(name, within(path, known));
                self.doubt = Some(format!(
                    "`{}` repeats and `{}` does not; if that is the key all the same, add {option}",
                    other.name.escape_debug(),
                    known.name.escape_debug()
                ));
                other
            }
            (Some(known), Some(other)) if known.is_called("id") && !self.is_readable => other,
            _ => known.or(likeliest)?,
        };

        // An event also has the `id` of its actor, for one. That of an object with a state is likelier, even if it is unique.
        let is_of_other_object = chosen.path() != path;
        if chosen.is_called("id") && (!chosen.repeats() || is_of_other_object) {
            let has_state = |path: &str| self.all.iter().any(|it| it.path() == path && it.has_word(&STATE_NAMES));
            let (mut others, rest): (Vec<_>, Vec<_>) = near
                .into_iter()
                .filter(|it| it.name != chosen.name)
                .partition(|it| it.is_called("id") && it.path() != path && has_state(it.path()));
            others.extend(rest.into_iter().filter(|it| it.repeats() && it.has_word(&KEY_WORDS)));
            if !others.is_empty() {
                self.ask(name, &[&others[..], &[chosen]].concat());
            }
        }
        Some(chosen)
    }

    /// Finds a column for each field of a key that is a record.
    fn key_parts(&mut self, key: &Field, path: &str) -> Vec<&'a Column> {
        let system = self.reading.system;
        let stored = table::stored_parts(system, key);
        let whole = self.reading.mapping.column(key.name.as_str()).unwrap_or(&key.wire);

        let mut columns = Vec::new();
        for (index, part) in record_fields(system, &key.ty).iter().enumerate() {
            let name = format!("{}.{}", key.name, part.name);
            let known = self
                .named(&name)
                .pop()
                .or_else(|| self.find(&format!("{path}{whole}.{}", part.wire)))
                .or_else(|| self.find(stored.get(index)?));
            columns.push(known.or_else(|| self.guess_column(&name, part, path)));
        }
        columns.into_iter().collect::<Option<_>>().unwrap_or_default()
    }
}

/// Finds the key in the outermost object that is named after the entity, such as `payload.issue.id`.
fn nested_key<'c>(entity: &Entity, key: &Field, columns: &[&'c Column]) -> Option<&'c Column> {
    let is_own = |column: &&Column| {
        column.name.rsplit('.').nth(1).is_some_and(|object| is_same_name(object, entity.name.as_str()))
            && (is_field(column.own_name(), key) || column.is_called("id"))
    };
    columns.iter().copied().filter(is_own).min_by_key(|it| (it.path().len(), !is_field(it.own_name(), key)))
}

/// The name of a column for a reader of the object at a path.
fn within<'c>(path: &str, column: &'c Column) -> &'c str {
    column.name.strip_prefix(path).unwrap_or(&column.name)
}
