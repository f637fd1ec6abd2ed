//! The two spellings of an idempotency key. A repeat of `Book` that is executed has the outcome `again`.

use crate::program::{Program, on_both, one_seat};

fn book(program: &Program, key: &str, name: &str) -> String {
    program.client("a", "ann", "customer").with("idempotency-key", key).outcome("Book", &one_seat(name))
}

on_both!(a_key_is_the_same_with_and_without_quotes);
fn a_key_is_the_same_with_and_without_quotes(program: &Program) {
    program.open_show("a", 99);
    for (first, second, outcome) in [
        ("a", r#""a""#, "held"),
        (r#""b""#, "b", "held"),
        (r#"c"\"#, r#""c\"\\""#, "held"),
        (r#""d\"\\""#, r#"d"\"#, "held"),
        (r#""""#, r#""""#, "held"),
        (r#""e""#, r#""\"e\"""#, "again"),
        (r#""\"f\"""#, r#""f""#, "again"),
        ("g", r#""\g""#, "again"),
        ("h", r#""h"#, "again"),
    ] {
        assert_eq!(book(program, first, first), "held");
        assert_eq!(book(program, second, first), outcome, "{first} and {second}");
    }

    let quoted = program.client("a", "ann", "customer").with("idempotency-key", r#""a""#);
    quoted.post("/commands/Book", &one_seat("other")).assert_problem(422, "belongs to another command");
}

on_both!(of_two_spellings_that_race_one_is_stored);
fn of_two_spellings_that_race_one_is_stored(program: &Program) {
    program.open_show("a", 99);
    for round in 0..16 {
        let name = &round.to_string();
        std::thread::scope(|scope| {
            for key in [name.clone(), format!("\"{name}\"")] {
                scope.spawn(move || assert_eq!(book(program, &key, name), "held"));
            }
        });
    }

    assert_eq!(program.sql("SELECT count(*) FROM selvedge_requests"), [16]);
}

on_both!(both_spellings_that_an_earlier_release_has_stored_keep_their_replies);
fn both_spellings_that_an_earlier_release_has_stored_keep_their_replies(program: &Program) {
    program.open_show("a", 9);
    assert_eq!(book(program, r#""k""#, "quoted"), "held");
    assert_eq!(book(program, "l", "bare"), "held");
    program.sql("UPDATE selvedge_requests SET key = 'k' WHERE key = 'l'");

    assert_eq!(program.sql(r#"SELECT count(*) FROM selvedge_requests WHERE key IN ('k', '"k"')"#), [2]);
    assert_eq!(book(program, r#""k""#, "quoted"), "held");
    assert_eq!(book(program, "k", "bare"), "held");
}
