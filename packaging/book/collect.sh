#!/usr/bin/env bash
# Writes the sources for mdBook into a new folder. Run it from the root of the repository.
#
#   packaging/book/collect.sh FOLDER
#
# The book has the README and all that its links lead to, directly or not. Each file keeps its path, so relative links stay valid.
# A source file or a folder becomes a page: a link to `sql/src/locks.rs` leads to `sql/src/locks.rs.html`.
set -euo pipefail
book=${1:?name a folder}
export LC_ALL=C

# page_of PATH: the name that a file or a folder has in the book
page_of() {
    case $1 in
    README.md | */README.md) echo "${1%README.md}index.md" ;;
    *.md | *.svg | *.png) echo "$1" ;;
    *) echo "${1%/}.md" ;;
    esac
}

# links: the relative links in the Markdown on stdin, without their anchors
links() {
    awk '/^```/ { is_code = !is_code } !is_code { gsub(/`[^`]*`/, ""); print }' | { grep -oP '\]\(\K[^ #:)]+(?=[#)])' || true; }
}

folder_page() {
    local file
    printf "# \`%s\`\n\n" "$1"
    git -C "$1" ls-files | while read -r file; do
        echo "- [\`$file\`](${1##*/}/$file)"
    done
}

source_page() {
    local language=${1##*.}
    case $language in
    life) language=selvedge ;;
    proof) language='selvedge fragment' ;;
    service) language=ini ;;
    js | json | lua | py | rs | sh | sql | toml | ts) ;;
    *) language=text ;;
    esac
    printf "# \`%s\`\n\n~~~~~~~~%s\n%s\n~~~~~~~~\n" "$1" "$language" "$(<"$1")"
}

# add_markdown PATH TEXT: writes a page, and adds all that it links to
add_markdown() {
    local text=$2 link page
    for link in $(links <<<"$text" | sort -u); do
        page=$(page_of "$link")
        [[ $page == "$link" ]] || text=${text//"]($link)"/"]($page)"} text=${text//"]($link#"/"]($page#"}
        link=$(realpath -m --relative-base=. "$(dirname "$1")/$link")
        [[ -e $link && $link != /* ]] || { echo "error: $1 links to \`$link\`, which is not in the repository" >&2; exit 1; }
        add "$link"
    done
    echo "$text" >"$book/src/$(page_of "$1")"
}

declare -A added
add() {
    [[ -z ${added[$1]:-} ]] || return 0
    added[$1]=1
    mkdir -p "$book/src/$(dirname "$1")"

    if [[ -d $1 ]]; then
        add_markdown "$1" "$(folder_page "$1")"
    elif [[ $1 == *.md ]]; then
        add_markdown "$1" "$(<"$1")"
    elif [[ $(page_of "$1") == "$1" ]]; then
        cp "$1" "$book/src/$1"
    else
        source_page "$1" >"$book/src/$1.md"
    fi
}

declare -A listed=([README.md]=1)
list_chapter() {
    [[ -z ${listed[$1]:-} ]] || return 0
    listed[$1]=1
    echo "- [$(sed -n '/^# /{s///p;q}' "$1")]($(page_of "$1"))"
}

# The parts and their order are those of the table in the README.
list_manual() {
    local part pages page
    echo '[Selvedge](index.md)'
    while IFS='|' read -r _ part pages; do
        printf '\n#%s\n\n' "$part"
        for page in $(links <<<"$pages"); do
            list_chapter "$page"
        done
    done < <(sed -n '/^## Manual$/,$ { /^|.*](/p }' README.md)
    ((${#listed[@]} > 1)) || { echo "error: README.md has no table of pages under \`## Manual\`" >&2; exit 1; }
}

# Source files and the pages for contributors are left out of the search, where they would bury the manual.
list_rest() {
    local path sources=()
    printf '\n# The repository\n\n'
    for path in $(printf '%s\n' "${!added[@]}" | sort); do
        if [[ $path == *.md ]]; then
            [[ -n ${listed[$path]:-} || $path == @(CHANGELOG|benches/RESULTS).md ]] ||
                echo "\"$(page_of "$path")\".enable = false" >>"$book/book.toml"
            list_chapter "$path"
        elif [[ $(page_of "$path") != "$path" ]]; then
            sources+=("$path")
        fi
    done

    echo '- [Source files](sources.md)'
    printf '# Source files\n\nThe manual links to these files of the repository.\n\n' >"$book/src/sources.md"
    for path in "${sources[@]}"; do
        echo "  - [\`$path\`]($path.md)" | tee --append "$book/src/sources.md"
        echo "\"$path.md\".enable = false" >>"$book/book.toml"
    done
}

add README.md
cp packaging/book/book.{toml,css} "$book"
install -D --mode 644 packaging/book/head.hbs "$book/theme/head.hbs"
touch "$book/to-playground.js"
{
    list_manual
    list_rest
} >"$book/src/SUMMARY.md"
