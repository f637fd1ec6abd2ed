//! Converts the engine's description of a container.

use super::create::START_PERIOD;
use super::{Evidence, Inspected, Labels};
use crate::{Container, ContainerState};
use bollard::models::{
    ContainerInspectResponse, ContainerState as State, ContainerStateStatusEnum as Status, HealthStatusEnum,
};
use jiff::{SignedDuration, Timestamp};

/// The time for which a container without a health check has to run before it counts as healthy. A program that cannot
/// work usually exits within it.
const PROBATION: SignedDuration = SignedDuration::from_secs(2);

/// Converts an inspected container.
pub(super) fn inspected(labels: &Labels, inspected: ContainerInspectResponse) -> Inspected {
    let (state, healthy) = inspected.state.as_ref().map_or((ContainerState::Unknown, false), state);
    let published = inspected.network_settings.and_then(|settings| settings.ports).into_iter().flatten();
    let mut bindings = published.filter_map(|(_, bindings)| bindings).flatten();
    let config = inspected.config.unwrap_or_default();
    let labelled = config.labels.unwrap_or_default();

    let container = Container {
        state,
        healthy,
        restart_count: inspected.restart_count.and_then(|count| u32::try_from(count).ok()).unwrap_or(0),
        published_port: bindings.find_map(|binding| binding.host_port?.parse().ok()),
        paused: inspected.state.as_ref().is_some_and(|state| state.status == Some(Status::PAUSED)),
        trouble: inspected.state.as_ref().and_then(trouble).map(Into::into),
        has_image_volumes: config.volumes.is_some_and(|volumes| !volumes.is_empty()),
        ..labels.container(inspected.id.unwrap_or_default(), &labelled)
    };

    let start_period = labels.get(&labelled, "startperiod").and_then(|seconds| seconds.parse().ok());
    let evidence = inspected.state.as_ref().map(|state| evidence(state, start_period.unwrap_or(START_PERIOD)));
    let host_config = inspected.host_config.unwrap_or_default();
    let mut requested = host_config.port_bindings.into_iter().flatten().filter_map(|(_, bindings)| bindings).flatten();
    let mounts = inspected.mounts.into_iter().flatten();

    Inspected {
        container,
        name: inspected.name.unwrap_or_default().trim_start_matches('/').to_owned(),
        labelled_name: labels.get(&labelled, "name").map(str::to_owned),
        host: labels.get(&labelled, "host").map(Into::into),
        image: config.image.unwrap_or_default(),
        mounts: mounts.filter_map(|mount| Some((mount.destination?, mount.name?))).collect(),
        env: config.env.unwrap_or_default(),
        network: host_config.network_mode,
        port: requested.find_map(|binding| binding.host_port?.parse().ok()),
        stop_timeout: config.stop_timeout.and_then(|seconds| seconds.try_into().ok()),
        is_stopping: false,
        evidence: evidence.unwrap_or(Evidence::None),
        is_inherited: false,
    }
}

/// The engine keeps the last results of the health check, and the times of the last run, after a container has stopped.
fn evidence(inspected: &State, start_period: u32) -> Evidence {
    if let Some(health) = inspected.health.as_ref().filter(|health| health.status != Some(HealthStatusEnum::NONE)) {
        let has_passed = health.status == Some(HealthStatusEnum::HEALTHY)
            || health.log.iter().flatten().any(|check| check.exit_code == Some(0));
        return if has_passed { Evidence::PassedCheck } else { Evidence::None };
    }
    let time = |text: &Option<String>| text.as_ref()?.parse::<Timestamp>().ok();
    let end = match inspected.status {
        Some(Status::RUNNING | Status::PAUSED) => Some(Timestamp::now()),
        Some(Status::EXITED) => time(&inspected.finished_at),
        _ => None,
    };
    match end.zip(time(&inspected.started_at)).map(|(end, start)| end.duration_since(start)) {
        Some(run) if run >= PROBATION && run.as_secs() >= start_period.into() => Evidence::LongRun,
        Some(run) if run >= PROBATION => Evidence::ShortRun,
        _ => Evidence::None,
    }
}

