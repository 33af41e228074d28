//! Decides whether a record about a shipment can still be voided, and who must agree.

use super::{check_cited, has_custody, open_offer, require_custody, require_stage, reserved_slots, shipment_state};
use crate::logistics::records::{CustodyStated, Delivered, ExceptionResolved, HandoverAccepted, Packed, Restored};
use crate::logistics::state::{MAX_OPEN_EXCEPTIONS, Repacking, ShipmentState, Stage};
use crate::logistics::summary::shipment_of;
use crate::shared::context::{Context, RecordMeta, Result, owned_by, require};
use crate::shared::goods::PartyRef;
use crate::shared::state_parts::{is_party, subject_of};
use crate::shared::stock;
use crate::shared::void::{Void, require_consent};
use crate::{Payload, State};
use ledger::Subject;
use std::collections::BTreeMap;

/// A void with the shipment of its original.
struct Case<'a> {
    meta: &'a RecordMeta<'a>,
    void: &'a Void,
    ctx: &'a Context<'a>,
    subject: &'a Subject,
    shipment: &'a ShipmentState,
}

pub(super) fn check(meta: &RecordMeta<'_>, void: &Void, ctx: &Context<'_>) -> Result<()> {
    let Some(subject) = &shipment_of(&void.original, meta.party) else {
        return Ok(());
    };
    let shipment = shipment_state(subject, ctx)?;
    let case = Case {
        meta,
        void,
        ctx,
        subject,
        shipment,
    };
    match &*void.original {
        Payload::ShipmentPlanned(_) => case.check_plan(),
        Payload::Packed(packed) => case.check_packing(packed),
        Payload::Departed(_) | Payload::Arrived(_) => {
            case.require_no_offer()?;
            check_cited(void.record, void.cites.as_deref(), shipment, ctx)?;
            let holder = Some(&shipment.holder).filter(|_| !shipment.is_forwarded_by(meta.party));
            case.require_consents(holder)
        }
        Payload::Delivered(delivered) => case.check_delivery(delivered),
        Payload::ShipmentReceived(_) => case.check_receipt(),
        Payload::CustodyStated(stated) => case.check_statement(stated),
        Payload::HandoverOffered(_) => open_offer(shipment, &void.record).map(drop),
        Payload::HandoverAccepted(accepted) => case.check_acceptance(accepted),
        Payload::ExceptionRaised(_) => {
            let is_open = shipment.exceptions.iter().any(|open| open.record == void.record);
            require(is_open, "logistics.exception-unknown", "record")
        }
        Payload::ExceptionResolved(resolved) => case.check_resolution(resolved),
        _ => Ok(()),
    }
}

/// Requires that the consignee has signed no receipt, and that no goods can be in a stock that the rules have not seen.
/// On a firm's own ledger there is no other firm to deceive, and the application looks at the stock.
pub(in crate::logistics) fn require_unreceived(shipment: &ShipmentState, ctx: &Context<'_>) -> Result<()> {
    require(!shipment.received, "logistics.with-consignee", "shipment")?;
    let is_barred = shipment.repacking == Some(Repacking::Barred) && stock::applies(ctx);
    require(!is_barred, "logistics.void-received", "shipment")
}

