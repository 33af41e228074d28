//! What a count is compared with: the shipment's packages and items, and its seals and weight at departure. A *mark* is
//! the code on a package, and an SSCC is the GS1 number on a shipping label.

use super::count::tally;
use super::query;
use base::error::{ErrorCode, Result};
use goods::labels;
use goods::labels::sscc::IssuedSsccs;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::shared::goods::PartyRef;
use systems::view::{ShipmentView, Stage};
use systems::{HasSubjectType, Payload, SubjectType};
use trade::shipments::packing_list;
use trade::shipments::types::PackingList;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::shipments::shipment_view;
use workspace::records::private::read_private_field;

/// Maximum entries of a count, and marks of a pasted list.
pub(super) const MAX_ENTRIES: usize = 10_000;

pub(super) struct Expected {
    pub(super) shipment: Subject,
    pub(super) view: ShipmentView,
    /// How many packages were sent, or are offered to us.
    pub(super) packages: u32,
    /// How many of them we have received with the containers that came first.
    pub(super) counted_before: u32,
    /// The containers that are still under way.
    pub(super) awaited: Vec<String>,
    /// The marks that are known; fewer than the packages if some have none.
    pub(super) marks: Vec<String>,
    /// The pasted list that replaces the shipment's own marks.
    pub(super) pasted: Vec<String>,
    /// For each mark and label, the positions in `marks` of the packages that it stands for.
    codes: BTreeMap<String, Vec<usize>>,
    /// The packed items, each with the mark of its package.
    pub(super) items: BTreeMap<Subject, String>,
    pub(super) seals: Vec<String>,
    pub(super) gross_grams: Option<i64>,
    /// The highest pallet number in use.
    pub(super) last_pallet: u32,
    /// Whether a customer without a key sends it to us, and nothing is recorded as its contents.
    pub(super) is_open_return: bool,
}

/// The entries of a typed or pasted list.
pub(super) fn split_list(text: &str) -> impl Iterator<Item = &str> {
    let entries = text
        .split(['\n', '\r', '\t', ',', ';', '，', '；', '、'])
        .map(str::trim);
    entries.filter(|entry| !entry.is_empty())
}

/// The seals of the latest departure that names any, unless an edit has replaced them since. Otherwise those of the
/// packing, or else the plan's.
fn seals(
    pending: &PendingView<'_>,
    shipment: &Subject,
    view: &ShipmentView,
    list: &PackingList,
) -> Result<Vec<String>> {
    let mut departed: Option<(usize, Vec<String>)> = None;
    let mut imported: Option<String> = None;
    let records = pending.find(shipment)?.map(|found| found.records);
    for decoded in records.unwrap_or_default() {
        let id = decoded.stored.record.id();
        match decoded.payload {
            Payload::Departed(record) if !record.seals.is_empty() => {
                let position = view.movements.iter().position(|moved| moved.record == id.to_string());
                departed = departed.max(position.map(|position| (position, record.seals)));
            }
            Payload::ShipmentPlanned(_) | Payload::ShipmentAmended(_) => {
                let stated = read_private_field::<String>(pending.workspace, &id, "seal")?;
                if stated.as_ref().is_some_and(|text| !text.is_empty()) && stated != imported {
                    departed = None;
                }
                imported = stated.or(imported);
            }
            _ => {}
        }
    }
    let packed: Vec<String> = list
        .containers
        .iter()
        .filter_map(|container| container.seal.clone())
        .collect();
    let texts = match departed {
        Some((_, seals)) => seals,
        None if packed.is_empty() => imported.into_iter().collect(),
        None => packed,
    };
    Ok(texts
        .iter()
        .flat_map(|text| split_list(text))
        .map(str::to_owned)
        .collect())
}

