//! Inviting, accepting, confirming and disconnecting.

use super::*;

fn code_of(outcome: Result<Value, Value>) -> Value {
    outcome.unwrap_err()["code"].take()
}

#[test]
fn a_link_works_once_and_nothing_flows_before_the_confirmation() {
    let pair = Pair::apart();
    let Pair {
        seller,
        buyer,
        to_buyer,
        store,
    } = &pair;
    sell(seller, "SO-1", to_buyer, 100);
    let confirm = |code: &Value| {
        seller
            .app()
            .call(json!({ "call": "partner-confirm", "partner": to_buyer, "code": code }))
    };
    let replaced = invite(seller, to_buyer);
    let link = invite(seller, to_buyer);
    assert_eq!(code_of(accept(buyer, &replaced)), "connections.link-gone");
    assert_eq!(code_of(accept(seller, &link)), "connections.own-link");
    assert_eq!(code_of(confirm(&Value::Null)), "connections.not-accepted");

    let accepted = accept(buyer, &link).unwrap();
    assert_eq!(accept(buyer, &link).unwrap(), accepted);
    assert_eq!(code_of(accept(&firm("Stranger", "DE"), &link)), "connections.link-gone");
    pair.settle();
    let waiting = sync(seller);
    assert_eq!(
        json!([waiting["stage"], waiting["accepted_by"]["en"], waiting["code"]]),
        json!(["to-confirm", "Rhein Import", accepted["code"]])
    );
    assert_eq!(task_codes(seller), json!(["connection-confirm"]));
    assert_eq!((rows(buyer, "orders").len(), store.keys().len()), (0, 0));

    assert_eq!(code_of(confirm(&json!("0000 0000"))), "connections.other-code");
    confirm(&accepted["code"]).unwrap();
    pair.settle();
    assert_eq!(
        (sync(buyer)["stage"].take(), rows(buyer, "orders").len()),
        (json!("connected"), 1)
    );
    assert_eq!(code_of(accept(&firm("Stranger", "DE"), &link)), "connections.link-gone");
}

#[test]
fn a_link_ends_after_a_week_and_with_a_restore() {
    let Pair {
        mut seller,
        mut buyer,
        to_buyer,
        store: _store,
    } = Pair::apart();
    let link = invite(&seller, &to_buyer);
    let backup = seller.call(json!({ "call": "backup" }));
    seller.stop();
    buyer.start_on_day(8);
    assert_eq!(code_of(accept(&buyer, &link)), "connections.link-gone");
    let restored = Machine::restored(&backup);
    restored.go_on();
    assert_eq!(sync(&restored)["stage"], "expired");
    buyer.start();
    assert_eq!(code_of(accept(&buyer, &link)), "connections.link-gone");
    seller.start_on_day(8);
    assert_eq!(sync(&seller)["stage"], "expired");
    assert_eq!(task_codes(&seller), json!(["connection-expired"]));
}

#[test]
fn inviting_uses_the_websites_storage_and_names_one_that_partners_cannot_read() {
    let seller = firm("Ningbo Lamps", "CN");
    let to_buyer = partner(&seller, "B", "Rhein Import", "DE");
    let attempt = || {
        seller
            .app()
            .call(json!({ "call": "partner-invite", "partner": to_buyer }))
    };
    assert_eq!(code_of(attempt()), "connections.no-storage");
    let store = MockStore::start();
    seller.call(store.connect_call());
    store.set_host(Host::Private);
    assert_eq!(code_of(attempt()), "connections.not-public");
    store.set_host(Host::Website);
    assert_eq!(attempt().unwrap()["stage"], "invited");
}

#[test]
fn two_firms_that_invite_each_other_connect_once() {
    let Pair {
        seller,
        buyer,
        to_buyer,
        store,
    } = &Pair::apart();
    rent(buyer, store);
    let to_seller = partner(buyer, "S", "Ningbo Lamps", "CN");
    let links = [invite(seller, to_buyer), invite(buyer, &to_seller)];
    assert_eq!(accept(buyer, &links[0]).unwrap()["partner"], to_seller);
    assert_eq!(code_of(accept(seller, &links[1])), "connections.link-gone");
    seller.call(json!({ "call": "partner-confirm", "partner": to_buyer }));
    assert_eq!(sync(buyer)["stage"], "connected");
}

#[test]
fn a_declined_or_disconnected_partner_is_told_and_a_new_connection_brings_what_it_missed() {
    let pair = Pair::apart();
    let Pair {
        seller,
        buyer,
        to_buyer,
        store,
    } = &pair;
    accept(buyer, &invite(seller, to_buyer)).unwrap();
    sync(seller);
    seller.call(json!({ "call": "partner-disconnect", "partner": to_buyer }));
    assert_eq!(sync(buyer)["stage"], "ended");

    let to_seller = pair.connect();
    let sale = sell(seller, "SO-1", to_buyer, 100);
    pair.settle();
    let files = store.keys().len();
    buyer.call(json!({ "call": "partner-disconnect", "partner": to_seller }));
    assert_eq!(sync(seller)["stage"], "ended");
    assert_eq!(
        (task_codes(seller), store.keys().len()),
        (json!(["connection-ended"]), files - 2)
    );
    sign(
        seller,
        &seller.call(json!({ "call": "order-step-review", "orders": [sale], "step": "cancel" })),
    );
    pair.settle();
    assert_eq!(rows(buyer, "orders")[0]["status"], "agreed");

    pair.connect();
    assert_eq!(rows(buyer, "orders")[0]["status"], "cancelled");
}
