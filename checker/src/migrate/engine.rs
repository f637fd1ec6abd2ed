//! Runs the searches and the induction of the engine on phased systems, within one time limit.
//!
//! A *phased system* executes old commands, then the *step* that converts the stored rows, and then new commands. A
//! *goal* is a rule to be proved. A *lemma* is a guess that the same induction proves before it relies on it.

use super::bounds::{BoundBuilder, BoundChoice, empty_bound};
use super::counterexample;
use super::influence::Cone;
use super::lemmas::InferredInvariants;
use super::phases::Phases;
use super::premises::needs_test;
use super::senders::with_any_inputs;
use super::union::{CodeVersion, Union};
use crate::diff::KnownPaths;
use selvedge_engine::check::{CheckPlan, Options, PlanProgress, check_interpreted};
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_engine::internal::{reset_progress, with_kept_paths_only};
use selvedge_engine::limits::{Limits, Stop};
use selvedge_engine::report::Report;
use selvedge_engine::report::internal::{proof_text, with_proof_text, with_rules, with_system};
use selvedge_engine::unbounded::Induction;
use selvedge_engine::unbounded::internal::{Inference, ProofTask, Proofs, all_invariants, prove_with_invariants};
use selvedge_spec::ir::{Expr, Rule, RuleKind, System};
use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::time::Instant;

/// The number of extra lemmas up to which a first attempt without them is not worth its time.
const FEW_LEMMAS: usize = 4;

/// A function that gets the name of each method that begins, and the rules for which it runs.
pub(crate) type MethodObserver<'a> = &'a dyn Fn(&str, &[&str]);

/// The model checker, set up for one migration.
pub(super) struct MigrationEngine<'a> {
    /// The services of both versions as one system.
    pub(super) union: &'a Union<'a>,
    /// Both versions as one system, including their outside items; `None` if those cannot be merged.
    pub(super) with_outside: Option<&'a Union<'a>>,
    old: &'a Declaration,
    new: &'a Declaration,
    /// The known paths of the old version, and those of the new one.
    pub(super) paths: [KnownPaths; 2],
    /// The proof file that the check of the new version would write. `check_new_version` sets it, and later inductions
    /// take their first guesses from it.
    checked_proofs: OnceCell<String>,
    pub(super) options: &'a Options,
    observer: MethodObserver<'a>,
    started: Instant,
}

/// The extent of one search.
#[derive(Clone, Copy)]
pub(super) struct SearchExtent<'a> {
    pub(super) bound: BoundChoice,
    /// The maximum number of worlds. The user's limits apply too.
    pub(super) worlds: Option<usize>,
    /// Numbers for a small bound to try first.
    pub(super) numbers: &'a [i64],
}

/// The lemmas that a further induction adds.
#[derive(Clone, Copy)]
enum LemmaSource {
    NewInvariants,
    OldInvariants,
    Guesses,
}

/// The result of an induction over one version by itself.
#[derive(Default)]
struct VersionProofs {
    invariants: Vec<Expr>,
    /// The names of the rules that stay open.
    unproved: BTreeSet<String>,
}

/// The names of the rules that have no proof.
fn unproved(rules: &[Rule], proofs: &Proofs) -> BTreeSet<String> {
    let failed = rules.iter().zip(&proofs.rules).filter(|(_, result)| **result != Induction::Proved);
    failed.map(|(rule, _)| rule.name.to_string()).collect()
}

fn reason(error: &CommandError) -> String {
    error.message.trim_start_matches("error: ").to_owned()
}

impl<'a> MigrationEngine<'a> {
    pub(super) fn new(
        [old, new]: [&'a Declaration; 2],
        union: &'a Union<'a>,
        with_outside: Option<&'a Union<'a>>,
        observer: MethodObserver<'a>,
    ) -> Self {
        let paths = [old, new].map(KnownPaths::new);
        let options = &union.options.check;
        Self {
            union,
            with_outside,
            old,
            new,
            paths,
            checked_proofs: OnceCell::new(),
            options,
            observer,
            started: Instant::now(),
        }
    }

    /// Returns the reason to start nothing more, if there is one.
    pub(super) fn stop(&self) -> Option<Stop> {
        let is_late = self.options.limits.time.is_some_and(|limit| self.started.elapsed() >= limit);
        self.options.watch.is_interrupted().then_some(Stop::Interrupted).or(is_late.then_some(Stop::Time))
    }

    pub(super) fn announce<'r>(&self, method: &str, rules: impl Iterator<Item = &'r str>) {
        reset_progress(&self.options.watch);
        (self.observer)(method, &rules.collect::<Vec<_>>());
    }

    /// The options for the next method, with the time that is left and at most this many worlds.
    pub(super) fn remaining_options(&self, worlds: Option<usize>) -> Options {
        let given = self.options.limits;
        let time = given.time.map(|limit| limit.saturating_sub(self.started.elapsed()));
        let limits = Limits { time, worlds: worlds.into_iter().chain(given.worlds).min(), ..given };
        Options { bound: None, limits, ..self.options.clone() }
    }

