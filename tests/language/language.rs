//! Runs the declarations in `language.md`, `errors.md` and `rules.md` of `docs/reference`.
//!
//! A block that opens with ` ```selvedge ` must be a valid declaration. With `refused CODE`, analysing it must give exactly
//! one problem, with that code. A `fragment` only has to consist of Rust tokens.

use selvedge_spec::{Code, declare, examine, source};
use std::collections::BTreeSet;
use std::fs;

const LANGUAGE: &str = include_str!("../../docs/reference/language.md");
const ERRORS: &str = include_str!("../../docs/reference/errors.md");
const RULES: &str = include_str!("../../docs/reference/rules.md");

/// A declaration on a page.
struct Block {
    /// The line of its opening fence.
    line: usize,
    /// The words after `selvedge` on that line, without `name=value` pairs, which other tests read.
    mark: Vec<&'static str>,
    text: String,
}

fn blocks(page: &'static str) -> Vec<Block> {
    let mut blocks = Vec::new();
    let mut lines = page.lines().enumerate();
    while let Some((index, line)) = lines.next() {
        if let Some(mark) = line.strip_prefix("```selvedge") {
            let inside = lines.by_ref().map(|(_, line)| line).take_while(|line| *line != "```");
            let text = inside.collect::<Vec<_>>().join("\n");
            let mark = mark.split_whitespace().filter(|word| !word.contains('=')).collect();
            blocks.push(Block { line: index + 1, mark, text });
        }
    }
    blocks
}

/// Returns an error if analysing the block does not give the result that its mark demands.
fn run(block: &Block) -> Result<(), String> {
    let tokens = source::tokens(&block.text).map_err(|error| error.to_string())?;
    if block.mark == ["fragment"] {
        return Ok(());
    }
    let found = examine(tokens, true).diagnostics;
    let problems: Vec<_> = found.iter().map(|problem| format!("{}: {}", problem.code, problem.message)).collect();
    match block.mark[..] {
        [] if found.is_empty() => Ok(()),
        ["refused", code] if Code::named(code).is_none() => Err(format!("no code is called `{code}`")),
        ["refused", code] if found.len() == 1 && found[0].code.name() == code => Ok(()),
        [] | ["refused", _] => Err(format!("marked {:?}, found {problems:?}", block.mark)),
        _ => Err(format!("unknown mark {:?}", block.mark)),
    }
}

#[test]
fn every_declaration_gives_the_marked_result() {
    let mut failures = Vec::new();
    for (name, page, least) in [("language.md", LANGUAGE, 10), ("errors.md", ERRORS, 39), ("rules.md", RULES, 4)] {
        let blocks = blocks(page);
        assert!(blocks.len() >= least, "docs/reference/{name} has only {} declarations", blocks.len());
        for block in &blocks {
            failures.extend(run(block).err().map(|why| format!("docs/reference/{name}:{}: {why}", block.line)));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn every_code_has_a_refused_block() {
    let blocks = blocks(ERRORS);
    let shown: BTreeSet<_> =
        blocks.iter().filter(|block| block.mark[..].starts_with(&["refused"])).map(|block| block.mark[1]).collect();
    // An example with more than 128 brackets would not be readable. The test below covers it.
    let missing =
        Code::ALL.iter().copied().filter(|code| *code != Code::NestingTooDeep && !shown.contains(code.name()));
    let missing: Vec<_> = missing.map(Code::name).collect();
    assert!(missing.is_empty(), "docs/reference/errors.md has no refused block for: {}", missing.join(", "));
}

#[test]
fn each_section_about_a_code_begins_with_its_explanation() {
    for code in Code::ALL {
        let kind = if code.is_allowable() { "A lint. " } else { "" };
        let start = format!("## `{code}`\n\n{kind}{}\n", code.page());
        assert!(ERRORS.contains(&start), "docs/reference/errors.md lacks this:\n{start}");
    }
}

#[test]
fn nesting_has_a_limit() {
    let nested = |depth: usize| {
        let guard = format!("{}absent{}", "(".repeat(depth), ")".repeat(depth));
        let text = format!(
            "context example {{ entity Door {{ key number: Int; states initial final Shut; }}
             command Hang(number: Int) on Door[number] {{ hung when {guard} => create; stays otherwise => keep; }} }}"
        );
        let found = declare(source::tokens(&text).expect("the text consists of tokens")).diagnostics;
        found.iter().map(|problem| problem.code).collect::<Vec<_>>()
    };
    assert_eq!(nested(100), []);
    assert_eq!(nested(200), [Code::NestingTooDeep]);
    assert_eq!(nested(20_000), [Code::NestingTooDeep]);
}

/// The grammar blocks of the reference.
fn grammar() -> impl Iterator<Item = &'static str> {
    LANGUAGE.split("```ebnf").skip(1).filter_map(|block| block.split("```").next())
}

/// The syntax highlighting for editors covers every keyword of the grammar.
#[test]
fn editors_know_every_word() {
    let highlighting = include_str!("../../spec/editors/life.tmLanguage.json");
    let words = grammar().flat_map(|block| block.split('\'').skip(1).step_by(2));
    let words: BTreeSet<&str> =
        words.filter(|word| word.chars().all(|c| c.is_ascii_alphabetic() || c == '_')).collect();
    let names = ["_", "Self", "super", "crate"];
    let known: BTreeSet<&str> = highlighting.split(|c: char| !c.is_ascii_alphabetic() && c != '_').collect();
    let missing: Vec<_> = words.iter().filter(|word| !names.contains(word) && !known.contains(*word)).collect();
    assert!(words.len() > 60 && missing.is_empty(), "{missing:?}");
}

/// The parser has a function for each production of the grammar, with the same name.
#[test]
fn productions_and_parsing_functions_have_the_same_names() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../spec/src/parse");
    let files = fs::read_dir(folder).expect("the parser's folder").map(|entry| entry.expect("an entry").path());
    let files = files.filter(|path| path.is_file());
    let parser: String = files.map(|path| fs::read_to_string(path).expect("a source file")).collect();
    let productions: Vec<&str> = grammar()
        .flat_map(str::lines)
        .filter_map(|line| line.split_once(" = "))
        .map(|(name, _)| name.trim_end())
        .filter(|name| !name.is_empty() && name.chars().all(|c| c.is_ascii_lowercase()))
        .collect();
    let has_function = |name: &str| ["(", "_(", "<"].iter().any(|end| parser.contains(&format!("fn {name}{end}")));
    let missing: Vec<_> = productions.iter().filter(|name| !has_function(name)).collect();
    assert!(
        productions.len() > 45 && missing.is_empty(),
        "{} productions, without function: {missing:?}",
        productions.len()
    );
}
