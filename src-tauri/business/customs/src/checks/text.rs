//! Text normalisation and fuzzy matching of names, reference numbers and goods descriptions.

/// Folds case, accents and full-width forms; `ä` and `ae` become `a`, so that Müller, Mueller and MULLER match.
pub(super) fn fold_text(text: &str) -> String {
    let mut folded = String::with_capacity(text.len());
    for c in node::folding::fold(text).chars() {
        let ends_umlaut = c == 'e' && folded.ends_with(['a', 'o', 'u']);
        if !ends_umlaut {
            folded.push(c);
        }
    }
    folded
}

fn is_chinese(c: char) -> bool {
    matches!(c, '\u{3400}'..='\u{9FFF}')
}

/// Splits a text into folded words. Chinese has no spaces, so a run of Chinese characters is one word.
pub(super) fn tokenize(text: &str) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    let mut previous = ' ';
    for c in fold_text(text).chars() {
        if c.is_alphanumeric() {
            let continues_word = previous.is_alphanumeric() && is_chinese(previous) == is_chinese(c);
            match words.last_mut() {
                Some(word) if continues_word => word.push(c),
                _ => words.push(c.into()),
            }
        }
        previous = c;
    }
    words
}

/// Whether `text` contains `phrase` as whole words, or anywhere for Chinese; both as returned by [`tokenize`].
pub(super) fn contains_phrase(text: &[String], phrase: &[String]) -> bool {
    match phrase {
        [] => false,
        [word] => text
            .iter()
            .any(|other| other.contains(word.as_str()) && (other == word || word.contains(is_chinese))),
        _ => text.windows(phrase.len()).any(|part| part == phrase),
    }
}

/// Prepositions that end the head of a description.
const PREPOSITIONS: &str = "for of with without from in on to by fur aus mit ohne von zum zur im";

/// Punctuation that separates the parts of a description.
pub(super) const SEPARATORS: &[char] = &[
    ',', ';', '(', ')', '/', '+', '&', ':', '，', '；', '（', '）', '、', '：',
];

/// The head of a description: the words before the first separator or preposition. "Leather shoes for men" are shoes, a
/// "shoe rack" is a rack and a "pair of shoes" is not analysed further. `、` joins items that share their last word.
pub(super) fn head_phrase(text: &str) -> Vec<String> {
    let first = text
        .split(|sign| sign != '、' && SEPARATORS.contains(&sign))
        .next()
        .unwrap_or(text);
    let mut words = tokenize(first);
    if let Some(at) = words.iter().position(|word| is_listed(word, PREPOSITIONS)) {
        words.truncate(at);
    }
    words
}

/// Whether the head ends with `phrase`.
pub(super) fn head_matches(head: &[String], phrase: &[String]) -> bool {
    match (head.last(), phrase) {
        (Some(last), [word]) => last.ends_with(word.as_str()) && (last == word || word.contains(is_chinese)),
        _ => !phrase.is_empty() && head.ends_with(phrase),
    }
}

/// Whether two numbers of a document are the same: `PO-1001`, `po 1001` and `Invoice for PO-1001` are.
pub(super) fn same_number(one: &str, other: &str) -> bool {
    let one = tokenize(one);
    let other = tokenize(other);
    one.concat() == other.concat() || contains_phrase(&one, &other) || contains_phrase(&other, &one)
}

/// The result of comparing two names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum NameMatch {
    /// The same, or not comparable because they use different scripts.
    Same,
    /// They share a word.
    Partly,
    /// Nothing in common.
    Different,
}

/// Legal forms, titles and similar words, which are ignored when comparing names.
const IGNORED_NAME_TOKENS: &str = "gmbh ag kg ug ohg ltd limited co company corp corporation inc llc plc sa sarl sas srl spa bv nv oy ab as aps \
    sro sp zoo kft mr mrs ms dr herr frau and und the import export trading international";
const IGNORED_CHINESE_NAME_TOKENS: &str = "有限责任公司 股份有限公司 有限公司 公司 集团 先生 女士";

fn is_listed(word: &str, list: &str) -> bool {
    list.split_whitespace().any(|other| other == word)
}

/// Whether two names may mean the same firm or person, however they are written.
pub(super) fn compare_names(one: &str, other: &str) -> NameMatch {
    if detect_script(one) != detect_script(other) {
        return NameMatch::Same;
    }
    if one.contains(is_chinese) {
        return compare_chinese_names(one, other);
    }
    let one = significant_tokens(one);
    let other = significant_tokens(other);
    let (short, long) = if one.len() <= other.len() {
        (one, other)
    } else {
        (other, one)
    };
    let found = short
        .iter()
        .filter(|word| long.iter().any(|other| tokens_match(word, other)))
        .count();
    // One name may omit words of the other, or be spaced differently.
    if found == short.len() || short.concat() == long.concat() {
        NameMatch::Same
    } else if found > 0 {
        NameMatch::Partly
    } else {
        NameMatch::Different
    }
}

#[derive(PartialEq)]
enum Script {
    Chinese,
    Latin,
    Other,
}

fn detect_script(text: &str) -> Script {
    if text.contains(is_chinese) {
        Script::Chinese
    } else if fold_text(text).chars().all(|c| c.is_ascii() || !c.is_alphabetic()) {
        Script::Latin
    } else {
        Script::Other
    }
}

fn significant_tokens(text: &str) -> Vec<String> {
    let all = tokenize(text);
    let significant: Vec<String> = all
        .iter()
        .filter(|word| !is_listed(word, IGNORED_NAME_TOKENS))
        .cloned()
        .collect();
    if significant.is_empty() { all } else { significant }
}

/// Equal, an initial or short form of the other, or one letter off in a long word.
fn tokens_match(one: &str, other: &str) -> bool {
    let (short, long) = if one.len() <= other.len() {
        (one, other)
    } else {
        (other, one)
    };
    let off = || one.bytes().zip(other.bytes()).filter(|(a, b)| a != b).count();
    // An initial counts, and a short form from three letters on.
    let shortened = long.starts_with(short) && (short.len() == 1 || short.len() >= 3);
    shortened || (short.len() == long.len() && short.len() >= 5 && off() <= 1)
}

fn compare_chinese_names(one: &str, other: &str) -> NameMatch {
    let plain = |text: &str| {
        let joined = tokenize(text).concat();
        IGNORED_CHINESE_NAME_TOKENS
            .split_whitespace()
            .fold(joined, |name, form| name.replace(form, ""))
    };
    let one = plain(one);
    let other = plain(other);
    let (short, long) = if one.len() <= other.len() {
        (one, other)
    } else {
        (other, one)
    };
    // Personal names have two to four characters and must match fully; company names must share four consecutive
    // characters.
    let chars: Vec<char> = short.chars().collect();
    let wanted = chars.len().min(4);
    let shared = wanted == 0
        || chars
            .windows(wanted)
            .any(|part| long.contains(&part.iter().collect::<String>()));
    if shared { NameMatch::Same } else { NameMatch::Different }
}
