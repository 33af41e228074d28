//! Tests receipts, their corrections, statements of account and the sales report.

use crate::testing::network::Machine;
use crate::testing::pdf::{assert_regular_tables, read_pages};
use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, product_payload, sign_unaware};
use base::convert::decode_base64;
use finance::account::statement;
use ledger::DAY_MILLIS;
use serde_json::{Value, json};
use trade::billing::opening::OpeningInvoice;
use trade::billing::types::AccountSide;
use workspace::query::days;
use workspace::signing::review::sign_changes;

/// A firm on its own, with a product and two customers without a key.
struct Seller {
    firm: Machine,
    rhine: String,
    ruhr: String,
}

fn receipt(input: Value) -> Value {
    json!({ "call": "receipt-review", "input": input })
}

fn correction(record: &Value, input: Value) -> Value {
    json!({ "call": "receipt-review", "input": input, "corrects": { "record": record } })
}

fn void(record: &Value) -> Value {
    json!({ "call": "review-void", "record": record })
}

fn payment(input: Value) -> Value {
    json!({ "call": "payment-review", "input": input })
}

fn bill(input: Value) -> Value {
    json!({ "call": "billing-review", "input": input })
}

impl Seller {
    fn new() -> Self {
        let folder = TestFolder::new();
        let firm = Machine::new(app_with_firm(&folder), folder);
        firm.sign(
            "supply-chain.product-defined.1",
            product_payload("A")["body"].take(),
            json!({}),
        );
        let [rhine, ruhr] = ["Rhine", "Ruhr"].map(|name| {
            let profile = json!({ "name": { "en": name }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
            firm.sign(
                "parties.partner-named.1",
                json!({ "number": name, "profile": profile }),
                json!({}),
            );
            firm.subject("partner", name)
        });
        Self { firm, rhine, ruhr }
    }

    #[track_caller]
    fn sign_review(&self, review: &Value) {
        self.firm
            .call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    }

    #[track_caller]
    fn sign(&self, call: Value) {
        self.sign_review(&self.firm.call(crate::testing::answer_billing(self.firm.app(), call)));
    }

    #[track_caller]
    fn refusal(&self, call: Value) -> Value {
        self.firm.app().call(call).unwrap_err()["code"].take()
    }

    fn in_days(&self, days: i64) -> ledger::Time {
        self.firm
            .app()
            .workspace()
            .unwrap()
            .clock
            .now()
            .plus_millis(days * DAY_MILLIS)
    }

    /// An order for pieces at 100.00 each.
    fn order(&self, customer: &str, number: &str, count: i64, more: Value) -> String {
        let line = json!({ "product": { "known": self.firm.subject("product", "A") }, "quantity": pieces(count), "price": 1_000_000 });
        let mut input = json!({ "purpose": "sale", "number": number, "party": { "partner": customer }, "currency": "USD",
            "lines": [line], "delivery": { "incoterm": "CFR", "place": place("Hamburg", "DEHAM"), "by": self.in_days(60) } });
        input
            .as_object_mut()
            .unwrap()
            .extend(more.as_object().cloned().unwrap());
        self.sign(json!({ "call": "order-review", "input": input }));
        self.firm.subject("order", number)
    }

    fn invoice_for(&self, order: &str, number: &str) -> String {
        self.sign(bill(json!({ "about": order, "number": number })));
        self.firm.subject("invoice", number)
    }

    fn invoice(&self, customer: &str, number: &str, count: i64) -> String {
        self.invoice_for(&self.order(customer, &format!("SO-{number}"), count, json!({})), number)
    }

    fn billing(&self, subject: &str) -> Value {
        self.firm.call(json!({ "call": "billing", "subject": subject }))
    }

    fn sheet(&self, invoice: &str) -> Value {
        self.billing(invoice)["invoices"][0].take()
    }

    #[track_caller]
    fn open(&self, invoice: &str) -> i64 {
        let sheet = self.sheet(invoice);
        let open = sheet["balance"]["open"].as_i64().unwrap();
        assert_eq!(sheet["standing"] == "settled", open <= 0, "{sheet}");
        open
    }

    fn first_payment(&self, invoice: &str) -> Value {
        self.sheet(invoice)["payments"][0]["record"].take()
    }

    fn on_account(&self, customer: &str, currency: &str) -> i64 {
        let account = self
            .firm
            .call(json!({ "call": "customer-account", "subject": customer, "limit": 25 }));
        let balance = account["balances"]
            .as_array()
            .unwrap()
            .iter()
            .find(|sums| sums["currency"] == currency);
        balance.and_then(|sums| sums["on_account"].as_i64()).unwrap_or(0)
    }

    /// The sum of one kind of entries on the statement of Rhine, in USD.
    fn stated(&self, kind: &str) -> i64 {
        let statement = statement::read(
            &self.firm.app().workspace().unwrap(),
            AccountSide::Customer,
            &self.rhine.parse().unwrap(),
            Some("2000-01-01"),
            None,
        )
        .unwrap();
        let entries = statement.currencies.iter().flat_map(|account| &account.entries);
        entries
            .filter(|entry| entry.kind == kind && entry.currency == "USD")
            .map(|entry| entry.amount)
            .sum()
    }

    fn file(&self, call: Value) -> Vec<u8> {
        decode_base64(self.firm.call(call)["content"].as_str().unwrap(), "").unwrap()
    }
}

#[test]
fn a_payment_with_last_years_date_is_queried() {
    let seller = Seller::new();
    let invoice = seller.invoice(&seller.rhine, "R1", 10);
    let order = seller.order(&seller.ruhr, "SO-2", 10, json!({}));
    for about in [invoice, order] {
        for (days_ago, is_queried) in [(2, false), (90, false), (365, true)] {
            let day = &seller.in_days(-days_ago).to_string()[..10];
            let mut call = receipt(json!({ "about": about, "amount": 20_000, "day": day }));
            call["strict"] = json!(true);
            let effects = seller.firm.call(call)["correction"].to_string();
            assert_eq!(effects.contains("receipt-early"), is_queried, "{about} {day}");
        }
    }
}

#[test]
fn one_transfer_pays_three_invoices_and_is_reallocated_at_will() {
    let seller = Seller::new();
    let rhine = &seller.rhine;
    let ruhr = &seller.ruhr;
    let invoices =
        [("R1", 10), ("R2", 7), ("R3", 20), ("R4", 5)].map(|(number, count)| seller.invoice(rhine, number, count));
    let open = || invoices.each_ref().map(|invoice| seller.open(invoice));
    let transfer = json!({ "about": rhine, "amount": 346_500, "charges": 3_500 });
    seller.sign(receipt(transfer.clone()));
    assert_eq!(open(), [0, 70_000, 0, 0]);
    assert_eq!(
        seller.firm.call(receipt(transfer))["correction"][0]["code"],
        "consequence.receipt-repeated"
    );

    let allocations = json!([{ "subject": invoices[1] }, { "subject": invoices[2], "amount": 150_000 }]);
    seller.sign(correction(
        &seller.first_payment(&invoices[3]),
        json!({ "allocations": allocations }),
    ));
    assert_eq!(
        (open(), seller.on_account(rhine, "USD")),
        ([100_000, 0, 50_000, 50_000], 130_000)
    );
    assert_eq!(seller.stated("bank-charge"), -3_500);

    // The payment that closed R3 stays when the part before it goes to another customer.
    seller.sign(payment(json!({ "about": invoices[2], "amount": 50_000 })));
    let other = seller.invoice(ruhr, "R5", 30);
    seller.sign(correction(
        &seller.first_payment(&invoices[1]),
        json!({ "customer": ruhr }),
    ));
    assert_eq!((open(), seller.open(&other)), ([100_000, 70_000, 150_000, 50_000], 0));
    assert_eq!(
        [rhine, ruhr].map(|customer| seller.on_account(customer, "USD")),
        [0, 50_000]
    );
    seller.sign(void(&seller.first_payment(&other)));
    assert_eq!((seller.open(&other), seller.on_account(ruhr, "USD")), (300_000, 0));

    // The first release confirmed payments without an amount.
    let at = json!({ "time": seller.in_days(-1), "zone": "+00:00" });
    seller.firm.sign(
        "marketplace.payment-confirmed.1",
        json!({ "invoice": invoices[1], "whole": true, "at": at }),
        json!({}),
    );
    let elsewhere = json!({ "allocations": [{ "subject": invoices[0], "write_off": true }] });
    seller.sign(correction(&seller.first_payment(&invoices[1]), elsewhere));
    assert_eq!(
        (open(), seller.stated("waiver")),
        ([0, 70_000, 150_000, 50_000], -30_000)
    );

    for (allocation, code) in [
        (json!({ "subject": other }), "account.item"),
        (
            json!({ "subject": invoices[3], "amount": 50_001 }),
            "account.item-too-much",
        ),
        (
            json!({ "subject": invoices[3], "amount": 101 }),
            "account.overallocated",
        ),
        (json!({ "subject": invoices[3], "amount": -1 }), "billing.amount"),
    ] {
        assert_eq!(
            seller.refusal(receipt(
                json!({ "about": rhine, "amount": 100, "allocations": [allocation] })
            )),
            code
        );
    }
    assert_equals_rebuilt(seller.firm.app());
}

#[test]
fn euros_pay_dollars_and_the_rest_is_used_once() {
    let seller = Seller::new();
    let rhine = &seller.rhine;
    let [first, second] = ["R1", "R2"].map(|number| seller.invoice(rhine, number, 10));
    let without_rate = receipt(json!({ "about": first, "currency": "EUR", "amount": 50_000 }));
    assert_eq!(seller.refusal(without_rate), "account.rate-missing");
    seller.sign(receipt(
        json!({ "about": first, "currency": "EUR", "amount": 89_000, "charges": 1_000, "worth": 99_000,
        "exchange_difference": true }),
    ));
    seller.sign(correction(
        &seller.first_payment(&first),
        json!({ "reference": "TT 7" }),
    ));
    assert_eq!(
        ["payment", "bank-charge", "exchange-difference"].map(|kind| seller.stated(kind)),
        [-97_900, -1_100, -1_000]
    );

    // At the same rate of 1.10, the invoice takes EUR 909.09.
    seller.sign(correction(&seller.first_payment(&first), json!({ "amount": 109_000 })));
    assert_eq!((seller.open(&first), seller.on_account(rhine, "EUR")), (0, 19_091));
    let refund = |amount: i64| payment(json!({ "about": rhine, "currency": "EUR", "amount": -amount }));
    assert_eq!(seller.refusal(refund(19_092)), "billing.refund-too-much");
    let colleagues = seller.firm.call(refund(5_000));
    let apply =
        receipt(json!({ "about": rhine, "moves": true, "worth": 21_000, "allocations": [{ "subject": second }] }));
    seller.sign(apply.clone());
    assert_eq!((seller.open(&second), seller.on_account(rhine, "EUR")), (79_000, 0));
    assert_eq!(seller.refusal(apply), "account.move-too-much");
    assert_eq!(seller.refusal(void(&seller.first_payment(&first))), "account.spent");

    let is_warned = || {
        seller.firm.call(json!({ "call": "home" }))["now"]
            .to_string()
            .contains("money-used-twice")
    };
    sign_unaware(seller.firm.app(), &colleagues);
    assert!(is_warned());
    seller.sign(void(&seller.first_payment(&second)));
    assert_eq!((is_warned(), seller.on_account(rhine, "EUR")), (false, 14_091));
}

#[test]
fn money_allocated_late_counts_from_the_day_it_came() {
    let seller = Seller::new();
    let rhine = &seller.rhine;
    let today = days::today(&seller.firm.app().workspace().unwrap());
    let ago = |count: u64| (today - chrono::Days::new(count)).to_string();
    let invoices = ["R1", "R2", "R3"].map(|number| {
        let order = seller.order(rhine, &format!("SO-{number}"), 1, json!({}));
        seller.sign(bill(
            json!({ "about": order, "number": number, "day": ago(100), "due": ago(87) }),
        ));
        seller.firm.subject("invoice", number)
    });
    for (age, amount) in [(80, 10_000), (91, 15_000), (70, 5_000)] {
        seller.sign(receipt(
            json!({ "about": rhine, "amount": amount, "day": ago(age), "allocations": [] }),
        ));
    }
    let first_two = json!([{ "subject": invoices[0] }, { "subject": invoices[1] }]);
    seller.sign(receipt(
        json!({ "about": rhine, "moves": true, "allocations": first_two }),
    ));
    seller.sign(receipt(json!({ "about": rhine, "moves": true })));
    let delays = invoices.map(|invoice| seller.sheet(&invoice)["balance"]["days_late"].take());
    assert_eq!(delays, [0, 7, 17]);
}

#[test]
fn money_survives_moved_deposits_and_corrected_invoices() {
    let seller = Seller::new();
    let rhine = &seller.rhine;
    let [old, new] = ["SO-1", "SO-2"].map(|number| seller.order(rhine, number, 10, json!({})));
    let deposit = |order: &str| seller.billing(order)["order"]["deposits"][0]["record"].take();
    seller.sign(payment(json!({ "about": old, "amount": 30_000 })));
    seller.sign(receipt(
        json!({ "about": old, "moves": true, "allocations": [{ "subject": new }] }),
    ));
    assert_eq!(
        ["deposit", "move", "refund"].map(|kind| seller.stated(kind)),
        [-30_000, 0, 0]
    );
    let invoice = seller.invoice_for(&new, "R1");
    assert_eq!(seller.refusal(void(&deposit(&new))), "account.set-off");
    seller.sign(correction(&deposit(&new), json!({ "reference": "as agreed" })));

    seller.sign(bill(json!({ "about": invoice, "reduction": 5_000 })));
    seller.sign(receipt(json!({ "about": invoice, "charges": 1_000 })));
    assert_eq!(seller.open(&invoice), 0);
    seller.sign(void(&seller.sheet(&invoice)["credit_notes"][0]["record"]));
    assert_eq!(seller.open(&invoice), 5_000);

    let mut cheaper = bill(json!({ "about": invoice, "number": "R2", "reduction": 20_000 }));
    cheaper["corrects"] = json!({ "record": seller.sheet(&invoice)["record"] });
    seller.sign(cheaper);
    let replacement = seller.firm.subject("invoice", "R2");
    assert_eq!(
        (seller.open(&replacement), seller.on_account(rhine, "USD")),
        (0, 15_000)
    );
    seller.sign(bill(json!({ "about": replacement, "reduction": 2_000 })));
    seller.sign(payment(json!({ "about": replacement, "amount": -2_000 })));
    seller.sign(void(&seller.sheet(&replacement)["record"]));
    assert_eq!(seller.on_account(rhine, "USD"), 63_000);
    assert_eq!(
        ["invoice", "on-account", "bank-charge", "refund"].map(|kind| seller.stated(kind)),
        [0, -64_000, -1_000, 2_000]
    );
    assert_equals_rebuilt(seller.firm.app());
}

#[test]
fn statement_and_sales_cover_opening_invoices_and_merged_partners() {
    let seller = Seller::new();
    let rhine = &seller.rhine;
    let ruhr = &seller.ruhr;
    let workspace = seller.firm.app().workspace().unwrap();
    let ago = |count: u64| days::today(&workspace) - chrono::Days::new(count);
    let opening = OpeningInvoice {
        number: "OLD-1".to_owned(),
        customer: serde_json::from_value(json!({ "partner": ruhr })).unwrap(),
        day: ago(100),
        due: ago(70),
        currency: "USD".to_owned(),
        total: 40_000,
        paid: 0,
        paid_on: None,
        note: None,
    };
    sign_changes(&workspace, opening.changes(&workspace.party()).unwrap()).unwrap();
    // 1,000.00 less 10 %, with a fee of 100.00 and 13 % VAT: 1,130.00.
    let terms = json!({ "discount": { "rate": 1_000 }, "fees": [{ "kind": "mould", "amount": 10_000 }],
        "vat": { "rate": 1_300, "included": false } });
    let order = seller.order(rhine, "SO-1", 10, terms);
    seller.sign(receipt(
        json!({ "about": order, "amount": 30_000, "reference": "TT 7" }),
    ));
    seller.invoice_for(&order, "R1");
    let credited = seller.invoice(ruhr, "R2", 3);
    seller.sign(bill(json!({ "about": credited, "lines": [{ "product": seller.firm.subject("product", "A"), "quantity": pieces(1) }] })));
    seller.invoice_for(&seller.order(rhine, "SO-3", 5, json!({ "currency": "EUR" })), "R3");
    seller.sign(void(&seller.sheet(&seller.invoice(rhine, "R4", 9))["record"]));
    seller.sign(receipt(json!({ "about": ruhr, "amount": 700, "allocations": [] })));
    let sales = |by: &str| {
        let report = seller
            .firm
            .call(json!({ "call": "sales-report", "query": { "by": by } }));
        assert_eq!(report["currencies"], json!(["USD", "EUR"]));
        Value::from_iter(
            report["rows"]
                .as_array()
                .unwrap()
                .iter()
                .map(|row| json!([row["number"], row["sums"]["net"], row["sums"]["opening"]])),
        )
    };
    assert_eq!(
        sales("customer"),
        json!([["Rhine", 100_000, 0], ["Ruhr", 20_000, 40_000]])
    );
    seller.firm.sign(
        "parties.partner-merged.1",
        json!({ "partner": ruhr, "into": rhine }),
        json!({}),
    );
    assert_eq!(sales("customer"), json!([["Rhine", 120_000, 40_000]]));
    assert_eq!(sales("product"), json!([["A", 110_000, 0], ["", 10_000, 40_000]]));
    let csv = seller
        .file(json!({ "call": "sales-export", "query": { "by": "customer" }, "format": "csv", "language": "en" }));
    assert!(String::from_utf8(csv).unwrap().contains(r#""Rhine","EUR""#));

    let from = ago(10).to_string();
    let dollars = statement::read(
        &workspace,
        AccountSide::Customer,
        &rhine.parse().unwrap(),
        Some(&from),
        None,
    )
    .unwrap()
    .currencies
    .remove(1);
    assert_eq!((dollars.opening, dollars.closing), (40_000, 142_300));
    assert_eq!(dollars.ageing(), [103_000, 0, 0, 40_000, 0, -700]);
    let earlier = statement::read(
        &workspace,
        AccountSide::Customer,
        &rhine.parse().unwrap(),
        None,
        Some(&from),
    )
    .unwrap();
    assert_eq!(earlier.currencies[0].ageing(), [0, 0, 40_000, 0, 0, 0]);
    assert_statement_files(&seller, &from);
    assert_equals_rebuilt(seller.firm.app());
}

fn assert_statement_files(seller: &Seller, from: &str) {
    let export = |format: &str, language: &str| {
        seller.file(
            json!({ "call": "statement-export", "customer": seller.rhine, "from": from,
            "format": format, "language": language }),
        )
    };
    for (language, closing) in [("de", "1.423,00"), ("zh", "1,423.00")] {
        let pdf = export("pdf", language);
        assert_regular_tables(&pdf);
        let text = format!("{:?}", read_pages(&pdf));
        assert!(
            [closing, "TT 7", "R2-C1"].iter().all(|part| text.contains(part)),
            "{text}"
        );
        assert!(!text.contains("paper.") && !text.contains("R4"), "{text}");
    }
    assert!(export("xlsx", "en").starts_with(b"PK"));
}

#[test]
fn new_order_for_a_duplicate_is_proposed_for_its_survivor() {
    let Seller { firm, rhine, ruhr } = Seller::new();
    firm.sign(
        "parties.partner-merged.1",
        json!({ "partner": ruhr, "into": rhine }),
        json!({}),
    );
    let draft = firm.call(json!({ "call": "order-draft", "purpose": "sale", "party": { "partner": ruhr } }));
    assert_eq!(draft["survivor"], json!({ "partner": rhine }));
}

#[test]
fn the_export_calls_a_part_paid_invoice_so() {
    let seller = Seller::new();
    let invoice = seller.invoice(&seller.rhine, "R1", 10);
    seller.sign(receipt(json!({ "about": invoice, "amount": 100 })));
    let query = json!({ "table": "invoices", "text": "", "chip": "all", "sort": "number", "descending": false });
    let file = seller.file(json!({ "call": "export-list", "query": query, "format": "csv", "language": "en" }));
    assert!(String::from_utf8(file).unwrap().contains("Partly paid"));
}

#[test]
fn a_returned_debit_reopens_its_invoices_and_keeps_earlier_balances() {
    let seller = Seller::new();
    let rhine = &seller.rhine;
    let day = |offset: i64| days::day_of(seller.in_days(offset)).to_string();
    let invoices = ["R1", "R2"].map(|number| seller.invoice(rhine, number, 10));
    let open = || invoices.each_ref().map(|invoice| seller.open(invoice));
    let debit = json!({ "about": rhine, "amount": 199_000, "charges": 1_000, "day": day(-3) });
    seller.sign(receipt(debit.clone()));
    let workspace = seller.firm.app().workspace().unwrap();
    let stated = statement::read(
        &workspace,
        AccountSide::Customer,
        &rhine.parse().unwrap(),
        Some(&day(-3)),
        None,
    )
    .unwrap();
    assert_eq!(
        stated.currencies[0].entries[0].transferred.as_ref().unwrap().amount,
        199_000
    );
    let paid = seller.first_payment(&invoices[0]);
    for (offset, code) in [(-4, "billing.early-day"), (2, "billing.future-day")] {
        assert_eq!(
            seller.refusal(correction(&paid, json!({ "returned": day(offset) }))),
            code
        );
    }
    seller.sign(correction(&paid, json!({ "returned": day(-1) })));
    assert_eq!(open(), [100_000; 2]);
    assert_eq!(seller.on_account(rhine, "USD"), 0);
    assert_eq!(seller.stated("payment"), -199_000);
    assert_eq!(seller.stated("reversal"), 200_000);
    let earlier = statement::read(
        &workspace,
        AccountSide::Customer,
        &rhine.parse().unwrap(),
        None,
        Some(&day(-2)),
    )
    .unwrap();
    assert_eq!(earlier.currencies[0].closing, -200_000);
    assert!(
        !seller
            .firm
            .call(receipt(debit))
            .to_string()
            .contains("receipt-repeated")
    );

    let account = seller
        .firm
        .call(json!({ "call": "customer-account", "subject": rhine, "limit": 9 }));
    seller.sign(correction(
        &account["payments"][0]["line"]["record"],
        json!({ "returned": "" }),
    ));
    assert_eq!(open(), [0; 2]);
    assert_eq!(seller.stated("reversal"), 0);
}

#[test]
fn a_credit_note_leaves_the_cash_discount_on_the_rest() {
    let seller = Seller::new();
    let invoice = seller.invoice(&seller.rhine, "R1", 10);
    seller.sign(payment(
        json!({ "about": invoice, "amount": 98_000, "write_off": true }),
    ));
    for (amount, open) in [(10_000, -9_800), (40_000, -49_000), (50_000, -98_000)] {
        seller.sign(bill(
            json!({ "about": invoice, "reduction": amount, "keeps_discount": true }),
        ));
        assert_eq!(seller.open(&invoice), open);
    }
}

#[test]
fn corrections_after_a_credit_note_keep_the_cash_discount() {
    let seller = Seller::new();
    for (customer, number, credit) in [(&seller.rhine, "A", 10_000), (&seller.ruhr, "B", 1_000)] {
        let invoice = seller.invoice(customer, number, 10);
        let allocations = json!([{ "subject": invoice, "write_off": true }]);
        seller.sign(receipt(
            json!({ "about": invoice, "amount": 98_000, "allocations": allocations }),
        ));
        seller.sign(bill(
            json!({ "about": invoice, "reduction": credit, "keeps_discount": true }),
        ));
        let to_refund = |invoice: &str| seller.on_account(customer, "USD") - seller.open(invoice);
        for reference in ["T1", "T2"] {
            seller.sign(correction(
                &seller.first_payment(&invoice),
                json!({ "reference": reference }),
            ));
            assert_eq!(to_refund(&invoice), credit * 98 / 100);
        }
        let mut replacement = bill(json!({ "about": invoice, "note": "Gate 2" }));
        replacement["corrects"] = json!({ "record": seller.sheet(&invoice)["record"] });
        seller.sign(replacement);
        assert_eq!(
            to_refund(&seller.firm.subject("invoice", &format!("{number}-R2"))),
            credit * 98 / 100
        );
    }
}

#[test]
fn a_receipt_names_the_credit_that_the_customer_may_have_deducted() {
    let seller = Seller::new();
    let [first, second] = ["R1", "R2"].map(|number| seller.invoice(&seller.rhine, number, 10));
    seller.sign(receipt(json!({ "about": first })));
    seller.sign(bill(json!({ "about": first, "reduction": 39_000 })));
    let draft = seller
        .firm
        .call(json!({ "call": "receipt-draft", "input": { "about": second, "amount": 61_000 } }));
    assert_eq!(draft["in_credit"], json!([[first, 39_000]]));
}
