//! Loads and indexes the HS nomenclature and trade terms. `assets/reference/SOURCES.md` lists the source of each file.

use super::spelling::{split_names, stem, tokenize};
use crate::gazetteer::types::TariffLine;
use base::i18n::Language;
use base::sort::IndirectSort;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::LazyLock;
use systems::shared::goods::LocalText;

/// Columns: code, official English text.
const NOMENCLATURE_TSV: &str = include_str!("../../../../../assets/reference/hs2022.tsv");
/// Chapter or heading, and its short names: English (of chapters), Chinese, German.
const SHORT_NAMES_TSV: &str = include_str!("../../../../../assets/reference/hs2022-names.tsv");
/// Columns: code prefixes, and their trade terms in English, Chinese and German. The first rows define features: an
/// English term of the nomenclature replaces the codes, followed by its everyday synonyms.
const TRADE_TERMS_TSV: &str = include_str!("../../../../../assets/reference/trade-words.tsv");

pub(super) static NOMENCLATURE: LazyLock<Nomenclature> = LazyLock::new(Nomenclature::load);

/// A heading or subheading.
pub(super) struct NomenclatureLine {
    pub(super) code: &'static str,
    text: &'static str,
    /// The stems of its text, each surrounded by spaces.
    pub(super) stems: String,
    /// The terms of its text without exclusions, each preceded by a space.
    pub(super) positive_terms: String,
}

/// A name of goods.
pub(super) struct GoodsName {
    pub(super) whole: String,
    pub(super) stem: String,
    pub(super) language: Language,
    /// Code prefixes, most likely first.
    pub(super) codes: Vec<&'static str>,
    /// The trade term as written; `None` for a heading's short name.
    pub(super) trade_term: Option<&'static str>,
}

/// An attribute shared by many goods, such as material or intended user.
struct GoodsFeature {
    word: String,
    language: Language,
    /// The nomenclature's terms for it, each preceded by a space.
    official_terms: Vec<String>,
}

pub(super) struct Nomenclature {
    pub(super) lines: Vec<NomenclatureLine>,
    pub(super) names: Vec<GoodsName>,
    features: Vec<GoodsFeature>,
    short: BTreeMap<&'static str, LocalText>,
}

fn parse_tsv<const CELLS: usize>(table: &'static str) -> impl Iterator<Item = [&'static str; CELLS]> {
    table.lines().map(|row| {
        let mut cells = row.split('\t');
        std::array::from_fn(|_| cells.next().unwrap_or_default())
    })
}

/// The position at which an exclusion begins in an English text.
fn exclusion_start(text: &str) -> Option<usize> {
    let markers = ["other than", "excluding", "not ", "n.e.c"];
    markers.into_iter().filter_map(|word| text.find(word)).min()
}

/// Removes the exclusions from an English text such as `of cotton (not printed)`.
fn without_exclusions(text: &str) -> String {
    let mut affirmed = String::new();
    let mut denied = false;
    for (number, part) in text.split(['(', ')']).enumerate() {
        let in_brackets = number % 2 == 1;
        if in_brackets && (denied || exclusion_start(part).is_some()) {
            continue;
        }
        for piece in part.split([',', ';']) {
            let end = exclusion_start(piece);
            denied = end.is_some();
            affirmed.push_str(&piece[..end.unwrap_or(piece.len())]);
            affirmed.push(' ');
        }
    }
    affirmed
}

