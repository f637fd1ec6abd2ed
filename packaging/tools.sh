# shellcheck shell=bash
# The common part of the scripts in this folder, which source it from the root of the repository. Installs their tools.

target=$(realpath -m "${CARGO_TARGET_DIR:-target}")
tools=$target/packaging-tools
versions=(actionlint=1.7.12 lychee=0.23.0 maturin=1.12.6 mdbook=0.5.2 python=3.15 shellcheck=0.11.0 uv=0.12.21)
# This toolchain builds for the browser and for Windows. It is older than the project's, so Cargo needs `--ignore-rust-version`.
versions+=(rust=1.96.0 rust-src=1.96.0 rust-std-wasm32-unknown-unknown=1.96.0)

fail() {
    echo "error: $*" >&2
    exit 1
}

command -v jq >/dev/null || fail "\`jq\` is missing; on Debian, \`apt install jq\` installs it"
if ! cmp --silent - "$tools/installed" <<<"${versions[*]}"; then
    command -v micromamba >/dev/null || fail "install micromamba, which fetches these tools from conda-forge: ${versions[*]}"
    rm -rf "$tools"
    micromamba create --yes --quiet --prefix "$tools" --channel conda-forge "${versions[@]}"
    echo "${versions[*]}" >"$tools/installed"
fi
