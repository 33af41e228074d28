//! Finds the goods that a subject is about, such as invoice → order → shipment → lots.
//!
//! Where the reader cannot see the next subject, the concerns that could lie behind it are marked as unknown.

use super::certificates::Use;
use super::findings::Findings;
use super::holds;
use super::types::ConcernKind;
use crate::supply_chain::lots::making::country_of;
use crate::supply_chain::receiving::receipts;
use base::error::Result;
use chrono::NaiveDate;
use ledger::{Party, Subject};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use systems::grants::grant_subject;
use systems::logistics::state::{ShipmentState, Stage};
use systems::marketplace::records::Delivery;
use systems::shared::goods::PartyRef;
use systems::shared::reservation::expand;
use systems::view::OrderView;
use systems::{HasSubjectType, Payload, State, SubjectType};
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::query::{days, names};
use workspace::read_model::Derivation;
use workspace::reads::if_on_this_device;

/// The state of a subject, unless the reader lacks it or has only the copy of a grant that has ended.
pub(super) fn current_state(pending: &PendingView<'_>, subject: &Subject) -> Result<Option<Arc<State>>> {
    let workspace = pending.workspace;
    let state = pending.state(subject)?;
    let is_foreign = state.is_some() && subject.owner() != Some(workspace.party());
    if is_foreign && workspace.node.is_withheld(subject)? {
        return Ok(None);
    }
    Ok(state)
}

/// The day of arrival that a record announces.
pub(super) fn stated_arrival(payload: &Payload) -> Option<NaiveDate> {
    let plan = match payload {
        Payload::ShipmentPlanned(plan) => plan,
        Payload::ShipmentAmended(amendment) => &amendment.details,
        Payload::ExceptionRaised(exception) => return exception.expected.map(days::day_of),
        _ => return None,
    };
    plan.eta.or_else(|| plan.legs.last()?.arrives).map(days::day_of)
}

/// The goods that a question is about.
pub(super) struct Scope<'a> {
    pending: PendingView<'a>,
    derivation: Option<&'a Derivation<'a>>,
    visited: BTreeSet<Subject>,
    /// Lots and items.
    pub(super) lots: BTreeSet<(Subject, Use)>,
    pub(super) products: BTreeSet<(Subject, Use)>,
    /// When lots are expected to arrive. They must keep until then.
    pub(super) arrivals: BTreeMap<Subject, NaiveDate>,
    /// The shipments that are yet to be delivered.
    pub(super) under_way: Vec<Subject>,
    /// The holds of the shipments, and the kinds that are unknown because a subject could not be read.
    pub(super) findings: Findings,
}

/// Whether we only arrange the transport of another firm's shipment, and so do not see its lots.
fn is_only_forwarder(subject: &Subject, shipment: &ShipmentState, us: Party) -> bool {
    let is_side = [&shipment.consignor, &shipment.consignee].contains(&&PartyRef::Party(us));
    shipment.is_forwarded_by(&us) && !is_side && subject.owner() != Some(us)
}

impl<'a> Scope<'a> {
    pub(super) fn new(pending: PendingView<'a>, derivation: Option<&'a Derivation<'a>>) -> Self {
        Self {
            pending,
            derivation,
            visited: BTreeSet::new(),
            lots: BTreeSet::new(),
            products: BTreeSet::new(),
            arrivals: BTreeMap::new(),
            under_way: Vec::new(),
            findings: Findings::default(),
        }
    }

    /// Adds the goods of a subject. `day` is that of an event of a lot or shipment, which may be entered late.
    pub(super) fn add(&mut self, subject: &Subject, day: Option<NaiveDate>) -> Result<()> {
        match subject.subject_type() {
            SubjectType::Product | SubjectType::Lot | SubjectType::Item => self.add_goods(subject, None, day),
            SubjectType::Listing
            | SubjectType::Order
            | SubjectType::Shipment
            | SubjectType::Filing
            | SubjectType::Invoice
            | SubjectType::Finance => self.add_document(subject, day)?,
            _ => {}
        }
        Ok(())
    }

