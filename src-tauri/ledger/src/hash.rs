//! The SHA-256 hash type (FIPS 180-4) and its hexadecimal text form.

use std::cmp::Ordering;
use std::fmt;
use std::str::FromStr;

// Unlike `sha2`, it has vector code for processors without SHA instructions.
use ring::digest::{Context, SHA256};

/// 32 bytes of SHA-256. Written as 64 lower-case hexadecimal digits (`hex32` in `docs/protocol.md`).
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct Hash(pub [u8; 32]);

/// Orders by bytes. Two hashes nearly always differ in the first eight, which are compared as one integer.
impl Ord for Hash {
    #[inline]
    fn cmp(&self, other: &Self) -> Ordering {
        let first = |hash: &Self| hash.0.first_chunk().map(|bytes| u64::from_be_bytes(*bytes));
        first(self).cmp(&first(other)).then_with(|| self.0.cmp(&other.0))
    }
}

impl PartialOrd for Hash {
    #[inline]
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// Text that is not 64 lower-case hexadecimal digits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("not 64 lower-case hexadecimal digits")]
pub struct HashError;

impl Hash {
    /// SHA-256 of `bytes`.
    #[must_use]
    pub fn of(bytes: &[u8]) -> Self {
        Self::of_parts(&[bytes])
    }

    /// SHA-256 of the concatenated parts.
    #[must_use]
    pub fn of_parts(parts: &[&[u8]]) -> Self {
        let mut hasher = Context::new(&SHA256);
        for part in parts {
            hasher.update(part);
        }
        let mut hash = [0; 32];
        hash.copy_from_slice(hasher.finish().as_ref());
        Self(hash)
    }

    /// The 32 bytes.
    #[must_use]
    pub const fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }
}

impl fmt::Display for Hash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const HEX_DIGITS: &[u8; 16] = b"0123456789abcdef";
        let mut text = [0; 64];
        for (pair, byte) in text.as_chunks_mut::<2>().0.iter_mut().zip(self.0) {
            *pair = [HEX_DIGITS[usize::from(byte >> 4)], HEX_DIGITS[usize::from(byte & 15)]];
        }
        // Hexadecimal digits are ASCII.
        f.write_str(std::str::from_utf8(&text).unwrap_or_default())
    }
}

impl fmt::Debug for Hash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Hash({self})")
    }
}

impl FromStr for Hash {
    type Err = HashError;

    fn from_str(text: &str) -> Result<Self, HashError> {
        decode_lower_hex::<32>(text).map(Self).ok_or(HashError)
    }
}

crate::text::serde_as_text!(Hash, "64 lower-case hexadecimal digits");

/// Decodes `N` bytes from exactly `2N` lower-case hexadecimal digits.
pub(crate) fn decode_lower_hex<const N: usize>(text: &str) -> Option<[u8; N]> {
    // Branch-free, because a branch per digit would be unpredictable.
    let is_digit = |byte: u8| (byte.wrapping_sub(b'0') < 10) | (byte.wrapping_sub(b'a') < 6);
    let good = text.len() == 2 * N && text.bytes().fold(true, |good, byte| good & is_digit(byte));
    let value = |digit: u8| (digit & 15) + 9 * (digit >> 6);
    let (pairs, _) = text.as_bytes().as_chunks::<2>();
    good.then(|| std::array::from_fn(|at| value(pairs[at][0]) << 4 | value(pairs[at][1])))
}
