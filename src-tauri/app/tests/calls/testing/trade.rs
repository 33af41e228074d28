//! A trade between the firms of the sample, in which a test acts as each party in turn.

use super::{TestFolder, app_with_sample, call_ok};
use app::App;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use ledger::{DAY_MILLIS, Subject};
use serde_json::{Value, json};
use trade::papers;
use trade::papers::render::TradeDocument;
use trade::papers::types::{PaperChoice, PdfKind};

/// A fixture of the sample company with a seller and a buyer.
pub(crate) struct TradeFixture {
    pub(crate) app: App,
    pub(crate) seller: Value,
    pub(crate) buyer: Value,
    folder: TestFolder,
}

impl TradeFixture {
    pub(crate) fn new() -> Self {
        let folder = TestFolder::new();
        let app = app_with_sample(&folder);
        let identities = call_ok(&app, json!({ "call": "session" }))["shoes"].clone();
        let party = |at: usize| identities[at]["party"].clone();
        Self {
            seller: party(0),
            buyer: party(3),
            app,
            folder,
        }
    }

    pub(crate) fn restart(self) -> Self {
        drop(self.app);
        Self {
            app: self.folder.open(),
            ..self
        }
    }

    pub(crate) fn subject(subject_type: &str, party: &Value, number: &str) -> String {
        let party = party.as_str().unwrap().parse().unwrap();
        Subject::owned(subject_type, &party, number).unwrap().to_string()
    }

    /// Returns the time `days` days from now.
    pub(crate) fn days_from_now(&self, days: i64) -> String {
        let now = self.app.workspace().unwrap().clock.now();
        now.plus_millis(days * DAY_MILLIS).to_string()
    }

    pub(crate) fn now(&self) -> Value {
        json!({ "time": self.days_from_now(0), "zone": "+01:00" })
    }

    /// Reviews and signs a record as `who` and returns its id.
    pub(crate) fn submit(&self, who: &Value, kind: &str, body: Value, private: Value) -> Value {
        call_ok(&self.app, json!({ "call": "step-into", "party": who }));
        let payload = json!({ "kind": format!("{kind}.1"), "body": body });
        let review = json!({ "call": "review", "payloads": [payload], "private": [private] });
        let review = call_ok(&self.app, review);
        assert_eq!(review["problems"], json!([]), "{kind}");
        let sign = json!({ "call": "sign", "review": review["review"], "draft": null });
        let signed = call_ok(&self.app, sign);
        assert_eq!(signed["records"][0][1], "confirmed", "{kind}");
        signed["records"][0][0].clone()
    }

    /// Returns a subject's page as `who` sees it.
    pub(crate) fn open(&self, who: &Value, subject: &str) -> Value {
        call_ok(&self.app, json!({ "call": "step-into", "party": who }));
        call_ok(&self.app, json!({ "call": "open", "subject": subject }))
    }

    /// Asserts that a private field of a record on the page is readable and returns its commitment.
    pub(crate) fn readable_commitment(page: &Value, record: &Value, name: &str) -> Value {
        let mut entries = page["timeline"].as_array().unwrap().iter();
        let entry = entries.find(|entry| entry["id"] == *record).unwrap();
        assert!(!entry["private"][name].is_null(), "{name} is open: {entry:#}");
        entry["committed"][name].clone()
    }

    /// Renders a PDF and returns its size.
    pub(crate) fn pdf_size(&self, document: &str, subject: &str) -> usize {
        let rendered = call_ok(&self.app, pdf_call(document, subject));
        let file = STANDARD.decode(rendered["content"].as_str().unwrap()).unwrap();
        assert!(file.starts_with(b"%PDF"), "{document}");
        assert!(rendered["name"].as_str().unwrap().ends_with(".pdf"), "{rendered:#}");
        file.len()
    }
}

pub(crate) fn pieces(count: i64) -> Value {
    json!({ "value": count, "scale": 0, "unit": "H87" })
}

pub(crate) fn place(name: &str, locode: &str) -> Value {
    json!({ "name": name, "country": locode[..2], "locode": locode })
}

/// Creates a product and a lot of 50 pieces.
pub(crate) fn create_goods(trade: &TradeFixture) -> (String, String) {
    let seller = &trade.seller;
    let product = TradeFixture::subject("product", seller, "T-1");
    let lot = TradeFixture::subject("lot", seller, "TL-1");
    let defined = json!({ "number": "T-1", "name": { "en": "Duvet cover", "zh": "被套" }, "unit": "H87",
        "net_grams": 900, "hs": "630231" });
    trade.submit(seller, "supply-chain.product-defined", defined, json!({}));
    let lot_made = json!({ "number": "TL-1", "product": product, "quantity": pieces(50),
        "place": place("Changchun", "CNCGC"), "at": trade.now(), "origin": "CN" });
    trade.submit(seller, "supply-chain.lot-made", lot_made, json!({}));
    (product, lot)
}

/// Creates a customer who does not use Sealroad and returns the body of an order for it.
pub(crate) fn entered_order_body(trade: &TradeFixture, product: &str) -> Value {
    let profile = json!({ "name": { "en": "Rhine" }, "country": "DE", "identifiers": [], "roles": ["buyer"],
        "address": "Ruhrorter Straße 187, 47119 Duisburg" });
    let named = json!({ "number": "T-R", "profile": profile });
    trade.submit(&trade.seller, "parties.partner-named", named, json!({}));
    json!({ "number": "T-E", "buyer": { "partner": TradeFixture::subject("partner", &trade.seller, "T-R") },
        "seller": { "party": trade.seller }, "lines": [{ "product": product, "quantity": pieces(5) }],
        "delivery": { "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": trade.days_from_now(30) } })
}

/// The data of a trade document.
pub(crate) fn trade_document(app: &App, paper: PdfKind, subject: &str) -> TradeDocument {
    let choice = PaperChoice { paper, number: None };
    papers::build(&app.workspace().unwrap(), &choice, &subject.parse().unwrap()).unwrap()
}

pub(crate) fn pdf_call(document: &str, subject: &str) -> Value {
    json!({ "call": "paper", "paper": document, "subject": subject, "language": "de" })
}
