//! Does nothing. Cargo chooses features by the selected packages, so xtask selects this one beside a single crate, whose
//! unit tests then find their dependencies compiled.

fn main() {}
