//! Finds reasons why a successor could not run, which the engine would report only after its predecessor has stopped.

use super::DockerError;
use super::api::{Api, Inspected};
use super::driver::{Driver, slot_of};
use super::settings::network_name;
use crate::{ContainerId, Order};
use std::collections::BTreeSet;

impl Driver {
    /// Checks that the network can publish the port of an order. `own` are the containers of its slot. An empty slot has
    /// nothing to lose, and neither has one whose container asked the same network for the same port.
    pub(super) async fn can_publish(
        &self,
        api: &impl Api,
        order: &Order<'_>,
        own: &[Inspected],
    ) -> Result<(), DockerError> {
        let Some(port) = order.spec.publish_port else { return Ok(()) };
        let network = network_name(self.network.as_deref());
        let is_alike = |it: &Inspected| it.port == Some(port) && network_name(it.network.as_deref()) == network;
        if own.iter().filter(|it| it.may_run()).all(is_alike) || api.publishes_ports(network).await? {
            return Ok(());
        }
        Err(DockerError::refused(format!(
            "the network `{network}` cannot publish the port {port}: remove `publishPort`, or use another --network"
        )))
    }

    /// Checks that no container outside the slot holds the name, the port or a volume that an order needs. `ending` are
    /// the containers that the same plan ends.
    pub(super) async fn is_free(
        &self,
        api: &impl Api,
        order: &Order<'_>,
        listed: &[Inspected],
        ending: &BTreeSet<&ContainerId>,
    ) -> Result<(), DockerError> {
        let labels = &self.labels;
        let name = labels.name(order);
        let volumes: Vec<_> = order.spec.volumes.iter().map(|volume| labels.volume(order, &volume.name)).collect();
        let held_by = |other: &Inspected| {
            let (workload, replica) = slot_of(&other.container);
            let is_own = labels.owns(other);
            // The container of a desired slot keeps its name and its port until it is removed: its update may be undone.
            let may_return = is_own && other.may_run() && self.is_desired(&workload, replica);
            if (is_own && workload == order.spec.id && replica == order.replica)
                || (ending.contains(other.id()) && !may_return)
            {
                return None;
            }
            let runs = other.container.runs() || other.container.paused;
            let has_name = other.name == name || ((may_return || other.is_marked()) && other.live_name() == name);
            let port = order.spec.publish_port.filter(|port| (runs || may_return) && other.port == Some(*port));
            let volume = other.mounts.values().find(|volume| runs && volumes.contains(volume));
            let what = (has_name.then(|| format!("the name `{name}`")))
                .or(port.map(|port| format!("the port {port}")))
                .or(volume.map(|volume| format!("the volume `{volume}`")))?;
            let until =
                if may_return { format!(" until an update of `{workload}` has freed it") } else { String::new() };
            let message = format!("the container `{}` holds {what}{until}", other.name);
            Some(if other.is_stopping { DockerError::in_progress(message) } else { DockerError::occupied(message) })
        };
        listed.iter().find_map(held_by).map_or(Ok(()), Err)?;
        if listed.iter().all(|it| it.name != name) && api.has_name(&name).await? {
            return Err(DockerError::occupied(format!("a container of somebody else has the name `{name}`")));
        }
        Ok(())
    }
}
