//! Fixtures and baselines for the benchmarks.

pub mod baseline;
pub mod chain_fixture;
pub mod disk;
