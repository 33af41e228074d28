//! Translations of a firm's own texts into any language, and which texts a reader would not get in theirs.
//!
//! A translation is published with the product under the hash of its source text. It thus serves every lot with that
//! text, and lapses when the text changes.

use super::content::PublishedContent;
use super::page::public_evidence;
use super::types::{PassportPhrase, PassportPhraseKind as Kind, PassportText, PassportTranslations, Untranslated};
use super::{own_product, page_goods};
use crate::data_sheets::publication::PublicRows;
use crate::data_sheets::types::AttributeType;
use crate::publications::{self, Publication, single_line};
use crate::supply_chain::goods::our_goods;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use formats::spelling::is_han;
use ledger::{Hash, Subject};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use systems::projection::{AttestedFacts, AttestedGoods};
use systems::shared::goods::LocalText;
use workspace::open_ledger::Workspace;
use workspace::records::details::Merge;
use workspace::records::shape::Shape;
use workspace::signing::review::sign_changes;
use workspace::signing::types::SignResult;

/// The languages of the page's own words.
const PAGE_LANGUAGES: [&str; 8] = ["en", "zh", "de", "fr", "es", "it", "nl", "pl"];
/// The size limit of a publication.
const MAX_BYTES: usize = 16_384;

/// The translations into one language, by the ids of their sources.
#[derive(Default, Serialize, Deserialize)]
pub struct Translations(BTreeMap<String, String>);

impl Publication for Translations {
    const TOPIC: &'static str = "translations";
    // Two colleagues' edits merge text by text, and conflict only if both have translated the same one.
    const MERGE: Merge = Merge::Fields(&Shape::Map(&Shape::Atomic));
}

/// The text in a language, unless that is only Chinese that was typed into another language's field.
fn written_in<'a>(text: &'a LocalText, language: &str) -> Option<&'a str> {
    let written = match language {
        "en" => text.en.as_deref(),
        "de" => text.de.as_deref(),
        "zh" => return text.zh.as_deref(),
        _ => None,
    };
    written.filter(|text| !text.contains(is_han))
}

/// A text whose language nobody has stated.
fn plain(text: &str) -> LocalText {
    LocalText {
        en: Some(text.to_owned()),
        ..LocalText::default()
    }
}

/// The paragraphs of the fallback language (English, else German, else Chinese), each with its counterparts. A language
/// with fewer paragraphs repeats its last one, so that it does not count as untranslated.
fn paragraphs(text: &PassportText) -> Vec<LocalText> {
    let shown = [&text.en, &text.de, &text.zh]
        .into_iter()
        .find(|paragraphs| !paragraphs.is_empty());
    let at = |paragraphs: &[String], position: usize| paragraphs.get(position).or(paragraphs.last()).cloned();
    let local = |position| LocalText {
        en: at(&text.en, position),
        zh: at(&text.zh, position),
        de: at(&text.de, position),
    };
    (0..shown.map_or(0, Vec::len)).map(local).collect()
}

fn texts_of(goods: &AttestedGoods) -> Vec<(Kind, LocalText)> {
    let mut texts = vec![(Kind::Name, goods.name.clone())];
    texts.extend(goods.description.clone().map(|text| (Kind::About, text)));
    texts.extend(
        goods
            .materials
            .iter()
            .filter_map(|one| Some((Kind::Material, one.name.clone()?))),
    );
    for publication in goods.publications.iter().filter(|one| one.material.is_none()) {
        if let Some((_, PublishedContent { content, .. })) = publications::attested(publication) {
            texts.extend(
                paragraphs(&content.warnings)
                    .into_iter()
                    .map(|text| (Kind::Warning, text)),
            );
            texts.extend(paragraphs(&content.about).into_iter().map(|text| (Kind::About, text)));
        }
        for row in publications::attested::<PublicRows>(publication)
            .into_iter()
            .flat_map(|(_, rows)| rows.0.into_values())
        {
            let value = match &row.value {
                Some(text) if row.r#type == AttributeType::Text => Some(plain(text)),
                _ => None,
            };
            let all = [row.label].into_iter().chain(value).chain(row.choices.into_values());
            texts.extend(all.map(|text| (Kind::DataSheet, text)));
        }
    }
    texts
}

