//! Files that are needed in two places are copies, because Git for Windows checks a symbolic link out as a text with
//! the path. Edit the original, and bless this test.

use crate::{files, read, root};
use selvedge_tests::assert_expected;

/// Each copy with its original, apart from the licences.
const COPIES: &[(&str, &str)] = &[
    ("benches/declarations/acp_sb.life", "checker/tests/known_answers/created/acp_sb.life"),
    ("benches/declarations/rw.life", "checker/tests/known_answers/created/rw.life"),
    ("benches/declarations/tokenring.life", "checker/tests/known_answers/created/tokenring.life"),
    ("benches/declarations/two_phase.life", "checker/tests/engine/two_phase.life"),
    ("checker/templates/service/application.rs", "examples/tickets/tests/application.rs"),
    ("checker/templates/service/credentials.rs", "examples/tickets/src/credentials.rs"),
    ("checker/templates/service/endpoint.rs", "examples/tickets/src/endpoint.rs"),
    ("checker/templates/service/key_cache.rs", "examples/tickets/src/key_cache.rs"),
    ("checker/templates/service/keys.rs", "examples/tickets/src/keys.rs"),
    ("checker/templates/service/lifecycle.life", "examples/tickets/src/lifecycle.life"),
    ("checker/templates/service/main.rs", "examples/tickets/src/main.rs"),
    ("checker/templates/service/postgres.sql", "examples/tickets/schema/postgres.sql"),
    ("checker/templates/service/sqlite.sql", "examples/tickets/schema/sqlite.sql"),
    ("checker/templates/service/tests.rs", "examples/tickets/tests/lifecycle.rs"),
    ("checker/templates/service/receivers.rs", "examples/tickets/src/receivers.rs"),
    ("checker/templates/service/tokens.rs", "examples/tickets/src/tokens.rs"),
    ("checker/templates/service/webhooks.rs", "examples/tickets/src/webhooks.rs"),
];

#[test]
fn copies_equal_their_originals() {
    for (copy, original) in COPIES {
        assert_expected(root().join(copy), &read(original));
    }
    for file in files() {
        if let Some((_, licence @ ("LICENSE-APACHE" | "LICENSE-MIT"))) = file.rsplit_once('/') {
            assert_expected(root().join(&file), &read(licence));
        }
    }
}

#[test]
fn no_file_is_a_symbolic_link() {
    for file in files() {
        assert!(!root().join(&file).is_symlink(), "{file} is a symbolic link");
    }
}
