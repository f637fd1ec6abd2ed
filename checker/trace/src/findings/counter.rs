//! Counts the findings of a log by kind, the rows that they concern, and the moves and last states of all rows.

use super::summary::{EntityTotals, FindingClass, FindingKind, FindingReport, LogSummary, MoveTotal, StateTotal};
use crate::follow::knowledge::Knowledge;
use crate::follow::moves::Moves;
use crate::follow::symbolic::RowRef;
use crate::follow::why::Deviation;
use crate::follow::{Broken, LogFinding};
use crate::line::RowId;
use crate::read::flaw::Flaw;
use selvedge_engine::__private::support::fast_map::{Map, Set};
use selvedge_spec::interpret::wire;
use selvedge_spec::ir::{Entity, EntityId, System};
use selvedge_spec::sort::sort_by_key;
use std::collections::{BTreeMap, BTreeSet};

/// The greatest number of kinds of lines that were not checked. Their words quote the log, so each may be new.
const MAX_UNCHECKED_KINDS: usize = 100;

/// The properties that all findings of one kind share.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct KindId {
    class: FindingClass,
    entity: Option<EntityId>,
    words: String,
}

/// A summary under construction.
pub(crate) struct Counter<'a> {
    system: &'a System,
    pub(crate) summary: LogSummary,
    /// The position of each kind in `summary.kinds`.
    positions: BTreeMap<KindId, usize>,
    unchecked_kinds: usize,
    /// The rows that exist or have deviated.
    pub(crate) rows: Set<RowId>,
    /// The positions of the kinds of each row that has deviated.
    deviating: Map<RowId, Vec<usize>>,
    last_deviating_line: u64,
    /// The names of the rules for which offending rows are counted.
    rules_with_rows: BTreeSet<String>,
}

impl<'a> Counter<'a> {
    pub(crate) fn new(system: &'a System, keeps_findings: bool) -> Self {
        Self {
            system,
            summary: LogSummary {
                findings: if keeps_findings { Some(Vec::new()) } else { None },
                ..LogSummary::default()
            },
            positions: BTreeMap::new(),
            unchecked_kinds: 0,
            rows: Set::default(),
            deviating: Map::default(),
            last_deviating_line: 0,
            rules_with_rows: BTreeSet::new(),
        }
    }

    /// Counts a row, and returns true unless it is counted already.
    pub(crate) fn count_row(&mut self, row: RowId) -> bool {
        let is_new = self.rows.insert(row);
        self.summary.rows += u64::from(is_new);
        is_new
    }

    /// Forgets a deleted row, so that memory does not grow with the log. Its key counts again if it is created again.
    pub(crate) fn forget(&mut self, row: &RowId) {
        if !self.deviating.contains_key(row) {
            self.rows.remove(row);
        }
    }

    /// The rows that have deviated, in no particular order.
    pub(crate) fn deviating_rows(&self) -> impl Iterator<Item = &RowId> {
        self.deviating.keys()
    }

    pub(crate) fn add(&mut self, finding: &LogFinding) {
        match finding {
            LogFinding::Unexplained(line, deviation) => self.add_unexplained(*line, deviation),
            LogFinding::OffendingRows { line, rule, rows } => {
                if !rows.is_empty() {
                    self.rules_with_rows.insert(rule.clone());
                }
                for row in rows {
                    let report = self.report(*line, FindingClass::BrokenRule, Some(row), breaks(rule), breaks(rule));
                    self.count(report, Some(row));
                }
            }
            // A rule about each row is counted by `OffendingRows`. A rule over several rows has only this finding.
            LogFinding::Broken(Broken { line, rule, is_hazard: false }) => {
                if !self.rules_with_rows.contains(rule) {
                    let words = format!("first line that {}", breaks(rule));
                    self.count(self.report(*line, FindingClass::BrokenRule, None, words.clone(), words), None);
                }
            }
            LogFinding::Unchecked(line, flaw) => {
                self.summary.first_cause.get_or_insert_with(|| flaw.cause.clone());
                let kind = self.unchecked_kind(flaw);
                self.count(self.report(*line, FindingClass::Unchecked, None, kind, flaw.words.clone()), None);
            }
            LogFinding::Broken(_)
            | LogFinding::Overdue(_)
            | LogFinding::Misdelivered(_)
            | LogFinding::Doubted(..)
            | LogFinding::Gap => {}
        }
    }

    fn add_unexplained(&mut self, line: u64, deviation: &Deviation) {
        let why = &deviation.why;
        let detail = match &why.nearest {
            Some(nearest) => format!("{}; closest outcome: {nearest}", why.found),
            None => why.found.clone(),
        };
        let row = Some(&deviation.row);
        let report = self.report(line, FindingClass::Unexplained, row, deviation.kind.clone(), detail);

        let kind = self.count(FindingReport { fields: deviation.fields.clone(), ..report }, row);
        kind.undeclared = deviation.undeclared;
        if let Some(stated_move) = &deviation.stated_move {
            self.add_unexplained(line, stated_move);
        }
    }

    /// Names the kind of a line that was not checked. Beyond [`MAX_UNCHECKED_KINDS`], all new kinds share one name.
    fn unchecked_kind(&mut self, flaw: &Flaw) -> String {
        // Each undeclared state is a kind of its own, even if it is a number.
        let mut kind = if flaw.has_undeclared_state { flaw.words.clone() } else { without_numbers(&flaw.words) };
        let id = KindId { class: FindingClass::Unchecked, entity: None, words: kind.clone() };
        if !self.positions.contains_key(&id) {
            self.unchecked_kinds += 1;
            if self.unchecked_kinds > MAX_UNCHECKED_KINDS {
                "other problems".clone_into(&mut kind);
            }
        }
        kind
    }

