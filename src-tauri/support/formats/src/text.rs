//! Turns the bytes of a file into text.

use base::error::{ErrorCode, Result, UserError};
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{BIG5, Encoding, GBK, UTF_8, WINDOWS_1250, WINDOWS_1252};
use std::collections::BTreeSet;
use std::ops::Range;

/// The bytes that are no UTF-8, in distinct words, from which the detector is trusted. Of generated lists of Chinese
/// words in GBK it misjudged 1 in 4 below 8 bytes, 1 in 300 from 24 to 31, and none of 1,800 from 32 on.
const ENOUGH_EVIDENCE: usize = 32;
/// The bytes of the common Chinese characters in GBK that are valid UTF-8 too: `皮鞋` is also `ƤЬ`.
const UTF_8_AND_GBK: Range<u8> = 0xa1..0xe0;
/// The first byte of `£`, `¥`, `°` and the like in UTF-8. Many a price list has no other character outside ASCII.
const LATIN_SIGNS: u8 = 0xc2;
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

/// What happens to a file that has too few characters to tell its encoding.
#[derive(Clone, Copy, Debug, Default)]
pub enum IfUnsure<'a> {
    /// The detector is trusted, since the reader only looks for known words, and shows what it has read.
    #[default]
    Detect,
    /// The user is asked, unless the answer for an earlier file bears the detector out.
    Ask { last_answer: Option<&'a str> },
}

/// Decodes by the byte order mark, else the `chosen` encoding, else the detected one.
///
/// # Errors
/// The label names no encoding, the user must choose one, or some bytes do not fit it.
pub fn decode(bytes: &[u8], chosen: Option<&str>, if_unsure: IfUnsure<'_>) -> Result<DecodedText> {
    let marked = Encoding::for_bom(bytes).map(|(encoding, _)| encoding);
    let stated = marked.or(chosen.map(encoding_named).transpose()?);
    let encoding = stated.unwrap_or_else(|| detect(bytes));
    let is_detected = stated.is_none() && encoding != UTF_8;
    if stated.is_none() && has_too_few_characters(bytes, encoding) && !is_settled(bytes, encoding, if_unsure) {
        return Err(question(bytes, encoding));
    }
    let (text, has_misfits) = encoding.decode_with_bom_removal(bytes);
    if has_misfits || (encoding.is_single_byte() && text.contains(is_misfit)) {
        return Err(misfit(&text, encoding));
    }
    Ok(DecodedText {
        text: text.into_owned(),
        encoding,
        is_detected,
    })
}

/// What a decoder gives for bytes that mean nothing. A single-byte encoding turns them into control characters.
const fn is_misfit(c: char) -> bool {
    matches!(c, char::REPLACEMENT_CHARACTER | '\u{80}'..='\u{9f}')
}

