//! The model checker, set up for one migration: all its searches and proofs share one time limit.
//!
//! It is given three kinds of system:
//!
//! - The *phased system* executes old commands, converts the stored rows, and executes new commands.
//! - The *mixed system* has both versions at once, with their messages and outside systems.
//! - One version alone, as in a new database.

use super::bounds::{BoundBuilder, BoundChoice};
use super::counterexample;
use super::influence::Cone;
use super::phases::Phases;
use super::union::{CodeVersion, Union};
use super::version_check::keep_resettable_within;
use crate::diff::KnownPaths;
use selvedge_engine::__private::limits::{Limits, Stop};
use selvedge_engine::__private::progress::Stage;
use selvedge_engine::__private::unbounded::{ProofTask, Proofs, prove_with_invariants};
use selvedge_engine::CheckPlan;
use selvedge_engine::Options;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_report::declaration::{proof_text, with_proof_text, with_system};
use selvedge_report::report::Report;
use selvedge_spec::ir::{LoweredSystem, Rule, System};
use std::time::Instant;

/// A function that gets the name of each method that begins, and the rules for which it runs.
pub(crate) type MethodObserver<'a> = &'a dyn Fn(&str, &[&str]);

/// Both versions, and the limits for all work on them.
pub(super) struct MigrationEngine<'a> {
    /// The services of both versions as one system.
    pub(super) union: &'a Union<'a>,
    /// Both versions as one system, including their outside items; `None` if those cannot be merged.
    pub(super) with_outside: Option<&'a Union<'a>>,
    old: &'a Declaration,
    new: &'a Declaration,
    /// The paths on which a check reaches the outcomes of the old version, and those of the new one.
    pub(super) paths: [KnownPaths; 2],
    /// The text of a proof file for the new version. Each induction takes its first guesses from it.
    proof_file: String,
    pub(super) options: &'a Options,
    pub(super) observer: MethodObserver<'a>,
    started: Instant,
}

/// The extent of one search.
#[derive(Clone, Copy)]
pub(super) struct SearchExtent<'a> {
    pub(super) bound: BoundChoice,
    /// The maximum number of worlds. The user's limits apply too.
    pub(super) worlds: Option<usize>,
    /// Numbers to try first as inputs in a *small* bound, which is one that nobody has declared.
    pub(super) numbers: &'a [i128],
}

/// The message of an error as a part of a sentence.
pub(super) fn reason(error: &CommandError) -> String {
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
            proof_file: proof_text(new).unwrap_or_default().to_owned(),
            options,
            observer,
            started: Instant::now(),
        }
    }

    /// Returns the reason to start nothing more, if there is one.
    pub(super) fn stop(&self) -> Option<Stop> {
        let is_late = self.options.limits.time.is_some_and(|limit| self.started.elapsed() >= limit);
        if self.options.watch.is_interrupted() {
            Some(Stop::Interrupted)
        } else if is_late {
            Some(Stop::Time)
        } else {
            None
        }
    }

    pub(super) fn announce<'r>(&self, method: &str, rules: impl Iterator<Item = &'r str>) {
        self.options.watch.begin(Stage::Worlds, None);
        (self.observer)(method, &rules.collect::<Vec<_>>());
    }

    /// The options for the next method, with the time that is left and at most this many worlds.
    pub(super) fn remaining_options(&self, worlds: Option<usize>) -> Options {
        let given = self.options.limits;
        let time = given.time.map(|limit| limit.saturating_sub(self.started.elapsed()));
        let limits = Limits { time, worlds: worlds.into_iter().chain(given.worlds).min(), ..given };
        Options { bound: None, limits, ..self.options.clone() }
    }

    pub(super) fn has_proof_file(&self) -> bool {
        !self.proof_file.is_empty()
    }

    /// Lets all later inductions start from this proof file.
    pub(super) fn set_proof_file(&mut self, text: String) {
        self.proof_file = text;
    }

    /// The declaration of the new version with another system, and with the current proof file.
    pub(super) fn declaration(&self, system: LoweredSystem) -> Declaration {
        with_proof_text(with_system(self.new, system), &self.proof_file)
    }

    /// The declaration of a version with another system, and with the proof file of that version.
    pub(super) fn declaration_of(&self, version: CodeVersion, system: LoweredSystem) -> Declaration {
        match version {
            CodeVersion::Old => with_system(self.old, system),
            CodeVersion::New => self.declaration(system),
        }
    }

    /// Builds a phased system with these rules, and with the bound of a search. `cone` has the columns and inputs on
    /// which the rules depend. Where values are made up, only these inputs get several.
    pub(super) fn phased(
        &self,
        phases: &Phases<'_>,
        rules: Vec<Rule>,
        cone: &Cone<'_>,
        extent: SearchExtent<'_>,
    ) -> Result<Declaration, String> {
        let mut system = phases.system(rules)?;
        let SearchExtent { bound: choice, numbers, .. } = extent;
        keep_resettable_within(&mut system, choice.declared());
        let builder = BoundBuilder { union: self.union, choice, purpose: phases.purpose, cone, numbers };
        system.bounds = vec![builder.build(&system)];
        Ok(self.declaration(LoweredSystem::without_messages(system)))
    }

    /// Builds a [phased system](Self::phased) with these rules, and searches it.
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
        let bound = declaration.lowered.bounds.first().map(|bound| bound.name.text.clone());
        let options = Options { bound, ..self.remaining_options(worlds) };
        let report = CheckPlan::new().check_interpreted(declaration, &options).map_err(|error| reason(&error))?;
        // The search does not go on after a command that has no result, so it may have missed worlds.
        match report.rules.iter().find(|rule| rule.name == "one_outcome" && rule.path.is_some()) {
            Some(fault) => Err(format!("a command has no result: {}", counterexample::describe(self.union, fault))),
            None => Ok(report),
        }
    }

    /// Proves the rules of a mixed system. The invariants of both versions are its first guesses.
    pub(super) fn prove_with_messages(&self, system: System, task: ProofTask<'_>) -> Result<Proofs, String> {
        let both = [self.proof_file.as_str(), proof_text(self.old).unwrap_or_default()].join("\n");
        let declaration = self.declaration(LoweredSystem::without_messages(system));
        prove_with_invariants(&with_proof_text(declaration, &both), &self.remaining_options(None), task)
    }
}
