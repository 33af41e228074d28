//! Firms on solo ledgers whose files go by themselves.

mod attachments;
mod data_sheets;
mod erasure;
mod growth;
mod links;
mod mishaps;
mod model;
mod orders;
mod restore_model;
mod restores;
mod returned;
mod slow_line;
mod three_firms;
mod what_goes;

use super::meeting::{invoice, listed, recall_lot};
use super::trade::{amend, order, order_input};
use super::*;
use test_support::mock_store::{Host, MockStore};

fn rent(firm: &Machine, store: &MockStore) {
    let mut call = store.connect_call();
    (call["call"], call["setting"]["base_url"]) = (json!("partner-storage"), json!(""));
    firm.call(call);
}

fn invite(firm: &Machine, partner: &Value) -> Value {
    firm.call(json!({ "call": "partner-invite", "partner": partner }))["link"].take()
}

fn accept(firm: &Machine, link: &Value) -> Result<Value, Value> {
    firm.app().call(json!({ "call": "partner-accept", "link": link }))
}

/// Returns the firm's first connection.
fn sync(firm: &Machine) -> Value {
    firm.call(json!({ "call": "partner-sync" }))["connections"][0].clone()
}

/// Syncs each firm in turn until every answer to an answer has passed.
fn settle(firms: &[&Machine]) {
    for firm in firms.iter().cycle().take(3 * firms.len()) {
        assert_eq!(sync(firm)["problem"], Value::Null);
    }
}

/// Returns the invited firm's partner for the inviter.
fn connect(inviter: &Machine, partner: &Value, invited: &Machine) -> Value {
    let theirs = accept(invited, &invite(inviter, partner)).unwrap()["partner"].take();
    inviter.call(json!({ "call": "partner-confirm", "partner": partner }));
    settle(&[invited, inviter]);
    theirs
}

/// The entries of Home about connections and letters that call for action.
fn tasks(firm: &Machine) -> Vec<Value> {
    let mut all = firm.call(json!({ "call": "home" }))["now"].as_array().unwrap().clone();
    let prefixes = ["connection-", "letter-", "partner-mail-"];
    all.retain(|entry| {
        prefixes
            .iter()
            .any(|prefix| entry["code"].as_str().unwrap().starts_with(prefix))
    });
    all
}

fn task_codes(firm: &Machine) -> Value {
    tasks(firm).iter().map(|entry| entry["code"].clone()).collect()
}

fn answer(firm: &Machine, entry: &Value, order: Option<&str>) -> Result<Value, Value> {
    firm.app()
        .call(json!({ "call": "partner-mail-answer", "id": entry["values"]["id"], "accept": true, "order": order }))
}

/// Takes back or discards what partners have returned after a restore.
fn answer_returned(firm: &Machine, is_accepted: bool) -> Value {
    firm.call(json!({ "call": "returned-documents-answer", "accept": is_accepted }))
}

fn rows(firm: &Machine, table: &str) -> Vec<Value> {
    let list = json!({ "call": "list", "table": table, "text": "", "chip": "all", "sort": "number",
        "descending": false, "offset": 0, "limit": 200 });
    firm.call(list)["rows"].as_array().unwrap().clone()
}

fn partners(firm: &Machine) -> Vec<Value> {
    rows(firm, "parties")
        .into_iter()
        .filter(|row| row["type"] == "partner")
        .collect()
}

fn delivery(firm: &Machine, about: &Value) -> Value {
    let all = firm.call(json!({ "call": "partner-deliveries", "about": about }));
    all.as_array().unwrap().iter().map(|one| one["state"].clone()).collect()
}

fn sell(firm: &Machine, number: &str, to: &Value, count: i64) -> Value {
    let mut input = order_input(firm, "sale", "LAMP", count);
    (input["number"], input["party"]) = (json!(number), json!({ "partner": to }));
    sign(firm, &firm.call(json!({ "call": "order-review", "input": input })));
    json!(firm.subject("order", number))
}

fn depart(firm: &Machine, shipment: &Value) -> String {
    event(
        firm,
        "logistics.departed.1",
        json!({ "shipment": shipment, "mode": "vessel" }),
    )
}

/// A seller with storage and a lot of lamps, and its buyer.
struct Pair {
    seller: Machine,
    buyer: Machine,
    to_buyer: Value,
    store: MockStore,
}

impl Pair {
    fn apart() -> Self {
        let seller = firm("Ningbo Lamps", "CN");
        let store = MockStore::start();
        rent(&seller, &store);
        make(&seller, "L-1", &product(&seller, "LAMP", "Lamp"), 10_000);
        Self {
            to_buyer: partner(&seller, "B", "Rhein Import", "DE"),
            buyer: firm("Rhein Import", "DE"),
            seller,
            store,
        }
    }

    fn connect(&self) -> Value {
        connect(&self.seller, &self.to_buyer, &self.buyer)
    }

    fn connected() -> Self {
        let pair = Self::apart();
        pair.connect();
        pair
    }

    fn settle(&self) {
        settle(&[&self.seller, &self.buyer]);
    }

    fn ship(&self, number: &str, order: &Value, count: i64) -> Value {
        let shipment = plan(&self.seller, number, &self.to_buyer, Some(order));
        pack(&self.seller, &shipment, &[("L-1", count)]);
        json!(shipment)
    }
}

fn receive(buyer: &Machine, order: &Value, shipment: &Value, count: i64) {
    let lines =
        json!([{ "product": buyer.subject("product", "LAMP"), "received": pieces(count), "rejected": pieces(0) }]);
    let input = json!({ "order": order, "shipment": shipment, "lines": lines, "packages": 1 });
    sign(
        buyer,
        &buyer.call(json!({ "call": "review-goods-receipt", "input": input })),
    );
}
