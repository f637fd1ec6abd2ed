//! Reads a desired state from JSON, strictly and with the published names.

use super::relaxed::relaxed;
use super::{BlobId, DesiredState, EggId, HostId, ImageRef, Limits, Policy, Version, Volume, WorkloadId, WorkloadSpec};
use selvedge::wire::{self, Decode, Doc, Fields, WireError};
use std::net::IpAddr;
use std::sync::Arc;

/// The maximum number of replicas. A larger number is probably a typing error.
const MAX_REPLICAS: i32 = 10_000;

impl DesiredState {
    /// Reads a desired state from a file in UTF-8 or UTF-16, with or without a byte order mark.
    ///
    /// # Errors
    /// As [`from_json`](Self::from_json), and if the file is no text.
    pub fn from_bytes(bytes: &[u8], policy: Policy) -> Result<Self, WireError> {
        let wide = |unit: fn([u8; 2]) -> u16| {
            let units: Vec<u16> = bytes[2..].as_chunks().0.iter().map(|bytes| unit(*bytes)).collect();
            String::from_utf16(&units).ok()
        };
        let text = match bytes {
            [0xff, 0xfe, ..] => wide(u16::from_le_bytes),
            [0xfe, 0xff, ..] => wide(u16::from_be_bytes),
            bytes => std::str::from_utf8(bytes).ok().map(str::to_owned),
        };
        let text = text.ok_or_else(|| WireError::new("the file is no text in UTF-8: save it as such"))?;
        Self::from_json(&text, policy)
    }

    /// Reads a desired state from JSON, which may contain comments and commas after the last item.
    ///
    /// Both policies accept the same files. Negative replicas are an error, although a plan counts them as 0 (RC-05).
    ///
    /// # Errors
    /// If the text is invalid JSON, such as an incomplete file, is no desired state, or is one that no host can run.
    /// The error contains the path to the wrong value.
    pub fn from_json(text: &str, _: Policy) -> Result<Self, WireError> {
        let state: Self = wire::from_str(&relaxed(text))?;
        state.check()?;
        Ok(state)
    }
}

impl Decode for DesiredState {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let mut fields = Fields::read(doc, &["host", "version", "workloads"])?;
        Ok(Self {
            host: HostId::new(fields.required::<Filled>("host")?),
            version: Version::new(fields.required::<Label>("version")?),
            workloads: fields.required("workloads")?,
        })
    }
}

impl Decode for WorkloadSpec {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let known = &[
            "id",
            "egg",
            "blob",
            "image",
            "replicas",
            "port",
            "publishPort",
            "publishAddress",
            "hostnames",
            "env",
            "healthCheckPath",
            "limits",
            "volumes",
            "containerName",
            "stopTimeout",
            "startPeriod",
            "revision",
        ];

        let mut fields = Fields::read(doc, known)?;
        let id: Arc<str> = fields.required::<NamePart>("id")?.into();
        let publish_port = positive(&mut fields, "publishPort", "a port is a number from 1 to 65535")?;
        let address = fields.optional::<PublishAddress>("publishAddress")?;
        let spec = Self {
            egg: EggId::new(fields.optional::<Filled>("egg")?.map_or_else(|| Arc::clone(&id), Into::into)),
            blob: BlobId::new(fields.optional::<Filled>("blob")?.map_or_else(|| Arc::clone(&id), Into::into)),
            id: WorkloadId::new(id),
            image: ImageRef::new(fields.required::<Image>("image")?),
            replicas: fields.required::<Relaxed<i32>>("replicas")?.0,
            port: positive(&mut fields, "port", "a port is a number from 1 to 65535")?,
            publish_port,
            publish_address: address.and_then(|address| address.0),
            hostnames: texts(&mut fields, "hostnames")?,
            env: fields.optional::<Env>("env")?.unwrap_or_default().0,
            health_check_path: fields.optional::<Path>("healthCheckPath")?.map(Into::into),
            limits: fields.optional("limits")?.unwrap_or_default(),
            volumes: fields.optional("volumes")?.unwrap_or_default(),
            container_name: fields.optional::<NamePart>("containerName")?.map(Into::into),
            stop_timeout: fields.optional::<Relaxed<u32>>("stopTimeout")?.map(|seconds| seconds.0),
            start_period: fields.optional::<Relaxed<u32>>("startPeriod")?.map(|seconds| seconds.0),
            revision: fields.optional::<Label>("revision")?.map(Into::into),
        };

        let needs_port =
            [("publishPort", spec.publish_port.is_some()), ("healthCheckPath", spec.health_check_path.is_some())];
        if let Some((field, _)) = needs_port.iter().find(|(_, given)| *given && spec.port.is_none()) {
            return Err(WireError::new("needs a `port` beside it").under(field));
        }
        match (publish_port, address) {
            (Some(_), None) => {
                let message = format!("needs a `publishAddress` beside it: {ADDRESSES}");
                return Err(WireError::new(message).under("publishPort"));
            }
            (None, Some(_)) => return Err(WireError::new("needs a `publishPort` beside it").under("publishAddress")),
            _ => {}
        }
        if spec.replicas > MAX_REPLICAS {
            return Err(WireError::new(format!("more than {MAX_REPLICAS} replicas")).under("replicas"));
        }

        Ok(spec)
    }
}

