//! Tests that invoices and closed orders move goods only by a goods issue, and what counts as gone without one.

use super::super::cases::{sign_review, start};
use super::{Firm, US};
use crate::testing::network::{Machine, TestNetwork};
use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::trade::{pieces, place};
use crate::testing::{call_error_code, product_payload};
use recall::impact::types::{HolderRole, ImpactHolder};
use serde_json::{Value, json};

const UNANSWERED: &str = "goods-issue.unanswered";

fn yes() -> Value {
    json!({ "has_left": true })
}

fn no() -> Value {
    json!({ "has_left": false })
}

fn answered(mut request: Value, goods: Value) -> Value {
    request["goods"] = goods;
    request
}

fn invoice_of(firm: &Machine, customer: &str, number: &str, count: i64) -> Value {
    let line = json!({ "product": firm.subject("product", "P"), "quantity": pieces(count), "price": 10_000 });
    json!({ "call": "billing-review", "input": { "about": customer, "number": number, "currency": "USD", "lines": [line] } })
}

fn each(list: &Value, pointer: &str) -> Value {
    let items = list.as_array().unwrap().iter();
    items.map(|item| item.pointer(pointer).cloned()).collect()
}

impl Firm {
    /// With the customers `A` and `B`, and lots that were made ten and more days ago, in this order.
    fn with_lots(lots: &[(&str, i64)]) -> Self {
        let mut firm = Self::new(&["A", "B"]);
        for (age, (number, count)) in (10..).zip(lots.iter().rev()) {
            firm.go_back(age);
            firm.make(number, *count, None);
        }
        firm.sign();
        firm.go_back(0);
        firm
    }

    fn invoice(&self, number: &str, count: i64) -> Value {
        invoice_of(&self.machine, &self.own("partner", "A"), number, count)
    }

    fn goods(&self, count: i64, lot: Option<&str>) -> Value {
        json!({ "product": self.own("product", "P"), "quantity": pieces(count), "lot": lot })
    }

    /// Invoices a part of an order, or credits a part of an invoice.
    fn bill(&self, about: &str, count: i64, mut input: Value) {
        input["about"] = json!(about);
        input["lines"] = json!([{ "product": self.own("product", "P"), "quantity": pieces(count) }]);
        self.sign_call(json!({ "call": "billing-review", "input": input }));
    }

    fn later(&self, subject: &str, goods: Value) -> Value {
        answered(json!({ "call": "goods-issue-review", "subject": subject }), goods)
    }

    fn refusal(&self, request: Value) -> String {
        call_error_code(self.machine.app(), request)
    }

    fn open(&self, subject_type: &str, number: &str) -> Value {
        self.machine
            .call(json!({ "call": "open", "subject": self.own(subject_type, number) }))
    }

    fn first_record(&self, subject_type: &str, number: &str) -> Value {
        self.open(subject_type, number)["timeline"][0]["id"].take()
    }

    /// The customers who hold a lot, those who may, and what has left without a lot.
    fn whereabouts(&self, lot: &str) -> Value {
        let impact = self.impact(json!({ "subjects": [self.own("lot", lot)] }));
        let held = |holders: &[ImpactHolder]| -> Value {
            let customers = holders.iter().filter(|holder| holder.role == HolderRole::Customer);
            customers
                .map(|holder| (holder.name.en.clone().unwrap(), json!(holder.totals[0].quantity.value)))
                .collect()
        };
        let unknown = self.machine.call(json!({ "call": "unknown-lots" }));
        let possible = impact.possible_holders.unwrap_or_default();
        json!([
            held(&impact.holders),
            held(&possible),
            each(&unknown["rows"], "/quantity/value")
        ])
    }

    fn lot_rest(&self, lot: &str) -> Value {
        let state = self.machine.state(&self.own("lot", lot));
        let systems::State::Lot(lot) = &*state else {
            panic!("no lot")
        };
        json!(lot.left / 1_000_000)
    }

