//! Notices that the program file of a Version has been overwritten.
//!
//! The Version keeps its work nevertheless: the file is often an interpreter, whose security update must not take every
//! Worker down.

use super::program::{FileState, Program};
use crate::{Clock, Host, Journal, Record, Unwritten};
use rustc_stable_hash::StableSipHasher128;
use selvedge_model::worker_deployment::Uid;
use std::collections::BTreeMap;
use std::fs::File;
use std::hash::Hasher;
use std::io::{self, BufRead, BufReader};
use std::path::PathBuf;

pub(crate) const OVERWRITTEN: &str =
    "its program file has changed since it first had weight: restore the file, or replace the Version by a new one";

/// The hashes of files. A file is read again only if its state has changed.
#[derive(Default)]
pub(crate) struct Fingerprints(BTreeMap<PathBuf, (FileState, String)>);

impl Fingerprints {
    /// Returns true if the file differs from the time when the Version first had weight. Stores its hash at that time.
    pub(crate) fn has_changed<J: Journal, C: Clock>(
        &mut self,
        host: &mut Host<J, C>,
        version: &Uid,
        program: &Program,
    ) -> Result<bool, Unwritten> {
        // No Version can have this UID, so earlier releases ignore the record.
        let key = Uid::new(format!("{version}/file"));
        if let Some(known) = host.records.definitions.get(&key) {
            return Ok(self.of(program).is_ok_and(|hash| *known != hash));
        }

        if host.has_weight(version)
            && let Ok(hash) = self.of(program)
        {
            host.usable()?;
            host.note(Record::Definition { uid: key, definition: hash.into() });
            host.commit()?;
        }
        Ok(false)
    }

    fn of(&mut self, program: &Program) -> io::Result<String> {
        let state = program.file()?;
        let path = program.path()?;
        if let Some((_, hash)) = self.0.get(&path).filter(|(known, _)| *known == state) {
            return Ok(hash.clone());
        }

        let mut file = BufReader::new(File::open(&path)?);
        let mut hasher = StableSipHasher128::new();
        while !file.fill_buf()?.is_empty() {
            hasher.write(file.buffer());
            file.consume(file.buffer().len());
        }

        let hash = format!("{:016x}", Hasher::finish(&hasher));
        self.0.insert(path, (state, hash.clone()));
        Ok(hash)
    }
}