    pub(super) fn add_goods(&mut self, goods: &Subject, country: Option<&str>, day: Option<NaiveDate>) {
        let usage = Use {
            country: country.map(str::to_owned),
            day: day.unwrap_or_else(|| days::today(self.pending.workspace)),
        };
        if goods.is_a(SubjectType::Product) {
            self.products.insert((goods.clone(), usage));
        } else {
            self.lots.insert((goods.clone(), usage));
        }
    }

    /// Follows a document one step towards its goods, once however many others lead to it.
    fn add_document(&mut self, subject: &Subject, day: Option<NaiveDate>) -> Result<()> {
        if !self.visited.insert(subject.clone()) {
            return Ok(());
        }
        let state = current_state(&self.pending, subject)?;
        match state.as_deref() {
            Some(State::Listing(listing)) => {
                if let Some(product) = listing.offered_product() {
                    self.add_goods(product, None, None);
                }
            }
            Some(State::Order(_)) => self.add_order(subject, None)?,
            Some(whole @ State::Shipment(shipment)) => self.add_shipment(subject, whole, shipment, day)?,
            Some(State::Filing(filing)) => self.add_filing(subject, &filing.shipment)?,
            Some(State::Invoice(invoice)) => {
                for order in invoice.links.iter().filter(|link| link.is_a(SubjectType::Order)) {
                    match current_state(&self.pending, order)? {
                        Some(_) => self.add_order(order, Some(subject))?,
                        None => self.findings.unknown.extend(ConcernKind::ALL),
                    }
                }
            }
            Some(State::Finance(finance)) => self.add(&finance.invoice, None)?,
            _ => self.findings.unknown.extend(ConcernKind::ALL),
        }
        Ok(())
    }

    /// The view of a subject. That of the subject being derived is already built, and is reused.
    fn view(&self, subject: &Subject) -> Result<Option<View>> {
        match self.derivation.filter(|derivation| derivation.subject == subject) {
            Some(derivation) => Ok(derivation.view()?.cloned()),
            None => self.pending.view(subject),
        }
    }

    /// The country to which a shipment or an order goes.
    pub(super) fn destination(&self, subject: &Subject) -> Result<Option<String>> {
        if let Some(State::Shipment(shipment)) = self.pending.state(subject)?.as_deref()
            && let Some(code) = &shipment.destination.locode
        {
            return Ok(code.get(..2).map(str::to_owned));
        }
        Ok(match self.view(subject)? {
            Some(View::Shipment(shipment)) => shipment.legs.last().and_then(|leg| country_of(&leg.to)),
            Some(View::Order(order)) => self.market_of(&order)?,
            _ => None,
        })
    }

    fn market_of(&self, order: &OrderView) -> Result<Option<String>> {
        match &order.delivery {
            Some(delivery) => self.market(delivery, Some(&order.buyer)),
            None => Ok(None),
        }
    }

    /// The country in which ordered goods are sold. Under Incoterms such as EXW and FOB the named place is where the
    /// journey begins, so the buyer's country is taken instead.
    pub(super) fn market(&self, delivery: &Delivery, buyer: Option<&PartyRef>) -> Result<Option<String>> {
        if !formats::incoterms::names_origin(delivery.incoterm) {
            return Ok(country_of(&delivery.place));
        }
        let Some(buyer) = buyer else { return Ok(None) };
        let row = names::row(self.pending.workspace, &names::subject_of(buyer))?;
        Ok(row.country.filter(|country| !country.is_empty()))
    }

    /// Adds an order, or the part of it that an invoice bills.
    fn add_order(&mut self, subject: &Subject, invoice: Option<&Subject>) -> Result<()> {
        let Some(View::Order(order)) = self.view(subject)? else {
            self.findings.unknown.extend(ConcernKind::ALL);
            return Ok(());
        };
        let mut lacks_shipment = false;
        let questions = &self.pending.workspace.systems.questions;
        let unbilled = match invoice {
            Some(invoice) => (questions.shipments_outside_invoice)(&self.pending, invoice, &order)?,
            None => Vec::new(),
        };
        for tracked in &order.shipments {
            if unbilled.iter().any(|other| other.as_str() == tracked.subject.as_str()) {
                continue;
            }
            lacks_shipment |= current_state(&self.pending, &tracked.subject)?.is_none();
            self.add(&tracked.subject, None)?;
        }
        // Customs' decisions also appear in the order's history, which stands in for a shipment that we cannot see.
        if lacks_shipment {
            holds::check_history(&self.pending, subject, &mut self.findings)?;
        }
        self.add_ordered_products(&order)
    }

