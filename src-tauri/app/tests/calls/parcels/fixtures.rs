//! A firm with a shop, stock and orders.

use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, call_ok};
use app::App;
use ledger::{DAY_MILLIS, Subject};
use serde_json::{Value, json};
use std::sync::Arc;
use trade::consumers;
use trade::consumers::types::{Consumer, ConsumerOrder, Shop, ShopAmounts, ShopLine, ShopSale};
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::records::details::Change;
use workspace::signing::review::sign_changes;

/// A firm in China with the shop `LUMA`, the products `LAMP` (20.00 net) and `CABLE` (5.00), and the lots `LAMP-1` and
/// `CABLE-1` of 100 pieces, made ten days ago.
pub(crate) struct ShopFixture {
    pub(crate) app: App,
    pub(crate) partner: Subject,
    pub(crate) shop: Shop,
    pub(crate) folder: TestFolder,
}

/// A person in Dresden whose mail address follows from the name.
pub(crate) fn consumer(name: &str) -> Consumer {
    Consumer {
        name: name.to_owned(),
        street: vec!["Lindenweg 12".to_owned()],
        postcode: "01067".to_owned(),
        town: "Dresden".to_owned(),
        email: format!("{}@example.org", name.to_lowercase().replace(' ', ".")),
        ..Consumer::default()
    }
}

impl ShopFixture {
    pub(crate) fn new() -> Self {
        let folder = TestFolder::new();
        let app = folder.open();
        let profile = json!({ "name": { "en": "Luma Trading", "zh": "深圳路马贸易有限公司" }, "country": "CN",
            "address": "8 Keji Road, 518057 Shenzhen", "identifiers": [], "roles": ["exporter"] });
        call_ok(
            &app,
            json!({ "call": "set-up", "profile": profile, "passphrase": "correct horse" }),
        );
        let shop = Shop {
            name: "Luma Home".to_owned(),
            code: "LUMA".to_owned(),
            platform: "shopify".to_owned(),
            ioss: Some("IM2760000742".to_owned()),
            contact: Some("help@luma.example".to_owned()),
            return_address: Some("Luma Returns, Hafenstraße 1, 47119 Duisburg".to_owned()),
            ..Shop::default()
        };
        let (partner, changes) = consumers::new_shop(&app.workspace().unwrap(), &shop).unwrap();
        let fixture = Self {
            app,
            partner,
            shop,
            folder,
        };
        fixture.sign(changes);
        for (number, en, zh, hs, grams) in [
            ("LAMP", "Desk lamp", "台灯", "940521", 420),
            ("CABLE", "USB cable", "数据线", "854442", 60),
        ] {
            let body = json!({ "number": number, "name": { "en": en, "zh": zh }, "unit": "H87", "hs": hs, "net_grams": grams });
            crate::testing::sign(
                &fixture.app,
                json!({ "kind": "supply-chain.product-defined.1", "body": body }),
            );
            fixture.lot(&format!("{number}-1"), number, 100, 10);
        }
        fixture
    }

    pub(crate) fn workspace(&self) -> Arc<Workspace> {
        self.app.workspace().unwrap()
    }

    pub(crate) fn call(&self, request: Value) -> Value {
        call_ok(&self.app, request)
    }

    pub(crate) fn subject(&self, subject_type: &str, number: &str) -> Subject {
        Subject::owned(subject_type, &self.workspace().party(), number).unwrap()
    }

    pub(crate) fn sign(&self, changes: Vec<Change>) {
        sign_changes(&self.workspace(), changes).unwrap();
        self.workspace().node.wait_for_views();
    }

    pub(crate) fn lot(&self, number: &str, product: &str, count: i64, days_ago: i64) -> Subject {
        let made = self.workspace().clock.now().plus_millis(-days_ago * DAY_MILLIS);
        let body = json!({ "number": number, "product": self.subject("product", product), "quantity": pieces(count),
            "place": place("Shenzhen", "CNSZX"), "at": { "time": made, "zone": "+08:00" }, "origin": "CN" });
        crate::testing::sign(&self.app, json!({ "kind": "supply-chain.lot-made.1", "body": body }));
        self.subject("lot", number)
    }

    /// A paid sale of today to Germany, in EUR, with 4.00 for shipping and 19% VAT on top.
    pub(crate) fn sale(&self, number: &str, lines: &[(&str, u32)]) -> ShopSale {
        let line = |&(sku, quantity): &(&str, u32)| {
            let net = i64::from(quantity) * if sku == "LAMP" { 2_000 } else { 500 };
            ShopLine {
                product: Some(self.subject("product", sku)),
                sku: sku.to_owned(),
                title: sku.to_lowercase(),
                quantity,
                net,
                vat: net * 19 / 100,
                ..ShopLine::default()
            }
        };
        let lines: Vec<ShopLine> = lines.iter().map(line).collect();
        let net = lines.iter().map(|line| line.net).sum::<i64>();
        let shipping = 400;
        let vat = (net + shipping) * 19 / 100;
        ShopSale {
            number: number.to_owned(),
            ordered_on: days::today(&self.workspace()).to_string(),
            country: "DE".to_owned(),
            currency: "EUR".to_owned(),
            lines,
            amounts: ShopAmounts {
                net,
                shipping,
                vat,
                total: net + shipping + vat,
                ..ShopAmounts::default()
            },
            is_paid: true,
            ..ShopSale::default()
        }
    }

    pub(crate) fn enter(&self, sale: &ShopSale, consumer: &Consumer) -> Subject {
        let workspace = self.workspace();
        self.sign(consumers::enter(&workspace.pending(), &self.partner, &self.shop, sale, consumer).unwrap());
        consumers::order_subject(&workspace, &self.shop, &sale.number).unwrap()
    }

    /// Enters a [`Self::sale`] to Anna Weber.
    pub(crate) fn order(&self, number: &str, lines: &[(&str, u32)]) -> Subject {
        self.enter(&self.sale(number, lines), &consumer("Anna Weber"))
    }

    /// Corrects a parcel's packing to this lot, and returns the review.
    pub(crate) fn repack(&self, order: &Subject, lot: &str) -> Value {
        let draft = self.call(json!({ "call": "packing-draft", "subject": self.read(order).shipment }));
        let mut payload = self.call(json!({ "call": "record", "id": draft["packing"] }))["entry"]["payload"].take();
        payload["body"]["packages"][0]["contents"][0]["subject"] = json!(self.subject("lot", lot));
        let corrects = json!({ "record": draft["packing"] });
        let review = self.call(json!({ "call": "review", "payloads": [payload], "corrects": corrects }));
        self.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
        review
    }

    pub(crate) fn read(&self, order: &Subject) -> ConsumerOrder {
        consumers::require(&self.workspace().pending(), order).unwrap()
    }
}
