//! Tests credit reports, which only the inquirer can read and recompute, and invoice financing at the invoiced amount.

use crate::testing::read_model::{assert_equals_rebuilt, model_rows};
use crate::testing::trade::trade_document;
use crate::testing::{TestFolder, app_with_sample, call_error_code, call_ok, list_table};
use app::App;
use ledger::DAY_MILLIS;
use serde_json::{Value, json};
use trade::papers::types::PdfKind;

pub(super) const FAR_FUTURE: &str = "2099-01-01T00:00:00.000Z";

/// Fixture: the sample's seller and buyer, plus a lender and a third party outside their trade.
pub(super) struct CreditFixture {
    pub(super) app: App,
    pub(super) seller: String,
    pub(super) buyer: String,
    pub(super) lender: String,
    pub(super) third_party: String,
    _folder: TestFolder,
}

impl CreditFixture {
    pub(super) fn new() -> Self {
        let folder = TestFolder::new();
        let app = app_with_sample(&folder);
        let identities = call_ok(&app, json!({ "call": "session" }))["shoes"].clone();
        let [seller, third_party, lender, buyer] =
            [0, 1, 2, 3].map(|at| identities[at]["party"].as_str().unwrap().to_owned());
        Self {
            app,
            seller,
            buyer,
            lender,
            third_party,
            _folder: folder,
        }
    }

    /// Makes a call as `party`.
    pub(super) fn call_as(&self, party: &str, call: Value) -> Value {
        call_ok(&self.app, json!({ "call": "step-into", "party": party }));
        call_ok(&self.app, call)
    }

    /// Signs a record as `party` and returns its entry as the author sees it.
    pub(super) fn sign_as(&self, party: &str, kind: &str, body: &Value, private: &Value) -> Value {
        let payload = json!({ "kind": format!("{kind}.1"), "body": body });
        let review = json!({ "call": "review", "payloads": [payload], "private": [private] });
        let review = self.call_as(party, review);
        assert_eq!(review["problems"], json!([]), "{kind}");
        let sign = json!({ "call": "sign", "review": review["review"], "draft": null });
        let signed = call_ok(&self.app, sign);
        self.timeline_entry(party, &signed["records"][0][0])
    }

    fn timeline_entry(&self, party: &str, id: &Value) -> Value {
        self.call_as(party, json!({ "call": "record", "id": id }))["entry"].clone()
    }

    fn credit_page(&self, party: &str, about: &str) -> Value {
        self.call_as(party, json!({ "call": "credit", "about": about }))
    }

    /// The actions on a subject's page, each with the rule that blocks it, if any.
    pub(super) fn actions(&self, party: &str, subject: &str) -> Vec<(String, Value)> {
        let page = self.call_as(party, json!({ "call": "open", "subject": subject }));
        let actions = page["actions"].as_array().unwrap().iter();
        actions
            .map(|action| (action["kind"].as_str().unwrap().to_owned(), action["refused"].clone()))
            .collect()
    }
}

fn is_available(next: &[(String, Value)], kind: &str) -> bool {
    next.iter().any(|(one, refused)| one == kind && refused.is_null())
}

#[test]
fn only_inquirer_reads_report_and_can_recompute_it() {
    let firms = CreditFixture::new();
    let seller = &firms.seller;
    let buyer = &firms.buyer;
    let third_party = &firms.third_party;
    assert!(is_available(
        &firms.actions(buyer, &format!("party:{seller}:self")),
        "credit.inquired"
    ));
    let request = json!({ "number": "Q-1", "about": seller, "purpose": "trade", "until": FAR_FUTURE });
    firms.sign_as(buyer, "credit.inquired", &request, &json!({}));
    let inquiry = format!("inquiry:{buyer}:Q-1");
    assert!(is_available(&firms.actions(seller, &inquiry), "credit.answered"));
    let page = firms.credit_page(seller, &inquiry);
    assert_eq!((&page["missing"], &page["answer"]), (&json!(0), &Value::Null));
    for role in ["merchant", "buyer"] {
        let score = &page["report"][role]["score"];
        let parts = score["parts"].as_array().unwrap().iter();
        let sum: i64 = parts.map(|part| part["points"].as_i64().unwrap()).sum();
        assert_eq!(score["score"], json!(sum), "{role}");
    }
    // A report supplied by the scored firm is ignored.
    let answer = json!({ "inquiry": inquiry, "consent": true, "as_of": page["report"]["height"] });
    let answer = firms.sign_as(
        seller,
        "credit.answered",
        &answer,
        &json!({ "report": { "score": 1_000 } }),
    );
    let sent = &answer["private"]["report"];
    assert_eq!(sent["merchant"]["facts"], page["report"]["merchant"]["facts"]);
    assert_eq!(&firms.timeline_entry(buyer, &answer["id"])["private"]["report"], sent);
    assert_eq!(firms.credit_page(buyer, &inquiry)["answer"], "same");
    let home = firms.call_as(buyer, json!({ "call": "home" }));
    let mut now = home["now"].as_array().unwrap().iter();
    assert!(now.any(|entry| entry["code"] == "credit-report-came"), "{home:#}");
    let pdf = json!({ "call": "paper", "paper": "credit-report", "subject": inquiry, "language": "zh" });
    assert!(firms.call_as(buyer, pdf.clone())["size"].as_u64().unwrap() > 1_000);
    assert_eq!(
        firms.timeline_entry(third_party, &answer["id"])["private_closed"],
        json!(["report"])
    );
    assert_eq!(firms.credit_page(third_party, &inquiry)["answer"], Value::Null);
    assert_eq!(call_error_code(&firms.app, pdf), "paper-too-early");
    firms.sign_as(buyer, "credit.read", &json!({ "inquiry": inquiry }), &json!({}));
    assert!(firms.actions(buyer, &inquiry).is_empty());
    assert_no_pdf_for_differing_report(&firms);
}

