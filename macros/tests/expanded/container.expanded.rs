// The expansion of container.rs by `selvedge::lifecycle!`. Refreshed by `SELVEDGE_BLESS=1 cargo test -p selvedge-macros`.

#[allow(
    dead_code,
    private_interfaces,
    unreachable_pub,
    unused_imports,
    clippy::wildcard_imports
)]
mod __lifecycle {
    /// The engine's id of a container.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub struct ContainerId(pub(super) ::selvedge::__private::String);
    impl ContainerId {
        /// Wraps a string.
        #[must_use]
        pub fn new(
            value: impl ::core::convert::Into<::selvedge::__private::String>,
        ) -> Self {
            Self(::core::convert::Into::into(value))
        }
        /// Borrows the string.
        #[must_use]
        pub fn as_str(&self) -> &::core::primitive::str {
            self.0.as_str()
        }
        /// Unwraps the value.
        #[must_use]
        pub fn into_inner(self) -> ::selvedge::__private::String {
            self.0
        }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for ContainerId {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            ::core::fmt::Display::fmt(&self.0, f)
        }
    }
    ::selvedge::__private::newtype! {
        ContainerId(::selvedge::__private::String)
    }
    /// The declared newtype `WorkloadId`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub struct WorkloadId(pub(super) ::selvedge::__private::String);
    impl WorkloadId {
        /// Wraps a string.
        #[must_use]
        pub fn new(
            value: impl ::core::convert::Into<::selvedge::__private::String>,
        ) -> Self {
            Self(::core::convert::Into::into(value))
        }
        /// Borrows the string.
        #[must_use]
        pub fn as_str(&self) -> &::core::primitive::str {
            self.0.as_str()
        }
        /// Unwraps the value.
        #[must_use]
        pub fn into_inner(self) -> ::selvedge::__private::String {
            self.0
        }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for WorkloadId {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            ::core::fmt::Display::fmt(&self.0, f)
        }
    }
    ::selvedge::__private::newtype! {
        WorkloadId(::selvedge::__private::String)
    }
    /// The declared newtype `ImageRef`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub struct ImageRef(pub(super) ::selvedge::__private::String);
    impl ImageRef {
        /// Wraps a string.
        #[must_use]
        pub fn new(
            value: impl ::core::convert::Into<::selvedge::__private::String>,
        ) -> Self {
            Self(::core::convert::Into::into(value))
        }
        /// Borrows the string.
        #[must_use]
        pub fn as_str(&self) -> &::core::primitive::str {
            self.0.as_str()
        }
        /// Unwraps the value.
        #[must_use]
        pub fn into_inner(self) -> ::selvedge::__private::String {
            self.0
        }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for ImageRef {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            ::core::fmt::Display::fmt(&self.0, f)
        }
    }
    ::selvedge::__private::newtype! {
        ImageRef(::selvedge::__private::String)
    }
    /// An opaque hash of the desired state of the host.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub struct Version(pub(super) ::selvedge::__private::String);
    impl Version {
        /// Wraps a string.
        #[must_use]
        pub fn new(
            value: impl ::core::convert::Into<::selvedge::__private::String>,
        ) -> Self {
            Self(::core::convert::Into::into(value))
        }
        /// Borrows the string.
        #[must_use]
        pub fn as_str(&self) -> &::core::primitive::str {
            self.0.as_str()
        }
        /// Unwraps the value.
        #[must_use]
        pub fn into_inner(self) -> ::selvedge::__private::String {
            self.0
        }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for Version {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            ::core::fmt::Display::fmt(&self.0, f)
        }
    }
    ::selvedge::__private::newtype! {
        Version(::selvedge::__private::String)
    }
    /// Creates a container for a slot of a workload. It does not run yet.
    ///
    /// The input of the command `CreateContainer`. Its outcomes are `created` and `taken`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct CreateContainer {
        /// `id` on the wire.
        pub id: ContainerId,
        /// `workload` on the wire.
        pub workload: WorkloadId,
        /// `replica` on the wire.
        pub replica: ::core::primitive::i64,
        /// `image` on the wire.
        pub image: ImageRef,
        /// `version` on the wire.
        pub version: Version,
    }
    ::selvedge::__private::record! {
        CreateContainer { required id "id" ContainerId, required workload "workload"
        WorkloadId, required replica "replica"::core::primitive::i64, required image
        "image" ImageRef, required version "version" Version, }
    }
    /// Starts a created container, or has its image built first. Succeeds if the container already runs.
    ///
    /// The input of the command `StartContainer`. Its outcomes are `unknown`, `building`, `started`, `running` and `conflict`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct StartContainer {
        /// `id` on the wire.
        pub id: ContainerId,
        /// `built` on the wire.
        pub built: ::core::primitive::bool,
    }
    ::selvedge::__private::record! {
        StartContainer { required id "id" ContainerId, required built
        "built"::core::primitive::bool, }
    }
    /// Restarts a container in place.
    ///
    /// The input of the command `RestartContainer`. Its outcomes are `unknown`, `conflict` and `restarted`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct RestartContainer {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        RestartContainer { required id "id" ContainerId, }
    }
    /// Stops a container and removes it.
    ///
    /// The input of the command `StopContainer`. Its outcomes are `unknown` and `removed`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct StopContainer {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        StopContainer { required id "id" ContainerId, }
    }
    /// Lets a container finish its work, then removes it.
    ///
    /// The input of the command `DrainContainer`. Its outcomes are `unknown` and `drained`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct DrainContainer {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        DrainContainer { required id "id" ContainerId, }
    }
    /// The image is built, so the container starts.
    ///
    /// The input of the command `FinishBuild`. Its outcomes are `unknown`, `started` and `not-awaited`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct FinishBuild {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        FinishBuild { required id "id" ContainerId, }
    }
    /// The container becomes healthy.
    ///
    /// The input of the command `BecomeHealthy`. Its outcomes are `unknown`, `same`, `conflict` and `answered`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct BecomeHealthy {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        BecomeHealthy { required id "id" ContainerId, }
    }
    /// The container becomes unhealthy and still runs.
    ///
    /// The input of the command `BecomeUnhealthy`. Its outcomes are `unknown`, `silent`, `same` and `conflict`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct BecomeUnhealthy {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        BecomeUnhealthy { required id "id" ContainerId, }
    }
    /// The container exits with a fault.
    ///
    /// The input of the command `Crash`. Its outcomes are `unknown`, `conflict` and `crashed`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Crash {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        Crash { required id "id" ContainerId, }
    }
    /// The container exits without a fault.
    ///
    /// The input of the command `Exit`. Its outcomes are `unknown`, `conflict` and `exited`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Exit {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        Exit { required id "id" ContainerId, }
    }
    /// Somebody pauses the container.
    ///
    /// The input of the command `Pause`. Its outcomes are `unknown`, `conflict` and `paused`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Pause {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        Pause { required id "id" ContainerId, }
    }
    /// Somebody resumes the container.
    ///
    /// The input of the command `Resume`. Its outcomes are `unknown`, `conflict` and `resumed`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Resume {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        Resume { required id "id" ContainerId, }
    }
    /// Somebody removes the container by hand.
    ///
    /// The input of the command `RemoveByHand`. Its outcomes are `unknown` and `removed`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct RemoveByHand {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        RemoveByHand { required id "id" ContainerId, }
    }
    /// Somebody else creates a container: an older agent, whose labels may be missing, or a person, who writes none.
    ///
    /// The input of the command `PlaceByHand`. Its outcomes are `placed` and `taken`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct PlaceByHand {
        /// `id` on the wire.
        pub id: ContainerId,
        /// `workload` on the wire; may be absent.
        pub workload: ::core::option::Option<WorkloadId>,
        /// `replica` on the wire; may be absent.
        pub replica: ::core::option::Option<::core::primitive::i64>,
        /// `image` on the wire; may be absent.
        pub image: ::core::option::Option<ImageRef>,
        /// `version` on the wire; may be absent.
        pub version: ::core::option::Option<Version>,
    }
    ::selvedge::__private::record! {
        PlaceByHand { required id "id" ContainerId, optional workload "workload"
        WorkloadId, optional replica "replica"::core::primitive::i64, optional image
        "image" ImageRef, optional version "version" Version, }
    }
    /// The event `ContainerCreated`, emitted by `CreateContainer.created` and `PlaceByHand.placed`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ContainerCreated {
        /// `id` on the wire.
        pub id: ContainerId,
        /// `workload` on the wire; may be absent.
        pub workload: ::core::option::Option<WorkloadId>,
        /// `replica` on the wire; may be absent.
        pub replica: ::core::option::Option<::core::primitive::i64>,
        /// `image` on the wire; may be absent.
        pub image: ::core::option::Option<ImageRef>,
        /// `version` on the wire; may be absent.
        pub version: ::core::option::Option<Version>,
    }
    ::selvedge::__private::record! {
        ContainerCreated { required id "id" ContainerId, optional workload "workload"
        WorkloadId, optional replica "replica"::core::primitive::i64, optional image
        "image" ImageRef, optional version "version" Version, }
    }
    /// The event `ContainerStarted`, emitted by `StartContainer.started`, `RestartContainer.restarted` and `FinishBuild.started`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ContainerStarted {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        ContainerStarted { required id "id" ContainerId, }
    }
    /// The event `ImageBuilding`, emitted by `StartContainer.building`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ImageBuilding {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        ImageBuilding { required id "id" ContainerId, }
    }
    /// The event `ContainerAnswered`, emitted by `BecomeHealthy.answered`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ContainerAnswered {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        ContainerAnswered { required id "id" ContainerId, }
    }
    /// The event `ContainerFellSilent`, emitted by `BecomeUnhealthy.silent`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ContainerFellSilent {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        ContainerFellSilent { required id "id" ContainerId, }
    }
    /// The event `ContainerExited`, emitted by `Exit.exited`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ContainerExited {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        ContainerExited { required id "id" ContainerId, }
    }
    /// The event `ContainerCrashed`, emitted by `Crash.crashed`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ContainerCrashed {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        ContainerCrashed { required id "id" ContainerId, }
    }
    /// The event `ContainerPaused`, emitted by `Pause.paused`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ContainerPaused {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        ContainerPaused { required id "id" ContainerId, }
    }
    /// The event `ContainerResumed`, emitted by `Resume.resumed`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ContainerResumed {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        ContainerResumed { required id "id" ContainerId, }
    }
    /// The event `ContainerRemoved`, emitted by `StopContainer.removed`, `DrainContainer.drained` and `RemoveByHand.removed`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ContainerRemoved {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        ContainerRemoved { required id "id" ContainerId, }
    }
    /// No container has this id.
    ///
    /// The error `NoSuchContainer`, reported by `StartContainer.unknown`, `RestartContainer.unknown`, `StopContainer.unknown`, `DrainContainer.unknown`, `FinishBuild.unknown`, `BecomeHealthy.unknown`, `BecomeUnhealthy.unknown`, `Crash.unknown`, `Exit.unknown`, `Pause.unknown`, `Resume.unknown` and `RemoveByHand.unknown`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct NoSuchContainer {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        NoSuchContainer { required id "id" ContainerId, }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for NoSuchContainer {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            let mut message = ::selvedge::__private::ErrorMessage::new(
                f,
                "no such container",
            )?;
            message.field("id", &self.id)?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for NoSuchContainer {}
    /// A container with this id already exists.
    ///
    /// The error `IdTaken`, reported by `CreateContainer.taken` and `PlaceByHand.taken`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct IdTaken {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        IdTaken { required id "id" ContainerId, }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for IdTaken {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            let mut message = ::selvedge::__private::ErrorMessage::new(f, "id taken")?;
            message.field("id", &self.id)?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for IdTaken {}
    /// The container is in a state in which this is impossible.
    ///
    /// The error `StateConflict`, reported by `StartContainer.conflict`, `RestartContainer.conflict`, `FinishBuild.not-awaited`, `BecomeHealthy.conflict`, `BecomeUnhealthy.conflict`, `Crash.conflict`, `Exit.conflict`, `Pause.conflict` and `Resume.conflict`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct StateConflict {
        /// `id` on the wire.
        pub id: ContainerId,
    }
    ::selvedge::__private::record! {
        StateConflict { required id "id" ContainerId, }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for StateConflict {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            let mut message = ::selvedge::__private::ErrorMessage::new(
                f,
                "state conflict",
            )?;
            message.field("id", &self.id)?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for StateConflict {}
    /// The state of a `Container`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub enum ContainerState {
        /// Created, and never started.
        Pending,
        /// Its image is being built; it starts when that is done.
        Building,
        /// Started, and not healthy yet.
        Starting,
        /// `Running`
        Running,
        /// Exited without a fault.
        Stopped,
        /// `Crashed`
        Crashed,
        /// According to the engine, it neither runs nor has exited; it may be paused.
        Unknown,
    }
    ::selvedge::__private::unit_enum! {
        ContainerState { Pending "Pending", Building "Building", Starting "Starting",
        Running "Running", Stopped "Stopped", Crashed "Crashed", Unknown "Unknown", }
    }
    /// A command of `reconcile.container` with its input.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub enum Command {
        /// Creates a container for a slot of a workload. It does not run yet.
        ///
        /// In a database, `CreateContainer` locks only its row, at any isolation level.
        CreateContainer(CreateContainer),
        /// Starts a created container, or has its image built first. Succeeds if the container already runs.
        ///
        /// In a database, `StartContainer` locks only its row, at any isolation level.
        StartContainer(StartContainer),
        /// Restarts a container in place.
        ///
        /// In a database, `RestartContainer` locks only its row, at any isolation level.
        RestartContainer(RestartContainer),
        /// Stops a container and removes it.
        ///
        /// In a database, `StopContainer` locks only its row, at any isolation level.
        StopContainer(StopContainer),
        /// Lets a container finish its work, then removes it.
        ///
        /// In a database, `DrainContainer` locks only its row, at any isolation level.
        DrainContainer(DrainContainer),
        /// The image is built, so the container starts.
        ///
        /// In a database, `FinishBuild` locks only its row, at any isolation level.
        FinishBuild(FinishBuild),
        /// The container becomes healthy.
        ///
        /// In a database, `BecomeHealthy` locks only its row, at any isolation level.
        BecomeHealthy(BecomeHealthy),
        /// The container becomes unhealthy and still runs.
        ///
        /// In a database, `BecomeUnhealthy` locks only its row, at any isolation level.
        BecomeUnhealthy(BecomeUnhealthy),
        /// The container exits with a fault.
        ///
        /// In a database, `Crash` locks only its row, at any isolation level.
        Crash(Crash),
        /// The container exits without a fault.
        ///
        /// In a database, `Exit` locks only its row, at any isolation level.
        Exit(Exit),
        /// Somebody pauses the container.
        ///
        /// In a database, `Pause` locks only its row, at any isolation level.
        Pause(Pause),
        /// Somebody resumes the container.
        ///
        /// In a database, `Resume` locks only its row, at any isolation level.
        Resume(Resume),
        /// Somebody removes the container by hand.
        ///
        /// In a database, `RemoveByHand` locks only its row, at any isolation level.
        RemoveByHand(RemoveByHand),
        /// Somebody else creates a container: an older agent, whose labels may be missing, or a person, who writes none.
        ///
        /// In a database, `PlaceByHand` locks only its row, at any isolation level.
        PlaceByHand(PlaceByHand),
    }
    ::selvedge::__private::tagged_enum! {
        Command { 0 CreateContainer "CreateContainer", 1 StartContainer "StartContainer",
        2 RestartContainer "RestartContainer", 3 StopContainer "StopContainer", 4
        DrainContainer "DrainContainer", 5 FinishBuild "FinishBuild", 6 BecomeHealthy
        "BecomeHealthy", 7 BecomeUnhealthy "BecomeUnhealthy", 8 Crash "Crash", 9 Exit
        "Exit", 10 Pause "Pause", 11 Resume "Resume", 12 RemoveByHand "RemoveByHand",
        else 13 PlaceByHand "PlaceByHand" }
    }
    /// An event of `reconcile.container`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub enum Event {
        /// `ContainerCreated`
        ContainerCreated(ContainerCreated),
        /// `ContainerStarted`
        ContainerStarted(ContainerStarted),
        /// `ImageBuilding`
        ImageBuilding(ImageBuilding),
        /// `ContainerAnswered`
        ContainerAnswered(ContainerAnswered),
        /// `ContainerFellSilent`
        ContainerFellSilent(ContainerFellSilent),
        /// `ContainerExited`
        ContainerExited(ContainerExited),
        /// `ContainerCrashed`
        ContainerCrashed(ContainerCrashed),
        /// `ContainerPaused`
        ContainerPaused(ContainerPaused),
        /// `ContainerResumed`
        ContainerResumed(ContainerResumed),
        /// `ContainerRemoved`
        ContainerRemoved(ContainerRemoved),
    }
    ::selvedge::__private::tagged_enum! {
        Event { 0 ContainerCreated "ContainerCreated", 1 ContainerStarted
        "ContainerStarted", 2 ImageBuilding "ImageBuilding", 3 ContainerAnswered
        "ContainerAnswered", 4 ContainerFellSilent "ContainerFellSilent", 5
        ContainerExited "ContainerExited", 6 ContainerCrashed "ContainerCrashed", 7
        ContainerPaused "ContainerPaused", 8 ContainerResumed "ContainerResumed", else 9
        ContainerRemoved "ContainerRemoved" }
    }
    /// An error of `reconcile.container`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub enum Error {
        /// No container has this id.
        NoSuchContainer(NoSuchContainer),
        /// A container with this id already exists.
        IdTaken(IdTaken),
        /// The container is in a state in which this is impossible.
        StateConflict(StateConflict),
    }
    ::selvedge::__private::tagged_enum! {
        Error { 0 NoSuchContainer "NoSuchContainer", 1 IdTaken "IdTaken", else 2
        StateConflict "StateConflict" }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for Error {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            match self {
                Self::NoSuchContainer(error) => ::core::fmt::Display::fmt(error, f),
                Self::IdTaken(error) => ::core::fmt::Display::fmt(error, f),
                Self::StateConflict(error) => ::core::fmt::Display::fmt(error, f),
            }
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for Error {}
    /// The outcomes of all commands of `reconcile.container`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub enum Outcome {
        /// `CreateContainer` accepts with `created`.
        CreateContainerCreated,
        /// `CreateContainer` rejects with `taken`.
        CreateContainerTaken,
        /// `StartContainer` rejects with `unknown`.
        StartContainerUnknown,
        /// `StartContainer` accepts with `building`.
        StartContainerBuilding,
        /// `StartContainer` accepts with `started`.
        StartContainerStarted,
        /// `StartContainer` accepts with `running`.
        StartContainerRunning,
        /// `StartContainer` rejects with `conflict`.
        StartContainerConflict,
        /// `RestartContainer` rejects with `unknown`.
        RestartContainerUnknown,
        /// `RestartContainer` rejects with `conflict`.
        RestartContainerConflict,
        /// `RestartContainer` accepts with `restarted`.
        RestartContainerRestarted,
        /// `StopContainer` rejects with `unknown`.
        StopContainerUnknown,
        /// `StopContainer` accepts with `removed`.
        StopContainerRemoved,
        /// `DrainContainer` rejects with `unknown`.
        DrainContainerUnknown,
        /// `DrainContainer` accepts with `drained`.
        DrainContainerDrained,
        /// `FinishBuild` rejects with `unknown`.
        FinishBuildUnknown,
        /// `FinishBuild` accepts with `started`.
        FinishBuildStarted,
        /// `FinishBuild` rejects with `not-awaited`.
        FinishBuildNotAwaited,
        /// `BecomeHealthy` rejects with `unknown`.
        BecomeHealthyUnknown,
        /// `BecomeHealthy` accepts with `same`.
        BecomeHealthySame,
        /// `BecomeHealthy` rejects with `conflict`.
        BecomeHealthyConflict,
        /// `BecomeHealthy` accepts with `answered`.
        BecomeHealthyAnswered,
        /// `BecomeUnhealthy` rejects with `unknown`.
        BecomeUnhealthyUnknown,
        /// `BecomeUnhealthy` accepts with `silent`.
        BecomeUnhealthySilent,
        /// `BecomeUnhealthy` accepts with `same`.
        BecomeUnhealthySame,
        /// `BecomeUnhealthy` rejects with `conflict`.
        BecomeUnhealthyConflict,
        /// `Crash` rejects with `unknown`.
        CrashUnknown,
        /// `Crash` rejects with `conflict`.
        CrashConflict,
        /// `Crash` accepts with `crashed`.
        CrashCrashed,
        /// `Exit` rejects with `unknown`.
        ExitUnknown,
        /// `Exit` rejects with `conflict`.
        ExitConflict,
        /// `Exit` accepts with `exited`.
        ExitExited,
        /// `Pause` rejects with `unknown`.
        PauseUnknown,
        /// `Pause` rejects with `conflict`.
        PauseConflict,
        /// `Pause` accepts with `paused`.
        PausePaused,
        /// `Resume` rejects with `unknown`.
        ResumeUnknown,
        /// `Resume` rejects with `conflict`.
        ResumeConflict,
        /// `Resume` accepts with `resumed`.
        ResumeResumed,
        /// `RemoveByHand` rejects with `unknown`.
        RemoveByHandUnknown,
        /// `RemoveByHand` accepts with `removed`.
        RemoveByHandRemoved,
        /// `PlaceByHand` accepts with `placed`.
        PlaceByHandPlaced,
        /// `PlaceByHand` rejects with `taken`.
        PlaceByHandTaken,
    }
    ::selvedge::__private::outcomes! {
        CreateContainerCreated "CreateContainer" "created" false, CreateContainerTaken
        "CreateContainer" "taken" true, StartContainerUnknown "StartContainer" "unknown"
        true, StartContainerBuilding "StartContainer" "building" false,
        StartContainerStarted "StartContainer" "started" false, StartContainerRunning
        "StartContainer" "running" false, StartContainerConflict "StartContainer"
        "conflict" true, RestartContainerUnknown "RestartContainer" "unknown" true,
        RestartContainerConflict "RestartContainer" "conflict" true,
        RestartContainerRestarted "RestartContainer" "restarted" false,
        StopContainerUnknown "StopContainer" "unknown" true, StopContainerRemoved
        "StopContainer" "removed" false, DrainContainerUnknown "DrainContainer" "unknown"
        true, DrainContainerDrained "DrainContainer" "drained" false, FinishBuildUnknown
        "FinishBuild" "unknown" true, FinishBuildStarted "FinishBuild" "started" false,
        FinishBuildNotAwaited "FinishBuild" "not-awaited" true, BecomeHealthyUnknown
        "BecomeHealthy" "unknown" true, BecomeHealthySame "BecomeHealthy" "same" false,
        BecomeHealthyConflict "BecomeHealthy" "conflict" true, BecomeHealthyAnswered
        "BecomeHealthy" "answered" false, BecomeUnhealthyUnknown "BecomeUnhealthy"
        "unknown" true, BecomeUnhealthySilent "BecomeUnhealthy" "silent" false,
        BecomeUnhealthySame "BecomeUnhealthy" "same" false, BecomeUnhealthyConflict
        "BecomeUnhealthy" "conflict" true, CrashUnknown "Crash" "unknown" true,
        CrashConflict "Crash" "conflict" true, CrashCrashed "Crash" "crashed" false,
        ExitUnknown "Exit" "unknown" true, ExitConflict "Exit" "conflict" true,
        ExitExited "Exit" "exited" false, PauseUnknown "Pause" "unknown" true,
        PauseConflict "Pause" "conflict" true, PausePaused "Pause" "paused" false,
        ResumeUnknown "Resume" "unknown" true, ResumeConflict "Resume" "conflict" true,
        ResumeResumed "Resume" "resumed" false, RemoveByHandUnknown "RemoveByHand"
        "unknown" true, RemoveByHandRemoved "RemoveByHand" "removed" false,
        PlaceByHandPlaced "PlaceByHand" "placed" false, PlaceByHandTaken "PlaceByHand"
        "taken" true,
    }
    ::selvedge::__private::reply! {}
    #[allow(non_camel_case_types)]
    const _: () = {
        /// A declared actor.
        #[derive(
            ::core::clone::Clone,
            ::core::fmt::Debug,
            ::core::cmp::PartialEq,
            ::core::hash::Hash,
            ::core::marker::Copy,
            ::core::cmp::PartialOrd,
            ::core::cmp::Ord
        )]
        pub enum Actor {
            /// The agent of the host.
            Agent,
            /// The engine, which finishes the work that it has begun.
            Engine,
            /// Everything outside the agent's control: faults, other people, older agents.
            Environment,
        }
        ::selvedge::__private::unit_enum! {
            Actor { Agent "agent", Engine "engine", Environment "environment", }
        }
        #[automatically_derived]
        impl ::selvedge::Authorize for Command {
            type Actor = Actor;
            fn actor(&self) -> ::core::option::Option<Actor> {
                match *self {
                    Self::CreateContainer(_) => {
                        ::core::option::Option::Some(Actor::Agent)
                    }
                    Self::StartContainer(_) => ::core::option::Option::Some(Actor::Agent),
                    Self::RestartContainer(_) => {
                        ::core::option::Option::Some(Actor::Agent)
                    }
                    Self::StopContainer(_) => ::core::option::Option::Some(Actor::Agent),
                    Self::DrainContainer(_) => ::core::option::Option::Some(Actor::Agent),
                    Self::FinishBuild(_) => ::core::option::Option::Some(Actor::Engine),
                    Self::BecomeHealthy(_) => ::core::option::Option::Some(Actor::Engine),
                    Self::BecomeUnhealthy(_) => {
                        ::core::option::Option::Some(Actor::Environment)
                    }
                    Self::Crash(_) => ::core::option::Option::Some(Actor::Environment),
                    Self::Exit(_) => ::core::option::Option::Some(Actor::Environment),
                    Self::Pause(_) => ::core::option::Option::Some(Actor::Environment),
                    Self::Resume(_) => ::core::option::Option::Some(Actor::Environment),
                    Self::RemoveByHand(_) => {
                        ::core::option::Option::Some(Actor::Environment)
                    }
                    Self::PlaceByHand(_) => {
                        ::core::option::Option::Some(Actor::Environment)
                    }
                }
            }
        }
    };
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl CreateContainer {
        fn answer_created(self) -> (ContainerRow, ContainerCreated) {
            let event = ContainerCreated {
                id: ::core::clone::Clone::clone(&self.id),
                workload: ::core::option::Option::Some(
                    ::core::clone::Clone::clone(&self.workload),
                ),
                replica: ::core::option::Option::Some(self.replica),
                image: ::core::option::Option::Some(
                    ::core::clone::Clone::clone(&self.image),
                ),
                version: ::core::option::Option::Some(
                    ::core::clone::Clone::clone(&self.version),
                ),
            };
            let row = ContainerRow {
                id: self.id,
                workload: ::core::option::Option::Some(self.workload),
                replica: ::core::option::Option::Some(self.replica),
                image: ::core::option::Option::Some(self.image),
                version: ::core::option::Option::Some(self.version),
                healthy: false,
                state: ContainerState::Pending,
            };
            (row, event)
        }
        #[inline]
        fn answer_taken(self) -> IdTaken {
            IdTaken { id: self.id }
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl StartContainer {
        #[inline]
        fn answer_unknown(self) -> NoSuchContainer {
            NoSuchContainer { id: self.id }
        }
        #[inline]
        fn answer_building(self, row: &mut ContainerRow) -> ImageBuilding {
            let event = ImageBuilding { id: self.id };
            row.state = ContainerState::Building;
            event
        }
        #[inline]
        fn answer_started(self, row: &mut ContainerRow) -> ContainerStarted {
            let event = ContainerStarted { id: self.id };
            row.state = ContainerState::Starting;
            event
        }
        #[inline]
        fn answer_conflict(self) -> StateConflict {
            StateConflict { id: self.id }
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl RestartContainer {
        #[inline]
        fn answer_unknown(self) -> NoSuchContainer {
            NoSuchContainer { id: self.id }
        }
        #[inline]
        fn answer_conflict(self) -> StateConflict {
            StateConflict { id: self.id }
        }
        #[inline]
        fn answer_restarted(self, row: &mut ContainerRow) -> ContainerStarted {
            let event = ContainerStarted { id: self.id };
            row.healthy = false;
            row.state = ContainerState::Starting;
            event
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl StopContainer {
        #[inline]
        fn answer_unknown(self) -> NoSuchContainer {
            NoSuchContainer { id: self.id }
        }
        #[inline]
        fn answer_removed(self) -> ContainerRemoved {
            ContainerRemoved { id: self.id }
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl DrainContainer {
        #[inline]
        fn answer_unknown(self) -> NoSuchContainer {
            NoSuchContainer { id: self.id }
        }
        #[inline]
        fn answer_drained(self) -> ContainerRemoved {
            ContainerRemoved { id: self.id }
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl FinishBuild {
        #[inline]
        fn answer_unknown(self) -> NoSuchContainer {
            NoSuchContainer { id: self.id }
        }
        #[inline]
        fn answer_started(self, row: &mut ContainerRow) -> ContainerStarted {
            let event = ContainerStarted { id: self.id };
            row.state = ContainerState::Starting;
            event
        }
        #[inline]
        fn answer_not_awaited(self) -> StateConflict {
            StateConflict { id: self.id }
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl BecomeHealthy {
        #[inline]
        fn answer_unknown(self) -> NoSuchContainer {
            NoSuchContainer { id: self.id }
        }
        #[inline]
        fn answer_conflict(self) -> StateConflict {
            StateConflict { id: self.id }
        }
        #[inline]
        fn answer_answered(self, row: &mut ContainerRow) -> ContainerAnswered {
            let event = ContainerAnswered { id: self.id };
            row.healthy = true;
            row.state = ContainerState::Running;
            event
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl BecomeUnhealthy {
        #[inline]
        fn answer_unknown(self) -> NoSuchContainer {
            NoSuchContainer { id: self.id }
        }
        #[inline]
        fn answer_silent(self, row: &mut ContainerRow) -> ContainerFellSilent {
            let event = ContainerFellSilent { id: self.id };
            row.healthy = false;
            row.state = ContainerState::Running;
            event
        }
        #[inline]
        fn answer_conflict(self) -> StateConflict {
            StateConflict { id: self.id }
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl Crash {
        #[inline]
        fn answer_unknown(self) -> NoSuchContainer {
            NoSuchContainer { id: self.id }
        }
        #[inline]
        fn answer_conflict(self) -> StateConflict {
            StateConflict { id: self.id }
        }
        #[inline]
        fn answer_crashed(self, row: &mut ContainerRow) -> ContainerCrashed {
            let event = ContainerCrashed { id: self.id };
            row.healthy = false;
            row.state = ContainerState::Crashed;
            event
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl Exit {
        #[inline]
        fn answer_unknown(self) -> NoSuchContainer {
            NoSuchContainer { id: self.id }
        }
        #[inline]
        fn answer_conflict(self) -> StateConflict {
            StateConflict { id: self.id }
        }
        #[inline]
        fn answer_exited(self, row: &mut ContainerRow) -> ContainerExited {
            let event = ContainerExited { id: self.id };
            row.healthy = false;
            row.state = ContainerState::Stopped;
            event
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl Pause {
        #[inline]
        fn answer_unknown(self) -> NoSuchContainer {
            NoSuchContainer { id: self.id }
        }
        #[inline]
        fn answer_conflict(self) -> StateConflict {
            StateConflict { id: self.id }
        }
        #[inline]
        fn answer_paused(self, row: &mut ContainerRow) -> ContainerPaused {
            let event = ContainerPaused { id: self.id };
            row.healthy = false;
            row.state = ContainerState::Unknown;
            event
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl Resume {
        #[inline]
        fn answer_unknown(self) -> NoSuchContainer {
            NoSuchContainer { id: self.id }
        }
        #[inline]
        fn answer_conflict(self) -> StateConflict {
            StateConflict { id: self.id }
        }
        #[inline]
        fn answer_resumed(self, row: &mut ContainerRow) -> ContainerResumed {
            let event = ContainerResumed { id: self.id };
            row.state = ContainerState::Running;
            event
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl RemoveByHand {
        #[inline]
        fn answer_unknown(self) -> NoSuchContainer {
            NoSuchContainer { id: self.id }
        }
        #[inline]
        fn answer_removed(self) -> ContainerRemoved {
            ContainerRemoved { id: self.id }
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl PlaceByHand {
        fn answer_placed(self) -> (ContainerRow, ContainerCreated) {
            let event = ContainerCreated {
                id: ::core::clone::Clone::clone(&self.id),
                workload: ::core::clone::Clone::clone(&self.workload),
                replica: self.replica,
                image: ::core::clone::Clone::clone(&self.image),
                version: ::core::clone::Clone::clone(&self.version),
            };
            let row = ContainerRow {
                id: self.id,
                workload: self.workload,
                replica: self.replica,
                image: self.image,
                version: self.version,
                healthy: false,
                state: ContainerState::Pending,
            };
            (row, event)
        }
        #[inline]
        fn answer_taken(self) -> IdTaken {
            IdTaken { id: self.id }
        }
    }
    /// One container.
    ///
    /// The stored data of a `Container`.
    ///
    /// Decoding a row is loading: it verifies the types of the fields and what the declaration implies for each single field in the state, but no declared rule.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ContainerRow {
        id: ContainerId,
        workload: ::core::option::Option<WorkloadId>,
        replica: ::core::option::Option<::core::primitive::i64>,
        image: ::core::option::Option<ImageRef>,
        version: ::core::option::Option<Version>,
        healthy: ::core::primitive::bool,
        state: ContainerState,
    }
    impl ContainerRow {
        /// `id` on the wire.
        #[must_use]
        pub fn id(&self) -> &ContainerId {
            &self.id
        }
        /// The workload that it serves; a container without this label is not managed.
        #[must_use]
        pub fn workload(&self) -> ::core::option::Option<&WorkloadId> {
            self.workload.as_ref()
        }
        /// The slot that it fills; an older agent wrote no such label.
        #[must_use]
        pub fn replica(&self) -> ::core::option::Option<::core::primitive::i64> {
            self.replica
        }
        /// The image from which it was created, according to its label.
        #[must_use]
        pub fn image(&self) -> ::core::option::Option<&ImageRef> {
            self.image.as_ref()
        }
        /// The version for which it was created, according to its label.
        #[must_use]
        pub fn version(&self) -> ::core::option::Option<&Version> {
            self.version.as_ref()
        }
        /// True if the last health check succeeded.
        #[must_use]
        pub fn healthy(&self) -> ::core::primitive::bool {
            self.healthy
        }
        /// Returns the state of the row.
        #[must_use]
        pub const fn state(&self) -> ContainerState {
            self.state
        }
        /// Checks that the row has what the declaration proves for every row in the state.
        fn satisfies(
            &self,
            state: ContainerState,
        ) -> ::core::result::Result<(), ::selvedge::Unmet> {
            ::selvedge::__private::ensure(
                ::core::matches!(state, ContainerState::Running)
                    || ::core::matches!(self.healthy, false),
                state.name(),
                "healthy",
                "must be false",
            )?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::selvedge::__private::Keyed for ContainerRow {
        type Key = ContainerId;
        fn key(&self) -> &Self::Key {
            &self.id
        }
    }
    ::selvedge::__private::record! {
        ContainerRow satisfies state { required id "id" ContainerId, optional workload
        "workload" WorkloadId, optional replica "replica"::core::primitive::i64, optional
        image "image" ImageRef, optional version "version" Version, required healthy
        "healthy"::core::primitive::bool, required state "state" ContainerState, }
    }
    /// One container.
    ///
    /// A `Container` in the state `S`. It owns its row; [`ContainerMut`] borrows the row from a store.
    ///
    /// # Transitions
    ///
    /// | from | command | guard | to |
    /// |---|---|---|---|
    /// | no row | `CreateContainer` | `absent` | `Pending` |
    /// | `Pending` | `StartContainer` | `self in {Pending} && !input.built` | `Building` |
    /// | `Pending`, `Stopped`, `Crashed` | `StartContainer` | `self in {Pending, Stopped, Crashed}` | `Starting` |
    /// | `Building`, `Starting`, `Running` | `StartContainer` | `self in {Building, Starting, Running}` | the same state |
    /// | `Pending`, `Starting`, `Running`, `Stopped`, `Crashed` | `RestartContainer` | `otherwise` | `Starting` |
    /// | `Pending`, `Building`, `Starting`, `Running`, `Stopped`, `Crashed`, `Unknown` | `StopContainer` | `otherwise` | no row |
    /// | `Pending`, `Building`, `Starting`, `Running`, `Stopped`, `Crashed`, `Unknown` | `DrainContainer` | `otherwise` | no row |
    /// | `Building` | `FinishBuild` | `self in {Building}` | `Starting` |
    /// | `Running` | `BecomeHealthy` | `self in {Running} && self.healthy` | the same state |
    /// | `Starting`, `Running` | `BecomeHealthy` | `otherwise` | `Running` |
    /// | `Running` | `BecomeUnhealthy` | `self in {Running} && self.healthy` | `Running` |
    /// | `Running` | `BecomeUnhealthy` | `self in {Running}` | the same state |
    /// | `Starting`, `Running` | `Crash` | `otherwise` | `Crashed` |
    /// | `Starting`, `Running` | `Exit` | `otherwise` | `Stopped` |
    /// | `Running` | `Pause` | `otherwise` | `Unknown` |
    /// | `Unknown` | `Resume` | `otherwise` | `Running` |
    /// | `Pending`, `Building`, `Starting`, `Running`, `Stopped`, `Crashed`, `Unknown` | `RemoveByHand` | `otherwise` | no row |
    /// | no row | `PlaceByHand` | `absent` | `Pending` |
    ///
    /// A guard applies only where no earlier one of its command holds.
    #[must_use = "a command that returns it has changed its state"]
    pub struct Container<S, R = ::selvedge::__private::Box<ContainerRow>> {
        row: R,
        state: ::core::marker::PhantomData<S>,
    }
    /// A `Container` in the state `S`, borrowed from its store.
    pub type ContainerMut<'a, S> = Container<S, &'a mut ContainerRow>;
    impl<S, R: ::selvedge::Hold<ContainerRow>> Container<S, R> {
        #[inline]
        const fn of(row: R) -> Self {
            Self {
                row,
                state: ::core::marker::PhantomData,
            }
        }
        /// `id` on the wire.
        #[must_use]
        pub fn id(&self) -> &ContainerId {
            &self.row.id
        }
        /// True if the last health check succeeded.
        #[must_use]
        pub fn healthy(&self) -> ::core::primitive::bool {
            self.row.healthy
        }
        /// Borrows the stored data.
        #[must_use]
        pub fn row(&self) -> &ContainerRow {
            &self.row
        }
        /// Converts to the enum over all states.
        pub fn into_any(self) -> AnyContainer<R> {
            AnyContainer::of(self.row)
        }
    }
    ::selvedge::__private::typed_row! {
        Container < ContainerRow, AnyContainer, State >
    }
    /// A `Container` in any state. It owns its row; [`AnyContainerMut`] borrows the row from a store.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    #[must_use]
    pub enum AnyContainer<R = ::selvedge::__private::Box<ContainerRow>> {
        /// Created, and never started.
        Pending(Container<Pending, R>),
        /// Its image is being built; it starts when that is done.
        Building(Container<Building, R>),
        /// Started, and not healthy yet.
        Starting(Container<Starting, R>),
        /// A row in `Running`.
        Running(Container<Running, R>),
        /// Exited without a fault.
        Stopped(Container<Stopped, R>),
        /// A row in `Crashed`.
        Crashed(Container<Crashed, R>),
        /// According to the engine, it neither runs nor has exited; it may be paused.
        Unknown(Container<Unknown, R>),
    }
    /// A `Container` in any state, borrowed from its store.
    pub type AnyContainerMut<'a> = AnyContainer<&'a mut ContainerRow>;
    ::selvedge::__private::any_state! {
        AnyContainer < Container, ContainerRow, ContainerState > id : & ContainerId {
        Pending Pending, Building Building, Starting Starting, Running Running, Stopped
        Stopped, Crashed Crashed, Unknown Unknown, }
    }
    /// A state of `Container` as a type. Sealed.
    pub trait State: __sealed::State {
        /// The state as a value.
        const STATE: ContainerState;
    }
    /// Created, and never started.
    ///
    /// The state `Pending` of `Container` as a type.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy
    )]
    pub struct Pending;
    #[automatically_derived]
    impl ::core::cmp::Eq for Pending {}
    impl State for Pending {
        const STATE: ContainerState = ContainerState::Pending;
    }
    /// Its image is being built; it starts when that is done.
    ///
    /// The state `Building` of `Container` as a type.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy
    )]
    pub struct Building;
    #[automatically_derived]
    impl ::core::cmp::Eq for Building {}
    impl State for Building {
        const STATE: ContainerState = ContainerState::Building;
    }
    /// Started, and not healthy yet.
    ///
    /// The state `Starting` of `Container` as a type.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy
    )]
    pub struct Starting;
    #[automatically_derived]
    impl ::core::cmp::Eq for Starting {}
    impl State for Starting {
        const STATE: ContainerState = ContainerState::Starting;
    }
    /// The state `Running` of `Container` as a type.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy
    )]
    pub struct Running;
    #[automatically_derived]
    impl ::core::cmp::Eq for Running {}
    impl State for Running {
        const STATE: ContainerState = ContainerState::Running;
    }
    /// Exited without a fault.
    ///
    /// The state `Stopped` of `Container` as a type.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy
    )]
    pub struct Stopped;
    #[automatically_derived]
    impl ::core::cmp::Eq for Stopped {}
    impl State for Stopped {
        const STATE: ContainerState = ContainerState::Stopped;
    }
    /// The state `Crashed` of `Container` as a type.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy
    )]
    pub struct Crashed;
    #[automatically_derived]
    impl ::core::cmp::Eq for Crashed {}
    impl State for Crashed {
        const STATE: ContainerState = ContainerState::Crashed;
    }
    /// According to the engine, it neither runs nor has exited; it may be paused.
    ///
    /// The state `Unknown` of `Container` as a type.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy
    )]
    pub struct Unknown;
    #[automatically_derived]
    impl ::core::cmp::Eq for Unknown {}
    impl State for Unknown {
        const STATE: ContainerState = ContainerState::Unknown;
    }
    #[doc(hidden)]
    mod __sealed {
        pub trait State {}
        impl State for super::Pending {}
        impl State for super::Building {}
        impl State for super::Starting {}
        impl State for super::Running {}
        impl State for super::Stopped {}
        impl State for super::Crashed {}
        impl State for super::Unknown {}
    }
    /// The outcomes of commands in the state `Pending`.
    pub mod pending {
        /// Starts a created container, or has its image built first. Succeeds if the container already runs.
        ///
        /// The accepting outcomes of `StartContainer` in `Pending`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum StartContainerOutcome<
            R = ::selvedge::__private::Box<super::ContainerRow>,
        > {
            /// `building`: moves to `Building` (`build`).
            Building {
                /// The row after the command.
                container: super::Container<super::Building, R>,
                /// The emitted event.
                event: super::ImageBuilding,
            },
            /// `started`: moves to `Starting` (`start`).
            Started {
                /// The row after the command.
                container: super::Container<super::Starting, R>,
                /// The emitted event.
                event: super::ContainerStarted,
            },
        }
        #[automatically_derived]
        impl<R: ::core::cmp::Eq> ::core::cmp::Eq for StartContainerOutcome<R> {}
        /// Restarts a container in place.
        ///
        /// The accepting outcomes of `RestartContainer` in `Pending`, `Starting`, `Running`, `Stopped` and `Crashed`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum RestartContainerOutcome<
            R = ::selvedge::__private::Box<super::ContainerRow>,
        > {
            /// `restarted`: moves to `Starting` (`restart`).
            Restarted {
                /// The row after the command.
                container: super::Container<super::Starting, R>,
                /// The emitted event.
                event: super::ContainerStarted,
            },
        }
        #[automatically_derived]
        impl<R: ::core::cmp::Eq> ::core::cmp::Eq for RestartContainerOutcome<R> {}
        /// Stops a container and removes it.
        ///
        /// The accepting outcomes of `StopContainer` in `Pending`, `Building`, `Starting`, `Running`, `Stopped`, `Crashed` and `Unknown`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum StopContainerOutcome {
            /// `removed`: deletes the row.
            Removed {
                /// The emitted event.
                event: super::ContainerRemoved,
            },
        }
        #[automatically_derived]
        impl ::core::cmp::Eq for StopContainerOutcome {}
        /// Lets a container finish its work, then removes it.
        ///
        /// The accepting outcomes of `DrainContainer` in `Pending`, `Building`, `Starting`, `Running`, `Stopped`, `Crashed` and `Unknown`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum DrainContainerOutcome {
            /// `drained`: deletes the row.
            Drained {
                /// The emitted event.
                event: super::ContainerRemoved,
            },
        }
        #[automatically_derived]
        impl ::core::cmp::Eq for DrainContainerOutcome {}
        /// Somebody removes the container by hand.
        ///
        /// The accepting outcomes of `RemoveByHand` in `Pending`, `Building`, `Starting`, `Running`, `Stopped`, `Crashed` and `Unknown`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum RemoveByHandOutcome {
            /// `removed`: deletes the row.
            Removed {
                /// The emitted event.
                event: super::ContainerRemoved,
            },
        }
        #[automatically_derived]
        impl ::core::cmp::Eq for RemoveByHandOutcome {}
    }
    /// The outcomes of commands in the state `Building`.
    pub mod building {
        /// Starts a created container, or has its image built first. Succeeds if the container already runs.
        ///
        /// The accepting outcomes of `StartContainer` in `Building`, `Starting` and `Running`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum StartContainerOutcome<
            S,
            R = ::selvedge::__private::Box<super::ContainerRow>,
        > {
            /// `running`: changes nothing.
            Running {
                /// The row after the command.
                container: super::Container<S, R>,
            },
        }
        #[automatically_derived]
        impl<S: ::core::cmp::Eq, R: ::core::cmp::Eq> ::core::cmp::Eq
        for StartContainerOutcome<S, R> {}
        pub use super::pending::StopContainerOutcome;
        pub use super::pending::DrainContainerOutcome;
        /// The image is built, so the container starts.
        ///
        /// The accepting outcomes of `FinishBuild` in `Building`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum FinishBuildOutcome<
            R = ::selvedge::__private::Box<super::ContainerRow>,
        > {
            /// `started`: moves to `Starting` (`start`).
            Started {
                /// The row after the command.
                container: super::Container<super::Starting, R>,
                /// The emitted event.
                event: super::ContainerStarted,
            },
        }
        #[automatically_derived]
        impl<R: ::core::cmp::Eq> ::core::cmp::Eq for FinishBuildOutcome<R> {}
        pub use super::pending::RemoveByHandOutcome;
    }
    /// The outcomes of commands in the state `Starting`.
    pub mod starting {
        pub use super::building::StartContainerOutcome;
        pub use super::pending::RestartContainerOutcome;
        pub use super::pending::StopContainerOutcome;
        pub use super::pending::DrainContainerOutcome;
        /// The container becomes healthy.
        ///
        /// The accepting outcomes of `BecomeHealthy` in `Starting`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum BecomeHealthyOutcome<
            R = ::selvedge::__private::Box<super::ContainerRow>,
        > {
            /// `answered`: moves to `Running` (`answer`).
            Answered {
                /// The row after the command.
                container: super::Container<super::Running, R>,
                /// The emitted event.
                event: super::ContainerAnswered,
            },
        }
        #[automatically_derived]
        impl<R: ::core::cmp::Eq> ::core::cmp::Eq for BecomeHealthyOutcome<R> {}
        /// The container exits with a fault.
        ///
        /// The accepting outcomes of `Crash` in `Starting` and `Running`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum CrashOutcome<R = ::selvedge::__private::Box<super::ContainerRow>> {
            /// `crashed`: moves to `Crashed` (`crash`).
            Crashed {
                /// The row after the command.
                container: super::Container<super::Crashed, R>,
                /// The emitted event.
                event: super::ContainerCrashed,
            },
        }
        #[automatically_derived]
        impl<R: ::core::cmp::Eq> ::core::cmp::Eq for CrashOutcome<R> {}
        /// The container exits without a fault.
        ///
        /// The accepting outcomes of `Exit` in `Starting` and `Running`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum ExitOutcome<R = ::selvedge::__private::Box<super::ContainerRow>> {
            /// `exited`: moves to `Stopped` (`exit`).
            Exited {
                /// The row after the command.
                container: super::Container<super::Stopped, R>,
                /// The emitted event.
                event: super::ContainerExited,
            },
        }
        #[automatically_derived]
        impl<R: ::core::cmp::Eq> ::core::cmp::Eq for ExitOutcome<R> {}
        pub use super::pending::RemoveByHandOutcome;
    }
    /// The outcomes of commands in the state `Running`.
    pub mod running {
        pub use super::building::StartContainerOutcome;
        pub use super::pending::RestartContainerOutcome;
        pub use super::pending::StopContainerOutcome;
        pub use super::pending::DrainContainerOutcome;
        /// The container becomes healthy.
        ///
        /// The accepting outcomes of `BecomeHealthy` in `Running`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum BecomeHealthyOutcome<
            S,
            R = ::selvedge::__private::Box<super::ContainerRow>,
        > {
            /// `same`: changes nothing.
            Same {
                /// The row after the command.
                container: super::Container<S, R>,
            },
            /// `answered`: moves to `Running` (`answer`).
            Answered {
                /// The row after the command.
                container: super::Container<super::Running, R>,
                /// The emitted event.
                event: super::ContainerAnswered,
            },
        }
        #[automatically_derived]
        impl<S: ::core::cmp::Eq, R: ::core::cmp::Eq> ::core::cmp::Eq
        for BecomeHealthyOutcome<S, R> {}
        /// The container becomes unhealthy and still runs.
        ///
        /// The accepting outcomes of `BecomeUnhealthy` in `Running`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum BecomeUnhealthyOutcome<
            S,
            R = ::selvedge::__private::Box<super::ContainerRow>,
        > {
            /// `silent`: moves to `Running` (`fall-silent`).
            Silent {
                /// The row after the command.
                container: super::Container<super::Running, R>,
                /// The emitted event.
                event: super::ContainerFellSilent,
            },
            /// `same`: changes nothing.
            Same {
                /// The row after the command.
                container: super::Container<S, R>,
            },
        }
        #[automatically_derived]
        impl<S: ::core::cmp::Eq, R: ::core::cmp::Eq> ::core::cmp::Eq
        for BecomeUnhealthyOutcome<S, R> {}
        pub use super::starting::CrashOutcome;
        pub use super::starting::ExitOutcome;
        /// Somebody pauses the container.
        ///
        /// The accepting outcomes of `Pause` in `Running`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum PauseOutcome<R = ::selvedge::__private::Box<super::ContainerRow>> {
            /// `paused`: moves to `Unknown` (`pause`).
            Paused {
                /// The row after the command.
                container: super::Container<super::Unknown, R>,
                /// The emitted event.
                event: super::ContainerPaused,
            },
        }
        #[automatically_derived]
        impl<R: ::core::cmp::Eq> ::core::cmp::Eq for PauseOutcome<R> {}
        pub use super::pending::RemoveByHandOutcome;
    }
    /// The outcomes of commands in the state `Stopped`.
    pub mod stopped {
        /// Starts a created container, or has its image built first. Succeeds if the container already runs.
        ///
        /// The accepting outcomes of `StartContainer` in `Stopped` and `Crashed`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum StartContainerOutcome<
            R = ::selvedge::__private::Box<super::ContainerRow>,
        > {
            /// `started`: moves to `Starting` (`start`).
            Started {
                /// The row after the command.
                container: super::Container<super::Starting, R>,
                /// The emitted event.
                event: super::ContainerStarted,
            },
        }
        #[automatically_derived]
        impl<R: ::core::cmp::Eq> ::core::cmp::Eq for StartContainerOutcome<R> {}
        pub use super::pending::RestartContainerOutcome;
        pub use super::pending::StopContainerOutcome;
        pub use super::pending::DrainContainerOutcome;
        pub use super::pending::RemoveByHandOutcome;
    }
    /// The outcomes of commands in the state `Crashed`.
    pub mod crashed {
        pub use super::stopped::StartContainerOutcome;
        pub use super::pending::RestartContainerOutcome;
        pub use super::pending::StopContainerOutcome;
        pub use super::pending::DrainContainerOutcome;
        pub use super::pending::RemoveByHandOutcome;
    }
    /// The outcomes of commands in the state `Unknown`.
    pub mod unknown {
        pub use super::pending::StopContainerOutcome;
        pub use super::pending::DrainContainerOutcome;
        /// Somebody resumes the container.
        ///
        /// The accepting outcomes of `Resume` in `Unknown`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum ResumeOutcome<R = ::selvedge::__private::Box<super::ContainerRow>> {
            /// `resumed`: moves to `Running` (`resume`).
            Resumed {
                /// The row after the command.
                container: super::Container<super::Running, R>,
                /// The emitted event.
                event: super::ContainerResumed,
            },
        }
        #[automatically_derived]
        impl<R: ::core::cmp::Eq> ::core::cmp::Eq for ResumeOutcome<R> {}
        pub use super::pending::RemoveByHandOutcome;
    }
    /// Commands and their outcomes if there is no `Container` with the key.
    pub mod absent {
        /// Creates a container for a slot of a workload. It does not run yet.
        ///
        /// The accepting outcomes of `CreateContainer` if there is no row.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum CreateContainerOutcome {
            /// `created`: creates the `Container`.
            Created {
                /// The row after the command.
                container: super::Container<super::Pending>,
                /// The emitted event.
                event: super::ContainerCreated,
            },
        }
        #[automatically_derived]
        impl ::core::cmp::Eq for CreateContainerOutcome {}
        /// Somebody else creates a container: an older agent, whose labels may be missing, or a person, who writes none.
        ///
        /// The accepting outcomes of `PlaceByHand` if there is no row.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum PlaceByHandOutcome {
            /// `placed`: creates the `Container`.
            Placed {
                /// The row after the command.
                container: super::Container<super::Pending>,
                /// The emitted event.
                event: super::ContainerCreated,
            },
        }
        #[automatically_derived]
        impl ::core::cmp::Eq for PlaceByHandOutcome {}
        /// Creates a container for a slot of a workload. It does not run yet.
        ///
        /// Executes `CreateContainer` if there is no row. The first outcome whose guard holds gives the result:
        ///
        /// - `created`, `absent`: `Pending`
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn create_container(
            input: super::CreateContainer,
        ) -> CreateContainerOutcome {
            {
                let (row, event) = input.answer_created();
                CreateContainerOutcome::Created {
                    container: super::Container::of(
                        ::selvedge::__private::Box::new(row),
                    ),
                    event,
                }
            }
        }
        /// Somebody else creates a container: an older agent, whose labels may be missing, or a person, who writes none.
        ///
        /// Executes `PlaceByHand` if there is no row. The first outcome whose guard holds gives the result:
        ///
        /// - `placed`, `absent`: `Pending`
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn place_by_hand(input: super::PlaceByHand) -> PlaceByHandOutcome {
            {
                let (row, event) = input.answer_placed();
                PlaceByHandOutcome::Placed {
                    container: super::Container::of(
                        ::selvedge::__private::Box::new(row),
                    ),
                    event,
                }
            }
        }
    }
    /// A state in which `CreateContainer` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`CreateContainer` is not a legal command in state `{Self}`",
        note = "`CreateContainer` is legal only where there is no row yet"
    )]
    pub trait AcceptsCreateContainer: State {}
    /// A state in which `StartContainer` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`StartContainer` is not a legal command in state `{Self}`",
        note = "`StartContainer` is legal in `Pending`, `Building`, `Starting`, `Running`, `Stopped` and `Crashed`"
    )]
    pub trait AcceptsStartContainer: State {}
    impl AcceptsStartContainer for Pending {}
    impl AcceptsStartContainer for Building {}
    impl AcceptsStartContainer for Starting {}
    impl AcceptsStartContainer for Running {}
    impl AcceptsStartContainer for Stopped {}
    impl AcceptsStartContainer for Crashed {}
    /// A state in which `RestartContainer` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`RestartContainer` is not a legal command in state `{Self}`",
        note = "`RestartContainer` is legal in `Pending`, `Starting`, `Running`, `Stopped` and `Crashed`"
    )]
    pub trait AcceptsRestartContainer: State {}
    impl AcceptsRestartContainer for Pending {}
    impl AcceptsRestartContainer for Starting {}
    impl AcceptsRestartContainer for Running {}
    impl AcceptsRestartContainer for Stopped {}
    impl AcceptsRestartContainer for Crashed {}
    /// A state in which `StopContainer` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`StopContainer` is not a legal command in state `{Self}`",
        note = "`StopContainer` is legal in `Pending`, `Building`, `Starting`, `Running`, `Stopped`, `Crashed` and `Unknown`"
    )]
    pub trait AcceptsStopContainer: State {}
    impl AcceptsStopContainer for Pending {}
    impl AcceptsStopContainer for Building {}
    impl AcceptsStopContainer for Starting {}
    impl AcceptsStopContainer for Running {}
    impl AcceptsStopContainer for Stopped {}
    impl AcceptsStopContainer for Crashed {}
    impl AcceptsStopContainer for Unknown {}
    /// A state in which `DrainContainer` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`DrainContainer` is not a legal command in state `{Self}`",
        note = "`DrainContainer` is legal in `Pending`, `Building`, `Starting`, `Running`, `Stopped`, `Crashed` and `Unknown`"
    )]
    pub trait AcceptsDrainContainer: State {}
    impl AcceptsDrainContainer for Pending {}
    impl AcceptsDrainContainer for Building {}
    impl AcceptsDrainContainer for Starting {}
    impl AcceptsDrainContainer for Running {}
    impl AcceptsDrainContainer for Stopped {}
    impl AcceptsDrainContainer for Crashed {}
    impl AcceptsDrainContainer for Unknown {}
    /// A state in which `FinishBuild` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`FinishBuild` is not a legal command in state `{Self}`",
        note = "`FinishBuild` is legal in `Building`"
    )]
    pub trait AcceptsFinishBuild: State {}
    impl AcceptsFinishBuild for Building {}
    /// A state in which `BecomeHealthy` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`BecomeHealthy` is not a legal command in state `{Self}`",
        note = "`BecomeHealthy` is legal in `Starting` and `Running`"
    )]
    pub trait AcceptsBecomeHealthy: State {}
    impl AcceptsBecomeHealthy for Starting {}
    impl AcceptsBecomeHealthy for Running {}
    /// A state in which `BecomeUnhealthy` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`BecomeUnhealthy` is not a legal command in state `{Self}`",
        note = "`BecomeUnhealthy` is legal in `Running`"
    )]
    pub trait AcceptsBecomeUnhealthy: State {}
    impl AcceptsBecomeUnhealthy for Running {}
    /// A state in which `Crash` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`Crash` is not a legal command in state `{Self}`",
        note = "`Crash` is legal in `Starting` and `Running`"
    )]
    pub trait AcceptsCrash: State {}
    impl AcceptsCrash for Starting {}
    impl AcceptsCrash for Running {}
    /// A state in which `Exit` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`Exit` is not a legal command in state `{Self}`",
        note = "`Exit` is legal in `Starting` and `Running`"
    )]
    pub trait AcceptsExit: State {}
    impl AcceptsExit for Starting {}
    impl AcceptsExit for Running {}
    /// A state in which `Pause` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`Pause` is not a legal command in state `{Self}`",
        note = "`Pause` is legal in `Running`"
    )]
    pub trait AcceptsPause: State {}
    impl AcceptsPause for Running {}
    /// A state in which `Resume` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`Resume` is not a legal command in state `{Self}`",
        note = "`Resume` is legal in `Unknown`"
    )]
    pub trait AcceptsResume: State {}
    impl AcceptsResume for Unknown {}
    /// A state in which `RemoveByHand` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`RemoveByHand` is not a legal command in state `{Self}`",
        note = "`RemoveByHand` is legal in `Pending`, `Building`, `Starting`, `Running`, `Stopped`, `Crashed` and `Unknown`"
    )]
    pub trait AcceptsRemoveByHand: State {}
    impl AcceptsRemoveByHand for Pending {}
    impl AcceptsRemoveByHand for Building {}
    impl AcceptsRemoveByHand for Starting {}
    impl AcceptsRemoveByHand for Running {}
    impl AcceptsRemoveByHand for Stopped {}
    impl AcceptsRemoveByHand for Crashed {}
    impl AcceptsRemoveByHand for Unknown {}
    /// A state in which `PlaceByHand` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`PlaceByHand` is not a legal command in state `{Self}`",
        note = "`PlaceByHand` is legal only where there is no row yet"
    )]
    pub trait AcceptsPlaceByHand: State {}
    /// A state from which a declared move of `Container` leads to `T`.
    #[diagnostic::on_unimplemented(
        message = "`{Self}` may not become `{T}`",
        label = "no declared move leads there"
    )]
    pub trait MayBecome<T: State>: State {}
    impl MayBecome<Building> for Pending {}
    impl MayBecome<Starting> for Pending {}
    impl MayBecome<Starting> for Building {}
    impl MayBecome<Starting> for Starting {}
    impl MayBecome<Running> for Starting {}
    impl MayBecome<Stopped> for Starting {}
    impl MayBecome<Crashed> for Starting {}
    impl MayBecome<Starting> for Running {}
    impl MayBecome<Running> for Running {}
    impl MayBecome<Stopped> for Running {}
    impl MayBecome<Crashed> for Running {}
    impl MayBecome<Unknown> for Running {}
    impl MayBecome<Starting> for Stopped {}
    impl MayBecome<Starting> for Crashed {}
    impl MayBecome<Running> for Unknown {}
    #[doc(hidden)]
    #[allow(dead_code)]
    pub mod __illegal {
        #[diagnostic::on_unimplemented(
            message = "`CreateContainer` is not a legal command in state `Pending`",
            label = "in state `Pending`, `CreateContainer` can only be rejected",
            note = "`CreateContainer` is legal only where there is no row yet",
            note = "legal commands in `Pending`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait CreateContainerInPending {}
        #[diagnostic::on_unimplemented(
            message = "`FinishBuild` is not a legal command in state `Pending`",
            label = "in state `Pending`, `FinishBuild` can only be rejected",
            note = "`FinishBuild` is legal in `Building`",
            note = "legal commands in `Pending`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait FinishBuildInPending {}
        #[diagnostic::on_unimplemented(
            message = "`BecomeHealthy` is not a legal command in state `Pending`",
            label = "in state `Pending`, `BecomeHealthy` can only be rejected",
            note = "`BecomeHealthy` is legal in `Starting` and `Running`",
            note = "legal commands in `Pending`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait BecomeHealthyInPending {}
        #[diagnostic::on_unimplemented(
            message = "`BecomeUnhealthy` is not a legal command in state `Pending`",
            label = "in state `Pending`, `BecomeUnhealthy` can only be rejected",
            note = "`BecomeUnhealthy` is legal in `Running`",
            note = "legal commands in `Pending`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait BecomeUnhealthyInPending {}
        #[diagnostic::on_unimplemented(
            message = "`Crash` is not a legal command in state `Pending`",
            label = "in state `Pending`, `Crash` can only be rejected",
            note = "`Crash` is legal in `Starting` and `Running`",
            note = "legal commands in `Pending`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait CrashInPending {}
        #[diagnostic::on_unimplemented(
            message = "`Exit` is not a legal command in state `Pending`",
            label = "in state `Pending`, `Exit` can only be rejected",
            note = "`Exit` is legal in `Starting` and `Running`",
            note = "legal commands in `Pending`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait ExitInPending {}
        #[diagnostic::on_unimplemented(
            message = "`Pause` is not a legal command in state `Pending`",
            label = "in state `Pending`, `Pause` can only be rejected",
            note = "`Pause` is legal in `Running`",
            note = "legal commands in `Pending`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait PauseInPending {}
        #[diagnostic::on_unimplemented(
            message = "`Resume` is not a legal command in state `Pending`",
            label = "in state `Pending`, `Resume` can only be rejected",
            note = "`Resume` is legal in `Unknown`",
            note = "legal commands in `Pending`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait ResumeInPending {}
        #[diagnostic::on_unimplemented(
            message = "`PlaceByHand` is not a legal command in state `Pending`",
            label = "in state `Pending`, `PlaceByHand` can only be rejected",
            note = "`PlaceByHand` is legal only where there is no row yet",
            note = "legal commands in `Pending`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait PlaceByHandInPending {}
        #[diagnostic::on_unimplemented(
            message = "`answer` is not a legal move from `Pending`",
            label = "`answer` does not start in `Pending`",
            note = "`answer` leads from `Starting` and `Running` to `Running`",
            note = "legal moves from `Pending`: `build`, `start` and `restart`"
        )]
        pub trait AnswerFromPending {}
        #[diagnostic::on_unimplemented(
            message = "`fall_silent` is not a legal move from `Pending`",
            label = "`fall_silent` does not start in `Pending`",
            note = "`fall_silent` leads from `Running` to `Running`",
            note = "legal moves from `Pending`: `build`, `start` and `restart`"
        )]
        pub trait FallSilentFromPending {}
        #[diagnostic::on_unimplemented(
            message = "`exit` is not a legal move from `Pending`",
            label = "`exit` does not start in `Pending`",
            note = "`exit` leads from `Starting` and `Running` to `Stopped`",
            note = "legal moves from `Pending`: `build`, `start` and `restart`"
        )]
        pub trait ExitFromPending {}
        #[diagnostic::on_unimplemented(
            message = "`crash` is not a legal move from `Pending`",
            label = "`crash` does not start in `Pending`",
            note = "`crash` leads from `Starting` and `Running` to `Crashed`",
            note = "legal moves from `Pending`: `build`, `start` and `restart`"
        )]
        pub trait CrashFromPending {}
        #[diagnostic::on_unimplemented(
            message = "`pause` is not a legal move from `Pending`",
            label = "`pause` does not start in `Pending`",
            note = "`pause` leads from `Running` to `Unknown`",
            note = "legal moves from `Pending`: `build`, `start` and `restart`"
        )]
        pub trait PauseFromPending {}
        #[diagnostic::on_unimplemented(
            message = "`resume` is not a legal move from `Pending`",
            label = "`resume` does not start in `Pending`",
            note = "`resume` leads from `Unknown` to `Running`",
            note = "legal moves from `Pending`: `build`, `start` and `restart`"
        )]
        pub trait ResumeFromPending {}
        #[diagnostic::on_unimplemented(
            message = "`CreateContainer` is not a legal command in state `Building`",
            label = "in state `Building`, `CreateContainer` can only be rejected",
            note = "`CreateContainer` is legal only where there is no row yet",
            note = "legal commands in `Building`: `StartContainer`, `StopContainer`, `DrainContainer`, `FinishBuild` and `RemoveByHand`"
        )]
        pub trait CreateContainerInBuilding {}
        #[diagnostic::on_unimplemented(
            message = "`RestartContainer` is not a legal command in state `Building`",
            label = "in state `Building`, `RestartContainer` can only be rejected",
            note = "`RestartContainer` is legal in `Pending`, `Starting`, `Running`, `Stopped` and `Crashed`",
            note = "legal commands in `Building`: `StartContainer`, `StopContainer`, `DrainContainer`, `FinishBuild` and `RemoveByHand`"
        )]
        pub trait RestartContainerInBuilding {}
        #[diagnostic::on_unimplemented(
            message = "`BecomeHealthy` is not a legal command in state `Building`",
            label = "in state `Building`, `BecomeHealthy` can only be rejected",
            note = "`BecomeHealthy` is legal in `Starting` and `Running`",
            note = "legal commands in `Building`: `StartContainer`, `StopContainer`, `DrainContainer`, `FinishBuild` and `RemoveByHand`"
        )]
        pub trait BecomeHealthyInBuilding {}
        #[diagnostic::on_unimplemented(
            message = "`BecomeUnhealthy` is not a legal command in state `Building`",
            label = "in state `Building`, `BecomeUnhealthy` can only be rejected",
            note = "`BecomeUnhealthy` is legal in `Running`",
            note = "legal commands in `Building`: `StartContainer`, `StopContainer`, `DrainContainer`, `FinishBuild` and `RemoveByHand`"
        )]
        pub trait BecomeUnhealthyInBuilding {}
        #[diagnostic::on_unimplemented(
            message = "`Crash` is not a legal command in state `Building`",
            label = "in state `Building`, `Crash` can only be rejected",
            note = "`Crash` is legal in `Starting` and `Running`",
            note = "legal commands in `Building`: `StartContainer`, `StopContainer`, `DrainContainer`, `FinishBuild` and `RemoveByHand`"
        )]
        pub trait CrashInBuilding {}
        #[diagnostic::on_unimplemented(
            message = "`Exit` is not a legal command in state `Building`",
            label = "in state `Building`, `Exit` can only be rejected",
            note = "`Exit` is legal in `Starting` and `Running`",
            note = "legal commands in `Building`: `StartContainer`, `StopContainer`, `DrainContainer`, `FinishBuild` and `RemoveByHand`"
        )]
        pub trait ExitInBuilding {}
        #[diagnostic::on_unimplemented(
            message = "`Pause` is not a legal command in state `Building`",
            label = "in state `Building`, `Pause` can only be rejected",
            note = "`Pause` is legal in `Running`",
            note = "legal commands in `Building`: `StartContainer`, `StopContainer`, `DrainContainer`, `FinishBuild` and `RemoveByHand`"
        )]
        pub trait PauseInBuilding {}
        #[diagnostic::on_unimplemented(
            message = "`Resume` is not a legal command in state `Building`",
            label = "in state `Building`, `Resume` can only be rejected",
            note = "`Resume` is legal in `Unknown`",
            note = "legal commands in `Building`: `StartContainer`, `StopContainer`, `DrainContainer`, `FinishBuild` and `RemoveByHand`"
        )]
        pub trait ResumeInBuilding {}
        #[diagnostic::on_unimplemented(
            message = "`PlaceByHand` is not a legal command in state `Building`",
            label = "in state `Building`, `PlaceByHand` can only be rejected",
            note = "`PlaceByHand` is legal only where there is no row yet",
            note = "legal commands in `Building`: `StartContainer`, `StopContainer`, `DrainContainer`, `FinishBuild` and `RemoveByHand`"
        )]
        pub trait PlaceByHandInBuilding {}
        #[diagnostic::on_unimplemented(
            message = "`build` is not a legal move from `Building`",
            label = "`build` does not start in `Building`",
            note = "`build` leads from `Pending` to `Building`",
            note = "legal moves from `Building`: `start`"
        )]
        pub trait BuildFromBuilding {}
        #[diagnostic::on_unimplemented(
            message = "`restart` is not a legal move from `Building`",
            label = "`restart` does not start in `Building`",
            note = "`restart` leads from `Pending`, `Starting`, `Running`, `Stopped` and `Crashed` to `Starting`",
            note = "legal moves from `Building`: `start`"
        )]
        pub trait RestartFromBuilding {}
        #[diagnostic::on_unimplemented(
            message = "`answer` is not a legal move from `Building`",
            label = "`answer` does not start in `Building`",
            note = "`answer` leads from `Starting` and `Running` to `Running`",
            note = "legal moves from `Building`: `start`"
        )]
        pub trait AnswerFromBuilding {}
        #[diagnostic::on_unimplemented(
            message = "`fall_silent` is not a legal move from `Building`",
            label = "`fall_silent` does not start in `Building`",
            note = "`fall_silent` leads from `Running` to `Running`",
            note = "legal moves from `Building`: `start`"
        )]
        pub trait FallSilentFromBuilding {}
        #[diagnostic::on_unimplemented(
            message = "`exit` is not a legal move from `Building`",
            label = "`exit` does not start in `Building`",
            note = "`exit` leads from `Starting` and `Running` to `Stopped`",
            note = "legal moves from `Building`: `start`"
        )]
        pub trait ExitFromBuilding {}
        #[diagnostic::on_unimplemented(
            message = "`crash` is not a legal move from `Building`",
            label = "`crash` does not start in `Building`",
            note = "`crash` leads from `Starting` and `Running` to `Crashed`",
            note = "legal moves from `Building`: `start`"
        )]
        pub trait CrashFromBuilding {}
        #[diagnostic::on_unimplemented(
            message = "`pause` is not a legal move from `Building`",
            label = "`pause` does not start in `Building`",
            note = "`pause` leads from `Running` to `Unknown`",
            note = "legal moves from `Building`: `start`"
        )]
        pub trait PauseFromBuilding {}
        #[diagnostic::on_unimplemented(
            message = "`resume` is not a legal move from `Building`",
            label = "`resume` does not start in `Building`",
            note = "`resume` leads from `Unknown` to `Running`",
            note = "legal moves from `Building`: `start`"
        )]
        pub trait ResumeFromBuilding {}
        #[diagnostic::on_unimplemented(
            message = "`CreateContainer` is not a legal command in state `Starting`",
            label = "in state `Starting`, `CreateContainer` can only be rejected",
            note = "`CreateContainer` is legal only where there is no row yet",
            note = "legal commands in `Starting`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer`, `BecomeHealthy`, `Crash`, `Exit` and `RemoveByHand`"
        )]
        pub trait CreateContainerInStarting {}
        #[diagnostic::on_unimplemented(
            message = "`FinishBuild` is not a legal command in state `Starting`",
            label = "in state `Starting`, `FinishBuild` can only be rejected",
            note = "`FinishBuild` is legal in `Building`",
            note = "legal commands in `Starting`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer`, `BecomeHealthy`, `Crash`, `Exit` and `RemoveByHand`"
        )]
        pub trait FinishBuildInStarting {}
        #[diagnostic::on_unimplemented(
            message = "`BecomeUnhealthy` is not a legal command in state `Starting`",
            label = "in state `Starting`, `BecomeUnhealthy` can only be rejected",
            note = "`BecomeUnhealthy` is legal in `Running`",
            note = "legal commands in `Starting`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer`, `BecomeHealthy`, `Crash`, `Exit` and `RemoveByHand`"
        )]
        pub trait BecomeUnhealthyInStarting {}
        #[diagnostic::on_unimplemented(
            message = "`Pause` is not a legal command in state `Starting`",
            label = "in state `Starting`, `Pause` can only be rejected",
            note = "`Pause` is legal in `Running`",
            note = "legal commands in `Starting`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer`, `BecomeHealthy`, `Crash`, `Exit` and `RemoveByHand`"
        )]
        pub trait PauseInStarting {}
        #[diagnostic::on_unimplemented(
            message = "`Resume` is not a legal command in state `Starting`",
            label = "in state `Starting`, `Resume` can only be rejected",
            note = "`Resume` is legal in `Unknown`",
            note = "legal commands in `Starting`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer`, `BecomeHealthy`, `Crash`, `Exit` and `RemoveByHand`"
        )]
        pub trait ResumeInStarting {}
        #[diagnostic::on_unimplemented(
            message = "`PlaceByHand` is not a legal command in state `Starting`",
            label = "in state `Starting`, `PlaceByHand` can only be rejected",
            note = "`PlaceByHand` is legal only where there is no row yet",
            note = "legal commands in `Starting`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer`, `BecomeHealthy`, `Crash`, `Exit` and `RemoveByHand`"
        )]
        pub trait PlaceByHandInStarting {}
        #[diagnostic::on_unimplemented(
            message = "`build` is not a legal move from `Starting`",
            label = "`build` does not start in `Starting`",
            note = "`build` leads from `Pending` to `Building`",
            note = "legal moves from `Starting`: `restart`, `answer`, `exit` and `crash`"
        )]
        pub trait BuildFromStarting {}
        #[diagnostic::on_unimplemented(
            message = "`start` is not a legal move from `Starting`",
            label = "`start` does not start in `Starting`",
            note = "`start` leads from `Pending`, `Building`, `Stopped` and `Crashed` to `Starting`",
            note = "legal moves from `Starting`: `restart`, `answer`, `exit` and `crash`"
        )]
        pub trait StartFromStarting {}
        #[diagnostic::on_unimplemented(
            message = "`fall_silent` is not a legal move from `Starting`",
            label = "`fall_silent` does not start in `Starting`",
            note = "`fall_silent` leads from `Running` to `Running`",
            note = "legal moves from `Starting`: `restart`, `answer`, `exit` and `crash`"
        )]
        pub trait FallSilentFromStarting {}
        #[diagnostic::on_unimplemented(
            message = "`pause` is not a legal move from `Starting`",
            label = "`pause` does not start in `Starting`",
            note = "`pause` leads from `Running` to `Unknown`",
            note = "legal moves from `Starting`: `restart`, `answer`, `exit` and `crash`"
        )]
        pub trait PauseFromStarting {}
        #[diagnostic::on_unimplemented(
            message = "`resume` is not a legal move from `Starting`",
            label = "`resume` does not start in `Starting`",
            note = "`resume` leads from `Unknown` to `Running`",
            note = "legal moves from `Starting`: `restart`, `answer`, `exit` and `crash`"
        )]
        pub trait ResumeFromStarting {}
        #[diagnostic::on_unimplemented(
            message = "`CreateContainer` is not a legal command in state `Running`",
            label = "in state `Running`, `CreateContainer` can only be rejected",
            note = "`CreateContainer` is legal only where there is no row yet",
            note = "legal commands in `Running`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer`, `BecomeHealthy`, `BecomeUnhealthy`, `Crash`, `Exit`, `Pause` and `RemoveByHand`"
        )]
        pub trait CreateContainerInRunning {}
        #[diagnostic::on_unimplemented(
            message = "`FinishBuild` is not a legal command in state `Running`",
            label = "in state `Running`, `FinishBuild` can only be rejected",
            note = "`FinishBuild` is legal in `Building`",
            note = "legal commands in `Running`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer`, `BecomeHealthy`, `BecomeUnhealthy`, `Crash`, `Exit`, `Pause` and `RemoveByHand`"
        )]
        pub trait FinishBuildInRunning {}
        #[diagnostic::on_unimplemented(
            message = "`Resume` is not a legal command in state `Running`",
            label = "in state `Running`, `Resume` can only be rejected",
            note = "`Resume` is legal in `Unknown`",
            note = "legal commands in `Running`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer`, `BecomeHealthy`, `BecomeUnhealthy`, `Crash`, `Exit`, `Pause` and `RemoveByHand`"
        )]
        pub trait ResumeInRunning {}
        #[diagnostic::on_unimplemented(
            message = "`PlaceByHand` is not a legal command in state `Running`",
            label = "in state `Running`, `PlaceByHand` can only be rejected",
            note = "`PlaceByHand` is legal only where there is no row yet",
            note = "legal commands in `Running`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer`, `BecomeHealthy`, `BecomeUnhealthy`, `Crash`, `Exit`, `Pause` and `RemoveByHand`"
        )]
        pub trait PlaceByHandInRunning {}
        #[diagnostic::on_unimplemented(
            message = "`build` is not a legal move from `Running`",
            label = "`build` does not start in `Running`",
            note = "`build` leads from `Pending` to `Building`",
            note = "legal moves from `Running`: `restart`, `answer`, `fall_silent`, `exit`, `crash` and `pause`"
        )]
        pub trait BuildFromRunning {}
        #[diagnostic::on_unimplemented(
            message = "`start` is not a legal move from `Running`",
            label = "`start` does not start in `Running`",
            note = "`start` leads from `Pending`, `Building`, `Stopped` and `Crashed` to `Starting`",
            note = "legal moves from `Running`: `restart`, `answer`, `fall_silent`, `exit`, `crash` and `pause`"
        )]
        pub trait StartFromRunning {}
        #[diagnostic::on_unimplemented(
            message = "`resume` is not a legal move from `Running`",
            label = "`resume` does not start in `Running`",
            note = "`resume` leads from `Unknown` to `Running`",
            note = "legal moves from `Running`: `restart`, `answer`, `fall_silent`, `exit`, `crash` and `pause`"
        )]
        pub trait ResumeFromRunning {}
        #[diagnostic::on_unimplemented(
            message = "`CreateContainer` is not a legal command in state `Stopped`",
            label = "in state `Stopped`, `CreateContainer` can only be rejected",
            note = "`CreateContainer` is legal only where there is no row yet",
            note = "legal commands in `Stopped`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait CreateContainerInStopped {}
        #[diagnostic::on_unimplemented(
            message = "`FinishBuild` is not a legal command in state `Stopped`",
            label = "in state `Stopped`, `FinishBuild` can only be rejected",
            note = "`FinishBuild` is legal in `Building`",
            note = "legal commands in `Stopped`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait FinishBuildInStopped {}
        #[diagnostic::on_unimplemented(
            message = "`BecomeHealthy` is not a legal command in state `Stopped`",
            label = "in state `Stopped`, `BecomeHealthy` can only be rejected",
            note = "`BecomeHealthy` is legal in `Starting` and `Running`",
            note = "legal commands in `Stopped`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait BecomeHealthyInStopped {}
        #[diagnostic::on_unimplemented(
            message = "`BecomeUnhealthy` is not a legal command in state `Stopped`",
            label = "in state `Stopped`, `BecomeUnhealthy` can only be rejected",
            note = "`BecomeUnhealthy` is legal in `Running`",
            note = "legal commands in `Stopped`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait BecomeUnhealthyInStopped {}
        #[diagnostic::on_unimplemented(
            message = "`Crash` is not a legal command in state `Stopped`",
            label = "in state `Stopped`, `Crash` can only be rejected",
            note = "`Crash` is legal in `Starting` and `Running`",
            note = "legal commands in `Stopped`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait CrashInStopped {}
        #[diagnostic::on_unimplemented(
            message = "`Exit` is not a legal command in state `Stopped`",
            label = "in state `Stopped`, `Exit` can only be rejected",
            note = "`Exit` is legal in `Starting` and `Running`",
            note = "legal commands in `Stopped`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait ExitInStopped {}
        #[diagnostic::on_unimplemented(
            message = "`Pause` is not a legal command in state `Stopped`",
            label = "in state `Stopped`, `Pause` can only be rejected",
            note = "`Pause` is legal in `Running`",
            note = "legal commands in `Stopped`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait PauseInStopped {}
        #[diagnostic::on_unimplemented(
            message = "`Resume` is not a legal command in state `Stopped`",
            label = "in state `Stopped`, `Resume` can only be rejected",
            note = "`Resume` is legal in `Unknown`",
            note = "legal commands in `Stopped`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait ResumeInStopped {}
        #[diagnostic::on_unimplemented(
            message = "`PlaceByHand` is not a legal command in state `Stopped`",
            label = "in state `Stopped`, `PlaceByHand` can only be rejected",
            note = "`PlaceByHand` is legal only where there is no row yet",
            note = "legal commands in `Stopped`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait PlaceByHandInStopped {}
        #[diagnostic::on_unimplemented(
            message = "`build` is not a legal move from `Stopped`",
            label = "`build` does not start in `Stopped`",
            note = "`build` leads from `Pending` to `Building`",
            note = "legal moves from `Stopped`: `start` and `restart`"
        )]
        pub trait BuildFromStopped {}
        #[diagnostic::on_unimplemented(
            message = "`answer` is not a legal move from `Stopped`",
            label = "`answer` does not start in `Stopped`",
            note = "`answer` leads from `Starting` and `Running` to `Running`",
            note = "legal moves from `Stopped`: `start` and `restart`"
        )]
        pub trait AnswerFromStopped {}
        #[diagnostic::on_unimplemented(
            message = "`fall_silent` is not a legal move from `Stopped`",
            label = "`fall_silent` does not start in `Stopped`",
            note = "`fall_silent` leads from `Running` to `Running`",
            note = "legal moves from `Stopped`: `start` and `restart`"
        )]
        pub trait FallSilentFromStopped {}
        #[diagnostic::on_unimplemented(
            message = "`exit` is not a legal move from `Stopped`",
            label = "`exit` does not start in `Stopped`",
            note = "`exit` leads from `Starting` and `Running` to `Stopped`",
            note = "legal moves from `Stopped`: `start` and `restart`"
        )]
        pub trait ExitFromStopped {}
        #[diagnostic::on_unimplemented(
            message = "`crash` is not a legal move from `Stopped`",
            label = "`crash` does not start in `Stopped`",
            note = "`crash` leads from `Starting` and `Running` to `Crashed`",
            note = "legal moves from `Stopped`: `start` and `restart`"
        )]
        pub trait CrashFromStopped {}
        #[diagnostic::on_unimplemented(
            message = "`pause` is not a legal move from `Stopped`",
            label = "`pause` does not start in `Stopped`",
            note = "`pause` leads from `Running` to `Unknown`",
            note = "legal moves from `Stopped`: `start` and `restart`"
        )]
        pub trait PauseFromStopped {}
        #[diagnostic::on_unimplemented(
            message = "`resume` is not a legal move from `Stopped`",
            label = "`resume` does not start in `Stopped`",
            note = "`resume` leads from `Unknown` to `Running`",
            note = "legal moves from `Stopped`: `start` and `restart`"
        )]
        pub trait ResumeFromStopped {}
        #[diagnostic::on_unimplemented(
            message = "`CreateContainer` is not a legal command in state `Crashed`",
            label = "in state `Crashed`, `CreateContainer` can only be rejected",
            note = "`CreateContainer` is legal only where there is no row yet",
            note = "legal commands in `Crashed`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait CreateContainerInCrashed {}
        #[diagnostic::on_unimplemented(
            message = "`FinishBuild` is not a legal command in state `Crashed`",
            label = "in state `Crashed`, `FinishBuild` can only be rejected",
            note = "`FinishBuild` is legal in `Building`",
            note = "legal commands in `Crashed`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait FinishBuildInCrashed {}
        #[diagnostic::on_unimplemented(
            message = "`BecomeHealthy` is not a legal command in state `Crashed`",
            label = "in state `Crashed`, `BecomeHealthy` can only be rejected",
            note = "`BecomeHealthy` is legal in `Starting` and `Running`",
            note = "legal commands in `Crashed`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait BecomeHealthyInCrashed {}
        #[diagnostic::on_unimplemented(
            message = "`BecomeUnhealthy` is not a legal command in state `Crashed`",
            label = "in state `Crashed`, `BecomeUnhealthy` can only be rejected",
            note = "`BecomeUnhealthy` is legal in `Running`",
            note = "legal commands in `Crashed`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait BecomeUnhealthyInCrashed {}
        #[diagnostic::on_unimplemented(
            message = "`Crash` is not a legal command in state `Crashed`",
            label = "in state `Crashed`, `Crash` can only be rejected",
            note = "`Crash` is legal in `Starting` and `Running`",
            note = "legal commands in `Crashed`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait CrashInCrashed {}
        #[diagnostic::on_unimplemented(
            message = "`Exit` is not a legal command in state `Crashed`",
            label = "in state `Crashed`, `Exit` can only be rejected",
            note = "`Exit` is legal in `Starting` and `Running`",
            note = "legal commands in `Crashed`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait ExitInCrashed {}
        #[diagnostic::on_unimplemented(
            message = "`Pause` is not a legal command in state `Crashed`",
            label = "in state `Crashed`, `Pause` can only be rejected",
            note = "`Pause` is legal in `Running`",
            note = "legal commands in `Crashed`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait PauseInCrashed {}
        #[diagnostic::on_unimplemented(
            message = "`Resume` is not a legal command in state `Crashed`",
            label = "in state `Crashed`, `Resume` can only be rejected",
            note = "`Resume` is legal in `Unknown`",
            note = "legal commands in `Crashed`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait ResumeInCrashed {}
        #[diagnostic::on_unimplemented(
            message = "`PlaceByHand` is not a legal command in state `Crashed`",
            label = "in state `Crashed`, `PlaceByHand` can only be rejected",
            note = "`PlaceByHand` is legal only where there is no row yet",
            note = "legal commands in `Crashed`: `StartContainer`, `RestartContainer`, `StopContainer`, `DrainContainer` and `RemoveByHand`"
        )]
        pub trait PlaceByHandInCrashed {}
        #[diagnostic::on_unimplemented(
            message = "`build` is not a legal move from `Crashed`",
            label = "`build` does not start in `Crashed`",
            note = "`build` leads from `Pending` to `Building`",
            note = "legal moves from `Crashed`: `start` and `restart`"
        )]
        pub trait BuildFromCrashed {}
        #[diagnostic::on_unimplemented(
            message = "`answer` is not a legal move from `Crashed`",
            label = "`answer` does not start in `Crashed`",
            note = "`answer` leads from `Starting` and `Running` to `Running`",
            note = "legal moves from `Crashed`: `start` and `restart`"
        )]
        pub trait AnswerFromCrashed {}
        #[diagnostic::on_unimplemented(
            message = "`fall_silent` is not a legal move from `Crashed`",
            label = "`fall_silent` does not start in `Crashed`",
            note = "`fall_silent` leads from `Running` to `Running`",
            note = "legal moves from `Crashed`: `start` and `restart`"
        )]
        pub trait FallSilentFromCrashed {}
        #[diagnostic::on_unimplemented(
            message = "`exit` is not a legal move from `Crashed`",
            label = "`exit` does not start in `Crashed`",
            note = "`exit` leads from `Starting` and `Running` to `Stopped`",
            note = "legal moves from `Crashed`: `start` and `restart`"
        )]
        pub trait ExitFromCrashed {}
        #[diagnostic::on_unimplemented(
            message = "`crash` is not a legal move from `Crashed`",
            label = "`crash` does not start in `Crashed`",
            note = "`crash` leads from `Starting` and `Running` to `Crashed`",
            note = "legal moves from `Crashed`: `start` and `restart`"
        )]
        pub trait CrashFromCrashed {}
        #[diagnostic::on_unimplemented(
            message = "`pause` is not a legal move from `Crashed`",
            label = "`pause` does not start in `Crashed`",
            note = "`pause` leads from `Running` to `Unknown`",
            note = "legal moves from `Crashed`: `start` and `restart`"
        )]
        pub trait PauseFromCrashed {}
        #[diagnostic::on_unimplemented(
            message = "`resume` is not a legal move from `Crashed`",
            label = "`resume` does not start in `Crashed`",
            note = "`resume` leads from `Unknown` to `Running`",
            note = "legal moves from `Crashed`: `start` and `restart`"
        )]
        pub trait ResumeFromCrashed {}
        #[diagnostic::on_unimplemented(
            message = "`CreateContainer` is not a legal command in state `Unknown`",
            label = "in state `Unknown`, `CreateContainer` can only be rejected",
            note = "`CreateContainer` is legal only where there is no row yet",
            note = "legal commands in `Unknown`: `StopContainer`, `DrainContainer`, `Resume` and `RemoveByHand`"
        )]
        pub trait CreateContainerInUnknown {}
        #[diagnostic::on_unimplemented(
            message = "`StartContainer` is not a legal command in state `Unknown`",
            label = "in state `Unknown`, `StartContainer` can only be rejected",
            note = "`StartContainer` is legal in `Pending`, `Building`, `Starting`, `Running`, `Stopped` and `Crashed`",
            note = "legal commands in `Unknown`: `StopContainer`, `DrainContainer`, `Resume` and `RemoveByHand`"
        )]
        pub trait StartContainerInUnknown {}
        #[diagnostic::on_unimplemented(
            message = "`RestartContainer` is not a legal command in state `Unknown`",
            label = "in state `Unknown`, `RestartContainer` can only be rejected",
            note = "`RestartContainer` is legal in `Pending`, `Starting`, `Running`, `Stopped` and `Crashed`",
            note = "legal commands in `Unknown`: `StopContainer`, `DrainContainer`, `Resume` and `RemoveByHand`"
        )]
        pub trait RestartContainerInUnknown {}
        #[diagnostic::on_unimplemented(
            message = "`FinishBuild` is not a legal command in state `Unknown`",
            label = "in state `Unknown`, `FinishBuild` can only be rejected",
            note = "`FinishBuild` is legal in `Building`",
            note = "legal commands in `Unknown`: `StopContainer`, `DrainContainer`, `Resume` and `RemoveByHand`"
        )]
        pub trait FinishBuildInUnknown {}
        #[diagnostic::on_unimplemented(
            message = "`BecomeHealthy` is not a legal command in state `Unknown`",
            label = "in state `Unknown`, `BecomeHealthy` can only be rejected",
            note = "`BecomeHealthy` is legal in `Starting` and `Running`",
            note = "legal commands in `Unknown`: `StopContainer`, `DrainContainer`, `Resume` and `RemoveByHand`"
        )]
        pub trait BecomeHealthyInUnknown {}
        #[diagnostic::on_unimplemented(
            message = "`BecomeUnhealthy` is not a legal command in state `Unknown`",
            label = "in state `Unknown`, `BecomeUnhealthy` can only be rejected",
            note = "`BecomeUnhealthy` is legal in `Running`",
            note = "legal commands in `Unknown`: `StopContainer`, `DrainContainer`, `Resume` and `RemoveByHand`"
        )]
        pub trait BecomeUnhealthyInUnknown {}
        #[diagnostic::on_unimplemented(
            message = "`Crash` is not a legal command in state `Unknown`",
            label = "in state `Unknown`, `Crash` can only be rejected",
            note = "`Crash` is legal in `Starting` and `Running`",
            note = "legal commands in `Unknown`: `StopContainer`, `DrainContainer`, `Resume` and `RemoveByHand`"
        )]
        pub trait CrashInUnknown {}
        #[diagnostic::on_unimplemented(
            message = "`Exit` is not a legal command in state `Unknown`",
            label = "in state `Unknown`, `Exit` can only be rejected",
            note = "`Exit` is legal in `Starting` and `Running`",
            note = "legal commands in `Unknown`: `StopContainer`, `DrainContainer`, `Resume` and `RemoveByHand`"
        )]
        pub trait ExitInUnknown {}
        #[diagnostic::on_unimplemented(
            message = "`Pause` is not a legal command in state `Unknown`",
            label = "in state `Unknown`, `Pause` can only be rejected",
            note = "`Pause` is legal in `Running`",
            note = "legal commands in `Unknown`: `StopContainer`, `DrainContainer`, `Resume` and `RemoveByHand`"
        )]
        pub trait PauseInUnknown {}
        #[diagnostic::on_unimplemented(
            message = "`PlaceByHand` is not a legal command in state `Unknown`",
            label = "in state `Unknown`, `PlaceByHand` can only be rejected",
            note = "`PlaceByHand` is legal only where there is no row yet",
            note = "legal commands in `Unknown`: `StopContainer`, `DrainContainer`, `Resume` and `RemoveByHand`"
        )]
        pub trait PlaceByHandInUnknown {}
        #[diagnostic::on_unimplemented(
            message = "`build` is not a legal move from `Unknown`",
            label = "`build` does not start in `Unknown`",
            note = "`build` leads from `Pending` to `Building`",
            note = "legal moves from `Unknown`: `resume`"
        )]
        pub trait BuildFromUnknown {}
        #[diagnostic::on_unimplemented(
            message = "`start` is not a legal move from `Unknown`",
            label = "`start` does not start in `Unknown`",
            note = "`start` leads from `Pending`, `Building`, `Stopped` and `Crashed` to `Starting`",
            note = "legal moves from `Unknown`: `resume`"
        )]
        pub trait StartFromUnknown {}
        #[diagnostic::on_unimplemented(
            message = "`restart` is not a legal move from `Unknown`",
            label = "`restart` does not start in `Unknown`",
            note = "`restart` leads from `Pending`, `Starting`, `Running`, `Stopped` and `Crashed` to `Starting`",
            note = "legal moves from `Unknown`: `resume`"
        )]
        pub trait RestartFromUnknown {}
        #[diagnostic::on_unimplemented(
            message = "`answer` is not a legal move from `Unknown`",
            label = "`answer` does not start in `Unknown`",
            note = "`answer` leads from `Starting` and `Running` to `Running`",
            note = "legal moves from `Unknown`: `resume`"
        )]
        pub trait AnswerFromUnknown {}
        #[diagnostic::on_unimplemented(
            message = "`fall_silent` is not a legal move from `Unknown`",
            label = "`fall_silent` does not start in `Unknown`",
            note = "`fall_silent` leads from `Running` to `Running`",
            note = "legal moves from `Unknown`: `resume`"
        )]
        pub trait FallSilentFromUnknown {}
        #[diagnostic::on_unimplemented(
            message = "`exit` is not a legal move from `Unknown`",
            label = "`exit` does not start in `Unknown`",
            note = "`exit` leads from `Starting` and `Running` to `Stopped`",
            note = "legal moves from `Unknown`: `resume`"
        )]
        pub trait ExitFromUnknown {}
        #[diagnostic::on_unimplemented(
            message = "`crash` is not a legal move from `Unknown`",
            label = "`crash` does not start in `Unknown`",
            note = "`crash` leads from `Starting` and `Running` to `Crashed`",
            note = "legal moves from `Unknown`: `resume`"
        )]
        pub trait CrashFromUnknown {}
        #[diagnostic::on_unimplemented(
            message = "`pause` is not a legal move from `Unknown`",
            label = "`pause` does not start in `Unknown`",
            note = "`pause` leads from `Running` to `Unknown`",
            note = "legal moves from `Unknown`: `resume`"
        )]
        pub trait PauseFromUnknown {}
    }
    impl<S: AcceptsRestartContainer, R: ::selvedge::Hold<ContainerRow>> Container<S, R> {
        /// Restarts a container in place.
        ///
        /// Executes `RestartContainer` in `Pending`, `Starting`, `Running`, `Stopped` and `Crashed`. The first outcome whose guard holds gives the result:
        ///
        /// - `restarted`, `otherwise`: `Starting`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn restart_container(
            mut self,
            input: RestartContainer,
        ) -> pending::RestartContainerOutcome<R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "RestartContainer");
            let event = input.answer_restarted(&mut self.row);
            pending::RestartContainerOutcome::Restarted {
                container: Container::of(self.row),
                event,
            }
        }
        /// Calls `restart_container` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_restart_container(self) -> pending::RestartContainerOutcome<R> {
            let input = RestartContainer {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.restart_container(input)
        }
    }
    impl<S: AcceptsStopContainer, R: ::selvedge::Hold<ContainerRow>> Container<S, R> {
        /// Stops a container and removes it.
        ///
        /// Executes `StopContainer` in `Pending`, `Building`, `Starting`, `Running`, `Stopped`, `Crashed` and `Unknown`. The first outcome whose guard holds gives the result:
        ///
        /// - `removed`, `otherwise`: no row
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn stop_container(
            self,
            input: StopContainer,
        ) -> pending::StopContainerOutcome
        where
            R: ::selvedge::Owned<ContainerRow>,
        {
            ::selvedge::__private::check_key(&self.row, &input.id, "StopContainer");
            let event = input.answer_removed();
            pending::StopContainerOutcome::Removed {
                event,
            }
        }
        /// Calls `stop_container` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_stop_container(self) -> pending::StopContainerOutcome
        where
            R: ::selvedge::Owned<ContainerRow>,
        {
            let input = StopContainer {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.stop_container(input)
        }
    }
    impl<S: AcceptsDrainContainer, R: ::selvedge::Hold<ContainerRow>> Container<S, R> {
        /// Lets a container finish its work, then removes it.
        ///
        /// Executes `DrainContainer` in `Pending`, `Building`, `Starting`, `Running`, `Stopped`, `Crashed` and `Unknown`. The first outcome whose guard holds gives the result:
        ///
        /// - `drained`, `otherwise`: no row
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn drain_container(
            self,
            input: DrainContainer,
        ) -> pending::DrainContainerOutcome
        where
            R: ::selvedge::Owned<ContainerRow>,
        {
            ::selvedge::__private::check_key(&self.row, &input.id, "DrainContainer");
            let event = input.answer_drained();
            pending::DrainContainerOutcome::Drained {
                event,
            }
        }
        /// Calls `drain_container` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_drain_container(self) -> pending::DrainContainerOutcome
        where
            R: ::selvedge::Owned<ContainerRow>,
        {
            let input = DrainContainer {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.drain_container(input)
        }
    }
    impl<S: AcceptsFinishBuild, R: ::selvedge::Hold<ContainerRow>> Container<S, R> {
        /// The image is built, so the container starts.
        ///
        /// Executes `FinishBuild` in `Building`. The first outcome whose guard holds gives the result:
        ///
        /// - `started`, `self in {Building}`: `Starting`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn finish_build(
            mut self,
            input: FinishBuild,
        ) -> building::FinishBuildOutcome<R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "FinishBuild");
            let event = input.answer_started(&mut self.row);
            building::FinishBuildOutcome::Started {
                container: Container::of(self.row),
                event,
            }
        }
        /// Calls `finish_build` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_finish_build(self) -> building::FinishBuildOutcome<R> {
            let input = FinishBuild {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.finish_build(input)
        }
    }
    impl<S: AcceptsBecomeUnhealthy, R: ::selvedge::Hold<ContainerRow>> Container<S, R> {
        /// The container becomes unhealthy and still runs.
        ///
        /// Executes `BecomeUnhealthy` in `Running`. The first outcome whose guard holds gives the result:
        ///
        /// - `silent`, `self in {Running} && self.healthy`: `Running`
        /// - `same`, `self in {Running}`: the same state
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn become_unhealthy(
            mut self,
            input: BecomeUnhealthy,
        ) -> running::BecomeUnhealthyOutcome<S, R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "BecomeUnhealthy");
            if self.row.healthy {
                let event = input.answer_silent(&mut self.row);
                running::BecomeUnhealthyOutcome::Silent {
                    container: Container::of(self.row),
                    event,
                }
            } else {
                running::BecomeUnhealthyOutcome::Same {
                    container: self,
                }
            }
        }
        /// Calls `become_unhealthy` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_become_unhealthy(self) -> running::BecomeUnhealthyOutcome<S, R> {
            let input = BecomeUnhealthy {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.become_unhealthy(input)
        }
    }
    impl<S: AcceptsCrash, R: ::selvedge::Hold<ContainerRow>> Container<S, R> {
        /// The container exits with a fault.
        ///
        /// Executes `Crash` in `Starting` and `Running`. The first outcome whose guard holds gives the result:
        ///
        /// - `crashed`, `otherwise`: `Crashed`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn crash(mut self, input: Crash) -> starting::CrashOutcome<R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "Crash");
            let event = input.answer_crashed(&mut self.row);
            starting::CrashOutcome::Crashed {
                container: Container::of(self.row),
                event,
            }
        }
        /// Calls `crash` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_crash(self) -> starting::CrashOutcome<R> {
            let input = Crash {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.crash(input)
        }
    }
    impl<S: AcceptsExit, R: ::selvedge::Hold<ContainerRow>> Container<S, R> {
        /// The container exits without a fault.
        ///
        /// Executes `Exit` in `Starting` and `Running`. The first outcome whose guard holds gives the result:
        ///
        /// - `exited`, `otherwise`: `Stopped`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn exit(mut self, input: Exit) -> starting::ExitOutcome<R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "Exit");
            let event = input.answer_exited(&mut self.row);
            starting::ExitOutcome::Exited {
                container: Container::of(self.row),
                event,
            }
        }
        /// Calls `exit` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_exit(self) -> starting::ExitOutcome<R> {
            let input = Exit {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.exit(input)
        }
    }
    impl<S: AcceptsPause, R: ::selvedge::Hold<ContainerRow>> Container<S, R> {
        /// Somebody pauses the container.
        ///
        /// Executes `Pause` in `Running`. The first outcome whose guard holds gives the result:
        ///
        /// - `paused`, `otherwise`: `Unknown`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn pause(mut self, input: Pause) -> running::PauseOutcome<R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "Pause");
            let event = input.answer_paused(&mut self.row);
            running::PauseOutcome::Paused {
                container: Container::of(self.row),
                event,
            }
        }
        /// Calls `pause` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_pause(self) -> running::PauseOutcome<R> {
            let input = Pause {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.pause(input)
        }
    }
    impl<S: AcceptsResume, R: ::selvedge::Hold<ContainerRow>> Container<S, R> {
        /// Somebody resumes the container.
        ///
        /// Executes `Resume` in `Unknown`. The first outcome whose guard holds gives the result:
        ///
        /// - `resumed`, `otherwise`: `Running`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn resume(mut self, input: Resume) -> unknown::ResumeOutcome<R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "Resume");
            let event = input.answer_resumed(&mut self.row);
            unknown::ResumeOutcome::Resumed {
                container: Container::of(self.row),
                event,
            }
        }
        /// Calls `resume` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_resume(self) -> unknown::ResumeOutcome<R> {
            let input = Resume {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.resume(input)
        }
    }
    impl<S: AcceptsRemoveByHand, R: ::selvedge::Hold<ContainerRow>> Container<S, R> {
        /// Somebody removes the container by hand.
        ///
        /// Executes `RemoveByHand` in `Pending`, `Building`, `Starting`, `Running`, `Stopped`, `Crashed` and `Unknown`. The first outcome whose guard holds gives the result:
        ///
        /// - `removed`, `otherwise`: no row
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn remove_by_hand(self, input: RemoveByHand) -> pending::RemoveByHandOutcome
        where
            R: ::selvedge::Owned<ContainerRow>,
        {
            ::selvedge::__private::check_key(&self.row, &input.id, "RemoveByHand");
            let event = input.answer_removed();
            pending::RemoveByHandOutcome::Removed {
                event,
            }
        }
        /// Calls `remove_by_hand` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_remove_by_hand(self) -> pending::RemoveByHandOutcome
        where
            R: ::selvedge::Owned<ContainerRow>,
        {
            let input = RemoveByHand {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.remove_by_hand(input)
        }
    }
    impl<R: ::selvedge::Hold<ContainerRow>> Container<Pending, R> {
        /// The workload that it serves; a container without this label is not managed.
        #[must_use]
        pub fn workload(&self) -> ::core::option::Option<&WorkloadId> {
            self.row.workload.as_ref()
        }
        /// The slot that it fills; an older agent wrote no such label.
        #[must_use]
        pub fn replica(&self) -> ::core::option::Option<::core::primitive::i64> {
            self.row.replica
        }
        /// The image from which it was created, according to its label.
        #[must_use]
        pub fn image(&self) -> ::core::option::Option<&ImageRef> {
            self.row.image.as_ref()
        }
        /// The version for which it was created, according to its label.
        #[must_use]
        pub fn version(&self) -> ::core::option::Option<&Version> {
            self.row.version.as_ref()
        }
        /// Starts a created container, or has its image built first. Succeeds if the container already runs.
        ///
        /// Executes `StartContainer` in `Pending`. The first outcome whose guard holds gives the result:
        ///
        /// - `building`, `self in {Pending} && !input.built`: `Building`
        /// - `started`, `self in {Pending, Stopped, Crashed}`: `Starting`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn start_container(
            mut self,
            input: StartContainer,
        ) -> pending::StartContainerOutcome<R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "StartContainer");
            if !(input.built) {
                let event = input.answer_building(&mut self.row);
                pending::StartContainerOutcome::Building {
                    container: Container::of(self.row),
                    event,
                }
            } else {
                let event = input.answer_started(&mut self.row);
                pending::StartContainerOutcome::Started {
                    container: Container::of(self.row),
                    event,
                }
            }
        }
        /// Calls `start_container` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_start_container(
            self,
            built_: ::core::primitive::bool,
        ) -> pending::StartContainerOutcome<R> {
            let input = StartContainer {
                id: ::core::clone::Clone::clone(&self.row().id),
                built: built_,
            };
            self.start_container(input)
        }
    }
    impl<R: ::selvedge::Hold<ContainerRow>> Container<Building, R> {
        /// The workload that it serves; a container without this label is not managed.
        #[must_use]
        pub fn workload(&self) -> ::core::option::Option<&WorkloadId> {
            self.row.workload.as_ref()
        }
        /// The slot that it fills; an older agent wrote no such label.
        #[must_use]
        pub fn replica(&self) -> ::core::option::Option<::core::primitive::i64> {
            self.row.replica
        }
        /// The image from which it was created, according to its label.
        #[must_use]
        pub fn image(&self) -> ::core::option::Option<&ImageRef> {
            self.row.image.as_ref()
        }
        /// The version for which it was created, according to its label.
        #[must_use]
        pub fn version(&self) -> ::core::option::Option<&Version> {
            self.row.version.as_ref()
        }
        /// Starts a created container, or has its image built first. Succeeds if the container already runs.
        ///
        /// Executes `StartContainer` in `Building`. The first outcome whose guard holds gives the result:
        ///
        /// - `running`, `self in {Building, Starting, Running}`: the same state
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn start_container(
            self,
            input: StartContainer,
        ) -> building::StartContainerOutcome<Building, R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "StartContainer");
            building::StartContainerOutcome::Running {
                container: self,
            }
        }
        /// Calls `start_container` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_start_container(
            self,
            built_: ::core::primitive::bool,
        ) -> building::StartContainerOutcome<Building, R> {
            let input = StartContainer {
                id: ::core::clone::Clone::clone(&self.row().id),
                built: built_,
            };
            self.start_container(input)
        }
    }
    impl<R: ::selvedge::Hold<ContainerRow>> Container<Starting, R> {
        /// The workload that it serves; a container without this label is not managed.
        #[must_use]
        pub fn workload(&self) -> ::core::option::Option<&WorkloadId> {
            self.row.workload.as_ref()
        }
        /// The slot that it fills; an older agent wrote no such label.
        #[must_use]
        pub fn replica(&self) -> ::core::option::Option<::core::primitive::i64> {
            self.row.replica
        }
        /// The image from which it was created, according to its label.
        #[must_use]
        pub fn image(&self) -> ::core::option::Option<&ImageRef> {
            self.row.image.as_ref()
        }
        /// The version for which it was created, according to its label.
        #[must_use]
        pub fn version(&self) -> ::core::option::Option<&Version> {
            self.row.version.as_ref()
        }
        /// Starts a created container, or has its image built first. Succeeds if the container already runs.
        ///
        /// Executes `StartContainer` in `Starting`. The first outcome whose guard holds gives the result:
        ///
        /// - `running`, `self in {Building, Starting, Running}`: the same state
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn start_container(
            self,
            input: StartContainer,
        ) -> starting::StartContainerOutcome<Starting, R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "StartContainer");
            starting::StartContainerOutcome::Running {
                container: self,
            }
        }
        /// Calls `start_container` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_start_container(
            self,
            built_: ::core::primitive::bool,
        ) -> starting::StartContainerOutcome<Starting, R> {
            let input = StartContainer {
                id: ::core::clone::Clone::clone(&self.row().id),
                built: built_,
            };
            self.start_container(input)
        }
        /// The container becomes healthy.
        ///
        /// Executes `BecomeHealthy` in `Starting`. The first outcome whose guard holds gives the result:
        ///
        /// - `answered`, `otherwise`: `Running`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn become_healthy(
            mut self,
            input: BecomeHealthy,
        ) -> starting::BecomeHealthyOutcome<R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "BecomeHealthy");
            let event = input.answer_answered(&mut self.row);
            starting::BecomeHealthyOutcome::Answered {
                container: Container::of(self.row),
                event,
            }
        }
        /// Calls `become_healthy` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_become_healthy(self) -> starting::BecomeHealthyOutcome<R> {
            let input = BecomeHealthy {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.become_healthy(input)
        }
    }
    impl<R: ::selvedge::Hold<ContainerRow>> Container<Running, R> {
        /// The workload that it serves; a container without this label is not managed.
        #[must_use]
        pub fn workload(&self) -> ::core::option::Option<&WorkloadId> {
            self.row.workload.as_ref()
        }
        /// The slot that it fills; an older agent wrote no such label.
        #[must_use]
        pub fn replica(&self) -> ::core::option::Option<::core::primitive::i64> {
            self.row.replica
        }
        /// The image from which it was created, according to its label.
        #[must_use]
        pub fn image(&self) -> ::core::option::Option<&ImageRef> {
            self.row.image.as_ref()
        }
        /// The version for which it was created, according to its label.
        #[must_use]
        pub fn version(&self) -> ::core::option::Option<&Version> {
            self.row.version.as_ref()
        }
        /// Starts a created container, or has its image built first. Succeeds if the container already runs.
        ///
        /// Executes `StartContainer` in `Running`. The first outcome whose guard holds gives the result:
        ///
        /// - `running`, `self in {Building, Starting, Running}`: the same state
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn start_container(
            self,
            input: StartContainer,
        ) -> running::StartContainerOutcome<Running, R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "StartContainer");
            running::StartContainerOutcome::Running {
                container: self,
            }
        }
        /// Calls `start_container` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_start_container(
            self,
            built_: ::core::primitive::bool,
        ) -> running::StartContainerOutcome<Running, R> {
            let input = StartContainer {
                id: ::core::clone::Clone::clone(&self.row().id),
                built: built_,
            };
            self.start_container(input)
        }
        /// The container becomes healthy.
        ///
        /// Executes `BecomeHealthy` in `Running`. The first outcome whose guard holds gives the result:
        ///
        /// - `same`, `self in {Running} && self.healthy`: the same state
        /// - `answered`, `otherwise`: `Running`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn become_healthy(
            mut self,
            input: BecomeHealthy,
        ) -> running::BecomeHealthyOutcome<Running, R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "BecomeHealthy");
            if self.row.healthy {
                running::BecomeHealthyOutcome::Same {
                    container: self,
                }
            } else {
                let event = input.answer_answered(&mut self.row);
                running::BecomeHealthyOutcome::Answered {
                    container: Container::of(self.row),
                    event,
                }
            }
        }
        /// Calls `become_healthy` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_become_healthy(self) -> running::BecomeHealthyOutcome<Running, R> {
            let input = BecomeHealthy {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.become_healthy(input)
        }
    }
    impl<R: ::selvedge::Hold<ContainerRow>> Container<Stopped, R> {
        /// The workload that it serves; a container without this label is not managed.
        #[must_use]
        pub fn workload(&self) -> ::core::option::Option<&WorkloadId> {
            self.row.workload.as_ref()
        }
        /// The slot that it fills; an older agent wrote no such label.
        #[must_use]
        pub fn replica(&self) -> ::core::option::Option<::core::primitive::i64> {
            self.row.replica
        }
        /// The image from which it was created, according to its label.
        #[must_use]
        pub fn image(&self) -> ::core::option::Option<&ImageRef> {
            self.row.image.as_ref()
        }
        /// The version for which it was created, according to its label.
        #[must_use]
        pub fn version(&self) -> ::core::option::Option<&Version> {
            self.row.version.as_ref()
        }
        /// Starts a created container, or has its image built first. Succeeds if the container already runs.
        ///
        /// Executes `StartContainer` in `Stopped`. The first outcome whose guard holds gives the result:
        ///
        /// - `started`, `self in {Pending, Stopped, Crashed}`: `Starting`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn start_container(
            mut self,
            input: StartContainer,
        ) -> stopped::StartContainerOutcome<R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "StartContainer");
            let event = input.answer_started(&mut self.row);
            stopped::StartContainerOutcome::Started {
                container: Container::of(self.row),
                event,
            }
        }
        /// Calls `start_container` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_start_container(
            self,
            built_: ::core::primitive::bool,
        ) -> stopped::StartContainerOutcome<R> {
            let input = StartContainer {
                id: ::core::clone::Clone::clone(&self.row().id),
                built: built_,
            };
            self.start_container(input)
        }
    }
    impl<R: ::selvedge::Hold<ContainerRow>> Container<Crashed, R> {
        /// The workload that it serves; a container without this label is not managed.
        #[must_use]
        pub fn workload(&self) -> ::core::option::Option<&WorkloadId> {
            self.row.workload.as_ref()
        }
        /// The slot that it fills; an older agent wrote no such label.
        #[must_use]
        pub fn replica(&self) -> ::core::option::Option<::core::primitive::i64> {
            self.row.replica
        }
        /// The image from which it was created, according to its label.
        #[must_use]
        pub fn image(&self) -> ::core::option::Option<&ImageRef> {
            self.row.image.as_ref()
        }
        /// The version for which it was created, according to its label.
        #[must_use]
        pub fn version(&self) -> ::core::option::Option<&Version> {
            self.row.version.as_ref()
        }
        /// Starts a created container, or has its image built first. Succeeds if the container already runs.
        ///
        /// Executes `StartContainer` in `Crashed`. The first outcome whose guard holds gives the result:
        ///
        /// - `started`, `self in {Pending, Stopped, Crashed}`: `Starting`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn start_container(
            mut self,
            input: StartContainer,
        ) -> crashed::StartContainerOutcome<R> {
            ::selvedge::__private::check_key(&self.row, &input.id, "StartContainer");
            let event = input.answer_started(&mut self.row);
            crashed::StartContainerOutcome::Started {
                container: Container::of(self.row),
                event,
            }
        }
        /// Calls `start_container` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_start_container(
            self,
            built_: ::core::primitive::bool,
        ) -> crashed::StartContainerOutcome<R> {
            let input = StartContainer {
                id: ::core::clone::Clone::clone(&self.row().id),
                built: built_,
            };
            self.start_container(input)
        }
    }
    impl<R: ::selvedge::Hold<ContainerRow>> Container<Unknown, R> {
        /// The workload that it serves; a container without this label is not managed.
        #[must_use]
        pub fn workload(&self) -> ::core::option::Option<&WorkloadId> {
            self.row.workload.as_ref()
        }
        /// The slot that it fills; an older agent wrote no such label.
        #[must_use]
        pub fn replica(&self) -> ::core::option::Option<::core::primitive::i64> {
            self.row.replica
        }
        /// The image from which it was created, according to its label.
        #[must_use]
        pub fn image(&self) -> ::core::option::Option<&ImageRef> {
            self.row.image.as_ref()
        }
        /// The version for which it was created, according to its label.
        #[must_use]
        pub fn version(&self) -> ::core::option::Option<&Version> {
            self.row.version.as_ref()
        }
    }
    ::selvedge::__private::carrier! {
        Container < ContainerRow, AnyContainer > carry carried carried_mut into_carried
        into_parts
    }
    ::selvedge::__private::reply_from! {
        pending::StartContainerOutcome < R > { Building event ImageBuilding =>
        StartContainerBuilding, Started event ContainerStarted => StartContainerStarted,
        }
    }
    ::selvedge::__private::reply_from! {
        pending::RestartContainerOutcome < R > { Restarted event ContainerStarted =>
        RestartContainerRestarted, }
    }
    ::selvedge::__private::reply_from! {
        pending::StopContainerOutcome { Removed event ContainerRemoved =>
        StopContainerRemoved, }
    }
    ::selvedge::__private::reply_from! {
        pending::DrainContainerOutcome { Drained event ContainerRemoved =>
        DrainContainerDrained, }
    }
    ::selvedge::__private::reply_from! {
        pending::RemoveByHandOutcome { Removed event ContainerRemoved =>
        RemoveByHandRemoved, }
    }
    ::selvedge::__private::reply_from! {
        building::StartContainerOutcome < S, R > { Running => StartContainerRunning, }
    }
    ::selvedge::__private::reply_from! {
        building::FinishBuildOutcome < R > { Started event ContainerStarted =>
        FinishBuildStarted, }
    }
    ::selvedge::__private::reply_from! {
        starting::BecomeHealthyOutcome < R > { Answered event ContainerAnswered =>
        BecomeHealthyAnswered, }
    }
    ::selvedge::__private::reply_from! {
        starting::CrashOutcome < R > { Crashed event ContainerCrashed => CrashCrashed, }
    }
    ::selvedge::__private::reply_from! {
        starting::ExitOutcome < R > { Exited event ContainerExited => ExitExited, }
    }
    ::selvedge::__private::reply_from! {
        running::BecomeHealthyOutcome < S, R > { Same => BecomeHealthySame, Answered
        event ContainerAnswered => BecomeHealthyAnswered, }
    }
    ::selvedge::__private::reply_from! {
        running::BecomeUnhealthyOutcome < S, R > { Silent event ContainerFellSilent =>
        BecomeUnhealthySilent, Same => BecomeUnhealthySame, }
    }
    ::selvedge::__private::reply_from! {
        running::PauseOutcome < R > { Paused event ContainerPaused => PausePaused, }
    }
    ::selvedge::__private::reply_from! {
        stopped::StartContainerOutcome < R > { Started event ContainerStarted =>
        StartContainerStarted, }
    }
    ::selvedge::__private::reply_from! {
        unknown::ResumeOutcome < R > { Resumed event ContainerResumed => ResumeResumed, }
    }
    ::selvedge::__private::reply_from! {
        absent::CreateContainerOutcome { Created event ContainerCreated =>
        CreateContainerCreated, }
    }
    ::selvedge::__private::reply_from! {
        absent::PlaceByHandOutcome { Placed event ContainerCreated => PlaceByHandPlaced,
        }
    }
    ::selvedge::__private::moves! {
        Container < Pending, ContainerRow, ContainerState > { #[doc =
        " Moves to `Building` (`build`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Building` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `StartContainer`"] take_build
        Building Building; #[doc =
        " Moves to `Starting` (`start`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Starting` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `StartContainer` or `FinishBuild`"]
        take_start Starting Starting; #[doc =
        " Moves to `Starting` (`restart`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Starting` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `RestartContainer`"]
        take_restart Starting Starting; }
    }
    ::selvedge::__private::moves! {
        Container < Building, ContainerRow, ContainerState > { #[doc =
        " Moves to `Starting` (`start`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Starting` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `StartContainer` or `FinishBuild`"]
        take_start Starting Starting; }
    }
    ::selvedge::__private::moves! {
        Container < Starting, ContainerRow, ContainerState > { #[doc =
        " Moves to `Starting` (`restart`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Starting` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `RestartContainer`"]
        take_restart Starting Starting; #[doc =
        " Moves to `Running` (`answer`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Running` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `BecomeHealthy`"] take_answer
        Running Running; #[doc =
        " Moves to `Stopped` (`exit`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Stopped` has. The error returns the unchanged row."]
        #[deprecated = "no check covers this move without its command: use `Exit`"]
        take_exit Stopped Stopped; #[doc =
        " Moves to `Crashed` (`crash`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Crashed` has. The error returns the unchanged row."]
        #[deprecated = "no check covers this move without its command: use `Crash`"]
        take_crash Crashed Crashed; }
    }
    ::selvedge::__private::moves! {
        Container < Running, ContainerRow, ContainerState > { #[doc =
        " Moves to `Starting` (`restart`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Starting` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `RestartContainer`"]
        take_restart Starting Starting; #[doc =
        " Moves to `Running` (`answer`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Running` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `BecomeHealthy`"] take_answer
        Running Running; #[doc =
        " Moves to `Running` (`fall_silent`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Running` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `BecomeUnhealthy`"]
        take_fall_silent Running Running; #[doc =
        " Moves to `Stopped` (`exit`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Stopped` has. The error returns the unchanged row."]
        #[deprecated = "no check covers this move without its command: use `Exit`"]
        take_exit Stopped Stopped; #[doc =
        " Moves to `Crashed` (`crash`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Crashed` has. The error returns the unchanged row."]
        #[deprecated = "no check covers this move without its command: use `Crash`"]
        take_crash Crashed Crashed; #[doc =
        " Moves to `Unknown` (`pause`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Unknown` has. The error returns the unchanged row."]
        #[deprecated = "no check covers this move without its command: use `Pause`"]
        take_pause Unknown Unknown; }
    }
    ::selvedge::__private::moves! {
        Container < Stopped, ContainerRow, ContainerState > { #[doc =
        " Moves to `Starting` (`start`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Starting` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `StartContainer` or `FinishBuild`"]
        take_start Starting Starting; #[doc =
        " Moves to `Starting` (`restart`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Starting` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `RestartContainer`"]
        take_restart Starting Starting; }
    }
    ::selvedge::__private::moves! {
        Container < Crashed, ContainerRow, ContainerState > { #[doc =
        " Moves to `Starting` (`start`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Starting` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `StartContainer` or `FinishBuild`"]
        take_start Starting Starting; #[doc =
        " Moves to `Starting` (`restart`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Starting` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `RestartContainer`"]
        take_restart Starting Starting; }
    }
    ::selvedge::__private::moves! {
        Container < Unknown, ContainerRow, ContainerState > { #[doc =
        " Moves to `Running` (`resume`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Running` has. The error returns the unchanged row."]
        #[deprecated = "no check covers this move without its command: use `Resume`"]
        take_resume Running Running; }
    }
    ::selvedge::__private::illegal! {
        Container < Pending > { create_container(CreateContainer) [Pending :
        __illegal::CreateContainerInPending]; do_create_container(WorkloadId,
        ::core::primitive::i64, ImageRef, Version) [Pending :
        __illegal::CreateContainerInPending]; finish_build(FinishBuild) [Pending :
        __illegal::FinishBuildInPending]; do_finish_build() [Pending :
        __illegal::FinishBuildInPending]; become_healthy(BecomeHealthy) [Pending :
        __illegal::BecomeHealthyInPending]; do_become_healthy() [Pending :
        __illegal::BecomeHealthyInPending]; become_unhealthy(BecomeUnhealthy) [Pending :
        __illegal::BecomeUnhealthyInPending]; do_become_unhealthy() [Pending :
        __illegal::BecomeUnhealthyInPending]; crash(Crash) [Pending :
        __illegal::CrashInPending]; do_crash() [Pending : __illegal::CrashInPending];
        exit(Exit) [Pending : __illegal::ExitInPending]; do_exit() [Pending :
        __illegal::ExitInPending]; pause(Pause) [Pending : __illegal::PauseInPending];
        do_pause() [Pending : __illegal::PauseInPending]; resume(Resume) [Pending :
        __illegal::ResumeInPending]; do_resume() [Pending : __illegal::ResumeInPending];
        place_by_hand(PlaceByHand) [Pending : __illegal::PlaceByHandInPending];
        do_place_by_hand(::core::option::Option < WorkloadId >, ::core::option::Option <
        ::core::primitive::i64 >, ::core::option::Option < ImageRef >,
        ::core::option::Option < Version >) [Pending : __illegal::PlaceByHandInPending];
        take_answer() [Pending : __illegal::AnswerFromPending]; take_fall_silent()
        [Pending : __illegal::FallSilentFromPending]; take_exit() [Pending :
        __illegal::ExitFromPending]; take_crash() [Pending :
        __illegal::CrashFromPending]; take_pause() [Pending :
        __illegal::PauseFromPending]; take_resume() [Pending :
        __illegal::ResumeFromPending]; }
    }
    ::selvedge::__private::illegal! {
        Container < Building > { create_container(CreateContainer) [Building :
        __illegal::CreateContainerInBuilding]; do_create_container(WorkloadId,
        ::core::primitive::i64, ImageRef, Version) [Building :
        __illegal::CreateContainerInBuilding]; restart_container(RestartContainer)
        [Building : __illegal::RestartContainerInBuilding]; do_restart_container()
        [Building : __illegal::RestartContainerInBuilding]; become_healthy(BecomeHealthy)
        [Building : __illegal::BecomeHealthyInBuilding]; do_become_healthy() [Building :
        __illegal::BecomeHealthyInBuilding]; become_unhealthy(BecomeUnhealthy) [Building
        : __illegal::BecomeUnhealthyInBuilding]; do_become_unhealthy() [Building :
        __illegal::BecomeUnhealthyInBuilding]; crash(Crash) [Building :
        __illegal::CrashInBuilding]; do_crash() [Building : __illegal::CrashInBuilding];
        exit(Exit) [Building : __illegal::ExitInBuilding]; do_exit() [Building :
        __illegal::ExitInBuilding]; pause(Pause) [Building : __illegal::PauseInBuilding];
        do_pause() [Building : __illegal::PauseInBuilding]; resume(Resume) [Building :
        __illegal::ResumeInBuilding]; do_resume() [Building :
        __illegal::ResumeInBuilding]; place_by_hand(PlaceByHand) [Building :
        __illegal::PlaceByHandInBuilding]; do_place_by_hand(::core::option::Option <
        WorkloadId >, ::core::option::Option < ::core::primitive::i64 >,
        ::core::option::Option < ImageRef >, ::core::option::Option < Version >)
        [Building : __illegal::PlaceByHandInBuilding]; take_build() [Building :
        __illegal::BuildFromBuilding]; take_restart() [Building :
        __illegal::RestartFromBuilding]; take_answer() [Building :
        __illegal::AnswerFromBuilding]; take_fall_silent() [Building :
        __illegal::FallSilentFromBuilding]; take_exit() [Building :
        __illegal::ExitFromBuilding]; take_crash() [Building :
        __illegal::CrashFromBuilding]; take_pause() [Building :
        __illegal::PauseFromBuilding]; take_resume() [Building :
        __illegal::ResumeFromBuilding]; }
    }
    ::selvedge::__private::illegal! {
        Container < Starting > { create_container(CreateContainer) [Starting :
        __illegal::CreateContainerInStarting]; do_create_container(WorkloadId,
        ::core::primitive::i64, ImageRef, Version) [Starting :
        __illegal::CreateContainerInStarting]; finish_build(FinishBuild) [Starting :
        __illegal::FinishBuildInStarting]; do_finish_build() [Starting :
        __illegal::FinishBuildInStarting]; become_unhealthy(BecomeUnhealthy) [Starting :
        __illegal::BecomeUnhealthyInStarting]; do_become_unhealthy() [Starting :
        __illegal::BecomeUnhealthyInStarting]; pause(Pause) [Starting :
        __illegal::PauseInStarting]; do_pause() [Starting : __illegal::PauseInStarting];
        resume(Resume) [Starting : __illegal::ResumeInStarting]; do_resume() [Starting :
        __illegal::ResumeInStarting]; place_by_hand(PlaceByHand) [Starting :
        __illegal::PlaceByHandInStarting]; do_place_by_hand(::core::option::Option <
        WorkloadId >, ::core::option::Option < ::core::primitive::i64 >,
        ::core::option::Option < ImageRef >, ::core::option::Option < Version >)
        [Starting : __illegal::PlaceByHandInStarting]; take_build() [Starting :
        __illegal::BuildFromStarting]; take_start() [Starting :
        __illegal::StartFromStarting]; take_fall_silent() [Starting :
        __illegal::FallSilentFromStarting]; take_pause() [Starting :
        __illegal::PauseFromStarting]; take_resume() [Starting :
        __illegal::ResumeFromStarting]; }
    }
    ::selvedge::__private::illegal! {
        Container < Running > { create_container(CreateContainer) [Running :
        __illegal::CreateContainerInRunning]; do_create_container(WorkloadId,
        ::core::primitive::i64, ImageRef, Version) [Running :
        __illegal::CreateContainerInRunning]; finish_build(FinishBuild) [Running :
        __illegal::FinishBuildInRunning]; do_finish_build() [Running :
        __illegal::FinishBuildInRunning]; resume(Resume) [Running :
        __illegal::ResumeInRunning]; do_resume() [Running : __illegal::ResumeInRunning];
        place_by_hand(PlaceByHand) [Running : __illegal::PlaceByHandInRunning];
        do_place_by_hand(::core::option::Option < WorkloadId >, ::core::option::Option <
        ::core::primitive::i64 >, ::core::option::Option < ImageRef >,
        ::core::option::Option < Version >) [Running : __illegal::PlaceByHandInRunning];
        take_build() [Running : __illegal::BuildFromRunning]; take_start() [Running :
        __illegal::StartFromRunning]; take_resume() [Running :
        __illegal::ResumeFromRunning]; }
    }
    ::selvedge::__private::illegal! {
        Container < Stopped > { create_container(CreateContainer) [Stopped :
        __illegal::CreateContainerInStopped]; do_create_container(WorkloadId,
        ::core::primitive::i64, ImageRef, Version) [Stopped :
        __illegal::CreateContainerInStopped]; finish_build(FinishBuild) [Stopped :
        __illegal::FinishBuildInStopped]; do_finish_build() [Stopped :
        __illegal::FinishBuildInStopped]; become_healthy(BecomeHealthy) [Stopped :
        __illegal::BecomeHealthyInStopped]; do_become_healthy() [Stopped :
        __illegal::BecomeHealthyInStopped]; become_unhealthy(BecomeUnhealthy) [Stopped :
        __illegal::BecomeUnhealthyInStopped]; do_become_unhealthy() [Stopped :
        __illegal::BecomeUnhealthyInStopped]; crash(Crash) [Stopped :
        __illegal::CrashInStopped]; do_crash() [Stopped : __illegal::CrashInStopped];
        exit(Exit) [Stopped : __illegal::ExitInStopped]; do_exit() [Stopped :
        __illegal::ExitInStopped]; pause(Pause) [Stopped : __illegal::PauseInStopped];
        do_pause() [Stopped : __illegal::PauseInStopped]; resume(Resume) [Stopped :
        __illegal::ResumeInStopped]; do_resume() [Stopped : __illegal::ResumeInStopped];
        place_by_hand(PlaceByHand) [Stopped : __illegal::PlaceByHandInStopped];
        do_place_by_hand(::core::option::Option < WorkloadId >, ::core::option::Option <
        ::core::primitive::i64 >, ::core::option::Option < ImageRef >,
        ::core::option::Option < Version >) [Stopped : __illegal::PlaceByHandInStopped];
        take_build() [Stopped : __illegal::BuildFromStopped]; take_answer() [Stopped :
        __illegal::AnswerFromStopped]; take_fall_silent() [Stopped :
        __illegal::FallSilentFromStopped]; take_exit() [Stopped :
        __illegal::ExitFromStopped]; take_crash() [Stopped :
        __illegal::CrashFromStopped]; take_pause() [Stopped :
        __illegal::PauseFromStopped]; take_resume() [Stopped :
        __illegal::ResumeFromStopped]; }
    }
    ::selvedge::__private::illegal! {
        Container < Crashed > { create_container(CreateContainer) [Crashed :
        __illegal::CreateContainerInCrashed]; do_create_container(WorkloadId,
        ::core::primitive::i64, ImageRef, Version) [Crashed :
        __illegal::CreateContainerInCrashed]; finish_build(FinishBuild) [Crashed :
        __illegal::FinishBuildInCrashed]; do_finish_build() [Crashed :
        __illegal::FinishBuildInCrashed]; become_healthy(BecomeHealthy) [Crashed :
        __illegal::BecomeHealthyInCrashed]; do_become_healthy() [Crashed :
        __illegal::BecomeHealthyInCrashed]; become_unhealthy(BecomeUnhealthy) [Crashed :
        __illegal::BecomeUnhealthyInCrashed]; do_become_unhealthy() [Crashed :
        __illegal::BecomeUnhealthyInCrashed]; crash(Crash) [Crashed :
        __illegal::CrashInCrashed]; do_crash() [Crashed : __illegal::CrashInCrashed];
        exit(Exit) [Crashed : __illegal::ExitInCrashed]; do_exit() [Crashed :
        __illegal::ExitInCrashed]; pause(Pause) [Crashed : __illegal::PauseInCrashed];
        do_pause() [Crashed : __illegal::PauseInCrashed]; resume(Resume) [Crashed :
        __illegal::ResumeInCrashed]; do_resume() [Crashed : __illegal::ResumeInCrashed];
        place_by_hand(PlaceByHand) [Crashed : __illegal::PlaceByHandInCrashed];
        do_place_by_hand(::core::option::Option < WorkloadId >, ::core::option::Option <
        ::core::primitive::i64 >, ::core::option::Option < ImageRef >,
        ::core::option::Option < Version >) [Crashed : __illegal::PlaceByHandInCrashed];
        take_build() [Crashed : __illegal::BuildFromCrashed]; take_answer() [Crashed :
        __illegal::AnswerFromCrashed]; take_fall_silent() [Crashed :
        __illegal::FallSilentFromCrashed]; take_exit() [Crashed :
        __illegal::ExitFromCrashed]; take_crash() [Crashed :
        __illegal::CrashFromCrashed]; take_pause() [Crashed :
        __illegal::PauseFromCrashed]; take_resume() [Crashed :
        __illegal::ResumeFromCrashed]; }
    }
    ::selvedge::__private::illegal! {
        Container < Unknown > { create_container(CreateContainer) [Unknown :
        __illegal::CreateContainerInUnknown]; do_create_container(WorkloadId,
        ::core::primitive::i64, ImageRef, Version) [Unknown :
        __illegal::CreateContainerInUnknown]; start_container(StartContainer) [Unknown :
        __illegal::StartContainerInUnknown]; do_start_container(::core::primitive::bool)
        [Unknown : __illegal::StartContainerInUnknown];
        restart_container(RestartContainer) [Unknown :
        __illegal::RestartContainerInUnknown]; do_restart_container() [Unknown :
        __illegal::RestartContainerInUnknown]; finish_build(FinishBuild) [Unknown :
        __illegal::FinishBuildInUnknown]; do_finish_build() [Unknown :
        __illegal::FinishBuildInUnknown]; become_healthy(BecomeHealthy) [Unknown :
        __illegal::BecomeHealthyInUnknown]; do_become_healthy() [Unknown :
        __illegal::BecomeHealthyInUnknown]; become_unhealthy(BecomeUnhealthy) [Unknown :
        __illegal::BecomeUnhealthyInUnknown]; do_become_unhealthy() [Unknown :
        __illegal::BecomeUnhealthyInUnknown]; crash(Crash) [Unknown :
        __illegal::CrashInUnknown]; do_crash() [Unknown : __illegal::CrashInUnknown];
        exit(Exit) [Unknown : __illegal::ExitInUnknown]; do_exit() [Unknown :
        __illegal::ExitInUnknown]; pause(Pause) [Unknown : __illegal::PauseInUnknown];
        do_pause() [Unknown : __illegal::PauseInUnknown]; place_by_hand(PlaceByHand)
        [Unknown : __illegal::PlaceByHandInUnknown];
        do_place_by_hand(::core::option::Option < WorkloadId >, ::core::option::Option <
        ::core::primitive::i64 >, ::core::option::Option < ImageRef >,
        ::core::option::Option < Version >) [Unknown : __illegal::PlaceByHandInUnknown];
        take_build() [Unknown : __illegal::BuildFromUnknown]; take_start() [Unknown :
        __illegal::StartFromUnknown]; take_restart() [Unknown :
        __illegal::RestartFromUnknown]; take_answer() [Unknown :
        __illegal::AnswerFromUnknown]; take_fall_silent() [Unknown :
        __illegal::FallSilentFromUnknown]; take_exit() [Unknown :
        __illegal::ExitFromUnknown]; take_crash() [Unknown :
        __illegal::CrashFromUnknown]; take_pause() [Unknown :
        __illegal::PauseFromUnknown]; }
    }
    impl<R: ::selvedge::Hold<ContainerRow>> AnyContainer<R> {
        /// Executes a command in place.
        ///
        /// # Errors
        /// Returns the command if it addresses, reads or changes another row, or may delete this one.
        #[inline]
        #[allow(clippy::result_large_err)]
        pub fn execute(
            &mut self,
            command: Command,
        ) -> ::core::result::Result<
            Reply,
            ::selvedge::Rejected<Command, ::selvedge::NeedsStore>,
        > {
            let row = &mut **self.__holder_mut();
            let reply = match command {
                Command::CreateContainer(input) if input.id == row.id => {
                    Containers::__execute_create_container(row, input)
                }
                Command::StartContainer(input) if input.id == row.id => {
                    Containers::__execute_start_container(row, input)
                }
                Command::RestartContainer(input) if input.id == row.id => {
                    Containers::__execute_restart_container(row, input)
                }
                Command::FinishBuild(input) if input.id == row.id => {
                    Containers::__execute_finish_build(row, input)
                }
                Command::BecomeHealthy(input) if input.id == row.id => {
                    Containers::__execute_become_healthy(row, input)
                }
                Command::BecomeUnhealthy(input) if input.id == row.id => {
                    Containers::__execute_become_unhealthy(row, input)
                }
                Command::Crash(input) if input.id == row.id => {
                    Containers::__execute_crash(row, input)
                }
                Command::Exit(input) if input.id == row.id => {
                    Containers::__execute_exit(row, input)
                }
                Command::Pause(input) if input.id == row.id => {
                    Containers::__execute_pause(row, input)
                }
                Command::Resume(input) if input.id == row.id => {
                    Containers::__execute_resume(row, input)
                }
                Command::PlaceByHand(input) if input.id == row.id => {
                    Containers::__execute_place_by_hand(row, input)
                }
                command => {
                    return ::core::result::Result::Err(
                        ::selvedge::__private::typed::needs_store(command),
                    );
                }
            };
            self.__rewrap();
            ::core::result::Result::Ok(reply)
        }
        /// Executes `CreateContainer`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn create_container(
            self,
            input: CreateContainer,
        ) -> (AnyContainer<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "CreateContainer");
            let mut row = row;
            let reply = Containers::__execute_create_container(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `create_container` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_create_container(
            self,
            workload_: WorkloadId,
            replica_: ::core::primitive::i64,
            image_: ImageRef,
            version_: Version,
        ) -> (AnyContainer<R>, Reply) {
            let input = CreateContainer {
                id: ::core::clone::Clone::clone(&self.row().id),
                workload: workload_,
                replica: replica_,
                image: image_,
                version: version_,
            };
            self.create_container(input)
        }
        /// Executes `StartContainer`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn start_container(self, input: StartContainer) -> (AnyContainer<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "StartContainer");
            let mut row = row;
            let reply = Containers::__execute_start_container(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `start_container` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_start_container(
            self,
            built_: ::core::primitive::bool,
        ) -> (AnyContainer<R>, Reply) {
            let input = StartContainer {
                id: ::core::clone::Clone::clone(&self.row().id),
                built: built_,
            };
            self.start_container(input)
        }
        /// Executes `RestartContainer`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn restart_container(
            self,
            input: RestartContainer,
        ) -> (AnyContainer<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "RestartContainer");
            let mut row = row;
            let reply = Containers::__execute_restart_container(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `restart_container` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_restart_container(self) -> (AnyContainer<R>, Reply) {
            let input = RestartContainer {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.restart_container(input)
        }
        /// Executes `StopContainer`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn stop_container(
            self,
            input: StopContainer,
        ) -> (::core::option::Option<AnyContainer<R>>, Reply)
        where
            R: ::selvedge::Owned<ContainerRow>,
        {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "StopContainer");
            let key = ::core::clone::Clone::clone(&input.id);
            let (row, reply) = row
                .lend(|row| {
                    let mut store = Containers::new();
                    store.rows.insert(row);
                    let reply = store.execute_stop_container(input);
                    (store.rows.remove(&key), reply)
                });
            (row.map(Self::of), reply)
        }
        /// Calls `stop_container` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_stop_container(
            self,
        ) -> (::core::option::Option<AnyContainer<R>>, Reply)
        where
            R: ::selvedge::Owned<ContainerRow>,
        {
            let input = StopContainer {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.stop_container(input)
        }
        /// Executes `DrainContainer`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn drain_container(
            self,
            input: DrainContainer,
        ) -> (::core::option::Option<AnyContainer<R>>, Reply)
        where
            R: ::selvedge::Owned<ContainerRow>,
        {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "DrainContainer");
            let key = ::core::clone::Clone::clone(&input.id);
            let (row, reply) = row
                .lend(|row| {
                    let mut store = Containers::new();
                    store.rows.insert(row);
                    let reply = store.execute_drain_container(input);
                    (store.rows.remove(&key), reply)
                });
            (row.map(Self::of), reply)
        }
        /// Calls `drain_container` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_drain_container(
            self,
        ) -> (::core::option::Option<AnyContainer<R>>, Reply)
        where
            R: ::selvedge::Owned<ContainerRow>,
        {
            let input = DrainContainer {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.drain_container(input)
        }
        /// Executes `FinishBuild`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn finish_build(self, input: FinishBuild) -> (AnyContainer<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "FinishBuild");
            let mut row = row;
            let reply = Containers::__execute_finish_build(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `finish_build` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_finish_build(self) -> (AnyContainer<R>, Reply) {
            let input = FinishBuild {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.finish_build(input)
        }
        /// Executes `BecomeHealthy`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn become_healthy(self, input: BecomeHealthy) -> (AnyContainer<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "BecomeHealthy");
            let mut row = row;
            let reply = Containers::__execute_become_healthy(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `become_healthy` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_become_healthy(self) -> (AnyContainer<R>, Reply) {
            let input = BecomeHealthy {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.become_healthy(input)
        }
        /// Executes `BecomeUnhealthy`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn become_unhealthy(
            self,
            input: BecomeUnhealthy,
        ) -> (AnyContainer<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "BecomeUnhealthy");
            let mut row = row;
            let reply = Containers::__execute_become_unhealthy(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `become_unhealthy` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_become_unhealthy(self) -> (AnyContainer<R>, Reply) {
            let input = BecomeUnhealthy {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.become_unhealthy(input)
        }
        /// Executes `Crash`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn crash(self, input: Crash) -> (AnyContainer<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "Crash");
            let mut row = row;
            let reply = Containers::__execute_crash(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `crash` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_crash(self) -> (AnyContainer<R>, Reply) {
            let input = Crash {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.crash(input)
        }
        /// Executes `Exit`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn exit(self, input: Exit) -> (AnyContainer<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "Exit");
            let mut row = row;
            let reply = Containers::__execute_exit(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `exit` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_exit(self) -> (AnyContainer<R>, Reply) {
            let input = Exit {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.exit(input)
        }
        /// Executes `Pause`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn pause(self, input: Pause) -> (AnyContainer<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "Pause");
            let mut row = row;
            let reply = Containers::__execute_pause(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `pause` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_pause(self) -> (AnyContainer<R>, Reply) {
            let input = Pause {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.pause(input)
        }
        /// Executes `Resume`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn resume(self, input: Resume) -> (AnyContainer<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "Resume");
            let mut row = row;
            let reply = Containers::__execute_resume(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `resume` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_resume(self) -> (AnyContainer<R>, Reply) {
            let input = Resume {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.resume(input)
        }
        /// Executes `RemoveByHand`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn remove_by_hand(
            self,
            input: RemoveByHand,
        ) -> (::core::option::Option<AnyContainer<R>>, Reply)
        where
            R: ::selvedge::Owned<ContainerRow>,
        {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "RemoveByHand");
            let key = ::core::clone::Clone::clone(&input.id);
            let (row, reply) = row
                .lend(|row| {
                    let mut store = Containers::new();
                    store.rows.insert(row);
                    let reply = store.execute_remove_by_hand(input);
                    (store.rows.remove(&key), reply)
                });
            (row.map(Self::of), reply)
        }
        /// Calls `remove_by_hand` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_remove_by_hand(
            self,
        ) -> (::core::option::Option<AnyContainer<R>>, Reply)
        where
            R: ::selvedge::Owned<ContainerRow>,
        {
            let input = RemoveByHand {
                id: ::core::clone::Clone::clone(&self.row().id),
            };
            self.remove_by_hand(input)
        }
        /// Executes `PlaceByHand`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn place_by_hand(self, input: PlaceByHand) -> (AnyContainer<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.id, "PlaceByHand");
            let mut row = row;
            let reply = Containers::__execute_place_by_hand(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `place_by_hand` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_place_by_hand(
            self,
            workload_: ::core::option::Option<WorkloadId>,
            replica_: ::core::option::Option<::core::primitive::i64>,
            image_: ::core::option::Option<ImageRef>,
            version_: ::core::option::Option<Version>,
        ) -> (AnyContainer<R>, Reply) {
            let input = PlaceByHand {
                id: ::core::clone::Clone::clone(&self.row().id),
                workload: workload_,
                replica: replica_,
                image: image_,
                version: version_,
            };
            self.place_by_hand(input)
        }
    }
    ::selvedge::__private::store_only! {
        AnyContainer {}
    }
    /// All rows of `Container`, and the dispatcher for its commands.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::default::Default
    )]
    #[allow(clippy::struct_field_names)]
    pub struct Containers {
        rows: ::selvedge::__private::Rows<ContainerRow>,
    }
    #[automatically_derived]
    impl ::core::cmp::Eq for Containers {}
    impl Containers {
        /// Creates an empty store.
        #[must_use]
        pub const fn new() -> Self {
            Self {
                rows: ::selvedge::__private::Rows::new(),
            }
        }
        /// Executes a command. All views are up to date when this returns.
        #[inline(always)]
        #[allow(clippy::inline_always)]
        pub fn execute(&mut self, command: Command) -> Reply {
            match command {
                Command::CreateContainer(input) => self.execute_create_container(input),
                Command::StartContainer(input) => self.execute_start_container(input),
                Command::RestartContainer(input) => self.execute_restart_container(input),
                Command::StopContainer(input) => self.execute_stop_container(input),
                Command::DrainContainer(input) => self.execute_drain_container(input),
                Command::FinishBuild(input) => self.execute_finish_build(input),
                Command::BecomeHealthy(input) => self.execute_become_healthy(input),
                Command::BecomeUnhealthy(input) => self.execute_become_unhealthy(input),
                Command::Crash(input) => self.execute_crash(input),
                Command::Exit(input) => self.execute_exit(input),
                Command::Pause(input) => self.execute_pause(input),
                Command::Resume(input) => self.execute_resume(input),
                Command::RemoveByHand(input) => self.execute_remove_by_hand(input),
                Command::PlaceByHand(input) => self.execute_place_by_hand(input),
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_create_container(&mut self, input: CreateContainer) -> Reply {
            let ::core::option::Option::Some(row) = self.rows.get_mut(&input.id) else {
                return match absent::create_container(input) {
                    absent::CreateContainerOutcome::Created {
                        container: created,
                        event,
                        ..
                    } => {
                        self.rows.insert(created.row);
                        Reply::accepted(
                            Outcome::CreateContainerCreated,
                            ::core::option::Option::Some(Event::ContainerCreated(event)),
                        )
                    }
                };
            };
            Self::__execute_create_container(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_create_container(
            row: &mut ContainerRow,
            input: CreateContainer,
        ) -> Reply {
            match row.state {
                ContainerState::Pending
                | ContainerState::Building
                | ContainerState::Starting
                | ContainerState::Running
                | ContainerState::Stopped
                | ContainerState::Crashed
                | ContainerState::Unknown => {
                    Reply::rejected(
                        Outcome::CreateContainerTaken,
                        Error::IdTaken(input.answer_taken()),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_start_container(&mut self, input: StartContainer) -> Reply {
            let ::core::option::Option::Some(row) = self.rows.get_mut(&input.id) else {
                return Reply::rejected(
                    Outcome::StartContainerUnknown,
                    Error::NoSuchContainer(input.answer_unknown()),
                );
            };
            Self::__execute_start_container(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_start_container(
            row: &mut ContainerRow,
            input: StartContainer,
        ) -> Reply {
            match row.state {
                ContainerState::Pending => {
                    ::core::convert::From::from(
                        Container::<
                            Pending,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .start_container(input),
                    )
                }
                ContainerState::Building => {
                    ::core::convert::From::from(
                        Container::<
                            Building,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .start_container(input),
                    )
                }
                ContainerState::Starting => {
                    ::core::convert::From::from(
                        Container::<
                            Starting,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .start_container(input),
                    )
                }
                ContainerState::Running => {
                    ::core::convert::From::from(
                        Container::<
                            Running,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .start_container(input),
                    )
                }
                ContainerState::Stopped => {
                    ::core::convert::From::from(
                        Container::<
                            Stopped,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .start_container(input),
                    )
                }
                ContainerState::Crashed => {
                    ::core::convert::From::from(
                        Container::<
                            Crashed,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .start_container(input),
                    )
                }
                ContainerState::Unknown => {
                    Reply::rejected(
                        Outcome::StartContainerConflict,
                        Error::StateConflict(input.answer_conflict()),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_restart_container(&mut self, input: RestartContainer) -> Reply {
            let ::core::option::Option::Some(row) = self.rows.get_mut(&input.id) else {
                return Reply::rejected(
                    Outcome::RestartContainerUnknown,
                    Error::NoSuchContainer(input.answer_unknown()),
                );
            };
            Self::__execute_restart_container(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_restart_container(
            row: &mut ContainerRow,
            input: RestartContainer,
        ) -> Reply {
            match row.state {
                ContainerState::Pending => {
                    ::core::convert::From::from(
                        Container::<
                            Pending,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .restart_container(input),
                    )
                }
                ContainerState::Building | ContainerState::Unknown => {
                    Reply::rejected(
                        Outcome::RestartContainerConflict,
                        Error::StateConflict(input.answer_conflict()),
                    )
                }
                ContainerState::Starting => {
                    ::core::convert::From::from(
                        Container::<
                            Starting,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .restart_container(input),
                    )
                }
                ContainerState::Running => {
                    ::core::convert::From::from(
                        Container::<
                            Running,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .restart_container(input),
                    )
                }
                ContainerState::Stopped => {
                    ::core::convert::From::from(
                        Container::<
                            Stopped,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .restart_container(input),
                    )
                }
                ContainerState::Crashed => {
                    ::core::convert::From::from(
                        Container::<
                            Crashed,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .restart_container(input),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_stop_container(&mut self, input: StopContainer) -> Reply {
            let ::core::option::Option::Some((slot, row)) = self.rows.take(&input.id)
            else {
                return Reply::rejected(
                    Outcome::StopContainerUnknown,
                    Error::NoSuchContainer(input.answer_unknown()),
                );
            };
            match row.state {
                ContainerState::Pending => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Pending,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .stop_container(input),
                    )
                }
                ContainerState::Building => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Building,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .stop_container(input),
                    )
                }
                ContainerState::Starting => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Starting,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .stop_container(input),
                    )
                }
                ContainerState::Running => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Running,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .stop_container(input),
                    )
                }
                ContainerState::Stopped => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Stopped,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .stop_container(input),
                    )
                }
                ContainerState::Crashed => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Crashed,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .stop_container(input),
                    )
                }
                ContainerState::Unknown => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Unknown,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .stop_container(input),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_drain_container(&mut self, input: DrainContainer) -> Reply {
            let ::core::option::Option::Some((slot, row)) = self.rows.take(&input.id)
            else {
                return Reply::rejected(
                    Outcome::DrainContainerUnknown,
                    Error::NoSuchContainer(input.answer_unknown()),
                );
            };
            match row.state {
                ContainerState::Pending => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Pending,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .drain_container(input),
                    )
                }
                ContainerState::Building => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Building,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .drain_container(input),
                    )
                }
                ContainerState::Starting => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Starting,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .drain_container(input),
                    )
                }
                ContainerState::Running => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Running,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .drain_container(input),
                    )
                }
                ContainerState::Stopped => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Stopped,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .drain_container(input),
                    )
                }
                ContainerState::Crashed => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Crashed,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .drain_container(input),
                    )
                }
                ContainerState::Unknown => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Unknown,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .drain_container(input),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_finish_build(&mut self, input: FinishBuild) -> Reply {
            let ::core::option::Option::Some(row) = self.rows.get_mut(&input.id) else {
                return Reply::rejected(
                    Outcome::FinishBuildUnknown,
                    Error::NoSuchContainer(input.answer_unknown()),
                );
            };
            Self::__execute_finish_build(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_finish_build(row: &mut ContainerRow, input: FinishBuild) -> Reply {
            match row.state {
                ContainerState::Pending
                | ContainerState::Starting
                | ContainerState::Running
                | ContainerState::Stopped
                | ContainerState::Crashed
                | ContainerState::Unknown => {
                    Reply::rejected(
                        Outcome::FinishBuildNotAwaited,
                        Error::StateConflict(input.answer_not_awaited()),
                    )
                }
                ContainerState::Building => {
                    ::core::convert::From::from(
                        Container::<
                            Building,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .finish_build(input),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_become_healthy(&mut self, input: BecomeHealthy) -> Reply {
            let ::core::option::Option::Some(row) = self.rows.get_mut(&input.id) else {
                return Reply::rejected(
                    Outcome::BecomeHealthyUnknown,
                    Error::NoSuchContainer(input.answer_unknown()),
                );
            };
            Self::__execute_become_healthy(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_become_healthy(
            row: &mut ContainerRow,
            input: BecomeHealthy,
        ) -> Reply {
            match row.state {
                ContainerState::Pending
                | ContainerState::Building
                | ContainerState::Stopped
                | ContainerState::Crashed
                | ContainerState::Unknown => {
                    Reply::rejected(
                        Outcome::BecomeHealthyConflict,
                        Error::StateConflict(input.answer_conflict()),
                    )
                }
                ContainerState::Starting => {
                    ::core::convert::From::from(
                        Container::<
                            Starting,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .become_healthy(input),
                    )
                }
                ContainerState::Running => {
                    ::core::convert::From::from(
                        Container::<
                            Running,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .become_healthy(input),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_become_unhealthy(&mut self, input: BecomeUnhealthy) -> Reply {
            let ::core::option::Option::Some(row) = self.rows.get_mut(&input.id) else {
                return Reply::rejected(
                    Outcome::BecomeUnhealthyUnknown,
                    Error::NoSuchContainer(input.answer_unknown()),
                );
            };
            Self::__execute_become_unhealthy(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_become_unhealthy(
            row: &mut ContainerRow,
            input: BecomeUnhealthy,
        ) -> Reply {
            match row.state {
                ContainerState::Pending
                | ContainerState::Building
                | ContainerState::Starting
                | ContainerState::Stopped
                | ContainerState::Crashed
                | ContainerState::Unknown => {
                    Reply::rejected(
                        Outcome::BecomeUnhealthyConflict,
                        Error::StateConflict(input.answer_conflict()),
                    )
                }
                ContainerState::Running => {
                    ::core::convert::From::from(
                        Container::<
                            Running,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .become_unhealthy(input),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_crash(&mut self, input: Crash) -> Reply {
            let ::core::option::Option::Some(row) = self.rows.get_mut(&input.id) else {
                return Reply::rejected(
                    Outcome::CrashUnknown,
                    Error::NoSuchContainer(input.answer_unknown()),
                );
            };
            Self::__execute_crash(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_crash(row: &mut ContainerRow, input: Crash) -> Reply {
            match row.state {
                ContainerState::Pending
                | ContainerState::Building
                | ContainerState::Stopped
                | ContainerState::Crashed
                | ContainerState::Unknown => {
                    Reply::rejected(
                        Outcome::CrashConflict,
                        Error::StateConflict(input.answer_conflict()),
                    )
                }
                ContainerState::Starting => {
                    ::core::convert::From::from(
                        Container::<
                            Starting,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .crash(input),
                    )
                }
                ContainerState::Running => {
                    ::core::convert::From::from(
                        Container::<
                            Running,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .crash(input),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_exit(&mut self, input: Exit) -> Reply {
            let ::core::option::Option::Some(row) = self.rows.get_mut(&input.id) else {
                return Reply::rejected(
                    Outcome::ExitUnknown,
                    Error::NoSuchContainer(input.answer_unknown()),
                );
            };
            Self::__execute_exit(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_exit(row: &mut ContainerRow, input: Exit) -> Reply {
            match row.state {
                ContainerState::Pending
                | ContainerState::Building
                | ContainerState::Stopped
                | ContainerState::Crashed
                | ContainerState::Unknown => {
                    Reply::rejected(
                        Outcome::ExitConflict,
                        Error::StateConflict(input.answer_conflict()),
                    )
                }
                ContainerState::Starting => {
                    ::core::convert::From::from(
                        Container::<
                            Starting,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .exit(input),
                    )
                }
                ContainerState::Running => {
                    ::core::convert::From::from(
                        Container::<
                            Running,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .exit(input),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_pause(&mut self, input: Pause) -> Reply {
            let ::core::option::Option::Some(row) = self.rows.get_mut(&input.id) else {
                return Reply::rejected(
                    Outcome::PauseUnknown,
                    Error::NoSuchContainer(input.answer_unknown()),
                );
            };
            Self::__execute_pause(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_pause(row: &mut ContainerRow, input: Pause) -> Reply {
            match row.state {
                ContainerState::Pending
                | ContainerState::Building
                | ContainerState::Starting
                | ContainerState::Stopped
                | ContainerState::Crashed
                | ContainerState::Unknown => {
                    Reply::rejected(
                        Outcome::PauseConflict,
                        Error::StateConflict(input.answer_conflict()),
                    )
                }
                ContainerState::Running => {
                    ::core::convert::From::from(
                        Container::<
                            Running,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .pause(input),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_resume(&mut self, input: Resume) -> Reply {
            let ::core::option::Option::Some(row) = self.rows.get_mut(&input.id) else {
                return Reply::rejected(
                    Outcome::ResumeUnknown,
                    Error::NoSuchContainer(input.answer_unknown()),
                );
            };
            Self::__execute_resume(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_resume(row: &mut ContainerRow, input: Resume) -> Reply {
            match row.state {
                ContainerState::Pending
                | ContainerState::Building
                | ContainerState::Starting
                | ContainerState::Running
                | ContainerState::Stopped
                | ContainerState::Crashed => {
                    Reply::rejected(
                        Outcome::ResumeConflict,
                        Error::StateConflict(input.answer_conflict()),
                    )
                }
                ContainerState::Unknown => {
                    ::core::convert::From::from(
                        Container::<
                            Unknown,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .resume(input),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_remove_by_hand(&mut self, input: RemoveByHand) -> Reply {
            let ::core::option::Option::Some((slot, row)) = self.rows.take(&input.id)
            else {
                return Reply::rejected(
                    Outcome::RemoveByHandUnknown,
                    Error::NoSuchContainer(input.answer_unknown()),
                );
            };
            match row.state {
                ContainerState::Pending => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Pending,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .remove_by_hand(input),
                    )
                }
                ContainerState::Building => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Building,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .remove_by_hand(input),
                    )
                }
                ContainerState::Starting => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Starting,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .remove_by_hand(input),
                    )
                }
                ContainerState::Running => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Running,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .remove_by_hand(input),
                    )
                }
                ContainerState::Stopped => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Stopped,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .remove_by_hand(input),
                    )
                }
                ContainerState::Crashed => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Crashed,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .remove_by_hand(input),
                    )
                }
                ContainerState::Unknown => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        Container::<
                            Unknown,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .remove_by_hand(input),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_place_by_hand(&mut self, input: PlaceByHand) -> Reply {
            let ::core::option::Option::Some(row) = self.rows.get_mut(&input.id) else {
                return match absent::place_by_hand(input) {
                    absent::PlaceByHandOutcome::Placed {
                        container: created,
                        event,
                        ..
                    } => {
                        self.rows.insert(created.row);
                        Reply::accepted(
                            Outcome::PlaceByHandPlaced,
                            ::core::option::Option::Some(Event::ContainerCreated(event)),
                        )
                    }
                };
            };
            Self::__execute_place_by_hand(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_place_by_hand(row: &mut ContainerRow, input: PlaceByHand) -> Reply {
            match row.state {
                ContainerState::Pending
                | ContainerState::Building
                | ContainerState::Starting
                | ContainerState::Running
                | ContainerState::Stopped
                | ContainerState::Crashed
                | ContainerState::Unknown => {
                    Reply::rejected(
                        Outcome::PlaceByHandTaken,
                        Error::IdTaken(input.answer_taken()),
                    )
                }
            }
        }
        /// The containers that an agent lists: those with its label.
        ///
        /// Returns the rows of the view `Containers` in no particular order.
        pub fn view(&self) -> impl ::core::iter::Iterator<Item = ContainersRow> + '_ {
            ::core::iter::Iterator::map(
                ::core::iter::Iterator::filter(
                    self.rows.values(),
                    |row: &&ContainerRow| row.workload.is_some(),
                ),
                |row| ContainersRow {
                    id: ::core::clone::Clone::clone(&row.id),
                    workload: ::core::clone::Clone::clone(&row.workload),
                    replica: row.replica,
                    image: ::core::clone::Clone::clone(&row.image),
                    version: ::core::clone::Clone::clone(&row.version),
                    healthy: row.healthy,
                    state: row.state,
                },
            )
        }
        /// Returns the stored row with the key.
        #[must_use]
        pub fn get(&self, key: &ContainerId) -> ::core::option::Option<&ContainerRow> {
            self.rows.get(key)
        }
        /// Returns the row with the key, typed by its state.
        #[must_use]
        pub fn get_mut(
            &mut self,
            key: &ContainerId,
        ) -> ::core::option::Option<AnyContainer<&mut ContainerRow>> {
            self.rows.get_mut(key).map(AnyContainer::of)
        }
        /// Inserts a row and returns the one that had the same key.
        ///
        /// This is loading, not a command: it verifies no declared rule, and no check covers it.
        pub fn insert(
            &mut self,
            any: impl ::core::convert::Into<AnyContainer>,
        ) -> ::core::option::Option<AnyContainer> {
            self.rows
                .insert(::core::convert::Into::<AnyContainer>::into(any).into_row())
                .map(AnyContainer::of)
        }
        /// Removes the row with the key and returns it.
        ///
        /// This is loading, not a command: it verifies no declared rule, and no check covers it.
        pub fn remove(
            &mut self,
            key: &ContainerId,
        ) -> ::core::option::Option<AnyContainer> {
            self.rows.remove(key).map(AnyContainer::of)
        }
        /// Iterates over each stored row, sorted by key.
        pub fn iter(&self) -> impl ::core::iter::Iterator<Item = &'_ ContainerRow> + '_ {
            ::core::iter::IntoIterator::into_iter(self.rows.sorted())
        }
        /// Returns the slot of the row with the key. Access by slot needs no look-up.
        #[must_use]
        pub fn slot(
            &self,
            key: &ContainerId,
        ) -> ::core::option::Option<::selvedge::Slot<ContainerRow>> {
            self.rows.slot(key)
        }
        /// Returns the stored row in a slot, or `None` after it has been deleted.
        #[must_use]
        pub fn at(
            &self,
            slot: ::selvedge::Slot<ContainerRow>,
        ) -> ::core::option::Option<&ContainerRow> {
            self.rows.at(slot)
        }
        /// Returns the row in a slot, typed by its state.
        #[must_use]
        pub fn at_mut(
            &mut self,
            slot: ::selvedge::Slot<ContainerRow>,
        ) -> ::core::option::Option<AnyContainer<&mut ContainerRow>> {
            self.rows.at_mut(slot).map(AnyContainer::of)
        }
        /// Returns the number of rows.
        #[must_use]
        pub fn len(&self) -> ::core::primitive::usize {
            self.rows.len()
        }
        /// Returns `true` if the store has no rows.
        #[must_use]
        pub fn is_empty(&self) -> ::core::primitive::bool {
            self.rows.is_empty()
        }
    }
    #[automatically_derived]
    impl ::selvedge::Store for Containers {
        type Command = Command;
        type Reply = Reply;
        const SYSTEM: &'static ::core::primitive::str = "reconcile.container";
        fn execute(&mut self, command: Command) -> Reply {
            Self::execute(self, command)
        }
        fn rows(
            &self,
        ) -> ::selvedge::__private::Vec<
            (&'static ::core::primitive::str, ::selvedge::__private::Value),
        > {
            ::selvedge::__private::encode_all(
                self.iter(),
                |row| ("Container", ::selvedge::__private::encode(row)),
            )
        }
        fn views(
            &self,
        ) -> ::selvedge::__private::Vec<
            (
                &'static ::core::primitive::str,
                ::selvedge::__private::Vec<::selvedge::__private::Value>,
            ),
        > {
            ::selvedge::__private::list([
                (
                    "Containers",
                    ::selvedge::__private::encode_all(
                        self.view(),
                        |row| ::selvedge::__private::encode(&row),
                    ),
                ),
            ])
        }
        fn load(
            &mut self,
            entity: &::core::primitive::str,
            row: &::selvedge::__private::Value,
        ) -> ::core::result::Result<(), ::selvedge::wire::WireError> {
            match entity {
                "Container" => {
                    self.insert(::selvedge::wire::from_value::<AnyContainer>(row)?);
                    ::core::result::Result::Ok(())
                }
                _ => {
                    ::core::result::Result::Err(::selvedge::__private::no_entity(entity))
                }
            }
        }
        fn visit_typed(
            &self,
            visitor: &mut impl ::selvedge::__private::RowVisitor,
        ) -> ::core::primitive::bool {
            for row in self.rows.values() {
                visitor.visit("Container", row);
            }
            for row in self.view() {
                visitor.visit("Containers", &row);
            }
            true
        }
        #[inline]
        fn insert_typed(
            &mut self,
            row: &dyn ::core::any::Any,
        ) -> ::core::primitive::bool {
            self.rows.insert_any(row)
        }
    }
    #[automatically_derived]
    impl ::selvedge::storage::Persistent for Containers {
        const LAYOUT: &'static ::selvedge::storage::StorageLayout = {
            use ::selvedge::storage as s;
            &s::StorageLayout {
                version: "v1",
                tables: &[
                    s::Table {
                        entity: "Container",
                        name: "container",
                        columns: &[
                            s::Column {
                                name: "id",
                                wire: "id",
                                ty: s::ColumnType::Text,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "state",
                                wire: "state",
                                ty: s::ColumnType::Text,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "workload",
                                wire: "workload",
                                ty: s::ColumnType::Text,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "replica",
                                wire: "replica",
                                ty: s::ColumnType::Int,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "image",
                                wire: "image",
                                ty: s::ColumnType::Text,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "version",
                                wire: "version",
                                ty: s::ColumnType::Text,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "healthy",
                                wire: "healthy",
                                ty: s::ColumnType::Bool,
                                mapping: s::Mapping::Plain,
                            },
                        ],
                        moves: &[
                            ("Building", "Starting"),
                            ("Crashed", "Starting"),
                            ("Pending", "Building"),
                            ("Pending", "Starting"),
                            ("Running", "Crashed"),
                            ("Running", "Starting"),
                            ("Running", "Stopped"),
                            ("Running", "Unknown"),
                            ("Starting", "Crashed"),
                            ("Starting", "Running"),
                            ("Starting", "Stopped"),
                            ("Stopped", "Starting"),
                            ("Unknown", "Running"),
                        ],
                        fingerprint: "1-c3724a6ba6f43796",
                    },
                ],
                commands: &[
                    s::Footprint {
                        command: "CreateContainer",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["id"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "StartContainer",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["id"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "RestartContainer",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["id"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "StopContainer",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["id"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "DrainContainer",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["id"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "FinishBuild",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["id"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "BecomeHealthy",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["id"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "BecomeUnhealthy",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["id"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "Crash",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["id"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "Exit",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["id"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "Pause",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["id"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "Resume",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["id"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "RemoveByHand",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["id"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "PlaceByHand",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["id"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                ],
            }
        };
    }
    #[automatically_derived]
    impl ::selvedge::serve::Served for Containers {
        type Caller = ();
        const OPERATIONS: &'static [::selvedge::serve::Operation] = {
            #[allow(unused_imports)]
            use ::selvedge::serve as s;
            &[
                s::Operation {
                    path: "/commands/CreateContainer",
                    name: "CreateContainer",
                    entity: "Container",
                    action: s::Action::Command,
                    actor: ::core::option::Option::Some("agent"),
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/StartContainer",
                    name: "StartContainer",
                    entity: "Container",
                    action: s::Action::Command,
                    actor: ::core::option::Option::Some("agent"),
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/RestartContainer",
                    name: "RestartContainer",
                    entity: "Container",
                    action: s::Action::Command,
                    actor: ::core::option::Option::Some("agent"),
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/StopContainer",
                    name: "StopContainer",
                    entity: "Container",
                    action: s::Action::Command,
                    actor: ::core::option::Option::Some("agent"),
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/DrainContainer",
                    name: "DrainContainer",
                    entity: "Container",
                    action: s::Action::Command,
                    actor: ::core::option::Option::Some("agent"),
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/FinishBuild",
                    name: "FinishBuild",
                    entity: "Container",
                    action: s::Action::Command,
                    actor: ::core::option::Option::Some("engine"),
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/BecomeHealthy",
                    name: "BecomeHealthy",
                    entity: "Container",
                    action: s::Action::Command,
                    actor: ::core::option::Option::Some("engine"),
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/BecomeUnhealthy",
                    name: "BecomeUnhealthy",
                    entity: "Container",
                    action: s::Action::Command,
                    actor: ::core::option::Option::Some("environment"),
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/Crash",
                    name: "Crash",
                    entity: "Container",
                    action: s::Action::Command,
                    actor: ::core::option::Option::Some("environment"),
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/Exit",
                    name: "Exit",
                    entity: "Container",
                    action: s::Action::Command,
                    actor: ::core::option::Option::Some("environment"),
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/Pause",
                    name: "Pause",
                    entity: "Container",
                    action: s::Action::Command,
                    actor: ::core::option::Option::Some("environment"),
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/Resume",
                    name: "Resume",
                    entity: "Container",
                    action: s::Action::Command,
                    actor: ::core::option::Option::Some("environment"),
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/RemoveByHand",
                    name: "RemoveByHand",
                    entity: "Container",
                    action: s::Action::Command,
                    actor: ::core::option::Option::Some("environment"),
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/PlaceByHand",
                    name: "PlaceByHand",
                    entity: "Container",
                    action: s::Action::Command,
                    actor: ::core::option::Option::Some("environment"),
                    parameters: &[],
                },
                s::Operation {
                    path: "/views/Containers",
                    name: "Containers",
                    entity: "Container",
                    action: s::Action::Rows,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/rows/Containers",
                    name: "Containers",
                    entity: "Container",
                    action: s::Action::Row,
                    actor: ::core::option::Option::None,
                    parameters: &[
                        s::UrlParameter {
                            path: &["key"],
                            is_text: true,
                        },
                    ],
                },
            ]
        };
        const SENT: &'static [(
            &'static ::core::primitive::str,
            &'static [::selvedge::serve::SuppliedPart],
        )] = &[
            ("CreateContainer", &[]),
            ("StartContainer", &[]),
            ("RestartContainer", &[]),
            ("StopContainer", &[]),
            ("DrainContainer", &[]),
            ("FinishBuild", &[]),
            ("BecomeHealthy", &[]),
            ("BecomeUnhealthy", &[]),
            ("Crash", &[]),
            ("Exit", &[]),
            ("Pause", &[]),
            ("Resume", &[]),
            ("RemoveByHand", &[]),
            ("PlaceByHand", &[]),
        ];
        const ROWS: &'static [::selvedge::serve::RowAccess] = &[
            ::selvedge::serve::RowAccess {
                normalize: ::selvedge::__private::normalize::<ContainerId>,
                tenants: &[],
                owners: &[],
            },
        ];
    }
    #[automatically_derived]
    impl ::selvedge::storage::StoredRow for AnyContainer {
        type Store = Containers;
        type Key = ContainerId;
        const TABLE: ::core::primitive::usize = 0usize;
    }
    /// The containers that an agent lists: those with its label.
    ///
    /// A row of the view `Containers` of `Container`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ContainersRow {
        /// `id` on the wire.
        pub id: ContainerId,
        /// The workload that it serves; a container without this label is not managed.
        pub workload: ::core::option::Option<WorkloadId>,
        /// The slot that it fills; an older agent wrote no such label.
        pub replica: ::core::option::Option<::core::primitive::i64>,
        /// The image from which it was created, according to its label.
        pub image: ::core::option::Option<ImageRef>,
        /// The version for which it was created, according to its label.
        pub version: ::core::option::Option<Version>,
        /// True if the last health check succeeded.
        pub healthy: ::core::primitive::bool,
        /// The state of the row.
        pub state: ContainerState,
    }
    ::selvedge::__private::record! {
        ContainersRow { required id "id" ContainerId, optional workload "workload"
        WorkloadId, optional replica "replica"::core::primitive::i64, optional image
        "image" ImageRef, optional version "version" Version, required healthy
        "healthy"::core::primitive::bool, required state "state" ContainerState, }
    }
    pub mod __unreserved {
        use super::*;
        /// `Container` without a box, and with a `T` that it carries through its transitions.
        pub type ContainerWith<S, T> = super::Container<
            S,
            ::selvedge::With<ContainerRow, T>,
        >;
        /// `AnyContainer` without a box, and with a `T` that it carries through its transitions.
        pub type AnyContainerWith<T> = super::AnyContainer<
            ::selvedge::With<ContainerRow, T>,
        >;
        /// The methods of `Container` whose results depend on the state, for generic code.
        #[allow(
            clippy::too_many_arguments,
            clippy::result_large_err,
            clippy::missing_errors_doc
        )]
        pub trait GenericContainer<
            S,
            R: ::selvedge::Hold<ContainerRow>,
        >: ::core::convert::Into<Container<S, R>> {
            /// Calls `AnyContainer::start_container`, and returns the row.
            #[track_caller]
            fn start_container(self, input: StartContainer) -> (AnyContainer<R>, Reply)
            where
                S: AcceptsStartContainer,
            {
                ::core::convert::Into::into(self).into_any().start_container(input)
            }
            /// Calls `AnyContainer::do_start_container`, and returns the row.
            #[track_caller]
            fn do_start_container(
                self,
                built_: ::core::primitive::bool,
            ) -> (AnyContainer<R>, Reply)
            where
                S: AcceptsStartContainer,
            {
                ::core::convert::Into::into(self).into_any().do_start_container(built_)
            }
            /// Calls `AnyContainer::become_healthy`, and returns the row.
            #[track_caller]
            fn become_healthy(self, input: BecomeHealthy) -> (AnyContainer<R>, Reply)
            where
                S: AcceptsBecomeHealthy,
            {
                ::core::convert::Into::into(self).into_any().become_healthy(input)
            }
            /// Calls `AnyContainer::do_become_healthy`, and returns the row.
            #[track_caller]
            fn do_become_healthy(self) -> (AnyContainer<R>, Reply)
            where
                S: AcceptsBecomeHealthy,
            {
                ::core::convert::Into::into(self).into_any().do_become_healthy()
            }
        }
        impl<S, R: ::selvedge::Hold<ContainerRow>> GenericContainer<S, R>
        for Container<S, R> {}
    }
}
#[allow(unused_imports, unreachable_pub)]
pub use self::__lifecycle::{
    __unreserved::*, ContainerId, WorkloadId, ImageRef, Version, CreateContainer,
    StartContainer, RestartContainer, StopContainer, DrainContainer, FinishBuild,
    BecomeHealthy, BecomeUnhealthy, Crash, Exit, Pause, Resume, RemoveByHand,
    PlaceByHand, ContainerCreated, ContainerStarted, ImageBuilding, ContainerAnswered,
    ContainerFellSilent, ContainerExited, ContainerCrashed, ContainerPaused,
    ContainerResumed, ContainerRemoved, NoSuchContainer, IdTaken, StateConflict,
    ContainerState, Command, Event, Error, Outcome, ContainerRow, Container,
    ContainerMut, AnyContainer, AnyContainerMut, State, Pending, Building, Starting,
    Running, Stopped, Crashed, Unknown, pending, building, starting, running, stopped,
    crashed, unknown, absent, AcceptsCreateContainer, AcceptsStartContainer,
    AcceptsRestartContainer, AcceptsStopContainer, AcceptsDrainContainer,
    AcceptsFinishBuild, AcceptsBecomeHealthy, AcceptsBecomeUnhealthy, AcceptsCrash,
    AcceptsExit, AcceptsPause, AcceptsResume, AcceptsRemoveByHand, AcceptsPlaceByHand,
    MayBecome, __illegal, Containers, ContainersRow, Reply,
};
