//! Runs a released service, and sends requests to it.

use selvedge_tests::{Running, command};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader};
use std::process::Stdio;
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;
use ureq::http::Request;

/// A service that is killed when this is dropped.
pub(crate) struct Service {
    _process: Running,
    address: String,
    printed: Receiver<String>,
    /// The lines that were received and not yet taken.
    lines: Vec<String>,
}

impl Service {
    pub(crate) fn start(program: &str, url: &str) -> Self {
        Self::start_with(program, url, &[])
    }

    /// Starts it with further environment variables.
    pub(crate) fn start_with(program: &str, url: &str, variables: &[(&str, &str)]) -> Self {
        let mut command = command(program);
        command.env_clear().env("DATABASE_URL", url).env("ADDRESS", "127.0.0.1:0").envs(variables.iter().copied());
        let mut process = Running::start(command.stdout(Stdio::piped()).stderr(Stdio::null()));

        let output = BufReader::new(process.stdout.take().unwrap());
        let (sender, printed) = channel();
        std::thread::spawn(move || output.lines().map_while(Result::ok).try_for_each(|line| sender.send(line)));

        let mut service = Self { _process: process, address: String::new(), printed, lines: Vec::new() };
        service.address = service.take_line("listening on ");
        service
    }

    /// Waits until the service has printed one more line with this start, and returns the rest of it.
    pub(crate) fn take_line(&mut self, start: &str) -> String {
        loop {
            if let Some(index) = self.lines.iter().position(|line| line.starts_with(start)) {
                return self.lines.remove(index).split_off(start.len());
            }
            let line = self.printed.recv_timeout(Duration::from_mins(1));
            self.lines.push(line.unwrap_or_else(|error| panic!("no line begins with `{start}`: {error}")));
        }
    }

    /// Sends a saved request. Returns the status, the content type and the answer.
    pub(crate) fn send(&self, saved: &Value) -> Value {
        let mut request = Request::builder().uri(format!("{}{}", self.address, saved["path"].as_str().unwrap()));
        for (name, value) in saved["headers"].as_object().unwrap() {
            request = request.header(name, value.as_str().unwrap());
        }

        let agent = ureq::Agent::config_builder().proxy(None).http_status_as_error(false).build().new_agent();
        let sent = if let Some(body) = saved.get("body") {
            agent.run(request.method("POST").header("content-type", "application/json").body(body.to_string()).unwrap())
        } else {
            agent.run(request.body(()).unwrap())
        };

        let mut response = sent.unwrap();
        let text = response.body_mut().read_to_string().unwrap();
        let answer = if text.is_empty() { Value::Null } else { text.parse().unwrap() };
        let content_type = response.headers().get("content-type").map_or("", |value| value.to_str().unwrap());
        json!([response.status().as_u16(), content_type, without_detail(answer)])
    }
}

/// The `detail` of a problem is for people, and may be reworded.
pub(crate) fn without_detail(mut answer: Value) -> Value {
    if let Some(fields) = answer.as_object_mut() {
        fields.remove("detail");
    }
    answer
}
