//! Handles a supplier that sent us files before it joined our alliance: applies its notices by mail to the lots that we
//! entered ourselves, and joins a mailed notice with the same notice from a file.

use super::mail::Notice;
use base::error::Result;
use goods::supply_chain::foreign_keys;
use goods::supply_chain::links::unit_of;
use goods::supply_chain::recalls::recall_cases;
use goods::supply_chain::recalls::supplier_notices::RecalledItems;
use goods::supply_chain::suppliers::{self, Deliveries};
use ledger::{Party, Subject};
use std::collections::BTreeSet;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::{names, parties, twins};

/// Our own lots or items that stand for the goods of one line of a notice.
#[derive(Default)]
pub(super) struct BoughtIn {
    pub(super) goods: BTreeSet<Subject>,
    /// Whether `goods` include the line's delivery. If not, we hold that delivery under the supplier's own subjects.
    pub(super) has_delivery: bool,
}

/// Searches the lots of every partner that stands for the member `from`. A shipment that is consigned to our party
/// delivers the supplier's own subjects, so it has no bought-in lots.
pub(super) fn bought_in(
    workspace: &Workspace,
    from: &Party,
    (goods, shipment): (&Subject, &Subject),
    unlocated: &mut BTreeSet<String>,
) -> Result<BoughtIn> {
    let us = PartyRef::Party(workspace.party());
    let mut found = BoughtIn::default();
    let is_direct = matches!(workspace.confirmed_state(shipment)?.as_deref(), Some(State::Shipment(state)) if state.consignee == us);
    if is_direct {
        return Ok(found);
    }
    let named = match goods.subject_type() {
        SubjectType::Lot => Some((goods.clone(), Vec::new())),
        SubjectType::Item => unit_of(workspace, goods)?.map(|(lot, serial)| (lot, vec![serial])),
        _ => None,
    };
    let Some((lot, serials)) = named else { return Ok(found) };
    let line = RecalledItems {
        lot,
        shipment: shipment.clone(),
        serials,
    };
    let mut partners = BTreeSet::from_iter(parties::our_partners_linked_to(workspace, from)?);
    partners.extend(twins::partner_of(workspace, from)?);
    for supplier in &partners {
        let lots = suppliers::our_lots(workspace, supplier, &line.lot)?;
        let (_, filed) = Deliveries::read(workspace, supplier, &line.lot)?;
        // A lot that no file explains was typed in. It names no shipment of the supplier, so it may be this delivery.
        let is_entered_by_hand = lots.len() > filed.0.len();
        found.has_delivery |= is_entered_by_hand
            || filed
                .0
                .contains_key(&foreign_keys::as_first_known(workspace, shipment)?);
        found.goods.extend(if line.serials.is_empty() {
            lots
        } else {
            line.our_goods(workspace, supplier, unlocated)?
        });
    }
    Ok(found)
}

/// Adds a notice that came by file, or joins it with the mail about the same recall, which is the more current.
pub(super) fn add_filed(workspace: &Workspace, notices: &mut Vec<Notice>, filed: Notice) -> Result<()> {
    let from = names::resolve(workspace, &filed.from)?;
    // Plain evidence lacks the recall's id, and a hash stands in for it.
    let is_plain = filed.recall.parse::<ledger::Hash>().is_ok();
    let is_alike =
        |mailed: &Notice| mailed.terms.reason == filed.terms.reason && !mailed.goods.is_disjoint(&filed.goods);
    // Mailed notices are those without `as_of`, the time of a file.
    let mut all = notices
        .iter_mut()
        .filter(|notice| notice.as_of.is_none() && notice.from == from);
    let Some(mailed) = all.find(|notice| notice.recall == filed.recall || (is_plain && is_alike(notice))) else {
        notices.push(filed);
        return Ok(());
    };
    // The joined notice keeps the mail's id only if we have acknowledged it under that id.
    if recall_cases::find(workspace, &mailed.id)?.is_none() {
        mailed.id = filed.id;
    }
    mailed.since = mailed.since.min(filed.since);
    mailed.goods.extend(filed.goods);
    mailed.possible.extend(filed.possible);
    mailed.unlocated.extend(filed.unlocated);
    Ok(())
}
