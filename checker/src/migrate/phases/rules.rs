//! The rules of a phased system.
//!
//! A *phased system* executes old commands, then the *migration step* that converts the stored rows, and then new
//! commands. Any other *step* is the execution of a command. Each command has *gates*: extra first outcomes, which
//! answer while its code does not run and shift the ids of the declared outcomes.
//!
//! ```text
//! Old --migration step--> Converted --commit--> Both --the old code stops--> New
//!                             ^                  |
//!                             +---- Written <----+
//! ```
//!
//! Old code runs in `Old` and `Both`, and new code in `Both` and `New`. Offline there is no `Both`, and the commit
//! leads to `New`. The loop exists only with a *backfill*, which converts rows while the old code runs: an old command
//! writes (`Written`), triggers convert its rows (`Converted`), and that commits.
//!
//! The commit needs *legal* rows, which satisfy the constraints of the new schema (`new_legal`). With an illegal row
//! the migration step fails, and nobody ever sees that world.
//!
//! Each rule of the new version is restricted to the time after the migration step. For example, `always P` becomes
//! `always (is_judged_world implies P)`.

use super::advance::{BOTH, CONVERTED, NEW, SWITCHED_OUTCOME, WRITTEN, advance_command};
use super::gates::Gates;
use super::{FALSE, Phases, Purpose};
use crate::migrate::backfill;
use crate::migrate::legal::legal_row;
use crate::migrate::namesakes::{Namesake, namesake};
use crate::pairing::Named;
use selvedge_spec::ir::build::{all, any, not};
use selvedge_spec::ir::{
    CommandId, Expr, Fairness, Name, Root, Rule, RuleBody, RuleKind, RuleOrigin, RunBody, SpanId, StepBody,
};

