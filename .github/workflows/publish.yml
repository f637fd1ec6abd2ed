# Publishes the wheel and the site for the tag of a release. RELEASING.md says what has to be set up first.
name: Publish

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

concurrency: publish

defaults:
  run:
    shell: bash

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # The C library of this image decides on which systems the wheel installs.
    container: rust:1.100-bookworm
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: apt-get update -qq && apt-get install -y -qq --no-install-recommends chromium jq
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Compare the tag with the version
        run: test "$GITHUB_REF_NAME" = "v$(cargo pkgid --package selvedge-checker | sed 's/.*@//')"
      - run: .ci/release --again site wheel
      - uses: actions/upload-artifact@v7
        with:
          name: wheel
          path: target/dist/wheel
          if-no-files-found: error
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/dist/site

  wheel:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 10
    environment: pypi
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: wheel
          path: dist
      - uses: pypa/gh-action-pypi-publish@release/v1

  site:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 10
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    permissions:
      id-token: write
      pages: write
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
