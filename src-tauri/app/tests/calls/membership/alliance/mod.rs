//! Tests of alliance ledgers.

mod applications;
mod colleagues;
mod first_order;
mod joining;
mod light_update;
mod links;
mod open_network;
mod outdated_rules;
mod setup;
mod solo_to_alliance;
