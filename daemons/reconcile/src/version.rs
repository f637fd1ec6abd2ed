//! The version of a workload.

use super::{Version, WorkloadSpec};
use rustc_stable_hash::{FromStableHash, SipHasher128Hash, StableSipHasher128};
use std::hash::Hash;

impl WorkloadSpec {
    /// A hash of all settings of the workload's containers. It is the same on every machine and in every run. It does
    /// not depend on the number of replicas, so scaling a workload replaces no container.
    #[must_use]
    pub fn version(&self) -> Version {
        // The pattern lists every field, so that a new field causes a compile error here.
        let Self {
            id,
            egg,
            blob,
            image,
            replicas: _,
            port,
            publish_port,
            publish_address,
            hostnames,
            env,
            health_check_path,
            limits,
            volumes,
            container_name,
            stop_timeout,
            start_period,
            revision,
        } = self;
        let mut hasher = StableSipHasher128::new();
        (id, egg, blob, image).hash(&mut hasher);
        (port, publish_port, hostnames, env).hash(&mut hasher);
        (health_check_path, limits, volumes).hash(&mut hasher);
        // New fields are part of the hash only if they are set, so that containers of earlier releases keep their
        // version.
        if container_name.is_some() || stop_timeout.is_some() || revision.is_some() {
            (container_name, stop_timeout, revision).hash(&mut hasher);
        }
        if let Some(seconds) = start_period {
            seconds.hash(&mut hasher);
        }
        if let Some(address) = publish_address {
            address.to_string().hash(&mut hasher);
        }
        let Hex(text) = hasher.finish();
        Version::new(text)
    }
}

/// A hash in hexadecimal digits that is the same on every machine and in every run.
#[cfg(feature = "docker")]
pub(crate) fn stable_hash(value: &impl Hash) -> String {
    let mut hasher = StableSipHasher128::new();
    value.hash(&mut hasher);
    hasher.finish::<Hex>().0
}

struct Hex(String);

impl FromStableHash for Hex {
    type Hash = SipHasher128Hash;

    fn from(SipHasher128Hash([high, low]): SipHasher128Hash) -> Self {
        Self(format!("{high:016x}{low:016x}"))
    }
}
