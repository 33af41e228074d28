//! What was agreed in a quotation or order, whether we sell or buy: its prices and terms, and the steps that it takes.

pub mod letterhead;
pub mod opening;
pub(crate) mod overland;
pub mod payment_terms;
pub mod query;
pub mod rest;
pub mod roles;
pub mod steps;
pub mod terms;
pub mod types;
