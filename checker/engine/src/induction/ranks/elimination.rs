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

use super::components::components;
use super::fairness::Assumption;
use super::formulas::RowFormulas;
use super::questions::{Abort, RowQuestions};
use super::regions::{Node, Regions};
use crate::rules::row_liveness::RowLiveness;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::{and, or};
use selvedge_smt::guesses::progress::Measure;
use selvedge_spec::ir::{Expr, Path, Slot, Step};
use std::collections::BTreeSet;

/// A list that can grow beyond this length counts as endless. Every other part of a measure has a finite type.
const ENDLESS_LENGTH: i64 = 1 << 62;

/// The maximum number of components without a proof that are reported.
const MAX_STUCK: usize = 3;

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

/// The run that the proof refutes, in which a row waits forever.
#[derive(Clone, Copy)]
pub(super) struct EndlessWait<'p, 'a> {
    pub(super) rule: RowLiveness<'a>,
    /// The waiting rows.
    pub(super) waiting: &'p Regions<'a>,
    /// A formula that is true of every reachable row.
    pub(super) reachable: &'p str,
    /// A formula under which [deadlines](super::deadlines) are judged.
    pub(super) early: &'p str,
    /// The assumptions of fairness, each about some commands.
    pub(super) assumptions: &'p [Assumption],
}

impl EndlessWait<'_, '_> {
    /// Describes the waiting rows in some nodes, and the steps among them, that agree with what is `known`.
    fn remainder(self, formulas: &mut RowFormulas<'_>, nodes: &[Node], known: &Eventually) -> Remainder {
        let mut of_row = self.still_waits(formulas, known, Moment::Before);
        let mut of_step = self.still_waits(formulas, known, Moment::After);

        of_row.extend([self.reachable.to_owned(), self.waiting.contains_row_in(formulas, nodes)]);
        let row = and(&of_row);

        let targets: Vec<_> = nodes.iter().map(|node| self.waiting.is_in_node(formulas, node, Moment::After)).collect();
        of_step.extend([row.clone(), formulas.step.has_effect.clone(), or(&targets), and(&known.constant)]);
        Remainder { row, step: and(&of_step) }
    }

    /// Lists formulas that say that the row exists, lacks the goal, and enables none of the disabled commands.
    fn still_waits(self, formulas: &mut RowFormulas<'_>, known: &Eventually, moment: Moment) -> Vec<String> {
        let mut parts = vec![formulas.exists(moment), formulas.fails(self.rule.goal, moment)];
        for index in &known.disabled {
            parts.push(formulas.fails(&self.assumptions[*index].enabling.condition, moment));
        }
        parts
    }
}

pub(super) struct Elimination<'p, 'a> {
    pub(super) wait: EndlessWait<'p, 'a>,
    pub(super) questions: &'p mut RowQuestions<'a>,
    /// The measures to try, one group after the other.
    pub(super) measures: &'p [Vec<Measure>],
}

pub(super) enum EliminationEnd<'p> {
    /// No row is left. The rank has the measures that the proof has used, in that order.
    Proved { rank: Vec<&'p Measure> },
    /// Neither rank nor fairness applies to these components. There may be more.
    Stuck { components: Vec<Vec<Node>> },
}

/// The results for the components that were examined so far.
#[derive(Default)]
struct ComponentResults<'p> {
    rank: Vec<&'p Measure>,
    stuck: Vec<Vec<Node>>,
}

impl<'p, 'a> Elimination<'p, 'a> {
    pub(super) fn run(mut self) -> Result<EliminationEnd<'p>, Abort> {
        let mut findings = ComponentResults::default();
        self.eliminate(&self.wait.waiting.nodes(), &Eventually::default(), &mut findings)?;

