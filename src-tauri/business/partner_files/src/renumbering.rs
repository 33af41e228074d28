//! Moves the links of a lot or shipment to the one that replaces it under a new number. The number is part of a
//! subject, so a corrected number makes a new subject, which partners' files would not find. A *thread* is the hash by
//! which all ledgers know a shipment.

use super::links::{Links, Target};
use base::error::Result;
use goods::supply_chain::foreign_keys::{foreign_key, own_subject};
use goods::supply_chain::receiving::inbound::ArrivesIn;
use goods::supply_chain::suppliers::Deliveries;
use ledger::{Hash, Subject};
use systems::{Payload, SubjectType};
use trade::purchases::expected::advised_lots;
use workspace::hooks::traits::CorrectionHooks;
use workspace::open_ledger::Workspace;
use workspace::records::details::{self, Change};
use workspace::signing::plan::{Plan, Step};

/// Keeps partners' files and recalls finding what was renumbered.
pub struct Renumbering;

impl CorrectionHooks for Renumbering {
    fn complete_correction(&self, correction: &mut Plan) -> Result<()> {
        let Some(target) = correction.target.filter(|_| correction.is_replaced) else {
            return Ok(());
        };
        let workspace = correction.after();
        let replaced = Step::read(workspace, &target)?.payload;
        let numbers = correction
            .added
            .iter()
            .find_map(|step| match (&replaced, &step.payload) {
                (Payload::LotMade(old), Payload::LotMade(new)) => Some((SubjectType::Lot, &old.number, &new.number)),
                // A shipment with another consignee does not inherit the links: for the first consignee it is
                // cancelled.
                (Payload::ShipmentPlanned(old), Payload::ShipmentPlanned(new)) if old.consignee == new.consignee => {
                    Some((SubjectType::Shipment, &old.number, &new.number))
                }
                _ => None,
            });
        let Some((subject_type, old, new)) = numbers.filter(|(_, old, new)| old != new) else {
            return Ok(());
        };
        let old = own_subject(workspace, subject_type, old)?;
        let new = own_subject(workspace, subject_type, new)?;
        let links = Links::read(correction.before(), &old)?;
        if links.by.is_empty() {
            return Ok(());
        }
        let mut changes = match subject_type {
            SubjectType::Lot => move_lot(correction.before(), &old, &new, &links),
            _ => move_shipment(correction.before(), &old, &new, links.clone()),
        }?;
        // A new thread keeps a later document under the old number from being mistaken for this one.
        let unlinked = Links {
            thread: Some(Hash::of(target.as_bytes())),
            ..Links::default()
        };
        changes.push(details::change(workspace, &old, &unlinked)?);
        correction.add(changes).map(drop)
    }
}

fn move_lot(workspace: &Workspace, old: &Subject, new: &Subject, links: &Links) -> Result<Vec<Change>> {
    let mut changes = vec![details::change(workspace, new, links)?];
    if let Some(shipment) = details::read::<ArrivesIn>(workspace, old)? {
        changes.push(details::change(workspace, new, &shipment)?);
    }
    for (partner, link) in &links.by {
        let Some(theirs) = &link.theirs else { continue };
        let (key, mut deliveries) = Deliveries::read(workspace, partner, theirs)?;
        for ours in deliveries.0.values_mut().filter(|ours| **ours == *old) {
            ours.clone_from(new);
        }
        changes.push(details::change(workspace, &key, &deliveries)?);
    }
    Ok(changes)
}

fn move_shipment(workspace: &Workspace, old: &Subject, new: &Subject, mut links: Links) -> Result<Vec<Change>> {
    let thread = *links.thread.get_or_insert(super::aliases::thread(workspace, old)?);
    let mut changes = vec![details::change(workspace, new, &links)?];
    let known = links
        .by
        .iter()
        .flat_map(|(partner, link)| link.with_further().map(move |one| (partner, one)))
        .filter_map(|(partner, link)| Some(format!("{partner} {}", link.theirs.as_ref()?)));
    for id in known.chain([thread.to_string()]) {
        let key = foreign_key(workspace, &id)?;
        changes.push(details::change(workspace, &key, &Target(new.clone()))?);
    }
    for lot in advised_lots(workspace, old)? {
        if details::read::<ArrivesIn>(workspace, &lot)?.is_some() {
            changes.push(details::change(workspace, &lot, &ArrivesIn(new.clone()))?);
        }
    }
    Ok(changes)
}
