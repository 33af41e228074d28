//! Detects the character encoding of a text file and decodes it.

use super::layout::is_header;
use base::error::{ErrorCode, Result};
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{
    BIG5, Encoding, GBK, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1250, WINDOWS_1251, WINDOWS_1252, WINDOWS_1254,
    WINDOWS_1257,
};

/// Leading bytes of a file that are searched for headers.
const HEADER_BYTES: usize = 2048;
/// Bytes that the detector is given, from the first line that is not ASCII.
const SAMPLE_BYTES: usize = 256 * 1024;

/// A decoded file.
pub(super) struct DecodedText {
    pub(super) text: String,
    pub(super) encoding: &'static Encoding,
    /// Whether the encoding is only a statistical guess.
    pub(super) guessed: bool,
}

/// Decodes by the byte order mark, else the chosen encoding, else the detected one. Invalid bytes in UTF-8 or a chosen
/// encoding become U+FFFD, which makes their cell unusable.
///
/// # Errors
/// The label names no encoding, or the file is not in the detected encoding throughout.
pub(super) fn decode(bytes: &[u8], chosen: Option<&str>) -> Result<DecodedText> {
    let named = |label: &str| {
        let unknown = || ErrorCode::ImportNoSuchEncoding.at("encoding").with("value", label);
        Encoding::for_label_no_replacement(label.as_bytes()).ok_or_else(unknown)
    };
    let marked = Encoding::for_bom(bytes).map(|(encoding, _)| encoding);
    let stated = marked
        .or(chosen.map(named).transpose()?)
        .or_else(|| detect_utf16(bytes));
    let (encoding, guessed) = stated.map_or_else(|| detect(bytes), |encoding| (encoding, false));
    let (text, damaged) = encoding.decode_with_bom_removal(bytes);
    if damaged && stated.is_none() && encoding != UTF_8 {
        return Err(ErrorCode::ImportEncoding.with("value", encoding.name()));
    }
    Ok(DecodedText {
        text: text.into_owned(),
        encoding,
        guessed,
    })
}

/// Whether the bytes are no text in any encoding.
pub fn is_binary(bytes: &[u8]) -> bool {
    bytes.contains(&0) && Encoding::for_bom(bytes).is_none() && detect_utf16(bytes).is_none()
}

/// UTF-16 without a mark: separators and digits have a zero byte, always on the same side.
fn detect_utf16(bytes: &[u8]) -> Option<&'static Encoding> {
    let (pairs, _) = bytes[..bytes.len().min(HEADER_BYTES)].as_chunks::<2>();
    let zeros = |side: usize| pairs.iter().filter(|pair| pair[side] == 0).count();
    let mostly = |side: usize| zeros(side) * 5 > pairs.len() && zeros(side) > zeros(1 - side) * 8;
    [(1, UTF_16LE), (0, UTF_16BE)]
        .into_iter()
        .find_map(|(side, encoding)| mostly(side).then_some(encoding))
}

/// The encoding, and whether it is a guess.
fn detect(bytes: &[u8]) -> (&'static Encoding, bool) {
    if let Ok(text) = std::str::from_utf8(bytes) {
        let by_chance = is_gb2312(bytes) && text.split(|c: char| c.is_ascii()).any(is_mojibake);
        return if by_chance { (GBK, true) } else { (UTF_8, false) };
    }
    let mut valid = 0_usize;
    let mut wrong = 0_usize;
    for chunk in bytes.utf8_chunks() {
        valid += chunk.valid().bytes().filter(|byte| !byte.is_ascii()).count();
        wrong += chunk.invalid().len();
    }
    if let Some(encoding) = [GBK, BIG5]
        .into_iter()
        .find(|encoding| has_chinese_header(bytes, encoding))
    {
        return (encoding, false);
    }
    // Of Chinese in GBK, less than a third of the bytes happen to be UTF-8, too.
    if valid > wrong.saturating_mul(2) && !is_gb2312(bytes) {
        return (UTF_8, true);
    }
    let sample = &bytes[Encoding::ascii_valid_up_to(bytes).saturating_sub(HEADER_BYTES)..];
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(&sample[..sample.len().min(SAMPLE_BYTES)], sample.len() <= SAMPLE_BYTES);
    let guess = |country: Option<&[u8]>| detector.guess(country, Utf8Detection::Deny);
    let free = guess(None);
    // A few short names are too little for the detector, so it gets a region hint when its guess is outside our
    // regions.
    let encoding = if [GBK, BIG5].contains(&free) {
        free
    } else if is_gb2312(bytes) {
        GBK
    } else if [WINDOWS_1250, WINDOWS_1251, WINDOWS_1252, WINDOWS_1254, WINDOWS_1257].contains(&free) {
        free
    } else {
        guess(Some(if free.is_single_byte() { b"de" } else { b"cn" }))
    };
    (encoding, true)
}

