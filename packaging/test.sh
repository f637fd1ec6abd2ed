#!/usr/bin/env bash
# Installs the wheel that build.sh has written, with pip and with uv, and uses each command without Rust or Z3 on the PATH.
# Also lints the scripts of this folder and the workflows.
set -euo pipefail
cd "$(dirname "$0")/.."
source packaging/tools.sh

"$tools/bin/shellcheck" --external-sources packaging/*.sh packaging/*/*.sh playground/*.sh
"$tools/bin/actionlint" -shellcheck "$tools/bin/shellcheck"

wheels=("$target"/dist/wheel/*.whl)
[[ -f ${wheels[0]} ]] || fail "there is no wheel; \`packaging/build.sh wheel\` builds it"
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
cd "$place"

bare() { env PATH="$place/empty" "$@"; }

# try FOLDER: the command in FOLDER/bin checks the three systems, and proves the template of a service
try() {
    local selvedge=$place/$1/bin/selvedge
    bare "$selvedge" --version
    bare "$selvedge" check --quiet loom_agent reconcile worker_deployment >report || fail "$1: the systems do not pass: $(<report)"

    bare "$selvedge" init --template service "$1/shop" >/dev/null
    bare "$selvedge" check --quiet "$1/shop/src/lifecycle.life" >report || fail "$1: the service is not proved: $(<report)"
    grep 'holds  *always .* for every value and any number of rows' report || fail "$1: the report has no proof: $(<report)"
}

"$tools/bin/python" -m venv with-pip
bare with-pip/bin/pip install --quiet --only-binary :all: "${wheels[@]}"
try with-pip

# uv links only `selvedge` into the folder of commands, so Z3 lies next to the target of that link.
bare UV_TOOL_DIR="$place/with-uv/tools" UV_TOOL_BIN_DIR="$place/with-uv/bin" \
    "$tools/bin/uv" tool install --quiet --no-cache --no-build --system-certs --python "$tools/bin/python" "${wheels[@]}"
try with-uv
