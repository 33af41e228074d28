//! Splits a name in any script into Latin words, and derives phonetic keys that different spellings of a word share.
//!
//! `vocabulary.txt` lists the words that say little about who is meant, such as `Ltd` or `Trading`. The tables below
//! are lists of `from=to`, in which `C` stands for the sounds of `sh` and `ch`.

use any_ascii::any_ascii_char;
use std::collections::HashMap;
use std::sync::LazyLock;

/// Words of a name that are compared; one bit each.
const MAX_WORDS: usize = 32;
/// Letters of a word that are compared.
const MAX_LETTERS: usize = 40;

/// Replacements before transliteration, which goes letter by letter: Greek digraphs, and Chinese characters with
/// several readings, which give way to a character that has only the reading used in names.
const READINGS: &str = "ου=ou ού=ou αυ=av αύ=av ευ=ev εύ=ev μπ=b γγ=ng χ=kh ё=е 重庆=崇庆 厦=夏 廈=夏 长=常 長=常 \
    朝鲜=潮鲜 朝阳=潮阳 成都=成督 进出口=进口出口 進出口=进口出口 工贸=工业贸易";
/// Letters that romanisations write differently, longest first.
const SOUNDS: &str = "schtsch=C shch=C tsch=C dsch=i dzh=i tch=C sch=C sh=C ch=C zh=C dj=i kh=h gh=g ph=f th=t dh=d ck=k \
    ts=s tz=s z=s ks=x ae=a oe=o ue=u ou=u oo=u ee=i ye=e je=e ie=e ff=v c=k q=k w=v y=i j=i";
/// The consonants that Arabic script writes, longest first. Arabic `d` is often Persian `z`.
const CONSONANTS: &str = "sch=C sh=C ch=C kh=h gh=k dj=j zh=j ph=f th=t dh=d x=ks ce=s ci=s c=k q=k g=j z=d \
    a= e= i= o= u= y= w= v=";
/// The `l` of the Arabic article is often not written before these consonants: `Sirajuddin`, `Abdurrahman`.
const ARTICLES: &str = "ldn=dn bdlr=bdr bdls=bds";

type Replacements = LazyLock<Vec<(&'static str, &'static str)>>;
static READING_PAIRS: Replacements = LazyLock::new(|| pairs(READINGS));
static SOUND_PAIRS: Replacements = LazyLock::new(|| pairs(SOUNDS));
static CONSONANT_PAIRS: Replacements = LazyLock::new(|| pairs(CONSONANTS));
static ARTICLE_PAIRS: Replacements = LazyLock::new(|| pairs(ARTICLES));

/// How much a word says about who is meant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Class {
    /// A legal form, an article or a title.
    Filler,
    /// A usual word of business names, by its English form.
    Term(&'static str),
    /// Any other word.
    Name,
}

/// The script that a word was written in, where that limits how it can be compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Script {
    Alphabet,
    /// Without short vowels.
    Arabic,
    /// Syllables, whose pinyin has one spelling.
    Han,
}

/// A word, or adjacent words written as one.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Word {
    /// Lower-case ASCII letters and digits.
    pub(super) text: String,
    pub(super) class: Class,
    pub(super) script: Script,
}

static VOCABULARY: LazyLock<HashMap<&'static str, Class>> = LazyLock::new(|| {
    let mut classes = HashMap::new();
    for line in include_str!("vocabulary.txt").lines() {
        let words: Vec<&str> = line.split_whitespace().collect();
        let class = match words[..] {
            ["form" | "particle", ..] => Class::Filler,
            ["term", english, ..] => Class::Term(english),
            _ => continue,
        };
        classes.extend(words[1..].iter().map(|word| (*word, class)));
    }
    classes
});

fn pairs(table: &'static str) -> Vec<(&'static str, &'static str)> {
    table.split_whitespace().filter_map(|one| one.split_once('=')).collect()
}

/// Applies the first replacement that fits at each place.
fn replace(mut text: &str, table: &[(&str, &str)]) -> String {
    let mut out = String::with_capacity(text.len());
    while let Some(first) = text.chars().next() {
        let lead = text.as_bytes()[0];
        let fits = |pair: &&(&str, &str)| pair.0.as_bytes()[0] == lead && text.starts_with(pair.0);
        let found = table.iter().find(fits);
        match found {
            Some((_, to)) => out.push_str(to),
            None => out.push(first),
        }
        text = &text[found.map_or(first.len_utf8(), |(from, _)| from.len())..];
    }
    out
}

