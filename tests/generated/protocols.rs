//! Two declared parsers against well-known crates that were written by hand.

use fastrand::Rng;
use selvedge_tests::{first_seed, scaled};

mod chunked {
    selvedge::lifecycle!(file = "generated/chunked.life");
}
mod utf8 {
    selvedge::lifecycle!(file = "generated/utf8.life");
}

const INPUTS: usize = 1_000_000;

/// The result of reading the line with the size of a chunk.
#[derive(Debug, PartialEq)]
enum SizeLine {
    Complete { length: usize, size: u64 },
    Partial,
    Invalid,
}

fn declared_size(line: &[u8]) -> SizeLine {
    let mut decoder = chunked::Chunked::new(usize::MAX, usize::MAX);
    for (length, byte) in (1..).zip(line) {
        match (decoder.feed(*byte), decoder.state()) {
            (Err(_), _) => return SizeLine::Invalid,
            (_, chunked::ChunkedState::Body(body)) => return SizeLine::Complete { length, size: body.size },
            (_, chunked::ChunkedState::EndCr) => return SizeLine::Complete { length, size: 0 },
            _ => {}
        }
    }
    SizeLine::Partial
}

/// Writes a size of 1 to 17 digits, often with blanks, an extension, a wrong byte or a missing end.
///
/// It leaves out where the decoder follows hyper, and `httparse` does not: a line without a digit, a line feed in an
/// extension, and zeros before 16 digits.
fn size_line(random: &mut Rng) -> Vec<u8> {
    let mut pick = |bytes: &[u8]| bytes[random.usize(..bytes.len())];
    let digits = pick(&[1, 2, 3, 8, 15, 16, 16, 16, 17]);
    let mut line = vec![pick(if digits > 16 { b"1789fF" } else { b"01789fF" })];
    line.extend((1..digits).map(|_| pick(b"00123456789abcdefABCDEFff")));
    line.extend((0..pick(&[0, 0, 0, 1, 3])).map(|_| pick(b"  \t;;=gG/:@`\x10\xff\r")));
    line.extend(&b"\r\n"[..pick(&[0, 1, 2, 2, 2, 2]).into()]);
    line
}

#[test]
fn sizes_of_chunks_are_those_of_httparse() {
    let mut random = Rng::with_seed(first_seed());
    let mut largest = 0;
    for _ in 0..scaled(INPUTS) {
        let line = size_line(&mut random);
        let expected = match httparse::parse_chunk_size(&line) {
            Ok(httparse::Status::Complete((length, size))) => {
                largest = largest.max(size);
                SizeLine::Complete { length, size }
            }
            Ok(httparse::Status::Partial) => SizeLine::Partial,
            Err(_) => SizeLine::Invalid,
        };
        assert_eq!(declared_size(&line), expected, "{}", line.escape_ascii());
    }
    assert!(largest > u64::MAX / 16 * 15, "no size is near the end of the range");
}

/// The characters so far; `None` for an invalid sequence.
struct Decoded(Vec<Option<u32>>);

impl utf8parse::Receiver for Decoded {
    fn codepoint(&mut self, character: char) {
        self.0.push(Some(character.into()));
    }

    fn invalid_sequence(&mut self) {
        self.0.push(None);
    }
}

#[test]
fn characters_are_those_of_utf8parse() {
    const EDGES: &[u8] =
        b"\x00\x7f\x80\x80\x8f\x90\x9f\xa0\xbf\xbf\xc0\xc1\xc2\xdf\xe0\xe1\xed\xef\xf0\xf1\xf4\xf5\xff";
    let mut random = Rng::with_seed(first_seed());
    let mut longest = 0;
    for _ in 0..scaled(INPUTS) {
        let bytes =
            [(); 5].map(|()| if random.u8(..4) == 0 { random.u8(..) } else { EDGES[random.usize(..EDGES.len())] });
        let mut expected = Decoded(Vec::new());
        let mut parser = utf8parse::Parser::new();
        bytes.iter().for_each(|byte| parser.advance(&mut expected, *byte));

        let mut decoder = utf8::Utf8::new();
        let events = bytes.iter().filter_map(|byte| decoder.feed(*byte).expect("each byte has a transition"));
        let found: Vec<_> =
            events.map(|event| if let utf8::Utf8Event::Char { point } = event { Some(point) } else { None }).collect();
        assert_eq!(found, expected.0, "{bytes:x?}");
        longest += found.iter().flatten().filter(|point| **point > 0xFFFF).count();
    }
    assert!(longest > 1_000, "too few characters have four bytes");
}
