//! Formats tokens on one line: decides where spaces go.

use super::node::{SyntaxKind, SyntaxNode};

/// The keywords that a bracket or a sign can follow.
const KEYWORDS: [&str; 8] = ["let", "match", "if", "else", "return", "in", "when", "implies"];

/// Such keywords that can also name an input. As keywords they follow a name or a type, which an input never does.
const CONTEXTUAL_KEYWORDS: [&str; 2] = ["to", "like"];

/// Formats nodes on one line. Returns `None` if a node needs a line of its own.
pub(super) fn inline(nodes: &[SyntaxNode]) -> Option<String> {
    let mut out = String::new();
    let spaces = Spaces::new(nodes);
    for (index, node) in nodes.iter().enumerate() {
        if spaces.before(index) {
            out.push(' ');
        }
        match &node.kind {
            SyntaxKind::Word(text) | SyntaxKind::Literal(text) | SyntaxKind::Operator(text) => out.push_str(text),
            SyntaxKind::Comment(text) if !node.ends_line() && !text.contains('\n') => out.push_str(text),
            SyntaxKind::Docs(_) | SyntaxKind::Attribute(_) | SyntaxKind::Comment(_) => return None,
            SyntaxKind::Group(open, inner, close) => {
                let inside = inline(inner)?;
                let pad = if spaces.is_loose(index) && !inside.is_empty() { " " } else { "" };
                out.extend([*open, pad, &inside, pad, *close]);
            }
        }
    }
    Some(out)
}

/// The positions of spaces in a sequence of nodes.
pub(super) struct Spaces<'n, 't> {
    nodes: &'n [SyntaxNode<'t>],
    /// For each node: true if it is the `<` or `>` of a type.
    angles: Vec<bool>,
    /// For each node: its part in a closure, if it is one of its `|`.
    bars: Vec<Option<Bar>>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Bar {
    Opens,
    Closes,
}

