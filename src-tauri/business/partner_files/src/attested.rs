//! Builds an *advice* (what a partner's file tells us, see `advice.rs`) from plain evidence: the exported signed
//! records of an order, shipment or lot, which contain none. The import can then treat both kinds of file alike.

use super::advice::{self, Advice, Firm, Ids, Lot, Order, Product, Shipment, Side};
use super::file::unreadable;
use base::error::{ErrorCode, Result};
use base::i18n::{Language, translate};
use formats::status_words::StatusKind;
use goods::supply_chain::lot_identity::attested_number;
use goods::supply_chain::recalls::recall_types::{RecallStatus, RecallTerms};
use goods::supply_chain::recalls::supplier_notices::StatedRecall;
use ledger::disclosure::Disclosure;
use ledger::{Hash, Party, Subject};
use serde::Deserialize;
use serde_json::json;
use shipping::journey::types::StatusEvent;
use std::collections::BTreeSet;
use std::sync::Arc;
use systems::logistics::plan::plan_of;
use systems::logistics::records::{Cargo, Package};
use systems::marketplace::records::Change;
use systems::marketplace::state::OrderStage;
use systems::projection::{AttestedEvent, AttestedFacts, AttestedGoods, AttestedPlace, AttestedShipment, NoticeKind};
use systems::shared::goods::{LocalText, PartyRef, Place};
use systems::shared::money::Prices;
use systems::supply_chain::records::Hazard;
use systems::view::Stage;
use systems::{HasSubjectType, Payload, State, Status, SubjectType};
use trade::orders::query::TERMS_FIELD;
use trade::orders::types::OrderTerms;
use trade::pricing::{CommercialLine, Pricing};
use workspace::query::names;
use workspace::records::private::values_of;
use workspace::records::subjects::parse_payload;

struct Reader<'a> {
    file: &'a Disclosure,
    facts: AttestedFacts,
    sender: PartyRef,
}

pub(super) fn advice(file: &Disclosure, sender: Party) -> Result<Advice> {
    let facts = AttestedFacts::of(&file.statement).map_err(unreadable)?;
    let reader = Reader {
        file,
        facts,
        sender: PartyRef::Party(sender),
    };
    let mut advice = Advice::default();
    advice.head.sender = reader.firm(&reader.sender);
    let products = reader.facts.goods.iter().filter(|goods| goods.product.is_none());
    advice.products = products.map(product).collect();
    match file.statement.about.subject_type() {
        SubjectType::Order => {
            advice.order = Some(
                reader
                    .order(&mut advice.head.terms)
                    .ok_or(ErrorCode::PartnerFileNoOrder)?,
            )
        }
        SubjectType::Shipment | SubjectType::Lot => {
            for shipment in &reader.facts.shipments {
                let sides = shipment.consignor.as_ref().zip(shipment.consignee.as_ref());
                let sides = sides.map(|(from, to)| [reader.side(from), reader.side(to)]);
                // The sides are consignor and consignee. Only goods that are consigned to us become our lots.
                if matches!(sides, Some([_, Side::Recipient])) {
                    reader
                        .add_lots(shipment, &mut advice.lots)
                        .ok_or(ErrorCode::PartnerFileNone)?;
                }
                if shipment.subject == file.statement.about {
                    advice.shipment = reader.shipment(shipment, &advice.products);
                    advice.head.sides = sides;
                }
            }
            advice.recalls = reader.recalls(&advice.lots);
            advice
                .products
                .retain(|product| advice.lots.iter().any(|lot| lot.product == product.id));
        }
        _ => {}
    }
    Ok(advice)
}

/// If the evidence withholds a third firm's product, its lot takes the place of the product.
fn product(goods: &AttestedGoods) -> Product {
    let gtin = goods
        .code
        .as_ref()
        .and_then(|code| code.as_str().strip_prefix("gs1:01/"));
    Product {
        id: goods.subject.clone(),
        yours: None,
        name: goods.name.clone(),
        unit: goods.unit,
        gtin: gtin.map(str::to_owned),
        hs: goods.hs.clone(),
        net_grams: None,
    }
}

fn place(place: &AttestedPlace) -> Place {
    Place {
        name: place.name.clone().or(place.locode.clone()).unwrap_or_default(),
        country: place.locode.as_ref().and_then(|code| code.get(..2)).map(str::to_owned),
        locode: place.locode.clone(),
        gln: None,
        point: None,
    }
}

fn event(event: &AttestedEvent) -> Option<StatusEvent> {
    let kind = match event.kind.as_str() {
        "logistics.departed" => StatusKind::Departed,
        "logistics.arrived" => StatusKind::Arrived,
        "logistics.delivered" => StatusKind::Delivered,
        _ => return None,
    };
    Some(StatusEvent {
        kind,
        place: event.place.as_ref().map(place),
        time: shipping::containers::events::event_time(&event.at),
        ..StatusEvent::default()
    })
}

