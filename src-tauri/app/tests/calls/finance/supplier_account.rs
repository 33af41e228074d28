//! Tests payments to suppliers, their corrections, and the reports of what we owe.

use crate::testing::pdf::read_pages;
use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::trade::{TradeFixture, create_goods, pieces, place};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, product_payload, sign, sign_unaware};
use app::App;
use base::convert::decode_base64;
use serde_json::{Value, json};

/// Our account with one supplier.
struct Account<'a> {
    app: &'a App,
    supplier: String,
}

fn on_supplier_side(call: &str, mut input: Value) -> Value {
    input["side"] = json!("supplier");
    json!({ "call": call, "input": input })
}

fn payment(input: Value) -> Value {
    on_supplier_side("receipt-review", input)
}

fn correcting(id: &Value, mut call: Value) -> Value {
    call["corrects"] = json!({ "record": id });
    call
}

fn void(id: &Value) -> Value {
    json!({ "call": "supplier-payment-void", "payment": id })
}

fn own(app: &App, subject_type: &str, number: &str) -> String {
    TradeFixture::subject(subject_type, &json!(app.workspace().unwrap().party()), number)
}

impl<'a> Account<'a> {
    fn with_partner(app: &'a App) -> Self {
        let profile = json!({ "name": { "en": "Wuyi" }, "country": "CN", "identifiers": [], "roles": ["exporter"] });
        sign(app, product_payload("A"));
        sign(
            app,
            json!({ "kind": "parties.partner-named.1", "body": { "number": "W", "profile": profile } }),
        );
        Self {
            app,
            supplier: own(app, "partner", "W"),
        }
    }

    /// Returns the codes of the review's sentences.
    #[track_caller]
    fn sign(&self, call: Value) -> Vec<String> {
        let review = call_ok(self.app, call);
        call_ok(
            self.app,
            json!({ "call": "sign", "review": review["review"], "draft": null }),
        );
        let effects = review["correction"].as_array().into_iter().flatten();
        effects
            .map(|effect| effect["code"].as_str().unwrap().replace("consequence.", ""))
            .collect()
    }

    /// An order of ten pieces for USD 1,000.00.
    fn order(&self, purpose: &str, party: Value, product: &str) -> String {
        let line = json!({ "product": { "known": product }, "quantity": pieces(10), "price": 1_000_000 });
        let delivery =
            json!({ "incoterm": "CFR", "place": place("Hamburg", "DEHAM"), "by": "2099-01-01T00:00:00.000Z" });
        self.sign(
            json!({ "call": "order-review", "input": { "purpose": purpose, "number": "O-1", "party": party,
            "currency": "USD", "lines": [line], "delivery": delivery } }),
        );
        own(self.app, "order", "O-1")
    }

    /// Returns its id.
    fn invoice(&self, about: &str, number: &str, day: &str, amount: i64) -> Value {
        let invoice =
            json!({ "number": number, "day": day, "due": day, "total": { "amount": amount, "currency": "USD" } });
        call_ok(
            self.app,
            json!({ "call": "supplier-invoice-save", "order": about, "invoice": invoice }),
        );
        self.payable(number)["id"].take()
    }

    fn payable(&self, number: &str) -> Value {
        let call = json!({ "call": "payables", "unpaid": false, "text": number, "offset": 0, "limit": 9 });
        call_ok(self.app, call)["rows"][0].take()
    }

    fn open(&self) -> [Value; 2] {
        ["RE-1", "RE-2"].map(|number| self.payable(number)["open"].take())
    }

    fn side(&self, side: &str) -> Value {
        call_ok(
            self.app,
            json!({ "call": "customer-account", "subject": self.supplier, "side": side, "limit": 25 }),
        )
    }

    /// The id of the payment with this reference.
    fn id(&self, reference: &str) -> Value {
        let account = self.side("supplier");
        let mut lines = account["payments"]
            .as_array()
            .unwrap()
            .iter()
            .map(|payment| &payment["line"]);
        lines.find(|line| line["transfer"]["reference"] == reference).unwrap()["record"].clone()
    }

