//! Sentences about steps and verdicts that all formats share.

use crate::numbers::plural;
use crate::report::explanation::Explanation;
use crate::report::{Change, FirstRowReport, Late, Report, RuleReport, StepReport, first_rows_text, skew_text};
use crate::report::{PathPart, ReportBound, Wording, abridged};
use crate::rules::Kind;
use crate::verdict::Verdict;

/// The outcome of a step and the change of state: `running: Pending → Running by the move run`.
#[must_use]
pub fn step_result(step: &StepReport) -> String {
    // A step that addresses no row, such as a wait, has no states.
    if step.from.is_empty() {
        return step.outcome.clone();
    }
    let taken = step.taken.as_ref().map_or(String::new(), |taken| format!(" by the move {taken}"));
    let place =
        if step.from == step.to { format!("stays {}", step.to) } else { format!("{} → {}", step.from, step.to) };
    let late = if step.late == Some(Late::Lands) { "delivered late, " } else { "" };
    format!("{late}{}{}: {place}{taken}", skew_text(step), step.outcome_text())
}

/// The value of a field before and after a step: `check: absent → {"exitCode":0}`.
#[must_use]
pub fn field_change(change: &Change) -> String {
    format!(
        "{}: {} → {}",
        change.field,
        value_or_absent(change.before.as_deref()),
        value_or_absent(change.after.as_deref())
    )
}

/// The value, or `absent`.
#[must_use]
pub fn value_or_absent(value: Option<&str>) -> &str {
    value.unwrap_or("absent")
}

/// A step in two words: `RecordCheck running`, `late RecordCheck running`.
#[must_use]
pub fn short_step(step: &StepReport) -> String {
    if step.passes_ms.is_some() {
        return step.command.clone();
    }
    let name = step.command.split('(').next().unwrap_or_default();
    let late = if step.late == Some(Late::Lands) { "late " } else { "" };
    format!("{late}{name} {}", step.outcome_text())
}

/// An [abridged] path as numbered lines of plain text.
#[must_use]
pub fn numbered_steps(report: &Report, path: &[StepReport]) -> String {
    let wording = Wording::new(report, path);
    let steps = abridged(path).into_iter().map(|part| {
        let (number, step) = match part {
            PathPart::Step(number, step) => (number, step),
            PathPart::Repeats(sentence) => return sentence + "\n",
        };
        let changes = step.all_changes().into_iter().map(|change| field_change(&change));
        let line = format!("{}  {}", step.line, step.source);
        let below: Vec<String> = std::iter::once(wording.result(step)).chain(changes).chain([line]).collect();
        format!("{number}. {}\n   {}\n", wording.call(step), below.join("\n   "))
    });
    steps.collect()
}

/// An [abridged] path on one line, with the words of `name` for each step.
pub fn steps_on_one_line(path: &[StepReport], name: impl Fn(&StepReport) -> String) -> String {
    let parts = abridged(path).into_iter().map(|part| match part {
        PathPart::Step(_, step) => name(step),
        PathPart::Repeats(sentence) => format!("({})", sentence.trim_end_matches('.')),
    });
    parts.collect::<Vec<_>>().join(" → ")
}

/// A text on one line.
#[must_use]
pub fn on_one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// The reason for a rule's verdict, in a sentence; empty if the rule holds.
#[must_use]
pub fn reason(report: &Report, rule: &RuleReport) -> String {
    if !rule.detail.is_empty() && rule.verdict != Verdict::Holds {
        return rule.detail.clone();
    }
    // A verdict without a scope of its own is about the bound of the report.
    let is_about_bound = report.scope(&rule.name).is_none_or(|scope| scope.bound.is_some());
    let within = if is_about_bound { " within the bound" } else { "" };
    match rule.verdict {
        Verdict::Holds => String::new(),
        Verdict::Vacuous => format!("It was never exercised{within}."),
        Verdict::Incomplete => undecided_reason(report),
        Verdict::Violated => {
            let finding = match &rule.path {
                _ if rule.loop_from.is_some() => describe_run(rule),
                None => format!("No world and no step{within} satisfies it."),
                Some(path) if path.is_empty() => "Violated in the initial world, before any command.".to_owned(),
                Some(path) => format!("Violated after {}.", plural(path.len(), "step")),
            };
            [finding, describe_start(&rule.start)].join(" ").trim_end().to_owned()
        }
    }
}

/// The world in which a path starts, in a sentence; empty if it has no rows.
#[must_use]
pub fn describe_start(start: &[FirstRowReport]) -> String {
    if start.is_empty() { String::new() } else { format!("The initial world has {}.", first_rows_text(start)) }
}

/// The description of an infinite run: `After 2 steps, step 3 repeats forever.`; empty for a finite path.
pub(super) fn describe_run(rule: &RuleReport) -> String {
    let (Some(path), Some(start)) = (&rule.path, rule.loop_from) else { return String::new() };
    let never = "This fair run never satisfies the rule:";
    let after =
        if start == 0 { "from the initial world on".to_owned() } else { format!("after {}", plural(start, "step")) };
    match path.len() - start {
        0 => format!("{never} {after}, nothing changes any more."),
        1 => format!("{never} {after}, step {} repeats forever.", start + 1),
        _ => format!("{never} {after}, steps {} to {} repeat forever.", start + 1, path.len()),
    }
}