    pub(super) fn add_ordered_products(&mut self, order: &OrderView) -> Result<()> {
        let country = self.market_of(order)?;
        for line in &order.lines {
            self.add_goods(&line.product, country.as_deref(), None);
        }
        Ok(())
    }

    /// Adds a customs filing's shipment and declared products. Without the shipment, its own history shows the holds.
    fn add_filing(&mut self, subject: &Subject, shipment: &Subject) -> Result<()> {
        self.add(shipment, None)?;
        if let Some(View::Filing(filing)) = self.view(subject)? {
            let country = self.destination(shipment)?;
            for line in &filing.declaration.lines {
                self.add_goods(&line.product, country.as_deref(), None);
            }
        }
        if current_state(&self.pending, shipment)?.is_none() {
            holds::check_history(&self.pending, subject, &mut self.findings)?;
        }
        Ok(())
    }

    /// Adds only what stops a shipment.
    pub(super) fn add_holds(&mut self, subject: &Subject) -> Result<()> {
        if let Some(State::Shipment(shipment)) = current_state(&self.pending, subject)?.as_deref() {
            holds::check_shipment(&self.pending, shipment, &mut self.findings)?;
        }
        Ok(())
    }

    /// Adds a shipment's holds and its lots or, if no lots are known, the products of its orders.
    fn add_shipment(
        &mut self,
        subject: &Subject,
        state: &State,
        shipment: &ShipmentState,
        day: Option<NaiveDate>,
    ) -> Result<()> {
        if shipment.stage == Stage::Cancelled {
            return Ok(());
        }
        holds::check_shipment(&self.pending, shipment, &mut self.findings)?;
        if shipment.stage != Stage::Delivered {
            self.under_way.push(subject.clone());
        }
        if self.has_expired_grant(subject, shipment)? {
            self.findings.unknown.extend(ConcernKind::ALL);
        }
        if is_only_forwarder(subject, shipment, self.pending.workspace.party()) {
            self.findings.add_unseen_goods();
            return self.add_stated_recall(subject);
        }
        // A large shipment lists its contents in separate subjects, which we may lack.
        let expanded = expand(state, |part| self.pending.state(part))?;
        let mut contents = expanded.links;
        contents.retain(|link| matches!(link.subject_type(), SubjectType::Lot | SubjectType::Item));
        if contents.is_empty() && subject.owner() == Some(self.pending.workspace.party()) {
            contents = self.inbound_lots(subject)?;
        }
        let has_packages_without_lots = shipment.cargo.is_some();
        // A planned shipment may simply not be packed yet.
        let has_unlisted_contents = contents.is_empty() && shipment.stage != Stage::Planned;
        let lacks_lots = has_packages_without_lots || has_unlisted_contents;
        if expanded.is_incomplete || lacks_lots {
            self.findings.add_unseen_goods();
        }
        if contents.is_empty() {
            self.add_stated_recall(subject)?;
            return self.add_products_of_orders(shipment);
        }
        // Delivered goods are judged on the day of delivery: a later expiry does not count against the shipment.
        let delivered = shipment.last.filter(|_| shipment.stage == Stage::Delivered);
        let day = day.or(delivered.map(days::day_of));
        let country = self.destination(subject)?;
        // Only goods that are still on their way, and are not judged for a given day, must keep until they arrive.
        let arrival = if day.is_none() && !shipment.received {
            self.arrival(subject)?
        } else {
            None
        };
        for goods in &contents {
            self.add_arrival(goods, arrival);
            self.add_goods(goods, country.as_deref(), day);
        }
        Ok(())
    }

