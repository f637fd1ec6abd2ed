//! The agent's plans and its driver on an engine in memory.

mod engine;
mod instance;
mod volumes;

use super::wish::{Kind, WORKLOADS, Wish, file};
use super::{Machine, Seen, history};
use engine::{Fault, Simulated};
use futures_util::FutureExt;
use selvedge_reconcile::docker::{Api, DockerError, Driver, Labels};
use selvedge_reconcile::{
    Agent, Call, Container, ContainerId, DesiredState, Engine, ImageRef, Order, Policy, WorkloadSpec,
};
use selvedge_tests::{first_seed, scaled};

#[test]
fn random_histories_keep_the_promises() {
    let histories = scaled(300);
    let first = first_seed();
    let run = |seed: u64| {
        let mut host = Host { policy: history::policy(seed), engine: Simulated::default() };
        host.engine.is_isolated = seed.is_multiple_of(5);
        history::run(&mut host, seed, 12).err()
    };
    let mut reports: Vec<String> = (first..first + histories).filter_map(run).take(20).collect();
    reports.sort_by_key(String::len);
    let headlines: Vec<&str> = reports.iter().filter_map(|report| report.lines().next()).collect();
    assert!(reports.is_empty(), "{headlines:#?}\n{}", reports[0]);
    println!("{histories} histories");
}

#[test]
fn a_container_that_is_being_stopped_is_not_the_desired_state() {
    let wish = Wish { kind: Kind::StopsSlowly, ..Wish::new("db") };
    let changes = [Wish { replicas: 0, ..wish.clone() }, Wish { revision: 1, ..wish.clone() }];
    for policy in [Policy::Published, Policy::Steady] {
        for change in &changes {
            let mut host = Host { policy, engine: Simulated::default() };
            let [first, changed] = [&wish, change].map(|wish| file(std::slice::from_ref(wish)));
            assert!(host.once(&first));
            // The agent runs as a service, and no time passes.
            host.engine.connect(Some(Fault::Kill(usize::MAX)));
            let mut agent = Agent::new(policy);
            let mut driven = Driven { driver: Driver::new(Labels::default(), None), api: &host.engine };
            for text in [&changed, &first, &first, &first] {
                let desired = DesiredState::from_json(text).unwrap();
                let round = agent.converge(&desired, &mut driven);
                assert!(!agent.has_converged(&desired, &round), "{policy:?}, {change:?}");
            }
            assert!(host.once(&first), "{policy:?}, {change:?}");
        }
    }
}

#[test]
fn a_container_that_was_never_healthy_does_not_displace_one_that_was() {
    let version = |revision, kind| file(&[Wish { kind, revision, ..Wish::new("web") }]);
    for (policy, call) in Policy::ALL.into_iter().flat_map(|policy| (0..12).map(move |call| (policy, call))) {
        let mut host = Host { policy, engine: Simulated::default() };
        let good = |host: &mut Host| {
            host.look().into_iter().find(|it| it.running_since.is_some() && it.env[0] == "REVISION=1")
        };
        assert!(host.once(&version(1, Kind::Fine)));
        host.wait(1000);
        host.once(&version(2, Kind::NeverHealthy));
        host.wait(1000);
        let refused = version(3, Kind::RefusedSetting);
        host.interrupt(&refused, call);
        good(&mut host).into_iter().for_each(|it| host.kill(&it.id));
        assert!(!host.once(&refused));
        assert!(good(&mut host).is_some(), "{policy:?}, killed at call {call}");
    }
}