    fn file(&self, mut call: Value, format: &str) -> Vec<u8> {
        call["format"] = json!(format);
        call["language"] = json!("en");
        decode_base64(call_ok(self.app, call)["content"].as_str().unwrap(), "").unwrap()
    }

    fn last_csv_row(&self, call: Value) -> String {
        let csv = String::from_utf8(self.file(call, "csv")).unwrap();
        csv.lines().next_back().unwrap().to_owned()
    }
}

#[test]
fn a_deposit_and_one_transfer_pay_two_invoices() {
    let folder = TestFolder::new();
    let app = &app_with_firm(&folder);
    let account = Account::with_partner(app);
    let supplier = &account.supplier;
    let purchase = account.order("purchase", json!({ "partner": supplier }), &own(app, "product", "A"));
    account.sign(payment(
        json!({ "about": purchase, "amount": 30_000, "day": "2020-01-02" }),
    ));
    assert_eq!(account.side("supplier")["balances"][0]["deposits"], 30_000);
    let first = account.invoice(&purchase, "RE-1", "2020-02-01", 60_000);
    let second = account.invoice(&purchase, "RE-2", "2020-03-01", 40_000);
    // It is a customer too.
    account.sign(json!({ "call": "receipt-review", "input": { "about": supplier, "amount": 700, "currency": "EUR" } }));
    let balances = call_ok(app, json!({ "call": "account-balances", "side": "supplier" }));
    assert_eq!(balances["row_count"], 1);
    assert_eq!(balances["rows"][0]["next_due"], "2020-02-01");
    assert_eq!(balances["totals"][0]["ageing"], json!([0, 0, 0, 0, 70_000]));
    assert_eq!(account.side("customer")["balances"].as_array().unwrap().len(), 1);
    assert_eq!(
        account.last_csv_row(json!({ "call": "account-balances-export", "side": "customer" })),
        r#""Total","EUR",,-7.00,0.00,0.00,0.00,0.00,0.00,0.00,0.00,0.00,-7.00"#
    );

    let transfer = payment(
        json!({ "about": supplier, "amount": 70_000, "currency": "USD", "fee": 2_500, "day": "2020-03-05", "reference": "TT 7" }),
    );
    account.sign(transfer.clone());
    assert_eq!(account.open(), [0, 0]);
    assert_eq!(
        call_ok(app, transfer)["correction"][0]["code"],
        "consequence.supplier-repeated"
    );
    let id = account.id("TT 7");
    let allocations = json!([{ "subject": first, "amount": 29_400, "write_off": true }, { "subject": second }]);
    account.sign(correcting(
        &id,
        payment(json!({ "amount": 59_400, "allocations": allocations })),
    ));
    let effects = account.sign(correcting(&id, payment(json!({ "reference": "TT 8" }))));
    assert_eq!(effects[..3], ["supplier-paid", "supplier-fee", "supplier-discount"]);
    assert_eq!(account.open(), [0, 10_000]);
    assert_eq!(
        account.last_csv_row(json!({ "call": "payables-export", "unpaid": false, "text": "" })),
        r#""Total",,,"USD",1000.00,300.00,6.00,594.00,100.00,,,"#
    );
    let statement =
        json!({ "call": "statement-export", "customer": supplier, "side": "supplier", "from": "2020-01-01" });
    let text = format!("{:?}", read_pages(&account.file(statement, "pdf")));
    assert!(
        ["TT 8", "Cash discount", "294.00", "594.00", "100.00"]
            .iter()
            .all(|part| text.contains(part)),
        "{text}"
    );
    assert!(
        !["TT 7", "EUR", "paper."].iter().any(|part| text.contains(part)),
        "{text}"
    );

    assert_eq!(
        account.sign(void(&id)),
        ["supplier-open", "supplier-open", "earlier-balance-rise"]
    );
    assert_eq!(account.open(), [30_000, 40_000]);
    assert_eq!(call_error_code(app, void(&id)), "account.no-payment");
    assert_equals_rebuilt(app);
}

