# The common part of the scripts in this folder.

# Everything is built only once, so incremental compilation would only cost time and disk space.
export CARGO_INCREMENTAL=0
# Huge pages in the allocator of rustc save about a twentieth of its time.
export MALLOC_CONF=thp:always,metadata_thp:always

# step COMMAND...: runs a command, and prints its cost
step() {
    local TIMEFORMAT='-- %0R s; CPU: %0U s user, %0S s system'
    printf '\n== %s\n' "$*"
    # Without the subshell, a job in the background that ends meanwhile would be counted too.
    (time "$@")
}
