//! A whole trade through the application, from listing to financed invoice. No two desktops run at the same time.

use super::marks::{
    AMOUNT, BUYER_ADDRESS, BUYER_CONTACT, BUYER_NAME, DESTINATION, DOCUMENT, FORUM, FREIGHT, MILL, NOTE, ORIGIN, PHONE,
    PRICE, QUANTITY, SELLER_CONTACT, SUPPLIER_ADDRESS, SUPPLIER_NAME, SUPPLIER_NUMBER, TRAIN, USED,
};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use ledger::{DAY_MILLIS, Hash, Party, Subject, Time};
use node::{Clock as _, SystemClock};
use sealroad_tests::desktop::Desktop;
use serde_json::{Value, json};

pub const CONTAINER: &str = "SMPU2001179";
const PRODUCT: &str = "DUVET-220";

/// The firms that take part.
pub struct Firms {
    pub seller: Desktop,
    pub buyer: Desktop,
    pub carrier: Desktop,
    pub lender: Desktop,
}

/// What a trade has written.
pub struct Trade {
    pub seller: Party,
    pub buyer: Party,
    pub carrier: Party,
    pub lender: Party,
    /// The seller's supplier, who has no key.
    supplier: Option<Subject>,
    /// The records that nobody published, by the name of their step.
    pub records: Vec<(&'static str, Hash)>,
    delivery: Value,
}

pub fn in_days(days: i64) -> Time {
    SystemClock.now().plus_millis(days * DAY_MILLIS)
}

pub fn now() -> Value {
    json!({ "time": SystemClock.now(), "zone": "+08:00" })
}

fn pieces() -> Value {
    json!({ "value": QUANTITY, "scale": 0, "unit": "H87" })
}

fn origin() -> Value {
    json!({ "name": ORIGIN, "country": "CN", "locode": "CNCGC" })
}

fn destination() -> Value {
    json!({ "name": DESTINATION, "country": "DE", "locode": "DEDUI" })
}

fn prices() -> Value {
    json!({ "currency": "EUR", "freight": FREIGHT, "lines": [PRICE] })
}

fn number(subject_type: &str) -> String {
    format!("{USED}-{subject_type}")
}

fn tracking_number() -> String {
    format!("{USED}117")
}

/// Waits until a private field of a record has arrived, and returns the commitment to it.
#[track_caller]
fn wait_for_field(desktop: &Desktop, subject: &Subject, record: Hash, name: &str, expected: &Value) -> Value {
    let entry = |page: &Value| {
        let mut entries = page["timeline"].as_array().unwrap().iter();
        entries.find(|entry| entry["id"] == json!(record)).cloned()
    };
    let has_arrived = |page: &Value| entry(page).is_some_and(|entry| entry["private"][name] == *expected);
    let page = desktop.wait_until(&json!({ "call": "open", "subject": subject }), has_arrived);
    entry(&page).unwrap()["committed"][name].clone()
}

impl Trade {
    pub fn run(firms: &mut Firms) -> Self {
        let mut trade = Self {
            seller: firms.seller.party,
            buyer: firms.buyer.party,
            carrier: firms.carrier.party,
            lender: firms.lender.party,
            supplier: None,
            records: Vec::new(),
            delivery: json!({ "incoterm": "DAP", "place": destination(), "by": in_days(30) }),
        };
        firms.seller.run(|seller| trade.make_and_list(seller));
        firms.buyer.run(|buyer| trade.enquire(buyer));
        firms.seller.run(|seller| trade.quote(seller));
        firms.buyer.run(|buyer| trade.order(buyer));
        firms.seller.run(|seller| trade.accept_and_offer_contract(seller));
        firms.buyer.run(|buyer| trade.accept_contract(buyer));
        firms.seller.run(|seller| {
            trade.pack_and_declare(seller);
            trade.hand_over_and_invoice(seller);
        });
        firms.carrier.run(|carrier| trade.carry(carrier));
        firms.buyer.run(|buyer| trade.receive_and_review(buyer));
        firms.seller.run(|seller| trade.ask_for_finance(seller));
        firms.lender.run(|lender| trade.offer_finance(lender));
        firms.seller.run(|seller| trade.accept_finance(seller));
        trade
    }

    /// The trade's subject of this type.
    pub fn subject(&self, subject_type: &str) -> Subject {
        let owner = if subject_type == "order" {
            &self.buyer
        } else {
            &self.seller
        };
        Subject::owned(subject_type, owner, &number(subject_type)).unwrap()
    }

