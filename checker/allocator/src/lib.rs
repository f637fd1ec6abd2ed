//! The allocator of the command `selvedge`. Every allocation passes through code of the crate that names the allocator,
//! so that must be an optimised one.

/// The worlds consist of many small allocations; the exploration takes about half the time with this allocator. Huge
/// pages would save a little more time, but keep memory that no world needs.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
