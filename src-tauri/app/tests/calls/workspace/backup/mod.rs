//! Tests `workspace::backup`.

mod daily;
