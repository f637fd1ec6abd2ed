name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash

jobs:
  # The library, the macro and the command.
  portable:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - name: Check the three systems
        run: cargo run --release --locked
      - name: Test a new crate
        run: |
          target/release/selvedge init "$RUNNER_TEMP/shop"
          cargo test --manifest-path "$RUNNER_TEMP/shop/Cargo.toml"

  everything:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The script installs packages of Debian, and its tests start a Docker Engine.
    container:
      image: rust:1.100-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # It installs Kubernetes for the tests of the operator.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run
