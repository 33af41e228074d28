//! Types, traits and checks shared by all business systems.

pub mod amendment;
pub mod brought;
pub(crate) mod check;
pub mod claims;
pub mod codes;
pub(crate) mod confiding;
pub mod context;
pub mod facts;
pub mod goods;
pub(crate) mod hearing;
pub mod money;
pub mod places;
pub mod rules;
pub(crate) mod stand;
pub mod standing;
pub(crate) mod statement;
