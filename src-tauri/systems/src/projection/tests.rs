//! Tests what statements show and withhold.