    /// A subject that the seller has published: `product` or `listing`.
    pub fn published(&self, subject_type: &str) -> Subject {
        Subject::owned(subject_type, &self.seller, PRODUCT).unwrap()
    }

    fn input_lot(&self) -> Subject {
        Subject::owned("lot", &self.seller, &number("input")).unwrap()
    }

    /// The subjects that nobody published.
    pub fn subjects(&self) -> Vec<Subject> {
        let types = ["lot", "order", "contract", "shipment", "filing", "invoice", "finance"];
        let mut subjects = Vec::from(types.map(|subject_type| self.subject(subject_type)));
        subjects.extend([
            self.input_lot(),
            self.supplier.clone().unwrap(),
            self.subject("product"),
        ]);
        subjects.push(Subject::code("tracking", &tracking_number()).unwrap());
        subjects.extend([self.seller, self.buyer].map(|party| Subject::owned("credit", &party, "self").unwrap()));
        subjects
    }

    pub fn record(&self, step: &str) -> Hash {
        self.records.iter().find(|(name, _)| *name == step).unwrap().1
    }

    fn lines(&self) -> Value {
        json!([{ "product": self.published("product"), "quantity": pieces() }])
    }

    #[track_caller]
    fn sign(&mut self, desktop: &Desktop, kind: &'static str, body: Value) {
        self.sign_private(desktop, kind, body, json!({}));
    }

    #[track_caller]
    fn sign_private(&mut self, desktop: &Desktop, kind: &'static str, body: Value, private: Value) {
        println!("{} {kind}", SystemClock.now());
        self.records.push((kind, desktop.sign_with(kind, body, private, &[])));
    }

    fn name_supplier(&mut self, seller: &Desktop) {
        let profile = json!({ "name": { "en": SUPPLIER_NAME }, "country": "CN", "address": SUPPLIER_ADDRESS,
            "identifiers": [], "roles": ["manufacturer"], "visibility": "unlisted" });
        let named = json!({ "number": SUPPLIER_NUMBER, "profile": profile });
        self.sign(seller, "parties.partner-named", named);
        let supplier = |parties: &Value| -> Option<Subject> {
            let mut parties = parties.as_array().unwrap().iter();
            let found = parties.find(|party| party["profile"]["name"]["en"] == SUPPLIER_NAME)?;
            found["subject"].as_str()?.parse().ok()
        };
        let parties = seller.wait_until(&json!({ "call": "parties" }), |parties| supplier(parties).is_some());
        self.supplier = supplier(&parties);
    }

    fn make_and_list(&mut self, seller: &Desktop) {
        self.name_supplier(seller);
        let product = self.published("product");
        let defined = json!({ "number": PRODUCT, "name": { "en": "Duvet cover" }, "unit": "H87", "hs": "630231" });
        seller.sign("supply-chain.product-defined", defined);
        let page = json!({ "origin": "CN", "materials": [], "pictures": [], "identifiers": {}, "claims": [] });
        seller.sign("marketplace.listed", json!({ "product": product, "page": page }));
        let blank = json!({ "number": number("product"), "name": { "en": "Undyed cover" }, "unit": "H87" });
        self.sign(seller, "supply-chain.product-defined", blank);
        let mill = json!({ "name": MILL, "country": "CN" });
        let bought = json!({ "number": number("input"), "product": self.subject("product"), "quantity": pieces(),
            "place": mill, "at": now(), "origin": "CN", "maker": { "partner": self.supplier } });
        self.sign(seller, "supply-chain.lot-made", bought);
        let dyed = json!({ "inputs": [{ "lot": self.input_lot(), "quantity": pieces() }], "place": origin(), "at": now(),
            "outputs": [{ "number": number("lot"), "product": product, "quantity": pieces() }] });
        self.sign(seller, "supply-chain.processed", dyed);
    }

    fn enquire(&mut self, buyer: &Desktop) {
        let listings = json!({ "call": "list", "table": "listings", "text": "Duvet", "chip": "all", "sort": "number",
            "descending": false, "offset": 0, "limit": 10 });
        buyer.wait_until(&listings, |found| {
            found["rows"][0]["subject"] == json!(self.published("listing"))
        });
        let enquiry = json!({ "number": number("order"), "seller": self.seller, "lines": self.lines(), "delivery": self.delivery });
        self.sign_private(buyer, "marketplace.enquired", enquiry, json!({ "note": NOTE }));
    }

