//! One container of the simulated engine.

use crate::promises::wish::Kind;
use bollard::models::{
    ContainerState as State, ContainerStateStatusEnum as Status, Health, HealthStatusEnum, HealthcheckResult,
};
use jiff::Timestamp;
use selvedge_reconcile::ContainerState;
use selvedge_reconcile::docker::Inspected;
use selvedge_reconcile::docker::Runs;

/// The start period in ticks.
pub(super) const START_PERIOD: usize = 1000;

#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(super) struct Instance {
    pub(super) inspected: Inspected,
    pub(super) has_labels: bool,
    pub(super) has_check: bool,
    pub(super) kind: Option<Kind>,
    pub(super) started: usize,
    /// The ticks since its start.
    pub(super) age: usize,
    /// True if it has received SIGTERM, and still runs. The engine does not show that.
    pub(super) is_ending: bool,
    /// True if it is removed once it has stopped.
    pub(super) is_doomed: bool,
    /// True from a pause until the next health check.
    pub(super) was_paused: bool,
    /// True if its host names lead to it; `None` if it was created without any.
    pub(super) is_named: Option<bool>,
    /// Its address in the network, which is free unless it runs.
    pub(super) address: usize,
    pub(super) times: Times,
}

/// The ticks at which these things last happened to a container.
#[derive(Clone, Default)]
pub(super) struct Times {
    pub(super) created: usize,
    pub(super) started: usize,
    pub(super) finished: Option<usize>,
    pub(super) passed: Option<usize>,
}

impl Instance {
    pub(super) fn set(&mut self, state: ContainerState, healthy: bool) {
        if self.runs() && matches!(state, ContainerState::Stopped | ContainerState::Crashed) {
            self.times.finished = Some(self.times.started + self.age);
        }
        self.inspected.container.state = state;
        self.inspected.container.healthy = healthy;
        self.inspected.is_stopping &= self.runs();
        self.is_ending &= self.runs();
    }

    pub(super) fn grow_older(&mut self, ticks: usize) {
        if self.kind == Some(Kind::Crashes) {
            return self.set(ContainerState::Crashed, false);
        }

        self.age += ticks;
        self.was_paused = false;
        // Successors that start together do not get healthy in the same round.
        let lag = if self.is_named == Some(false) { self.started % 3 } else { 0 };
        match (self.kind, self.age) {
            (_, age) if age < if self.has_check { 4 + lag } else { 2 } => return,
            (kind, _) => self.set(ContainerState::Running, kind != Some(Kind::NeverHealthy)),
        }
        if self.inspected.container.healthy {
            self.times.passed = Some(self.times.started + self.age);
        }
    }

    /// Describes its runs as Docker does, which leaves their meaning to the agent.
    pub(super) fn describe(&self) -> Runs {
        let container = &self.inspected.container;
        let text = |tick| time(tick).to_string();
        let status = match container.state {
            ContainerState::Pending => Status::CREATED,
            _ if self.runs() => Status::RUNNING,
            _ => Status::EXITED,
        };

        let (health, streak) = match container.state {
            ContainerState::Running if !container.healthy => (HealthStatusEnum::UNHEALTHY, 3),
            _ if self.was_paused || !self.runs() => (HealthStatusEnum::UNHEALTHY, 0),
            ContainerState::Running => (HealthStatusEnum::HEALTHY, 0),
            _ => (HealthStatusEnum::STARTING, 0),
        };
        // A check ends just before the tick at which the container may be restarted.
        let passed =
            |tick| vec![HealthcheckResult { start: Some(text(tick - 1)), exit_code: Some(0), ..Default::default() }];
        let health = Health { status: Some(health), failing_streak: Some(streak), log: self.times.passed.map(passed) };

        let state = State {
            status: Some(status),
            health: self.has_check.then_some(health),
            exit_code: Some((container.state == ContainerState::Crashed).into()),
            started_at: Some(text(self.times.started)),
            finished_at: self.times.finished.map(text),
            ..State::default()
        };
        Runs {
            state,
            created: Some(time(self.times.created)),
            start_period: START_PERIOD.try_into().unwrap(),
            retries: 0,
        }
    }

    /// The oracle cannot see signals, so this part of promise 1 is checked here.
    pub(super) fn expect_no_stop_of_an_earlier_agent(&self) {
        assert!(
            !self.is_ending || self.inspected.is_stopping,
            "promise 1: {} gets a second SIGTERM",
            self.inspected.name
        );
    }

    pub(super) fn runs(&self) -> bool {
        self.inspected.container.runs()
    }
}

pub(super) fn time(tick: usize) -> Timestamp {
    Timestamp::from_second(tick.try_into().unwrap()).unwrap()
}
