//! A running explorer, and a minimal HTTP client.

use crate::commands::support::{ROOT, selvedge};
use selvedge_tests::Running;
use std::collections::{BTreeMap, BTreeSet};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, TcpStream};
use std::process::Stdio;
use std::time::Duration;

/// A declaration with a violated rule: a closed desk has a note.
pub(crate) fn noted_desk() -> String {
    include_str!("../reports/desk.life").replace(
        "    reach every outcome;",
        "    never noted: some d in Desk: d.note is some;\n    reach every outcome;",
    )
}

/// An explorer process, killed when it is dropped.
pub(crate) struct Explorer {
    _process: Running,
    pub(crate) port: u16,
}

impl Explorer {
    pub(crate) fn start(arguments: &[&str]) -> Self {
        let mut command = selvedge(ROOT.as_ref(), &["explore", "--port", "0"]);
        // The pages are then the same whether or not Z3 is installed.
        command.env("PATH", "/no-programs");
        let mut child = Running::start(command.args(arguments).stdout(Stdio::piped()));
        let mut line = String::new();
        BufReader::new(child.stdout.take().expect("stdout is piped")).read_line(&mut line).expect("it says a line");
        let port = line.split_once("127.0.0.1:").and_then(|(_, rest)| rest.split('/').next()?.parse().ok());
        Self { _process: child, port: port.unwrap_or_else(|| panic!("no address in {line:?}")) }
    }

    pub(crate) fn connect(&self) -> TcpStream {
        let stream = TcpStream::connect((Ipv4Addr::LOCALHOST, self.port)).expect("it listens");
        stream.set_read_timeout(Some(Duration::from_secs(30))).expect("a timeout can be set");
        stream
    }

    /// Sends these bytes and reads the response.
    pub(crate) fn send(&self, request: &str) -> Answer {
        let mut stream = self.connect();
        // The server may respond and close the connection before it has read everything.
        let _ = stream.write_all(request.as_bytes());
        Answer::read(&mut stream)
    }

    pub(crate) fn get(&self, target: &str) -> Answer {
        self.send(&format!("GET {target} HTTP/1.1\r\nHost: 127.0.0.1:{}\r\nConnection: close\r\n\r\n", self.port))
    }

    /// The link to the initial world.
    pub(crate) fn first(&self) -> String {
        self.get("/").headers["location"].clone()
    }
}

/// An HTTP response.
#[derive(Debug)]
pub(crate) struct Answer {
    pub(crate) status: u16,
    /// The headers by their names in lower case.
    pub(crate) headers: BTreeMap<String, String>,
    pub(crate) body: String,
}

impl Answer {
    pub(crate) fn read(stream: &mut TcpStream) -> Self {
        let mut bytes = Vec::new();
        stream.read_to_end(&mut bytes).expect("the answer comes to an end");
        let text = String::from_utf8(bytes).expect("it is UTF-8");
        let (head, body) = text.split_once("\r\n\r\n").unwrap_or_else(|| panic!("no answer: {text:?}"));
        let mut lines = head.split("\r\n");
        let status = lines.next().and_then(|line| line.split(' ').nth(1)?.parse().ok()).expect("a status");
        let header = |line: &str| line.split_once(": ").map(|(name, value)| (name.to_lowercase(), value.to_owned()));
        Self { status, headers: lines.filter_map(header).collect(), body: body.to_owned() }
    }

    /// Every link of the page to this server.
    pub(crate) fn links(&self) -> BTreeSet<String> {
        let mut links = BTreeSet::new();
        for mark in ["href=\"", "src=\""] {
            links.extend(self.body.split(mark).skip(1).filter_map(|rest| rest.split('"').next()).map(str::to_owned));
        }
        links.into_iter().filter(|link| !link.starts_with('#')).collect()
    }

    /// The link of the first step whose text contains all these words.
    pub(crate) fn step(&self, words: &[&str]) -> String {
        let steps = self.body.split("<a class=\"step\" href=\"").skip(1);
        let found = steps.filter_map(|rest| rest.split_once("\">")).find(|(_, rest)| {
            let text = rest.split("</a>").next().unwrap_or_default();
            words.iter().all(|word| text.contains(word))
        });
        found.map_or_else(|| panic!("no step with {words:?} in {}", self.body), |(link, _)| link.to_owned())
    }
}
