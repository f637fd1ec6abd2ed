// The expansion of loom_agent.rs by `selvedge::lifecycle!`. Refreshed by `SELVEDGE_BLESS=1 cargo test -p selvedge-macros`.

#[allow(
    dead_code,
    private_interfaces,
    unreachable_pub,
    unused_imports,
    clippy::wildcard_imports
)]
mod __lifecycle {
    /// The name of a LoomAgent, not interchangeable with any other text.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub struct ResourceName(pub(super) ::selvedge::__private::String);
    impl ResourceName {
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
    impl ::core::fmt::Display for ResourceName {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            ::core::fmt::Display::fmt(&self.0, f)
        }
    }
    ::selvedge::__private::newtype! {
        ResourceName(::selvedge::__private::String)
    }
    /// The agent's program, as loom.agent describes it.
    ///
    /// `loom.agent.AgentSpec` of another context, as any JSON value.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct AgentSpec(
        /// The value.
        pub ::selvedge::Json,
    );
    ::selvedge::__private::newtype! {
        AgentSpec(::selvedge::Json)
    }
    /// The declared enum `AgentVariant`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub enum AgentVariant {
        /// `AgentServe`
        AgentServe,
        /// `Command`
        Command,
    }
    ::selvedge::__private::unit_enum! {
        AgentVariant { AgentServe "AgentServe", Command "Command", }
    }
    /// The declared enum `ConditionStatus`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub enum ConditionStatus {
        /// `True`
        True,
        /// `False`
        False,
        /// `Unknown`
        Unknown,
    }
    ::selvedge::__private::unit_enum! {
        ConditionStatus { True "True", False "False", Unknown "Unknown", }
    }
    /// The declared enum `ConditionType`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub enum ConditionType {
        /// `Checked`
        Checked,
        /// `Available`
        Available,
        /// `Completed`
        Completed,
        /// `LastRunSucceeded`
        LastRunSucceeded,
    }
    ::selvedge::__private::unit_enum! {
        ConditionType { Checked "Checked", Available "Available", Completed "Completed",
        LastRunSucceeded "LastRunSucceeded", }
    }
    /// The declared enum `ConfinementProfileKind`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub enum ConfinementProfileKind {
        /// `RuntimeDefault`
        RuntimeDefault,
        /// `Localhost`
        Localhost,
        /// `Unconfined`
        Unconfined,
    }
    ::selvedge::__private::unit_enum! {
        ConfinementProfileKind { RuntimeDefault "RuntimeDefault", Localhost "Localhost",
        Unconfined "Unconfined", }
    }
    /// The declared enum `DeploymentAvailability`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub enum DeploymentAvailability {
        /// `Available`
        Available,
        /// `Unavailable`
        Unavailable,
    }
    ::selvedge::__private::unit_enum! {
        DeploymentAvailability { Available "Available", Unavailable "Unavailable", }
    }
    /// The declared enum `RunPhase`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub enum RunPhase {
        /// `Active`
        Active,
        /// `Succeeded`
        Succeeded,
        /// `Failed`
        Failed,
    }
    ::selvedge::__private::unit_enum! {
        RunPhase { Active "Active", Succeeded "Succeeded", Failed "Failed", }
    }
    /// The declared record `Boundary`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Boundary {
        /// `model` on the wire; may be absent.
        pub model: ::core::option::Option<BoundaryUpstream>,
        /// `connectors` on the wire; may be absent.
        pub connectors: ::core::option::Option<ConnectorsBoundary>,
        /// `git` on the wire; may be absent.
        pub git: ::core::option::Option<GitBoundary>,
    }
    ::selvedge::__private::record! {
        Boundary { optional model "model" BoundaryUpstream, optional connectors
        "connectors" ConnectorsBoundary, optional git "git" GitBoundary, }
    }
    /// The declared record `BoundaryUpstream`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct BoundaryUpstream {
        /// `upstream` on the wire.
        pub upstream: ::selvedge::__private::String,
        /// `audience` on the wire.
        pub audience: ::selvedge::__private::String,
    }
    ::selvedge::__private::record! {
        BoundaryUpstream { required upstream "upstream"::selvedge::__private::String,
        required audience "audience"::selvedge::__private::String, }
    }
    /// The declared record `CheckResult`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct CheckResult {
        /// `exitCode` on the wire.
        pub exit_code: ::core::primitive::i64,
        /// `message` on the wire.
        pub message: ::selvedge::__private::String,
    }
    ::selvedge::__private::record! {
        CheckResult { required exit_code "exitCode"::core::primitive::i64, required
        message "message"::selvedge::__private::String, }
    }
    /// The declared record `CommandSpec`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct CommandSpec {
        /// `entrypoint` on the wire; may be absent.
        pub entrypoint: ::core::option::Option<
            ::selvedge::__private::Vec<::selvedge::__private::String>,
        >,
        /// `args` on the wire; may be absent.
        pub args: ::core::option::Option<
            ::selvedge::__private::Vec<::selvedge::__private::String>,
        >,
    }
    ::selvedge::__private::record! {
        CommandSpec { optional entrypoint "entrypoint"::selvedge::__private::Vec <
        ::selvedge::__private::String >, optional args "args"::selvedge::__private::Vec <
        ::selvedge::__private::String >, }
    }
    /// The declared record `Condition`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Condition {
        /// `type` on the wire.
        pub r#type: ConditionType,
        /// `status` on the wire.
        pub status: ConditionStatus,
        /// `reason` on the wire.
        pub reason: ::selvedge::__private::String,
        /// `message` on the wire.
        pub message: ::selvedge::__private::String,
    }
    ::selvedge::__private::record! {
        Condition { required r#type "type" ConditionType, required status "status"
        ConditionStatus, required reason "reason"::selvedge::__private::String, required
        message "message"::selvedge::__private::String, }
    }
    /// The declared record `ConfigFile`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ConfigFile {
        /// `name` on the wire.
        pub name: ::selvedge::__private::String,
        /// `content` on the wire.
        pub content: ::selvedge::__private::String,
    }
    ::selvedge::__private::record! {
        ConfigFile { required name "name"::selvedge::__private::String, required content
        "content"::selvedge::__private::String, }
    }
    /// The declared record `ConfigMapKeyRef`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ConfigMapKeyRef {
        /// `name` on the wire.
        pub name: ::selvedge::__private::String,
        /// `key` on the wire.
        pub key: ::selvedge::__private::String,
    }
    ::selvedge::__private::record! {
        ConfigMapKeyRef { required name "name"::selvedge::__private::String, required key
        "key"::selvedge::__private::String, }
    }
    /// The declared record `ConfinementProfile`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ConfinementProfile {
        /// `type` on the wire.
        pub r#type: ConfinementProfileKind,
        /// `localhostProfile` on the wire; may be absent.
        pub localhost_profile: ::core::option::Option<::selvedge::__private::String>,
    }
    ::selvedge::__private::record! {
        ConfinementProfile { required r#type "type" ConfinementProfileKind, optional
        localhost_profile "localhostProfile"::selvedge::__private::String, }
    }
    /// The declared record `ConnectorsBoundary`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ConnectorsBoundary {
        /// `upstream` on the wire.
        pub upstream: ::selvedge::__private::String,
        /// `audience` on the wire.
        pub audience: ::selvedge::__private::String,
        /// `operations` on the wire.
        pub operations: ::selvedge::__private::Vec<::selvedge::__private::String>,
    }
    ::selvedge::__private::record! {
        ConnectorsBoundary { required upstream "upstream"::selvedge::__private::String,
        required audience "audience"::selvedge::__private::String, required operations
        "operations"::selvedge::__private::Vec < ::selvedge::__private::String >, }
    }
    /// The declared record `DeploymentStatus`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct DeploymentStatus {
        /// `availability` on the wire.
        pub availability: DeploymentAvailability,
    }
    ::selvedge::__private::record! {
        DeploymentStatus { required availability "availability" DeploymentAvailability, }
    }
    /// The declared record `EnvVar`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct EnvVar {
        /// `name` on the wire.
        pub name: ::selvedge::__private::String,
        /// `value` on the wire.
        pub value: ::selvedge::__private::String,
    }
    ::selvedge::__private::record! {
        EnvVar { required name "name"::selvedge::__private::String, required value
        "value"::selvedge::__private::String, }
    }
    /// The declared record `GitBoundary`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct GitBoundary {
        /// `upstream` on the wire.
        pub upstream: ::selvedge::__private::String,
        /// `audience` on the wire.
        pub audience: ::selvedge::__private::String,
        /// `repositories` on the wire.
        pub repositories: ::selvedge::__private::Vec<::selvedge::__private::String>,
    }
    ::selvedge::__private::record! {
        GitBoundary { required upstream "upstream"::selvedge::__private::String, required
        audience "audience"::selvedge::__private::String, required repositories
        "repositories"::selvedge::__private::Vec < ::selvedge::__private::String >, }
    }
    /// The declared record `ImageRef`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ImageRef {
        /// `repository` on the wire.
        pub repository: ::selvedge::__private::String,
        /// `tag` on the wire.
        pub tag: ::selvedge::__private::String,
    }
    ::selvedge::__private::record! {
        ImageRef { required repository "repository"::selvedge::__private::String,
        required tag "tag"::selvedge::__private::String, }
    }
    /// The declared record `LastRun`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct LastRun {
        /// `phase` on the wire.
        pub phase: RunPhase,
        /// `exitCode` on the wire; may be absent.
        pub exit_code: ::core::option::Option<::core::primitive::i64>,
        /// `finishedAt` on the wire; may be absent.
        pub finished_at: ::core::option::Option<::selvedge::Timestamp>,
        /// `reason` on the wire; may be absent.
        pub reason: ::core::option::Option<::selvedge::__private::String>,
    }
    ::selvedge::__private::record! {
        LastRun { required phase "phase" RunPhase, optional exit_code
        "exitCode"::core::primitive::i64, optional finished_at
        "finishedAt"::selvedge::Timestamp, optional reason
        "reason"::selvedge::__private::String, }
    }
    /// The declared record `LoomAgentSpec`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct LoomAgentSpec {
        /// `agent` on the wire; may be absent.
        pub agent: ::core::option::Option<AgentSpec>,
        /// `routes` on the wire.
        pub routes: ::selvedge::Json,
        /// `connectorsConfig` on the wire; may be absent.
        pub connectors_config: ::core::option::Option<::selvedge::__private::String>,
        /// `secretRef` on the wire; may be absent.
        pub secret_ref: ::core::option::Option<SecretRef>,
        /// `secretFiles` on the wire; may be absent.
        pub secret_files: ::core::option::Option<SecretFiles>,
        /// `env` on the wire; may be absent.
        pub env: ::core::option::Option<::selvedge::__private::Vec<EnvVar>>,
        /// `image` on the wire; may be absent.
        pub image: ::core::option::Option<ImageRef>,
        /// `command` on the wire; may be absent.
        pub command: ::core::option::Option<CommandSpec>,
        /// `workspace` on the wire; may be absent.
        pub workspace: ::core::option::Option<Workspace>,
        /// `configFiles` on the wire; may be absent.
        pub config_files: ::core::option::Option<::selvedge::__private::Vec<ConfigFile>>,
        /// `seccompProfile` on the wire; may be absent.
        pub seccomp_profile: ::core::option::Option<ConfinementProfile>,
        /// `appArmorProfile` on the wire; may be absent.
        pub app_armor_profile: ::core::option::Option<ConfinementProfile>,
        /// `boundary` on the wire; may be absent.
        pub boundary: ::core::option::Option<Boundary>,
        /// `schedule` on the wire; may be absent.
        pub schedule: ::core::option::Option<ScheduleSpec>,
    }
    ::selvedge::__private::record! {
        LoomAgentSpec { optional agent "agent" AgentSpec, required routes
        "routes"::selvedge::Json, optional connectors_config
        "connectorsConfig"::selvedge::__private::String, optional secret_ref "secretRef"
        SecretRef, optional secret_files "secretFiles" SecretFiles, optional env
        "env"::selvedge::__private::Vec < EnvVar >, optional image "image" ImageRef,
        optional command "command" CommandSpec, optional workspace "workspace" Workspace,
        optional config_files "configFiles"::selvedge::__private::Vec < ConfigFile >,
        optional seccomp_profile "seccompProfile" ConfinementProfile, optional
        app_armor_profile "appArmorProfile" ConfinementProfile, optional boundary
        "boundary" Boundary, optional schedule "schedule" ScheduleSpec, }
    }
    /// The declared record `RunEnd`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct RunEnd {
        /// `exitCode` on the wire; may be absent.
        pub exit_code: ::core::option::Option<::core::primitive::i64>,
        /// `finishedAt` on the wire; may be absent.
        pub finished_at: ::core::option::Option<::selvedge::Timestamp>,
        /// `reason` on the wire; may be absent.
        pub reason: ::core::option::Option<::selvedge::__private::String>,
    }
    ::selvedge::__private::record! {
        RunEnd { optional exit_code "exitCode"::core::primitive::i64, optional
        finished_at "finishedAt"::selvedge::Timestamp, optional reason
        "reason"::selvedge::__private::String, }
    }
    /// The declared record `ScheduleInput`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ScheduleInput {
        /// `text` on the wire; may be absent.
        pub text: ::core::option::Option<::selvedge::__private::String>,
        /// `configMapKeyRef` on the wire; may be absent.
        pub config_map_key_ref: ::core::option::Option<ConfigMapKeyRef>,
    }
    ::selvedge::__private::record! {
        ScheduleInput { optional text "text"::selvedge::__private::String, optional
        config_map_key_ref "configMapKeyRef" ConfigMapKeyRef, }
    }
    /// The declared record `ScheduleSpec`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ScheduleSpec {
        /// `cron` on the wire.
        pub cron: ::selvedge::__private::String,
        /// `timeZone` on the wire; may be absent.
        pub time_zone: ::core::option::Option<::selvedge::__private::String>,
        /// `suspend` on the wire; may be absent.
        pub suspend: ::core::option::Option<::core::primitive::bool>,
        /// `startingDeadlineSeconds` on the wire; may be absent.
        pub starting_deadline_seconds: ::core::option::Option<::core::primitive::i64>,
        /// `input` on the wire; may be absent.
        pub input: ::core::option::Option<ScheduleInput>,
    }
    ::selvedge::__private::record! {
        ScheduleSpec { required cron "cron"::selvedge::__private::String, optional
        time_zone "timeZone"::selvedge::__private::String, optional suspend
        "suspend"::core::primitive::bool, optional starting_deadline_seconds
        "startingDeadlineSeconds"::core::primitive::i64, optional input "input"
        ScheduleInput, }
    }
    /// The declared record `SecretFiles`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct SecretFiles {
        /// `name` on the wire.
        pub name: ::selvedge::__private::String,
        /// `mountPath` on the wire.
        pub mount_path: ::selvedge::__private::String,
    }
    ::selvedge::__private::record! {
        SecretFiles { required name "name"::selvedge::__private::String, required
        mount_path "mountPath"::selvedge::__private::String, }
    }
    /// The declared record `SecretRef`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct SecretRef {
        /// `name` on the wire.
        pub name: ::selvedge::__private::String,
    }
    ::selvedge::__private::record! {
        SecretRef { required name "name"::selvedge::__private::String, }
    }
    /// The declared record `Workspace`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct Workspace {
        /// `mountPath` on the wire.
        pub mount_path: ::selvedge::__private::String,
        /// `claimName` on the wire; may be absent.
        pub claim_name: ::core::option::Option<::selvedge::__private::String>,
    }
    ::selvedge::__private::record! {
        Workspace { required mount_path "mountPath"::selvedge::__private::String,
        optional claim_name "claimName"::selvedge::__private::String, }
    }
    /// Applies a generation of the spec: creates the LoomAgent, or sends it back to Pending.
    ///
    /// The input of the command `ApplyLoomAgent`. Its outcomes are `created`, `stale`, `unchanged` and `respecified`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ApplyLoomAgent {
        /// `name` on the wire.
        pub name: ResourceName,
        /// `generation` on the wire.
        pub generation: ::core::primitive::i64,
    }
    ::selvedge::__private::record! {
        ApplyLoomAgent { required name "name" ResourceName, required generation
        "generation"::core::primitive::i64, }
    }
    /// Deletes the LoomAgent; no view shows it afterwards.
    ///
    /// The input of the command `DeleteLoomAgent`. Its outcomes are `unknown` and `deleted`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct DeleteLoomAgent {
        /// `name` on the wire.
        pub name: ResourceName,
    }
    ::selvedge::__private::record! {
        DeleteLoomAgent { required name "name" ResourceName, }
    }
    /// Reports the result of checking a generation's spec.
    ///
    /// The input of the command `RecordCheck`. Its outcomes are `unknown`, `stale`, `out-of-order`, `running` and `refused`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct RecordCheck {
        /// `name` on the wire.
        pub name: ResourceName,
        /// `generation` on the wire.
        pub generation: ::core::primitive::i64,
        /// `exit_code` on the wire.
        pub exit_code: ::core::primitive::i64,
        /// `message` on the wire.
        pub message: ::selvedge::__private::String,
        /// `variant` on the wire.
        pub variant: AgentVariant,
    }
    ::selvedge::__private::record! {
        RecordCheck { required name "name" ResourceName, required generation
        "generation"::core::primitive::i64, required exit_code
        "exit_code"::core::primitive::i64, required message
        "message"::selvedge::__private::String, required variant "variant" AgentVariant,
        }
    }
    /// Reports the availability of the child Deployment.
    ///
    /// The input of the command `ObserveDeployment`. Its outcomes are `unknown`, `degraded`, `still-running`, `recovered`, `still-degraded` and `no-deployment`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ObserveDeployment {
        /// `name` on the wire.
        pub name: ResourceName,
        /// `availability` on the wire.
        pub availability: DeploymentAvailability,
    }
    ::selvedge::__private::record! {
        ObserveDeployment { required name "name" ResourceName, required availability
        "availability" DeploymentAvailability, }
    }
    /// Reports the phase of the child Job's run and, if it has ended, its result.
    ///
    /// The input of the command `ObserveRun`. Its outcomes are `unknown`, `still-active`, `completed`, `failed`, `finished` and `no-run`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ObserveRun {
        /// `name` on the wire.
        pub name: ResourceName,
        /// `phase` on the wire.
        pub phase: RunPhase,
        /// `exit_code` on the wire; may be absent.
        pub exit_code: ::core::option::Option<::core::primitive::i64>,
        /// `finished_at` on the wire; may be absent.
        pub finished_at: ::core::option::Option<::selvedge::Timestamp>,
        /// `reason` on the wire; may be absent.
        pub reason: ::core::option::Option<::selvedge::__private::String>,
    }
    ::selvedge::__private::record! {
        ObserveRun { required name "name" ResourceName, required phase "phase" RunPhase,
        optional exit_code "exit_code"::core::primitive::i64, optional finished_at
        "finished_at"::selvedge::Timestamp, optional reason
        "reason"::selvedge::__private::String, }
    }
    /// Reports one run of a schedule; the LoomAgent keeps running.
    ///
    /// The input of the command `ObserveScheduledRun`. Its outcomes are `unknown`, `last-run-succeeded`, `last-run-failed`, `run-active` and `not-running`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct ObserveScheduledRun {
        /// `name` on the wire.
        pub name: ResourceName,
        /// `phase` on the wire.
        pub phase: RunPhase,
        /// `exit_code` on the wire; may be absent.
        pub exit_code: ::core::option::Option<::core::primitive::i64>,
        /// `finished_at` on the wire; may be absent.
        pub finished_at: ::core::option::Option<::selvedge::Timestamp>,
        /// `reason` on the wire; may be absent.
        pub reason: ::core::option::Option<::selvedge::__private::String>,
    }
    ::selvedge::__private::record! {
        ObserveScheduledRun { required name "name" ResourceName, required phase "phase"
        RunPhase, optional exit_code "exit_code"::core::primitive::i64, optional
        finished_at "finished_at"::selvedge::Timestamp, optional reason
        "reason"::selvedge::__private::String, }
    }
    /// The event `LoomAgentApplied`, emitted by `ApplyLoomAgent.created` and `ApplyLoomAgent.respecified`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct LoomAgentApplied {
        /// `name` on the wire.
        pub name: ResourceName,
        /// `generation` on the wire.
        pub generation: ::core::primitive::i64,
    }
    ::selvedge::__private::record! {
        LoomAgentApplied { required name "name" ResourceName, required generation
        "generation"::core::primitive::i64, }
    }
    /// The event `LoomAgentDeleted`, emitted by `DeleteLoomAgent.deleted`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct LoomAgentDeleted {
        /// `name` on the wire.
        pub name: ResourceName,
    }
    ::selvedge::__private::record! {
        LoomAgentDeleted { required name "name" ResourceName, }
    }
    /// The event `LoomAgentRunning`, emitted by `RecordCheck.running`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct LoomAgentRunning {
        /// `name` on the wire.
        pub name: ResourceName,
        /// `exit_code` on the wire.
        pub exit_code: ::core::primitive::i64,
        /// `message` on the wire.
        pub message: ::selvedge::__private::String,
        /// `variant` on the wire.
        pub variant: AgentVariant,
    }
    ::selvedge::__private::record! {
        LoomAgentRunning { required name "name" ResourceName, required exit_code
        "exit_code"::core::primitive::i64, required message
        "message"::selvedge::__private::String, required variant "variant" AgentVariant,
        }
    }
    /// The event `LoomAgentRefused`, emitted by `RecordCheck.refused`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct LoomAgentRefused {
        /// `name` on the wire.
        pub name: ResourceName,
        /// `exit_code` on the wire.
        pub exit_code: ::core::primitive::i64,
        /// `message` on the wire.
        pub message: ::selvedge::__private::String,
        /// `variant` on the wire.
        pub variant: AgentVariant,
    }
    ::selvedge::__private::record! {
        LoomAgentRefused { required name "name" ResourceName, required exit_code
        "exit_code"::core::primitive::i64, required message
        "message"::selvedge::__private::String, required variant "variant" AgentVariant,
        }
    }
    /// The event `LoomAgentDegraded`, emitted by `ObserveDeployment.degraded`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct LoomAgentDegraded {
        /// `name` on the wire.
        pub name: ResourceName,
        /// `availability` on the wire.
        pub availability: DeploymentAvailability,
    }
    ::selvedge::__private::record! {
        LoomAgentDegraded { required name "name" ResourceName, required availability
        "availability" DeploymentAvailability, }
    }
    /// The event `LoomAgentRecovered`, emitted by `ObserveDeployment.recovered`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct LoomAgentRecovered {
        /// `name` on the wire.
        pub name: ResourceName,
        /// `availability` on the wire.
        pub availability: DeploymentAvailability,
    }
    ::selvedge::__private::record! {
        LoomAgentRecovered { required name "name" ResourceName, required availability
        "availability" DeploymentAvailability, }
    }
    /// The event `LoomAgentObserved`, emitted by `ObserveDeployment.still-running` and `ObserveDeployment.still-degraded`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct LoomAgentObserved {
        /// `name` on the wire.
        pub name: ResourceName,
        /// `availability` on the wire.
        pub availability: DeploymentAvailability,
    }
    ::selvedge::__private::record! {
        LoomAgentObserved { required name "name" ResourceName, required availability
        "availability" DeploymentAvailability, }
    }
    /// The event `LoomAgentRunObserved`, emitted by `ObserveRun.still-active`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct LoomAgentRunObserved {
        /// `name` on the wire.
        pub name: ResourceName,
        /// `phase` on the wire.
        pub phase: RunPhase,
    }
    ::selvedge::__private::record! {
        LoomAgentRunObserved { required name "name" ResourceName, required phase "phase"
        RunPhase, }
    }
    /// The event `LoomAgentCompleted`, emitted by `ObserveRun.completed`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct LoomAgentCompleted {
        /// `name` on the wire.
        pub name: ResourceName,
        /// `exit_code` on the wire; may be absent.
        pub exit_code: ::core::option::Option<::core::primitive::i64>,
        /// `finished_at` on the wire; may be absent.
        pub finished_at: ::core::option::Option<::selvedge::Timestamp>,
        /// `reason` on the wire; may be absent.
        pub reason: ::core::option::Option<::selvedge::__private::String>,
    }
    ::selvedge::__private::record! {
        LoomAgentCompleted { required name "name" ResourceName, optional exit_code
        "exit_code"::core::primitive::i64, optional finished_at
        "finished_at"::selvedge::Timestamp, optional reason
        "reason"::selvedge::__private::String, }
    }
    /// The event `LoomAgentFailed`, emitted by `ObserveRun.failed`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct LoomAgentFailed {
        /// `name` on the wire.
        pub name: ResourceName,
        /// `exit_code` on the wire; may be absent.
        pub exit_code: ::core::option::Option<::core::primitive::i64>,
        /// `finished_at` on the wire; may be absent.
        pub finished_at: ::core::option::Option<::selvedge::Timestamp>,
        /// `reason` on the wire; may be absent.
        pub reason: ::core::option::Option<::selvedge::__private::String>,
    }
    ::selvedge::__private::record! {
        LoomAgentFailed { required name "name" ResourceName, optional exit_code
        "exit_code"::core::primitive::i64, optional finished_at
        "finished_at"::selvedge::Timestamp, optional reason
        "reason"::selvedge::__private::String, }
    }
    /// The event `LoomAgentLastRunObserved`, emitted by `ObserveScheduledRun.last-run-succeeded` and `ObserveScheduledRun.last-run-failed`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct LoomAgentLastRunObserved {
        /// `name` on the wire.
        pub name: ResourceName,
        /// `phase` on the wire.
        pub phase: RunPhase,
        /// `exit_code` on the wire; may be absent.
        pub exit_code: ::core::option::Option<::core::primitive::i64>,
        /// `finished_at` on the wire; may be absent.
        pub finished_at: ::core::option::Option<::selvedge::Timestamp>,
        /// `reason` on the wire; may be absent.
        pub reason: ::core::option::Option<::selvedge::__private::String>,
    }
    ::selvedge::__private::record! {
        LoomAgentLastRunObserved { required name "name" ResourceName, required phase
        "phase" RunPhase, optional exit_code "exit_code"::core::primitive::i64, optional
        finished_at "finished_at"::selvedge::Timestamp, optional reason
        "reason"::selvedge::__private::String, }
    }
    /// No LoomAgent has this name.
    ///
    /// The error `LoomAgentNotFound`, reported by `DeleteLoomAgent.unknown`, `RecordCheck.unknown`, `ObserveDeployment.unknown`, `ObserveRun.unknown` and `ObserveScheduledRun.unknown`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct LoomAgentNotFound {
        /// `name` on the wire.
        pub name: ResourceName,
    }
    ::selvedge::__private::record! {
        LoomAgentNotFound { required name "name" ResourceName, }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for LoomAgentNotFound {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            let mut message = ::selvedge::__private::ErrorMessage::new(
                f,
                "loom agent not found",
            )?;
            message.field("name", &self.name)?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for LoomAgentNotFound {}
    /// The LoomAgent is in a state in which this observation is impossible.
    ///
    /// The error `LoomAgentStateConflict`, reported by `RecordCheck.out-of-order`, `ObserveDeployment.no-deployment`, `ObserveRun.no-run` and `ObserveScheduledRun.not-running`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct LoomAgentStateConflict {
        /// `name` on the wire.
        pub name: ResourceName,
    }
    ::selvedge::__private::record! {
        LoomAgentStateConflict { required name "name" ResourceName, }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for LoomAgentStateConflict {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            let mut message = ::selvedge::__private::ErrorMessage::new(
                f,
                "loom agent state conflict",
            )?;
            message.field("name", &self.name)?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for LoomAgentStateConflict {}
    /// The command names another generation than the applied one.
    ///
    /// The error `StaleGeneration`, reported by `ApplyLoomAgent.stale` and `RecordCheck.stale`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct StaleGeneration {
        /// `name` on the wire.
        pub name: ResourceName,
        /// `generation` on the wire.
        pub generation: ::core::primitive::i64,
        /// `observed_generation` on the wire.
        pub observed_generation: ::core::primitive::i64,
    }
    ::selvedge::__private::record! {
        StaleGeneration { required name "name" ResourceName, required generation
        "generation"::core::primitive::i64, required observed_generation
        "observed_generation"::core::primitive::i64, }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for StaleGeneration {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            let mut message = ::selvedge::__private::ErrorMessage::new(
                f,
                "stale generation",
            )?;
            message.field("name", &self.name)?;
            message.field("generation", &self.generation)?;
            message.field("observed generation", &self.observed_generation)?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for StaleGeneration {}
    /// The state of a `LoomAgent`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy,
        ::core::cmp::PartialOrd,
        ::core::cmp::Ord
    )]
    pub enum LoomAgentState {
        /// Applied; the spec check is not finished yet.
        Pending,
        /// `Running`
        Running,
        /// The spec check rejected this generation.
        Refused,
        /// The child Deployment is unavailable.
        Degraded,
        /// `Completed`
        Completed,
        /// `Failed`
        Failed,
    }
    ::selvedge::__private::unit_enum! {
        LoomAgentState { Pending "Pending", Running "Running", Refused "Refused",
        Degraded "Degraded", Completed "Completed", Failed "Failed", }
    }
    /// A command of `loom.resource` with its input.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub enum Command {
        /// Applies a generation of the spec: creates the LoomAgent, or sends it back to Pending.
        ///
        /// In a database, `ApplyLoomAgent` locks only its row, at any isolation level.
        ApplyLoomAgent(ApplyLoomAgent),
        /// Deletes the LoomAgent; no view shows it afterwards.
        ///
        /// In a database, `DeleteLoomAgent` locks only its row, at any isolation level.
        DeleteLoomAgent(DeleteLoomAgent),
        /// Reports the result of checking a generation's spec.
        ///
        /// In a database, `RecordCheck` locks only its row, at any isolation level.
        RecordCheck(RecordCheck),
        /// Reports the availability of the child Deployment.
        ///
        /// In a database, `ObserveDeployment` locks only its row, at any isolation level.
        ObserveDeployment(ObserveDeployment),
        /// Reports the phase of the child Job's run and, if it has ended, its result.
        ///
        /// In a database, `ObserveRun` locks only its row, at any isolation level.
        ObserveRun(ObserveRun),
        /// Reports one run of a schedule; the LoomAgent keeps running.
        ///
        /// In a database, `ObserveScheduledRun` locks only its row, at any isolation level.
        ObserveScheduledRun(ObserveScheduledRun),
    }
    ::selvedge::__private::tagged_enum! {
        Command { 0 ApplyLoomAgent "ApplyLoomAgent", 1 DeleteLoomAgent "DeleteLoomAgent",
        2 RecordCheck "RecordCheck", 3 ObserveDeployment "ObserveDeployment", 4
        ObserveRun "ObserveRun", else 5 ObserveScheduledRun "ObserveScheduledRun" }
    }
    /// An event of `loom.resource`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub enum Event {
        /// `LoomAgentApplied`
        LoomAgentApplied(LoomAgentApplied),
        /// `LoomAgentDeleted`
        LoomAgentDeleted(LoomAgentDeleted),
        /// `LoomAgentRunning`
        LoomAgentRunning(LoomAgentRunning),
        /// `LoomAgentRefused`
        LoomAgentRefused(LoomAgentRefused),
        /// `LoomAgentDegraded`
        LoomAgentDegraded(LoomAgentDegraded),
        /// `LoomAgentRecovered`
        LoomAgentRecovered(LoomAgentRecovered),
        /// `LoomAgentObserved`
        LoomAgentObserved(LoomAgentObserved),
        /// `LoomAgentRunObserved`
        LoomAgentRunObserved(LoomAgentRunObserved),
        /// `LoomAgentCompleted`
        LoomAgentCompleted(LoomAgentCompleted),
        /// `LoomAgentFailed`
        LoomAgentFailed(LoomAgentFailed),
        /// `LoomAgentLastRunObserved`
        LoomAgentLastRunObserved(LoomAgentLastRunObserved),
    }
    ::selvedge::__private::tagged_enum! {
        Event { 0 LoomAgentApplied "LoomAgentApplied", 1 LoomAgentDeleted
        "LoomAgentDeleted", 2 LoomAgentRunning "LoomAgentRunning", 3 LoomAgentRefused
        "LoomAgentRefused", 4 LoomAgentDegraded "LoomAgentDegraded", 5 LoomAgentRecovered
        "LoomAgentRecovered", 6 LoomAgentObserved "LoomAgentObserved", 7
        LoomAgentRunObserved "LoomAgentRunObserved", 8 LoomAgentCompleted
        "LoomAgentCompleted", 9 LoomAgentFailed "LoomAgentFailed", else 10
        LoomAgentLastRunObserved "LoomAgentLastRunObserved" }
    }
    /// An error of `loom.resource`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub enum Error {
        /// No LoomAgent has this name.
        LoomAgentNotFound(LoomAgentNotFound),
        /// The LoomAgent is in a state in which this observation is impossible.
        LoomAgentStateConflict(LoomAgentStateConflict),
        /// The command names another generation than the applied one.
        StaleGeneration(StaleGeneration),
    }
    ::selvedge::__private::tagged_enum! {
        Error { 0 LoomAgentNotFound "LoomAgentNotFound", 1 LoomAgentStateConflict
        "LoomAgentStateConflict", else 2 StaleGeneration "StaleGeneration" }
    }
    #[automatically_derived]
    impl ::core::fmt::Display for Error {
        fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            match self {
                Self::LoomAgentNotFound(error) => ::core::fmt::Display::fmt(error, f),
                Self::LoomAgentStateConflict(error) => {
                    ::core::fmt::Display::fmt(error, f)
                }
                Self::StaleGeneration(error) => ::core::fmt::Display::fmt(error, f),
            }
        }
    }
    #[automatically_derived]
    impl ::core::error::Error for Error {}
    /// The outcomes of all commands of `loom.resource`.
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
        /// `ApplyLoomAgent` accepts with `created`.
        ApplyLoomAgentCreated,
        /// `ApplyLoomAgent` rejects with `stale`.
        ApplyLoomAgentStale,
        /// `ApplyLoomAgent` accepts with `unchanged`.
        ApplyLoomAgentUnchanged,
        /// `ApplyLoomAgent` accepts with `respecified`.
        ApplyLoomAgentRespecified,
        /// `DeleteLoomAgent` rejects with `unknown`.
        DeleteLoomAgentUnknown,
        /// `DeleteLoomAgent` accepts with `deleted`.
        DeleteLoomAgentDeleted,
        /// `RecordCheck` rejects with `unknown`.
        RecordCheckUnknown,
        /// `RecordCheck` rejects with `stale`.
        RecordCheckStale,
        /// `RecordCheck` rejects with `out-of-order`.
        RecordCheckOutOfOrder,
        /// `RecordCheck` accepts with `running`.
        RecordCheckRunning,
        /// `RecordCheck` accepts with `refused`.
        RecordCheckRefused,
        /// `ObserveDeployment` rejects with `unknown`.
        ObserveDeploymentUnknown,
        /// `ObserveDeployment` accepts with `degraded`.
        ObserveDeploymentDegraded,
        /// `ObserveDeployment` accepts with `still-running`.
        ObserveDeploymentStillRunning,
        /// `ObserveDeployment` accepts with `recovered`.
        ObserveDeploymentRecovered,
        /// `ObserveDeployment` accepts with `still-degraded`.
        ObserveDeploymentStillDegraded,
        /// `ObserveDeployment` rejects with `no-deployment`.
        ObserveDeploymentNoDeployment,
        /// `ObserveRun` rejects with `unknown`.
        ObserveRunUnknown,
        /// `ObserveRun` accepts with `still-active`.
        ObserveRunStillActive,
        /// `ObserveRun` accepts with `completed`.
        ObserveRunCompleted,
        /// `ObserveRun` accepts with `failed`.
        ObserveRunFailed,
        /// `ObserveRun` accepts with `finished`.
        ObserveRunFinished,
        /// `ObserveRun` rejects with `no-run`.
        ObserveRunNoRun,
        /// `ObserveScheduledRun` rejects with `unknown`.
        ObserveScheduledRunUnknown,
        /// `ObserveScheduledRun` accepts with `last-run-succeeded`.
        ObserveScheduledRunLastRunSucceeded,
        /// `ObserveScheduledRun` accepts with `last-run-failed`.
        ObserveScheduledRunLastRunFailed,
        /// `ObserveScheduledRun` accepts with `run-active`.
        ObserveScheduledRunRunActive,
        /// `ObserveScheduledRun` rejects with `not-running`.
        ObserveScheduledRunNotRunning,
    }
    ::selvedge::__private::outcomes! {
        ApplyLoomAgentCreated "ApplyLoomAgent" "created" false, ApplyLoomAgentStale
        "ApplyLoomAgent" "stale" true, ApplyLoomAgentUnchanged "ApplyLoomAgent"
        "unchanged" false, ApplyLoomAgentRespecified "ApplyLoomAgent" "respecified"
        false, DeleteLoomAgentUnknown "DeleteLoomAgent" "unknown" true,
        DeleteLoomAgentDeleted "DeleteLoomAgent" "deleted" false, RecordCheckUnknown
        "RecordCheck" "unknown" true, RecordCheckStale "RecordCheck" "stale" true,
        RecordCheckOutOfOrder "RecordCheck" "out-of-order" true, RecordCheckRunning
        "RecordCheck" "running" false, RecordCheckRefused "RecordCheck" "refused" false,
        ObserveDeploymentUnknown "ObserveDeployment" "unknown" true,
        ObserveDeploymentDegraded "ObserveDeployment" "degraded" false,
        ObserveDeploymentStillRunning "ObserveDeployment" "still-running" false,
        ObserveDeploymentRecovered "ObserveDeployment" "recovered" false,
        ObserveDeploymentStillDegraded "ObserveDeployment" "still-degraded" false,
        ObserveDeploymentNoDeployment "ObserveDeployment" "no-deployment" true,
        ObserveRunUnknown "ObserveRun" "unknown" true, ObserveRunStillActive "ObserveRun"
        "still-active" false, ObserveRunCompleted "ObserveRun" "completed" false,
        ObserveRunFailed "ObserveRun" "failed" false, ObserveRunFinished "ObserveRun"
        "finished" false, ObserveRunNoRun "ObserveRun" "no-run" true,
        ObserveScheduledRunUnknown "ObserveScheduledRun" "unknown" true,
        ObserveScheduledRunLastRunSucceeded "ObserveScheduledRun" "last-run-succeeded"
        false, ObserveScheduledRunLastRunFailed "ObserveScheduledRun" "last-run-failed"
        false, ObserveScheduledRunRunActive "ObserveScheduledRun" "run-active" false,
        ObserveScheduledRunNotRunning "ObserveScheduledRun" "not-running" true,
    }
    ::selvedge::__private::reply! {}
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl ApplyLoomAgent {
        fn answer_created(self) -> (LoomAgentRow, LoomAgentApplied) {
            let event = LoomAgentApplied {
                name: ::core::clone::Clone::clone(&self.name),
                generation: self.generation,
            };
            let row = LoomAgentRow {
                name: self.name,
                observed_generation: self.generation,
                check: ::core::option::Option::None,
                deployment: ::core::option::Option::None,
                variant: ::core::option::Option::None,
                run: ::core::option::Option::None,
                last_run: ::core::option::Option::None,
                conditions: ::core::option::Option::None,
                state: LoomAgentState::Pending,
            };
            (row, event)
        }
        #[inline]
        fn answer_stale(self, row: &LoomAgentRow) -> StaleGeneration {
            StaleGeneration {
                name: self.name,
                generation: self.generation,
                observed_generation: row.observed_generation,
            }
        }
        #[inline]
        fn answer_respecified(self, row: &mut LoomAgentRow) -> LoomAgentApplied {
            let event = LoomAgentApplied {
                name: self.name,
                generation: self.generation,
            };
            row.observed_generation = self.generation;
            row.check = ::core::option::Option::None;
            row.deployment = ::core::option::Option::None;
            row.variant = ::core::option::Option::None;
            row.run = ::core::option::Option::None;
            row.last_run = ::core::option::Option::None;
            row.state = LoomAgentState::Pending;
            event
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl DeleteLoomAgent {
        #[inline]
        fn answer_unknown(self) -> LoomAgentNotFound {
            LoomAgentNotFound {
                name: self.name,
            }
        }
        #[inline]
        fn answer_deleted(self) -> LoomAgentDeleted {
            LoomAgentDeleted {
                name: self.name,
            }
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl RecordCheck {
        #[inline]
        fn answer_unknown(self) -> LoomAgentNotFound {
            LoomAgentNotFound {
                name: self.name,
            }
        }
        #[inline]
        fn answer_stale(self, row: &LoomAgentRow) -> StaleGeneration {
            StaleGeneration {
                name: self.name,
                generation: self.generation,
                observed_generation: row.observed_generation,
            }
        }
        #[inline]
        fn answer_out_of_order(self) -> LoomAgentStateConflict {
            LoomAgentStateConflict {
                name: self.name,
            }
        }
        #[inline]
        fn answer_running(self, row: &mut LoomAgentRow) -> LoomAgentRunning {
            let event = LoomAgentRunning {
                name: self.name,
                exit_code: self.exit_code,
                message: ::core::clone::Clone::clone(&self.message),
                variant: self.variant,
            };
            row.check = ::core::option::Option::Some(CheckResult {
                exit_code: self.exit_code,
                message: self.message,
            });
            row.variant = ::core::option::Option::Some(self.variant);
            row.state = LoomAgentState::Running;
            event
        }
        #[inline]
        fn answer_refused(self, row: &mut LoomAgentRow) -> LoomAgentRefused {
            let event = LoomAgentRefused {
                name: self.name,
                exit_code: self.exit_code,
                message: ::core::clone::Clone::clone(&self.message),
                variant: self.variant,
            };
            row.check = ::core::option::Option::Some(CheckResult {
                exit_code: self.exit_code,
                message: self.message,
            });
            row.variant = ::core::option::Option::Some(self.variant);
            row.state = LoomAgentState::Refused;
            event
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl ObserveDeployment {
        #[inline]
        fn answer_unknown(self) -> LoomAgentNotFound {
            LoomAgentNotFound {
                name: self.name,
            }
        }
        #[inline]
        fn answer_degraded(self, row: &mut LoomAgentRow) -> LoomAgentDegraded {
            let event = LoomAgentDegraded {
                name: self.name,
                availability: self.availability,
            };
            row.deployment = ::core::option::Option::Some(DeploymentStatus {
                availability: self.availability,
            });
            row.state = LoomAgentState::Degraded;
            event
        }
        #[inline]
        fn answer_still_running(self, row: &mut LoomAgentRow) -> LoomAgentObserved {
            let event = LoomAgentObserved {
                name: self.name,
                availability: self.availability,
            };
            row.deployment = ::core::option::Option::Some(DeploymentStatus {
                availability: self.availability,
            });
            row.state = LoomAgentState::Running;
            event
        }
        #[inline]
        fn answer_recovered(self, row: &mut LoomAgentRow) -> LoomAgentRecovered {
            let event = LoomAgentRecovered {
                name: self.name,
                availability: self.availability,
            };
            row.deployment = ::core::option::Option::Some(DeploymentStatus {
                availability: self.availability,
            });
            row.state = LoomAgentState::Running;
            event
        }
        #[inline]
        fn answer_still_degraded(self, row: &mut LoomAgentRow) -> LoomAgentObserved {
            let event = LoomAgentObserved {
                name: self.name,
                availability: self.availability,
            };
            row.deployment = ::core::option::Option::Some(DeploymentStatus {
                availability: self.availability,
            });
            row.state = LoomAgentState::Degraded;
            event
        }
        #[inline]
        fn answer_no_deployment(self) -> LoomAgentStateConflict {
            LoomAgentStateConflict {
                name: self.name,
            }
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl ObserveRun {
        #[inline]
        fn answer_unknown(self) -> LoomAgentNotFound {
            LoomAgentNotFound {
                name: self.name,
            }
        }
        #[inline]
        fn answer_still_active(self, row: &mut LoomAgentRow) -> LoomAgentRunObserved {
            let event = LoomAgentRunObserved {
                name: self.name,
                phase: self.phase,
            };
            row.state = LoomAgentState::Running;
            event
        }
        #[inline]
        fn answer_completed(self, row: &mut LoomAgentRow) -> LoomAgentCompleted {
            let event = LoomAgentCompleted {
                name: self.name,
                exit_code: self.exit_code,
                finished_at: self.finished_at,
                reason: ::core::clone::Clone::clone(&self.reason),
            };
            row.run = ::core::option::Option::Some(RunEnd {
                exit_code: self.exit_code,
                finished_at: self.finished_at,
                reason: self.reason,
            });
            row.state = LoomAgentState::Completed;
            event
        }
        #[inline]
        fn answer_failed(self, row: &mut LoomAgentRow) -> LoomAgentFailed {
            let event = LoomAgentFailed {
                name: self.name,
                exit_code: self.exit_code,
                finished_at: self.finished_at,
                reason: ::core::clone::Clone::clone(&self.reason),
            };
            row.run = ::core::option::Option::Some(RunEnd {
                exit_code: self.exit_code,
                finished_at: self.finished_at,
                reason: self.reason,
            });
            row.state = LoomAgentState::Failed;
            event
        }
        #[inline]
        fn answer_no_run(self) -> LoomAgentStateConflict {
            LoomAgentStateConflict {
                name: self.name,
            }
        }
    }
    #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
    impl ObserveScheduledRun {
        #[inline]
        fn answer_unknown(self) -> LoomAgentNotFound {
            LoomAgentNotFound {
                name: self.name,
            }
        }
        #[inline]
        fn answer_last_run_succeeded(
            self,
            row: &mut LoomAgentRow,
        ) -> LoomAgentLastRunObserved {
            let event = LoomAgentLastRunObserved {
                name: self.name,
                phase: self.phase,
                exit_code: self.exit_code,
                finished_at: self.finished_at,
                reason: ::core::clone::Clone::clone(&self.reason),
            };
            row.last_run = ::core::option::Option::Some(LastRun {
                phase: self.phase,
                exit_code: self.exit_code,
                finished_at: self.finished_at,
                reason: self.reason,
            });
            row.state = LoomAgentState::Running;
            event
        }
        #[inline]
        fn answer_last_run_failed(
            self,
            row: &mut LoomAgentRow,
        ) -> LoomAgentLastRunObserved {
            let event = LoomAgentLastRunObserved {
                name: self.name,
                phase: self.phase,
                exit_code: self.exit_code,
                finished_at: self.finished_at,
                reason: ::core::clone::Clone::clone(&self.reason),
            };
            row.last_run = ::core::option::Option::Some(LastRun {
                phase: self.phase,
                exit_code: self.exit_code,
                finished_at: self.finished_at,
                reason: self.reason,
            });
            row.state = LoomAgentState::Running;
            event
        }
        #[inline]
        fn answer_not_running(self) -> LoomAgentStateConflict {
            LoomAgentStateConflict {
                name: self.name,
            }
        }
    }
    /// The status of one LoomAgent resource.
    ///
    /// The stored data of a `LoomAgent`.
    ///
    /// Decoding a row is loading: it verifies the types of the fields and what the declaration implies for each single field in the state, but no declared rule.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct LoomAgentRow {
        name: ResourceName,
        observed_generation: ::core::primitive::i64,
        check: ::core::option::Option<CheckResult>,
        deployment: ::core::option::Option<DeploymentStatus>,
        variant: ::core::option::Option<AgentVariant>,
        run: ::core::option::Option<RunEnd>,
        last_run: ::core::option::Option<LastRun>,
        conditions: ::core::option::Option<::selvedge::__private::Vec<Condition>>,
        state: LoomAgentState,
    }
    impl LoomAgentRow {
        /// `name` on the wire.
        #[must_use]
        pub fn name(&self) -> &ResourceName {
            &self.name
        }
        /// The generation of the spec that the controller last applied.
        #[must_use]
        pub fn observed_generation(&self) -> ::core::primitive::i64 {
            self.observed_generation
        }
        /// The result of this generation's spec check.
        #[must_use]
        pub fn check(&self) -> ::core::option::Option<&CheckResult> {
            self.check.as_ref()
        }
        /// `deployment` on the wire; may be absent.
        #[must_use]
        pub fn deployment(&self) -> ::core::option::Option<&DeploymentStatus> {
            self.deployment.as_ref()
        }
        /// `variant` on the wire; may be absent.
        #[must_use]
        pub fn variant(&self) -> ::core::option::Option<AgentVariant> {
            self.variant
        }
        /// The end of the Job's run.
        #[must_use]
        pub fn run(&self) -> ::core::option::Option<&RunEnd> {
            self.run.as_ref()
        }
        /// The end of the schedule's last finished run.
        #[must_use]
        pub fn last_run(&self) -> ::core::option::Option<&LastRun> {
            self.last_run.as_ref()
        }
        /// `conditions` on the wire; may be absent.
        #[must_use]
        pub fn conditions(
            &self,
        ) -> ::core::option::Option<&::selvedge::__private::Vec<Condition>> {
            self.conditions.as_ref()
        }
        /// Returns the state of the row.
        #[must_use]
        pub const fn state(&self) -> LoomAgentState {
            self.state
        }
        /// Checks that the row has what the declaration proves for every row in the state.
        fn satisfies(
            &self,
            state: LoomAgentState,
        ) -> ::core::result::Result<(), ::selvedge::Unmet> {
            ::selvedge::__private::ensure(
                !::core::matches!(state, LoomAgentState::Pending)
                    || self.check.is_none(),
                state.name(),
                "check",
                "must be absent",
            )?;
            ::selvedge::__private::ensure(
                ::core::matches!(state, LoomAgentState::Pending) || self.check.is_some(),
                state.name(),
                "check",
                "must be present",
            )?;
            ::selvedge::__private::ensure(
                ::core::matches!(
                    state, LoomAgentState::Pending | LoomAgentState::Refused
                )
                    || self
                        .check
                        .as_ref()
                        .map(|inner| &inner.exit_code)
                        .is_none_or(|value| ::core::matches!(* value, 0)),
                state.name(),
                "check.exitCode",
                "must be 0",
            )?;
            ::selvedge::__private::ensure(
                !::core::matches!(state, LoomAgentState::Refused)
                    || self
                        .check
                        .as_ref()
                        .map(|inner| &inner.exit_code)
                        .is_none_or(|value| {
                            ::core::matches!(
                                * value, - 9223372036854775808..= - 1 | 1..=
                                9223372036854775807
                            )
                        }),
                state.name(),
                "check.exitCode",
                "must be other than 0",
            )?;
            ::selvedge::__private::ensure(
                !::core::matches!(
                    state, LoomAgentState::Pending | LoomAgentState::Refused
                ) || self.deployment.is_none(),
                state.name(),
                "deployment",
                "must be absent",
            )?;
            ::selvedge::__private::ensure(
                !::core::matches!(state, LoomAgentState::Degraded)
                    || self.deployment.is_some(),
                state.name(),
                "deployment",
                "must be present",
            )?;
            ::selvedge::__private::ensure(
                ::core::matches!(
                    state, LoomAgentState::Pending | LoomAgentState::Refused |
                    LoomAgentState::Degraded
                )
                    || self
                        .deployment
                        .as_ref()
                        .map(|inner| &inner.availability)
                        .is_none_or(|value| {
                            ::core::matches!(* value, DeploymentAvailability::Available)
                        }),
                state.name(),
                "deployment.availability",
                "must be `Available`",
            )?;
            ::selvedge::__private::ensure(
                !::core::matches!(state, LoomAgentState::Degraded)
                    || self
                        .deployment
                        .as_ref()
                        .map(|inner| &inner.availability)
                        .is_none_or(|value| {
                            ::core::matches!(
                                * value, DeploymentAvailability::Unavailable
                            )
                        }),
                state.name(),
                "deployment.availability",
                "must be `Unavailable`",
            )?;
            ::selvedge::__private::ensure(
                !::core::matches!(state, LoomAgentState::Pending)
                    || self.variant.is_none(),
                state.name(),
                "variant",
                "must be absent",
            )?;
            ::selvedge::__private::ensure(
                ::core::matches!(state, LoomAgentState::Pending)
                    || self.variant.is_some(),
                state.name(),
                "variant",
                "must be present",
            )?;
            ::selvedge::__private::ensure(
                ::core::matches!(
                    state, LoomAgentState::Completed | LoomAgentState::Failed
                ) || self.run.is_none(),
                state.name(),
                "run",
                "must be absent",
            )?;
            ::selvedge::__private::ensure(
                !::core::matches!(
                    state, LoomAgentState::Completed | LoomAgentState::Failed
                ) || self.run.is_some(),
                state.name(),
                "run",
                "must be present",
            )?;
            ::selvedge::__private::ensure(
                !::core::matches!(
                    state, LoomAgentState::Pending | LoomAgentState::Refused
                ) || self.last_run.is_none(),
                state.name(),
                "lastRun",
                "must be absent",
            )?;
            ::selvedge::__private::ensure(
                ::core::matches!(
                    state, LoomAgentState::Pending | LoomAgentState::Refused
                )
                    || self
                        .last_run
                        .as_ref()
                        .map(|inner| &inner.phase)
                        .is_none_or(|value| {
                            ::core::matches!(
                                * value, RunPhase::Succeeded | RunPhase::Failed
                            )
                        }),
                state.name(),
                "lastRun.phase",
                "must be one of `Succeeded` and `Failed`",
            )?;
            ::selvedge::__private::ensure(
                self.conditions.is_none(),
                state.name(),
                "conditions",
                "must be absent",
            )?;
            ::core::result::Result::Ok(())
        }
    }
    #[automatically_derived]
    impl ::selvedge::__private::Keyed for LoomAgentRow {
        type Key = ResourceName;
        fn key(&self) -> &Self::Key {
            &self.name
        }
    }
    ::selvedge::__private::record! {
        LoomAgentRow satisfies state { required name "name" ResourceName, required
        observed_generation "observedGeneration"::core::primitive::i64, optional check
        "check" CheckResult, optional deployment "deployment" DeploymentStatus, optional
        variant "variant" AgentVariant, optional run "run" RunEnd, optional last_run
        "lastRun" LastRun, optional conditions "conditions"::selvedge::__private::Vec <
        Condition >, required state "state" LoomAgentState, }
    }
    /// The status of one LoomAgent resource.
    ///
    /// A `LoomAgent` in the state `S`. It owns its row; [`LoomAgentMut`] borrows the row from a store.
    ///
    /// # Transitions
    ///
    /// | from | command | guard | to |
    /// |---|---|---|---|
    /// | no row | `ApplyLoomAgent` | `absent` | `Pending` |
    /// | `Pending`, `Running`, `Refused`, `Degraded`, `Completed`, `Failed` | `ApplyLoomAgent` | `self.observed_generation == input.generation` | the same state |
    /// | `Pending`, `Running`, `Refused`, `Degraded`, `Completed`, `Failed` | `ApplyLoomAgent` | `otherwise` | `Pending` |
    /// | `Pending`, `Running`, `Refused`, `Degraded`, `Completed`, `Failed` | `DeleteLoomAgent` | `otherwise` | no row |
    /// | `Pending` | `RecordCheck` | `input.exit_code == 0` | `Running` |
    /// | `Pending` | `RecordCheck` | `otherwise` | `Refused` |
    /// | `Running` | `ObserveDeployment` | `self in {Running} && input.availability == Unavailable` | `Degraded` |
    /// | `Running` | `ObserveDeployment` | `self in {Running}` | `Running` |
    /// | `Degraded` | `ObserveDeployment` | `self in {Degraded} && input.availability == Available` | `Running` |
    /// | `Degraded` | `ObserveDeployment` | `self in {Degraded}` | `Degraded` |
    /// | `Running` | `ObserveRun` | `self in {Running} && input.phase == Active` | `Running` |
    /// | `Running` | `ObserveRun` | `self in {Running} && input.phase == Succeeded` | `Completed` |
    /// | `Running` | `ObserveRun` | `self in {Running} && input.phase == Failed` | `Failed` |
    /// | `Completed`, `Failed` | `ObserveRun` | `self in {Completed, Failed}` | the same state |
    /// | `Running` | `ObserveScheduledRun` | `self in {Running} && input.phase == Succeeded` | `Running` |
    /// | `Running` | `ObserveScheduledRun` | `self in {Running} && input.phase == Failed` | `Running` |
    /// | `Running` | `ObserveScheduledRun` | `self in {Running}` | the same state |
    ///
    /// A guard applies only where no earlier one of its command holds.
    #[must_use = "a command that returns it has changed its state"]
    pub struct LoomAgent<S, R = ::selvedge::__private::Box<LoomAgentRow>> {
        row: R,
        state: ::core::marker::PhantomData<S>,
    }
    /// A `LoomAgent` in the state `S`, borrowed from its store.
    pub type LoomAgentMut<'a, S> = LoomAgent<S, &'a mut LoomAgentRow>;
    impl<S, R: ::selvedge::Hold<LoomAgentRow>> LoomAgent<S, R> {
        #[inline]
        const fn of(row: R) -> Self {
            Self {
                row,
                state: ::core::marker::PhantomData,
            }
        }
        /// `name` on the wire.
        #[must_use]
        pub fn name(&self) -> &ResourceName {
            &self.row.name
        }
        /// The generation of the spec that the controller last applied.
        #[must_use]
        pub fn observed_generation(&self) -> ::core::primitive::i64 {
            self.row.observed_generation
        }
        /// Borrows the stored data.
        #[must_use]
        pub fn row(&self) -> &LoomAgentRow {
            &self.row
        }
        /// Converts to the enum over all states.
        pub fn into_any(self) -> AnyLoomAgent<R> {
            AnyLoomAgent::of(self.row)
        }
    }
    ::selvedge::__private::typed_row! {
        LoomAgent < LoomAgentRow, AnyLoomAgent, State >
    }
    /// A `LoomAgent` in any state. It owns its row; [`AnyLoomAgentMut`] borrows the row from a store.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    #[must_use]
    pub enum AnyLoomAgent<R = ::selvedge::__private::Box<LoomAgentRow>> {
        /// Applied; the spec check is not finished yet.
        Pending(LoomAgent<Pending, R>),
        /// A row in `Running`.
        Running(LoomAgent<Running, R>),
        /// The spec check rejected this generation.
        Refused(LoomAgent<Refused, R>),
        /// The child Deployment is unavailable.
        Degraded(LoomAgent<Degraded, R>),
        /// A row in `Completed`.
        Completed(LoomAgent<Completed, R>),
        /// A row in `Failed`.
        Failed(LoomAgent<Failed, R>),
    }
    /// A `LoomAgent` in any state, borrowed from its store.
    pub type AnyLoomAgentMut<'a> = AnyLoomAgent<&'a mut LoomAgentRow>;
    ::selvedge::__private::any_state! {
        AnyLoomAgent < LoomAgent, LoomAgentRow, LoomAgentState > name : & ResourceName {
        Pending Pending, Running Running, Refused Refused, Degraded Degraded, Completed
        Completed, Failed Failed, }
    }
    /// A state of `LoomAgent` as a type. Sealed.
    pub trait State: __sealed::State {
        /// The state as a value.
        const STATE: LoomAgentState;
    }
    /// Applied; the spec check is not finished yet.
    ///
    /// The state `Pending` of `LoomAgent` as a type.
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
        const STATE: LoomAgentState = LoomAgentState::Pending;
    }
    /// The state `Running` of `LoomAgent` as a type.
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
        const STATE: LoomAgentState = LoomAgentState::Running;
    }
    /// The spec check rejected this generation.
    ///
    /// The state `Refused` of `LoomAgent` as a type.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy
    )]
    pub struct Refused;
    #[automatically_derived]
    impl ::core::cmp::Eq for Refused {}
    impl State for Refused {
        const STATE: LoomAgentState = LoomAgentState::Refused;
    }
    /// The child Deployment is unavailable.
    ///
    /// The state `Degraded` of `LoomAgent` as a type.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy
    )]
    pub struct Degraded;
    #[automatically_derived]
    impl ::core::cmp::Eq for Degraded {}
    impl State for Degraded {
        const STATE: LoomAgentState = LoomAgentState::Degraded;
    }
    /// The state `Completed` of `LoomAgent` as a type.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy
    )]
    pub struct Completed;
    #[automatically_derived]
    impl ::core::cmp::Eq for Completed {}
    impl State for Completed {
        const STATE: LoomAgentState = LoomAgentState::Completed;
    }
    /// The state `Failed` of `LoomAgent` as a type.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::marker::Copy
    )]
    pub struct Failed;
    #[automatically_derived]
    impl ::core::cmp::Eq for Failed {}
    impl State for Failed {
        const STATE: LoomAgentState = LoomAgentState::Failed;
    }
    #[doc(hidden)]
    mod __sealed {
        pub trait State {}
        impl State for super::Pending {}
        impl State for super::Running {}
        impl State for super::Refused {}
        impl State for super::Degraded {}
        impl State for super::Completed {}
        impl State for super::Failed {}
    }
    /// The outcomes of commands in the state `Pending`.
    pub mod pending {
        /// Applies a generation of the spec: creates the LoomAgent, or sends it back to Pending.
        ///
        /// The accepting outcomes of `ApplyLoomAgent` in `Pending`, `Running`, `Refused`, `Degraded`, `Completed` and `Failed`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum ApplyLoomAgentOutcome<
            S,
            R = ::selvedge::__private::Box<super::LoomAgentRow>,
        > {
            /// `unchanged`: changes nothing.
            Unchanged {
                /// The row after the command.
                loom_agent: super::LoomAgent<S, R>,
            },
            /// `respecified`: moves to `Pending` (`respecify`).
            Respecified {
                /// The row after the command.
                loom_agent: super::LoomAgent<super::Pending, R>,
                /// The emitted event.
                event: super::LoomAgentApplied,
            },
        }
        #[automatically_derived]
        impl<S: ::core::cmp::Eq, R: ::core::cmp::Eq> ::core::cmp::Eq
        for ApplyLoomAgentOutcome<S, R> {}
        /// Deletes the LoomAgent; no view shows it afterwards.
        ///
        /// The accepting outcomes of `DeleteLoomAgent` in `Pending`, `Running`, `Refused`, `Degraded`, `Completed` and `Failed`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum DeleteLoomAgentOutcome {
            /// `deleted`: deletes the row.
            Deleted {
                /// The emitted event.
                event: super::LoomAgentDeleted,
            },
        }
        #[automatically_derived]
        impl ::core::cmp::Eq for DeleteLoomAgentOutcome {}
        /// Reports the result of checking a generation's spec.
        ///
        /// The accepting outcomes of `RecordCheck` in `Pending`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum RecordCheckOutcome<
            R = ::selvedge::__private::Box<super::LoomAgentRow>,
        > {
            /// `running`: moves to `Running` (`run`).
            Running {
                /// The row after the command.
                loom_agent: super::LoomAgent<super::Running, R>,
                /// The emitted event.
                event: super::LoomAgentRunning,
            },
            /// `refused`: moves to `Refused` (`refuse`).
            Refused {
                /// The row after the command.
                loom_agent: super::LoomAgent<super::Refused, R>,
                /// The emitted event.
                event: super::LoomAgentRefused,
            },
        }
        #[automatically_derived]
        impl<R: ::core::cmp::Eq> ::core::cmp::Eq for RecordCheckOutcome<R> {}
    }
    /// The outcomes of commands in the state `Running`.
    pub mod running {
        pub use super::pending::ApplyLoomAgentOutcome;
        pub use super::pending::DeleteLoomAgentOutcome;
        /// Reports the availability of the child Deployment.
        ///
        /// The accepting outcomes of `ObserveDeployment` in `Running`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum ObserveDeploymentOutcome<
            R = ::selvedge::__private::Box<super::LoomAgentRow>,
        > {
            /// `degraded`: moves to `Degraded` (`degrade`).
            Degraded {
                /// The row after the command.
                loom_agent: super::LoomAgent<super::Degraded, R>,
                /// The emitted event.
                event: super::LoomAgentDegraded,
            },
            /// `still-running`: moves to `Running` (`observe-running`).
            StillRunning {
                /// The row after the command.
                loom_agent: super::LoomAgent<super::Running, R>,
                /// The emitted event.
                event: super::LoomAgentObserved,
            },
        }
        #[automatically_derived]
        impl<R: ::core::cmp::Eq> ::core::cmp::Eq for ObserveDeploymentOutcome<R> {}
        /// Reports the phase of the child Job's run and, if it has ended, its result.
        ///
        /// The accepting outcomes of `ObserveRun` in `Running`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum ObserveRunOutcome<R = ::selvedge::__private::Box<super::LoomAgentRow>> {
            /// `still-active`: moves to `Running` (`observe-running`).
            StillActive {
                /// The row after the command.
                loom_agent: super::LoomAgent<super::Running, R>,
                /// The emitted event.
                event: super::LoomAgentRunObserved,
            },
            /// `completed`: moves to `Completed` (`complete`).
            Completed {
                /// The row after the command.
                loom_agent: super::LoomAgent<super::Completed, R>,
                /// The emitted event.
                event: super::LoomAgentCompleted,
            },
            /// `failed`: moves to `Failed` (`fail`).
            Failed {
                /// The row after the command.
                loom_agent: super::LoomAgent<super::Failed, R>,
                /// The emitted event.
                event: super::LoomAgentFailed,
            },
        }
        #[automatically_derived]
        impl<R: ::core::cmp::Eq> ::core::cmp::Eq for ObserveRunOutcome<R> {}
        /// Reports one run of a schedule; the LoomAgent keeps running.
        ///
        /// The accepting outcomes of `ObserveScheduledRun` in `Running`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum ObserveScheduledRunOutcome<
            S,
            R = ::selvedge::__private::Box<super::LoomAgentRow>,
        > {
            /// `last-run-succeeded`: moves to `Running` (`observe-running`).
            LastRunSucceeded {
                /// The row after the command.
                loom_agent: super::LoomAgent<super::Running, R>,
                /// The emitted event.
                event: super::LoomAgentLastRunObserved,
            },
            /// `last-run-failed`: moves to `Running` (`observe-running`).
            LastRunFailed {
                /// The row after the command.
                loom_agent: super::LoomAgent<super::Running, R>,
                /// The emitted event.
                event: super::LoomAgentLastRunObserved,
            },
            /// `run-active`: changes nothing.
            RunActive {
                /// The row after the command.
                loom_agent: super::LoomAgent<S, R>,
            },
        }
        #[automatically_derived]
        impl<S: ::core::cmp::Eq, R: ::core::cmp::Eq> ::core::cmp::Eq
        for ObserveScheduledRunOutcome<S, R> {}
    }
    /// The outcomes of commands in the state `Refused`.
    pub mod refused {
        pub use super::pending::ApplyLoomAgentOutcome;
        pub use super::pending::DeleteLoomAgentOutcome;
    }
    /// The outcomes of commands in the state `Degraded`.
    pub mod degraded {
        pub use super::pending::ApplyLoomAgentOutcome;
        pub use super::pending::DeleteLoomAgentOutcome;
        /// Reports the availability of the child Deployment.
        ///
        /// The accepting outcomes of `ObserveDeployment` in `Degraded`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum ObserveDeploymentOutcome<
            R = ::selvedge::__private::Box<super::LoomAgentRow>,
        > {
            /// `recovered`: moves to `Running` (`recover`).
            Recovered {
                /// The row after the command.
                loom_agent: super::LoomAgent<super::Running, R>,
                /// The emitted event.
                event: super::LoomAgentRecovered,
            },
            /// `still-degraded`: moves to `Degraded` (`observe-degraded`).
            StillDegraded {
                /// The row after the command.
                loom_agent: super::LoomAgent<super::Degraded, R>,
                /// The emitted event.
                event: super::LoomAgentObserved,
            },
        }
        #[automatically_derived]
        impl<R: ::core::cmp::Eq> ::core::cmp::Eq for ObserveDeploymentOutcome<R> {}
    }
    /// The outcomes of commands in the state `Completed`.
    pub mod completed {
        pub use super::pending::ApplyLoomAgentOutcome;
        pub use super::pending::DeleteLoomAgentOutcome;
        /// Reports the phase of the child Job's run and, if it has ended, its result.
        ///
        /// The accepting outcomes of `ObserveRun` in `Completed` and `Failed`.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum ObserveRunOutcome<
            S,
            R = ::selvedge::__private::Box<super::LoomAgentRow>,
        > {
            /// `finished`: changes nothing.
            Finished {
                /// The row after the command.
                loom_agent: super::LoomAgent<S, R>,
            },
        }
        #[automatically_derived]
        impl<S: ::core::cmp::Eq, R: ::core::cmp::Eq> ::core::cmp::Eq
        for ObserveRunOutcome<S, R> {}
    }
    /// The outcomes of commands in the state `Failed`.
    pub mod failed {
        pub use super::pending::ApplyLoomAgentOutcome;
        pub use super::pending::DeleteLoomAgentOutcome;
        pub use super::completed::ObserveRunOutcome;
    }
    /// Commands and their outcomes if there is no `LoomAgent` with the key.
    pub mod absent {
        /// Applies a generation of the spec: creates the LoomAgent, or sends it back to Pending.
        ///
        /// The accepting outcomes of `ApplyLoomAgent` if there is no row.
        #[derive(::core::clone::Clone, ::core::fmt::Debug, ::core::cmp::PartialEq)]
        #[must_use]
        pub enum ApplyLoomAgentOutcome {
            /// `created`: creates the `LoomAgent`.
            Created {
                /// The row after the command.
                loom_agent: super::LoomAgent<super::Pending>,
                /// The emitted event.
                event: super::LoomAgentApplied,
            },
        }
        #[automatically_derived]
        impl ::core::cmp::Eq for ApplyLoomAgentOutcome {}
        /// Applies a generation of the spec: creates the LoomAgent, or sends it back to Pending.
        ///
        /// Executes `ApplyLoomAgent` if there is no row. The first outcome whose guard holds gives the result:
        ///
        /// - `created`, `absent`: `Pending`
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn apply_loom_agent(input: super::ApplyLoomAgent) -> ApplyLoomAgentOutcome {
            {
                let (row, event) = input.answer_created();
                ApplyLoomAgentOutcome::Created {
                    loom_agent: super::LoomAgent::of(
                        ::selvedge::__private::Box::new(row),
                    ),
                    event,
                }
            }
        }
    }
    /// A state in which `ApplyLoomAgent` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`ApplyLoomAgent` is not a legal command in state `{Self}`",
        note = "`ApplyLoomAgent` is legal in `Pending`, `Running`, `Refused`, `Degraded`, `Completed` and `Failed`, and where there is no row yet"
    )]
    pub trait AcceptsApplyLoomAgent: State {}
    impl AcceptsApplyLoomAgent for Pending {}
    impl AcceptsApplyLoomAgent for Running {}
    impl AcceptsApplyLoomAgent for Refused {}
    impl AcceptsApplyLoomAgent for Degraded {}
    impl AcceptsApplyLoomAgent for Completed {}
    impl AcceptsApplyLoomAgent for Failed {}
    /// A state in which `DeleteLoomAgent` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`DeleteLoomAgent` is not a legal command in state `{Self}`",
        note = "`DeleteLoomAgent` is legal in `Pending`, `Running`, `Refused`, `Degraded`, `Completed` and `Failed`"
    )]
    pub trait AcceptsDeleteLoomAgent: State {}
    impl AcceptsDeleteLoomAgent for Pending {}
    impl AcceptsDeleteLoomAgent for Running {}
    impl AcceptsDeleteLoomAgent for Refused {}
    impl AcceptsDeleteLoomAgent for Degraded {}
    impl AcceptsDeleteLoomAgent for Completed {}
    impl AcceptsDeleteLoomAgent for Failed {}
    /// A state in which `RecordCheck` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`RecordCheck` is not a legal command in state `{Self}`",
        note = "`RecordCheck` is legal in `Pending`"
    )]
    pub trait AcceptsRecordCheck: State {}
    impl AcceptsRecordCheck for Pending {}
    /// A state in which `ObserveDeployment` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`ObserveDeployment` is not a legal command in state `{Self}`",
        note = "`ObserveDeployment` is legal in `Running` and `Degraded`"
    )]
    pub trait AcceptsObserveDeployment: State {}
    impl AcceptsObserveDeployment for Running {}
    impl AcceptsObserveDeployment for Degraded {}
    /// A state in which `ObserveRun` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`ObserveRun` is not a legal command in state `{Self}`",
        note = "`ObserveRun` is legal in `Running`, `Completed` and `Failed`"
    )]
    pub trait AcceptsObserveRun: State {}
    impl AcceptsObserveRun for Running {}
    impl AcceptsObserveRun for Completed {}
    impl AcceptsObserveRun for Failed {}
    /// A state in which `ObserveScheduledRun` is a legal command.
    #[diagnostic::on_unimplemented(
        message = "`ObserveScheduledRun` is not a legal command in state `{Self}`",
        note = "`ObserveScheduledRun` is legal in `Running`"
    )]
    pub trait AcceptsObserveScheduledRun: State {}
    impl AcceptsObserveScheduledRun for Running {}
    /// A state from which a declared move of `LoomAgent` leads to `T`.
    #[diagnostic::on_unimplemented(
        message = "`{Self}` may not become `{T}`",
        label = "no declared move leads there"
    )]
    pub trait MayBecome<T: State>: State {}
    impl MayBecome<Pending> for Pending {}
    impl MayBecome<Running> for Pending {}
    impl MayBecome<Refused> for Pending {}
    impl MayBecome<Pending> for Running {}
    impl MayBecome<Running> for Running {}
    impl MayBecome<Degraded> for Running {}
    impl MayBecome<Completed> for Running {}
    impl MayBecome<Failed> for Running {}
    impl MayBecome<Pending> for Refused {}
    impl MayBecome<Pending> for Degraded {}
    impl MayBecome<Running> for Degraded {}
    impl MayBecome<Degraded> for Degraded {}
    impl MayBecome<Pending> for Completed {}
    impl MayBecome<Pending> for Failed {}
    #[doc(hidden)]
    #[allow(dead_code)]
    pub mod __illegal {
        #[diagnostic::on_unimplemented(
            message = "`ObserveDeployment` is not a legal command in state `Pending`",
            label = "in state `Pending`, `ObserveDeployment` can only be rejected",
            note = "`ObserveDeployment` is legal in `Running` and `Degraded`",
            note = "legal commands in `Pending`: `ApplyLoomAgent`, `DeleteLoomAgent` and `RecordCheck`"
        )]
        pub trait ObserveDeploymentInPending {}
        #[diagnostic::on_unimplemented(
            message = "`ObserveRun` is not a legal command in state `Pending`",
            label = "in state `Pending`, `ObserveRun` can only be rejected",
            note = "`ObserveRun` is legal in `Running`, `Completed` and `Failed`",
            note = "legal commands in `Pending`: `ApplyLoomAgent`, `DeleteLoomAgent` and `RecordCheck`"
        )]
        pub trait ObserveRunInPending {}
        #[diagnostic::on_unimplemented(
            message = "`ObserveScheduledRun` is not a legal command in state `Pending`",
            label = "in state `Pending`, `ObserveScheduledRun` can only be rejected",
            note = "`ObserveScheduledRun` is legal in `Running`",
            note = "legal commands in `Pending`: `ApplyLoomAgent`, `DeleteLoomAgent` and `RecordCheck`"
        )]
        pub trait ObserveScheduledRunInPending {}
        #[diagnostic::on_unimplemented(
            message = "`degrade` is not a legal move from `Pending`",
            label = "`degrade` does not start in `Pending`",
            note = "`degrade` leads from `Running` to `Degraded`",
            note = "legal moves from `Pending`: `run`, `refuse` and `respecify`"
        )]
        pub trait DegradeFromPending {}
        #[diagnostic::on_unimplemented(
            message = "`recover` is not a legal move from `Pending`",
            label = "`recover` does not start in `Pending`",
            note = "`recover` leads from `Degraded` to `Running`",
            note = "legal moves from `Pending`: `run`, `refuse` and `respecify`"
        )]
        pub trait RecoverFromPending {}
        #[diagnostic::on_unimplemented(
            message = "`observe_running` is not a legal move from `Pending`",
            label = "`observe_running` does not start in `Pending`",
            note = "`observe_running` leads from `Running` to `Running`",
            note = "legal moves from `Pending`: `run`, `refuse` and `respecify`"
        )]
        pub trait ObserveRunningFromPending {}
        #[diagnostic::on_unimplemented(
            message = "`observe_degraded` is not a legal move from `Pending`",
            label = "`observe_degraded` does not start in `Pending`",
            note = "`observe_degraded` leads from `Degraded` to `Degraded`",
            note = "legal moves from `Pending`: `run`, `refuse` and `respecify`"
        )]
        pub trait ObserveDegradedFromPending {}
        #[diagnostic::on_unimplemented(
            message = "`complete` is not a legal move from `Pending`",
            label = "`complete` does not start in `Pending`",
            note = "`complete` leads from `Running` to `Completed`",
            note = "legal moves from `Pending`: `run`, `refuse` and `respecify`"
        )]
        pub trait CompleteFromPending {}
        #[diagnostic::on_unimplemented(
            message = "`fail` is not a legal move from `Pending`",
            label = "`fail` does not start in `Pending`",
            note = "`fail` leads from `Running` to `Failed`",
            note = "legal moves from `Pending`: `run`, `refuse` and `respecify`"
        )]
        pub trait FailFromPending {}
        #[diagnostic::on_unimplemented(
            message = "`RecordCheck` is not a legal command in state `Running`",
            label = "in state `Running`, `RecordCheck` can only be rejected",
            note = "`RecordCheck` is legal in `Pending`",
            note = "legal commands in `Running`: `ApplyLoomAgent`, `DeleteLoomAgent`, `ObserveDeployment`, `ObserveRun` and `ObserveScheduledRun`"
        )]
        pub trait RecordCheckInRunning {}
        #[diagnostic::on_unimplemented(
            message = "`run` is not a legal move from `Running`",
            label = "`run` does not start in `Running`",
            note = "`run` leads from `Pending` to `Running`",
            note = "legal moves from `Running`: `degrade`, `observe_running`, `complete`, `fail` and `respecify`"
        )]
        pub trait RunFromRunning {}
        #[diagnostic::on_unimplemented(
            message = "`refuse` is not a legal move from `Running`",
            label = "`refuse` does not start in `Running`",
            note = "`refuse` leads from `Pending` to `Refused`",
            note = "legal moves from `Running`: `degrade`, `observe_running`, `complete`, `fail` and `respecify`"
        )]
        pub trait RefuseFromRunning {}
        #[diagnostic::on_unimplemented(
            message = "`recover` is not a legal move from `Running`",
            label = "`recover` does not start in `Running`",
            note = "`recover` leads from `Degraded` to `Running`",
            note = "legal moves from `Running`: `degrade`, `observe_running`, `complete`, `fail` and `respecify`"
        )]
        pub trait RecoverFromRunning {}
        #[diagnostic::on_unimplemented(
            message = "`observe_degraded` is not a legal move from `Running`",
            label = "`observe_degraded` does not start in `Running`",
            note = "`observe_degraded` leads from `Degraded` to `Degraded`",
            note = "legal moves from `Running`: `degrade`, `observe_running`, `complete`, `fail` and `respecify`"
        )]
        pub trait ObserveDegradedFromRunning {}
        #[diagnostic::on_unimplemented(
            message = "`RecordCheck` is not a legal command in state `Refused`",
            label = "in state `Refused`, `RecordCheck` can only be rejected",
            note = "`RecordCheck` is legal in `Pending`",
            note = "legal commands in `Refused`: `ApplyLoomAgent` and `DeleteLoomAgent`"
        )]
        pub trait RecordCheckInRefused {}
        #[diagnostic::on_unimplemented(
            message = "`ObserveDeployment` is not a legal command in state `Refused`",
            label = "in state `Refused`, `ObserveDeployment` can only be rejected",
            note = "`ObserveDeployment` is legal in `Running` and `Degraded`",
            note = "legal commands in `Refused`: `ApplyLoomAgent` and `DeleteLoomAgent`"
        )]
        pub trait ObserveDeploymentInRefused {}
        #[diagnostic::on_unimplemented(
            message = "`ObserveRun` is not a legal command in state `Refused`",
            label = "in state `Refused`, `ObserveRun` can only be rejected",
            note = "`ObserveRun` is legal in `Running`, `Completed` and `Failed`",
            note = "legal commands in `Refused`: `ApplyLoomAgent` and `DeleteLoomAgent`"
        )]
        pub trait ObserveRunInRefused {}
        #[diagnostic::on_unimplemented(
            message = "`ObserveScheduledRun` is not a legal command in state `Refused`",
            label = "in state `Refused`, `ObserveScheduledRun` can only be rejected",
            note = "`ObserveScheduledRun` is legal in `Running`",
            note = "legal commands in `Refused`: `ApplyLoomAgent` and `DeleteLoomAgent`"
        )]
        pub trait ObserveScheduledRunInRefused {}
        #[diagnostic::on_unimplemented(
            message = "`run` is not a legal move from `Refused`",
            label = "`run` does not start in `Refused`",
            note = "`run` leads from `Pending` to `Running`",
            note = "legal moves from `Refused`: `respecify`"
        )]
        pub trait RunFromRefused {}
        #[diagnostic::on_unimplemented(
            message = "`refuse` is not a legal move from `Refused`",
            label = "`refuse` does not start in `Refused`",
            note = "`refuse` leads from `Pending` to `Refused`",
            note = "legal moves from `Refused`: `respecify`"
        )]
        pub trait RefuseFromRefused {}
        #[diagnostic::on_unimplemented(
            message = "`degrade` is not a legal move from `Refused`",
            label = "`degrade` does not start in `Refused`",
            note = "`degrade` leads from `Running` to `Degraded`",
            note = "legal moves from `Refused`: `respecify`"
        )]
        pub trait DegradeFromRefused {}
        #[diagnostic::on_unimplemented(
            message = "`recover` is not a legal move from `Refused`",
            label = "`recover` does not start in `Refused`",
            note = "`recover` leads from `Degraded` to `Running`",
            note = "legal moves from `Refused`: `respecify`"
        )]
        pub trait RecoverFromRefused {}
        #[diagnostic::on_unimplemented(
            message = "`observe_running` is not a legal move from `Refused`",
            label = "`observe_running` does not start in `Refused`",
            note = "`observe_running` leads from `Running` to `Running`",
            note = "legal moves from `Refused`: `respecify`"
        )]
        pub trait ObserveRunningFromRefused {}
        #[diagnostic::on_unimplemented(
            message = "`observe_degraded` is not a legal move from `Refused`",
            label = "`observe_degraded` does not start in `Refused`",
            note = "`observe_degraded` leads from `Degraded` to `Degraded`",
            note = "legal moves from `Refused`: `respecify`"
        )]
        pub trait ObserveDegradedFromRefused {}
        #[diagnostic::on_unimplemented(
            message = "`complete` is not a legal move from `Refused`",
            label = "`complete` does not start in `Refused`",
            note = "`complete` leads from `Running` to `Completed`",
            note = "legal moves from `Refused`: `respecify`"
        )]
        pub trait CompleteFromRefused {}
        #[diagnostic::on_unimplemented(
            message = "`fail` is not a legal move from `Refused`",
            label = "`fail` does not start in `Refused`",
            note = "`fail` leads from `Running` to `Failed`",
            note = "legal moves from `Refused`: `respecify`"
        )]
        pub trait FailFromRefused {}
        #[diagnostic::on_unimplemented(
            message = "`RecordCheck` is not a legal command in state `Degraded`",
            label = "in state `Degraded`, `RecordCheck` can only be rejected",
            note = "`RecordCheck` is legal in `Pending`",
            note = "legal commands in `Degraded`: `ApplyLoomAgent`, `DeleteLoomAgent` and `ObserveDeployment`"
        )]
        pub trait RecordCheckInDegraded {}
        #[diagnostic::on_unimplemented(
            message = "`ObserveRun` is not a legal command in state `Degraded`",
            label = "in state `Degraded`, `ObserveRun` can only be rejected",
            note = "`ObserveRun` is legal in `Running`, `Completed` and `Failed`",
            note = "legal commands in `Degraded`: `ApplyLoomAgent`, `DeleteLoomAgent` and `ObserveDeployment`"
        )]
        pub trait ObserveRunInDegraded {}
        #[diagnostic::on_unimplemented(
            message = "`ObserveScheduledRun` is not a legal command in state `Degraded`",
            label = "in state `Degraded`, `ObserveScheduledRun` can only be rejected",
            note = "`ObserveScheduledRun` is legal in `Running`",
            note = "legal commands in `Degraded`: `ApplyLoomAgent`, `DeleteLoomAgent` and `ObserveDeployment`"
        )]
        pub trait ObserveScheduledRunInDegraded {}
        #[diagnostic::on_unimplemented(
            message = "`run` is not a legal move from `Degraded`",
            label = "`run` does not start in `Degraded`",
            note = "`run` leads from `Pending` to `Running`",
            note = "legal moves from `Degraded`: `recover`, `observe_degraded` and `respecify`"
        )]
        pub trait RunFromDegraded {}
        #[diagnostic::on_unimplemented(
            message = "`refuse` is not a legal move from `Degraded`",
            label = "`refuse` does not start in `Degraded`",
            note = "`refuse` leads from `Pending` to `Refused`",
            note = "legal moves from `Degraded`: `recover`, `observe_degraded` and `respecify`"
        )]
        pub trait RefuseFromDegraded {}
        #[diagnostic::on_unimplemented(
            message = "`degrade` is not a legal move from `Degraded`",
            label = "`degrade` does not start in `Degraded`",
            note = "`degrade` leads from `Running` to `Degraded`",
            note = "legal moves from `Degraded`: `recover`, `observe_degraded` and `respecify`"
        )]
        pub trait DegradeFromDegraded {}
        #[diagnostic::on_unimplemented(
            message = "`observe_running` is not a legal move from `Degraded`",
            label = "`observe_running` does not start in `Degraded`",
            note = "`observe_running` leads from `Running` to `Running`",
            note = "legal moves from `Degraded`: `recover`, `observe_degraded` and `respecify`"
        )]
        pub trait ObserveRunningFromDegraded {}
        #[diagnostic::on_unimplemented(
            message = "`complete` is not a legal move from `Degraded`",
            label = "`complete` does not start in `Degraded`",
            note = "`complete` leads from `Running` to `Completed`",
            note = "legal moves from `Degraded`: `recover`, `observe_degraded` and `respecify`"
        )]
        pub trait CompleteFromDegraded {}
        #[diagnostic::on_unimplemented(
            message = "`fail` is not a legal move from `Degraded`",
            label = "`fail` does not start in `Degraded`",
            note = "`fail` leads from `Running` to `Failed`",
            note = "legal moves from `Degraded`: `recover`, `observe_degraded` and `respecify`"
        )]
        pub trait FailFromDegraded {}
        #[diagnostic::on_unimplemented(
            message = "`RecordCheck` is not a legal command in state `Completed`",
            label = "in state `Completed`, `RecordCheck` can only be rejected",
            note = "`RecordCheck` is legal in `Pending`",
            note = "legal commands in `Completed`: `ApplyLoomAgent`, `DeleteLoomAgent` and `ObserveRun`"
        )]
        pub trait RecordCheckInCompleted {}
        #[diagnostic::on_unimplemented(
            message = "`ObserveDeployment` is not a legal command in state `Completed`",
            label = "in state `Completed`, `ObserveDeployment` can only be rejected",
            note = "`ObserveDeployment` is legal in `Running` and `Degraded`",
            note = "legal commands in `Completed`: `ApplyLoomAgent`, `DeleteLoomAgent` and `ObserveRun`"
        )]
        pub trait ObserveDeploymentInCompleted {}
        #[diagnostic::on_unimplemented(
            message = "`ObserveScheduledRun` is not a legal command in state `Completed`",
            label = "in state `Completed`, `ObserveScheduledRun` can only be rejected",
            note = "`ObserveScheduledRun` is legal in `Running`",
            note = "legal commands in `Completed`: `ApplyLoomAgent`, `DeleteLoomAgent` and `ObserveRun`"
        )]
        pub trait ObserveScheduledRunInCompleted {}
        #[diagnostic::on_unimplemented(
            message = "`run` is not a legal move from `Completed`",
            label = "`run` does not start in `Completed`",
            note = "`run` leads from `Pending` to `Running`",
            note = "legal moves from `Completed`: `respecify`"
        )]
        pub trait RunFromCompleted {}
        #[diagnostic::on_unimplemented(
            message = "`refuse` is not a legal move from `Completed`",
            label = "`refuse` does not start in `Completed`",
            note = "`refuse` leads from `Pending` to `Refused`",
            note = "legal moves from `Completed`: `respecify`"
        )]
        pub trait RefuseFromCompleted {}
        #[diagnostic::on_unimplemented(
            message = "`degrade` is not a legal move from `Completed`",
            label = "`degrade` does not start in `Completed`",
            note = "`degrade` leads from `Running` to `Degraded`",
            note = "legal moves from `Completed`: `respecify`"
        )]
        pub trait DegradeFromCompleted {}
        #[diagnostic::on_unimplemented(
            message = "`recover` is not a legal move from `Completed`",
            label = "`recover` does not start in `Completed`",
            note = "`recover` leads from `Degraded` to `Running`",
            note = "legal moves from `Completed`: `respecify`"
        )]
        pub trait RecoverFromCompleted {}
        #[diagnostic::on_unimplemented(
            message = "`observe_running` is not a legal move from `Completed`",
            label = "`observe_running` does not start in `Completed`",
            note = "`observe_running` leads from `Running` to `Running`",
            note = "legal moves from `Completed`: `respecify`"
        )]
        pub trait ObserveRunningFromCompleted {}
        #[diagnostic::on_unimplemented(
            message = "`observe_degraded` is not a legal move from `Completed`",
            label = "`observe_degraded` does not start in `Completed`",
            note = "`observe_degraded` leads from `Degraded` to `Degraded`",
            note = "legal moves from `Completed`: `respecify`"
        )]
        pub trait ObserveDegradedFromCompleted {}
        #[diagnostic::on_unimplemented(
            message = "`complete` is not a legal move from `Completed`",
            label = "`complete` does not start in `Completed`",
            note = "`complete` leads from `Running` to `Completed`",
            note = "legal moves from `Completed`: `respecify`"
        )]
        pub trait CompleteFromCompleted {}
        #[diagnostic::on_unimplemented(
            message = "`fail` is not a legal move from `Completed`",
            label = "`fail` does not start in `Completed`",
            note = "`fail` leads from `Running` to `Failed`",
            note = "legal moves from `Completed`: `respecify`"
        )]
        pub trait FailFromCompleted {}
        #[diagnostic::on_unimplemented(
            message = "`RecordCheck` is not a legal command in state `Failed`",
            label = "in state `Failed`, `RecordCheck` can only be rejected",
            note = "`RecordCheck` is legal in `Pending`",
            note = "legal commands in `Failed`: `ApplyLoomAgent`, `DeleteLoomAgent` and `ObserveRun`"
        )]
        pub trait RecordCheckInFailed {}
        #[diagnostic::on_unimplemented(
            message = "`ObserveDeployment` is not a legal command in state `Failed`",
            label = "in state `Failed`, `ObserveDeployment` can only be rejected",
            note = "`ObserveDeployment` is legal in `Running` and `Degraded`",
            note = "legal commands in `Failed`: `ApplyLoomAgent`, `DeleteLoomAgent` and `ObserveRun`"
        )]
        pub trait ObserveDeploymentInFailed {}
        #[diagnostic::on_unimplemented(
            message = "`ObserveScheduledRun` is not a legal command in state `Failed`",
            label = "in state `Failed`, `ObserveScheduledRun` can only be rejected",
            note = "`ObserveScheduledRun` is legal in `Running`",
            note = "legal commands in `Failed`: `ApplyLoomAgent`, `DeleteLoomAgent` and `ObserveRun`"
        )]
        pub trait ObserveScheduledRunInFailed {}
        #[diagnostic::on_unimplemented(
            message = "`run` is not a legal move from `Failed`",
            label = "`run` does not start in `Failed`",
            note = "`run` leads from `Pending` to `Running`",
            note = "legal moves from `Failed`: `respecify`"
        )]
        pub trait RunFromFailed {}
        #[diagnostic::on_unimplemented(
            message = "`refuse` is not a legal move from `Failed`",
            label = "`refuse` does not start in `Failed`",
            note = "`refuse` leads from `Pending` to `Refused`",
            note = "legal moves from `Failed`: `respecify`"
        )]
        pub trait RefuseFromFailed {}
        #[diagnostic::on_unimplemented(
            message = "`degrade` is not a legal move from `Failed`",
            label = "`degrade` does not start in `Failed`",
            note = "`degrade` leads from `Running` to `Degraded`",
            note = "legal moves from `Failed`: `respecify`"
        )]
        pub trait DegradeFromFailed {}
        #[diagnostic::on_unimplemented(
            message = "`recover` is not a legal move from `Failed`",
            label = "`recover` does not start in `Failed`",
            note = "`recover` leads from `Degraded` to `Running`",
            note = "legal moves from `Failed`: `respecify`"
        )]
        pub trait RecoverFromFailed {}
        #[diagnostic::on_unimplemented(
            message = "`observe_running` is not a legal move from `Failed`",
            label = "`observe_running` does not start in `Failed`",
            note = "`observe_running` leads from `Running` to `Running`",
            note = "legal moves from `Failed`: `respecify`"
        )]
        pub trait ObserveRunningFromFailed {}
        #[diagnostic::on_unimplemented(
            message = "`observe_degraded` is not a legal move from `Failed`",
            label = "`observe_degraded` does not start in `Failed`",
            note = "`observe_degraded` leads from `Degraded` to `Degraded`",
            note = "legal moves from `Failed`: `respecify`"
        )]
        pub trait ObserveDegradedFromFailed {}
        #[diagnostic::on_unimplemented(
            message = "`complete` is not a legal move from `Failed`",
            label = "`complete` does not start in `Failed`",
            note = "`complete` leads from `Running` to `Completed`",
            note = "legal moves from `Failed`: `respecify`"
        )]
        pub trait CompleteFromFailed {}
        #[diagnostic::on_unimplemented(
            message = "`fail` is not a legal move from `Failed`",
            label = "`fail` does not start in `Failed`",
            note = "`fail` leads from `Running` to `Failed`",
            note = "legal moves from `Failed`: `respecify`"
        )]
        pub trait FailFromFailed {}
    }
    impl<S: AcceptsApplyLoomAgent, R: ::selvedge::Hold<LoomAgentRow>> LoomAgent<S, R> {
        /// Applies a generation of the spec: creates the LoomAgent, or sends it back to Pending.
        ///
        /// Executes `ApplyLoomAgent` in `Pending`, `Running`, `Refused`, `Degraded`, `Completed` and `Failed`. The first outcome whose guard holds gives the result:
        ///
        /// - `stale`, `self.observed_generation > input.generation`: an error
        /// - `unchanged`, `self.observed_generation == input.generation`: the same state
        /// - `respecified`, `otherwise`: `Pending`
        ///
        /// # Errors
        /// The rejection, together with the unchanged row.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn apply_loom_agent(
            mut self,
            input: ApplyLoomAgent,
        ) -> ::core::result::Result<
            pending::ApplyLoomAgentOutcome<S, R>,
            ::selvedge::Rejected<Self, StaleGeneration>,
        > {
            ::selvedge::__private::check_key(&self.row, &input.name, "ApplyLoomAgent");
            if self.row.observed_generation > input.generation {
                ::core::result::Result::Err(::selvedge::Rejected {
                    error: input.answer_stale(&self.row),
                    subject: self,
                })
            } else if self.row.observed_generation == input.generation {
                ::core::result::Result::Ok(pending::ApplyLoomAgentOutcome::Unchanged {
                    loom_agent: self,
                })
            } else {
                let event = input.answer_respecified(&mut self.row);
                ::core::result::Result::Ok(pending::ApplyLoomAgentOutcome::Respecified {
                    loom_agent: LoomAgent::of(self.row),
                    event,
                })
            }
        }
        /// Calls `apply_loom_agent` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_apply_loom_agent(
            self,
            generation_: ::core::primitive::i64,
        ) -> ::core::result::Result<
            pending::ApplyLoomAgentOutcome<S, R>,
            ::selvedge::Rejected<Self, StaleGeneration>,
        > {
            let input = ApplyLoomAgent {
                name: ::core::clone::Clone::clone(&self.row().name),
                generation: generation_,
            };
            self.apply_loom_agent(input)
        }
    }
    impl<S: AcceptsDeleteLoomAgent, R: ::selvedge::Hold<LoomAgentRow>> LoomAgent<S, R> {
        /// Deletes the LoomAgent; no view shows it afterwards.
        ///
        /// Executes `DeleteLoomAgent` in `Pending`, `Running`, `Refused`, `Degraded`, `Completed` and `Failed`. The first outcome whose guard holds gives the result:
        ///
        /// - `deleted`, `otherwise`: no row
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn delete_loom_agent(
            self,
            input: DeleteLoomAgent,
        ) -> pending::DeleteLoomAgentOutcome
        where
            R: ::selvedge::Owned<LoomAgentRow>,
        {
            ::selvedge::__private::check_key(&self.row, &input.name, "DeleteLoomAgent");
            let event = input.answer_deleted();
            pending::DeleteLoomAgentOutcome::Deleted {
                event,
            }
        }
        /// Calls `delete_loom_agent` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_delete_loom_agent(self) -> pending::DeleteLoomAgentOutcome
        where
            R: ::selvedge::Owned<LoomAgentRow>,
        {
            let input = DeleteLoomAgent {
                name: ::core::clone::Clone::clone(&self.row().name),
            };
            self.delete_loom_agent(input)
        }
    }
    impl<S: AcceptsRecordCheck, R: ::selvedge::Hold<LoomAgentRow>> LoomAgent<S, R> {
        /// Reports the result of checking a generation's spec.
        ///
        /// Executes `RecordCheck` in `Pending`. The first outcome whose guard holds gives the result:
        ///
        /// - `stale`, `self.observed_generation != input.generation`: an error
        /// - `running`, `input.exit_code == 0`: `Running`
        /// - `refused`, `otherwise`: `Refused`
        ///
        /// # Errors
        /// The rejection, together with the unchanged row.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn record_check(
            mut self,
            input: RecordCheck,
        ) -> ::core::result::Result<
            pending::RecordCheckOutcome<R>,
            ::selvedge::Rejected<Self, StaleGeneration>,
        > {
            ::selvedge::__private::check_key(&self.row, &input.name, "RecordCheck");
            if self.row.observed_generation != input.generation {
                ::core::result::Result::Err(::selvedge::Rejected {
                    error: input.answer_stale(&self.row),
                    subject: self,
                })
            } else if input.exit_code == 0 {
                let event = input.answer_running(&mut self.row);
                ::core::result::Result::Ok(pending::RecordCheckOutcome::Running {
                    loom_agent: LoomAgent::of(self.row),
                    event,
                })
            } else {
                let event = input.answer_refused(&mut self.row);
                ::core::result::Result::Ok(pending::RecordCheckOutcome::Refused {
                    loom_agent: LoomAgent::of(self.row),
                    event,
                })
            }
        }
        /// Calls `record_check` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_record_check(
            self,
            generation_: ::core::primitive::i64,
            exit_code_: ::core::primitive::i64,
            message_: ::selvedge::__private::String,
            variant_: AgentVariant,
        ) -> ::core::result::Result<
            pending::RecordCheckOutcome<R>,
            ::selvedge::Rejected<Self, StaleGeneration>,
        > {
            let input = RecordCheck {
                name: ::core::clone::Clone::clone(&self.row().name),
                generation: generation_,
                exit_code: exit_code_,
                message: message_,
                variant: variant_,
            };
            self.record_check(input)
        }
    }
    impl<
        S: AcceptsObserveScheduledRun,
        R: ::selvedge::Hold<LoomAgentRow>,
    > LoomAgent<S, R> {
        /// Reports one run of a schedule; the LoomAgent keeps running.
        ///
        /// Executes `ObserveScheduledRun` in `Running`. The first outcome whose guard holds gives the result:
        ///
        /// - `last-run-succeeded`, `self in {Running} && input.phase == Succeeded`: `Running`
        /// - `last-run-failed`, `self in {Running} && input.phase == Failed`: `Running`
        /// - `run-active`, `self in {Running}`: the same state
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn observe_scheduled_run(
            mut self,
            input: ObserveScheduledRun,
        ) -> running::ObserveScheduledRunOutcome<S, R> {
            ::selvedge::__private::check_key(
                &self.row,
                &input.name,
                "ObserveScheduledRun",
            );
            if input.phase == RunPhase::Succeeded {
                let event = input.answer_last_run_succeeded(&mut self.row);
                running::ObserveScheduledRunOutcome::LastRunSucceeded {
                    loom_agent: LoomAgent::of(self.row),
                    event,
                }
            } else if input.phase == RunPhase::Failed {
                let event = input.answer_last_run_failed(&mut self.row);
                running::ObserveScheduledRunOutcome::LastRunFailed {
                    loom_agent: LoomAgent::of(self.row),
                    event,
                }
            } else {
                running::ObserveScheduledRunOutcome::RunActive {
                    loom_agent: self,
                }
            }
        }
        /// Calls `observe_scheduled_run` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_observe_scheduled_run(
            self,
            phase_: RunPhase,
            exit_code_: ::core::option::Option<::core::primitive::i64>,
            finished_at_: ::core::option::Option<::selvedge::Timestamp>,
            reason_: ::core::option::Option<::selvedge::__private::String>,
        ) -> running::ObserveScheduledRunOutcome<S, R> {
            let input = ObserveScheduledRun {
                name: ::core::clone::Clone::clone(&self.row().name),
                phase: phase_,
                exit_code: exit_code_,
                finished_at: finished_at_,
                reason: reason_,
            };
            self.observe_scheduled_run(input)
        }
    }
    impl<R: ::selvedge::Hold<LoomAgentRow>> LoomAgent<Running, R> {
        /// The result of this generation's spec check.
        #[must_use]
        pub fn check(&self) -> &CheckResult {
            ::selvedge::__private::present(self.row.check.as_ref())
        }
        /// `deployment` on the wire; may be absent.
        #[must_use]
        pub fn deployment(&self) -> ::core::option::Option<&DeploymentStatus> {
            self.row.deployment.as_ref()
        }
        /// `variant` on the wire; may be absent.
        #[must_use]
        pub fn variant(&self) -> AgentVariant {
            ::selvedge::__private::present(self.row.variant)
        }
        /// The end of the schedule's last finished run.
        #[must_use]
        pub fn last_run(&self) -> ::core::option::Option<&LastRun> {
            self.row.last_run.as_ref()
        }
        /// Reports the availability of the child Deployment.
        ///
        /// Executes `ObserveDeployment` in `Running`. The first outcome whose guard holds gives the result:
        ///
        /// - `degraded`, `self in {Running} && input.availability == Unavailable`: `Degraded`
        /// - `still-running`, `self in {Running}`: `Running`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn observe_deployment(
            mut self,
            input: ObserveDeployment,
        ) -> running::ObserveDeploymentOutcome<R> {
            ::selvedge::__private::check_key(
                &self.row,
                &input.name,
                "ObserveDeployment",
            );
            if input.availability == DeploymentAvailability::Unavailable {
                let event = input.answer_degraded(&mut self.row);
                running::ObserveDeploymentOutcome::Degraded {
                    loom_agent: LoomAgent::of(self.row),
                    event,
                }
            } else {
                let event = input.answer_still_running(&mut self.row);
                running::ObserveDeploymentOutcome::StillRunning {
                    loom_agent: LoomAgent::of(self.row),
                    event,
                }
            }
        }
        /// Calls `observe_deployment` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_observe_deployment(
            self,
            availability_: DeploymentAvailability,
        ) -> running::ObserveDeploymentOutcome<R> {
            let input = ObserveDeployment {
                name: ::core::clone::Clone::clone(&self.row().name),
                availability: availability_,
            };
            self.observe_deployment(input)
        }
        /// Reports the phase of the child Job's run and, if it has ended, its result.
        ///
        /// Executes `ObserveRun` in `Running`. The first outcome whose guard holds gives the result:
        ///
        /// - `still-active`, `self in {Running} && input.phase == Active`: `Running`
        /// - `completed`, `self in {Running} && input.phase == Succeeded`: `Completed`
        /// - `failed`, `self in {Running} && input.phase == Failed`: `Failed`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn observe_run(
            mut self,
            input: ObserveRun,
        ) -> running::ObserveRunOutcome<R> {
            ::selvedge::__private::check_key(&self.row, &input.name, "ObserveRun");
            if input.phase == RunPhase::Active {
                let event = input.answer_still_active(&mut self.row);
                running::ObserveRunOutcome::StillActive {
                    loom_agent: LoomAgent::of(self.row),
                    event,
                }
            } else if input.phase == RunPhase::Succeeded {
                let event = input.answer_completed(&mut self.row);
                running::ObserveRunOutcome::Completed {
                    loom_agent: LoomAgent::of(self.row),
                    event,
                }
            } else {
                let event = input.answer_failed(&mut self.row);
                running::ObserveRunOutcome::Failed {
                    loom_agent: LoomAgent::of(self.row),
                    event,
                }
            }
        }
        /// Calls `observe_run` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_observe_run(
            self,
            phase_: RunPhase,
            exit_code_: ::core::option::Option<::core::primitive::i64>,
            finished_at_: ::core::option::Option<::selvedge::Timestamp>,
            reason_: ::core::option::Option<::selvedge::__private::String>,
        ) -> running::ObserveRunOutcome<R> {
            let input = ObserveRun {
                name: ::core::clone::Clone::clone(&self.row().name),
                phase: phase_,
                exit_code: exit_code_,
                finished_at: finished_at_,
                reason: reason_,
            };
            self.observe_run(input)
        }
    }
    impl<R: ::selvedge::Hold<LoomAgentRow>> LoomAgent<Refused, R> {
        /// The result of this generation's spec check.
        #[must_use]
        pub fn check(&self) -> &CheckResult {
            ::selvedge::__private::present(self.row.check.as_ref())
        }
        /// `variant` on the wire; may be absent.
        #[must_use]
        pub fn variant(&self) -> AgentVariant {
            ::selvedge::__private::present(self.row.variant)
        }
    }
    impl<R: ::selvedge::Hold<LoomAgentRow>> LoomAgent<Degraded, R> {
        /// The result of this generation's spec check.
        #[must_use]
        pub fn check(&self) -> &CheckResult {
            ::selvedge::__private::present(self.row.check.as_ref())
        }
        /// `deployment` on the wire; may be absent.
        #[must_use]
        pub fn deployment(&self) -> &DeploymentStatus {
            ::selvedge::__private::present(self.row.deployment.as_ref())
        }
        /// `variant` on the wire; may be absent.
        #[must_use]
        pub fn variant(&self) -> AgentVariant {
            ::selvedge::__private::present(self.row.variant)
        }
        /// The end of the schedule's last finished run.
        #[must_use]
        pub fn last_run(&self) -> ::core::option::Option<&LastRun> {
            self.row.last_run.as_ref()
        }
        /// Reports the availability of the child Deployment.
        ///
        /// Executes `ObserveDeployment` in `Degraded`. The first outcome whose guard holds gives the result:
        ///
        /// - `recovered`, `self in {Degraded} && input.availability == Available`: `Running`
        /// - `still-degraded`, `self in {Degraded}`: `Degraded`
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn observe_deployment(
            mut self,
            input: ObserveDeployment,
        ) -> degraded::ObserveDeploymentOutcome<R> {
            ::selvedge::__private::check_key(
                &self.row,
                &input.name,
                "ObserveDeployment",
            );
            if input.availability == DeploymentAvailability::Available {
                let event = input.answer_recovered(&mut self.row);
                degraded::ObserveDeploymentOutcome::Recovered {
                    loom_agent: LoomAgent::of(self.row),
                    event,
                }
            } else {
                let event = input.answer_still_degraded(&mut self.row);
                degraded::ObserveDeploymentOutcome::StillDegraded {
                    loom_agent: LoomAgent::of(self.row),
                    event,
                }
            }
        }
        /// Calls `observe_deployment` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_observe_deployment(
            self,
            availability_: DeploymentAvailability,
        ) -> degraded::ObserveDeploymentOutcome<R> {
            let input = ObserveDeployment {
                name: ::core::clone::Clone::clone(&self.row().name),
                availability: availability_,
            };
            self.observe_deployment(input)
        }
    }
    impl<R: ::selvedge::Hold<LoomAgentRow>> LoomAgent<Completed, R> {
        /// The result of this generation's spec check.
        #[must_use]
        pub fn check(&self) -> &CheckResult {
            ::selvedge::__private::present(self.row.check.as_ref())
        }
        /// `deployment` on the wire; may be absent.
        #[must_use]
        pub fn deployment(&self) -> ::core::option::Option<&DeploymentStatus> {
            self.row.deployment.as_ref()
        }
        /// `variant` on the wire; may be absent.
        #[must_use]
        pub fn variant(&self) -> AgentVariant {
            ::selvedge::__private::present(self.row.variant)
        }
        /// The end of the Job's run.
        #[must_use]
        pub fn run(&self) -> &RunEnd {
            ::selvedge::__private::present(self.row.run.as_ref())
        }
        /// The end of the schedule's last finished run.
        #[must_use]
        pub fn last_run(&self) -> ::core::option::Option<&LastRun> {
            self.row.last_run.as_ref()
        }
        /// Reports the phase of the child Job's run and, if it has ended, its result.
        ///
        /// Executes `ObserveRun` in `Completed`. The first outcome whose guard holds gives the result:
        ///
        /// - `finished`, `self in {Completed, Failed}`: the same state
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn observe_run(
            self,
            input: ObserveRun,
        ) -> completed::ObserveRunOutcome<Completed, R> {
            ::selvedge::__private::check_key(&self.row, &input.name, "ObserveRun");
            completed::ObserveRunOutcome::Finished {
                loom_agent: self,
            }
        }
        /// Calls `observe_run` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_observe_run(
            self,
            phase_: RunPhase,
            exit_code_: ::core::option::Option<::core::primitive::i64>,
            finished_at_: ::core::option::Option<::selvedge::Timestamp>,
            reason_: ::core::option::Option<::selvedge::__private::String>,
        ) -> completed::ObserveRunOutcome<Completed, R> {
            let input = ObserveRun {
                name: ::core::clone::Clone::clone(&self.row().name),
                phase: phase_,
                exit_code: exit_code_,
                finished_at: finished_at_,
                reason: reason_,
            };
            self.observe_run(input)
        }
    }
    impl<R: ::selvedge::Hold<LoomAgentRow>> LoomAgent<Failed, R> {
        /// The result of this generation's spec check.
        #[must_use]
        pub fn check(&self) -> &CheckResult {
            ::selvedge::__private::present(self.row.check.as_ref())
        }
        /// `deployment` on the wire; may be absent.
        #[must_use]
        pub fn deployment(&self) -> ::core::option::Option<&DeploymentStatus> {
            self.row.deployment.as_ref()
        }
        /// `variant` on the wire; may be absent.
        #[must_use]
        pub fn variant(&self) -> AgentVariant {
            ::selvedge::__private::present(self.row.variant)
        }
        /// The end of the Job's run.
        #[must_use]
        pub fn run(&self) -> &RunEnd {
            ::selvedge::__private::present(self.row.run.as_ref())
        }
        /// The end of the schedule's last finished run.
        #[must_use]
        pub fn last_run(&self) -> ::core::option::Option<&LastRun> {
            self.row.last_run.as_ref()
        }
        /// Reports the phase of the child Job's run and, if it has ended, its result.
        ///
        /// Executes `ObserveRun` in `Failed`. The first outcome whose guard holds gives the result:
        ///
        /// - `finished`, `self in {Completed, Failed}`: the same state
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn observe_run(
            self,
            input: ObserveRun,
        ) -> failed::ObserveRunOutcome<Failed, R> {
            ::selvedge::__private::check_key(&self.row, &input.name, "ObserveRun");
            failed::ObserveRunOutcome::Finished {
                loom_agent: self,
            }
        }
        /// Calls `observe_run` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_observe_run(
            self,
            phase_: RunPhase,
            exit_code_: ::core::option::Option<::core::primitive::i64>,
            finished_at_: ::core::option::Option<::selvedge::Timestamp>,
            reason_: ::core::option::Option<::selvedge::__private::String>,
        ) -> failed::ObserveRunOutcome<Failed, R> {
            let input = ObserveRun {
                name: ::core::clone::Clone::clone(&self.row().name),
                phase: phase_,
                exit_code: exit_code_,
                finished_at: finished_at_,
                reason: reason_,
            };
            self.observe_run(input)
        }
    }
    ::selvedge::__private::carrier! {
        LoomAgent < LoomAgentRow, AnyLoomAgent > carry carried carried_mut into_carried
        into_parts
    }
    ::selvedge::__private::reply_from! {
        pending::ApplyLoomAgentOutcome < S, R > { Unchanged => ApplyLoomAgentUnchanged,
        Respecified event LoomAgentApplied => ApplyLoomAgentRespecified, }
    }
    ::selvedge::__private::reply_from! {
        pending::DeleteLoomAgentOutcome { Deleted event LoomAgentDeleted =>
        DeleteLoomAgentDeleted, }
    }
    ::selvedge::__private::reply_from! {
        pending::RecordCheckOutcome < R > { Running event LoomAgentRunning =>
        RecordCheckRunning, Refused event LoomAgentRefused => RecordCheckRefused, }
    }
    ::selvedge::__private::reply_from! {
        running::ObserveDeploymentOutcome < R > { Degraded event LoomAgentDegraded =>
        ObserveDeploymentDegraded, StillRunning event LoomAgentObserved =>
        ObserveDeploymentStillRunning, }
    }
    ::selvedge::__private::reply_from! {
        running::ObserveRunOutcome < R > { StillActive event LoomAgentRunObserved =>
        ObserveRunStillActive, Completed event LoomAgentCompleted => ObserveRunCompleted,
        Failed event LoomAgentFailed => ObserveRunFailed, }
    }
    ::selvedge::__private::reply_from! {
        running::ObserveScheduledRunOutcome < S, R > { LastRunSucceeded event
        LoomAgentLastRunObserved => ObserveScheduledRunLastRunSucceeded, LastRunFailed
        event LoomAgentLastRunObserved => ObserveScheduledRunLastRunFailed, RunActive =>
        ObserveScheduledRunRunActive, }
    }
    ::selvedge::__private::reply_from! {
        degraded::ObserveDeploymentOutcome < R > { Recovered event LoomAgentRecovered =>
        ObserveDeploymentRecovered, StillDegraded event LoomAgentObserved =>
        ObserveDeploymentStillDegraded, }
    }
    ::selvedge::__private::reply_from! {
        completed::ObserveRunOutcome < S, R > { Finished => ObserveRunFinished, }
    }
    ::selvedge::__private::reply_from! {
        absent::ApplyLoomAgentOutcome { Created event LoomAgentApplied =>
        ApplyLoomAgentCreated, }
    }
    ::selvedge::__private::moves! {
        LoomAgent < Pending, LoomAgentRow, LoomAgentState > { #[doc =
        " Moves to `Running` (`run`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Running` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `RecordCheck`"] take_run
        Running Running; #[doc =
        " Moves to `Refused` (`refuse`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Refused` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `RecordCheck`"] take_refuse
        Refused Refused; #[doc =
        " Moves to `Pending` (`respecify`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Pending` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `ApplyLoomAgent`"]
        take_respecify Pending Pending; }
    }
    ::selvedge::__private::moves! {
        LoomAgent < Running, LoomAgentRow, LoomAgentState > { #[doc =
        " Moves to `Degraded` (`degrade`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Degraded` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `ObserveDeployment`"]
        take_degrade Degraded Degraded; #[doc =
        " Moves to `Running` (`observe_running`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Running` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `ObserveDeployment` or `ObserveRun` or `ObserveScheduledRun`"]
        take_observe_running Running Running; #[doc =
        " Moves to `Completed` (`complete`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Completed` has. The error returns the unchanged row."]
        #[deprecated = "no check covers this move without its command: use `ObserveRun`"]
        take_complete Completed Completed; #[doc =
        " Moves to `Failed` (`fail`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Failed` has. The error returns the unchanged row."]
        #[deprecated = "no check covers this move without its command: use `ObserveRun`"]
        take_fail Failed Failed; #[doc =
        " Moves to `Pending` (`respecify`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Pending` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `ApplyLoomAgent`"]
        take_respecify Pending Pending; }
    }
    ::selvedge::__private::moves! {
        LoomAgent < Refused, LoomAgentRow, LoomAgentState > { #[doc =
        " Moves to `Pending` (`respecify`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Pending` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `ApplyLoomAgent`"]
        take_respecify Pending Pending; }
    }
    ::selvedge::__private::moves! {
        LoomAgent < Degraded, LoomAgentRow, LoomAgentState > { #[doc =
        " Moves to `Running` (`recover`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Running` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `ObserveDeployment`"]
        take_recover Running Running; #[doc =
        " Moves to `Degraded` (`observe_degraded`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Degraded` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `ObserveDeployment`"]
        take_observe_degraded Degraded Degraded; #[doc =
        " Moves to `Pending` (`respecify`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Pending` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `ApplyLoomAgent`"]
        take_respecify Pending Pending; }
    }
    ::selvedge::__private::moves! {
        LoomAgent < Completed, LoomAgentRow, LoomAgentState > { #[doc =
        " Moves to `Pending` (`respecify`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Pending` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `ApplyLoomAgent`"]
        take_respecify Pending Pending; }
    }
    ::selvedge::__private::moves! {
        LoomAgent < Failed, LoomAgentRow, LoomAgentState > { #[doc =
        " Moves to `Pending` (`respecify`) without a command: writes no field and emits no event."]
        #[doc = ""] #[doc = " # Errors"] #[doc =
        " If the row lacks what every row in `Pending` has. The error returns the unchanged row."]
        #[deprecated =
        "no check covers this move without its command: use `ApplyLoomAgent`"]
        take_respecify Pending Pending; }
    }
    ::selvedge::__private::illegal! {
        LoomAgent < Pending > { observe_deployment(ObserveDeployment) [Pending :
        __illegal::ObserveDeploymentInPending];
        do_observe_deployment(DeploymentAvailability) [Pending :
        __illegal::ObserveDeploymentInPending]; observe_run(ObserveRun) [Pending :
        __illegal::ObserveRunInPending]; do_observe_run(RunPhase, ::core::option::Option
        < ::core::primitive::i64 >, ::core::option::Option < ::selvedge::Timestamp >,
        ::core::option::Option < ::selvedge::__private::String >) [Pending :
        __illegal::ObserveRunInPending]; observe_scheduled_run(ObserveScheduledRun)
        [Pending : __illegal::ObserveScheduledRunInPending];
        do_observe_scheduled_run(RunPhase, ::core::option::Option <
        ::core::primitive::i64 >, ::core::option::Option < ::selvedge::Timestamp >,
        ::core::option::Option < ::selvedge::__private::String >) [Pending :
        __illegal::ObserveScheduledRunInPending]; take_degrade() [Pending :
        __illegal::DegradeFromPending]; take_recover() [Pending :
        __illegal::RecoverFromPending]; take_observe_running() [Pending :
        __illegal::ObserveRunningFromPending]; take_observe_degraded() [Pending :
        __illegal::ObserveDegradedFromPending]; take_complete() [Pending :
        __illegal::CompleteFromPending]; take_fail() [Pending :
        __illegal::FailFromPending]; }
    }
    ::selvedge::__private::illegal! {
        LoomAgent < Running > { record_check(RecordCheck) [Running :
        __illegal::RecordCheckInRunning]; do_record_check(::core::primitive::i64,
        ::core::primitive::i64, ::selvedge::__private::String, AgentVariant) [Running :
        __illegal::RecordCheckInRunning]; take_run() [Running :
        __illegal::RunFromRunning]; take_refuse() [Running :
        __illegal::RefuseFromRunning]; take_recover() [Running :
        __illegal::RecoverFromRunning]; take_observe_degraded() [Running :
        __illegal::ObserveDegradedFromRunning]; }
    }
    ::selvedge::__private::illegal! {
        LoomAgent < Refused > { record_check(RecordCheck) [Refused :
        __illegal::RecordCheckInRefused]; do_record_check(::core::primitive::i64,
        ::core::primitive::i64, ::selvedge::__private::String, AgentVariant) [Refused :
        __illegal::RecordCheckInRefused]; observe_deployment(ObserveDeployment) [Refused
        : __illegal::ObserveDeploymentInRefused];
        do_observe_deployment(DeploymentAvailability) [Refused :
        __illegal::ObserveDeploymentInRefused]; observe_run(ObserveRun) [Refused :
        __illegal::ObserveRunInRefused]; do_observe_run(RunPhase, ::core::option::Option
        < ::core::primitive::i64 >, ::core::option::Option < ::selvedge::Timestamp >,
        ::core::option::Option < ::selvedge::__private::String >) [Refused :
        __illegal::ObserveRunInRefused]; observe_scheduled_run(ObserveScheduledRun)
        [Refused : __illegal::ObserveScheduledRunInRefused];
        do_observe_scheduled_run(RunPhase, ::core::option::Option <
        ::core::primitive::i64 >, ::core::option::Option < ::selvedge::Timestamp >,
        ::core::option::Option < ::selvedge::__private::String >) [Refused :
        __illegal::ObserveScheduledRunInRefused]; take_run() [Refused :
        __illegal::RunFromRefused]; take_refuse() [Refused :
        __illegal::RefuseFromRefused]; take_degrade() [Refused :
        __illegal::DegradeFromRefused]; take_recover() [Refused :
        __illegal::RecoverFromRefused]; take_observe_running() [Refused :
        __illegal::ObserveRunningFromRefused]; take_observe_degraded() [Refused :
        __illegal::ObserveDegradedFromRefused]; take_complete() [Refused :
        __illegal::CompleteFromRefused]; take_fail() [Refused :
        __illegal::FailFromRefused]; }
    }
    ::selvedge::__private::illegal! {
        LoomAgent < Degraded > { record_check(RecordCheck) [Degraded :
        __illegal::RecordCheckInDegraded]; do_record_check(::core::primitive::i64,
        ::core::primitive::i64, ::selvedge::__private::String, AgentVariant) [Degraded :
        __illegal::RecordCheckInDegraded]; observe_run(ObserveRun) [Degraded :
        __illegal::ObserveRunInDegraded]; do_observe_run(RunPhase, ::core::option::Option
        < ::core::primitive::i64 >, ::core::option::Option < ::selvedge::Timestamp >,
        ::core::option::Option < ::selvedge::__private::String >) [Degraded :
        __illegal::ObserveRunInDegraded]; observe_scheduled_run(ObserveScheduledRun)
        [Degraded : __illegal::ObserveScheduledRunInDegraded];
        do_observe_scheduled_run(RunPhase, ::core::option::Option <
        ::core::primitive::i64 >, ::core::option::Option < ::selvedge::Timestamp >,
        ::core::option::Option < ::selvedge::__private::String >) [Degraded :
        __illegal::ObserveScheduledRunInDegraded]; take_run() [Degraded :
        __illegal::RunFromDegraded]; take_refuse() [Degraded :
        __illegal::RefuseFromDegraded]; take_degrade() [Degraded :
        __illegal::DegradeFromDegraded]; take_observe_running() [Degraded :
        __illegal::ObserveRunningFromDegraded]; take_complete() [Degraded :
        __illegal::CompleteFromDegraded]; take_fail() [Degraded :
        __illegal::FailFromDegraded]; }
    }
    ::selvedge::__private::illegal! {
        LoomAgent < Completed > { record_check(RecordCheck) [Completed :
        __illegal::RecordCheckInCompleted]; do_record_check(::core::primitive::i64,
        ::core::primitive::i64, ::selvedge::__private::String, AgentVariant) [Completed :
        __illegal::RecordCheckInCompleted]; observe_deployment(ObserveDeployment)
        [Completed : __illegal::ObserveDeploymentInCompleted];
        do_observe_deployment(DeploymentAvailability) [Completed :
        __illegal::ObserveDeploymentInCompleted];
        observe_scheduled_run(ObserveScheduledRun) [Completed :
        __illegal::ObserveScheduledRunInCompleted]; do_observe_scheduled_run(RunPhase,
        ::core::option::Option < ::core::primitive::i64 >, ::core::option::Option <
        ::selvedge::Timestamp >, ::core::option::Option < ::selvedge::__private::String
        >) [Completed : __illegal::ObserveScheduledRunInCompleted]; take_run() [Completed
        : __illegal::RunFromCompleted]; take_refuse() [Completed :
        __illegal::RefuseFromCompleted]; take_degrade() [Completed :
        __illegal::DegradeFromCompleted]; take_recover() [Completed :
        __illegal::RecoverFromCompleted]; take_observe_running() [Completed :
        __illegal::ObserveRunningFromCompleted]; take_observe_degraded() [Completed :
        __illegal::ObserveDegradedFromCompleted]; take_complete() [Completed :
        __illegal::CompleteFromCompleted]; take_fail() [Completed :
        __illegal::FailFromCompleted]; }
    }
    ::selvedge::__private::illegal! {
        LoomAgent < Failed > { record_check(RecordCheck) [Failed :
        __illegal::RecordCheckInFailed]; do_record_check(::core::primitive::i64,
        ::core::primitive::i64, ::selvedge::__private::String, AgentVariant) [Failed :
        __illegal::RecordCheckInFailed]; observe_deployment(ObserveDeployment) [Failed :
        __illegal::ObserveDeploymentInFailed];
        do_observe_deployment(DeploymentAvailability) [Failed :
        __illegal::ObserveDeploymentInFailed]; observe_scheduled_run(ObserveScheduledRun)
        [Failed : __illegal::ObserveScheduledRunInFailed];
        do_observe_scheduled_run(RunPhase, ::core::option::Option <
        ::core::primitive::i64 >, ::core::option::Option < ::selvedge::Timestamp >,
        ::core::option::Option < ::selvedge::__private::String >) [Failed :
        __illegal::ObserveScheduledRunInFailed]; take_run() [Failed :
        __illegal::RunFromFailed]; take_refuse() [Failed : __illegal::RefuseFromFailed];
        take_degrade() [Failed : __illegal::DegradeFromFailed]; take_recover() [Failed :
        __illegal::RecoverFromFailed]; take_observe_running() [Failed :
        __illegal::ObserveRunningFromFailed]; take_observe_degraded() [Failed :
        __illegal::ObserveDegradedFromFailed]; take_complete() [Failed :
        __illegal::CompleteFromFailed]; take_fail() [Failed : __illegal::FailFromFailed];
        }
    }
    impl<R: ::selvedge::Hold<LoomAgentRow>> AnyLoomAgent<R> {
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
                Command::ApplyLoomAgent(input) if input.name == row.name => {
                    LoomAgents::__execute_apply_loom_agent(row, input)
                }
                Command::RecordCheck(input) if input.name == row.name => {
                    LoomAgents::__execute_record_check(row, input)
                }
                Command::ObserveDeployment(input) if input.name == row.name => {
                    LoomAgents::__execute_observe_deployment(row, input)
                }
                Command::ObserveRun(input) if input.name == row.name => {
                    LoomAgents::__execute_observe_run(row, input)
                }
                Command::ObserveScheduledRun(input) if input.name == row.name => {
                    LoomAgents::__execute_observe_scheduled_run(row, input)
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
        /// Executes `ApplyLoomAgent`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn apply_loom_agent(
            self,
            input: ApplyLoomAgent,
        ) -> (AnyLoomAgent<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.name, "ApplyLoomAgent");
            let mut row = row;
            let reply = LoomAgents::__execute_apply_loom_agent(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `apply_loom_agent` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_apply_loom_agent(
            self,
            generation_: ::core::primitive::i64,
        ) -> (AnyLoomAgent<R>, Reply) {
            let input = ApplyLoomAgent {
                name: ::core::clone::Clone::clone(&self.row().name),
                generation: generation_,
            };
            self.apply_loom_agent(input)
        }
        /// Executes `DeleteLoomAgent`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn delete_loom_agent(
            self,
            input: DeleteLoomAgent,
        ) -> (::core::option::Option<AnyLoomAgent<R>>, Reply)
        where
            R: ::selvedge::Owned<LoomAgentRow>,
        {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.name, "DeleteLoomAgent");
            let key = ::core::clone::Clone::clone(&input.name);
            let (row, reply) = row
                .lend(|row| {
                    let mut store = LoomAgents::new();
                    store.rows.insert(row);
                    let reply = store.execute_delete_loom_agent(input);
                    (store.rows.remove(&key), reply)
                });
            (row.map(Self::of), reply)
        }
        /// Calls `delete_loom_agent` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_delete_loom_agent(
            self,
        ) -> (::core::option::Option<AnyLoomAgent<R>>, Reply)
        where
            R: ::selvedge::Owned<LoomAgentRow>,
        {
            let input = DeleteLoomAgent {
                name: ::core::clone::Clone::clone(&self.row().name),
            };
            self.delete_loom_agent(input)
        }
        /// Executes `RecordCheck`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn record_check(self, input: RecordCheck) -> (AnyLoomAgent<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.name, "RecordCheck");
            let mut row = row;
            let reply = LoomAgents::__execute_record_check(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `record_check` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_record_check(
            self,
            generation_: ::core::primitive::i64,
            exit_code_: ::core::primitive::i64,
            message_: ::selvedge::__private::String,
            variant_: AgentVariant,
        ) -> (AnyLoomAgent<R>, Reply) {
            let input = RecordCheck {
                name: ::core::clone::Clone::clone(&self.row().name),
                generation: generation_,
                exit_code: exit_code_,
                message: message_,
                variant: variant_,
            };
            self.record_check(input)
        }
        /// Executes `ObserveDeployment`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn observe_deployment(
            self,
            input: ObserveDeployment,
        ) -> (AnyLoomAgent<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.name, "ObserveDeployment");
            let mut row = row;
            let reply = LoomAgents::__execute_observe_deployment(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `observe_deployment` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_observe_deployment(
            self,
            availability_: DeploymentAvailability,
        ) -> (AnyLoomAgent<R>, Reply) {
            let input = ObserveDeployment {
                name: ::core::clone::Clone::clone(&self.row().name),
                availability: availability_,
            };
            self.observe_deployment(input)
        }
        /// Executes `ObserveRun`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn observe_run(self, input: ObserveRun) -> (AnyLoomAgent<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.name, "ObserveRun");
            let mut row = row;
            let reply = LoomAgents::__execute_observe_run(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `observe_run` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_observe_run(
            self,
            phase_: RunPhase,
            exit_code_: ::core::option::Option<::core::primitive::i64>,
            finished_at_: ::core::option::Option<::selvedge::Timestamp>,
            reason_: ::core::option::Option<::selvedge::__private::String>,
        ) -> (AnyLoomAgent<R>, Reply) {
            let input = ObserveRun {
                name: ::core::clone::Clone::clone(&self.row().name),
                phase: phase_,
                exit_code: exit_code_,
                finished_at: finished_at_,
                reason: reason_,
            };
            self.observe_run(input)
        }
        /// Executes `ObserveScheduledRun`, and returns the row after it with the reply.
        ///
        /// # Panics
        /// If the input has the key of another row.
        #[inline]
        #[track_caller]
        pub fn observe_scheduled_run(
            self,
            input: ObserveScheduledRun,
        ) -> (AnyLoomAgent<R>, Reply) {
            let row = self.into_row();
            ::selvedge::__private::check_key(&row, &input.name, "ObserveScheduledRun");
            let mut row = row;
            let reply = LoomAgents::__execute_observe_scheduled_run(&mut row, input);
            (Self::of(row), reply)
        }
        /// Calls `observe_scheduled_run` with the key of this row.
        #[allow(clippy::too_many_arguments)]
        pub fn do_observe_scheduled_run(
            self,
            phase_: RunPhase,
            exit_code_: ::core::option::Option<::core::primitive::i64>,
            finished_at_: ::core::option::Option<::selvedge::Timestamp>,
            reason_: ::core::option::Option<::selvedge::__private::String>,
        ) -> (AnyLoomAgent<R>, Reply) {
            let input = ObserveScheduledRun {
                name: ::core::clone::Clone::clone(&self.row().name),
                phase: phase_,
                exit_code: exit_code_,
                finished_at: finished_at_,
                reason: reason_,
            };
            self.observe_scheduled_run(input)
        }
    }
    ::selvedge::__private::store_only! {
        AnyLoomAgent {}
    }
    /// All rows of `LoomAgent`, and the dispatcher for its commands.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash,
        ::core::default::Default
    )]
    #[allow(clippy::struct_field_names)]
    pub struct LoomAgents {
        rows: ::selvedge::__private::Rows<LoomAgentRow>,
    }
    #[automatically_derived]
    impl ::core::cmp::Eq for LoomAgents {}
    impl LoomAgents {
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
                Command::ApplyLoomAgent(input) => self.execute_apply_loom_agent(input),
                Command::DeleteLoomAgent(input) => self.execute_delete_loom_agent(input),
                Command::RecordCheck(input) => self.execute_record_check(input),
                Command::ObserveDeployment(input) => {
                    self.execute_observe_deployment(input)
                }
                Command::ObserveRun(input) => self.execute_observe_run(input),
                Command::ObserveScheduledRun(input) => {
                    self.execute_observe_scheduled_run(input)
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_apply_loom_agent(&mut self, input: ApplyLoomAgent) -> Reply {
            let ::core::option::Option::Some(row) = self.rows.get_mut(&input.name) else {
                return match absent::apply_loom_agent(input) {
                    absent::ApplyLoomAgentOutcome::Created {
                        loom_agent: created,
                        event,
                        ..
                    } => {
                        self.rows.insert(created.row);
                        Reply::accepted(
                            Outcome::ApplyLoomAgentCreated,
                            ::core::option::Option::Some(Event::LoomAgentApplied(event)),
                        )
                    }
                };
            };
            Self::__execute_apply_loom_agent(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_apply_loom_agent(
            row: &mut LoomAgentRow,
            input: ApplyLoomAgent,
        ) -> Reply {
            match row.state {
                LoomAgentState::Pending => {
                    match LoomAgent::<
                        Pending,
                        _,
                    >::of(::selvedge::__private::KeyChecked(row))
                        .apply_loom_agent(input)
                    {
                        ::core::result::Result::Ok(outcome) => {
                            ::core::convert::From::from(outcome)
                        }
                        ::core::result::Result::Err(rejected) => {
                            Reply::rejected(
                                Outcome::ApplyLoomAgentStale,
                                Error::StaleGeneration(rejected.error),
                            )
                        }
                    }
                }
                LoomAgentState::Running => {
                    match LoomAgent::<
                        Running,
                        _,
                    >::of(::selvedge::__private::KeyChecked(row))
                        .apply_loom_agent(input)
                    {
                        ::core::result::Result::Ok(outcome) => {
                            ::core::convert::From::from(outcome)
                        }
                        ::core::result::Result::Err(rejected) => {
                            Reply::rejected(
                                Outcome::ApplyLoomAgentStale,
                                Error::StaleGeneration(rejected.error),
                            )
                        }
                    }
                }
                LoomAgentState::Refused => {
                    match LoomAgent::<
                        Refused,
                        _,
                    >::of(::selvedge::__private::KeyChecked(row))
                        .apply_loom_agent(input)
                    {
                        ::core::result::Result::Ok(outcome) => {
                            ::core::convert::From::from(outcome)
                        }
                        ::core::result::Result::Err(rejected) => {
                            Reply::rejected(
                                Outcome::ApplyLoomAgentStale,
                                Error::StaleGeneration(rejected.error),
                            )
                        }
                    }
                }
                LoomAgentState::Degraded => {
                    match LoomAgent::<
                        Degraded,
                        _,
                    >::of(::selvedge::__private::KeyChecked(row))
                        .apply_loom_agent(input)
                    {
                        ::core::result::Result::Ok(outcome) => {
                            ::core::convert::From::from(outcome)
                        }
                        ::core::result::Result::Err(rejected) => {
                            Reply::rejected(
                                Outcome::ApplyLoomAgentStale,
                                Error::StaleGeneration(rejected.error),
                            )
                        }
                    }
                }
                LoomAgentState::Completed => {
                    match LoomAgent::<
                        Completed,
                        _,
                    >::of(::selvedge::__private::KeyChecked(row))
                        .apply_loom_agent(input)
                    {
                        ::core::result::Result::Ok(outcome) => {
                            ::core::convert::From::from(outcome)
                        }
                        ::core::result::Result::Err(rejected) => {
                            Reply::rejected(
                                Outcome::ApplyLoomAgentStale,
                                Error::StaleGeneration(rejected.error),
                            )
                        }
                    }
                }
                LoomAgentState::Failed => {
                    match LoomAgent::<
                        Failed,
                        _,
                    >::of(::selvedge::__private::KeyChecked(row))
                        .apply_loom_agent(input)
                    {
                        ::core::result::Result::Ok(outcome) => {
                            ::core::convert::From::from(outcome)
                        }
                        ::core::result::Result::Err(rejected) => {
                            Reply::rejected(
                                Outcome::ApplyLoomAgentStale,
                                Error::StaleGeneration(rejected.error),
                            )
                        }
                    }
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_delete_loom_agent(&mut self, input: DeleteLoomAgent) -> Reply {
            let ::core::option::Option::Some((slot, row)) = self.rows.take(&input.name)
            else {
                return Reply::rejected(
                    Outcome::DeleteLoomAgentUnknown,
                    Error::LoomAgentNotFound(input.answer_unknown()),
                );
            };
            match row.state {
                LoomAgentState::Pending => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        LoomAgent::<
                            Pending,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .delete_loom_agent(input),
                    )
                }
                LoomAgentState::Running => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        LoomAgent::<
                            Running,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .delete_loom_agent(input),
                    )
                }
                LoomAgentState::Refused => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        LoomAgent::<
                            Refused,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .delete_loom_agent(input),
                    )
                }
                LoomAgentState::Degraded => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        LoomAgent::<
                            Degraded,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .delete_loom_agent(input),
                    )
                }
                LoomAgentState::Completed => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        LoomAgent::<
                            Completed,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .delete_loom_agent(input),
                    )
                }
                LoomAgentState::Failed => {
                    self.rows.release(slot);
                    ::core::convert::From::from(
                        LoomAgent::<
                            Failed,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .delete_loom_agent(input),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_record_check(&mut self, input: RecordCheck) -> Reply {
            let ::core::option::Option::Some(row) = self.rows.get_mut(&input.name) else {
                return Reply::rejected(
                    Outcome::RecordCheckUnknown,
                    Error::LoomAgentNotFound(input.answer_unknown()),
                );
            };
            Self::__execute_record_check(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_record_check(row: &mut LoomAgentRow, input: RecordCheck) -> Reply {
            match row.state {
                LoomAgentState::Pending => {
                    match LoomAgent::<
                        Pending,
                        _,
                    >::of(::selvedge::__private::KeyChecked(row))
                        .record_check(input)
                    {
                        ::core::result::Result::Ok(outcome) => {
                            ::core::convert::From::from(outcome)
                        }
                        ::core::result::Result::Err(rejected) => {
                            Reply::rejected(
                                Outcome::RecordCheckStale,
                                Error::StaleGeneration(rejected.error),
                            )
                        }
                    }
                }
                LoomAgentState::Running
                | LoomAgentState::Refused
                | LoomAgentState::Degraded
                | LoomAgentState::Completed
                | LoomAgentState::Failed => {
                    if row.observed_generation != input.generation {
                        Reply::rejected(
                            Outcome::RecordCheckStale,
                            Error::StaleGeneration(input.answer_stale(row)),
                        )
                    } else {
                        Reply::rejected(
                            Outcome::RecordCheckOutOfOrder,
                            Error::LoomAgentStateConflict(input.answer_out_of_order()),
                        )
                    }
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_observe_deployment(&mut self, input: ObserveDeployment) -> Reply {
            let ::core::option::Option::Some(row) = self.rows.get_mut(&input.name) else {
                return Reply::rejected(
                    Outcome::ObserveDeploymentUnknown,
                    Error::LoomAgentNotFound(input.answer_unknown()),
                );
            };
            Self::__execute_observe_deployment(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_observe_deployment(
            row: &mut LoomAgentRow,
            input: ObserveDeployment,
        ) -> Reply {
            match row.state {
                LoomAgentState::Pending
                | LoomAgentState::Refused
                | LoomAgentState::Completed
                | LoomAgentState::Failed => {
                    Reply::rejected(
                        Outcome::ObserveDeploymentNoDeployment,
                        Error::LoomAgentStateConflict(input.answer_no_deployment()),
                    )
                }
                LoomAgentState::Running => {
                    ::core::convert::From::from(
                        LoomAgent::<
                            Running,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .observe_deployment(input),
                    )
                }
                LoomAgentState::Degraded => {
                    ::core::convert::From::from(
                        LoomAgent::<
                            Degraded,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .observe_deployment(input),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_observe_run(&mut self, input: ObserveRun) -> Reply {
            let ::core::option::Option::Some(row) = self.rows.get_mut(&input.name) else {
                return Reply::rejected(
                    Outcome::ObserveRunUnknown,
                    Error::LoomAgentNotFound(input.answer_unknown()),
                );
            };
            Self::__execute_observe_run(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_observe_run(row: &mut LoomAgentRow, input: ObserveRun) -> Reply {
            match row.state {
                LoomAgentState::Pending
                | LoomAgentState::Refused
                | LoomAgentState::Degraded => {
                    Reply::rejected(
                        Outcome::ObserveRunNoRun,
                        Error::LoomAgentStateConflict(input.answer_no_run()),
                    )
                }
                LoomAgentState::Running => {
                    ::core::convert::From::from(
                        LoomAgent::<
                            Running,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .observe_run(input),
                    )
                }
                LoomAgentState::Completed => {
                    ::core::convert::From::from(
                        LoomAgent::<
                            Completed,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .observe_run(input),
                    )
                }
                LoomAgentState::Failed => {
                    ::core::convert::From::from(
                        LoomAgent::<
                            Failed,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .observe_run(input),
                    )
                }
            }
        }
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn execute_observe_scheduled_run(
            &mut self,
            input: ObserveScheduledRun,
        ) -> Reply {
            let ::core::option::Option::Some(row) = self.rows.get_mut(&input.name) else {
                return Reply::rejected(
                    Outcome::ObserveScheduledRunUnknown,
                    Error::LoomAgentNotFound(input.answer_unknown()),
                );
            };
            Self::__execute_observe_scheduled_run(row, input)
        }
        #[inline(always)]
        #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
        fn __execute_observe_scheduled_run(
            row: &mut LoomAgentRow,
            input: ObserveScheduledRun,
        ) -> Reply {
            match row.state {
                LoomAgentState::Pending
                | LoomAgentState::Refused
                | LoomAgentState::Degraded
                | LoomAgentState::Completed
                | LoomAgentState::Failed => {
                    Reply::rejected(
                        Outcome::ObserveScheduledRunNotRunning,
                        Error::LoomAgentStateConflict(input.answer_not_running()),
                    )
                }
                LoomAgentState::Running => {
                    ::core::convert::From::from(
                        LoomAgent::<
                            Running,
                            _,
                        >::of(::selvedge::__private::KeyChecked(row))
                            .observe_scheduled_run(input),
                    )
                }
            }
        }
        /// Every LoomAgent, up to date as soon as a command returns.
        ///
        /// Returns the rows of the view `LoomAgents` in no particular order.
        pub fn view(&self) -> impl ::core::iter::Iterator<Item = LoomAgentsRow> + '_ {
            ::core::iter::Iterator::map(
                self.rows.values(),
                |row| LoomAgentsRow {
                    name: ::core::clone::Clone::clone(&row.name),
                    observed_generation: row.observed_generation,
                    check: ::core::clone::Clone::clone(&row.check),
                    deployment: ::core::clone::Clone::clone(&row.deployment),
                    variant: row.variant,
                    run: ::core::clone::Clone::clone(&row.run),
                    last_run: ::core::clone::Clone::clone(&row.last_run),
                    conditions: ::core::clone::Clone::clone(&row.conditions),
                    state: row.state,
                },
            )
        }
        /// Returns the stored row with the key.
        #[must_use]
        pub fn get(&self, key: &ResourceName) -> ::core::option::Option<&LoomAgentRow> {
            self.rows.get(key)
        }
        /// Returns the row with the key, typed by its state.
        #[must_use]
        pub fn get_mut(
            &mut self,
            key: &ResourceName,
        ) -> ::core::option::Option<AnyLoomAgent<&mut LoomAgentRow>> {
            self.rows.get_mut(key).map(AnyLoomAgent::of)
        }
        /// Inserts a row and returns the one that had the same key.
        ///
        /// This is loading, not a command: it verifies no declared rule, and no check covers it.
        pub fn insert(
            &mut self,
            any: impl ::core::convert::Into<AnyLoomAgent>,
        ) -> ::core::option::Option<AnyLoomAgent> {
            self.rows
                .insert(::core::convert::Into::<AnyLoomAgent>::into(any).into_row())
                .map(AnyLoomAgent::of)
        }
        /// Removes the row with the key and returns it.
        ///
        /// This is loading, not a command: it verifies no declared rule, and no check covers it.
        pub fn remove(
            &mut self,
            key: &ResourceName,
        ) -> ::core::option::Option<AnyLoomAgent> {
            self.rows.remove(key).map(AnyLoomAgent::of)
        }
        /// Iterates over each stored row, sorted by key.
        pub fn iter(&self) -> impl ::core::iter::Iterator<Item = &'_ LoomAgentRow> + '_ {
            ::core::iter::IntoIterator::into_iter(self.rows.sorted())
        }
        /// Returns the slot of the row with the key. Access by slot needs no look-up.
        #[must_use]
        pub fn slot(
            &self,
            key: &ResourceName,
        ) -> ::core::option::Option<::selvedge::Slot<LoomAgentRow>> {
            self.rows.slot(key)
        }
        /// Returns the stored row in a slot, or `None` after it has been deleted.
        #[must_use]
        pub fn at(
            &self,
            slot: ::selvedge::Slot<LoomAgentRow>,
        ) -> ::core::option::Option<&LoomAgentRow> {
            self.rows.at(slot)
        }
        /// Returns the row in a slot, typed by its state.
        #[must_use]
        pub fn at_mut(
            &mut self,
            slot: ::selvedge::Slot<LoomAgentRow>,
        ) -> ::core::option::Option<AnyLoomAgent<&mut LoomAgentRow>> {
            self.rows.at_mut(slot).map(AnyLoomAgent::of)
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
    impl ::selvedge::Store for LoomAgents {
        type Command = Command;
        type Reply = Reply;
        const SYSTEM: &'static ::core::primitive::str = "loom.resource";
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
                |row| ("LoomAgent", ::selvedge::__private::encode(row)),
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
                    "LoomAgents",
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
                "LoomAgent" => {
                    self.insert(::selvedge::wire::from_value::<AnyLoomAgent>(row)?);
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
                visitor.visit("LoomAgent", row);
            }
            for row in self.view() {
                visitor.visit("LoomAgents", &row);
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
    impl ::selvedge::storage::Persistent for LoomAgents {
        const LAYOUT: &'static ::selvedge::storage::StorageLayout = {
            use ::selvedge::storage as s;
            &s::StorageLayout {
                version: "v1alpha1",
                tables: &[
                    s::Table {
                        entity: "LoomAgent",
                        name: "loom_agent",
                        columns: &[
                            s::Column {
                                name: "name",
                                wire: "name",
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
                                name: "observed_generation",
                                wire: "observedGeneration",
                                ty: s::ColumnType::Int,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "check",
                                wire: "check",
                                ty: s::ColumnType::Json,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "deployment",
                                wire: "deployment",
                                ty: s::ColumnType::Json,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "variant",
                                wire: "variant",
                                ty: s::ColumnType::Text,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "run",
                                wire: "run",
                                ty: s::ColumnType::Json,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "last_run",
                                wire: "lastRun",
                                ty: s::ColumnType::Json,
                                mapping: s::Mapping::Plain,
                            },
                            s::Column {
                                name: "conditions",
                                wire: "conditions",
                                ty: s::ColumnType::Json,
                                mapping: s::Mapping::Plain,
                            },
                        ],
                        moves: &[
                            ("Completed", "Pending"),
                            ("Degraded", "Pending"),
                            ("Degraded", "Running"),
                            ("Failed", "Pending"),
                            ("Pending", "Refused"),
                            ("Pending", "Running"),
                            ("Refused", "Pending"),
                            ("Running", "Completed"),
                            ("Running", "Degraded"),
                            ("Running", "Failed"),
                            ("Running", "Pending"),
                        ],
                        fingerprint: "1-92bc5c9d48070fc2",
                    },
                ],
                commands: &[
                    s::Footprint {
                        command: "ApplyLoomAgent",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["name"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "DeleteLoomAgent",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["name"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "RecordCheck",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["name"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "ObserveDeployment",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["name"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "ObserveRun",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["name"]),
                                ),
                                states: &[],
                                may_change: true,
                            },
                        ],
                    },
                    s::Footprint {
                        command: "ObserveScheduledRun",
                        isolation: s::Isolation::Row,
                        reads: &[
                            s::TableRead {
                                table: 0usize,
                                filter: s::RowFilter::Equal(
                                    0usize,
                                    s::Term::Input(&["name"]),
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
    impl ::selvedge::serve::Served for LoomAgents {
        type Caller = ();
        const OPERATIONS: &'static [::selvedge::serve::Operation] = {
            #[allow(unused_imports)]
            use ::selvedge::serve as s;
            &[
                s::Operation {
                    path: "/commands/ApplyLoomAgent",
                    name: "ApplyLoomAgent",
                    entity: "LoomAgent",
                    action: s::Action::Command,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/DeleteLoomAgent",
                    name: "DeleteLoomAgent",
                    entity: "LoomAgent",
                    action: s::Action::Command,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/RecordCheck",
                    name: "RecordCheck",
                    entity: "LoomAgent",
                    action: s::Action::Command,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/ObserveDeployment",
                    name: "ObserveDeployment",
                    entity: "LoomAgent",
                    action: s::Action::Command,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/ObserveRun",
                    name: "ObserveRun",
                    entity: "LoomAgent",
                    action: s::Action::Command,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/commands/ObserveScheduledRun",
                    name: "ObserveScheduledRun",
                    entity: "LoomAgent",
                    action: s::Action::Command,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/views/LoomAgents",
                    name: "LoomAgents",
                    entity: "LoomAgent",
                    action: s::Action::Rows,
                    actor: ::core::option::Option::None,
                    parameters: &[],
                },
                s::Operation {
                    path: "/rows/LoomAgents",
                    name: "LoomAgents",
                    entity: "LoomAgent",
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
            ("ApplyLoomAgent", &[]),
            ("DeleteLoomAgent", &[]),
            ("RecordCheck", &[]),
            ("ObserveDeployment", &[]),
            ("ObserveRun", &[]),
            ("ObserveScheduledRun", &[]),
        ];
        const ROWS: &'static [::selvedge::serve::RowAccess] = &[
            ::selvedge::serve::RowAccess {
                normalize: ::selvedge::__private::normalize::<ResourceName>,
                tenants: &[],
                owners: &[],
            },
        ];
    }
    #[automatically_derived]
    impl ::selvedge::storage::StoredRow for AnyLoomAgent {
        type Store = LoomAgents;
        type Key = ResourceName;
        const TABLE: ::core::primitive::usize = 0usize;
    }
    /// Every LoomAgent, up to date as soon as a command returns.
    ///
    /// A row of the view `LoomAgents` of `LoomAgent`.
    #[derive(
        ::core::clone::Clone,
        ::core::fmt::Debug,
        ::core::cmp::PartialEq,
        ::core::hash::Hash
    )]
    pub struct LoomAgentsRow {
        /// `name` on the wire.
        pub name: ResourceName,
        /// The generation of the spec that the controller last applied.
        pub observed_generation: ::core::primitive::i64,
        /// The result of this generation's spec check.
        pub check: ::core::option::Option<CheckResult>,
        /// `deployment` on the wire; may be absent.
        pub deployment: ::core::option::Option<DeploymentStatus>,
        /// `variant` on the wire; may be absent.
        pub variant: ::core::option::Option<AgentVariant>,
        /// The end of the Job's run.
        pub run: ::core::option::Option<RunEnd>,
        /// The end of the schedule's last finished run.
        pub last_run: ::core::option::Option<LastRun>,
        /// `conditions` on the wire; may be absent.
        pub conditions: ::core::option::Option<::selvedge::__private::Vec<Condition>>,
        /// The state of the row.
        pub state: LoomAgentState,
    }
    ::selvedge::__private::record! {
        LoomAgentsRow { required name "name" ResourceName, required observed_generation
        "observed_generation"::core::primitive::i64, optional check "check" CheckResult,
        optional deployment "deployment" DeploymentStatus, optional variant "variant"
        AgentVariant, optional run "run" RunEnd, optional last_run "last_run" LastRun,
        optional conditions "conditions"::selvedge::__private::Vec < Condition >,
        required state "state" LoomAgentState, }
    }
    pub mod __unreserved {
        use super::*;
        /// `LoomAgent` without a box, and with a `T` that it carries through its transitions.
        pub type LoomAgentWith<S, T> = super::LoomAgent<
            S,
            ::selvedge::With<LoomAgentRow, T>,
        >;
        /// `AnyLoomAgent` without a box, and with a `T` that it carries through its transitions.
        pub type AnyLoomAgentWith<T> = super::AnyLoomAgent<
            ::selvedge::With<LoomAgentRow, T>,
        >;
        /// The methods of `LoomAgent` whose results depend on the state, for generic code.
        #[allow(
            clippy::too_many_arguments,
            clippy::result_large_err,
            clippy::missing_errors_doc
        )]
        pub trait GenericLoomAgent<
            S,
            R: ::selvedge::Hold<LoomAgentRow>,
        >: ::core::convert::Into<LoomAgent<S, R>> {
            /// Calls `AnyLoomAgent::observe_deployment`, and returns the row.
            #[track_caller]
            fn observe_deployment(
                self,
                input: ObserveDeployment,
            ) -> (AnyLoomAgent<R>, Reply)
            where
                S: AcceptsObserveDeployment,
            {
                ::core::convert::Into::into(self).into_any().observe_deployment(input)
            }
            /// Calls `AnyLoomAgent::do_observe_deployment`, and returns the row.
            #[track_caller]
            fn do_observe_deployment(
                self,
                availability_: DeploymentAvailability,
            ) -> (AnyLoomAgent<R>, Reply)
            where
                S: AcceptsObserveDeployment,
            {
                ::core::convert::Into::into(self)
                    .into_any()
                    .do_observe_deployment(availability_)
            }
            /// Calls `AnyLoomAgent::observe_run`, and returns the row.
            #[track_caller]
            fn observe_run(self, input: ObserveRun) -> (AnyLoomAgent<R>, Reply)
            where
                S: AcceptsObserveRun,
            {
                ::core::convert::Into::into(self).into_any().observe_run(input)
            }
            /// Calls `AnyLoomAgent::do_observe_run`, and returns the row.
            #[track_caller]
            fn do_observe_run(
                self,
                phase_: RunPhase,
                exit_code_: ::core::option::Option<::core::primitive::i64>,
                finished_at_: ::core::option::Option<::selvedge::Timestamp>,
                reason_: ::core::option::Option<::selvedge::__private::String>,
            ) -> (AnyLoomAgent<R>, Reply)
            where
                S: AcceptsObserveRun,
            {
                ::core::convert::Into::into(self)
                    .into_any()
                    .do_observe_run(phase_, exit_code_, finished_at_, reason_)
            }
        }
        impl<S, R: ::selvedge::Hold<LoomAgentRow>> GenericLoomAgent<S, R>
        for LoomAgent<S, R> {}
    }
}
#[allow(unused_imports, unreachable_pub)]
pub use self::__lifecycle::{
    __unreserved::*, ResourceName, AgentSpec, AgentVariant, ConditionStatus,
    ConditionType, ConfinementProfileKind, DeploymentAvailability, RunPhase, Boundary,
    BoundaryUpstream, CheckResult, CommandSpec, Condition, ConfigFile, ConfigMapKeyRef,
    ConfinementProfile, ConnectorsBoundary, DeploymentStatus, EnvVar, GitBoundary,
    ImageRef, LastRun, LoomAgentSpec, RunEnd, ScheduleInput, ScheduleSpec, SecretFiles,
    SecretRef, Workspace, ApplyLoomAgent, DeleteLoomAgent, RecordCheck,
    ObserveDeployment, ObserveRun, ObserveScheduledRun, LoomAgentApplied,
    LoomAgentDeleted, LoomAgentRunning, LoomAgentRefused, LoomAgentDegraded,
    LoomAgentRecovered, LoomAgentObserved, LoomAgentRunObserved, LoomAgentCompleted,
    LoomAgentFailed, LoomAgentLastRunObserved, LoomAgentNotFound, LoomAgentStateConflict,
    StaleGeneration, LoomAgentState, Command, Event, Error, Outcome, LoomAgentRow,
    LoomAgent, LoomAgentMut, AnyLoomAgent, AnyLoomAgentMut, State, Pending, Running,
    Refused, Degraded, Completed, Failed, pending, running, refused, degraded, completed,
    failed, absent, AcceptsApplyLoomAgent, AcceptsDeleteLoomAgent, AcceptsRecordCheck,
    AcceptsObserveDeployment, AcceptsObserveRun, AcceptsObserveScheduledRun, MayBecome,
    __illegal, LoomAgents, LoomAgentsRow, Reply,
};
