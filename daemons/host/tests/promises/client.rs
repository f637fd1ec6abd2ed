//! Good and bad updates in random order, judged only by a client that writes data all the time.

use crate::http::client::{Client, until};
use crate::http::place::{Place, Running, server, version};
use crate::support::{create_body, spec};
use fastrand::Rng;
use selvedge_tests::{first_seed, need, scaled};
use std::collections::BTreeMap;
use std::sync::Mutex;
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::time::Duration;
use std::{fs, thread};

const WRITE: &str = r"echo $SELVEDGE_VERSION $QUERY_STRING >>data; printf 'Content-Length: 2\n\nok'";

#[derive(Clone, Copy, Debug)]
enum Step {
    PromoteProgram,
    PromoteServer,
    /// A canary with this script, which is rolled back after this many requests.
    BadProgram(&'static str, usize),
    /// A canary with this fault.
    BadServer(&'static str),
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
    let others = [Step::PromoteServer, Step::PromoteServer, Step::PromoteProgram, Step::Remove, Step::Kill];
    run(&mut [&others[..], &["exiting", "failing", "dying"].map(Step::BadServer)].concat());
}

fn run(steps: &mut [Step]) {
    let place = Place::new("");
    let versions = vec![program("good-0", WRITE)];
    place.write_workers(&versions, "");
    let (host, client) = place.start();
    client.create("create", &create_body("main", &spec(&[("good-0", 10_000)])));
    let mut site = Site { host, place, client, versions, good: "good-0".to_owned() };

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

    /// Gives a new Version most requests, and then promotes it or rolls back.
    fn try_out(&mut self, uid: &str, version: String, requests: usize, writer: &Writer) {
        self.versions.push(version);
        self.place.write_workers(&self.versions, "");
        assert!(self.place.reload(&self.host));

        self.client.roll_out(&[(&self.good, 1_000), (uid, 9_000)]);
        let enough = writer.count() + requests;
        until("the canary is tried", || (writer.count() >= enough).then_some(()));

        if uid.starts_with("good") {
            uid.clone_into(&mut self.good);
        }
        assert_eq!(self.client.roll_out(&[(&self.good, 10_000)]), "succeeded");
    }
}
