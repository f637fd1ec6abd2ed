//! Replaces the container of one slot.
//!
//! A replacement moves containers through their [roles](Role):
//!
//! 1. The successor is created as `Next`. So the engine has accepted its image and settings before anything stops.
//! 2. The old container is marked and stopped, and becomes `Previous`.
//! 3. The successor becomes `Live`, and is started.
//! 4. If it shows that it works, `Previous` is removed. If it fails first, it becomes `Failed`, and `Previous` runs
//!    again.
//!
//! Every method continues from the roles that it finds, so it can be interrupted after any call and repeated.

use super::DockerError;
use super::api::{Api, DEFAULT_STOP_TIMEOUT, Evidence, Inspected, Role};
use super::driver::{Driver, slot_of};
use super::error::gone_or;
use super::occupants::{Occupants, cause};
use crate::{Container, ContainerId, ContainerState, ImageRef, Order, Others, WorkloadId};
use std::collections::BTreeSet;

/// While the old container fails as well, every third repair tries the failed successor again.
const TURNS: u32 = 3;

/// A slot with its containers.
pub(super) struct Slot<'a, A> {
    driver: &'a Driver,
    api: &'a A,
    /// All containers with the agent's labels, as listed.
    listed: &'a [Inspected],
    own: Occupants,
}

impl<'a, A: Api> Slot<'a, A> {
    pub(super) fn new(driver: &'a Driver, api: &'a A, listed: &'a [Inspected], id: &(WorkloadId, i32)) -> Self {
        let own = listed.iter().filter(|it| slot_of(&it.container) == *id && driver.labels.owns(it));
        Self { driver, api, listed, own: Occupants::new(own.cloned().collect()) }
    }

    /// Removes the containers that no replacement needs any more. Without an order, the slot is not desired.
    pub(super) async fn tidy(&mut self, order: Option<&Order<'_>>) -> Result<(), DockerError> {
        let serving = self.own.find(Role::Live, Inspected::is_in_service);
        let has_lasted = self.own.find(Role::Live, has_lasted).is_some();
        let is_excused = self.own.find(Role::Failed, |it| self.driver.is_excused(it, self.listed)).is_some();
        let is_done = order.is_none_or(|order| serving.as_ref().is_some_and(|it| order.is_met_by(&it.container)));
        self.remove_all(|it| match it.role() {
            Role::Live => false,
            Role::Previous => order.is_none() || has_lasted || serving.as_ref().is_some_and(|live| !needs(live, it)),
            Role::Failed if is_excused => true,
            Role::Next | Role::Failed => is_done || order.is_none_or(|order| !it.fulfils(order)),
        })
        .await
    }

    /// Steps 1 and 2: makes room for a successor. If that is impossible, the old container stays in service. `ending`
    /// are the containers that the same plan ends.
    pub(super) async fn roll(
        &mut self,
        id: &ContainerId,
        order: &Order<'_>,
        ending: &BTreeSet<&ContainerId>,
    ) -> Result<(), DockerError> {
        let Some(old) = self.get(id) else { return Ok(()) };
        let stays = |it: &Inspected| it.id() != id && it.is_in_service() && !ending.contains(it.id());
        if let Some(live) = self.own.find(Role::Live, stays) {
            if old.is_in_service() && order.is_met_by(&live.container) {
                self.driver.may_free_address(self.api, self.listed)?;
            }
            let is_needed = order.is_met_by(&live.container) && needs(&live, &old);
            return if is_needed { self.retire(&old, order).await } else { self.remove(id).await };
        }
        let repair = self.driver.repair_due(&old.container);
        if let Err(error) = self.prepare_roll(order, repair, ending).await {
            // An outdated successor that was never started is not worth a trial. It has not failed either, and must not
            // keep its version from being tried if that is wanted again.
            if old.container.state == ContainerState::Pending && self.own.needs_predecessor(Some(id)) {
                if let Err(later) = self.remove(id).await {
                    return Err(error.followed_by(Some(later)));
                }
                return Err(self.fall_back(None, error).await);
            }
            // An earlier agent stopped it in favour of another container of the slot.
            if let Some(other) = self.own.find(Role::Live, |it| it.id() != id).filter(|_| old.is_marked()) {
                // As a predecessor, it would take the slot back if the other one has merely crashed.
                let is_needless = other.evidence > Evidence::None && !needs(&other, &old);
                let ended = if is_needless { self.remove(id).await } else { self.retire(&old, order).await };
                return Err(error.followed_by(ended.err()));
            }
            // The old container lies beyond the slots, and an interrupted update has left this one empty.
            if self.own.needs_predecessor(None) && self.own.find(Role::Live, |_| true).is_none() {
                return Err(self.fall_back(None, error).await);
            }
            if repair.is_none() || old.is_stopping {
                return Err(error);
            }
            // The plan, which the log shows, has no step for this.
            let (workload, replica) = slot_of(&old.container);
            self.driver.warn(format!("{workload}/{replica}: restarting the old container, which has failed"));
            return Err(error.followed_by(self.restart(id).await.err()));
        }
        self.retire(&old, order).await
    }

