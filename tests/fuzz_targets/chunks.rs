//! The fuzz target for the stored chunks of records, and its seeds.

use node::fuzzing::{decode_chunk, encode_chunk};

/// Lines that begin like a record are stored and read back unchanged.
pub fn fuzz_chunk(bytes: &[u8]) {
    if let Some(lines) = decode_chunk(bytes).filter(|lines| lines.starts_with(b"{")) {
        assert_eq!(decode_chunk(&encode_chunk(&lines)).as_deref(), Some(&lines[..]));
    }
}

/// A plain chunk and a compressed one.
pub fn seeds() -> Vec<Vec<u8>> {
    let chunk = |lines| encode_chunk(&b"{\"body\":{}}\n".repeat(lines)).into_owned();
    vec![chunk(2), chunk(3_000)]
}