impl RuleReport {
    /// The sentences that follow the last step of a counterexample.
    #[must_use]
    pub fn closing_sentences(&self) -> Vec<String> {
        self.explanation.as_ref().map(Explanation::sentences).unwrap_or_default()
    }

    /// Returns true for a hazard to which a path was found.
    #[must_use]
    pub fn is_found_hazard(&self) -> bool {
        self.kind == Kind::Hazard && self.verdict == Verdict::Holds
    }
}

impl Report {
    /// All rules except the hazards that were found. Such a hazard has the verdict *holds*, but is no guarantee.
    pub fn claims(&self) -> impl Iterator<Item = &RuleReport> {
        self.rules.iter().filter(|rule| !rule.is_found_hazard())
    }

    /// Marks a count of worlds or steps as a lower bound if it is one.
    #[must_use]
    pub fn qualified(&self, count: String) -> String {
        // A count of zero, such as `no world`, gets no "at least".
        if self.has_saturated_counts() && count.starts_with(|first: char| ('1'..='9').contains(&first)) {
            format!("at least {count}")
        } else {
            count
        }
    }

    /// `227 worlds`, or `154 arrangements`: classes of worlds whose values are in the same order. A check without a
    /// bound visits those, unless the system has time, or a command that is `outside` or has `from` or `reads`.
    #[must_use]
    pub fn worlds_text(&self) -> String {
        let system = &self.declaration.lowered;
        let has_arrangements = self.has_no_bound() && !system.uses_time() && system.command_with_sender().is_none();
        self.qualified(plural(self.worlds, if has_arrangements { "arrangement" } else { "world" }))
    }

    /// `bound small` or `unbounded`. `style` formats the bound's name.
    pub fn bound_text(&self, style: fn(&str) -> String) -> String {
        if self.has_no_bound() { "unbounded".to_owned() } else { format!("bound {}", style(self.bound.word())) }
    }

    /// The violated rules, then the vacuous ones, the declared ones first. Each needs an explanation of its own.
    #[must_use]
    pub fn unmet(&self) -> Vec<&RuleReport> {
        let is_unmet = |rule: &&RuleReport| matches!(rule.verdict, Verdict::Violated | Verdict::Vacuous);
        let mut rules: Vec<&RuleReport> = self.rules.iter().filter(is_unmet).collect();
        rules.sort_by_key(|rule| (rule.verdict == Verdict::Vacuous, rule.kind == Kind::Builtin));
        rules
    }

    /// The names of the rules that are neither proved nor refuted. They share one reason.
    #[must_use]
    pub fn undecided(&self) -> Vec<&str> {
        let rules = self.rules.iter().filter(|rule| rule.verdict == Verdict::Incomplete);
        rules.map(|rule| rule.name.as_str()).collect()
    }
}

/// The reason why rules are neither proved nor refuted.
#[must_use]
pub fn undecided_reason(report: &Report) -> String {
    match &report.incomplete {
        Some(limit) => format!("The search is incomplete: {limit}."),
        None => "There is neither a proof nor a counterexample.".to_owned(),
    }
}

/// Describes whether the search of a bound is complete, and the reason if it is not.
#[must_use]
pub fn complete(report: &Report) -> String {
    match &report.incomplete {
        None => "complete within the bound".to_owned(),
        Some(reason) => format!("incomplete: {reason}"),
    }
}

/// `227 worlds · 5,675 steps · depth 5 · complete within the bound`
#[must_use]
pub fn sizes(report: &Report) -> String {
    if let ReportBound::Unbounded { summary } = &report.bound {
        let proved = summary.trim_end_matches('.');
        let limit = if report.incomplete.is_some() { format!(" · {}", complete(report)) } else { String::new() };
        return format!("{}{limit} · {proved}", report.worlds_text());
    }
    let assumptions: String = report.assumptions().iter().map(|text| format!(" · assumed: {text}")).collect();
    format!(
        "{} · {} · depth {} · {}{assumptions}",
        report.worlds_text(),
        report.qualified(plural(report.steps, "step")),
        report.depth,
        complete(report)
    )
}

/// Splits a text at pairs of backticks. Each part comes with true if it is code. From a pair that is blank, or that a
/// further backtick follows, the rest is plain text.
#[must_use]
pub fn code_spans(mut text: &str) -> Vec<(bool, &str)> {
    let mut parts = Vec::new();
    while let Some((before, rest)) = text.split_once('`')
        && let Some((code, rest)) = rest.split_once('`')
        && !code.trim().is_empty()
        && !rest.starts_with('`')
    {
        parts.extend([(false, before), (true, code)]);
        text = rest;
    }
    parts.push((false, text));
    parts
}
