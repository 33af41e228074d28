//! Types, traits and checks shared by all business systems.

pub mod amendment;
pub mod annotation;
pub(crate) mod binary;
pub(crate) mod check;
pub mod claims;
pub mod codes;
pub mod context;
pub mod corrections;
pub(crate) mod disclosure;
pub mod entitlement;
pub mod facts;
pub mod goods;
pub mod money;
pub mod order_parts;
pub mod order_terms;
pub mod parts;
pub mod places;
pub(crate) mod propagation;
pub mod provenance;
pub(crate) mod record_body;
pub mod reservation;
pub mod row;
pub mod rules;
pub mod state_parts;
pub mod stock;
pub(crate) mod subject_state;
