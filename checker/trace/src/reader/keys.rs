//! Finds signs that an export has damaged its keys, which splits one row into two or merges several.

use crate::line::RowId;
use crate::read::quoting::quoted_value;
use selvedge_engine::__private::support::fast_map::{Map, Set};
use selvedge_spec::interpret::Value;

/// The spellings of the keys of a log.
#[derive(Default)]
pub(super) struct KeySpellings {
    /// Each key that has blanks, by the row that it names without them.
    with_blanks: Map<RowId, Value>,
    /// The first sign of damage, in words.
    pub(super) damage: Option<String>,
}

impl KeySpellings {
    /// Takes the row of a line. `rows` are those that the earlier lines have left.
    pub(super) fn add(&mut self, line: u64, (entity, key): &RowId, rows: &Set<RowId>) {
        let mut has_blanks = false;
        visit_texts(key, &mut |text| {
            has_blanks |= text.contains(char::is_whitespace);
            if text.contains('+')
                && let Some(number) = text.split('/').find(|part| looks_rounded(part)).map(quoted_value)
            {
                self.damage
                    .get_or_insert(format!("a spreadsheet seems to have rounded the key {number} in line {line}"));
            }
        });
        if !has_blanks && self.with_blanks.is_empty() {
            return;
        }

        let bare = (*entity, without_blanks(key));
        let has_twin =
            self.with_blanks.get(&bare).is_some_and(|other| other != key) || (has_blanks && rows.contains(&bare));
        if has_twin {
            self.damage
                .get_or_insert_with(|| format!("the key in line {line} differs from an earlier one only by blanks"));
        } else if has_blanks {
            self.with_blanks.insert(bare, key.clone());
        }
    }
}

fn visit_texts(key: &Value, visit: &mut impl FnMut(&str)) {
    match key {
        Value::Text(text) => visit(text),
        Value::Record(fields) => fields.iter().flatten().for_each(|field| visit_texts(field, visit)),
        _ => {}
    }
}

fn without_blanks(key: &Value) -> Value {
    match key {
        Value::Text(text) => Value::text(&text.replace(char::is_whitespace, "")),
        Value::Record(fields) => Value::Record(fields.iter().map(|it| it.as_ref().map(without_blanks)).collect()),
        _ => key.clone(),
    }
}

/// Returns true for a number such as `4.00123E+15`, also with a decimal comma.
fn looks_rounded(text: &str) -> bool {
    text.contains(['E', 'e']) && text.trim().replace(',', ".").parse::<f64>().is_ok()
}
