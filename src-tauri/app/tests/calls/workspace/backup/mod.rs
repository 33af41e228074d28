//! Tests `workspace::backup`.

mod daily;
mod escrow;
