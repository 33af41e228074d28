//! Routine work with another member of the network, and the rarer kinds of a firm's own.

use super::{in_days, review_and_sign};
use crate::testing::network::Machine;
use crate::testing::product_payload;
use crate::testing::trade::{pieces, place};
use serde_json::{Value, json};
use workspace::query::days;

const DELIVERY_DEADLINE: &str = "2099-01-01T00:00:00.000Z";

/// Signs at once: without a validator no problem goes away by waiting.
#[track_caller]
fn sign(firm: &Machine, kind: &str, body: Value) -> Value {
    let review = firm.call(json!({ "call": "review", "payloads": [{ "kind": format!("{kind}.1"), "body": body }] }));
    assert_eq!(review["problems"], json!([]), "{kind}");
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }))["records"][0][0].take()
}

fn now(firm: &Machine) -> Value {
    json!({ "time": in_days(firm, 0), "zone": "+08:00" })
}

fn open(subject: &str) -> Value {
    json!({ "call": "open", "subject": subject })
}

#[track_caller]
fn wait_for_record(firm: &Machine, subject: &str, id: &str) {
    firm.wait_until(&open(subject), id, |page| page["timeline"].to_string().contains(id));
}

fn lines(seller: &Machine) -> Value {
    json!([{ "product": seller.subject("product", "YARN"), "quantity": pieces(10) }])
}

fn delivery() -> Value {
    json!({ "incoterm": "DAP", "place": place("Wien", "ATVIE"), "by": DELIVERY_DEADLINE })
}

fn order(number: &str, seller: &Machine) -> Value {
    json!({ "number": number, "seller": seller.party, "lines": lines(seller), "delivery": delivery() })
}

fn contract(number: &str, buyer: &Machine, seller: &Machine) -> Value {
    let clause = json!({ "when": { "rejected": {} }, "owes": { "in-proportion": { "times": 10_000, "cap": 10_000 } } });
    json!({ "number": number, "order": buyer.subject("order", number), "buyer": buyer.party, "seller": seller.party,
        "lines": lines(seller), "incoterm": "DAP", "place": delivery()["place"], "by": DELIVERY_DEADLINE,
        "clauses": [clause], "dispute_days": 10, "law": "AT", "forum": "VIAC" })
}

fn listing(product: &str) -> Value {
    let page = json!({ "origin": "CN", "materials": [], "pictures": [], "identifiers": {}, "claims": [] });
    json!({ "product": product, "page": page })
}

fn plan(number: &str, from: &Machine, to: &Machine) -> Value {
    json!({ "number": number, "consignor": { "party": from.party }, "consignee": { "party": to.party },
        "cargo": { "description": "Yarn", "packages": 1 },
        "legs": [{ "from": place("Changchun", "CNCGC"), "to": place("Wien", "ATVIE"), "mode": "rail" }] })
}

/// Takes a planned shipment to Wien and offers its custody there.
fn offer_custody(from: &Machine, to: &Machine, shipment: &str) -> String {
    for (kind, place) in [
        ("departed", place("Changchun", "CNCGC")),
        ("arrived", place("Wien", "ATVIE")),
    ] {
        let moved = json!({ "shipment": shipment, "place": place, "at": now(from), "mode": "rail" });
        from.sign(&format!("logistics.{kind}.1"), moved, json!({}));
    }
    let offer = json!({ "shipment": shipment, "to": { "party": to.party }, "place": place("Wien", "ATVIE"),
        "at": now(from), "packages": 1 });
    from.sign("logistics.handover-offered.1", offer, json!({}))
}

fn propose_loan(lender: &Machine, borrower: Value) -> String {
    let start = days::today(&lender.app().workspace().unwrap());
    let terms = json!({ "rate": 0, "method": "bullet", "start": start.to_string(),
        "maturity": (start + chrono::Months::new(12)).to_string(), "interval_months": 0 });
    let input = json!({ "other": borrower, "lends": true, "amount": { "amount": 100_000, "currency": "EUR" },
        "terms": terms, "grace_days": 10, "number": "LOAN" });
    review_and_sign(lender, "loan-review", input);
    lender.subject("loan", "LOAN")
}

