//! Checks the rules that a finite run decides: searches zones, and seeks a real run for each observation.
//!
//! A *zone* stands for many values of the clock and the stored instants, such as all with `now <= expires`. *Widening*
//! keeps the zones few: it forgets the distances between instants beyond a multiple of the largest constant, its
//! *reach*. So a search has every *real run*, one with concrete instants, but may have impossible ones too.
//!
//! An *observation* is something on which a verdict depends, such as a violated rule or a reached state. One without a
//! real run is a *doubt*. For example, zones that have forgotten which of two old deadlines is earlier may show a
//! violation that no real instants allow. A greater reach can remove that doubt.
//!
//! While a verdict depends on a doubt, the search is repeated more precisely, and the last complete one gives the
//! result. A repetition that a limit cuts off proves nothing, and does not replace the search before it.

use super::branch::DeclinedItem;
use super::control::WorkLimit;
use super::drift::drifts;
use super::model::TimedModel;
use super::probe::Prober;
use super::search::{Precision, ZoneSearch};
use super::{ZoneCheck, refinement_budget};
use crate::rules::TimerRule;
use crate::search::Observation;
use std::collections::{BTreeMap, BTreeSet};

/// The reach of widening in each search, until every finding is confirmed. The second search has the reach of the
/// first, but keeps the comparisons that lead to a doubt (see [`Precision::doubted`]).
const REACHES: [i64; 4] = [2, 2, 8, 64];

/// The results of a search that no real run has confirmed.
struct Unconfirmed {
    /// The observations without a real run, each with the reason.
    doubts: BTreeMap<Observation, String>,
    /// True if the shortest route to some violation or example has no real run. A more precise search may then find a
    /// shorter path.
    may_be_shorter: bool,
}

impl ZoneCheck<'_> {
    /// Checks everything but liveness on a model. The prober executes its steps on the system under check.
    pub(super) fn check_finite_runs(
        &mut self,
        model: &mut TimedModel<'_>,
        prober: &mut Prober<'_>,
    ) -> Result<(), String> {
        let mut doubted = BTreeSet::new();
        let mut budget = usize::MAX;
        let mut best = None;

        for (level, reach) in REACHES.into_iter().enumerate() {
            let is_first = level == 0;
            let precision = Precision { reach, doubted: &doubted, budget };
            // The first search has every real run, so it finds each *drift*: a command that may move an instant beyond
            // the range of `Timestamp`.
            let search = if is_first {
                search_until_drifts_are_known(model, prober, &precision, &mut self.work)?
            } else {
                ZoneSearch::run(model, prober, &precision, &mut self.work)?
            };

            let Unconfirmed { doubts, may_be_shorter } = self.confirm(model, &search);
            let seeks_shorter_path = is_first && may_be_shorter;
            let is_settled = doubts.keys().all(|doubt| self.is_harmless(*doubt)) && !seeks_shorter_path;
            let is_cut_off = search.stop.is_some();
            doubted.extend(doubts.keys());

            if is_first {
                budget = refinement_budget(search.zones());
            }
            if is_first || !is_cut_off {
                best = Some((search, doubts));
            }
            if is_settled || is_cut_off {
                break;
            }
        }

        if let Some((search, doubts)) = best {
            self.adopt(search, doubts);
        }
        // The report on a search that was too large needs the number of distinct contents of each row. Zones take turns
        // with a search without clocks, which may reach a limit and end the check. So count at every stop, even one
        // that only ends a turn.
        if self.stop.is_some() {
            self.contents.extend(model.shapes.contents());
        }

        for (total, probed) in self.exercised.iter_mut().zip(&prober.exercised) {
            *total += probed;
        }
        if prober.was_refused {
            let reason = "the system under check does not load the rows of every zone, so some steps were not executed";
            self.summary.declined.get_or_insert_with(|| reason.to_owned());
        }
        Ok(())
    }

    /// Seeks a real run for each observation of a search.
    fn confirm(&mut self, model: &mut TimedModel<'_>, search: &ZoneSearch) -> Unconfirmed {
        let mut doubts = BTreeMap::new();
        let mut may_be_shorter = false;
        for (observation, sightings) in &search.sightings {
            // A confirmed observation is tried again only if the report shows its path, which may get shorter.
            if !observation.has_path() && self.confirmed.observations.contains(observation) {
                continue;
            }

            // A site is a place in the search that shows the observation; the nearest comes first. Try them until one
            // has a real run. `confirm` records all that the run shows in `self.confirmed`.
            let mut first_real_site = None;
            for (index, site) in sightings.sites.iter().enumerate() {
                let route = search.route(model, site);
                if self.confirmed.confirm(model, &route, *observation) {
                    first_real_site = Some(index);
                    break;
                }
            }
            may_be_shorter |= observation.has_path() && first_real_site != Some(0);

            // This doubt is provisional: those about confirmed observations are removed after the loop.
            if let Some(site) = sightings.sites.first() {
                let claim =
                    if observation.rule().is_some() { "a run that decides it" } else { "a run that reaches more" };
                doubts.insert(*observation, search.route(model, site).doubt(model.input, claim));
            }
        }

        // The run for one observation may also show an earlier one, so doubts are removed only now.
        doubts.retain(|observation, _| !self.confirmed.observations.contains(observation));
        Unconfirmed { doubts, may_be_shorter }
    }

    /// Returns true if a doubt is not worth a more precise search. `finish` decides what it leaves open.
    fn is_harmless(&self, observation: Observation) -> bool {
        // An observation without a rule matters only until real runs have reached all that coverage asks for.
        observation.rule().is_none() && self.is_covered()
    }

    /// Adds the results of the most precise complete search of a model, or of the first if a limit has cut that off.
    ///
    /// Independent rows each have a model of their own. So counts add up, the depth is the greatest, and any stop,
    /// doubt or undecided item counts for the whole check. Paths and coverage are not taken from the search: `confirm`
    /// has put each observation either into `self.confirmed` or into `doubts`.
    fn adopt(&mut self, search: ZoneSearch, doubts: BTreeMap<Observation, String>) {
        self.zones += search.zones() as u64;
        self.steps += search.steps;
        self.depth = self.depth.max(search.depth());
        self.stop = self.stop.or(search.stop);
        self.doubts.extend(doubts);

        for (observation, sightings) in &search.sightings {
            if let Observation::Exercises(rule) = observation {
                self.exercised[rule.0] += sightings.nodes;
            }
        }
        // `TimePasses` counts as exercised in each node where an assumed delay limits how much time can pass.
        if search.time_limited_nodes > 0 {
            self.exercised[TimerRule::TimePasses.id(&self.task.system).0] += search.time_limited_nodes;
        }

        for (item, text) in search.declined {
            match item {
                DeclinedItem::Rule(rule) => self.summary.open.entry(rule).or_insert(text),
                DeclinedItem::Step => self.summary.declined.get_or_insert(text),
            };
        }
    }
}

/// Repeats a search until the model has a case for each *drift*: a command that may move an instant beyond the range of
/// `Timestamp`.
fn search_until_drifts_are_known(
    model: &mut TimedModel<'_>,
    prober: &mut Prober<'_>,
    precision: &Precision<'_>,
    work: &mut WorkLimit,
) -> Result<ZoneSearch, String> {
    loop {
        let search = ZoneSearch::run(model, prober, precision, work)?;
        let may_drift = search.has_shifted_instant && search.stop.is_none();
        if !may_drift {
            return Ok(search);
        }

        let found = drifts(model, &search.is_branch_taken);
        if !model.add_drifts(&found) {
            return Ok(search);
        }
    }
}
