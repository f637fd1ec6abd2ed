#!/usr/bin/env bash
# Lints the firmware and runs it in QEMU. Needs micromamba and qemu-system-arm.
# It builds `core` from its source and leaves `alloc` out, so nothing can need that.
set -euo pipefail
cd "$(dirname "$0")"
command -v qemu-system-arm >/dev/null || { echo "error: install qemu-system-arm" >&2; exit 69; }

export CARGO_TARGET_DIR=$PWD/../../target/cortex-m RUSTC_BOOTSTRAP=1
rust=$CARGO_TARGET_DIR/rust
[[ -x $rust/bin/cargo ]] || micromamba create --yes --quiet --prefix "$rust" --channel conda-forge rust=1.96.0 rust-src=1.96.0
PATH=$rust/bin:$PATH

# This toolchain is older than the project's, so Cargo needs `--ignore-rust-version`.
cp ../../Cargo.lock .
cargo fmt --check
cargo run --quiet --ignore-rust-version -Zbuild-std=core </dev/null
cargo clippy --quiet --ignore-rust-version -Zbuild-std=core -- -D warnings
