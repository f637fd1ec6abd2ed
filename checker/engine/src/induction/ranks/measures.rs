//! The argument by a measure: one that no step raises, and that cannot fall without end, is constant in a later suffix.

use super::formulas::ProofRow;
use super::questions::{Abort, RowQuestions};
use super::suffix::{Fact, Remainder, Suffix};
use selvedge_smt::encoding::or;
use selvedge_smt::guesses::progress::Measure;
use selvedge_spec::ir::{Entity, Expr, Path, Slot, Step};

/// A list that can grow beyond this length counts as endless. Every other part of a measure has a finite type.
const ENDLESS_LENGTH: i64 = 1 << 62;

/// The search among the measures of one row.
pub(super) struct MeasureSearch<'s, 'a> {
    pub(super) questions: &'s mut RowQuestions<'a>,
    pub(super) row: ProofRow,
    /// The entity of that row.
    pub(super) entity: &'s Entity,
    pub(super) remainder: &'s Remainder,
}

impl MeasureSearch<'_, '_> {
    /// Returns a measure that some step lowers and none raises, from the first group that has one.
    pub(super) fn further_constant<'p>(
        &mut self,
        groups: &'p [Vec<Measure>],
        suffix: &Suffix<'_>,
    ) -> Result<Option<&'p Measure>, Abort> {
        for group in groups {
            let mut candidates = self.never_raised(group)?;
            // A measure that is already constant adds nothing, even if the solver fails to see that no step lowers it.
            candidates.retain(|measure| !suffix.has(Fact::Constant(self.row, measure)));

            if let Some(measure) = self.first_lowered(&candidates)? {
                return Ok(Some(measure));
            }
        }
        Ok(None)
    }

    /// Returns those of some measures that no step raises, and that cannot fall without end.
    fn never_raised<'p>(&mut self, measures: &'p [Measure]) -> Result<Vec<&'p Measure>, Abort> {
        let mut left: Vec<_> = measures.iter().collect();
        while !left.is_empty() {
            let faults: Vec<_> = left.iter().map(|measure| self.spoils(measure)).collect();
            let Some(has_fault) = self.step_with_any(&faults)? else { break };

            // An example without a fault does not satisfy the question, which was too hard. So no measure is safe.
            if !has_fault.contains(&1) {
                return Ok(Vec::new());
            }
            let unspoilt = left.into_iter().zip(has_fault).filter(|(_, has_fault)| *has_fault == 0);
            left = unspoilt.map(|(measure, _)| measure).collect();
        }
        Ok(left)
    }

    /// Returns the first of some measures that a step lowers. The earlier ones make the simpler ranks.
    fn first_lowered<'p>(&mut self, mut measures: &[&'p Measure]) -> Result<Option<&'p Measure>, Abort> {
        let mut lowered = None;
        while !measures.is_empty() {
            let formulas = &mut self.questions.formulas;
            let lowers: Vec<_> = measures.iter().map(|it| formulas.compared("<", &it.number, self.row)).collect();
            let Some(values) = self.step_with_any(&lowers)? else { break };

            // If the question was too hard, any measure will do: none is raised.
            let index = values.iter().position(|is_lowered| *is_lowered == 1).unwrap_or(0);
            lowered = Some(measures[index]);
            // Another step may lower an earlier one.
            measures = &measures[..index];
        }
        Ok(lowered)
    }

    /// Seeks a step of the remainder that satisfies one of some formulas. Returns the value of each in that step, 1 for
    /// true and 0 for false; `None` if there is no such step. If the question is too hard, the solver still offers a
    /// step, which may satisfy none.
    fn step_with_any(&mut self, formulas: &[String]) -> Result<Option<Vec<i128>>, Abort> {
        self.questions.example(&[self.remainder.step.clone(), or(formulas)], formulas)
    }

    /// States that the step raises a measure, lets one of its lists grow without end, or lacks one of its optional fields.
    fn spoils(&mut self, measure: &Measure) -> String {
        let formulas = &mut self.questions.formulas;
        let mut cases = vec![formulas.compared(">", &measure.number, self.row)];
        measure.number.visit(&mut |part| {
            if matches!(part, Expr::Elements(_)) {
                let grows = formulas.compared(">", part, self.row);
                let length = formulas.number(part, self.row.after());
                cases.push(format!("(and {grows} (> {length} {ENDLESS_LENGTH}))"));
            }
            if let Some(path) = optional_value(self.entity, part) {
                for at in [self.row.before(), self.row.after()] {
                    cases.push(formulas.holds(&Expr::Is(path.clone(), false), at));
                }
            }
        });
        or(&cases)
    }
}

/// Returns the optional field whose value or length a part of a measure reads.
fn optional_value<'e>(entity: &Entity, part: &'e Expr) -> Option<&'e Path> {
    let path = match part {
        Expr::Path(path) => path,
        Expr::Elements(elements) => &elements.list,
        _ => return None,
    };
    let Some(Step::Slot(Slot::Field(field))) = path.steps.first() else { return None };
    if entity.field(*field).optional { Some(path) } else { None }
}
