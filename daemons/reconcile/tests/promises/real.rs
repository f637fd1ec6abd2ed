//! The program on a real Docker Engine.

use super::{Machine, Seen, history};
use crate::docker::agent::Scenario;
use bollard::models::ContainerInspectResponse;
use bollard::query_parameters::ListContainersOptionsBuilder;
use selvedge_reconcile::WorkloadSpec;
use selvedge_tests::scaled;
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::path::PathBuf;
use std::thread;
use std::time::Duration;

/// The operations of one history.
const LENGTH: u64 = 10;

/// The number of histories that run at once. They spend most of their time waiting for containers.
const AT_ONCE: u64 = 10;

#[test]
#[ignore = "slow: needs Docker"]
fn random_histories_keep_the_promises() {
    let histories = scaled::<u64>(20).div_ceil(LENGTH);
    let run = |seed| {
        let Some(scenario) = Scenario::new(&format!("random{seed}"), history::policy(seed)) else { return };
        let mut host = Host(scenario);
        let result = history::run(&mut host, seed, LENGTH);
        result.unwrap_or_else(|broken| panic!("{broken}\nThe log is {}", host.0.file("log").display()));
        host.look().iter().for_each(|seen| host.0.raw().remove(&seen.id));
        host.0.clean();
    };
    thread::scope(|scope| {
        for lane in 0..AT_ONCE {
            scope.spawn(move || (0..histories).filter(|seed| seed % AT_ONCE == lane).for_each(run));
        }
    });
    println!("{} operations", histories * LENGTH);
}

struct Host(Scenario);

impl Host {
    fn data(&self, volume: &str) -> PathBuf {
        self.0.socket().with_file_name("data/volumes").join(volume).join("_data/text")
    }

    fn seen(&self, inspected: ContainerInspectResponse) -> Option<Seen> {
        let config = inspected.config?;
        let state = inspected.state?;
        let label = |name| config.labels.as_ref()?.get(&self.0.label(name)).cloned();
        let mut mounts = inspected.mounts.into_iter().flatten();
        Some(Seen {
            id: inspected.id?,
            name: inspected.name?.trim_start_matches('/').to_owned(),
            slot: label("workload").zip(label("replica").and_then(|replica| replica.parse().ok())),
            env: config.env.unwrap_or_default(),
            running_since: state.started_at.filter(|_| state.running == Some(true)),
            // The network `none` has no names.
            is_named: None,
            volume: mounts.find(|it| it.destination.as_deref() == Some("/data")).and_then(|it| it.name),
        })
    }
}

impl Machine for Host {
    fn has_ports(&self) -> bool {
        false
    }

    fn prefix(&self) -> String {
        self.0.prefix().to_owned()
    }

    fn once(&mut self, file: &str) -> bool {
        self.0.write(file);
        let mut command = self.0.command();
        command.arg("--once");
        self.0.spawn(command).wait().success()
    }

    fn once_without_log(&mut self, file: &str) -> bool {
        self.0.write(file);
        let full_disk = File::options().write(true).open("/dev/full").expect("Linux has it");
        self.0.command().arg("--once").stderr(full_disk).status().expect("the agent runs").success()
    }

    fn serve_invalid_file(&mut self) {
        self.0.write("{");
        let words = "no desired state is in force";
        let rounds = self.0.log().matches(words).count();
        let agent = self.0.start();
        self.0.wait_for_log(words, rounds + 10);
        agent.terminate();
    }

    fn once_with_refusal(&mut self, _: &str, _: usize) -> Option<bool> {
        None
    }

    fn interrupt(&mut self, file: &str, when: usize) {
        self.0.write(file);
        let agent = self.0.start();
        thread::sleep(Duration::from_millis(2 * (when * when) as u64));
        agent.kill();
        // The engine finishes the calls that it has received. The slowest container needs three seconds to stop.
        let mut before = Vec::new();
        while std::mem::replace(&mut before, self.look()) != before {
            thread::sleep(Duration::from_secs(4));
        }
    }

    fn look(&mut self) -> Vec<Seen> {
        let filters = BTreeMap::from([("name", vec![format!("^/?{}-", self.prefix())])]);
        let options = ListContainersOptionsBuilder::new().all(true).filters(&filters.into_iter().collect()).build();
        let inspected = self.0.raw().with(|docker| async move {
            let mut inspected = Vec::new();
            for id in docker.list_containers(Some(options)).await?.into_iter().filter_map(|it| it.id) {
                inspected.extend(docker.inspect_container(&id, None).await);
            }
            Ok(inspected)
        });
        inspected.into_iter().filter_map(|it| self.seen(it)).collect()
    }

    fn kill(&mut self, container: &str) {
        // It may have exited by itself meanwhile.
        self.0.raw().with(|docker| async move { Ok(docker.kill_container(container, None).await.is_ok()) });
        while self.0.raw().running_since(container).is_some() {
            thread::sleep(Duration::from_millis(20));
        }
    }

    fn wait(&mut self, seconds: usize) -> bool {
        thread::sleep(Duration::from_secs(2));
        seconds <= 2
    }

    fn pause_briefly(&mut self, container: &str) {
        self.0.raw().pause(container);
        self.0.raw().with(|docker| async move { docker.unpause_container(container).await });
    }

    fn restart_by_hand(&mut self, container: &str) {
        self.0.raw().stop(container);
        self.0.raw().start(container);
    }

    fn copy(&mut self, container: &str, name: &str) {
        self.0.raw().run_copy(container, name);
    }

    fn run_foreign(&mut self, name: &str, _: Option<u16>) {
        self.0.raw().start(&self.0.raw().create(name, &[]));
    }

    fn run_as_earlier_agent(&mut self, spec: &WorkloadSpec) {
        self.0.run_as_earlier_agent(spec, spec.version().as_str());
    }

    fn write(&mut self, volume: &str, text: &str) {
        fs::write(self.data(volume), text).expect("the volume is a folder of this machine");
    }

    fn read(&mut self, volume: &str) -> Option<String> {
        fs::read_to_string(self.data(volume)).ok()
    }
}
