//! Steps that commit after their effect.

use std::pin::pin;
use std::task::{Context, Poll, Waker};

selvedge::lifecycle!(file = "generated/ws.life");

/// The number of times that `Socket::send` waits before it takes a frame.
const WAITS: usize = 3;

#[derive(Default)]
struct Socket {
    sent: Vec<Reply>,
    is_broken: bool,
}

#[derive(Debug, PartialEq)]
struct Broken;

impl Socket {
    async fn send(&mut self, frame: Reply) -> Result<(), Broken> {
        let mut waits = 0..WAITS;
        std::future::poll_fn(|_| if waits.next().is_some() { Poll::Pending } else { Poll::Ready(()) }).await;
        if self.is_broken {
            return Err(Broken);
        }
        self.sent.push(frame);
        Ok(())
    }
}

async fn flush(ws: &mut AnyWs<Socket>) -> Result<(), Broken> {
    let mut step = ws.prepare();
    if let Ok(Some(WsEvent::Transmit { kind })) = step.send_reply() {
        step.carried_mut().send(kind).await?;
    }
    step.commit();
    Ok(())
}

async fn flush_in_place(ws: &mut AnyWs<Socket>) -> Result<(), Broken> {
    if let Ok(Some(WsEvent::Transmit { kind })) = ws.send_reply() {
        ws.carried_mut().send(kind).await?;
    }
    Ok(())
}

/// Polls a future at most this often, and drops it.
fn polled<T>(future: impl Future<Output = T>, polls: usize) -> Option<T> {
    let mut future = pin!(future);
    (0..polls).find_map(|_| match future.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(result) => Some(result),
        Poll::Pending => None,
    })
}

fn closed_by_peer() -> AnyWs<Socket> {
    let mut ws = Ws::new_with(Socket::default(), Role::Server).into_any();
    ws.got_close().unwrap();
    ws
}

#[test]
fn a_send_that_is_cancelled_at_any_point_loses_no_frame() {
    for polls in 0..=WAITS + 1 {
        let mut ws = closed_by_peer();
        assert_eq!(polled(flush(&mut ws), polls).is_some(), polls > WAITS);
        assert_eq!(usize::from(ws.closes_sent()), ws.carried().sent.len());

        assert_eq!(polled(flush(&mut ws), WAITS + 1), Some(Ok(())));
        assert_eq!(ws.carried().sent, [Reply::Close], "cancelled after {polls} polls");
        assert_eq!(ws.closes_sent(), 1);
    }
}

#[test]
fn a_step_in_place_loses_that_frame() {
    let mut ws = closed_by_peer();
    assert_eq!(polled(flush_in_place(&mut ws), 1), None);
    assert_eq!(polled(flush_in_place(&mut ws), WAITS + 1), Some(Ok(())));
    assert_eq!((ws.closes_sent(), ws.carried().sent.len()), (1, 0));
}

#[test]
fn a_send_that_fails_is_tried_again() {
    let mut ws = closed_by_peer();
    for (is_broken, result) in [(true, Err(Broken)), (false, Ok(()))] {
        ws.carried_mut().is_broken = is_broken;
        assert_eq!(polled(flush(&mut ws), WAITS + 1), Some(result));
    }
    assert_eq!(ws.carried().sent, [Reply::Close]);
}

#[test]
fn several_steps_are_committed_or_dropped_together() {
    let mut ws = Ws::new(Role::Server).into_any();
    for (commits, expected) in [(false, WsState::Active), (true, WsState::Terminated)] {
        let mut step = ws.prepare();
        step.got_close().unwrap();
        step.hang_up().unwrap();
        if commits {
            step.commit();
        }
        assert_eq!(*ws.state(), expected);
    }
}

#[test]
fn a_machine_with_a_store_commits_in_the_same_way() {
    mod radio {
        selvedge::lifecycle!(file = "../examples/machines/radio.life");
    }

    let mut radio = radio::Radio::new_with(0).into_any();
    for commits in [false, true] {
        let mut step = radio.prepare();
        step.wake().and_then(|()| step.transmit(3)).unwrap();
        *step.carried_mut() += 1;
        if commits {
            step.commit();
        }
        assert_eq!(matches!(radio, radio::AnyRadio::Transmitting(_)), commits);
    }
    assert_eq!((radio.row().channel(), *radio.carried()), (Some(3), 2));
}
