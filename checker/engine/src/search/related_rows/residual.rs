//! Evaluates a term one identity at a time.
//!
//! For example, take `a.stock + b.stock > 3`. A content of `a` with the stock 1 leaves the residual `1 + b.stock > 3`,
//! whatever its other fields are. A content of `b` with the stock 5 then leaves [`GroundTerm::TRUE`].

use crate::search::related_rows::identities::{ContentNumber, Identities, Identity};
use crate::search::related_rows::projections::Projections;
use crate::search::related_rows::terms::{GroundOp, GroundTerm, Terms};
use crate::support::fast_map::Map;
use std::borrow::Cow;

/// The number of residuals and projections that are remembered. All are forgotten when there are more.
const MAX_REMEMBERED: usize = 1 << 18;

/// The residuals of terms that have operands.
#[derive(Debug, Default)]
pub(super) struct ResidualCache {
    known: Map<(GroundTerm, Identity, ContentNumber), GroundTerm>,
    /// Contents that agree in all columns that a term reads leave the same residual, so one stands for all in `known`.
    projections: Projections,
}

impl ResidualCache {
    #[inline]
    fn make_room(&mut self) {
        if self.known.len() + self.projections.len() >= MAX_REMEMBERED {
            self.known.clear();
            self.projections.clear();
        }
    }
}

impl Terms {
    /// Returns the residual of a term in the worlds in which an identity has this content.
    #[inline]
    pub(super) fn residual(
        &mut self,
        term: GroundTerm,
        identities: &Identities,
        identity: Identity,
        content: ContentNumber,
    ) -> GroundTerm {
        if self.may_read(term, identity) { self.substitute(term, identities, identity, content) } else { term }
    }

    /// Does the work of [`Terms::residual`] for a term that may read the identity.
    fn substitute(
        &mut self,
        term: GroundTerm,
        identities: &Identities,
        identity: Identity,
        content: ContentNumber,
    ) -> GroundTerm {
        let row = identities.row(identity, content);
        match self.operator(term) {
            // `may_read` is also true for some identities that the term does not read.
            GroundOp::Content(read) | GroundOp::Exists(read) | GroundOp::Column(read, _) if read != identity => term,
            GroundOp::Content(_) => self.number(content),
            GroundOp::Exists(_) => GroundTerm::truth(row.is_some()),
            GroundOp::Column(_, slot) => self.value(row.and_then(|row| row.slot(slot)).map(Cow::into_owned)),
            // No other operator reads an identity itself.
            _ => {
                let columns = self.columns(term);
                let content = self.residuals.projections.representative(identities, identity, content, columns);
                if let Some(known) = self.residuals.known.get(&(term, identity, content)) {
                    return *known;
                }

                let residual = self.substitute_in_operands(term, identities, identity, content);
                self.residuals.make_room();
                self.residuals.known.insert((term, identity, content), residual);
                residual
            }
        }
    }

    /// Replaces each operand of a term by its residual, and simplifies the result.
    fn substitute_in_operands(
        &mut self,
        term: GroundTerm,
        identities: &Identities,
        identity: Identity,
        content: ContentNumber,
    ) -> GroundTerm {
        let operator = self.operator(term);
        let mut operands = self.operands(term).to_vec();
        for index in 0..operands.len() {
            // An operand that is skipped keeps its old form, but `apply` drops it.
            let earlier = &operands[..index];
            match (operator, earlier) {
                // The last operand has decided the result.
                (GroundOp::All, [.., GroundTerm::FALSE]) | (GroundOp::Any, [.., GroundTerm::TRUE]) => break,
                // This operand is the branch that is not taken.
                (GroundOp::If, [GroundTerm::FALSE] | [GroundTerm::TRUE, _]) => {}
                _ => operands[index] = self.residual(operands[index], identities, identity, content),
            }
        }
        self.apply(operator, &operands)
    }
}
