//! Warns of concerns before a decision about goods is signed. A warning never prevents signing.
//!
//! A *review* shows the user the records that are about to be signed together. Each record that decides about goods,
//! such as an order or a packing, adds them to one scope, which is then checked once.

use super::scope::{Scope, stated_arrival};
use super::types::{Concern, ConcernKind, Concerns, Decision};
use super::{Finder, holds};
use crate::supply_chain::booking::booking_day;
use crate::supply_chain::lots::making::country_of;
use crate::supply_chain::receiving::receipts;
use base::error::Result;
use base::logging::warn_on_error;
use chrono::NaiveDate;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::marketplace::records::{Change, Delivery};
use systems::shared::goods::{EventTime, PartyRef};
use systems::shared::order_terms::Line;
use systems::shared::stock::uses;
use systems::supply_chain::records::Hazard;
use systems::{Payload, State, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::signing::types::{ReviewRecord, SigningEffect};

/// What a record decides about.
enum Target<'a> {
    /// All goods of a subject.
    Whole(&'a Subject),
    /// The goods of a shipment at the time of an event.
    Event(&'a Subject, &'a EventTime),
    /// The lines of a quotation or an order.
    Lines(&'a [Line], &'a Delivery),
    /// The new lines of an order.
    NewLines(&'a [Line], &'a Subject),
    /// What the record takes from stock, perhaps for a shipment.
    Taken(Option<&'a Subject>, &'a EventTime),
}

/// The decision that a record makes and the goods that it is about; `None` if it decides nothing about goods.
fn decision_of(payload: &Payload) -> Option<(Decision, Target<'_>)> {
    use Decision::{
        AcceptingInvoice, Declaring, Delivering, Financing, Listing, Ordering, Packing, Receiving, Releasing,
    };
    use Target::{Event, Lines, NewLines, Taken, Whole};
    Some(match payload {
        Payload::Listed(body) => (Listing, Whole(&body.product)),
        Payload::ListingChanged(body) => (Listing, Whole(&body.listing)),
        Payload::Quoted(body) => (Ordering, Lines(&body.lines, &body.delivery)),
        Payload::QuotationIssued(body) => (Ordering, Lines(&body.lines, &body.delivery)),
        Payload::Ordered(body) => (Ordering, Lines(&body.lines, &body.delivery)),
        Payload::OrderEntered(body) => (Ordering, Lines(&body.lines, &body.delivery)),
        Payload::OrderAccepted(body) => (Ordering, Whole(&body.order)),
        Payload::OrderConfirmed(body) => (Ordering, Whole(&body.order)),
        Payload::ChangeOffered(body) => (Ordering, NewLines(changed_lines(&body.change)?, &body.order)),
        Payload::ChangeAnswered(body) => (Ordering, NewLines(changed_lines(body.agreed.as_ref()?)?, &body.order)),
        Payload::Packed(body) => (Packing, Taken(Some(&body.shipment), &body.at)),
        Payload::Processed(body) => (Packing, Taken(None, &body.at)),
        // A departure that a carrier reports has already happened, so nothing is left to decide.
        Payload::Departed(body) if !payload.is_reported() => (Delivering, Event(&body.shipment, &body.at)),
        Payload::HandoverOffered(body) => (Delivering, Event(&body.shipment, &body.at)),
        Payload::CustodyStated(body) => (Delivering, Event(&body.shipment, &body.at)),
        Payload::Delivered(body) => (Delivering, Event(&body.shipment, &body.at)),
        Payload::HandoverAccepted(body) => (Receiving, Event(&body.shipment, &body.at)),
        Payload::GoodsReceived(body) => (Receiving, Event(&body.shipment, &body.at)),
        Payload::ShipmentReceived(body) => (Receiving, Whole(&body.shipment)),
        Payload::ShipmentConfirmed(body) => (Receiving, Whole(&body.shipment)),
        Payload::FilingMade(body) => (Declaring, Whole(&body.shipment)),
        Payload::FilingAmended(body) => (Declaring, Whole(&body.filing)),
        // Holding goods or disputing an invoice commits nobody to them, so only a release and an acceptance warn.
        Payload::CustomsDecided(body) if !body.decision.holds_goods() => (Releasing, Whole(&body.filing)),
        Payload::InvoiceAnswered(body) if body.owed => (AcceptingInvoice, Whole(&body.invoice)),
        Payload::InvoicePaid(body) => (AcceptingInvoice, Whole(&body.invoice)),
        Payload::FinanceAsked(body) => (Financing, Whole(&body.invoice)),
        Payload::FinanceOffered(body) => (Financing, Whole(&body.finance)),
        Payload::FinanceAccepted(body) => (Financing, Whole(&body.invoice)),
        Payload::FinanceDrawn(body) => (Financing, Whole(&body.finance)),
        _ => return None,
    })
}

fn changed_lines(change: &Change) -> Option<&[Line]> {
    match change {
        Change::Lines(lines) => Some(lines.as_slice()),
        _ => None,
    }
}

/// The goods that the records of one review decide about.
struct Reviewed<'a> {
    scope: Scope<'a>,
    pending: PendingView<'a>,
    /// The product of each lot that the review makes.
    new_lots: BTreeMap<Subject, Subject>,
    /// The destination of each shipment that it plans.
    new_shipments: BTreeMap<Subject, Option<String>>,
    /// The days of arrival that it announces, by shipment.
    arrivals: BTreeMap<Subject, NaiveDate>,
}

