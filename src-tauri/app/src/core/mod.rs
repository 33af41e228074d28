//! The open ledger and what every layer above needs of it: keys, settings, contacts, drafts and files.

pub(crate) mod drafts;
pub mod files;
pub mod settings;
pub mod workspace;
