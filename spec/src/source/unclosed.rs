//! Finds the bracket that was probably meant when a text has too few closing brackets.
//!
//! The tokenizer reports the outermost bracket, because the closing ones that follow a forgotten one all move outwards.
//! In indented text, the first closing bracket that does not stand below its line gives the forgotten one away.

/// An open bracket.
struct Open {
    offset: usize,
    /// The indentation of its line.
    indent: usize,
}

/// Returns the offset of the first bracket that a closing one of another indentation closes.
pub(super) fn forgotten(text: &str) -> Option<usize> {
    let mut open: Vec<Open> = Vec::new();
    let (mut indent, mut is_line_start) = (0, true);
    let mut rest = text;
    while let Some(character) = rest.chars().next() {
        let offset = text.len() - rest.len();
        let length = super::opaque_length(rest);
        if length > 0 {
            rest = &rest[length..];
            is_line_start = false;
            continue;
        }
        match character {
            '\n' => (indent, is_line_start) = (0, true),
            ' ' | '\t' if is_line_start => indent += 1,
            '{' | '(' | '[' => open.push(Open { offset, indent }),
            '}' | ')' | ']' => {
                let closed = open.pop()?;
                if is_line_start && indent < closed.indent {
                    return Some(closed.offset);
                }
            }
            _ => {}
        }
        is_line_start &= character.is_whitespace();
        rest = &rest[character.len_utf8()..];
    }
    None
}

#[cfg(test)]
mod tests {
    use crate::source::tokens;

    /// The line and the message of the error for a text without one of its brackets.
    fn line(text: &str) -> usize {
        let error = tokens(text).expect_err("a bracket is missing");
        assert_eq!(error.message, "this bracket is never closed", "{text}");
        text[..error.offset].lines().count().max(1)
    }

    const TEXT: &str = "context a {
    /// Not a bracket: {
    entity Door {
        key number: Int; // {
        states initial Shut;
    }
    command Hang(number: Int) on Door[number] {
        hung when absent => create;
        said when input.text == \"a \\\" {\" => keep;
    }
}
";

    #[test]
    fn the_bracket_that_was_forgotten_is_reported() {
        for (closing, expected) in [("    }\n    command", 3), ("    }\n}\n", 7), ("\n}\n", 1)] {
            assert_eq!(TEXT.matches(closing).count(), 1, "{closing:?}");
            let without = closing.replacen('}', "", 1);
            assert_eq!(line(&TEXT.replace(closing, &without)), expected, "{closing:?}");
        }
    }

    /// Without indentation, the tokenizer's bracket is reported.
    #[test]
    fn text_on_one_line_has_no_better_place() {
        assert_eq!(line("context a { entity Door { key number: Int; }"), 1);
    }
}