    fn quote(&mut self, seller: &Desktop) {
        let order = self.subject("order");
        wait_for_field(
            seller,
            &order,
            self.record("marketplace.enquired"),
            "note",
            &json!(NOTE),
        );
        // The buyer is unlisted, and opens its name to those it trades with.
        let page = json!({ "call": "open", "subject": order });
        seller.wait_until(&page, |page| page.to_string().contains(BUYER_NAME));
        let quotation = json!({ "order": order, "lines": self.lines(), "delivery": self.delivery,
            "periods": { "payment": 30, "withdrawal": 0 }, "until": in_days(7) });
        self.sign_private(seller, "marketplace.quoted", quotation, json!({ "prices": prices() }));
    }

    fn order(&mut self, buyer: &Desktop) {
        let quotation = self.record("marketplace.quoted");
        wait_for_field(buyer, &self.subject("order"), quotation, "prices", &prices());
        let order = json!({ "number": number("order"), "seller": self.seller, "lines": self.lines(),
            "delivery": self.delivery, "periods": { "payment": 30, "withdrawal": 0 }, "quotation": quotation });
        self.sign(buyer, "marketplace.ordered", order);
    }

    fn accept_and_offer_contract(&mut self, seller: &Desktop) {
        let order = self.subject("order");
        let prices = wait_for_field(seller, &order, self.record("marketplace.quoted"), "prices", &prices());
        let accepted = json!({ "order": order, "offer": self.record("marketplace.ordered"), "prices": prices });
        self.sign(seller, "marketplace.accepted", accepted);
        let late = json!({ "when": { "late": { "grace": 0, "held_apart": true } },
            "owes": { "per-day": { "share": 50, "cap": 500 } } });
        let contract = json!({ "number": number("contract"), "order": order, "buyer": self.buyer, "seller": self.seller,
            "lines": self.lines(), "place": destination(), "incoterm": "DAP", "by": self.delivery["by"],
            "clauses": [late], "dispute_days": 14, "law": "DE", "forum": FORUM });
        self.sign(seller, "contracts.offered", contract);
    }

    fn accept_contract(&mut self, buyer: &Desktop) {
        let accepted = json!({ "contract": self.subject("contract"), "order": self.subject("order") });
        self.sign(buyer, "contracts.accepted", accepted);
    }

    /// Waits until a record that another firm signed is on a subject's page, as a clerk would before going on.
    fn wait_for_step(&self, desktop: &Desktop, subject_type: &str, step: &str) {
        let page = json!({ "call": "open", "subject": self.subject(subject_type) });
        let record = self.record(step).to_string();
        desktop.wait_until(&page, |page| page["timeline"].to_string().contains(&record));
    }

    fn pack_and_declare(&mut self, seller: &Desktop) {
        self.wait_for_step(seller, "order", "contracts.accepted");
        let shipment = self.subject("shipment");
        let plan = json!({ "number": number("shipment"), "consignor": { "party": self.seller },
            "consignee": { "party": self.buyer }, "container": CONTAINER, "tracking": tracking_number(),
            "orders": [self.subject("order")],
            "legs": [{ "from": origin(), "to": destination(), "mode": "rail" }] });
        self.sign(seller, "logistics.shipment-planned", plan);
        let contents = json!([{ "subject": self.subject("lot"), "quantity": pieces() }]);
        let packed = json!({ "shipment": shipment, "place": origin(), "at": now(),
            "packages": [{ "mark": "1", "kind": "PX", "contents": contents, "gross_grams": 20_000_000 }] });
        self.sign(seller, "logistics.packed", packed);
        let line = json!({ "product": self.published("product"), "tariff": "6302319900", "description": "Duvet covers",
            "origin": "CN", "quantity": pieces(), "net_grams": 19_000_000, "gross_grams": 20_000_000,
            "procedures": [], "identifiers": {}, "certificates": [] });
        let declaration = json!({ "regime": "cn9710", "transport_document": "ES400117", "packages": 1,
            "gross_grams": 20_000_000, "lines": [line], "rules": "cn-2024-12-15" });
        let persons = json!({ "consumer": false,
            "exporter": { "name": SELLER_CONTACT, "phone": "+86 432 6555 0117", "address": "Jilin" },
            "consignee": { "name": BUYER_CONTACT, "phone": PHONE, "address": BUYER_ADDRESS } });
        let filing = json!({ "number": number("filing"), "shipment": shipment, "declaration": declaration });
        self.sign_private(
            seller,
            "customs.filed",
            filing,
            json!({ "values": prices(), "persons": persons }),
        );
    }

