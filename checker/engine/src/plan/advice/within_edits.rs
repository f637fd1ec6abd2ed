//! The edits that limit the rules without a proof to the bounds in which they have held. The check then passes, and the
//! declaration says what was shown.

use crate::derived_bounds::bound_text;
use crate::ledger::{Entry, InDerivedBound, Judge, declared_rule};
use crate::rules::Builtin;
use crate::verdict::Verdict;
use selvedge_spec::ir::{SpanId, System};

/// The lines that an author has to write.
#[derive(Default)]
pub(super) struct WithinEdits {
    /// The place and the new beginning of each claim, such as `hall.life:8  always fire_code within small`.
    claims: Vec<String>,
    /// The name and the entries of each bound to add.
    bounds: Vec<(String, String)>,
}

impl WithinEdits {
    /// Returns the edits for some rules; `None` unless each can be limited to a bound in which it has held.
    pub(super) fn of(judge: &Judge<'_>, rules: &[&Entry]) -> Option<Self> {
        let declaration = &judge.ledger.declaration;
        let mut edits = Self::default();
        for entry in rules {
            let mut bounds = bounds_that_hold(judge, entry);
            if bounds.is_empty() {
                let entries = entry.attempted.iter().rev().find_map(|findings| match &findings.gaps.derived_bound {
                    Some(InDerivedBound::Holds(entries)) => Some(entries),
                    _ => None,
                })?;
                bounds.push(edits.add_bound(&declaration.system, entries));
            }

            for (at, words) in written_claims(&declaration.system, entry)? {
                let (line, _) = declaration.line(at);
                edits.claims.push(format!("{}:{line}  {words} within {}", declaration.path, bounds.join(", ")));
            }
        }
        Some(edits)
    }

    pub(super) fn into_lines(self) -> Vec<String> {
        let bounds = self.bounds.iter().map(|(name, entries)| bound_text(name, entries));
        self.claims.into_iter().chain(bounds).collect()
    }

    /// Returns the name of a new bound with these entries.
    fn add_bound(&mut self, system: &System, entries: &str) -> String {
        if let Some((name, _)) = self.bounds.iter().find(|(_, known)| known == entries) {
            return name.clone();
        }

        let is_free = |name: &String| {
            system.bounds.iter().all(|bound| bound.name.text != *name) && self.bounds.iter().all(|(it, _)| it != name)
        };
        let mut names = std::iter::once("small".to_owned()).chain((2..).map(|number| format!("small_{number}")));
        let name = names.find(is_free).expect("there is no end of names");
        self.bounds.push((name.clone(), entries.to_owned()));
        name
    }
}

/// Names the declared bounds whose search was enough for a rule, provided that one has reached its premise.
pub(super) fn bounds_that_hold<'l>(judge: &Judge<'l>, entry: &'l Entry) -> Vec<String> {
    // `rows_come_back` would be violated if it named a bound that lacks the way back, and such an answer is not clear.
    let clear: Vec<_> = entry.searched.iter().filter(|(_, answer)| answer.is_clear()).collect();
    let holds_in = |bound: usize| judge.within(entry, bound).verdict == Verdict::Holds;
    let needs_instance =
        declared_rule(&judge.ledger.declaration.system, entry.id).is_none_or(|it| !it.forbids_outcome());
    if !clear.iter().any(|(bound, answer)| holds_in(**bound) && (answer.exercised > 0 || !needs_instance)) {
        return Vec::new();
    }
    clear.iter().map(|(bound, _)| judge.ledger.declaration.system.bounds[**bound].name.text.clone()).collect()
}

/// Lists the words after which `within` can follow, with their places; `None` for a rule that nobody has written.
fn written_claims(system: &System, entry: &Entry) -> Option<Vec<(SpanId, String)>> {
    if entry.id == Builtin::RowsComeBack.into() {
        let unlimited = system.entities.iter().flat_map(|entity| &entity.resettable).filter(|it| it.within.is_empty());
        return Some(unlimited.map(|claim| (claim.at, "resettable".to_owned())).collect());
    }

    let declared = declared_rule(system, entry.id)?;
    let words = if declared.forbids_outcome() {
        "=> impossible".to_owned()
    } else {
        format!("{} {}", declared.kind.keyword(), declared.name)
    };
    Some(vec![(declared.name.at, words)])
}
