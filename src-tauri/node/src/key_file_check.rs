//! The checksum with which a key file ends. The cipher cannot tell a damaged file from a wrong passphrase; this can, and
//! it finds a single damaged byte. Releases up to 0.5.0 wrote none.

use crate::one_byte;
use ledger::Hash;

/// How pretty-printed JSON closes its object.
const CLOSING: &[u8] = b"\n}";
/// No longer file is searched, since the time grows with the square of the length.
const MAX_SEARCHED_BYTES: usize = 8_192;
/// One damaged byte leaves one of these members' names.
const LANDMARKS: [&[u8]; 2] = [b"\"nonce\"", b"\"sealed\""];

fn ending_of(content: &[u8]) -> String {
    format!(",\n  \"check\": \"{}\"\n}}", Hash::of(content))
}

/// Adds the checksum as the last member of a pretty-printed object.
pub(crate) fn append(json: &[u8]) -> Vec<u8> {
    let content = json.strip_suffix(CLOSING).unwrap_or(json);
    [content, ending_of(content).as_bytes()].concat()
}

pub(crate) fn is_valid(file: &[u8]) -> bool {
    holds(file, ending_of(&[]).len())
}

fn holds(file: &[u8], ending_bytes: usize) -> bool {
    let (content, ending) = file.split_at(file.len().saturating_sub(ending_bytes));
    ending == ending_of(content).as_bytes()
}

/// Returns whether changing one byte has made the checksum valid.
pub(crate) fn correct(file: &mut [u8]) -> bool {
    let is_recognised = LANDMARKS.iter().any(|name| memchr::memmem::find(file, name).is_some());
    let ending_bytes = ending_of(&[]).len();
    let length = file.len();
    is_recognised
        && length <= MAX_SEARCHED_BYTES
        && one_byte::correct(file, 0..length, |file| holds(file, ending_bytes))
}