    fn pack_for(&mut self, order: &str, count: i64) {
        self.ship(
            "S",
            [US, "A"],
            &[self.take("subject", &self.own("lot", "L1"), count, None)],
            3,
        );
        self.waiting[0]["body"]["orders"] = json!([order]);
        self.sign();
    }
}

fn closing(orders: &[&str]) -> Value {
    json!({ "call": "order-step-review", "orders": orders, "step": "close" })
}

#[test]
fn the_window_asks_and_yes_takes_the_goods_from_the_oldest_lots() {
    let mut firm = Firm::with_lots(&[("L1", 6), ("L2", 50)]);
    let day = firm.go_back(2);
    let mut request = firm.invoice("I-1", 10);
    request["strict"] = json!(true);
    let asked = firm.machine.app().call(request.clone()).unwrap_err();
    assert_eq!(asked["code"], UNANSWERED);
    let question: Value = serde_json::from_str(asked["values"]["question"].as_str().unwrap()).unwrap();
    let proposal = json!({ "call": "goods-issue-lots", "lines": question["lines"], "day": day, "strict": true });
    assert_eq!(
        firm.machine.call(proposal),
        json!([firm.goods(6, Some("L1")), firm.goods(4, Some("L2"))])
    );

    let next_number = || {
        firm.machine
            .call(json!({ "call": "number-series", "series": "shipment" }))["next"]
            .take()
    };
    let before = next_number();
    firm.sign_call(answered(request, json!({ "has_left": true, "day": day })));
    assert_eq!([firm.lot_rest("L1"), firm.lot_rest("L2")], [0, 46]);
    assert_eq!(firm.whereabouts("L2"), json!([{ "A": 4 }, {}, []]));
    let shipment = firm.open("shipment", "I-1-GI1");
    assert_eq!(shipment["row"]["status"], "delivered");
    let billing = firm
        .machine
        .call(json!({ "call": "billing", "subject": shipment["row"]["subject"] }));
    assert_eq!(each(&billing["invoices"], "/number"), json!(["I-1"]));
    assert_eq!(next_number(), before);
    assert_equals_rebuilt(firm.machine.app());
}

#[test]
fn a_service_and_a_product_without_lots_are_invoiced_without_a_question() {
    let firm = Firm::new(&["A"]);
    let mut request = firm.invoice("I-1", 10);
    request["strict"] = json!(true);
    firm.sign_call(request);
    let later = firm.later(&firm.own("invoice", "I-1"), yes());
    assert_eq!(firm.refusal(later), "goods-issue.nothing");
}

#[test]
fn no_leaves_a_possible_holding_until_the_goods_issue_is_booked() {
    let firm = Firm::with_lots(&[("L1", 50)]);
    firm.sign_call(answered(firm.invoice("I-1", 10), no()));
    assert_eq!(firm.whereabouts("L1"), json!([{}, { "A": 10 }, []]));

    let invoice = firm.own("invoice", "I-1");
    let issue = |count: i64| {
        firm.later(
            &invoice,
            json!({ "has_left": true, "lines": [firm.goods(count, None)] }),
        )
    };
    firm.sign_call(issue(4));
    assert_eq!(firm.whereabouts("L1"), json!([{ "A": 4 }, { "A": 6 }, []]));
    assert_eq!(firm.refusal(issue(7)), "goods-issue.too-much");
    let future = firm.later(&invoice, json!({ "has_left": true, "day": "2199-01-01" }));
    assert_eq!(firm.refusal(future), "goods-issue.day");
    firm.sign_call(issue(6));
    assert_eq!(firm.whereabouts("L1"), json!([{ "A": 10 }, {}, []]));
    assert_eq!(firm.refusal(issue(1)), "goods-issue.nothing");
}

