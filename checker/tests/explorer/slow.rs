//! Slow, disconnected and idle clients do not affect others.

use crate::explorer::support::Explorer;
use std::io::Write;
use std::net::TcpStream;
use std::time::{Duration, Instant};

#[test]
fn slow_clients_keep_nobody_waiting() {
    let explorer = Explorer::start(&[]);
    let first = explorer.first();
    let mut slow: Vec<TcpStream> = (0..20).map(|_| explorer.connect()).collect();
    for stream in &mut slow {
        stream.write_all(b"GET / HTTP/1.1\r\nHos").expect("it is sent");
    }
    let started = Instant::now();
    assert_eq!(explorer.get(&first).status, 200);
    assert!(started.elapsed() < Duration::from_secs(4), "it waited {:?}", started.elapsed());
}

#[test]
fn aborted_clients_leave_nothing_behind() {
    let explorer = Explorer::start(&[]);
    let first = explorer.first();
    for round in 0..100 {
        let mut stream = explorer.connect();
        let request = format!("GET {first} HTTP/1.1\r\nHost: 127.0.0.1:{}\r\n\r\n", explorer.port);
        let part = if round % 2 == 0 { &request[..round % request.len()] } else { &request };
        stream.write_all(part.as_bytes()).expect("it is sent");
    }
    assert_eq!(explorer.get(&first).status, 200);
}

#[test]
fn idle_connections_keep_nobody_out() {
    let explorer = Explorer::start(&[]);
    let _crowd: Vec<TcpStream> = (0..72).map(|_| explorer.connect()).collect();
    assert_eq!(explorer.get(&explorer.first()).status, 200);
}