    /// The entries that are known for the new version, as the text of a proof file.
    pub(super) fn known_proofs(&self) -> &str {
        match self.checked_proofs.get() {
            Some(text) => text,
            None => proof_text(self.new).unwrap_or_default(),
        }
    }

    pub(super) fn declaration(&self, system: System) -> Declaration {
        with_proof_text(with_system(self.new, system), self.known_proofs())
    }

    /// Builds a phased system with these rules, and with the bound of a search.
    fn phased(
        &self,
        phases: &Phases<'_>,
        rules: Vec<Rule>,
        cone: &Cone<'_>,
        extent: SearchExtent<'_>,
    ) -> Result<Declaration, String> {
        let mut system = phases.system(rules)?;
        let SearchExtent { bound: choice, numbers, .. } = extent;
        let builder = BoundBuilder { union: self.union, choice, purpose: phases.purpose, cone, numbers };
        system.bounds = vec![builder.build(&system)];
        Ok(self.declaration(system))
    }

    pub(super) fn search(
        &self,
        phases: &Phases<'_>,
        rules: Vec<Rule>,
        cone: &Cone<'_>,
        extent: SearchExtent<'_>,
    ) -> Result<Report, String> {
        self.check(&self.phased(phases, rules, cone, extent)?, extent.worlds)
    }

    /// Searches a system within its only bound.
    pub(super) fn check(&self, declaration: &Declaration, worlds: Option<usize>) -> Result<Report, String> {
        let report = check_interpreted(declaration, &self.remaining_options(worlds)).map_err(|error| reason(&error))?;
        // The search does not go on after a command that has no result, so it may have missed worlds.
        match report.rules.iter().find(|rule| rule.name == "one_outcome" && rule.path.is_some()) {
            Some(fault) => Err(format!("a command has no result: {}", counterexample::describe(self.union, fault))),
            None => Ok(report),
        }
    }

    /// Returns a result for each goal, or the reason why Z3 did not answer. It tries more and more lemmas: the rules
    /// of both versions, the invariants of the new version, those of the old one, and guesses about both.
    ///
    /// `is_listed` selects the new rules from which goals were made. These need no lemma.
    pub(super) fn prove(
        &self,
        phases: &Phases<'_>,
        goals: &[Rule],
        is_listed: &dyn Fn(&Rule) -> bool,
    ) -> Result<Proofs, String> {
        let lemmas = phases.lemmas(is_listed, &InferredInvariants::default());

        // Each lemma needs a proof of its own, and most are about rules that the migration does not touch. So the first
        // attempt has only the old rules with the names of the goals.
        let old_namesakes = phases.old_namesakes(goals);
        if lemmas.len() > old_namesakes.len() + FEW_LEMMAS {
            let proofs = self.induction(phases, goals, old_namesakes, Inference::None)?;
            if unproved(goals, &proofs).is_empty() {
                return Ok(proofs);
            }
        }
        let proofs = self.induction(phases, goals, lemmas, Inference::None)?;
        Ok(self.retry_with_invariants(phases, goals, is_listed, proofs))
    }

    /// Retries the goals that `proofs` leaves open, with each [`LemmaSource`] in turn. Returns the best attempt.
    fn retry_with_invariants(
        &self,
        phases: &Phases<'_>,
        goals: &[Rule],
        is_listed: &dyn Fn(&Rule) -> bool,
        mut proofs: Proofs,
    ) -> Proofs {
        // The runs across a migration include those of a new database, so a rule without a proof there has none here.
        let mut wanted = unproved(goals, &proofs);
        let in_new_database = self.prove_version(CodeVersion::New, &wanted);
        wanted.retain(|name| !in_new_database.unproved.contains(name));
        let mut inferred = InferredInvariants { old: Vec::new(), new: in_new_database.invariants };

        for source in [LemmaSource::NewInvariants, LemmaSource::OldInvariants, LemmaSource::Guesses] {
            let open = unproved(goals, &proofs);
            wanted.retain(|name| open.contains(name));
            if wanted.is_empty() {
                break;
            }
            let inference = match source {
                LemmaSource::NewInvariants => Inference::None,
                LemmaSource::OldInvariants => {
                    inferred.old = self.prove_version(CodeVersion::Old, &wanted).invariants;
                    if inferred.old.is_empty() {
                        continue;
                    }
                    Inference::None
                }
                LemmaSource::Guesses => Inference::Plain,
            };

            // A limit that ends this attempt leaves the earlier proofs.
            let Ok(next) = self.induction(phases, goals, phases.lemmas(is_listed, &inferred), inference) else { break };
            if unproved(goals, &next).len() <= open.len() {
                proofs = next;
            }
        }
        proofs
    }

