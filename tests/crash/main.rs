//! Crash and durability tests: a node retains acknowledged records through kills, a full disk, restores, corruption and
//! clock changes.
//!
//! `SEALROAD_LONG=1` kills a hundred times and corrupts more places. Randomised tests print their seed; `SEALROAD_SEED`
//! reproduces a run.

mod backups;
mod clock;
mod common;
mod damage;
mod disk;
mod format_compat;
mod kill;
mod locks;
mod save_points;
mod support;
mod views;
