//! Verifies a scanned code or a passport file, and adds what its label means: whether the unit was made or is recalled.
//!
//! A *passport* is a web page with embedded evidence about a lot or a single unit. A lot's *series* state its serial
//! numbers, as a range or as the Merkle root of a list.

use super::types::Verdict;
use crate::labels::codes;
use crate::passport::types::PageMatch;
use crate::passport::{notices, page_check};
use crate::serials::warnings::SerialWarnings;
use crate::sightings::label::{self, Findings};
use crate::sightings::types::LabelAnswer;
use crate::supply_chain::former_labels::{self, FormerRecall};
use crate::supply_chain::links;
use crate::supply_chain::serial_numbers::list::{self, LeafProof};
use crate::{publications, verify};
use base::convert::decode_base64;
use base::error::Result;
use ledger::disclosure::Disclosure;
use ledger::{Subject, ids};
use serde::Deserialize;
use serde_json::{Value, json};
use systems::projection::{AttestedFacts, AttestedGoods};
use systems::supply_chain::records::serial_id;
use systems::{HasSubjectType, SubjectType};
use workspace::call::Host;
use workspace::open_ledger::Workspace;

/// What precedes the data in a passport's HTML.
const DATA_START: &str = r#"id="passport-data">"#;

/// The part of a passport's data that can be proved.
#[derive(Deserialize)]
pub struct PassportFile {
    pub evidence: String,
    /// Signed recalls that the evidence does not show yet. They can only add a warning.
    #[serde(default)]
    pub(crate) notices: Vec<String>,
    /// The unit that the page claims to be about. Only the lot's series can prove it.
    serial: Option<String>,
    #[serde(default)]
    proofs: Vec<LeafProof>,
    #[serde(skip)]
    html: String,
}

impl PassportFile {
    /// `None` for any other file.
    pub fn parse(bytes: &[u8]) -> Option<Self> {
        let html = std::str::from_utf8(bytes)
            .ok()
            .filter(|text| text.trim_start().starts_with('<'))?;
        let (_, rest) = html.split_once(DATA_START)?;
        let (data, _) = rest.split_once("</script")?;
        let file: Self = serde_json::from_str(data).ok()?;
        let html = html.to_owned();
        Some(Self { html, ..file })
    }

    pub fn page_match(&self) -> PageMatch {
        page_check::compare(&self.html)
    }

    /// The address for later recalls, if an earlier release has written it without a signature.
    pub fn unsigned_url(&self) -> Option<String> {
        page_check::unsigned_url(&self.html)
    }

    /// Whether a lot has the serial, by its series and the file's proofs.
    fn is_made(&self, lot: &AttestedGoods, serial: &str) -> bool {
        former_labels::attested_series(lot)
            .iter()
            .any(|made| match (&made.series.range, &made.series.root) {
                (Some(range), _) => range.position(serial, made.series.count).is_some(),
                (None, Some(root)) => {
                    let id = serial_id(&lot.subject, serial);
                    list::verify(root, made.series.count, &id, &self.proofs) == Some(true)
                }
                (None, None) => false,
            })
    }

    /// What a scan of the label answers, from evidence that has passed every check. `None` for a product's passport,
    /// which is about no particular goods.
    pub fn answer(&self, is_recalled: bool) -> Option<LabelAnswer> {
        let statement = Disclosure::parse(self.evidence.as_bytes()).ok()?.statement;
        let facts = AttestedFacts::of(&statement).ok()?;
        let find = |subject: &Subject| facts.goods.iter().find(|goods| goods.subject == *subject);
        let goods = find(&statement.about).filter(|goods| !goods.subject.is_a(SubjectType::Product))?;
        let lot = goods.lot.as_ref().and_then(find).unwrap_or(goods);
        let (serial, is_made) = match (goods.subject.subject_type(), &self.serial) {
            // An item has its own record, which proves that it was made.
            (SubjectType::Item, _) => (serial_of_item(goods), true),
            (_, Some(serial)) => (Some(serial.clone()), self.is_made(lot, serial)),
            // The label of a whole lot claims no unit.
            (_, None) => (None, true),
        };
        // Publications inherited from materials are about other goods.
        let own = lot.publications.iter().filter(|one| one.material.is_none());
        // These recalls were issued on a former ledger, whose labels are still in use.
        let mut former = own.clone().filter_map(publications::attested::<FormerRecall>);
        let is_recalled = is_recalled
            || serial
                .as_ref()
                .is_some_and(|serial| former.any(|(_, recall)| recall.serials.contains(serial)));
        let parts = own.filter_map(publications::attested::<SerialWarnings>);
        // Void goods count as never made, unless they are recalled.
        let is_void = goods.void || lot.void;
        let findings = Findings {
            serial: serial.as_deref(),
            is_made: Some(is_made && (is_recalled || !is_void)),
            is_recalled,
            warnings: &parts.map(|(_, part)| part).collect(),
        };
        Some(findings.answer())
    }
}

