//! The check of the short form that needs more than the parser knows.

use super::scope::GlobalScope;
use crate::code::Code;
use crate::diagnostics::Problem;
use crate::ir::System;

/// Reports transitions that read other rows. A typed row cannot reach them.
pub(super) fn check(system: &System, scope: &GlobalScope<'_>) {
    for command in &system.commands {
        for outcome in &command.outcomes {
            if outcome.relates_rows() {
                let problem = Problem::new(Code::BadEffect, outcome.name.at, "a machine cannot read other machines");
                scope.report(problem.help("declare a `context` with an entity and commands"));
            }
        }
    }
}
