//! Binary encoding of an order's shipments once they are more than rule set 1 allows (protocol section 22).

use super::fulfilment::{OrderShipment, ShipmentId};
use crate::shared::binary::{Reader, Writer};
use crate::shared::order_terms::{MARK_BYTES, MAX_LISTED_SHIPMENTS};
use ledger::bytes::{from_base64, to_base64};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

/// Bytes of the id of the record that reported an arrival. It only matches a correction, and no penalty or credit score
/// rests on an order's dates.
pub(super) const RECORD_BYTES: usize = 5;

fn pack(shipments: &[OrderShipment]) -> Vec<u8> {
    let mut out = Writer(Vec::new());
    out.write_list(shipments, |out, tracked| {
        out.write_flags([
            tracked.delivered,
            matches!(tracked.shipment, ShipmentId::Mark { by_buyer: true, .. }),
            tracked.arrived.is_some(),
            tracked.counted.is_some(),
            tracked.record.is_some(),
        ]);
        out.write_hash(tracked.shipment.mark(), MARK_BYTES);
        out.write_amount(tracked.found);
        for time in tracked.arrived.into_iter().chain(tracked.counted) {
            out.write_time(time);
        }
        if let Some(record) = tracked.record {
            out.write_hash(record, RECORD_BYTES);
        }
    });
    out.0
}

/// None unless these are exactly the bytes that [`pack`] writes.
fn unpack(bytes: &[u8]) -> Option<Vec<OrderShipment>> {
    let shipments = Reader(bytes).read_list(|from| {
        let [delivered, by_buyer, arrived, counted, record] = from.read_flags()?;
        let mark = from.read_hash(MARK_BYTES)?;
        Some(OrderShipment {
            delivered,
            shipment: ShipmentId::Mark { by_buyer, mark },
            found: from.read_amount()?,
            arrived: from.read_optional(arrived, Reader::read_time)?,
            counted: from.read_optional(counted, Reader::read_time)?,
            record: from.read_optional(record, |from| from.read_hash(RECORD_BYTES))?,
        })
    })?;
    (shipments.len() > MAX_LISTED_SHIPMENTS && pack(&shipments) == bytes).then_some(shipments)
}

pub(super) fn serialize<S: Serializer>(shipments: &[OrderShipment], to: S) -> Result<S::Ok, S::Error> {
    if shipments.len() > MAX_LISTED_SHIPMENTS {
        to_base64(&pack(shipments)).serialize(to)
    } else {
        shipments.serialize(to)
    }
}

pub(super) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<OrderShipment>, D::Error> {
    #[derive(Deserialize)]
    #[serde(untagged)]
    enum Form {
        Listed(Vec<OrderShipment>),
        Packed(String),
    }
    let shipments = match Form::deserialize(from)? {
        Form::Listed(shipments) => Some(shipments).filter(|shipments| shipments.len() <= MAX_LISTED_SHIPMENTS),
        Form::Packed(text) => from_base64(&text).and_then(|bytes| unpack(&bytes)),
    };
    shipments.ok_or_else(|| de::Error::custom("the shipments of an order are not packed as the protocol says"))
}