impl Case<'_> {
    /// A partner that the void reads stands for the firm to which it is linked.
    fn require_consents<'w>(&self, firms: impl IntoIterator<Item = &'w PartyRef>) -> Result<()> {
        firms.into_iter().try_for_each(|who| {
            let linked = self.ctx.state(&subject_of(who)).and_then(State::linked_party);
            let linked = linked.map(PartyRef::Party);
            require_consent(self.meta, self.void, linked.as_ref().unwrap_or(who), self.ctx)
        })
    }

    fn require_no_offer(&self) -> Result<()> {
        require(self.shipment.offer.is_none(), "logistics.offer-open", "shipment")
    }

    fn require_undelivered(&self) -> Result<()> {
        self.require_no_offer()?;
        require_stage(
            self.shipment,
            &[Stage::Planned, Stage::Packed, Stage::UnderWay, Stage::AtPlace],
        )
    }

    fn check_plan(&self) -> Result<()> {
        let shipment = self.shipment;
        require(!shipment.received, "logistics.with-consignee", "record")?;
        let is_ours = has_custody(self.meta, self.subject, shipment) && shipment.offer.is_none();
        let is_empty = shipment.contents().next().or(shipment.newest_reservation()).is_none();
        let is_free = !shipment.has_departed() && shipment.held.iter().all(Option::is_none);
        require(is_ours && is_empty && is_free, "logistics.cancel", "record")
    }

    fn check_packing(&self, packed: &Packed) -> Result<()> {
        let shipment = self.shipment;
        require(
            shipment.stage != Stage::Delivered,
            "logistics.void-received",
            "shipment",
        )?;
        require_unreceived(shipment, self.ctx)?;
        if self.void.rest.is_some() {
            return Ok(());
        }
        self.require_undelivered()?;
        if let Some(reserved) = &packed.reserved {
            let is_newest = reserved.reservations.first() == shipment.newest_reservation();
            require(is_newest, "logistics.void-later", "record")?;
        }
        let mut sums: BTreeMap<&Subject, i64> = BTreeMap::new();
        for used in stock::uses(&self.void.original) {
            let sum = sums.entry(used.goods).or_default();
            *sum = sum.saturating_add(used.amount);
            require(
                shipment.content_amount(used.goods) >= Some(*sum),
                "logistics.void-used",
                "record",
            )?;
        }
        // The consignee may have the goods, and learns of their recall by this packing. Packed goods lack a place only
        // after a departure was undone.
        let may_have_left = shipment.has_departed() || shipment.place.is_none();
        let consignee = may_have_left.then_some(&shipment.consignee);
        self.require_consents(consignee.into_iter().chain([&shipment.holder]))
    }

    fn check_delivery(&self, delivered: &Delivered) -> Result<()> {
        let shipment = self.shipment;
        let restored = Restored::of(self.void);
        require_stage(shipment, &[Stage::Delivered])?;
        let loses_used_goods = !shipment.received && stock::has_taken(self.meta.party, &delivered.shipment, self.ctx)?;
        let is_used = shipment.refunded.is_some() || loses_used_goods;
        require(!is_used, "logistics.void-used", "record")?;
        let may_hold = restored.party.as_ref().is_none_or(|holder| match holder {
            PartyRef::Party(party) => party == self.meta.party,
            PartyRef::Partner(_) => owned_by(self.subject, self.meta.party),
        });
        let may_hold = may_hold || shipment.is_forwarded_by(self.meta.party);
        let is_confirmed = shipment.awaiting.iter().all(|open| open.record != self.void.record);
        let must_name = is_confirmed && matches!(shipment.consignee, PartyRef::Partner(_));
        let is_named = restored
            .consignee
            .map_or(!must_name, |named| named == shipment.consignee);
        require(may_hold && is_named, "shared.void-differs", "restores")?;
        self.require_consents([&shipment.consignee, &shipment.consignor])
    }

    /// Nobody must agree: no order, contract or score has heard of the receipt.
    fn check_receipt(&self) -> Result<()> {
        let is_used = stock::has_taken(self.meta.party, self.subject, self.ctx)?;
        require(
            !is_used || self.shipment.stage == Stage::Delivered,
            "logistics.void-used",
            "record",
        )
    }

    fn check_statement(&self, stated: &CustodyStated) -> Result<()> {
        self.require_undelivered()?;
        require(self.shipment.holder == stated.to, "logistics.void-later", "record")?;
        // The planner acts for a holder without a key.
        let planner = self.subject.owner().map(PartyRef::Party);
        self.require_consents([&stated.from, &stated.to].into_iter().chain(&planner))
    }

    fn check_acceptance(&self, accepted: &HandoverAccepted) -> Result<()> {
        let shipment = self.shipment;
        let restored = Restored::of(self.void);
        require_custody(self.meta, self.subject, shipment)?;
        self.require_no_offer()?;
        let rests = matches!(shipment.stage, Stage::Packed | Stage::AtPlace) && shipment.last <= Some(accepted.at.time);
        require(
            rests && is_party(&shipment.holder, self.meta.party),
            "logistics.void-later",
            "record",
        )?;
        let offerer = restored.party.as_ref().and_then(|holder| match holder {
            PartyRef::Party(party) => Some(*party),
            PartyRef::Partner(_) => self.subject.owner(),
        });
        if let Some(record) = self.ctx.require_record(&accepted.offer, "record")? {
            let is_same = matches!(Payload::parse(record.kind(), record.body_json())?,
                Payload::HandoverOffered(offer) if restored.time.zip(restored.packages) == Some((offer.at.time, offer.packages)));
            require(
                is_same && offerer == Some(*record.party()),
                "shared.void-differs",
                "restores",
            )?;
        }
        self.require_consents(&offerer.map(PartyRef::Party))
    }

    fn check_resolution(&self, resolved: &ExceptionResolved) -> Result<()> {
        let author = Restored::of(self.void)
            .party
            .unwrap_or(PartyRef::Party(*self.meta.party));
        let reserved = match &author {
            PartyRef::Party(party) => reserved_slots(party, self.subject, self.shipment),
            PartyRef::Partner(_) => 0,
        };
        let fits = self.shipment.exceptions.len() + reserved < MAX_OPEN_EXCEPTIONS;
        require(fits, "logistics.exceptions-full", "shipment")?;
        let raised = self.ctx.require_record(&resolved.exception, "record")?;
        let is_same = raised.is_none_or(|raised| is_party(&author, raised.party()));
        require(is_same, "shared.void-differs", "restores")
    }
}
