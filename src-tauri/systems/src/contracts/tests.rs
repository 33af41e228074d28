//! Tests of the contracts system.

mod abused;
mod chain;
mod changed;
mod due;
mod heard;
mod late;
mod limits;
mod listed;
mod owed;
mod parts;
mod same;
mod size;
mod told;
mod words;

/// All contract scenarios.
pub(crate) fn scenarios() -> Vec<crate::testing::Scenario> {
    let mut all = told::scenarios();
    all.extend(abused::scenarios());
    all.extend(changed::scenarios());
    all.extend(limits::scenarios());
    all
}
