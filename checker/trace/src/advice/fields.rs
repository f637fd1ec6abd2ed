//! Guesses the columns of the key, the fields and the inputs.
//!
//! `path` is that of the object with the row or the inputs, as [`LogColumn::path`] gives it. A column is *known* if the
//! reader finds it without a further option. A *scope* is a column such as `tenant`, within whose values a key is
//! unique. With a wrong key each line can seem to be a new row, which hides faults, so a column whose values repeat
//! is preferred.
//!
//! For example, a history of `Order` has the columns `id,order_id,state`. The known key is `id`, but it differs in each
//! line, while `order_id` repeats. So the log gets `--column id=order_id`.
//!
//! All this only guesses. An option is *proposed*, a *question* withdraws all proposals, and a *doubt* keeps the check
//! from establishing anything. A *watch* is a stream of events from Kubernetes.

use super::sample::{LogColumn, words};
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
    /// Proposes the options for a log in which `column` has the name of a command, and other columns have its inputs.
    pub(super) fn guess_log_of_commands(&mut self, column: &'a LogColumn) {
        let reading = self.reading;
        if !column.is_called("command") {
            self.propose_column("command", &column.name);
        }
        self.take(column);

        let commands: Vec<_> = column.values().filter_map(|value| reading.command(value)).collect();
        let Some(first) = commands.first().copied().or(reading.system.commands.first()) else { return };
        let key = &first.inputs[first.key_input];
        // The other inputs of the logged commands. Those with the same name share a column.
        let mut inputs: Vec<&Field> = Vec::new();
        for input in commands.iter().flat_map(|command| &command.inputs) {
            if inputs.iter().chain([&key]).all(|listed| listed.wire != input.wire) {
                inputs.push(input);
            }
        }

        let entity = reading.system.entity(first.entity);
        self.guess_fields(entity, key, &inputs, column.path());
        let names: Vec<_> = reading.system.commands.iter().map(|command| command.name.as_str()).collect();
        self.guess_values(entity, column, &names, &|value| reading.command(value).is_some());
    }

    /// Finds the columns of a key and of some fields in the object at a path, and proposes those that are not known.
    pub(super) fn guess_fields(&mut self, entity: &Entity, key: &Field, fields: &[&Field], path: &str) {
        // The known columns are taken first, so that none of them is mistaken for the key.
        let known_columns: Vec<_> = fields.iter().map(|field| self.take_known(field, path)).collect();
        self.key = self.guess_key(entity, key, path);
        self.key.clone().iter().for_each(|column| self.take(column));
        if ImpliedKey::of(self.reading).is_some() {
            self.guess_if_one_machine(key);
        }

        let system = self.reading.system;
        for (field, known) in fields.iter().zip(known_columns) {
            // The status of a resource also has parts that are derived for its readers. No outcome sets those, so the
            // field is read as absent.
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
    fn guess_if_one_machine(&mut self, key: &Field) {
        let is_settled = self.reading.mapping.names_column_of(key);
        let unassigned = if is_settled {
            None
        } else {
            self.unassigned.iter().copied().find(|column| may_be_key(column) && column.counts.len() > 1)
        };
        let candidate = self.key.first().copied().or(unassigned);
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
        let declares_no_key = has_added_key(self.reading.system);
        if declares_no_key && !column.mostly(|text| text.parse::<i64>().is_ok()) {
            question += &format!("; a key of text needs `key {name}: String;` in the machine");
            self.questions.push(question.clone());
        } else if declares_no_key && column.is_called("id") && !column.repeats() {
            // The column may only number the lines.
            self.questions.push(question.clone());
        }
        // The check has read all lines as those of one machine, so a mixture of several may be what is unexplained.
        if self.coverage.is_keyless {
            self.doubt_unexplained_lines(question);
        }
    }

    /// Returns true if some outcome sets a field of this name.
    fn is_written(&self, field: &Field) -> bool {
        let system = self.reading.system;
        system.changes().any(|change| {
            change.sets.iter().any(|set| system.entity(change.entity).field(set.field).wire == field.wire)
        })
    }

    /// Takes the column that the user has named, or else one that needs no option.
    fn take_known(&mut self, field: &Field, path: &str) -> Option<&'a LogColumn> {
        let columns: Vec<_> = if self.reading.mapping.names_column_of(field) {
            [self.named(&field.wire), self.named(field.name.as_str())].concat()
        } else {
            self.all.iter().filter(|column| belongs_to_field(column, field, path)).collect()
        };
        columns.iter().for_each(|column| self.take(column));
        columns.first().copied()
    }

    /// Proposes the only column whose name has that of a field, as `guest_email` has `email`.
    fn guess_column(&mut self, name: &str, field: &Field, path: &str) -> Option<&'a LogColumn> {
        if self.is_readable
            || self.reading.mapping.column(name).is_some()
            || self.reading.mapping.names_column_of(field)
        {
            return None;
        }

        let wanted = words(field.name.as_str());
        let may_be_anywhere = self.is_watch() && !field.optional;
        let near = self.unassigned.iter().copied().filter(|column| may_be_anywhere || column.name.starts_with(path));
        let fitting: Vec<_> = near.filter(|column| is_named_after(column, field, &wanted)).collect();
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
    pub(super) fn key_rank(entity: &Entity, key: &Field, column: &LogColumn) -> Option<usize> {
        let from_entity =
            [format!("{}{}", entity.name, key.name), format!("{}id", entity.name), entity.name.text.clone()];
        from_entity
            .iter()
            .map(String::as_str)
            .chain(KEY_NAMES)
            .chain([key.name.as_str(), &key.wire])
            .position(|name| column.is_called(name))
    }

    /// Finds the columns that together make up the key, and proposes them unless they are known.
    fn guess_key(&mut self, entity: &Entity, key: &Field, path: &str) -> Vec<&'a LogColumn> {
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
            columns.extend(self.find("object.metadata.namespace"));
            columns.extend(self.find("object.metadata.name"));
            if let Some(uid) = self.find("object.metadata.uid") {
                self.propose_column("uid", &uid.name);
            }
        } else {
            let Some(column) = self.single_key(entity, key, known, path) else {
                return self.guess_column(name, key, path).into_iter().collect();
            };

            // `scope_of` compares the lines of each row, for which it needs a provisional key.
            self.key = vec![column];
            if let Some(scope) = self.scope_of(column) {
                // Joined columns are a text, so only a key of that type can include its scope.
                if *system.underlying_type(&key.ty) == Type::String {
                    columns.push(scope);
                } else {
                    self.ask_about_scope(scope, &column_option(name, within(path, column)));
                }
            }
            columns.push(column);
        }

        let joined = columns.iter().map(|column| within(path, column)).collect::<Vec<_>>().join("+");
        if known.is_none_or(|known| within(path, known) != joined) {
            self.propose_column(name, &joined);
        }
        columns
    }

    /// Asks whether equal keys in different scopes are one row. `key_option` is the option that says so.
    fn ask_about_scope(&mut self, scope: &LogColumn, key_option: &str) {
        let question = format!(
            "one key has several values of `{}`: choose one with `--where`, or add {key_option} if that is one row",
            scope.name.escape_debug()
        );
        self.doubt = Some(question.clone());
        self.questions.push(question);
    }

    /// Finds a scope in the object of the key that differs between two lines with the same key.
    fn scope_of(&self, key: &LogColumn) -> Option<&'a LogColumn> {
        let steps = self.steps();
        self.unassigned.iter().copied().find(|column| {
            let is_scope = column.path() == key.path() && column.is_called_any(&SCOPES);
            is_scope && steps.iter().any(|step| column.changes_in(*step))
        })
    }

    /// Finds a key of one column. The `known` one, which the reader takes by its name, may only number the lines.
    fn single_key(
        &mut self,
        entity: &Entity,
        key: &Field,
        known: Option<&'a LogColumn>,
        path: &str,
    ) -> Option<&'a LogColumn> {
        // A column that repeats does not number the lines, and one that the `table` item names is meant.
        if known.is_some_and(|column| column.repeats() || table::column(key).is_some()) {
            return known;
        }
        let name = key.name.as_str();
        let near: Vec<_> = self
            .unassigned
            .iter()
            .copied()
            .filter(|column| column.name.starts_with(path) && !column.has_word(&EARLIER))
            .collect();

        // The `id` of an object that is named after the entity is likelier than any other.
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
            // `known` does not repeat, as the `id` of a history table does not.
            (Some(known), Some(likeliest)) if likeliest.repeats() => {
                let option = column_option(name, within(path, known));
                self.doubt = Some(format!(
                    "`{}` repeats and `{}` does not; if that is the key all the same, add {option}",
                    likeliest.name.escape_debug(),
                    known.name.escape_debug()
                ));
                likeliest
            }
            // Neither repeats. The log needs options anyway, and a plain `id` is the weakest name for a key.
            (Some(known), Some(likeliest)) if known.is_called("id") && !self.is_readable => likeliest,
            _ => known.or(likeliest)?,
        };

        // An `id` that never repeats may number the lines. The `id` of a nested object may be that of an actor.
        let is_of_other_object = chosen.path() != path;
        if chosen.is_called("id") && (!chosen.repeats() || is_of_other_object) {
            let rivals = self.rival_keys(chosen, near, path);
            if !rivals.is_empty() {
                self.ask(name, &[&rivals[..], &[chosen]].concat());
            }
        }
        Some(chosen)
    }

    /// The columns among `near` that may be the key instead of `chosen`. The `id` of a nested object with a state comes
    /// first, even if it does not repeat.
    fn rival_keys(&self, chosen: &LogColumn, near: Vec<&'a LogColumn>, path: &str) -> Vec<&'a LogColumn> {
        let (mut rivals, rest): (Vec<_>, Vec<_>) = near
            .into_iter()
            .filter(|column| column.name != chosen.name)
            .partition(|column| column.is_called("id") && column.path() != path && self.has_state_at(column.path()));
        rivals.extend(rest.into_iter().filter(|column| may_be_key(column)));
        rivals
    }

    fn has_state_at(&self, path: &str) -> bool {
        self.all.iter().any(|column| column.path() == path && column.has_word(&STATE_NAMES))
    }

    /// Finds a column for each field of a key that is a record. Returns none at all if one is missing.
    fn key_parts(&mut self, key: &Field, path: &str) -> Vec<&'a LogColumn> {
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
fn nested_key<'c>(entity: &Entity, key: &Field, columns: &[&'c LogColumn]) -> Option<&'c LogColumn> {
    let nested = columns.iter().copied().filter(|column| is_in_object(column, entity.name.as_str()));
    let keys = nested.filter(|column| is_field(column.own_name(), key) || column.is_called("id"));
    keys.min_by_key(|column| (column.path().len(), !is_field(column.own_name(), key)))
}

