//! Base58 with the Bitcoin alphabet (IETF draft-msporny-base58, 2021) for the protocol's two fixed lengths: keys (34
//! bytes) and signatures (64 bytes). It decodes ten digits at a time, since 58^10 fits in 64 bits; every record holds
//! several values, and decoding digit by digit costs a quarter of its parse time.

const ALPHABET: &[u8; 58] = b"123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
/// The value of each digit by its byte; 255 for invalid bytes.
const DIGIT_VALUES: [u8; 256] = digit_values();
/// Digits decoded per step.
const DIGITS_PER_STEP: usize = 10;
/// 64-bit words for the longest number, 64 bytes, plus one to detect overflow.
const MAX_WORDS: usize = 9;

const fn digit_values() -> [u8; 256] {
    let mut table = [u8::MAX; 256];
    let mut digit = 0;
    let mut value = 0_u8;
    while digit < ALPHABET.len() {
        table[ALPHABET[digit] as usize] = value;
        digit += 1;
        value += 1;
    }
    table
}

/// Decodes `text` to exactly `N` bytes (at most 64); `None` for an invalid digit or another length. Each leading `1` is
/// one zero byte.
pub(crate) fn decode<const N: usize>(text: &str) -> Option<[u8; N]> {
    // 64 bytes take at most 88 digits.
    if text.len() > 88 {
        return None;
    }
    let zeros = text.bytes().take_while(|byte| *byte == b'1').count();
    let mut number = [0_u64; MAX_WORDS];
    for digits in text.as_bytes()[zeros..].chunks(DIGITS_PER_STEP) {
        let mut value = 0_u64;
        let mut factor = 1_u64;
        for byte in digits {
            let digit = DIGIT_VALUES[usize::from(*byte)];
            if digit == u8::MAX {
                return None;
            }
            value = value * 58 + u64::from(digit);
            factor *= 58;
        }
        for word in &mut number {
            let wide = u128::from(*word) * u128::from(factor) + u128::from(value);
            (*word, value) = split_halves(wide);
        }
    }
    let mut wide = [0; MAX_WORDS * 8];
    for (bytes, word) in wide.rchunks_mut(8).zip(number) {
        bytes.copy_from_slice(&word.to_be_bytes());
    }
    let significant = wide.len() - wide.iter().take_while(|byte| **byte == 0).count();
    if zeros + significant != N {
        return None;
    }
    let mut bytes = [0; N];
    bytes[zeros..].copy_from_slice(&wide[wide.len() - significant..]);
    Some(bytes)
}

/// Splits into the low and the high half.
const fn split_halves(wide: u128) -> (u64, u64) {
    (wide as u64, (wide >> 64) as u64)
}

/// Appends the digits of at most 64 bytes to `out`.
pub(crate) fn encode(bytes: &[u8], out: &mut String) {
    let zeros = bytes.iter().take_while(|byte| **byte == 0).count();
    let mut number = [0_u64; MAX_WORDS];
    for (word, bytes) in number.iter_mut().zip(bytes.rchunks(8)) {
        *word = bytes.iter().fold(0, |word, byte| word << 8 | u64::from(*byte));
    }
    let mut used = bytes.len().div_ceil(8).min(MAX_WORDS);
    let mut digits = [0_u8; MAX_WORDS * 12];
    let mut end = 0;
    while used > 0 {
        // Divide each word in two 32-bit halves: 128-bit division is a library call.
        const FIVE_DIGIT_BASE: u64 = 58_u64.pow(5);
        let mut rest = 0_u64;
        for word in number[..used].iter_mut().rev() {
            let high = rest << 32 | *word >> 32;
            let low = (high % FIVE_DIGIT_BASE) << 32 | (*word & 0xFFFF_FFFF);
            *word = ((high / FIVE_DIGIT_BASE) << 32) | (low / FIVE_DIGIT_BASE);
            rest = low % FIVE_DIGIT_BASE;
        }
        for digit in &mut digits[end..end + 5] {
            *digit = u8::try_from(rest % 58).unwrap_or_default();
            rest /= 58;
        }
        end += 5;
        while used > 0 && number[used - 1] == 0 {
            used -= 1;
        }
    }
    let significant = end - digits[..end].iter().rev().take_while(|digit| **digit == 0).count();
    out.extend(std::iter::repeat_n('1', zeros));
    out.extend(
        digits[..significant]
            .iter()
            .rev()
            .map(|digit| char::from(ALPHABET[usize::from(*digit)])),
    );
}

#[cfg(test)]
mod tests {
    use super::{decode, encode};
    use proptest::prelude::*;

    fn encode_to_string(bytes: &[u8]) -> String {
        let mut out = String::new();
        encode(bytes, &mut out);
        out
    }

    /// Decodes with the `bs58` crate, requiring length `N`.
    fn reference_decode<const N: usize>(text: &str) -> Option<[u8; N]> {
        bs58::decode(text).into_vec().ok()?.try_into().ok()
    }

    proptest! {
        #[test]
        fn encodes_like_bs58(zeros in 0_usize..6, bytes in prop::collection::vec(any::<u8>(), 0..58)) {
            let bytes = [vec![0; zeros], bytes].concat();
            prop_assert_eq!(encode_to_string(&bytes), bs58::encode(&bytes).into_string());
        }

        #[test]
        fn decodes_like_bs58(key in any::<[u8; 34]>(), signature in any::<[u8; 64]>(), zeros in 0_usize..4) {
            let (mut key, mut signature) = (key, signature);
            key[..zeros].fill(0);
            signature[..zeros].fill(0);
            for text in [encode_to_string(&key), encode_to_string(&signature), format!("1{}", encode_to_string(&key)), format!("1{}", encode_to_string(&signature))] {
                prop_assert_eq!(decode::<34>(&text), reference_decode::<34>(&text));
                prop_assert_eq!(decode::<64>(&text), reference_decode::<64>(&text));
            }
            prop_assert_eq!(decode(&encode_to_string(&signature)), Some(signature));
        }

        #[test]
        fn rejects_like_bs58(text in "[1-9A-Za-z0OIl+é]{0,90}") {
            prop_assert_eq!(decode::<34>(&text), reference_decode::<34>(&text));
            prop_assert_eq!(decode::<64>(&text), reference_decode::<64>(&text));
        }
    }

    #[test]
    fn handles_extreme_values() {
        let all = [0xFF; 64];
        let text = encode_to_string(&[0xFF; 64]);
        assert_eq!(decode(&text), Some(all));
        assert_eq!(decode::<64>(&"z".repeat(88)), None);
        assert_eq!(decode::<64>(&"1".repeat(64)), Some([0; 64]));
        assert_eq!(decode::<64>(&"1".repeat(65)), None);
        assert_eq!(decode::<0>(""), Some([]));
    }
}
