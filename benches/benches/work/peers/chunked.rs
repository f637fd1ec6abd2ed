//! `tests/generated/chunked.life` as an enum and a `match`.

const EXTENSION_LIMIT: u64 = 16 * 1024;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fault {
    Size,
    Overflow,
    Extension,
    LineEnd,
    Trailers,
    Refused,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Framing {
    Start,
    Size(u64),
    Space(u64),
    Extension(u64),
    SizeLf(u64),
    Body(u64),
    BodyCr,
    BodyLf,
    EndCr,
    Trailer,
    TrailerLf,
    EndLf,
    End,
}

#[derive(Debug)]
pub(crate) struct Decoder {
    pub(crate) state: Framing,
    max_trailers: usize,
    max_trailer_bytes: usize,
    extension_bytes: u64,
    trailers: usize,
    trailer_bytes: usize,
}

fn hex(byte: u8) -> Option<u64> {
    match byte {
        b'0'..=b'9' => Some(u64::from(byte - b'0')),
        b'a'..=b'f' => Some(u64::from(byte - b'a' + 10)),
        b'A'..=b'F' => Some(u64::from(byte - b'A' + 10)),
        _ => None,
    }
}

impl Decoder {
    pub(crate) const fn new(max_trailers: usize, max_trailer_bytes: usize) -> Self {
        Self {
            state: Framing::Start,
            max_trailers,
            max_trailer_bytes,
            extension_bytes: 0,
            trailers: 0,
            trailer_bytes: 0,
        }
    }

    /// Takes a byte of the framing. Returns it if it belongs to a trailer.
    #[inline]
    pub(crate) fn feed(&mut self, byte: u8) -> Result<Option<u8>, Fault> {
        self.state = match (self.state, byte) {
            (Framing::Start, _) => Framing::Size(hex(byte).ok_or(Fault::Size)?),
            (Framing::Size(size), _) if let Some(digit) = hex(byte) => {
                Framing::Size(size.checked_mul(16).ok_or(Fault::Overflow)? | digit)
            }
            (Framing::Size(size) | Framing::Space(size), b' ' | b'\t') => Framing::Space(size),
            (Framing::Size(size) | Framing::Space(size), b';') => Framing::Extension(size),
            (Framing::Size(size) | Framing::Space(size) | Framing::Extension(size), b'\r') => Framing::SizeLf(size),
            (Framing::Size(_) | Framing::Space(_), _) => return Err(Fault::Size),
            (Framing::Extension(_), _) => {
                if byte == b'\n' || self.extension_bytes + 1 >= EXTENSION_LIMIT {
                    return Err(Fault::Extension);
                }
                self.extension_bytes += 1;
                return Ok(None);
            }
            (Framing::SizeLf(0), b'\n') => Framing::EndCr,
            (Framing::SizeLf(size), b'\n') => Framing::Body(size),
            (Framing::BodyCr, b'\r') => Framing::BodyLf,
            (Framing::BodyLf, b'\n') => Framing::Start,
            (Framing::EndCr, b'\r') if self.trailer_bytes == 0 => Framing::EndLf,
            (Framing::EndLf, b'\n') if self.trailer_bytes == 0 => Framing::End,
            (Framing::EndCr, b'\r') => return self.keep(byte, Framing::EndLf),
            (Framing::Trailer, b'\r') => return self.keep(byte, Framing::TrailerLf),
            (Framing::EndCr | Framing::Trailer, _) => return self.keep(byte, Framing::Trailer),
            (Framing::TrailerLf, b'\n') if self.trailers >= self.max_trailers => return Err(Fault::Trailers),
            (Framing::TrailerLf, b'\n') => return self.keep(byte, Framing::EndCr).inspect(|_| self.trailers += 1),
            (Framing::EndLf, b'\n') => return self.keep(byte, Framing::End),
            (Framing::Body(_) | Framing::End, _) => return Err(Fault::Refused),
            _ => return Err(Fault::LineEnd),
        };
        Ok(None)
    }

    fn keep(&mut self, byte: u8, next: Framing) -> Result<Option<u8>, Fault> {
        if self.trailer_bytes > 0 && self.trailer_bytes + 1 >= self.max_trailer_bytes {
            return Err(Fault::Trailers);
        }
        self.trailer_bytes += 1;
        self.state = next;
        Ok(Some(byte))
    }

    /// Skips bytes of the payload.
    #[inline]
    pub(crate) fn payload(&mut self, count: u64) -> Result<(), Fault> {
        self.state = match self.state {
            Framing::Body(size) if count == size => Framing::BodyCr,
            Framing::Body(size) if count > 0 && count < size => Framing::Body(size - count),
            _ => return Err(Fault::Refused),
        };
        Ok(())
    }
}
