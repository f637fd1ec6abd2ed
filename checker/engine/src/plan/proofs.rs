//! Proofs by induction, for callers that search in their own way, such as `selvedge migrate`.
//!
//! | function | messages | result | if the induction refuses the declaration |
//! |---|---|---|---|
//! | [`prove_by_induction`] | are ignored | the result for each rule | each rule fails |
//! | [`prove_with_invariants`] | are followed | also the invariants that the proofs need | each rule fails |
//! | [`all_invariants`] | are followed | all invariants that it can prove | an error |

use super::filter::MethodFilter;
use super::rounds::{Round, Workspace, with_workspace};
use super::solver_methods::infer;
use crate::declaration::{CommandError, Declaration};
use crate::entity_reads::EntityReads;
use crate::evidence::{Evidence, Purpose};
use crate::induction::{Guesses, needed_invariants, prove_guesses};
use crate::ledger::InductionFailure;
use crate::options::Options;
use crate::report::row_limits_text;
use crate::rules::RuleId;
use selvedge_report::declaration::with_system;
use selvedge_spec::ir::{Expr, LoweredSystem, Rule, RuleBody, System};
use selvedge_spec::print::Printer;

/// The methods of a check that add nothing to a proof by induction, or only at a high price.
const NEEDLESS_METHODS: [&str; 5] = ["arrangements", "paths", "ranks", "hangs", "runs:5"];

/// The result of an induction for one rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Induction {
    /// The rule holds for every value and any number of rows.
    Proved,
    /// The rule is not proved. It may still hold.
    Failed {
        /// The obstacle, if the rule is of a kind that induction can prove.
        reason: String,
        /// The integers of a step that breaks the rule, from a world that may be unreachable.
        numbers: Vec<i64>,
        /// True if some construct of the rule or of a step has no encoding for the solver.
        is_unsupported: bool,
    },
}

/// Tries to prove each declared rule by induction, from the first worlds of the bound that the options name. It infers
/// the invariants that the rules need. A command with `from` or `reads` can come with any inputs.
///
/// # Errors
/// If the solver is missing or fails, or a limit ends the work. Nothing is proved then.
pub fn prove_by_induction(declaration: &Declaration, options: &Options) -> Result<Vec<Induction>, String> {
    let task = ProofTask::new(Inference::Plain);
    let declaration = with_system(declaration, with_any_inputs(&declaration.system));
    prove_with_invariants(&declaration, options, task).map(|proofs| proofs.rules)
}

/// Returns a system in which any client can send any command with any inputs. That only adds runs.
fn with_any_inputs(written: &System) -> LoweredSystem {
    let mut system = System { whole: None, ..written.clone() };
    for command in &mut system.commands {
        command.from = None;
        command.reads.clear();
    }
    LoweredSystem::without_messages(system)
}

/// The guesses that an induction may try.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Inference {
    /// No guesses.
    None,
    /// No guesses, but the invariants of the proof file.
    Kept,
    /// Also guesses about one row. A rule that they leave open is often false.
    Plain,
    /// All that `selvedge check` tries.
    Wide,
}

/// The rules to prove, and the invariants that their proofs may use.
#[derive(Clone, Copy)]
#[expect(missing_debug_implementations, reason = "it consists of functions")]
pub struct ProofTask<'a> {
    /// The range of invariants to guess.
    pub inference: Inference,
    /// True for the rules whose proofs matter. The others are lemmas.
    pub is_goal: &'a dyn Fn(&Rule) -> bool,
    /// True for the invariants that the proofs should do without where they can.
    pub is_costly: &'a dyn Fn(&Expr) -> bool,
    /// True for the conditions about worlds that the proofs must neither claim nor assume.
    pub is_forbidden: &'a dyn Fn(&Expr) -> bool,
}

impl ProofTask<'_> {
    /// The task to prove all rules, with any invariants.
    #[must_use]
    pub fn new(inference: Inference) -> Self {
        Self { inference, is_goal: &|_| true, is_costly: &|_| false, is_forbidden: &|_| false }
    }
}

/// The results of an induction.
#[derive(Clone, Debug)]
pub struct Proofs {
    /// The result for each declared rule.
    pub rules: Vec<Induction>,
    /// Conditions that are inductive together. If a world satisfies them and has its types and facts, the proved goals
    /// hold in it and in all later worlds.
    pub invariants: Vec<Expr>,
    /// The further such conditions that read emitted messages or outside rows, as text.
    pub beyond_service: Vec<String>,
    /// The limits on the numbers of rows with which the sums of the proofs are exact, in words.
    pub row_limits: Option<String>,
    /// True if the built-in rule `timers_advance` is proved too. It may need further invariants.
    pub timers_advance: bool,
}

impl Proofs {
    /// The results for some rules of which none can be proved.
    #[must_use]
    pub fn none(rules: usize, reason: String) -> Self {
        let failed = Induction::Failed { reason, numbers: Vec::new(), is_unsupported: false };
        Self {
            rules: vec![failed; rules],
            invariants: Vec::new(),
            beyond_service: Vec::new(),
            row_limits: None,
            timers_advance: false,
        }
    }
}

