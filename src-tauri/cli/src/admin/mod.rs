//! The commands that look after one computer: its keys, clock, backups and updates.

mod backup_target;
pub(super) mod clock;
pub(super) mod erasure;
mod folder_copy;
mod key_change;
pub(super) mod keys;
pub(super) mod keys_output;
pub(super) mod last_numbers;
pub(super) mod maintenance;
pub(super) mod repair;
pub(crate) mod set_up;
pub(super) mod update;
