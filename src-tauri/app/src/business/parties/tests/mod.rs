//! Tests of keys and the recovery kit.

mod key_lifecycle;
mod keys;
