//! Checks the rules that a finite run decides: searches zones, and seeks a real run for each observation.
//!
//! Widening forgets the distances between instants beyond a multiple of the largest constant, its *reach*. Zones that
//! have forgotten which of two old deadlines is earlier may show a violation that no real instants allow. A greater
//! reach can remove that doubt.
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
use crate::limits::Stop;
use crate::rules::TimerRule;
use crate::search::Observation;
use std::collections::{BTreeMap, BTreeSet};

/// The reach of widening in the first search.
const FIRST_REACH: i64 = 2;

/// The reach in each repetition. Even with the same reach it is more precise, because it keeps the comparisons that
/// lead to a doubt (see [`Precision::doubted`]).
const REFINED_REACHES: [i64; 3] = [FIRST_REACH, 8, 64];

/// A search whose observations have been replayed.
struct ReplayedSearch {
    search: ZoneSearch,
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
        work: &mut WorkLimit,
    ) -> Result<(), String> {
        let stops_at_violation = self.task.limits.fail_fast;
        let mut precision =
            Precision { reach: FIRST_REACH, doubted: &BTreeSet::new(), budget: usize::MAX, stops_at_violation };
        let search = search_until_drifts_are_known(model, prober, &precision, work)?;
        let mut best = self.replay(model, search);

        // If the violation at which it has stopped has no real run of that length, the whole search has to decide.
        if best.search.stop == Some(Stop::Violation) && (best.may_be_shorter || !self.fails_fast(model.input.rules)) {
            precision.stops_at_violation = false;
            let search = search_until_drifts_are_known(model, prober, &precision, work)?;
            best = self.replay(model, search);
        }
        if best.search.stop.is_none() && (best.may_be_shorter || self.has_serious_doubt(&best)) {
            best = self.refine(model, prober, work, best)?;
        }
        self.adopt(best);

        // If a limit ends the check, the report shows how many distinct contents each row had. They are counted even if
        // this stop only pauses the zones: another search (`without_clocks`) then goes on, and may reach such a limit.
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

    /// Repeats a complete search more precisely until no serious doubt remains. Returns the last complete search.
    fn refine(
        &mut self,
        model: &mut TimedModel<'_>,
        prober: &mut Prober<'_>,
        work: &mut WorkLimit,
        first: ReplayedSearch,
    ) -> Result<ReplayedSearch, String> {
        let budget = refinement_budget(first.search.zones());
        let mut doubted = BTreeSet::new();
        let mut best = first;

        for reach in REFINED_REACHES {
            doubted.extend(best.doubts.keys());
            let search = ZoneSearch::run(
                model,
                prober,
                &Precision { reach, doubted: &doubted, budget, stops_at_violation: false },
                work,
            )?;
            // Real runs count even if they come from a search that a limit has cut off.
            let refined = self.replay(model, search);
            if refined.search.stop.is_some() {
                break;
            }

            best = refined;
            if !self.has_serious_doubt(&best) {
                break;
            }
        }
        Ok(best)
    }

    /// Seeks a real run for each observation of a search, and adds all that these runs show to `self.confirmed`.
    fn replay(&mut self, model: &mut TimedModel<'_>, search: ZoneSearch) -> ReplayedSearch {
        let mut doubts = BTreeMap::new();
        let mut may_be_shorter = false;
        for (observation, sightings) in &search.sightings {
            // A confirmed observation is tried again only if the report shows its path, which may get shorter.
            if !observation.has_path() && self.confirmed.observations.contains(observation) {
                continue;
            }

            // A site is a place in the search that shows the observation; the nearest comes first.
            let first_real_site = sightings.sites.iter().position(|site| {
                let route = search.route(model, site);
                self.confirmed.confirm(model, &route, *observation)
            });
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
        ReplayedSearch { search, doubts, may_be_shorter }
    }

    /// Returns true if some doubt is worth a more precise search. Doubts that remain can leave a rule or the coverage
    /// undecided, in `ZoneCheck::finish`.
    fn has_serious_doubt(&self, replayed: &ReplayedSearch) -> bool {
        // An observation without a rule matters only until real runs have reached all that coverage asks for.
        replayed.doubts.keys().any(|doubt| doubt.rule().is_some() || !self.is_covered())
    }

    /// Adds the results of the most precise complete search of a model, or of the first if a limit has cut that off.
    ///
    /// Independent rows each have a model of their own. So counts add up, the depth is the greatest, and any stop,
    /// doubt or undecided item counts for the whole check. Paths and coverage are not taken from the search: `replay`
    /// has put each observation either into `self.confirmed` or into `doubts`.
    fn adopt(&mut self, ReplayedSearch { search, doubts, .. }: ReplayedSearch) {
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
