//! Determines from an exported file's content what it discloses to its reader (decision 0028).

mod efti;
mod json;
mod pdf;

use super::types::{DisclosedFirm, DisclosedGroup, DisclosedQuantity, DisclosedSubject, Disclosure};
use base::convert::{any_language, saturating_u32};
use base::error::Result;
use formats::gs1::label::Label;
use goods::labels::codes;
use ledger::{Subject, SubjectParts};
use std::collections::{BTreeMap, BTreeSet};
use systems::sealed_texts::{SealedText, is_token};
use systems::shared::goods::{LocalText, Place, Quantity};
use systems::shared::places::localised_name;
use systems::shared::state_parts::StoredPlace;
use systems::view::Row;
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// Maximum subjects listed per type; the rest are only counted.
const MAX_LISTED: usize = 50;
/// Identifiers of one class that are looked up in the ledger; the rest are counted by their own numbers.
const MAX_RESOLVED: usize = 200;

/// The subjects found under one number; two firms may use the same number.
#[derive(Default)]
struct NumberedSubjects {
    subjects: BTreeSet<Subject>,
    name: Option<LocalText>,
}

/// Accumulates what a file discloses while it is scanned.
#[derive(Default)]
pub struct DisclosureScan {
    /// Firms that appear by name, keyed by that name.
    named: BTreeMap<String, DisclosedFirm>,
    /// Parties and partners that appear by identifier.
    identified: BTreeSet<Subject>,
    /// By type and number.
    numbered: BTreeMap<String, BTreeMap<String, NumberedSubjects>>,
    /// GS1 Digital Links and EPC URNs, which may resolve to goods that we know.
    links: BTreeSet<String>,
    /// By the number of the goods and the quantity as text.
    quantities: BTreeMap<(String, String), Quantity>,
    /// By name.
    places: BTreeMap<String, LocalText>,
    /// The sealed texts that the file opens, by token.
    texts: BTreeMap<String, SealedText>,
    prices: bool,
    confidential: bool,
}

impl DisclosureScan {
    fn add_firm(&mut self, name: &LocalText, address: bool) {
        let key = any_language(name);
        if key.is_empty() {
            return;
        }
        let workspace = self.named.entry(key.to_owned()).or_insert_with(|| DisclosedFirm {
            name: name.clone(),
            named: true,
            address: false,
        });
        workspace.address |= address;
    }

