//! The result for each declared rule so far: broken, in doubt, or dependent on something unknown.
//!
//! An *explanation* of a log is one way in which its lines can have come about. A command that may or may not have been
//! executed gives two. If a line breaks a rule in both, the rule is *broken*. If the first breaks one rule and the
//! second another, both rules are only *in doubt*.

use super::{Broken, LogFinding};
use selvedge_spec::ir::{RuleKind, System};
use std::cell::{Cell, RefCell};

/// A reason why a rule is neither kept nor broken for certain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Doubt {
    MissingLines,
    UnknownEffect,
    UnfinishedStep,
    OpenTransaction,
    TooManyOrders,
    TooManyTies,
    UnreadableLine,
    /// Each explanation of the log breaks a rule, but not all break the same.
    OneOfSeveral,
    Cost,
}

impl Doubt {
    /// Returns the sentence for the report, in which "it" is the rule.
    pub(crate) fn words(self, line: u64) -> String {
        let rest = match self {
            Self::MissingLines => "breaks it, unless steps that the log leaves out have changed the rows",
            Self::UnknownEffect => "breaks it if its command of unknown effect was executed",
            Self::UnfinishedStep => "breaks it, unless the log ends before the other lines of that step",
            Self::OpenTransaction => {
                "breaks it while only some commands of an event have their line, and nobody may have seen these rows"
            }
            Self::TooManyOrders => "breaks it or fits none of the orders that were tried, and there are more orders",
            Self::TooManyTies => {
                "breaks it, unless lines with equal instants had an order that was not tried; if the log has their true order, add `--ties ordered`"
            }
            Self::UnreadableLine => "breaks it, unless a line that could not be read has changed the rows",
            Self::OneOfSeveral => "breaks it in one explanation of the log, and every explanation breaks some rule",
            Self::Cost => {
                "is the first at which it was skipped, because it reads too many rows; relate its rows with `==`"
            }
        };
        format!("line {line} {rest}")
    }
}

/// The result for one rule.
#[derive(Clone, Copy, Default)]
pub(crate) struct Standing {
    /// The first line that breaks it in every explanation.
    pub(crate) broken: Option<u64>,
    /// The first line that has put it in doubt, and the reason.
    pub(crate) doubt: Option<(u64, Doubt)>,
    /// The first line at which its value depended on something that the log does not show.
    pub(crate) unknown: Option<u64>,
    /// True if it was too expensive at some line.
    pub(crate) was_skipped: bool,
}

/// The results for all rules, by their position in the declaration. All explanations of a log share them.
pub(crate) struct Standings<'a> {
    system: &'a System,
    all: Vec<Cell<Standing>>,
    /// The findings that are not reported yet.
    news: RefCell<Vec<LogFinding>>,
}

impl<'a> Standings<'a> {
    pub(crate) fn new(system: &'a System) -> Self {
        Self { system, all: vec![Cell::default(); system.rules.len()], news: RefCell::default() }
    }

    pub(crate) fn get(&self, rule: usize) -> Standing {
        self.all[rule].get()
    }

    pub(crate) fn is_broken(&self, rule: usize) -> bool {
        self.get(rule).broken.is_some()
    }

    pub(crate) fn mark_broken(&self, rule: usize, line: u64) {
        if !self.is_broken(rule) {
            self.all[rule].update(|standing| Standing { broken: Some(line), ..standing });
            let declared = &self.system.rules[rule];
            let is_hazard = declared.kind == RuleKind::Hazard;
            self.news.borrow_mut().push(LogFinding::Broken(Broken {
                line,
                rule: declared.name.text.clone(),
                is_hazard,
            }));
        }
    }

    /// Keeps the first doubt about a rule that is not broken. A hazard demands nothing of a run, so it gets no doubt.
    pub(crate) fn mark_doubted(&self, rule: usize, line: u64, doubt: Doubt) {
        let declared = &self.system.rules[rule];
        let mut standing = self.get(rule);
        if standing.doubt.is_none() && standing.broken.is_none() && declared.kind != RuleKind::Hazard {
            standing.doubt = Some((line, doubt));
            self.news.borrow_mut().push(LogFinding::Doubted(declared.name.text.clone(), doubt.words(line)));
        }
        standing.was_skipped |= doubt == Doubt::Cost;
        self.all[rule].set(standing);
    }

    pub(crate) fn mark_unknown(&self, rule: usize, line: u64) {
        self.all[rule].update(|standing| Standing { unknown: standing.unknown.or(Some(line)), ..standing });
    }

    pub(crate) fn take_news(&self) -> Vec<LogFinding> {
        self.news.take()
    }
}
