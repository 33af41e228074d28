//! A supplier's file that comes after its shipment or receipt was typed.

use super::recalls::case;
use super::trade::amend;
use super::*;
use base::convert::decode_base64;

/// 1,200 pans at USD 8, which are the buyer's HK-100 and the seller's YK-28.
pub(super) struct Deal {
    pub seller: Machine,
    pub buyer: Machine,
    to_seller: Value,
    pub to_buyer: Value,
    pub purchase: Value,
    pub sale: Option<Value>,
}

pub(super) fn pan_order(firm: &Machine, purpose: &str, number: &str, party: &Value, count: i64) -> Value {
    json!({ "purpose": purpose, "number": number, "party": party, "currency": "USD",
        "lines": [{ "product": { "known": firm.subject("product", "HK-100") }, "quantity": pieces(count), "price": 80_000 }],
        "delivery": { "incoterm": "FOB", "place": place("Ningbo", "CNNBO"), "by": "2099-01-01T00:00:00.000Z" } })
}

pub(super) fn stock(firm: &Machine, product: &str) -> i64 {
    let stock = firm.call(json!({ "call": "stock-on-hand", "subject": firm.subject("product", product) }));
    stock["totals"][0]["value"].as_i64().unwrap_or(0)
}

impl Deal {
    /// The order was placed without a file.
    fn by_telephone() -> Self {
        let seller = firm("Yongkang Pans", "CN");
        let buyer = firm("Rhein Import", "DE");
        let to_seller = partner(&buyer, "S", "Yongkang Pans", "CN");
        let pan = product(&seller, "YK-28", "Pan");
        make(&seller, "YA", &pan, 1_000);
        make(&seller, "YB", &pan, 1_000);
        product(&buyer, "HK-100", "Pfanne");
        let input = pan_order(&buyer, "purchase", "P", &json!({ "partner": to_seller }), 1_200);
        sign(&buyer, &buyer.call(json!({ "call": "order-review", "input": input })));
        Self {
            to_buyer: partner(&seller, "B", "Rhein Import", "DE"),
            purchase: json!(buyer.subject("order", "P")),
            sale: None,
            to_seller,
            seller,
            buyer,
        }
    }

    pub fn new() -> Self {
        let mut deal = Self::by_telephone();
        let code = deal.buyer.call(json!({ "call": "sender-code" }));
        let choices = json!({ "code": code, "products": { "HK-100": "YK-28" } });
        let file = send(&deal.buyer, &deal.purchase, &deal.to_seller);
        let sale = import(&deal.seller, &file, &choices).unwrap()["entries"][0]["id"].take();
        take(&deal.buyer, &deal.file_of(&sale));
        deal.sale = Some(sale);
        deal
    }

    fn file_of(&self, about: &Value) -> Value {
        send(&self.seller, about, &self.to_buyer)
    }

    /// Returns the shipment's file.
    pub fn dispatch(&self, number: &str, lots: &[(&str, i64)]) -> Value {
        let shipment = plan(&self.seller, number, &self.to_buyer, self.sale.as_ref());
        pack(&self.seller, &shipment, lots);
        event(
            &self.seller,
            "logistics.departed.1",
            json!({ "shipment": shipment, "mode": "vessel" }),
        );
        self.file_of(&json!(shipment))
    }

    pub fn type_shipment(&self, number: &str) -> Value {
        let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" });
        let plan = json!({ "number": number, "consignor": { "partner": self.to_seller },
            "consignee": { "party": self.buyer.party }, "legs": [leg], "orders": [self.purchase] });
        self.buyer.sign("logistics.shipment-planned.1", plan, json!({}));
        json!(self.buyer.subject("shipment", number))
    }

    pub fn receive(&self, shipment: Option<&Value>, lots: &[(&str, i64)]) {
        let product = self.buyer.subject("product", "HK-100");
        let line =
            |(number, count): &(&str, i64)| json!({ "product": product, "number": number, "received": pieces(*count) });
        let lines = Vec::from_iter(lots.iter().map(line));
        let input = json!({ "order": self.purchase, "shipment": shipment, "origin": "CN", "lines": lines });
        sign(
            &self.buyer,
            &self
                .buyer
                .call(json!({ "call": "review-goods-receipt", "input": input })),
        );
    }

