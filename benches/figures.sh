# The common part of the scripts that write figures to the manual.

# grouped NUMBER: prints it with a comma between groups of three digits
grouped() { sed -E ':again; s/([0-9])([0-9]{3})(,|$)/\1,\2\3/; t again' <<<"$1"; }

# Prints the commit, and says so if anything but a page differs from it.
measured_commit() {
    local changes
    changes=$(git status --porcelain --untracked-files=no -- . ':!*.md')
    echo "$(git rev-parse --short HEAD)${changes:+ with changes}"
}

# Prints the name of the machine's processor.
processor() { sed -n '/^model name/{s/^[^:]*: //p;q}' /proc/cpuinfo | grep . || uname -m; }
