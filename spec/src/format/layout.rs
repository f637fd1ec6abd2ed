//! Formats statements on lines: decides which brackets span several lines and where lines break.

use super::inline::{Spaces, inline};
use super::node::{SyntaxKind, SyntaxNode};
use super::outcome;
use super::statement::{Ends, Statement, statements};

/// Maximum line length. Outcomes have a limit of their own.
pub(super) const WIDTH: usize = 120;
/// Indentation per level.
const STEP: usize = 4;

/// Items whose braces always span several lines.
const TALL: [&str; 6] = ["context", "machine", "outside", "entity", "table", "command"];

/// Formats a sequence of statements on indented lines. Every line ends with a line break.
pub(super) fn block(nodes: &[SyntaxNode], indent: usize, ends: Ends) -> String {
    let statements = statements(nodes, ends);
    let aligned = outcome::Alignment::new(&statements, indent);
    let mut out = String::new();
    for (index, statement) in statements.iter().enumerate() {
        if index > 0 && statement.lines() > 1 {
            out.push('\n');
        }
        lead(&mut out, statement, indent);
        if statement.body.is_empty() {
            continue;
        }
        let body = match ends {
            Ends::Items => item(statement.body, indent),
            _ if ends != Ends::Items
                && let Some(text) = with_open_match(statement.body, indent) =>
            {
                text
            }
            Ends::Members => aligned.outcome(statement.body).unwrap_or_else(|| member(statement.body, indent)),
            Ends::Elements => inline(statement.body).unwrap_or_else(|| with_comments(statement.body, indent)),
        };
        out.extend([&" ".repeat(indent), &*body]);
        for comment in statement.trail {
            out.push(' ');
            out.push_str(&with_comments(std::slice::from_ref(comment), indent));
        }
        out.push('\n');
    }
    out
}

/// Writes documentation, attributes and comments before a statement, each on a line of its own.
fn lead(out: &mut String, statement: &Statement, indent: usize) {
    let mut is_behind_comment = false;
    for node in statement.lead.iter().chain(statement.body.first()) {
        if is_behind_comment && node.lines > 1 {
            out.push('\n');
        }
        is_behind_comment = matches!(node.kind, SyntaxKind::Comment(_));
        if node.leads() {
            out.extend([&" ".repeat(indent), with_comments(std::slice::from_ref(node), indent).trim_end(), "\n"]);
        }
    }
}

/// Formats an item of a context, or a context.
fn item(nodes: &[SyntaxNode], indent: usize) -> String {
    let closed = nodes.last().filter(|last| last.is_operator(";")).map_or(nodes.len(), |_| nodes.len() - 1);
    let Some((last, header)) = nodes[..closed].split_last() else { return with_comments(nodes, indent) };
    let is_member = nodes[0].is_word("states") || header.iter().any(|node| node.is_operator(":"));
    let (Some(body), false) = (last.group("{"), is_member) else { return member(nodes, indent) };
    let word = header.iter().find_map(|node| if let SyntaxKind::Word(word) = node.kind { Some(word) } else { None });
    let is_tall = word.is_some_and(|word| TALL.contains(&word))
        || nodes.iter().any(is_spread)
        || (word == Some("fn") && body.iter().any(is_spread));
    if let Some(line) = inline(nodes).filter(|line| fits(line, indent) && (!is_tall || body.is_empty())) {
        return line;
    }
    let ends = match word {
        Some("context" | "machine") => Ends::Items,
        Some("outside") if is_tall => Ends::Items,
        _ if is_tall && word.is_some_and(|word| TALL.contains(&word)) => Ends::Members,
        _ if body.iter().any(|node| node.is_operator(";")) => Ends::Members,
        _ => Ends::Elements,
    };
    let behind = if closed < nodes.len() { ";" } else { "" };
    let gap = match header.last() {
        Some(last) if last.ends_line() => format!("\n{}", " ".repeat(indent)),
        _ => " ".to_owned(),
    };
    format!("{}{gap}{}{behind}", signature(header, indent), opened(last, indent, ends))
}

/// Formats a statement of a function with a line for each arm of its `match`, if that is too long or ends with a comma.
fn with_open_match(nodes: &[SyntaxNode], indent: usize) -> Option<String> {
    let keyword = nodes.iter().position(|node| node.is_word("match"))?;
    let arms = keyword + nodes[keyword..].iter().position(|node| node.group("{").is_some())?;
    let is_outcome = nodes[..keyword].iter().any(|node| node.is_word("when") || node.is_word("otherwise"));
    if is_outcome || (!is_spread(&nodes[arms]) && inline(nodes).is_some_and(|line| fits(&line, indent))) {
        return None;
    }
    let gap = if arms + 1 < nodes.len() && Spaces::new(nodes).before(arms + 1) { " " } else { "" };
    Some(format!(
        "{} {}{gap}{}",
        inline(&nodes[..arms])?,
        opened(&nodes[arms], indent, Ends::Elements),
        inline(&nodes[arms + 1..])?
    ))
}

