//! The types that `lifecycle.life` declares.
selvedge::lifecycle!(file = "src/lifecycle.life");
