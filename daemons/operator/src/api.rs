//! Requests to the API server. Objects are plain JSON, so fields of any version of Kubernetes pass through.

use crate::NAME;
use http::{Method, header};
use kube::Client;
use kube::core::{ApiResource, GroupVersionKind};
use selvedge_model::loom_agent::GROUP;
use serde::de::{DeserializeOwned, IgnoredAny};
use serde_json::{Value, json};
use std::fmt;
use std::time::Duration;

const TIMEOUT: Duration = Duration::from_secs(20);
const JSON: &str = "application/json";
const METADATA: &str = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1";

/// A kind of object that the operator uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "Kubernetes defines them")]
pub enum Kind {
    LoomAgent,
    Deployment,
    Job,
    CronJob,
    ConfigMap,
    Secret,
    PersistentVolumeClaim,
    Pod,
    Event,
}

impl Kind {
    /// The group, version and names of the kind.
    #[must_use]
    pub fn resource(self) -> ApiResource {
        let (group, version) = match self {
            Self::LoomAgent => (GROUP, "v1alpha1"),
            Self::Deployment => ("apps", "v1"),
            Self::Job | Self::CronJob => ("batch", "v1"),
            Self::ConfigMap | Self::Secret | Self::PersistentVolumeClaim | Self::Pod | Self::Event => ("", "v1"),
        };
        ApiResource::from_gvk(&GroupVersionKind::gvk(group, version, &self.to_string()))
    }
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, f)
    }
}

/// A failed request.
#[derive(Debug)]
pub struct ApiError {
    /// The HTTP status; `None` if no readable answer arrived.
    pub code: Option<u16>,
    /// The cause, in the words of the server or the client.
    pub message: String,
    /// The fields that the server finds invalid. The denial of an admission policy names none.
    pub fields: Vec<String>,
}

impl ApiError {
    fn unanswered(cause: impl fmt::Display) -> Self {
        Self { code: None, message: format!("no readable answer from the API server: {cause}"), fields: Vec::new() }
    }

    /// The conflict of a pass that finds a child that was created after the pass began.
    pub(crate) fn outdated() -> Self {
        Self { code: Some(409), message: "another operator has created a child".to_owned(), fields: Vec::new() }
    }

    /// Returns true if a quota, a missing right or an admission control forbids the request.
    pub(crate) fn is_denial(&self) -> bool {
        matches!(self.code, Some(400 | 403 | 413 | 422 | 500))
    }

    /// Returns true if somebody else created, changed or deleted the object first.
    #[must_use]
    pub fn is_conflict(&self) -> bool {
        matches!(self.code, Some(404 | 409))
    }
}

impl fmt::Display for ApiError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for ApiError {}