const ADDRESSES: &str = r#"write "127.0.0.1" for this host only, another of its IP addresses, or "all""#;

/// An address of the host; `None` stands for all.
#[derive(Clone, Copy)]
struct PublishAddress(Option<IpAddr>);

impl Decode for PublishAddress {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        match String::decode(doc)?.as_str() {
            "all" => Ok(Self(None)),
            text => {
                let address = text.parse().map_err(|_| WireError::new(format!("{text:?} is no address: {ADDRESSES}")));
                Ok(Self(Some(address?)))
            }
        }
    }
}

impl Decode for Limits {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let known = &["memoryMb", "cpuFloor", "cpuBurst", "pidsLimit", "readOnlyRootfs", "droppedCaps"];
        let mut fields = Fields::read(doc, known)?;
        Ok(Self {
            memory_mb: positive(&mut fields, "memoryMb", NO_LIMIT)?,
            cpu_floor: positive(&mut fields, "cpuFloor", NO_LIMIT)?,
            cpu_burst: positive(&mut fields, "cpuBurst", NO_LIMIT)?,
            pids_limit: positive(&mut fields, "pidsLimit", NO_LIMIT)?,
            read_only_rootfs: fields.optional::<Flag>("readOnlyRootfs")?.is_some_and(|flag| flag.0),
            dropped_caps: texts(&mut fields, "droppedCaps")?,
        })
    }
}

impl Decode for Volume {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let mut fields = Fields::read(doc, &["name", "target"])?;
        Ok(Self {
            name: fields.required::<NamePart>("name")?.into(),
            target: fields.required::<Path>("target")?.into(),
        })
    }
}

const NO_LIMIT: &str = "0 would be no limit: leave it out";

/// Reads a number other than 0.
fn positive<T>(fields: &mut Fields, name: &str, remedy: &str) -> Result<Option<T>, WireError>
where
    T: TryFrom<i64> + Default + PartialEq,
{
    match fields.optional::<Relaxed<T>>(name)? {
        Some(Relaxed(number)) if number == T::default() => Err(WireError::new(remedy).under(name)),
        number => Ok(number.map(|number| number.0)),
    }
}

fn texts(fields: &mut Fields, name: &str) -> Result<Vec<Arc<str>>, WireError> {
    Ok(fields.optional::<Vec<Filled>>(name)?.unwrap_or_default().into_iter().map(Into::into).collect())
}

/// An integer that fits into its type.
pub(super) struct Whole<T>(pub(super) T);

impl<T: TryFrom<i64>> Decode for Whole<T> {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let value = i64::decode(doc)?;
        let bits = 8 * size_of::<T>();
        T::try_from(value).map(Self).map_err(|_| WireError::new(format!("{value} does not fit its {bits} bits")))
    }
}

/// A number in quotes, or with a fraction of zero, as people write it.
struct Relaxed<T>(T);

impl<T: TryFrom<i64>> Decode for Relaxed<T> {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let written = match &doc {
            Doc::Text(text) => text.trim().parse().ok(),
            Doc::Float(number) => format!("{number}").parse().ok(),
            _ => None,
        };
        Whole::decode(written.map_or(doc, Doc::Int)).map(|whole| Self(whole.0))
    }
}

/// A Boolean, with or without quotes.
struct Flag(bool);

impl Decode for Flag {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let written = if let Doc::Text(text) = &doc { text.trim().parse().ok() } else { None };
        bool::decode(written.map_or(doc, Doc::Bool)).map(Self)
    }
}

/// A text that is only compared, which may also be written as a number.
struct Label(Arc<str>);

impl Decode for Label {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let doc = if let Doc::Int(number) = doc { Doc::Text(number.to_string()) } else { doc };
        Filled::decode(doc).map(|text| Self(text.into()))
    }
}

impl From<Label> for Arc<str> {
    fn from(label: Label) -> Self {
        label.0
    }
}

/// Environment variables: a list of `NAME=value` and `NAME`, or a map from names to values.
#[derive(Default)]
struct Env(Vec<Arc<str>>);

impl Decode for Env {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        let Doc::Map(entries) = doc else {
            return Vec::<Variable>::decode(doc).map(|all| Self(all.into_iter().map(Into::into).collect()));
        };
        let variable = |(name, value): (String, Doc)| {
            let value = match value {
                Doc::Int(number) => number.to_string(),
                Doc::Bool(flag) => flag.to_string(),
                value => String::decode(value).map_err(|error| error.under(&name))?,
            };
            Variable::decode(Doc::Text(format!("{name}={value}"))).map(Into::into).map_err(|error| error.under(&name))
        };
        entries.into_iter().map(variable).collect::<Result<_, _>>().map(Self)
    }
}

/// Defines types of texts with a check.
macro_rules! texts {
    ($($(#[$doc:meta])* $name:ident: $passes:expr, $must:expr;)*) => {$(
        $(#[$doc])*
        struct $name(Arc<str>);

        impl Decode for $name {
            fn decode(doc: Doc) -> Result<Self, WireError> {
                let text = String::decode(doc)?;
                let passes: fn(&str) -> bool = $passes;
                if passes(&text) { Ok(Self(text.into())) } else { Err(must($must, &text)) }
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

fn must(form: &str, text: &str) -> WireError {
    WireError::new(format!("expected {form}, found {text:?}"))
}
