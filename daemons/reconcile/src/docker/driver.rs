//! Carries out the calls of a plan with the single calls of an engine.

use super::api::{Api, Inspected, Role};
use super::inherit::inherit;
use super::retries::Retries;
use super::settings::compare;
use super::slot::Slot;
use super::{DockerError, Labels};
use crate::{
    Call, Container, ContainerId, ContainerState, DesiredState, Memory, Order, Others, WorkloadId, WorkloadSpec,
};
use futures_util::future::join_all;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard, PoisonError};

/// Carries out plans on an [`Api`], so that no step destroys data or a container that works.
///
/// A plan only says that a container ends and another starts. The driver has the engine create the successor first,
/// keeps the stopped predecessor until the successor has shown that it works, and starts it again if the successor fails.
#[derive(Debug)]
pub struct Driver {
    pub(super) labels: Labels,
    pub(super) network: Option<String>,
    /// The desired state of the current round.
    desired: Option<DesiredState>,
    /// The failed containers that no plan restarts, because they are outdated or no state is desired: their pauses, and
    /// the number of repairs.
    repairs: Mutex<BTreeMap<ContainerId, (Memory, u32)>>,
    retries: Mutex<Retries>,
    /// The containers that this agent has seen fail.
    pub(super) stumbled: Mutex<BTreeSet<ContainerId>>,
    /// The successors that the last round was to start in an empty slot.
    pub(super) expected: Mutex<BTreeSet<ContainerId>>,
    warnings: Mutex<BTreeSet<String>>,
}

/// A workload and one of its slots.
pub(super) type SlotId = (WorkloadId, i32);

/// A slot in which a container was to be restarted, and the result.
pub(super) type Repair = (SlotId, Result<(), DockerError>);

impl Driver {
    /// Creates a driver for the containers with these labels, in this network or the engine's default one.
    #[must_use]
    pub fn new(labels: Labels, network: Option<String>) -> Self {
        Self {
            labels,
            network,
            desired: None,
            repairs: Mutex::default(),
            retries: Mutex::default(),
            stumbled: Mutex::default(),
            expected: Mutex::default(),
            warnings: Mutex::default(),
        }
    }

    /// From now on, compares containers with this state, and takes the settings of successors from it.
    pub fn wants(&mut self, desired: &DesiredState) {
        self.desired = Some(desired.clone());
    }

    /// Lists the containers that fill slots.
    ///
    /// # Errors
    /// If the engine does not answer.
    pub async fn list(&self, api: &impl Api) -> Result<Vec<Container>, DockerError> {
        Ok(self.live(self.inspect(api).await?))
    }

    /// The same, after giving healthy successors their host names, and removing the containers that replacements no longer need.
    ///
    /// # Errors
    /// If the engine does not answer.
    pub async fn begin_round(&self, api: &impl Api) -> Result<Vec<Container>, DockerError> {
        let all = self.grant_hostnames(api).await?;
        let hidden = all.iter().filter(|it| self.labels.owns(it) && it.role() != Role::Live);
        let slots: BTreeSet<SlotId> = hidden.map(|it| slot_of(&it.container)).collect();
        let tidied = slots.iter().map(async |slot| {
            let order = self.order(&slot.0, slot.1, Others::Keep);
            if let Err(error) = Slot::new(self, api, &all, slot).tidy(order.as_ref()).await {
                self.warn(format!("{}/{}: a container that is no longer needed stays: {error}", slot.0, slot.1));
            }
        });
        join_all(tidied).await;
        self.forget_repairs(&all);
        Ok(self.live(all))
    }

    /// Executes a round without a desired state: restarts a container in each slot that has only failed ones, with the
    /// usual pauses. It creates none, and ends none that works.
    ///
    /// # Errors
    /// If the engine does not answer.
    pub async fn keep_running(&self, api: &impl Api) -> Result<Vec<Repair>, DockerError> {
        let all = self.grant_hostnames(api).await?;
        self.forget_repairs(&all);

        let own = all.iter().filter(|it| self.labels.owns(it));
        let slots: BTreeSet<SlotId> = own.map(|it| slot_of(&it.container)).collect();
        let repairs = slots.into_iter().map(async |slot| {
            let result = Slot::new(self, api, &all, &slot).keep_running().await?;
            Some((slot, result))
        });
        Ok(join_all(repairs).await.into_iter().flatten().collect())
    }