    /// Step 2. The slot keeps one predecessor: the one with the strongest evidence that it works, or else the last one
    /// that was seen to work.
    async fn retire(&mut self, old: &Inspected, order: &Order<'_>) -> Result<(), DockerError> {
        let has_failed = !old.container.serves() && !old.is_marked();
        let is_better = |it: &Inspected| it.evidence > old.evidence || (it.evidence == old.evidence && has_failed);
        if old.container.replica != order.replica || self.own.find(Role::Previous, is_better).is_some() {
            return self.remove(old.id()).await;
        }
        self.remove_all(|it| it.role() == Role::Previous).await?;
        self.stop_marked(old, self.api.stop(old.id(), self.stop_timeout(old))).await?;
        self.give(old, Role::Previous).await
    }

    /// Marks a live container, and makes a call that stops it. A second SIGTERM makes many programs exit at once, so a
    /// container with the mark of an earlier agent first gets its time to stop.
    async fn stop_marked(
        &self,
        found: &Inspected,
        call: impl Future<Output = Result<(), DockerError>>,
    ) -> Result<(), DockerError> {
        if found.has_unfinished_stop() {
            self.api.finish_stop(found.id(), self.stop_timeout(found)).await?;
        }
        if found.is_marked() || !found.container.runs() {
            return call.await;
        }
        gone_or(self.api.rename(found.id(), &found.marked_name()).await)?;
        match call.await {
            // The container stays in service, and others find it by its name.
            Err(error) if !error.is_unanswered() && !error.is_in_progress() => {
                Err(error.followed_by(self.api.rename(found.id(), &found.name).await.err()))
            }
            result => result,
        }
    }

    /// Removes a container whose successor is unknown, except for its image.
    pub(super) async fn remove_if_available(
        &mut self,
        id: &ContainerId,
        image: Option<&ImageRef>,
    ) -> Result<(), DockerError> {
        if let Some(image) = image {
            self.api.ensure_image(image).await?;
        }
        self.remove(id).await
    }

    /// Step 3, and step 1 if it is missing. If the container does not start, its predecessor runs again.
    pub(super) async fn start(&mut self, order: &Order<'_>) -> Result<ContainerId, DockerError> {
        let error = match self.launch(order).await {
            Ok(id) => return Ok(id),
            Err(error) => error,
        };
        let successor = self.own.successor(order);
        // Neither says that the successor cannot work, so the next round continues with it.
        if error.is_unanswered() || (error.is_in_progress() && successor.is_some()) {
            return Err(error);
        }
        if self.own.needs_predecessor(successor.as_ref().map(Inspected::id)) {
            // A successor that finds its name or port taken has not failed, and can wait without an outage.
            let failed = successor.filter(|_| !error.is_occupied());
            return Err(self.fall_back(failed, error).await);
        }
        let removed = match successor.filter(|it| it.role() == Role::Live) {
            Some(unstarted) if unstarted.container.state == ContainerState::Pending => {
                self.remove(unstarted.id()).await
            }
            _ => Ok(()),
        };
        Err(error.followed_by(removed.err()))
    }

