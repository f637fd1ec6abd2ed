//! Proves rules of a phased system by induction, with more and more lemmas.
//!
//! A *phased system* executes old commands, converts the stored rows, and executes new commands. A *goal* is a rule to
//! be proved. A *lemma* is a guess that the same induction proves before it relies on it. Each attempt costs more than
//! the one before, and runs only if that leaves a goal open:
//!
//! | attempt | lemmas |
//! |---|---|
//! | 1 | the old rules with the names of the goals; skipped unless that saves over [`FEW_LEMMAS`] lemmas |
//! | 2 | the rules of both versions |
//! | 3 | also the invariants that prove the open goals in the new version alone |
//! | 4 | also those that prove them in the old version alone |
//! | 5 | also what the prover guesses about the phased system |

use super::bounds::{BoundChoice, empty_bound};
use super::engine::{MigrationEngine, SearchExtent};
use super::influence::Cone;
use super::lemmas::InferredInvariants;
use super::phases::Phases;
use super::premises::needs_test;
use super::senders::with_any_inputs;
use super::union::CodeVersion;
use selvedge_engine::__private::unbounded::{
    Induction, Inference, ProofTask, Proofs, all_invariants, prove_with_invariants,
};
use selvedge_engine::declaration::Declaration;
use selvedge_spec::ir::{Bound, Expr, LoweredSystem, Rule, RuleKind};
use std::collections::BTreeSet;

/// The number of extra lemmas up to which a first attempt without them is not worth its time.
const FEW_LEMMAS: usize = 4;

/// The task to prove some rules of a phased system.
pub(super) struct PhasedInduction<'a> {
    pub(super) engine: &'a MigrationEngine<'a>,
    pub(super) phases: &'a Phases<'a>,
    pub(super) goals: &'a [Rule],
    /// The names of the new version's rules from which the goals were made, by restricting each to the time from the
    /// conversion of the rows on. These rules are not used as lemmas, which would only repeat the goals.
    pub(super) sources_of_goals: &'a [&'a str],
}

/// The source of the further lemmas in the attempts 3 to 5.
#[derive(Clone, Copy)]
enum FurtherLemmas {
    NewInvariants,
    OldInvariants,
    Guesses,
}

impl PhasedInduction<'_> {
    /// Returns exactly one result for each goal, or the reason why Z3 did not answer.
    pub(super) fn prove(&self) -> Result<Proofs, String> {
        let lemmas = self.lemmas(&InferredInvariants::default());

        // Each lemma needs a proof of its own, and most are about rules that the migration does not touch.
        let old_namesakes = self.phases.old_namesakes(self.goals);
        if lemmas.len() > old_namesakes.len() + FEW_LEMMAS {
            let proofs = self.attempt(old_namesakes, Inference::None)?;
            if unproved(self.goals, &proofs).is_empty() {
                return Ok(proofs);
            }
        }

        let proofs = self.attempt(lemmas, Inference::None)?;
        Ok(self.retry_with_invariants(proofs))
    }

    /// Makes the attempts 3 to 5, as far as they are needed. Returns the attempt that leaves the fewest goals open.
    fn retry_with_invariants(&self, mut best: Proofs) -> Proofs {
        // The runs across a migration include those of a new database, so a rule without a proof there has none here.
        let open = unproved(self.goals, &best);
        let in_new_version = prove_alone(self.engine, CodeVersion::New, &open);
        let mut worth_retrying = &open - &in_new_version.unproved;

        let mut inferred = InferredInvariants { old: Vec::new(), new: in_new_version.invariants };
        for further in [FurtherLemmas::NewInvariants, FurtherLemmas::OldInvariants, FurtherLemmas::Guesses] {
            if worth_retrying.is_empty() {
                break;
            }

            let (adds_lemmas, inference) = match further {
                FurtherLemmas::NewInvariants => (!inferred.new.is_empty(), Inference::None),
                FurtherLemmas::OldInvariants => {
                    inferred.old = prove_alone(self.engine, CodeVersion::Old, &worth_retrying).invariants;
                    (!inferred.old.is_empty(), Inference::None)
                }
                FurtherLemmas::Guesses => (true, Inference::Plain),
            };
            if !adds_lemmas {
                continue;
            }

            // If Z3 does not answer, as at a limit, the best attempt so far stands.
            let Ok(proofs) = self.attempt(self.lemmas(&inferred), inference) else { break };
            let still_open = unproved(self.goals, &proofs);
            if still_open.len() <= unproved(self.goals, &best).len() {
                best = proofs;
                worth_retrying.retain(|name| still_open.contains(name));
            }
        }
        best
    }

    fn lemmas(&self, inferred: &InferredInvariants) -> Vec<Rule> {
        self.phases.lemmas(&|rule| self.sources_of_goals.contains(&rule.name.as_str()), inferred)
    }

    /// Runs one induction over the goals and the lemmas together. `inference` says which guesses the prover adds
    /// itself: none, or with `Plain` those about one row.
    fn attempt(&self, lemmas: Vec<Rule>, inference: Inference) -> Result<Proofs, String> {
        let Self { engine, phases, goals, .. } = *self;

        // A phased system needs a bound, but an induction takes only the first worlds and the timing from it. So the
        // arguments that choose the inputs of the bound stay empty.
        let empty_cone = Cone::new(engine.union);
        let extent = SearchExtent { bound: BoundChoice::FOR_UNBOUNDED, worlds: None, numbers: &[] };
        let declaration = match engine.phased(phases, [goals.to_vec(), lemmas].concat(), &empty_cone, extent) {
            Ok(declaration) => declaration,
            Err(reason) => return Ok(Proofs::none(goals.len(), reason)),
        };

        let task = ProofTask {
            is_goal: &|rule| self.goal_named_like(rule).is_some(),
            // The migration has to test the stored rows for such an invariant, so the prover tries to do without it.
            is_costly: &|invariant| needs_test(engine.union, invariant),
            ..ProofTask::new(inference)
        };
        let proofs = prove_with_invariants(&declaration, &engine.remaining_options(None), task)?;
        Ok(self.for_goals_only(proofs, &declaration.lowered.rules))
    }

    /// Reduces the results for all rules of the phased system to one for each goal. A goal fails if one of its copies
    /// does: a goal about the new command `Pay` is copied, under the same name, for each outcome of the old `Pay`.
    ///
    /// `rules` are the goals, the lemmas and the copies, in this order.
    fn for_goals_only(&self, mut proofs: Proofs, rules: &[Rule]) -> Proofs {
        let lemmas_and_copies = &rules[self.goals.len()..];
        let their_results = proofs.rules.split_off(self.goals.len());

        for (rule, result) in lemmas_and_copies.iter().zip(their_results) {
            if let Some(goal) = self.goal_named_like(rule)
                && result != Induction::Proved
            {
                proofs.rules[goal] = result;
            }
        }
        proofs
    }

    fn goal_named_like(&self, rule: &Rule) -> Option<usize> {
        self.goals.iter().position(|goal| goal.name.text == rule.name.text)
    }
}