    fn report(
        &self,
        line: u64,
        finding: FindingClass,
        row: Option<&RowId>,
        kind: String,
        detail: String,
    ) -> FindingReport {
        let row = row.map(|(entity, key)| (self.system.entity(*entity), key));
        FindingReport {
            line,
            finding,
            entity: row.map(|(entity, _)| entity.name.text.clone()),
            key: row.map(|(entity, key)| wire::encode_value(self.system, &entity.key.ty, key)),
            kind,
            fields: Vec::new(),
            detail,
        }
    }

    /// Adds a finding to its kind, and returns the kind. A line and a row count once for each kind, and once in all.
    fn count(&mut self, report: FindingReport, row: Option<&RowId>) -> &mut FindingKind {
        let position = self.find_or_add_kind(&report, row);
        self.count_line_in_kind(&report, position);
        if let Some(row) = row {
            self.count_row_in_kind(row, position);
        }
        if let Some(findings) = &mut self.summary.findings {
            findings.push(report);
        }
        &mut self.summary.kinds[position]
    }

    /// Returns the position of a finding's kind. A new kind gets the finding as its example.
    fn find_or_add_kind(&mut self, report: &FindingReport, row: Option<&RowId>) -> usize {
        let kinds = &mut self.summary.kinds;
        let id = KindId { class: report.finding, entity: row.map(|(entity, _)| *entity), words: report.kind.clone() };
        *self.positions.entry(id).or_insert_with(|| {
            kinds.push(FindingKind { lines: 0, rows: 0, example: report.clone(), undeclared: None, last_line: 0 });
            kinds.len() - 1
        })
    }

    /// The findings of a line come one after another, so a line is new if it is not the last one.
    fn count_line_in_kind(&mut self, report: &FindingReport, position: usize) {
        let kind = &mut self.summary.kinds[position];
        if kind.last_line != report.line {
            kind.last_line = report.line;
            kind.lines += 1;
        }
        if report.finding != FindingClass::Unchecked && self.last_deviating_line != report.line {
            self.last_deviating_line = report.line;
            self.summary.deviating_lines += 1;
        }
    }

    fn count_row_in_kind(&mut self, row: &RowId, position: usize) {
        self.count_row(row.clone());

        let kinds_of_row = self.deviating.entry(row.clone()).or_default();
        if kinds_of_row.is_empty() {
            self.summary.deviating_rows += 1;
        }
        if !kinds_of_row.contains(&position) {
            kinds_of_row.push(position);
            self.summary.kinds[position].rows += 1;
        }
    }

    /// Completes the summary. `parts` have the rows after the last line: one part has all of them, or each row is in
    /// one of several.
    pub(crate) fn finish(self, parts: &[&Knowledge], moves: &Moves) -> LogSummary {
        let mut summary = self.summary;
        sort_by_key(&mut summary.kinds, |kind| (std::cmp::Reverse((kind.rows, kind.lines)), kind.example.line));

        for id in (0..self.system.entities.len()).map(EntityId) {
            let entity = self.system.entity(id);
            summary.entities.push(EntityTotals {
                entity: entity.name.text.clone(),
                states: state_totals(entity, id, parts),
                unknown: count_unknown(id, parts, &self.rows) as u64,
                moves: move_totals(entity, id, moves),
            });
        }
        summary
    }
}

fn state_totals(entity: &Entity, id: EntityId, parts: &[&Knowledge]) -> Vec<StateTotal> {
    let mut totals: Vec<_> =
        entity.states.iter().map(|state| StateTotal { state: state.name.text.clone(), rows: 0 }).collect();
    for state in parts.iter().flat_map(|part| part.rows(id)).filter_map(RowRef::state) {
        totals[state.0].rows += 1;
    }
    totals
}

/// Counts the rows of an entity whose last state the log leaves open. `rows` are those that lines show or address.
fn count_unknown(id: EntityId, parts: &[&Knowledge], rows: &Set<RowId>) -> usize {
    match parts {
        [all] if all.knows(id) => 0,
        // `all` need not list the key of an unknown row, so the keys come from the lines.
        [all] => rows.iter().filter(|(entity, key)| *entity == id && all.is_unknown(id, key)).count(),
        // A part says nothing about the rows of the others, so each is asked only about the keys that it lists.
        _ => parts.iter().map(|part| part.keys(id).filter(|key| part.is_unknown(id, key)).count()).sum(),
    }
}

fn move_totals(entity: &Entity, id: EntityId, moves: &Moves) -> Vec<MoveTotal> {
    let name = |state| entity.state(state).name.text.clone();
    let mut totals = Vec::new();
    for (&change, &count) in moves.iter().filter(|(change, _)| change.entity == id) {
        totals.push(MoveTotal { from: change.from.map(name), to: change.to.map(name), count, change });
    }
    totals
}

fn breaks(rule: &str) -> String {
    format!("breaks the rule `{rule}`")
}

/// Problems that differ only in their numbers, such as those of dates, are of one kind.
fn without_numbers(problem: &str) -> String {
    let mut kind = String::new();
    for character in problem.chars() {
        if !character.is_ascii_digit() {
            kind.push(character);
        } else if !kind.ends_with('#') {
            kind.push('#');
        }
    }
    kind.replace("#.#", "#").replace("# PM", "#").replace("# AM", "#")
}