    /// Starts a container again, or for the first time. For a successor that has failed, this is step 4.
    pub(super) async fn restart(&mut self, id: &ContainerId) -> Result<(), DockerError> {
        let Some(found) = self.get(id) else { return self.api.restart(id, None).await };
        // It has not failed: an agent stopped it.
        if found.is_marked() {
            self.stop_marked(&found, self.api.stop(id, self.stop_timeout(&found))).await?;
            self.give(&found, Role::Live).await?;
            return self.api.start(id).await;
        }
        let is_successor = self.own.needs_predecessor(Some(id)) && self.own.all().iter().any(|it| it.id() == id);
        let error = match found.container.state {
            ContainerState::Pending => match self.api.start(id).await {
                Err(error) if is_successor && !error.is_unanswered() => error,
                result => return result,
            },
            _ if is_successor => DockerError::refused(format!("the new container failed{}", cause(&found.container))),
            _ => return self.api.restart(id, self.stop_timeout(&found)).await,
        };
        Err(self.fall_back(Some(found), error).await)
    }

    /// Keeps one container of the slot running, although no desired state says which. Returns `None` if nothing is due.
    pub(super) async fn keep_running(&mut self) -> Option<Result<(), DockerError>> {
        // Only one container is started, because two could share a volume.
        let best = self.own.best_to_run()?;
        if best.is_stopping || (best.role() == Role::Previous && self.has_heir(&best)) {
            return None;
        }

        self.driver.repair_due(&best.container)?;
        Some(self.repair(&best).await)
    }

    /// Returns true if a container of a renamed workload has taken the name or the port of this one.
    fn has_heir(&self, previous: &Inspected) -> bool {
        let mut live = self.listed.iter().filter(|it| it.role() == Role::Live && self.driver.labels.owns(it));
        live.any(|it| it.competes_with(previous))
    }

    async fn repair(&mut self, found: &Inspected) -> Result<(), DockerError> {
        if found.role() == Role::Previous {
            return self.restore(None).await;
        }

        // An update that has succeeded must not be undone, although no round has removed its predecessor yet.
        if found.evidence > Evidence::None {
            self.remove_all(|it| it.role() == Role::Previous && !needs(found, it)).await?;
        }
        self.restart(found.id()).await
    }

    /// Carries out the stop of a plan. A surplus replica may have to wait; a workload that is to end never does.
    pub(super) async fn stop(&mut self, id: &ContainerId) -> Result<(), DockerError> {
        if let Some(found) = self.get(id).filter(Inspected::is_in_service) {
            let (workload, replica) = slot_of(&found.container);
            if self.driver.is_desired(&workload, 0) && !self.driver.is_desired(&workload, replica) {
                self.driver.may_free_address(self.api, self.listed)?;
            }
        }
        self.remove(id).await
    }

    /// Stops and removes a container.
    async fn remove(&mut self, id: &ContainerId) -> Result<(), DockerError> {
        let Some(found) = self.get(id) else { return self.api.remove(id, None).await };
        self.stop_marked(&found, self.api.remove(id, self.stop_timeout(&found))).await?;
        self.own.note_removed(id);
        if found.container.has_image_volumes && found.may_run() {
            let is_mounted = |volume| self.own.all().iter().any(|it| it.mounts.values().any(|other| other == volume));
            for (path, volume) in found.mounts.iter().filter(|(_, volume)| !is_mounted(*volume)) {
                let Container { workload, replica, .. } = &found.container;
                self.driver.warn(format!(
                    "{workload}/{replica}: no container mounts the volume `{volume}` any more; it keeps the data of `{path}`"
                ));
            }
        }
        Ok(())
    }

    /// Tries everything that can fail while the old container runs.
    async fn prepare_roll(
        &mut self,
        order: &Order<'_>,
        repair: Option<u32>,
        ending: &BTreeSet<&ContainerId>,
    ) -> Result<(), DockerError> {
        if repair.is_none_or(|count| count % TURNS != 0) {
            self.own.has_not_failed(order)?;
        }
        self.driver.can_publish(self.api, order, self.own.all()).await?;
        self.prepare(order).await?;
        self.driver.is_free(self.api, order, self.listed, ending).await
    }

    async fn launch(&mut self, order: &Order<'_>) -> Result<ContainerId, DockerError> {
        if self.own.all().iter().any(Inspected::may_run) {
            self.own.has_not_failed(order)?;
        }
        self.driver.can_publish(self.api, order, self.own.all()).await?;
        let successor = self.prepare(order).await?;
        if successor.role() == Role::Next {
            self.driver.is_free(self.api, order, self.listed, &BTreeSet::new()).await?;
            if order.others == Others::Replace {
                self.remove_all(|it| it.role() == Role::Live).await?;
            }
            if self.driver.shares_hostnames(order, self.own.all(), self.listed) {
                self.api.withhold_hostnames(successor.id()).await?;
            }
            self.give(&successor, Role::Live).await?;
        }
        self.api.start(successor.id()).await?;
        Ok(successor.container.id)
    }

