//! Tests of the features that are a single file.

mod home;
mod lists;
mod record_effects;
mod review;
