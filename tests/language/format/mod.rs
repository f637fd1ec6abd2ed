//! The formatter changes only white space, and formatting twice changes nothing more.

mod blanks;
pub(crate) mod declarations;
mod meaning;
mod style;

use blanks::{Pieces, Random};
use declarations::declarations;
use meaning::meaning;
use selvedge_spec::format::{FormatError, life, rust};
use selvedge_spec::{Code, declare, source};

#[track_caller]
fn set(text: &str) -> String {
    life(text).unwrap_or_else(|unset| panic!("{unset:?}\n{text}"))
}

/// The tokens of a text. Equal tokens have an equal meaning, and cost no static analysis.
fn tokens(text: &str) -> String {
    source::tokens(text).expect("tokens").to_string()
}

#[test]
#[ignore = "slow: takes several seconds"]
fn every_declaration_here_keeps_its_meaning_and_is_set_once() {
    let declarations = declarations();
    assert!(declarations.len() > 40, "only {} declarations were found", declarations.len());
    for (name, text) in declarations {
        let once = set(&text);
        assert_eq!(meaning(&once), meaning(&text), "{name}");
        assert_eq!(set(&once), once, "{name}");
    }
}

/// The result does not depend on the white space of the input, except for empty lines, which the formatter keeps.
#[test]
fn white_space_does_not_matter() {
    let mut random = Random::new(7);
    for (name, text) in declarations() {
        let pieces = Pieces::of(&text);
        let other = pieces.joined(&mut random);
        let once = set(&other);
        assert_eq!(set(&once), once, "{name}:\n{other}");
        assert_eq!(tokens(&once), tokens(&set(&text)), "{name}:\n{other}");
        if !pieces.have_comments {
            assert_eq!(filled(&once), filled(&set(&text)), "{name}:\n{other}");
        }
    }
}

/// White space at the ends of lines has no effect, in documentation comments too.
#[test]
#[ignore = "slow: takes several seconds"]
fn trailing_white_space_is_removed() {
    for (name, text) in declarations() {
        let blanks: String = text.lines().map(|line| format!("{line} \t \n")).collect();
        assert_eq!(set(&blanks), set(&text), "{name}");
        assert_eq!(meaning(&blanks), meaning(&text), "{name}");
    }
}

fn filled(text: &str) -> Vec<&str> {
    text.lines().filter(|line| !line.is_empty()).collect()
}

/// Comments between any two tokens are kept in their order, and formatting twice changes nothing more.
#[test]
#[ignore = "slow: takes several seconds"]
fn comments_are_kept_everywhere() {
    let mut random = Random::new(11);
    for (name, text) in declarations() {
        let pieces = Pieces::of(&text);
        let (commented, comments) = pieces.commented(&mut random);
        let once = set(&commented);
        let render_plain = once.replace("\r\n", "\n");
        let mut rest = render_plain.as_str();
        for comment in &comments {
            let at = rest.find(comment.as_str());
            let at = at.unwrap_or_else(|| panic!("{name}: `{comment}` is gone:\n{commented}\n{once}"));
            rest = &rest[at + comment.len()..];
        }
        assert_eq!(set(&once), once, "{name}:\n{commented}");
        assert_eq!(tokens(&once), tokens(&set(&text)), "{name}:\n{commented}");
    }
}

#[test]
fn only_syntax_errors_prevent_formatting() {
    let syntax = life("context a { entity E { key k: Int states initial A; } }").expect_err("a semicolon is missing");
    let FormatError::Syntax(declared) = syntax else { panic!("{syntax:?}") };
    assert!(declared.diagnostics.iter().all(|problem| problem.code == Code::Syntax));
    assert!(matches!(life("context a {"), Err(FormatError::Lex(_))));
    let deep = format!("context a {{ {}{} }}", "(".repeat(200), ")".repeat(200));
    assert!(matches!(life(&deep), Err(FormatError::Syntax(_))));
    let unknown = "context a { view V of Nothing { rows all; } }";
    assert!(!declare(source::tokens(unknown).expect("tokens")).diagnostics.is_empty());
    assert_eq!(set(unknown), "context a {\n    view V of Nothing { rows all; }\n}\n");
    let without_key = "context a { entity E { states initial A; } }";
    assert!(declare(source::tokens(without_key).expect("tokens")).diagnostics.iter().any(|it| it.code == Code::Syntax));
    assert_eq!(tokens(&set(without_key)), tokens(without_key));
}

#[test]
fn a_rust_file_changes_inside_its_declarations_only() {
    let before =
        "fn  a() {}\n    selvedge::lifecycle!{context  a{}\n/// D\nrecord A{b:Int}}\nfn  b() {}  // lifecycle! { x";
    let rest = "mod x { lifecycle! { context b { enum A { B } } } }";
    assert!(matches!(rust(&format!("{before}\n{rest}")), Err(FormatError::Syntax(_))), "items behind the context");
    let before =
        "fn  a() {}\n    selvedge::lifecycle!{context  a{\n/// D\nrecord A{b:Int}}}\nfn  b() {}  // lifecycle! { x";
    let after = "fn  a() {}\n    selvedge::lifecycle!{\n        context a {\n            /// D\n            record A { b: Int }\n        }\n    }\nfn  b() {}  // lifecycle! { x";
    let rest_after = "mod x { lifecycle! {\n    context b {\n        enum A { B }\n    }\n} }";
    let set = rust(&format!("{before}\n{rest}")).expect("two declarations");
    assert_eq!(set, format!("{after}\n{rest_after}"));
    assert_eq!(rust(&set).expect("the same"), set);
    assert_eq!(rust("fn  main ( ) { }").expect("no declaration"), "fn  main ( ) { }");
}

/// The formatter keeps the kind of line ends, and a byte order mark.
#[test]
fn line_ends_and_marks_stay() {
    let windows = "\u{feff}context a {\r\n// one\r\n\r\n\r\n/// two\r\nenum A { B } }\r\n";
    let set = life(windows).expect("it is set");
    assert_eq!(set, "\u{feff}context a {\r\n    // one\r\n\r\n    /// two\r\n    enum A { B }\r\n}\r\n");
    assert_eq!(life(&set).expect("again"), set);
}
