//! Good and bad updates in random order, judged only by a client that writes data all the time.

use crate::http::client::{Client, until};
use crate::http::place::{Place, Running, server, server_with, version};
use crate::support::{create_body, spec};
use fastrand::Rng;
use rustix::process::{Pid, Resource, Rlimit, getrlimit, prlimit};
use selvedge_tests::{first_seed, need, scaled};
use std::collections::BTreeMap;
use std::sync::Mutex;
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::time::Duration;
use std::{fs, thread};

const WRITE: &str =
    r"[ $PATH_INFO = /write ] && echo $SELVEDGE_VERSION $QUERY_STRING >>data; printf 'Content-Length: 2\n\nok'";

#[derive(Clone, Copy, Debug)]
enum Step {
    PromoteProgram,
    PromoteServer,
    /// A canary with this script, which is rolled back after this many requests.
    BadProgram(&'static str, usize),
    /// A canary with this fault.
    BadServer(&'static str),
    /// A rollout of all weight to a server with this fault, which listens and never answers.
    Unanswering(&'static str),
    /// A canary that never answers one path.
    Hanging,
    /// A canary beside a server whose streams take most of its capacity.
    Crowded,
    /// A server that still has a task when it loses its weight.
    Busy,
    /// A reload without the Version that serves.
    Remove,
    Kill,
}

#[test]
#[ignore = "slow: takes several seconds"]
fn a_client_of_programs_is_served_through_bad_updates() {
    let failing = Step::BadProgram(r"printf 'Status: 500\n\n'", 10);
    let leaking = Step::BadProgram(r"sleep 900 >/dev/null & printf 'Status: 404\n\n'", 300);
    run(&mut [Step::PromoteProgram, failing, leaking, Step::Remove, Step::Kill]);
}

#[test]
#[ignore = "slow: takes several seconds"]
fn a_client_of_servers_is_served_through_bad_updates() {
    need!(Python);
    let others = [Step::PromoteServer, Step::PromoteProgram, Step::Remove, Step::Kill];
    let unanswering = ["unloadable", "mute"].map(Step::Unanswering);
    let bad = ["exiting", "failing", "dying"].map(Step::BadServer);
    run(&mut [&others[..], &unanswering, &bad, &[Step::Hanging, Step::Crowded, Step::Busy]].concat());
}

fn run(steps: &mut [Step]) {
    let place = Place::new("");
    let versions = vec![program("good-0", WRITE)];
    place.write_workers(&versions, "");
    let (host, client) = place.start();
    client.create("create", &create_body("main", &spec(&[("good-0", 10_000)])));
    let mut site = Site { host, place, client, versions, good: "good-0".to_owned(), busy: Vec::new() };

    let mut rng = Rng::with_seed(first_seed());
    let writer = Writer::default();
    for _ in 0..scaled(1) {
        rng.shuffle(steps);
        for step in &*steps {
            println!("{step:?}");
            site.under_load(*step, &writer);
            assert_eq!(writer.write(&site.client), site.good, "the last Version that worked serves");
        }
    }

    let written = writer.0.into_inner().unwrap();
    let acknowledged: BTreeMap<_, _> = written.iter().enumerate().filter(|(_, it)| it.1 == 200).collect();
    let expected: String = acknowledged.iter().map(|(number, (version, _))| format!("{version} {number}\n")).collect();
    assert_eq!(fs::read_to_string(site.place.path("data")).unwrap(), expected, "each write has happened once");
    println!("{} requests, {} to healthy Versions", written.len(), acknowledged.len());

    site.client.settled(&site.client.delete("wd-1", "away", site.client.generation()));
    assert_eq!(site.place.processes(), []);
    for version in &site.busy {
        assert!(site.place.path(&format!("finished-{version}")).exists(), "{version} has not finished its task");
    }
}

fn program(uid: &str, script: &str) -> String {
    version(uid, script, r#", "cgi": true"#)
}

/// The client, with the Version and the status of each response so far.
#[derive(Default)]
struct Writer(Mutex<Vec<(String, u16)>>);

impl Writer {
    fn count(&self) -> usize {
        self.0.lock().unwrap().len()
    }

    fn await_more(&self, requests: usize) {
        let enough = self.count() + requests;
        until("the canary is tried", || (self.count() >= enough).then_some(()));
    }

    /// Writes the next number, and returns the Version that has answered.
    fn write(&self, client: &Client) -> String {
        let answer = client.send("POST", &format!("/work/w/http/write?{}", self.count()), &[], "body");
        let version = answer.header("takoform-version").to_owned();

        // A failure poisons the lock, and so ends the thread that waits for more responses.
        let mut responses = self.0.lock().unwrap();
        assert!(
            (answer.status == 200) != version.starts_with("bad"),
            "{version:?}: {} {}",
            answer.status,
            answer.value
        );
        responses.push((version.clone(), answer.status));
        version
    }
}

struct Site {
    host: Running,
    place: Place,
    client: Client,
    versions: Vec<String>,
    /// The last Version that worked.
    good: String,
    /// The Versions that have a task to finish.
    busy: Vec<String>,
}

impl Site {
    fn under_load(&mut self, step: Step, writer: &Writer) {
        // Nothing listens during a restart.
        if matches!(step, Step::Kill) {
            return self.execute(step, writer);
        }

        let client = self.client.clone();
        thread::scope(|scope| {
            // The client writes until the step has ended, also if it fails.
            let (_running, ended) = channel::<()>();
            scope.spawn(move || {
                while ended.recv_timeout(Duration::from_millis(2)) == Err(RecvTimeoutError::Timeout) {
                    writer.write(&client);
                }
            });
            self.execute(step, writer);
        });
    }

    fn execute(&mut self, step: Step, writer: &Writer) {
        let good = format!("good-{}", self.versions.len());
        let bad = format!("bad-{}", self.versions.len());
        match step {
            Step::PromoteProgram => self.try_out(&good, program(&good, WRITE), 10, writer),
            Step::PromoteServer => self.try_out(&good, server(&good, "none"), 10, writer),
            Step::BadProgram(script, requests) => self.try_out(&bad, program(&bad, script), requests, writer),
            Step::BadServer(fault) => self.try_out(&bad, server(&bad, fault), 10, writer),
            Step::Unanswering(fault) => {
                self.publish(server_with(&bad, fault, r#""startSeconds": 1"#));
                assert_eq!(self.client.roll_out(&[(&bad, 10_000)]), "failed");
            }
            Step::Hanging => self.try_hanging(&good),
            Step::Crowded => self.try_beside_streams(&good, writer),
            Step::Busy => {
                self.publish(server_with(&good, "busy", r#""stopSeconds": 100"#));
                assert_eq!(self.client.roll_out(&[(&good, 10_000)]), "succeeded");
                assert_eq!(self.client.roll_out(&[(&self.good, 10_000)]), "succeeded");
                self.busy.push(good);
            }
            Step::Remove => {
                self.place.write_workers(&[], "");
                self.place.reload(&self.host);
                self.place.write_workers(&self.versions, "");
            }
            Step::Kill => {
                self.host.0.kill().unwrap();
                self.host.0.wait().unwrap();
                (self.host, self.client) = self.place.start();
            }
        }
    }

    fn publish(&mut self, version: String) {
        self.versions.push(version);
        self.place.write_workers(&self.versions, "");
        assert!(self.place.reload(&self.host));
    }

    /// The metrics have to show each request that a visitor gives up.
    fn try_hanging(&mut self, uid: &str) {
        self.publish(server(uid, "hanging"));
        assert_eq!(self.client.roll_out(&[(&self.good, 1_000), (uid, 9_000)]), "succeeded");
        for _ in 0..3 {
            until("the canary is drawn", || self.place.give_up_on_request(&self.client).then_some(()));
        }
        self.client.await_metric(&format!("{{version=\"{uid}\",status=\"499\"}} 3\n"));
        assert_eq!(self.client.roll_out(&[(&self.good, 10_000)]), "succeeded");
    }

    /// The limit of files lets a single server have 30 requests.
    fn try_beside_streams(&mut self, uid: &str, writer: &Writer) {
        self.try_out(uid, server(uid, "none"), 1, writer);
        // Its predecessor has no request left then.
        writer.await_more(2);
        let streams: Vec<_> = (0..20).map(|_| self.client.open("GET", "/work/w/http/stream", &[], "")).collect();
        let canary = format!("{uid}-canary");
        self.publish(server(&canary, "none"));

        let host = Some(Pid::from_child(&self.host.0));
        let low = Rlimit { current: Some(120), ..getrlimit(Resource::Nofile) };
        let usual = prlimit(host, Resource::Nofile, low).unwrap();
        assert_eq!(self.client.roll_out(&[(uid, 9_900), (&canary, 100)]), "succeeded");
        writer.await_more(10);

        prlimit(host, Resource::Nofile, usual).unwrap();
        assert_eq!(self.client.roll_out(&[(uid, 10_000)]), "succeeded");
        drop(streams);
    }

    /// Gives a new Version most requests, and then promotes it or rolls back.
    fn try_out(&mut self, uid: &str, version: String, requests: usize, writer: &Writer) {
        self.publish(version);
        self.client.roll_out(&[(&self.good, 1_000), (uid, 9_000)]);
        writer.await_more(requests);

        if uid.starts_with("good") {
            uid.clone_into(&mut self.good);
        }
        assert_eq!(self.client.roll_out(&[(&self.good, 10_000)]), "succeeded");
    }
}
