//! Shares the items of an iterator among threads.

use crate::support::sync::{Mutex, thread};
use std::sync::PoisonError;

/// Runs `work` on several threads, of which this is one. Each item goes to the thread that asks first.
pub(super) fn share<T>(
    threads: usize,
    items: impl Iterator<Item = T> + Send,
    work: impl Fn(&mut dyn Iterator<Item = T>) + Sync,
) {
    run_and_share(|| {}, threads, items, work);
}

/// Like [`share`], but this thread runs `first` while the others begin.
pub(super) fn run_and_share<T>(
    first: impl FnOnce(),
    threads: usize,
    mut items: impl Iterator<Item = T> + Send,
    work: impl Fn(&mut dyn Iterator<Item = T>) + Sync,
) {
    if threads == 1 {
        first();
        return work(&mut items);
    }
    let items = Mutex::new(items);
    let take_items = || work(&mut std::iter::from_fn(|| items.lock().unwrap_or_else(PoisonError::into_inner).next()));
    run_on_threads(Box::new(first), threads, &take_items);
}

/// This is not generic, because starting a thread takes much code, which would be compiled for each caller.
fn run_on_threads(first: Box<dyn FnOnce() + '_>, threads: usize, work: &(dyn Fn() + Sync)) {
    thread::scope(|scope| {
        for _ in 1..threads {
            scope.spawn(work);
        }
        first();
        work();
    });
}