impl Expected {
    pub(super) fn load(workspace: &Workspace, shipment: &Subject, pasted: &[String]) -> Result<Self> {
        let pending = workspace.pending();
        let us = PartyRef::Party(workspace.party());
        let view = shipment_view(&pending, shipment)?;
        // A customer without a key signs no packing, so its return is received while it is only planned.
        let is_open_return = view.stage == Stage::Planned
            && matches!(view.consignor, PartyRef::Partner(_))
            && view.consignee == us
            && view.holder == us;
        if matches!(view.stage, Stage::Planned | Stage::Cancelled) && !is_open_return {
            return Err(ErrorCode::ReceiptNothingSent.with("value", &view.number));
        }
        let list = packing_list(workspace, shipment)?;
        let offered = view.offer.as_ref().filter(|offer| offer.to == us);
        let mut items = BTreeMap::new();
        for package in &view.packages {
            let serialised = package
                .contents
                .iter()
                .filter(|item| item.subject.is_a(SubjectType::Item));
            items.extend(serialised.map(|item| (item.subject.clone(), package.mark.clone())));
        }
        // Our partial receipts, signed while further containers were awaited.
        let mut parts = super::query::receipts(workspace, shipment)?;
        parts.retain(|part| part.party == workspace.party().to_string() && part.receipt.awaited.is_some());
        let mut expected = Self {
            counted_before: parts
                .iter()
                .map(|part| part.receipt.counted)
                .fold(0, u32::saturating_add),
            awaited: crate::freight::delivery::containers_behind(&pending, shipment)?,
            shipment: shipment.clone(),
            packages: offered.map_or(list.totals.packages, |offer| offer.packages),
            marks: Vec::new(),
            pasted: pasted.to_vec(),
            codes: BTreeMap::new(),
            items,
            seals: seals(&pending, shipment, &view, &list)?,
            gross_grams: list.with_pallets.gross_grams,
            last_pallet: tally(list.pallets.iter()),
            is_open_return,
            view,
        };
        expected.add_marks(workspace, &list)?;
        Ok(expected)
    }

    fn add_mark(&mut self, mark: String, label: Option<String>) {
        if !self.codes.contains_key(&mark) {
            for code in label.into_iter().chain([mark.clone()]) {
                self.codes.insert(code, vec![self.marks.len()]);
            }
            self.marks.push(mark);
        }
    }

    /// Fills `marks` from the pasted list, or else from the labels and repacked pallets. Then makes the code of each
    /// pallet stand for the packages on it.
    fn add_marks(&mut self, workspace: &Workspace, list: &PackingList) -> Result<()> {
        let issued = labels::sscc::issued(workspace, &self.view)?;
        for mark in self.pasted.clone() {
            self.add_mark(mark, None);
        }
        if self.pasted.is_empty() {
            for package in labels::sscc::packages(&self.view, &issued) {
                if let Some(mark) = package.mark.or_else(|| package.sscc.clone()) {
                    self.add_mark(mark, package.sscc);
                }
            }
        }
        let repacked = query::pallets(workspace, &self.shipment)?;
        if self.pasted.is_empty() && !self.knows_marks() {
            for mark in repacked.iter().flat_map(|pallet| &pallet.marks) {
                self.add_mark(mark.clone(), None);
            }
        }
        let position = |mark: &String| self.codes.get(mark)?.first().copied();
        let mut pallet_of = BTreeMap::new();
        for range in &list.ranges {
            if let (Some(number), Some(first), Some(last)) =
                (range.pallet, position(&range.first), position(&range.last))
            {
                pallet_of.extend((first..=last).map(|at| (at, number)));
            }
        }
        for pallet in repacked {
            pallet_of.extend(pallet.marks.iter().filter_map(position).map(|at| (at, pallet.number)));
            self.last_pallet = self.last_pallet.max(pallet.number);
        }
        let ssccs: BTreeMap<u32, String> = (1..).zip(labels::sscc::expand(&issued.pallets)).collect();
        for (at, number) in pallet_of {
            let plain = labels::sscc::plain_pallet_code(&self.view, number);
            for code in ssccs.get(&number).cloned().into_iter().chain([plain]) {
                self.codes.entry(code).or_default().push(at);
            }
        }
        Ok(())
    }

    /// If a scanned mark is from one of our labels without an SSCC, the marks of all the shipment's labels.
    pub(super) fn plain_codes(&self, mark: &str) -> Option<Vec<String>> {
        // The labels' codes are only a fallback for a shipment without a full list of marks.
        let is_open = self.pasted.is_empty() && !self.knows_marks() && self.packages as usize <= MAX_ENTRIES;
        if !is_open || !mark.starts_with(&self.view.number) {
            return None;
        }
        let packages = labels::sscc::packages(&self.view, &IssuedSsccs::default());
        let codes = packages.iter().enumerate();
        let marks: Vec<String> = codes
            .map(|(at, one)| labels::sscc::plain_code(&self.view, at, one))
            .collect();
        marks.iter().any(|one| one == mark).then_some(marks)
    }

    /// Whether every package has a known mark. Only then can an unknown code be called foreign.
    pub(super) fn knows_marks(&self) -> bool {
        self.marks.len() >= self.packages as usize
    }

    /// The marks of the packages that a code stands for: one, or all on a pallet.
    pub(super) fn find(&self, code: &str) -> Vec<&String> {
        let found = self.codes.get(code).or_else(|| self.codes.get(&code.to_uppercase()));
        found
            .into_iter()
            .flatten()
            .filter_map(|at| self.marks.get(*at))
            .collect()
    }
}
