//! Tests of the home page, lists, record effects and reviews.

mod concurrent_edits;
mod corrections;
mod details;
mod eta;
mod home;
mod lists;
mod mailbox;
mod notes;
mod offline;
mod parts;
mod record_effects;
mod review;
mod temperature;
mod unreadable;
mod volumes;
