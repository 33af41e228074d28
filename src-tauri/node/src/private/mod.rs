//! Private fields and attached documents: their openings, and their delivery to their readers.

pub mod at_rest;
pub mod attachments;
pub mod erased_texts;
pub mod fields;
pub mod mail;
pub mod openings;
pub mod stored_openings;
