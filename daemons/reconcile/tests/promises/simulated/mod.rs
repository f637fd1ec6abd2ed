//! The agent's plans and its driver on an engine in memory.

mod engine;

use super::wish::{Kind, Wish, file};
use super::{Machine, Seen, count, history};
use engine::{Fault, Simulated};
use futures_util::FutureExt;
use selvedge_reconcile::docker::{Api, DockerError, Driver, Labels};
use selvedge_reconcile::{
    Agent, Call, Container, ContainerId, DesiredState, Engine, ImageRef, Order, Policy, WorkloadSpec,
};

#[test]
fn random_histories_keep_the_promises() {
    let histories = count("SELVEDGE_HISTORIES", 300);
    for seed in 0..histories {
        let mut host = Host { policy: history::policy(seed), engine: Simulated::default() };
        history::run(&mut host, seed, 12).unwrap_or_else(|broken| panic!("{broken}"));
    }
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
                let desired = DesiredState::from_json(text, policy).unwrap();
                let round = agent.converge(&desired, &mut driven);
                assert!(!agent.has_converged(&desired, &round), "{policy:?}, {change:?}");
            }
            assert!(host.once(&first), "{policy:?}, {change:?}");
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
        let Ok(desired) = DesiredState::from_json(file, self.policy) else { return false };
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
            self.engine.tick();
            if !goes_on {
                return false;
            }
        }
        panic!("the agent does not end");
    }
}

impl Machine for Host {
    const HAS_PORTS: bool = true;

    fn prefix(&self) -> String {
        "dev.selvedge".to_owned()
    }

    fn once(&mut self, file: &str) -> bool {
        self.run(file, None)
    }

    fn once_with_refusal(&mut self, file: &str, call: usize) -> Option<bool> {
        Some(self.run(file, Some(Fault::Refuse(call))))
    }

    fn interrupt(&mut self, file: &str, when: usize) {
        self.run(file, Some(Fault::Kill(when)));
        self.engine.finish_stops();
    }

    fn look(&mut self) -> Vec<Seen> {
        self.engine.look()
    }

    fn kill(&mut self, container: &str) {
        self.engine.kill(container);
    }

    fn copy(&mut self, container: &str, name: &str) {
        self.engine.copy(container, name);
    }

    fn run_foreign(&mut self, name: &str) {
        self.engine.run_foreign(name);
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
