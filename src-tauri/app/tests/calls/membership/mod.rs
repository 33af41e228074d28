//! Tests `membership` through the application. `app` compiles this folder with its own tests.

mod alliance;
mod connection;
mod direct_exchange;
mod grants;
mod mailbox;
mod parties;
mod sealed;