/// Refuses a decoded text for bytes that do not fit. Its encoding may be another one, which would garble the rest too.
pub fn misfit(text: &str, encoding: &'static Encoding) -> UserError {
    let before = text.split(is_misfit).next().unwrap_or_default();
    let error = ErrorCode::ImportEncoding.at("encoding").with("value", encoding.name());
    error.with("line", before.matches('\n').count() + 1)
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

/// No encoding has a digit, a space or common punctuation as the second byte of a character.
fn non_ascii_words(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    bytes.split(|byte| *byte < b'@').filter(|word| !word.is_ascii())
}

/// Whether the characters do not bear the detector out. A repeated word tells no more, and neither do bytes that fit
/// both UTF-8 and another encoding.
fn has_too_few_characters(bytes: &[u8], detected: &'static Encoding) -> bool {
    if detected == UTF_8 {
        let special = || non_ascii_words(bytes).flatten();
        return !bytes.is_ascii()
            && special().all(|byte| UTF_8_AND_GBK.contains(byte))
            && special().any(|byte| *byte > LATIN_SIGNS);
    }
    let mut seen = BTreeSet::new();
    let mut evidence = 0;
    non_ascii_words(bytes).filter(|word| seen.insert(*word)).all(|word| {
        evidence += word.utf8_chunks().map(|chunk| chunk.invalid().len()).sum::<usize>();
        evidence < ENOUGH_EVIDENCE
    })
}

/// Whether a file with few characters needs no question. One that is partly UTF-8 always does.
fn is_settled(bytes: &[u8], detected: &'static Encoding, if_unsure: IfUnsure<'_>) -> bool {
    let expected = match if_unsure {
        IfUnsure::Detect => Some(detected),
        IfUnsure::Ask { last_answer } => last_answer.and_then(|label| encoding_named(label).ok()),
    };
    expected.is_some_and(|expected| expected.decode(bytes).0 == detected.decode(bytes).0)
        && (detected == UTF_8 || non_ascii_words(bytes).all(|word| std::str::from_utf8(word).is_err()))
}

/// Shows the longest word in each likely encoding that fits the file. `choices` has their names, one on each line.
fn question(bytes: &[u8], detected: &'static Encoding) -> UserError {
    let word = non_ascii_words(bytes).max_by_key(|word| word.len()).unwrap_or_default();
    let others = USUAL_ENCODINGS.into_iter().filter(|usual| *usual != detected);
    let mut fitting = Vec::from_iter([detected].into_iter().chain(others));
    fitting.retain(|encoding| !encoding.decode(bytes).2);
    let readings = fitting.iter().map(|encoding| {
        let text = encoding.decode_without_bom_handling(word).0;
        let example = &text[..text.floor_char_boundary(EXAMPLE_BYTES)];
        format!("{}: “{example}”", encoding.name())
    });
    let names = fitting.iter().map(|encoding| encoding.name());
    ErrorCode::ImportEncodingUnsure
        .at("encoding")
        .with("value", Vec::from_iter(readings).join(", "))
        .with("choices", Vec::from_iter(names).join("\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(encoding: &'static Encoding, name: &str) -> Vec<u8> {
        let text = format!("SKU,Name,Unit\nA-1,{name},pcs\n");
        encoding.encode(&text).0.into_owned()
    }

    fn read(bytes: &[u8], last_answer: Option<&str>) -> Result<String> {
        decode(bytes, None, IfUnsure::Ask { last_answer }).map(|decoded| decoded.text)
    }

    #[test]
    fn a_short_name_is_asked_about() {
        for (encoding, names) in [
            (GBK, "被套|枕套|不锈钢保温杯|螺丝|茶杯|皮鞋|毛毯"),
            (BIG5, "純棉被套|不鏽鋼保溫杯"),
            (WINDOWS_1252, "Größe|Müller|Füße"),
        ] {
            for name in names.split('|') {
                let asked = read(&file(encoding, name), None).unwrap_err();
                assert_eq!(asked.code, "import.encoding-unsure", "{name}");
                assert!(asked.values["value"].contains(name), "{asked:?}");
            }
        }
    }

    #[test]
    fn an_answer_carries_over_only_where_the_detector_agrees() {
        assert!(
            read(&file(WINDOWS_1252, "Müller"), Some("windows-1252"))
                .unwrap()
                .contains("Müller")
        );
        assert!(read(&file(WINDOWS_1252, "Größe"), Some("GBK")).is_err());
        assert!(read(&file(GBK, "被套"), Some("windows-1252")).is_err());
        assert!(read(&file(UTF_8, "è"), Some("UTF-8")).unwrap().contains('è'));
        assert!(read(&file(GBK, "皮鞋"), Some("GBK")).is_err());
        let mixed = [file(UTF_8, "Größe"), file(WINDOWS_1252, "Müller")].concat();
        assert!(read(&mixed, Some("windows-1252")).is_err());
    }

    #[test]
    fn utf8_and_longer_texts_need_no_question() {
        for name in [
            "Größe",
            "Łódź",
            "ОАО РЖД",
            "m²",
            "£12",
            "被套",
            "Ø×5",
            "±5µm",
            "Mu\u{308}ller",
            "Iași",
        ] {
            assert!(read(&file(UTF_8, name), None).unwrap().contains(name));
        }
        let name = "纯棉四件套 不锈钢保温杯 男士运动鞋 儿童玩具汽车 陶瓷马克杯 户外折叠椅";
        assert!(read(&file(GBK, name), None).unwrap().contains(name));
    }

    #[test]
    fn a_choice_overrides_the_detector() {
        let chosen = decode(b"Ma\xb3a", Some("cp1250"), IfUnsure::Detect).unwrap();
        assert_eq!((chosen.text.as_str(), chosen.is_detected), ("Mała", false));
        let unknown = decode(b"a", Some("x"), IfUnsure::Detect).err().unwrap();
        assert_eq!(unknown.code, "import.no-such-encoding");
    }
}
