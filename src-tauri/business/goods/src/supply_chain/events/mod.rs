//! What stored EPCIS events say about goods: their lots, what is in which container, and where they went.

pub mod calls;
pub mod captured;
pub mod event;
pub mod links;
pub mod log;
pub mod page;
pub mod replay;
pub mod resolver;
pub mod types;
