//! Mistakes with the values that a standalone machine owns or borrows, and what needs the runtime.

use super::machines::assert_one_message;

const TUNNEL: &str = include_str!("../../generated/tunnel.life");

#[test]
fn a_part_must_lie_within_its_input() {
    assert_one_message(
        TUNNEL,
        &[
            ("&bytes[..taken]", "&bytes[..taken + 1]", "may lie outside `bytes`"),
            ("&bytes[..taken]", "&bytes[..=taken]", "may lie outside `bytes`"),
            ("&bytes[..taken]", "&bytes[1..taken]", "may lie outside `bytes`"),
            ("end < bytes.len()", "end <= bytes.len()", "may lie outside `bytes`"),
            ("Note { text }", "Note { text: &text[1..] }", "where the characters begin"),
        ],
    );
}

#[test]
fn only_the_length_of_a_borrowed_input_is_known() {
    assert_one_message(
        TUNNEL,
        &[
            ("end < bytes.len()", "end < bytes.len() && bytes[0] == 1", "knows only the length"),
            ("end < bytes.len()", "end < bytes.len() && bytes.starts_with(b\"a\")", "knows only the length"),
            (
                "note(text: &str): Header when",
                "note(text: &str, other: &str): Header when text == other &&",
                "only the length",
            ),
            ("note(text: &str)", "note(text: &str, more: &[u16])", "only `&[u8]` and `&str`"),
            ("note(text: &str)", "note(text: &str, more: Option<&str>)", "cannot have a borrowed value"),
            ("frames: u32 = 0;", "frames: u32 = 0; last: &[u8]?;", "cannot have a borrowed value"),
        ],
    );
}

#[test]
fn an_owned_value_is_only_moved() {
    assert_one_message(
        TUNNEL,
        &[
            ("close: Header | Frame -> Idle", "close: Header | Frame", "needs `socket` twice"),
            ("when left > 0", "when left > 0 && self.key == self.key", "can only be copied"),
            ("frames: u32 = 0;", "frames: u32 = 0; spare: Option<Key>;", "cannot own a Rust value"),
            ("frames: u32 = 0;", "frames: u32 = 0; spare: Vec<Key> = [];", "cannot own a Rust value"),
            ("key: &Key", "key: Key", "as a reference"),
            ("Tunnel<Socket>", "Tunnel<Socket: Send>", "needs no bound"),
            ("standalone::Key;", "standalone::Key like 1;", "needs no example"),
        ],
    );
    let machine = "#[standalone] machine M<V> { states initial A { v: V }, final B; go: A -> B; }";
    assert_one_message(machine, &[("final B", "final B { v: V }", "another state owns none")]);
}

#[test]
fn what_needs_the_runtime_is_named() {
    assert_one_message(
        TUNNEL,
        &[
            ("frames: u32 = 0;", "frames: u32 = 0; extra: Json?;", "holds JSON"),
            ("#[standalone]", "#[standalone] #[sealed(serde)]", "has a wire format"),
            ("self.since + 5s", "months(self.since, 1)", "calls `months` or `next`"),
            ("frames: u32 = 0;", "frames: u32 = 0; enum Header { A } kind: Header?;", "two types would be `Header`"),
            ("frames: u32 = 0;", "frames: u32 = 0; enum kind { A } one: kind?;", "capital letter"),
            ("error WeakKey;", "#[standalone] error WeakKey;", "only a machine can stand alone"),
        ],
    );
}

#[test]
fn the_help_for_a_usize_suits_both_widths() {
    let counter =
        "machine M { n: usize = 0; states initial final A; add: A => set { n = min(self.n + 1, usize::MAX) }; }";
    assert_one_message(counter, &[("min(self.n + 1, usize::MAX)", "self.n + 1", "`min(self.n + 1, usize::MAX)`")]);
}

#[test]
fn a_typed_transition_is_no_method_of_the_prelude() {
    assert_one_message(TUNNEL, &[("close:", "clone:", "prelude"), ("announce(", "to_owned(", "prelude")]);
}