        let ComponentResults { rank, stuck } = findings;
        Ok(if stuck.is_empty() { EliminationEnd::Proved { rank } } else { EliminationEnd::Stuck { components: stuck } })
    }

    /// Applies fairness or a rank to each component of some nodes, and starts again with what is left of that component.
    fn eliminate(
        &mut self,
        nodes: &[Node],
        known: &Eventually,
        findings: &mut ComponentResults<'p>,
    ) -> Result<(), Abort> {
        let wait = self.wait;
        let steps_left = |questions: &mut RowQuestions<'a>| wait.remainder(&mut questions.formulas, nodes, known).step;

        for component in components(self.questions, wait.waiting, nodes, steps_left)? {
            let remainder = wait.remainder(&mut self.questions.formulas, &component, known);
            let has_failed_anyway = findings.stuck.len() == MAX_STUCK;
            if has_failed_anyway || !self.questions.is_possible(std::slice::from_ref(&remainder.row))? {
                continue;
            }

            let mut more = known.clone();
            if let Some(assumption) = self.apply_fairness(&remainder, known)? {
                more.disabled.insert(assumption);
            } else if let Some(measure) = self.apply_rank(&remainder, known)? {
                more.constant.push(self.compared("=", measure));
                if !findings.rank.contains(&measure) {
                    findings.rank.push(measure);
                }
            } else {
                findings.stuck.push(component);
                continue;
            }
            self.eliminate(&component, &more, findings)?;
        }
        Ok(())
    }

    /// Returns the index of a further assumption whose commands are disabled from some world on.
    fn apply_fairness(&mut self, remainder: &Remainder, known: &Eventually) -> Result<Option<usize>, Abort> {
        for (index, assumption) in self.wait.assumptions.iter().enumerate() {
            if known.disabled.contains(&index) || self.some_step(remainder, assumption.executes.clone())? {
                continue;
            }

            // The commands are never executed, so strong fairness has them disabled for good. Weak fairness has them
            // disabled only again and again, which comes to the same if no step takes them from enabled to disabled.
            let is_interrupted = assumption.is_interrupted(&mut self.questions.formulas);
            let stays_disabled = assumption.is_strong || !self.some_step(remainder, is_interrupted)?;
            if stays_disabled && self.has_passing_deadlines(remainder, assumption)? {
                return Ok(Some(index));
            }
        }
        Ok(None)
    }

    /// Returns true if no row that is left enables the commands of an assumption only after the end of the clock.
    fn has_passing_deadlines(&mut self, remainder: &Remainder, assumption: &Assumption) -> Result<bool, Abort> {
        let Some(too_late) = &assumption.enabling.too_late else { return Ok(true) };
        let too_late = self.questions.formulas.holds(too_late, Moment::Before);
        let may_be_late = self.questions.is_possible(&[remainder.row.clone(), self.wait.early.to_owned(), too_late])?;
        if may_be_late {
            self.questions.too_late.insert(assumption.command);
        }
        Ok(!may_be_late)
    }

    /// Returns false if none of the steps that are left satisfies a formula.
    fn some_step(&mut self, remainder: &Remainder, formula: String) -> Result<bool, Abort> {
        self.questions.is_possible(&[remainder.step.clone(), formula])
    }

    /// Seeks a step that is left and satisfies one of some formulas. Returns the value of each in that step, 1 for true
    /// and 0 for false; `None` if there is no such step. If the question is too hard, the solver still offers a step,
    /// which may satisfy none.
    fn step_with_any(&mut self, remainder: &Remainder, formulas: &[String]) -> Result<Option<Vec<i128>>, Abort> {
        self.questions.example(&[remainder.step.clone(), or(formulas)], formulas)
    }

    /// Returns a further measure that is constant from some world on: some step lowers it, and none raises it.
    fn apply_rank(&mut self, remainder: &Remainder, known: &Eventually) -> Result<Option<&'p Measure>, Abort> {
        for group in self.measures {
            let mut candidates = self.never_raised(remainder, group)?;
            // A measure that is already constant adds nothing, even if the solver fails to see that no step lowers it.
            candidates.retain(|measure| !known.constant.contains(&self.compared("=", measure)));

            if let Some(measure) = self.first_lowered(remainder, &candidates)? {
                return Ok(Some(measure));
            }
        }
        Ok(None)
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
            let Some(values) = self.step_with_any(remainder, &lowers)? else { break };

            // If the question was too hard, any measure will do: none is raised.
            let index = values.iter().position(|is_lowered| *is_lowered == 1).unwrap_or(0);
            lowered = Some(measures[index]);
            // Another step may lower an earlier one.
            measures = &measures[..index];
        }
        Ok(lowered)
    }

    /// Compares a measure after the step with that before it.
    fn compared(&mut self, operator: &str, measure: &Measure) -> String {
        let [before, after] = self.questions.formulas.before_and_after(&measure.number);
        format!("({operator} {after} {before})")
    }

    /// Returns those of some measures that no step raises, and that cannot fall without end.
    fn never_raised(&mut self, remainder: &Remainder, measures: &'p [Measure]) -> Result<Vec<&'p Measure>, Abort> {
        let mut left: Vec<_> = measures.iter().collect();
        while !left.is_empty() {
            let faults: Vec<_> = left.iter().map(|measure| self.spoils(measure)).collect();
            let Some(has_fault) = self.step_with_any(remainder, &faults)? else { break };

            // An example without a fault does not satisfy the question, which was too hard. So no measure is safe.
            if !has_fault.contains(&1) {
                return Ok(Vec::new());
            }
            let unspoilt = left.into_iter().zip(has_fault).filter(|(_, has_fault)| *has_fault == 0);
            left = unspoilt.map(|(measure, _)| measure).collect();
        }
        Ok(left)
    }

    /// States that the step raises a measure, lets one of its lists grow without end, or lacks one of its optional fields.
    fn spoils(&mut self, measure: &Measure) -> String {
        let mut cases = vec![self.compared(">", measure)];
        measure.number.visit(&mut |part| {
            if matches!(part, Expr::Elements(_)) {
                let [before, after] = self.questions.formulas.before_and_after(part);
                cases.push(format!("(and (> {after} {before}) (> {after} {ENDLESS_LENGTH}))"));
            }
            if let Some(path) = optional_value(self.wait.rule, part) {
                for moment in [Moment::Before, Moment::After] {
                    cases.push(self.questions.formulas.holds(&Expr::Is(path.clone(), false), moment));
                }
            }
        });
        or(&cases)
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
    if rule.system.entity(rule.entity).field(*field).optional { Some(path) } else { None }
}
