//! Classifies goods descriptions with the keyword lists of the rule packs: vague terms, kinds of goods and materials.

use super::text::{SEPARATORS, contains_phrase, head_matches, head_phrase, tokenize};
use crate::packs::{KeywordRules, MaterialCodes, RuleInfo};
use std::collections::BTreeSet;
use systems::marketplace::records::Material;

type Phrases = Vec<Vec<String>>;

/// Keywords for a kind of goods, with its tariff prefixes.
struct KeywordRule<'a> {
    rule: &'a RuleInfo,
    keywords: Phrases,
    /// Phrases that show the description to mean other goods, despite a keyword.
    unless: Phrases,
    /// Whether the keyword must be the description's head noun, rather than any word in it.
    head_only: bool,
    /// Tariff prefixes that such goods never have, apart from those in `except`.
    never: &'a [String],
    except: &'a [String],
    /// The tariff prefixes that fit such goods.
    tariff: &'a [String],
}

/// The keywords of the rule packs, normalised once for all lines.
pub(super) struct Lexicon<'a> {
    vague: BTreeSet<String>,
    /// Words that, like numbers, add nothing to a vague term.
    fillers: BTreeSet<String>,
    keyword_rules: Vec<KeywordRule<'a>>,
    materials: Vec<(Phrases, &'a MaterialCodes)>,
    /// Words for a blend, whose description does not tell the main material.
    mixed: Phrases,
}

/// A tariff code that is for a different material than the goods.
pub(super) struct MaterialMismatch<'a> {
    /// The goods' main material.
    pub(super) found: &'a MaterialCodes,
    /// The material that the code is for; `None` if it is for any material but this one.
    pub(super) wanted: Option<&'a MaterialCodes>,
    /// Whether the material is known from production records, rather than from the description.
    pub(super) known: bool,
}

fn tokenize_phrases(texts: &[String]) -> Phrases {
    texts.iter().map(|text| singular_tokens(text)).collect()
}

/// The normalised words of a text.
fn singular_tokens(text: &str) -> Vec<String> {
    strip_plurals(tokenize(text))
}

fn has_prefix(code: &str, prefixes: &[String]) -> bool {
    prefixes.iter().any(|prefix| code.starts_with(prefix.as_str()))
}

/// Strips the English plural `s`, so that lists need only one form.
fn strip_plurals(mut words: Vec<String>) -> Vec<String> {
    for word in words.iter_mut().filter(|word| word.len() > 2 && word.ends_with('s')) {
        word.pop();
    }
    words
}

impl<'a> Lexicon<'a> {
    pub(super) fn from_rules(rules: &'a KeywordRules) -> Self {
        let folded = |texts: &[String]| {
            texts
                .iter()
                .map(|text| singular_tokens(text).join(" "))
                .collect::<Vec<_>>()
        };
        let goods = rules.goods.iter().map(|rule| KeywordRule {
            rule: &rule.rule,
            keywords: tokenize_phrases(&rule.words),
            unless: tokenize_phrases(&rule.unless),
            head_only: true,
            never: &[],
            except: &[],
            tariff: &rule.tariff,
        });
        let kinds = rules.kinds.iter().map(|rule| KeywordRule {
            rule: &rule.rule,
            keywords: tokenize_phrases(&rule.words),
            unless: tokenize_phrases(&rule.unless),
            head_only: false,
            never: &rule.never,
            except: &rule.except,
            tariff: &rule.tariff,
        });
        Self {
            vague: rules.vague.iter().flat_map(|rule| folded(&rule.words)).collect(),
            fillers: rules.vague.iter().flat_map(|rule| folded(&rule.fillers)).collect(),
            keyword_rules: goods.chain(kinds).collect(),
            materials: rules
                .materials
                .iter()
                .map(|rule| (tokenize_phrases(&rule.words), rule))
                .collect(),
            mixed: tokenize_phrases(&rules.mixed),
        }
    }

    /// Whether no part of a description identifies the goods.
    pub(super) fn is_vague(&self, text: &str) -> bool {
        let whole = singular_tokens(text);
        if whole.concat().len() < 2 || self.vague.contains(&whole.join(" ")) {
            return true;
        }
        let number = |word: &String| word.bytes().all(|byte| byte.is_ascii_digit());
        text.split(SEPARATORS).all(|part| {
            let words = singular_tokens(part);
            let parts = words.split(|word| number(word) || self.fillers.contains(word));
            parts
                .into_iter()
                .all(|part| part.is_empty() || self.vague.contains(&part.join(" ")))
        })
    }

    /// The expected tariff prefixes and their rule, if `code` does not fit the described goods.
    pub(super) fn tariff_mismatch(&self, text: &str, code: &str) -> Option<(&'a [String], &'a RuleInfo)> {
        let all = singular_tokens(text);
        let head_noun = strip_plurals(head_phrase(text));
        let is_described = |kind: &KeywordRule<'_>| {
            let mentioned = |phrase: &Vec<String>| {
                if kind.head_only {
                    head_matches(&head_noun, phrase)
                } else {
                    contains_phrase(&all, phrase)
                }
            };
            kind.keywords.iter().any(mentioned) && !kind.unless.iter().any(|phrase| contains_phrase(&all, phrase))
        };
        // A head noun rules out every code but its own. A keyword elsewhere rules out only the codes in `never`.
        let rules_out_code = |kind: &KeywordRule<'_>| {
            let is_excluded = kind.head_only || (has_prefix(code, kind.never) && !has_prefix(code, kind.except));
            is_excluded && !has_prefix(code, kind.tariff)
        };
        let mut kinds = self.keyword_rules.iter();
        let kind = kinds.find(|kind| rules_out_code(kind) && is_described(kind))?;
        Some((kind.tariff, kind.rule))
    }

    /// The mismatch, if `code` is for a different material than the goods.
    pub(super) fn material_mismatch(
        &self,
        code: &str,
        made_of: &[Material],
        text: &str,
    ) -> Option<MaterialMismatch<'a>> {
        let wanted = self
            .materials
            .iter()
            .map(|(_, rule)| *rule)
            .find(|rule| has_prefix(code, &rule.tariff));
        let known = self.main_material(made_of);
        let found = known.or_else(|| self.sole_named_material(text))?;
        let wrong = match wanted {
            Some(wanted) => wanted.rule.id != found.rule.id,
            None => has_prefix(code, &found.others),
        };
        wrong.then_some(MaterialMismatch {
            found,
            wanted,
            known: known.is_some(),
        })
    }

    /// The material that makes up more than half of the mass.
    fn main_material(&self, made_of: &[Material]) -> Option<&'a MaterialCodes> {
        let share = |phrases: &Phrases| -> u32 {
            let of_it = |part: &&Material| {
                part.name.texts().any(|name| {
                    phrases
                        .iter()
                        .any(|phrase| contains_phrase(&singular_tokens(name), phrase))
                })
            };
            made_of.iter().filter(of_it).map(|part| u32::from(part.percent)).sum()
        };
        self.materials
            .iter()
            .find(|(phrases, _)| share(phrases) > 50)
            .map(|(_, rule)| *rule)
    }

    /// The only material that a description names.
    fn sole_named_material(&self, text: &str) -> Option<&'a MaterialCodes> {
        let words = singular_tokens(text);
        let mentioned = |phrases: &Phrases| phrases.iter().any(|phrase| contains_phrase(&words, phrase));
        let mut named = self.materials.iter().filter(|(phrases, _)| mentioned(phrases));
        let (_, found) = named.next()?;
        (named.next().is_none() && !mentioned(&self.mixed)).then_some(*found)
    }
}
