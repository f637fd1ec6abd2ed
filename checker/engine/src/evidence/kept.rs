//! Reads the entries of a proof file.
//!
//! The file has *lemmas* (invariants that the user has written), inferred invariants, *ranks* (the measures that fall
//! until a liveness rule is met) and paths. Nothing in it is trusted. The induction proves its invariants and ranks
//! again, and its paths are further runs. So an entry that cannot be read is left out with a note.

use super::Setting;
use super::proof_file::{Numbered, ProofFile};
use crate::simulation::tenants::has_several_tenants;
use crate::simulation::{Run, RunStep};
use selvedge_report::declaration::lemma_parser;
use selvedge_spec::interpret::wire;
use selvedge_spec::ir::build::not;
use selvedge_spec::ir::{Expr, Rule, RuleKind};
use std::collections::BTreeMap;

/// The maximum number of steps of a path that is kept. A longer one repeats a command, and is soon found again.
pub(super) const MAX_STEPS: usize = 1_000;

/// The entries that were read from the proof file, and the invariants that this check collects for the next one.
#[derive(Default)]
pub(crate) struct KeptProofs {
    pub(crate) invariants: Vec<KeptInvariant>,
    pub(crate) paths: Vec<Run>,
    /// The line and the measures of each rank, by the index of its rule.
    pub(super) ranks: BTreeMap<usize, Numbered<Vec<String>>>,
    /// The reason why the whole file cannot be read.
    pub(super) unreadable: Option<String>,
    /// The lines that cannot be read, each with the reason.
    pub(super) problems: Vec<Numbered<String>>,
    /// True once the induction has tried the invariants.
    pub(crate) is_examined: bool,
    /// True if the solver has failed, so that the check cannot tell which entries are needless.
    pub(crate) is_cut_short: bool,
    /// The number in the name of the last inferred invariant.
    last_number: usize,
    /// The conditions of the inferred invariants that are proved, old and new.
    pub(crate) inferred: Vec<String>,
}

/// A lemma or an inferred invariant of the proof file. Both are *claims* until the induction proves them.
pub(crate) struct KeptInvariant {
    pub(super) line: usize,
    /// A name that no other claim has.
    pub(crate) name: String,
    pub(crate) condition: Expr,
    /// True if the user has written it.
    pub(crate) is_lemma: bool,
    /// False until the induction has proved the invariant in this check.
    pub(crate) is_proved: bool,
    /// The reason why the induction does not prove it.
    pub(crate) obstacle: Option<String>,
}

impl KeptProofs {
    fn has(&self, condition: &Expr) -> bool {
        self.invariants.iter().any(|kept| kept.condition == *condition)
    }

    /// Returns the index of the lemma that a claim stands for.
    #[cfg(feature = "solver")]
    pub(crate) fn lemma(&self, name: &str) -> Option<usize> {
        self.invariants.iter().position(|kept| kept.is_lemma && kept.name == name)
    }

    /// Returns the measures that the file has for the declared rule with an index. A proof tries them first.
    #[cfg(feature = "solver")]
    pub(crate) fn rank(&self, rule: usize) -> &[String] {
        self.ranks.get(&rule).map_or(&[], |(_, measures)| measures)
    }

    /// Reads the proof file of a declaration.
    pub(super) fn read(setting: &Setting<'_>) -> Self {
        let mut kept = Self::default();
        match ProofFile::of(setting.declaration) {
            Ok(file) => kept.read_entries(setting, file),
            Err(problem) => kept.unreadable = Some(problem),
        }
        kept
    }

    fn read_entries(&mut self, setting: &Setting<'_>, mut file: ProofFile) {
        if !file.claims.is_empty() {
            let parse = lemma_parser(setting.declaration, setting.system_with_logs);
            for (line, text) in &file.claims {
                match self.read_claim(setting, *line, text, &parse) {
                    // An inferred invariant that repeats an earlier claim adds nothing.
                    Ok(invariant) if !invariant.is_lemma && self.has(&invariant.condition) => {}
                    Ok(invariant) => self.invariants.push(invariant),
                    Err(problem) => file.problems.push((*line, problem)),
                }
            }
        }

        for (line, text) in &file.ranks {
            match read_rank(setting, text) {
                Ok((rule, measures)) => _ = self.ranks.insert(rule, (*line, measures)),
                Err(problem) => file.problems.push((*line, problem)),
            }
        }

        for steps in &file.paths {
            let mut run = Run { first: 0, steps: Vec::new() };
            for (line, text) in steps {
                if let Err(problem) = read_step(setting, text, &mut run) {
                    file.problems.push((*line, problem));
                }
            }
            // `run.first` is an index into the worlds in which runs start. A path from another bound may exceed them.
            if run.first < setting.first.len() {
                self.paths.push(run);
            }
        }
        file.problems.sort();
        self.problems = file.problems;
    }