/// The histories let a program crash before its workload changes again, so they do not reach these cases.
#[test]
fn the_predecessor_that_has_lasted_stays_until_a_successor_has() {
    let version = |revision, kind| [Wish { kind, revision, ..Wish::new("web") }];
    let running = |host: &mut Host| -> Vec<String> {
        host.look().into_iter().filter(|it| it.running_since.is_some()).map(|mut it| it.env.remove(0)).collect()
    };
    for policy in Policy::ALL {
        let mut host = Host { policy, engine: Simulated::default() };
        let crash_and_run = |host: &mut Host, file: &str| {
            let newest = host.look().into_iter().find(|it| it.running_since.is_some()).expect("one runs");
            host.kill(&newest.id);
            host.once(file)
        };
        assert!(host.once(&file(&version(1, Kind::Fine))));
        host.wait(1000);
        assert!(host.once(&file(&version(2, Kind::CrashesLate))));
        let third = file(&version(3, Kind::CrashesLate));
        assert!(host.once(&third));
        assert!(!crash_and_run(&mut host, &third));
        assert_eq!(running(&mut host), ["REVISION=1"], "{policy:?}");
        // No agent sees this one while its start period ends. Its crash after that undoes nothing.
        host.wait(1000);
        let fourth = file(&version(4, Kind::Fine));
        assert!(host.once(&fourth));
        host.wait(1000);
        assert!(crash_and_run(&mut host, &fourth));
        assert_eq!((running(&mut host), host.look().len()), (vec!["REVISION=4".to_owned()], 1), "{policy:?}");
    }
}

#[test]
fn a_run_waits_for_an_outdated_container_whose_failure_brings_its_predecessor_back() {
    let version = |revision, kind| file(&[Wish { kind, revision, ..Wish::new("store") }]);
    for policy in Policy::ALL {
        for refused in [Kind::RefusedSetting, Kind::MissingImage] {
            for when in 0..=30 {
                let mut host = Host { policy, engine: Simulated::default() };
                assert!(host.once(&version(1, Kind::Fine)));
                host.interrupt(&version(2, Kind::NeverHealthy), when);
                assert!(!host.once(&version(3, refused)));
                let running = host.look().into_iter().find(|it| it.running_since.is_some());
                assert_eq!(running.and_then(|it| Kind::of(&it.env)), Some(Kind::Fine), "{policy:?}, {when}");
            }
        }
    }
}

#[test]
fn a_version_that_was_never_started_does_not_count_as_failed() {
    let version = |revision, kind| file(&[Wish { kind, revision, ..Wish::new("store") }]);
    for (policy, when) in Policy::ALL.into_iter().flat_map(|policy| (0..20).map(move |when| (policy, when))) {
        let mut host = Host { policy, engine: Simulated::default() };
        assert!(host.once(&version(1, Kind::Fine)));
        host.interrupt(&version(2, Kind::Fine), when);
        // One round, so that no later one tidies up.
        let refused = DesiredState::from_json(&version(3, Kind::MissingImage)).unwrap();
        host.engine.connect(None);
        let mut driven = Driven { driver: Driver::new(Labels::default(), None), api: &host.engine };
        Agent::new(policy).converge(&refused, &mut driven);

        assert!(host.once(&version(2, Kind::Fine)), "{policy:?}, killed at call {when}");
    }
}

/// The histories demand this only after a whole run.
#[test]
fn a_reboot_with_an_invalid_file_leaves_no_slot_empty_at_any_step_of_an_update() {
    let version = |revision| file(&[Wish { revision, ..Wish::new("store") }]);
    let running = |host: &mut Host| host.look().into_iter().filter(|it| it.running_since.is_some()).collect::<Vec<_>>();
    for (policy, when) in Policy::ALL.into_iter().flat_map(|policy| (0..=30).map(move |when| (policy, when))) {
        let mut host = Host { policy, engine: Simulated::default() };
        assert!(host.once(&version(1)));
        host.interrupt(&version(2), when);
        running(&mut host).iter().for_each(|it| host.kill(&it.id));

        host.serve_invalid_file();
        assert_eq!(running(&mut host).len(), 1, "{policy:?}, killed at call {when}");
    }
}

#[test]
fn a_reboot_with_an_invalid_file_undoes_no_update_that_has_lasted() {
    let version = |revision| file(&[Wish { revision, ..Wish::new("store") }]);
    for policy in Policy::ALL {
        let mut host = Host { policy, engine: Simulated::default() };
        assert!(host.once(&version(1)) && host.once(&version(2)));
        host.wait(1000);
        let [successor, _predecessor] = host.look().try_into().expect("no round has removed the predecessor");
        host.kill(&successor.id);

        host.serve_invalid_file();
        let [left] = host.look().try_into().expect("one is left");
        assert!(left.id == successor.id && left.running_since.is_some(), "{policy:?}");
    }
}

