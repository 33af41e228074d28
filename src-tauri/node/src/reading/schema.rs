//! The name and the tables of `readers.db`.

use crate::error::NodeError;

pub const FILE: &str = "readers.db";
pub const SCHEMA_VERSION: i64 = 2;
pub const SCHEMA: &str = include_str!("readers.sql");
/// The last step replaces all tables, so the earlier one has nothing to do.
pub const MIGRATIONS: [&str; 2] = ["", SCHEMA];

pub fn damaged(error: impl std::fmt::Display) -> NodeError {
    NodeError::damaged(FILE, error)
}