impl<'n, 't> Spaces<'n, 't> {
    pub(super) fn new(nodes: &'n [SyntaxNode<'t>]) -> Self {
        let mut angles = vec![false; nodes.len()];
        let mut open = Vec::new();
        let is_alias = matches!(nodes, [keyword, _, equals, ..] if keyword.is_word("type") && equals.is_operator("="));
        for (index, node) in nodes.iter().enumerate() {
            match node.kind {
                SyntaxKind::Operator("<" | ">" | ">>") if is_alias => angles[index] = true,
                SyntaxKind::Operator("<") if index > 0 && is_type(&nodes[index - 1]) => open.push(index),
                SyntaxKind::Operator(">") => {
                    if let Some(start) = open.pop() {
                        (angles[start], angles[index]) = (true, true);
                    }
                }
                SyntaxKind::Operator(">>") if let [.., outer, inner] = open[..] => {
                    for angle in [outer, inner, index] {
                        angles[angle] = true;
                    }
                    open.truncate(open.len() - 2);
                }
                SyntaxKind::Word(_) | SyntaxKind::Operator("," | "?" | "::") | SyntaxKind::Group("[", ..) => {}
                _ => open.clear(),
            }
        }
        Self { nodes, angles, bars: closure_bars(nodes) }
    }

    /// Returns true if a space precedes this node.
    pub(super) fn before(&self, index: usize) -> bool {
        let Some(left) = index.checked_sub(1) else { return false };
        !self.binds_right(left) && !self.binds_left(index)
    }

    /// Returns true if no space can follow this node.
    fn binds_right(&self, index: usize) -> bool {
        match self.nodes[index].kind {
            SyntaxKind::Operator("..") => !self
                .nodes
                .get(index + 1)
                .is_some_and(|next| next.is_operator("|") || next.is_operator("=>") || next.is_word("if")),
            SyntaxKind::Operator("." | "..=" | "::" | "!" | "'") => true,
            SyntaxKind::Operator("|") => self.bars[index] == Some(Bar::Opens),
            SyntaxKind::Operator("-" | "&" | "&&" | "*") => self.is_prefix(index),
            SyntaxKind::Operator("<") => self.angles[index],
            _ => false,
        }
    }

    /// Returns true if an operator has no operand on its left.
    fn is_prefix(&self, index: usize) -> bool {
        let Some(left) = index.checked_sub(1) else { return !self.nodes[index].is_operator("&&") };
        // A line of a long condition can begin with `&&`.
        if self.nodes[index].is_operator("&&") {
            return self.bars[left] == Some(Bar::Opens);
        }
        !self.is_operand(left) && self.nodes[left].group("{").is_none()
    }

    /// Returns true if an operand may end with this node. A minus after it then subtracts, and a bracket calls or indexes.
    fn is_operand(&self, index: usize) -> bool {
        match self.nodes[index].kind {
            SyntaxKind::Word(_) => !self.is_keyword(index),
            SyntaxKind::Literal(_) | SyntaxKind::Group("(" | "[", ..) => true,
            _ => false,
        }
    }

    /// Returns true for a word that is a keyword here. After a dot, any word names a field or a method.
    fn is_keyword(&self, index: usize) -> bool {
        let SyntaxKind::Word(word) = self.nodes[index].kind else { return false };
        match self.nodes[..index].last().map(|left| &left.kind) {
            Some(SyntaxKind::Operator(".")) => false,
            _ if KEYWORDS.contains(&word) => true,
            _ if !CONTEXTUAL_KEYWORDS.contains(&word) => false,
            Some(SyntaxKind::Word(left)) => !KEYWORDS.contains(left),
            Some(SyntaxKind::Operator(_)) => self.angles[index - 1],
            left => matches!(left, Some(SyntaxKind::Group(..))),
        }
    }

    /// Returns true if no space can precede this node.
    fn binds_left(&self, index: usize) -> bool {
        let left = &self.nodes[index - 1].kind;
        match &self.nodes[index].kind {
            SyntaxKind::Operator("," | ";" | ":" | "?" | "." | "::") => true,
            SyntaxKind::Operator(".." | "..=") => !matches!(left, SyntaxKind::Operator(_)),
            SyntaxKind::Operator("!") => matches!(left, SyntaxKind::Word("matches" | "vec" | "unreachable" | "panic")),
            SyntaxKind::Operator("<" | ">" | ">>") => self.angles[index],
            SyntaxKind::Operator("|") => self.bars[index] == Some(Bar::Closes),
            SyntaxKind::Group("[", ..) => self.is_operand(index - 1),
            SyntaxKind::Group("(", ..) => matches!(left, SyntaxKind::Word(_)) && self.is_operand(index - 1),
            _ => false,
        }
    }

    /// Returns true if the bracket has spaces inside: braces, except around sets of states and values.
    pub(super) fn is_loose(&self, index: usize) -> bool {
        let before = index.checked_sub(1).map(|left| &self.nodes[left].kind);
        let is_set = matches!(before, Some(SyntaxKind::Word("in") | SyntaxKind::Operator(":" | "->")));
        matches!(self.nodes[index].kind, SyntaxKind::Group("{", ..)) && !is_set
    }
}

/// Finds the bars around the parameters of closures. A closure is an argument, so it begins its brackets or follows a comma.
fn closure_bars(nodes: &[SyntaxNode]) -> Vec<Option<Bar>> {
    let mut is_open = false;
    let bar = |(index, node): (usize, &SyntaxNode)| {
        if !node.is_operator("|") || !(is_open || index == 0 || nodes[index - 1].is_operator(",")) {
            return None;
        }
        is_open = !is_open;
        Some(if is_open { Bar::Opens } else { Bar::Closes })
    };
    nodes.iter().enumerate().map(bar).collect()
}

/// Returns true if a type may end with this node.
fn is_type(node: &SyntaxNode) -> bool {
    matches!(node.kind, SyntaxKind::Word(word) if word.starts_with(char::is_uppercase))
}
