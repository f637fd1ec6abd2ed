//! A payment provider on the loopback interface. It hangs and fails, and its webhooks come late, twice and out of order.

use super::{OrderDatabase, webhook};
use std::collections::BTreeMap;
use std::io;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::time::sleep;

/// The order whose requests always fail.
pub(super) const REFUSED: i64 = 0;

/// Sends a request. It succeeds only if the provider has executed it.
pub(super) async fn call(address: &str, action: &str, id: i64) -> io::Result<()> {
    let mut stream = TcpStream::connect(address).await?;
    stream.write_all(format!("{action} {id}\n").as_bytes()).await?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer).await?;
    if answer == "ok" { Ok(()) } else { Err(io::Error::other("the provider has failed")) }
}

/// The records of the provider.
#[derive(Default)]
pub(super) struct Ledger {
    /// For each charged order, true if it is refunded.
    pub(super) charges: BTreeMap<i64, bool>,
    pub(super) requests: u64,
    pub(super) failed: u64,
    pub(super) hung: u64,
    pub(super) webhooks: u64,
    /// The webhooks that the service has not accepted yet.
    pub(super) open_webhooks: u64,
}

#[derive(Clone)]
pub(super) struct Provider {
    ledger: Arc<Mutex<Ledger>>,
    /// The receiver of the webhooks.
    service: OrderDatabase,
}

impl Provider {
    pub(super) fn new(service: OrderDatabase) -> Self {
        Self { ledger: Arc::default(), service }
    }

    pub(super) fn ledger(&self) -> MutexGuard<'_, Ledger> {
        self.ledger.lock().expect("no task panics")
    }

    pub(super) async fn serve(self, listener: TcpListener) {
        let mut rng = fastrand::Rng::with_seed(1);
        loop {
            let (stream, _) = listener.accept().await.expect("a connection");
            tokio::spawn(self.clone().answer(stream, rng.fork()));
        }
    }

    /// Answers one request. An error means that its sender was killed.
    async fn answer(self, stream: TcpStream, mut rng: fastrand::Rng) -> io::Result<()> {
        let mut stream = BufReader::new(stream);
        let mut line = String::new();
        stream.read_line(&mut line).await?;
        let Some((action, id)) = line.strip_suffix('\n').and_then(|line| line.split_once(' ')) else { return Ok(()) };
        let id = id.parse().expect("the key of an order");
        self.ledger().requests += 1;
        let fault = if id == REFUSED { 0 } else { rng.u8(..100) };
        // Half of the requests that fail or hang have their effect.
        if id != REFUSED && (fault >= 24 || rng.bool()) {
            self.execute(action, id, &mut rng);
        }
        match fault {
            0..20 => {
                self.ledger().failed += 1;
                stream.write_all(b"failed").await
            }
            20..24 => {
                self.ledger().hung += 1;
                stream.read_line(&mut line).await.map(drop)
            }
            _ => stream.write_all(b"ok").await,
        }
    }

    /// Does what the `outside` block declares.
    fn execute(&self, action: &str, id: i64, rng: &mut fastrand::Rng) {
        let mut ledger = self.ledger();
        if action == "refund" {
            ledger.charges.entry(id).and_modify(|is_refunded| *is_refunded = true);
            return;
        }
        ledger.charges.entry(id).or_insert(false);
        for _ in 0..rng.u8(1..=2) {
            let longest = if rng.u8(..5) == 0 { 5000 } else { 100 };
            ledger.webhooks += 1;
            ledger.open_webhooks += 1;
            tokio::spawn(self.clone().confirm(id, Duration::from_millis(rng.u64(..longest))));
        }
    }

    async fn confirm(self, id: i64, delay: Duration) {
        sleep(delay).await;
        while !webhook(&self.service, id).await {
            sleep(Duration::from_millis(100)).await;
        }
        self.ledger().open_webhooks -= 1;
    }
}
