//! The values in the file of a desired state, as people write them.

use serde::de::value::SeqAccessDeserializer;
use serde::de::{Error, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer};
use std::fmt;
use std::net::IpAddr;
use std::sync::Arc;

/// A value that may be written with or without quotes.
#[derive(Deserialize)]
#[serde(untagged, expecting = "expected a text, a number or a Boolean")]
enum Scalar {
    Text(String),
    Integer(i64),
    Fraction(f64),
    Boolean(bool),
}

/// An integer. It may be in quotes, or have a fraction of zero.
pub(super) struct Number<T>(pub(super) T);

impl<'de, T: TryFrom<i64>> Deserialize<'de> for Number<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let number = match Scalar::deserialize(deserializer)? {
            Scalar::Integer(number) => Ok(number),
            Scalar::Text(text) => text.trim().parse().or(Err("a text")),
            Scalar::Fraction(number) => number.to_string().parse().or(Err("a number that is no 64-bit integer")),
            Scalar::Boolean(_) => Err("a Boolean"),
        };
        let number = number.map_err(|found| Error::custom(format!("expected an integer, found {found}")))?;

        let bits = 8 * size_of::<T>();
        T::try_from(number).map(Self).map_err(|_| Error::custom(format!("{number} does not fit its {bits} bits")))
    }
}

#[derive(Deserialize)]
#[serde(try_from = "Number<u16>")]
pub(super) struct Port(pub(super) u16);

impl TryFrom<Number<u16>> for Port {
    type Error = &'static str;

    fn try_from(Number(port): Number<u16>) -> Result<Self, Self::Error> {
        if port == 0 { Err("a port is a number from 1 to 65535") } else { Ok(Self(port)) }
    }
}

/// A limit of a resource.
#[derive(Deserialize)]
#[serde(try_from = "Number<u32>")]
pub(super) struct Limit(pub(super) u32);

impl TryFrom<Number<u32>> for Limit {
    type Error = &'static str;

    fn try_from(Number(limit): Number<u32>) -> Result<Self, Self::Error> {
        if limit == 0 { Err("0 would be no limit: leave it out") } else { Ok(Self(limit)) }
    }
}

/// A Boolean, with or without quotes.
#[derive(Deserialize)]
#[serde(try_from = "Scalar")]
pub(super) struct Flag(pub(super) bool);

impl TryFrom<Scalar> for Flag {
    type Error = &'static str;

    fn try_from(value: Scalar) -> Result<Self, Self::Error> {
        let flag = match value {
            Scalar::Boolean(flag) => Some(flag),
            Scalar::Text(text) => text.trim().parse().ok(),
            Scalar::Integer(_) | Scalar::Fraction(_) => None,
        };
        flag.map(Self).ok_or("expected `true` or `false`")
    }
}

/// A text that is only compared, which may also be written as an integer.
#[derive(Deserialize)]
#[serde(try_from = "Scalar")]
pub(super) struct Label(Filled);

impl TryFrom<Scalar> for Label {
    type Error = String;

    fn try_from(value: Scalar) -> Result<Self, String> {
        match value {
            Scalar::Text(text) => text.try_into().map(Self),
            Scalar::Integer(number) => number.to_string().try_into().map(Self),
            Scalar::Fraction(_) | Scalar::Boolean(_) => Err("expected a text or an integer".to_owned()),
        }
    }
}

impl From<Label> for Arc<str> {
    fn from(label: Label) -> Self {
        label.0.into()
    }
}

pub(super) const ADDRESSES: &str = r#"write "127.0.0.1" for this host only, another of its IP addresses, or "all""#;

/// An address of the host; `None` stands for all.
#[derive(Deserialize)]
#[serde(try_from = "String")]
pub(super) struct PublishAddress(pub(super) Option<IpAddr>);

impl TryFrom<String> for PublishAddress {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        if text == "all" {
            return Ok(Self(None));
        }
        text.parse().map(|address| Self(Some(address))).map_err(|_| format!("{text:?} is no address: {ADDRESSES}"))
    }
}

/// Environment variables: a list of `NAME=value` and `NAME`, or a map from names to values. They keep their written
/// order, which is part of a workload's version.
#[derive(Default)]
pub(super) struct Env(pub(super) Vec<Arc<str>>);

impl<'de> Deserialize<'de> for Env {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let variables = deserializer.deserialize_any(Variables)?;
        Ok(Self(variables.into_iter().map(Into::into).collect()))
    }
}

struct Variables;

impl<'de> Visitor<'de> for Variables {
    type Value = Vec<Variable>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a list or a map")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, list: A) -> Result<Self::Value, A::Error> {
        Vec::deserialize(SeqAccessDeserializer::new(list))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
        let mut variables = Vec::new();
        while let Some((name, value)) = map.next_entry::<String, Scalar>()? {
            let value = match value {
                Scalar::Text(text) => text,
                Scalar::Integer(number) => number.to_string(),
                Scalar::Boolean(flag) => flag.to_string(),
                Scalar::Fraction(_) => return Err(Error::custom(format!("the value of `{name}` needs quotes"))),
            };
            variables.push(format!("{name}={value}").try_into().map_err(Error::custom)?);
        }
        Ok(variables)
    }
}

/// Defines types of texts with a check.
macro_rules! texts {
    ($($(#[$doc:meta])* $name:ident: $passes:expr, $form:expr;)*) => {$(
        $(#[$doc])*
        #[derive(Deserialize)]
        #[serde(try_from = "String")]
        pub(super) struct $name(Arc<str>);

        impl TryFrom<String> for $name {
            type Error = String;

            fn try_from(text: String) -> Result<Self, String> {
                let passes: fn(&str) -> bool = $passes;
                if passes(&text) { Ok(Self(text.into())) } else { Err(format!("expected {}, found {text:?}", $form)) }
            }
        }

        impl From<$name> for Arc<str> {
            fn from(text: $name) -> Self {
                text.0
            }
        }
    )*};
}

texts! {
    /// A non-empty text.
    Filled: |text| !text.is_empty(), "a text that is not empty";
    /// The name of an image.
    Image: |text| !text.is_empty() && !text.contains(char::is_whitespace), "the name of an image, without spaces";
    /// An environment variable.
    Variable: is_variable, "`NAME=value`, or `NAME` for the value that the agent has";
    /// An absolute path.
    Path: |text| text.starts_with('/'), "a path that begins with `/`";
    /// A text that becomes part of a name in the engine.
    NamePart: is_name_part, "a letter or digit, and then letters, digits, `_`, `.` or `-`";
}

fn is_name_part(text: &str) -> bool {
    text.starts_with(|first: char| first.is_ascii_alphanumeric())
        && text.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '_' | '.' | '-'))
}

fn is_variable(text: &str) -> bool {
    let name = text.split_once('=').map_or(text, |(name, _)| name);
    !name.is_empty() && !name.contains(|c: char| c.is_whitespace() || c == ':' || c == '\0')
}
