//! Tests of alliance ledgers.

mod joining;
mod light_update;
mod solo_to_alliance;
