//! Asks the solver about one step.
//!
//! A *question* is a list of formulas, such as "the row is `Copying` before the step" and "the step lowers `done`". All
//! questions share one script, which admits every world that satisfies the proved claims. The *certificate* is a script
//! that repeats the questions whose answer was "impossible".

use super::formulas::RowFormulas;
use crate::evidence::Setting;
use crate::induction::solver::{SmtSolver, SolverAnswer, SolverError, Tactic, UNLIMITED_WORK};
use selvedge_smt::encoding::{and, question};
use selvedge_spec::ir::CommandId;
use std::collections::BTreeSet;

/// The work for most questions, in the solver's units.
const QUESTION_WORK: u32 = 300_000;

/// The work for each case of a question for which [`QUESTION_WORK`] was not enough.
const CASE_WORK: u32 = 1_000_000;

/// The work for all questions of one attempt.
const ATTEMPT_WORK: u64 = 60_000_000;

/// The questions that may still be asked.
#[derive(Clone, Copy)]
pub(super) struct QuestionBudget {
    questions: usize,
    /// The work for all of them together.
    work: u64,
    /// True if a question that needs more work is asked again in *cases*: for each outcome, and for no step at all.
    splits_hard_questions: bool,
}

impl QuestionBudget {
    /// The budget of an attempt at a proof. It splits hard questions: a caller asks for examples until there is none,
    /// and that last question is often far harder than those before it.
    pub(super) const FOR_PROOF: Self = Self { questions: 1_500, work: ATTEMPT_WORK, splits_hard_questions: true };

    /// The budget of an attempt with all rows in sight, whose questions are far longer.
    pub(super) const ACROSS_ROWS: Self = Self { questions: 600, work: ATTEMPT_WORK / 5, ..Self::FOR_PROOF };

    /// The budget for questions that are not worth a second try.
    pub(super) fn brief(questions: usize) -> Self {
        Self { questions, work: ATTEMPT_WORK, splits_hard_questions: false }
    }

    fn is_used_up(self) -> bool {
        self.questions == 0 || self.work == 0
    }
}

/// The reason why an attempt ends without a result.
pub(super) enum Abort {
    /// The solver has failed, or a limit of the check is reached.
    Solver(SolverError),
    /// A question was too hard, or there were too many.
    GaveUp,
}

impl From<SolverError> for Abort {
    fn from(reason: SolverError) -> Self {
        Self::Solver(reason)
    }
}

enum ExampleAnswer {
    /// The solver has proved that there is no example.
    Impossible,
    /// It has an example, or has given up.
    Possible {
        /// The values of the terms in an example; `None` if the solver has none.
        values: Option<Vec<i128>>,
        needs_more_work: bool,
    },
}

/// Commands that the solver has received.
enum Sent {
    Definitions(String),
    /// The assertions of a question without an example.
    Refuted(String),
}

pub(super) struct RowQuestions<'a> {
    solver: SmtSolver<'a>,
    pub(super) formulas: RowFormulas<'a>,
    /// The commands on which a proof could not rely, because a deadline of theirs may lie beyond the end of the clock.
    pub(super) too_late: BTreeSet<CommandId>,
    /// The [hypotheses](RowFormulas::hypotheses) for the definitions that the solver has received.
    hypotheses: String,
    /// What a proof may rest on, in the order in which the solver has received it.
    transcript: Vec<Sent>,
    budget: QuestionBudget,
    /// The work that the solver has done since it started.
    spent: u64,
}

impl<'a> RowQuestions<'a> {
    pub(super) fn new(setting: &Setting<'a>, formulas: RowFormulas<'a>) -> Result<Self, SolverError> {
        let mut solver = SmtSolver::start(setting.options, setting.started)?;
        solver.execute(&(solver.reset(UNLIMITED_WORK) + &Tactic::Triggers.settings()))?;
        let budget = QuestionBudget::FOR_PROOF;
        let too_late = BTreeSet::new();
        Ok(Self { solver, formulas, too_late, hypotheses: String::new(), transcript: Vec::new(), budget, spent: 0 })
    }

    /// Gives the next questions a budget, in place of what is left of the previous one.
    pub(super) fn start_budget(&mut self, budget: QuestionBudget) {
        self.budget = budget;
    }

    pub(super) fn questions_left(&self) -> usize {
        self.budget.questions
    }

