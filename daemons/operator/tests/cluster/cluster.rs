//! A temporary cluster, and shell commands against it.

use kube::config::{KubeConfigOptions, Kubeconfig};
use kube::{Client, Config};
use selvedge_tests::{OptionalProgram, ask_for};
use serde_json::Value;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::LazyLock;
use std::time::{Duration, Instant};
use tokio::runtime::Runtime;

pub(crate) const PROGRAM: &str = env!("CARGO_BIN_EXE_selvedge-operator");
pub(crate) const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");
pub(crate) static RUNTIME: LazyLock<Runtime> = LazyLock::new(|| Runtime::new().expect("a runtime"));

/// Repeats an attempt until it succeeds. The limit is generous, because only a failing test reaches it.
#[track_caller]
pub(crate) fn eventually<T>(mut attempt: impl FnMut() -> Result<T, String>) -> T {
    let start = Instant::now();
    loop {
        match attempt() {
            Ok(value) => return value,
            Err(last) => assert!(start.elapsed() < Duration::from_secs(90), "the wait has ended with: {last}"),
        }
        std::thread::sleep(Duration::from_millis(20) + start.elapsed() / 10);
    }
}

/// Waits until a text contains these words, and returns it.
#[track_caller]
pub(crate) fn await_text(words: &str, mut read: impl FnMut() -> String) -> String {
    eventually(|| match read() {
        text if text.contains(words) => Ok(text),
        text => Err(format!("`{words}` is missing in {text}")),
    })
}

pub(crate) fn client(kubeconfig: &Value) -> Client {
    let file = Kubeconfig::from_yaml(&kubeconfig.to_string()).expect("a kubeconfig");
    RUNTIME.block_on(async {
        let mut config = Config::from_custom_kubeconfig(file, &KubeConfigOptions::default()).await.expect("a cluster");
        config.proxy_url = None;
        Client::try_from(config).expect("a client")
    })
}

pub(crate) struct Cluster {
    /// The script removes the cluster when its input ends, also if the tests are killed.
    script: Child,
    pub(crate) kubeconfig: PathBuf,
    path: String,
}

impl Cluster {
    /// Starts an empty cluster. Returns `None` if Kubernetes is not installed, except in CI.
    pub(crate) fn start(options: &[&str]) -> Option<Self> {
        if !ask_for(&[OptionalProgram::Curl, OptionalProgram::OpenSsl, OptionalProgram::Python]) {
            return None;
        }
        let mut command = Command::new(Path::new(ROOT).join("daemons/operator/cluster.sh"));
        command.arg("run").args(options).args(["sh", "-c", "printenv KUBECONFIG PATH; exec cat"]);
        let mut script = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("the script runs");
        let mut lines = BufReader::new(script.stdout.take().expect("a pipe")).lines().map_while(Result::ok);
        let (Some(kubeconfig), Some(path)) = (lines.next(), lines.next()) else {
            assert_eq!(script.wait().expect("it ends").code(), Some(69), "the cluster does not start");
            selvedge_tests::skip("Kubernetes is missing; `daemons/operator/cluster.sh install` installs it");
            return None;
        };
        let programs = Path::new(PROGRAM).parent().expect("a directory");
        Some(Self { script, kubeconfig: kubeconfig.into(), path: format!("{}:{path}", programs.display()) })
    }

    /// Applies manifests with the CRD of `LoomAgent`, and waits until the server serves it.
    pub(crate) fn install(&self, command: &str) {
        self.run(&format!("{command} | kubectl apply --warnings-as-errors -f -"));
        eventually(|| self.attempt("kubectl get loomagents"));
    }

    pub(crate) fn config(&self) -> Value {
        serde_json::from_str(&std::fs::read_to_string(&self.kubeconfig).expect("a file")).expect("JSON")
    }

    /// The path of a file that is removed with the cluster.
    pub(crate) fn file(&self, name: &str) -> PathBuf {
        self.kubeconfig.with_file_name(name)
    }

    /// A shell in the root of the repository that knows only this cluster. `HOME` is a temporary directory.
    pub(crate) fn shell(&self, script: &str) -> Command {
        let has_checker = Path::new(PROGRAM).with_file_name("selvedge").exists();
        assert!(has_checker || !script.contains("selvedge "), "this test needs `selvedge`: run `cargo build` first");
        let mut shell = Command::new("bash");
        shell.args(["-ec", script]).current_dir(ROOT).env_clear().stdin(Stdio::null());
        shell.env("KUBECONFIG", &self.kubeconfig).env("PATH", &self.path).env("HOME", self.file(""));
        shell
    }

    /// Runs a script. Returns its output, and if it fails, its errors too.
    pub(crate) fn attempt(&self, script: &str) -> Result<String, String> {
        let output = self.shell(script).output().expect("bash runs");
        let text = String::from_utf8_lossy(&output.stdout).into_owned();
        if output.status.success() { Ok(text) } else { Err(text + &String::from_utf8_lossy(&output.stderr)) }
    }

    #[track_caller]
    pub(crate) fn run(&self, script: &str) -> String {
        self.attempt(script).unwrap_or_else(|output| panic!("{script}\n{output}"))
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        // `wait` closes the input first.
        let _ = self.script.wait();
    }
}
