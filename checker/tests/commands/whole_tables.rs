//! `check` and `export sql` name the commands that lock a whole table. Keys of several parts need no such lock.

use crate::commands::support::run;
use selvedge_tests::need;

const STOCK: &str = "../../sql/testing/src/stock.life";
const TICKETS: &str = "../../sql/testing/tests/databases/tickets.life";

#[test]
fn only_the_commands_without_an_equality_are_named() {
    need!(Z3);
    let note = "note: in a database, all rows of `Item` are locked and searched by `List`; to lock fewer, select them by \
                `==` on a whole field, and name a built key with `let`\n";
    assert!(run(&["check", STOCK]).out.ends_with(note));
    assert_eq!(run(&["export", "sql", STOCK, "--dialect", "sqlite"]).err, note);

    let notes = run(&["export", "sql", TICKETS, "--dialect", "postgres"]).err;
    assert_eq!(notes.lines().map(|note| note.contains("A total in a field")).collect::<Vec<_>>(), [true; 3], "{notes}");
}

#[test]
fn exports_write_keys_of_several_parts() {
    for format in ["tla", "promela", "murphi"] {
        let ran = run(&["export", format, TICKETS]);
        assert!(ran.exit == 0 && ran.out.contains("{ tenant = "), "{}", ran.err);
    }
    let document = run(&["doc", TICKETS]).out;
    assert!(document.contains(".show == input.show && ") && document.contains("input.show.tenant != input.id.tenant"));
}
