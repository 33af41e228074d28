//! A count in progress. It is stored as a draft, so Home lists it and its photos outlast a restart. A *mark* is the
//! code on a package, and an *item* is a unit with a serial number. A scanned package or item that does not belong to
//! the shipment is *foreign*.

use super::expected::Expected;
use super::types::{CountEntry, CountOf, CountProgress, PackageCondition};
use base::convert::saturating_u32;
use base::error::{Result, UserError};
use base::replies::Draft;
use ledger::{Hash, Subject};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use systems::view::ShipmentView;
use workspace::local::drafts;
use workspace::open_ledger::Workspace;

/// Missing marks and newest entries in a reply.
const SHOWN: usize = 12;
/// Earlier damaged or foreign entries in a reply.
const FINDINGS_SHOWN: usize = 200;

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Count {
    /// The id of its draft.
    #[serde(skip)]
    pub(super) id: String,
    #[serde(skip)]
    pub(super) is_stored: bool,
    #[serde(skip)]
    /// It only builds pallets, and ends in no receipt.
    pub(super) is_repacking: bool,
    /// Oldest first.
    pub(super) entries: Vec<CountEntry>,
    /// A list of marks that replaces the shipment's own.
    pub(super) pasted: Vec<String>,
    /// The pallet that scans go on.
    pub(super) pallet: Option<u32>,
    pub(super) form: Value,
    /// The attached files. Every draft stores them under this name.
    pub(super) attached: Value,
}

pub(super) fn tally<T>(all: impl Iterator<Item = T>) -> u32 {
    saturating_u32(all.count() as u64)
}

impl Count {
    pub(super) fn load(workspace: &Workspace, of: &CountOf) -> Result<Self> {
        let is_repacking = of.repack.unwrap_or_default();
        // The parties of the sample share one store.
        let name = format!("{} {} {is_repacking}", workspace.party(), of.shipment);
        // Our former party, if we had one, is hashed, so that the count keeps its draft when the firm moves.
        let id = Hash::of(workspace::alias::as_before(workspace, &name)?.as_bytes()).to_string();
        let stored = workspace.local_store.get(drafts::NAMESPACE, &id)?;
        let form = stored.and_then(|mut draft| draft.get_mut("form").map(Value::take));
        let count: Option<Self> = form
            .map(base::json::from_value)
            .transpose()
            .map_err(UserError::bad_reply)?;
        Ok(Self {
            id,
            is_stored: count.is_some(),
            is_repacking,
            ..count.unwrap_or_default()
        })
    }

    pub(super) fn save(&self, workspace: &Workspace, shipment: &ShipmentView) -> Result<()> {
        let mut form = json!(self);
        form["about"] = json!(shipment.subject);
        form["values"] = json!({ "number": shipment.number });
        let draft = Draft {
            id: self.id.clone(),
            kind: if self.is_repacking { "repacking" } else { "receipt" }.to_owned(),
            form,
            changed: workspace.clock.now().to_string(),
        };
        workspace.local_store.put(drafts::NAMESPACE, &self.id, &json!(draft))?;
        // The event makes the screens read again, which is too much for each scan.
        if !self.is_stored {
            workspace.listeners.emit_session_changed();
        }
        Ok(())
    }

    fn own(&self) -> impl Iterator<Item = &CountEntry> {
        let entries = self.entries.iter();
        entries.filter(|entry| entry.condition != PackageCondition::Foreign)
    }

    /// The scanned packages of the shipment.
    pub(super) fn packages(&self) -> impl Iterator<Item = &CountEntry> {
        self.own().filter(|entry| entry.item.is_none())
    }

    /// The scanned items of the shipment.
    pub(super) fn items(&self) -> impl Iterator<Item = &CountEntry> {
        self.own().filter(|entry| entry.item.is_some())
    }

    /// The known marks that are not scanned.
    pub(super) fn missing<'a>(&self, expected: &'a Expected) -> Vec<&'a String> {
        let scanned: BTreeSet<&String> = self.packages().map(|entry| &entry.mark).collect();
        expected.marks.iter().filter(|mark| !scanned.contains(mark)).collect()
    }

    /// The marks that were put on each pallet.
    pub(super) fn pallets(&self) -> BTreeMap<u32, Vec<String>> {
        let mut pallets: BTreeMap<u32, Vec<String>> = BTreeMap::new();
        for entry in self.packages() {
            if let Some(number) = entry.pallet {
                pallets.entry(number).or_default().push(entry.mark.clone());
            }
        }
        pallets
    }

    pub(super) fn progress(&self, expected: &Expected) -> CountProgress {
        let missing = self.missing(expected);
        let newest = self.entries.iter().rev();
        let findings = newest.clone().skip(SHOWN);
        let findings = findings.filter(|entry| entry.condition != PackageCondition::Good);
        let pallets = self.pallets().into_iter();
        CountProgress {
            expected: expected.packages,
            counted: tally(self.packages()),
            items: tally(self.items()),
            missing: tally(missing.iter()),
            missing_marks: missing.into_iter().take(SHOWN).cloned().collect(),
            knows_marks: expected.knows_marks(),
            entries: newest
                .take(SHOWN)
                .chain(findings.take(FINDINGS_SHOWN))
                .cloned()
                .collect(),
            pallet: self.pallet,
            pallets: pallets.map(|(number, marks)| (number, tally(marks.iter()))).collect(),
        }
    }

    /// Removes all entries of the latest scan, which may be a whole pallet.
    pub(super) fn undo(&mut self) {
        let latest = self.entries.last().map(|entry| entry.scan);
        self.entries.retain(|entry| Some(entry.scan) != latest);
    }

    /// Without a condition, the entry is removed.
    pub(super) fn set_condition(&mut self, mark: &str, item: Option<&Subject>, condition: Option<PackageCondition>) {
        self.entries.retain_mut(|entry| {
            if entry.mark != mark || entry.item.as_ref() != item {
                return true;
            }
            entry.condition = condition.unwrap_or_default();
            condition.is_some()
        });
    }

    /// Starts the pallet after the last one that has packages.
    pub(super) fn start_pallet(&mut self, expected: &Expected) {
        let last = self.packages().filter_map(|entry| entry.pallet).max();
        self.pallet = Some(last.unwrap_or(0).max(expected.last_pallet).saturating_add(1));
    }

    /// Decides anew which of the scanned packages are foreign, after the list of marks has changed.
    pub(super) fn match_marks(&mut self, expected: &Expected) {
        for entry in self.entries.iter_mut().filter(|entry| entry.item.is_none()) {
            match expected.find(&entry.mark).first() {
                Some(mark) if entry.condition == PackageCondition::Foreign => {
                    entry.mark.clone_from(mark);
                    entry.condition = PackageCondition::Good;
                }
                Some(mark) => entry.mark.clone_from(mark),
                // An unlisted mark is foreign only if the list covers every package.
                None if expected.knows_marks() => entry.condition = PackageCondition::Foreign,
                None => {}
            }
        }
    }
}