impl Phases<'_> {
    /// A rule of the new version, restricted to the time from the migration step on.
    pub(in crate::migrate) fn rule(&self, rule: &Rule) -> Rule {
        let name = rule.name.as_str();
        let restricted = |kind, body| Rule { kind, body, within: Vec::new(), ..rule.clone() };

        match (&rule.body, rule.kind) {
            (RuleBody::World(condition), RuleKind::Always) => self.invariant(name, condition.clone()),
            (RuleBody::World(condition), RuleKind::Never) => self.invariant(name, not(condition.clone())),
            (RuleBody::Step(step), kind) => restricted(RuleKind::Always, RuleBody::Step(self.step_rule(step, kind))),
            (RuleBody::Run(run), kind) => restricted(kind, RuleBody::Run(self.run_rule(run))),
            // These rules ask only that some run exists. A migration takes no run away, so the check of the new
            // version judges them. If one gets here all the same, it fails, which is the safe answer.
            (RuleBody::World(_), RuleKind::Reach | RuleKind::Hazard | RuleKind::Eventually)
            | (RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState, _) => self.invariant(name, FALSE),
        }
    }

    fn invariant(&self, name: &str, claim: Expr) -> Rule {
        always(name, self.is_judged_world(), claim)
    }

    /// The condition that the invariants of the new version apply. It holds at least where the migration step has
    /// succeeded.
    pub(in crate::migrate) fn is_judged_world(&self) -> Expr {
        // An induction also judges the worlds in which the migration step fails. That proves more, and is simpler for
        // the solver. It is too much only with `--unproved`, by which the user accepts such worlds.
        let includes_failed_migrations = self.purpose == Purpose::Induction && !self.union.options.unproved;
        if includes_failed_migrations { self.is_in([CONVERTED, BOTH, NEW]) } else { self.step_has_succeeded() }
    }

    /// The condition, on the world after a command, that the rules over steps apply to that command.
    fn is_judged_step(&self) -> Expr {
        // With a backfill, an old command that writes ends in the phase `Written`.
        if self.union.has_backfill() {
            any([self.new_code_runs(), self.is_in([WRITTEN])])
        } else {
            self.new_code_runs()
        }
    }

    /// The body of an `always` rule that says the same as a rule over steps of this kind.
    fn step_rule(&self, step: &StepBody, kind: RuleKind) -> StepBody {
        let mut premise = vec![self.is_judged_step()];
        // The new code can have based a command only on a row that it can read.
        if step.reads_basis() {
            premise.push(legal_row(self.union.new, step.entity, &Root::Basis));
        }

        let claim =
            if kind == RuleKind::Always { step.condition.clone() } else { Expr::Not(step.condition.clone().into()) };
        let condition = Expr::Implies(all(premise).into(), claim.into());
        let outcome = step.outcome.map(|declared| self.gates_of_new_code().shift(declared));
        StepBody { condition, outcome, ..step.clone() }
    }

    fn run_rule(&self, run: &RunBody) -> RunBody {
        let mut restricted = self.while_new_code_runs(run);
        let gates = self.gates_of_new_code();
        for fair in &mut restricted.fair {
            for (_, outcome) in &mut fair.of {
                *outcome = outcome.map(|declared| gates.shift(declared));
            }
        }

        restricted.fair.extend(self.fairness_of_migration());
        restricted
    }

    /// Lets the conditions of a rule about runs hold only while the new code runs. A run in which the migration step
    /// fails on an illegal row never starts that code, so it counts as having reached the goal.
    fn while_new_code_runs(&self, run: &RunBody) -> RunBody {
        let mut restricted = run.clone();
        let nested = restricted.nested.iter_mut().flat_map(|it| it.trigger.iter_mut().chain([&mut it.condition]));
        for condition in restricted.premise.iter_mut().chain(nested).chain([&mut restricted.goal]) {
            *condition = all([self.new_code_runs(), condition.clone()]);
        }

        let migration_has_failed = all([self.is_in([CONVERTED]), Expr::Not(self.new_legal.clone().into())]);
        restricted.goal = any([restricted.goal, migration_has_failed]);
        restricted
    }

    /// The fairness that each run has: a new timer that stays due fires, and the migration does not stop halfway.
    fn fairness_of_migration(&self) -> Vec<Fairness> {
        let new_timers = self.union.timers.iter().filter(|timer| !self.union.is_old(timer.command));
        let mut fair: Vec<_> = new_timers.map(|timer| Fairness::weak(CommandId(timer.command))).collect();

        let advance = advance_command(self.union);
        fair.push(Fairness::weak(advance));
        // With a backfill, the phase can go round `Both`, `Written`, `Converted` for ever, and so keeps advancing. The
        // old code stops by the outcome `switched`. That is enabled in `Both`, but not throughout the loop, so it needs
        // strong fairness.
        if self.union.has_backfill() {
            fair.push(Fairness { strong: true, of: vec![(advance, Some(SWITCHED_OUTCOME))], any_row: false });
        }
        fair
    }

    /// Copies the rules about one command for its *namesake*, the old command of the same name. Online, clients send
    /// their requests to the old code too, so such a rule also judges its steps.
    ///
    /// A rule about `Pay` gets one copy for each declared outcome of the old `Pay`, and a rule about its outcome `paid`
    /// gets one for the old `paid`. The copies keep the name of the rule. The gates are no steps, and get none.
    pub(super) fn copies_for_old_commands(&self, rules: &[Rule], old_gates: Gates) -> Vec<Rule> {
        let mut copies = Vec::new();
        for rule in rules {
            let RuleBody::Step(step) = &rule.body else { continue };
            let Some(Namesake { command, outcomes }) = self.namesake(rule) else { continue };

            for declared in outcomes {
                let step =
                    StepBody { command: Some(command), outcome: Some(old_gates.shift(declared)), ..step.clone() };
                copies.push(Rule { body: RuleBody::Step(step), ..rule.clone() });
            }
        }
        copies
    }

    /// The old steps that a rule judges too. A rule that cannot be evaluated on them never comes here, because
    /// `RuleClaims::classify` has set it aside as incomplete.
    fn namesake(&self, rule: &Rule) -> Option<Namesake> {
        let declared = rule.namesake_in(&self.union.new.rules)?;
        namesake(self.union, declared).ok().flatten()
    }

    /// The rule that the migration step makes every row legal, and that old commands keep it so.
    pub(in crate::migrate) fn legal_rows(&self, name: &str) -> Rule {
        always(name, self.is_in([CONVERTED, BOTH]), self.new_legal.clone())
    }

    /// The rule that the triggers of a backfill find nothing to convert, except after an old command.
    pub(in crate::migrate) fn settled(&self, name: &str) -> Option<Rule> {
        Some(self.invariant(name, backfill::settled(self.union)?))
    }
}

/// The rule `always (when implies claim)`.
pub(in crate::migrate) fn always(name: &str, when: Expr, claim: Expr) -> Rule {
    let name = Name { text: name.to_owned(), at: SpanId::default() };
    let body = RuleBody::World(Expr::Implies(when.into(), claim.into()));
    Rule { name, docs: String::new(), origin: RuleOrigin::Declared, kind: RuleKind::Always, within: Vec::new(), body }
}
