//! The rules of a phased system.
//!
//! A *phased system* executes old commands, then the *step* that converts the stored rows, and then new commands. Each
//! command has *gates*: extra first outcomes, which answer while its code does not run and shift the ids of the
//! declared outcomes.
//!
//! ```text
//! Old --step--> Converted --commit--> Both --the old code stops--> New
//!                   ^                  |
//!                   +---- Written <----+
//! ```
//!
//! Old code runs in `Old` and `Both`, and new code in `Both` and `New`. Offline there is no `Both`, and the commit
//! leads to `New`. The loop exists only with a *backfill*, which converts rows while the old code runs: an old command
//! writes (`Written`), triggers convert its rows (`Converted`), and that commits.
//!
//! | rules | apply | condition |
//! |---|---|---|
//! | about worlds | in `Converted`, `Both` and `New` | `has_started` |
//! | about runs | in `Both` and `New` | `new_code_runs` |
//! | over steps | to a command that ends in `Both`, `New` or `Written` | `new_code_runs`, or in `Written` |
//!
//! So `always P` becomes `always (has_started implies P)`.
//!
//! The commit needs *legal* rows, which satisfy the constraints of the new schema (`new_legal`). Nobody ever sees a
//! world in `Converted` with an illegal row, so `has_started` is false there. The exception is an induction without
//! `--unproved`, which proves `P` for all worlds in `Converted`, because that stronger claim is simpler for the solver.

use super::advance::{BOTH, CONVERTED, SWITCHED_OUTCOME, WRITTEN, advance_command};
use super::{FALSE, Phases};
use crate::migrate::backfill;
use crate::migrate::legal::{condition_of_rule, legal_row};
use crate::migrate::namesakes::{Namesake, namesake};
use selvedge_spec::ir::{
    CommandId, Expr, Fairness, Name, OutcomeId, Root, Rule, RuleBody, RuleKind, RunBody, SpanId, StepBody, System,
};

