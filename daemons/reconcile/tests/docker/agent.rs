//! An agent under test: its desired state, its trace, and the containers it should care for.

use crate::docker::dockerd::{Dockerd, Raw, dockerd};
use bollard::models::{ContainerCreateBody, ContainerInspectResponse};
use selvedge_reconcile::docker::{DockerEngine, Labels};
use selvedge_reconcile::trace::{Checked, check};
use selvedge_reconcile::{Container, ContainerId, DesiredState, Engine, Policy, WorkloadSpec};
use std::collections::BTreeSet;
use std::fs::{self, File, OpenOptions};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Output, Stdio};
use std::thread;
use std::time::{Duration, Instant};

/// Runs a scenario under both policies at once.
pub(crate) fn under_each_policy(scenario: impl Fn(Policy) + Sync) {
    thread::scope(|scope| {
        for policy in Policy::ALL {
            let scenario = &scenario;
            let name = format!("{} under {policy:?}", thread::current().name().unwrap_or_default());
            thread::Builder::new().name(name).spawn_scoped(scope, move || scenario(policy)).expect("a thread starts");
        }
    });
}

/// One scenario: a name, which is its prefix of labels as well, and the agents that run one after the other.
pub(crate) struct Scenario {
    name: String,
    pub(crate) policy: Policy,
    dockerd: &'static Dockerd,
    engine: DockerEngine,
    folder: PathBuf,
    desired: Vec<DesiredState>,
    pub(crate) bystander: String,
}