#[test]
fn euros_on_account_are_allocated_or_refunded_once() {
    let folder = TestFolder::new();
    let app = &app_with_firm(&folder);
    let account = Account::with_partner(app);
    let supplier = &account.supplier;
    let [first, second] = ["RE-1", "RE-2"].map(|number| account.invoice(supplier, number, "2020-02-01", 100_000));
    let effects = account.sign(payment(
        json!({ "about": first, "currency": "EUR", "amount": 90_000, "worth": 99_000,
        "exchange_difference": true }),
    ));
    assert_eq!(
        effects,
        ["supplier-paid", "receipt-worth", "exchange-gain", "account-settled"]
    );
    account.sign(payment(
        json!({ "about": supplier, "currency": "EUR", "amount": 30_000, "allocations": [], "reference": "ahead" }),
    ));
    account.sign(payment(
        json!({ "about": supplier, "moves": true, "amount": 20_000, "worth": 22_000,
        "allocations": [{ "subject": second }], "reference": "moved" }),
    ));
    assert_eq!(account.open(), [0, 78_000]);

    let refund = |amount: i64| {
        on_supplier_side(
            "payment-review",
            json!({ "about": supplier, "currency": "EUR", "amount": -amount, "reference": "back" }),
        )
    };
    for (call, code) in [
        (refund(10_001), "billing.refund-too-much"),
        (void(&account.id("ahead")), "account.spent"),
        (payment(json!({ "about": second, "charges": 100 })), "account.charges"),
    ] {
        assert_eq!(call_error_code(app, call), code);
    }
    account.sign(refund(10_000));
    account.sign(correcting(&account.id("back"), refund(4_000)));
    account.sign(void(&account.id("moved")));
    assert_eq!(account.open(), [0, 100_000]);
    assert_eq!(account.side("supplier")["balances"][0]["on_account"], 26_000);

    // The void of one half of a reallocation takes the other along.
    let moved =
        payment(json!({ "about": supplier, "moves": true, "worth": 28_600, "allocations": [{ "subject": second }] }));
    let signed = call_ok(
        app,
        json!({ "call": "sign", "review": call_ok(app, moved)["review"], "draft": null }),
    );
    assert_eq!(account.open(), [0, 71_400]);
    account.sign(json!({ "call": "review-void", "record": signed["records"][0][0] }));
    assert_eq!(account.open(), [0, 100_000]);
    assert_eq!(account.side("supplier")["balances"][0]["on_account"], 26_000);
}

/// The buyer's account with a member, and that member's invoice over USD 1,000.00.
fn invoiced_by_member(trade: &TradeFixture) -> (Account<'_>, String) {
    let app = &trade.app;
    let account = Account {
        app,
        supplier: TradeFixture::subject("party", &trade.seller, "self"),
    };
    let (product, _) = create_goods(trade);
    call_ok(app, json!({ "call": "step-into", "party": trade.buyer }));
    let order = account.order("purchase", json!({ "party": trade.seller }), &product);
    let page = trade.open(&trade.seller, &order);
    let prices = TradeFixture::readable_commitment(&page, &page["view"]["prices"], "prices");
    trade.submit(
        &trade.seller,
        "marketplace.accepted",
        json!({ "order": order, "offer": page["view"]["prices"], "prices": prices }),
        json!({}),
    );
    account.sign(json!({ "call": "billing-review", "input": { "about": order, "number": "RE-1" } }));
    (account, own(app, "invoice", "RE-1"))
}

#[test]
fn a_reported_transfer_is_confirmed_whole_although_less_is_open() {
    let trade = TradeFixture::new();
    let app = &trade.app;
    let (account, invoice) = invoiced_by_member(&trade);
    call_ok(app, json!({ "call": "step-into", "party": trade.buyer }));
    account.sign(payment(json!({ "about": invoice, "amount": 100_000 })));

    call_ok(app, json!({ "call": "step-into", "party": trade.seller }));
    let receipt = |input: Value| json!({ "call": "receipt-review", "input": input });
    let unreported = json!([{ "subject": invoice, "confirms": "" }]);
    account.sign(receipt(
        json!({ "about": invoice, "amount": 20_000, "allocations": unreported }),
    ));
    account.sign(receipt(json!({ "about": invoice })));
    let buyer = TradeFixture::subject("party", &trade.buyer, "self");
    let booked = call_ok(app, json!({ "call": "customer-account", "subject": buyer, "limit": 1 }));
    let mut balances = booked["balances"].as_array().unwrap().iter();
    let dollars = balances.find(|balance| balance["currency"] == "USD").unwrap();
    assert_eq!(dollars["on_account"], 20_000);
}

