//! A connection outlasts what happens to the storage, the computers and the firms.

use super::super::meeting::{move_into, move_with_new_root};
use super::*;
use crate::testing::network::TestNetwork;
use crate::testing::proxy;
use std::io::Read as _;
use test_support::mock_store::SECRET;

#[test]
fn a_forged_damaged_or_oversized_mailbag_changes_nothing_and_is_replaced() {
    let pair = Pair::connected();
    let other = Pair::connected();
    sell(&other.seller, "SO-FOREIGN", &other.to_buyer, 1);
    sync(&other.seller);
    let outgoing = |store: &MockStore| store.keys().into_iter().find(|key| key.contains("/out/")).unwrap();
    let foreign = other.store.file(&outgoing(&other.store)).unwrap();
    for (count, content) in (1..).zip([foreign, "<html>".to_owned(), "x".repeat(17 << 20), String::new()]) {
        sell(&pair.seller, &format!("SO-{count}"), &pair.to_buyer, count);
        sync(&pair.seller);
        for key in pair.store.keys() {
            pair.store.insert(&key, &content);
        }
        pair.settle();
        assert_eq!(json!(rows(&pair.buyer, "orders").len()), count);
    }
    assert_eq!(task_codes(&pair.buyer), json!([]));
}

/// The partner cannot tell that from silence, so it is for the writer to post again.
#[test]
fn a_mailbag_that_the_storage_rolls_back_to_the_last_one_read_is_posted_again() {
    let pair = Pair::connected();
    let key = pair.store.keys().into_iter().find(|key| key.contains("/out/")).unwrap();
    let last_read = pair.store.file(&key).unwrap();
    sell(&pair.seller, "SO-1", &pair.to_buyer, 1);
    sync(&pair.seller);
    pair.store.insert(&key, &last_read);
    pair.settle();
    assert_eq!(rows(&pair.buyer, "orders").len(), 1);
}

#[test]
fn letters_go_after_a_failed_download_and_after_a_rate_limit() {
    let pair = Pair::connected();
    let Pair {
        seller, buyer, store, ..
    } = &pair;
    sell(seller, "SO-1", &pair.to_buyer, 1);
    store.set_host(Host::BusyForReads);
    assert_eq!(sync(seller)["problem"]["code"], "storage.busy");
    store.set_host(Host::Website);
    sync(buyer);
    assert_eq!(rows(buyer, "orders").len(), 1);

    store.take_writes();
    store.set_host(Host::Sluggish);
    for number in ["SO-2", "SO-3"] {
        sell(seller, number, &pair.to_buyer, 2);
        assert_eq!(sync(seller)["problem"], Value::Null);
    }
    assert!(store.take_writes().contains(&"refused".to_owned()));
}

#[test]
fn a_stuck_connection_names_its_cause_and_a_new_secret_mends_it() {
    let pair = Pair::connected();
    let Pair {
        seller,
        buyer,
        to_buyer,
        store,
    } = &pair;
    ship(seller, "S-1", to_buyer, &[("L-1", 5)]);
    pair.settle();
    store.set_host(Host::Refuses("SignatureDoesNotMatch"));
    recall_lot(seller, "L-1");
    assert_eq!(sync(seller)["problem"]["code"], "storage.secret");
    assert_eq!(task_codes(seller), json!(["connection-recall", "connection-stuck"]));
    depart(buyer, &rows(buyer, "shipments")[0]["subject"]);
    super::super::meeting::deliver(buyer, &rows(buyer, "shipments")[0]["subject"]);
    assert_eq!(sync(buyer)["problem"]["code"], "connections.refused");

    store.set_host(Host::Website);
    let mut call = store.connect_call();
    (call["call"], call["secret"]) = (json!("partner-storage"), json!(format!("{SECRET}-new")));
    seller.call(call);
    pair.settle();
    assert_eq!(rows(buyer, "lots")[0]["status"], "recalled");
    assert_eq!(rows(seller, "shipments")[0]["status"], "delivered");

    store.set_host(Host::Private);
    sync(buyer);
    assert_eq!(sync(seller)["problem"]["code"], "connections.not-public");
    store.set_host(Host::Website);
    pair.settle();
    let elsewhere = MockStore::start();
    rent(seller, &elsewhere);
    assert_eq!(sync(seller)["problem"]["code"], "connections.other-storage");
}

