//! What this computer keeps outside the ledger: settings, drafts, contacts and saved views.

pub mod calls;
pub mod contacts;
pub mod drafts;
pub mod import_history;
pub mod proxy;
pub mod saved_views;
pub mod secrets;
pub mod settings;
pub mod trusted_networks;
