//! The labels and the names of containers.

use crate::{Container, ContainerId, ContainerState, HostId, ImageRef, Order, Others, Version};
// The engine's client uses this type for labels. In JSON they are an object, whose order does not matter.
#[expect(clippy::disallowed_types)]
use std::collections::HashMap;

/// The names of the labels, which all start with one prefix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Labels {
    prefix: String,
}

impl Default for Labels {
    fn default() -> Self {
        Self::new("dev.selvedge")
    }
}

impl Labels {
    /// The labels with this prefix. An agent does not see containers with another prefix.
    #[must_use]
    pub fn new(prefix: &str) -> Self {
        Self { prefix: prefix.to_owned() }
    }

    fn key(&self, name: &str) -> String {
        format!("{}.{name}", self.prefix)
    }

    /// The filter for managed containers.
    pub(super) fn managed(&self) -> String {
        format!("{}=true", self.key("managed"))
    }

    /// The filters for a slot.
    pub(super) fn of_slot(&self, order: &Order<'_>) -> Vec<String> {
        vec![
            format!("{}={}", self.key("workload"), order.spec.id),
            format!("{}={}", self.key("replica"), order.replica),
        ]
    }

    /// The name of a container. A successor that runs together with the old container of its slot has its version in
    /// the name, because names are unique.
    pub(super) fn name(&self, order: &Order<'_>) -> String {
        if let Some(name) = &order.spec.container_name {
            return name.to_string();
        }
        let name = format!("{}-{}-{}", self.prefix, order.spec.id, order.replica);
        match order.others {
            Others::Replace => name,
            Others::Keep => format!("{name}-{:.12}", order.version.as_str()),
        }
    }

    /// The name of a slot's volume.
    pub(super) fn volume(&self, order: &Order<'_>, name: &str) -> String {
        format!("{}-{}-{}-{name}", self.prefix, order.spec.id, order.replica)
    }

    /// The labels of a new container.
    #[expect(clippy::disallowed_types)]
    pub(super) fn of(&self, order: &Order<'_>, host: Option<&HostId>) -> HashMap<String, String> {
        let spec = order.spec;
        let mut labels = vec![
            ("managed", "true".to_owned()),
            ("workload", spec.id.to_string()),
            ("blobid", spec.blob.for_label().to_owned()),
            ("eggid", spec.egg.to_string()),
            ("version", order.version.to_string()),
            ("imageref", spec.image.to_string()),
            ("replica", order.replica.to_string()),
        ];
        labels.extend(host.map(|host| ("host", host.to_string())));
        labels.extend(spec.port.map(|port| ("port", port.to_string())));
        labels.extend(spec.health_check_path.as_ref().map(|path| ("healthpath", path.to_string())));
        labels.into_iter().map(|(name, value)| (self.key(name), value)).collect()
    }

    /// The host for which a container was created.
    #[expect(clippy::disallowed_types)]
    pub(super) fn host(&self, labels: &HashMap<String, String>) -> Option<HostId> {
        labels.get(&self.key("host")).map(|host| HostId::new(host.as_str()))
    }

    /// Reads the labels of a container. If the slot's label is missing or invalid, an older agent created the
    /// container.
    #[expect(clippy::disallowed_types)]
    pub(super) fn container(&self, id: String, labels: &HashMap<String, String>) -> Container {
        let text = |name| labels.get(&self.key(name)).map_or("", String::as_str);
        let filled = |name| Some(text(name)).filter(|text| !text.is_empty());
        let replica = text("replica").parse();
        Container {
            id: ContainerId::new(id),
            workload: text("workload").into(),
            egg: text("eggid").into(),
            blob: text("blobid").into(),
            image: filled("imageref").map(ImageRef::new),
            version: filled("version").map(Version::new),
            state: ContainerState::Unknown,
            healthy: false,
            restart_count: 0,
            replica: replica.clone().unwrap_or(0),
            published_port: None,
            legacy: replica.is_err(),
            paused: false,
            trouble: None,
        }
    }
}