    /// Forgets the repairs of containers that are gone, or have been healthy for their whole pause.
    fn forget_repairs(&self, all: &[Inspected]) {
        locked(&self.repairs).retain(|id, (memory, _)| {
            all.iter().any(|it| it.id() == id && (!it.container.serves() || memory.restarts(id).1 > 0))
        });
    }

    /// Makes calls: those of different slots concurrently, and those of one slot in order.
    pub async fn make_all(&self, api: &impl Api, calls: &[Call<'_>]) -> Vec<Result<(), DockerError>> {
        if calls.is_empty() {
            return Vec::new();
        }
        let all = match self.inspect(api).await {
            Ok(all) => all,
            Err(error) => return vec![Err(error); calls.len()],
        };
        let ending: BTreeSet<&ContainerId> = calls.iter().filter_map(ended_by).collect();
        let mut groups = BTreeMap::<SlotId, Vec<usize>>::new();
        for (index, call) in calls.iter().enumerate() {
            groups.entry(self.slot_for(call, &all)).or_default().push(index);
        }
        let made = groups.iter().map(async |(id, indices)| {
            let mut slot = Slot::new(self, api, &all, id);
            let mut results = Vec::new();
            for index in indices {
                results.push((*index, self.make(&mut slot, id, &calls[*index], &ending).await));
            }
            results
        });
        let results: BTreeMap<_, _> = join_all(made).await.into_iter().flatten().collect();
        results.into_values().collect()
    }

    /// Starts the container of a slot, and returns it.
    ///
    /// # Errors
    /// If it cannot be created or started.
    pub async fn create(&self, api: &impl Api, order: &Order<'_>) -> Result<ContainerId, DockerError> {
        let all = self.inspect(api).await?;
        Slot::new(self, api, &all, &(order.spec.id.clone(), order.replica)).start(order).await
    }

    /// Returns the warnings since the last call.
    pub fn warnings(&self) -> BTreeSet<String> {
        std::mem::take(&mut locked(&self.warnings))
    }

    pub(super) fn warn(&self, warning: String) {
        locked(&self.warnings).insert(warning);
    }

    /// Counts a round for a container that no plan restarts. If it has failed and its pause is over, returns
    /// the number of the repair that is due, from 1.
    pub(super) fn repair_due(&self, container: &Container) -> Option<u32> {
        let mut repairs = locked(&self.repairs);
        let (memory, count) = repairs.entry(container.id.clone()).or_default();
        let last = std::mem::take(memory);
        let is_due = memory.restarts_now(container, &last);
        *count = count.wrapping_add(is_due.into());
        is_due.then_some(*count)
    }

    async fn make<A: Api>(
        &self,
        slot: &mut Slot<'_, A>,
        (workload, replica): &SlotId,
        call: &Call<'_>,
        ending: &BTreeSet<&ContainerId>,
    ) -> Result<(), DockerError> {
        match call {
            Call::Start(order) => slot.start(order).await.map(drop),
            Call::Stop(container) => slot.stop(container).await,
            Call::Restart(container) => slot.restart(container).await,
            Call::Roll { container, image, drains } => {
                let others = if *drains { Others::Keep } else { Others::Replace };
                match self.order(workload, *replica, others) {
                    Some(successor) => slot.roll(container, &successor, ending).await,
                    None => slot.remove_if_available(container, *image).await,
                }
            }
        }
    }

    /// The slot that a call changes.
    fn slot_for(&self, call: &Call<'_>, all: &[Inspected]) -> SlotId {
        let id = match call {
            Call::Start(order) => return (order.spec.id.clone(), order.replica),
            Call::Stop(id) | Call::Restart(id) | Call::Roll { container: id, .. } => *id,
        };
        let Some(found) = all.iter().find(|it| it.id() == id) else { return (id.as_str().into(), 0) };
        let (workload, replica) = slot_of(&found.container);
        // A container beyond the slots is rolled if it holds something that the first slot needs.
        let is_beyond = matches!(call, Call::Roll { .. }) && self.order(&workload, replica, Others::Keep).is_none();
        (workload, if is_beyond { 0 } else { replica })
    }

    pub(super) fn spec(&self, workload: &WorkloadId) -> Option<&WorkloadSpec> {
        self.desired.as_ref()?.workloads.iter().find(|spec| spec.id == *workload)
    }

    pub(super) fn is_desired(&self, workload: &WorkloadId, replica: i32) -> bool {
        self.spec(workload).is_some_and(|spec| (0..spec.replicas).contains(&replica))
    }

    /// Returns true if this is the agent's container for a desired slot, in the desired version.
    pub(super) fn is_current(&self, found: &Inspected) -> bool {
        let order = self.order(&found.container.workload, found.container.replica, Others::Keep);
        self.labels.owns(found) && order.is_some_and(|order| order.is_met_by(&found.container))
    }

    /// The desired container of a slot; `None` if the slot is not desired.
    fn order(&self, workload: &WorkloadId, replica: i32, others: Others) -> Option<Order<'_>> {
        let spec = self.spec(workload).filter(|_| self.is_desired(workload, replica))?;
        Some(Order { spec, version: spec.version(), replica, others })
    }

