//! Asks the solver about one row and one step, for the proof of a liveness rule.
//!
//! A *question* is a list of formulas, such as "the row is `Copying` before the step" and "the step lowers `done`".
//! Methods like `holds` and `number` build its parts as SMT-LIB text, and `example` asks it. The *certificate* is a
//! script that repeats the questions whose answer was "impossible".
//!
//! All questions share one script, which admits every world that satisfies the proved claims about that row. Each question
//! adds formulas that are true of the worlds and steps that it is about. So "impossible" is a proof, and an example is a hint.

use crate::evidence::Setting;
use crate::induction::claims::InductiveClaim;
use crate::induction::solver::{SmtSolver, SolverAnswer, Tactic};
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::row_step::RowStep;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::encoding::{LOGIC, and, question};
use selvedge_spec::ir::{EntityId, Expr, Root};
use std::collections::BTreeMap;

/// The work for most questions, in the solver's units.
const QUESTION_WORK: u32 = 300_000;

/// The work for each case of a question for which [`QUESTION_WORK`] was not enough.
const CASE_WORK: u32 = 1_000_000;

/// The work for all questions of one attempt.
const ATTEMPT_WORK: u64 = 60_000_000;

/// The questions that may still be asked.
#[derive(Clone, Copy)]
pub(super) struct QuestionBudget {
    pub(super) questions: usize,
    /// The work for all of them together.
    work: u64,
    /// True if a question that needs more work is asked again in *cases*: for each outcome, and for no step at all.
    splits_hard_questions: bool,
}

impl QuestionBudget {
    /// The budget of an attempt at a proof. It splits hard questions: a caller asks for examples until there is none,
    /// and that last question is often far harder than those before it.
    pub(super) const FOR_PROOF: Self = Self { questions: 1_500, work: ATTEMPT_WORK, splits_hard_questions: true };

    /// The budget for questions that are not worth a second try.
    pub(super) fn brief(questions: usize) -> Self {
        Self { questions, work: ATTEMPT_WORK, splits_hard_questions: false }
    }
}

/// The reason why an attempt ends without a result.
pub(super) enum Abort {
    /// The solver has failed, or a limit of the check is reached.
    Solver(String),
    /// A question was too hard, or there were too many.
    GaveUp,
}

impl From<String> for Abort {
    fn from(reason: String) -> Self {
        Self::Solver(reason)
    }
}

/// An expression on the row before or after the step.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct ExprInStep {
    expr: Expr,
    is_after: bool,
}

impl ExprInStep {
    fn new(expr: &Expr, moment: Moment) -> Self {
        Self { expr: expr.clone(), is_after: moment == Moment::After }
    }
}

struct QuestionResult {
    /// False if the solver has proved that there is no example.
    is_possible: bool,
    needs_more_work: bool,
    /// The values of the terms in an example.
    values: Option<Vec<i128>>,
}

pub(super) struct RowQuestions<'a> {
    solver: SmtSolver<'a>,
    script: SmtScript<'a>,
    pub(super) step: RowStep,
    /// The name of the formula for each condition and its value.
    names: BTreeMap<(ExprInStep, bool), String>,
    /// The name of the term for each number.
    numbers: BTreeMap<ExprInStep, String>,
    /// The name for each formula that many questions have.
    abbreviations: BTreeMap<String, String>,
    /// The part of the script that the solver has received.
    sent: String,
    /// The questions without an example, on which a proof may rest.
    refuted: Vec<String>,
    /// The caller sets this before each attempt, and `example` uses it up.
    pub(super) budget: QuestionBudget,
    /// The work that the solver has done since it started.
    spent: u64,
}

