//! A Docker Engine of the tests' own: with its own folder, socket and network, gone when the tests end.

use bollard::exec::StartExecOptions;
use bollard::models::{ContainerConfig, ContainerCreateBody, ExecConfig, HostConfig, NetworkCreateRequest};
use bollard::query_parameters::{
    CommitContainerOptionsBuilder, CreateContainerOptionsBuilder, CreateImageOptionsBuilder,
    RemoveContainerOptionsBuilder, UploadToContainerOptionsBuilder,
};
use bollard::{API_DEFAULT_VERSION, Docker, body_full, errors::Error};
use futures_util::TryStreamExt;
use selvedge_tests::{OptionalProgram, ask_for};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::OnceLock;
use std::time::{Duration, Instant};
use std::{env, fs, os::unix::fs::symlink, process, thread};
use tokio::runtime::{Builder, Runtime};

/// Starts the engine, and ends it and removes its folder when its input ends. So nothing stays behind, even if the
/// tests are killed.
const KEEPER: &str = r#"
unshare --net sh -c 'busybox ip link set lo up; exec "$@"' sh \
    dockerd --data-root "$0/data" --exec-root "$0/exec" --pidfile "$0/docker.pid" -H "unix://$0/docker.sock" \
    --iptables=false --ip6tables=false --bridge=none --default-ulimit nofile=1024:1024 \
    --shutdown-timeout 5 >"$0/log" 2>&1 &
pid=$!
cat >/dev/null
kill "$pid"
wait "$pid"
# The engine leaves this mount behind once a container has used the network `host`.
umount "$0/exec/netns/default" 2>/dev/null
rm -rf "$0"
"#;

/// The program of a container: it answers on port 8080, and ends at once when it is asked to.
const SERVE: &str =
    "echo yes >/www/healthy; trap 'exit 0' TERM; httpd -p 8080 -h /www; while :; do sleep 60 & wait $!; done";

/// The same for a container that ends where a file is missing.
const NEEDS: &str = "[ -e /www/needed ] || exit 1; trap 'exit 0' TERM; while :; do sleep 60 & wait $!; done";

/// The same for a container that has to write something down before it ends.
const SLOW: &str = "trap 'sleep 3; echo yes >/data/clean; exit 0' TERM; while :; do sleep 60 & wait $!; done";

/// The same for a container that needs longer to start than three health checks take.
const LATE: &str = "trap 'exit 0' TERM; sleep 9 & wait $!; httpd -p 8080 -h /www; while :; do sleep 60 & wait $!; done";

/// The same for a container that never answers.
const MUTE: &str = "trap 'exit 0' TERM; while :; do sleep 60 & wait $!; done";

/// A network in which containers can have names and ports of the host.
pub(crate) const NETWORK: &str = "bridged";

/// The engine that all tests share.
pub(crate) struct Dockerd {
    pub(crate) socket: PathBuf,
    _keeper: Child,
}

/// The engine, or `None` where it cannot be had.
pub(crate) fn dockerd() -> Option<&'static Dockerd> {
    static SHARED: OnceLock<Result<Dockerd, String>> = OnceLock::new();
    if !ask_for(&[OptionalProgram::Docker, OptionalProgram::BusyBox]) {
        return None;
    }
    match SHARED.get_or_init(Dockerd::start) {
        Ok(dockerd) => Some(dockerd),
        Err(reason) => {
            selvedge_tests::skip(&format!("no Docker Engine: {reason}"));
            None
        }
    }
}

