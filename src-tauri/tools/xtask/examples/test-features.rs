//! Does nothing. Cargo chooses the same features as for the tests whenever it builds an example, so `start` builds this
//! one beside the program, and `test` finds the libraries compiled.

fn main() {}
