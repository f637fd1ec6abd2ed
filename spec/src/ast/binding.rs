//! `let` in the syntax tree. The parser has replaced each use by the expression.

use super::{Attributes, ConditionDecl};
use crate::diagnostics::{Diagnostic, Spans};
use crate::ir::{Name, SpanId};
use std::collections::BTreeSet;
use std::ops::Range;

/// `let name = value;`
#[derive(Debug)]
pub(crate) struct LetDecl {
    pub(crate) attributes: Attributes,
    pub(crate) name: Name,
    pub(crate) value: ConditionDecl,
    /// The value as written.
    pub(crate) text: String,
}

/// A use of a name, with the locations in its copy of the expression.
#[derive(Clone, Debug)]
pub(crate) struct LetUse {
    pub(crate) name: Name,
    pub(crate) locations: Range<SpanId>,
}

impl LetUse {
    /// Moves each error in a copy to the use, unless the `let` itself or an earlier use has the same error.
    pub(crate) fn relocate(uses: &[Self], problems: &mut Vec<Diagnostic>, spans: &Spans) {
        let use_at = |at: SpanId| {
            let next = uses.get(uses.partition_point(|it| it.locations.end <= at))?;
            if next.locations.contains(&at) { Some(&next.name) } else { None }
        };

        let mut seen = BTreeSet::new();
        problems.retain_mut(|problem| {
            // Such an edit would change all uses.
            if problem.fix.iter().any(|edit| edit.locations().into_iter().any(|at| use_at(at).is_some())) {
                problem.fix.clear();
            }

            let is_new = seen.insert((spans.position(problem.at), problem.message.clone()));
            let Some(name) = use_at(problem.at) else { return true };
            problem.related.get_or_insert((problem.at, format!("`{name}` contains this")));
            problem.at = name.at;
            is_new
        });
    }
}