/// The names of the rules that have no proof.
fn unproved(rules: &[Rule], proofs: &Proofs) -> BTreeSet<String> {
    let failed = rules.iter().zip(&proofs.rules).filter(|(_, result)| **result != Induction::Proved);
    failed.map(|(rule, _)| rule.name.to_string()).collect()
}

/// The result of an induction over one version by itself.
#[derive(Default)]
struct VersionProofs {
    invariants: Vec<Expr>,
    /// The names of the rules that stay open.
    unproved: BTreeSet<String>,
}

/// Proves some rules of one version with all the guesses of `selvedge check`. If Z3 does not answer, or the version has
/// none of the rules, the result is empty: it offers no invariant, and excludes no goal from further attempts.
fn prove_alone(engine: &MigrationEngine<'_>, version: CodeVersion, names: &BTreeSet<String>) -> VersionProofs {
    let declaration = alone(engine, version);
    let rules = &declaration.lowered.rules;
    let is_goal = |rule: &Rule| names.contains(rule.name.as_str());
    if !rules.iter().any(is_goal) {
        return VersionProofs::default();
    }

    let task = ProofTask { is_goal: &is_goal, ..ProofTask::new(Inference::Wide) };
    let Ok(proofs) = prove_with_invariants(&declaration, &engine.remaining_options(None), task) else {
        return VersionProofs::default();
    };
    VersionProofs { unproved: unproved(rules, &proofs), invariants: proofs.invariants }
}

/// Proves a rule of the new version alone, with as few invariants as possible and the greatest skews of all bounds. The
/// rule then holds from any rows on that satisfy those. Fails with the reason if Z3 does not answer.
pub(super) fn prove_from_any_rows(engine: &MigrationEngine<'_>, goal: &Rule) -> Result<(Induction, Proofs), String> {
    let mut system = (*alone(engine, CodeVersion::New).lowered).clone();
    let mut skew = engine.union.skews(BoundChoice::FOR_UNBOUNDED);
    skew.truncate(system.actors.len());
    system.bounds = vec![Bound { skew, ..empty_bound(&system) }];

    let is_goal = |rule: &Rule| rule.name.text == goal.name.text;
    let index = system.rules.iter().position(is_goal).expect("the goal is a rule of the service without `within`");
    let task = ProofTask { is_goal: &is_goal, is_costly: &|_| true, ..ProofTask::new(Inference::Wide) };
    let proofs = prove_with_invariants(&engine.declaration(system), &engine.remaining_options(None), task)?;
    Ok((proofs.rules[index].clone(), proofs))
}

/// All wanted invariants of the old version that can be inferred, or the reason why Z3 did not answer.
pub(super) fn old_invariants(
    engine: &MigrationEngine<'_>,
    is_wanted: &dyn Fn(&Expr) -> bool,
) -> Result<Vec<Expr>, String> {
    all_invariants(&alone(engine, CodeVersion::Old), &engine.remaining_options(None), is_wanted)
}

/// One version by itself, for an induction.
fn alone(engine: &MigrationEngine<'_>, version: CodeVersion) -> Declaration {
    let mut system = with_any_inputs(engine.union.version(version));
    system.rules.retain(|rule| matches!(rule.kind, RuleKind::Always | RuleKind::Never) && rule.within.is_empty());
    if system.bounds.is_empty() {
        system.bounds.push(empty_bound(&system));
    }
    engine.declaration_of(version, LoweredSystem::without_messages(system))
}