    /// Returns the error of an earlier question, if there was one.
    pub(super) fn check(&self) -> Result<(), SolverError> {
        self.solver.check()
    }

    /// Leaves the questions so far out of the certificate.
    pub(super) fn clear_certificate(&mut self) {
        self.transcript.retain(|sent| matches!(sent, Sent::Definitions(_)));
    }

    /// Returns false if no world and no step satisfy all these formulas.
    pub(super) fn is_possible(&mut self, parts: &[String]) -> Result<bool, Abort> {
        Ok(self.example(parts, &[])?.is_some())
    }

    /// Returns the values of some terms for a world and a step that may satisfy all these formulas. True is 1.
    pub(super) fn example(&mut self, parts: &[String], terms: &[String]) -> Result<Option<Vec<i128>>, Abort> {
        if self.formulas.is_unsupported() || self.budget.is_used_up() {
            return Err(Abort::GaveUp);
        }
        self.budget.questions -= 1;

        let definitions = self.formulas.take_definitions();
        if !definitions.is_empty() {
            self.solver.execute(&definitions)?;
            self.transcript.push(Sent::Definitions(definitions));
            self.hypotheses = self.formulas.hypotheses();
        }

        let mut answer = self.ask(&and(parts), terms, QUESTION_WORK)?;
        if self.budget.splits_hard_questions && matches!(answer, ExampleAnswer::Possible { needs_more_work: true, .. })
        {
            answer = self.ask_in_cases(parts, terms)?;
        }
        match answer {
            ExampleAnswer::Impossible => Ok(None),
            ExampleAnswer::Possible { values: Some(values), .. } => Ok(Some(values)),
            ExampleAnswer::Possible { values: None, .. } => Err(Abort::GaveUp),
        }
    }

    /// Asks about one outcome at a time, which is far easier than all at once. The cases cover all steps.
    fn ask_in_cases(&mut self, parts: &[String], terms: &[String]) -> Result<ExampleAnswer, SolverError> {
        for case in self.formulas.step_on(self.formulas.waiting).cases() {
            let answer = self.ask(&and(&[parts, &[case]].concat()), terms, CASE_WORK)?;
            if matches!(answer, ExampleAnswer::Possible { .. }) {
                return Ok(answer);
            }
        }
        Ok(ExampleAnswer::Impossible)
    }

    fn ask(&mut self, formula: &str, terms: &[String], work: u32) -> Result<ExampleAnswer, SolverError> {
        let assertion = format!("(push)\n{}(assert {formula})\n", self.hypotheses);
        // A limit that stayed would apply to the whole scope.
        let check = format!("(set-option :rlimit {work})\n(check-sat)\n(set-option :rlimit 0)");
        let verdict = self.solver.ask(&format!("{assertion}{check}"))?;

        let answer = match verdict {
            SolverAnswer::Unsat => ExampleAnswer::Impossible,
            // After `unknown` the solver mostly has a world that satisfies all but the laws of lists.
            SolverAnswer::Sat | SolverAnswer::Unknown => {
                let needs_more_work = verdict == SolverAnswer::Unknown && self.solver.has_used_up_work()?;
                let terms: Vec<_> = terms.iter().map(String::as_str).collect();
                ExampleAnswer::Possible { values: self.solver.evaluate_all(&terms), needs_more_work }
            }
        };
        self.solver.execute("(pop)")?;
        self.charge_work()?;

        if verdict == SolverAnswer::Unsat {
            self.transcript.push(Sent::Refuted(assertion));
        }
        Ok(answer)
    }

    /// Takes the work since the last question from the budget.
    fn charge_work(&mut self) -> Result<(), SolverError> {
        let spent = self.solver.spent_work()?;
        self.budget.work = self.budget.work.saturating_sub(spent.saturating_sub(self.spent));
        self.spent = spent;
        Ok(())
    }

    /// Returns the commands that repeat the refuted questions.
    pub(super) fn certificate(&self, rule: &str) -> String {
        let mut text = format!("(reset)\n{}", Tactic::Triggers.settings());
        let mut number = 0;
        for sent in &self.transcript {
            match sent {
                Sent::Definitions(definitions) => text += definitions,
                Sent::Refuted(assertions) => {
                    number += 1;
                    let question = question("unsat", &format!("step {number} of the rank for {rule}"));
                    text += &format!("{assertions}{question}(pop)\n");
                }
            }
        }
        text
    }
}