#[test]
fn a_payment_to_a_member_is_reported_and_counts_once() {
    let trade = TradeFixture::new();
    let app = &trade.app;
    let act_as = |party: &Value| call_ok(app, json!({ "call": "step-into", "party": party }));
    let (account, invoice) = invoiced_by_member(&trade);
    let booked = || call_ok(app, json!({ "call": "billing", "subject": invoice }))["invoices"][0]["balance"].take();

    act_as(&trade.buyer);
    let typed = account.invoice(&account.supplier, "RE-2", "2020-02-01", 5_000);
    let allocations = json!([{ "subject": typed }, { "subject": invoice }]);
    account.sign(payment(
        json!({ "about": invoice, "amount": 55_000, "allocations": allocations, "reference": "TT 7" }),
    ));
    let id = account.id("TT 7");
    account.sign(correcting(
        &id,
        payment(json!({ "amount": 45_000, "allocations": allocations })),
    ));
    assert_eq!(account.open(), [60_000, 0]);
    act_as(&trade.seller);
    assert_eq!(booked()["reported"], 40_000);
    account.sign(json!({ "call": "receipt-review", "input": { "about": invoice } }));

    act_as(&trade.buyer);
    account.sign(correcting(&id, payment(json!({ "reference": "TT 8" }))));
    assert_eq!(account.open(), [60_000, 0]);
    assert_eq!(booked()["open"], 60_000);
    assert_eq!(booked()["reported"], 0);
}

#[test]
fn home_names_money_that_two_clerks_have_used() {
    let folder = TestFolder::new();
    let app = &app_with_firm(&folder);
    let account = Account::with_partner(app);
    let supplier = &account.supplier;
    let purchase = account.order("purchase", json!({ "partner": supplier }), &own(app, "product", "A"));
    let is_warned = || {
        call_ok(app, json!({ "call": "home" }))["now"]
            .to_string()
            .contains("money-used-twice")
    };
    for about in [supplier, &purchase] {
        account.sign(payment(json!({ "about": about, "amount": 500 })));
        let refund = |amount: i64, reference: &str| {
            on_supplier_side(
                "payment-review",
                json!({ "about": about, "currency": "USD", "amount": -amount, "reference": reference }),
            )
        };
        let colleagues = call_ok(app, refund(400, "theirs"));
        account.sign(refund(300, "ours"));
        sign_unaware(app, &colleagues);
        assert!(is_warned());
        account.sign(void(&account.id("theirs")));
        assert!(!is_warned());
    }
}

#[test]
fn money_for_a_purchase_pays_its_own_invoices() {
    let folder = TestFolder::new();
    let app = &app_with_firm(&folder);
    let account = Account::with_partner(app);
    let purchase = account.order(
        "purchase",
        json!({ "partner": account.supplier }),
        &own(app, "product", "A"),
    );
    account.invoice(&account.supplier, "RE-0", "2020-01-01", 30_000);
    account.invoice(&purchase, "RE-1", "2020-02-01", 30_000);
    account.invoice(&purchase, "RE-2", "2020-03-01", 40_000);
    for (mut input, expected) in [
        (
            json!({ "pays_invoices": true }),
            json!([["RE-1", 30_000], ["RE-2", 40_000]]),
        ),
        (
            json!({ "pays_invoices": true, "amount": 40_000 }),
            json!([["RE-2", 40_000]]),
        ),
        (json!({ "amount": 30_000 }), json!([["O-1", 30_000]])),
    ] {
        input["about"] = json!(purchase);
        let draft = call_ok(app, on_supplier_side("receipt-draft", input));
        let allocations = draft["allocations"].as_array().unwrap().iter();
        let proposed = allocations.map(|allocation| json!([allocation["item"]["number"], allocation["amount"]]));
        assert_eq!(Value::from_iter(proposed), expected);
    }
}

