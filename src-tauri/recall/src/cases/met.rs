//! Applies a member's notices to the goods that we took from its files, and joins them with those that came by file.

use super::mail::Notice;
use base::error::Result;
use goods::serials::query::unit_of;
use goods::supply_chain::suppliers::RecalledItems;
use goods::supply_chain::{recall_cases, suppliers};
use ledger::{Party, Subject};
use std::collections::BTreeSet;
use systems::State;
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;
use workspace::query::{names, twins};

/// Our bought-in goods for a line of a notice. A shipment that names our party holds the supplier's lot itself.
pub(super) fn our_goods(
    workspace: &Workspace,
    from: &Party,
    (goods, shipment): (&Subject, &Subject),
    unlocated: &mut BTreeSet<String>,
) -> Result<BTreeSet<Subject>> {
    let Some(supplier) = twins::partner_of(workspace, from)? else {
        return Ok(BTreeSet::new());
    };
    let us = PartyRef::Party(workspace.party());
    let is_direct =
        matches!(workspace.try_state(shipment)?.as_deref(), Some(State::Shipment(state)) if state.consignee == us);
    let unit = match goods.type_name() {
        "lot" if !is_direct => return suppliers::our_lots(workspace, &supplier, goods),
        "item" if !is_direct => unit_of(workspace, goods)?,
        _ => None,
    };
    let Some((lot, serial)) = unit else {
        return Ok(BTreeSet::new());
    };
    let (shipment, serials) = (shipment.clone(), vec![serial]);
    RecalledItems { lot, shipment, serials }.our_goods(workspace, &supplier, unlocated)
}

/// Adds a notice that came by file, or joins it with the mail about the same recall, which is the more current.
pub(super) fn add_filed(workspace: &Workspace, notices: &mut Vec<Notice>, filed: Notice) -> Result<()> {
    let from = names::resolve(workspace, &filed.from)?;
    // Plain evidence lacks the recall's id, and a hash stands in for it.
    let is_plain = filed.recall.parse::<ledger::Hash>().is_ok();
    let is_alike =
        |mailed: &Notice| mailed.terms.reason == filed.terms.reason && !mailed.goods.is_disjoint(&filed.goods);
    let mut all = notices.iter_mut().filter(|one| one.as_of.is_none() && one.from == from);
    let Some(mailed) = all.find(|one| one.recall == filed.recall || (is_plain && is_alike(one))) else {
        notices.push(filed);
        return Ok(());
    };
    // It keeps the id under which it was acknowledged.
    if recall_cases::find(workspace, &mailed.id)?.is_none() {
        mailed.id = filed.id;
    }
    mailed.since = mailed.since.min(filed.since);
    mailed.goods.extend(filed.goods);
    mailed.unlocated.extend(filed.unlocated);
    Ok(())
}
