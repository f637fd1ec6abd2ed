//! Selects Versions at random by weight (WD-17, WD-19).

use super::spec::WHOLE;
use fastrand::Rng;
use selvedge_model::worker_deployment::{Uid, Weight};

/// The selection table of one complete allocation.
///
/// Selecting a Version allocates no memory and is unbiased: of 10,000 equally likely cases, each Version gets as many
/// as it has basis points. The selection does not depend on the content of a request, so short sequences do not match
/// the weights exactly (WD-19).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Selection {
    /// Each Version with the end of its range of cases.
    shares: Box<[(u16, Uid)]>,
}

impl Selection {
    /// Creates the table of an allocation.
    ///
    /// Returns `None` unless the sum of the weights is 10,000, because an incomplete allocation must not be used
    /// (WD-48).
    #[must_use]
    pub fn new(versions: impl IntoIterator<Item = (Uid, Weight)>) -> Option<Self> {
        let mut end = 0;
        let shares = versions.into_iter().map(|(version, weight)| {
            end += weight.get();
            u16::try_from(end).ok().map(|end| (end, version))
        });
        let shares = shares.collect::<Option<_>>()?;
        (end == WHOLE).then_some(Self { shares })
    }

    /// Selects a Version.
    pub fn draw(&self, rng: &mut Rng) -> &Uid {
        // `fastrand` uses rejection sampling, so all cases are equally likely.
        self.at(rng.u16(..10_000))
    }

    /// The Version for one of the 10,000 cases, counted from 0.
    ///
    /// # Panics
    /// If there is no such case.
    #[must_use]
    pub fn at(&self, case: u16) -> &Uid {
        let owner = self.shares.iter().find(|(end, _)| case < *end);
        &owner.expect("the shares of a whole allocation end at 10000").1
    }

    /// The Versions with their weights in basis points, in their original order.
    pub fn versions(&self) -> impl Iterator<Item = (&Uid, u16)> {
        let starts = std::iter::once(0).chain(self.shares.iter().map(|(end, _)| *end));
        self.shares.iter().zip(starts).map(|((end, version), start)| (version, end - start))
    }
}
