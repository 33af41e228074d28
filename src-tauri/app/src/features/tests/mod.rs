//! Tests of the features that are a single file.

pub(crate) mod home;
pub(crate) mod lists;
pub(crate) mod record_effects;
pub(crate) mod review;
