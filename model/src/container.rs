//! `Container`: the lifecycle of a container, as a container engine such as Docker manages it.
//!
//! Three actors issue commands: the agent, according to its plans; the engine, which finishes the work that it has begun;
//! and the environment, which causes faults and acts by itself. The check of the agent's closed loop uses this declaration.
//! The module `reconcile` defines the agent's rules RC-01 to RC-33.

selvedge::lifecycle! {
    /// The containers of one engine, as a host agent manages them: created for a replica of a workload, started
    /// (perhaps after building the image), healthy or unhealthy, stopped or crashed, in an unknown state, and deleted.
    context reconcile.container @ "v1" {
        wire {
            entity fields: camelCase;
            command inputs: camelCase;
            event fields: camelCase;
            view fields: camelCase;
            outcomes: "kebab-case";
            moves: "kebab-case"
        }

        /// The agent of the host.
        actor agent;
        /// The engine, which finishes the work that it has begun.
        actor engine;
        /// Everything outside the agent's control: faults, other people, older agents.
        actor environment;

        /// The engine's id of a container.
        newtype ContainerId(String);
        newtype WorkloadId(String);
        newtype ImageRef(String);
        /// An opaque hash of the desired state of the host.
        newtype Version(String);

        /// One container.
        entity Container {
            key id: ContainerId;
            /// The workload that it serves; a container without this label is not managed.
            workload: WorkloadId?;
            /// The slot that it fills; an older agent wrote no such label.
            replica: Int?;
            /// The image from which it was created, according to its label.
            image: ImageRef?;
            /// The version for which it was created, according to its label.
            version: Version?;
            /// True if the last health check succeeded.
            healthy: Bool;

            states
                /// Created, and never started.
                initial Pending,
                /// Its image is being built; it starts when that is done.
                Building,
                /// Started, and not healthy yet.
                Starting,
                Running,
                /// Exited without a fault.
                Stopped,
                Crashed,
                /// According to the engine, it neither runs nor has exited; it may be paused.
                Unknown;

            move build: Pending -> Building;
            move start: {Pending, Building, Stopped, Crashed} -> Starting;
            move restart: {Pending, Starting, Running, Stopped, Crashed} -> Starting;
            move answer: {Starting, Running} -> Running;
            move fall_silent: Running -> Running;
            move exit: {Starting, Running} -> Stopped;
            move crash: {Starting, Running} -> Crashed;
            move pause: Running -> Unknown;
            move resume: Unknown -> Running;
        }

        /// No container has this id.
        error NoSuchContainer { id: ContainerId }
        /// A container with this id already exists.
        error IdTaken { id: ContainerId }
        /// The container is in a state in which this is impossible.
        error StateConflict { id: ContainerId }

        event ContainerCreated {
            id: ContainerId,
            workload: WorkloadId?,
            replica: Int?,
            image: ImageRef?,
            version: Version?
        }
        event ContainerStarted { id: ContainerId }
        event ImageBuilding { id: ContainerId }
        event ContainerAnswered { id: ContainerId }
        event ContainerFellSilent { id: ContainerId }
        event ContainerExited { id: ContainerId }
        event ContainerCrashed { id: ContainerId }
        event ContainerPaused { id: ContainerId }
        event ContainerResumed { id: ContainerId }
        event ContainerRemoved { id: ContainerId }

        /// Creates a container for a slot of a workload. It does not run yet.
        command CreateContainer(
            id: ContainerId,
            workload: WorkloadId,
            replica: Int,
            image: ImageRef,
            version: Version
        ) on Container[id] by agent {
            created when absent => create, set { workload, replica, image, version, healthy = false }, emit ContainerCreated;
            taken   otherwise   => reject IdTaken;
        }

        /// Starts a created container, or has its image built first. Succeeds if the container already runs.
        command StartContainer(id: ContainerId, built: Bool) on Container[id] by agent {
            unknown  when absent                           => reject NoSuchContainer;
            building when in {Pending} && !input.built     => move build, emit ImageBuilding;
            started  when in {Pending, Stopped, Crashed}   => move start, emit ContainerStarted;
            running  when in {Building, Starting, Running} => keep;
            conflict otherwise                             => reject StateConflict;
        }

        /// Restarts a container in place.
        command RestartContainer(id: ContainerId) on Container[id] by agent {
            unknown   when absent    => reject NoSuchContainer;
            conflict  when elsewhere => reject StateConflict;
            restarted otherwise      => move restart, set { healthy = false }, emit ContainerStarted;
        }

        /// Stops a container and removes it.
        command StopContainer(id: ContainerId) on Container[id] by agent {
            unknown when absent => reject NoSuchContainer;
            removed otherwise   => delete, emit ContainerRemoved;
        }

        /// Lets a container finish its work, then removes it.
        command DrainContainer(id: ContainerId) on Container[id] by agent {
            unknown when absent => reject NoSuchContainer;
            drained otherwise   => delete, emit ContainerRemoved;
        }

        /// The image is built, so the container starts.
        command FinishBuild(id: ContainerId) on Container[id] by engine {
            unknown     when absent        => reject NoSuchContainer;
            started     when in {Building} => move start, emit ContainerStarted;
            not_awaited otherwise          => reject StateConflict;
        }

        /// The container becomes healthy.
        command BecomeHealthy(id: ContainerId) on Container[id] by engine {
            unknown  when absent                       => reject NoSuchContainer;
            same     when in {Running} && self.healthy => keep;
            conflict when elsewhere                    => reject StateConflict;
            answered otherwise                         => move answer, set { healthy = true }, emit ContainerAnswered;
        }

        /// The container becomes unhealthy and still runs.
        command BecomeUnhealthy(id: ContainerId) on Container[id] by environment {
            unknown  when absent                       => reject NoSuchContainer;
            silent   when in {Running} && self.healthy => move fall_silent, set { healthy = false }, emit ContainerFellSilent;
            same     when in {Running}                 => keep;
            conflict otherwise                         => reject StateConflict;
        }

        /// The container exits with a fault.
        command Crash(id: ContainerId) on Container[id] by environment {
            unknown  when absent    => reject NoSuchContainer;
            conflict when elsewhere => reject StateConflict;
            crashed  otherwise      => move crash, set { healthy = false }, emit ContainerCrashed;
        }

        /// The container exits without a fault.
        command Exit(id: ContainerId) on Container[id] by environment {
            unknown  when absent    => reject NoSuchContainer;
            conflict when elsewhere => reject StateConflict;
            exited   otherwise      => move exit, set { healthy = false }, emit ContainerExited;
        }

        /// Somebody pauses the container.
        command Pause(id: ContainerId) on Container[id] by environment {
            unknown  when absent    => reject NoSuchContainer;
            conflict when elsewhere => reject StateConflict;
            paused   otherwise      => move pause, set { healthy = false }, emit ContainerPaused;
        }

        /// Somebody resumes the container.
        command Resume(id: ContainerId) on Container[id] by environment {
            unknown  when absent    => reject NoSuchContainer;
            conflict when elsewhere => reject StateConflict;
            resumed  otherwise      => move resume, emit ContainerResumed;
        }

        /// Somebody removes the container by hand.
        command RemoveByHand(id: ContainerId) on Container[id] by environment {
            unknown when absent => reject NoSuchContainer;
            removed otherwise   => delete, emit ContainerRemoved;
        }

        /// Somebody else creates a container: an older agent, whose labels may be missing, or a person, who writes none.
        command PlaceByHand(
            id: ContainerId,
            workload: WorkloadId?,
            replica: Int?,
            image: ImageRef?,
            version: Version?
        ) on Container[id] by environment {
            placed when absent => create, set { workload, replica, image, version, healthy = false }, emit ContainerCreated;
            taken  otherwise   => reject IdTaken;
        }

        /// The containers that an agent lists: those with its label.
        view Containers of Container { rows when self.workload is some; order none; fresh read_your_writes; show all; }

        /// One id, with and without labels: a fraction of a second.
        bound s {
            Container: 1;
            WorkloadId: {"w"};
            ImageRef: {"a", "b"};
            Version: {"1"};
            replica: {0};
            PlaceByHand.workload: {none, "w"};
            PlaceByHand.replica: {none, 0};
            PlaceByHand.image: {none, "a"};
            PlaceByHand.version: {none, "1"};
        }

        /// Two ids, to check that commands on one leave the other unchanged.
        bound t {
            Container: 2;
            WorkloadId: {"w"};
            ImageRef: {"a"};
            Version: {"1", "2"};
            replica: {0, 1};
            PlaceByHand.workload: {none, "w"};
            PlaceByHand.replica: {none};
            PlaceByHand.image: {none};
            PlaceByHand.version: {none};
        }

        /// One id, and one command in flight: an agent acts on an outdated listing.
        bound late {
            Container: 1;
            Container.late: 1;
            WorkloadId: {"w"};
            ImageRef: {"a"};
            Version: {"1"};
            replica: {0};
            PlaceByHand.workload: {none};
            PlaceByHand.replica: {none};
            PlaceByHand.image: {none};
            PlaceByHand.version: {none};
        }

        /// Only running containers are healthy.
        always healthy_runs: all container in Container: container.healthy implies container in {Running};
        /// A resumed container is unhealthy until its next health check.
        never resumed_healthy: step of Container by Resume.resumed: after.healthy;
        /// Only a start or a restart starts a container that was never started or has exited.
        never answers_unstarted: step of Container by BecomeHealthy:
            before in {Pending, Building, Stopped, Crashed, Unknown} && after.healthy;
        /// A container keeps the slot for which it was created.
        #[allow(skipped_deletion, reason = "a removed container is gone for good")]
        always same_slot: step of Container:
            before.replica is some implies after.replica is some && before.replica == after.replica;
        /// A container keeps the version for which it was created: a new version needs a new container.
        #[allow(skipped_deletion, reason = "a removed container is gone for good")]
        always same_version: step of Container:
            before.version is some implies after.version is some && before.version == after.version;
        reach every outcome, every move, every state;

        /// The agent restarts a healthy container. Only its listing prevents that.
        hazard restarts_the_healthy: step of Container by RestartContainer.restarted: before.healthy;
        /// A healthy container is paused, and the agent takes no step about it.
        hazard paused_in_service: step of Container by Pause.paused: before.healthy;
        /// The agent restarts a container that has recovered since the listing.
        hazard restarts_the_recovered within late: step of Container by RestartContainer.restarted:
            basis in {Crashed, Stopped} && before.healthy;
        /// The agent restarts another container than the one it listed. Both have the same id.
        hazard restarts_another within late: step of Container by RestartContainer.restarted: basis is gone;
    }
}

/// The text of this file, for checks of the generated code.
pub const SOURCE: &str = include_str!("container.rs");
