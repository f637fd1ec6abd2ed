//! Evaluates the rules over worlds and the filters of views in a shape.
//!
//! A condition can have several cases: `now <= expires` has one for the values at which it holds, and one for the
//! others.
//!
//! `all_cases` gets the number of variables, and calls a closure once for each case.
//! A comparison that does not change the result of the closure separates no cases.

use super::Cases;
use crate::rules::{Builtin, RuleId};
use crate::search::Observation;
use crate::zones::branch::{BranchOf, BranchResult, DeclinedItem, RuleParts};
use crate::zones::cases::all_cases;
use crate::zones::input::ModelInput;
use crate::zones::shape::Shape;
use crate::zones::symbolic::{Surroundings, Symbolic};
use selvedge_spec::interpret::Scope;
use selvedge_spec::print::Printer;

/// Returns the cases of a declared rule over worlds.
pub(super) fn rule_cases(input: &ModelInput<'_>, shape: &Shape, rule: RuleParts<'_>) -> Cases {
    let system = &*input.task.system;
    let at = Surroundings::world(system, &shape.rows);
    all_cases(shape.size(), |case| {
        let mut result = BranchResult::default();
        if let Err(reason) = result.add_rule(&mut Symbolic::new(system, shape, case), rule, &at) {
            let text = input.cannot_decide(BranchOf::Rule(rule.index), reason);
            result.declined.push((DeclinedItem::Rule(RuleId::declared(rule.index)), text));
        }
        result
    })
}

/// Returns the cases in which the views show different rows.
pub(super) fn view_cases(input: &ModelInput<'_>, shape: &Shape) -> Cases {
    all_cases(shape.size(), |case| rows_and_views(input, shape, &mut Symbolic::new(&input.task.system, shape, case)))
}

/// Observes the states of the rows, and evaluates the filter of each view for each row.
fn rows_and_views(input: &ModelInput<'_>, shape: &Shape, symbolic: &mut Symbolic<'_, '_>) -> BranchResult {
    let system = &*input.task.system;
    let mut result = BranchResult::default();
    result.observations.extend(shape.rows.all_rows().map(|(entity, row)| Observation::State(entity.0, row.state)));
    result.observations.sort_unstable();
    result.observations.dedup();

    for view in &system.views {
        let Some(filter) = &view.filter else { continue };
        for row in shape.rows.rows(view.entity) {
            let at = Surroundings::new(Scope::row(system, &shape.rows, view.entity, row), &shape.rows);
            match symbolic.holds(filter, &at) {
                // The value is recorded only so that the results differ where the view does.
                Ok(is_shown) => result.conditions.push(is_shown),
                Err(error) => {
                    let filter = Printer::new(system).on(view.entity).expr(filter);
                    let text = format!("zones cannot decide `{filter}`: {}", error.reason());
                    // The search goes on. Only the built-in rule that views show the right rows stays undecided.
                    result.declined.push((DeclinedItem::Rule(Builtin::ReadYourWrites.into()), text));
                }
            }
        }
    }
    result
}