impl Scenario {
    /// A scenario, or `None` where there is no engine. Beside its containers there is one that nobody manages.
    pub(crate) fn new(name: &str, policy: Policy) -> Option<Self> {
        let dockerd = dockerd()?;
        let name = format!("{name}-{}", policy.name());
        let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(&name);
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder).expect("a folder can be made");
        let engine = DockerEngine::new(&dockerd.socket, Labels::new(&name)).expect("a runtime can be had");
        let engine = engine.in_network(Some("none".to_owned()));
        let bystander = dockerd.raw().create(&format!("bystander-of-{name}"), &[(format!("{name}.workload"), "web")]);
        dockerd.raw().start(&bystander);
        Some(Self { name, policy, dockerd, engine, folder, desired: Vec::new(), bystander })
    }

    pub(crate) fn raw(&self) -> Raw {
        self.dockerd.raw()
    }

    pub(crate) fn socket(&self) -> &Path {
        &self.dockerd.socket
    }

    pub(crate) fn engine(&mut self) -> &mut DockerEngine {
        &mut self.engine
    }

    pub(crate) fn prefix(&self) -> &str {
        &self.name
    }

    /// Runs the first replica of a workload with the name and the labels that the agent of commit 30538c1 gave it.
    pub(crate) fn run_as_earlier_agent(&self, spec: &WorkloadSpec, version: &str) -> String {
        let id = spec.id.as_str();
        let labels = [
            ("managed", "true"),
            ("workload", id),
            ("blobid", id),
            ("eggid", id),
            ("version", version),
            ("imageref", spec.image.as_str()),
            ("replica", "0"),
            ("host", "here"),
        ];
        let labels = labels.map(|(name, value)| (self.label(name), value));
        let env = Some(spec.env.iter().map(ToString::to_string).collect());
        let body = ContainerCreateBody { image: Some(spec.image.to_string()), env, ..ContainerCreateBody::default() };
        let container = self.raw().create_from(&format!("{}-{id}-0", self.name), &labels, body);
        self.raw().start(&container);
        container
    }

    /// A label with the scenario's prefix.
    pub(crate) fn label(&self, name: &str) -> String {
        format!("{}.{name}", self.name)
    }

    /// A file of this scenario.
    pub(crate) fn file(&self, name: &str) -> PathBuf {
        self.folder.join(name)
    }

    /// Wants this many containers of the workload `web`, from this image.
    pub(crate) fn want(&mut self, image: &str, replicas: i32) {
        self.want_with(image, replicas, &serde_json::json!({}));
    }

    /// The same with a health check, which passes for the first time after two seconds.
    pub(crate) fn want_checked(&mut self, image: &str, replicas: i32) {
        self.want_with(image, replicas, &serde_json::json!({ "healthCheckPath": "/healthy" }));
    }

    /// Wants this many containers of the workload `web`, from this image, with these fields besides.
    pub(crate) fn want_with(&mut self, image: &str, replicas: i32, fields: &serde_json::Value) {
        let version = format!("v{}", self.desired.len() + 1);
        let mut web = serde_json::json!({
            "id": "web", "egg": "egg", "blob": "s3cr3t", "image": image, "replicas": replicas, "port": 8080,
        });
        for (name, value) in fields.as_object().expect("they are fields") {
            web[name] = value.clone();
        }
        let text = serde_json::json!({ "host": "here", "version": version, "workloads": [web] }).to_string();
        self.desired.push(DesiredState::from_json(&text).expect("it is a desired state"));
        self.write(&text);
    }

    /// Writes this as the desired state.
    pub(crate) fn write(&self, text: &str) {
        fs::write(self.file("desired.json"), text).expect("a file can be written");
    }

    fn wanted(&self) -> &DesiredState {
        self.desired.last().expect("something is wanted")
    }

    pub(crate) fn command(&self) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_selvedge-reconcile"));
        command
            .args(["--prefix", &self.name, "--policy", self.policy.name(), "--network", "none", "--poll", "0.3"])
            .args(["--log-format", "json"])
            .arg("--desired")
            .arg(self.file("desired.json"))
            .arg("--socket")
            .arg(&self.dockerd.socket)
            .arg("--trace")
            .arg(self.file("trace"))
            .stdin(Stdio::null());
        command
    }

    /// One run of the agent to its end.
    pub(crate) fn run(&self, argument: &str) -> Output {
        self.command().arg(argument).output().expect("the agent runs")
    }

    /// An agent that goes on until it is ended.
    pub(crate) fn start(&self) -> Agent {
        self.spawn(self.command())
    }

    pub(crate) fn spawn(&self, mut command: Command) -> Agent {
        let log: File =
            OpenOptions::new().create(true).append(true).open(self.file("log")).expect("a file can be opened");
        Agent(command.stderr(log).spawn().expect("the agent starts"))
    }

    pub(crate) fn log(&self) -> String {
        fs::read_to_string(self.file("log")).unwrap_or_default()
    }

    pub(crate) fn containers(&mut self) -> Vec<Container> {
        self.engine.list().expect("the engine tells")
    }

    /// Returns the engine's description of the first container.
    pub(crate) fn inspect(&mut self) -> ContainerInspectResponse {
        let id = self.containers().remove(0).id;
        self.raw().with(|docker| async move { docker.inspect_container(id.as_str(), None).await })
    }

    /// Waits until this gives something.
    pub(crate) fn wait_for<T>(&mut self, what: &str, look: impl FnMut(&mut Self) -> Option<T>) -> T {
        self.look_every(Duration::from_millis(20), what, look)
    }

    fn look_every<T>(&mut self, pause: Duration, what: &str, mut look: impl FnMut(&mut Self) -> Option<T>) -> T {
        let end = Instant::now() + Duration::from_mins(3);
        loop {
            if let Some(found) = look(self) {
                return found;
            }
            assert!(Instant::now() < end, "not {what}: {:#?}\n{}", self.containers(), self.log());
            thread::sleep(pause);
        }
    }

    /// Waits until this holds of the containers.
    pub(crate) fn wait(&mut self, what: &str, holds: impl Fn(&[Container]) -> bool) -> Vec<Container> {
        // Each look takes time of the engine, which has others to serve.
        let look = |scenario: &mut Self| Some(scenario.containers()).filter(|containers| holds(containers));
        self.look_every(Duration::from_millis(100), what, look)
    }

    /// The agent's trace so far.
    pub(crate) fn trace(&self) -> String {
        fs::read_to_string(self.file("trace")).unwrap_or_default()
    }

    /// The listings of the agent so far.
    pub(crate) fn listings(&self) -> Vec<Vec<serde_json::Value>> {
        let trace = self.trace();
        let lines = trace.lines().filter_map(|line| serde_json::from_str::<serde_json::Value>(line).ok());
        lines.filter_map(|line| line["listed"]["containers"].as_array().cloned()).collect()
    }

    /// Waits until the log says this, so many times.
    pub(crate) fn wait_for_log(&mut self, words: &str, times: usize) {
        self.wait_for(words, |scenario| (scenario.log().matches(words).count() >= times).then_some(()));
    }

    /// Waits until this holds, and has the agent begin rounds without a pause while the container is down.
    pub(crate) fn hurry(&mut self, what: &str, agent: &Agent, container: &ContainerId, holds: impl Fn(&Self) -> bool) {
        let (raw, mut rounds) = (self.raw(), 0);
        self.wait_for(what, |scenario| {
            let begun = scenario.trace().matches("\"listed\":").count();
            if begun > rounds && raw.running_since(container.as_str()).is_none() {
                rounds = begun;
                agent.signal("HUP");
            }
            holds(scenario).then_some(())
        });
    }

    /// Waits until this many rounds more have begun.
    pub(crate) fn wait_for_rounds(&mut self, count: usize) -> Checked {
        let before = self.checked().rounds;
        self.wait_for("so many rounds", |scenario| {
            Some(scenario.checked()).filter(|checked| checked.rounds >= before + count)
        })
    }

    /// Waits until everything serves as it should, and the agent has seen it.
    pub(crate) fn wait_for_goal(&mut self) -> Vec<Container> {
        let (policy, wanted) = (self.policy, self.wanted().clone());
        self.wait("as desired", |containers| policy.check_goal(&wanted, containers).is_ok())
    }

    /// Waits until the last round found nothing to do, ends the agent, and checks the whole trace: it must be accepted
    /// by the rules, and its end be what is desired.
    pub(crate) fn end(&mut self, agent: Agent) -> Checked {
        let containers = self.wait_for_goal();
        let (policy, wanted) = (self.policy, self.wanted().clone());
        let checked = self.wait_for("seen by the agent", |scenario| {
            Some(scenario.checked())
                .filter(|checked| policy.check_goal(&wanted, &checked.end).is_ok() && checked.last_plan.is_empty())
        });
        agent.terminate();
        let ids = |containers: &[Container]| -> BTreeSet<_> { containers.iter().map(|one| one.id.clone()).collect() };
        assert_eq!(ids(&checked.end), ids(&containers));
        assert!(!self.log().contains("s3cr3t"), "the internal identity is in the log");
        self.clean();
        checked
    }

    /// The trace as far as it is written.
    pub(crate) fn checked(&self) -> Checked {
        let trace = self.trace();
        assert!(!trace.contains("s3cr3t"), "the internal identity is in the trace");
        // A line that is just being written is not one yet.
        let whole = trace.rfind('\n').map_or("", |end| &trace[..end]);
        let checked = check(whole, &self.desired).unwrap_or_else(|error| panic!("{error}\n{trace}"));
        // On a busy machine a call can take longer than a round waits, and the next round may repeat it.
        let rounds: Vec<&str> = whole.split("{\"listed\":").collect();
        let call = |line: &str| {
            let mut line: serde_json::Value = serde_json::from_str(line).ok()?;
            line.get_mut("called")?.as_object_mut()?.remove("error");
            Some(line)
        };
        let repeated = |pair: &[&str]| {
            let later: Vec<_> = pair[1].lines().map(call).collect();
            pair[0].lines().filter(|line| line.contains(" s so far") && later.contains(&call(line))).count()
        };
        Checked { calls: checked.calls - rounds.windows(2).map(repeated).sum::<usize>(), ..checked }
    }

    /// Removes what the scenario leaves, after a look at what nobody should have touched.
    pub(crate) fn clean(&mut self) {
        assert!(self.raw().running_since(&self.bystander).is_some(), "the container of nobody runs no more");
        self.raw().remove(&self.bystander);
        for container in self.containers() {
            self.raw().remove(container.id.as_str());
        }
    }
}

/// A running agent, killed when it is dropped.
pub(crate) struct Agent(Child);

impl Agent {
    fn ask(&self) {
        self.signal("TERM");
    }

    pub(crate) fn signal(&self, name: &str) {
        selvedge_tests::send_signal(&self.0, name);
    }

    /// Asks it to end, again and again.
    pub(crate) fn insist(mut self) -> ExitStatus {
        loop {
            self.ask();
            thread::sleep(Duration::from_millis(100));
            if let Some(status) = self.0.try_wait().expect("it can be waited for") {
                return status;
            }
        }
    }

    /// Asks it to end, which it does with success.
    pub(crate) fn terminate(mut self) {
        self.ask();
        let status = self.0.wait().expect("it ends");
        assert!(status.success(), "{status}");
    }

    /// Waits until it ends by itself.
    pub(crate) fn wait(mut self) -> ExitStatus {
        self.0.wait().expect("it ends")
    }

    /// Kills it, wherever it is.
    pub(crate) fn kill(mut self) {
        self.0.kill().expect("it is killed");
        self.0.wait().expect("it ends");
    }
}

impl Drop for Agent {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}