/// A request for objects of one kind.
#[derive(Clone, Copy, Debug)]
pub enum Request<'a> {
    /// Reads the object with this name.
    Get(&'a str),
    /// Reads the object with this name, without its content.
    Metadata(&'a str),
    /// Lists the objects that match this label selector.
    List(&'a str),
    /// Creates this object.
    Create(&'a Value),
    /// Validates and admits this object without creating it.
    Validate(&'a Value),
    /// Changes the object or subresource with this name.
    Patch(&'a str, &'a Value),
    /// Deletes the object with this name; if a resource version is given, only that version.
    Delete(&'a str, Option<&'a str>),
}

/// An API server. Tests put a simulated one in the place of [`Client`].
pub trait Server {
    /// Sends a request, and decodes the answer.
    fn answer<T: DeserializeOwned>(
        &self,
        namespace: &str,
        kind: Kind,
        request: Request<'_>,
    ) -> impl Future<Output = Result<T, ApiError>>;
}

impl Server for Client {
    async fn answer<T: DeserializeOwned>(
        &self,
        namespace: &str,
        kind: Kind,
        request: Request<'_>,
    ) -> Result<T, ApiError> {
        let answer = Box::pin(self.request_text(encode(namespace, kind, request).map_err(ApiError::unanswered)?));
        match tokio::time::timeout(TIMEOUT, answer).await.map_err(ApiError::unanswered)? {
            Ok(text) => serde_json::from_str(&text).map_err(ApiError::unanswered),
            Err(kube::Error::Api(status)) => {
                let causes = status.details.into_iter().flat_map(|details| details.causes);
                let fields = causes.map(|cause| cause.field).filter(|field| !field.is_empty()).collect();
                Err(ApiError { code: Some(status.code), message: status.message, fields })
            }
            Err(error) => Err(ApiError::unanswered(error)),
        }
    }
}

fn encode(namespace: &str, kind: Kind, request: Request<'_>) -> http::Result<http::Request<Vec<u8>>> {
    let ApiResource { group, api_version, plural, .. } = kind.resource();
    let root = if group.is_empty() { "api" } else { "apis" };
    let start = |method: Method, suffix: &str| {
        let uri = format!("/{root}/{api_version}/namespaces/{namespace}/{plural}{suffix}");
        http::Request::builder().method(method).uri(uri)
    };
    let with_body = |method: Method, suffix: &str, format: &str, body: &Value| {
        start(method, suffix).header(header::CONTENT_TYPE, format).body(body.to_string().into_bytes())
    };

    match request {
        Request::Get(name) => start(Method::GET, &format!("/{name}")).body(Vec::new()),
        Request::Metadata(name) => {
            start(Method::GET, &format!("/{name}")).header(header::ACCEPT, METADATA).body(Vec::new())
        }
        Request::List(selector) => start(Method::GET, &format!("?labelSelector={selector}")).body(Vec::new()),
        Request::Create(object) => {
            with_body(Method::POST, &format!("?fieldManager={NAME}&fieldValidation=Strict"), JSON, object)
        }
        Request::Validate(object) => with_body(Method::POST, "?dryRun=All", JSON, object),
        Request::Patch(name, patch) => {
            let format = if patch.is_array() { "application/json-patch+json" } else { "application/merge-patch+json" };
            with_body(Method::PATCH, &format!("/{name}?fieldManager={NAME}"), format, patch)
        }
        Request::Delete(name, version) => {
            let options = json!({ "propagationPolicy": "Background", "preconditions": { "resourceVersion": version } });
            with_body(Method::DELETE, &format!("/{name}"), JSON, &options)
        }
    }
}

/// The objects of one namespace. Names become part of a URL, so callers pass only valid ones.
#[derive(Clone)]
pub struct Namespace<S = Client> {
    /// The connection to the API server.
    pub client: S,
    /// The name of the namespace.
    pub name: String,
}

#[allow(clippy::missing_errors_doc, reason = "each request fails if the server refuses it or does not answer")]
impl<S: Server> Namespace<S> {
    /// Reads an object; `None` if it does not exist.
    pub async fn get<T: DeserializeOwned>(&self, kind: Kind, name: &str) -> Result<Option<T>, ApiError> {
        found(self.send(kind, Request::Get(name)).await)
    }

    /// Reads an object without its content.
    pub async fn metadata(&self, kind: Kind, name: &str) -> Result<Option<Value>, ApiError> {
        found(self.send(kind, Request::Metadata(name)).await)
    }

    /// Lists the objects that match a label selector.
    pub async fn list(&self, kind: Kind, selector: &str) -> Result<Vec<Value>, ApiError> {
        let mut list: Value = self.send(kind, Request::List(selector)).await?;
        Ok(list["items"].as_array_mut().map(std::mem::take).unwrap_or_default())
    }

    /// Creates an object.
    pub async fn create(&self, kind: Kind, object: &Value) -> Result<(), ApiError> {
        self.send::<IgnoredAny>(kind, Request::Create(object)).await.map(drop)
    }

    /// Lets the server validate an object without creating it.
    pub async fn validate(&self, kind: Kind, object: &Value) -> Result<(), ApiError> {
        self.send::<IgnoredAny>(kind, Request::Validate(object)).await.map(drop)
    }

    /// Changes an object or its subresource (`NAME/status`). A list is a JSON patch, and an object a merge patch.
    pub async fn patch<T: DeserializeOwned>(&self, kind: Kind, name: &str, patch: &Value) -> Result<T, ApiError> {
        self.send(kind, Request::Patch(name, patch)).await
    }

    /// Deletes an object if it exists, and lets the garbage collector delete its dependents.
    pub async fn delete(&self, kind: Kind, name: &str) -> Result<(), ApiError> {
        found::<IgnoredAny>(self.send(kind, Request::Delete(name, None)).await).map(drop)
    }

    pub(crate) async fn send<T: DeserializeOwned>(&self, kind: Kind, request: Request<'_>) -> Result<T, ApiError> {
        self.client.answer(&self.name, kind, request).await
    }
}

fn found<T>(answer: Result<T, ApiError>) -> Result<Option<T>, ApiError> {
    match answer {
        Err(ApiError { code: Some(404), .. }) => Ok(None),
        answer => answer.map(Some),
    }
}

/// The items of a list that may be absent.
pub fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// Finds a condition of a status by its type; `null` if there is none.
#[must_use]
pub fn condition<'a>(status: &'a Value, name: &str) -> &'a Value {
    items(&status["conditions"]).find(|condition| condition["type"] == name).unwrap_or(&Value::Null)
}
