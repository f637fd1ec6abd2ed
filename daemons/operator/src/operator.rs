//! The control loop: it runs a pass for each agent that a watch reports, and repeats passes that did not finish.

use crate::api::Namespace;
use crate::metrics::Metrics;
use crate::options::PodOptions;
use crate::reconcile::{Context, Memory, Reconciled, reconcile};
use crate::watch::{self, Caches, Watched};
use futures_util::{FutureExt, StreamExt, stream};
use kube::runtime::controller::{Action, Config, applier};
use kube::{Client, ResourceExt};
use std::collections::BTreeMap;
use std::convert::Infallible;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use tokio::net::TcpListener;

/// The number of passes that run at once.
const CONCURRENCY: u16 = 16;
const FIRST_PAUSE: Duration = Duration::from_millis(250);
const LONGEST_PAUSE: Duration = Duration::from_secs(30);
/// The time for which running passes may continue after the request to stop.
const GRACE: Duration = Duration::from_secs(10);

/// The options that the operator and its manifests share.
#[derive(Clone, Debug, Default, clap::Args)]
pub struct Settings {
    /// Manage only the agents of this namespace, instead of all
    #[arg(long, value_name = "NAME", value_parser = namespace)]
    pub namespace: Option<String>,
    /// The image for agents whose spec has none
    #[arg(long, value_name = "IMAGE", value_parser = clap::builder::NonEmptyStringValueParser::new())]
    pub agent_image: Option<String>,
    /// An option for the pods of agents that lack the annotation of that name, such as user=1000; repeatable
    #[arg(long = "agent-default", value_name = "KEY=VALUE", value_parser = agent_default)]
    pub agent_defaults: Vec<String>,
}

fn agent_default(text: &str) -> Result<String, String> {
    PodOptions::new(&[text.to_owned()], &BTreeMap::new()).map(|_| text.to_owned())
}

fn namespace(name: &str) -> Result<String, &'static str> {
    let is_valid = name.len() <= 63 && !name.contains('.') && crate::check::is_object_name(name);
    is_valid.then(|| name.to_owned()).ok_or("use at most 63 small letters, digits and `-`")
}

/// The data that all passes share.
pub(crate) struct Operator {
    pub(crate) client: Client,
    pub(crate) settings: Settings,
    pub(crate) caches: Caches,
    pub(crate) metrics: Metrics,
    memories: Mutex<BTreeMap<(String, String), Memory>>,
}

/// Runs the operator until `stop` completes. It serves health and metrics if there is a listener.
pub async fn run(client: Client, settings: Settings, listener: Option<TcpListener>, stop: impl Future<Output = ()>) {
    let (caches, writers) = Caches::new();
    let operator = Arc::new(Operator { client, settings, caches, metrics: Metrics::new(), memories: Mutex::default() });
    let server = listener.map(|listener| tokio::spawn(crate::endpoints::serve(listener, Arc::clone(&operator))));
    let stop = stop.shared();
    let watches = writers.into_iter().map(|(kind, cache)| watch::triggers(Arc::clone(&operator), kind, cache));
    let passes = applier(
        |agent, operator: Arc<Operator>| async move { Ok(operator.pass(&agent).await) }.boxed(),
        |_, error: &Infallible, _| match *error {},
        Arc::clone(&operator),
        operator.caches.agents.clone(),
        stream::select_all(watches).take_until(stop.clone()).map(Ok::<_, Infallible>),
        // A pass changes several objects, whose events then cause one further pass.
        Config::default().concurrency(CONCURRENCY).debounce(Duration::from_millis(10)),
    );
    let grace = || if operator.caches.are_filled() { GRACE } else { Duration::ZERO };
    // Passes report their own results. The only other items are triggers for agents that do not exist.
    passes.take_until(stop.then(|()| tokio::time::sleep(grace()))).for_each(|_| async {}).await;
    if let Some(server) = server {
        server.abort();
    }
}

impl Operator {
    async fn pass(&self, agent: &Watched) -> Action {
        let (key, start) = ((agent.namespace().unwrap_or_default(), agent.name_any()), Instant::now());
        let (namespace, agent) = &key;
        let mut memory = self.memories().get(&key).cloned().unwrap_or_default();
        let objects = Namespace { client: self.client.clone(), name: namespace.clone() };
        let cached = self.caches.related(namespace, agent);
        let context = Context { settings: &self.settings, cached: &cached, now: jiff::Timestamp::now() };
        let reconciled = reconcile(context, &objects, agent, &mut memory).await;

        let result = match &reconciled {
            Ok(Reconciled::Done | Reconciled::Polling(_)) => "done",
            Ok(Reconciled::Waiting) => "waiting",
            Err(error) if error.is_conflict() => "conflict",
            Err(error) => {
                tracing::warn!(namespace, agent, %error, "cannot reconcile");
                "error"
            }
        };

        let backoff = FIRST_PAUSE.saturating_mul(2_u32.saturating_pow(memory.attempts)).min(LONGEST_PAUSE);
        let (pause, attempts) = match reconciled {
            Ok(Reconciled::Done) => (None, 0),
            Ok(Reconciled::Polling(pause)) => (Some(pause), 0),
            _ => (Some(backoff), memory.attempts.saturating_add(1)),
        };
        memory.attempts = attempts;

        tracing::debug!(namespace, agent, result, retry_seconds = pause.map(|pause| pause.as_secs_f64()), "reconciled");
        self.metrics.reconciled(result, start.elapsed());

        if self.caches.agents.get(&watch::key(namespace, agent)).is_some() {
            self.memories().insert(key, memory);
        }
        pause.map_or(Action::await_change(), Action::requeue)
    }

    pub(crate) fn memories(&self) -> MutexGuard<'_, BTreeMap<(String, String), Memory>> {
        self.memories.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn forget_deleted_agents(&self) {
        self.memories().retain(|(namespace, name), _| self.caches.agents.get(&watch::key(namespace, name)).is_some());
    }
}