impl Dockerd {
    fn start() -> Result<Self, String> {
        let user = Command::new("id").arg("-u").output().map_err(|error| error.to_string())?;
        if user.stdout.trim_ascii() != b"0" {
            return Err("it needs root".to_owned());
        }
        // Sockets have short names only.
        let folder = env::temp_dir().join(format!("selvedge-{}", process::id()));
        fs::create_dir_all(folder.join("data")).map_err(|error| error.to_string())?;
        let keeper = Command::new("sh")
            .args(["-c", KEEPER])
            .arg(&folder)
            .stdin(Stdio::piped())
            .spawn()
            .map_err(|error| error.to_string())?;
        let dockerd = Self { socket: folder.join("docker.sock"), _keeper: keeper };
        dockerd.wait(&folder)?;
        dockerd.load_images(&folder);
        let options = NetworkCreateRequest { name: NETWORK.to_owned(), ..NetworkCreateRequest::default() };
        dockerd.raw().with(|docker| async move { docker.create_network(options).await });
        Ok(dockerd)
    }

    fn wait(&self, folder: &Path) -> Result<(), String> {
        let end = Instant::now() + Duration::from_mins(2);
        while Instant::now() < end {
            if Raw::new(&self.socket).is_some() {
                return Ok(());
            }
            thread::sleep(Duration::from_millis(100));
        }
        Err(format!("it does not answer: {}", fs::read_to_string(folder.join("log")).unwrap_or_default()))
    }

    /// `app:1`, `app:2` and `app:doomed`, which serve; `app:crash`, which ends badly at once; `app:needs`, which does so until it finds a file;
    /// `app:slow`, which takes three seconds to end; `app:late`, `app:mute`, and `app:empty`, whose program is missing.
    /// `db` has the same tags, and declares the volume `/data`.
    fn load_images(&self, folder: &Path) {
        let root = folder.join("image");
        for part in ["bin", "www", "tmp"] {
            fs::create_dir_all(root.join(part)).expect("a folder can be made");
        }
        fs::copy(OptionalProgram::BusyBox.path(), root.join("bin/busybox")).expect("busybox can be copied");
        for applet in ["sh", "httpd", "wget", "sleep", "false"] {
            symlink("busybox", root.join("bin").join(applet)).expect("a link can be made");
        }
        fs::write(root.join("www/healthy"), "yes").expect("a file can be written");
        let tar = Command::new("tar").arg("-C").arg(&root).args(["-c", "."]).output().expect("tar runs");

        let raw = self.raw();
        let images = [
            ("1", vec!["sh", "-c", SERVE]),
            ("2", vec!["sh", "-c", SERVE]),
            ("doomed", vec!["sh", "-c", SERVE]),
            ("needs", vec!["sh", "-c", NEEDS]),
            ("slow", vec!["sh", "-c", SLOW]),
            ("late", vec!["sh", "-c", LATE]),
            ("mute", vec!["sh", "-c", MUTE]),
            ("empty", vec!["/no/such/program"]),
            ("crash", vec!["false"]),
        ];

        for (repository, (tag, command)) in
            ["app", "db"].into_iter().flat_map(|name| images.iter().map(move |it| (name, it)))
        {
            let command = serde_json::to_string(command).expect("it is JSON");
            let volume = if repository == "db" { "\nVOLUME /data" } else { "" };
            let options = CreateImageOptionsBuilder::new()
                .from_src("-")
                .repo(repository)
                .tag(tag)
                .changes(vec![format!("CMD {command}{volume}")]);
            let body = body_full(tar.stdout.clone().into());
            let loaded = raw.docker.create_image(Some(options.build()), Some(body), None);
            raw.runtime.block_on(loaded.try_collect::<Vec<_>>()).expect("the image is loaded");
        }
    }

    /// A client that knows nothing of agents.
    pub(crate) fn raw(&self) -> Raw {
        Raw::new(&self.socket).expect("the engine answers")
    }
}

/// Calls to the engine by a client other than the agent.
pub(crate) struct Raw {
    runtime: Runtime,
    docker: Docker,
}

impl Raw {
    fn new(socket: &Path) -> Option<Self> {
        let runtime = Builder::new_current_thread().enable_all().build().ok()?;
        let docker = runtime.block_on(async {
            let docker = Docker::connect_with_unix(&socket.to_string_lossy(), 60, API_DEFAULT_VERSION)?;
            docker.negotiate_version().await
        });
        Some(Self { docker: docker.ok()?, runtime })
    }

