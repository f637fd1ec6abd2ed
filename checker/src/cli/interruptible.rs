//! Reads a file or a pipe until it ends or the user interrupts, and reports progress.

use super::output;
use selvedge_engine::__private::progress::Watch;
use selvedge_engine::__private::support::numbers::grouped;
use std::io::{self, BufRead, BufReader, Cursor, Read};
use std::sync::Arc;
use std::sync::mpsc::{Receiver, RecvTimeoutError, sync_channel};
use std::time::{Duration, Instant};

/// The size of one read.
const CHUNK: usize = 1 << 16;

/// The time between two looks at the watch while no input comes.
const PAUSE: Duration = Duration::from_millis(100);

/// The time between two reports of progress.
const PROGRESS: Duration = Duration::from_secs(10);

/// A reader that ends when its watch is interrupted. A signal does not end a blocked read, so a thread does the reading.
pub(super) struct Interruptible {
    chunks: Receiver<io::Result<Vec<u8>>>,
    current: Cursor<Vec<u8>>,
    watch: Arc<Watch>,
    bytes: u64,
    /// `None` if progress is not reported.
    last_report: Option<Instant>,
}

impl Interruptible {
    pub(super) fn new(mut source: impl Read + Send + 'static, watch: Arc<Watch>, reports: bool) -> io::Result<Self> {
        let (sender, chunks) = sync_channel(2);
        std::thread::Builder::new().spawn(move || {
            let mut buffer = vec![0; CHUNK];
            loop {
                let chunk = match source.read(&mut buffer) {
                    Ok(0) => return,
                    Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
                    count => count.map(|count| buffer[..count].to_vec()),
                };
                if sender.send(chunk).is_err() {
                    return;
                }
            }
        })?;

        let last_report = if reports { Some(Instant::now()) } else { None };
        Ok(Self { chunks, current: Cursor::default(), watch, bytes: 0, last_report })
    }
}

impl Read for Interruptible {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while !self.watch.is_interrupted() {
            let count = self.current.read(buffer)?;
            if count > 0 || buffer.is_empty() {
                self.bytes += count as u64;
                return Ok(count);
            }
            if self.last_report.is_some_and(|last| last.elapsed() >= PROGRESS) {
                self.last_report = Some(Instant::now());
                output::complain(&format!("{} kB read; Ctrl-C prints the report so far", grouped(self.bytes / 1_000)));
            }
            match self.chunks.recv_timeout(PAUSE) {
                Ok(chunk) => self.current = Cursor::new(chunk?),
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => break,
            }
        }
        Ok(0)
    }
}

/// A reader that leaves out the last line if an interruption has cut it.
pub(super) struct WholeLines<'a, R> {
    source: BufReader<R>,
    line: Cursor<Vec<u8>>,
    watch: &'a Watch,
}

impl<'a, R: Read> WholeLines<'a, R> {
    pub(super) fn new(source: R, watch: &'a Watch) -> Self {
        Self { source: BufReader::with_capacity(CHUNK, source), line: Cursor::default(), watch }
    }
}

impl<R: Read> Read for WholeLines<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.line.fill_buf()?.is_empty() {
            let mut line = Vec::new();
            self.source.read_until(b'\n', &mut line)?;
            if self.watch.is_interrupted() && !line.ends_with(b"\n") {
                line.clear();
            }
            self.line = Cursor::new(line);
        }
        self.line.read(buffer)
    }
}
