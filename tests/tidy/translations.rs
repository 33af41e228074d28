//! Lint rules that all user-visible text exists in English, Chinese and German.

use std::collections::BTreeMap;

use serde_json::Value;

use super::tree::{Source, Tree};

/// Every English catalogue has a Chinese and a German one with the same keys and placeholders.
pub mod same_keys {
    use super::super::tree::{Example, Offence, Tree};

    pub const BAD: Example = &[
        ("ui/src/words.en.json", r#"{"a":"Sign {{n}}","b":"Open"}"#),
        ("ui/src/words.zh.json", r#"{"a":"签署 {{n}}","b":"打开"}"#),
        ("ui/src/words.de.json", r#"{"a":"Zeichnen"}"#),
    ];
    pub const GOOD: Example = &[
        (
            "ui/src/words.en.json",
            r#"{"n_one":"{{count}} box","n_other":"{{count}} boxes"}"#,
        ),
        ("ui/src/words.zh.json", r#"{"n_other":"{{count}} 箱"}"#),
        (
            "ui/src/words.de.json",
            r#"{"n_one":"{{count}} Kiste","n_other":"{{count}} Kisten"}"#,
        ),
    ];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let mut found = Vec::new();
        for (english, translated_path, other) in super::translation_pairs(tree) {
            let Some(other) = other else {
                found.push(english.offence(0, format!("{translated_path} is missing")));
                continue;
            };
            let (english_texts, translated_texts) = (super::texts(english), super::texts(other));
            if english_texts.is_empty() {
                found.push(english.offence(0, "no words, or not JSON"));
            }
            for key in english_texts.keys().filter(|key| !translated_texts.contains_key(*key)) {
                found.push(other.offence(0, format!("{key} is missing")));
            }
            for (key, texts) in &translated_texts {
                match english_texts.get(key) {
                    None => found.push(other.offence(0, format!("{key} is not in English"))),
                    Some(english) if super::placeholders(english) != super::placeholders(texts) => {
                        found.push(other.offence(0, format!("{key} has other places to fill")));
                    }
                    Some(_) => {}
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
        ("ui/src/words.en.json", r#"{"a":"Sign"}"#),
        ("ui/src/words.zh.json", r#"{"a":"签署"}"#),
        ("ui/src/words.de.json", r#"{"a":"Sign"}"#),
    ];
    pub const GOOD: Example = &[
        ("ui/src/words.en.json", r#"{"a":"EPCIS","b":"{{n}} / {{m}}"}"#),
        ("ui/src/words.zh.json", r#"{"a":"EPCIS","b":"{{n}} / {{m}}"}"#),
        ("ui/src/words.de.json", r#"{"a":"EPCIS","b":"{{n}} / {{m}}"}"#),
    ];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let mut found = Vec::new();
        for (english, _, other) in super::translation_pairs(tree) {
            let Some(other) = other else { continue };
            let english_texts = super::texts(english);
            for (key, texts) in super::texts(other) {
                let same = texts.iter().find(|text| {
                    english_texts
                        .get(&key)
                        .is_some_and(|english_texts| english_texts.contains(text))
                });
                if let Some(text) = same.filter(|text| super::needs_translation(text)) {
                    found.push(other.offence(0, format!("{key}: {text:?} is still English")));
                }
            }
        }
        found
    }
}

/// Every guide page exists in Chinese and German, with the same headings and code blocks.
pub mod same_guide {
    use super::super::tree::{Example, Offence, Tree};

    const GUIDE: &str = "docs/guide/";

    pub const BAD: Example = &[
        ("docs/guide/keys.md", "# Keys\n```sh\nsealroad keys\n```\n"),
        ("docs/guide/zh/keys.md", "# 密钥\n```sh\nsealroad keys\n```\n"),
        ("docs/guide/de/keys.md", "# Schlüssel\n```sh\nsealroad key\n```\n"),
    ];
    pub const GOOD: Example = &[
        ("docs/guide/keys.md", "# Keys\n```sh\nsealroad keys\n```\n"),
        ("docs/guide/zh/keys.md", "# 密钥\n```sh\nsealroad keys\n```\n"),
        ("docs/guide/de/keys.md", "# Schlüssel\n```sh\nsealroad keys\n```\n"),
    ];

    pub fn check(tree: &Tree) -> Vec<Offence> {
        let mut found = Vec::new();
        for english in &tree.sources {
            let Some(page) = english.path.strip_prefix(GUIDE).filter(|page| !page.contains('/')) else {
                continue;
            };
            for language in ["zh", "de"] {
                let translated_path = format!("{GUIDE}{language}/{page}");
                match tree.sources.iter().find(|source| source.path == translated_path) {
                    None => found.push(english.offence(0, format!("{translated_path} is missing"))),
                    Some(other) if structure(&other.text) != structure(&english.text) => {
                        found.push(other.offence(0, "has other headings or other lines to copy than in English"));
                    }
                    Some(_) => {}
                }
            }
        }
        found
    }

    /// Extracts what all languages share: heading levels and fenced blocks.
    fn structure(text: &str) -> Vec<&str> {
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

/// Pairs every English catalogue with the path and source of each translation.
fn translation_pairs(tree: &Tree) -> Vec<(&Source, String, Option<&Source>)> {
    let mut found = Vec::new();
    for english in tree
        .sources
        .iter()
        .filter(|source| source.path.ends_with(".en.json") || source.path.ends_with("/en.json"))
    {
        for language in ["zh", "de"] {
            let translated_path = format!("{}{language}.json", english.path.trim_end_matches("en.json"));
            let other = tree.sources.iter().find(|source| source.path == translated_path);
            found.push((english, translated_path, other));
        }
    }
    found
}

/// Returns the texts by key, without the plural suffix, which differs between languages.
fn texts(source: &Source) -> BTreeMap<String, Vec<String>> {
    let mut found = BTreeMap::new();
    if let Ok(json) = serde_json::from_str(&source.text) {
        collect("", &json, &mut found);
    }
    found
}

fn collect(key: &str, json: &Value, found: &mut BTreeMap<String, Vec<String>>) {
    match json {
        Value::Object(members) => {
            for (name, value) in members {
                collect(
                    &if key.is_empty() {
                        name.clone()
                    } else {
                        format!("{key}.{name}")
                    },
                    value,
                    found,
                );
            }
        }
        Value::Array(values) => {
            for (index, value) in values.iter().enumerate() {
                collect(&format!("{key}.{index}"), value, found);
            }
        }
        other => {
            let text = other.as_str().map_or_else(|| other.to_string(), str::to_owned);
            let plural = ["_zero", "_one", "_two", "_few", "_many", "_other"];
            let base = plural.iter().find_map(|ending| key.strip_suffix(ending)).unwrap_or(key);
            found.entry(base.to_owned()).or_default().push(text);
        }
    }
}

/// Returns the distinct placeholder names in `{…}` and `{{…}}`.
fn placeholders(texts: &[String]) -> Vec<String> {
    let inside = |rest: &str| {
        rest.split('}')
            .next()
            .unwrap_or(rest)
            .split(',')
            .next()
            .unwrap_or_default()
            .trim()
            .to_owned()
    };
    let mut names: Vec<String> = texts
        .iter()
        .flat_map(|text| text.split('{').skip(1))
        .map(inside)
        .collect();
    names.retain(|name| !name.is_empty());
    names.sort();
    names.dedup();
    names
}

/// Returns whether any words remain after removing placeholders, digits and language-neutral words.
fn needs_translation(text: &str) -> bool {
    let same: Vec<&str> = include_str!("same_words.txt")
        .lines()
        .filter(|line| !line.starts_with('#'))
        .collect();
    if same.contains(&text.trim()) {
        return false;
    }
    let plain: Vec<&str> = text
        .split('{')
        .map(|part| part.split_once('}').map_or(part, |(_, rest)| rest))
        .collect();
    let plain = plain.join(" ");
    plain
        .split(|c: char| !(c.is_alphabetic() || c == '-'))
        .filter(|word| word.chars().any(char::is_alphabetic))
        .any(|word| !same.contains(&word))
}
