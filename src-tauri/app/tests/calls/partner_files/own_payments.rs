//! Our payments count once, whatever the supplier's files say.

use super::entered_invoices::entry;
use super::trade::order_input;
use super::*;

const TOTAL: i64 = 126_250;

struct Firms {
    seller: Machine,
    buyer: Machine,
    to_buyer: Value,
}

impl Firms {
    fn new() -> Self {
        let seller = firm("Ningbo Lamps", "CN");
        product(&seller, "LAMP", "Lamp");
        Self {
            to_buyer: partner(&seller, "B", "Rhein Import", "DE"),
            buyer: firm("Rhein Import", "DE"),
            seller,
        }
    }

    fn seller_signs(&self, call: Value) {
        sign(&self.seller, &self.seller.call(call));
    }

    /// Sends the file of a sale, and returns the purchase.
    fn send(&self, sale: &str) -> Value {
        let file = send(&self.seller, &json!(self.seller.subject("order", sale)), &self.to_buyer);
        take(&self.buyer, &file)["entries"][0]["id"].take()
    }

    fn order(&self, number: &str) -> Value {
        let mut input = order_input(&self.seller, "sale", "LAMP", 100);
        input["number"] = json!(number);
        input["party"] = json!({ "partner": self.to_buyer });
        self.seller_signs(json!({ "call": "order-review", "input": input }));
        self.send(number)
    }

    fn invoice(&self, sale: &str, number: &str) {
        let input = json!({ "about": self.seller.subject("order", sale), "number": number, "due": "2099-01-01" });
        self.seller_signs(json!({ "call": "billing-review", "input": input }));
    }

    fn replace(&self, old: &str, new: &str) {
        let invoice = json!(self.seller.subject("invoice", old));
        let record = open(&self.seller, &invoice)["view"]["record"].take();
        let input = json!({ "about": invoice, "number": new, "note": new });
        self.seller_signs(json!({ "call": "billing-review", "input": input, "corrects": { "record": record } }));
    }

    fn book(&self, kind: &str, number: &str, amount: i64) {
        let input = json!({ "about": self.seller.subject(kind, number), "amount": amount });
        self.seller_signs(json!({ "call": "payment-review", "input": input }));
    }

    fn post(&self, purchase: &Value, number: &str, kind: &str, amount: i64) {
        let today = workspace::query::days::today(&self.buyer.app().workspace().unwrap());
        self.buyer.call(
            json!({ "call": "supplier-posting-add", "order": purchase, "number": number,
            "posting": { "kind": kind, "day": today.to_string(), "amount": amount } }),
        );
    }

    /// The open amounts by number.
    fn owed(&self) -> Value {
        let list = json!({ "call": "supplier-invoices", "unpaid": true, "text": "", "offset": 0, "limit": 9 });
        let page = self.buyer.call(list);
        let mut owed = json!({});
        for row in page["rows"].as_array().unwrap() {
            let open = &mut owed[row["invoice"]["number"].as_str().unwrap()];
            assert!(open.is_null(), "listed twice: {page}");
            *open = row["invoice"]["open"].clone();
        }
        owed
    }
}

#[test]
fn a_payment_survives_the_file_a_revision_and_a_new_number() {
    let firms = Firms::new();
    let purchase = &firms.order("O-1");
    firms.buyer.call(entry(purchase, "INV-2", TOTAL));
    firms.post(purchase, "INV-2", "payment", 30_000);
    firms.invoice("O-1", "INV-2");
    firms.send("O-1");
    assert_eq!(firms.owed(), json!({ "INV-2": 96_250 }));
    for (old, new) in [("INV-2", "INV-2-R2"), ("INV-2-R2", "B-7")] {
        firms.replace(old, new);
        firms.send("O-1");
        assert_eq!(firms.owed(), json!({ new: 96_250 }));
    }
    firms.book("invoice", "B-7", 29_000);
    firms.send("O-1");
    assert_eq!(firms.owed(), json!({ "B-7": 96_250 }), "banks kept the rest");
}

#[test]
fn a_revision_of_an_invoice_that_is_marked_as_paid_is_paid() {
    let firms = Firms::new();
    let purchase = &firms.order("O-1");
    firms.invoice("O-1", "INV-2");
    firms.send("O-1");
    firms
        .buyer
        .call(json!({ "call": "supplier-invoice-mark", "order": purchase, "number": "INV-2", "paid": true }));
    firms.replace("INV-2", "INV-2-R2");
    firms.send("O-1");
    assert_eq!(firms.owed(), json!({}));
}

#[test]
fn a_payment_that_the_supplier_books_on_another_purchase_counts_once() {
    let firms = Firms::new();
    let first = &firms.order("O-1");
    firms.order("O-2");
    firms.buyer.call(entry(first, "I-1", TOTAL));
    firms.post(first, "I-1", "payment", 30_000);
    firms.invoice("O-2", "I-2");
    firms.book("invoice", "I-2", 30_000);
    firms.send("O-2");
    assert_eq!(firms.owed(), json!({ "I-1": 96_250, "I-2": TOTAL }));
    crate::testing::read_model::assert_equals_rebuilt(firms.buyer.app());
}

