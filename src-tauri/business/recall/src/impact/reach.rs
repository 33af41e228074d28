//! Walks from the faulty goods to every lot made from them, and collects the items and shipments of all these. Records
//! do not say which part of an output holds a faulty input, so the whole output is affected. A *gap* notes a doubt.

use super::scope::Faulty;
use super::snapshot::Snapshot;
use super::types::GapCode;
use base::error::Result;
use goods::supply_chain::events::links::EventLinks;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use systems::supply_chain::state::LotState;
use systems::{HasSubjectType, SubjectType};
use workspace::query::parallel::read_each;

/// An affected lot.
pub(super) struct ReachedLot {
    /// 0 for a faulty lot; otherwise the fewest processing steps from one.
    pub(super) tier: u32,
    /// None for another firm's lot without a disclosure.
    pub(super) state: Option<LotState>,
    /// False if only `items` are affected.
    pub(super) is_whole: bool,
    /// Its affected items.
    pub(super) items: Vec<Subject>,
}

/// The affected lots, and the shipments that may hold them.
#[derive(Default)]
pub(super) struct Reach {
    pub(super) lots: BTreeMap<Subject, ReachedLot>,
    pub(super) shipments: BTreeSet<Subject>,
    /// The lots whose records name an affected lot of ours as an input, and which so inherit its recall.
    pub(super) inheriting: BTreeSet<Subject>,
    pub(super) gaps: BTreeSet<(GapCode, Subject)>,
    /// What only EPCIS events know.
    pub(super) events: EventLinks,
}

impl Reach {
    /// Adds a lot unless it is voided.
    fn add(&mut self, snapshot: &Snapshot<'_>, subject: &Subject, tier: u32) -> Result<Option<&mut ReachedLot>> {
        let state = snapshot.lot(subject)?;
        if state.as_ref().is_some_and(|lot| lot.void) {
            // The inputs of a voided output still count as used unless the processing was undone.
            if tier > 0 && snapshot.is_ours(subject) && state.is_some_and(|lot| !lot.undone) {
                self.gaps.insert((GapCode::VoidedOutput, subject.clone()));
            }
            return Ok(None);
        }
        Ok(Some(self.lots.entry(subject.clone()).or_insert(ReachedLot {
            tier,
            state,
            is_whole: true,
            items: Vec::new(),
        })))
    }

    /// A doubtful lot needs a person's decision only if the walk has not included it anyway.
    /// It gets one gap at most.
    fn note_doubtful_lots(&mut self, snapshot: &Snapshot<'_>, faulty: &Faulty, seen: &BTreeSet<Subject>) -> Result<()> {
        for lot in faulty.possible.difference(seen) {
            self.gaps.insert((GapCode::PossiblySameLot, lot.clone()));
        }
        for lot in faulty.undecided.difference(seen) {
            if !faulty.possible.contains(lot) && !snapshot.lot(lot)?.is_some_and(|state| state.void) {
                self.gaps.insert((GapCode::MakingUnknown, lot.clone()));
            }
        }
        Ok(())
    }
}

/// Walks breadth-first, so a lot that several paths lead to is visited once, at its lowest tier.
pub(super) fn walk(snapshot: &Snapshot<'_>, faulty: &Faulty) -> Result<Reach> {
    let mut reach = Reach {
        events: EventLinks::load(snapshot.workspace)?,
        ..Reach::default()
    };
    let mut seen = faulty.lots.clone();
    let mut queue: VecDeque<(Subject, u32)> = seen.iter().map(|lot| (lot.clone(), 0)).collect();
    let mut with_items = Vec::new();
    while let Some((subject, tier)) = queue.pop_front() {
        let Some(lot) = reach.add(snapshot, &subject, tier)? else {
            continue;
        };
        let derived = snapshot.derived_from(&subject)?.into_iter();
        let (items, others): (Vec<Subject>, Vec<Subject>) = derived.partition(|next| next.is_a(SubjectType::Item));
        lot.items = items;
        if !lot.items.is_empty() {
            with_items.push(subject.clone());
        }
        for next in others {
            if next.is_a(SubjectType::Shipment) {
                reach.shipments.insert(next);
                continue;
            }
            if snapshot.is_ours(&subject) {
                reach.inheriting.insert(next.clone());
            }
            if seen.insert(next.clone()) {
                queue.push_back((next, tier + 1));
            }
        }
        // An output that only EPCIS events link to its input does not inherit the recall on the ledger.
        for link in reach.events.outputs(&subject) {
            reach.gaps.insert((GapCode::LinkedByEvents, link.to.clone()));
            if seen.insert(link.to.clone()) {
                queue.push_back((link.to.clone(), tier + 1));
            }
        }
    }
    let shipments = read_each(&with_items, |lot| {
        Ok(snapshot.workspace.node.shipments_of_items(lot)?)
    })?;
    reach.shipments.extend(shipments.into_iter().flatten());
    // Single faulty items matter only if their lot is not affected as a whole.
    for (subject, items) in faulty.items.iter().filter(|(lot, _)| !seen.contains(*lot)) {
        if let Some(lot) = reach.add(snapshot, subject, 0)? {
            lot.is_whole = false;
            lot.items = items.iter().cloned().collect();
        }
        for item in items {
            reach.shipments.extend(snapshot.derived_from(item)?);
        }
    }
    reach.note_doubtful_lots(snapshot, faulty, &seen)?;
    Ok(reach)
}
