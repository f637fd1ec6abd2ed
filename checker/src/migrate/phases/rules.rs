//! The rules of a phased system.

use super::{BOTH, CONVERTED, Phases, SWITCHED, WRITTEN};
use crate::migrate::backfill;
use crate::migrate::legal::{invariant, legal_row};
use selvedge_spec::ir::{CommandId, Expr, Fairness, Name, Root, Rule, RuleBody, RuleKind, RunBody, SpanId, StepBody};

impl Phases<'_> {
    /// A rule of the new version, restricted to the time from the step on.
    pub(in crate::migrate) fn rule(&self, rule: &Rule) -> Rule {
        let (kind, body) = match &rule.body {
            RuleBody::Step(step) => (RuleKind::Always, RuleBody::Step(self.step_rule(step, rule.kind))),
            RuleBody::Run(run) => (rule.kind, RuleBody::Run(self.run_rule(run))),
            _ => {
                return always(
                    rule.name.as_str(),
                    self.has_started(),
                    invariant(rule).unwrap_or(Expr::Any(Vec::new())),
                );
            }
        };
        Rule { kind, body, within: Vec::new(), ..rule.clone() }
    }

    fn step_rule(&self, step: &StepBody, kind: RuleKind) -> StepBody {
        let written = self.union.has_backfill().then(|| self.is_in([WRITTEN]));
        let mut premise = vec![written.map_or_else(|| self.is_running(), |it| Expr::Any(vec![self.is_running(), it]))];
        // The new code can have based a command only on a row that it can read.
        premise.extend(step.reads_basis().then(|| legal_row(self.union.new, step.entity, &Root::Basis)));
        let claim =
            if kind == RuleKind::Always { step.condition.clone() } else { Expr::Not(step.condition.clone().into()) };
        let condition = Expr::Implies(Expr::All(premise).into(), claim.into());
        StepBody { condition, outcome: step.outcome.map(|it| self.after_gates(it)), ..step.clone() }
    }

    fn run_rule(&self, run: &RunBody) -> RunBody {
        let mut own = run.clone();
        let nested = own.nested.iter_mut().flat_map(|it| it.trigger.iter_mut().chain([&mut it.condition]));
        for condition in own.premise.iter_mut().chain(nested).chain([&mut own.goal]) {
            *condition = Expr::All(vec![self.is_running(), condition.clone()]);
        }
        let has_failed = Expr::All(vec![self.is_in([CONVERTED]), Expr::Not(self.new_legal.clone().into())]);
        own.goal = Expr::Any(vec![own.goal, has_failed]);
        for fair in &mut own.fair {
            fair.outcome = fair.outcome.map(|it| self.after_gates(it));
            fair.alternatives.iter_mut().for_each(|(_, outcome)| *outcome = outcome.map(|it| self.after_gates(it)));
        }
        // The migration does not stop halfway.
        let command = CommandId(self.union.system.commands.len());
        let advances = Fairness { strong: false, command, outcome: None, alternatives: Vec::new(), any_row: false };
        let stops = Fairness { strong: true, outcome: Some(SWITCHED), ..advances.clone() };
        // A timer that stays due fires.
        let timers = self.union.timers.iter().filter(|(index, _)| !self.union.is_old(*index));
        own.fair.extend(timers.map(|(index, _)| Fairness { command: CommandId(*index), ..advances.clone() }));
        own.fair.extend([advances].into_iter().chain(self.union.has_backfill().then_some(stops)));
        own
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

pub(in crate::migrate) fn always(name: &str, when: Expr, claim: Expr) -> Rule {
    let name = Name { text: name.to_owned(), at: SpanId::default() };
    let body = RuleBody::World(Expr::Implies(when.into(), claim.into()));
    Rule { name, docs: String::new(), kind: RuleKind::Always, within: Vec::new(), body }
}
