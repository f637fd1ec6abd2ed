//! RC-22: no output contains the internal identity.

use selvedge_reconcile::{BlobId, Container, DesiredState, WorkloadSpec, diff};

const SECRET: &str = "s3cr3t-blob";

#[test]
fn rc_22_no_text_contains_the_blob() {
    let spec = WorkloadSpec { blob: SECRET.into(), ..WorkloadSpec::new("a", "image:1", 2) };
    let listed = Container::created("1".into(), &spec, &"v0".into(), 0);
    let desired = DesiredState { host: "host".into(), version: "v1".into(), workloads: vec![spec] };
    let plan = diff(&desired, std::slice::from_ref(&listed));
    assert_eq!(plan.steps.len(), 3, "each step holds the blob: {plan}");
    assert!(plan.steps.iter().all(|step| step.blob == BlobId::new(SECRET)));
    for text in
        [format!("{plan}"), format!("{plan:?}"), format!("{plan:#?}"), format!("{desired:?}"), format!("{listed:?}")]
    {
        assert!(!text.contains(SECRET), "{text}");
    }
    assert_eq!(format!("{:?}", BlobId::new(SECRET)), "BlobId(redacted)");
}
