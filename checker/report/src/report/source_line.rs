//! The lines of the declaration to which a report points.

use crate::report::{Report, RuleReport, StepReport};
use selvedge_spec::ir::Rule;

/// A line of the declaration.
pub struct SourceLine<'a> {
    /// The path of the file.
    pub path: &'a str,
    /// The number of the line, from 1.
    pub line: usize,
    /// The text of the line.
    pub text: String,
}

impl Report {
    /// The declaration of a reported rule; `None` for a built-in rule.
    #[must_use]
    pub fn declared(&self, rule: &RuleReport) -> Option<&Rule> {
        let declared = |other: &&Rule| other.name.text == rule.name && rule.kind == other.kind.into();
        self.declaration.lowered.rules.iter().find(declared)
    }

    /// The line that declares a rule. A built-in rule is reported at the name of the system.
    #[must_use]
    pub fn rule_line(&self, rule: &RuleReport) -> SourceLine<'_> {
        let system = &self.declaration.lowered;
        let at = self.declared(rule).map_or(system.name.at, |rule| rule.name.at);
        let (line, text) = self.declaration.line(at);
        SourceLine { path: &self.path, line, text: text.to_owned() }
    }

    /// The line that decides a rule: the outcome of the last step on its path, or the rule itself if there is no path
    /// or the path is an infinite run.
    #[must_use]
    pub fn deciding_line(&self, rule: &RuleReport) -> SourceLine<'_> {
        let last = match &rule.path {
            Some(path) if rule.loop_from.is_none() => path.last(),
            _ => None,
        };
        last.and_then(|step| self.step_line(step)).unwrap_or_else(|| self.rule_line(rule))
    }

    /// The line that decides a step; `None` if no outcome answered.
    #[must_use]
    pub fn step_line(&self, step: &StepReport) -> Option<SourceLine<'_>> {
        // `step.line` is a text such as `order.life:12`.
        let (_, line) = step.line.rsplit_once(':')?;
        Some(SourceLine { path: &self.path, line: line.parse().ok()?, text: step.source.clone() })
    }

    /// The words in place of the verdict on a rule that is not applicable.
    #[must_use]
    pub fn not_applicable_word(&self, name: &str) -> &'static str {
        if self.is_left_out(name) { "left out" } else { "nothing to check" }
    }

    /// The reason why a rule is not applicable within this bound.
    #[must_use]
    pub fn not_applicable_reason(&self, name: &str) -> String {
        if self.is_unselected(name) {
            return "`--rule` does not name it.".to_owned();
        }

        let system = &self.declaration.lowered;
        match system.rules.iter().find(|rule| rule.name.text == name && !rule.within.is_empty()) {
            None if self.incomplete.is_some() => "The search has found no instance of it so far.".to_owned(),
            None => "The bound has no instance of it.".to_owned(),
            Some(rule) => {
                let names: Vec<&str> = rule.within.iter().map(|bound| system.bounds[*bound].name.as_str()).collect();
                format!("It is decided within other bounds: {}.", names.join(", "))
            }
        }
    }
}