impl<'a> Reviewed<'a> {
    fn new(workspace: &'a Workspace, finder: &Finder<'a>) -> Self {
        Self {
            scope: finder.scope(),
            pending: workspace.pending(),
            new_lots: BTreeMap::new(),
            new_shipments: BTreeMap::new(),
            arrivals: BTreeMap::new(),
        }
    }

    /// Remembers the lots and shipments that a record creates, since later records of the review may name them.
    fn note_creation(&mut self, payload: &Payload) {
        let us = self.pending.workspace.party();
        let planned = match payload {
            Payload::ShipmentPlanned(plan) => SubjectType::Shipment.subject(&us, &plan.number).ok(),
            Payload::ShipmentAmended(amendment) => SubjectType::Shipment.subject(&us, &amendment.details.number).ok(),
            _ => None,
        };
        self.arrivals.extend(planned.zip(stated_arrival(payload)));
        if let Payload::LotMade(made) = payload
            && let Ok(lot) = SubjectType::Lot.subject(&us, &made.number)
        {
            self.new_lots.insert(lot, made.product.clone());
        }
        if let Payload::ShipmentPlanned(plan) = payload
            && let Ok(shipment) = SubjectType::Shipment.subject(&us, &plan.number)
        {
            let country = plan.legs.last().and_then(|leg| country_of(&leg.to));
            self.new_shipments.insert(shipment, country);
        }
    }

    /// Whether the subject exists only once the review is signed, so that nothing about it is unknown.
    fn is_new(&self, subject: &Subject) -> Result<bool> {
        Ok(subject.owner() == Some(self.pending.workspace.party()) && self.pending.state(subject)?.is_none())
    }

    /// Adds goods to the scope. A lot that the review makes has no history, so its product is checked instead.
    fn add_goods(&mut self, goods: &Subject, country: Option<&str>, day: Option<NaiveDate>) -> Result<()> {
        if !self.is_new(goods)? {
            self.scope.add_goods(goods, country, day);
        } else if let Some(product) = self.new_lots.get(goods).cloned()
            && !self.is_new(&product)?
        {
            self.scope.add_goods(&product, country, day);
        }
        Ok(())
    }

    fn add_lines(&mut self, lines: &[Line], country: Option<&str>) -> Result<()> {
        for line in lines {
            self.add_goods(&line.product, country, None)?;
        }
        Ok(())
    }

    /// The buyer of a quotation or an order.
    fn buyer_of(&self, payload: &Payload) -> Result<Option<PartyRef>> {
        Ok(match payload {
            Payload::QuotationIssued(body) => Some(body.buyer.clone()),
            Payload::OrderEntered(body) => Some(body.buyer.clone()),
            Payload::Quoted(body) => {
                let order = self.pending.state(&body.order)?;
                order.as_deref().and_then(State::order).map(|order| order.buyer.clone())
            }
            // What remains is `Ordered`, which we sign as the buyer.
            _ => Some(PartyRef::Party(self.pending.workspace.party())),
        })
    }

    fn add(&mut self, payload: &Payload, target: &Target<'_>) -> Result<()> {
        // A delivery warns of the reported holds that it ends. They are added here because in a correction the shipment
        // already counts as delivered, and the scope skips those of a delivered shipment.
        if let Payload::Delivered(delivery) = payload
            && let Some(State::Shipment(shipment)) = self.pending.state(&delivery.shipment)?.as_deref()
        {
            holds::check_exceptions(&self.pending, shipment, &mut self.scope.findings)?;
        }
        match *target {
            Target::Whole(subject) | Target::Event(subject, _) if self.is_new(subject)? => Ok(()),
            Target::Whole(subject) => self.scope.add(subject, None),
            Target::Event(shipment, at) => self.scope.add(shipment, Some(booking_day(at))),
            Target::Lines(lines, delivery) => {
                let country = self.scope.market(delivery, self.buyer_of(payload)?.as_ref())?;
                self.add_lines(lines, country.as_deref())
            }
            Target::NewLines(lines, order) => {
                let country = self.scope.destination(order)?;
                self.add_lines(lines, country.as_deref())
            }
            Target::Taken(shipment, at) => self.add_taken(payload, shipment, booking_day(at)),
        }
    }

    /// Adds the goods that a packing or processing takes from stock, judged for the shipment's destination and arrival.
    fn add_taken(&mut self, payload: &Payload, shipment: Option<&Subject>, day: NaiveDate) -> Result<()> {
        let mut country = None;
        let mut arrival = None;
        if let Some(shipment) = shipment {
            arrival = self.arrivals.get(shipment).copied().or(self.scope.arrival(shipment)?);
            self.scope.add_holds(shipment)?;
            country = match self.new_shipments.get(shipment) {
                Some(planned) => planned.clone(),
                None => self.scope.destination(shipment)?,
            };
        }
        for taken in uses(payload) {
            self.add_goods(taken.goods, country.as_deref(), Some(day))?;
            self.scope.add_arrival(taken.goods, arrival);
            // Receiving goods does not end a hold on the shipment that brought them.
            if let Some(source) = taken.received_in {
                self.scope.add_holds(source)?;
            }
        }
        Ok(())
    }
}

