//! Sends and receives witness statements between firms on different ledgers. In such a statement a firm signs what it
//! did with goods ("we received this lot on 3 May"), for the product passport of another firm, the *brand*. Statements
//! travel in the *advice*, the file that describes a shipment to a partner.

use crate::describe::Outgoing;
use crate::intake::Intake;
use crate::links::Links;
use crate::senders::Pin;
use crate::witnesses::acts::{self, Witnessed};
use crate::witnesses::{MAX_STATEMENTS, sign};
use base::error::Result;
use goods::concerns::read_lot_details;
use goods::passport::partners::Permissions;
use goods::passport::witnesses::{self, Received, lots_in};
use goods::supply_chain::suppliers::delivered_lot;
use ledger::Subject;
use systems::State;
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::read_model::Derivation;

/// What we vouch for to the consignor or consignee of a shipment. A supplier's lots are named by the supplier's ids.
fn witnessed(pending: &PendingView<'_>, shipment: &Subject, partner: &Subject) -> Result<Vec<Witnessed>> {
    let workspace = pending.workspace;
    let state = pending.state(shipment)?;
    let Some(State::Shipment(state)) = state.as_deref() else {
        return Ok(Vec::new());
    };
    let firm = names::survivor(workspace, &PartyRef::Partner(partner.clone()))?;
    let is_customer = names::survivor(workspace, &state.consignee)? == firm;
    if !is_customer && names::survivor(workspace, &state.consignor)? != firm {
        return Ok(Vec::new());
    }
    let mut all = acts::of_shipment(pending, shipment)?;
    for lot in lots_in(pending, shipment)? {
        let act = if is_customer { acts::made } else { acts::inspected };
        all.extend(read_lot_details(pending, &lot, || act(pending, &lot))?);
    }
    if is_customer {
        return Ok(all);
    }
    let mut named = Vec::new();
    for mut act in all {
        if let Some(ours) = &act.lot {
            let links = Links::read(workspace, ours)?;
            // A lot that only our receipt has named cannot be tied to one of the partner's.
            let Some(theirs) = links.of(partner).and_then(|link| link.theirs.clone()) else {
                continue;
            };
            act.lot = Some(theirs);
        }
        named.push(act);
    }
    Ok(named)
}

/// Adds our statements to the advice of a shipment. After a consent has ended, it says that there are none.
pub(crate) fn add_to_advice(workspace: &Workspace, outgoing: &mut Outgoing<'_>) -> Result<()> {
    let firm = PartyRef::Partner(outgoing.recipient());
    let consent = Permissions::read(workspace)?.of(workspace, &firm)?.witnesses;
    // `None` means that no consent was ever stated, so the advice is silent. An empty list withdraws earlier
    // statements.
    let (Some(is_agreed), Some(shipment)) = (consent, &outgoing.advice.shipment) else {
        return Ok(());
    };
    // A statement names the brand's party, which is known from its first file.
    let Some(pin) = Pin::of_partner(workspace, &firm)? else {
        return Ok(());
    };
    let all = if is_agreed {
        witnessed(&workspace.pending(), &shipment.ids.id, outgoing.key())?
    } else {
        Vec::new()
    };
    outgoing.advice.statements = Some(sign(workspace, pin.party, Some(shipment.thread), all)?);
    Ok(())
}

/// Reads what [`add_to_advice`] depends on, so that a new statement makes a letter.
pub(crate) fn watch(derivation: &Derivation<'_>, partner: &Subject) -> Result<()> {
    let firm = PartyRef::Partner(partner.clone());
    let permissions = Permissions::read(derivation.workspace)?.of(derivation.workspace, &firm)?;
    if permissions.witnesses == Some(true) {
        witnessed(derivation.pending, derivation.subject, partner)?;
    }
    Ok(())
}

/// Keeps the sender's statements. Whether they are shown is our own choice.
pub(crate) fn import_statements(intake: &mut Intake<'_>) -> Result<()> {
    let advice = &intake.file.advice;
    let Some((statements, theirs)) = advice.statements.as_ref().zip(advice.shipment.as_ref()) else {
        return Ok(());
    };
    let Some(shipment) = intake.find(&theirs.ids)? else {
        return Ok(());
    };
    let mut received = Vec::new();
    for one in statements.iter().take(MAX_STATEMENTS) {
        let signed = one.signed.clone();
        // A lot of the sender's is translated to ours, and skipped if we have none. Our own ids need no translation.
        match &one.lot {
            Some(lot) if lot.owner() != Some(intake.plan.after().party()) => {
                let ours = delivered_lot(intake.plan.after(), &intake.partner, lot, &theirs.ids.id)?;
                received.extend(ours.map(|ours| Received {
                    lot: Some(ours),
                    signed,
                }));
            }
            lot => received.push(Received {
                lot: lot.clone(),
                signed,
            }),
        }
    }
    let firm = PartyRef::Partner(intake.partner.clone());
    if let Some(change) = witnesses::receive(intake.plan.after(), &shipment, (&firm, &theirs.ids.id), received)? {
        intake.plan.add(vec![change])?;
        intake.report_change(&shipment);
    }
    Ok(())
}