    fn add_number(&mut self, r#type: &str, number: &str) -> &mut NumberedSubjects {
        let group = self.numbered.entry(r#type.to_owned()).or_default();
        group.entry(number.to_owned()).or_default()
    }

    fn add_quantity(&mut self, number: &str, quantity: &Quantity) {
        if let Some(millionths) = quantity.millionths() {
            let quantity = Quantity::from_millionths(millionths, quantity.unit);
            self.quantities
                .insert((number.to_owned(), quantity.to_string()), quantity);
        }
    }

    fn add_place(&mut self, place: &Place) {
        self.add_place_named(&place.name, place.locode.as_deref());
    }

    fn add_place_named(&mut self, name: &str, locode: Option<&str>) {
        let name = self.texts.get(name).map_or(name, |opened| &opened.text);
        // Of a place that stays sealed, the file discloses at most the town.
        let Some(name) = Some(name).filter(|name| !is_token(name)).or(locode) else {
            return;
        };
        let name = localised_name(&StoredPlace {
            gln: None,
            locode: locode.map(str::to_owned),
            name: name.to_owned(),
        });
        self.places.insert(any_language(&name).to_owned(), name);
    }

    /// Adds a subject whose number appears in the file.
    pub(crate) fn add_subject(&mut self, subject: &Subject) {
        let row = Row::from_subject(subject);
        let r#type = match subject.parts() {
            SubjectParts::Code { scheme: "alliance", .. } => return,
            SubjectParts::Code { scheme: "gs1", code } => {
                self.links.insert(format!("{}{code}", json::DIGITAL_LINK_PREFIX));
                return;
            }
            SubjectParts::Code { .. } => "code",
            SubjectParts::Owned {
                type_name: "party" | "partner",
                ..
            } => {
                self.identified.insert(subject.clone());
                return;
            }
            SubjectParts::Owned { .. } => row.r#type.name(),
        };
        self.add_number(r#type, &row.number).subjects.insert(subject.clone());
    }

    /// Adds a subject whose full identifier appears, which also identifies its owner.
    fn add_identifier(&mut self, subject: &Subject) {
        self.add_subject(subject);
        self.identified.extend(subject.owner().as_ref().map(Subject::party));
    }

    /// Adds the numbers on a label of goods that our ledger does not hold.
    fn add_unknown_label(&mut self, link: &str) {
        let Some(label) = Label::parse(link) else {
            self.add_number("code", link.rsplit(['/', ':']).next().unwrap_or(link));
            return;
        };
        let numbers = [
            ("product", label.gtin().map(|gtin| format!("GTIN {gtin}"))),
            ("lot", label.lot().map(str::to_owned)),
            ("item", label.serial().map(str::to_owned)),
            ("code", label.sscc().map(|sscc| format!("SSCC {sscc}"))),
        ];
        for (r#type, number) in numbers {
            if let Some(number) = number {
                self.add_number(r#type, &number);
            }
        }
    }

    /// The summary; none if nothing was found.
    pub fn finish(mut self, workspace: &Workspace) -> Result<Option<Disclosure>> {
        let mut counts: BTreeMap<String, usize> = BTreeMap::new();
        for link in std::mem::take(&mut self.links) {
            let (class, _) = link.rsplit_once(['/', '.']).unwrap_or_default();
            let count = counts.entry(class.to_owned()).or_default();
            *count += 1;
            if *count > MAX_RESOLVED {
                self.add_unknown_label(&link);
                continue;
            }
            let resolved = codes::resolve(workspace, &link)?;
            match resolved.exact_subject() {
                Some(_) => resolved.known.iter().for_each(|subject| self.add_subject(subject)),
                None => self.add_unknown_label(&link),
            }
        }
        let mut unnamed = Vec::new();
        for subject in &self.identified {
            let name = names::row(workspace, subject)?.name;
            if !self.named.contains_key(any_language(&name)) {
                unnamed.push(DisclosedFirm {
                    name,
                    named: false,
                    address: false,
                });
            }
        }
        let groups = self
            .numbered
            .into_iter()
            .map(|(r#type, found)| disclosed_group(workspace, r#type, found));
        let quantity_count = self.quantities.len() as u64;
        let place_count = self.places.len() as u64;
        let quantities = self.quantities.into_iter().take(MAX_LISTED);
        let disclosure = Disclosure {
            quantities: quantities
                .map(|((number, _), quantity)| DisclosedQuantity { number, quantity })
                .collect(),
            quantity_count: saturating_u32(quantity_count),
            places: self.places.into_values().take(MAX_LISTED).collect(),
            place_count: saturating_u32(place_count),
            firms: self.named.into_values().chain(unnamed).collect(),
            groups: groups.collect::<Result<_, _>>()?,
            prices: self.prices,
            confidential: self.confidential,
        };
        let nothing = disclosure.firms.is_empty() && disclosure.groups.is_empty() && !self.prices && !self.confidential;
        Ok((!nothing).then_some(disclosure))
    }
}

fn disclosed_group(
    workspace: &Workspace,
    r#type: String,
    found: BTreeMap<String, NumberedSubjects>,
) -> Result<DisclosedGroup> {
    let count: usize = found.values().map(|one| one.subjects.len().max(1)).sum();
    let mut first = Vec::new();
    for (number, one) in found.into_iter().take(MAX_LISTED) {
        let name = match (one.name, one.subjects.first()) {
            (Some(name), _) => name,
            (None, Some(subject)) if r#type == "product" => names::row(workspace, subject)?.name,
            _ => LocalText::default(),
        };
        first.push(DisclosedSubject { number, name });
    }
    Ok(DisclosedGroup {
        r#type,
        count: saturating_u32(count as u64),
        first,
    })
}
