//! The notes that the examination of one claim leaves.

use super::proof::ProofMeans;
use super::{Change, Concern};
use selvedge_report::checklist::Finding;

/// The results of examining one claim.
pub(super) struct Notes {
    concern: Concern,
    pub(super) changes: Vec<Change>,
    /// The reason why a breaking change cannot be excluded.
    gap: Option<String>,
    /// The grounds for the claim, if it has no gap and no breaking change.
    pub(super) grounds: Grounds,
}

impl Notes {
    pub(super) fn new(concern: Concern, grounds: Grounds) -> Self {
        Self { concern, changes: Vec::new(), gap: None, grounds }
    }

    /// Notes that a breaking change cannot be excluded. Of several causes, the last is reported.
    pub(super) fn undecided(&mut self, cause: String) {
        self.gap = Some(cause);
    }

    pub(super) fn breaks(&mut self, what: String, witness: Option<String>) {
        self.add(true, what, witness);
    }

    /// Adds a compatible change.
    pub(super) fn fits(&mut self, what: String, witness: Option<String>) {
        self.add(false, what, witness);
    }

    /// Adds a change. Of several with one description the first stays.
    pub(super) fn add(&mut self, breaking: bool, what: String, witness: Option<String>) {
        if !self.changes.iter().any(|other| other.what == what) {
            self.changes.push(Change { breaking, concern: self.concern, what, witness });
        }
    }

    pub(super) fn finding(&self) -> Finding {
        match (self.changes.iter().find(|change| change.breaking), &self.gap) {
            (Some(change), _) => Finding::Refuted { example: change.what.clone() },
            (None, Some(cause)) => Finding::NotExamined { cause: cause.clone() },
            (None, None) => self.grounds.finding(),
        }
    }
}

/// The grounds on which a claim is established. A search that finds no example establishes nothing.
#[derive(Clone, Copy)]
pub(super) enum Grounds {
    Missing,
    /// The parts of both declarations were compared one by one.
    Declarations,
    /// A decoder has accepted a sample of each class of values.
    Decoders,
    Proof(ProofMeans),
}

impl Grounds {
    fn finding(self) -> Finding {
        let scope = match self {
            Self::Missing => return Finding::NotExamined { cause: "no proof was found".to_owned() },
            Self::Declarations => "as declared",
            Self::Decoders => "for every value",
            Self::Proof(ProofMeans::NormalForm) => "for every value and any number of rows, by equal normal forms",
            Self::Proof(ProofMeans::Guards) => "for every value and any number of rows, by the analysis of guards",
            Self::Proof(ProofMeans::Solver) => "for every value and any number of rows, by Z3",
        };
        Finding::Established { scope: scope.to_owned() }
    }
}