/// A container is `Starting` until its first successful health check, or without one for its [`PROBATION`]. It is
/// running and unhealthy after three failed checks, which count from the first success or the end of the start period.
/// It is `Crashed` if it exited with an error or was out of memory.
fn state(inspected: &State) -> (ContainerState, bool) {
    let health = inspected.health.as_ref().and_then(|health| health.status);
    let started = inspected.started_at.as_ref().and_then(|time| time.parse::<Timestamp>().ok());
    let is_new = started.is_some_and(|started| Timestamp::now().duration_since(started).abs() < PROBATION);
    let ended_badly = inspected.exit_code.is_some_and(|code| code != 0) || inspected.oom_killed == Some(true);
    match (inspected.status, health) {
        (Some(Status::CREATED), _) => (ContainerState::Pending, false),
        (Some(Status::RESTARTING), _) | (Some(Status::RUNNING), Some(HealthStatusEnum::STARTING)) => {
            (ContainerState::Starting, false)
        }
        (Some(Status::RUNNING), None | Some(HealthStatusEnum::NONE)) if is_new => (ContainerState::Starting, false),
        (Some(Status::RUNNING), health) => (ContainerState::Running, health != Some(HealthStatusEnum::UNHEALTHY)),
        (Some(Status::EXITED), _) if ended_badly => (ContainerState::Crashed, false),
        (Some(Status::EXITED), _) => (ContainerState::Stopped, false),
        _ => (ContainerState::Unknown, false),
    }
}

/// The engine's reason for an unhealthy container.
fn trouble(inspected: &State) -> Option<String> {
    /// The output of a health check can be long.
    const LONGEST: usize = 200;
    if inspected.status == Some(Status::CREATED) {
        return inspected.error.clone().filter(|error| !error.is_empty());
    }
    if inspected.status == Some(Status::EXITED) {
        let memory = if inspected.oom_killed == Some(true) { ", out of memory" } else { "" };
        return inspected.exit_code.map(|code| format!("it ended with exit code {code}{memory}"));
    }
    let last = inspected.health.as_ref()?.log.as_ref()?.last()?;
    let output: String = last.output.as_deref().unwrap_or_default().trim().chars().take(LONGEST).collect();
    let code = last.exit_code.filter(|code| *code != 0)?;
    Some(format!(
        "its health check ended with exit code {code}: {}",
        output.split_whitespace().collect::<Vec<_>>().join(" ")
    ))
}

#[cfg(test)]
mod tests {
    use super::*;
    use bollard::models::Health;

    /// Each line of the mapping, with variants that the engine may report.
    #[test]
    fn each_state_of_the_engine_is_mapped() {
        let health = |status| Some(Health { status: Some(status), ..Health::default() });
        let said = |status, health, exit_code, oom_killed| State {
            status: Some(status),
            health,
            exit_code: Some(exit_code),
            oom_killed: Some(oom_killed),
            ..State::default()
        };
        let lines = [
            (said(Status::CREATED, None, 0, false), ContainerState::Pending),
            (said(Status::RESTARTING, None, 1, false), ContainerState::Starting),
            (said(Status::RUNNING, None, 0, false), ContainerState::Running),
            (said(Status::RUNNING, health(HealthStatusEnum::NONE), 0, false), ContainerState::Running),
            (said(Status::RUNNING, health(HealthStatusEnum::HEALTHY), 0, false), ContainerState::Running),
            (said(Status::RUNNING, health(HealthStatusEnum::STARTING), 0, false), ContainerState::Starting),
            (said(Status::EXITED, None, 0, false), ContainerState::Stopped),
            (said(Status::EXITED, None, 137, false), ContainerState::Crashed),
            (said(Status::EXITED, None, 0, true), ContainerState::Crashed),
            (said(Status::PAUSED, None, 0, false), ContainerState::Unknown),
            (said(Status::REMOVING, None, 0, false), ContainerState::Unknown),
            (said(Status::DEAD, None, 1, false), ContainerState::Unknown),
            (State::default(), ContainerState::Unknown),
        ];
        for (inspected, expected) in lines {
            assert_eq!(state(&inspected), (expected, expected == ContainerState::Running), "{inspected:?}");
        }
        // It runs, and needs a restart.
        let unhealthy = said(Status::RUNNING, health(HealthStatusEnum::UNHEALTHY), 0, false);
        assert_eq!(state(&unhealthy), (ContainerState::Running, false));
    }
}
