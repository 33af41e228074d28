//! Checks goods against a market's rules, and keeps suppliers' claims and service tickets.
//!
//! This file signs the changes: paper certificates, exemptions, the firm's markets and its own rule pack.

pub mod calls;
pub mod certificate_file;
pub mod claim_types;
pub mod claims;
mod export;
pub(crate) mod home;
mod outline;
pub mod plots;
pub mod query;
mod ticket_types;
pub(crate) mod tickets;
pub mod types;

pub use home::add_home_entries;

use crate::badges::types::CertificateTerms;
use crate::publications;
use crate::supply_chain::goods;
use base::convert::decode_base64;
use base::error::{ErrorCode, Result};
use certificate_file::CertificateFile;
use export::export_claims;
use formats::spelling::spelling_key;
use ledger::{Hash, Subject};
use query::rules::{CustomPack, Exemption};
use systems::{HasSubjectType, SubjectType};
use types::ConformityChange;
use unicode_normalization::UnicodeNormalization as _;
use workspace::notes;
use workspace::open_ledger::Workspace;
use workspace::records::details::{self, Change, Declaration};
use workspace::signing::review;
use workspace::signing::types::SignResult;

/// The types of sealed details and publications that are declared here.
pub const DETAILS: &[Declaration] = &[
    crate::publications::declaration::<claim_types::SupplierFigures>(),
    crate::publications::declaration::<query::claims::ClaimDigest>(),
    Declaration::of::<claim_types::SupplierClaimSet>(),
    crate::publications::declaration::<crate::badges::types::CertificateTerms>(),
    Declaration::of::<query::rules::CustomPack>(),
    Declaration::of::<query::rules::Choices>(),
    Declaration::of::<ticket_types::ServiceTicket>(),
];

/// The most products and lots for which a certificate is entered at once.
const MAX_COVERED: usize = 400;

/// A typed text as one line that can be signed.
fn one_line(text: &str) -> String {
    let words = text.split(|c: char| c.is_whitespace() || c.is_control());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    words.join(" ").nfc().collect()
}

/// Like [`one_line`], for a field of 1 to `most` characters.
fn required(text: &str, most: usize, field: &str) -> Result<String> {
    let line = one_line(text);
    if (1..=most).contains(&line.chars().count()) {
        Ok(line)
    } else {
        Err(ErrorCode::ConformityText.at(field).with("most", most))
    }
}

/// Like [`required`]; an empty text is none.
fn optional(text: Option<&str>, most: usize, field: &str) -> Result<Option<String>> {
    let text = text.filter(|text| !one_line(text).is_empty());
    text.map(|text| required(text, most, field)).transpose()
}

/// One of our products or lots.
fn own_goods(workspace: &Workspace, text: &str) -> Result<Subject> {
    let subject = goods::resolve(workspace, text)?;
    if subject.owner() == Some(workspace.party())
        && matches!(subject.subject_type(), SubjectType::Product | SubjectType::Lot)
    {
        Ok(subject)
    } else {
        Err(ErrorCode::ConformityNotOurs.at("goods"))
    }
}

/// Signs a change to certificates or rules. An exemption without a reason is removed, and a pack without a file
/// restores the built-in rules.
pub(crate) fn change(workspace: &Workspace, change: ConformityChange) -> Result<SignResult> {
    let us = Subject::party(&workspace.party());
    let signed = match change {
        ConformityChange::Certificate {
            goods,
            terms,
            replaces,
            attached,
            is_file_public,
        } => {
            let scans = Scans {
                attached: &attached,
                is_public: is_file_public == Some(true),
            };
            let changes = certificate(workspace, &goods, &terms, replaces.as_deref(), &scans)?;
            let (payloads, private): (Vec<_>, Vec<_>) = changes.into_iter().unzip();
            let prepared = review::review(workspace, &payloads, attached, &private)?;
            return review::sign(workspace, &prepared.review, None);
        }
        ConformityChange::Withdraw { goods, key } => {
            return review::sign_changes(workspace, withdrawal(workspace, &own_goods(workspace, &goods)?, &key)?);
        }
        ConformityChange::Exempt { product, rule, reason } => {
            let (rules, mut choices) = query::rules::load(workspace)?;
            let product = goods::Goods::read(workspace, &goods::resolve(workspace, &product)?)?.product;
            let product = product.to_string();
            choices
                .exemptions
                .retain(|one| one.product != product || one.rule != rule);
            if let Some(reason) = reason {
                if rules.pack.rules.iter().all(|known| known.id != rule) {
                    return Err(ErrorCode::BadCall.at("rule").with("what", rule));
                }
                let reason = required(&reason, 200, "reason")?;
                choices.exemptions.push(Exemption { product, rule, reason });
            }
            details::change(workspace, &us, &choices)?
        }
        ConformityChange::Markets { markets } => {
            let (rules, mut choices) = query::rules::load(workspace)?;
            let known: Vec<String> = rules.pack.markets.into_keys().collect();
            if markets.is_empty() || markets.iter().any(|market| !known.contains(market)) {
                let error = ErrorCode::ConformityMarket.with("value", markets.join(", "));
                return Err(error.with("expected", known.join(", ")));
            }
            choices.markets = known.into_iter().filter(|market| markets.contains(market)).collect();
            details::change(workspace, &us, &choices)?
        }
        ConformityChange::Pack { file } => {
            let pack = file.map(|file| query::rules::parse_pack(&decode_base64(&file, "file")?));
            let pack = pack.transpose()?;
            details::change(workspace, &us, &CustomPack { pack })?
        }
    };
    review::sign_changes(workspace, vec![signed])
}

