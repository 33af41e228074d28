//! Tests loans, the assessment of requests and the book: for a firm alone, and between light desktops.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::read_model::{assert_equals_rebuilt, model_rows};
use crate::testing::trade::TradeFixture;
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, effect_sentences, product_payload, sign};
use app::App;
use base::convert::decode_base64;
use chrono::{Datelike as _, Months};
use serde_json::{Value, json};
use systems::access::Reading;
use workspace::query::days;

const FAR_FUTURE: &str = "2099-01-01T00:00:00.000Z";

fn euros(amount: i64) -> Value {
    json!({ "amount": amount, "currency": "EUR" })
}

/// EUR 12,000 at 6 %, paid out on the first of the month four months ago: four quarterly instalments of 3,180, 3,135,
/// 3,090 and 3,045, of which the first is about a month late.
fn proposal(app: &App, other: &Value, lends: bool) -> Value {
    let start = days::today(&app.workspace().unwrap()).with_day(1).unwrap() - Months::new(4);
    let terms = json!({ "rate": 600, "method": "equal-principal", "start": start.to_string(),
        "maturity": (start + Months::new(12)).to_string(), "interval_months": 3 });
    json!({ "call": "loan-review", "input": { "other": other, "lends": lends, "amount": euros(1_200_000),
        "terms": terms, "grace_days": 10, "number": "L-1" } })
}

fn step(loan: &str, step: &str, amount: Option<i64>) -> Value {
    json!({ "call": "loan-step-review", "input": { "loan": loan, "step": step, "amount": amount } })
}

