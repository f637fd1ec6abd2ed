#!/usr/bin/env bash
# Prints a declaration of a chosen size, for benches/sizes.sh.
#
#   [states=10] [transitions=15] [fields=5] [rules=5] [guards=0] [inputs=0] [version=1] benches/declaration.sh machine
#   [entities=3] [version=1] benches/declaration.sh context
#
# Version 2 has one more optional field.
set -euo pipefail
: "${states:=10}" "${transitions:=15}" "${fields:=5}" "${rules:=5}" "${guards:=0}" "${inputs:=0}" "${entities:=3}" "${version:=1}"
types=(String u32 Bool Timestamp)

# A claim passes through its states in order, and can be sent back. Each field is filled in one of them.
machine() {
    local i from filed=
    echo "machine Claim @ \"$version\" {"
    echo "    key id: String;"
    echo "    amount: u32 = 0;"
    for ((i = 0; i < fields; i++)); do echo "    field$i: ${types[i % 4]}?;"; done
    for ((i = 0; i < inputs; i++)); do
        echo "    filed$i: ${types[i % 4]}?;"
        filed+=", filed$i"
    done
    echo "    states initial S0, $(seq -f 'S%g, ' 1 $((states - 2)) | tr -d '\n')final S$((states - 1));"

    echo "    file(amount, field0$filed): S0 -> S1;"
    for ((i = 1; i < states - 1; i++)); do echo "    advance$i: S$i -> S$((i + 1));"; done
    for ((i = states - 1; i < transitions; i++)); do
        from=$((2 + i * 7 % (states - 3)))
        echo "    send_back$i: S$from -> S$((from - 1 - i % 3 % (from - 1)));"
    done
    for ((i = 1; i < fields; i++)); do echo "    fill$i(field$i): S$((1 + i % (states - 2)));"; done
    for ((i = 0; i < guards; i++)); do
        echo "    settle$i: S$((1 + i % (states - 2))) -> S$((states - 1)) when self.amount < $((100 * (i + 1)));"
    done
    ((version == 1)) || echo "    remark: String?; annotate(remark): S1;"

    for ((i = 0; i < rules; i++)); do
        echo "    always rule$i: self in S$((states - 1 - i / fields % 2)) && self.field$((i % fields)) is some implies self.field0 is some;"
    done
    echo "}"
}

# Each entity but the first belongs to an earlier one, which has up to three such children.
context() {
    local i owner
    echo "context office @ \"$version\" {"
    echo "    error Refused {}"
    for ((i = 0; i < entities; i++)); do
        local field='' input='' guard='' effect=''
        owner=Folder$(((i - 1) / 3))
        if ((i > 0)); then
            field="owner: ref $owner;" input=", owner: ref $owner" guard=" && ${owner}[input.owner] is some" effect=", set { owner }"
            echo "    always owned$i: all row in Folder$i: ${owner}[row.owner] is some;"
        elif ((version > 1)); then
            field="remark: String?;"
            echo "    command Annotate(id: String, remark: String) on Folder0[id] { noted when in Open => set { remark }; refused otherwise => reject Refused; }"
        fi
        echo "    entity Folder$i { key id: String; $field states initial Open, final Closed; move close: Open -> Closed; }"
        echo "    command Add$i(id: String$input) on Folder${i}[id] { added when absent$guard => create$effect; refused otherwise => reject Refused; }"
        echo "    command Close$i(id: String) on Folder${i}[id] { closed when in Open => move close; refused otherwise => reject Refused; }"
    done
    echo "}"
}

case ${1:-} in
machine | context) "$1" ;;
*) echo "usage: $0 machine|context" >&2 && exit 2 ;;
esac
