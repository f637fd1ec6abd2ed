//! Data that a release has stored opens whole. `README.md` lists the samples.

mod bytes;
mod databases;
mod derived;
mod proof_files;

mod packets {
    selvedge::lifecycle!(file = "samples/0.2.0/packets.life");
}

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

/// Reads a file of the folder `samples`.
fn sample(file: &str) -> String {
    let path = format!("{}/samples/{file}", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

fn sample_json(file: &str) -> serde_json::Value {
    sample(file).parse().unwrap_or_else(|error| panic!("{file}: {error}"))
}
