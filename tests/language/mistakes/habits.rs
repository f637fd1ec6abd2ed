//! Spellings from Rust, SQL and TypeScript: each is refused, and its fix gives the declaration that was meant.
//!
//! In `habits.life`, `«guess¦right»` marks each of them.

use selvedge_spec::{Analysis, declare, source};

const HABITS: &str = include_str!("habits.life");

/// The declaration with the guesses whose numbers pass a test.
fn with_guesses(is_guessed: impl Fn(usize) -> bool) -> String {
    let parts = HABITS.split(['«', '»']).enumerate().map(|(index, part)| match part.split_once('¦') {
        Some((guess, _)) if is_guessed(index / 2) => guess,
        Some((_, right)) => right,
        None => part,
    });
    parts.collect()
}

fn analysed(text: &str) -> Analysis {
    declare(source::declarations(text, false).expect("the text can be read").remove(0))
}

/// The text after the fix of its first error.
fn fixed(text: &str) -> String {
    let Analysis { diagnostics, spans, .. } = analysed(text);
    let first = diagnostics.first().unwrap_or_else(|| panic!("no error in:\n{text}"));
    assert!(first.help.is_some() && !first.fix.is_empty(), "{first:?}");

    let mut text = text.to_owned();
    for edit in first.fix.iter().rev() {
        text.replace_range(edit.bytes(&spans), edit.text());
    }
    text
}

#[test]
fn the_fix_of_each_guess_gives_the_right_form() {
    let right = with_guesses(|_| false);
    assert_eq!(analysed(&right).diagnostics, []);

    for number in 0..HABITS.matches('¦').count() {
        let guessed = with_guesses(|other| other == number);
        let found = analysed(&guessed).diagnostics;
        assert_eq!(found.len(), 1, "guess {number}: {found:?}");
        assert_eq!(fixed(&guessed), right, "guess {number}");
    }
}

/// Only a comma in a quantifier keeps the rest of its rule from being read, and those rules have no other guess.
#[test]
fn one_run_reports_all_guesses() {
    let found = analysed(&with_guesses(|_| true)).diagnostics;
    assert_eq!(found.len(), HABITS.matches('¦').count(), "{found:#?}");
}

#[test]
fn a_broken_guard_hides_no_error_of_its_effects() {
    let text = with_guesses(|_| false).replace("lost when present => move lose", "lost when present ?? => move loose");
    let messages: Vec<_> = analysed(&text).diagnostics.into_iter().map(|it| it.message).collect();
    assert_eq!(messages, ["expected `=>`, found `??`", "no move is called `loose`"]);
}

#[test]
fn a_guess_without_a_fix_is_told_what_to_write() {
    for (right, guess, advice) in [
        ("until: Timestamp;", "until: Timestamp; timer expiry: after 7d => move lose;", "due self."),
        ("view Books", "timer Expiry after 7d; view Books", "due self."),
        ("renewals: Count;", "renewals: Count default 0;", "set it in each outcome"),
        ("renewals: Count;", "renewals: Count = 0;", "set it in each outcome"),
        ("key id: Int;", "key id: Int; key day: Int;", "is a record"),
        ("on Show[id]", "on Show[id, id]", "is a record"),
        ("full when Show[input.show]", "full when Show[input.show, 1]", "is a record"),
        ("0..=100", "0..100", "includes both of its ends"),
    ] {
        let text = with_guesses(|_| false);
        assert!(text.contains(right), "{right}");
        let first = analysed(&text.replace(right, guess)).diagnostics.remove(0);
        assert!(first.fix.is_empty() && first.help.as_ref().is_some_and(|help| help.contains(advice)), "{first:?}");
    }
}

#[test]
fn the_guard_that_a_range_asks_for_is_accepted_as_it_is() {
    for first in ["", "unknown when absent => reject Refused;"] {
        let with = |guard: &str| {
            format!(
                "context bank {{
                    newtype Money(Int in 0..=1000);
                    entity Account {{ key id: Int; balance: Money; states initial final Open; }}
                    error Refused {{}}
                    command Make(id: Int) on Account[id] {{ ok when absent => create, set {{ balance = 0 }}; no otherwise => keep; }}
                    command Add(id: Int, amount: Money) on Account[id] {{
                        {first} {guard}
                        ok when present && input.amount > 0 => set {{ balance = self.balance + input.amount }};
                        no otherwise => reject Refused;
                    }}
                }}"
            )
        };
        let help = analysed(&with("")).diagnostics.remove(0).help.expect("a help");
        let guard = help.split('`').nth(1).expect("a guard");
        assert_eq!(guard.contains("present"), first.is_empty());
        assert_eq!(analysed(&with(&format!("full {guard} => reject Refused;"))).diagnostics, []);
    }
}

#[test]
fn the_words_of_other_languages_are_still_names() {
    for word in
        ["not", "and", "or", "exists", "any", "each", "forall", "between", "this", "where", "days", "timer", "NULL"]
    {
        let text = format!(
            "context names {{
                newtype Some(Int in 0..=9);
                enum Kind {{ {word}, other }}
                entity Item {{ key id: Int; {word}: Kind; flags: List<Bool>; n: Some; states initial final Kept; }}
                command Make(id: Int, flags: List<Bool>) on Item[id] {{
                    {word} when absent => create, set {{ {word} = {word}, flags, n = Some(1) }};
                    same when {word} == self.{word} && (all {word} in self.flags: {word} implies in Kept) => keep;
                    again otherwise => keep;
                }}
                always kept: all {word} in Item: {word} in Kept && {word}.{word} == other;
            }}"
        );
        assert_eq!(analysed(&text).diagnostics, [], "{word}");
    }
}