#[test]
fn an_unanswered_sale_gets_its_lot_later_and_can_then_come_back() {
    let firm = Firm::with_lots(&[("L1", 50)]);
    firm.sign_unanswered(firm.invoice("I-1", 10));
    let invoice = firm.own("invoice", "I-1");
    firm.bill(&invoice, 2, json!({}));
    assert_eq!(firm.whereabouts("L1"), json!([{}, { "A": 10 }, [10]]));

    firm.sign_call(firm.later(&invoice, yes()));
    let mut goods = firm
        .machine
        .call(json!({ "call": "returnable-lots", "order": invoice }))[0]["goods"]
        .take();
    assert_eq!(goods["quantity"], pieces(10));
    goods["quantity"] = pieces(2);
    firm.sign_call(json!({ "call": "return-review", "order": invoice, "goods": [goods] }));
    assert_eq!(firm.whereabouts("L1"), json!([{ "A": 8 }, {}, []]));
    let stock = json!({ "call": "stock-on-hand", "subject": firm.own("product", "P"), "offset": 0 });
    assert_eq!(firm.machine.call(stock)["totals"], json!([pieces(42)]));
}

#[test]
fn a_later_packing_for_the_customer_is_the_sale_unless_it_has_an_invoice_of_its_own() {
    let mut firm = Firm::with_lots(&[("L1", 20)]);
    firm.sign_unanswered(firm.invoice("I-1", 10));
    firm.sign_call(answered(firm.invoice("I-2", 3), yes()));
    for (number, count) in [("S1", 4), ("S2", 2)] {
        firm.ship(
            number,
            [US, "A"],
            &[firm.take("subject", &firm.own("lot", "L1"), count, None)],
            3,
        );
    }
    firm.sign();
    firm.sign_call(invoice_of(&firm.machine, &firm.own("shipment", "S2"), "I-3", 2));
    assert_eq!(firm.whereabouts("L1"), json!([{ "A": 9 }, { "A": 6 }, [6]]));

    let review = firm.machine.call(firm.later(&firm.own("invoice", "I-1"), yes()));
    assert!(!review.to_string().contains("consequence.stock-lot-unknown"));
    sign_review(&firm.machine, &review);
    assert_eq!(firm.whereabouts("L1"), json!([{ "A": 15 }, {}, []]));
}

#[test]
fn a_count_since_the_sale_stands_when_its_lot_is_named() {
    let mut firm = Firm::with_lots(&[("L1", 50)]);
    let mut request = firm.invoice("I-1", 10);
    request["input"]["day"] = json!(firm.go_back(3));
    firm.sign_unanswered(request);
    let lines = json!([{ "lot": firm.own("lot", "L1"), "quantity": pieces(40) }]);
    firm.sign_call(json!({ "call": "review-stock-entry", "reason": "count", "lines": lines }));

    let mut later = firm.later(&firm.own("invoice", "I-1"), yes());
    assert_eq!(
        each(&firm.machine.call(later.clone())["later_counts"], "/lot"),
        json!(["L1"])
    );
    later["in_count"] = json!(true);
    firm.sign_call(later);
    assert_eq!(firm.lot_rest("L1"), 40);
    assert_eq!(firm.whereabouts("L1"), json!([{ "A": 10 }, {}, []]));
}

