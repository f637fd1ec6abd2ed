#!/usr/bin/env bash
# Builds the playground in target/dist/site/playground. `packaging/build.sh site` builds the book around it.
set -euo pipefail
cd "$(dirname "$0")/.."
source packaging/tools.sh

command -v npm >/dev/null || fail "\`npm\` is missing; on Debian, \`apt install npm\` installs it"
export PATH=$tools/bin:$PATH
work=$target/playground page=$target/dist/site/playground modules=playground/node_modules
mkdir -p "$work/examples" "$page"

checker() {
    local triple=wasm32-unknown-unknown
    cargo rustc --release --locked --ignore-rust-version --package selvedge-playground --crate-type cdylib --target "$triple" --target-dir "$work"
    cargo run --locked --manifest-path playground/bindgen/Cargo.toml --target-dir "$work" -- "$work/$triple/release/selvedge_playground.wasm" "$work"
    mv "$work/checker_bg.wasm" "$page/checker.wasm"
}

# These two declarations are parts of other files.
examples() {
    sed -n '/^machine Order {/,/^}/p' README.md >"$work/examples/order.life"
    sed -n '/^selvedge::lifecycle! {/,/^}/ { /^[^ ]/d; s/^    //; p }' model/src/loom_agent.rs >"$work/examples/loom_agent.life"
}

scripts() {
    NODE_PATH=$work "$modules/.bin/esbuild" playground/page/{main.ts,worker.ts,book.ts,style.css} \
        --bundle --minify --loader:.life=text --log-level=warning --outdir="$page"
    cp playground/page/index.html checker/src/explorer/assets/icon.svg "$modules"/z3-solver/build/z3-built.{js,wasm} "$page"
}

licences() {
    local package
    cat LICENSE-MIT
    packaging/licences.sh playground/Cargo.toml wasm32-unknown-unknown
    npm ls --prefix playground --all --omit dev --parseable | grep node_modules | while read -r package; do
        printf '\n== %s\n\n' "${package##*node_modules/}"
        cat "$package"/LICENSE*
    done
}

npm ci --prefix playground --silent --no-audit --no-fund
checker
examples
scripts
licences >"$page/licences.txt"
