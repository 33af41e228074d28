//! Exports EPCIS events for an audience, disclosing no more than the evidence for that audience does.
//!
//! A record that the evidence includes whole gives all its events. Any other record gives only the facts that the
//! evidence's statement attests.

use super::{
    ExportedLot, base_event, document, epc_class, event_texts, inspection_event, item_epc, merge_members, movement,
    object_event, quantity_element, series_events, shipment_event, subject_uri,
};
use base::error::{Result, UserError};
use ledger::Subject;
use ledger::disclosure::{Audience, Statement};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::records::Packed;
use systems::projection::{AttestedFacts, AttestedGoods, AttestedShipment};
use systems::shared::goods::{Place, Quantity};
use systems::supply_chain::making::Making;
use systems::supply_chain::records::{Inspected, made_goods};
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::corrected;
use workspace::query::timeline::DecodedRecord;

/// Builds a capture document from what a statement shows of these records.
pub fn disclosed_document(workspace: &Workspace, records: Vec<DecodedRecord>, statement: &Statement) -> Result<String> {
    let facts = AttestedFacts::of(statement).map_err(UserError::bad_reply)?;
    let shown = Shown {
        workspace,
        is_public: statement.audience == Audience::Public,
        goods: facts.goods.iter().map(|one| (&one.subject, one)).collect(),
        shipments: facts.shipments.iter().map(|one| (&one.subject, one)).collect(),
    };
    let whole: BTreeSet<_> = statement.records.iter().collect();
    let mut events = Vec::new();
    for decoded in &corrected::apply(workspace, records)? {
        if whole.contains(&decoded.stored.record.id()) && shown.names_only_shown_goods(&decoded.payload) {
            events.extend(event_texts(workspace, decoded)?);
        } else {
            events.extend(shown.events(decoded)?.iter().map(Value::to_string));
        }
    }
    document(workspace, &events)
}

/// What an audience may see.
struct Shown<'a> {
    workspace: &'a Workspace,
    is_public: bool,
    goods: BTreeMap<&'a Subject, &'a AttestedGoods>,
    shipments: BTreeMap<&'a Subject, &'a AttestedShipment>,
}

/// A place by its UN/LOCODE alone.
fn town(locode: Option<&String>) -> Option<Place> {
    locode.map(|locode| Place {
        name: locode.clone(),
        country: None,
        locode: Some(locode.clone()),
        gln: None,
        point: None,
    })
}

