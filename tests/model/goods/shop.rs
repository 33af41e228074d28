//! Takes the steps of the importer's web shop.

use super::book::{Book, Parcel, TODAY};
use super::clerk::Clerk;
use super::forms::time;
use crate::answers::same;
use crate::clerk::number;
use crate::office::{Outcome, items};
use serde_json::{Value, json};

const HEADER: &str = "Name,Email,Financial Status,Fulfillment Status,Created at,Currency,Subtotal,Shipping,Taxes,Total,\
Discount Amount,Lineitem quantity,Lineitem name,Lineitem price,Lineitem sku,Lineitem fulfillment status,Shipping Name,\
Shipping Address1,Shipping Zip,Shipping City,Shipping Country";
/// A product without stock, for which an order waits after its other line was sent ahead.
pub const AWAITED: &str = "LID";

fn order_number(parcel: usize) -> String {
    format!("#{}", 1_001 + parcel)
}

/// The shop's export of one order, with every piece at 1 euro.
fn export(at: usize, parcel: &Parcel, is_sent_ahead: bool) -> String {
    let order = order_number(at);
    let now = time(TODAY)["time"].take();
    let total = parcel.pieces + i64::from(is_sent_ahead);
    let status = if is_sent_ahead { "partial" } else { "unfulfilled" };
    let head = format!("{order},c{at}@example.org,paid,{status},{now},EUR,{total}.00,0.00,0.00,{total}.00,0.00");
    let line = format!("{},Pan,1.00,{}", parcel.pieces, number(parcel.product));
    let address = "Consumer,Weg 1,01067,Dresden,DE";
    if is_sent_ahead {
        format!("{HEADER}\n{head},{line},fulfilled,{address}\n{order},,,,,,,,,,,1,Lid,1.00,{AWAITED},pending,,,,,\n")
    } else {
        format!("{HEADER}\n{head},{line},pending,{address}\n")
    }
}

impl Clerk {
    pub fn import_order(&self, parcel: usize, is_sent_ahead: bool, book: &Book) -> Outcome {
        let sheet = export(parcel, &book.parcels[parcel], is_sent_ahead);
        let (_, report) = self.office.import("orders", &sheet, &json!({}))?;
        same(&report, report["accepted"].as_u64(), Some(1))
    }

    fn shop_order(&self, parcel: usize) -> Outcome<Value> {
        let found = self
            .office
            .call(json!({ "call": "parcels-select", "filter": { "text": order_number(parcel) } }))?;
        Ok(items(&found).next().ok_or("the shop's order is not listed")?.clone())
    }

    pub fn mark_as_sent(&self, parcel: usize) -> Outcome {
        let request =
            json!({ "call": "parcels-mark", "orders": [self.shop_order(parcel)?], "mark": "shipped-elsewhere" });
        self.office.call(request).map(drop)
    }

    pub fn ship_parcel(&self, parcel: usize) -> Outcome {
        let orders = json!([self.shop_order(parcel)?]);
        let reply = self.office.call(json!({ "call": "parcels-ship", "orders": orders }))?;
        same(&reply, &reply["shipped"], &orders)
    }

    /// The colleague's packing reaches the ledger second, and is rejected.
    pub fn ship_at_two_desks(&mut self, book: &Book) -> Outcome {
        let second = book.parcels.len() - 1;
        let first = second - 1;
        self.go_to_main_desk()?;
        self.import_order(first, false, book)?;
        self.import_order(second, false, book)?;
        let preview = json!({ "call": "parcels-ship-preview", "orders": [self.shop_order(second)?] });
        self.office.hand_over(|office| {
            same(
                "offered at the second desk",
                &office.call(preview.clone())?["shipped"],
                &preview["orders"],
            )
        })?;
        self.ship_parcel(second)?;
        self.office.change_desk_apart();
        self.ship_parcel(first)?;
        self.office.hand_over(|office| {
            office.wait_until_sent();
            same(
                "offered again at the second desk",
                &office.call(preview.clone())?["shipped"],
                &json!([]),
            )
        })?;
        self.office.hand_over(|office| {
            same(
                "offered again at the main desk",
                &office.call(preview.clone())?["shipped"],
                &json!([]),
            )
        })
    }

    pub fn name_lot(&self, parcel: usize, lot: usize, book: &Book) -> Outcome {
        let unknown = self.office.call(json!({ "call": "unknown-lots" }))?;
        let is_meant = |row: &&Value| row["number"].to_string().contains(&order_number(parcel)[1..]);
        let row = items(&unknown["rows"])
            .find(is_meant)
            .ok_or(format!("nobody is asked for the lot: {unknown}"))?;
        let request = json!({ "call": "unknown-lots-settle", "subjects": [row["subject"]], "answer": "named",
            "lots": [{ "product": row["product"], "lot": book.carton_number(lot) }] });
        let reply = self.office.call(request)?;
        same(&reply, reply["settled"].as_u64(), Some(1))
    }

    pub fn take_parcel_back(&self, parcel: usize, book: &Book) -> Outcome {
        let entry = json!({ "lines": [{ "line": 0, "quantity": book.parcels[parcel].pieces, "restock": true }] });
        self.office
            .call(json!({ "call": "parcel-return", "order": order_number(parcel), "entry": entry, "booked": 0 }))
            .map(drop)
    }
}
