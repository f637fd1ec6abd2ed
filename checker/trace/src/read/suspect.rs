//! Looks for signs of a record in a text in which none could be decoded.
//!
//! A line without a record is skipped, so a damaged record, or one in an unknown notation, must not be taken for such a
//! line. For example, `server started` is skipped. But `1, "state": "Paid"}}` closes an object that it has not opened,
//! so it is the end of a record whose start was lost.

use super::mapping::Mapping;
use super::reading::Reading;
use super::spelling::is_same_name;
use super::table;
use selvedge_spec::ir::{Entity, State, System};

/// Returns true if a text gives both the key and a state of one entity, as in `id=1 state=Paid`, in any notation.
pub(crate) fn shows_row(reading: Reading, text: &str) -> bool {
    reading.system.entities.iter().any(|entity| {
        WordPair::all_in(text).any(|pair| pair.state(reading, entity).is_some())
            && WordPair::all_in(text).any(|pair| pair.gives_key(reading.mapping, entity))
    })
}

/// The first declared state that a text gives as the value of a key such as `status`, in any notation.
pub(crate) fn stated_state<'a>(reading: Reading<'a>, text: &str) -> Option<&'a State> {
    WordPair::all_in(text).find_map(|pair| reading.system.entities.iter().find_map(|it| pair.state(reading, it)))
}

/// The name of a declared state or command that a text gives under any key, next to the key of a row. An example is
/// `{"id": 1, "phase": "Closed"}`.
pub(crate) fn stated_step<'t>(reading: Reading, text: &'t str) -> Option<&'t str> {
    let mut entities = reading.system.entities.iter();
    let entity = entities.find(|entity| WordPair::all_in(text).any(|pair| pair.gives_key(reading.mapping, entity)))?;
    let mut values = WordPair::all_in(text).filter_map(|pair| pair.whole_value());
    values.find(|value| reading.state(entity, value).is_some() || reading.command(value).is_some())
}

/// The word before a `:` or `=`, and the text after it, without their opening quotes.
struct WordPair<'t> {
    name: &'t str,
    rest: &'t str,
}

impl<'t> WordPair<'t> {
    fn all_in(text: &'t str) -> impl Iterator<Item = Self> {
        text.match_indices([':', '=']).map(|(position, _)| Self {
            name: LastWord::of(&text[..position]).word,
            rest: text[position + 1..].trim_start_matches(|character| is_quote(character) || character == ' '),
        })
    }

    /// The state that it gives, as one word or as all words up to a quote.
    fn state<'e>(&self, reading: Reading, entity: &'e Entity) -> Option<&'e State> {
        let ends_with = |end: &str| {
            let start = self.name.len().saturating_sub(end.len());
            self.name.get(start..).is_some_and(|own| own.eq_ignore_ascii_case(end))
        };
        let mut columns = mapped_key(reading.mapping, "state").into_iter().chain(table::state_column(entity));
        if !ends_with("state") && !ends_with("status") && !columns.any(|column| is_same_name(self.name, column)) {
            return None;
        }

        let word = self.rest.split(|character| !is_letter(character) && character != '-').next();
        let mut values = word.into_iter().chain(self.rest.split(is_quote).next());
        Some(&entity.states[values.find_map(|value| reading.state(entity, value))?])
    }

    /// Its value, if that is one word. The first word of a message is none.
    fn whole_value(&self) -> Option<&'t str> {
        let (word, rest) = self.rest.split_at(self.rest.find(|it| !is_letter(it)).unwrap_or(self.rest.len()));
        let goes_on =
            rest.split_whitespace().next().is_some_and(|next| next.starts_with(is_letter) && !next.contains('='));
        if goes_on { None } else { Some(word) }
    }

    fn gives_key(&self, mapping: &Mapping, entity: &Entity) -> bool {
        let key = &entity.key;
        let declared = [key.wire.as_str(), key.name.as_str()];
        let mapped = declared.into_iter().filter_map(|name| mapped_key(mapping, name));
        declared.into_iter().chain(mapped).chain(table::column(key)).any(|column| is_same_name(self.name, column))
    }
}

/// The last key of the path that `--column` gives for a declared name: `phase` for `state=status.phase`.
fn mapped_key<'m>(mapping: &'m Mapping, name: &str) -> Option<&'m str> {
    mapping.column(name)?.rsplit('.').next().filter(|key| !key.is_empty())
}

/// Returns true if a text has pieces of a record in JSON, or shows that output was lost, as zero bytes do.
pub(crate) fn has_remains(system: &System, text: &str) -> bool {
    text.contains('\0')
        || has_lost_start(text)
        || text.match_indices(':').any(|(colon, _)| is_member_of_record(system, text, colon))
}

/// Returns true if a text closes an object that it has not opened.
fn has_lost_start(text: &str) -> bool {
    text.trim_end().ends_with('}') && !text.starts_with('{') && text.matches('}').count() > text.matches('{').count()
}

/// Returns true if the colon at this position stands between a key of a record and a value that fits it.
fn is_member_of_record(system: &System, text: &str, colon: usize) -> bool {
    let key = LastWord::of(&text[..colon]);
    // `"row":` and `{row:` are keys, but `bad row:` is prose.
    let is_key = key.is_quoted || key.preceding.trim_end().ends_with('{');
    if !is_key {
        return false;
    }
    // As in `"deleted": 7`.
    if is_same_name(key.word, "deleted") {
        return true;
    }

    // As in `"row": {` or `"Pay": {`.
    let value = text[colon + 1..].trim_start().trim_start_matches(is_quote);
    let commands = system.commands.iter().map(|command| command.name.as_str());
    let mut object_keys = ["row", "command", "reply"].into_iter().chain(commands);
    if value.starts_with('{') && object_keys.any(|name| is_same_name(key.word, name)) {
        return true;
    }

    // As in `"state": "Paid"`.
    let word = value.split(|character| !is_letter(character)).next().unwrap_or_default();
    let mut states = system.entities.iter().flat_map(|entity| &entity.states);
    is_same_name(key.word, "state") && states.any(|state| is_same_name(word, &state.wire))
}

/// The word with which a text ends. In `sent {"row"`, the word is `row`, it is quoted, and `sent {"` precedes it.
struct LastWord<'t> {
    preceding: &'t str,
    word: &'t str,
    is_quoted: bool,
}

impl<'t> LastWord<'t> {
    fn of(text: &'t str) -> Self {
        let text = text.trim_end();
        let up_to_word = text.trim_end_matches(is_quote);
        let preceding = up_to_word.trim_end_matches(is_letter);
        Self { preceding, word: &up_to_word[preceding.len()..], is_quoted: text.ends_with(is_quote) }
    }
}

/// The backslash counts as a quote, because JSON inside a string has `\"` for each of its quotes.
fn is_quote(character: char) -> bool {
    matches!(character, '"' | '\'' | '\\')
}

fn is_letter(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}