impl<'a> RowQuestions<'a> {
    /// Returns `None` if a step on the entity has no encoding.
    pub(super) fn new(
        setting: &Setting<'a>,
        entity: EntityId,
        proved: &[InductiveClaim<'a>],
    ) -> Result<Option<Self>, String> {
        let mut script = SmtScript::untyped(setting.places, None);
        let step = script.step_on_row(entity);
        if script.unsupported.is_some() {
            return Ok(None);
        }

        let exists = script.condition(&Expr::Exists(Root::Row, true), true, &step.scope(Moment::Before));
        for claim in proved {
            if let Some(formula) = script.attempt(|script| claim.assumption_for_row(script, &step)).flatten() {
                script.assert(&format!("(=> {exists} {formula})"));
            }
        }

        let mut solver = SmtSolver::start(setting.options, setting.started)?;
        solver.execute(&(solver.reset(0) + &Tactic::Triggers.settings()))?;
        Ok(Some(Self {
            solver,
            script,
            step,
            names: BTreeMap::new(),
            numbers: BTreeMap::new(),
            abbreviations: BTreeMap::new(),
            sent: String::new(),
            refuted: Vec::new(),
            budget: QuestionBudget::FOR_PROOF,
            spent: 0,
        }))
    }

    /// Leaves the questions so far out of the certificate.
    pub(super) fn clear_certificate(&mut self) {
        self.refuted.clear();
    }

    /// States that a condition on the row is true.
    pub(super) fn holds(&mut self, condition: &Expr, moment: Moment) -> String {
        self.condition(condition, true, moment)
    }

    /// States that a condition on the row is false.
    pub(super) fn fails(&mut self, condition: &Expr, moment: Moment) -> String {
        self.condition(condition, false, moment)
    }

    /// States that a condition on the row has a value.
    fn condition(&mut self, condition: &Expr, value: bool, moment: Moment) -> String {
        let key = (ExprInStep::new(condition, moment), value);
        if let Some(name) = self.names.get(&key) {
            return name.clone();
        }

        let formula = self.script.condition(condition, value, &self.step.scope(moment));
        let name = self.script.named_formula(&formula);
        self.names.insert(key, name.clone());
        name
    }

    /// States that the row exists.
    pub(super) fn exists(&mut self, moment: Moment) -> String {
        self.holds(&Expr::Exists(Root::Row, true), moment)
    }

    /// States that the row does not exist.
    pub(super) fn is_absent(&mut self, moment: Moment) -> String {
        self.fails(&Expr::Exists(Root::Row, true), moment)
    }

    /// Returns the term for a number of the row.
    pub(super) fn number(&mut self, number: &Expr, moment: Moment) -> String {
        let key = ExprInStep::new(number, moment);
        if let Some(name) = self.numbers.get(&key) {
            return name.clone();
        }

        let term = self.script.number(number, &self.step.scope(moment));
        let name = self.script.named_number(&term);
        self.numbers.insert(key, name.clone());
        name
    }

    /// Returns a name for a formula. Z3 takes longer to read most questions than to answer them.
    pub(super) fn abbreviated(&mut self, formula: String) -> String {
        self.abbreviations.entry(formula).or_insert_with_key(|formula| self.script.named_formula(formula)).clone()
    }

    /// Returns false if no world and no step satisfy all these formulas.
    pub(super) fn is_possible(&mut self, parts: &[String]) -> Result<bool, Abort> {
        Ok(self.example(parts, &[])?.is_some())
    }

    /// Returns the values of some terms for a world and a step that may satisfy all these formulas. True is 1.
    pub(super) fn example(&mut self, parts: &[String], terms: &[String]) -> Result<Option<Vec<i128>>, Abort> {
        if self.script.unsupported.is_some() || self.budget.questions == 0 || self.budget.work == 0 {
            return Err(Abort::GaveUp);
        }
        self.budget.questions -= 1;

        let definitions = std::mem::take(&mut self.script.text);
        self.sent += &definitions;
        if !definitions.is_empty() {
            self.solver.execute(&definitions)?;
        }

        let mut answer = self.ask(&and(parts), terms, QUESTION_WORK)?;
        if answer.needs_more_work && self.budget.splits_hard_questions {
            // One outcome at a time is far easier than all at once.
            for case in self.step.cases() {
                answer = self.ask(&and(&[parts, &[case]].concat()), terms, CASE_WORK)?;
                if answer.is_possible {
                    break;
                }
            }
        }
        if answer.is_possible { answer.values.map(Some).ok_or(Abort::GaveUp) } else { Ok(None) }
    }

    fn ask(&mut self, formula: &str, terms: &[String], work: u32) -> Result<QuestionResult, String> {
        let assertion = format!("(push)\n(assert {formula})\n");
        // A limit that stayed would apply to the whole scope.
        let check = format!("(set-option :rlimit {work})\n(check-sat)\n(set-option :rlimit 0)");
        let answer = self.solver.ask(&format!("{assertion}{check}"))?;
        self.solver.check_time()?;

        // After `unknown` the solver mostly has a world that satisfies all but the laws of lists.
        let is_possible = answer != SolverAnswer::Unsat;
        let needs_more_work = answer == SolverAnswer::Unknown && self.solver.has_used_up_work()?;
        let terms: Vec<_> = terms.iter().map(String::as_str).collect();
        let values = if is_possible { self.solver.evaluate_all(&terms) } else { None };
        self.solver.execute("(pop)")?;

        let earlier = std::mem::replace(&mut self.spent, self.solver.spent_work()?);
        self.budget.work = self.budget.work.saturating_sub(self.spent.saturating_sub(earlier));

        if !is_possible {
            self.refuted.push(assertion);
        }
        Ok(QuestionResult { is_possible, needs_more_work, values })
    }

    /// Returns the commands that repeat the refuted questions.
    pub(super) fn certificate(&self, rule: &str) -> String {
        let script = self.sent.strip_prefix(LOGIC).unwrap_or(&self.sent);
        let mut text = format!("(reset)\n{}{LOGIC}{script}", Tactic::Triggers.settings());
        for (number, assertion) in (1..).zip(&self.refuted) {
            text +=
                &format!("{assertion}{}(pop)\n", question("unsat", &format!("step {number} of the rank for {rule}")));
        }
        text
    }
}
