//! A stand-in for a registry of crates on the loopback interface: a sparse index, downloads and uploads.

use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use std::fmt::Write as _;
use std::sync::{Arc, Mutex};
use tiny_http::{Method, Request, Response, Server};

/// The reason with which the real registry refuses an upload beyond its limit.
const TOO_MANY: &str = "You have published too many new crates in a short period of time. \
                        Please try again after Fri, 01 Jan 2100 00:00:00 GMT or ask to have your limit increased.";

/// The answer to an upload.
#[derive(Clone, Copy)]
pub(super) enum UploadAnswer {
    Accepted,
    TooMany,
    Forbidden,
}

pub(super) struct StandInRegistry {
    server: Arc<Server>,
    contents: Arc<Mutex<RegistryContents>>,
}

struct RegistryContents {
    address: String,
    /// The answers to the next uploads. All later ones are accepted.
    answers: std::vec::IntoIter<UploadAnswer>,
    uploads: Vec<UploadedCrate>,
}

struct UploadedCrate {
    name: String,
    index_entry: Value,
    archive: Vec<u8>,
}

impl StandInRegistry {
    pub(super) fn start(answers: Vec<UploadAnswer>) -> Self {
        let server = Arc::new(Server::http("127.0.0.1:0").expect("a port is free"));
        let address = format!("http://{}", server.server_addr());
        let contents = RegistryContents { address, answers: answers.into_iter(), uploads: Vec::new() };
        let registry = Self { server: Arc::clone(&server), contents: Arc::new(Mutex::new(contents)) };

        let contents = Arc::clone(&registry.contents);
        std::thread::spawn(move || {
            for mut request in server.incoming_requests() {
                let (status, body) = contents.lock().expect("no thread has panicked").answer(&mut request);
                let _ = request.respond(Response::from_data(body).with_status_code(status));
            }
        });
        registry
    }

    pub(super) fn index(&self) -> String {
        format!("sparse+http://{}/index/", self.server.server_addr())
    }

    /// The names of the accepted crates, in the order of their uploads.
    pub(super) fn crates(&self) -> Vec<String> {
        self.contents.lock().expect("no thread has panicked").uploads.iter().map(|it| it.name.clone()).collect()
    }
}

impl Drop for StandInRegistry {
    fn drop(&mut self) {
        self.server.unblock();
    }
}

impl RegistryContents {
    fn answer(&mut self, request: &mut Request) -> (u16, Vec<u8>) {
        if *request.method() == Method::Put {
            let mut body = vec![0; request.body_length().expect("Cargo states it")];
            request.as_reader().read_exact(&mut body).expect("Cargo sends it all");
            let refusal = |detail| json!({ "errors": [{ "detail": detail }] }).to_string().into();
            return match self.answers.next().unwrap_or(UploadAnswer::Accepted) {
                UploadAnswer::TooMany => (429, refusal(TOO_MANY)),
                UploadAnswer::Forbidden => (403, refusal("this token has expired")),
                UploadAnswer::Accepted => {
                    self.uploads.push(UploadedCrate::parse(&body));
                    (200, "{}".into())
                }
            };
        }

        let find = |name: &str| self.uploads.iter().find(|upload| upload.name == name);
        let found = match request.url().split('/').collect::<Vec<_>>()[1..] {
            ["index", "config.json"] => {
                Some(json!({ "dl": format!("{}/crates", self.address), "api": self.address }).to_string().into())
            }
            ["index", .., name] => find(name).map(|upload| upload.index_entry.to_string().into()),
            ["crates", name, ..] => find(name).map(|upload| upload.archive.clone()),
            _ => None,
        };
        found.map_or((404, Vec::new()), |body| (200, body))
    }
}

impl UploadedCrate {
    /// An upload has the metadata and the archive, each after its length in four bytes.
    fn parse(body: &[u8]) -> Self {
        let (length, rest) = body.split_first_chunk().expect("a length");
        let (metadata, rest) = rest.split_at(u32::from_le_bytes(*length) as usize);
        let archive = rest[4..].to_vec();

        let mut entry: Value = serde_json::from_slice(metadata).expect("it is JSON");
        for dependency in entry["deps"].as_array_mut().expect("a list") {
            dependency["req"] = dependency["version_req"].take();
        }
        let mut checksum = String::new();
        for byte in Sha256::digest(&archive) {
            let _ = write!(checksum, "{byte:02x}");
        }
        entry["cksum"] = checksum.into();
        Self { name: entry["name"].as_str().expect("a name").to_owned(), index_entry: entry, archive }
    }
}
