//! Tests of API calls that span several folders, each in its own data folder.

mod amendments;
mod audiences;
mod calls;
mod faults;
mod missing_private_fields;
mod parties;
mod reading;

mod screens;
mod statements;
mod stored_data;
mod views;
