//! Stateful validation of what buyers do together: opinions, tenders and pledges.

use super::listing::listing_state;
use crate::marketplace::records::{
    Enquired, MAX_PLEDGES, OpinionStance, OpinionStated, TenderOpened, opinion_subject, pledges_subject,
};
use crate::marketplace::state::TenderState;
use crate::shared::context::{Context, RecordMeta, Result, Rule, Violation, owned_by, require, type_of};
use crate::shared::rules::rule;
use crate::{Payload, State};
use ledger::Subject;

pub(super) fn check(meta: &RecordMeta<'_>, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    match payload {
        Payload::OpinionStated(record) => check_opinion(meta, record, ctx),
        Payload::TenderOpened(record) => check_opened(record, ctx),
        Payload::TenderClosed(record) => {
            let tender = tender_state(&record.tender, "tender", ctx)?;
            let may_close = owned_by(&record.tender, meta.party) || tender.seller() == Some(*meta.party);
            require(may_close, "shared.not-yours", "tender")?;
            require(!tender.closed, "marketplace.already-ended", "tender")
        }
        Payload::Enquired(record) => check_pledge(record, ctx),
        _ => Ok(()),
    }
}

fn check_opinion(meta: &RecordMeta<'_>, record: &OpinionStated, ctx: &Context<'_>) -> Result<()> {
    if record.stance == OpinionStance::Withdraw {
        let stated = ctx.state(&opinion_subject(meta.party, &record.about)?);
        let stands = matches!(stated, Some(State::Opinion(stated)) if stated.stance != OpinionStance::Withdraw);
        return require(stands, "marketplace.already-ended", "about");
    }
    let Some(order) = &record.order else { return Ok(()) };
    let product = match type_of(&record.about) {
        "listing" => listing_state(&record.about, ctx)?.offered_product(),
        _ => None,
    };
    let purchase = ctx.require_state(order, "order")?.order().zip(record.about.owner());
    let bought = purchase.is_some_and(|(order, seller)| order.proves_purchase(meta.party, &seller, product));
    require(bought, "marketplace.opinion-bought", "order")
}

fn tender_state<'a>(subject: &Subject, field: &str, ctx: &Context<'a>) -> Result<&'a TenderState> {
    match ctx.require_state(subject, field)? {
        State::Tender(tender) => Ok(tender),
        _ => Err(Violation::subject_type(field)),
    }
}

fn check_opened(record: &TenderOpened, ctx: &Context<'_>) -> Result<()> {
    require(record.until > ctx.time, "marketplace.offer-over", "until")?;
    let (Some(listing), Some(target), Some((_, product))) =
        (&record.listing, &record.target, record.seller_and_product())
    else {
        return Ok(());
    };
    let is_on_offer = listing_state(listing, ctx)?.is_on_offer();
    require(is_on_offer, "marketplace.already-ended", "listing")?;
    let unit = ctx
        .require_state(&product, "listing")?
        .product()
        .map(|facts| facts.unit);
    require(unit == Some(target.unit), "marketplace.unit-differs", "target")
}

fn check_pledge(record: &Enquired, ctx: &Context<'_>) -> Result<()> {
    let Some(group) = &record.group else { return Ok(()) };
    let tender = tender_state(group, "group", ctx)?;
    let is_its_goods = matches!(record.lines.as_slice(), [line]
        if Some(&line.product) == tender.group_product() && line.quantity.unit == tender.quantity.unit);
    let fits = is_its_goods && tender.seller() == Some(record.seller);
    require(fits, "marketplace.pledge-goods", "lines")?;
    let pledges = ctx.entries.get(&pledges_subject(&record.seller, group)?);
    let has_room = pledges.is_none_or(|entry| entry.count < u64::from(MAX_PLEDGES));
    require(
        tender.is_open(ctx.time) && has_room,
        "marketplace.pledge-closed",
        "group",
    )
}

/// The catalogue of rules for opinions, tenders and pledges.
pub(super) const RULES: &[Rule] = &[
    rule!(
        "marketplace.opinion-bought",
        "Only a buyer that has recorded receipt of this seller's goods can flag or endorse them.",
        "docs/papers.md; protocol section 41"
    ),
    rule!(
        "marketplace.opinion-text",
        "A flag states its reason, so that the seller can answer it, and a reply has a text.",
        "protocol section 41"
    ),
    rule!(
        "marketplace.opinion-reply",
        "Only the seller replies to its buyers.",
        "protocol section 41"
    ),
    rule!(
        "marketplace.tender-form",
        "A tender has either lines, or a listing and a target quantity.",
        "protocol section 41"
    ),
    rule!(
        "marketplace.tender-dates",
        "A tender ends before its goods are due.",
        "protocol section 41"
    ),
    rule!(
        "marketplace.pledge-goods",
        "A pledge is for the goods of its group order, in their unit, so that pledges can be added.",
        "protocol section 41"
    ),
    rule!(
        "marketplace.pledge-closed",
        "A group order takes pledges until it is closed, over or full.",
        "protocol section 41"
    ),
];
