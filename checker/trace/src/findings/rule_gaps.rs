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
use selvedge_engine::checklist::Finding;
use selvedge_spec::ir::{EntityId, System};

/// The part of a run on which a rule was not evaluated.
#[derive(Clone, Copy)]
pub(super) enum RuleGap {
    /// The rule depends on unknown rows, and neither an option nor the declaration accounts for them.
    UnknownRows { line: u64 },
    /// The log is not expected to show all that the rule reads.
    Hidden(HiddenBy),
    /// The rule is about one command, and some steps do not name theirs.
    UnknownCommands,
    /// The rule reads the clock, so it could break between two lines.
    BetweenLines,
}

impl RuleGap {
    /// Returns the first gap that applies to a rule.
    pub(super) fn of(
        system: &System,
        options: &TraceOptions,
        subject: RuleSubject,
        standing: Standing,
        has_steps_without_command: bool,
    ) -> Option<Self> {
        let hidden_by = match subject {
            _ if standing.unknown.is_some() => HiddenBy::of_rows(system, options),
            RuleSubject::Step(_) | RuleSubject::World(_) => HiddenBy::of_steps(options),
            RuleSubject::Row(..) => None,
        };

        // This gap comes first, because it alone leaves the rule unexamined. The others only leave a part out.
        if let Some(line) = standing.unknown
            && hidden_by.is_none()
        {
            return Some(Self::UnknownRows { line });
        }

        let is_about_one_command = matches!(subject, RuleSubject::Step(body) if body.command.is_some());
        if is_about_one_command && has_steps_without_command {
            return Some(Self::UnknownCommands);
        }
        if let Some(cause) = hidden_by {
            return Some(Self::Hidden(cause));
        }

        match subject {
            RuleSubject::Row(_, body) | RuleSubject::World(body) if body.reads_clock() => Some(Self::BetweenLines),
            _ => None,
        }
    }

    /// The finding for the rule. It is `LeftOut` if the user's options or the form of the log account for the gap, and
    /// else `NotExamined`.
    pub(super) fn finding(self) -> Finding {
        match self {
            Self::UnknownRows { line } => {
                Finding::NotExamined { cause: format!("at line {line} it depends on rows that the log leaves unknown") }
            }
            Self::Hidden(by) => {
                Finding::LeftOut { cause: format!("evaluated only as far as the log shows the rows ({})", by.words()) }
            }
            Self::UnknownCommands => {
                Finding::LeftOut { cause: "`row` lines do not show the command of a step".to_owned() }
            }
            Self::BetweenLines => {
                Finding::LeftOut { cause: "it reads `now`, and was evaluated only at the instants of lines".to_owned() }
            }
        }
    }
}

/// The option, or the part of the declaration, because of which a log shows less than the whole run.
#[derive(Clone, Copy)]
pub(super) enum HiddenBy {
    Gaps,
    Coalesced,
    Midway,
    FirstRows,
}

impl HiddenBy {
    /// Returns the reason why steps may be missing between two lines.
    fn of_steps(options: &TraceOptions) -> Option<Self> {
        match options {
            TraceOptions { gaps: true, .. } => Some(Self::Gaps),
            TraceOptions { coalesced: Some(2..), .. } => Some(Self::Coalesced),
            _ => None,
        }
    }

    /// Returns the reason why rows may be unknown.
    fn of_rows(system: &System, options: &TraceOptions) -> Option<Self> {
        let starts_with_rows = (0..system.entities.len()).any(|index| has_first_rows(system, EntityId(index)));
        match Self::of_steps(options) {
            None if options.midway => Some(Self::Midway),
            None if starts_with_rows => Some(Self::FirstRows),
            cause => cause,
        }
    }

    fn words(self) -> &'static str {
        match self {
            Self::Gaps => "`--gaps`",
            Self::Coalesced => "`--coalesced`",
            Self::Midway => "`--midway`",
            Self::FirstRows => "rows that no command creates",
        }
    }
}