    /// Step 1: returns the container of an order, and creates it if necessary.
    async fn prepare(&mut self, order: &Order<'_>) -> Result<Inspected, DockerError> {
        if let Some(successor) = self.own.successor(order) {
            return Ok(successor);
        }

        self.driver.has_variables(order, self.listed)?;
        self.api.ensure_image(&order.spec.image).await?;
        let mounts = self.driver.image_mounts(self.api, order, self.own.all()).await?;
        self.driver.keeps_volumes(order, &mounts, self.listed)?;

        self.remove_all(|it| matches!(it.role(), Role::Next | Role::Failed)).await?;
        let name = Role::Next.name(&self.driver.labels.name(order));
        let id = self.api.create(order, &name, &mounts).await?;
        let successor = Inspected {
            container: Container::created(id, order.spec, &order.version, order.replica),
            name,
            labelled_name: None,
            host: None,
            image: order.spec.image.to_string(),
            mounts,
            env: Vec::new(),
            network: self.driver.network.clone(),
            port: order.spec.publish_port,
            stop_timeout: order.spec.stop_timeout,
            is_stopping: false,
            evidence: Evidence::None,
            is_inherited: false,
        };
        self.own.note_created(successor.clone());
        Ok(successor)
    }

    /// Puts the predecessor back into service. Returns the successor's error, with the result.
    async fn fall_back(&mut self, successor: Option<Inspected>, error: DockerError) -> DockerError {
        match self.restore(successor).await {
            Ok(()) => error.and("the previous container runs again"),
            Err(later) => error.followed_by(Some(later)),
        }
    }

    async fn restore(&mut self, successor: Option<Inspected>) -> Result<(), DockerError> {
        if let Some(successor) = successor {
            self.api.stop(successor.id(), self.stop_timeout(&successor)).await?;
            self.remove_all(|it| it.role() == Role::Failed).await?;
            self.give(&successor, Role::Failed).await?;
        }
        let Some(previous) = self.own.find(Role::Previous, |_| true) else { return Ok(()) };
        self.give(&previous, Role::Live).await?;
        self.api.start(previous.id()).await
    }

    async fn give(&mut self, found: &Inspected, role: Role) -> Result<(), DockerError> {
        let name = role.name(found.live_name());
        self.api.rename(found.id(), &name).await?;
        self.own.note_renamed(found.id(), &name);
        Ok(())
    }

    async fn remove_all(&mut self, is_such: impl Fn(&Inspected) -> bool) -> Result<(), DockerError> {
        let ids: Vec<_> = self.own.all().iter().filter(|it| is_such(it)).map(|it| it.id().clone()).collect();
        for id in ids {
            self.remove(&id).await?;
        }
        Ok(())
    }

    /// The longer of the container's own time to stop and its workload's: a user raises it for the running container.
    fn stop_timeout(&self, found: &Inspected) -> Option<u32> {
        let wanted = self.driver.spec(&found.container.workload).and_then(|spec| spec.stop_timeout);
        wanted.map(|wanted| wanted.max(found.stop_timeout.unwrap_or(DEFAULT_STOP_TIMEOUT))).or(found.stop_timeout)
    }

    fn get(&self, id: &ContainerId) -> Option<Inspected> {
        self.own.all().iter().chain(self.listed).find(|it| it.id() == id).cloned()
    }
}

/// Returns true if a container has outlived its start period, or has passed its check before it was restarted.
fn has_lasted(live: &Inspected) -> bool {
    let is_starting = live.container.state == ContainerState::Starting;
    live.evidence == Evidence::LongRun || (live.evidence == Evidence::PassedCheck && is_starting)
}

/// Returns true if a healthy container still needs its predecessor. Without a health check, it may yet exit within its
/// start period. A predecessor that was never healthy would be no better then.
fn needs(live: &Inspected, predecessor: &Inspected) -> bool {
    live.evidence <= Evidence::ShortRun && predecessor.evidence > Evidence::None
}