/// The serial number in an item's subject, which ends in `PRODUCT.SERIAL`.
fn serial_of_item(item: &AttestedGoods) -> Option<String> {
    let local = links::local_part(&item.subject);
    let prefix = item
        .product
        .as_ref()
        .map(|product| format!("{}.", links::local_part(product)));
    let serial = prefix.and_then(|prefix| local.strip_prefix(&prefix));
    serial.or(local.rsplit('.').next()).map(ids::decode)
}

/// The report of a passport that was edited around sound evidence, in the form of any other refusal.
#[must_use]
pub fn edited_page_report() -> Value {
    let reason = "neither this version nor an earlier release writes this file";
    json!({ "verdict": "refused", "network": null, "as_of": null, "first_failed": "page",
        "checks": [{ "name": "page", "passed": false, "reason": reason }], "not_proved": [] })
}

/// Verifies an evidence file, or the evidence in a passport.
pub(crate) fn of_file(host: &dyn Host, file: &str, anchor: Option<&str>, not_before: Option<u32>) -> Result<Verdict> {
    let bytes = decode_base64(file, "file")?;
    let passport = PassportFile::parse(&bytes);
    let evidence = passport
        .as_ref()
        .map_or(bytes.as_slice(), |passport| passport.evidence.as_bytes());
    let mut verdict = verify::verify(&host.trust_store(), evidence, anchor, not_before)?;
    if let Some(passport) = &passport
        && verdict.attested.is_some()
        && let Ok(file) = Disclosure::parse(evidence)
    {
        let added = notices::recalls(&file, &passport.notices);
        verdict.recalls.extend(added.into_iter().map(|(recall, _)| recall));
        verdict.label = passport.answer(!verdict.recalls.is_empty());
    }
    // A file cannot show a later recall, so our ledger is asked too. A file can also be verified without a ledger.
    if verdict.about.is_some()
        && verdict.recalls.is_empty()
        && let Ok(workspace) = host.workspace()
    {
        let serial = verdict.label.as_ref().and_then(|label| label.serial.as_ref());
        verdict.recalled_since = verify::later_recalls::exist(&workspace, evidence, serial)?.then_some(true);
    }
    match passport {
        Some(passport) if verdict.about.is_some() => Ok(with_page_checked(verdict, &passport)),
        _ => Ok(verdict),
    }
}

/// Of an edited passport only the recalls are told, since hiding one may be why it was edited.
fn with_page_checked(verdict: Verdict, passport: &PassportFile) -> Verdict {
    match passport.page_match() {
        PageMatch::Edited => Verdict {
            report: edited_page_report(),
            recalls: verdict.recalls,
            recalled_since: verdict.recalled_since,
            page: Some(PageMatch::Edited),
            ..Verdict::default()
        },
        page => Verdict {
            page: Some(page),
            unsigned_url: passport.unsigned_url(),
            ..verdict
        },
    }
}

/// Verifies a code against our ledger.
pub fn of_code(workspace: &Workspace, code: &str) -> Result<Verdict> {
    let mut verdict = verify::verify_code(workspace, code)?;
    if let Some(scanned) = codes::resolve(workspace, code)?.label {
        verdict.label = Some(label::answer(workspace, &scanned, !verdict.recalls.is_empty())?);
    }
    Ok(verdict)
}
