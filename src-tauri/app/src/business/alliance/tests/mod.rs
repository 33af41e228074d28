//! Tests of alliance ledgers.

pub(crate) mod joining;
pub(crate) mod light_update;
pub(crate) mod solo_to_alliance;