impl NomenclatureLine {
    fn new([code, text]: [&'static str; 2]) -> Self {
        let stems: Vec<String> = tokenize(text).iter().map(|word| stem(word).to_owned()).collect();
        Self {
            code,
            text,
            stems: format!(" {} ", stems.join(" ")),
            positive_terms: format!(" {}", tokenize(&without_exclusions(text)).join(" ")),
        }
    }

    /// How many of these features it has.
    pub(super) fn count_features(&self, features: &[&[String]]) -> usize {
        let has = |terms: &[String]| terms.iter().any(|word| self.positive_terms.contains(word.as_str()));
        features.iter().filter(|terms| has(terms)).count()
    }
}

impl GoodsFeature {
    /// Strips this feature from a token: `baumwollbettwäsche` becomes `bettwäsche`.
    fn strip_from(&self, word: &str) -> Option<String> {
        match self.language {
            Language::En => (stem(word) == stem(&self.word)).then(String::new),
            Language::Zh => word.contains(&self.word).then(|| word.replacen(&self.word, "", 1)),
            Language::De => {
                let rest = word.strip_prefix(self.word.as_str())?;
                // A shorter remainder is only an inflection.
                Some(if rest.len() > 2 { rest.to_owned() } else { String::new() })
            }
        }
    }
}

impl Nomenclature {
    fn load() -> Self {
        let mut list = Self {
            lines: parse_tsv(NOMENCLATURE_TSV).map(NomenclatureLine::new).collect(),
            names: Vec::new(),
            features: Vec::new(),
            short: BTreeMap::new(),
        };
        for [codes, texts @ ..] in parse_tsv::<4>(TRADE_TERMS_TSV) {
            let codes: Vec<&str> = codes.split(", ").collect();
            list.index_names(&codes, texts, true);
        }
        for [code, texts @ ..] in parse_tsv::<4>(SHORT_NAMES_TSV) {
            if code.len() == 4 {
                list.index_names(&[code], texts, false);
            }
            let [en, zh, de] = texts.map(|text| Some(text.to_owned()).filter(|text| !text.is_empty()));
            list.short.insert(code, LocalText { en, zh, de });
        }
        // Longest first, so that `Baumwolle` is stripped before `Baumwoll`.
        list.features.order_by_key(|feature| Reverse(feature.word.len()));
        list
    }

    /// Indexes names for codes or for a feature.
    fn index_names(&mut self, codes: &[&'static str], texts: [&'static str; 3], trade: bool) {
        let is_feature = !codes.concat().starts_with(|first: char| first.is_ascii_digit());
        for (language, text) in [Language::En, Language::Zh, Language::De].into_iter().zip(texts) {
            for name in split_names(text) {
                let whole = tokenize(name).concat();
                if is_feature {
                    self.features.push(GoodsFeature {
                        word: whole,
                        language,
                        official_terms: codes
                            .iter()
                            .map(|terms| format!(" {}", tokenize(terms).join(" ")))
                            .collect(),
                    });
                } else {
                    self.names.push(GoodsName {
                        stem: stem(&whole).to_owned(),
                        whole,
                        language,
                        codes: codes.to_vec(),
                        trade_term: trade.then_some(name),
                    });
                }
            }
        }
    }

    /// Splits tokens into the remainder and the features they mention.
    pub(super) fn split_features(&self, tokens: &[String]) -> (Vec<String>, Vec<&[String]>) {
        let mut features: Vec<&[String]> = Vec::new();
        let mut rest = tokens.to_vec();
        for word in &mut rest {
            for feature in &self.features {
                let Some(left) = feature.strip_from(word) else { continue };
                *word = left;
                if !features.contains(&feature.official_terms.as_slice()) {
                    features.push(&feature.official_terms);
                }
            }
        }
        rest.retain(|word| !word.is_empty());
        (rest, features)
    }

    pub(super) fn line(&self, code: &str) -> Option<&NomenclatureLine> {
        let at = self.lines.binary_search_by(|line| line.code.cmp(code)).ok()?;
        self.lines.get(at)
    }

    /// Converts a line for display.
    pub(super) fn to_tariff_line(&self, line: &NomenclatureLine, word: Option<&str>) -> TariffLine {
        let short = |code: &str| self.short.get(code).cloned().unwrap_or_default();
        let heading = LocalText {
            en: self.line(&line.code[..4]).map(|heading| heading.text.to_owned()),
            ..short(&line.code[..4])
        };
        let subheading = (line.code.len() == 6).then(|| {
            // An undivided heading has a single subheading, ending in `00`.
            let ours = if line.code.ends_with("00") {
                heading.clone()
            } else {
                LocalText::default()
            };
            let en = Some(line.text.to_owned());
            LocalText { en, ..ours }
        });
        TariffLine {
            code: line.code.to_owned(),
            heading,
            subheading,
            chapter: short(&line.code[..2]),
            word: word.map(str::to_owned),
        }
    }
}
