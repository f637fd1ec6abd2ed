//! Keeps requests away from a successor until it is healthy. The engine resolves a host name to every running container
//! that has it, whatever its health.
//!
//! A successor that gets its names also gets the lowest free address, and needs a restart if that is another one. So an
//! update leaves no address free at that moment.

use super::DockerError;
use super::api::{Api, Inspected, Role};
use super::driver::{Driver, locked, slot_of};
use crate::{ContainerState, Order};

impl Driver {
    /// Returns true if the container of an order would share its host names with another version. Otherwise it has them
    /// from the start, since a program may need them to find its peers. `own` are the containers of its slot.
    pub(super) fn shares_hostnames(&self, order: &Order<'_>, own: &[Inspected], listed: &[Inspected]) -> bool {
        // Without a predecessor, it stays even if the other slots return to theirs.
        let can_be_undone = own.iter().any(|it| it.role() == Role::Previous);
        let is_outdated = |it: &&Inspected| it.container.is_stale(&order.spec.image, &order.version);

        let elsewhere = self.of_workload(order, listed).filter(|it| it.container.replica != order.replica);
        let mut outdated = own.iter().filter(|it| it.may_run()).chain(elsewhere).filter(is_outdated);
        !order.spec.hostnames.is_empty() && outdated.any(|it| it.role() == Role::Live || !can_be_undone)
    }

    /// Gives each healthy container its host names, and lists all containers as they are then.
    pub(super) async fn grant_hostnames(&self, api: &impl Api) -> Result<Vec<Inspected>, DockerError> {
        let all = api.list().await?;
        let due: Vec<_> = all.iter().filter(|it| self.awaits_hostnames(api, it)).map(Inspected::id).collect();
        self.note_failures(&all);
        if self.expects_successor(&all) || due.is_empty() {
            return Ok(self.interpret(api, all));
        }

        // One at a time, because two containers could exchange their addresses.
        let mut refusals = Vec::new();
        for id in due {
            match api.grant_hostnames(id).await {
                Err(error) if error.is_unanswered() => return Err(error),
                Err(error) if error.is_in_progress() => break,
                Err(error) => refusals.push((id, error)),
                Ok(()) => {}
            }
        }

        let mut after = self.inspect(api).await?;
        for (id, error) in refusals {
            // It counts as failed, so that no run waits for it for ever.
            if let Some(found) = after.iter_mut().find(|it| it.id() == id && it.container.runs()) {
                locked(&self.stumbled).insert(id.clone());
                found.container.state = ContainerState::Running;
                found.container.healthy = false;
                found.container.trouble = Some(format!("it cannot get its host names: {error}").into());
            }
        }
        Ok(after)
    }

    /// Refuses for now to end a container, while a successor of any workload would get its address.
    pub(super) fn may_free_address(&self, api: &impl Api, listed: &[Inspected]) -> Result<(), DockerError> {
        let Some(unnamed) = listed.iter().find(|it| api.lacks_hostnames(it.id()) && self.is_on_first_start(it)) else {
            return Ok(());
        };
        let (workload, replica) = slot_of(&unnamed.container);
        Err(DockerError::in_progress(format!("it serves on until {workload}/{replica} has its host names")))
    }

    /// Returns true for a desired container that is starting and has never failed. So a bad update delays a good one
    /// only once.
    fn is_on_first_start(&self, found: &Inspected) -> bool {
        found.container.state == ContainerState::Starting
            && found.role() == Role::Live
            && self.is_current(found)
            && !locked(&self.stumbled).contains(found.id())
    }

    fn note_failures(&self, all: &[Inspected]) {
        let mut stumbled = locked(&self.stumbled);
        stumbled.retain(|id| all.iter().any(|it| it.id() == id));
        stumbled.extend(all.iter().filter(|it| it.container.failed()).map(|it| it.id().clone()));
    }

    /// Returns true if a predecessor has had to stop first, and this round starts the successor that takes its address.
    /// Each counts for one round, since it may never start.
    fn expects_successor(&self, all: &[Inspected]) -> bool {
        let has = |next: &Inspected, role| {
            let mut of_slot = all.iter().filter(|it| slot_of(&it.container) == slot_of(&next.container));
            of_slot.any(|it| it.role() == role && self.labels.owns(it))
        };
        let successors = all.iter().filter(|it| it.role() == Role::Next && self.is_current(it));
        let imminent = successors.filter(|next| has(next, Role::Previous) && !has(next, Role::Live));

        let mut expected = locked(&self.expected);
        let earlier = std::mem::replace(&mut *expected, imminent.map(|it| it.id().clone()).collect());
        !expected.is_subset(&earlier)
    }

    pub(super) fn awaits_hostnames(&self, api: &impl Api, found: &Inspected) -> bool {
        found.is_in_service() && self.labels.owns(found) && api.lacks_hostnames(found.id())
    }
}