fn in_all_languages(key: &str) -> LocalText {
    let text = |language| Some(translate(language, key, &[]));
    LocalText {
        en: text(Language::En),
        zh: text(Language::Zh),
        de: text(Language::De),
    }
}

impl Reader<'_> {
    fn firm(&self, who: &PartyRef) -> Firm {
        let known = self.facts.firms.iter().find(|firm| firm.id == *who);
        Firm {
            name: self.facts.firm_name(who),
            country: known.map(|firm| firm.country.clone()).unwrap_or_default(),
            ..Firm::default()
        }
    }

    fn side(&self, who: &PartyRef) -> Side {
        match who {
            _ if *who == self.sender => Side::Sender,
            _ if names::id_of(who) == self.file.statement.audience.to_string() => Side::Recipient,
            _ => Side::Other(self.firm(who)),
        }
    }

    fn state(&self, subject: &Subject) -> Option<Arc<State>> {
        let state = self
            .facts
            .deals
            .iter()
            .find(|deal| deal.subject == *subject)?
            .state
            .clone()?;
        base::json::from_value::<State>(state).ok().map(Arc::new)
    }

    /// The records of the file's subject that are not void, each joined with its parts.
    fn records(&self) -> Vec<(Hash, Payload)> {
        let all = self.file.records.iter().map(|shown| &shown.record);
        let own = all.filter(|record| record.subjects().contains(&self.file.statement.about));
        let mut standing = Vec::<(Hash, Payload)>::new();
        for (id, payload) in own.filter_map(|record| Some((record.id(), parse_payload(record)?))) {
            match payload.void().map(|void| void.record) {
                Some(voided) => standing.retain(|(id, _)| *id != voided),
                None => standing.push((
                    id,
                    systems::parts::join(&payload, &|part: &Subject| self.state(part)).unwrap_or(payload),
                )),
            }
        }
        standing
    }

    /// The order after all agreed changes, and its `terms`. `None` unless it is between the sender and the recipient.
    fn order(&self, terms: &mut Option<OrderTerms>) -> Option<Order> {
        // The order, and the record whose private fields hold its prices: the entry, or the last agreed change of
        // lines.
        let mut found = None;
        for (id, payload) in self.records() {
            match payload {
                Payload::OrderEntered(order) => found = Some((id, order)),
                Payload::ChangeAnswered(answer) => {
                    let (priced, order) = found.as_mut()?;
                    match answer.agreed {
                        Some(Change::Lines(lines)) => {
                            *priced = answer.offer;
                            order.lines = lines;
                        }
                        Some(Change::Delivery(delivery)) => order.delivery = delivery,
                        Some(Change::Partner(partner)) if order.seller == self.sender => {
                            order.buyer = PartyRef::Partner(partner)
                        }
                        Some(Change::Partner(partner)) => order.seller = PartyRef::Partner(partner),
                        _ => {}
                    }
                }
                _ => {}
            }
        }
        let (priced, order) = found?;
        let about = &self.file.statement.about;
        let sender_sells = match [self.side(&order.seller), self.side(&order.buyer)] {
            [Side::Sender, Side::Recipient] => true,
            [Side::Recipient, Side::Sender] => false,
            _ => return None,
        };
        let fields = values_of(
            self.file.openings.iter().filter(|opening| opening.record == priced),
            |_| None,
        );
        let prices = fields.get("prices").and_then(|value| Prices::deserialize(value).ok());
        *terms = fields
            .get(TERMS_FIELD)
            .and_then(|value| OrderTerms::deserialize(value).ok());
        let (currency, freight) = prices
            .as_ref()
            .map_or(("", 0), |prices| (prices.currency.as_str(), prices.freight));
        let lines = order.lines.into_iter().enumerate().map(|(at, line)| {
            let price = terms
                .as_ref()
                .and_then(|terms| terms.unit_prices.as_ref()?.get(at).copied());
            match prices.as_ref().and_then(|prices| prices.lines.get(at)) {
                Some(amount) => CommercialLine::plain(line.product, line.quantity, price, *amount, currency),
                None => CommercialLine::unpriced(line.product, line.quantity),
            }
        });
        let stated = terms.as_ref().and_then(|terms| terms.pricing.clone());
        let stage = self
            .facts
            .deals
            .iter()
            .find(|deal| deal.subject == *about)?
            .stage
            .as_deref();
        Some(Order {
            ids: Ids::of(about),
            thread: Some(Hash::of(about.as_str().as_bytes())),
            sender_sells,
            cancelled: stage != Some(OrderStage::Agreed.status_name().as_str()),
            pricing: stated.unwrap_or_else(|| Pricing::plain(currency, lines.collect(), freight)),
            closed: false,
            delivery: order.delivery,
            invoices: None,
            void_invoices: None,
            forgotten_invoices: Vec::new(),
            invoice_ids: Default::default(),
            bookings: Vec::new(),
        })
    }

    /// The shipment with its latest plan. `None` if the file shows no plan, unless it is cancelled.
    fn shipment(&self, shown: &AttestedShipment, products: &[Product]) -> Option<Shipment> {
        let records = self.records();
        let cancelled = shown.stage == Stage::Cancelled;
        let mut plan = records.iter().rev().find_map(|(_, payload)| plan_of(payload)).cloned();
        let packed = records.iter().map(|(_, payload)| match payload {
            Payload::Packed(packed) if packed.shipment == shown.subject => match &packed.reserved {
                Some(reserved) => reserved.packages,
                None => packed.packages.iter().map(Package::count).fold(0, u32::saturating_add),
            },
            _ => 0,
        });
        let packages = packed.fold(0, u32::saturating_add);
        if let Some(plan) = &mut plan {
            plan.eta = shown.expected.or(plan.eta);
            let description = advice::cargo_description(products.iter().map(|product| &product.name));
            super::describe::add_cargo(
                plan,
                Cargo {
                    description,
                    packages,
                    gross_grams: None,
                },
            );
        }
        (cancelled || plan.is_some()).then(|| Shipment {
            ids: Ids::of(&shown.subject),
            thread: Hash::of(shown.subject.as_str().as_bytes()),
            cancelled,
            plan: plan.as_ref().map(advice::plan_fields).unwrap_or_default(),
            repeated: Vec::new(),
            receipt: None,
            order_threads: BTreeSet::new(),
            repeated_events: Vec::new(),
            recalled: None,
            is_booking: false,
            package_kind: None,
            reference: plan.as_ref().and_then(|plan| plan.reference.clone()),
            orders: plan
                .iter()
                .flat_map(|plan| plan.orders.iter().flatten())
                .map(Ids::of)
                .collect(),
            events: shown.events.iter().filter_map(event).collect(),
        })
    }

    fn goods(&self, subject: &Subject) -> Option<&AttestedGoods> {
        self.facts.goods.iter().find(|goods| goods.subject == *subject)
    }

    /// A lot itself, or the lot of an item.
    fn lot_of(&self, goods: &Subject) -> Option<&AttestedGoods> {
        self.goods(self.goods(goods)?.lot.as_ref().unwrap_or(goods))
    }

    /// Adds the lots of a shipment. `None` if the evidence withholds a lot, its quantity or its date.
    fn add_lots(&self, shipment: &AttestedShipment, lots: &mut Vec<Lot>) -> Option<()> {
        for content in &shipment.contents {
            let lot = self.lot_of(&content.goods)?;
            let delivered = Lot {
                net_grams: None,
                gross_grams: None,
                id: lot.subject.clone(),
                shipment: shipment.subject.clone(),
                product: lot.product.as_ref().unwrap_or(&lot.subject).clone(),
                quantity: content.quantity.clone()?,
                origin: lot.origin.clone().unwrap_or_default(),
                made: lot.booked()?.clone(),
                counted: lot.at.is_none().then_some(true),
                place: place(&shipment.origin),
                serials: Vec::new(),
                omitted_serials: None,
                number: Some(attested_number(lot)).filter(|number| *number != names::number_of(&lot.subject)),
                expires: None,
                yours: None,
                your_shipment: None,
            };
            advice::add_lot(lots, delivered);
        }
        Some(())
    }

    /// The recalls that affect a delivered lot or name its product. Withheld texts are replaced by standard ones.
    fn recalls(&self, delivered: &[Lot]) -> Vec<StatedRecall> {
        let mut recalls = Vec::new();
        for notice in self
            .facts
            .notices
            .iter()
            .filter(|notice| notice.kind == NoticeKind::Recall)
        {
            let named: BTreeSet<&Subject> = notice
                .affects
                .iter()
                .filter_map(|goods| Some(&self.lot_of(goods)?.subject))
                .collect();
            let lots = delivered
                .iter()
                .filter(|lot| named.contains(&lot.id) || notice.names.contains(&lot.product));
            recalls.push(StatedRecall {
                cartons: Vec::new(),
                id: Hash::of(
                    json!([notice.record, notice.since, notice.hazard])
                        .to_string()
                        .as_bytes(),
                )
                .to_string(),
                number: None,
                status: RecallStatus::Open,
                since: notice.since,
                terms: RecallTerms {
                    hazard: notice.hazard.unwrap_or(Hazard::Other),
                    reason: notice
                        .reason
                        .clone()
                        .unwrap_or_else(|| in_all_languages("partner-file.hidden-reason")),
                    instruction: notice
                        .instruction
                        .clone()
                        .unwrap_or_else(|| in_all_languages("partner-file.hidden-instruction")),
                    remedies: notice.remedies.clone().unwrap_or_default(),
                    contact: notice.contact.clone().unwrap_or_default(),
                },
                lots: lots.map(|lot| lot.id.clone()).collect(),
                items: BTreeSet::new(),
            });
        }
        recalls.retain(|recall| !recall.lots.is_empty());
        recalls
    }
}
