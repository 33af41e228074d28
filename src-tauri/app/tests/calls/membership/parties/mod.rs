//! Tests of keys and the recovery kit.

mod identifiers;
mod key_lifecycle;
mod keys;
