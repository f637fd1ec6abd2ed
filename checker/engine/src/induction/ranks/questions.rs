//! Asks the solver about one row and one step.
//!
//! All questions share one script, which admits every world that satisfies the proved claims about that row. Each question
//! adds formulas that are true of the worlds and steps that it is about. So "impossible" is a proof, and an example is a hint.

use crate::evidence::Setting;
use crate::induction::claims::InductiveClaim;
use crate::induction::solver::{SmtSolver, Tactic};
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::row_step::RowStep;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::encoding::{LOGIC, and, question};
use selvedge_spec::ir::{EntityId, Expr, Root};
use std::collections::BTreeMap;

/// The work for one question, in the solver's units.
const QUESTION_WORK: u32 = 300_000;

/// The most questions of one attempt.
const MAX_QUESTIONS: usize = 1_500;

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

pub(super) struct RowQuestions<'a> {
    solver: SmtSolver<'a>,
    script: SmtScript<'a>,
    pub(super) step: RowStep,
    /// The name for each condition, at `After` or not, with each value.
    names: BTreeMap<(Expr, bool, bool), String>,
    /// The part of the script that the solver has received.
    sent: String,
    /// The questions of this attempt without an example.
    refuted: Vec<String>,
    asked: usize,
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
            sent: String::new(),
            refuted: Vec::new(),
            asked: 0,
        }))
    }

    /// Forgets the questions so far, and renews the budget.
    pub(super) fn begin_attempt(&mut self) {
        self.refuted.clear();
        self.asked = 0;
    }

    /// States that a condition on the row has a value.
    pub(super) fn condition(&mut self, condition: &Expr, value: bool, moment: Moment) -> String {
        let key = (condition.clone(), moment == Moment::After, value);
        if let Some(name) = self.names.get(&key) {
            return name.clone();
        }

        let formula = self.script.condition(condition, value, &self.step.scope(moment));
        let name = self.script.named_formula(&formula);
        self.names.insert(key, name.clone());
        name
    }

    pub(super) fn exists(&mut self, value: bool, moment: Moment) -> String {
        self.condition(&Expr::Exists(Root::Row, true), value, moment)
    }

    /// Returns the term for a number of the row.
    pub(super) fn number(&mut self, number: &Expr, moment: Moment) -> String {
        self.script.number(number, &self.step.scope(moment))
    }

    /// Returns false if no world and no step satisfy all these formulas.
    pub(super) fn is_possible(&mut self, parts: &[String]) -> Result<bool, Abort> {
        Ok(self.example(parts, &[])?.is_some())
    }

    /// Returns the values of some terms for a world and a step that may satisfy all these formulas. True is 1.
    pub(super) fn example(&mut self, parts: &[String], terms: &[String]) -> Result<Option<Vec<i128>>, Abort> {
        self.asked += 1;
        if self.script.unsupported.is_some() || self.asked > MAX_QUESTIONS {
            return Err(Abort::GaveUp);
        }

        let definitions = std::mem::take(&mut self.script.text);
        self.sent += &definitions;
        let assertion = format!("(push)\n(assert {})\n", and(parts));
        let check = format!("(set-option :rlimit {QUESTION_WORK})\n(check-sat)\n(set-option :rlimit 0)");
        let answer = self.solver.ask(&format!("{definitions}{assertion}{check}"))?;
        self.solver.check_time()?;

        // After `unknown` the solver mostly has a world that satisfies all but the laws of lists.
        let terms: Vec<_> = terms.iter().map(String::as_str).collect();
        let values = if answer == Some(false) { None } else { Some(self.solver.evaluate_all(&terms)) };
        self.solver.execute("(pop)")?;

        if values.is_none() {
            self.refuted.push(assertion);
        }
        values.map(|values| values.ok_or(Abort::GaveUp)).transpose()
    }

    /// Returns the commands that repeat the proofs of this attempt.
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