/// The records that withdraw a certificate and its public file.
fn withdrawal(workspace: &Workspace, goods: &Subject, key: &str) -> Result<Vec<Change>> {
    let mut changes = vec![publications::change::<CertificateTerms>(goods, key, None)];
    if publications::read::<CertificateFile>(workspace, goods)?.contains_key(key) {
        changes.push(publications::change::<CertificateFile>(goods, key, None));
    }
    Ok(changes)
}

/// The files that come with a certificate.
struct Scans<'a> {
    attached: &'a [String],
    is_public: bool,
}

impl Scans<'_> {
    /// The record that publishes or withdraws the scan of the certificate `key`. Without a new attachment, the scan
    /// that is published under the certificate's `former` key is kept.
    fn publish(&self, workspace: &Workspace, goods: &Subject, key: &str, former: &str) -> Result<Option<Change>> {
        let mut published = publications::read::<CertificateFile>(workspace, goods)?;
        if !self.is_public {
            return Ok(published
                .contains_key(key)
                .then(|| publications::change::<CertificateFile>(goods, key, None)));
        }
        let file = match published.remove(former) {
            Some(kept) if self.attached.is_empty() => kept,
            _ => CertificateFile::of(workspace, self.attached)?,
        };
        Ok(Some(publications::change(goods, key, Some(&file))))
    }
}

/// The records that publish a certificate. Its key derives from its terms, so entering it again corrects it.
fn certificate(
    workspace: &Workspace,
    goods: &[String],
    typed: &CertificateTerms,
    replaces: Option<&str>,
    scans: &Scans<'_>,
) -> Result<Vec<Change>> {
    let terms = CertificateTerms {
        standard: required(&typed.standard, 200, "standard")?,
        number: required(&typed.number, 60, "number")?,
        issuer: required(&typed.issuer, 100, "issuer")?,
        ..*typed
    };
    let period = terms.valid_from.zip(terms.valid_until);
    if period.is_some_and(|(from, until)| until < from) {
        return Err(ErrorCode::ConformityDays.at("valid_until"));
    }
    if goods.len() > MAX_COVERED {
        return Err(ErrorCode::ConformityTooMany.at("goods").with("most", MAX_COVERED));
    }
    // The number alone is no key: one report often covers several standards, and a renewal keeps the number.
    let identity = [&terms.number, &terms.issuer, &terms.standard].map(|text| spelling_key(text));
    let identity = format!("{} {:?}", identity.join(" "), terms.valid_from.map(String::from));
    let key = hex::encode(&Hash::of(identity.as_bytes()).as_bytes()[..8]);
    let covered: Vec<Subject> = goods
        .iter()
        .map(|one| own_goods(workspace, one))
        .collect::<Result<_>>()?;
    let first = covered
        .first()
        .ok_or_else(|| ErrorCode::ConformityNotOurs.at("goods"))?;
    let mut changes = Vec::new();
    for about in &covered {
        if let Some(old) = replaces.filter(|old| *old != key) {
            changes.extend(withdrawal(workspace, about, old)?);
        }
        changes.push(publications::change(about, &key, Some(&terms)));
        changes.extend(scans.publish(workspace, about, &key, replaces.unwrap_or(&key))?);
    }
    // The attachments are filed with one note, on the first of the goods.
    if !scans.attached.is_empty() {
        let title = format!("{} {}", terms.standard, terms.number);
        changes.push(notes::note_change(workspace, first, &title, false)?);
    }
    Ok(changes)
}