    fn resell(&self, lot: &str, count: i64) {
        ship(
            &self.buyer,
            "OUT",
            &partner(&self.buyer, "C", "Clausen", "DE"),
            &[(lot, count)],
        );
    }

    /// The buyer's notice of the seller's recall.
    fn recall(&self, lot: &str) -> Value {
        let id = super::meeting::recall_lot(&self.seller, lot);
        case(&self.buyer, &take(&self.buyer, &self.file_of(&id))["entries"][0]["id"])
    }

    fn recalled_at_customer(&self, lot: &str) -> Value {
        let impact = self
            .buyer
            .call(json!({ "call": "recall-impact", "scope": self.recall(lot)["scope"] }));
        let mut holders = impact["holders"].as_array().unwrap().iter();
        let customer = holders.find(|holder| holder.to_string().contains("Clausen"));
        customer.map_or(json!(0), |holder| holder["totals"][0]["quantity"]["value"].clone())
    }

    fn is_taken_unattended(&self, file: &Value) -> bool {
        let bytes = decode_base64(file.as_str().unwrap(), "file").unwrap();
        let taken = ::partner_files::take_unattended(&self.buyer.app().workspace().unwrap(), "mail", bytes, false);
        taken.unwrap().is_some()
    }

    fn void_receipt(&self, shipment: &Value) {
        let void = json!({ "call": "review-goods-receipt-void", "order": self.purchase, "shipment": shipment });
        sign(&self.buyer, &self.buyer.call(void));
    }

    /// The pans on hand and in transit.
    fn places(&self) -> [i64; 2] {
        let product = self.buyer.subject("product", "HK-100");
        let stock = self.buyer.call(json!({ "call": "stock-on-hand", "subject": product }));
        ["totals", "under_way"].map(|place| stock[place][0]["value"].as_i64().unwrap_or(0))
    }

    /// Sends the buyer's shipment to the seller. Returns what its sale has as received, and the first exception of S-1.
    fn report(&self, number: &str) -> Value {
        let shipment = json!(self.buyer.subject("shipment", number));
        let file = send(&self.buyer, &shipment, &self.to_seller);
        let bytes = decode_base64(file.as_str().unwrap(), "file").unwrap();
        let advice = json!(::partner_files::file::PartnerFile::read(bytes).unwrap().advice);
        let receipt = &advice["advice_shipment"]["receipt"];
        assert!(receipt["combined"].is_null(), "{receipt}");
        take(&self.seller, &file);
        let sale = open(&self.seller, self.sale.as_ref().unwrap());
        let sent = open(&self.seller, &json!(self.seller.subject("shipment", "S-1")));
        json!([
            sale["view"]["lines"][0]["received"]["value"],
            sent["view"]["exceptions"][0]["note"]
        ])
    }

    fn deliveries(&self) -> usize {
        open(&self.buyer, &self.purchase)["view"]["shipments"]
            .as_array()
            .unwrap()
            .len()
    }
}

#[test]
fn a_short_receipt_without_numbers_stands_and_its_customer_is_found() {
    let deal = Deal::new();
    deal.receive(None, &[("", 680)]);
    deal.resell("IN-P-1", 600);
    let file = deal.dispatch("S-1", &[("YA", 400), ("YB", 300)]);
    assert!(!deal.is_taken_unattended(&file));
    let report = take(&deal.buyer, &file);
    assert_eq!(
        outcomes(&report),
        "shipment same, lot changed, partner-file.matched, partner-file.lot-mixed"
    );
    assert_eq!(report["shipment"]["chosen"], deal.buyer.subject("shipment", "IN-P-1"));
    assert_eq!(outcomes(&take(&deal.buyer, &file)), "shipment same, lot same");
    assert_eq!(deal.deliveries(), 1);
    assert_eq!(stock(&deal.buyer, "HK-100"), 80);
    assert_eq!(deal.recalled_at_customer("YB"), 600);
    crate::testing::read_model::assert_equals_rebuilt(deal.buyer.app());
}

