//! Conditions that stand outside a declaration.

use selvedge_spec::ir::Expr;
use selvedge_spec::{parse_search_condition, source};

const DOOR: &str = r"
    context door {
        newtype Name(String);
        entity Door { key name: Name; states initial Shut, final Open; move open: Shut -> Open; }
        event Hung { name: Name }
        event Opened { name: Name }
        error Unknown { name: Name }
        error Twice { name: Name }
        command Hang(name: Name) on Door[name] {
            hung when absent => create, emit Hung;
            again otherwise  => reject Twice;
        }
        command Unlock(name: Name) on Door[name] {
            unknown when absent  => reject Unknown;
            opened when in {Shut} => move open, emit Opened;
            open otherwise       => keep;
        }
        view Doors of Door { rows all; order none; fresh read_your_writes; show all; }
        bound one { Door: 1; }
        always searched: all d in Door: d in {Shut, Open};
    }
";

fn read(text: &str) -> Result<Expr, String> {
    let declaration = source::tokens(DOOR).expect("it is made of tokens");
    parse_search_condition(declaration, text).map_err(|problems| problems[0].message.clone())
}

#[test]
fn a_condition_is_read_in_the_words_of_the_declaration() {
    let read_one = read("some d in Door: d in {Open}");
    assert!(matches!(read_one, Ok(Expr::Quantified { all: false, .. })), "{read_one:?}");
    let unknown = read("some d in Door: d in {Opened}").unwrap_err();
    assert!(unknown.contains("`Opened`"), "{unknown}");
}

#[test]
fn nothing_but_one_condition_over_worlds_is_read() {
    for text in
        ["", "every state", "step of Door: before in {Shut}", "some d in Door: d in {Open}; always a: true", "("]
    {
        assert!(read(text).is_err(), "{text}");
    }
}
