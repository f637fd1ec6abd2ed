//! The program `selvedge-host`, with a store in a file and real processes.

use super::{Change, Machine, SPACES, history};
use crate::http::client::{Answer, Client, until};
use crate::http::place::{Place, Running};
use crate::support::alive;
use rustix::process::{Pid, Signal, kill_process, kill_process_group};
use selvedge_host::http::ROOT;
use selvedge_tests::scaled;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs::{self, Permissions};
use std::io::{BufRead, BufReader};
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::time::{Duration, Instant};

/// The operations of one history.
const LENGTH: u64 = 50;

/// Prints its process ID and waits. After SIGUSR1 it writes more, and then leaves a file.
const PROGRAM: &str = "trap 'kill $!; echo more; : >done-$$; exit' USR1; sleep 900 & echo $$; wait";

#[test]
#[ignore = "slow: takes several seconds"]
fn random_histories_keep_the_promises() {
    let histories = scaled::<u64>(100).div_ceil(LENGTH);
    for seed in 0..histories {
        let mut machine = Real::new();
        history::run(&mut machine, seed, LENGTH).unwrap_or_else(|broken| panic!("{broken}\n{}", machine.place.log()));
    }
    println!("{} operations", histories * LENGTH);
}

struct Real {
    place: Place,
    host: Option<(Running, Client)>,
    has_log: bool,
    /// The responses of the requests that the test has not ended, by process ID.
    responses: BTreeMap<String, BufReader<ureq::BodyReader<'static>>>,
}

fn token(client: &str) -> String {
    format!("token-of-{client}-0123456789")
}

fn pid(request: &str) -> Pid {
    Pid::from_raw(request.parse().unwrap()).unwrap()
}

impl Real {
    fn new() -> Self {
        let place = Place::new("");
        let principals = SPACES.map(|space| json!({ "name": space, "tokenSha256": crate::http::client::digest(&token(space)), "spaces": [space] }));
        fs::write(place.path("tokens"), json!({ "principals": principals }).to_string()).unwrap();
        fs::write(place.path("broken"), "#!/no/such/interpreter\n").unwrap();
        fs::set_permissions(place.path("broken"), Permissions::from_mode(0o700)).unwrap();
        Self { place, host: None, has_log: true, responses: BTreeMap::new() }
    }

    fn client(&self) -> &Client {
        &self.host.as_ref().expect("a host runs").1
    }

    fn send(&self, client: &str, method: &str, path: &str, headers: &[(&str, &str)], body: &str) -> Answer {
        let bearer = format!("Bearer {}", token(client));
        self.client().send(method, path, &[headers, &[("authorization", &bearer)]].concat(), body)
    }

    /// The sum of the counters of a metric that have this result.
    fn count(&self, client: &str, metric: &str, result: &str) -> u64 {
        let metrics = self.send(client, "GET", "/metrics", &[], "").value;
        let lines = metrics.as_str().unwrap().lines().filter(|line| line.contains(metric) && line.contains(result));
        lines.map(|line| line.rsplit(' ').next().unwrap().parse::<u64>().unwrap()).sum()
    }

    fn stop(&mut self, is_killed: bool) {
        if let Some((mut host, _)) = self.host.take() {
            host.signal(if is_killed { Signal::KILL } else { Signal::TERM });
            host.0.wait().unwrap();
        }
    }

    fn succeeds(&self, arguments: &[&str]) -> bool {
        self.place.command(arguments).output().unwrap().status.success()
    }

    /// Returns true if a request ends within a generous time.
    fn ends(&mut self, request: &str) -> bool {
        let begun = Instant::now();
        while self.is_running(request) && begun.elapsed() < Duration::from_mins(1) {
            std::thread::sleep(Duration::from_millis(5));
        }
        !self.is_running(request)
    }
}

impl Drop for Real {
    fn drop(&mut self) {
        for request in self.responses.keys().filter(|request| alive(&Path::new("/proc").join(request))) {
            let _ = kill_process_group(pid(request), Signal::KILL);
        }
    }
}

impl Machine for Real {
    const CAN_FLOOD: bool = false;

    fn program(&self, works: bool) -> Value {
        if works { json!(["/bin/sh", "-c", PROGRAM]) } else { json!([self.place.path("broken")]) }
    }

    fn restart(&mut self, file: &str, is_killed: bool) {
        self.stop(is_killed);
        fs::write(self.place.path("workers"), file).unwrap();
        let log = if self.has_log { self.place.path("log") } else { "/dev/full".into() };
        self.host = Some(self.place.start_with_log(&["--grace", "0"], &log));
    }

