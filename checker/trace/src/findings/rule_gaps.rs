//! The reasons why a log does not establish a rule, although no line breaks it.
//!
//! The *subject* of a rule is each row alone, a step, or the world of all rows. `standing.unknown` is the first line at
//! which its value depended on something that the log does not show.
//!
//! A rule is evaluated only at lines. So there is a gap if a line lacks something that the rule reads (rows, or the
//! command of a step), or if the rule may break between two lines (by a step without a line, or as time passes).
//! Missing steps are no gap for a rule about each row alone, because it is established only for the rows shown.

use crate::follow::judge::RuleSubject;
use crate::follow::knowledge::has_first_rows;
use crate::follow::standing::Standing;
use crate::options::TraceOptions;
use selvedge_report::checklist::Finding;
use selvedge_spec::ir::{EntityId, System};

/// The finding for a rule that no line breaks, if it has a gap. It is `LeftOut` if the user's options or the form of
/// the log account for the gap, and else `NotExamined`.
pub(super) fn rule_gap(
    system: &System,
    options: &TraceOptions,
    subject: RuleSubject,
    standing: Standing,
    has_steps_without_command: bool,
) -> Option<Finding> {
    let hidden_by = match subject {
        _ if standing.unknown.is_some() => hides_steps(options).or_else(|| hides_rows(system, options)),
        RuleSubject::Step(_) | RuleSubject::World(_) => hides_steps(options),
        RuleSubject::Row(..) => None,
    };
    if let (Some(line), None) = (standing.unknown, hidden_by) {
        return Some(Finding::NotExamined {
            cause: format!("at line {line} it depends on rows that the log leaves unknown"),
        });
    }

    let cause = match (subject, hidden_by) {
        (RuleSubject::Step(body), _) if body.command.is_some() && has_steps_without_command => {
            "`row` lines name no command, so it was evaluated only on changes that no other explains".to_owned()
        }
        (_, Some(reason)) => format!("evaluated only as far as the log shows the rows ({reason})"),
        (RuleSubject::Row(_, body) | RuleSubject::World(body), None) if body.reads_clock() => {
            "it reads `now`, and was evaluated only at the instants of lines".to_owned()
        }
        _ => return None,
    };
    Some(Finding::LeftOut { cause })
}

/// Names the option because of which steps may be missing between two lines.
fn hides_steps(options: &TraceOptions) -> Option<&'static str> {
    match options {
        TraceOptions { gaps: true, .. } => Some("`--gaps`"),
        TraceOptions { coalesced: Some(2..), .. } => Some("`--coalesced`"),
        _ => None,
    }
}

/// Names the reason why rows may be older than the log.
fn hides_rows(system: &System, options: &TraceOptions) -> Option<&'static str> {
    if options.midway {
        return Some("`--midway`");
    }
    let starts_with_rows = (0..system.entities.len()).any(|index| has_first_rows(system, EntityId(index)));
    starts_with_rows.then_some("rows that no command creates")
}
