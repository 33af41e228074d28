//! States the progress and contents of the shipments that an audience may see.

use super::notices::notice_of;
use super::{
    AttestedContent, AttestedEvent, AttestedPlace, AttestedShipment, Committed, NoticeKind, Projector, Result,
};
use crate::logistics::records::{CorrectionReason, Package};
use crate::sealed_texts::is_token;
use crate::shared::corrections::void_pairs;
use crate::shared::goods::{EventTime, PartyRef, Place, Quantity};
use crate::shared::state_parts::StoredPlace;
use crate::{KindId, Payload, State};
use ledger::{Hash, Subject};
use std::collections::BTreeMap;

/// The shipment, time and place of a record that is an event of a journey.
fn event_of(payload: &Payload) -> Option<(&Subject, &EventTime, Option<&Place>)> {
    Some(match payload {
        Payload::Packed(record) => (&record.shipment, &record.at, Some(&record.place)),
        Payload::Departed(record) => (&record.shipment, &record.at, Some(&record.place)),
        Payload::Arrived(record) => (&record.shipment, &record.at, Some(&record.place)),
        Payload::Delivered(record) => (&record.shipment, &record.at, Some(&record.place)),
        Payload::CustodyStated(record) => (&record.shipment, &record.at, Some(&record.place)),
        Payload::ExceptionRaised(record) => (&record.shipment, &record.at, Some(&record.place)),
        Payload::HandoverAccepted(record) => (&record.shipment, &record.at, None),
        _ => return None,
    })
}

impl Projector<'_> {
    pub(super) fn state_shipments(&mut self) -> Result<()> {
        let shown: Vec<Subject> = self.scope.deals.union(&self.scope.deliveries).cloned().collect();
        let is_logistics = |kind: &KindId| kind.text().starts_with("logistics.");
        let kinds: Vec<KindId> = KindId::ALL.iter().copied().filter(is_logistics).collect();
        for subject in shown {
            let state = self.require(&subject)?.state;
            let State::Shipment(shipment) = &*state else { continue };
            let mut records = self.source.records(&subject, Some(kinds.as_slice()))?;
            self.leave_out_voids(&subject, &mut records);
            // The consignee's own packings take from this shipment.
            records.retain(|one| one.payload.reservation().or(one.payload.release()).is_none());
            records.retain(|one| event_of(&one.payload).is_none_or(|(shipment, ..)| *shipment == subject));
            for reservation in self.expand(&state)?.reservations.keys() {
                records.extend(self.source.records(reservation, Some(&[KindId::PackingReserved][..]))?);
            }
            let is_open = self.reader.is_some();
            let [consignor, consignee] =
                [&shipment.consignor, &shipment.consignee].map(|who| is_open.then(|| who.clone()));
            self.firms.extend(consignor.iter().chain(&consignee).cloned());
            let described = AttestedShipment {
                consignee,
                consignor,
                contents: self.contents(&subject, &records),
                destination: self.place(&shipment.destination),
                events: self.events(&subject, &records),
                exceptions: u32::try_from(shipment.exceptions.len()).unwrap_or(u32::MAX),
                expected: shipment.current_eta(),
                origin: self.place(&shipment.origin),
                stage: shipment.stage,
                subject,
            };
            self.facts.shipments.push(described);
        }
        Ok(())
    }

    /// Replaces the voids and their originals by notices.
    fn leave_out_voids(&mut self, shipment: &Subject, records: &mut Vec<Committed>) {
        for void in records.iter() {
            let event = void.payload.voided().and_then(event_of);
            if event.is_some_and(|(about, ..)| about == shipment) {
                let mut notice = notice_of(NoticeKind::Correction, void);
                notice.corrects = Some("movement".to_owned());
                self.reflect(void.height);
                self.add_notice(void, notice, Some(shipment), shipment);
            }
        }
        let pairs = void_pairs(shipment, records.iter().map(|committed| &committed.record));
        records.retain(|committed| !pairs.contains(&committed.record.id()));
    }

    fn place(&self, place: &StoredPlace) -> AttestedPlace {
        AttestedPlace {
            locode: place.locode.clone(),
            name: (self.reader.is_some() && !is_token(&place.name)).then(|| place.name.clone()),
        }
    }

    /// The packed amounts. Those in the state fall as the consignee uses the goods.
    fn contents(&self, shipment: &Subject, records: &[Committed]) -> Vec<AttestedContent> {
        let packings = records.iter().filter_map(|one| match &one.payload {
            Payload::Packed(packed) => Some(&packed.packages),
            Payload::PackingReserved(reserved) => Some(&reserved.packages),
            _ => None,
        });
        let is_shown = |goods: &Subject| {
            if self.scope.deliveries.contains(shipment) {
                goods == self.about
            } else {
                self.scope.goods.contains(goods)
            }
        };
        let mut sums = BTreeMap::new();
        for content in packings.flatten().flat_map(Package::total_contents) {
            if is_shown(&content.subject) {
                let (sum, _) = sums
                    .entry(content.subject.clone())
                    .or_insert((0_i64, content.quantity.unit));
                *sum = sum.saturating_add(content.quantity.millionths().unwrap_or_default());
            }
        }
        let content = sums.into_iter().map(|(goods, (sum, unit))| AttestedContent {
            goods,
            quantity: self.reader.is_some().then(|| Quantity::from_millionths(sum, unit)),
        });
        content.collect()
    }

    fn events(&mut self, shipment: &Subject, records: &[Committed]) -> Vec<AttestedEvent> {
        let mut events: Vec<(Hash, AttestedEvent)> = Vec::new();
        for one in records {
            self.reflect(one.height);
            if let Some((_, at, place)) = event_of(&one.payload) {
                let author = self.reader.is_some().then_some(*one.record.party());
                self.firms.extend(author.map(PartyRef::Party));
                let event = AttestedEvent {
                    at: at.clone(),
                    author,
                    exception: match &one.payload {
                        Payload::ExceptionRaised(raised) => Some(raised.code),
                        _ => None,
                    },
                    kind: one.payload.kind_id().name().to_owned(),
                    place: place.map(|place| self.place(&StoredPlace::from_place(place))),
                };
                events.push((one.record.id(), event));
            }
            let Payload::ShipmentCorrected(correction) = &one.payload else {
                continue;
            };
            let mut notice = notice_of(NoticeKind::Correction, one);
            notice.corrects = Some("movement".to_owned());
            self.add_notice(one, notice, Some(shipment), shipment);
            events.retain(|(id, _)| *id != correction.record || correction.reason != CorrectionReason::DidNotOccur);
            for (_, event) in events.iter_mut().filter(|(id, _)| *id == correction.record) {
                if let Some(at) = &correction.at {
                    event.at = at.clone();
                }
                if let Some(place) = &correction.place {
                    event.place = Some(self.place(&StoredPlace::from_place(place)));
                }
            }
        }
        let is_packing = |event: &AttestedEvent| event.kind == KindId::Packed.name();
        let mut since_departure = events
            .iter()
            .skip_while(|(_, event)| event.kind != KindId::Departed.name());
        if since_departure.any(|(_, event)| is_packing(event)) {
            events.sort_by_key(|(_, event)| (event.at.time, !is_packing(event)));
        } else if records.iter().any(|one| one.payload.is_reported()) {
            events.sort_by_key(|(_, event)| event.at.time);
        }
        events.into_iter().map(|(_, event)| event).collect()
    }
}
