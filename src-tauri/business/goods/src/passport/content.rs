//! Reads and signs what the owner adds to a product's passport: texts, contacts and a picture.
//!
//! Texts and contacts are a publication, which is part of the product's public evidence. The picture is a sealed
//! detail, and the publication holds its hash.

use super::types::{PassportContact, PassportContent, PassportText};
use crate::publications::{self, Publication, single_line};
use crate::supply_chain::goods::our_goods;
use base::convert::{any_language, decode_base64};
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use systems::shared::annotation::Annotation;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::firm_data::namespaces::PASSPORT_DEFAULTS;
use workspace::open_ledger::Workspace;
use workspace::query::{names, views};
use workspace::records::details::{self, Change, Details, DetailsReader, Merge, MergeRules, parse_merged};
use workspace::records::private::read_private_field;
use workspace::records::shape::Shape;
use workspace::signing::review::sign_changes;
use workspace::signing::types::SignResult;

/// Keeps the page quick to load on a phone.
const MAX_PICTURE_BYTES: usize = 200 * 1024;
/// Maximum characters of a text in one language.
const MAX_TEXT: usize = 1_200;
/// Maximum characters of each field of a contact.
const MAX_CONTACT: usize = 300;

/// What the owner has published for a product's passport.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PublishedContent {
    #[serde(flatten)]
    pub content: PassportContent,
    /// The SHA-256 of the picture, which is too large for the ledger.
    #[serde(default)]
    pub picture: Option<Hash>,
}

impl Publication for PublishedContent {
    const TOPIC: &'static str = "passport";
    // Two colleagues' edits merge field by field, with `about` and `warnings` as translated texts. A conflict shows the
    // picture as "…", since its hash would tell the user nothing.
    const MERGE: Merge = Merge::Custom(&MergeRules {
        changes: Some(publish_merged),
        readable: |field, value| {
            if field == "picture" && !value.is_null() {
                json!("…")
            } else {
                value.clone()
            }
        },
        ..MergeRules::of(Shape::Group(&[
            ("about", Shape::TRANSLATED),
            ("warnings", Shape::TRANSLATED),
        ]))
    });
}

/// The records that publish the result of merging two colleagues' edits.
fn publish_merged(workspace: &Workspace, product: &Subject, merged: &Value) -> Result<Vec<Change>> {
    let content: Option<PublishedContent> = parse_merged(merged)?;
    let mut changes = Vec::from_iter(restore_picture(workspace, product, &merged["picture"])?);
    changes.push(publications::change(product, "", content.as_ref()));
    Ok(changes)
}

/// The record that brings back the picture whose hash a passport names, unless that is the current one.
fn restore_picture(workspace: &Workspace, product: &Subject, hash: &Value) -> Result<Option<Change>> {
    let is_named = |base64: &str| -> Result<bool> {
        let bytes = decode_base64(base64, "picture")?;
        Ok(json!((!bytes.is_empty()).then(|| Hash::of(&bytes))) == *hash)
    };
    if is_named(&picture(workspace, Some(product))?)? {
        return Ok(None);
    }
    for record in DetailsReader::new(workspace)?.versions::<Picture>(product)? {
        if let Some(picture) = read_private_field::<Picture>(workspace, &record, Picture::NAME)?
            && is_named(&picture.base64)?
        {
            return details::change(workspace, product, &picture).map(Some);
        }
    }
    // No version has the picture: either it has not reached this computer, or the passport names none.
    if !hash.is_null() {
        return Err(ErrorCode::DetailsNotHere.into());
    }
    details::change(workspace, product, &Picture { base64: String::new() }).map(Some)
}

#[derive(Serialize, Deserialize)]
pub struct Picture {
    base64: String,
}

impl Details for Picture {
    const NAME: &'static str = "passport_picture";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    // A merged passport brings back the picture that it names.
    const MERGE: Merge = Merge::Latest;
}

/// The content of a product, if any was saved.
pub fn read(workspace: &Workspace, product: &Subject) -> Result<Option<PublishedContent>> {
    Ok(publications::read(workspace, product)?.remove(""))
}

/// The picture of one of our products, base64; empty if it has none.
pub fn picture(workspace: &Workspace, product: Option<&Subject>) -> Result<String> {
    let Some(product) = product else {
        return Ok(String::new());
    };
    let stored = details::read::<Picture>(workspace, product)?;
    Ok(stored.map(|picture| picture.base64).unwrap_or_default())
}

