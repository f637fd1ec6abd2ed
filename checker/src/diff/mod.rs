//! Compares two declarations of one system, and shows an example for each change that clients notice.
//!
//! The comparison first lists its *claims*, each of the form "this part of the new declaration breaks no client of the
//! old one". A claim counts as not examined until it is established or refuted.
//!
//! | modules | job |
//! |---|---|
//! | `claims`, `notes` | list the claims, and record what is found for each |
//! | `wire`, `samples`, `meaning` | decide whether each side decodes all that the other encodes |
//! | `promises`, `timers`, `rules`, `bounds`, `first_worlds` | compare actors, lifecycles, views, timers, deliveries, rules and first rows |
//! | `requests`, `wire_query` | compare supplied values, and the queries of views |
//! | `bindings`, `facts` | compare what is derived: owners of rows, sources of inputs, routes, and the facts of states |
//! | `behaviour` | compare commands and the rows of views: by a proof, or else by an example |
//! | `logic`, `translate`, `type_likeness`, `outcomes` | write both declarations in one normal form, and state when they differ |
//! | `proof`, `restated_facts` | show that they never do, by the analysis of guards or by Z3 |
//! | `likeness` | the same proofs for `migrate` and `mutants` |
//! | `walk`, `paths`, `draw`, `clock`, `observe`, `convert` | search for a run after which they do, on the interpreter |
//! | `render` | text and JSON |
//!
//! Structs of the declaration are destructured without `..`, so a new field does not compile until it is compared.

mod behaviour;
mod bindings;
mod bounds;
mod claims;
mod clock;
mod convert;
mod draw;
mod facts;
mod first_worlds;
mod likeness;
mod logic;
mod meaning;
mod notes;
mod observe;
mod outcomes;
mod paths;
mod promises;
mod proof;
mod render;
mod requests;
mod restated_facts;
mod rules;
mod samples;
mod timers;
mod translate;
mod type_likeness;
mod walk;
mod wire;
mod wire_query;

pub(crate) use bindings::owner_in;
pub(crate) use bounds::covers_bound;
pub(crate) use convert::convert_input;
pub(crate) use likeness::{CommandLikeness, command_likenesses};
pub(crate) use logic::{FALSE, in_state};
pub(crate) use meaning::meaning_mismatch;
pub(crate) use paths::KnownPaths;
pub use render::{json, text};

use proof::ConditionProver;
use selvedge_engine::__private::limits::Stop;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::checklist::{Checklist, Finding};
use selvedge_report::declaration::without_text;
use selvedge_report::verdict::Exit;
use selvedge_spec::ir::{LoweredSystem, System};
use serde::Serialize;
use std::time::Instant;

/// The subject of a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Concern {
    /// The wire format of commands, replies and rows.
    Wire,
    /// The effects of commands.
    Behaviour,
    /// Actors, timers, lifecycles, views, rules and first rows.
    Promise,
}

/// One change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Change {
    /// True if the change breaks clients of the old declaration.
    pub breaking: bool,
    /// The subject.
    pub concern: Concern,
    /// A description of the change.
    pub what: String,
    /// An example: a message, or a step with both results and the path to it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub witness: Option<String>,
}

/// The result of a comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Compared {
    /// Every change, the breaking ones first.
    pub changes: Vec<Change>,
    /// The claims that were neither established nor refuted, each with the cause.
    pub undecided: Vec<String>,
    /// All claims with their findings.
    pub checklist: Checklist,
    /// The concern of each entry of the checklist.
    pub concerns: Vec<Concern>,
}

impl Compared {
    /// The exit code: a breaking change counts as a violation.
    #[must_use]
    pub fn exit(&self) -> Exit {
        self.checklist.exit()
    }
}

/// Compares two declarations, with Z3 if it is on the `PATH`.
#[must_use]
pub fn compare(old: &System, new: &System) -> Compared {
    compare_with(old, new, &Options::default())
}

/// Compares two declarations. Of the options it uses the solver, the watch, the time limit, and the limit of worlds,
/// which applies to each search for an example.
#[must_use]
pub fn compare_with(old: &System, new: &System, options: &Options) -> Compared {
    let declaration = |system: &System| without_text(LoweredSystem::without_messages(system.clone()));
    compare_observed([&declaration(old), &declaration(new)], options, &|_| ())
}

/// Works like [`compare_with`], and also uses the paths of the proof files. `observer` gets the subject of each claim
/// before it is examined.
pub(crate) fn compare_observed(
    declarations: [&Declaration; 2],
    options: &Options,
    observer: &dyn Fn(&str),
) -> Compared {
    let [old, new] = &declarations.map(|declaration| declaration.system.service());
    let paths = &declarations.map(KnownPaths::new);
    let versions = Versions { old, new };
    let deadline = DiffDeadline { options, started: Instant::now() };
    let claims = claims::list(versions);
    let mut checklist = Checklist::default();
    let entries: Vec<_> = claims.iter().map(|claim| checklist.add(claim.subject())).collect();

    let mut comparison =
        VersionComparison { versions, paths, deadline, prover: ConditionProver::new(versions, deadline) };
    let mut changes = Vec::new();
    for (claim, entry) in claims.iter().zip(entries) {
        observer(&claim.subject());
        let notes = claim.examine(&mut comparison);
        checklist.record(entry, notes.finding());
        changes.extend(notes.changes);
    }
    changes.sort_by_key(|change| (!change.breaking, change.concern));

    let open = checklist.entries().iter().filter(|entry| matches!(entry.finding, Finding::NotExamined { .. }));
    let undecided = open.map(|entry| format!("{}: {}", entry.subject, entry.finding.detail())).collect();
    Compared { changes, undecided, checklist, concerns: claims.iter().map(claims::DiffClaim::concern).collect() }
}

/// The two declarations.
#[derive(Clone, Copy)]
struct Versions<'a> {
    old: &'a System,
    new: &'a System,
}

/// The limits of a comparison. They end proofs and searches; what can be read off the declarations is always compared.
#[derive(Clone, Copy)]
struct DiffDeadline<'a> {
    options: &'a Options,
    started: Instant,
}

impl DiffDeadline<'_> {
    /// The options with the time that is left.
    fn remaining(self) -> Options {
        let mut options = Options { bound: None, ..self.options.clone() };
        options.limits.time = options.limits.time.map(|time| time.saturating_sub(self.started.elapsed()));
        options
    }

    fn stop(self) -> Option<Stop> {
        self.options.limits.over(self.started, &self.options.watch)
    }
}

/// A comparison in progress.
struct VersionComparison<'a> {
    versions: Versions<'a>,
    /// The known paths of the old version, and those of the new one.
    paths: &'a [KnownPaths; 2],
    deadline: DiffDeadline<'a>,
    prover: ConditionProver<'a>,
}