    /// Returns true if a failed successor gets another attempt now.
    pub(super) fn is_excused(&self, failed: &Inspected, all: &[Inspected]) -> bool {
        let Some(other) = locked(&self.retries).take(failed, &self.own(all)) else { return false };
        let (workload, replica) = slot_of(&failed.container);
        self.warn(format!("{workload}/{replica}: the update is tried again, because `{other}` was down during it"));
        true
    }

    fn own<'a>(&self, all: &'a [Inspected]) -> Vec<&'a Inspected> {
        all.iter().filter(|it| self.labels.owns(it)).collect()
    }

    pub(super) async fn inspect(&self, api: &impl Api) -> Result<Vec<Inspected>, DockerError> {
        Ok(self.interpret(api, api.list().await?))
    }

    /// Relates the last listing to the desired state and to unfinished steps.
    pub(super) fn interpret(&self, api: &impl Api, mut all: Vec<Inspected>) -> Vec<Inspected> {
        if let Some(desired) = &self.desired {
            inherit(&mut all, desired, &self.labels);
        }
        for found in &mut all {
            // No client reaches it yet, so its predecessor has to stay.
            if self.awaits_hostnames(api, found) {
                found.container.state = ContainerState::Starting;
                found.container.healthy = false;
            }
            // It counts as failed, so that every plan has a step for it, and each step finishes the stop.
            if found.has_unfinished_stop() {
                found.container.state = ContainerState::Running;
                found.container.healthy = false;
                found.container.trouble = Some("an earlier agent began to stop it".into());
            }
            if let Some(spec) = self.spec(&found.container.workload) {
                compare(found, spec, self.network.as_deref());
            }
        }

        if let Some(desired) = &self.desired {
            locked(&self.retries).note(desired, &self.own(&all));
        }
        all
    }

    fn live(&self, all: Vec<Inspected>) -> Vec<Container> {
        all.into_iter().filter(|it| self.labels.owns(it) && it.role() == Role::Live).map(as_planned).collect()
    }
}

/// A container as plans see it. A stop cannot be undone, so the container no longer serves, although the engine calls it
/// healthy. Plans wait for it as for one that starts: a restart would send it a second SIGTERM.
fn as_planned(found: Inspected) -> Container {
    if !(found.is_stopping && found.container.serves()) {
        return found.container;
    }
    let trouble = Some("it is being stopped".into());
    Container { state: ContainerState::Starting, healthy: false, trouble, ..found.container }
}

pub(super) fn slot_of(container: &Container) -> SlotId {
    (container.workload.clone(), container.replica)
}

fn ended_by<'a>(call: &Call<'a>) -> Option<&'a ContainerId> {
    match call {
        Call::Stop(container) | Call::Roll { container, .. } => Some(container),
        Call::Start(_) | Call::Restart(_) => None,
    }
}

pub(super) fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
