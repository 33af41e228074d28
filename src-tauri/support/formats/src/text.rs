//! Turns the bytes of a file into text.

use base::error::{ErrorCode, Result, UserError};
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{BIG5, Encoding, GBK, UTF_8, WINDOWS_1250, WINDOWS_1252};
use std::collections::BTreeSet;

/// The bytes beyond ASCII, in distinct words, from which the detector is trusted. Of generated lists of Chinese words
/// in GBK it misjudged 1 in 4 below 8 bytes, 1 in 300 from 24 to 31, and none of 1,800 from 32 on.
const ENOUGH_EVIDENCE: usize = 32;
/// The encodings in which a question shows its example, besides the detected one.
const USUAL_ENCODINGS: [&Encoding; 4] = [GBK, BIG5, WINDOWS_1252, WINDOWS_1250];
/// Bytes of that example.
const EXAMPLE_BYTES: usize = 40;

/// A decoded file.
pub struct DecodedText {
    pub text: String,
    pub encoding: &'static Encoding,
    /// Neither the file nor the user has stated the encoding, and it is not UTF-8.
    pub is_detected: bool,
}

/// Decodes by the byte order mark, else the `chosen` encoding, else the detected one. Invalid bytes become U+FFFD,
/// which makes their cell unusable.
///
/// A caller who can ask the user passes `confirmed`, the encodings that the user has chosen for earlier files.
///
/// # Errors
/// The label names no encoding, or the user must choose one.
pub fn decode(bytes: &[u8], chosen: Option<&str>, confirmed: Option<&[String]>) -> Result<DecodedText> {
    let marked = Encoding::for_bom(bytes).map(|(encoding, _)| encoding);
    let stated = marked.or(chosen.map(encoding_named).transpose()?);
    let encoding = match (stated, confirmed) {
        (Some(stated), _) => stated,
        (None, Some(confirmed)) => detect_or_ask(bytes, confirmed)?,
        (None, None) => detect(bytes),
    };
    Ok(DecodedText {
        text: encoding.decode_with_bom_removal(bytes).0.into_owned(),
        encoding,
        is_detected: stated.is_none() && encoding != UTF_8,
    })
}

/// The encoding with this label, such as `gbk`.
///
/// # Errors
/// There is none.
pub fn encoding_named(label: &str) -> Result<&'static Encoding> {
    let unknown = || ErrorCode::ImportNoSuchEncoding.at("encoding").with("value", label);
    Encoding::for_label_no_replacement(label.as_bytes()).ok_or_else(unknown)
}

/// Whether the bytes are no text.
pub fn is_binary(bytes: &[u8]) -> bool {
    bytes.contains(&0) && Encoding::for_bom(bytes).is_none()
}

/// For formats that are always in UTF-8, such as JSON. Windows programs put a byte order mark before them.
pub fn without_bom(bytes: &[u8]) -> &[u8] {
    bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes)
}

/// Whether a JSON text has too many objects and lists to become a `serde_json::Value`. An object takes about 700 bytes,
/// however short its text is.
pub fn is_too_large_for_tree(json: &[u8]) -> bool {
    const MAX_CONTAINERS: usize = 1_500_000;
    memchr::memchr2_iter(b'{', b'[', json).count() > MAX_CONTAINERS
}

fn detect(bytes: &[u8]) -> &'static Encoding {
    if std::str::from_utf8(bytes).is_ok() {
        // The detector would say the same, but take a second for a large file.
        return UTF_8;
    }
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    detector.guess(None, Utf8Detection::Allow)
}

/// A misread name is signed for good, so a detection that may well be wrong is a question.
fn detect_or_ask(bytes: &[u8], confirmed: &[String]) -> Result<&'static Encoding> {
    let detected = detect(bytes);
    if detected != UTF_8 && is_damaged_utf8(bytes) {
        return Ok(UTF_8);
    }
    let Some(words) = scant_evidence(bytes) else {
        return Ok(detected);
    };
    if detected == UTF_8 && !words.iter().any(|word| is_utf8_by_chance(word)) {
        return Ok(detected);
    }
    let confirmed = Vec::from_iter(confirmed.iter().filter_map(|label| encoding_named(label).ok()));
    if confirmed.contains(&detected) {
        return Ok(detected);
    }
    // Any bytes are valid in a single-byte encoding, so such an answer says nothing about another file. And a name
    // such as `Größe` is valid GBK.
    let looks_european = [WINDOWS_1252, WINDOWS_1250].contains(&detected);
    let fits = |encoding: &&'static Encoding| !encoding.is_single_byte() && !encoding.decode(bytes).2;
    let remembered = confirmed.into_iter().find(fits).filter(|_| !looks_european);
    remembered.ok_or_else(|| question(&words, detected))
}