#[track_caller]
pub(super) fn loan_step(firm: &Machine, loan: &str, step: &str, amount: Option<i64>) {
    review_and_sign(
        firm,
        "loan-step-review",
        json!({ "loan": loan, "step": step, "amount": amount }),
    );
}

/// A loan that is paid out, as both sides know.
pub(super) fn running_loan(lender: &Machine, borrower: &Machine) -> String {
    let loan = propose_loan(lender, json!({ "party": borrower.party }));
    for (step, author, other) in [("accepted", borrower, lender), ("paid-out", lender, borrower)] {
        author.wait_until(&open(&loan), "the loan", |_| true);
        let id = author.sign(
            "credit.loan-updated.1",
            json!({ "loan": loan, "step": step }),
            json!({}),
        );
        wait_for_record(other, &loan, &id);
        author.wait_until_sent();
    }
    loan
}

/// Before the firm goes offline it borrows and orders, and is offered a contract and the goods. Returns the id of
/// the offer of custody.
pub(super) fn prepare(firm: &Machine, supplier: &Machine) -> String {
    running_loan(supplier, firm);
    sign(
        supplier,
        "supply-chain.product-defined",
        product_payload("YARN")["body"].take(),
    );
    sign(
        supplier,
        "marketplace.listed",
        listing(&supplier.subject("product", "YARN")),
    );
    supplier.wait_until_sent();
    for number in ["PO-1", "PO-2", "PO-3"] {
        let offer = firm.sign("marketplace.ordered.1", order(number, supplier), json!({}));
        let order = firm.subject("order", number);
        let id = supplier.sign(
            "marketplace.accepted.1",
            json!({ "order": order, "offer": offer }),
            json!({}),
        );
        wait_for_record(firm, &order, &id);
    }
    let id = supplier.sign("contracts.offered.1", contract("PO-1", firm, supplier), json!({}));
    wait_for_record(firm, &supplier.subject("contract", "PO-1"), &id);
    let mut inbound = plan("IN", supplier, firm);
    let shipment = supplier.subject("shipment", "IN");
    inbound["orders"] = json!([firm.subject("order", "PO-3")]);
    sign(supplier, "logistics.shipment-planned", inbound);
    let offer = offer_custody(supplier, firm, &shipment);
    wait_for_record(firm, &shipment, &offer);
    firm.wait_until_sent();
    offer
}

/// Follows [`prepare`] and the firm's own routine work.
pub(super) fn work(firm: &Machine, supplier: &Machine, custody_offer: &str) {
    buy(firm, supplier, custody_offer);
    forward(firm, supplier);
    let borrowed = supplier.subject("loan", "LOAN");
    loan_step(firm, &borrowed, "received", None);
    loan_step(firm, &borrowed, "repayment-reported", Some(10_000));
    let lent = propose_loan(firm, json!({ "partner": firm.subject("partner", "C-1") }));
    loan_step(firm, &lent, "repayment-confirmed", Some(25_000));
    let inquiry = json!({ "number": "Q-1", "about": supplier.party, "purpose": "finance", "until": in_days(firm, 60) });
    sign(firm, "credit.inquired", inquiry);
    let grant = json!({ "subject": firm.subject("order", "SO-2"), "reader": supplier.party });
    sign(firm, "grants.given", grant.clone());
    sign(firm, "grants.ended", grant);
    let product = firm.subject("product", "P-0");
    let kit = firm.subject("lot", "KIT");
    let processed = json!({ "inputs": [{ "lot": firm.subject("lot", "L-000"), "quantity": pieces(1) }],
        "outputs": [{ "number": "KIT", "product": product, "quantity": pieces(1) }],
        "place": place("Changchun", "CNCGC"), "at": now(firm) });
    sign(firm, "supply-chain.processed", processed);
    let inspected = sign(
        firm,
        "supply-chain.inspected",
        json!({ "about": kit, "outcome": "passed", "at": now(firm) }),
    );
    let corrected = json!({ "about": kit, "record": inspected, "reason": "did-not-occur", "note": "Wrong lot" });
    sign(firm, "supply-chain.corrected", corrected);
    sign(firm, "marketplace.listed", listing(&product));
}