#[test]
fn a_restart_by_hand_does_not_bring_back_the_version_before_the_last_that_worked() {
    let version = |revision, kind| file(&[Wish { kind, revision, ..Wish::new("store") }]);
    let running = |host: &mut Host| host.look().into_iter().find(|it| it.running_since.is_some()).expect("one runs");
    for policy in Policy::ALL {
        for (before, after, expected) in [(1000, 0, "REVISION=2"), (1000, 3, "REVISION=2"), (10, 3, "REVISION=1")] {
            let mut host = Host { policy, engine: Simulated::default() };
            assert!(host.once(&version(1, Kind::Fine)));
            host.wait(1000);
            assert!(host.once(&version(2, Kind::Fine)));

            host.wait(before);
            let second = running(&mut host);
            host.restart_by_hand(&second.id);
            host.wait(after);

            assert!(!host.once(&version(3, Kind::Crashes)));
            assert_eq!(running(&mut host).env[0], expected, "{policy:?}, {before}, {after}");
        }
    }
}

/// `db` exits at its start unless `store` serves.
#[test]
fn an_update_that_fails_while_another_workload_is_down_gets_a_second_attempt() {
    let version = |revision, of_store, kind, replicas| {
        let store = Wish { revision, kind: of_store, toggled: ["hostnames"].into(), ..Wish::new("store") };
        let client = Wish { replicas, kind, revision, ..Wish::new("db") };
        // The client comes first in the file.
        file(&[client, store]).replacen(r#""KIND="#, r#""NEEDS=store","KIND="#, 1)
    };
    for policy in Policy::ALL {
        for of_store in [Kind::Fine, Kind::StartsSlowly, Kind::NeverHealthy] {
            for (kind, expected) in [(Kind::Fine, "REVISION=2"), (Kind::Crashes, "REVISION=1")] {
                let mut host = Host { policy, engine: Simulated::default() };
                assert!([0, 1].iter().all(|replicas| host.once(&version(1, Kind::Fine, Kind::Fine, *replicas))));

                let succeeded = host.once(&version(2, of_store, kind, 1));
                assert_eq!(succeeded, of_store.works() && kind.works(), "{policy:?}, {of_store:?}, {kind:?}");
                let client = host.look().into_iter().find(|it| it.running_since.is_some() && it.name.contains("-db-"));
                assert_eq!(client.expect("one runs").env[0], expected, "{policy:?}, {of_store:?}, {kind:?}");
            }
        }
    }
}

#[test]
fn a_good_update_of_any_workloads_restarts_no_healthy_successor() {
    let mut rng = fastrand::Rng::with_seed(first_seed());
    for policy in Policy::ALL {
        let mut host = Host { policy, engine: Simulated::default() };
        let mut wishes = WORKLOADS.map(|id| Wish { toggled: ["hostnames"].into(), ..Wish::new(id) });
        for revision in 0..scaled(30) {
            for wish in &mut wishes {
                if rng.u8(..3) > 0 {
                    wish.revision = revision;
                    wish.replicas = rng.i32(1..=3);
                    wish.kind = if rng.bool() { Kind::Fine } else { Kind::StartsSlowly };
                }
            }
            assert!(host.once(&file(&wishes)), "{policy:?}, {wishes:?}");
            assert_eq!(host.requests(), Ok(()), "{policy:?}, {wishes:?}");
        }
    }
}

struct Host {
    policy: Policy,
    engine: Simulated,
}

impl Host {
    /// Runs a new agent until it gets no further, or is killed. Returns true if it observed the desired state.
    fn run(&mut self, file: &str, fault: Option<Fault>) -> bool {
        let Ok(desired) = DesiredState::from_json(file) else { return false };
        let mut agent = Agent::new(self.policy);
        let mut driven = Driven { driver: Driver::new(Labels::default(), None), api: &self.engine };
        self.engine.connect(fault);
        for _ in 0..200 {
            let round = agent.converge(&desired, &mut driven);
            if round.result.is_ok() {
                self.policy.check_plan(&desired, &round.listed, &round.plan).expect("the plan keeps the rules");
            }
            if agent.has_converged(&desired, &round) {
                return true;
            }
            let goes_on = if let Some(Fault::Kill(_)) = fault {
                !self.engine.has_killed()
            } else {
                agent.is_busy(&desired, &round)
            };
            if !self.engine.has_killed() {
                self.engine.pass(1);
            }
            if !goes_on {
                return false;
            }
        }
        panic!("the agent does not end");
    }
}

impl Machine for Host {
    fn has_ports(&self) -> bool {
        !self.engine.is_isolated
    }

    fn prefix(&self) -> String {
        "dev.selvedge".to_owned()
    }

    fn once(&mut self, file: &str) -> bool {
        let was_at_rest = self.engine.is_at_rest();
        let has_converged = self.run(file, None);
        if was_at_rest
            && has_converged
            && let Some(name) = self.engine.readdressed.take()
        {
            self.engine.complaint.replace(Some(format!("client: a good update has restarted the healthy {name}")));
        }
        has_converged
    }

    /// Only the program has a log.
    fn once_without_log(&mut self, file: &str) -> bool {
        self.once(file)
    }

    fn serve_invalid_file(&mut self) {
        let driver = Driver::new(Labels::default(), None);
        self.engine.connect(None);
        for _ in 0..8 {
            now(driver.keep_running(&self.engine)).expect("the engine answers");
            self.engine.pass(1);
        }
    }

    fn once_with_refusal(&mut self, file: &str, call: usize) -> Option<bool> {
        Some(self.run(file, Some(Fault::Refuse(call))))
    }

    fn interrupt(&mut self, file: &str, when: usize) {
        self.run(file, Some(Fault::Kill(when)));
        // Otherwise the next agent comes while the stops of this one go on.
        if when.is_multiple_of(2) {
            self.engine.pass(1);
        }
    }

    fn look(&mut self) -> Vec<Seen> {
        self.engine.look()
    }

    fn kill(&mut self, container: &str) {
        self.engine.kill(container);
    }

    fn wait(&mut self, seconds: usize) -> bool {
        self.engine.pass(seconds);
        true
    }

    fn pause_briefly(&mut self, container: &str) {
        self.engine.pause_briefly(container);
    }

    fn restart_by_hand(&mut self, container: &str) {
        self.engine.restart_by_hand(container);
    }

    fn requests(&mut self) -> Result<(), String> {
        self.engine.complaint.take().map_or(Ok(()), Err)
    }

    fn copy(&mut self, container: &str, name: &str) {
        self.engine.copy(container, name);
    }

    fn run_foreign(&mut self, name: &str, port: Option<u16>) {
        self.engine.run_foreign(name, port);
    }

    fn run_as_earlier_agent(&mut self, spec: &WorkloadSpec) {
        self.engine.run_as_earlier_agent(spec);
    }

    fn write(&mut self, volume: &str, text: &str) {
        self.engine.volumes.insert(volume.to_owned(), text.to_owned());
    }

    fn read(&mut self, volume: &str) -> Option<String> {
        self.engine.volumes.get(volume).cloned()
    }
}

/// The real driver on the simulated engine.
struct Driven<'a> {
    driver: Driver,
    api: &'a Simulated,
}

