//! Tests that both sides learn of a delay that counts in a score, on light desktops.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::product_payload;
use crate::testing::trade::{pieces, place};
use ledger::{DAY_MILLIS, Time};
use serde_json::{Value, json};
use workspace::query::days;

struct Firms {
    buyer: Machine,
    seller: Machine,
    network: TestNetwork,
}

fn wait_for_tasks(machine: &Machine, code: &str, numbers: &[&str]) -> Vec<Value> {
    let tasks = |home: &Value| {
        let all = home["now"].as_array().unwrap().iter();
        Vec::from_iter(all.filter(|task| task["code"] == code).cloned())
    };
    tasks(&machine.wait_until(&json!({ "call": "home" }), code, |home| {
        let shown = tasks(home);
        shown
            .iter()
            .map(|task| task["row"]["number"].as_str().unwrap())
            .eq(numbers.iter().copied())
    }))
}

fn wait_for_entries(machine: &Machine, count: usize) -> Value {
    machine.wait_until(&json!({ "call": "credit-entries" }), "the entries", |lines| {
        lines.as_array().unwrap().len() == count
    })
}

impl Firms {
    fn new() -> Self {
        let network = TestNetwork::new(1);
        let buyer = network.join("Rhine Home", "DE", "buyer");
        let seller = network.join("Jilin Textiles", "CN", "manufacturer");
        let product = product_payload("P-1")["body"].clone();
        seller.sign("supply-chain.product-defined.1", product, json!({}));
        seller.wait_until_sent();
        Self { buyer, seller, network }
    }

    fn in_days(&self, days: i64) -> Time {
        let now = self.seller.app().workspace().unwrap().clock.now();
        now.plus_millis(days * DAY_MILLIS)
    }

    fn order(&self, number: &str, deadline_in_days: i64) {
        let ordered = json!({ "number": number, "seller": self.seller.party,
            "lines": [{ "product": self.seller.subject("product", "P-1"), "quantity": pieces(20) }],
            "delivery": { "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": self.in_days(deadline_in_days) } });
        let offer = self.buyer.sign("marketplace.ordered.1", ordered, json!({}));
        let accepted = json!({ "order": self.buyer.subject("order", number), "offer": offer });
        self.seller.sign("marketplace.accepted.1", accepted, json!({}));
    }

    /// Accepted invoices for one order, which were due 19 days ago.
    fn with_overdue_invoices(numbers: &[&str]) -> Self {
        let mut firms = Self::new();
        firms.order("PO-1", 100);
        for number in numbers {
            let invoiced =
                json!({ "number": number, "order": firms.buyer.subject("order", "PO-1"), "due": firms.in_days(1) });
            let amount = json!({ "amount": { "amount": 45_000, "currency": "EUR" } });
            let id = firms.seller.sign("marketplace.invoiced.1", invoiced, amount);
            let record = firms.seller.call(json!({ "call": "record", "id": id }));
            let owed = json!({ "invoice": firms.seller.subject("invoice", number), "owed": true,
                "amount": record["entry"]["committed"]["amount"] });
            firms.buyer.sign("marketplace.invoice-answered.1", owed, json!({}));
        }
        firms.buyer.wait_until_sent();
        firms.buyer.stop();
        firms.seller.stop();
        for machine in [&mut firms.network.validators[0], &mut firms.seller, &mut firms.buyer] {
            machine.start_on_day(20);
        }
        firms
    }

    fn receipt(&self, number: &str, amount: i64, days_ago: i64) -> Value {
        let day = days::day_of(self.in_days(-days_ago)).to_string();
        let input = json!({ "about": self.seller.subject("invoice", number), "amount": amount, "day": day });
        json!({ "call": "receipt-review", "input": input })
    }

    /// Books an invoice as paid today, once the seller is warned.
    fn book_late(&self, number: &str) {
        let review = (self.seller).wait_until(&self.receipt(number, 45_000, 0), "the warning", is_warned);
        (self.seller).call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    }
}

fn is_warned(review: &Value) -> bool {
    review.to_string().contains("consequence.paid-late")
}

#[test]
fn seller_is_warned_of_a_late_day_and_the_payer_is_told_once_for_the_order() {
    let firms = Firms::with_overdue_invoices(&["R-1", "R-2", "R-3"]);
    let Firms { buyer, seller, .. } = &firms;
    firms.book_late("R-3");
    // Neither a part nor a day within the time for a transfer makes a payment late.
    assert!(!is_warned(&seller.call(firms.receipt("R-1", 100, 0))));
    assert!(!is_warned(&seller.call(firms.receipt("R-1", 45_000, 16))));
    firms.book_late("R-1");
    let wait_until_late = |count: usize| {
        buyer.wait_until(&json!({ "call": "credit-entries" }), "the late payments", |lines| {
            lines.to_string().matches("paid-late").count() == count
        })
    };
    wait_until_late(2);
    let task = wait_for_tasks(buyer, "credit-paid-late", &["PO-1"]).remove(0);
    assert_eq!(task["names"]["party"]["en"], "Jilin Textiles");

    buyer.call(json!({ "call": "credit-entry-dismiss", "order": task["subject"] }));
    wait_for_tasks(buyer, "credit-paid-late", &[]);
    wait_until_late(2);
    firms.book_late("R-2");
    wait_for_tasks(buyer, "credit-paid-late", &["PO-1"]);
}

#[test]
fn only_a_recent_missing_delivery_is_a_task_until_it_is_contested() {
    let firms = Firms::new();
    let Firms { buyer, seller, .. } = &firms;
    firms.order("OLD", -400);
    firms.order("NEW", -40);
    let entry = wait_for_entries(seller, 2)[0]["entry"].take();
    wait_for_tasks(seller, "credit-delivered-late", &["NEW"]);

    assert_eq!(entry["fault"], "late");
    let contested = json!({ "number": "W-1", "about": entry["about"], "against": entry["against"],
        "fault": entry["fault"], "records": entry["records"] });
    seller.sign("contracts.contested.1", contested, json!({}));
    wait_for_tasks(seller, "credit-delivered-late", &[]);
    let dispute = seller.subject("dispute", "W-1");
    let conceded = json!({ "dispute": dispute, "answer": "concede" });
    buyer.sign("contracts.dispute-answered.1", conceded, json!({}));
    assert_eq!(wait_for_entries(seller, 1)[0]["number"], "OLD");
    wait_for_tasks(seller, "credit-delivered-late", &[]);
}