fn buy(firm: &Machine, supplier: &Machine, custody_offer: &str) {
    let offered = supplier.subject("contract", "PO-1");
    let inbound = supplier.subject("shipment", "IN");
    sign(
        firm,
        "contracts.accepted",
        json!({ "contract": offered, "order": firm.subject("order", "PO-1") }),
    );
    let amendment = json!({ "contract": offered, "dispute_days": 20, "law": "AT", "forum": "VIAC" });
    sign(firm, "contracts.amendment-offered", amendment);
    sign(firm, "contracts.offered", contract("PO-2", firm, supplier));
    sign(firm, "marketplace.enquired", order("RFQ-1", supplier));
    sign(firm, "marketplace.ordered", order("PO-4", supplier));
    let change = json!({ "order": firm.subject("order", "PO-2"), "change": { "cancel": {} } });
    sign(firm, "marketplace.change-offered", change);
    let accepted = json!({ "shipment": inbound, "offer": custody_offer, "at": now(firm), "packages": 1 });
    sign(firm, "logistics.handover-accepted", accepted);
    let order = firm.subject("order", "PO-3");
    let yarn = supplier.subject("product", "YARN");
    let received = json!({ "order": order, "shipment": inbound, "at": now(firm),
        "lines": [{ "product": yarn, "received": pieces(10), "rejected": pieces(4) }] });
    sign(firm, "marketplace.received", received);
    let returned = json!({ "order": order, "lines": [{ "product": yarn, "quantity": pieces(4) }], "reason": "defect" });
    sign(firm, "marketplace.return-asked", returned);
}

fn forward(firm: &Machine, consignee: &Machine) {
    let shipment = firm.subject("shipment", "OUT");
    let wien = place("Wien", "ATVIE");
    sign(firm, "logistics.shipment-planned", plan("OUT", firm, consignee));
    let offer = offer_custody(firm, consignee, &shipment);
    sign(
        firm,
        "logistics.handover-ended",
        json!({ "shipment": shipment, "offer": offer, "reason": "Nobody came" }),
    );
    let delay = json!({ "shipment": shipment, "code": "delay", "packages": [], "place": wien, "at": now(firm),
        "note": "Closed" });
    let delay = sign(firm, "logistics.exception-raised", delay);
    sign(
        firm,
        "logistics.exception-resolved",
        json!({ "shipment": shipment, "exception": delay, "note": "Open" }),
    );
    let custody = json!({ "shipment": shipment, "from": { "party": firm.party },
        "to": { "partner": firm.subject("partner", "C-1") }, "place": wien, "at": now(firm), "packages": 1 });
    sign(firm, "logistics.custody-stated", custody);
}

/// Asserts the states that [`work`] leaves at the supplier, which is the validator.
pub(super) fn assert_work_counts(firm: &Machine, supplier: &Machine) {
    let workspace = supplier.app().workspace().unwrap();
    let state = |owner: &Machine, subject_type: &str, number: &str| {
        let subject = owner.subject(subject_type, number).parse().unwrap();
        match &*workspace.node.entry(&subject).unwrap().unwrap().state {
            systems::State::Contract(contract) => json!(contract.stage),
            systems::State::Loan(loan) => json!(loan.repaid.0.max(loan.reported.0)),
            systems::State::Shipment(shipment) => json!(shipment.holder),
            _ => Value::Null,
        }
    };
    assert_eq!(state(supplier, "contract", "PO-1"), "binding");
    assert_eq!(state(firm, "contract", "PO-2"), "offered");
    assert_eq!(
        [state(supplier, "loan", "LOAN"), state(firm, "loan", "LOAN")],
        [1_000, 2_500]
    );
    assert_eq!(state(supplier, "shipment", "IN")["party"], firm.party);
    assert_eq!(
        state(firm, "shipment", "OUT")["partner"],
        firm.subject("partner", "C-1")
    );
}
