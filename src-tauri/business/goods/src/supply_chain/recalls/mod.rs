//! Stores recalls and blocks the recalled goods. The crate `recall` conducts them.

pub mod blocking;
pub(crate) mod guard;
pub mod recall_cases;
pub mod recall_types;
pub mod recalled_rows;
pub mod supplier_notices;
pub mod supplier_recalls;
