//! A relay on the loopback interface in front of a test's own `PostgreSQL`. It can let its connections fall silent, as
//! after the loss of a node: they stay open on both sides, and nothing arrives any more. New connections work.

use selvedge_sql_testing::Server;
use std::io::{Read, Write};
use std::net::{Shutdown, TcpListener};
use std::os::unix::net::UnixStream;
use std::sync::{Arc, Mutex};

pub(crate) struct Relay {
    port: u16,
    state: Arc<Mutex<State>>,
}

#[derive(Default)]
struct State {
    /// The number of silences so far. A connection works until the next one.
    silences: usize,
    /// The text that starts the next silence.
    trigger: Option<String>,
    /// The sockets of the silent connections.
    silent: Vec<Box<dyn Send>>,
}

impl Relay {
    pub(crate) fn start(server: &Server) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let relay = Self { port: listener.local_addr().unwrap().port(), state: Arc::default() };
        let socket = server.data().with_file_name(".s.PGSQL.5432");
        let state = relay.state.clone();

        std::thread::spawn(move || {
            for client in listener.incoming().map_while(Result::ok) {
                let Ok(server) = UnixStream::connect(&socket) else { return };
                client.set_nodelay(true).unwrap();
                let silences = state.lock().unwrap().silences;

                let (from, to) = (client.try_clone().unwrap(), server.try_clone().unwrap());
                forward(from, to, state.clone(), silences, |to| drop(to.shutdown(Shutdown::Both)));
                forward(server, client, state.clone(), silences, |to| drop(to.shutdown(Shutdown::Both)));
            }
        });
        relay
    }

    pub(crate) fn url(&self, role: &str) -> String {
        format!("postgres://{role}@127.0.0.1:{}/postgres?sslmode=disable", self.port)
    }

    /// Silences all open connections as soon as one carries this text.
    pub(crate) fn silence_at(&self, text: &str) {
        self.state.lock().unwrap().trigger = Some(text.to_owned());
    }

    /// Closes the silent connections, as the kernel would after some hours.
    pub(crate) fn close_silent(&self) {
        self.state.lock().unwrap().silent.clear();
    }
}

/// Copies one direction of a connection that began after so many silences.
fn forward<To: Write + Send + 'static>(
    mut from: impl Read + Send + 'static,
    mut to: To,
    state: Arc<Mutex<State>>,
    silences: usize,
    close: fn(&To),
) {
    std::thread::spawn(move || {
        let mut buffer = vec![0; 1 << 14];
        loop {
            let count = from.read(&mut buffer).unwrap_or(0);
            let bytes = &buffer[..count];

            let mut state = state.lock().unwrap();
            if state.trigger.take_if(|text| String::from_utf8_lossy(bytes).contains(text.as_str())).is_some() {
                state.silences += 1;
            }
            if state.silences > silences {
                return state.silent.push(Box::new((from, to)));
            }
            drop(state);

            if bytes.is_empty() || to.write_all(bytes).is_err() {
                return close(&to);
            }
        }
    });
}
