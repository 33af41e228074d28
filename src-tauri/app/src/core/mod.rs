//! The open ledger and the services that all higher layers use: keys, settings, contacts, drafts and files.

pub mod assets;
pub(crate) mod background;
pub mod backup;
mod backup_rotation;
pub(crate) mod contacts;
pub mod convert;
pub(crate) mod daily_backup;
pub(crate) mod device;
pub mod downloads;
pub(crate) mod drafts;
pub mod files;
pub(crate) mod follow_up;
pub(crate) mod import_history;
pub(crate) mod keys;
pub(crate) mod listeners;
pub mod log_file;
pub(crate) mod logging;
pub mod losses;
pub(crate) mod memo;
pub mod platform;
pub(crate) mod proxy;
pub(crate) mod reads;
pub(crate) mod saved_views;
pub(crate) mod secrets;
pub mod settings;
mod shifted_clock;
pub mod workspace;