#[test]
fn each_file_finds_its_own_receipt_which_can_still_be_corrected() {
    let deal = Deal::new();
    deal.receive(None, &[("YA", 400), ("YB", 280)]);
    deal.receive(None, &[("", 500)]);
    deal.resell("IN-P-2", 120);
    let second = take(&deal.buyer, &deal.dispatch("S-2", &[("YB", 500)]));
    assert_eq!(second["entries"][0]["number"], "IN-P-2");
    assert_eq!(second["entries"][1]["number"], "YB");
    let first = take(&deal.buyer, &deal.dispatch("S-1", &[("YA", 400), ("YB", 300)]));
    assert_eq!(
        outcomes(&first),
        "shipment same, lot changed, lot changed, partner-file.matched"
    );
    assert_eq!(stock(&deal.buyer, "HK-100"), 1_060);
    deal.receive(Some(&first["entries"][0]["id"]), &[("YA", 400), ("YB", 290)]);
    assert_eq!(stock(&deal.buyer, "HK-100"), 1_070);
    assert_eq!(deal.recalled_at_customer("YA"), 0);
    assert_eq!(deal.recalled_at_customer("YB"), 120);
}

#[test]
fn goods_typed_under_one_of_two_numbers_are_named_by_the_recall_of_the_other() {
    let deal = Deal::new();
    deal.receive(None, &[("YA", 700)]);
    let report = take(&deal.buyer, &deal.dispatch("S-1", &[("YA", 400), ("YB", 300)]));
    assert_eq!(
        report["warnings"][1]["values"],
        json!({ "number": "YA", "value": "YA, YB" })
    );
    assert_eq!(stock(&deal.buyer, "HK-100"), 700);
    let notice = deal.recall("YB").to_string();
    assert!(notice.contains(&deal.buyer.subject("lot", "YA")), "{notice}");
}

#[test]
fn an_awaited_shipment_gets_the_lots_of_its_file() {
    let deal = Deal::new();
    let typed = deal.type_shipment("IN-1");
    assert!(deal.is_taken_unattended(&deal.dispatch("S-1", &[("YA", 700)])));
    assert_eq!(deal.deliveries(), 1);
    assert_eq!(open(&deal.buyer, &typed)["view"]["stage"], "under-way");
    deal.receive(None, &[("YA", 680)]);
    assert_eq!(stock(&deal.buyer, "HK-100"), 680);
}

#[test]
fn a_person_or_the_bill_of_lading_decides_between_equal_deliveries() {
    let deal = Deal::new();
    let typed = deal.type_shipment("IN-1");
    amend(&deal.buyer, &typed, "bill_of_lading", "cosu 77");
    deal.receive(None, &[("YA", 400)]);
    let other = deal.dispatch("S-2", &[("YA", 400)]);
    let refusal = import(&deal.buyer, &other, &json!({ "shipment": "IN-9" })).unwrap_err();
    assert_eq!(refusal["code"], "partner-file.no-shipment");
    let report = import(&deal.buyer, &other, &json!({ "shipment": "new" })).unwrap();
    assert_eq!(outcomes(&report), "shipment new, lot new");

    deal.dispatch("S-1", &[("YA", 400)]);
    let sent = json!(deal.seller.subject("shipment", "S-1"));
    amend(&deal.seller, &sent, "bill_of_lading", "COSU77");
    amend(&deal.seller, &sent, "container", "CSQU3054383");
    assert!(deal.is_taken_unattended(&deal.file_of(&sent)));
    assert_eq!(deal.deliveries(), 2);
    assert_eq!(open(&deal.buyer, &typed)["copies"][0]["number"], "S-1");
}

#[test]
fn a_suppliers_first_file_is_matched_once_its_articles_are_ours() {
    let deal = Deal::by_telephone();
    deal.receive(None, &[("", 700)]);
    deal.resell("IN-P-1", 600);
    let file = deal.dispatch("S-1", &[("YA", 700)]);
    let preview = deal.buyer.call(json!({ "call": "partner-file-preview", "file": file }));
    assert_eq!(outcomes(&preview), "shipment new, lot new, partner-file.may-be-entered");
    let choices = json!({ "code": preview["code"], "products": { "YK-28": "HK-100" } });
    let report = import(&deal.buyer, &file, &choices).unwrap();
    assert_eq!(outcomes(&report), "shipment same, lot changed, partner-file.matched");
    assert_eq!(deal.recalled_at_customer("YA"), 600);
}

