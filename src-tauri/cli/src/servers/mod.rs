//! The HTTP servers of the terminal program.

pub(super) mod monitoring;
pub(super) mod passport_server;
pub(super) mod serve;
