//! Encodes and parses a recovery kit's secret: 24 English words (BIP-39, 256 bits of entropy, checksum in the last
//! word), or the QR code's text, which also names the network and the firm.

use base::error::{ErrorCode, Result, UserError};
use bip39::{Error, Language, Mnemonic};
use ledger::{Hash, Party};
use zeroize::Zeroizing;

/// Number of words in a phrase.
pub const WORD_COUNT: usize = 24;
/// Prefix of the QR code's text.
const QR_PREFIX: &str = "sealroad-kit.1";

/// A parsed recovery phrase.
pub struct RecoveryPhrase {
    /// The seed of its key.
    pub seed: Zeroizing<[u8; 32]>,
    /// Network and firm, where the text of the QR code was given.
    pub owner: KitOwner,
}

/// The network and firm that a kit belongs to, if known.
pub type KitOwner = Option<(Hash, Party)>;

/// The mnemonic of a seed.
pub fn to_mnemonic(seed: &[u8; 32]) -> Result<Vec<&'static str>> {
    let mnemonic = Mnemonic::from_entropy(seed).map_err(|error| ErrorCode::ProgramFault.with("what", error))?;
    Ok(mnemonic.words().collect())
}

/// The text of the QR code.
pub(crate) fn qr_text(network: &Hash, party: &Party, words: &[&str]) -> Zeroizing<String> {
    Zeroizing::new(format!("{QR_PREFIX} {network} {party} {}", words.join(" ")))
}

/// Parses a typed, pasted or scanned phrase, ignoring the printed numbers before the words.
pub fn parse(text: &str) -> Result<RecoveryPhrase> {
    let trimmed = Zeroizing::new(text.trim().to_owned());
    let (owner, rest) = match trimmed.strip_prefix(QR_PREFIX) {
        Some(rest) => parse_owner(rest)?,
        None => (None, trimmed.as_str()),
    };
    let is_not_numbering = |word: &&str| !word.chars().all(|c| c.is_ascii_digit() || ".):".contains(c));
    let words: Vec<&str> = rest.split(|c: char| c.is_whitespace() || c == ',').collect();
    let words: Vec<&str> = words.into_iter().filter(is_not_numbering).collect();
    let typed = Zeroizing::new(words.join(" ").to_lowercase());
    if let Some((position, word)) = first_unknown_word(&typed) {
        return Err(ErrorCode::KeysWordUnknown
            .at("words")
            .with("position", position)
            .with("value", word));
    }
    if words.len() != WORD_COUNT {
        return Err(ErrorCode::KeysWordsCount
            .at("words")
            .with("value", words.len())
            .with("expected", WORD_COUNT));
    }
    let mnemonic = Mnemonic::parse_in_normalized(Language::English, &typed).map_err(|error| match error {
        Error::UnknownWord(place) => ErrorCode::KeysWordUnknown.with("position", place + 1).with("value", ""),
        _ => UserError::new(ErrorCode::KeysWordsChecksum),
    });
    let (entropy, length) = mnemonic.map_err(|error| error.at("words"))?.to_entropy_array();
    let entropy = Zeroizing::new(entropy);
    let seed = entropy.get(..length).and_then(|seed| <[u8; 32]>::try_from(seed).ok());
    let seed = seed.ok_or_else(|| ErrorCode::KeysWordsChecksum.at("words"))?;
    Ok(RecoveryPhrase {
        seed: Zeroizing::new(seed),
        owner,
    })
}

/// The first word that is not in the word list, and its position from 1.
fn first_unknown_word(typed: &str) -> Option<(usize, &str)> {
    let mut words = typed.split_whitespace().enumerate();
    let found = words.find(|(_, word)| Language::English.find_word(word).is_none());
    found.map(|(place, word)| (place + 1, word))
}

/// Parses the network and firm, and returns the remaining text.
fn parse_owner(rest: &str) -> Result<(KitOwner, &str)> {
    let bad = || ErrorCode::KeysCodeUnreadable.at("words");
    let (network, rest) = rest.trim_start().split_once(' ').ok_or_else(bad)?;
    let (party, rest) = rest.trim_start().split_once(' ').ok_or_else(bad)?;
    let network = network.parse().map_err(|_| bad())?;
    Ok((Some((network, party.parse().map_err(|_| bad())?)), rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// BIP-39's own test vectors (Trezor, `vectors.json`), 256 bits.
    const BIP39_VECTORS: [(&str, &str); 2] = [
        (
            "0000000000000000000000000000000000000000000000000000000000000000",
            "abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon \
             abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon art",
        ),
        (
            "68a79eaca2324873eacc50cb9c6eca8cc68ea5d936f98787c60c7ebc74e6ce7c",
            "hamster diagram private dutch cause delay private meat slide toddler razor book happy fancy gospel tennis \
             maple dilemma loan word shrug inflict delay length",
        ),
    ];

    fn parse_error(text: &str) -> UserError {
        parse(text).err().unwrap()
    }

    #[test]
    fn matches_bip39_vectors_and_round_trips() {
        for (seed, text) in BIP39_VECTORS {
            let seed: [u8; 32] = hex::decode(seed).unwrap().try_into().unwrap();
            assert_eq!(to_mnemonic(&seed).unwrap().join(" "), text);
            assert_eq!(*parse(text).unwrap().seed, seed);
        }
    }

    #[test]
    fn ignores_numbering_case_and_commas() {
        let numbered: Vec<String> = BIP39_VECTORS[1]
            .1
            .split(' ')
            .enumerate()
            .map(|(n, word)| format!("{}. {word}\n", n + 1))
            .collect();
        assert_eq!(
            *parse(&numbered.concat().to_uppercase()).unwrap().seed,
            *parse(BIP39_VECTORS[1].1).unwrap().seed
        );
        assert_eq!(
            *parse(&BIP39_VECTORS[1].1.replace(' ', ", ")).unwrap().seed,
            *parse(BIP39_VECTORS[1].1).unwrap().seed
        );
    }

    #[test]
    fn reports_unknown_word_position_and_bad_checksum() {
        let wrong = parse_error(&BIP39_VECTORS[1].1.replace("dutch", "duch"));
        assert_eq!(
            (wrong.code.as_str(), wrong.values["position"].as_str()),
            ("keys.word-unknown", "4")
        );
        assert_eq!(wrong.values["value"], "duch");
        assert_eq!(
            parse_error(&BIP39_VECTORS[1].1.replace("hamster diagram", "diagram hamster")).code,
            "keys.words-checksum"
        );
        let short = parse_error("hamster diagram private");
        assert_eq!(
            (short.code.as_str(), short.values["value"].as_str()),
            ("keys.words-count", "3")
        );
        assert_eq!(parse_error("").code, "keys.words-count");
        assert_eq!(
            parse_error("sealroad-kit.1 zz abandon art").code,
            "keys.code-unreadable"
        );
    }

    #[test]
    fn qr_text_identifies_network_and_firm() {
        let party = Party::of(ledger::SecretKey::from_seed(&[7; 32]).public());
        let network = Hash::of(b"network");
        let words = to_mnemonic(&[9; 32]).unwrap();
        let parsed = parse(&qr_text(&network, &party, &words)).unwrap();
        assert_eq!((*parsed.seed, parsed.owner), ([9; 32], Some((network, party))));
    }
}
