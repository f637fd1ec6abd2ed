//! Two standalone parsers on random input. A unit is one chunked body, or five characters.

use super::Work;
use super::peers::chunked::{Decoder, Framing};
use std::hint::black_box;

mod chunked {
    selvedge::lifecycle!(file = "../tests/generated/chunked.life");
}
mod utf8 {
    selvedge::lifecycle!(file = "../tests/generated/utf8.life");
}

/// The number of different units. A branch predictor would learn much fewer.
const VARIETY: usize = 1 << 14;

pub(crate) fn works() -> Vec<Work> {
    vec![
        Work { group: "chunked body", name: "selvedge", prepare: |units| each(units, body, declared_chunks) },
        Work { group: "chunked body", name: "hand-written", prepare: |units| each(units, body, chunks_by_hand) },
        Work { group: "UTF-8", name: "selvedge", prepare: |units| each(units, characters, declared_characters) },
        Work { group: "UTF-8", name: "utf8parse", prepare: |units| each(units, characters, parsed_characters) },
    ]
}

/// Parses inputs in turn. Each comes with the number that its parser has to return.
fn each(units: usize, draw: fn(&mut fastrand::Rng) -> (Vec<u8>, u64), parse: fn(&[u8]) -> u64) -> Box<dyn FnOnce()> {
    let mut random = fastrand::Rng::with_seed(1);
    let inputs: Vec<_> = (0..VARIETY).map(|_| draw(&mut random)).collect();
    Box::new(move || {
        for (input, expected) in inputs.iter().cycle().take(units) {
            assert_eq!(parse(black_box(input)), *expected);
        }
        // Freeing the inputs is no part of the task.
        std::mem::forget(inputs);
    })
}

/// Draws up to six chunks, some with an extension, and sometimes a trailer. Also returns the bytes of these chunks and that trailer.
fn body(random: &mut fastrand::Rng) -> (Vec<u8>, u64) {
    let mut text = String::new();
    let mut kept = 0;
    for _ in 0..random.u8(1..=6) {
        let size = random.usize(1..600);
        let extension = if random.u8(..8) == 0 { ";name=value" } else { "" };
        let digits = if random.bool() { format!("{size:x}") } else { format!("{size:X}") };
        text += &format!("{digits}{extension}\r\n{}\r\n", "x".repeat(size));
        kept += size;
    }
    let trailer = if random.u8(..8) == 0 { "Expires: never\r\n" } else { "" };
    kept += if trailer.is_empty() { 0 } else { trailer.len() + 2 };
    (format!("{text}0\r\n{trailer}\r\n").into_bytes(), kept as u64)
}

#[inline(never)]
fn declared_chunks(mut input: &[u8]) -> u64 {
    let mut decoder = chunked::Chunked::new(black_box(100), black_box(10_000));
    let mut kept = 0;
    while let [byte, rest @ ..] = input {
        if let chunked::ChunkedState::Body(chunked::Body { size }) = *decoder.state() {
            let count = usize::try_from(size).map_or(input.len(), |size| size.min(input.len()));
            let Ok(_) = decoder.payload(count as u64) else { return 0 };
            kept += count as u64;
            input = &input[count..];
        } else {
            let Ok(event) = decoder.feed(*byte) else { return 0 };
            kept += u64::from(event.is_some());
            input = rest;
        }
    }
    kept
}

#[inline(never)]
fn chunks_by_hand(mut input: &[u8]) -> u64 {
    let mut decoder = Decoder::new(black_box(100), black_box(10_000));
    let mut kept = 0;
    while let [byte, rest @ ..] = input {
        if let Framing::Body(size) = decoder.state {
            let count = usize::try_from(size).map_or(input.len(), |size| size.min(input.len()));
            let Ok(()) = decoder.payload(count as u64) else { return 0 };
            kept += count as u64;
            input = &input[count..];
        } else {
            let Ok(event) = decoder.feed(*byte) else { return 0 };
            kept += u64::from(event.is_some());
            input = rest;
        }
    }
    kept
}

/// Draws five characters of one to four bytes. Also returns the sum of their code points.
fn characters(random: &mut fastrand::Rng) -> (Vec<u8>, u64) {
    let ranges = ['\0'..='\x7f', '\0'..='\x7f', '\u{80}'..='\u{7ff}', '\u{800}'..='\u{ffff}', '\u{10000}'..=char::MAX];
    let mut text = String::new();
    for _ in 0..5 {
        let range = ranges[random.usize(..ranges.len())].clone();
        text.push(random.char(range));
    }
    let sum = text.chars().map(u64::from).sum();
    (text.into_bytes(), sum)
}

#[inline(never)]
fn declared_characters(input: &[u8]) -> u64 {
    let mut decoder = utf8::Utf8::new();
    let mut sum = 0;
    for byte in input {
        match decoder.feed(*byte) {
            Ok(Some(utf8::Utf8Event::Char { point })) => sum += u64::from(point),
            Ok(None) => {}
            Ok(Some(utf8::Utf8Event::Invalid)) | Err(_) => sum = 0,
        }
    }
    sum
}

struct Sum(u64);

impl utf8parse::Receiver for Sum {
    fn codepoint(&mut self, character: char) {
        self.0 += u64::from(character);
    }

    fn invalid_sequence(&mut self) {
        self.0 = 0;
    }
}

#[inline(never)]
fn parsed_characters(input: &[u8]) -> u64 {
    let mut parser = utf8parse::Parser::new();
    let mut sum = Sum(0);
    for byte in input {
        parser.advance(&mut sum, *byte);
    }
    sum.0
}