/// A firm that answers as of a block of its choice may omit records, so no PDF is issued that could pass for the full
/// report.
fn assert_no_pdf_for_differing_report(firms: &CreditFixture) {
    let seller = &firms.seller;
    let buyer = &firms.buyer;
    let request = json!({ "number": "Q-2", "about": seller, "purpose": "trade", "until": FAR_FUTURE });
    firms.sign_as(buyer, "credit.inquired", &request, &json!({}));
    let inquiry = format!("inquiry:{buyer}:Q-2");
    let answer = json!({ "inquiry": inquiry, "consent": true, "as_of": 1 });
    firms.sign_as(seller, "credit.answered", &answer, &json!({}));
    assert_eq!(firms.credit_page(buyer, &inquiry)["answer"], "other-block");
    let pdf = json!({ "call": "paper", "paper": "credit-report", "subject": inquiry, "language": "zh" });
    assert_eq!(call_error_code(&firms.app, pdf), "report-differs");
}

/// Creates an order and an invoice that the buyer acknowledges. Returns the invoice's subject.
pub(super) fn acknowledged_invoice(firms: &CreditFixture, amount: &Value) -> String {
    let seller = &firms.seller;
    let buyer = &firms.buyer;
    let products = list_table(&firms.app, "products", "all")["rows"].clone();
    let mut products = products.as_array().unwrap().iter();
    let cover = products.find(|row| row["number"] == "DC-155220").unwrap();
    let ordered = json!({ "number": "C-1", "seller": seller,
        "lines": [{ "product": cover["subject"], "quantity": { "value": 20, "unit": "H87", "scale": 0 } }],
        "delivery": { "incoterm": "DAP", "place": { "name": "Duisburg", "locode": "DEDUI" }, "by": FAR_FUTURE } });
    let ordered = firms.sign_as(buyer, "marketplace.ordered", &ordered, &json!({}));
    let order = format!("order:{buyer}:C-1");
    let accepted = json!({ "order": order, "offer": ordered["id"] });
    firms.sign_as(seller, "marketplace.accepted", &accepted, &json!({}));
    let invoiced = json!({ "number": "C-R", "order": order, "due": FAR_FUTURE });
    let invoiced = firms.sign_as(seller, "marketplace.invoiced", &invoiced, &json!({ "amount": amount }));
    let invoice = format!("invoice:{seller}:C-R");
    assert!(!is_available(&firms.actions(seller, &invoice), "credit.finance-asked"));
    let owed = json!({ "invoice": invoice, "owed": true, "amount": invoiced["committed"]["amount"] });
    firms.sign_as(buyer, "marketplace.invoice-answered", &owed, &json!({}));
    invoice
}

