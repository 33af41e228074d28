//! Private fields and attached documents: their openings, and their disclosure to other firms' desktops.

pub mod attachments;
pub mod fields;
pub mod openings;