#[test]
fn a_file_carries_the_carton_number_and_the_expiry_date() {
    let deal = Deal::new();
    deal.dispatch("S-1", &[("YA", 700)]);
    for (number, day) in [("Y-1", "2098-05-31"), ("Y-2", "2098-06-30")] {
        let details = json!({ "number": number, "expires": day });
        let correction =
            json!({ "call": "review-lot-correction", "lot": deal.seller.subject("lot", "YA"), "details": details });
        sign(&deal.seller, &deal.seller.call(correction));
        take(
            &deal.buyer,
            &deal.file_of(&json!(deal.seller.subject("shipment", "S-1"))),
        );
        let lines = deal
            .buyer
            .call(json!({ "call": "goods-receipt-draft", "order": deal.purchase }))["lines"]
            .take();
        assert_eq!(lines.as_array().unwrap().len(), 1);
        assert_eq!([&lines[0]["number"], &lines[0]["expires"]], [number, day]);
    }
}

#[test]
fn the_void_of_a_receipt_leaves_the_goods_of_its_late_file_in_transit() {
    let deal = Deal::new();
    deal.receive(None, &[("YA", 400)]);
    deal.receive(None, &[("YA", 400), ("YB", 280)]);
    let file = deal.dispatch("S-2", &[("YA", 400), ("YB", 300)]);
    let shipment = take(&deal.buyer, &file)["entries"][0]["id"].take();
    deal.void_receipt(&shipment);
    assert_eq!(deal.places(), [400, 700]);
    super::part_shipments::assert_declares(&deal.buyer, &shipment, 700);
    take(&deal.buyer, &file);
    assert_eq!(deal.places(), [400, 700]);
    deal.receive(None, &[("YA", 400), ("YB", 290)]);
    assert_eq!(deal.places(), [1_090, 0]);
    crate::testing::read_model::assert_equals_rebuilt(deal.buyer.app());
}

#[test]
fn the_review_of_a_void_says_what_is_in_transit_again() {
    for is_file_first in [false, true] {
        let deal = Deal::new();
        let file = deal.dispatch("S-1", &[("YA", 400)]);
        if !is_file_first {
            deal.receive(None, &[("YA", 390)]);
        }
        take(&deal.buyer, &file);
        if is_file_first {
            deal.receive(None, &[("YA", 390)]);
        }
        let receipts = deal
            .buyer
            .call(json!({ "call": "goods-receipts", "order": deal.purchase }));
        let void =
            json!({ "call": "review-goods-receipt-void", "order": deal.purchase, "shipment": receipts[0]["shipment"] });
        let review = deal.buyer.call(void);
        let mut effects = review["correction"].as_array().unwrap().clone();
        effects.retain(|effect| effect["code"].as_str().unwrap().starts_with("consequence.stock-"));
        assert_eq!(effects.len(), 1, "{effects:?}");
        let figures = ["before", "after", "transit"].map(|name| effects[0]["names"][name]["en"].clone());
        assert_eq!(json!(figures), json!(["390 pcs", "0 pcs", "400 pcs"]));
    }
}

#[test]
fn a_receipt_that_is_divided_after_its_file_is_recalled_by_lot() {
    let deal = Deal::new();
    deal.receive(None, &[("YA", 700)]);
    let report = take(&deal.buyer, &deal.dispatch("S-1", &[("YA", 400), ("YB", 300)]));
    deal.receive(Some(&report["entries"][0]["id"]), &[("YA", 400), ("YB", 290)]);
    assert_eq!(deal.places(), [690, 0]);
    let notice = deal.recall("YB").to_string();
    assert!(notice.contains(&deal.buyer.subject("lot", "YB")), "{notice}");
    assert!(!notice.contains(&deal.buyer.subject("lot", "YA")), "{notice}");
}

