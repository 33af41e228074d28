//! Tests of what the capabilities declare, and of what the UI shares with them.

mod arithmetic;
mod binding_tables;
mod bindings;
mod merging;
