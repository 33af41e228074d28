//! Stateless validation and access sets of marketplace records.

mod listing;
mod order;
mod settlement;
