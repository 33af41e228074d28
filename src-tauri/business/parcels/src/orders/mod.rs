//! The list of consumers' orders, their editing and the shops' settings.

pub mod calls;
pub mod codes;
mod edit;
pub(crate) mod list;
pub(crate) mod refunds;
pub mod types;

pub use list::add_home_entries;
