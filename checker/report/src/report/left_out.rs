//! The claims that the user has left out of a check: by `#[allow]`, by a rule, or by `without` in the bound.

use crate::report::Report;
use crate::report::demands::Demands;
use crate::rules::Builtin;
use crate::verdict::Verdict;
use selvedge_spec::ir::{Bound, CommandId, ExemptPart, Expr, System};

/// A command, or a part of a built-in rule, about which the check says nothing.
pub(super) struct LeftOutClaim {
    pub(super) subject: String,
    pub(super) cause: String,
}

impl Report {
    /// Returns the bound of the check, if the declaration has it.
    pub(super) fn declared_bound(&self) -> Option<&Bound> {
        self.declaration.lowered.bounds.iter().find(|bound| self.bound.is(bound.name.as_str()))
    }

    /// Lists the commands after `without`.
    pub(super) fn left_out_commands(&self) -> Vec<&str> {
        let system = &self.declaration.lowered;
        let Some(bound) = self.declared_bound() else { return Vec::new() };
        let commands = (0..system.commands.len()).map(CommandId).filter(|id| bound.leaves_out(system, *id));
        commands.map(|id| system.command(id).name.as_str()).collect()
    }

    /// Returns the condition after `until`.
    pub(super) fn end_of_runs(&self) -> Option<&Expr> {
        let system = &*self.declaration.system;
        system.end_of_runs(system.bounds.iter().position(|bound| self.bound.is(bound.name.as_str()))?)
    }

    pub(super) fn left_out_claims(&self) -> Vec<LeftOutClaim> {
        let mut claims = exemptions(&self.declaration.lowered);
        for outcome in self.forbidden_outcomes() {
            let subject = format!("{} for {outcome}", Builtin::EveryOutcomeReached.name());
            claims.push(LeftOutClaim { subject, cause: "it would break a rule".to_owned() });
        }
        // Beyond the bound, the proofs and the other bounds have these commands.
        let is_limited = !self.looks_beyond_bound;
        for command in if is_limited { self.left_out_commands() } else { Vec::new() } {
            let cause = format!("`without` in the bound {}", self.bound);
            claims.push(LeftOutClaim { subject: format!("the command {command}"), cause });
        }
        claims
    }

    /// Lists the outcomes that need no path, because they would break a rule. The list is empty if any rule is
    /// violated, since such an outcome may then have been reached.
    pub(super) fn forbidden_outcomes(&self) -> Vec<String> {
        if self.rules.iter().any(|rule| rule.verdict == Verdict::Violated) {
            return Vec::new();
        }
        Demands::forbidden_outcomes(&self.declaration.system)
    }
}

/// Lists the parts of built-in rules that the declaration switches off with `#[allow]`.
fn exemptions(system: &System) -> Vec<LeftOutClaim> {
    let mut all = Vec::new();
    for exemption in &system.exemptions {
        let part = match exemption.part {
            ExemptPart::System => system.name.text.clone(),
            ExemptPart::Event(event) => system.events[event.0].name.text.clone(),
            ExemptPart::Outcome(command, outcome) if system.command(command).outcome(outcome).role.is_implicit() => {
                continue;
            }
            ExemptPart::Outcome(command, outcome) => {
                let command = system.command(command);
                format!("{}.{}", command.name, command.outcome(outcome).name)
            }
        };
        let subject = format!("{} for {part}", exemption.rule);
        all.push(LeftOutClaim { subject, cause: format!("allowed: {}", exemption.reason) });
    }
    for entity in &system.entities {
        // A state without facts is unreachable, which a valid declaration has to allow explicitly.
        for state in entity.state_ids().filter(|state| entity.facts[state.0].is_none()) {
            let subject =
                format!("{} for {}.{}", Builtin::EveryStateReached.name(), entity.name, entity.state(state).name);
            all.push(LeftOutClaim { subject, cause: "allowed: unreachable_state".to_owned() });
        }
    }
    all
}
