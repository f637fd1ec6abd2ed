//! Accepts JSON as people write it and editors save it.
//!
//! `jsonc-parser` lacks the comments with `#`, which users' files have.

/// Replaces everything that strict JSON does not allow by spaces, so that positions stay the same: a byte order mark,
/// comments (`//`, `/* */` and `#`) and commas after the last item.
pub(super) fn relaxed(text: &str) -> String {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let mut bytes = text.as_bytes().to_vec();
    let mut at = 0;
    let mut comma = None;
    while let Some(rest) = bytes.get(at..).filter(|rest| !rest.is_empty()) {
        let length = match rest {
            [b'"', ..] => string(rest),
            [b'#', ..] | [b'/', b'/', ..] => rest.iter().position(|byte| *byte == b'\n').unwrap_or(rest.len()),
            // An unclosed comment stays, so that the parser rejects it.
            [b'/', b'*', ..] => rest.windows(2).skip(2).position(|end| end == b"*/").map_or(1, |end| end + 4),
            _ => 1,
        };
        let is_comment = rest[0] == b'#' || rest[0] == b'/' && length > 1;
        match rest[0] {
            _ if is_comment => blank(&mut bytes[at..at + length]),
            b',' => comma = Some(at),
            b']' | b'}' => {
                if let Some(comma) = comma.take() {
                    bytes[comma] = b' ';
                }
            }
            byte if byte.is_ascii_whitespace() => {}
            _ => comma = None,
        }
        at += length;
    }
    // Only whole characters were replaced.
    String::from_utf8(bytes).unwrap_or_else(|_| text.to_owned())
}

/// The length of the string literal at the start of the text.
fn string(text: &[u8]) -> usize {
    let mut escaped = false;
    let end = text.iter().skip(1).position(|byte| {
        let is_end = *byte == b'"' && !escaped;
        escaped = *byte == b'\\' && !escaped;
        is_end
    });
    end.map_or(text.len(), |end| end + 2)
}

fn blank(bytes: &mut [u8]) {
    bytes.iter_mut().filter(|byte| **byte != b'\n').for_each(|byte| *byte = b' ');
}

#[cfg(test)]
mod tests {
    use super::relaxed;

    #[test]
    fn comments_and_trailing_commas_become_spaces() {
        let texts = [
            ("\u{feff}{}", "{}"),
            ("[1, // one\n2]", "[1,       \n2]"),
            ("# all\n{\"a\": 1,}", "     \n{\"a\": 1 }"),
            ("[1, /* ü\n */ ]", "[1       \n    ]"),
            (r##"["a//b", "\"#", ]"##, r##"["a//b", "\"#"  ]"##),
            ("[1, /* open", "[1, /* open"),
            ("#\n//\n/**/[]#", " \n  \n    [] "),
            ("[,]", "[ ]"),
        ];
        for (text, expected) in texts {
            assert_eq!(relaxed(text), expected);
        }
    }
}