fn now<T>(call: impl Future<Output = T>) -> T {
    call.now_or_never().expect("the simulation never waits")
}

impl Engine for Driven<'_> {
    type Error = DockerError;

    fn list(&mut self) -> Result<Vec<Container>, DockerError> {
        now(self.driver.list(self.api))
    }

    fn begin_round(&mut self, desired: &DesiredState) -> Result<Vec<Container>, DockerError> {
        self.driver.wants(desired);
        now(self.driver.begin_round(self.api))
    }

    fn ensure_image(&mut self, image: &ImageRef) -> Result<(), DockerError> {
        now(self.api.ensure_image(image))
    }

    fn create(&mut self, order: &Order<'_>) -> Result<ContainerId, DockerError> {
        now(self.driver.create(self.api, order))
    }

    fn stop(&mut self, container: &ContainerId) -> Result<(), DockerError> {
        self.make_all(&[Call::Stop(container)]).remove(0)
    }

    fn drain(&mut self, container: &ContainerId) -> Result<(), DockerError> {
        self.stop(container)
    }

    fn restart(&mut self, container: &ContainerId) -> Result<(), DockerError> {
        self.make_all(&[Call::Restart(container)]).remove(0)
    }

    fn make_all(&mut self, calls: &[Call<'_>]) -> Vec<Result<(), DockerError>> {
        now(self.driver.make_all(self.api, calls))
    }
}
