//! The commands that create, join and run an alliance.

pub(super) mod applications;
pub(super) mod governance;
pub(super) mod grants;
mod links;
pub(super) mod mailbox;
pub(super) mod migrate;
pub(super) mod moving;
pub(super) mod network;
pub(super) mod sign_again;
pub(super) mod status;
pub(super) mod tally;
pub(super) mod validator;