fn has_chinese_header(bytes: &[u8], encoding: &'static Encoding) -> bool {
    let (start, _) = encoding.decode_without_bom_handling(&bytes[..bytes.len().min(HEADER_BYTES)]);
    let words = start.split(|c| !matches!(c, '\u{4e00}'..='\u{9fff}'));
    words.filter(|word| word.chars().count() > 1).take(40).any(is_header)
}

/// Whether all that is not ASCII comes in the byte pairs of GB 2312, and not only inside Latin words as in `Größe`.
fn is_gb2312(bytes: &[u8]) -> bool {
    let mut at = 0;
    let mut apart = false;
    for run in bytes.chunk_by(|a, b| a.is_ascii() == b.is_ascii()) {
        let before = bytes[..at].last();
        let after = bytes.get(at + run.len());
        at += run.len();
        if run.is_ascii() {
            continue;
        }
        if !run.len().is_multiple_of(2) || run.iter().any(|byte| !(0xa1..=0xfe).contains(byte)) {
            return false;
        }
        apart |= run.len() > 2 && !before.into_iter().chain(after).any(u8::is_ascii_lowercase);
    }
    apart
}

/// A few Chinese words in GBK can be valid UTF-8 (`皮鞋` is `ƤЬ`): two-byte characters of several scripts side by side.
fn is_mojibake(run: &str) -> bool {
    let script = |c: char| match c {
        '\u{a0}'..='\u{17f}' | '\u{218}'..='\u{21b}' | '\u{300}'..='\u{30c}' => Some("Latin"),
        '\u{386}'..='\u{3ce}' => Some("Greek"),
        '\u{400}'..='\u{4ff}' => Some("Cyrillic"),
        _ => None,
    };
    let letters: Vec<char> = run
        .chars()
        .filter(|c| !matches!(c, '\u{a0}'..='\u{bf}' | '×'))
        .collect();
    letters.iter().all(|c| c.len_utf8() == 2)
        && letters
            .windows(2)
            .any(|pair| script(pair[0]).is_none() || script(pair[0]) != script(pair[1]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_names_are_read_in_their_encoding() {
        let mut wrong = Vec::new();
        for (encoding, names) in [
            (
                GBK,
                "被套|枕套|毛巾|皮鞋|毛毯|LED灯泡 3W|不锈钢保温杯|男士T恤|螺丝|茶杯",
            ),
            (BIG5, "純棉被套|不鏽鋼保溫杯|電腦鍵盤"),
            (
                WINDOWS_1252,
                "Größe M|Müller GmbH|Bezüge für Kissen|Crème brûlée|Füße|Côte d'Ivoire",
            ),
            (WINDOWS_1250, "Przykład Pościel|Małaszewicze Łódź|Česká Třebová"),
            (WINDOWS_1251, "Постельное бельё"),
            (UTF_8, "Größe|Łódź|ОАО РЖД|m²|被套|Ø×5|±5µm"),
        ] {
            for name in names.split('|') {
                let text = format!("SKU,Name,Unit\nA-1,{name},pcs\n");
                let read = decode(&encoding.encode(&text).0, None).unwrap();
                if read.text != text {
                    wrong.push((name, read.encoding.name()));
                }
            }
        }
        assert!(wrong.is_empty(), "{wrong:?}");
    }

    #[test]
    fn utf16_needs_no_mark_and_a_choice_overrides_the_guess() {
        let text = "SKU\tName\n1\t被套\n";
        let bytes: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        assert!(!is_binary(&bytes));
        assert_eq!(decode(&bytes, None).unwrap().text, text);
        let chosen = decode(b"Ma\xb3a", Some("cp1250")).unwrap();
        assert_eq!((chosen.text.as_str(), chosen.guessed), ("Mała", false));
        assert_eq!(decode(b"a", Some("x")).err().unwrap().code, "import.no-such-encoding");
    }
}