/// Formats a bracket over several lines.
fn opened(group: &SyntaxNode, indent: usize, ends: Ends) -> String {
    match &group.kind {
        SyntaxKind::Group(open, inner, close) => {
            format!("{open}\n{}{}{close}", block(inner, indent + STEP, ends), " ".repeat(indent))
        }
        _ => with_comments(std::slice::from_ref(group), indent),
    }
}

/// Formats the part of an item before its brace. If it is too long, a timer gets a line, or each input does.
fn signature(nodes: &[SyntaxNode], indent: usize) -> String {
    let is_spread = nodes.iter().any(is_spread);
    if let Some(line) = inline(nodes).filter(|line| !is_spread && fits(line, indent + 2)) {
        return line;
    }
    let key = nodes.iter().position(|node| node.group("[").is_some()).unwrap_or(nodes.len());
    let is_actor = |at: usize| nodes[at - 1].is_word("by") || nodes[at - 1].is_operator(",");
    if let Some(due) = (key..nodes.len())
        .find(|at| ["due", "from", "reads"].iter().any(|word| nodes[*at].is_word(word)) && !is_actor(*at))
        && let Some(timer) = inline(&nodes[due..]).filter(|_| !nodes[due - 1].leads())
    {
        return format!("{}\n{}{timer}", signature(&nodes[..due], indent), " ".repeat(indent + STEP));
    }
    let inputs = nodes.iter().position(|node| node.group("(").is_some_and(|inner| !inner.is_empty()));
    let cut = inputs.and_then(|at| Some((inline(&nodes[..at])?, &nodes[at], inline(&nodes[at + 1..])?)));
    match cut {
        Some((before, inputs, behind)) => {
            format!("{before}{} {behind}", opened(inputs, indent, Ends::Elements))
        }
        None => inline(nodes).unwrap_or_else(|| with_comments(nodes, indent)),
    }
}

/// Returns true if the last element is followed by a comma. The author thereby requests a line for each element.
fn is_spread(node: &SyntaxNode) -> bool {
    match &node.kind {
        SyntaxKind::Group(_, inner, _) => {
            inner.iter().rfind(|node| !node.leads()).is_some_and(|last| last.is_operator(","))
        }
        _ => false,
    }
}

/// Formats a statement that ends with `;`.
fn member(nodes: &[SyntaxNode], indent: usize) -> String {
    let line = inline(nodes);
    if let Some(line) = line.as_ref().filter(|line| fits(line, indent)) {
        return line.clone();
    }
    if nodes.first().is_some_and(|first| first.is_word("states")) {
        return listed(nodes, indent).unwrap_or_else(|| with_comments(nodes, indent));
    }
    if let Some(text) = spellings(nodes, indent).or_else(|| transition(nodes, indent)) {
        return text;
    }
    if line.is_some() { wrapped(nodes, indent) } else { with_comments(nodes, indent) }
}

/// Formats a long transition with its effects on a line of their own. One that only writes fields is wrapped like a rule.
fn transition(nodes: &[SyntaxNode], indent: usize) -> Option<String> {
    let (head, effects) = nodes.split_at(nodes.iter().position(|node| node.is_operator("=>"))?);
    if head.is_empty() || !effects.iter().any(|node| node.is_word("emit") || node.is_word("reject")) {
        return None;
    }
    let line = inline(head)?;
    let mut out = if fits(&line, indent) { line } else { wrapped(head, indent) };
    outcome::write_list(&mut out, effects, indent + STEP, indent + 2 * STEP)?;
    Some(out)
}

/// Formats a column of a table with one line for each spelling. A spelling has the form `Name = constant`.
fn spellings(nodes: &[SyntaxNode], indent: usize) -> Option<String> {
    let [head @ .., list, semicolon] = nodes else { return None };
    let mut elements = list.group("{")?.iter().filter(|node| !node.leads());
    let is_spelling = matches!(elements.next()?.kind, SyntaxKind::Word(word) if word.starts_with(char::is_uppercase))
        && elements.next()?.is_operator("=");
    let is_column = !head.iter().any(|node| node.is_operator("=>")) && semicolon.is_operator(";");
    let head = inline(head).filter(|head| is_spelling && is_column && !head.is_empty())?;
    Some(format!("{head} {};", opened(list, indent, Ends::Elements)))
}

