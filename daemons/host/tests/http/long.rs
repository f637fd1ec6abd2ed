//! A long life of `selvedge-host`: many finished requests are in its store, real ones follow, and it is killed several
//! times in the midst of rollouts.

use super::client::{Client, until};
use super::command::created;
use super::place::{Place, Running};
use crate::support::{own_address, uid, update_body};
use fastrand::Rng;
use selvedge_host::{Entry, Journal, Redb};
use selvedge_model::worker_deployment::{AcceptContext, Command, ContextKind, OfferContext, RetireContext};
use selvedge_tests::scaled;
use std::collections::BTreeSet;
use std::fs;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

/// The number of clients that send requests at once.
const CLIENTS: usize = 16;

/// Writes finished requests as the host of commit 0068c49 did: the commands by which each was offered, accepted and retired, 1,000 to
/// an entry.
fn write_finished(place: &Place, count: usize) {
    let mut journal = Redb::open(place.path("store")).unwrap();
    for first in (1..=count).step_by(1_000) {
        let mut commands: Vec<Command> = Vec::new();
        for context in (first..first + 1_000).map(|number| uid(&format!("ctx-{number}"))) {
            let (kind, deployment, version) = (ContextKind::Http, uid("wd-1"), uid("v1"));
            commands.push(OfferContext { context: context.clone(), kind, deployment }.into());
            commands.push(AcceptContext { context: context.clone(), version }.into());
            commands.push(RetireContext { context }.into());
        }
        journal.append(&Entry { commands, records: Vec::new() }).unwrap();
    }
}

/// The current and the peak memory of a host, in MB.
fn memory(host: &Running) -> (f64, f64) {
    let status = fs::read_to_string(format!("/proc/{}/status", host.0.id())).unwrap();
    let kilobytes = |name: &str| {
        let line = status.lines().find(|line| line.starts_with(name)).unwrap();
        line.split_whitespace().nth(1).unwrap().parse::<f64>().unwrap()
    };
    (kilobytes("VmRSS:") / 1e3, kilobytes("VmHWM:") / 1e3)
}

/// Sends requests from several clients, and gives how long each answer took, ascending.
fn send(client: &Client, count: usize) -> Vec<Duration> {
    let one = || {
        let begun = Instant::now();
        let answer = client.send("POST", "/work/w/http", &[], "event");
        assert_eq!((answer.status, answer.value.as_str()), (200, Some("event")), "{}", answer.value);
        begun.elapsed()
    };
    let mut times: Vec<Duration> = thread::scope(|scope| {
        let share = || (0..count.div_ceil(CLIENTS)).map(|_| one()).collect::<Vec<_>>();
        let clients: Vec<_> = (0..CLIENTS).map(|_| scope.spawn(share)).collect();
        clients.into_iter().flat_map(|client| client.join().unwrap()).collect()
    });
    times.sort_unstable();
    times
}

#[test]
#[ignore = "slow: takes several seconds"]
fn a_host_stays_small_and_quick_whatever_was_finished_and_killing_it_loses_and_doubles_nothing() {
    let (finished, requests) = (scaled(20_000), scaled(200));
    let kills = scaled(3);
    let place = Place::new("exec cat");
    let address = own_address(7341);
    let start = || place.start_with(&["--listen", &address]);
    let (host, client) = start();
    created(&client);
    host.kill();
    write_finished(&place, finished);
    let begun = Instant::now();
    let (host, client) = start();
    let opened = begun.elapsed();
    let size = || fs::metadata(place.path("store")).unwrap().len();
    send(&client, requests / 10);
    let (before, size_before) = (memory(&host).0, size());
    let times = send(&client, requests);
    let ((after, most), size_after) = (memory(&host), size());
    let (median, slowest) = (times[times.len() / 2], times[times.len() - 1]);
    println!(
        "{finished} finished, opened in {opened:.1?}; {requests} requests: median {median:.1?}, slowest {slowest:.1?}; memory {before:.0} \
         to {after:.0} MB, at most {most:.0} MB; store {} to {} kB",
        size_before / 1_000,
        size_after / 1_000
    );
    assert!(after < before + 8.0 && size_after <= size_before.max(2_000_000), "it grows");
    // So that one slow write of a busy disk is no fault.
    let usual = median.max(Duration::from_millis(50));
    assert!(slowest < 100 * usual, "somebody waits: {slowest:?}, median {median:?}");
    kill_at_random(host, &client, kills, start);
}

/// Rolls out again and again while the host is killed, and sends again whatever was not answered.
fn kill_at_random(host: Running, client: &Client, kills: usize, start: impl Fn() -> (Running, Client)) {
    let (mut host, ended, mut rng) = (Some(host), AtomicBool::new(false), Rng::with_seed(1));
    let updates = thread::scope(|scope| {
        let rolling = scope.spawn(|| {
            let mut operations = BTreeSet::new();
            while !ended.load(Ordering::Relaxed) {
                let generation = i64::try_from(operations.len()).unwrap() + 1;
                let body = update_body(&[(if generation % 2 == 0 { "v1" } else { "v2" }, 10_000)]);
                let answer = until("the update is answered", || {
                    let key = format!("update-{generation}");
                    client.try_change("PUT", "/resources/wd-1", &key, &generation.to_string(), &body)
                });
                assert!([200, 202].contains(&answer.status), "{}", answer.value);
                assert_eq!(answer.value["generation"], generation + 1, "done once");
                assert!(operations.insert(answer.value["id"].to_string()), "an Operation of its own");
                until("it is settled", || {
                    let read = client.try_change("GET", "/resources/wd-1", "", "", "")?;
                    (read.value["phase"] == "idle").then_some(())
                });
            }
            operations.len()
        });

        for _ in 0..kills {
            thread::sleep(Duration::from_millis(rng.u64(20..400)));
            host.take().unwrap().kill();
            host = Some(start().0);
        }
        ended.store(true, Ordering::Relaxed);
        rolling.join().unwrap()
    });

    println!("killed {kills} times during {updates} updates: nothing lost, nothing doubled");
    let deployment = client.get("/resources/wd-1").value;
    assert_eq!(deployment["generation"], updates + 1);
    assert_eq!(deployment["phase"], "idle");
}