#[test]
fn the_invited_firm_writes_for_weeks_while_the_inviter_is_away() {
    let mut pair = Pair::apart();
    let to_seller = pair.connect();
    pair.seller.stop();
    pair.buyer.start_on_day(40);
    product(&pair.buyer, "LAMP", "Lamp");
    let purchase = order(&pair.buyer, "purchase", &to_seller, "LAMP");
    assert_eq!(sync(&pair.buyer)["problem"], Value::Null);
    pair.buyer.start_on_day(45);
    sync(&pair.buyer);
    assert_eq!(task_codes(&pair.buyer), json!(["connection-silent"]));
    pair.buyer.start_on_day(70);
    assert_eq!(sync(&pair.buyer)["problem"]["code"], "connections.inviter-away");
    pair.seller.start_on_day(70);
    sync(&pair.seller);
    pair.seller.call(json!({ "call": "confirm-clock" }));
    pair.settle();
    answer(&pair.seller, &tasks(&pair.seller)[0], None).unwrap();
    pair.settle();
    assert_eq!(tasks(&pair.seller), Vec::<Value>::new());
    assert_eq!(
        (delivery(&pair.buyer, &purchase), task_codes(&pair.buyer)),
        (json!(["entered"]), json!([]))
    );
}

#[test]
fn a_colleagues_order_goes_through_the_main_computer() {
    let pair = Pair::connected();
    let colleague = pair.seller.add_colleague("Li");
    let connections = json!({ "call": "partner-connections" });
    let seen = colleague.wait_until(&connections, "the state", |all| {
        all["connections"][0]["stage"] == "connected"
    });
    assert_eq!(seen["is_main"], false);
    listed(&colleague, "products", |page| page["total"] == 1);
    let sale = sell(&colleague, "SO-1", &pair.to_buyer, 100);
    test_support::wait_until("the letter is entered", || {
        sync(&pair.seller);
        sync(&pair.buyer);
        delivery(&colleague, &sale) == json!(["entered"])
    });
    assert_eq!(rows(&pair.buyer, "orders").len(), 1);
}

#[test]
fn a_connection_outlasts_each_firms_move_into_an_alliance() {
    let mut pair = Pair::connected();
    let shipment = ship(&pair.seller, "S-1", &pair.to_buyer, &[("L-1", 5)]);
    pair.settle();
    let carrier_arrives = |pair: &Pair, carrier: &str| {
        amend(&pair.seller, &shipment, "carrier", carrier);
        test_support::wait_until(carrier, || {
            for firm in [&pair.seller, &pair.buyer] {
                sync(firm);
                tasks(firm).iter().for_each(|entry| drop(answer(firm, entry, None)));
            }
            let copies = rows(&pair.buyer, "shipments");
            copies.len() == 1 && open(&pair.buyer, &copies[0]["subject"])["view"]["plan"]["carrier"] == carrier
        });
    };
    let networks = [TestNetwork::new(1), TestNetwork::new(1)];
    move_into(&networks[0], &pair.seller);
    carrier_arrives(&pair, "COSCO");
    move_with_new_root(&networks[1], &mut pair.buyer);
    carrier_arrives(&pair, "Maersk");
}

#[test]
fn letters_go_through_the_firms_proxy() {
    let pair = Pair::apart();
    let storage = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let address = proxy::start(storage.local_addr().unwrap()).to_string();
    let login = json!({ "call": "set-proxy", "address": address, "user": proxy::USER, "password": proxy::PASSWORD });
    pair.seller.call(login);
    let (sender, first_byte) = std::sync::mpsc::channel();
    std::thread::spawn(move || {
        let mut byte = [0];
        storage.accept().unwrap().0.read_exact(&mut byte).unwrap();
        sender.send(byte[0]).unwrap();
    });
    let mut call = pair.store.connect_call();
    (call["call"], call["setting"]["base_url"]) = (json!("partner-storage"), json!(""));
    call["setting"]["endpoint"] = json!(format!("https://{}", proxy::DESTINATION));
    // No test has a certificate for that name, so the round trip ends where TLS begins.
    assert_eq!(pair.seller.app().call(call).unwrap_err()["code"], "storage.unreachable");
    let tls_handshake = 22;
    assert_eq!(first_byte.recv(), Ok(tls_handshake));
}

#[test]
fn a_letter_comes_again_if_its_receipt_has_outlived_its_records() {
    let mut pair = Pair::connected();
    let backup = pair.buyer.call(json!({ "call": "backup" }));
    sell(&pair.seller, "SO-1", &pair.to_buyer, 5);
    pair.settle();
    // A backup copies the ledger first, so its local store may be the newer one.
    let namespaces = ["letters-received", "connection-channels"];
    let later = namespaces.map(|space| pair.buyer.app().workspace().unwrap().local_store.list(space).unwrap());
    pair.buyer.stop();
    pair.buyer = Machine::restored(&backup);
    for (space, entries) in namespaces.into_iter().zip(later) {
        let entries = entries.into_iter().map(|(key, value, _)| (key, value));
        let workspace = pair.buyer.app().workspace().unwrap();
        workspace.local_store.put_all(space, entries).unwrap();
    }
    pair.buyer.go_on();
    pair.buyer
        .call(json!({ "call": "last-numbers-confirm", "numbers": [] }));
    pair.settle();
    answer_returned(&pair.buyer, false);
    pair.settle();
    assert_eq!(rows(&pair.buyer, "orders").len(), 1);
}