#[test]
fn lenders_see_invoiced_amount_not_sellers_claim() {
    let firms = CreditFixture::new();
    let seller = &firms.seller;
    let lender = &firms.lender;
    let amount = json!({ "amount": 45_000, "currency": "EUR" });
    let invoice = acknowledged_invoice(&firms, &amount);
    assert!(is_available(&firms.actions(seller, &invoice), "credit.finance-asked"));
    assert_eq!(invoice_pdf_summary(&firms, &invoice), (false, vec![20]));
    let request = json!({ "number": "C-F", "invoice": invoice, "lenders": [lender] });
    let more = json!({ "amount": { "amount": 9_900_000, "currency": "EUR" } });
    let body = json!({ "number": "C-G", "invoice": invoice, "lenders": [lender] });
    let warnings = || {
        let review = json!({ "call": "review", "payloads": [{ "kind": "credit.finance-asked.1", "body": body }] });
        firms.app.workspace().unwrap().node.wait_for_views();
        firms.call_as(seller, review)["records"][0]["consequences"].take()
    };
    assert_eq!(warnings()[1], Value::Null);
    let request = firms.sign_as(seller, "credit.finance-asked", &request, &more);
    assert_eq!(warnings()[1]["values"], json!({ "number": "C-F" }));
    for party in [seller, lender] {
        assert_eq!(firms.timeline_entry(party, &request["id"])["private"]["amount"], amount);
    }
    assert_eq!(
        firms.timeline_entry(&firms.third_party, &request["id"])["private_closed"],
        json!(["amount"])
    );
    let finance = format!("finance:{seller}:C-F");
    assert!(is_available(&firms.actions(lender, &finance), "credit.finance-offered"));
    let offer = json!({ "finance": finance, "advance": 8_000, "fee": 150, "until": FAR_FUTURE });
    let offer = firms.sign_as(lender, "credit.finance-offered", &offer, &json!({}));
    assert!(is_available(
        &firms.actions(seller, &finance),
        "credit.finance-accepted"
    ));
    let taken = json!({ "finance": finance, "invoice": invoice, "offer": offer["id"], "lender": lender });
    firms.sign_as(seller, "credit.finance-asked", &body, &more);
    firms.sign_as(seller, "credit.finance-accepted", &taken, &json!({}));
    let input = json!({ "about": format!("party:{}:self", firms.buyer), "amount": 10_000, "currency": "EUR" });
    let receipt = firms.call_as(seller, json!({ "call": "receipt-draft", "input": input }));
    assert!(receipt["pledged"].as_str().unwrap().contains("C-R"));
    let second = firms.actions(lender, &format!("finance:{seller}:C-G"));
    assert!(!is_available(&second, "credit.finance-offered"));
    assert!(is_available(&firms.actions(lender, &finance), "credit.finance-drawn"));
    assert!(!is_available(&firms.actions(seller, &invoice), "credit.finance-asked"));
    for party in [seller, lender] {
        firms.actions(party, &invoice);
        assert_eq!(
            invoice_pdf_summary(&firms, &invoice),
            (true, vec![20]),
            "the lender is paid"
        );
    }
    // A later change to the order does not affect an invoice issued before.
    let order = format!("order:{}:C-1", firms.buyer);
    let page = firms.call_as(seller, json!({ "call": "open", "subject": order }));
    let quantity = json!({ "value": 30, "unit": "H87", "scale": 0 });
    let lines = json!([{ "product": page["view"]["lines"][0]["product"], "quantity": quantity }]);
    let change = json!({ "order": order, "change": { "lines": lines } });
    let offer = firms.sign_as(seller, "marketplace.change-offered", &change, &json!({}));
    let agreed = json!({ "order": order, "offer": offer["id"], "agreed": change["change"] });
    firms.sign_as(&firms.buyer, "marketplace.change-answered", &agreed, &json!({}));
    assert_eq!(invoice_pdf_summary(&firms, &invoice), (true, vec![20]));
}

#[test]
fn inquiries_offers_and_guarantees_lapse_in_the_read_model() {
    let firms = CreditFixture::new();
    let seller = &firms.seller;
    let bank = &crate::testing::party_with_role(&firms.app, "lender");
    let invoice = acknowledged_invoice(&firms, &json!({ "amount": 45_000, "currency": "EUR" }));
    let workspace = firms.app.workspace().unwrap();
    let now = workspace.clock.now();
    let in_days = |days: i64| now.plus_millis(days * DAY_MILLIS);
    let request = json!({ "number": "C-F", "invoice": invoice, "lenders": [bank] });
    firms.sign_as(seller, "credit.finance-asked", &request, &json!({}));
    let offer =
        json!({ "finance": format!("finance:{seller}:C-F"), "advance": 8_000, "fee": 150, "until": in_days(2) });
    firms.sign_as(bank, "credit.finance-offered", &offer, &json!({}));
    let inquiry = json!({ "number": "Q-1", "about": firms.third_party, "purpose": "trade", "until": in_days(4) });
    firms.sign_as(bank, "credit.inquired", &inquiry, &json!({}));
    for days in [3, 5, 400] {
        let before = model_rows(&firms.app);
        workspace.set_clock(in_days(days));
        assert!(model_rows(&firms.app) != before, "{days}");
        assert_equals_rebuilt(&firms.app);
    }
}

