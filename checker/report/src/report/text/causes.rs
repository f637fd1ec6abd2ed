//! The hazards of a system that was declared from somebody's document, grouped by their causes.

use super::{Ink, Page, Style};
use crate::numbers::plural;
use crate::report::Report;

/// The origin of a cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Blame {
    /// The document says so, at this place.
    Document(&'static str),
    /// The document leaves it open at this place, and the declaration has one reading.
    Gap(&'static str),
    /// It comes from the declaration or its controller.
    Ours,
}

impl Blame {
    /// The mark in the list of causes, and in the manual.
    #[must_use]
    pub fn label(self) -> String {
        match self {
            Self::Document(place) => format!("document, {place}"),
            Self::Gap(place) => format!("gap, {place}"),
            Self::Ours => "ours".to_owned(),
        }
    }

    fn sentence(self) -> String {
        match self {
            Self::Document(place) => format!("The cause is in the document, under \"{place}\"."),
            Self::Gap(place) => format!("The cause is a gap in the document, under \"{place}\", which we filled."),
            Self::Ours => "The cause is ours, not the document's.".to_owned(),
        }
    }
}

/// The common cause of some hazards, or a defect of a document's text.
#[derive(Clone, Copy, Debug)]
pub struct Cause {
    /// The names of the hazards, or that of the defect.
    pub names: &'static [&'static str],
    /// False for a defect, which reading finds and no search does.
    pub has_paths: bool,
    /// The origin of the cause.
    pub blame: Blame,
    /// A line for the overview.
    pub summary: &'static str,
    /// The words of the document, and the additions of the declaration.
    pub detail: &'static str,
}

impl Cause {
    /// The paragraph for the page of one of its names.
    #[must_use]
    pub fn text(&self, name: &str, style: Style) -> String {
        let mut page = Page::new(style);
        page.line(0, &format!("{} {}", self.blame.sentence(), self.detail));

        let others: Vec<&str> = self.names.iter().copied().filter(|other| *other != name).collect();
        if !others.is_empty() {
            page.line(0, &format!("With the same cause: {}.", others.join(", ")));
        }
        page.out
    }

    /// Its names, without the hazards that these checks have not found.
    fn names_in(&self, reports: &[Report]) -> Vec<&'static str> {
        let is_found = |name: &str| reports.iter().flat_map(|report| &report.findings).any(|it| it.name == name);
        self.names.iter().copied().filter(|name| !self.has_paths || is_found(name)).collect()
    }
}

impl Page {
    /// Lists the causes that the checks of one system show, and returns who answers for each.
    pub(super) fn causes(&mut self, causes: &[Cause], reports: &[Report]) -> Vec<Blame> {
        let shown: Vec<&Cause> = causes.iter().filter(|cause| !cause.names_in(reports).is_empty()).collect();
        if !shown.is_empty() {
            let what = if shown.iter().all(|cause| cause.has_paths) { "hazards" } else { "hazards and defects" };
            self.line(0, &format!("{} of {what}:", plural(shown.len(), "cause")));
        }

        for cause in &shown {
            let names: Vec<String> = cause.names_in(reports).iter().map(|name| self.inked(Ink::Warn, name)).collect();
            self.line(2, &format!("{} [{}]: {}", names.join(", "), cause.blame.label(), cause.summary));
        }
        shown.iter().map(|cause| cause.blame).collect()
    }

    pub(super) fn count_of_causes(&mut self, all: &[Blame]) {
        let documents = all.iter().filter(|blame| matches!(blame, Blame::Document(_))).count();
        let gaps = all.iter().filter(|blame| matches!(blame, Blame::Gap(_))).count();
        let ours = all.len() - documents - gaps;

        let counts = format!("{documents} in the documents, {} that we filled, {ours} ours", plural(gaps, "gap"));
        self.line(0, &format!("{}: {counts}. See model/hazards.md.", plural(all.len(), "cause")));
    }
}