impl Shown<'_> {
    /// Whether a record's full events name only goods that the audience may see. A large packing or processing also
    /// takes goods from its reservations, so a record that is disclosed whole may still involve hidden goods.
    fn names_only_shown_goods(&self, payload: &Payload) -> bool {
        match payload {
            Payload::Packed(packed) => packed.total_contents().all(|one| self.goods.contains_key(&one.subject)),
            Payload::Processed(_) => false,
            _ => true,
        }
    }

    /// The reduced events of a record that is not disclosed whole. A series is shown only if it is a range.
    fn events(&self, decoded: &DecodedRecord) -> Result<Vec<Value>> {
        let record = decoded.stored.record.id().to_string();
        let event = match &decoded.payload {
            Payload::LotMade(_) | Payload::Processed(_) | Payload::SerialMade(_) => {
                let made = made_goods(&decoded.payload, decoded.stored.record.party());
                self.making(&record, &made)?
            }
            Payload::SeriesMade(made) if made.series.range.is_some() && self.has_own_product(&made.lot) => {
                return series_events(self.workspace, decoded, made);
            }
            Payload::Inspected(inspection) => self.inspection(&record, inspection)?,
            Payload::Packed(packed) => self.packing(&record, packed)?,
            other => movement(other)
                .filter(|(shipment, ..)| self.shipments.contains_key(shipment))
                .map(|(shipment, step, at, place)| {
                    let place = place.and_then(|place| self.place(place));
                    shipment_event(&record, shipment, step, at, place.as_ref())
                }),
        };
        Ok(Vec::from_iter(event))
    }

    /// A place as the audience may see it: its UN/LOCODE if it has one, or else its name. The public gets no name,
    /// since it may be that of a firm.
    fn place(&self, place: &Place) -> Option<Place> {
        if place.locode.is_some() || self.is_public {
            return town(place.locode.as_ref());
        }
        Some(Place {
            gln: None,
            point: None,
            ..place.clone()
        })
    }

    /// Whether the evidence shows the goods' product. It hides another firm's, whose GTIN would name a supplier.
    fn has_own_product(&self, goods: &Subject) -> bool {
        self.goods.get(goods).is_some_and(|shown| shown.product.is_some())
    }

    /// A lot's identifier, with a GTIN only if its product is shown.
    fn class(&self, lot: &Subject) -> Result<String> {
        if self.has_own_product(lot) {
            epc_class(self.workspace, lot)
        } else {
            Ok(subject_uri(lot))
        }
    }

    /// The making of the shown goods among those of one record, without its inputs and quantities.
    fn making(&self, record: &str, made: &[Subject]) -> Result<Option<Value>> {
        let mut shown = made.iter().filter(|goods| self.has_own_product(goods));
        let Some(goods) = shown.next().and_then(|first| self.goods.get(first)) else {
            return Ok(None);
        };
        let Some(booked) = goods.booked().filter(|_| !goods.void) else {
            return Ok(None);
        };
        let lot = goods.lot.as_ref().unwrap_or(&goods.subject);
        let Some(mut exported) = ExportedLot::of(self.workspace, lot, None)? else {
            return Ok(None);
        };
        // Only a single item has a lot.
        if goods.lot.is_some() {
            let item = json!({ "epcList": [item_epc(self.workspace, &goods.subject)?] });
            let event = object_event(record, "ADD", "commissioning", booked, None, item);
            return Ok(Some(exported.describe(event)));
        }
        exported.element = json!({ "epcClass": self.class(lot)? });
        let making = Making {
            booked: booked.clone(),
            is_dated: goods.at.is_some(),
            place: town(goods.locode.as_ref()),
        };
        let mut event = exported.first_event(record, &making);
        let mut classes = vec![exported.element];
        let mut described = vec![exported.description];
        for lot in shown {
            if let Some(other) = ExportedLot::of(self.workspace, lot, None)? {
                classes.push(json!({ "epcClass": self.class(lot)? }));
                described.push(other.description);
            }
        }
        // The lot number in `ilmd` would apply to all outputs.
        if classes.len() > 1
            && let Some(members) = event.as_object_mut()
        {
            members.remove("ilmd");
        }
        merge_members(
            &mut event,
            json!({ "quantityList": classes, "sealroad:goods": described }),
        );
        Ok(Some(event))
    }

    /// An inspection without its place, if the statement attests it and its event names no hidden product.
    fn inspection(&self, record: &str, inspection: &Inspected) -> Result<Option<Value>> {
        let goods = self.goods.get(&inspection.about);
        let is_stated = goods.is_some_and(|goods| goods.inspections.iter().any(|one| one.at == inspection.at));
        let is_ours = inspection.about.is_a(SubjectType::Product) || self.has_own_product(&inspection.about);
        if !is_stated || !is_ours {
            return Ok(None);
        }
        let without_place = Inspected {
            place: None,
            ..inspection.clone()
        };
        inspection_event(self.workspace, record, &without_place).map(Some)
    }

    /// The shown goods go straight into the shipment, since its packages would tell how much else there is.
    fn packing(&self, record: &str, packed: &Packed) -> Result<Option<Value>> {
        let Some(shipment) = self.shipments.get(&packed.shipment) else {
            return Ok(None);
        };
        let mut packed_now = BTreeMap::<Subject, i64>::new();
        for content in packed.total_contents() {
            let sum = packed_now.entry(content.subject).or_default();
            *sum = sum.saturating_add(content.quantity.millionths().unwrap_or_default());
        }
        let mut items = Vec::new();
        let mut lots = Vec::new();
        for content in &shipment.contents {
            // Of the goods that the statement shows, only those of this packing; with an amount only if it shows one.
            match (packed_now.get(&content.goods), &content.quantity) {
                (None, _) => {}
                _ if content.goods.is_a(SubjectType::Item) => items.push(item_epc(self.workspace, &content.goods)?),
                (Some(amount), Some(total)) => {
                    let quantity = Quantity::from_millionths(*amount, total.unit);
                    lots.push(quantity_element(&self.class(&content.goods)?, &quantity));
                }
                (Some(_), None) => lots.push(json!({ "epcClass": self.class(&content.goods)? })),
            }
        }
        if items.is_empty() && lots.is_empty() {
            return Ok(None);
        }
        let place = self.place(&packed.place);
        let mut event = base_event("AggregationEvent", record, "packing", &packed.at, place.as_ref());
        let parent = subject_uri(&packed.shipment);
        merge_members(
            &mut event,
            json!({ "action": "ADD", "parentID": parent, "childEPCs": items, "childQuantityList": lots }),
        );
        Ok(Some(event))
    }
}