    /// Does this to the engine.
    pub(crate) fn with<T, F: Future<Output = Result<T, Error>>>(&self, call: impl FnOnce(Docker) -> F) -> T {
        self.runtime.block_on(call(self.docker.clone())).expect("the engine does it")
    }

    /// Creates a container of `app:1` with these labels, and does not start it.
    pub(crate) fn create(&self, name: &str, labels: &[(String, &str)]) -> String {
        self.create_from(name, labels, ContainerCreateBody::default())
    }

    /// Makes an image of a container, and runs a container of it.
    pub(crate) fn run_copy(&self, id: &str, name: &str) {
        let options = CommitContainerOptionsBuilder::new().container(id).repo(name).pause(false).build();
        self.with(|docker| async move { docker.commit_container(options, ContainerConfig::default()).await });
        let body = ContainerCreateBody { image: Some(name.to_owned()), ..ContainerCreateBody::default() };
        self.start(&self.create_from(name, &[], body));
    }

    /// Creates a container with these settings and labels; by default of `app:1`.
    pub(crate) fn create_from(&self, name: &str, labels: &[(String, &str)], body: ContainerCreateBody) -> String {
        let labels: BTreeMap<_, _> = labels.iter().map(|(key, value)| (key.clone(), (*value).to_owned())).collect();
        let body = ContainerCreateBody {
            image: body.image.or(Some("app:1".to_owned())),
            labels: Some(labels.into_iter().collect()),
            host_config: Some(HostConfig { network_mode: Some("none".to_owned()), ..HostConfig::default() }),
            ..body
        };
        let options = CreateContainerOptionsBuilder::new().name(name).build();
        self.with(|docker| async move { docker.create_container(Some(options), body).await }).id
    }

    pub(crate) fn start(&self, id: &str) {
        self.with(|docker| async move { docker.start_container(id, None).await });
    }

    pub(crate) fn pause(&self, id: &str) {
        self.with(|docker| async move { docker.pause_container(id).await });
    }

    /// Runs this in a container.
    pub(crate) fn exec(&self, id: &str, command: &[&str]) {
        let cmd = Some(command.iter().map(|word| (*word).to_owned()).collect());
        let config = ExecConfig { cmd, ..ExecConfig::default() };
        let options = StartExecOptions { detach: true, ..StartExecOptions::default() };
        self.with(|docker| async move {
            let exec = docker.create_exec(id, config).await?;
            docker.start_exec(&exec.id, Some(options)).await.map(drop)
        });
    }

    /// Puts an empty file into a container, which need not run.
    pub(crate) fn put(&self, id: &str, folder: &str, name: &str) {
        let empty = tempfile::tempdir().expect("a folder can be made");
        fs::write(empty.path().join(name), "").expect("a file can be written");
        let tar = Command::new("tar").arg("-C").arg(empty.path()).args(["-c", name]).output().expect("tar runs");
        let options = UploadToContainerOptionsBuilder::new().path(folder).build();
        let body = body_full(tar.stdout.into());
        self.with(|docker| async move { docker.upload_to_container(id, Some(options), body).await });
    }

    pub(crate) fn stop(&self, id: &str) {
        self.with(|docker| async move { docker.stop_container(id, None).await });
    }

    pub(crate) fn kill(&self, id: &str) {
        self.with(|docker| async move { docker.kill_container(id, None).await });
    }

    pub(crate) fn remove(&self, id: &str) {
        let options = RemoveContainerOptionsBuilder::new().force(true).build();
        self.with(|docker| async move { docker.remove_container(id, Some(options)).await });
    }

    /// When it was started, if it runs.
    pub(crate) fn running_since(&self, id: &str) -> Option<String> {
        let state = self.with(|docker| async move { docker.inspect_container(id, None).await }).state?;
        state.started_at.filter(|_| state.running == Some(true))
    }
}
