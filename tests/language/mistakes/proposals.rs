//! The text that a help proposes repairs its error. `proposals.txt` has the cases and their notation.

use selvedge_spec::{examine, source};

/// The message and the help of the first error.
fn first_complaint(text: &str) -> Option<(String, String)> {
    let Ok(tokens) = source::tokens(text) else {
        return Some(("the text is not made of tokens".to_owned(), String::new()));
    };
    let examined = examine(tokens, true);
    examined.diagnostics.into_iter().map(|it| (it.message, it.help.unwrap_or_default())).next()
}

/// The text with one choice of each mark. Choice 0 is the mistake.
fn chosen(marked: &str, choice: usize) -> String {
    marked.split(['«', '»']).filter_map(|part| part.split('¦').take(choice + 1).last()).collect()
}

/// Replaces each `$n` by that piece of the help. `None` if the help lacks a piece or a placeholder.
fn with_proposals(template: &str, help: &str) -> Option<String> {
    let mut parts = template.split('$');
    let mut text = parts.next()?.to_owned();
    for part in parts {
        let (digit, mut rest) = part.split_at(1);
        let number: usize = digit.parse().expect("a digit follows `$`");
        let mut piece = help.split('`').nth(2 * number - 1)?.to_owned();
        while let Some(opened) = rest.strip_prefix('‹') {
            let (filling, tail) = opened.split_once('›').expect("the filling is closed");
            let (placeholder, value) = filling.split_once('→').unwrap_or(("...", filling));
            let (before, after) = piece.split_once(placeholder)?;
            piece = format!("{before}{value}{after}");
            rest = tail;
        }
        text.push_str(&piece);
        text.push_str(rest);
    }
    Some(text)
}

/// Checks that the mistake is reported, and that each repair leaves nothing to report.
fn check(marked: &str) -> Result<(), String> {
    let (mistake, help) = first_complaint(&chosen(marked, 0)).ok_or("the mistake is accepted")?;
    let repairs = marked.split('«').map(|mark| mark.matches('¦').count()).fold(1, usize::max);
    for choice in 1..=repairs {
        let Some(repaired) = with_proposals(&chosen(marked, choice), &help) else {
            return Err(format!("{mistake} ({help}): the help lacks the text for repair {choice}"));
        };
        if let Some((left, _)) = first_complaint(&repaired) {
            return Err(format!("{mistake} ({help}): after repair {choice}, {left}"));
        }
    }
    Ok(())
}

#[test]
fn the_text_that_a_help_proposes_repairs_the_mistake() {
    let entries = include_str!("proposals.txt").replace("\r\n", "\n").replace("\n    ", " ");
    let mut base = "§";
    let mut frame = "§";
    let mut failures = Vec::new();
    for entry in entries.lines().filter(|line| !line.is_empty() && !line.starts_with("//")) {
        if let Some(text) = entry.strip_prefix("base ") {
            base = text;
            frame = "§";
        } else if let Some(text) = entry.strip_prefix("frame ") {
            frame = text;
        } else if let Err(failure) = check(&base.replace('§', frame).replace('§', entry)) {
            failures.push(format!("{entry}\n    {failure}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
