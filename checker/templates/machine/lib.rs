//! A decoder of frames. `machine.rs` is exported from `lifecycle.life`, and the test in `tests` proves it.
#![no_std]

mod machine;

pub use machine::FramesError;
use machine::{AnyFrames, Frames, FramesEvent, FramesState};

/// Reads frames from the pieces of a stream.
#[derive(Debug)]
pub struct Decoder(AnyFrames);

impl Default for Decoder {
    fn default() -> Self {
        Self(Frames::new().into_any())
    }
}

impl Decoder {
    /// Passes on each piece of a payload without a copy, and whether it ends its frame.
    ///
    /// # Errors
    /// If a frame is too long, or an earlier one was.
    pub fn read(&mut self, mut input: &[u8], mut take: impl FnMut(&[u8], bool)) -> Result<(), FramesError> {
        while let [byte, rest @ ..] = input {
            if !matches!(self.0.state(), FramesState::Body(_)) {
                self.0.header(*byte)?;
                input = rest;
            } else if let Some(FramesEvent::Payload { bytes, is_last }) = self.0.payload(input)? {
                take(bytes, is_last);
                input = &input[bytes.len()..];
            }
        }
        Ok(())
    }
}

#[test]
fn a_frame_can_arrive_in_pieces() {
    let mut decoder = Decoder::default();
    let first = decoder.read(b"\0\x05he", |bytes, is_last| {
        assert_eq!((bytes, is_last), (&b"he"[..], false));
    });
    let second = decoder.read(b"llo\xff\xff", |bytes, is_last| {
        assert_eq!((bytes, is_last), (&b"llo"[..], true));
    });
    assert_eq!(first, Ok(()));
    assert_eq!(second, Err(FramesError::TooLong { length: 0xffff }));
}
