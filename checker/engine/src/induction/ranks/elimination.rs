//! Proves a liveness rule, by showing that no fair run keeps a row waiting forever.
//!
//! A row *waits* from the premise of the rule until its goal. A *node* is the set of rows with one state and the same
//! values of a few flags. A *measure* is a number that is computed from the row. Formulas are SMT-LIB text.
//!
//! Assume such a run. From some world on, its row stays in one strongly connected component of nodes. Two arguments
//! each add something that is true of the run from a still later world on, until no row is left that satisfies it all.
//!
//! - **Rank.** If no step in the component raises a measure, and none lowers it without end, then it stays constant.
//! - **Fairness.** If a fair command has no step in the component, it is no longer executed. So it is disabled, provided that
//!   it is strongly fair, or that no step disables it again.
//!
//! Take a fair `tick`, which counts `waited` up to 500 and then ends the wait. By rank, the measure `-waited` stays
//! constant, which leaves no step of `tick`. By fairness, `tick` is then disabled. But every waiting row enables it.

use super::questions::{Abort, RowQuestions};
use super::regions::{Node, Regions};
use crate::rules::row_liveness::{RowLiveness, covers};
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::{and, or};
use selvedge_smt::guesses::enabling::Enabling;
use selvedge_smt::guesses::progress::Measure;
use selvedge_spec::ir::{Due, Expr, Path, Slot, Step};
use std::collections::BTreeSet;

/// A list that can grow beyond this length counts as endless. Every other part of a measure has a finite type.
const ENDLESS_LENGTH: i64 = 1 << 62;

/// The maximum number of components without a proof that are reported.
const MAX_STUCK: usize = 3;

/// An assumption of fairness about the row. A timer is a weak one.
pub(super) struct Assumption {
    /// True if a command has to be executed when it is enabled again and again, and not only when it stays enabled.
    is_strong: bool,
    /// States that the step is one of its commands.
    executes: String,
    /// A condition on the row that enables a command once time has passed its *deadlines*, which are stored values.
    /// Time is sure to pass them only if no step changes them.
    enabling: Enabling,
}

impl Assumption {
    /// Lists the assumptions of a rule. Leaving one out only admits more runs.
    pub(super) fn all(rule: RowLiveness<'_>, questions: &RowQuestions<'_>) -> Vec<Self> {
        let system = rule.system;
        let mut all = Vec::new();
        // Steps on other rows can satisfy an assumption about any row.
        for fair in rule.fair.iter().filter(|fair| !fair.any_row && system.command(fair.command).entity == rule.entity)
        {
            let enabling = Enabling::of_assumption(system, fair);
            let executes = questions.step.is_answered_by(|command, outcome| covers(fair, command, outcome));
            // With a deadline, a strong assumption counts as weak, which only admits more runs.
            all.push(Self { is_strong: fair.strong && enabling.deadlines.is_empty(), executes, enabling });
        }
        for timer in rule.timers() {
            let executes =
                questions.step.is_answered_by(|command, outcome| command == timer && outcome != Due::NOT_DUE);
            let enabling = Enabling::of_timer(system.command(timer));
            all.extend(enabling.map(|enabling| Self { is_strong: false, executes, enabling }));
        }
        all
    }
}

/// The facts that hold in the run from some world on.
#[derive(Clone, Default)]
struct Eventually {
    /// The indices of the assumptions whose commands are disabled.
    disabled: BTreeSet<usize>,
    /// Formulas that say that a step keeps a measure.
    constant: Vec<String>,
}

/// Formulas about the rows and the steps that the run can still have.
struct Remainder {
    row: String,
    step: String,
}

pub(super) struct Elimination<'p, 'a> {
    pub(super) rule: RowLiveness<'a>,
    pub(super) questions: &'p mut RowQuestions<'a>,
    /// The waiting rows.
    pub(super) waiting: &'p Regions<'a>,
    /// A formula that is true of every reachable row.
    pub(super) reachable: String,
    pub(super) assumptions: &'p [Assumption],
    /// The measures to try, one group after the other.
    pub(super) measures: &'p [Vec<Measure>],
    /// The measures that the proof has used so far, in that order.
    pub(super) rank: Vec<&'p Measure>,
}

