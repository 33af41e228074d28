//! Who must agree to a void beyond its own subject: for a score, a penalty, a pledge or a recall.

use super::{block_of, is_relied_on, penalty_loser};
use crate::contracts::state::ContractState;
use crate::logistics::records::{Arrived, Delivered, Departed};
use crate::marketplace::state::InvoiceState;
use crate::shared::context::{Context, RecordMeta, Result, require};
use crate::shared::facts::OrderFacts;
use crate::shared::goods::PartyRef;
use crate::shared::overwritten::require_not_overtaken;
use crate::shared::state_parts::{StoredPlace, is_party};
use crate::shared::subject_state::SubjectState;
use crate::shared::void::{Void, require_consent};
use crate::{Payload, State};
use ledger::{DAY_MILLIS, Record};

/// A report of payment counts as disputed after 30 days, and may be dated a day ahead.
const UNDISPUTED_MILLIS: i64 = 29 * DAY_MILLIS;

pub(super) fn check(record: &Record, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    let Some(void) = payload.void() else { return Ok(()) };
    let meta = RecordMeta::from_record(record);
    let written = || {
        record
            .subjects()
            .iter()
            .filter_map(|subject| Some((subject, ctx.state(subject)?)))
    };
    let invoice = written().find_map(|(_, state)| match state {
        State::Invoice(invoice) => Some(&**invoice),
        _ => None,
    });
    let ends_claim = matches!(*void.original, Payload::Invoiced(_) | Payload::InvoiceAnswered(_));
    let is_pledged = invoice.is_some_and(|invoice| invoice.pledged.is_some());
    require(!(ends_claim && is_pledged), "credit.invoice-pledged", "record")?;
    require_not_overtaken(void.pledge.is_none() || invoice.is_some_and(|invoice| !invoice.void))?;
    for (subject, state) in written() {
        let is_late = matches!(state, State::Order(order) if order.is_late_by(void.record));
        if let Some(order) = state.order().filter(|_| is_relied_on(state, ctx.alliance.rules))
            && let Some(other) = order.counterparty(meta.party)
            && (is_late || shifts_scores(&meta, void, &order, invoice, ctx))
        {
            require_consent(&meta, void, other, ctx)?;
        }
        // A departure can be undone without a trace in the state, but not its turn. The consignee may have the goods,
        // and hears of their recall only through this packing.
        if let (State::Shipment(shipment), Payload::Packed(packed)) = (state, &*void.original)
            && packed.shipment == *subject
            && void.rest.is_none()
            && let Some(original) = ctx.require_record(&void.record, "record")?
            && original.seen().get(subject).map(|turn| turn + 1) < record.seen().get(subject).copied()
        {
            require_consent(&meta, void, &shipment.consignee, ctx)?;
        }
        if let State::Contract(before) = state {
            let after = ContractState::apply(before, subject, &meta, payload, &block_of(ctx));
            if let Some(loser) = penalty_loser(meta.party, before, &after, ctx.time) {
                require_consent(&meta, void, &PartyRef::Party(loser), ctx)?;
            }
        }
    }
    Ok(())
}

/// Whether the original may count against its author, or for the other side.
fn shifts_scores(
    meta: &RecordMeta<'_>,
    void: &Void,
    order: &OrderFacts<'_>,
    invoice: Option<&InvoiceState>,
    ctx: &Context<'_>,
) -> bool {
    match &*void.original {
        Payload::Departed(Departed { place, at, .. })
        | Payload::Arrived(Arrived { place, at, .. })
        | Payload::Delivered(Delivered { place, at, .. }) => {
            order.place.is_same(&StoredPlace::from_place(place))
                && (at.time > order.deadline || is_party(order.buyer, meta.party))
        }
        Payload::Invoiced(_) => invoice.is_none_or(|invoice| invoice.owed.is_some() || !invoice.paid.is_empty()),
        Payload::InvoicePaid(paid) => {
            invoice.is_none_or(|invoice| invoice.settled || paid.at.time > invoice.due)
                || ctx.time > paid.at.time.plus_millis(UNDISPUTED_MILLIS)
        }
        Payload::InvoiceAnswered(_)
        | Payload::PaymentConfirmed(_)
        | Payload::Credited(_)
        | Payload::GoodsReceived(_)
        | Payload::ReturnAnswered(_)
        | Payload::ReturnClosed(_)
        | Payload::RefundAnswered(_) => true,
        _ => false,
    }
}