/// Proves rules like [`prove_by_induction`], but follows messages, and also returns the invariants of the proofs.
///
/// # Errors
/// As [`prove_by_induction`].
pub fn prove_with_invariants(
    declaration: &Declaration,
    options: &Options,
    task: ProofTask<'_>,
) -> Result<Proofs, String> {
    with_task(declaration, options, task, |attempt| proofs(attempt, task))
        .unwrap_or_else(|refusal| Ok(Proofs::none(declaration.lowered.rules.len(), refusal.message)))
}

/// Returns the wanted conditions that induction proves, whether or not a rule needs them. The candidates are the rules
/// about worlds, and the guesses about one row ([`Inference::Plain`]).
///
/// # Errors
/// As [`prove_by_induction`], and if the induction refuses the declaration.
pub fn all_invariants(
    declaration: &Declaration,
    options: &Options,
    is_wanted: &dyn Fn(&Expr) -> bool,
) -> Result<Vec<Expr>, String> {
    let mut system = (*declaration.lowered).clone();
    system.rules.retain(|rule| matches!(rule.body, RuleBody::World(_)));
    let own = with_system(declaration, system);

    let proved = with_task(&own, options, ProofTask::new(Inference::None), |attempt| {
        // The rows of the runs refute most guesses cheaply.
        attempt.runs().explore();
        attempt.runs().run_at_least_once();
        prove_guesses(attempt.evidence, is_wanted)
    });
    proved.map_err(|refusal| refusal.message)?
}

/// Begins an attempt for a task.
fn with_task<T>(
    declaration: &Declaration,
    options: &Options,
    task: ProofTask<'_>,
    work: impl FnOnce(&mut Workspace<'_, '_>) -> T,
) -> Result<T, CommandError> {
    let rules = &declaration.system.rules;
    let purpose = Purpose::Proofs {
        selected: &|name| rules.iter().any(|rule| rule.name.text == name && (task.is_goal)(rule)),
        reads_proof_file: task.inference != Inference::None,
        is_forbidden: task.is_forbidden,
    };
    let omitted = &NEEDLESS_METHODS.map(str::to_owned);
    let filter = MethodFilter { omits_derived_bounds: true, only_proves: false, omitted };
    with_workspace(declaration, options, purpose, filter, work)
}

/// Carries out a task, and collects its results.
fn proofs(attempt: &mut Workspace<'_, '_>, task: ProofTask<'_>) -> Result<Proofs, String> {
    let may_pause = false;
    attempt.solver.prover.induce(attempt.evidence, may_pause);
    match task.inference {
        Inference::Plain if attempt.evidence.open().has_safety() => {
            attempt.runs().follow_kept_paths();
            attempt.runs().explore();
            infer(attempt, Guesses::OneRow);
            infer(attempt, Guesses::Polyhedra);
        }
        Inference::Wide => {
            attempt.apply_methods(|evidence, _, round| round <= Round::Wide && evidence.open().has_safety());
        }
        Inference::None | Inference::Kept | Inference::Plain => {}
    }

    let evidence = &mut *attempt.evidence;
    let prover = &mut attempt.solver.prover;
    let timers_advance = evidence.setting.declared_system.has_timers() && prover.proves_timers_advance(evidence);
    // After a try with the proof file alone, the caller has further ones, which explain a failure.
    if task.inference != Inference::Kept {
        prover.explain(evidence);
    }
    prover.check(evidence)?;

    // Proofs reason about the declared entities and about further ones, which log the messages.
    let system = evidence.setting.system_with_logs;
    let rules: Vec<_> = (0..system.rules.len()).map(|rule| result_of_rule(evidence, RuleId::declared(rule))).collect();

    let mut results = system.rules.iter().zip(&rules);
    let has_proved_goal = results.any(|(rule, result)| (task.is_goal)(rule) && *result == Induction::Proved);
    let needed = if has_proved_goal { needed_invariants(evidence, prover, task.is_costly) } else { Vec::new() };

    let (beyond, invariants): (Vec<_>, Vec<_>) = needed.into_iter().partition(|it| reads_beyond_service(system, it));
    let beyond_service = beyond.iter().map(|invariant| Printer::new(system).expr(invariant)).collect();
    Ok(Proofs { rules, invariants, beyond_service, row_limits: row_limits_text(evidence.ledger), timers_advance })
}

fn result_of_rule(evidence: &Evidence<'_>, rule: RuleId) -> Induction {
    if evidence.ledger.proof(rule).is_some() {
        return Induction::Proved;
    }

    let failure = evidence.ledger[rule].gaps().induction.as_ref();
    let numbers = failure.iter().flat_map(|failure| &failure.numbers);
    Induction::Failed {
        reason: failure.map(|failure| failure.description.clone()).unwrap_or_default(),
        numbers: numbers.filter_map(|number| i64::try_from(*number).ok()).collect(),
        is_unsupported: failure.is_some_and(|failure| failure.cause == InductionFailure::UnsupportedConstruct),
    }
}

/// Returns true if an invariant reads the rows of an outside system, or the hidden rows for messages.
fn reads_beyond_service(system: &System, invariant: &Expr) -> bool {
    let mut reads = EntityReads::default();
    reads.expr(invariant);
    reads.0.iter().any(|entity| system.is_outside(*entity) || system.is_hidden(*entity))
}