impl<'p> Elimination<'p, '_> {
    /// Returns some components to which neither rank nor fairness applies. Without any, the liveness rule is proved.
    pub(super) fn run(&mut self) -> Result<Vec<Vec<Node>>, Abort> {
        let mut stuck = Vec::new();
        self.eliminate(&self.waiting.nodes(), &Eventually::default(), &mut stuck)?;
        Ok(stuck)
    }

    /// Applies fairness or a rank to each component of some nodes, and starts again with what is left of that
    /// component. A component to which neither applies goes into `stuck`.
    fn eliminate(&mut self, nodes: &[Node], known: &Eventually, stuck: &mut Vec<Vec<Node>>) -> Result<(), Abort> {
        for component in self.components(nodes, known)? {
            let remainder = self.remainder(&component, known);
            // A component is skipped if the proof has failed anyway, or if no row is left in it.
            if stuck.len() == MAX_STUCK || !self.questions.is_possible(std::slice::from_ref(&remainder.row))? {
                continue;
            }

            let mut more = known.clone();
            if self.apply_fairness(&remainder, &mut more)? || self.apply_rank(&remainder, &mut more)? {
                self.eliminate(&component, &more, stuck)?;
            } else {
                stuck.push(component);
            }
        }
        Ok(())
    }

    /// Describes the waiting rows in some nodes, and the steps among them, that agree with what is `known`.
    fn remainder(&mut self, nodes: &[Node], known: &Eventually) -> Remainder {
        let [mut before, mut after] = [Moment::Before, Moment::After].map(|moment| {
            let mut parts = vec![self.questions.exists(moment), self.questions.fails(self.rule.goal, moment)];
            for index in &known.disabled {
                parts.push(self.questions.fails(&self.assumptions[*index].enabling.condition, moment));
            }
            parts
        });
        before.extend([self.reachable.clone(), self.waiting.contains(self.questions, nodes)]);
        let row = and(&before);

        let targets: Vec<_> =
            nodes.iter().map(|it| self.waiting.is_in_node(self.questions, it, Moment::After)).collect();
        after.extend([row.clone(), self.questions.step.has_effect.clone(), or(&targets), and(&known.constant)]);
        Remainder { row, step: and(&after) }
    }

    /// Divides some nodes into the strongly connected components of the steps that are left.
    fn components(&mut self, nodes: &[Node], known: &Eventually) -> Result<Vec<Vec<Node>>, Abort> {
        if nodes.len() < 2 {
            return Ok(nodes.iter().map(|node| vec![node.clone()]).collect());
        }

        // Each example is a step from one node to another. Its edge is then excluded, until no example is left.
        let [terms_before, terms_after] =
            [Moment::Before, Moment::After].map(|moment| self.waiting.node_terms(self.questions, moment));
        let differs: Vec<_> = terms_before
            .iter()
            .zip(&terms_after)
            .map(|(before, after)| format!("(distinct {before} {after})"))
            .collect();
        let mut parts = vec![self.remainder(nodes, known).step, or(&differs)];
        let terms = [terms_before, terms_after].concat();

        let mut edges = BTreeSet::new();
        while let Some(values) = self.questions.example(&parts, &terms)? {
            let (node_before, node_after) = values.split_at(values.len() / 2);
            // After `unknown`, an example need not satisfy the question. It can then show a foreign node or a known
            // edge.
            let [Some(from), Some(to)] = [node_before, node_after].map(|end| nodes.iter().position(|node| node == end))
            else {
                return Err(Abort::GaveUp);
            };
            if !edges.insert((from, to)) {
                return Err(Abort::GaveUp);
            }
            let source = self.waiting.is_in_node(self.questions, &nodes[from], Moment::Before);
            let target = self.waiting.is_in_node(self.questions, &nodes[to], Moment::After);
            parts.push(format!("(not (and {source} {target}))"));
        }
        Ok(strongly_connected(nodes, &edges))
    }

    /// Notes that the commands of one more assumption are disabled. Returns false if that follows for none.
    fn apply_fairness(&mut self, remainder: &Remainder, known: &mut Eventually) -> Result<bool, Abort> {
        for (index, assumption) in self.assumptions.iter().enumerate() {
            let step = remainder.step.clone();
            if known.disabled.contains(&index)
                || self.questions.is_possible(&[step.clone(), assumption.executes.clone()])?
            {
                continue;
            }
            let disables = self.disables(&assumption.enabling);
            if assumption.is_strong || !self.questions.is_possible(&[step, disables])? {
                known.disabled.insert(index);
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// States that the step disables a command, or changes one of its deadlines.
    fn disables(&mut self, enabling: &Enabling) -> String {
        let mut cases = vec![self.questions.fails(&enabling.condition, Moment::After)];
        for deadline in &enabling.deadlines {
            let [before, after] = self.values_of(&Expr::Path(deadline.clone()));
            cases.push(format!("(distinct {before} {after})"));
        }
        and(&[self.questions.holds(&enabling.condition, Moment::Before), or(&cases)])
    }

    /// Notes that one more measure is constant. Returns false if no step lowers a measure that none raises.
    fn apply_rank(&mut self, remainder: &Remainder, known: &mut Eventually) -> Result<bool, Abort> {
        for group in self.measures {
            let mut candidates = self.never_raised(remainder, group)?;
            // A measure that is already constant adds nothing, even if the solver fails to see that no step lowers it.
            candidates.retain(|measure| !known.constant.contains(&self.compared("=", measure)));

            if let Some(measure) = self.first_lowered(remainder, &candidates)? {
                known.constant.push(self.compared("=", measure));
                if !self.rank.contains(&measure) {
                    self.rank.push(measure);
                }
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Returns the first of some measures that a step lowers. The earlier ones make the simpler ranks.
    fn first_lowered(
        &mut self,
        remainder: &Remainder,
        mut measures: &[&'p Measure],
    ) -> Result<Option<&'p Measure>, Abort> {
        let mut lowered = None;
        while !measures.is_empty() {
            let lowers: Vec<_> = measures.iter().map(|measure| self.compared("<", measure)).collect();
            let Some(values) = self.questions.example(&[remainder.step.clone(), or(&lowers)], &lowers)? else { break };

            // If the question was too hard, any measure will do: none is raised.
            let index = values.iter().position(|is_lowered| *is_lowered == 1).unwrap_or(0);
            lowered = Some(measures[index]);
            measures = &measures[..index];
        }
        Ok(lowered)
    }

    /// Compares a measure after the step with that before it.
    fn compared(&mut self, operator: &str, measure: &Measure) -> String {
        let [before, after] = self.values_of(&measure.number);
        format!("({operator} {after} {before})")
    }

    /// Returns those of some measures that no step raises, and that cannot fall without end.
    fn never_raised(&mut self, remainder: &Remainder, measures: &'p [Measure]) -> Result<Vec<&'p Measure>, Abort> {
        let mut left: Vec<_> = measures.iter().collect();
        while !left.is_empty() {
            let faults: Vec<_> = left.iter().map(|measure| self.spoils(measure)).collect();
            let Some(has_fault) = self.questions.example(&[remainder.step.clone(), or(&faults)], &faults)? else {
                break;
            };

            // An example without a fault does not satisfy the question, which was too hard. So no measure is safe.
            if !has_fault.contains(&1) {
                return Ok(Vec::new());
            }
            left = left.into_iter().zip(has_fault).filter(|(_, has_fault)| *has_fault == 0).map(|(it, _)| it).collect();
        }
        Ok(left)
    }

    /// States that the step raises a measure, lets one of its lists grow without end, or lacks one of its optional fields.
    fn spoils(&mut self, measure: &Measure) -> String {
        let mut cases = vec![self.compared(">", measure)];
        measure.number.visit(&mut |part| {
            if matches!(part, Expr::Elements(_)) {
                let [before, after] = self.values_of(part);
                cases.push(format!("(and (> {after} {before}) (> {after} {ENDLESS_LENGTH}))"));
            }
            if let Some(path) = optional_value(self.rule, part) {
                for moment in [Moment::Before, Moment::After] {
                    cases.push(self.questions.holds(&Expr::Is(path.clone(), false), moment));
                }
            }
        });
        or(&cases)
    }

    /// Returns the terms for a number before and after the step.
    fn values_of(&mut self, number: &Expr) -> [String; 2] {
        [Moment::Before, Moment::After].map(|moment| self.questions.number(number, moment))
    }
}

/// Returns the optional field whose value or length a part of a measure reads.
fn optional_value<'e>(rule: RowLiveness<'_>, part: &'e Expr) -> Option<&'e Path> {
    let path = match part {
        Expr::Path(path) => path,
        Expr::Elements(elements) => &elements.list,
        _ => return None,
    };
    let Some(Step::Slot(Slot::Field(field))) = path.steps.first() else { return None };
    rule.system.entity(rule.entity).field(*field).optional.then_some(path)
}

/// Groups the nodes that lead to each other. There are few, so the transitive closure is fast enough.
fn strongly_connected(nodes: &[Node], edges: &BTreeSet<(usize, usize)>) -> Vec<Vec<Node>> {
    let all = 0..nodes.len();
    let mut leads: Vec<Vec<_>> =
        all.clone().map(|from| all.clone().map(|to| from == to || edges.contains(&(from, to))).collect()).collect();
    for over in all.clone() {
        for from in all.clone() {
            for to in all.clone() {
                leads[from][to] |= leads[from][over] && leads[over][to];
            }
        }
    }

    let component = |one: usize| all.clone().filter(|other| leads[one][*other] && leads[*other][one]).collect();
    let components: BTreeSet<Vec<_>> = all.clone().map(component).collect();
    components.iter().map(|members| members.iter().map(|member| nodes[*member].clone()).collect()).collect()
}
