//! Reads the goods and shipments that a recall reaches, and notes whether any of them is unconfirmed.

use base::error::{ErrorCode, Result};
use chrono::NaiveDate;
use goods::supply_chain::lots::making::local_day;
use ledger::{Party, Record, Subject};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use systems::logistics::records::Packed;
use systems::logistics::state::{ShipmentState, Stage};
use systems::shared::corrections::void_pairs;
use systems::shared::goods::PartyRef;
use systems::shared::reservation::expand;
use systems::supply_chain::state::LotState;
use systems::{HasSubjectType, KindId, Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::searches;
use workspace::query::{names, rows, twins};
use workspace::records::parts;

/// The ledger as it will be once the outbox is confirmed.
pub(super) struct Snapshot<'a> {
    pub(super) workspace: &'a Workspace,
    pub(super) us: Party,
    pub(super) pending: PendingView<'a>,
    /// The unconfirmed lots and items, by the goods from which they derive. The node's index lacks them.
    derived: BTreeMap<Subject, Vec<Subject>>,
    /// The items that unconfirmed records void. The node's index still has them.
    voided_items: BTreeSet<Subject>,
    has_read_outbox: AtomicBool,
}

/// The first link of a type.
pub(super) fn link(links: &[Subject], subject_type: SubjectType) -> Option<&Subject> {
    links.iter().find(|link| link.is_a(subject_type))
}

impl<'a> Snapshot<'a> {
    pub(super) fn new(workspace: &'a Workspace) -> Result<Self> {
        let pending = workspace.pending();
        // Read the outbox before the index, or a record that is confirmed in between would be in neither.
        let written = pending.written()?;
        // An index that lags would hide affected goods.
        if !rows::catch_up(workspace) {
            return Err(ErrorCode::ImpactNoIndex.into());
        }
        let mut derived: BTreeMap<Subject, Vec<Subject>> = BTreeMap::new();
        let mut voided_items = BTreeSet::new();
        for (subject, entry) in written {
            let mut sources = expand(&entry.state, |part| pending.state(part))?.links;
            match &*entry.state {
                State::Lot(_) => {}
                State::Serial(item) => {
                    if item.void {
                        voided_items.insert(subject.clone());
                    }
                    // An item is reached through its lot, not through its product.
                    sources.retain(|source| source.is_a(SubjectType::Lot));
                }
                _ => continue,
            }
            for source in sources {
                derived.entry(source).or_default().push(subject.clone());
            }
        }
        Ok(Self {
            workspace,
            us: workspace.party(),
            pending,
            derived,
            voided_items,
            has_read_outbox: AtomicBool::new(false),
        })
    }

    /// Whether anything that was read depends on the outbox.
    pub(super) fn is_unconfirmed(&self) -> bool {
        self.has_read_outbox.load(Ordering::Relaxed)
    }

    pub(super) fn is_us(&self, who: &PartyRef) -> bool {
        *who == PartyRef::Party(self.us)
    }

    pub(super) fn is_ours(&self, subject: &Subject) -> bool {
        subject.owner() == Some(self.us)
    }

    /// A subject's state. For goods that another firm withholds, this is what it has disclosed.
    pub(super) fn state(&self, subject: &Subject) -> Result<Option<Arc<State>>> {
        if !self.pending.outbox_of(subject)?.is_empty() && self.pending.entry(subject)?.is_some() {
            self.has_read_outbox.store(true, Ordering::Relaxed);
        }
        self.pending.state(subject)
    }

    pub(super) fn lot(&self, subject: &Subject) -> Result<Option<LotState>> {
        Ok(match self.state(subject)?.as_deref() {
            Some(State::Lot(lot)) => Some(lot.clone()),
            _ => None,
        })
    }

