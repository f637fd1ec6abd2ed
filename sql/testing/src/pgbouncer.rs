//! `PgBouncer` in transaction mode, in front of a temporary server. It listens only on a socket in that server's folder.

use crate::Server;
use crate::server::command;
use selvedge_tests::{OptionalProgram, Running, ask_for};
use std::fs;
use std::path::PathBuf;
use std::time::{Duration, Instant};

/// A running pooler with two server connections, which it uses in turn. Dropping it stops the pooler.
#[derive(Debug)]
pub struct PgBouncer {
    folder: PathBuf,
    _process: Running,
}

impl Server {
    /// Starts a pooler. Without Debian's `pgbouncer`, this skips the test and returns `None`.
    #[must_use]
    pub fn start_pgbouncer(&self) -> Option<PgBouncer> {
        if !ask_for(&[OptionalProgram::PgBouncer]) {
            return None;
        }
        let folder = self.folder().to_owned();
        let settings = format!(
            "[databases]\npostgres = host={0} port=5432 user=test\n\
             [pgbouncer]\nunix_socket_dir = {0}\nlisten_port = 6432\nauth_type = any\n\
             pool_mode = transaction\ndefault_pool_size = 2\nserver_round_robin = 1\n\
             ignore_startup_parameters = extra_float_digits\n",
            folder.display()
        );
        fs::write(folder.join("pgbouncer.ini"), settings).expect("a file");
        let process = Running::start(command(&OptionalProgram::PgBouncer.path(), &folder).arg("pgbouncer.ini"));
        let bouncer = PgBouncer { folder, _process: process };
        let started = Instant::now();
        while !self.log().contains("process up") {
            assert!(started.elapsed() < Duration::from_mins(3), "{}", self.log());
            std::thread::sleep(Duration::from_millis(10));
        }
        Some(bouncer)
    }
}

impl PgBouncer {
    /// The address of the database behind the pooler.
    #[must_use]
    pub fn url(&self) -> String {
        format!("postgres:///postgres?user=test&port=6432&sslmode=disable&host={}", self.folder.display())
    }
}
