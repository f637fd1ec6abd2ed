//! The Forms (resource types) that this host supports. Each is identified by its exact URL, and the host converts none
//! to another one (WD-01, WD-12, WD-16).

use selvedge_model::worker_deployment::{DeploymentForm, VersionForm};

/// The Forms of Versions that can get weight (WD-12).
pub const VERSION_FORMS: [(&str, VersionForm); 2] = [
    ("https://edge.forms.takoform.com/forms/WorkerVersion/0.5.0/", VersionForm::V0_5),
    ("https://edge.forms.takoform.com/forms/WorkerVersion/0.6.0/", VersionForm::V0_6),
];

/// The Forms of a Deployment, which compete for one Worker (WD-16).
pub const DEPLOYMENT_FORMS: [(&str, DeploymentForm); 2] = [
    ("https://edge.forms.takoform.com/forms/WorkerDeployment/0.4.0/", DeploymentForm::V0_4),
    ("https://edge.forms.takoform.com/forms/WorkerDeployment/0.5.0/", DeploymentForm::V0_5),
];

/// The Form of a Version with this URL.
#[must_use]
pub fn version_form(url: &str) -> Option<VersionForm> {
    named(&VERSION_FORMS, url)
}

/// The Form of a Deployment with this URL.
#[must_use]
pub fn deployment_form(url: &str) -> Option<DeploymentForm> {
    named(&DEPLOYMENT_FORMS, url)
}

fn named<F: Copy>(forms: &[(&str, F)], url: &str) -> Option<F> {
    forms.iter().find(|(known, _)| *known == url).map(|(_, form)| *form)
}
