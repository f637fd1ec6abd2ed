//! A client of the Host API.

use crate::support::update_body;
use selvedge_host::http::ROOT;
use serde_json::Value;
use sha2::{Digest, Sha256};
use std::time::{Duration, Instant};
use ureq::Agent;
use ureq::http::{HeaderMap, Request, Response};

/// The tokens of `ann`, who may use the Spaces `s` and `t`, and of `bob`, who may only use `t`.
pub(crate) const ANN: &str = "token-of-ann-0123456789";
pub(crate) const BOB: &str = "token-of-bob-0123456789";

/// The file with these tokens.
pub(crate) fn tokens() -> String {
    format!(
        r#"{{ "principals": [
            {{ "name": "ann", "tokenSha256": "{}", "spaces": ["s", "t"] }},
            {{ "name": "bob", "tokenSha256": "{}", "spaces": ["t"] }}
        ] }}"#,
        digest(ANN),
        digest(BOB)
    )
}

/// The digest of a token, as its file has it.
pub(crate) fn digest(token: &str) -> String {
    Sha256::digest(token).iter().map(|byte| format!("{byte:02x}")).collect()
}

/// A client of one server.
#[derive(Clone)]
pub(crate) struct Client {
    agent: Agent,
    /// The address of the server: `http://127.0.0.1:PORT`.
    pub(crate) origin: String,
}

/// A response.
pub(crate) struct Answer {
    pub(crate) status: u16,
    pub(crate) headers: HeaderMap,
    pub(crate) value: Value,
}

impl Answer {
    pub(crate) fn header(&self, name: &str) -> &str {
        self.headers.get(name).map_or("", |value| value.to_str().unwrap())
    }

    /// The status and the code of the Problem Details.
    pub(crate) fn refusal(&self) -> (u16, &str) {
        assert_eq!(self.header("content-type"), "application/problem+json", "{}", self.value);
        assert_eq!(self.value["status"], self.status);
        (self.status, self.value["code"].as_str().unwrap())
    }
}

impl Client {
    pub(crate) fn new(origin: String) -> Self {
        let agent = Agent::config_builder().http_status_as_error(false).max_idle_connections(0).build().into();
        Self { agent, origin }
    }

    /// Sends exactly this request, with the token of `ann` unless another `authorization` is given.
    pub(crate) fn send(&self, method: &str, path: &str, headers: &[(&str, &str)], body: &str) -> Answer {
        self.try_send(method, path, headers, body).unwrap()
    }

    /// The same; `None` if the server ends meanwhile.
    fn try_send(&self, method: &str, path: &str, headers: &[(&str, &str)], body: &str) -> Result<Answer, ureq::Error> {
        let mut response = self.try_open(method, path, headers, body)?;
        let headers = response.headers().clone();
        let text = response.body_mut().read_to_string()?;
        let value =
            if text.is_empty() { Value::Null } else { serde_json::from_str(&text).unwrap_or(Value::String(text)) };
        Ok(Answer { status: response.status().as_u16(), headers, value })
    }

    /// The same, without reading the body of the response.
    pub(crate) fn open(&self, method: &str, path: &str, headers: &[(&str, &str)], body: &str) -> Response<ureq::Body> {
        self.try_open(method, path, headers, body).unwrap()
    }

    fn try_open(
        &self,
        method: &str,
        path: &str,
        headers: &[(&str, &str)],
        body: &str,
    ) -> Result<Response<ureq::Body>, ureq::Error> {
        let mut request = Request::builder().method(method).uri(format!("{}{path}", self.origin));
        if headers.iter().all(|(name, _)| *name != "authorization") {
            request = request.header("authorization", format!("Bearer {ANN}"));
        }
        for (name, value) in headers.iter().filter(|(_, value)| !value.is_empty()) {
            request = request.header(*name, *value);
        }
        match body {
            "" => self.agent.run(request.body(()).unwrap()),
            body => self.agent.run(request.body(body.as_bytes()).unwrap()),
        }
    }

    pub(crate) fn get(&self, path: &str) -> Answer {
        self.send("GET", &format!("{ROOT}{path}"), &[], "")
    }

    /// A request that changes something. Short keys are extended to the minimum length.
    pub(crate) fn change(&self, method: &str, path: &str, key: &str, generation: &str, body: &str) -> Answer {
        self.answered(method, path, key, generation, body).unwrap()
    }

    /// The same; `None` if the result is unknown because the server ended.
    pub(crate) fn try_change(
        &self,
        method: &str,
        path: &str,
        key: &str,
        generation: &str,
        body: &str,
    ) -> Option<Answer> {
        self.answered(method, path, key, generation, body).ok().filter(|answer| answer.status < 500)
    }

    fn answered(
        &self,
        method: &str,
        path: &str,
        key: &str,
        generation: &str,
        body: &str,
    ) -> Result<Answer, ureq::Error> {
        let key = format!("{key:-<16}");
        let headers = [
            ("idempotency-key", key.as_str()),
            ("takoform-expected-generation", generation),
            ("content-type", if body.is_empty() { "" } else { "application/json" }),
        ];
        self.try_send(method, &format!("{ROOT}{path}"), &headers, body)
    }

    pub(crate) fn create(&self, key: &str, body: &str) -> Answer {
        self.change("POST", "/resources", key, "", body)
    }

    pub(crate) fn update(&self, uid: &str, key: &str, generation: i64, body: &str) -> Answer {
        self.change("PUT", &format!("/resources/{uid}"), key, &generation.to_string(), body)
    }

    pub(crate) fn delete(&self, uid: &str, key: &str, generation: i64) -> Answer {
        self.change("DELETE", &format!("/resources/{uid}"), key, &generation.to_string(), "")
    }

    pub(crate) fn generation(&self) -> i64 {
        self.get("/resources/wd-1").value["generation"].as_i64().unwrap()
    }

    /// Updates `wd-1`, and returns the final status of the Operation.
    pub(crate) fn roll_out(&self, weights: &[(&str, i64)]) -> Value {
        let generation = self.generation();
        let accepted = self.update("wd-1", &format!("after-{generation}"), generation, &update_body(weights));
        self.settled(&accepted)["status"].take()
    }

    /// Waits until the metrics contain a text.
    pub(crate) fn await_metric(&self, text: &str) {
        until(text, || self.send("GET", "/metrics", &[], "").value.as_str()?.contains(text).then_some(()));
    }

    /// Sends new HTTP work to a Worker, and returns when the response starts.
    pub(crate) fn begin(&self, worker: &str, event: &str) -> Response<ureq::Body> {
        self.open("POST", &format!("/work/{worker}/http"), &[], event)
    }

    /// Waits until the Operation in a response is settled, and returns it.
    pub(crate) fn settled(&self, accepted: &Answer) -> Value {
        let id = accepted.value["id"].as_str().unwrap_or_else(|| panic!("{}", accepted.value)).to_owned();
        let path = format!("/operations/{id}");
        until(&format!("{id} is settled"), || {
            let operation = self.get(&path).value;
            matches!(operation["status"].as_str(), Some("succeeded" | "failed")).then_some(operation)
        })
    }
}

/// Repeats a function until it returns a value. The time limit is far longer than even a slow machine needs.
pub(crate) fn until<T>(what: &str, mut found: impl FnMut() -> Option<T>) -> T {
    let begun = Instant::now();
    loop {
        if let Some(found) = found() {
            return found;
        }
        assert!(begun.elapsed() < Duration::from_mins(2), "it never came about that {what}");
        std::thread::sleep(Duration::from_millis(10));
    }
}
