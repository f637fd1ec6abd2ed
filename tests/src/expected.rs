//! Committed files with expected outputs. `SELVEDGE_BLESS=1` renews them.

use std::fs;
use std::path::Path;

/// Returns true if tests should write their expected outputs instead of comparing them.
#[must_use]
pub fn is_blessing() -> bool {
    std::env::var_os("SELVEDGE_BLESS").is_some()
}

/// Asserts that the committed file has this text, or writes it if [blessing](is_blessing).
///
/// # Panics
/// If it has another text. The message shows the first line that differs.
#[track_caller]
pub fn assert_expected(path: impl AsRef<Path>, found: &str) {
    let path = path.as_ref();
    let expected = fs::read_to_string(path).unwrap_or_default();
    if expected == found {
        return;
    }
    if is_blessing() {
        fs::write(path, found).expect("the expected file can be written");
        return;
    }

    let equal = expected.lines().zip(found.lines()).take_while(|(expected, found)| expected == found).count();
    panic!(
        "{}:{}: the output differs; run this test with SELVEDGE_BLESS=1 and read the difference\n\
         expected: {:?}\n   found: {:?}",
        path.display(),
        equal + 1,
        expected.lines().nth(equal),
        found.lines().nth(equal),
    );
}
