#!/usr/bin/env bash
# Builds the command for Windows, and uses it under Wine, with CRLF in its files and spaces in their paths.
# Needs Debian on x86-64, jq and micromamba, and root unless the packages below are installed.
set -euo pipefail
cd "$(dirname "$0")/../.."
source packaging/tools.sh
root=$PWD
triple=x86_64-pc-windows-gnu
built=$target/windows/$triple/debug

install_packages() {
    local packages=(gcc-mingw-w64-x86-64-win32 wine wine64)
    dpkg-query --status "${packages[@]}" >/dev/null 2>&1 && return
    apt-get update -qq
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends -o DPkg::Lock::Timeout=600 "${packages[@]}" >/dev/null
}

# conda-forge has no standard library for this target, so it is built from its source, which is an unstable feature.
build() (
    export RUSTC=$tools/bin/rustc RUSTC_BOOTSTRAP=1 CARGO_PROFILE_DEV_OPT_LEVEL=0
    rustlib=$("$RUSTC" --print sysroot)/lib/rustlib

    # `-Zbuild-std` leaves out these two objects, which the linker needs.
    mkdir -p "$rustlib/$triple/lib"
    for name in rsbegin rsend; do
        "$RUSTC" --target $triple --emit obj -o "$rustlib/$triple/lib/$name.o" "$rustlib/src/rust/library/rtstartup/$name.rs"
    done

    "$tools/bin/cargo" build --locked --ignore-rust-version -Zbuild-std=std --target $triple --target-dir "$target/windows" --package selvedge-checker
    x86_64-w64-mingw32-gcc -shared packaging/windows/prng.c -ladvapi32 -o "$built/bcryptprimitives.dll"
)

# expect EXIT TEXT ARGUMENT...: the command exits with this code, and its output contains the text
expect() {
    local status=0
    echo "selvedge ${*:3}"
    wine "$place/Program Files/selvedge.exe" "${@:3}" >"$place/output" 2>&1 || status=$?
    [[ $status == "$1" ]] || fail "the exit code is $status, not $1: $(<"$place/output")"
    contains "$place/output" "$2"
    ! grep --quiet --fixed-strings -e $'\r' -e "\\\\?\\" "$place/output" || fail "the output has a CR or a verbatim path: $(<"$place/output")"
}

contains() { grep --quiet --fixed-strings -e "$2" "$1" || fail "\`$2\` is missing in: $(<"$1")"; }

# block PAGE FILE: a file that a page of the manual shows, with CRLF
block() { awk -v mark="file=$2" '/^```/ { is_inside = $2 == mark; next } is_inside { print $0 "\r" }' "$root/$1"; }

try_check() {
    block README.md order.life >'my files/an order.life'
    expect 1 'my files\an order.life:6  ship: Paid -> Shipped;' check 'my files\an order.life' --report 'json=my files\a report.json'
    jq --exit-status '.verdict == "violated"' 'my files/a report.json' >/dev/null

    # Notepad may begin a file with a byte order mark.
    sed '1s/^/\xef\xbb\xbf/; s/refund: Paid -> Paid/refund: Paid -> Placed/' 'my files/an order.life' >'my files/fixed.life'
    expect 0 'for every value and any number of rows' check 'C:\my work\my files\fixed.life'

    sed 's/-> Shipped/-> Shiped/' 'my files/an order.life' >'my files/misspelt.life'
    expect 3 'my files\misspelt.life:6:19' check 'my files\misspelt.life'
    expect 2 'cannot read' check 'my files\missing.life'
    expect 0 'bound s: holds' check --bound s --threads 2 loom_agent
}

try_init() {
    mkdir 'a clone'
    (cd "$root" && cp --parents runtime/Cargo.toml checker/engine/Cargo.toml "$OLDPWD/a clone")
    expect 0 'only this machine can build it' init --selvedge 'a clone' 'my files\shop'
    contains 'my files/shop/Cargo.toml' 'selvedge = { path = "C:\\my work\\a clone\\runtime" }'
    expect 2 'already exists' init 'my files\shop'

    # Git for Windows would check the crate out like this.
    sed --in-place 's/$/\r/' 'my files/shop/src/'*
    expect 0 'bound small: holds' check 'my files\shop\src\lib.rs'

    expect 0 'created the crate' init --template service 'C:\my work\my files\tickets'
    contains 'my files/tickets/Cargo.toml' 'selvedge = { path = "Z:'
    cmp 'my files/tickets/src/lifecycle.life' "$root/examples/tickets/src/lifecycle.life"
}

try_fmt() {
    block README.md order.life | tee 'my files/tidy.life' | sed 's/^ *//' >'my files/not tidy.life'
    expect 1 'my files\not tidy.life:2: not formatted' fmt --check 'my files\not tidy.life'
    expect 0 'my files\not tidy.life: formatted' fmt 'my files\not tidy.life'
    cmp 'my files/tidy.life' 'my files/not tidy.life'
}

try_trace() {
    block docs/guide/logging.md orders.life >'my files/orders.life'
    block docs/guide/logging.md orders.jsonl >'my files/a log.jsonl'
    expect 1 'my files\a log.jsonl: line 4 is unexplained' trace 'my files\orders.life' 'my files\a log.jsonl'
    head -n 3 'my files/a log.jsonl' | expect 0 '3 lines, 3 valid' trace 'my files\orders.life' -
}

install_packages
build

place=$(mktemp -d)
# The overrides keep Wine from offering to download .NET and a browser, and from adding entries to the user's menus.
export WINEPREFIX=$place/wine WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe=' LC_ALL=C.UTF-8
trap 'wineserver --kill || true; wineserver --wait; rm -rf "$place"' EXIT
wine wineboot --init >"$place/output" 2>&1 || fail "Wine does not start: $(<"$place/output")"

mkdir -p "$place/Program Files" "$WINEPREFIX/drive_c/my work/my files"
cp "$built"/{selvedge.exe,bcryptprimitives.dll} "$place/Program Files"
cd "$WINEPREFIX/drive_c/my work"
try_check
try_init
try_fmt
try_trace
