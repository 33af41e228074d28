//! Takes the steps with the window's calls.

use super::book::{Book, FOREIGN_KEYS, LOTS, STATUSES, Step};
use crate::office::{Office, Outcome};
use base::convert::encode_base64;
use node::{Clock, SystemClock};
use serde_json::{Value, json};
use test_support::mock_store::MockStore;

pub const GTINS: [&str; LOTS] = ["06901234567892", "06901234567885", "06901234567878"];
pub const FOREIGN_TEXT: &str = "The firm wrote this itself.";
/// The firm had its own before it connected the storage.
pub const ERROR_PAGE: &str = "404.html";
/// Part of each consumer's name, address and email.
pub const SURNAME: &str = "Quellmalz";

/// A packing slip.
pub struct Slip {
    pub order: Value,
    /// The file that its code leads to.
    pub key: String,
}

pub struct Clerk {
    pub office: Office,
    pub store: MockStore,
    pub slips: Vec<Slip>,
    /// The record of each lot's last recall.
    recalls: [Value; LOTS],
}

impl Clerk {
    pub fn new() -> Outcome<Self> {
        let clerk = Self {
            office: Office::alone(),
            store: MockStore::start(),
            slips: Vec::new(),
            recalls: Default::default(),
        };
        for (lot, gtin) in GTINS.iter().enumerate() {
            let number = format!("N{lot}");
            let product = json!({ "number": number, "name": { "en": "Lamp" }, "gtin": gtin, "unit": "H87" });
            clerk.office.record("supply-chain.product-defined", &product)?;
            let made = json!({ "number": number, "product": clerk.office.subject("product", lot), "origin": "DE",
                "quantity": { "value": 1000, "scale": 0, "unit": "H87" }, "place": { "name": "Köln", "country": "DE" },
                "at": { "time": SystemClock.now(), "zone": "+01:00" } });
            clerk.office.record("supply-chain.lot-made", &made)?;
        }
        clerk.store.insert(ERROR_PAGE, FOREIGN_TEXT);
        clerk.office.call(clerk.store.connect_call())?;
        Ok(clerk)
    }

    /// The book has the step already.
    pub fn take(&mut self, step: Step, book: &Book) -> Outcome {
        match step {
            Step::Label { lot } => {
                let request = json!({ "subject": self.office.subject("lot", lot), "count": 1 });
                self.office.call(json!({ "call": "labels", "request": request }))?;
            }
            Step::Ship { lot } => self.ship(lot)?,
            Step::Repack { parcel, lot } => self.repack(parcel, lot)?,
            Step::Recall { lot } => self.recall(lot, &book.last_reason(lot))?,
            Step::Release { lot } => {
                let body = json!({ "recall": self.recalls[lot], "about": [self.office.subject("lot", lot)],
                    "reason": "Repaired" });
                self.office.record("supply-chain.recall-ended", &body)?;
            }
            Step::Status { parcel } => {
                let (words, _) = STATUSES[book.parcels[parcel].statuses - 1];
                let header = "WayBillNumber,ProcessDate,ProcessLocation,ProcessContent";
                let sheet = format!("{header}\nYT{parcel:016},{},Dresden,{words}\n", SystemClock.now());
                self.office.import("events", &sheet, &json!({}))?;
            }
            Step::Return { parcel } => {
                let entry =
                    json!({ "lines": [{ "line": 0, "quantity": 1, "lot": format!("N{}", book.parcels[parcel].lot) }] });
                let order = &self.slips[parcel].order;
                self.office
                    .call(json!({ "call": "parcel-return", "order": order, "entry": entry, "booked": 0 }))?;
            }
            Step::Erase { parcel } => {
                self.office
                    .call(json!({ "call": "parcels-erase", "orders": [self.slips[parcel].order] }))?;
            }
            Step::Foreign { file } => self.store.insert(FOREIGN_KEYS[file], FOREIGN_TEXT),
            Step::Outage | Step::Recovery => self.store.set_down(book.is_down),
            Step::Restart => self.office.restart(),
        }
        self.office.wait_until_sent();
        Ok(())
    }

    fn repack(&self, parcel: usize, lot: usize) -> Outcome {
        let office = &self.office;
        let page = office.call(json!({ "call": "parcel", "order": self.slips[parcel].order }))?;
        let draft = office.call(json!({ "call": "packing-draft", "subject": page["order"]["shipment"] }))?;
        let mut payload = office.call(json!({ "call": "record", "id": draft["packing"] }))?["entry"]["payload"].take();
        payload["body"]["packages"][0]["contents"][0]["subject"] = json!(office.subject("lot", lot));
        let corrects = json!({ "record": draft["packing"] });
        office
            .sign(json!({ "call": "review", "payloads": [payload], "corrects": corrects }))
            .map(drop)
    }

    fn recall(&mut self, lot: usize, reason: &str) -> Outcome {
        let body = json!({ "about": [self.office.subject("lot", lot)], "hazard": "serious",
            "reason": { "en": reason }, "instruction": { "en": "Unplug it" } });
        let payloads = json!([{ "kind": "supply-chain.recalled.1", "body": body }]);
        let review = self.office.call(json!({ "call": "review", "payloads": payloads }))?;
        let mut signed = self
            .office
            .call(json!({ "call": "sign", "review": review["review"], "draft": null }))?;
        self.recalls[lot] = signed["records"][0][0].take();
        Ok(())
    }

    fn ship(&mut self, lot: usize) -> Outcome {
        let office = &self.office;
        let parcel = self.slips.len();
        let export = format!(
            "Name,Lineitem quantity,Lineitem name,Lineitem price,Lineitem sku,Financial Status,Fulfillment Status,\
            Created at,Currency,Subtotal,Shipping,Taxes,Total,Email,Shipping Name,Shipping Address1,Shipping City,\
            Shipping Zip,Shipping Country\n\
            #1{parcel:03},1,Lamp,24.00,N{lot},paid,unfulfilled,{},EUR,24.00,6.00,5.00,30.00,\
            {SURNAME}{parcel}@example.org,Anna {SURNAME},{SURNAME}weg 1,Dresden,01067,DE\n",
            SystemClock.now()
        );
        office.import("orders", &export, &json!({}))?;
        let orders = office.call(json!({ "call": "parcels-select", "filter": { "stage": "to-ship" } }))?;
        office.call(json!({ "call": "parcels-ship", "orders": orders }))?;
        let numbers = format!("Order number,Tracking number,Carrier\n#1{parcel:03},YT{parcel:016},YunExpress\n");
        office.call(json!({ "call": "parcels-numbers", "content": encode_base64(numbers.as_bytes()) }))?;
        let page = office.call(json!({ "call": "parcel-page", "order": orders[0] }))?;
        let site = format!("{}/", self.store.base_url());
        let key = page["url"].as_str().and_then(|url| url.strip_prefix(&site));
        self.slips.push(Slip {
            order: orders[0].clone(),
            key: key.ok_or(format!("not on the website: {page}"))?.to_owned(),
        });
        Ok(())
    }
}