/// The distinct words that are not ASCII, unless they are enough to tell the encoding. A repeated word tells no more.
fn scant_evidence(bytes: &[u8]) -> Option<BTreeSet<&[u8]>> {
    let mut words = BTreeSet::new();
    let mut evidence = 0;
    // No encoding has a digit, a space or common punctuation as the second byte of a character.
    for word in bytes.split(|byte| *byte < b'@').filter(|word| !word.is_ascii()) {
        if words.insert(word) {
            evidence += word.iter().filter(|byte| !byte.is_ascii()).count();
        }
        if evidence >= ENOUGH_EVIDENCE {
            return None;
        }
    }
    Some(words)
}

/// One bad byte makes the detector rule out UTF-8, and it would garble all other letters.
fn is_damaged_utf8(bytes: &[u8]) -> bool {
    let mut valid = 0;
    let mut invalid = 0;
    for chunk in bytes.utf8_chunks() {
        valid += chunk.valid().bytes().filter(|byte| !byte.is_ascii()).count();
        invalid += chunk.invalid().len();
    }
    valid > 4 * invalid
}

/// A short Chinese word in GBK can be valid UTF-8: `皮鞋` is `ƤЬ`. No European word has such letters only.
fn is_utf8_by_chance(word: &[u8]) -> bool {
    let text = String::from_utf8_lossy(word);
    let is_rare = |letter: char| matches!(letter, '\u{180}'..='\u{385}' | '\u{500}'..='\u{7ff}');
    text.chars().all(|letter| letter.len_utf8() == 2) && text.chars().any(is_rare)
}

/// Shows the longest word as each likely encoding reads it.
fn question(words: &BTreeSet<&[u8]>, detected: &'static Encoding) -> UserError {
    let word = words.iter().copied().max_by_key(|word| word.len()).unwrap_or_default();
    let others = USUAL_ENCODINGS.into_iter().filter(|usual| *usual != detected);
    let readings = [detected].into_iter().chain(others).filter_map(|encoding| {
        let text = encoding.decode_without_bom_handling_and_without_replacement(word)?;
        let example = &text[..text.floor_char_boundary(EXAMPLE_BYTES)];
        Some(format!("{}: “{example}”", encoding.name()))
    });
    let unsure = ErrorCode::ImportEncodingUnsure.at("encoding");
    unsure.with("value", Vec::from_iter(readings).join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(encoding: &'static Encoding, name: &str) -> Vec<u8> {
        let text = format!("SKU,Name,Unit\nA-1,{name},pcs\n");
        encoding.encode(&text).0.into_owned()
    }

    fn read(bytes: &[u8], confirmed: &[&str]) -> Result<String> {
        let confirmed = Vec::from_iter(confirmed.iter().map(ToString::to_string));
        decode(bytes, None, Some(&confirmed)).map(|decoded| decoded.text)
    }

    #[test]
    fn a_short_name_is_asked_once() {
        for (encoding, names) in [
            (GBK, "被套|枕套|皮鞋|毛毯|不锈钢保温杯|螺丝|茶杯"),
            (BIG5, "純棉被套|不鏽鋼保溫杯"),
            (WINDOWS_1252, "Größe|Müller|Füße"),
        ] {
            for name in names.split('|') {
                let bytes = file(encoding, name);
                let asked = read(&bytes, &[]).unwrap_err();
                assert_eq!(asked.code, "import.encoding-unsure", "{name}");
                assert!(asked.values["value"].contains(name), "{asked:?}");
                assert!(read(&bytes, &[encoding.name()]).unwrap().contains(name), "{name}");
            }
        }
    }

    #[test]
    fn an_answer_does_not_carry_over_to_another_script() {
        assert!(read(&file(WINDOWS_1252, "Größe"), &["GBK"]).is_err());
        assert!(read(&file(GBK, "被套"), &["windows-1252"]).is_err());
    }

    #[test]
    fn utf8_and_longer_texts_need_no_question() {
        for name in [
            "Größe",
            "Łódź",
            "ОАО РЖД",
            "m²",
            "被套",
            "Ø×5",
            "±5µm",
            "Mu\u{308}ller",
            "Iași",
        ] {
            assert!(read(&file(UTF_8, name), &[]).unwrap().contains(name));
        }
        let name = "纯棉四件套 不锈钢保温杯 男士运动鞋 儿童玩具汽车";
        assert!(read(&file(GBK, name), &[]).unwrap().contains(name));
    }

    #[test]
    fn a_choice_overrides_the_detector() {
        let chosen = decode(b"Ma\xb3a", Some("cp1250"), None).unwrap();
        assert_eq!((chosen.text.as_str(), chosen.is_detected), ("Mała", false));
        let unknown = decode(b"a", Some("x"), None).err().unwrap();
        assert_eq!(unknown.code, "import.no-such-encoding");
    }
}