    fn set_log(&mut self, is_writable: bool) {
        self.has_log = is_writable;
    }

    /// Filling a disk needs root, so the directory of the events is taken away instead.
    fn request_without_room(&mut self, client: &str, worker: &str) -> Option<(u16, u16, bool)> {
        let (events, away) = (self.place.path("store.events"), self.place.path("away"));
        let failures = self.count(client, "work_total{", "failed");
        fs::rename(&events, &away).unwrap();
        let request = self.send(client, "POST", &format!("/work/{worker}/http"), &[], "body").status;
        let health = self.send(client, "GET", "/healthz", &[], "").status;
        fs::rename(away, events).unwrap();

        assert_eq!(self.send(client, "GET", "/healthz", &[], "").status, 200, "promise 3: it has room again");
        Some((request, health, self.count(client, "work_total{", "failed") > failures))
    }

    fn check_and_reload(&mut self, file: &str) -> (bool, bool) {
        fs::write(self.place.path("workers"), file).unwrap();
        let checked = self.succeeds(&["--check"]);

        let reloads = || ["succeeded", "failed"].map(|result| self.count(SPACES[0], "reloads_total{", result));
        let before = reloads();
        self.host.as_ref().expect("a host runs").0.signal(Signal::HUP);
        let after = until("the files are read", || Some(reloads()).filter(|after| *after != before));
        (checked, after[0] > before[0])
    }

    fn back_up(&mut self) {
        assert!(self.succeeds(&["--backup", "backup"]));
    }

    fn back_up_onto_store(&mut self) {
        // The later steps show whether it did harm.
        self.succeeds(&["--backup", "./store"]);
    }

    fn restore(&mut self, file: &str) {
        self.stop(false);
        fs::copy(self.place.path("backup"), self.place.path("store")).unwrap();
        self.restart(file, false);
    }

    fn change(&mut self, client: &str, Change { method, target, key, body }: &Change) -> (u16, Value) {
        let (path, generation) =
            target.as_ref().map_or_else(Default::default, |(uid, it)| (format!("/{uid}"), it.to_string()));
        let kind = if body.is_empty() { "" } else { "application/json" };
        let headers =
            [("idempotency-key", key.as_str()), ("takoform-expected-generation", &generation), ("content-type", kind)];
        let answer = self.send(client, method, &format!("{ROOT}/resources{path}"), &headers, body);
        if answer.status != 202 {
            return (answer.status, answer.value);
        }
        let id = answer.value["id"].as_str().unwrap();
        until("it is settled", || Some(self.read(client, "operations", id)).filter(|(_, it)| it["status"] != "running"))
    }

    fn read(&mut self, client: &str, collection: &str, uid: &str) -> (u16, Value) {
        let answer = self.send(client, "GET", &format!("{ROOT}/{collection}/{uid}"), &[], "");
        (answer.status, answer.value)
    }

    fn overview(&mut self, client: &str) -> String {
        [format!("{ROOT}/resources"), "/metrics".to_owned()]
            .map(|path| self.send(client, "GET", &path, &[], "").value.to_string())
            .concat()
    }

    fn begin(&mut self, client: &str, worker: &str) -> Result<(String, String), u16> {
        let bearer = format!("Bearer {}", token(client));
        let response = self.client().open("GET", &format!("/work/{worker}/http"), &[("authorization", &bearer)], "");
        if response.status() != 200 {
            return Err(response.status().as_u16());
        }
        let version = response.headers()["takoform-version"].to_str().unwrap().to_owned();
        let mut output = BufReader::new(response.into_body().into_reader());
        let mut line = String::new();
        output.read_line(&mut line).unwrap();
        self.responses.insert(line.trim().to_owned(), output);
        Ok((line.trim().to_owned(), version))
    }

    fn finish(&mut self, request: &str) -> bool {
        let has_ended = kill_process(pid(request), Signal::USR1).is_ok() && self.ends(request);
        self.responses.remove(request);
        has_ended && fs::remove_file(self.place.path(&format!("done-{request}"))).is_ok()
    }

    fn leave(&mut self, request: &str) -> bool {
        self.responses.remove(request);
        self.ends(request)
    }

    fn is_running(&mut self, request: &str) -> bool {
        alive(&Path::new("/proc").join(request))
    }
}
