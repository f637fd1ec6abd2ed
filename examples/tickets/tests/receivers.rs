//! The program acknowledges an event only when its receiver has accepted it.

use crate::program::{PATIENCE, Program, command, eventually, id, one_seat};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::mpsc::{Receiver, channel};

/// A request that waits for its response.
struct Call {
    text: String,
    stream: TcpStream,
}

impl Call {
    fn read(stream: TcpStream) -> Self {
        let mut reader = BufReader::new(&stream);
        let mut text = String::new();
        while !text.ends_with("\r\n\r\n") {
            assert_ne!(reader.read_line(&mut text).unwrap(), 0);
        }
        let length = text.lines().find_map(|line| line.strip_prefix("content-length: ")?.parse().ok());
        reader.take(length.unwrap_or_default()).read_to_string(&mut text).unwrap();
        Self { text, stream }
    }

    fn answer(mut self, status: u16) -> String {
        write!(self.stream, "HTTP/1.1 {status} \r\nlocation: /other\r\ncontent-length: 0\r\n\r\n").unwrap();
        self.text
    }
}

/// Starts a server, and returns its URL and its calls.
fn listen() -> (&'static str, Receiver<Call>) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}/events", listener.local_addr().unwrap());
    let (sender, calls) = channel();
    std::thread::spawn(move || listener.incoming().all(|stream| sender.send(Call::read(stream.unwrap())).is_ok()));
    (url.leak(), calls)
}

#[test]
fn an_event_comes_again_until_its_receiver_accepts_it() {
    let (url, calls) = listen();
    let program = Program::start_with(vec![("PROVIDER_URL", url), ("PROVIDER_TOKEN", "hushed")]);
    let ann = program.client("a", "ann", "customer");
    program.open_show("a", 1);
    assert_eq!(ann.outcome("Book", &one_seat("b")), "held");
    ann.outcome("Pay", &id("b"));

    let [first, second, third] = [500, 302, 204].map(|status| calls.recv_timeout(PATIENCE).unwrap().answer(status));
    assert!(first == second && second == third, "{first}{second}{third}");
    for part in ["POST /events ", "authorization: Bearer hushed", "idempotency-key: 2-", r#"{"ChargeRequested":"#] {
        assert!(first.contains(part), "{first}");
    }
    eventually("the outbox is empty", || program.sql("SELECT count(*) FROM selvedge_outbox") == [0]);
    assert!(!program.log().contains("hushed"), "{}", program.log());
}

#[test]
fn a_receiver_that_is_not_encrypted_is_refused() {
    let folder = tempfile::tempdir().unwrap();
    for url in ["http://mail.invalid/send", "mail.invalid", "localhost:25", "two words"] {
        let output = command(folder.path()).env("MAIL_URL", url).env("METRICS_ADDRESS", "no port").output().unwrap();
        let log = String::from_utf8_lossy(&output.stderr);
        assert!(log.contains("cannot use `MAIL_URL`") && log.contains("`https"), "{url}: {log}");
    }
}