#[test]
fn a_file_adds_no_stock_to_a_receipt_without_lots() {
    let deal = Deal::new();
    let buyer = &deal.buyer;
    let product = buyer.subject("product", "HK-100");
    let lot = json!({ "number": "YA", "product": product, "quantity": pieces(680), "origin": "CN",
        "maker": { "partner": deal.to_seller } });
    event(buyer, "supply-chain.lot-made.1", lot);
    let lines = json!([{ "product": product, "received": pieces(680) }]);
    let input = json!({ "order": deal.purchase, "without_lots": true, "lines": lines });
    sign(
        buyer,
        &buyer.call(json!({ "call": "review-goods-receipt", "input": input })),
    );
    deal.resell("YA", 600);
    take(buyer, &deal.dispatch("S-1", &[("YA", 700)]));
    assert_eq!(deal.places(), [80, 0]);
    assert_eq!(deal.recalled_at_customer("YA"), 600);
}

#[test]
fn one_file_covers_several_receipts() {
    let deal = Deal::new();
    for count in [300, 250, 150] {
        deal.receive(None, &[("", count)]);
    }
    deal.resell("IN-P-3", 100);
    let file = deal.dispatch("S-1", &[("YA", 700)]);
    let preview = deal.buyer.call(json!({ "call": "partner-file-preview", "file": file }));
    assert_eq!(preview["warnings"][0]["values"]["number"], "IN-P-1 + IN-P-2 + IN-P-3");
    import(&deal.buyer, &file, &json!({ "shipment": "IN-P-1, IN-P-2, IN-P-3" })).unwrap();
    take(&deal.buyer, &deal.dispatch("S-2", &[("YB", 250)]));
    assert_eq!(deal.places(), [600, 250]);
    assert_eq!(deal.recalled_at_customer("YA"), 100);
}

#[test]
fn one_receipt_covers_several_files() {
    let deal = Deal::new();
    deal.receive(None, &[("", 1_200)]);
    let files = [
        deal.dispatch("S-1", &[("YA", 300)]),
        deal.dispatch("S-2", &[("YA", 100), ("YB", 800)]),
    ];
    for file in files.iter().chain(&files) {
        take(&deal.buyer, file);
        assert_eq!(deal.places(), [1_200, 0]);
    }
    let scope = deal.recall("YB")["scope"].to_string();
    assert!(scope.contains(&deal.buyer.subject("lot", "IN-P-1")), "{scope}");
    deal.void_receipt(&json!(deal.buyer.subject("shipment", "IN-P-1")));
    let draft = deal
        .buyer
        .call(json!({ "call": "goods-receipt-draft", "order": deal.purchase }));
    assert_eq!(draft["lines"][0]["expected"], pieces(400));
    assert_eq!(draft["lines"][1]["expected"], pieces(800));
}

#[test]
fn the_supplier_gets_all_receipts_of_its_shipment_and_a_void_is_no_shortage() {
    let deal = Deal::new();
    deal.receive(None, &[("YA", 400)]);
    deal.receive(None, &[("YA", 300)]);
    take(&deal.buyer, &deal.dispatch("S-1", &[("YA", 700)]));
    let void = |number: &str| deal.void_receipt(&json!(deal.buyer.subject("shipment", number)));
    void("IN-P-2");
    assert_eq!(deal.report("IN-P-1"), json!([0, null]));
    deal.receive(None, &[("YA", 300)]);
    assert_eq!(deal.report("IN-P-2"), json!([700, null]));
    void("IN-P-2");
    void("IN-P-1");
    assert_eq!(deal.places(), [0, 700]);
    deal.receive(None, &[("YA", 700)]);
    assert_eq!(deal.places(), [700, 0]);
}

#[test]
fn the_supplier_divides_one_receipt_among_its_shipments() {
    let deal = Deal::new();
    deal.receive(None, &[("", 1_190)]);
    for (number, lot) in [("S-1", ("YA", 300)), ("S-2", ("YB", 900))] {
        import(
            &deal.buyer,
            &deal.dispatch(number, &[lot]),
            &json!({ "shipment": "IN-P-1" }),
        )
        .unwrap();
    }
    let reported = deal.report("IN-P-1");
    assert_eq!(reported[0], 1_190);
    assert!(reported[1].to_string().contains("YK-28 1190/1200"), "{reported}");
    let sale = open(&deal.seller, deal.sale.as_ref().unwrap());
    assert_eq!(sale["view"]["shipments"][1]["counted"], true);
}
