//! Case conversion, lists in prose, and spelling suggestions for unknown names.

use std::borrow::Borrow;

/// Joins items as in "a, b and c", with "and" as the conjunction.
#[must_use]
pub fn enumeration(items: &[impl Borrow<str>], conjunction: &str) -> String {
    match items {
        [others @ .., last] if !others.is_empty() => format!("{} {conjunction} {}", others.join(", "), last.borrow()),
        _ => items.concat(),
    }
}

/// `exit_code` to `exitCode`.
#[must_use]
pub fn camel(name: &str) -> String {
    let mut words = words(name).into_iter();
    let mut out = words.next().unwrap_or_default();
    out.extend(words.map(|word| capitalised(&word)));
    out
}

/// `exit_code` to `ExitCode`.
#[must_use]
pub fn pascal(name: &str) -> String {
    words(name).iter().map(|word| capitalised(word)).collect()
}

/// `still_running` to `still-running`.
#[must_use]
pub fn kebab(name: &str) -> String {
    words(name).join("-")
}

/// `RecordCheck` to `record_check`.
#[must_use]
pub fn snake(name: &str) -> String {
    words(name).join("_")
}

fn capitalised(word: &str) -> String {
    let mut chars = word.chars();
    chars.next().map_or_else(String::new, |first| first.to_uppercase().to_string() + chars.as_str())
}

/// Splits a name into lower-case words: at `_`, and before a capital that follows a small letter or starts a new word.
fn words(name: &str) -> Vec<String> {
    let chars: Vec<char> = name.chars().collect();
    let mut words = vec![String::new()];
    for (index, &c) in chars.iter().enumerate() {
        let after_small = index > 0 && !chars[index - 1].is_uppercase() && chars[index - 1] != '_';
        let before_small = index > 0 && chars.get(index + 1).is_some_and(|next| next.is_lowercase());
        if c == '_' || (c.is_uppercase() && (after_small || before_small)) {
            words.push(String::new());
        }
        if c != '_' {
            let word = words.last_mut().expect("starts with one word");
            // Most names are ASCII. Skipping Unicode's tables for them reduces the compile time of every crate that
            // uses the macro.
            if c.is_ascii() { word.push(c.to_ascii_lowercase()) } else { word.extend(c.to_lowercase()) }
        }
    }
    words.retain(|word| !word.is_empty());
    words
}

/// Returns the candidate with the smallest edit distance to `name`, if it is similar enough.
#[must_use]
pub fn nearest<'a>(name: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let name = lower(name);
    // If every character differs, the names are not similar.
    let limit = (name.len() / 3 + 1).min(name.len().saturating_sub(1));
    candidates
        .into_iter()
        // A character has at most four bytes, so the length alone excludes most candidates.
        .filter(|candidate| candidate.len() + limit >= name.len() && candidate.len() <= 4 * (name.len() + limit))
        .map(|candidate| (distance(&name, &lower(candidate), limit), candidate))
        .filter(|(distance, _)| *distance <= limit)
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, candidate)| candidate)
}

fn lower(name: &str) -> Vec<char> {
    name.chars().flat_map(char::to_lowercase).collect()
}

/// The number of edits (insert, delete, replace, swap neighbours) between two names. Returns `limit + 1` if there are
/// more than `limit`.
fn distance(a: &[char], b: &[char], limit: usize) -> usize {
    if a.len().abs_diff(b.len()) > limit {
        return limit + 1;
    }
    let mut before = vec![0; b.len() + 1];
    let mut last: Vec<usize> = (0..=b.len()).collect();
    let mut row = before.clone();
    for i in 1..=a.len() {
        row[0] = i;
        for j in 1..=b.len() {
            let replace = last[j - 1] + usize::from(a[i - 1] != b[j - 1]);
            row[j] = replace.min(last[j] + 1).min(row[j - 1] + 1);
            if i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1] {
                row[j] = row[j].min(before[j - 2] + 1);
            }
        }
        // Later rows cannot be smaller than the minimum of this row and the one before.
        if row.iter().chain(&last).all(|edits| *edits > limit) {
            return limit + 1;
        }
        std::mem::swap(&mut before, &mut last);
        std::mem::swap(&mut last, &mut row);
    }
    last[b.len()].min(limit + 1)
}

