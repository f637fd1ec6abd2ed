//! `--check`: tries the files on a copy of the store, as a start or a reload would, and changes nothing.

use super::files;
use super::options::Options;
use super::store;
use crate::{Attachment, Host, Redb, WallClock};
use tracing::{error, warn};

/// Checks that a host would accept the files, and can start every Version that is in them or has weight.
pub(super) fn check(options: &Options) -> Result<(), String> {
    files::tokens(options)?;
    let workers = files::workers(options)?;
    store::is_not_emptied(options)?;
    let host = Redb::read(&options.store).and_then(|journal| Host::open(journal, WallClock::new()));
    let mut host = host.map_err(|error| store::named(options, &error))?;
    workers.apply(&mut host).map_err(|refusal| files::at_workers(options, &refusal.detail))?;
    for Attachment { uid, worker, need, .. } in host.waiting_attachments() {
        warn!(attachment = %uid, %worker, need, "it will wait: a Version with weight does not provide it, or is not ready");
    }

    let mut unready = 0;
    for version in workers.missing_versions(&host) {
        error!(%version, "it has weight, but the file lacks it: keep it there until a rollout has moved its weight");
        unready += 1;
    }
    for (version, program) in workers.programs() {
        if let Err(reason) = program.file() {
            error!(%version, %reason, "not ready: it would get no work");
            unready += 1;
        }
    }
    if unready == 0 {
        Ok(())
    } else {
        Err(files::at_workers(options, &format!("{unready} of the Versions cannot be started")))
    }
}