impl Phases<'_> {
    /// A rule of the new version, restricted to the time from the step on.
    pub(in crate::migrate) fn rule(&self, rule: &Rule) -> Rule {
        let (kind, body) = match &rule.body {
            RuleBody::Step(step) => (RuleKind::Always, RuleBody::Step(self.step_rule(step, rule.kind))),
            RuleBody::Run(run) => (rule.kind, RuleBody::Run(self.run_rule(run))),
            _ => {
                // A rule that is no invariant becomes false, so that it cannot be established by mistake.
                let claim = condition_of_rule(rule).unwrap_or(FALSE);
                return always(rule.name.as_str(), self.has_started(), claim);
            }
        };
        Rule { kind, body, within: Vec::new(), ..rule.clone() }
    }

    fn step_rule(&self, step: &StepBody, kind: RuleKind) -> StepBody {
        // With a backfill, an old command that writes ends in the phase `Written`.
        let is_judged = if self.union.has_backfill() {
            Expr::Any(vec![self.new_code_runs(), self.is_in([WRITTEN])])
        } else {
            self.new_code_runs()
        };
        let mut premise = vec![is_judged];
        // The new code can have based a command only on a row that it can read.
        if step.reads_basis() {
            premise.push(legal_row(self.union.new, step.entity, &Root::Basis));
        }

        let claim =
            if kind == RuleKind::Always { step.condition.clone() } else { Expr::Not(step.condition.clone().into()) };
        let condition = Expr::Implies(Expr::All(premise).into(), claim.into());
        StepBody { condition, outcome: step.outcome.map(|it| self.after_gates(it)), ..step.clone() }
    }

    fn run_rule(&self, run: &RunBody) -> RunBody {
        let mut restricted = self.while_new_code_runs(run);
        for fair in &mut restricted.fair {
            fair.outcome = fair.outcome.map(|it| self.after_gates(it));
            fair.alternatives.iter_mut().for_each(|(_, outcome)| *outcome = outcome.map(|it| self.after_gates(it)));
        }
        restricted.fair.extend(self.fairness_of_migration());
        restricted
    }

    /// Lets the conditions of a rule about runs hold only while the new code runs. A run in which the step fails on an
    /// illegal row never starts that code, so it counts as having reached the goal.
    fn while_new_code_runs(&self, run: &RunBody) -> RunBody {
        let mut restricted = run.clone();
        let nested = restricted.nested.iter_mut().flat_map(|it| it.trigger.iter_mut().chain([&mut it.condition]));
        for condition in restricted.premise.iter_mut().chain(nested).chain([&mut restricted.goal]) {
            *condition = Expr::All(vec![self.new_code_runs(), condition.clone()]);
        }
        let has_failed = Expr::All(vec![self.is_in([CONVERTED]), Expr::Not(self.new_legal.clone().into())]);
        restricted.goal = Expr::Any(vec![restricted.goal, has_failed]);
        restricted
    }

    /// The fairness that each run has: a new timer that stays due fires, and the migration does not stop halfway.
    fn fairness_of_migration(&self) -> Vec<Fairness> {
        let weak =
            |command| Fairness { strong: false, command, outcome: None, alternatives: Vec::new(), any_row: false };
        let new_timers = self.union.timers.iter().filter(|timer| !self.union.is_old(timer.command));
        let mut fair: Vec<_> = new_timers.map(|timer| weak(CommandId(timer.command))).collect();

        let advance = advance_command(self.union);
        fair.push(weak(advance));
        // With a backfill, the phase can go round `Both`, `Written`, `Converted` for ever, and so keeps advancing. The
        // old code can stop only in `Both`, which is not always the phase, so that needs strong fairness.
        if self.union.has_backfill() {
            fair.push(Fairness { strong: true, outcome: Some(SWITCHED_OUTCOME), ..weak(advance) });
        }
        fair
    }

    /// Copies the rules about one command for its *namesake*, the old command of the same name. Online, clients send
    /// their requests to the old code too, so such a rule also judges its steps.
    ///
    /// A rule about `Pay` gets one copy for each declared outcome of the old `Pay`, and a rule about its outcome `paid`
    /// gets one for the old `paid`. The copies keep the name of the rule. The gates are no steps, and get none.
    pub(super) fn copies_for_old_commands(&self, system: &System, rules: &[Rule]) -> Vec<Rule> {
        let mut copies = Vec::new();
        for rule in rules {
            let Some(Namesake { command, outcomes }) = self.namesake(rule) else { continue };
            let RuleBody::Step(step) = &rule.body else { unreachable!("only rules over steps have namesakes") };
            // `after_gates` is for new commands. The gates of an old one depend on the rules, so they are counted.
            let gates = self.gate_count(system, command);
            for outcome in outcomes {
                let step =
                    StepBody { command: Some(command), outcome: Some(OutcomeId(gates + outcome.0)), ..step.clone() };
                copies.push(Rule { body: RuleBody::Step(step), ..rule.clone() });
            }
        }
        copies
    }

    /// The old steps that a rule judges too. A rule that cannot be evaluated on them never comes here, because
    /// `RuleClaims::classify` has set it aside as not examined.
    fn namesake(&self, rule: &Rule) -> Option<Namesake> {
        let declared = self.union.new.rules.iter().find(|declared| declared.name.text == rule.name.text)?;
        namesake(self.union, declared).ok().flatten()
    }

    /// The rule that the step makes every row legal, and that old commands keep it so.
    pub(in crate::migrate) fn legal_rows(&self, name: &str) -> Rule {
        always(name, self.is_in([CONVERTED, BOTH]), self.new_legal.clone())
    }

    /// The rule that the triggers of a backfill find nothing to convert, except after an old command.
    pub(in crate::migrate) fn settled(&self, name: &str) -> Option<Rule> {
        Some(always(name, self.has_started(), backfill::settled(self.union)?))
    }
}

/// The rule `always (when implies claim)`.
pub(in crate::migrate) fn always(name: &str, when: Expr, claim: Expr) -> Rule {
    let name = Name { text: name.to_owned(), at: SpanId::default() };
    let body = RuleBody::World(Expr::Implies(when.into(), claim.into()));
    Rule { name, docs: String::new(), kind: RuleKind::Always, within: Vec::new(), body }
}