/// The texts of a passport, the most important first.
fn phrases(facts: &AttestedFacts, tables: &BTreeMap<String, Translations>) -> Vec<PassportPhrase> {
    let recalls = facts
        .notices
        .iter()
        .flat_map(|notice| [&notice.instruction, &notice.reason]);
    let mut texts = Vec::from_iter(recalls.flatten().map(|text| (Kind::Recall, text.clone())));
    texts.extend(facts.goods.iter().flat_map(texts_of));
    texts.order_by_key(|(kind, _)| *kind);
    let mut seen = BTreeSet::new();
    let mut phrases = Vec::new();
    for (kind, text) in texts {
        let Some(source) = text.en.as_ref().or(text.de.as_ref()).or(text.zh.as_ref()) else {
            continue;
        };
        let id: String = Hash::of(source.as_bytes()).to_string().chars().take(16).collect();
        if seen.insert(id.clone()) {
            let translations = tables
                .iter()
                .filter_map(|(language, table)| Some((language.clone(), table.0.get(&id)?.clone())))
                .collect();
            phrases.push(PassportPhrase {
                id,
                kind,
                text,
                translations,
            });
        }
    }
    phrases
}

fn is_readable_in(phrase: &PassportPhrase, language: &str) -> bool {
    let is_written_in = |language: &str| written_in(&phrase.text, language).is_some();
    if phrase.translations.contains_key(language) || is_written_in(language) {
        return true;
    }
    // A data sheet's templates come translated. The firm's own rows need a translation only if they are all Chinese
    // and the reader is not.
    phrase.kind == Kind::DataSheet && (language == "zh" || is_written_in("en") || is_written_in("de"))
}

/// The texts that each language lacks. Languages that lack the same texts form one group.
fn untranslated(phrases: &[PassportPhrase], tables: &BTreeMap<String, Translations>) -> Vec<Untranslated> {
    let further = tables
        .keys()
        .map(String::as_str)
        .filter(|language| !PAGE_LANGUAGES.contains(language));
    let mut groups: Vec<Untranslated> = Vec::new();
    for language in PAGE_LANGUAGES.into_iter().chain(further) {
        let lacking = phrases.iter().filter(|phrase| !is_readable_in(phrase, language));
        let texts = Vec::from_iter(lacking.map(|phrase| phrase.text.clone()));
        match groups.iter_mut().find(|group| group.texts == texts) {
            Some(group) => group.languages.push(language.to_owned()),
            None if texts.is_empty() => {}
            None => groups.push(Untranslated {
                languages: vec![language.to_owned()],
                texts,
            }),
        }
    }
    groups
}

/// The goods whose passport shows the subject, and the holder of their translations: our product, or else the goods.
fn holder(workspace: &Workspace, subject: &str) -> Result<(Subject, Subject)> {
    let goods = page_goods(workspace, our_goods(workspace, subject)?)?;
    let holder = own_product(workspace, &goods)?.unwrap_or_else(|| goods.clone());
    Ok((goods, holder))
}

pub(super) fn read(workspace: &Workspace, subject: &str) -> Result<PassportTranslations> {
    let (goods, holder) = holder(workspace, subject)?;
    let tables = publications::read::<Translations>(workspace, &holder)?;
    let (_, facts) = public_evidence(workspace, &goods)?;
    let phrases = phrases(&facts, &tables);
    Ok(PassportTranslations {
        untranslated: untranslated(&phrases, &tables),
        phrases,
    })
}

/// Signs translations by the ids of their sources. An empty one is removed, and the others stay.
pub(super) fn save(
    workspace: &Workspace,
    subject: &str,
    language: &str,
    texts: BTreeMap<String, String>,
) -> Result<SignResult> {
    // An ISO 639 code, such as `fr`. It becomes the key of the publication.
    if !(2..=3).contains(&language.len()) || !language.bytes().all(|byte| byte.is_ascii_lowercase()) {
        return Err(ErrorCode::PassportLanguage.at("language").with("value", language));
    }
    let (_, holder) = holder(workspace, subject)?;
    let Translations(mut table) = publications::read(workspace, &holder)?
        .remove(language)
        .unwrap_or_default();
    table.extend(texts.into_iter().map(|(id, text)| (id, single_line(&text))));
    table.retain(|_, text| !text.is_empty());
    let bytes =
        ledger::canonical::to_bytes(&table).map_err(|error| ErrorCode::BadText.at("texts").with("what", error))?;
    if bytes.len() > MAX_BYTES {
        return Err(ErrorCode::PassportTranslationsLong
            .at("texts")
            .with("size", MAX_BYTES / 1024));
    }
    let table = (!table.is_empty()).then_some(Translations(table));
    sign_changes(workspace, vec![publications::change(&holder, language, table.as_ref())])
}