    fn hand_over_and_invoice(&mut self, seller: &Desktop) {
        let file = STANDARD.encode(DOCUMENT);
        let attach =
            json!({ "call": "document-attach", "name": "waybill.txt", "media_type": "text/plain", "file": file });
        let attached = [seller.call(attach)["id"].clone()];
        let offer = json!({ "shipment": self.subject("shipment"), "to": { "party": self.carrier }, "place": origin(),
            "at": now(), "packages": 1 });
        let offer = seller.sign_with("logistics.handover-offered", offer, json!({}), &attached);
        self.records.push(("offered to the carrier", offer));
        let invoice = json!({ "number": number("invoice"), "order": self.subject("order"), "due": in_days(60) });
        let amount = json!({ "amount": { "amount": AMOUNT, "currency": "EUR" } });
        self.sign_private(seller, "marketplace.invoiced", invoice, amount);
    }

    fn take_over(&mut self, desktop: &Desktop, step: &str) {
        self.wait_for_step(desktop, "shipment", step);
        let accepted =
            json!({ "shipment": self.subject("shipment"), "offer": self.record(step), "at": now(), "packages": 1 });
        self.sign(desktop, "logistics.handover-accepted", accepted);
    }

    fn carry(&mut self, carrier: &Desktop) {
        let shipment = self.subject("shipment");
        self.take_over(carrier, "offered to the carrier");
        carrier.wait_until(&json!({ "call": "documents" }), |page| {
            page["documents"][0]["standing"] == "here"
        });
        let departed =
            json!({ "shipment": shipment, "place": origin(), "at": now(), "mode": "rail", "conveyance": TRAIN });
        self.sign(carrier, "logistics.departed", departed);
        let arrived = json!({ "shipment": shipment, "place": destination(), "at": now(), "mode": "rail" });
        self.sign(carrier, "logistics.arrived", arrived);
        let offer = json!({ "shipment": shipment, "to": { "party": self.buyer }, "place": destination(), "at": now(),
            "packages": 1 });
        self.sign(carrier, "logistics.handover-offered", offer);
    }

    fn receive_and_review(&mut self, buyer: &Desktop) {
        let [shipment, order, invoice] = ["shipment", "order", "invoice"].map(|one| self.subject(one));
        self.take_over(buyer, "logistics.handover-offered");
        let delivered = json!({ "shipment": shipment, "place": destination(), "at": now(), "packages": 1 });
        self.sign(buyer, "logistics.delivered", delivered);
        let lines = json!([{ "product": self.published("product"), "received": pieces() }]);
        let received = json!({ "order": order, "shipment": shipment, "lines": lines, "at": now() });
        self.sign(buyer, "marketplace.received", received);
        let amount = json!({ "amount": AMOUNT, "currency": "EUR" });
        let amount = wait_for_field(buyer, &invoice, self.record("marketplace.invoiced"), "amount", &amount);
        let owed = json!({ "invoice": invoice, "owed": true, "amount": amount });
        self.sign(buyer, "marketplace.invoice-answered", owed);
        let review = json!({ "listing": self.published("listing"), "order": order, "stars": 4,
            "text": { "en": "Clean seams." } });
        buyer.sign("marketplace.reviewed", review);
    }

    fn ask_for_finance(&mut self, seller: &Desktop) {
        let request =
            json!({ "number": number("finance"), "invoice": self.subject("invoice"), "lenders": [self.lender] });
        self.sign(seller, "credit.finance-asked", request);
    }

    fn offer_finance(&mut self, lender: &Desktop) {
        self.wait_for_step(lender, "finance", "credit.finance-asked");
        let offer = json!({ "finance": self.subject("finance"), "advance": 8_000, "fee": 120, "until": in_days(14) });
        self.sign(lender, "credit.finance-offered", offer);
    }

    fn accept_finance(&mut self, seller: &Desktop) {
        let accepted = json!({ "finance": self.subject("finance"), "invoice": self.subject("invoice"),
            "offer": self.record("credit.finance-offered"), "lender": self.lender });
        self.sign(seller, "credit.finance-accepted", accepted);
    }
}
