//! Comments, versions and names appear in documents as their author wrote them.

use pulldown_cmark::{Event, Options, Parser, Tag};
use selvedge_spec::docgen::{self, Diagram, Edge, Node, NodeKind, Taker};
use selvedge_spec::{declare, source};
use selvedge_tests::{first_seed, scaled};

/// The page of a system that has this version, and this comment in each place.
fn page(version: &str, comment: &str) -> String {
    let docs = format!("#[doc = {comment:?}]");
    let text = format!(
        "{docs} context shop @ {version:?} {{
            {docs} actor clerk;
            {docs} #[allow(no_isolation, reason = \"one shop\")] supplied user: Name;
            {docs} newtype Name(String);
            {docs} enum Size {{ {docs} Small }}
            {docs} record Box {{ {docs} size: Size }}
            {docs} entity Order {{
                {docs} key id: Int;
                {docs} packed: Box?;
                states {docs} initial Open, final Shut;
                {docs} move shut: Open -> Shut;
            }}
            {docs} event Made {{ id: Int }}
            {docs} command Make(id: Int, user: Name, {docs} packed: Box) on Order[id] by clerk {{
                {docs} made when absent => create, set {{ packed }}, emit Made;
                {docs} shut when in Open => move shut;
                stays otherwise => keep;
            }}
            {docs} view Orders of Order {{ rows all; fresh eventual; show {{ id }}; }}
            {docs} bound small {{ Order: 1; }}
            {docs} always positive: all order in Order: order.id > 0;
        }}"
    );
    let declared = declare(source::tokens(&text).expect("tokens")).into_valid();
    docgen::markdown(&declared.unwrap_or_else(|unsound| panic!("{:#?}", unsound.diagnostics)).0)
}

/// A page as a parser of Markdown reads it.
#[derive(Default)]
struct Rendered {
    /// The visible text.
    text: String,
    /// The markup, except what a comment may add: paragraphs, lists and code.
    markup: Vec<String>,
}

fn rendered(page: &str) -> Rendered {
    let mut rendered = Rendered::default();
    let options = Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH | Options::ENABLE_MATH;
    for event in Parser::new_ext(page, options) {
        match event {
            Event::Text(text) | Event::Code(text) => rendered.text.push_str(&text),
            Event::InlineHtml(tag) if &*tag == "<br>" => {}
            Event::Start(Tag::Paragraph | Tag::List(_) | Tag::Item | Tag::CodeBlock(_))
            | Event::End(_)
            | Event::SoftBreak => {}
            other => rendered.markup.push(format!("{other:?}")),
        }
    }
    rendered
}

#[test]
fn no_comment_or_version_adds_markup_or_loses_text() {
    const PIECES: [&str; 36] = [
        "a",
        "Vec<String>",
        "<!--",
        "<script>",
        "</table>",
        "&amp;",
        "`",
        "``",
        "```",
        "```rust",
        "~~~",
        "~~",
        "\n",
        "\n",
        "\n\n",
        "\r",
        "\r\n",
        " ",
        " ",
        "    ",
        "\t",
        "# ",
        "> ",
        "- ",
        "---",
        "===",
        "*",
        "_",
        "|",
        "\\",
        "[a]: b",
        "[a](b)",
        "![",
        "$",
        "é",
        "+",
    ];
    // Backticks, backslashes in code, and the markers of lists may be consumed.
    let visible =
        |text: &str| text.replace(|c: char| c.is_whitespace() || "`\\-*+".contains(c), "").replace("rust", "");
    let plain = rendered(&page("VERSION", "COMMENT"));

    for seed in (first_seed()..).take(scaled(300)) {
        let mut random = fastrand::Rng::with_seed(seed);
        let mut text: String = (0..random.usize(1..12)).map(|_| PIECES[random.usize(..PIECES.len())]).collect();
        text.push_str("\nend");

        let page = page(&text, &text);
        let found = rendered(&page);
        assert_eq!(found.markup, plain.markup, "{text:?}\n{page}");
        let expected = plain.text.replace("VERSION", &text).replace("COMMENT", &text);
        assert!(visible(&found.text) == visible(&expected), "{text:?}\n{page}");
    }
}

#[test]
fn a_comment_keeps_its_paragraphs_lists_and_code() {
    let comment = "A Vec<T> in `a <\nb` and snake_case.\n\n- one\n  - inner\n- 2 * 3\n\n```rust\nlet a = b < c;\n```\n\n```\nopen";
    let expected = "# shop, version 1 \\<beta\\>\n\nA Vec\\<T\\> in `a < b` and snake_case.\n\n- one\n  - inner\n- 2 \\* 3\n\n\
                    ```rust\nlet a = b < c;\n```\n\n\\`\\`\\` open\n\n";
    let page = page("1 <beta>", comment);
    assert!(page.starts_with(expected), "{page}");
}

/// Mermaid takes the whole line of `direction`, white space and a value for that statement, and also the next one.
#[test]
fn no_name_or_label_is_a_direction_for_mermaid() {
    for value in ["TB", "Bt", "rl", "LRu"] {
        let node = |name: &str| Node { kind: NodeKind::State, name: name.into(), docs: String::new() };
        let nodes = vec![node("WindDirection"), node(&format!("{value}Idle")), node(&format!("é direction {value}"))];
        let takers = vec![Taker { command: "SetDirection".into(), outcome: value.into() }];
        let edge = |from, step: String, takers| Edge { from, to: 1, step: Some(step), takers };
        let edges = vec![
            edge(0, "set_direction".into(), Vec::new()),
            edge(1, format!("DIRECTION \t{value}"), takers),
            edge(1, "direction ".into(), Vec::new()),
            edge(1, "last".into(), Vec::new()),
        ];

        let text = Diagram { title: format!("direction\n{value}"), nodes, edges }.mermaid().to_lowercase();
        let spaced = text.split("direction").skip(1).filter(|rest| rest.starts_with(char::is_whitespace));
        let statements =
            spaced.filter(|rest| ["tb", "bt", "rl", "lr"].iter().any(|it| rest.trim_start().starts_with(it)));
        assert_eq!(statements.count(), 1, "only the diagram's own:\n{text}");
    }
}
