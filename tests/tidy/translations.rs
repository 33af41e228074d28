//! Lint rules that all user-visible text exists in English, Chinese and German.

use std::collections::BTreeMap;

use super::tree::{Source, Tree};

/// Every file of `locales/en` has a Chinese and a German one with the same keys and placeholders, and no empty text.
pub mod same_keys {
    use super::super::tree::{Example, Offence, Tree};

    pub const BAD: Example = &[
        ("locales/en/common.json", r#"{"a":"Sign {n}","b":"Open"}"#),
        ("locales/zh/common.json", r#"{"a":"签署 {n}","b":"打开"}"#),
        ("locales/de/common.json", r#"{"a":"Zeichnen"}"#),
    ];
    pub const GOOD: Example = &[
        (
            "locales/en/common.json",
            r#"{"n_one":"{count} box","n_other":"{count} boxes"}"#,
        ),
        ("locales/zh/common.json", r#"{"n_other":"{count} 箱"}"#),
        (
            "locales/de/common.json",
            r#"{"n_one":"{count} Kiste","n_other":"{count} Kisten"}"#,
        ),
    ];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let mut found = Vec::new();
        for (english, translated_path, other) in super::translation_pairs(tree) {
            let Some(other) = other else {
                found.push(english.offence(0, format!("{translated_path} is missing")));
                continue;
            };
            let english_texts = super::texts_by_key(english);
            let translated_texts = super::texts_by_key(other);
            if english_texts.is_empty() {
                found.push(english.offence(0, "no messages, or not a flat JSON object of texts"));
            }
            for (key, _) in super::parse_messages(english)
                .iter()
                .chain(&super::parse_messages(other))
                .filter(|(_, text)| text.trim().is_empty())
            {
                found.push(english.offence(0, format!("{key} is empty in some language")));
            }
            for key in english_texts.keys().filter(|key| !translated_texts.contains_key(*key)) {
                found.push(other.offence(0, format!("{key} is missing")));
            }
            for (key, texts) in &translated_texts {
                match english_texts.get(key) {
                    None => found.push(other.offence(0, format!("{key} is not in English"))),
                    Some(english) if super::placeholder_names(english) != super::placeholder_names(texts) => {
                        found.push(other.offence(0, format!("{key} has other placeholders")));
                    }
                    Some(_) => {}
                }
            }
        }
        found
    }
}

/// The files of a language are merged when loaded, so a key may be in only one of them.
pub mod unique_keys {
    use super::super::tree::{Example, Offence, Tree};
    use std::collections::BTreeSet;

    /// Files that are read alone.
    const STANDALONE_FILES: [&str; 3] = [
        "locales/en/customs/checks.json",
        "locales/en/goods/passport-page.json",
        "locales/en/goods/verifier.json",
    ];

    pub const BAD: Example = &[
        ("locales/en/common.json", r#"{"a":"Sign"}"#),
        ("locales/en/credit.json", r#"{"a":"Lend"}"#),
    ];
    pub const GOOD: Example = &[
        ("locales/en/common.json", r#"{"a":"Sign"}"#),
        ("locales/en/credit.json", r#"{"b":"Lend"}"#),
    ];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let mut seen = BTreeSet::new();
        let mut found = Vec::new();
        for source in super::english_files(tree).filter(|source| !STANDALONE_FILES.contains(&source.path.as_str())) {
            for key in super::texts_by_key(source).into_keys() {
                if !seen.insert(key.clone()) {
                    found.push(source.offence(0, format!("{key} is in another file too")));
                }
            }
        }
        found
    }
}

/// A text identical to the English one is untranslated, unless it is a name or a code (same_words.txt).
pub mod translated {
    use super::super::tree::{Example, Offence, Tree};

    pub const BAD: Example = &[
        ("locales/en/common.json", r#"{"a":"Sign"}"#),
        ("locales/zh/common.json", r#"{"a":"签署"}"#),
        ("locales/de/common.json", r#"{"a":"Sign"}"#),
    ];
    pub const GOOD: Example = &[
        ("locales/en/common.json", r#"{"a":"GTIN","b":"{n} / {m}"}"#),
        ("locales/zh/common.json", r#"{"a":"GTIN","b":"{n} / {m}"}"#),
        ("locales/de/common.json", r#"{"a":"GTIN","b":"{n} / {m}"}"#),
    ];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let is_neutral = |word: &str| super::allowed_identical_words().any(|same| same == word);
        super::identical_texts(tree)
            .into_iter()
            .filter(|(_, _, text)| !super::translatable_words(text).into_iter().all(is_neutral))
            .map(|(source, key, text)| source.offence(0, format!("{key}: {text:?} is still English")))
            .collect()
    }
}

/// Every guide page exists in Chinese and German, with the same headings and code blocks.
pub mod same_guide {
    use super::super::tree::{Example, Offence, Tree};

    const GUIDE_DIR: &str = "docs/guide/";

    pub const BAD: Example = &[
        ("docs/guide/reference/keys.md", "# Keys\n```sh\nkeys\n```\n"),
        ("docs/guide/zh/reference/keys.md", "# 密钥\n```sh\nkeys\n```\n"),
        ("docs/guide/de/reference/keys.md", "# Schlüssel\n```sh\nkey\n```\n"),
    ];
    pub const GOOD: Example = &[
        ("docs/guide/keys.md", "# Keys\n```sh\nsealroad keys\n```\n"),
        ("docs/guide/zh/keys.md", "# 密钥\n```sh\nsealroad keys\n```\n"),
        ("docs/guide/de/keys.md", "# Schlüssel\n```sh\nsealroad keys\n```\n"),
    ];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let mut found = Vec::new();
        for english in &tree.sources {
            let Some(page) = english.path.strip_prefix(GUIDE_DIR).filter(|page| is_english(page)) else {
                continue;
            };
            for language in ["zh", "de"] {
                let translated_path = format!("{GUIDE_DIR}{language}/{page}");
                match tree.sources.iter().find(|source| source.path == translated_path) {
                    None => found.push(english.offence(0, format!("{translated_path} is missing"))),
                    Some(other) if markdown_outline(&other.text) != markdown_outline(&english.text) => {
                        found.push(other.offence(0, "has other headings or other lines to copy than in English"));
                    }
                    Some(_) => {}
                }
            }
        }
        found
    }

    fn is_english(page: &str) -> bool {
        page.ends_with(".md") && !page.starts_with("zh/") && !page.starts_with("de/")
    }

    /// Extracts what all languages share: heading levels and fenced blocks.
    fn markdown_outline(text: &str) -> Vec<&str> {
        let mut fenced = false;
        let mut frame = Vec::new();
        for line in text.lines() {
            let fence = line.starts_with("```");
            if fence || fenced {
                frame.push(line);
            } else if line.starts_with('#') {
                frame.push(line.split(' ').next().unwrap_or(line));
            }
            fenced ^= fence;
        }
        frame
    }
}

fn english_files(tree: &Tree) -> impl Iterator<Item = &Source> {
    tree.sources
        .iter()
        .filter(|source| source.path.starts_with("locales/en/"))
}

/// Pairs every English file with the path and source of each translation.
fn translation_pairs(tree: &Tree) -> Vec<(&Source, String, Option<&Source>)> {
    let mut found = Vec::new();
    for english in english_files(tree) {
        for language in ["zh", "de"] {
            let translated_path = english.path.replace("/en/", &format!("/{language}/"));
            let other = tree.sources.iter().find(|source| source.path == translated_path);
            found.push((english, translated_path, other));
        }
    }
    found
}

fn parse_messages(source: &Source) -> BTreeMap<String, String> {
    serde_json::from_str(&source.text).unwrap_or_default()
}

/// Returns the texts by key, without the plural suffix, which differs between languages. The singular comes first.
fn texts_by_key(source: &Source) -> BTreeMap<String, Vec<String>> {
    let mut found = BTreeMap::<String, Vec<String>>::new();
    for (key, text) in parse_messages(source) {
        let base = key.strip_suffix("_one").or(key.strip_suffix("_other")).unwrap_or(&key);
        found.entry(base.to_owned()).or_default().push(text);
    }
    found
}

/// Returns the sorted placeholder names of the plural, and any that only the singular has: it may omit the number.
fn placeholder_names(texts: &[String]) -> Vec<&str> {
    let mut names = Vec::new();
    for text in texts.iter().rev() {
        let all = text.split('{').skip(1).filter_map(|rest| rest.split('}').next());
        let new: Vec<&str> = all.filter(|name| !names.contains(name)).collect();
        names.extend(new);
    }
    names.sort_unstable();
    names
}

fn allowed_identical_words() -> impl Iterator<Item = &'static str> {
    include_str!("same_words.txt")
        .lines()
        .filter(|line| !line.starts_with('#'))
}

/// Returns the whole text if it is listed in same_words.txt, otherwise its words without placeholders and digits.
fn translatable_words(text: &str) -> Vec<&str> {
    if allowed_identical_words().any(|same| same == text.trim()) {
        return vec![text.trim()];
    }
    text.split('{')
        .map(|part| part.split_once('}').map_or(part, |(_, rest)| rest))
        .flat_map(|part| part.split(|c: char| !(c.is_alphabetic() || c == '-')))
        .filter(|word| word.chars().any(char::is_alphabetic))
        .collect()
}

/// Returns the file, key and text of every translation that equals the English text.
fn identical_texts(tree: &Tree) -> Vec<(&Source, String, String)> {
    let mut found = Vec::new();
    for (english, _, other) in translation_pairs(tree) {
        let Some(other) = other else { continue };
        let english = texts_by_key(english);
        for (key, texts) in texts_by_key(other) {
            let same = texts
                .into_iter()
                .filter(|text| english.get(&key).is_some_and(|all| all.contains(text)));
            found.extend(same.map(|text| (other, key.clone(), text)));
        }
    }
    found
}

#[test]
fn same_words_has_no_unused_entry() {
    let identical = identical_texts(Tree::repository());
    let used: Vec<&str> = identical
        .iter()
        .flat_map(|(_, _, text)| translatable_words(text))
        .collect();
    let unused: Vec<&str> = allowed_identical_words().filter(|word| !used.contains(word)).collect();
    assert!(unused.is_empty(), "{unused:?}");
}