/// The concerns of a review. `received_lots` are those that its goods receipts name in their private fields.
fn find(workspace: &Workspace, payloads: &[&Payload], received_lots: &[Subject]) -> Result<Concerns> {
    let finder = Finder::new(workspace);
    let mut reviewed = Reviewed::new(workspace, &finder);
    let mut released = BTreeSet::new();
    let mut receipt_day = None;
    for payload in payloads {
        reviewed.note_creation(payload);
        let Some((decision, target)) = decision_of(payload) else {
            continue;
        };
        reviewed.add(payload, &target)?;
        match (decision, target) {
            (Decision::Releasing, Target::Whole(filing)) => {
                released.insert(filing.clone());
            }
            (Decision::Receiving, Target::Event(_, at)) => receipt_day = Some(booking_day(at)),
            _ => {}
        }
    }
    // A receipt may name lots that the shipment does not list. They are judged on the day of the receipt.
    for lot in received_lots {
        if reviewed.scope.lots.iter().all(|(known, _)| known != lot) {
            reviewed.add_goods(lot, None, receipt_day)?;
        }
    }
    let mut concerns = finder.check(reviewed.scope)?;
    // The review of a release does not warn of the hold that it ends.
    concerns.found.retain(|concern| !released.contains(&concern.subject));
    Ok(concerns)
}

fn warning(concern: Concern) -> SigningEffect {
    let code = format!("consequence.concern-{}", concern.kind.name());
    let mut effect = effect_message(&code, [("what", concern.what)])
        .with_value("subject", concern.subject)
        .with_value("number", concern.number);
    effect.names.extend(concern.by.map(|name| ("party".to_owned(), name)));
    if let Some(since) = concern.since {
        effect = effect.with_value("since", since);
    }
    if concern.hazard == Some(Hazard::Serious) {
        effect = effect.with_value("hazard", "serious");
    }
    effect
}

fn unknown_line(kinds: &[ConcernKind]) -> SigningEffect {
    let names: Vec<&str> = kinds.iter().map(|kind| kind.name()).collect();
    effect_message("consequence.concerns-unknown", []).with_value("kinds", names.join(","))
}

/// After a failed read everything is unknown, and the decision can still be signed.
fn warnings(workspace: &Workspace, read: Result<Concerns>) -> Vec<SigningEffect> {
    let concerns = match read {
        Ok(concerns) => concerns,
        Err(error) => {
            warn_on_error("find the concerns of goods", Err::<(), _>(error));
            return vec![unknown_line(&ConcernKind::ALL)];
        }
    };
    let mut effects: Vec<SigningEffect> = concerns.found.into_iter().map(warning).collect();
    // Outside an alliance nothing is withheld, and the firm knows what it has not entered.
    if workspace.is_alliance() && !concerns.unknown.is_empty() {
        effects.push(unknown_line(&concerns.unknown));
    }
    effects
}

pub(super) fn of_records(workspace: &Workspace, records: &[ReviewRecord]) -> Vec<SigningEffect> {
    let payloads: Vec<&Payload> = records.iter().map(|record| &record.payload).collect();
    let mut received_lots: Vec<Subject> = Vec::new();
    for private in records.iter().filter_map(|record| record.private.as_ref()) {
        received_lots.extend(receipts::received_lots(&private.fields));
    }
    warnings(workspace, find(workspace, &payloads, &received_lots))
}

/// The warnings of a review, for a batch that has a preview of its own.
pub fn of_payloads(workspace: &Workspace, payloads: &[Payload]) -> Vec<SigningEffect> {
    let payloads: Vec<&Payload> = payloads.iter().collect();
    warnings(workspace, find(workspace, &payloads, &[]))
}

/// Like [`of_payloads`], before there are records: products, lots or items, each with the country that it goes to.
pub fn of_goods(workspace: &Workspace, goods: &BTreeSet<(Subject, String)>) -> Vec<SigningEffect> {
    let finder = Finder::new(workspace);
    let mut reviewed = Reviewed::new(workspace, &finder);
    let added = goods
        .iter()
        .try_for_each(|(subject, country)| reviewed.add_goods(subject, Some(country.as_str()), None));
    warnings(workspace, added.and_then(|()| finder.check(reviewed.scope)))
}

/// Like [`of_payloads`], for a decision about whole shipments that signs no record of its own.
pub fn of_shipments(workspace: &Workspace, shipments: &[Subject]) -> Vec<SigningEffect> {
    let finder = Finder::new(workspace);
    let mut scope = finder.scope();
    let added = shipments.iter().try_for_each(|shipment| scope.add(shipment, None));
    warnings(workspace, added.and_then(|()| finder.check(scope)))
}
