//! Sends test vectors to an implementation and evaluates its answers.
//!
//! A *vector* is a command with the rows before it and the expected result. Its *cell* is its outcome in the state of
//! its row, such as `Pay.paid in Placed`.

use super::process::{NoAnswer, Process};
use super::vectors::{Vector, Vectors};
use selvedge_report::verdict::Verdict;
use selvedge_spec::interpret::{World, wire};
use selvedge_spec::ir::{Entity, EntityId, System};
use serde::Serialize;
use serde_json::{Value as Json, json};
use std::time::Duration;

/// The version of the protocol.
const PROTOCOL: u64 = 1;
/// The greatest length at which a message quotes an invalid answer.
const SHOWN: usize = 200;

/// The result of a conformance test.
#[derive(Clone, Debug, Default)]
pub(crate) struct Conformance {
    /// The number of vectors.
    pub vectors: usize,
    /// The number of passed vectors.
    pub passed: usize,
    /// The failed vectors.
    pub failed: Vec<Failure>,
    /// The cells that the implementation does not support, each with the reason that it gave.
    pub unsupported: Vec<(String, String)>,
    /// The reason why the test ended early, if it did.
    pub ended: Option<Ended>,
    /// Cells without a vector.
    pub missing: Vec<String>,
}

/// A failed vector.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Failure {
    /// The vector's number.
    pub vector: usize,
    /// Its cell.
    pub cell: String,
    /// The line that was sent to the implementation.
    pub question: Json,
    /// The differences from the expected answer.
    pub differences: Vec<String>,
}

/// The reason why a test ended early.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Ended {
    /// The process ended, with its exit status and the end of its stderr.
    Dead(String),
    /// The implementation did not answer within this time.
    Hangs(Duration),
    /// The implementation sent an invalid answer, which the text describes.
    Babbles(String),
}

impl Conformance {
    /// The verdict. Unsupported cells make it incomplete, not violated.
    #[must_use]
    pub(crate) fn verdict(&self) -> Verdict {
        if self.ended.is_some() || !self.failed.is_empty() {
            Verdict::Violated
        } else if self.passed == 0 {
            Verdict::Vacuous
        } else if !self.unsupported.is_empty() || !self.missing.is_empty() {
            Verdict::Incomplete
        } else {
            Verdict::Holds
        }
    }
}

/// Sends every vector to an implementation and compares the answers with the declaration.
///
/// # Errors
/// If the command cannot be started.
pub(crate) fn conform(
    system: &System,
    vectors: &Vectors,
    command: &[String],
    timeout: Duration,
) -> std::io::Result<Conformance> {
    let process = Process::start(command, timeout)?;
    let mut found = Conformance {
        vectors: vectors.all.len(),
        missing: vectors.missing.iter().map(ToString::to_string).collect(),
        ..Conformance::default()
    };
    let mut conversation = Conversation { system, process, timeout };
    found.ended = conversation.send_all(vectors, &mut found).err();
    Ok(found)
}

struct Conversation<'a> {
    system: &'a System,
    process: Process,
    timeout: Duration,
}

impl Conversation<'_> {
    fn send_all(&mut self, vectors: &Vectors, found: &mut Conformance) -> Result<(), Ended> {
        let hello = json!({ "protocol": PROTOCOL, "system": self.system.name.text, "version": self.system.version });
        let answer = self.send(&hello)?;
        if answer["protocol"] != PROTOCOL {
            let wanted = json!({ "protocol": PROTOCOL });
            return Err(Ended::Babbles(format!(
                "the answer to the first line must be {wanted}, found {}",
                quoted(&answer)
            )));
        }

        for vector in &vectors.all {
            let answer = self.send(&vector.question(self.system))?;
            if answer["id"] != vector.number {
                let words = format!(
                    "the answer to vector {} must have `\"id\": {}`, found {}",
                    vector.number,
                    vector.number,
                    quoted(&answer)
                );
                return Err(Ended::Babbles(words));
            }
            self.evaluate(vector, &answer, found);
        }

        match self.process.unsolicited() {
            Some(line) => {
                Err(Ended::Babbles(format!("an answer without a request: {}", quoted(&String::from_utf8_lossy(&line)))))
            }
            None => Ok(()),
        }
    }

    fn send(&mut self, question: &Json) -> Result<Json, Ended> {
        let line = self.process.send(&question.to_string()).map_err(|error| match error {
            NoAnswer::Dead(words) => Ended::Dead(words),
            NoAnswer::Hangs => Ended::Hangs(self.timeout),
        })?;
        serde_json::from_slice(&line)
            .map_err(|_| Ended::Babbles(format!("a line is not JSON: {}", quoted(&String::from_utf8_lossy(&line)))))
    }

    fn evaluate(&self, vector: &Vector, answer: &Json, found: &mut Conformance) {
        let cell = vector.cell(self.system);
        if let Some(why) = answer.get("unsupported") {
            let why = why.as_str().map_or_else(|| why.to_string(), str::to_owned);
            found.unsupported.push((cell, why));
            return;
        }
        let differences = self.differences(vector, answer);
        if differences.is_empty() {
            found.passed += 1;
        } else {
            let question = vector.question(self.system);
            found.failed.push(Failure { vector: vector.number, cell, question, differences });
        }
    }

    /// The differences between an answer and the expected one.
    fn differences(&self, vector: &Vector, answer: &Json) -> Vec<String> {
        let expected = vector.exported(self.system);
        let mut differences = Vec::new();
        let reply = wire::decode_reply(self.system, &answer["reply"]);
        match reply {
            Err(error) => {
                differences.push(format!("the reply is invalid: {error}; found {}", quoted(&answer["reply"])));
            }
            Ok(reply) if reply != vector.reply() => {
                differences
                    .push(format!("the reply is {}, expected {}", answer["reply"], expected["expected"]["reply"]));
            }
            Ok(_) => {}
        }
        match self.rows(&answer["rows"]) {
            Err(words) => differences.push(words),
            Ok(world) if world != vector.after() => {
                differences.push(format!("the rows are {}, expected {}", answer["rows"], expected["expected"]["rows"]));
            }
            Ok(_) => {}
        }
        differences
    }

    /// The rows of an answer, in any order; each identity may occur once.
    fn rows(&self, json: &Json) -> Result<World, String> {
        let Some(rows) = json.as_array() else { return Err(format!("`rows` must be a list, found {}", quoted(json))) };
        let mut world = World::empty(self.system);
        for json in rows {
            let named = |entity: &Entity| json["entity"] == entity.name.text.as_str();
            let entity = self.system.entities.iter().position(named);
            let entity = EntityId(entity.ok_or_else(|| format!("a row of an unknown entity: {}", quoted(json)))?);
            let row = wire::decode_row(self.system, entity, &json["row"]);
            let row = row.map_err(|error| format!("an invalid row: {error}"))?;
            if world.row(entity, &row.key).is_some() {
                return Err(format!("a duplicate row: {}", quoted(json)));
            }
            world.put(entity, row);
        }
        Ok(world)
    }
}

/// The beginning of an answer, in quotes for a message.
fn quoted(answer: &impl ToString) -> String {
    let answer = answer.to_string();
    let answer = answer.trim();
    let end = answer.char_indices().nth(SHOWN).map_or(answer.len(), |(end, _)| end);
    let more = if end < answer.len() { "..." } else { "" };
    format!("`{}{more}`", &answer[..end])
}