/// A JSON string, escaped as `serde_json` does it: the interpreter compares texts.
pub(crate) fn quoted(text: &str) -> String {
    let mut out = String::from("\"");
    for character in text.chars() {
        match character {
            '"' => out.push_str("\\\""),
            '\\' => out.push_str("\\\\"),
            '\u{8}' => out.push_str("\\b"),
            '\t' => out.push_str("\\t"),
            '\n' => out.push_str("\\n"),
            '\u{c}' => out.push_str("\\f"),
            '\r' => out.push_str("\\r"),
            control if control < ' ' => out.push_str(&format!("\\u{:04x}", u32::from(control))),
            other => out.push(other),
        }
    }
    out.push('"');
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cases() {
        assert_eq!(camel("app_armor_profile"), "appArmorProfile");
        assert_eq!(pascal("last_run_failed"), "LastRunFailed");
        assert_eq!(kebab("still_running"), "still-running");
        assert_eq!(snake("ApplyLoomAgent"), "apply_loom_agent");
        assert_eq!(snake("HTTPRoute"), "http_route");
        assert_eq!(snake("Größe"), "größe");
        assert_eq!(snake("_"), "");
    }

    #[test]
    fn nearest_offers_only_what_is_near() {
        assert_eq!(nearest("Runnning", ["Running", "Refused"]), Some("Running"));
        assert_eq!(nearest("comand", ["command", "event"]), Some("command"));
        assert_eq!(nearest("xyz", ["Running", "Refused"]), None);
        assert_eq!(nearest("a", ["b", "A"]), Some("A"));
        assert_eq!(nearest("a", ["b"]), None);
        assert_eq!(nearest("", ["b"]), None);
    }

    #[test]
    fn words_begin_where_letters_change() {
        for (name, words) in [
            ("a", "a"),
            ("A", "a"),
            ("aB", "a-b"),
            ("AB", "ab"),
            ("ABc", "a-bc"),
            ("aBC", "a-bc"),
            ("a_b", "a-b"),
            ("a__B", "a-b"),
            ("_a_", "a"),
            ("a1B", "a1-b"),
            ("HTTPServer", "http-server"),
            ("getHTTP", "get-http"),
            ("A_B", "a-b"),
            ("ÄpfelBaum", "äpfel-baum"),
        ] {
            assert_eq!(kebab(name), words, "{name}");
        }
    }

    /// The definition of the edit distance, as a recursion.
    fn edits(a: &[char], b: &[char]) -> usize {
        let ([shorter_a @ .., last_a], [shorter_b @ .., last_b]) = (a, b) else { return a.len() + b.len() };
        let replaced = edits(shorter_a, shorter_b) + usize::from(last_a != last_b);
        let least = replaced.min(edits(shorter_a, b) + 1).min(edits(a, shorter_b) + 1);
        match (shorter_a, shorter_b) {
            ([first_a @ .., before_a], [first_b @ .., before_b]) if before_a == last_b && last_a == before_b => {
                least.min(edits(first_a, first_b) + 1)
            }
            _ => least,
        }
    }

    #[test]
    fn distances_are_as_defined() {
        let mut words: Vec<Vec<char>> = vec![vec![]];
        for length in 0..5 {
            let longest = words.iter().filter(|word| word.len() == length);
            let longer: Vec<_> =
                longest.flat_map(|word| ['a', 'b'].map(|letter| [&word[..], &[letter]].concat())).collect();
            words.extend(longer);
        }
        for (a, b) in words.iter().flat_map(|a| words.iter().map(move |b| (a, b))) {
            let defined = edits(a, b);
            for limit in 0..=5 {
                assert_eq!(distance(a, b, limit), defined.min(limit + 1), "{a:?} {b:?} {limit}");
            }
            let near = defined <= (a.len() / 3 + 1).min(a.len().saturating_sub(1));
            let [a, b] = [a, b].map(|word| word.iter().collect::<String>());
            assert_eq!(nearest(&a, [b.as_str()]).is_some(), near, "{a} {b}");
        }
    }
}
