//! Lays out pages and writes them as PDF or XLSX. It knows nothing of trade and looks nothing up, so equal values give
//! equal bytes.

pub mod code128;
pub mod columns;
pub mod embedded;
pub mod fonts;
pub mod form;
pub mod format;
pub mod layout;
pub mod letterhead;
pub mod page;
pub mod picture;
pub mod report;
pub mod values;
pub mod writer;
pub mod xlsx;
