//! `WorkerDeployment`: weighted rollout of the Versions of a Worker, with the operations that can interfere with it.
//!
//! The codes WD-01 to WD-73 and HA-01 to HA-16 name rules that `daemons/host/RULES.md` states in full. This declaration
//! covers the rules about the lifecycle. The crate `selvedge-host` covers the form of requests, the selection of a
//! Version and the stored data; it changes rows only by these commands.
//!
//! An allocation is a set of rows: one `Share` for each Version in it. A request proposes the rows, one step accepts
//! all of them, and one step deletes all of them when the next allocation replaces them. A `Demand` is anything that
//! needs a handler or class of every reachable Version, such as an attachment or a namespace; a `Provision` is a
//! handler or class that a Version declares and exports. There is no clock: the end of a period of 15 minutes is a
//! command of the runtime, which can come at any moment.

selvedge::lifecycle! {
    context takoform.worker_deployment @ "0.5.0" {
        wire {
            record fields: camelCase;
            entity fields: camelCase;
            command inputs: camelCase;
            event fields: camelCase;
            error fields: camelCase;
            view fields: camelCase;
            outcomes: "kebab-case";
            moves: "kebab-case"
        }

        /// The clients of the Host.
        actor client;
        /// The part of the Host that carries out accepted Operations and reports their results.
        actor backend;
        /// The part of the Host that executes Versions and reports their contexts.
        actor runtime;

        /// Identifies one Resource. No other Resource ever gets the same one (HA-12).
        newtype Uid(String);
        /// Distinguishes requests (HA-08).
        newtype Digest(String);
        /// The name of a handler or a class: `fetch`, `scheduled`, `queue`, `actor Room`, `workflow Order`.
        newtype Need(String);
        /// A share of new work, in basis points (WD-06).
        newtype Weight(Int in 1..=10000);

        /// The exact Forms of a Version (WD-12).
        enum VersionForm { V0_5, V0_6 }
        /// The Forms that compete for one Worker (WD-16).
        enum DeploymentForm { V0_4, V0_5 }
        /// The known effect of an Operation (HA-04).
        enum Effect { Nothing, Unknown, Partial, Complete }
        /// The requested action (HA-02).
        enum Action { Create, Update, Delete }
        /// The kind of event that starts a context (WD-17).
        enum ContextKind { Http, Scheduled, Queue, ActorEvent, Workflow }
        /// The kinds of Resources that need something of every reachable Version (WD-24, WD-25, WD-27).
        enum DemandKind { Endpoint, CustomDomain, ServiceBinding, Cron, QueueConsumer, ActorNamespace, DurableWorkflow }

        /// A ModuleWorker 0.3.0.
        entity Worker {
            key worker: Uid;
            states initial Present, final WorkerDeleted;
            move delete_worker: Present -> WorkerDeleted;
        }

        /// An immutable WorkerVersion.
        entity Version {
            key version: Uid;
            worker: ref Worker;
            form: VersionForm;
            states
                /// Its bundle, handlers, assets, Bindings and secrets are not verified yet (WD-23).
                initial Preparing,
                Ready,
                /// Verified data has been lost again (WD-36).
                Broken,
                final VersionDeleted;
            move verify: Preparing -> Ready;
            move lose_readiness: {Preparing, Ready} -> Broken;
            move repair: Broken -> Ready;
            move delete_version: {Preparing, Ready, Broken} -> VersionDeleted;
        }

        /// A handler or class that a Version declares and exports.
        entity Provision {
            key provision: Uid;
            version: ref Version;
            need: Need;
            states initial final Stated;
        }

        /// An attachment or a namespace of a Worker, with the handler or class that it needs of each reachable Version.
        entity Demand {
            key demand: Uid;
            worker: ref Worker;
            kind: DemandKind;
            need: Need;
            states
                /// Its create Operation is accepted. It counts from then on (WD-27).
                initial Accepted,
                InForce,
                final Removed;
            move put_in_force: Accepted -> InForce;
            move remove: {Accepted, InForce} -> Removed;
        }

        /// A Deployment of either Form.
        entity Deployment {
            key deployment: Uid;
            worker: ref Worker;
            form: DeploymentForm;
            states
                /// Accepted; it gets no work yet (WD-44).
                initial Waiting,
                /// The source of selection for its Worker (WD-39).
                Active,
                /// The same as `Active`, while another allocation is accepted.
                Changing,
                /// It gets no new work, and its contexts are stopped (WD-56, WD-57).
                Closing,
                /// Its create Operation failed. A PUT or DELETE with the same UID recovers it (HA-06).
                Failed,
                final Gone;
            move activate: Waiting -> Active;
            move give_up: Waiting -> Failed;
            move retry: Failed -> Waiting;
            move change: Active -> Changing;
            move switch: Changing -> Active;
            move keep_old: Changing -> Active;
            move close: {Active, Failed} -> Closing;
            move confirm_gone: Closing -> Gone;
        }

        /// One Version in an allocation, with its weight (WD-05). Shares of replaced allocations are deleted.
        entity Share {
            key share: Uid;
            worker: ref Worker;
            deployment: ref Deployment;
            operation: ref Operation;
            version: ref Version;
            weight: Weight;
            states initial Proposed, final Weighted;
            move weigh: Proposed -> Weighted;
        }

        /// A running handler, pinned to one Version (WD-18).
        entity Context {
            key context: Uid;
            kind: ContextKind;
            deployment: ref Deployment;
            /// Selected when the event is accepted (WD-17).
            version: ref Version?;
            states
                initial Offered,
                Live,
                /// Asked to stop: 15 minutes after its Version lost its weight (WD-52), or because the Deployment
                /// closes (WD-57).
                Cancelled,
                /// The runtime has confirmed that nothing of it runs any more (WD-58).
                final Retired,
                /// Rejected; no code ran (WD-20).
                final TurnedAway;
            move begin: Offered -> Live;
            move turn_away: Offered -> TurnedAway;
            move cancel: Live -> Cancelled;
            move retire: {Live, Cancelled} -> Retired;
        }

        /// The state of an accepted request, found by its Idempotency-Key (HA-02, HA-08).
        entity Operation {
            key operation: Uid;
            request: Digest;
            deployment: ref Deployment;
            action: Action;
            /// The number of earlier accepted requests about the Deployment: the expected generation (HA-05).
            expected: Int;
            effect: Effect;
            states initial Queued, Running, WaitingInput, Reconciling, final Succeeded, final FailedOperation;
            move start: Queued -> Running;
            move dispatch: Running -> Running;
            move ask: {Queued, Running} -> WaitingInput;
            move supply: WaitingInput -> Queued;
            move lose_reply: Running -> Reconciling;
            move resume: Reconciling -> Running;
            move succeed: {Running, Reconciling} -> Succeeded;
            move fail: {Running, Reconciling} -> FailedOperation;
        }

        error NotFound { uid: Uid }
        error Gone { deployment: Uid }
        error IdempotencyConflict { operation: Uid }
        error ResourceBusy { uid: Uid }
        error GenerationConflict { deployment: Uid, expected: Int }
        error InvalidSpec { uid: Uid }
        error DependencyConflict { uid: Uid }

        command CreateWorker(worker: Uid) on Worker[worker] by client {
            created when absent => create;
            stays   otherwise   => keep;
        }
        command DeleteWorker(worker: Uid) on Worker[worker] by client {
            unknown when absent           => reject NotFound { uid = input.worker };
            gone    when in WorkerDeleted => keep;
            used    when (some v in Version: v.worker == input.worker && !(v in VersionDeleted))
                    || (some d in Deployment: d.worker == input.worker && !(d in Gone))
                    || (some m in Demand: m.worker == input.worker && !(m in Removed))
                => reject DependencyConflict { uid = input.worker };
            deleted otherwise             => move delete_worker;
        }

        command PublishVersion(version: Uid, worker: ref Worker, form: VersionForm) on Version[version] by client {
            stays     when present                            => keep;
            no_worker when !(Worker[input.worker] in Present) => reject InvalidSpec { uid = input.version };
            published otherwise                               => create, set { worker, form };
        }
        command StateProvision(provision: Uid, version: ref Version, need: Need) on Provision[provision] by client {
            stays  when present                                => keep;
            closed when !(Version[input.version] in Preparing) => reject InvalidSpec { uid = input.provision };
            stated otherwise                                   => create, set { version, need };
        }
        command VerifyVersion(version: Uid) on Version[version] by backend {
            unknown  when absent       => reject NotFound { uid = input.version };
            verified when in Preparing => move verify;
            repaired when in Broken    => move repair;
            stays    otherwise         => keep;
        }
        /// A secret was lost, or a referenced Resource was deleted (WD-36).
        command LoseReadiness(version: Uid) on Version[version] by backend {
            unknown when absent                => reject NotFound { uid = input.version };
            lost    when in {Preparing, Ready} => move lose_readiness;
            stays   otherwise                  => keep;
        }
        command DeleteVersion(version: Uid) on Version[version] by client {
            unknown  when absent                                      => reject NotFound { uid = input.version };
            gone     when in VersionDeleted                           => keep;
            weighted when some s in Share: s.version == input.version => reject DependencyConflict { uid = input.version };
            in_use   when some c in Context: c in {Live, Cancelled} && c.version is some && c.version == input.version
                => reject DependencyConflict { uid = input.version };
            deleted  otherwise                                        => move delete_version;
        }

        command CreateDemand(
            demand: Uid,
            worker: ref Worker,
            kind: DemandKind,
            need: Need
        ) on Demand[demand] by client {
            stays      when present                            => keep;
            no_worker  when !(Worker[input.worker] in Present) => reject InvalidSpec { uid = input.demand };
            unverified when some s in Share: s.worker == input.worker && Version[s.version] in {Preparing, Broken}
                => reject ResourceBusy { uid = input.demand };
            lacking    when some s in Share:
                    s.worker == input.worker && (all p in Provision: p.version != s.version || p.need != input.need)
                => reject DependencyConflict { uid = input.demand };
            accepted   otherwise                               => create, set { worker, kind, need };
        }
        command SettleDemand(demand: Uid) on Demand[demand] by backend {
            unknown when absent      => reject NotFound { uid = input.demand };
            settled when in Accepted => move put_in_force;
            stays   otherwise        => keep;
        }
        command RemoveDemand(demand: Uid) on Demand[demand] by client {
            unknown when absent                 => reject NotFound { uid = input.demand };
            removed when in {Accepted, InForce} => move remove;
            stays   otherwise                   => keep;
        }

        /// One entry of the `versions` in a request (WD-05). Either all entries are accepted or none.
        command ProposeShare(
            share: Uid,
            worker: ref Worker,
            deployment: ref Deployment,
            operation: ref Operation,
            version: ref Version,
            weight: Weight
        ) on Share[share] by client {
            stays      when present                                         => keep;
            late       when Operation[input.operation] is some              => reject IdempotencyConflict;
            repeated   when some s in Share: s.operation == input.operation && s.version == input.version
                => reject InvalidSpec { uid = input.share };
            no_version when !(Version[input.version] in {Preparing, Ready}) => reject DependencyConflict { uid = input.share };
            foreign    when Version[input.version].worker != input.worker   => reject DependencyConflict { uid = input.share };
            lacking    when some m in Demand:
                    m in {Accepted, InForce} && m.worker == input.worker
                    && (all p in Provision: p.version != input.version || p.need != m.need)
                => reject DependencyConflict { uid = input.share };
            proposed   otherwise
                => create, set { worker, deployment, operation, version, weight };
        }
        command WithdrawShare(share: Uid) on Share[share] by client {
            unknown   when absent                                           => reject NotFound { uid = input.share };
            stays     when in Weighted || Operation[self.operation] is some => keep;
            withdrawn otherwise                                             => delete;
        }

        command CreateDeployment(
            deployment: Uid,
            worker: ref Worker,
            form: DeploymentForm,
            operation: ref Operation,
            request: Digest
        ) on Deployment[deployment] by client {
            replayed  when present && Operation[input.operation] is some
                    && Operation[input.operation].request == input.request => keep;
            conflict  when Operation[input.operation] is some => reject IdempotencyConflict;
            gone      when in Gone                            => reject Gone;
            taken     when present                            => reject DependencyConflict { uid = input.deployment };
            no_worker when !(Worker[input.worker] in Present) => reject InvalidSpec { uid = input.deployment };
            another   when some d in Deployment: d.worker == input.worker && !(d in Gone)
                => reject DependencyConflict { uid = input.deployment };
            not_whole when sum(s.weight for s in Share: s.operation == input.operation && s.deployment == input.deployment && s.worker == input.worker) != 10000
                    || (some s in Share: s.operation == input.operation && (s.deployment != input.deployment || s.worker != input.worker))
                => reject InvalidSpec { uid = input.deployment };
            accepted  otherwise
                => create, set { worker, form },
                    also Operation[input.operation] {
                        create,
                        set { request, deployment, action = Create, expected = 0, effect = Nothing }
                    };
        }
        command UpdateDeployment(
            deployment: Uid,
            worker: ref Worker,
            operation: ref Operation,
            request: Digest,
            expected: Int
        ) on Deployment[deployment] by client {
            replayed  when present && Operation[input.operation] is some
                    && Operation[input.operation].request == input.request => keep;
            conflict  when Operation[input.operation] is some                                        => reject IdempotencyConflict;
            unknown   when absent
                => reject NotFound { uid = input.deployment };
            gone      when in Gone                                                                   => reject Gone;
            busy      when in {Waiting, Changing, Closing}
                => reject ResourceBusy { uid = input.deployment };
            stale     when count(o in Operation: o.deployment == input.deployment) != input.expected => reject GenerationConflict;
            moved     when self.worker != input.worker
                => reject InvalidSpec { uid = input.deployment };
            not_whole when sum(s.weight for s in Share: s.operation == input.operation && s.deployment == input.deployment && s.worker == input.worker) != 10000
                    || (some s in Share: s.operation == input.operation && (s.deployment != input.deployment || s.worker != input.worker))
                => reject InvalidSpec { uid = input.deployment };
            retried   when in Failed
                => move retry,
                    also Operation[input.operation] { create, set { request, deployment, action = Update, expected, effect = Nothing } };
            accepted  otherwise
                => move change,
                    also Operation[input.operation] { create, set { request, deployment, action = Update, expected, effect = Nothing } };
        }
        command DeleteDeployment(
            deployment: Uid,
            operation: ref Operation,
            request: Digest,
            expected: Int
        ) on Deployment[deployment] by client {
            replayed when present && Operation[input.operation] is some
                    && Operation[input.operation].request == input.request => keep;
            conflict when Operation[input.operation] is some                                        => reject IdempotencyConflict;
            unknown  when absent
                => reject NotFound { uid = input.deployment };
            gone     when in Gone                                                                   => reject Gone;
            busy     when in {Waiting, Changing, Closing}
                => reject ResourceBusy { uid = input.deployment };
            stale    when count(o in Operation: o.deployment == input.deployment) != input.expected => reject GenerationConflict;
            accepted otherwise
                => move close,
                    also Operation[input.operation] { create, set { request, deployment, action = Delete, expected, effect = Nothing } },
                    also each c in Context: c.deployment == input.deployment && c in Live { move cancel };
        }

        /// An event for the Worker of this Deployment.
        command OfferContext(
            context: Uid,
            kind: ContextKind,
            deployment: ref Deployment
        ) on Context[context] by runtime {
            stays   when present => keep;
            offered otherwise    => create, set { kind, deployment };
        }
        /// The event is accepted. Its Version is selected by weight now and never changes (WD-17, WD-18).
        command AcceptContext(context: Uid, version: ref Version) on Context[context] by runtime {
            unknown    when absent                                               => reject NotFound { uid = input.context };
            stays      when !(in Offered)                                        => keep;
            closed     when !(Deployment[self.deployment] in {Active, Changing}) => move turn_away;
            unweighted when all s in Share:
                    !(s in Weighted) || s.deployment != self.deployment || s.version != input.version => keep;
            unready    when !(Version[input.version] in Ready)                   => move turn_away;
            accepted   otherwise                                                 => move begin, set { version = input.version };
        }
        /// Stops a context 15 minutes after its Version lost its weight (WD-52).
        command CancelContext(context: Uid) on Context[context] by runtime {
            unknown   when absent     => reject NotFound { uid = input.context };
            stays     when !(in Live) => keep;
            weighted  when some s in Share:
                    s in Weighted && s.deployment == self.deployment && self.version is some
                    && s.version == self.version
                => keep;
            cancelled otherwise       => move cancel;
        }
        command RetireContext(context: Uid) on Context[context] by runtime {
            unknown when absent               => reject NotFound { uid = input.context };
            retired when in {Live, Cancelled} => move retire;
            stays   otherwise                 => keep;
        }

        command StartOperation(operation: Uid) on Operation[operation] by backend {
            unknown when absent    => reject NotFound { uid = input.operation };
            started when in Queued => move start;
            stays   otherwise      => keep;
        }
        /// The effect of the Operation is unknown until somebody reports it.
        command DispatchOperation(operation: Uid) on Operation[operation] by backend {
            unknown    when absent                               => reject NotFound { uid = input.operation };
            dispatched when in Running && self.effect == Nothing => move dispatch, set { effect = Unknown };
            stays      otherwise                                 => keep;
        }
        /// Only while the effect of the Operation is known (HA-04).
        command AskForInput(operation: Uid) on Operation[operation] by backend {
            unknown when absent                                         => reject NotFound { uid = input.operation };
            asked   when in {Queued, Running} && self.effect == Nothing => move ask;
            stays   otherwise                                           => keep;
        }
        command SupplyInput(operation: Uid) on Operation[operation] by client {
            unknown  when absent          => reject NotFound { uid = input.operation };
            supplied when in WaitingInput => move supply;
            stays    otherwise            => keep;
        }
        /// A timeout or a restart, which proves nothing about the effect (WD-65).
        command LoseReply(operation: Uid) on Operation[operation] by backend {
            unknown when absent                               => reject NotFound { uid = input.operation };
            lost    when in Running && self.effect == Unknown => move lose_reply;
            stays   otherwise                                 => keep;
        }
        command ResumeOperation(operation: Uid) on Operation[operation] by backend {
            unknown when absent         => reject NotFound { uid = input.operation };
            resumed when in Reconciling => move resume;
            stays   otherwise           => keep;
        }
        /// The backend confirms that the Operation is complete. This step replaces the whole allocation (WD-48).
        command ConfirmOperation(operation: Uid) on Operation[operation] by backend {
            unknown   when absent
                => reject NotFound { uid = input.operation };
            early     when !(in {Running, Reconciling}) || self.effect != Unknown || Deployment[self.deployment] is none
                    || Deployment[self.deployment] in {Active, Failed, Gone}
                => keep;
            unready   when !(Deployment[self.deployment] in Closing)
                    && (some s in Share: s.operation == input.operation && !(Version[s.version] in Ready))
                => keep;
            activated when Deployment[self.deployment] in Waiting
                => move succeed, set { effect = Complete },
                    also Deployment[self.deployment] { move activate },
                    also each s in Share: s.operation == input.operation && s in Proposed { move weigh };
            switched  when Deployment[self.deployment] in Changing
                => move succeed, set { effect = Complete },
                    also Deployment[self.deployment] { move switch },
                    also each old in Share: old.deployment == self.deployment && old in Weighted { delete },
                    also each s in Share: s.operation == input.operation && s in Proposed { move weigh };
            unretired when some c in Context: c in {Live, Cancelled} && c.deployment == self.deployment => keep;
            deleted   otherwise
                => move succeed, set { effect = Complete },
                    also Deployment[self.deployment] { move confirm_gone },
                    also each s in Share: s.deployment == self.deployment { delete };
        }
        /// The backend confirms that the Operation failed, and its remaining effect. A deletion is repeated until it is
        /// confirmed (WD-60).
        command FailOperation(operation: Uid, left: Effect) on Operation[operation] by backend {
            unknown  when absent                                                              => reject NotFound { uid = input.operation };
            early    when !(in {Running, Reconciling}) || Deployment[self.deployment] is none => keep;
            unproved when input.left == Unknown || input.left == Complete                     => keep;
            failed   when Deployment[self.deployment] in Waiting
                => move fail, set { effect = input.left },
                    also Deployment[self.deployment] { move give_up },
                    also each s in Share: s.operation == input.operation { delete };
            kept     when Deployment[self.deployment] in Changing
                => move fail, set { effect = input.left },
                    also Deployment[self.deployment] { move keep_old },
                    also each s in Share: s.operation == input.operation { delete };
            stays    otherwise                                                                => keep;
        }

        /// The content of GET responses (WD-45): the record, in any state.
        view Deployments of Deployment { rows all; order none; fresh read_your_writes; show all; }
        /// The allocations in force. The Host selects the Version of new work from them.
        view Allocations of Share { rows when in Weighted; order none; fresh read_your_writes; show all; }
        /// The state of each accepted request, by its key.
        view Operations of Operation { rows all; order none; fresh read_your_writes; show all; }
        /// The contexts that still run.
        view Running of Context { rows when in {Live, Cancelled}; order none; fresh read_your_writes; show all; }

        /// One Worker with two Versions; a Deployment that is created, updated and deleted, each at any time; one
        /// attachment, and one context. Factors of the state space are reduced: endpoints stand for namespaces too,
        /// because both need something in the same way.
        bound ci {
            Worker: 2;
            CreateWorker.worker: {"a"};
            Version: 2;
            PublishVersion.worker: {"a"};
            VersionForm: {V0_6};
            DeleteVersion.version: {"a"};
            LoseReadiness.version: {"a"};
            Provision: 1;
            StateProvision.version: {"a"};
            need: {"fetch"};
            Demand: 1;
            CreateDemand.worker: {"a"};
            CreateDemand.kind: {Endpoint};
            Share: 2;
            ProposeShare.deployment: {"a"};
            ProposeShare.operation: {"a", "b"};
            weight: {10000};
            Deployment: 2;
            DeploymentForm: {V0_5};
            expected: {1, 2};
            CreateDeployment.worker: {"a"};
            CreateDeployment.operation: {"a", "b"};
            CreateDeployment.request: {"create"};
            UpdateDeployment.deployment: {"a"};
            UpdateDeployment.operation: {"b"};
            UpdateDeployment.request: {"update"};
            DeleteDeployment.deployment: {"a"};
            DeleteDeployment.operation: {"b", "c"};
            DeleteDeployment.request: {"delete"};
            Context: 1;
            OfferContext.kind: {Http};
            OfferContext.deployment: {"a"};
            AcceptContext.version: {"a"};
            Operation: 3;
            AskForInput.operation: {"a"};
            LoseReply.operation: {"a"};
            FailOperation.left: {Partial, Unknown};
        }

        /// The same, but every command can address any existing row.
        bound wide {
            Worker: 2;
            Version: 2;
            PublishVersion.worker: {"a"};
            VersionForm: {V0_6};
            Provision: 1;
            StateProvision.version: {"a"};
            need: {"fetch"};
            Demand: 1;
            CreateDemand.worker: {"a"};
            CreateDemand.kind: {Endpoint};
            Share: 2;
            ProposeShare.deployment: {"a"};
            ProposeShare.operation: {"a", "b"};
            weight: {10000};
            Deployment: 2;
            DeploymentForm: {V0_5};
            expected: {1, 2};
            CreateDeployment.worker: {"a"};
            CreateDeployment.operation: {"a", "b"};
            CreateDeployment.request: {"create"};
            UpdateDeployment.operation: {"b"};
            UpdateDeployment.request: {"update"};
            DeleteDeployment.operation: {"b", "c"};
            DeleteDeployment.request: {"delete"};
            Context: 1;
            OfferContext.kind: {Http};
            OfferContext.deployment: {"a"};
            AcceptContext.version: {"a"};
            Operation: 3;
            FailOperation.left: {Partial, Unknown};
        }

        /// Like `ci`, with a split: an update goes from one Version to both, or from both to one.
        bound canary {
            Worker: 2;
            CreateWorker.worker: {"a"};
            Version: 2;
            PublishVersion.worker: {"a"};
            VersionForm: {V0_6};
            DeleteVersion.version: {"a"};
            LoseReadiness.version: {"a"};
            Provision: 1;
            StateProvision.version: {"a"};
            need: {"fetch"};
            Demand: 1;
            CreateDemand.worker: {"a"};
            CreateDemand.kind: {Endpoint};
            Share: 3;
            ProposeShare.deployment: {"a"};
            ProposeShare.operation: {"a", "b"};
            weight: {5000, 10000};
            Deployment: 2;
            DeploymentForm: {V0_5};
            expected: {1, 2};
            CreateDeployment.worker: {"a"};
            CreateDeployment.operation: {"a", "b"};
            CreateDeployment.request: {"create"};
            UpdateDeployment.deployment: {"a"};
            UpdateDeployment.operation: {"b"};
            UpdateDeployment.request: {"update"};
            DeleteDeployment.deployment: {"a"};
            DeleteDeployment.operation: {"b", "c"};
            DeleteDeployment.request: {"delete"};
            Context: 1;
            OfferContext.kind: {Http};
            OfferContext.deployment: {"a"};
            AcceptContext.version: {"a"};
            Operation: 3;
            AskForInput.operation: {"a"};
            LoseReply.operation: {"a"};
            FailOperation.left: {Partial, Unknown};
        }

        /// At most one Deployment of a Worker is active, across both Forms (WD-15, WD-16).
        always one_active: all w in Worker: count(d in Deployment: d.worker == w.worker && !(d in Gone)) <= 1;
        /// No allocation, in force or proposed, lacks something that an attachment, a namespace or a workflow needs
        /// (WD-30).
        always conforming: all m in Demand: all s in Share: m in {Accepted, InForce} && s.worker == m.worker implies some p in Provision:
            p.version == s.version && p.need == m.need;
        /// No partial allocation is ever visible (WD-48).
        always whole: all d in Deployment:
            d in {Active, Changing}
            implies sum(s.weight for s in Share: s in Weighted && s.deployment == d.deployment) == 10000;
        /// Accepted events go to a Version that has weight at that moment (WD-17, WD-20, WD-50).
        always routed_by_weight: step of Context by AcceptContext.accepted: some s in Share:
            s in Weighted && s.deployment == after.deployment && s.version == input.version;
        /// That Version is ready, and the Deployment is active (WD-36, WD-44).
        always routed_to_ready: step of Context by AcceptContext.accepted:
            Version[input.version] in Ready && Deployment[after.deployment] in {Active, Changing};
        /// A context never changes its Version (WD-18, WD-21).
        always pinned: step of Context:
            before.version is some implies after.version is some && before.version == after.version;
        /// Every allocation that comes into force contains only ready Versions (WD-23).
        always ready_when_activated: step of Operation by ConfirmOperation.activated: all s in Share:
            s in Weighted && s.operation == after.operation implies Version[s.version] in Ready;
        /// So does every allocation that replaces another one (WD-23, WD-48).
        always ready_when_switched: step of Operation by ConfirmOperation.switched: all s in Share:
            s in Weighted && s.operation == after.operation implies Version[s.version] in Ready;
        /// A Version with a context that is not retired is never deleted (WD-54).
        never deleted_in_use: some c in Context:
            c in {Live, Cancelled} && c.version is some && !(Version[c.version] in {Preparing, Ready, Broken});
        /// Every Version with weight exists (WD-14).
        always weighted_stays: all s in Share: s in Weighted implies Version[s.version] in {Ready, Broken};
        /// A Deployment is reported as deleted only after all its contexts have ended (WD-58).
        never deleted_early: step of Deployment:
            before in Closing && after in Gone
            && (some c in Context: c.deployment == after.deployment && c in {Live, Cancelled});
        /// A deleted Deployment has no running context (WD-61).
        never runs_after_deletion: some c in Context: c in {Live, Cancelled} && Deployment[c.deployment] in Gone;
        /// A successful Operation had its whole effect (HA-04).
        always success_is_complete: all o in Operation: o in Succeeded implies o.effect == Complete;
        /// An Operation that had its whole effect has succeeded (HA-04).
        always complete_is_success: all o in Operation: o.effect == Complete implies o in Succeeded;
        /// The effect of a failed Operation is known (HA-04).
        never unknown_terminal: some o in Operation:
            o in FailedOperation && !(o.effect == Nothing || o.effect == Partial);
        /// The Host asks for no input while the effect of an Operation is unknown (HA-04).
        always certain_while_waiting: all o in Operation: o in WaitingInput implies o.effect == Nothing;
        /// Each generation results from one Operation (HA-05).
        always one_operation_a_generation: all o in Operation: all other in Operation:
            o.operation != other.operation && o.deployment == other.deployment implies o.expected != other.expected;
        /// A Deployment has at most one unfinished mutation (HA-07).
        always one_mutation: all d in Deployment:
            count(o in Operation: o.deployment == d.deployment && o in {Queued, Running, WaitingInput, Reconciling}) <= 1;
        /// A key always refers to the request that was accepted with it (HA-08, HA-16).
        always key_is_kept: step of Operation:
            before.request == after.request && before.deployment == after.deployment && before.action == after.action
            && before.expected == after.expected;
        /// A lost reply proves neither success nor failure (WD-65).
        always lost_proves_nothing: step of Operation by LoseReply.lost:
            after in Reconciling && after.effect == Unknown;
        /// A Version in force can become unable to serve. New work is then rejected with an error (WD-36).
        hazard broken_in_force: some s in Share: s in Weighted && Version[s.version] in Broken;
        reach every outcome, every move, every state;
    }
}

/// The text of this file, for checks of the generated code.
pub const SOURCE: &str = include_str!("worker_deployment.rs");

/// The text of this file's proof file.
pub const PROOFS: &str = include_str!("worker_deployment.proof");
