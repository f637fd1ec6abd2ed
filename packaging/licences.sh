#!/usr/bin/env bash
# Prints the licence texts of the third-party crates that a package depends on, directly or not. Needs jq.
#
#   packaging/licences.sh MANIFEST TARGET-TRIPLE
#
# It covers normal dependencies with the default features. A text that several crates share is printed once.
set -euo pipefail
[[ $# == 2 && -f $1 ]] || { echo "usage: $0 MANIFEST TARGET-TRIPLE" >&2; exit 2; }
manifest=$1 triple=$2
export LC_ALL=C

# The metadata alone would also list what other members of the workspace enable.
used=$(cargo tree --locked --manifest-path "$manifest" --target "$triple" --edges normal --prefix none --format '{p}' | cut -d ' ' -f 1,2)
crates=$(cargo metadata --locked --manifest-path "$manifest" --filter-platform "$triple" --format-version 1 |
    jq --raw-output --arg used "$used" '.packages[]
        | select(.source != null and ("\(.name) v\(.version)" | IN($used | split("\n")[])))
        | ["\(.name) \(.version)", .license // "see its files", (.manifest_path | rtrimstr("/Cargo.toml")), .repository // .id]
        | @tsv' | sort)

# licence_files FOLDER: also those in subfolders, because a crate may bundle code of others, as mimalloc does
licence_files() {
    find "$1" -type f -printf '%P\n' | grep -iE '(^|/)((un)?licen[cs]e|copying|copyright|notice)' | grep -v '\.rs$' | sort
}

# sibling LICENCE REPOSITORY: names a crate of the same repository and licence that has a licence file
sibling() {
    local crate licence folder repository
    while IFS=$'\t' read -r crate licence folder repository; do
        if [[ $licence == "$1" && $repository == "$2" ]] && licence_files "$folder" >/dev/null; then
            echo "$crate"
            return
        fi
    done <<<"$crates"
    return 1
}

declare -A printed
# print_text CRATE FOLDER FILE
print_text() {
    local sum
    sum=$(sha256sum <"$2/$3")
    printf '\n--- %s\n\n' "$3"
    if [[ -n ${printed[$sum]:-} ]]; then
        echo "The text is that of ${printed[$sum]}, above."
    else
        printed[$sum]="$3 of $1"
        cat "$2/$3"
    fi
}

echo 'This program is built from the following crates, which have their own licences.'
[[ -n $crates ]] || exit 0
while IFS=$'\t' read -r crate licence folder repository; do
    printf '\n=== %s (%s)\n' "$crate" "$licence"
    if files=$(licence_files "$folder"); then
        while read -r file; do
            print_text "$crate" "$folder" "$file"
        done <<<"$files"
    elif [[ $licence == *Apache-2.0* && $licence != *AND* ]]; then
        # This text names no holder of a copyright, so any copy will do.
        print_text "$crate" "$(dirname "$0")/.." LICENSE-APACHE
    elif other=$(sibling "$licence" "$repository"); then
        printf '\nThe text is that of %s, from the same repository.\n' "$other"
    else
        echo "error: $crate has no licence file in $folder: use a version that has one" >&2
        exit 1
    fi
done <<<"$crates"
