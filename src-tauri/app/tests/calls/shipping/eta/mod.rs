//! Tests `shipping::eta`.

mod outlook;