#[test]
fn a_goods_issue_outlasts_its_invoice_and_is_corrected_as_a_shipment() {
    let firm = Firm::with_lots(&[("L1", 50), ("L2", 50)]);
    firm.sign_call(answered(firm.invoice("I-1", 10), yes()));
    let mut replacement = firm.invoice("I-2", 10);
    replacement["input"]["about"] = json!(firm.own("invoice", "I-1"));
    replacement["corrects"] = json!({ "record": firm.first_record("invoice", "I-1") });
    replacement["strict"] = json!(true);
    let review = firm.machine.call(replacement);
    assert!(review.to_string().contains("consequence.goods-issue-stays"));
    sign_review(&firm.machine, &review);
    assert_eq!(firm.whereabouts("L1"), json!([{ "A": 10 }, {}, []]));

    let shipment = firm.own("shipment", "I-1-GI1");
    let mut draft = firm
        .machine
        .call(json!({ "call": "packing-draft", "subject": shipment }));
    draft["input"]["rows"][0]["per_carton"] = json!("8");
    draft["input"]["rows"][0]["lot"] = json!("L2");
    let corrects = json!({ "record": draft["packing"] });
    firm.sign_call(json!({ "call": "packing-review", "input": draft["input"], "corrects": corrects }));
    assert_eq!([firm.lot_rest("L1"), firm.lot_rest("L2")], [50, 42]);
    assert_eq!(firm.whereabouts("L2"), json!([{ "A": 8 }, { "A": 2 }, []]));

    firm.sign_call(json!({ "call": "review-void", "record": firm.first_record("shipment", "I-1-GI1") }));
    assert_eq!(firm.lot_rest("L2"), 50);
    assert_eq!(firm.whereabouts("L2"), json!([{}, { "A": 10 }, []]));
    firm.sign_call(firm.later(&firm.own("invoice", "I-2"), yes()));
    assert_eq!(firm.whereabouts("L1"), json!([{ "A": 10 }, {}, []]));
    assert_equals_rebuilt(firm.machine.app());
}

#[test]
fn a_recalled_lot_is_not_picked_but_can_be_named() {
    let firm = Firm::with_lots(&[("L1", 50), ("L2", 50)]);
    start(&firm.machine, json!({ "subjects": [firm.own("lot", "L1")] }));
    firm.sign_call(answered(firm.invoice("I-1", 10), yes()));
    assert_eq!([firm.lot_rest("L1"), firm.lot_rest("L2")], [50, 40]);

    let named = json!({ "has_left": true, "lines": [firm.goods(5, Some("L1"))] });
    firm.sign_call(answered(firm.invoice("I-2", 5), named));
    assert_eq!(firm.whereabouts("L1"), json!([{ "A": 5 }, {}, []]));
}

#[test]
fn what_a_closed_order_invoices_beyond_its_packings_has_left() {
    let mut firm = Firm::with_lots(&[("L1", 100)]);
    let order = firm.order("sale", "A", 100);
    firm.pack_for(&order, 30);
    firm.bill(&order, 50, json!({ "number": "I-1", "exceed": true }));
    assert_eq!(firm.whereabouts("L1"), json!([{ "A": 30 }, { "A": 20 }, []]));
    firm.sign_unanswered(closing(&[&order]));
    assert_eq!(firm.whereabouts("L1"), json!([{ "A": 30 }, { "A": 20 }, [20]]));

    firm.sign_call(firm.later(&order, yes()));
    assert_eq!(firm.lot_rest("L1"), 50);
    assert_eq!(firm.whereabouts("L1"), json!([{ "A": 50 }, {}, []]));
    let home = firm.machine.call(json!({ "call": "home" }));
    assert!(!home.to_string().contains("marketplace.invoiced"), "{home}");
}

#[test]
fn a_final_credit_note_brings_no_goods_back_but_a_withdrawn_invoice_does() {
    let firm = Firm::with_lots(&[("L1", 100)]);
    let order = firm.order("sale", "B", 100);
    firm.bill(&order, 50, json!({ "number": "I-1" }));
    firm.sign_unanswered(closing(&[&order]));
    firm.bill(&firm.own("invoice", "I-1"), 50, json!({ "is_final": true }));
    assert_eq!(firm.whereabouts("L1"), json!([{}, { "B": 50 }, [50]]));

    for (number, is_final) in [("I-2", false), ("I-3", true)] {
        firm.sign_unanswered(firm.invoice(number, 7));
        firm.bill(&firm.own("invoice", number), 7, json!({ "is_final": is_final }));
    }
    assert_eq!(firm.whereabouts("L1"), json!([{}, { "A": 7, "B": 50 }, [50, 7]]));
}

#[test]
fn a_rest_that_is_credited_before_the_closing_has_not_left() {
    let mut firm = Firm::with_lots(&[("L1", 100)]);
    let order = firm.order("sale", "A", 100);
    firm.bill(&order, 100, json!({ "number": "I-1" }));
    firm.pack_for(&order, 70);
    firm.bill(&firm.own("invoice", "I-1"), 20, json!({ "is_final": true }));
    firm.sign_unanswered(closing(&[&order]));
    assert_eq!(firm.whereabouts("L1"), json!([{ "A": 70 }, { "A": 30 }, [10]]));
}