fn without_doubles(text: &str) -> String {
    let mut letters: Vec<char> = text.chars().collect();
    // Romanisations differ in doubled letters, but a doubled digit makes another number.
    letters.dedup_by(|next, one| next == one && !one.is_ascii_digit());
    letters.into_iter().collect()
}

/// A key shared by the romanisations of a word: `Yuriy`, `Jurij` and `Iurii` have the same one.
pub(super) fn sound(text: &str) -> String {
    without_doubles(&replace(text, &SOUND_PAIRS))
}

/// The consonants of a word, without a final `h`, which is mostly silent.
pub(super) fn consonants(text: &str) -> String {
    let all = without_doubles(&replace(&replace(text, &CONSONANT_PAIRS), &ARTICLE_PAIRS));
    all.trim_end_matches('h').to_owned()
}

fn script_of(c: char) -> Script {
    match c {
        '\u{600}'..='\u{77f}' | '\u{fb50}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}' => Script::Arabic,
        '\u{3400}'..='\u{9fff}' => Script::Han,
        _ => Script::Alphabet,
    }
}

fn transliterate(source: &str, script: Script) -> Word {
    let mut latin = String::new();
    for c in source.chars() {
        // Without a vowel, `s` and `h` would be read as `sh`.
        if matches!(c, 'ه' | 'ھ' | 'ہ' | 'ح' | 'ة') && latin.ends_with(['s', 'k', 't', 'd', 'g', 'z', 'p']) {
            latin.push('a');
        }
        latin.push_str(any_ascii_char(c));
    }
    let letters = latin.chars().filter(char::is_ascii_alphanumeric).take(MAX_LETTERS);
    let text = letters.collect::<String>().to_ascii_lowercase();
    // Without its vowels, an Arabic name may look like an abbreviation: Omar like `Mr`.
    let key = if script == Script::Alphabet { &text } else { source };
    let class = VOCABULARY.get(key).copied().unwrap_or(Class::Name);
    Word { text, class, script }
}

/// Known words are taken whole; every other character is a syllable.
fn push_han(run: &str, words: &mut Vec<Word>) {
    let mut rest = run;
    while let Some(first) = rest.chars().next() {
        // Try words of four characters, then of two. Each character has three bytes.
        let mut starts = [12, 6].into_iter().filter_map(|bytes| rest.get(..bytes));
        let known = starts.find(|start| VOCABULARY.contains_key(*start));
        let (one, after) = rest.split_at(known.map_or(first.len_utf8(), str::len));
        words.push(transliterate(one, Script::Han));
        rest = after;
    }
}

/// The runs of letters of one script. Apostrophes and accents do not end a run.
fn runs(name: &str) -> Vec<(String, Script)> {
    let mut runs = Vec::<(String, Script)>::new();
    let mut before = None;
    let is_silent = |c: char| {
        matches!(
            c,
            '\'' | '`' | '’' | '‘' | '´' | '\u{ad}' | '\u{300}'..='\u{36f}' | '\u{200b}'
        )
    };
    for c in replace(&name.to_lowercase(), &READING_PAIRS).chars() {
        if is_silent(c) {
            continue;
        }
        let script = c.is_alphanumeric().then(|| script_of(c));
        match (script, runs.last_mut()) {
            (Some(_), Some((run, _))) if script == before => run.push(c),
            (Some(script), _) => runs.push((c.to_string(), script)),
            (None, _) => {}
        }
        before = script;
    }
    runs
}

/// The words of a name.
pub(super) fn split(name: &str) -> Vec<Word> {
    let is_letter = |(run, script): &(String, Script)| *script == Script::Alphabet && run.chars().count() == 1;
    let mut words = Vec::new();
    // Single letters in a row are an abbreviation, such as `S.A.`.
    for group in runs(name).chunk_by(|one, next| is_letter(one) && is_letter(next)) {
        let run: String = group.iter().map(|(run, _)| run.as_str()).collect();
        // Arabic script joins the article `al` to its noun, whereas romanisations separate it.
        match (group[0].1, run.strip_prefix("ال")) {
            (Script::Han, _) => push_han(&run, &mut words),
            (script, Some(noun)) => words.extend([transliterate("al", script), transliterate(noun, script)]),
            (script, None) => words.push(transliterate(&run, script)),
        }
    }
    words.retain(|word| !word.text.is_empty());
    words.truncate(MAX_WORDS);
    words
}
