//! Requests to the API server. Objects are plain JSON, so fields of any version of Kubernetes pass through.

use crate::NAME;
use http::{Method, Request, header};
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
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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
}

impl ApiError {
    fn unanswered(cause: impl fmt::Display) -> Self {
        Self { code: None, message: format!("no readable answer from the API server: {cause}") }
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

/// The objects of one namespace. Names become part of a URL, so callers pass only valid ones.
#[derive(Clone)]
pub struct Namespace {
    /// The connection to the API server.
    pub client: Client,
    /// The name of the namespace.
    pub name: String,
}

#[allow(clippy::missing_errors_doc, reason = "each request fails if the server refuses it or does not answer")]
impl Namespace {
    /// Reads an object; `None` if it does not exist.
    pub async fn get<T: DeserializeOwned>(&self, kind: Kind, name: &str) -> Result<Option<T>, ApiError> {
        found(self.send(self.request(Method::GET, kind, &format!("/{name}")), None).await)
    }

    /// Reads an object without its content.
    pub async fn metadata(&self, kind: Kind, name: &str) -> Result<Option<Value>, ApiError> {
        let request = self.request(Method::GET, kind, &format!("/{name}")).header(header::ACCEPT, METADATA);
        found(self.send(request, None).await)
    }

    /// Lists the objects that match a label selector.
    pub async fn list(&self, kind: Kind, selector: &str) -> Result<Vec<Value>, ApiError> {
        let mut list: Value =
            self.send(self.request(Method::GET, kind, &format!("?labelSelector={selector}")), None).await?;
        Ok(list["items"].as_array_mut().map(std::mem::take).unwrap_or_default())
    }

    /// Creates an object.
    pub async fn create(&self, kind: Kind, object: &Value) -> Result<(), ApiError> {
        self.post(kind, &format!("?fieldManager={NAME}&fieldValidation=Strict"), object).await
    }

    /// Lets the server validate an object without creating it.
    pub async fn validate(&self, kind: Kind, object: &Value) -> Result<(), ApiError> {
        self.post(kind, "?dryRun=All", object).await
    }

    /// Changes an object or its subresource (`NAME/status`). A list is a JSON patch, and an object a merge patch.
    pub async fn patch<T: DeserializeOwned>(&self, kind: Kind, name: &str, patch: &Value) -> Result<T, ApiError> {
        let format = if patch.is_array() { "application/json-patch+json" } else { "application/merge-patch+json" };
        let request = self.request(Method::PATCH, kind, &format!("/{name}?fieldManager={NAME}"));
        self.send(request, Some((format, patch))).await
    }

    /// Deletes an object if it exists, and lets the garbage collector delete its dependents.
    pub async fn delete(&self, kind: Kind, name: &str) -> Result<(), ApiError> {
        let options = json!({ "propagationPolicy": "Background" });
        let request = self.request(Method::DELETE, kind, &format!("/{name}"));
        found::<IgnoredAny>(self.send(request, Some((JSON, &options))).await).map(drop)
    }

    async fn post(&self, kind: Kind, query: &str, object: &Value) -> Result<(), ApiError> {
        self.send::<IgnoredAny>(self.request(Method::POST, kind, query), Some((JSON, object))).await.map(drop)
    }

    fn request(&self, method: Method, kind: Kind, suffix: &str) -> http::request::Builder {
        let ApiResource { group, api_version, plural, .. } = kind.resource();
        let root = if group.is_empty() { "api" } else { "apis" };
        Request::builder()
            .method(method)
            .uri(format!("/{root}/{api_version}/namespaces/{}/{plural}{suffix}", self.name))
    }

    async fn send<T: DeserializeOwned>(
        &self,
        request: http::request::Builder,
        body: Option<(&str, &Value)>,
    ) -> Result<T, ApiError> {
        let request = match body {
            Some((format, body)) => request.header(header::CONTENT_TYPE, format).body(body.to_string().into_bytes()),
            None => request.body(Vec::new()),
        };
        let answer = Box::pin(self.client.request_text(request.map_err(ApiError::unanswered)?));
        match tokio::time::timeout(TIMEOUT, answer).await.map_err(ApiError::unanswered)? {
            Ok(text) => serde_json::from_str(&text).map_err(ApiError::unanswered),
            Err(kube::Error::Api(status)) => Err(ApiError { code: Some(status.code), message: status.message }),
            Err(error) => Err(ApiError::unanswered(error)),
        }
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
