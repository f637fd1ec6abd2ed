//! The edits that limit the rules without a proof to the bounds in which they have held. The check then passes, and the
//! declaration says what was shown.

use super::claims::needs_proof;
use super::run::PlanRun;
use super::sources::find;
use crate::derived_bounds::bound_text;
use crate::report::Report;
use crate::rules::{Builtin, RuleInfo, rules_of};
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

impl PlanRun<'_> {
    /// Returns the edits for these rules; `None` unless each can be limited to a bound in which it has held.
    pub(super) fn within_edits(&self, report: &Report, rules: &[RuleInfo]) -> Option<WithinEdits> {
        let system = &*self.declaration.system;
        let mut edits = WithinEdits::default();
        for rule in rules {
            let mut bounds = self.declared_bounds_of(rule);
            if bounds.is_empty() {
                let results = self.reports.attempted_rules().filter(|result| result.name == rule.name);
                let entries = results.filter_map(|result| result.held_in_derived_bound.as_ref()).last()?;
                bounds.push(edits.add_bound(system, entries));
            }

            for (at, words) in written_claims(system, rule)? {
                let (line, _) = self.declaration.line(at);
                edits.claims.push(format!("{}:{line}  {words} within {}", report.path, bounds.join(", ")));
            }
        }
        Some(edits)
    }

    /// Names the declared bounds whose search was enough for a rule, provided that one has reached its premise.
    pub(super) fn declared_bounds_of(&self, rule: &RuleInfo) -> Vec<String> {
        let has = |report: &Report, verdict| find(report, &rule.name).is_some_and(|result| result.verdict == verdict);
        if !self.reports.bound_reports().any(|report| has(report, Verdict::Holds)) {
            return Vec::new();
        }

        // `rows_come_back` is vacuous in a bound that lacks the way back, and would be violated if it named that bound.
        let counts_if_vacuous = rule.name != Builtin::RowsComeBack.name();
        let is_enough = |it: &&Report| has(it, Verdict::Holds) || (counts_if_vacuous && has(it, Verdict::Vacuous));
        self.reports.bound_reports().filter(is_enough).map(|report| report.bound.to_string()).collect()
    }
}

/// Lists the rules that are incomplete, and need a proof that they lack.
pub(super) fn unproved_rules(report: &Report) -> Vec<RuleInfo> {
    let system = &report.declaration.lowered;
    let is_incomplete = |rule: &RuleInfo| find(report, &rule.name).is_some_and(|it| it.verdict == Verdict::Incomplete);

    let mut rules = rules_of(system);
    rules.retain(|rule| needs_proof(system, rule) && is_incomplete(rule) && !report.is_proved(&rule.name));
    rules
}

/// Lists the words after which `within` can follow, with their places; `None` for a rule that nobody has written.
fn written_claims(system: &System, rule: &RuleInfo) -> Option<Vec<(SpanId, String)>> {
    if rule.name == Builtin::RowsComeBack.name() {
        let unlimited = system.entities.iter().flat_map(|entity| &entity.resettable).filter(|it| it.within.is_empty());
        return Some(unlimited.map(|claim| (claim.at, "resettable".to_owned())).collect());
    }

    let declared = system.rules.iter().find(|declared| declared.name.text == rule.name)?;
    let words = if declared.forbids_outcome() {
        "=> impossible".to_owned()
    } else {
        format!("{} {}", declared.kind.keyword(), declared.name)
    };
    Some(vec![(declared.name.at, words)])
}
