//! Folds a text, so that search and matching ignore what keyboards and spreadsheets change.

use any_ascii::any_ascii_char;
use unicode_normalization::UnicodeNormalization as _;

/// Whether Unicode's tables are not needed for a character, as for most.
pub const fn is_plain(c: char) -> bool {
    c.is_ascii() || matches!(c, '\u{4e00}'..='\u{9fff}')
}

/// Whether it is a Latin letter that does not decompose, such as `ł` or `ß`, or a typographic dash or quotation mark.
fn has_ascii_form(c: char) -> bool {
    matches!(c, '\u{2010}'..='\u{201f}') || (matches!(c, '\u{c0}'..='\u{24f}') && c.is_alphabetic())
}

/// The text in lower case and normal width, without accents, and with the punctuation of ASCII.
#[must_use]
pub fn fold(text: &str) -> String {
    if text.chars().all(is_plain) {
        return text.to_ascii_lowercase();
    }
    let mut folded = String::with_capacity(text.len());
    for c in text.nfkd().flat_map(char::to_lowercase) {
        match c {
            '\u{300}'..='\u{36f}' => {}
            // The two forms of sigma have one capital.
            'ς' => folded.push('σ'),
            c if has_ascii_form(c) => folded.push_str(&any_ascii_char(c).to_ascii_lowercase()),
            c => folded.push(c),
        }
    }
    folded
}

/// German letters in both cases, with their plain and their transcribed spelling.
pub(crate) const UMLAUTS: [([char; 2], [&str; 2]); 4] = [
    (['ä', 'Ä'], ["a", "ae"]),
    (['ö', 'Ö'], ["o", "oe"]),
    (['ü', 'Ü'], ["u", "ue"]),
    (['ß', 'ẞ'], ["ss", "ss"]),
];

/// A text as it is typed on a keyboard without umlauts; `None` if it has none.
#[must_use]
pub fn write_out_umlauts(text: &str) -> Option<String> {
    let has_umlaut = !text.is_ascii() && UMLAUTS.iter().any(|(letters, _)| text.contains(letters));
    let spell = |text: String, (letters, [_, long]): &([char; 2], [&str; 2])| text.replace(letters, long);
    has_umlaut.then(|| UMLAUTS.iter().fold(text.to_owned(), spell))
}

/// A character in ASCII, as an address label may spell it; `None` for another script.
#[must_use]
pub fn plain_letters(letter: char) -> Option<String> {
    let folded = fold(&letter.to_string());
    let plain = if letter.is_uppercase() {
        folded.to_ascii_uppercase()
    } else {
        folded
    };
    plain.is_ascii().then_some(plain)
}
