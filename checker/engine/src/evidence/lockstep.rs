//! Prepares an execution in *lock-step*: a subject and the interpreter take each step, and their results are compared.
//!
//! The *subject* is normally the system under check, such as generated code. The execution begins with given rows, so
//! it needs no declared bound.

use super::Evidence;
use crate::limits::Limits;
use crate::rules::{Builtin, RuleResult};
use crate::state_graph::SystemState;
use crate::step::Lockstep;
use crate::subject::{Interpreted, Opaque};
use crate::task::Task;
use selvedge_spec::interpret::{Input, World};
use selvedge_spec::ir::{CommandId, LoweredSystem};
use std::sync::Arc;

impl Evidence<'_> {
    /// Prepares the execution of `commands` of `system`, and returns it with the world of `rows`, whose id is 0.
    ///
    /// With `uses_subject`, the subject is the system under check. Otherwise it is an interpreter of `system`, which
    /// is enough for a search that leaves out the built-in rules.
    pub(crate) fn start(
        &mut self,
        system: &Arc<LoweredSystem>,
        uses_subject: bool,
        commands: &[(CommandId, Input)],
        rows: &World,
    ) -> Result<(Lockstep, SystemState), String> {
        let commands: Arc<[_]> = commands.into();
        let subject = if uses_subject {
            self.system_under_check(&commands)?
        } else {
            Opaque::new(Interpreted::new(Arc::clone(system), Arc::clone(&commands)))
        };

        let store = if rows.all_rows().next().is_none() { Some(subject.first()) } else { subject.restore(rows) };
        let store = store.ok_or("the store cannot load the rows of an arrangement")?;

        let lockstep = Lockstep::new(&Task {
            system: Arc::clone(system),
            commands,
            subject,
            first: [store.clone()].into(),
            limits: Limits::default(),
            bound: 0,
            // No command is in flight.
            late: vec![0; system.entities.len()].into(),
            // Symmetry reduction is neither requested, nor may a large search turn it on by itself.
            symmetry: false,
            no_symmetry: true,
            threads: 1,
            started: self.setting.started,
            // The caller reports its own progress, so this execution gets a watch that nobody reads.
            watch: Arc::default(),
        });

        let world = SystemState::first(store, system);
        lockstep.start_at(&world);
        Ok((lockstep, world))
    }

    /// Creates the system under check. If it refuses the commands, that is recorded as a violation of
    /// `wire_as_declared`, with an empty path.
    fn system_under_check(&mut self, commands: &[(CommandId, Input)]) -> Result<Opaque, String> {
        (self.setting.make)(&self.setting.declaration.lowered, commands).inspect_err(|fault| {
            self.found.rule_results[Builtin::WireAsDeclared.index()] =
                RuleResult { exercised: 1, decided: Some(Vec::new()), detail: fault.clone(), ..RuleResult::default() };
        })
    }
}