    /// Runs one induction over the goals and the lemmas together. The result has an entry only for each goal.
    fn induction(
        &self,
        phases: &Phases<'_>,
        goals: &[Rule],
        lemmas: Vec<Rule>,
        inference: Inference,
    ) -> Result<Proofs, String> {
        // The bound only gives the first worlds.
        let extent = SearchExtent { bound: BoundChoice::Small(1), worlds: None, numbers: &[] };
        let declaration = match self.phased(phases, [goals.to_vec(), lemmas].concat(), &Cone::new(self.union), extent) {
            Ok(declaration) => declaration,
            Err(reason) => return Ok(Proofs::none(goals.len(), reason)),
        };

        let goal_of = |rule: &Rule| goals.iter().position(|goal| goal.name.text == rule.name.text);
        let task = ProofTask {
            is_goal: &|it| goal_of(it).is_some(),
            is_costly: &|it| needs_test(self.union, it),
            ..ProofTask::new(inference)
        };
        let mut proofs = prove_with_invariants(&declaration, &self.remaining_options(None), task)?;

        // The goals come first among the rules. Of the others, a copy for an old command has the name of its goal, and
        // the goal is proved only with all its copies. The rest are lemmas.
        let others = declaration.system.rules[goals.len()..].iter().zip(proofs.rules.split_off(goals.len()));
        for (rule, result) in others {
            if let (Some(goal), Induction::Failed { .. }) = (goal_of(rule), &result) {
                proofs.rules[goal] = result;
            }
        }
        Ok(proofs)
    }

    /// Proves the rules of a mixed system. The invariants of both versions are its first guesses.
    pub(super) fn prove_with_messages(&self, system: System, task: ProofTask<'_>) -> Result<Proofs, String> {
        let both = [self.known_proofs(), proof_text(self.old).unwrap_or_default()].join("\n");
        prove_with_invariants(&with_proof_text(self.declaration(system), &both), &self.remaining_options(None), task)
    }

    /// One version by itself, for an induction.
    fn alone(&self, version: CodeVersion) -> Declaration {
        let mut system = with_any_inputs(self.union.version(version));
        system.rules.retain(|rule| matches!(rule.kind, RuleKind::Always | RuleKind::Never) && rule.within.is_empty());
        if system.bounds.is_empty() {
            system.bounds.push(empty_bound(&system));
        }
        match version {
            CodeVersion::Old => with_system(self.old, system),
            CodeVersion::New => self.declaration(system),
        }
    }

    /// Proves some rules of one version as `selvedge check` does.
    fn prove_version(&self, version: CodeVersion, names: &BTreeSet<String>) -> VersionProofs {
        let declaration = self.alone(version);
        let rules = &declaration.system.rules;
        let is_goal = |rule: &Rule| names.contains(rule.name.as_str());
        if !rules.iter().any(is_goal) {
            return VersionProofs::default();
        }

        let task = ProofTask { is_goal: &is_goal, ..ProofTask::new(Inference::Wide) };
        let Ok(proofs) = prove_with_invariants(&declaration, &self.remaining_options(None), task) else {
            return VersionProofs::default();
        };
        VersionProofs { unproved: unproved(rules, &proofs), invariants: proofs.invariants }
    }

    /// All wanted invariants of the old version that can be inferred, or the reason why Z3 did not answer.
    pub(super) fn old_invariants(&self, is_wanted: &dyn Fn(&Expr) -> bool) -> Result<Vec<Expr>, String> {
        all_invariants(&self.alone(CodeVersion::Old), &self.remaining_options(None), is_wanted)
    }

    /// Checks some rules of the new version as `selvedge check` does, for a new database.
    pub(super) fn check_new_version(&self, rules: &[String]) -> Result<Report, String> {
        if let Some(stop) = self.stop() {
            return Err(stop.reason().to_owned());
        }

        let mut system = self.union.new.as_declared().clone();
        // The option `bound` would switch the other methods of the check off. So the chosen bound becomes the only one.
        if let Some(name) = &self.options.bound {
            let (chosen, _) = self.new.bound(Some(name)).map_err(|error| reason(&error))?;
            system.bounds = vec![system.bounds.swap_remove(chosen)];
            system.rules.retain(|rule| rule.is_decided_within(chosen));
            system.rules.iter_mut().filter(|rule| !rule.within.is_empty()).for_each(|rule| rule.within = vec![0]);
        }

        let mut declaration = self.declaration(system.with_messages());
        let observer = |state: &PlanProgress<'_>| {
            (self.observer)(&format!("check of the new version: {}", state.method), &state.open_rules());
        };
        let keeper = |text: &str| _ = self.checked_proofs.set(text.to_owned());
        let mut plan = CheckPlan::new().only_rules(rules).observed_by(&observer);
        if declaration.system.rules.iter().any(|rule| rules.contains(&rule.name.text)) {
            plan = plan.keeping_proofs(&keeper);
        } else {
            // Only built-in rules are asked for. The check would still prove the declared rules and their invariants,
            // as lemmas, so these are removed.
            declaration = with_kept_paths_only(with_rules(&declaration, &|rule| rule.end_of_runs().is_some()));
        }
        plan.check_interpreted(&declaration, &self.remaining_options(None)).map_err(|error| reason(&error))
    }
}
