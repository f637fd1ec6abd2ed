//! Splits a JSON array into its elements, without holding more than one.

use super::{LONGEST, RecordEnd};
use serde::de::{Deserializer, SeqAccess, Visitor};
use serde_json::value::RawValue;
use std::error::Error;
use std::fmt;
use std::io::{self, Read};

/// The fault at which an array stops being JSON. The elements before it have been read.
#[derive(Debug)]
pub(crate) struct DamagedArray(serde_json::Error);

impl fmt::Display for DamagedArray {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "its JSON array is cut or damaged: {} of that array", self.0)
    }
}

impl Error for DamagedArray {}

/// Calls `each` with every element of the array with which a log begins, and reads no further than its `]`.
pub(super) fn elements(log: &mut dyn Read, each: &mut dyn FnMut(&[u8], RecordEnd)) -> io::Result<()> {
    let read = serde_json::Deserializer::from_reader(log).deserialize_seq(EachElement(each));
    read.map_err(|error| if error.is_io() { error.into() } else { io::Error::other(DamagedArray(error)) })
}

struct EachElement<'a>(&'a mut dyn FnMut(&[u8], RecordEnd));

impl<'de> Visitor<'de> for EachElement<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an array")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut array: A) -> Result<(), A::Error> {
        let Self(each) = self;
        while let Some(element) = array.next_element::<Box<RawValue>>()? {
            let bytes = element.get().as_bytes();
            if bytes.len() < LONGEST {
                each(bytes, RecordEnd::Whole);
            } else {
                each(&bytes[..LONGEST], RecordEnd::TooLong);
            }
        }
        Ok(())
    }
}