/// From an invoice's PDF: whether the payee differs from the seller, and the quantity of each line.
fn invoice_pdf_summary(firms: &CreditFixture, invoice: &str) -> (bool, Vec<i64>) {
    let printed = trade_document(&firms.app, PdfKind::Invoice, invoice).consignment;
    assert_eq!(printed.charges.unwrap().payable, 45_000);
    let goods = printed.lines.iter().map(|line| line.quantity.value);
    (printed.payee.is_some(), goods.collect())
}

#[test]
fn deposit_is_calculated_from_five_valid_parameters() {
    let folder = TestFolder::new();
    let app = folder.open();
    let call = |discount: i64| {
        let trade = json!({ "worth": 3_000, "cost": 2_000, "discount": discount, "survival": 1_000_000, "detection": 1_000_000 });
        json!({ "call": "promise", "trade": trade, "dragged": "discount", "from": 10_000, "to": 1_500_000 })
    };
    // With U = 3, C = 2 and a discount rate of 100 % defaulting pays.
    let page = call_ok(&app, call(1_000_000));
    assert_eq!(
        (&page["proposal"]["keeps"], &page["proposal"]["deposit"]),
        (&json!(false), &json!(1_001))
    );
    assert_eq!(call_ok(&app, call(100_000))["proposal"]["keeps"], true);
    let curve = page["curve"].as_array().unwrap();
    assert_eq!((&curve[0]["deposit"], curve.len()), (&json!(0), 121));
    assert_eq!(call_error_code(&app, call(0)), "promise-range");
}

#[test]
fn a_credit_note_says_that_it_ends_a_request_for_financing() {
    let firms = CreditFixture::new();
    let seller = &firms.seller;
    let invoice = acknowledged_invoice(&firms, &json!({ "amount": 45_000, "currency": "EUR" }));
    let request = json!({ "number": "C-F", "invoice": invoice, "lenders": [firms.lender] });
    firms.sign_as(seller, "credit.finance-asked", &request, &json!({}));
    let review = firms.call_as(
        seller,
        json!({ "call": "billing-review", "input": { "about": invoice, "reduction": 5_000 } }),
    );
    assert!(review.to_string().contains("consequence.finance-lapses"));
    call_ok(
        &firms.app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    assert!(!is_available(&firms.actions(seller, &invoice), "credit.finance-asked"));
    let page = firms.call_as(seller, json!({ "call": "billing", "subject": invoice }));
    assert_eq!(page["financing_request"], Value::Null);
    assert!(
        firms
            .call_as(seller, json!({ "call": "home" }))
            .to_string()
            .contains("finance-lapsed")
    );
    let offered = firms.actions(&firms.lender, &format!("finance:{seller}:C-F"));
    assert!(!is_available(&offered, "credit.finance-offered"));
}

#[test]
fn one_transfer_does_not_pay_both_seller_and_lender() {
    let firms = CreditFixture::new();
    let seller = &firms.seller;
    let lender = &firms.lender;
    let invoice = acknowledged_invoice(&firms, &json!({ "amount": 45_000, "currency": "EUR" }));
    let request = json!({ "number": "C-F", "invoice": invoice, "lenders": [lender] });
    firms.sign_as(seller, "credit.finance-asked", &request, &json!({}));
    let finance = format!("finance:{seller}:C-F");
    let offer = json!({ "finance": finance, "advance": 8_000, "fee": 150, "until": FAR_FUTURE });
    let offer = firms.sign_as(lender, "credit.finance-offered", &offer, &json!({}));
    let taken = json!({ "finance": finance, "invoice": invoice, "offer": offer["id"], "lender": lender });
    firms.sign_as(seller, "credit.finance-accepted", &taken, &json!({}));
    let draft = |about: &str, amount: i64| {
        let input = json!({ "side": "supplier", "about": about, "amount": amount, "currency": "EUR" });
        firms.call_as(&firms.buyer, json!({ "call": "receipt-draft", "input": input }))
    };
    assert!(
        !draft(&format!("party:{seller}:self"), 45_000)["allocations"]
            .to_string()
            .contains("C-R")
    );
    assert_eq!(draft(&invoice, 45_000)["problems"], json!([]));
    assert_eq!(draft(&invoice, 50_000)["problems"][0]["code"], "account.two-payees");
}