#[test]
fn a_payment_that_the_supplier_books_in_another_currency_counts_once() {
    let firms = Firms::new();
    let first = &firms.order("O-1");
    firms.order("O-2");
    let mut in_euros = entry(first, "I-1", 100_000);
    in_euros["invoice"]["total"]["currency"] = json!("EUR");
    firms.buyer.call(in_euros);
    firms.post(first, "I-1", "payment", 30_000);
    firms.invoice("O-2", "I-2");
    let input = json!({ "about": firms.seller.subject("invoice", "I-2"), "currency": "EUR", "amount": 30_000,
        "worth": 33_000 });
    firms.seller_signs(json!({ "call": "receipt-review", "input": input }));
    firms.send("O-2");
    assert_eq!(firms.owed(), json!({ "I-1": 70_000, "I-2": TOTAL }));

    let is_asked = || {
        let home = firms.buyer.call(json!({ "call": "home" }));
        home.to_string().contains("supplier-booking-doubtful")
    };
    assert!(!is_asked());
    firms.post(first, "I-1", "payment", 10_000);
    firms.book("invoice", "I-2", 11_000);
    firms.send("O-2");
    assert!(is_asked(), "neither side states both amounts");
    assert_eq!(firms.owed(), json!({ "I-1": 60_000, "I-2": TOTAL }));
}

#[test]
fn an_unrecorded_deposit_a_payment_and_a_credit_note_each_count_once() {
    let firms = Firms::new();
    let purchase = &firms.order("O-1");
    firms.book("order", "O-1", 37_875);
    firms.invoice("O-1", "I-1");
    firms.send("O-1");
    firms.post(purchase, "I-1", "payment", 8_000);
    firms.post(purchase, "I-1", "credit-note", 375);
    assert_eq!(firms.owed(), json!({ "I-1": 80_000 }));

    firms.book("invoice", "I-1", 8_000);
    let input = json!({ "about": firms.seller.subject("invoice", "I-1"), "reduction": 375, "reason": "Scratches" });
    firms.seller_signs(json!({ "call": "billing-review", "input": input }));
    firms.send("O-1");
    assert_eq!(firms.owed(), json!({ "I-1": 80_000 }));
}

#[test]
fn an_invoice_that_was_entered_on_the_wrong_purchase_is_owed_once() {
    let firms = Firms::new();
    let wrong = &firms.order("O-1");
    firms.order("O-2");
    firms.buyer.call(entry(wrong, "i 2", TOTAL));
    firms.post(wrong, "i 2", "payment", 30_000);
    firms.invoice("O-2", "I-2");
    firms.send("O-2");
    assert_eq!(firms.owed(), json!({ "I-2": 96_250 }));
}

#[test]
fn an_invoice_with_the_number_and_total_of_a_paid_one_of_another_year_is_owed() {
    let firms = Firms::new();
    let earlier = &firms.order("O-1");
    firms.order("O-2");
    firms.buyer.call(entry(earlier, "001", TOTAL));
    firms.buyer.call(
        json!({ "call": "supplier-posting-add", "order": earlier, "number": "001",
        "posting": { "kind": "payment", "day": "2020-02-01", "amount": TOTAL } }),
    );
    firms.invoice("O-2", "001");
    firms.send("O-2");
    assert_eq!(firms.owed(), json!({ "001": TOTAL }));
}

#[test]
fn an_entered_revision_keeps_the_payment_also_after_a_merge_of_partners() {
    let firms = Firms::new();
    let buyer = &firms.buyer;
    let purchase = &firms.order("O-1");
    buyer.call(entry(purchase, "I-1", 100_000));
    firms.post(purchase, "I-1", "payment", 30_000);
    buyer.call(entry(purchase, "I-1-R2", 90_000));
    assert_eq!(firms.owed(), json!({ "I-1-R2": 60_000 }));

    let duplicate = open(buyer, purchase)["view"]["seller"]["partner"].take();
    let survivor = partner(buyer, "S", "Ningbo Lighting", "CN");
    buyer.call(entry(&duplicate, "OLD-9", 500));
    buyer.call(entry(&survivor, "OLD-9", 500));
    buyer.sign(
        "parties.partner-merged.1",
        json!({ "partner": duplicate, "into": survivor }),
        json!({}),
    );
    let list = json!({ "call": "payables", "supplier": survivor, "unpaid": true, "text": "", "offset": 0, "limit": 9 });
    assert_eq!(
        buyer.call(list)["open"],
        json!([{ "amount": 60_500, "currency": "USD" }])
    );

    buyer.call(entry(purchase, "2026-R7", 7));
    buyer.call(entry(purchase, "2026-R8", 8));
    assert_eq!(firms.owed()["2026-R7"], 7, "a series is no revision");

    buyer.call(json!({ "call": "supplier-invoice-mark", "order": purchase, "number": "I-1-R2", "paid": true }));
    buyer.call(entry(purchase, "I-1-R3", 90_400));
    assert_eq!(firms.owed()["I-1-R3"], 400);
    let outdated = buyer.app().call(entry(purchase, "I-1", 100_000)).unwrap_err();
    assert_eq!(outdated["code"], "supplier-invoice.twice");
}