/// Prefills the form of a product without saved content: with the contacts saved last, or else with our profile.
pub fn proposal(workspace: &Workspace) -> Result<PassportContent> {
    let stored = workspace.local_store.get(PASSPORT_DEFAULTS, "contacts")?;
    if let Some(contacts) = stored.and_then(|stored| base::json::from_value(stored).ok()) {
        return Ok(contacts);
    }
    let us = workspace.party();
    let view = views::party_view(workspace, &Subject::party(&us))?;
    let maker = PassportContact {
        name: any_language(&names::party_name(workspace, &us)?).to_owned(),
        address: view.and_then(|view| view.profile.address).unwrap_or_default(),
        online: String::new(),
    };
    Ok(PassportContent {
        maker,
        ..PassportContent::default()
    })
}

/// Refuses a text that is too long, or that has characters which the ledger does not accept.
fn check(field: &str, text: &str, most: usize) -> Result<()> {
    ledger::canonical::to_bytes(&text).map_err(|error| ErrorCode::BadText.at(field).with("what", error))?;
    let length = text.chars().count();
    if length > most {
        let error = ErrorCode::PassportTextLong.at(field);
        return Err(error.with("value", length).with("expected", most));
    }
    Ok(())
}

fn clean_text(field: &str, text: &PassportText) -> Result<PassportText> {
    let clean = |language: &str, paragraphs: &[String]| -> Result<Vec<String>> {
        let lines = paragraphs.iter().flat_map(|paragraph| paragraph.lines());
        let lines: Vec<String> = lines.map(single_line).filter(|line| !line.is_empty()).collect();
        check(&format!("{field}.{language}"), &lines.join(" "), MAX_TEXT)?;
        Ok(lines)
    };
    Ok(PassportText {
        en: clean("en", &text.en)?,
        zh: clean("zh", &text.zh)?,
        de: clean("de", &text.de)?,
    })
}

fn clean_contact(field: &str, contact: &PassportContact) -> Result<PassportContact> {
    let clean = |member: &str, text: &str| {
        let line = single_line(text);
        check(&format!("{field}.{member}"), &line, MAX_CONTACT).map(|()| line)
    };
    Ok(PassportContact {
        name: clean("name", &contact.name)?,
        address: clean("address", &contact.address)?,
        online: clean("online", &contact.online)?,
    })
}

/// Checks and signs the content of a product. Without `new_picture` the picture stays; an empty one removes it.
pub fn save(
    workspace: &Workspace,
    product: &str,
    content: &PassportContent,
    new_picture: Option<String>,
) -> Result<SignResult> {
    let product = our_goods(workspace, product)?;
    if !product.is_a(SubjectType::Product) {
        return Err(ErrorCode::BadSubject.at("product").with("value", product));
    }
    let stored = picture(workspace, Some(&product))?;
    let base64 = new_picture.unwrap_or_else(|| stored.clone());
    let bytes = decode_base64(&base64, "picture")?;
    if !bytes.is_empty() && (bytes.len() > MAX_PICTURE_BYTES || node::picture_type(&bytes).is_none()) {
        let error = ErrorCode::PassportPicture.at("picture");
        return Err(error.with("size", MAX_PICTURE_BYTES / 1024));
    }
    let published = PublishedContent {
        content: PassportContent {
            about: clean_text("about", &content.about)?,
            warnings: clean_text("warnings", &content.warnings)?,
            maker: clean_contact("maker", &content.maker)?,
            responsible: clean_contact("responsible", &content.responsible)?,
        },
        picture: (!bytes.is_empty()).then(|| Hash::of(&bytes)),
    };
    let mut changes = Vec::new();
    if base64 != stored {
        changes.push(details::change(workspace, &product, &Picture { base64 })?);
    }
    if read(workspace, &product)?.as_ref() != Some(&published) {
        changes.push(publications::change(&product, "", Some(&published)));
    }
    if changes.is_empty() {
        return Ok(SignResult { records: Vec::new() });
    }
    let signed = sign_changes(workspace, changes)?;
    let contacts = json!({ "maker": published.content.maker, "responsible": published.content.responsible });
    workspace.local_store.put(PASSPORT_DEFAULTS, "contacts", &contacts)?;
    Ok(signed)
}