    /// Whether another firm's shipment is addressed to a partner that is linked to us. A shipment that we have also
    /// imported from a file does not count, because our own lots hold its goods.
    fn is_for_us_by_link(&self, shipment: &Subject, consignee: &PartyRef) -> Result<bool> {
        Ok(!self.is_ours(shipment)
            && matches!(consignee, PartyRef::Partner(_))
            && self.is_us(&names::resolve(self.workspace, consignee)?)
            && !twins::is_hidden(self.workspace, shipment)?)
    }

    pub(super) fn shipment(&self, subject: &Subject) -> Result<Option<ShipmentState>> {
        Ok(match self.state(subject)?.as_deref() {
            Some(State::Shipment(shipment)) if self.is_for_us_by_link(subject, &shipment.consignee)? => {
                Some(ShipmentState {
                    consignee: PartyRef::Party(self.us),
                    ..ShipmentState::clone(shipment)
                })
            }
            Some(State::Shipment(shipment)) => Some(ShipmentState::clone(shipment)),
            _ => None,
        })
    }

    /// The subjects of a type that the outbox writes.
    pub(super) fn pending_subjects(&self, subject_type: SubjectType) -> Result<Vec<Subject>> {
        let written = self.pending.written()?.into_iter().map(|(subject, _)| subject);
        Ok(written.filter(|subject| subject.is_a(subject_type)).cloned().collect())
    }

    /// The lots and items made directly from goods, voided items aside, and the confirmed shipments that hold them.
    pub(super) fn derived_from(&self, goods: &Subject) -> Result<Vec<Subject>> {
        let mut found = self.workspace.node.derived_from(goods)?;
        if let Some(more) = self.derived.get(goods) {
            self.has_read_outbox.store(true, Ordering::Relaxed);
            found.extend(more.iter().cloned());
            found.sort();
            found.dedup();
            found.retain(|subject| !self.voided_items.contains(subject));
        }
        Ok(found)
    }

    /// A subject's unvoided records of one kind with their authors, oldest first. A record that closes a reservation
    /// comes without its parts; see `parts::join`.
    pub(super) fn records(&self, subject: &Subject, kind: KindId) -> Result<Vec<(Party, Payload)>> {
        let confirmed =
            searches::of_kinds(self.workspace, subject, &workspace::query::voided::with_voids(&[kind]))?.into_iter();
        let waiting = self.pending.outbox_of(subject)?.iter().cloned();
        let records: Vec<Record> = confirmed.map(|stored| stored.record).chain(waiting).collect();
        // Starting with the voided ids skips those records, as well as one that is both confirmed and in the outbox.
        let mut seen: BTreeSet<_> = void_pairs(subject, records.iter());
        let wanted = records
            .iter()
            .filter(|record| record.kind().as_str() == kind.text() && seen.insert(record.id()));
        let parsed = wanted.map(|record| -> Result<(Party, Payload)> {
            Ok((*record.party(), Payload::parse(record.kind(), record.body_json())?))
        });
        parsed.collect()
    }

    /// The packings of a shipment, with the packages of their reservations.
    pub(super) fn packings(&self, shipment: &Subject) -> Result<Vec<Packed>> {
        let mut found = Vec::new();
        for (_, payload) in self.records(shipment, KindId::Packed)? {
            // The history also has the packings that took from this shipment.
            if matches!(&payload, Payload::Packed(packed) if packed.shipment == *shipment)
                && let Payload::Packed(packed) = parts::join(self.workspace, payload, &[])?
            {
                found.push(packed);
            }
        }
        Ok(found)
    }

    /// The day on which a shipment was delivered.
    pub(super) fn delivered_on(&self, subject: &Subject, shipment: &ShipmentState) -> Result<Option<NaiveDate>> {
        let Some(time) = shipment.last.filter(|_| shipment.stage == Stage::Delivered) else {
            return Ok(None);
        };
        let records = self.records(subject, KindId::Delivered)?;
        let event = records.iter().find_map(|(_, payload)| match payload {
            Payload::Delivered(delivered) => Some(&delivered.at),
            _ => None,
        });
        Ok(Some(local_day(event, time)))
    }
}
