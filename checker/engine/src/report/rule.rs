//! The words for the verdict on one rule: its detail, its path, and its scope.

use super::grounds::{gaps_text, in_derived_bound_text, origin_text, proof_text};
use super::{Extent, FirstRowReport, RuleReport, VerdictScope, why_unfinished};
use crate::ledger::{
    Asks, Entry, FoundPath, Ground, Judge, Judgement, Origin, SearchAnswer, SearchGap, blocked_messages, declared_rule,
};
use crate::rules::{Builtin, Kind};
use crate::state_graph::Delivery;
use crate::verdict::Verdict;
use selvedge_spec::ir::{Expr, RuleBody};

/// The advice for `eventually a implies b`, which is met before `a` has ever held.
const IMPLICATION: &str =
    "`a implies b` holds as long as `a` does not; for \"whenever `a`, then later `b`\", write `a leads to b`";

pub(super) struct JudgedRule<'j, 'l> {
    pub(super) judge: &'j Judge<'l>,
    pub(super) entry: &'l Entry,
    pub(super) judgement: Judgement<'l>,
}

impl<'l> JudgedRule<'_, 'l> {
    pub(super) fn report(&self) -> RuleReport {
        let mut rule = RuleReport {
            verdict: self.judgement.verdict,
            worlds_exercised: self.worlds_exercised(),
            detail: self.detail(),
            ..RuleReport::incomplete(self.entry.rule.clone())
        };
        if let Ground::Path(path) = self.judgement.ground {
            let system = &path.declaration.lowered;
            rule.path = Some(path.described().clone());
            rule.start = path.first_world().map_or_else(Vec::new, |world| FirstRowReport::all(system, world));
            rule.loop_from = path.cycle_start;
            rule.is_path_shortest = self.is_shortest(path);
            rule.explanation = path.explanation().cloned();
        }
        rule
    }

    /// Only a search finds the shortest path, and only if it lacks no rows and no values. With clocks, it counts only the
    /// commands.
    fn is_shortest(&self, path: &FoundPath) -> bool {
        let is_exhaustive = match path.origin {
            Origin::Bound(_) => true,
            Origin::Arrangements => self.entry.attempted.iter().all(|it| it.gaps.arrangements.obstacles.is_empty()),
            _ => false,
        };
        is_exhaustive && !path.steps.iter().any(|step| matches!(step.action.way, Delivery::Wait(_)))
    }

    /// Says how far the verdict reaches; `None` if the number of worlds in the main bound says enough.
    pub(super) fn scope(&self) -> Option<VerdictScope> {
        let Self { judge, entry, judgement } = *self;
        let without_bound = |extent, reason| VerdictScope { extent, bound: None, reason };
        let is_named = |bound| judge.named_bounds(entry).any(|named| named == bound);

        match judgement.ground {
            Ground::Path(FoundPath { origin: Origin::Bound(bound), .. }) => {
                let is_implied = judge.demand.main == Some(*bound) && !is_named(*bound);
                if is_implied { None } else { Some(self.within(*bound, String::new())) }
            }
            Ground::Path(path) => Some(without_bound(Extent::Example, origin_text(path.origin).to_owned())),
            Ground::FullCoverage if judge.demand.main.is_some() => None,
            Ground::FullCoverage => Some(without_bound(Extent::Example, String::new())),
            Ground::Search(bound) if is_named(bound) => Some(self.within(bound, String::new())),
            Ground::Search(bound) => {
                let is_declared_claim = entry.rule.kind != Kind::Builtin && !entry.rule.kind.is_search();
                if !is_declared_claim || judgement.verdict != Verdict::Holds {
                    return None;
                }
                let attempt = judge.proofs(entry).err().flatten();
                Some(self.within(bound, attempt.map(|attempt| self.attempt_text(attempt)).unwrap_or_default()))
            }
            Ground::Proof(attempt) | Ground::Unproved(Some(attempt)) => Some(self.scope_of_attempt(attempt)),
            Ground::Unproved(None) => Some(self.unproved("the check ended before it tried a proof".to_owned())),
        }
    }

    fn scope_of_attempt(&self, attempt: usize) -> VerdictScope {
        let findings = &self.entry.attempted[attempt];
        let reason = self.attempt_text(attempt);
        match (&findings.proof, &findings.fixed_entity, self.judge.ledger.attempts[attempt].bound) {
            (None, ..) => self.unproved(reason),
            (Some(_), Some(_), Some(bound)) => self.within(bound, reason),
            (Some(_), ..) => VerdictScope { extent: Extent::Unbounded, bound: None, reason },
        }
    }

    /// Describes the proof of an attempt, or else its gaps.
    fn attempt_text(&self, attempt: usize) -> String {
        let ledger = self.judge.ledger;
        let findings = &self.entry.attempted[attempt];
        let Some(proof) = &findings.proof else {
            return gaps_text(ledger, self.entry, &ledger.attempts[attempt], &findings.gaps);
        };
        if let Some(entity) = &findings.fixed_entity {
            return format!(
                "proved for every input, but no command creates a `{entity}`, so only for the first rows of the bound"
            );
        }

        let system = &ledger.declaration.system;
        let text = proof_text(system, proof);
        match ledger.attempts[attempt].bound.map(|bound| &system.bounds[bound]) {
            Some(bound) if !bound.start.is_empty() => {
                format!("{text}; from the first rows of the bound `{}`", bound.name)
            }
            _ => text,
        }
    }

    /// The scope of a rule without a proof: the main bound if its search is finished, and else what was tried.
    fn unproved(&self, reason: String) -> VerdictScope {
        match self.judge.demand.main {
            Some(main) if self.answer().is_some_and(SearchAnswer::is_clear) => self.within(main, reason),
            _ => VerdictScope { extent: Extent::Tried, bound: None, reason },
        }
    }

    fn within(&self, bound: usize, reason: String) -> VerdictScope {
        VerdictScope { reason, ..VerdictScope::within(self.bound_name(bound)) }
    }

    fn bound_name(&self, bound: usize) -> &'l str {
        self.judge.ledger.declaration.system.bounds[bound].name.as_str()
    }

    /// Returns the bound whose numbers go with the verdict.
    fn bound(&self) -> Option<usize> {
        match self.judgement.ground {
            Ground::Path(FoundPath { origin: Origin::Bound(bound), .. }) => Some(*bound),
            Ground::Path(_) => None,
            Ground::Search(bound) => Some(bound),
            Ground::FullCoverage | Ground::Proof(_) | Ground::Unproved(_) => self.judge.demand.main,
        }
    }

    fn answer(&self) -> Option<&'l SearchAnswer> {
        self.entry.searched.get(&self.bound()?)
    }

    fn worlds_exercised(&self) -> u64 {
        let ledger = self.judge.ledger;
        match (self.entry.asks, self.bound()) {
            (Asks::Coverage(_), Some(bound)) => ledger.search(bound).map_or(0, |search| search.worlds),
            (Asks::Coverage(_), None) => ledger.attempts[0].worlds,
            (_, Some(_)) => self.answer().map_or(0, |answer| answer.exercised),
            (_, None) => self.entry.exercised,
        }
    }

    fn detail(&self) -> String {
        let Judgement { verdict, ground } = self.judgement;
        let unreached = self.judge.unreached(self.entry, self.bound());
        if !unreached.is_empty() {
            return format!("never reached: {}", unreached.join(", "));
        }

        match (verdict, ground) {
            (_, Ground::Path(path)) => self.observation(path),
            (Verdict::Holds, _) => self.place_of_premise().unwrap_or_default(),
            (Verdict::Violated, _) => String::new(),
            (Verdict::Incomplete, Ground::Proof(_)) => {
                "no step breaks the rule, but no search reached its premise, so it may be vacuous".to_owned()
            }
            (Verdict::Vacuous, Ground::Proof(_)) if self.judge.demand.main.is_some() => {
                "no step breaks the rule, but no bound reaches its premise".to_owned()
            }
            (Verdict::Vacuous, _) if self.awaits_implication() => IMPLICATION.to_owned(),
            (Verdict::Vacuous | Verdict::Incomplete, _) => {
                self.gap_of_search().or_else(|| self.gap_of_derived_bound()).unwrap_or_default()
            }
        }
    }

    /// Says what a path shows beyond its steps. For `events_rebuild_rows` it names all faults, so that one check
    /// suffices to mend them.
    fn observation(&self, path: &FoundPath) -> String {
        if self.entry.id == Builtin::EventsRebuildRows.into() {
            let faults = self.judge.ledger.event_faults.iter().map(String::as_str);
            let others: Vec<_> = faults.filter(|fault| *fault != path.observed).collect();
            if !others.is_empty() {
                return format!("{}; also: {}", path.observed, others.join("; "));
            }
        }

        if path.observed.is_empty() {
            blocked_messages(&path.declaration.lowered, &path.commands, &path.steps)
        } else {
            path.observed.clone()
        }
    }

    /// Says where the premise was reached, if that is not in the bound of the verdict.
    fn place_of_premise(&self) -> Option<String> {
        if self.entry.asks != (Asks::NoCounterexample { needs_premise: true }) || self.answer()?.exercised > 0 {
            return None;
        }
        Some(match self.judge.exercising_bound(self.entry) {
            Some(bound) => format!("exercised only within the bound {}", self.bound_name(bound)),
            None => "exercised only beyond the bounds".to_owned(),
        })
    }

    /// Says why the search of a bound has not decided the rule. The report says itself why the main one is not finished.
    fn gap_of_search(&self) -> Option<String> {
        let bound = self.bound()?;
        let name = self.bound_name(bound);
        let ledger = self.judge.ledger;
        match self.answer().map_or(Some(&SearchGap::Unfinished), |answer| answer.gap.as_ref())? {
            SearchGap::Imprecise(reason) | SearchGap::UnconfirmedRun(reason) => Some(reason.clone()),
            SearchGap::MayLackInput => Some(format!(
                "it fails in the bound `{name}`, which may lack an input or a key: `--bound {name}` shows the path"
            )),
            SearchGap::MayLackWayBack(observed) => {
                Some(format!("{observed}, but only a bound that has neither `without` nor `until` can decide that"))
            }
            SearchGap::Unfinished => {
                self.judge.named_bounds(self.entry).find(|named| *named == bound)?;
                let reason = match ledger.searches.get(&bound) {
                    Some(Ok(search)) => why_unfinished(&ledger.declaration.lowered, search)?,
                    Some(Err(refusal)) => refusal.clone(),
                    None => "the check ended before its search".to_owned(),
                };
                Some(format!("the bound `{name}` was not searched to its end: {reason}"))
            }
        }
    }

    /// Says why no derived bound has decided the rule, unless the main bound says more.
    fn gap_of_derived_bound(&self) -> Option<String> {
        let (Ground::Unproved(Some(attempt)), None) = (self.judgement.ground, self.judge.demand.main) else {
            return None;
        };
        in_derived_bound_text(self.entry.attempted[attempt].gaps.derived_bound.as_ref()?)
    }

    /// Returns true for an `eventually` rule whose whole condition is `a implies b`, for all rows or for the world.
    fn awaits_implication(&self) -> bool {
        let as_written = declared_rule(&self.judge.ledger.declaration.system, self.entry.id);
        let Some(RuleBody::Run(body)) = as_written.map(|rule| &rule.body) else { return false };

        let goal = match &body.goal {
            Expr::Quantified { all: true, body, .. } => body,
            goal => goal,
        };
        body.premise.is_none() && body.nested.is_empty() && matches!(goal, Expr::Implies(..))
    }
}