    /// The lots from a supplier on another ledger, which has packed nothing on ours. The goods receipt names them, and
    /// until then the supplier's despatch advice.
    fn inbound_lots(&self, shipment: &Subject) -> Result<Vec<Subject>> {
        let receipts = if_on_this_device(receipts::read(&self.pending, shipment))?
            .into_iter()
            .flatten();
        let received: Vec<Subject> = receipts
            .flat_map(|receipt| receipt.lines)
            .map(|line| line.lot)
            .collect();
        if !received.is_empty() {
            return Ok(received);
        }
        let workspace = self.pending.workspace;
        Ok(if_on_this_device((workspace.systems.questions.advised_lots)(workspace, shipment))?.unwrap_or_default())
    }

    /// A forwarder knows no lots, so its customer tells it of a recall of the cargo.
    fn add_stated_recall(&mut self, shipment: &Subject) -> Result<()> {
        let workspace = self.pending.workspace;
        if let Some(hazard) =
            if_on_this_device((workspace.systems.questions.stated_recall)(workspace, shipment))?.flatten()
        {
            let mut recall = super::findings::concern(&self.pending, ConcernKind::Recall, shipment, None)?;
            recall.hazard = Some(hazard);
            self.findings.add(recall);
        }
        Ok(())
    }

    /// The day of arrival that was last announced for a shipment, or its last container's if that is later.
    pub(super) fn arrival(&self, shipment: &Subject) -> Result<Option<NaiveDate>> {
        let records = self.pending.find(shipment)?.map(|found| found.records);
        let mut planned = None;
        let mut announced = None;
        for decoded in records.iter().flatten() {
            let Some(day) = stated_arrival(&decoded.payload) else {
                continue;
            };
            if matches!(decoded.payload, Payload::ExceptionRaised(_)) {
                announced = Some(day);
            } else if planned != Some(day) {
                // An amendment that only repeats the planned day does not end a reported delay.
                planned = Some(day);
                announced = Some(day);
            }
        }
        let state = self.pending.state(shipment)?;
        if matches!(state.as_deref(), Some(State::Shipment(sent)) if sent.container.is_some()) {
            let questions = &self.pending.workspace.systems.questions;
            let eta = if_on_this_device((questions.last_container_eta)(&self.pending, shipment))?.flatten();
            announced = announced.max(eta.map(days::day_of));
        }
        Ok(announced)
    }

    /// Notes when goods arrive. Of several days the latest counts.
    pub(super) fn add_arrival(&mut self, goods: &Subject, day: Option<NaiveDate>) {
        let latest = day.max(self.arrivals.get(goods).copied());
        self.arrivals.extend(latest.map(|day| (goods.clone(), day)));
    }

    /// Whether we read a shipment only through grants that have expired. Validators then stop serving it, which a light
    /// node learns only later, so our copy may be out of date.
    fn has_expired_grant(&self, subject: &Subject, shipment: &ShipmentState) -> Result<bool> {
        let workspace = self.pending.workspace;
        let us = workspace.party();
        let linked = shipment.links.iter().filter(|link| link.is_a(SubjectType::Party));
        let parties: BTreeSet<Party> = linked.chain([subject]).filter_map(Subject::owner).collect();
        // A *grant* lets an outsider read for a time. A party to the shipment needs none.
        if parties.contains(&us) {
            return Ok(false);
        }
        let mut has_expired = false;
        for party in &parties {
            if let Some(State::Grant(grants)) = workspace.confirmed_state(&grant_subject(party, &us))?.as_deref() {
                let expiry = grants.expiry(subject);
                if let Some((derivation, expiry)) = self.derivation.zip(expiry) {
                    derivation.expire_after(expiry);
                }
                if grants.covers(subject, workspace.clock.now()) {
                    return Ok(false);
                }
                has_expired |= expiry.is_some();
            }
        }
        Ok(has_expired)
    }

    fn add_products_of_orders(&mut self, shipment: &ShipmentState) -> Result<()> {
        for subject in shipment.tells.iter().filter(|one| one.is_a(SubjectType::Order)) {
            if let Some(View::Order(order)) = self.view(subject)? {
                self.add_ordered_products(&order)?;
            }
        }
        Ok(())
    }
}
