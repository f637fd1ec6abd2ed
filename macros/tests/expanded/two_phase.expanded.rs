// The expansion of the commands of two_phase.life by `selvedge::lifecycle!`. Refreshed by `SELVEDGE_BLESS=1 cargo test -p selvedge-macros`.