/// Formats a keyword and its list, with one line for each element.
fn listed(nodes: &[SyntaxNode], indent: usize) -> Option<String> {
    let (word, rest) = nodes.split_first()?;
    let (semicolon, elements) = rest.split_last()?;
    let is_whole = semicolon.is_operator(";") && !elements.last()?.leads();
    is_whole.then(|| {
        let lines = block(elements, indent + STEP, Ends::Elements);
        format!("{}\n{};", with_comments(std::slice::from_ref(word), indent), lines.trim_end())
    })
}

/// Formats a condition over several lines: what precedes it on the first line, then as much as fits on each.
pub(super) fn wrapped(nodes: &[SyntaxNode], indent: usize) -> String {
    let head = nodes.iter().rposition(|node| node.is_operator(":")).map_or(0, |colon| colon + 1);
    let next = |from: usize| {
        let breaks = |node: &SyntaxNode| {
            ["&&", "||"].iter().any(|operator| node.is_operator(operator))
                || ["implies", "leads"].iter().any(|word| node.is_word(word))
        };
        nodes[from..].iter().skip(1).position(breaks).map_or(nodes.len(), |at| from + at + 1)
    };

    let mut out = inline(&nodes[..head]).unwrap_or_default();
    // A head counts as a full line, so the condition begins on the next one.
    let (mut from, mut length) = (head, WIDTH);
    if head == 0 {
        length = indent;
    }

    while from < nodes.len() {
        let to = next(from);
        let part = inline(&nodes[from..to]).unwrap_or_default();
        let width = part.chars().count();
        if length + 1 + width > WIDTH && !out.is_empty() {
            out.extend(["\n", &" ".repeat(indent + STEP)]);
            length = indent + STEP;
        } else if !out.is_empty() {
            out.push(' ');
            length += 1;
        }
        out.push_str(&part);
        length += width;
        from = to;
    }
    out
}

/// Returns true if a line does not exceed the maximum length.
pub(super) fn fits(line: &str, indent: usize) -> bool {
    indent + line.chars().count() <= WIDTH
}

/// Formats nodes between which comments occur. Each comment keeps its position at the end of a line or on a line of
/// its own.
pub(super) fn with_comments(nodes: &[SyntaxNode], indent: usize) -> String {
    let mut out = String::new();
    write_with_comments(&mut out, nodes, indent + STEP);
    out.trim_end().to_owned()
}

fn write_with_comments(out: &mut String, nodes: &[SyntaxNode], indent: usize) {
    let spaces = Spaces::new(nodes);
    for (index, node) in nodes.iter().enumerate() {
        let has_own_line = match node.kind {
            SyntaxKind::Docs(_) | SyntaxKind::Attribute(_) => true,
            SyntaxKind::Comment(_) => node.lines > 0,
            _ => false,
        };

        if has_own_line && !out.is_empty() {
            line_break(out, indent);
        } else if spaces.before(index) && !out.ends_with([' ', '\n']) && !out.is_empty() {
            out.push(' ');
        }

        match &node.kind {
            SyntaxKind::Word(text)
            | SyntaxKind::Literal(text)
            | SyntaxKind::Operator(text)
            | SyntaxKind::Comment(text)
            | SyntaxKind::Docs(text) => {
                out.push_str(text);
            }
            SyntaxKind::Attribute(inner) => group(out, ("#[", inner, "]"), "", indent),
            SyntaxKind::Group(open, inner, close) => {
                let pad = if spaces.is_loose(index) && !inner.is_empty() { " " } else { "" };
                group(out, (open, inner, close), pad, indent);
            }
        }

        if has_own_line || node.ends_line() {
            line_break(out, indent);
        }
    }
}

fn group(out: &mut String, (open, inner, close): (&str, &[SyntaxNode], &str), pad: &str, indent: usize) {
    out.extend([open, pad]);
    write_with_comments(out, inner, indent);
    if !out.ends_with([' ', '\n']) {
        out.push_str(pad);
    }
    out.push_str(close);
}

/// Ends the current line, unless it is empty.
fn line_break(out: &mut String, indent: usize) {
    let length = out.trim_end_matches(' ').len();
    out.truncate(length);
    if !out.ends_with('\n') {
        out.push('\n');
    }
    out.extend(std::iter::repeat_n(' ', indent));
}