/// Returns true if the innermost object around a column has this name.
fn is_in_object(column: &LogColumn, name: &str) -> bool {
    column.name.rsplit('.').nth(1).is_some_and(|object| is_same_name(object, name))
}

fn may_be_key(column: &LogColumn) -> bool {
    column.repeats() && column.has_word(&KEY_WORDS)
}

/// Returns true if a column is a field of the object at `path` or a part of it, as `row.address.city` is of `address`.
fn belongs_to_field(column: &LogColumn, field: &Field, path: &str) -> bool {
    let Some(name) = column.name.strip_prefix(path).and_then(|rest| rest.split('.').next()) else { return false };
    is_field(name, field) || table::column(field).is_some_and(|stored| is_same_name(name, stored))
}

/// Returns true for `guest_email` and the field `email`, but not for `old_email`. For a required field, `email_address`
/// counts too.
fn is_named_after(column: &LogColumn, field: &Field, field_words: &[String]) -> bool {
    let column_words = words(column.own_name());
    let has_name = column_words.ends_with(field_words) || (!field.optional && column_words.starts_with(field_words));
    has_name && !column.has_word(&EARLIER)
}

/// The name of a column for a reader of the object at a path.
fn within<'c>(path: &str, column: &'c LogColumn) -> &'c str {
    column.name.strip_prefix(path).unwrap_or(&column.name)
}
