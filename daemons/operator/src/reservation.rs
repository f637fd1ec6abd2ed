//! Keeps one operator from resuming a paused workload while another creates its successor.
//!
//! A creation cannot depend on the version of another object, but a resumption can. So the creator first changes the
//! paused workload: it writes the time into an annotation. A resumption that was planned before that fails with a
//! conflict, and none is planned while the annotation is recent. The creator removes it once it has its answer; if it is
//! killed, the annotation expires, as a lease does.

use crate::api::{ApiError, Kind, Server};
use crate::children::{self, RESERVED};
use crate::reconcile::Pass;
use jiff::Timestamp;
use serde::de::IgnoredAny;
use serde_json::{Value, json};

/// The time for which a reservation holds. It covers the time limits of two requests: the reservation and the creation.
const SECONDS: i64 = 45;

/// The workloads that a pass has reserved.
#[derive(Default)]
pub(crate) struct Reservation(Vec<(Kind, String)>);

impl<S: Server> Pass<'_, S> {
    pub(crate) fn is_reserved(&self, workload: &Value) -> bool {
        let since = workload["metadata"]["annotations"][RESERVED].as_str().and_then(|time| time.parse().ok());
        // A time far in the future comes from a wrong clock, and must not keep the workload down.
        since.is_some_and(|since: Timestamp| {
            (-10 * SECONDS..SECONDS).contains(&(self.context.now.as_second() - since.as_second()))
        })
    }

    /// Reserves workloads, unless they have changed since they were read.
    pub(crate) async fn reserve(&self, workloads: Vec<(Kind, &Value)>) -> Result<Reservation, ApiError> {
        let mut reservation = Reservation::default();
        for (kind, workload) in workloads {
            let now = self.context.now.checked_add(self.begun.elapsed()).unwrap_or(self.context.now);
            let version = &workload["metadata"]["resourceVersion"];
            let annotations = json!({ RESERVED: format!("{now:.0}") });
            let patch = json!({ "metadata": { "resourceVersion": version, "annotations": annotations } });
            let name = children::name_of(workload);
            self.namespace.patch::<IgnoredAny>(kind, name, &patch).await?;
            reservation.0.push((kind, name.to_owned()));
        }
        Ok(reservation)
    }

    /// Ends a reservation early. If that fails, it expires.
    pub(crate) async fn release(&self, reservation: Reservation) {
        let patch = json!({ "metadata": { "annotations": { RESERVED: null } } });
        for (kind, name) in reservation.0 {
            let _ = self.namespace.patch::<IgnoredAny>(kind, &name, &patch).await;
        }
    }
}