fn sign_review(app: &App, review: &Value) {
    assert_eq!(review["problems"], json!([]));
    call_ok(
        app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
}

fn limit(firm: &Value, amount: Option<i64>) -> Value {
    json!({ "call": "lending-limit-save", "firm": firm, "currency": "EUR", "amount": amount })
}

fn has_entry(home: &Value, code: &str) -> bool {
    let mut entries = ["now", "waiting", "watch"]
        .into_iter()
        .flat_map(|column| home[column].as_array().unwrap());
    entries.any(|entry| entry["code"] == code)
}

fn csv_of(app: &App, call: Value) -> String {
    let file = call_ok(app, call);
    String::from_utf8(decode_base64(file["content"].as_str().unwrap(), "content").unwrap()).unwrap()
}

fn customer(app: &App) -> Value {
    let profile = json!({ "name": { "en": "Rhine" }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
    sign(
        app,
        json!({ "kind": "parties.partner-named.1", "body": { "number": "C-1", "profile": profile } }),
    );
    let parties = call_ok(app, json!({ "call": "parties" }));
    let partner = parties.as_array().unwrap().iter().find(|one| one["party"].is_null());
    json!({ "partner": partner.unwrap()["subject"] })
}

/// The review warns, and only the next instalment counts as punctual.
fn repay_all_early(app: &App, loan: &str) {
    let review = call_ok(app, step(loan, "repayment-confirmed", Some(1_225_000)));
    assert!(review.to_string().contains("consequence.loan-prepaid"));
    sign_review(app, &review);
    let assessment = call_ok(app, json!({ "call": "lending-assessment", "subject": loan }));
    assert_eq!(assessment["firms"][0]["payments"]["on_time"], 1);
}

#[test]
fn a_firm_alone_keeps_a_loan_to_a_customer() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let (call, rhine) = (|request: Value| call_ok(&app, request), customer(&app));
    call(limit(&rhine, Some(1_000_000)));
    let review = call(proposal(&app, &rhine, true));
    let effects = effect_sentences(&review).join(" ").replace('\u{a0}', " ");
    assert!(
        effects.contains("EUR 12,450.00") && effects.contains("limit of EUR 10,000.00"),
        "{effects}"
    );
    sign_review(&app, &review);

    let book = call(json!({ "call": "lending-book" }));
    let (position, ageing) = (&book["positions"][0], &book["ageing"][0]);
    assert_eq!(position["alerts"], json!(["arrears", "limit"]), "{book:#}");
    assert_eq!(
        (&ageing["total"], &ageing["buckets"][0]),
        (&json!(1_200_000), &json!(0))
    );
    let home = call(json!({ "call": "home" }));
    assert!(
        has_entry(&home, "loan-in-arrears") && has_entry(&home, "lending-limit"),
        "{home:#}"
    );
    let file = csv_of(
        &app,
        json!({ "call": "lending-export", "format": "csv", "language": "en" }),
    );
    assert!(
        file.contains(r#""Loan","L-1","Rhine",,"EUR",12000.00,10000.00,"#),
        "{file}"
    );

    let loan = position["subject"].as_str().unwrap();
    let repay = |amount: i64| sign_review(&app, &call(step(loan, "repayment-confirmed", Some(amount))));
    let balance = || {
        assert_equals_rebuilt(&app);
        let sheet = call(json!({ "call": "loan", "subject": loan }));
        ["paid", "overdue", "principal_open"].map(|name| sheet[name].as_i64().unwrap())
    };
    repay(20_000);
    assert_eq!(balance(), [20_000, 298_000, 1_198_000]);
    assert_eq!(
        call_error_code(&app, step(loan, "repayment-confirmed", Some(1_225_001))),
        "lending.too-much"
    );
    // A mistake that closed the loan is taken back.
    repay_all_early(&app, loan);
    assert_eq!(call(json!({ "call": "lending-book" }))["positions"], json!([]));
    repay(-927_000);
    assert_eq!(balance(), [318_000, 0, 900_000]);
    let home = call(json!({ "call": "home" }));
    assert!(
        !has_entry(&home, "loan-in-arrears") && !has_entry(&home, "lending-limit"),
        "{home:#}"
    );
    let payments = &call(json!({ "call": "lending-assessment", "subject": loan }))["firms"][0]["payments"];
    assert_eq!(
        [&payments["on_time"], &payments["late"], &payments["overdue"]],
        [0, 1, 0]
    );
    let query = json!({ "table": "loans", "text": "", "chip": "running", "sort": "amount", "descending": false });
    let file = csv_of(
        &app,
        json!({ "call": "export-list", "query": query, "format": "csv", "language": "en" }),
    );
    assert!(file.contains(r#""EUR",12000.00,9000.00,0.00,6.00,20"#), "{file}");
    assert_eq!(file.matches("Rhine").count(), 1, "{file}");

    sign_review(&app, &call(step(loan, "settled", Some(900_000))));
    assert_eq!(balance(), [1_218_000, 0, 0]);
    call(limit(&rhine, None));
    assert_eq!(call(json!({ "call": "lending-book" }))["exposures"], json!([]));
}

#[test]
fn a_mistyped_repayment_is_corrected_under_later_ones() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let call = |request: Value| call_ok(&app, request);
    sign_review(&app, &call(proposal(&app, &customer(&app), true)));
    let book = call(json!({ "call": "lending-book" }));
    let loan = book["positions"][0]["subject"].as_str().unwrap();
    for amount in [1_000_000, 245_000] {
        sign_review(&app, &call(step(loan, "repayment-confirmed", Some(amount))));
    }
    let timeline = call(json!({ "call": "open", "subject": loan }))["timeline"].take();
    let void = |at: usize| json!({ "call": "review-void", "record": timeline[at]["id"] });
    let mut replacement = step(loan, "repayment-confirmed", Some(100_000));
    replacement["corrects"] = json!({ "record": timeline[2]["id"] });
    sign_review(&app, &call(replacement));
    let sheet = call(json!({ "call": "loan", "subject": loan }));
    assert_eq!([&sheet["paid"], &sheet["open"]], [345_000, 900_000]);
    assert_eq!(
        sheet["blocked"],
        json!([{ "step": "defaulted", "refused": "credit.loan-not-overdue" }])
    );
    assert_equals_rebuilt(&app);
    // The repayments rest on the payout, and go with the loan.
    assert_eq!(call_error_code(&app, void(1)), "credit.loan-step");
    sign_review(&app, &call(void(0)));
    assert_eq!(call(json!({ "call": "lending-book" }))["positions"], json!([]));
}

#[test]
fn a_loan_exports_its_schedule_and_takes_no_repayment_before_its_payout() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let request = proposal(&app, &customer(&app), true);
    sign_review(&app, &call_ok(&app, request.clone()));
    let book = call_ok(&app, json!({ "call": "lending-book" }));
    let loan = book["positions"][0]["subject"].as_str().unwrap();
    let export = |format: &str| json!({ "call": "lending-export", "loan": loan, "format": format, "language": "en" });
    let file = csv_of(&app, export("csv"));
    assert_eq!(file.matches("Rhine").count(), 4, "{file}");
    assert!(
        file.contains(r#""EUR",3000.00,135.00,3135.00,6000.00,0.00,0"#),
        "{file}"
    );
    let workbook = call_ok(&app, export("xlsx"));
    assert!(
        workbook["name"]
            .as_str()
            .unwrap()
            .starts_with("Repayment schedule L-1 ")
    );

    let start = request["input"]["terms"]["start"].as_str().unwrap();
    let before = start.parse::<chrono::NaiveDate>().unwrap().pred_opt().unwrap();
    for name in ["repayment-confirmed", "settled"] {
        let mut repayment = step(loan, name, Some(100));
        repayment["input"]["day"] = json!(before.to_string());
        assert_eq!(call_error_code(&app, repayment.clone()), "lending.before-payout");
        repayment["input"]["day"] = json!(start);
        assert_eq!(call_ok(&app, repayment)["problems"], json!([]));
    }
}

#[test]
fn a_later_loan_in_another_currency_is_warned_of_and_not_aged() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let rhine = customer(&app);
    call_ok(&app, limit(&rhine, Some(1_000_000)));
    let mut request = proposal(&app, &rhine, true);
    let start = days::today(&app.workspace().unwrap()) + Months::new(1);
    request["input"]["terms"]["start"] = json!(start.to_string());
    request["input"]["amount"]["currency"] = json!("CNY");
    let effects = |review: &Value| effect_sentences(review).join(" ").replace('\u{a0}', " ");
    let warned = effects(&call_ok(&app, request.clone()));
    assert!(
        warned.contains("limit of EUR 10,000.00 for Rhine does not cover CNY 12,000.00"),
        "{warned}"
    );
    let mut in_yuan = limit(&rhine, Some(1_200_000));
    in_yuan["currency"] = json!("CNY");
    call_ok(&app, in_yuan.clone());
    let review = call_ok(&app, request);
    assert!(!effects(&review).contains("limit"), "{review:#}");
    sign_review(&app, &review);
    let book = call_ok(&app, json!({ "call": "lending-book" }));
    assert_eq!(book["positions"][0]["awaits_payout"], true);
    assert_eq!(
        book["ageing"],
        json!([{ "currency": "CNY", "total": 1_200_000, "awaiting_payout": 1_200_000, "buckets": [0, 0, 0, 0, 0] }])
    );
    let payout = step(book["positions"][0]["subject"].as_str().unwrap(), "paid-out", None);
    assert!(!effects(&call_ok(&app, payout.clone())).contains("limit"));
    in_yuan["amount"] = json!(1_000_000);
    call_ok(&app, in_yuan);
    assert!(effects(&call_ok(&app, payout)).contains("CNY 12,000.00, above your limit of CNY 10,000.00"));
}

#[test]
fn a_loan_whose_instalments_differ_from_its_terms_cannot_be_accepted() {
    let trade = TradeFixture::new();
    let terms = json!({ "rate": 0, "method": "bullet", "start": "2027-01-01", "maturity": "2028-01-01",
        "interval_months": 0 });
    let body = json!({ "number": "L-9", "lender": { "party": trade.seller }, "borrower": { "party": trade.buyer },
        "instalments": [{ "due": "2027-01-02T23:59:59.999Z", "share": 10_000 }], "grace_days": 0, "until": FAR_FUTURE });
    let private = json!({ "amount": euros(100), "loan_terms": terms });
    trade.submit(&trade.seller, "credit.loan-proposed", body, private);
    let loan = format!("loan:{}:L-9", trade.seller.as_str().unwrap());
    trade.open(&trade.buyer, &loan);
    let review = call_ok(&trade.app, step(&loan, "accepted", None));
    assert_eq!(review["problems"][0]["code"], "lending.terms-unread");
    trade.open(&trade.seller, &loan);
    let offer = &call_ok(&trade.app, json!({ "call": "lending-book" }))["offers"][0];
    assert_eq!(json!([offer["number"], offer["amount"]]), json!(["L-9", euros(100)]));
}

#[test]
fn the_tasks_and_arrears_of_loans_follow_the_clock() {
    let folder = TestFolder::new();
    let mut firm = Machine::new(app_with_firm(&folder), folder);
    let rhine = customer(firm.app());
    let today = days::today(&firm.app().workspace().unwrap());
    for (number, lends) in [("L-1", true), ("L-2", false)] {
        let mut request = proposal(firm.app(), &rhine, lends);
        request["input"]["number"] = json!(number);
        request["input"]["terms"]["start"] = json!(today.to_string());
        sign_review(firm.app(), &firm.call(request));
    }
    model_rows(firm.app());
    // The first instalment is due after 89 to 92 days.
    for (day, is_due_soon, overdue) in [(79, false, 0), (87, true, 0), (95, false, 1), (190, false, 2)] {
        firm.start_on_day(day);
        assert_equals_rebuilt(firm.app());
        let home = firm.call(json!({ "call": "home" }));
        assert_eq!(has_entry(&home, "loan-instalment-due"), is_due_soon, "{day}");
        assert_eq!(has_entry(&home, "loan-in-arrears"), overdue > 0, "{day}");
        let assessed = firm.call(json!({ "call": "lending-assessment", "subject": firm.subject("loan", "L-1") }));
        assert_eq!(assessed["firms"][0]["payments"]["overdue"], overdue, "{day}");
    }
}

struct Firms {
    network: TestNetwork,
    seller: Machine,
    buyer: Machine,
    bank: Machine,
}

fn confirm(machine: &Machine, kind: &str, body: Value, private: Value) -> String {
    let record = machine.sign(&format!("{kind}.1"), body, private);
    machine.wait_until_sent();
    record
}

/// Signs a review as soon as it has no problem.
fn confirm_review(machine: &Machine, call: &Value) {
    let review = machine.wait_until(call, "it can be signed", |review| review["problems"] == json!([]));
    sign_review(machine.app(), &review);
    machine.wait_until_sent();
}

fn wait_for_entry(machine: &Machine, code: &str) {
    machine.wait_until(&json!({ "call": "home" }), code, |home| has_entry(home, code));
}

impl Firms {
    fn reading(&self, reader: &Machine, subject: &str) -> Reading {
        let validator = self.network.validators[0].app().workspace().unwrap();
        let reader = reader.party.parse().unwrap();
        let subject = subject.parse().unwrap();
        validator.node.may_read(Some(&reader), &subject).unwrap()
    }

    /// An order with an invoice of EUR 4,500 that the buyer acknowledges, and a request to the bank.
    fn request(&self, number: &str) -> String {
        let seller = &self.seller;
        let buyer = &self.buyer;
        let none = || json!({});
        let quantity = json!({ "value": 20, "unit": "H87", "scale": 0 });
        let delivery = json!({ "incoterm": "DAP", "place": { "name": "Duisburg" }, "by": FAR_FUTURE });
        let ordered = json!({ "number": number, "seller": seller.party, "delivery": delivery,
            "lines": [{ "product": seller.subject("product", "P-1"), "quantity": quantity }] });
        let offer = confirm(buyer, "marketplace.ordered", ordered, none());
        let order = buyer.subject("order", number);
        let invoice = seller.subject("invoice", number);
        confirm(
            seller,
            "marketplace.accepted",
            json!({ "order": order, "offer": offer }),
            none(),
        );
        // An answer to the invoice that is reviewed before the acceptance arrives would have to be reviewed again.
        let open = json!({ "call": "open", "subject": order });
        buyer.wait_until(&open, "the order is agreed", |page| page["view"]["stage"] == "agreed");
        let invoiced = json!({ "number": number, "order": order, "due": FAR_FUTURE });
        let id = confirm(
            seller,
            "marketplace.invoiced",
            invoiced,
            json!({ "amount": euros(450_000) }),
        );
        let amount = seller.call(json!({ "call": "record", "id": id }))["entry"]["committed"]["amount"].take();
        let owed = json!({ "invoice": invoice, "owed": true, "amount": amount });
        confirm(buyer, "marketplace.invoice-answered", owed, none());
        let asked = json!({ "number": number, "invoice": invoice, "lenders": [self.bank.party] });
        confirm(seller, "credit.finance-asked", asked, none());
        let request = seller.subject("finance", number);
        seller.app().workspace().unwrap().node.wait_for_views();
        let page = seller.call(json!({ "call": "billing", "subject": invoice }));
        assert_eq!(page["financing_request"], request);
        request
    }

    /// The seller borrows and pays late; the bank declares a default all the same, and withdraws it after a contest.
    fn lend(&self) {
        let seller = &self.seller;
        let bank = &self.bank;
        let loan = seller.subject("loan", "L-1");
        confirm_review(seller, &proposal(seller.app(), &json!({ "party": bank.party }), false));
        for (machine, awaited, name, amount) in [
            (bank, "loan-asked-of-us", "accepted", None),
            (bank, "loan-pay-out", "paid-out", None),
            (seller, "loan-confirm-payout", "received", None),
            (seller, "loan-instalment-overdue", "repayment-reported", Some(318_000)),
            (bank, "loan-confirm-repayment", "defaulted", None),
            (seller, "loan-default-declared", "contested", None),
        ] {
            wait_for_entry(machine, awaited);
            confirm_review(machine, &step(&loan, name, amount));
        }
        let faults = |count: u32| {
            let own = json!({ "call": "credit", "about": seller.party });
            seller.wait_until(&own, "the report", |page| {
                page["report"]["buyer"]["score"]["faults"] == count
            });
        };
        faults(1);
        wait_for_entry(bank, "loan-default-contested");
        confirm_review(bank, &step(&loan, "repayment-confirmed", Some(318_000)));
        confirm_review(bank, &step(&loan, "default-withdrawn", None));
        faults(0);
        let sheet = json!({ "call": "loan", "subject": loan });
        seller.wait_until(&sheet, "both agree", |sheet| {
            sheet["paid"] == 318_000 && sheet["reported"] == 0
        });
        assert_eq!(self.reading(&self.buyer, &loan), Reading::None);
        self.assert_open_correction_is_marked(&loan);
    }

    fn assert_part_payment_lowers_the_advance(&self, finance: &str) {
        let bank = &self.bank;
        let invoice = self.seller.subject("invoice", "1");
        let at = json!({ "time": bank.app().workspace().unwrap().clock.now(), "zone": "+01:00" });
        let drawn = json!({ "finance": finance, "at": at });
        confirm(&self.seller, "credit.finance-drawn", drawn, json!({}));
        let paid = json!({ "invoice": invoice, "at": at });
        let report = confirm(
            &self.buyer,
            "marketplace.paid",
            paid,
            json!({ "amount": euros(100_000) }),
        );
        let confirmed = json!({ "invoice": invoice, "payment": report, "whole": false, "at": at });
        confirm(bank, "marketplace.payment-confirmed", confirmed, json!({}));
        let assess = json!({ "call": "lending-assessment", "subject": finance });
        bank.wait_until(&assess, "the exposure falls", |page| {
            page["firms"][1]["exposures"][0]["as_debtor"] == 260_000
        });
    }

    fn assert_open_correction_is_marked(&self, loan: &str) {
        let bank = &self.bank;
        let book = json!({ "call": "lending-book" });
        let timeline = bank.call(json!({ "call": "open", "subject": loan }))["timeline"].take();
        let mut steps = timeline.as_array().unwrap().iter();
        let record = &steps
            .find(|entry| entry["payload"]["body"]["step"] == "repayment-confirmed")
            .unwrap()["id"];
        confirm_review(
            bank,
            &json!({ "call": "review-void-request", "record": record, "reason": "Mistyped" }),
        );
        let assess = json!({ "call": "lending-assessment", "subject": loan });
        bank.wait_until(&assess, "the mark", |page| {
            page["firms"][0]["under_correction"] == json!(["L-1"])
        });
        assert_eq!(bank.call(book.clone())["under_correction"], json!(["L-1"]));
        for loan in [None, Some(loan)] {
            let file = bank.call(json!({ "call": "lending-export", "loan": loan, "format": "csv", "language": "en" }));
            let file = decode_base64(file["content"].as_str().unwrap(), "content").unwrap();
            let file = String::from_utf8(file).unwrap();
            assert!(file.contains("Correction requested"), "{file}");
        }
        let request = bank.call(json!({ "call": "void-consents", "record": record }))[0]["asked"].take();
        confirm_review(
            bank,
            &json!({ "call": "review-void-answer", "request": request, "agreed": false }),
        );
        bank.wait_until(&book, "no mark", |page| page["under_correction"].is_null());
    }
}

#[test]
fn a_light_desktop_assesses_offers_declines_and_lends() {
    let network = TestNetwork::new(1);
    let [seller, buyer, bank] = [("Seller", "exporter"), ("Buyer", "buyer"), ("Bank", "lender")]
        .map(|(name, role)| network.join(name, "DE", role));
    confirm(
        &seller,
        "supply-chain.product-defined",
        product_payload("P-1")["body"].clone(),
        json!({}),
    );
    let firms = Firms {
        network,
        seller,
        buyer,
        bank,
    };
    let seller = &firms.seller;
    let bank = &firms.bank;
    firms.lend();

    let first = firms.request("1");
    let offer = json!({ "finance": first, "advance": 8_000, "fee": 100, "until": FAR_FUTURE });
    let offer = confirm(bank, "credit.finance-offered", offer, json!({}));
    let list = json!({ "call": "list", "table": "finance", "text": "", "chip": "all", "sort": "at",
        "descending": true, "offset": 0, "limit": 1 });
    for firm in [bank, seller] {
        firm.wait_until(&list, "the offer shows", |page| page["rows"][0]["status"] == "offered");
    }
    bank.wait_until(&json!({ "call": "lending-book" }), "the offer is in the book", |book| {
        book["offers"][0]["subject"] == json!(first) && book["offers"][0]["amount"] == euros(360_000)
    });
    let invoice = seller.subject("invoice", "1");
    let accepted = json!({ "finance": first, "invoice": invoice, "offer": offer, "lender": bank.party });
    let again = json!({ "number": "1B", "invoice": invoice, "lenders": [bank.party] });
    confirm(seller, "credit.finance-asked", again, json!({}));
    confirm(seller, "credit.finance-accepted", accepted, json!({}));
    let mut unanswered = list;
    unanswered["chip"] = json!("asked");
    seller.wait_until(&unanswered, "the other request lapses", |page| {
        page["rows"][0]["status"] == "lapsed"
    });
    bank.call(limit(&json!({ "party": seller.party }), Some(1_300_000)));

    let second = firms.request("2");
    let assess = json!({ "call": "lending-assessment", "subject": second });
    let page = bank.wait_until(&assess, "the request is whole", |page| {
        page["asked"] == euros(450_000) && page["firms"][1]["exposures"][0]["as_debtor"] == 360_000
    });
    let borrower = &page["firms"][0];
    let exposure = &page["firms"][0]["exposures"][0];
    assert_eq!([&exposure["total"], &exposure["limit"]], [1_260_000, 1_300_000]);
    assert_eq!(borrower["payments"]["late"], 1);
    assert_eq!(seller.call(assess.clone())["firms"], json!([]));

    let invoice = seller.subject("invoice", "2");
    assert_eq!(firms.reading(bank, &invoice), Reading::Whole);
    confirm(
        bank,
        "credit.finance-declined",
        json!({ "finance": second }),
        json!({ "note": "Limit reached" }),
    );
    wait_for_entry(seller, "finance-declined");
    assert!(firms.reading(bank, &invoice) < Reading::Disclosure);
    assert!(firms.reading(bank, &firms.buyer.subject("order", "2")) < Reading::Disclosure);
    assert_eq!(bank.call(assess)["firms"], json!([]));

    let recall = json!({ "about": [seller.subject("product", "P-1")], "hazard": "serious",
        "reason": { "en": "Overheats" }, "instruction": { "en": "Return it" } });
    confirm(seller, "supply-chain.recalled", recall, json!({}));
    wait_for_entry(bank, "lending-recall");
    firms.assert_part_payment_lowers_the_advance(&first);
}
