//! What stored EPCIS events say about goods: their lots, what is in which container, and where they went.

pub(crate) mod event;
pub(crate) mod links;
pub(crate) mod log;
pub(crate) mod page;
pub(crate) mod replay;
pub(crate) mod resolver;