#[test]
fn a_payment_net_of_a_credit_note_settles_all_three() {
    let folder = TestFolder::new();
    let app = &app_with_firm(&folder);
    let account = Account::with_partner(app);
    for (number, amount) in [("RE-1", 119_000), ("RE-2", 59_500), ("GS-1", -11_900)] {
        account.invoice(&account.supplier, number, "2020-02-01", amount);
    }
    account.sign(payment(
        json!({ "about": account.supplier, "amount": 166_600, "reference": "TT 7" }),
    ));
    account.sign(correcting(&account.id("TT 7"), payment(json!({ "reference": "TT 8" }))));
    assert_eq!(account.open(), [0, 0]);
    assert_eq!(account.side("supplier")["balances"], json!([]));
    account.sign(void(&account.id("GS-1")));
    assert_eq!(account.payable("GS-1")["open"], -11_900);
    assert_eq!(account.side("supplier")["balances"][0]["open"], 0);
    let balances = call_ok(app, json!({ "call": "account-balances", "side": "supplier" }));
    assert_eq!(balances["totals"][0]["in_credit"], 11_900);
    account.sign(payment(
        json!({ "about": account.payable("GS-1")["id"], "moves": true }),
    ));
    assert_eq!(account.side("supplier")["balances"], json!([]));
}

#[test]
fn a_purchase_is_paid_once_all_of_it_is_invoiced_and_paid() {
    let folder = TestFolder::new();
    let app = &app_with_firm(&folder);
    let account = Account::with_partner(app);
    let purchase = account.order(
        "purchase",
        json!({ "partner": account.supplier }),
        &own(app, "product", "A"),
    );
    let settlement = || call_ok(app, json!({ "call": "payable-book", "subject": purchase }))["settlement"].take();
    for (number, amount, uninvoiced) in [("RE-1", 60_000_i64, 40_000_i64), ("RE-2", 40_000, 0)] {
        let invoice = account.invoice(&purchase, number, "2020-02-01", amount);
        let expected = json!({ "open": [{ "amount": amount, "currency": "USD" }], "unpaid": [number],
            "is_overdue": true, "uninvoiced": uninvoiced, "is_paid": false });
        assert_eq!(settlement(), expected);
        account.sign(payment(json!({ "about": invoice, "amount": amount })));
        assert_eq!(settlement()["is_paid"], uninvoiced == 0);
    }
}

#[test]
fn one_refund_settles_several_credits_and_is_corrected_as_one() {
    let folder = TestFolder::new();
    let app = &app_with_firm(&folder);
    let account = Account::with_partner(app);
    account.invoice(&account.supplier, "RE-1", "2020-02-01", -3_000);
    account.invoice(&account.supplier, "RE-2", "2020-03-01", -2_000);
    let refund = |amount: i64| {
        let input = json!({ "about": account.supplier, "currency": "USD", "amount": -amount, "reference": "back" });
        on_supplier_side("payment-review", input)
    };
    assert_eq!(call_error_code(app, refund(5_001)), "billing.refund-too-much");
    account.sign(refund(4_000));
    assert_eq!(account.open(), [0, -1_000]);
    account.sign(correcting(&account.id("back"), refund(5_000)));
    assert_eq!(account.open(), [0, 0]);
    account.sign(void(&account.id("back")));
    assert_eq!(account.open(), [-3_000, -2_000]);

    let history = call_ok(
        app,
        json!({ "call": "payable-history", "subject": account.supplier, "number": "RE-2" }),
    );
    let events = history.as_array().unwrap().iter().rev();
    assert_eq!(
        Value::from_iter(events.map(|event| json!([event["action"], event["amount"]["amount"]]))),
        json!([
            ["entered", -2_000],
            ["refunded", -1_000],
            ["taken-back", -1_000],
            ["refunded", -2_000],
            ["taken-back", -2_000]
        ])
    );
}
