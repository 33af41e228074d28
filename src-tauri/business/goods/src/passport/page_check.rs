//! Checks that a passport file has not been edited: its page is today's or a release's, and its data is signed by the
//! owner of the goods or follows from its evidence.

use super::notices;
use super::page_file::{self, PageParts, PagePlace};
use super::page_signature::PageSignature;
use super::released_pages::{self, PageForm};
use super::types::PageMatch;
use crate::labels::address::{self, parse_base_url};
use crate::supply_chain::former_labels;
use crate::supply_chain::serial_numbers::list::{self, LeafProof};
use base::convert::decode_base64;
use ledger::Hash;
use ledger::disclosure::Disclosure;
use serde::{Deserialize, Serialize};
use serde_json::json;
use serde_json::value::RawValue;
use std::collections::BTreeMap;
use systems::projection::AttestedFacts;
use systems::shared::goods::LocalText;
use systems::supply_chain::records::serial_id;

/// The members that the data of any release has, in the order in which they are written.
#[derive(Serialize, Deserialize)]
struct WrittenData {
    evidence: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    notices: Vec<String>,
    base_url: Option<String>,
    url: Option<String>,
    picture: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    places: Option<BTreeMap<String, PagePlace>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    headings: Option<BTreeMap<String, LocalText>>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    former_numbers: Vec<String>,
    serial: Option<String>,
    proofs: Vec<LeafProof>,
    #[serde(skip_serializing_if = "Option::is_none")]
    unit_sheets: Option<String>,
    has_list_files: bool,
    has_item_files: bool,
    server: Option<Box<RawValue>>,
}

impl WrittenData {
    /// `None` unless Sealroad would write just this text.
    fn parse(text: &str) -> Option<Self> {
        let data = serde_json::from_str(text).ok()?;
        (page_file::script_json(&data).ok()? == text).then_some(data)
    }

    /// Whether the evidence has the hashes of the picture and of the unit's values.
    fn has_signed_files(&self, facts: &AttestedFacts) -> bool {
        let published = json!(Vec::from_iter(facts.goods.iter().map(|goods| &goods.publications))).to_string();
        let is_signed = |file: &[u8]| file.is_empty() || published.contains(&Hash::of(file).to_string());
        decode_base64(&self.picture, "picture").is_ok_and(|picture| is_signed(&picture))
            && is_signed(self.unit_sheets.as_deref().unwrap_or_default().as_bytes())
    }

    /// Whether it has the gazetteer's and the tariff's names if its form has names in the data, and otherwise none.
    fn has_true_names(&self, form: PageForm) -> bool {
        let (Some(places), Some(headings)) = (&self.places, &self.headings) else {
            return form != PageForm::NamesInData && self.places.is_none() && self.headings.is_none();
        };
        form == PageForm::NamesInData
            && (places.iter()).all(|(code, place)| page_file::place(code).as_ref() == Some(place))
            && (headings.iter()).all(|(hs, heading)| page_file::heading(hs).as_ref() == Some(heading))
    }

    /// Whether its proofs, if any, prove its serial number.
    fn has_sound_proofs(&self, facts: &AttestedFacts) -> bool {
        let proves = |serial: &String| {
            facts.goods.iter().any(|lot| {
                let id = serial_id(&lot.subject, serial);
                former_labels::attested_series(lot).iter().any(|made| {
                    let verify = |root| list::verify(root, made.series.count, &id, &self.proofs);
                    made.series.root.as_ref().and_then(verify) == Some(true)
                })
            })
        };
        self.proofs.is_empty() || self.serial.as_ref().is_some_and(proves)
    }

    /// Whether its address, if any, is that of its goods under its base URL.
    fn has_own_address(&self, evidence: &Disclosure, facts: &AttestedFacts) -> bool {
        let Some(base_url) = &self.base_url else {
            return self.url.is_none();
        };
        let urls = address::attested_urls(facts, &evidence.statement.about, base_url, self.serial.as_deref());
        parse_base_url(base_url).is_ok_and(|parsed| parsed == *base_url)
            && self.url.as_ref().is_none_or(|url| urls.contains(url))
    }

    /// For data without a signature.
    fn follows_from(&self, evidence: &Disclosure, facts: &AttestedFacts, form: PageForm) -> bool {
        (form != PageForm::Signed || self.url.is_none())
            && self.has_own_address(evidence, facts)
            && self.has_signed_files(facts)
            && self.has_sound_proofs(facts)
            && notices::are_signed(&self.notices)
    }
}

/// Mail and FTP may change a file's line ends, and an editor its last one.
fn with_plain_line_ends(html: &str) -> String {
    html.replace("\r\n", "\n").trim_end_matches('\n').to_owned()
}

/// `None` if the file was edited.
fn origin(html: &str) -> Option<PageMatch> {
    let parts = PageParts::of(html)?;
    let is_todays = page_file::template().is_ok_and(|template| with_plain_line_ends(&template) == parts.template);
    let (form, origin) = if is_todays {
        (PageForm::Signed, PageMatch::Same)
    } else {
        (released_pages::form_of(&parts.template)?, PageMatch::OtherProgram)
    };
    let data = WrittenData::parse(parts.data)?;
    let evidence = Disclosure::parse(data.evidence.as_bytes()).ok()?;
    let facts = AttestedFacts::of(&evidence.statement).unwrap_or_default();
    let signature = parts.signature.filter(|_| form == PageForm::Signed);
    let signature: Option<PageSignature> = signature.and_then(|text| serde_json::from_str(text).ok());
    let expected = match form {
        PageForm::NamesInData => page_file::with_data(&parts.template, parts.data),
        _ => page_file::assemble(&parts.template, &facts, parts.data, signature.as_ref()),
    };
    let is_vouched = match &signature {
        Some(signature) => signature.is_valid(&evidence, parts.data),
        None => data.follows_from(&evidence, &facts, form),
    };
    (is_vouched && data.has_true_names(form) && expected.ok()? == html).then_some(origin)
}

/// Compares a file with the page that this program, or a release, makes of its evidence.
pub(crate) fn compare(html: &str) -> PageMatch {
    origin(&with_plain_line_ends(html)).unwrap_or(PageMatch::Edited)
}

/// The address in a file of an earlier release that did not sign it.
pub(crate) fn unsigned_url(html: &str) -> Option<String> {
    let parts = PageParts::of(html).filter(|parts| parts.signature.is_none())?;
    WrittenData::parse(parts.data)?.url
}