#[test]
fn closing_asks_for_each_order_and_their_goods_share_the_received_stock() {
    let mut firm = Firm::new(&["A", "B", "C", "D"]);
    for (age, lot) in [(9, "L1"), (8, "L2")] {
        firm.go_back(age);
        firm.make(lot, 10, None);
        let [lot_subject, out] = [firm.own("lot", lot), format!("OUT-{lot}")];
        firm.ship(&out, [US, "D"], &[firm.take("subject", &lot_subject, 10, None)], 3);
        let back = [firm.take("subject", &lot_subject, 10, Some(&out))];
        firm.ship(&format!("BACK-{lot}"), ["D", US], &back, 3);
        firm.sign();
    }
    let orders = ["A", "B", "C"].map(|customer| firm.order("sale", customer, 20));
    for order in &orders {
        firm.bill(order, 8, json!({}));
    }
    let [first, second, third] = orders.each_ref().map(String::as_str);
    let request = closing(&[first, second, third]);
    let mut goods = json!({ first: yes(), second: yes() });
    assert_eq!(firm.refusal(answered(request.clone(), goods.clone())), UNANSWERED);
    goods[third] = no();
    firm.sign_call(answered(request, goods));
    let [held, possible, unknown] = [0, 1, 2].map(|at| firm.whereabouts("L1")[at].take());
    assert_eq!(
        json!([held["A"], held["B"], possible, unknown]),
        json!([8, 2, { "C": 8 }, []])
    );
    assert_eq!(firm.whereabouts("L2")[0]["B"], 6);
}

#[test]
fn a_member_reports_the_arrival_itself_and_an_accountant_leaves_the_lot_to_a_colleague() {
    let network = TestNetwork::new(1);
    let seller = network.join("Seller", "CN", "exporter");
    let buyer = network.join("Buyer", "DE", "buyer");
    seller.sign(
        "supply-chain.product-defined.1",
        product_payload("P")["body"].take(),
        json!({}),
    );
    let now = seller.app().workspace().unwrap().clock.now();
    let lot = json!({ "number": "L1", "product": seller.subject("product", "P"), "quantity": pieces(50), "origin": "CN",
        "place": place("Ningbo", "CNNBO"), "at": { "time": now, "zone": "+00:00" } });
    seller.sign("supply-chain.lot-made.1", lot, json!({}));
    let customer = ledger::Subject::party(&buyer.party.parse().unwrap()).to_string();
    let kinds = |firm: &Machine, number: &str| {
        let request = answered(invoice_of(firm, &customer, number, 10), yes());
        let review = firm.wait_until(&request, "the review", |review| {
            review.to_string().contains("goods-issue")
        });
        sign_review(firm, &review);
        let all = each(&review["records"], "/payload/kind");
        let all = all.as_array().unwrap().iter().map(|kind| kind.as_str().unwrap());
        json!(Vec::from_iter(all.filter(|kind| kind.starts_with("logistics."))))
    };
    assert_eq!(
        kinds(&seller, "I-1"),
        json!([
            "logistics.shipment-planned.1",
            "logistics.packed.1",
            "logistics.departed.1"
        ])
    );

    let (mut accountant, _) = network.add_device(&seller, "Accounts", "marketplace.* supply-chain.*");
    accountant.start();
    let shipment = json!({ "call": "open", "subject": seller.subject("shipment", "I-1-GI1") });
    accountant.wait_until(&shipment, "the goods issue", |_| true);
    assert_eq!(kinds(&accountant, "I-2"), json!([]));
    let unknown = accountant.call(json!({ "call": "unknown-lots" }));
    assert_eq!(each(&unknown["rows"], "/number"), json!(["I-2"]));
}
