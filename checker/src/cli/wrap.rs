//! Breaks long lines between words.

/// The additional indentation of the lines that continue a broken one.
const HANGING_INDENT: usize = 2;

/// The start of the line with the advice of a diagnostic.
const HELP: &str = "= help: ";

/// Breaks every line of a text without colours.
pub(super) fn report(text: &str, width: usize) -> String {
    text.lines().map(|line| report_line(line, width) + "\n").collect()
}

fn report_line(line: &str, width: usize) -> String {
    let words = line.trim_start();
    let indent = line.len() - words.len();

    let mut wrapped = line[..indent].to_owned();
    let mut column = indent;
    for (index, word) in words.split(' ').enumerate() {
        let length = word.chars().count();
        if index > 0 {
            if column + 1 + length > width {
                column = indent + HANGING_INDENT;
                wrapped.extend(["\n", &" ".repeat(column)]);
            } else {
                column += 1;
                wrapped.push(' ');
            }
        }
        column += length;
        wrapped.push_str(word);
    }
    wrapped
}

/// Breaks the messages and the help of diagnostics. Their other lines show source text, whose columns matter.
pub(super) fn diagnostics(text: &str, width: usize) -> String {
    let mut lines = Vec::new();
    for line in text.lines() {
        match continuation_indent(line) {
            Some(indent) => lines.extend(prose_lines(line, indent, width)),
            None => lines.push(line.to_owned()),
        }
    }
    lines.join("\n")
}

/// The indentation with which a line of a diagnostic continues; `None` if it is no prose.
fn continuation_indent(line: &str) -> Option<usize> {
    let plain = without_colours(line);
    let words = plain.trim_start();
    let indent = plain.len() - words.len();

    if words.starts_with("error") {
        Some(indent + HANGING_INDENT)
    } else if words.starts_with(HELP) {
        Some(indent + HELP.len())
    } else {
        None
    }
}

/// Breaks a line that may have colours. All lines but the first get the `indent`.
fn prose_lines(line: &str, indent: usize, width: usize) -> Vec<String> {
    let mut lines = Vec::new();
    let mut current = String::new();
    let mut column = 0;
    for word in line.split_inclusive(' ') {
        let length = without_colours(word).chars().count();
        let final_space = usize::from(word.ends_with(' '));
        if column > indent && column + length - final_space > width {
            lines.push(current.trim_end().to_owned());
            current = " ".repeat(indent);
            column = indent;
        }
        current.push_str(word);
        column += length;
    }
    lines.push(current);
    lines
}

/// Removes the escape sequences that set colours. Each ends with `m`.
fn without_colours(text: &str) -> String {
    let mut pieces = text.split('\u{1b}');
    let first = pieces.next().unwrap_or_default();
    pieces.fold(first.to_owned(), |plain, piece| plain + piece.split_once('m').map_or("", |(_, rest)| rest))
}