    fn read_claim(
        &mut self,
        setting: &Setting<'_>,
        line: usize,
        text: &str,
        parse: &dyn Fn(&str) -> Result<Expr, String>,
    ) -> Result<KeptInvariant, String> {
        let expected = "expected `always name: condition;`";
        let (head, body) = text.strip_suffix(';').and_then(|text| text.split_once(':')).ok_or(expected)?;
        let is_name = |name: &str| name.chars().all(|letter| letter.is_alphanumeric() || letter == '_');

        let (lemma_name, condition) = match head.split_whitespace().collect::<Vec<_>>()[..] {
            ["inferred"] => (None, parse(body)?),
            ["always", name] if is_name(name) => (Some(name), parse(body)?),
            ["never", name] if is_name(name) => (Some(name), not(parse(body)?)),
            _ => return Err(expected.to_owned()),
        };
        let is_lemma = lemma_name.is_some();
        let name = lemma_name.map_or_else(|| self.name_for_invariant(setting), |name| format!("the lemma `{name}`"));
        if self.invariants.iter().any(|kept| kept.name == name) {
            return Err(format!("{name} is there twice"));
        }
        Ok(KeptInvariant { line, name, condition, is_lemma, is_proved: false, obstacle: None })
    }

    /// Returns the next name `inferred_N` that no rule has.
    pub(crate) fn name_for_invariant(&mut self, setting: &Setting<'_>) -> String {
        loop {
            self.last_number += 1;
            let name = format!("inferred_{}", self.last_number);
            if setting.system_with_logs.rules.iter().all(|rule| rule.name.text != name) {
                return name;
            }
        }
    }
}

/// Reads ` name: state, measure, ...;`. Returns the index of the rule, and its measures. The word `state` is left
/// out, because every rank has the row's state.
fn read_rank(setting: &Setting<'_>, text: &str) -> Result<(usize, Vec<String>), String> {
    let expected = "expected `rank name: state, measure, ...;`";
    let (name, measures) = text.strip_suffix(';').and_then(|text| text.split_once(':')).ok_or(expected)?;
    let is_named = |rule: &Rule| rule.name.text == name.trim() && rule.kind == RuleKind::Eventually;
    let rule = setting.declared_system.rules.iter().position(is_named);
    let rule = rule.ok_or_else(|| format!("no `eventually` rule is called `{}`", name.trim()))?;
    Ok((rule, measures.split(',').map(str::trim).filter(|it| *it != "state").map(str::to_owned).collect()))
}

/// Adds a line of a path to its run: `from 1`, `wait 5` or `Pay {"id":1}`.
fn read_step(setting: &Setting<'_>, text: &str, run: &mut Run) -> Result<(), String> {
    let system = setting.declared_system;
    let (word, rest) = text.split_once([' ', '\t']).unwrap_or((text, ""));
    if run.steps.len() >= MAX_STEPS {
        return Err(format!("a path has at most {MAX_STEPS} steps"));
    }

    match word {
        "from" => run.first = rest.trim().parse().map_err(|_| "expected the number of a first world")?,
        "wait" => run.steps.push(RunStep::Wait(rest.trim().parse().map_err(|_| "expected milliseconds")?)),
        name => {
            let inputs: serde_json::Value =
                serde_json::from_str(rest).map_err(|error| format!("the inputs are no JSON: {error}"))?;
            let (id, input) =
                wire::decode_command(system, serde_json::json!({ name: inputs })).map_err(|error| error.to_string())?;

            // No server sends a command that mixes the keys of several tenants (customers), but it could break a
            // rule. One with `from` is safe, as a run executes it only if a message has these inputs.
            if has_several_tenants(system, id, &input) && system.command(id).from.is_none() {
                return Err("the inputs have several tenants".to_owned());
            }
            run.steps.push(RunStep::Command(id, input));
        }
    }
    Ok(())
}
