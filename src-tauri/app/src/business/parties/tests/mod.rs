//! Tests of keys and the recovery kit.

pub(crate) mod key_lifecycle;
pub(crate) mod keys;
