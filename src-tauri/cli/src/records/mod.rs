//! The commands that verify, explain or void records of any kind.

pub(super) mod record_effects;
pub(super) mod verify;
pub(super) mod void;