#[test]
fn one_refund_returns_a_credit_and_the_rest_of_the_deposit() {
    let firms = Firms::new();
    let buyer = &firms.buyer;
    let purchase = &firms.order("O-1");
    let deposit = json!({ "side": "supplier", "about": purchase, "amount": 30_000 });
    sign(
        buyer,
        &buyer.call(json!({ "call": "receipt-review", "input": deposit })),
    );
    let mut invoice = entry(purchase, "I-1", TOTAL);
    invoice["invoice"]["deposit"] = json!(29_760);
    buyer.call(invoice);
    let home = buyer.call(json!({ "call": "home" })).to_string();
    assert!(home.contains("supplier-deposit-held"), "{home}");
    for (kind, amount) in [("payment", 96_490), ("credit-note", 200), ("refund", 440)] {
        firms.post(purchase, "I-1", kind, amount);
    }
    assert_eq!(firms.owed(), json!({}));
    let book = buyer.call(json!({ "call": "payable-book", "subject": purchase }));
    assert_eq!(book["advances"][0]["free"], 0);
}

#[test]
fn instalments_become_one_with_the_invoice_of_the_file() {
    let firms = Firms::new();
    let purchase = &firms.order("O-1");
    let supplier = &open(&firms.buyer, purchase)["view"]["seller"]["partner"].take();
    let today = workspace::query::days::today(&firms.buyer.app().workspace().unwrap());
    for (number, amount, paid) in [("I-1", 100_000, 30_000), ("I-1 (2099-01-01)", 26_250, 6_000)] {
        let mut part = entry(supplier, number, amount);
        part["invoice"]["day"] = json!(today.to_string());
        part["invoice"]["due"] = json!("2099-01-01");
        firms.buyer.call(part);
        firms.post(supplier, number, "payment", paid);
    }
    assert_eq!(firms.owed(), json!({ "I-1": 70_000, "I-1 (2099-01-01)": 20_250 }));
    firms.invoice("O-1", "I-1");
    firms.book("invoice", "I-1", 30_000);
    firms.send("O-1");
    assert_eq!(firms.owed(), json!({ "I-1": 90_250 }));
    crate::testing::read_model::assert_equals_rebuilt(firms.buyer.app());
}

#[test]
fn a_transfer_that_the_bank_returns_is_owed_again() {
    let firms = Firms::new();
    let buyer = &firms.buyer;
    let purchase = &firms.order("O-1");
    buyer.call(entry(purchase, "I-1", TOTAL));
    let input = json!({ "side": "supplier", "about": purchase, "pays_invoices": true, "day": "2020-02-01" });
    sign(buyer, &buyer.call(json!({ "call": "receipt-review", "input": input })));
    let book = buyer.call(json!({ "call": "payable-book", "subject": purchase }));
    let returned = json!({ "call": "receipt-review", "input": { "side": "supplier", "returned": "2020-02-04" },
        "corrects": { "record": book["invoices"][0]["lines"][0]["transfer"]["receipt"] } });
    sign(buyer, &buyer.call(returned));
    assert_eq!(firms.owed(), json!({ "I-1": TOTAL }));
    let account = buyer.call(json!({ "call": "customer-account", "subject": book["supplier"], "side": "supplier" }));
    assert_eq!(account["payments"][0]["line"]["amount"], -TOTAL);
    assert_eq!(account["payments"][0]["line"]["transfer"]["day"], "2020-02-04");
}

#[test]
fn our_cash_discount_stays_on_what_is_not_credited() {
    let firms = Firms::new();
    let buyer = &firms.buyer;
    let purchase = &firms.order("O-1");
    buyer.call(entry(purchase, "I-1", 89_250));
    let book = buyer.call(json!({ "call": "payable-book", "subject": purchase }));
    let input = json!({ "side": "supplier", "about": purchase, "amount": 87_465,
        "allocations": [{ "subject": book["invoices"][0]["id"], "write_off": true }] });
    sign(buyer, &buyer.call(json!({ "call": "receipt-review", "input": input })));
    firms.post(purchase, "I-1", "credit-note", 11_900);
    assert_eq!(firms.owed(), json!({ "I-1": -11_662 }));
    firms.post(purchase, "I-1", "refund", 11_662);
    assert_eq!(firms.owed(), json!({}));
}
