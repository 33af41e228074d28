//! Tests that all of a firm's devices get what their mandates allow, also after a restore, and that erased fields stay
//! away.

use super::*;
use crate::testing::call_ok;
use crate::testing::network::PASSPHRASE;

fn restore(backup: &Value) -> Machine {
    let folder = TestFolder::new();
    let app = folder.open();
    call_ok(
        &app,
        json!({ "call": "restore", "folder": backup, "passphrase": PASSPHRASE }),
    );
    Machine::new(app, folder)
}

#[test]
fn clerks_see_the_same_amounts_and_a_scanner_none() {
    let network = TestNetwork::new(1);
    let (mut seller, _) = join_and_list(&network);
    let mut buyer = network.join("Rhine Home", "DE", "buyer");
    let subject = buyer.subject("order", "O-1");
    let offer = order(&buyer, &seller, "O-1", PRICE);
    accept(&seller, &buyer, &offer);
    let (first, record) = invoice(&seller, &buyer, "R-1", AMOUNT);
    hand_over(&seller, &buyer, &document());
    assert!(wait_for_document(&buyer) == document());
    let (mut clerk, clerk_key) = network.add_device(&buyer, "Purchasing 2", "*");
    let (mut scanner, _) = network.add_device(&buyer, "Gate", "logistics.*");

    // The counterparty seals what it sent to a new device.
    buyer.stop();
    clerk.start();
    wait_until_read(&clerk, &first, &record, &amount(AMOUNT));
    let page = clerk.wait_until(&json!({ "call": "open", "subject": subject }), "the order", |_| true);
    assert_eq!(page["timeline"][0]["private_awaited"], json!(["prices"]), "{page:#}");
    // The firm's own devices seal the rest, and what the counterparty sent.
    seller.stop();
    buyer.start();
    scanner.start();
    wait_until_read(&clerk, &subject, &offer, &prices(PRICE));
    assert!(wait_for_document(&scanner) == document());

    let revoked = json!({ "key": clerk_key, "reason": "left the firm" });
    buyer.sign("parties.mandate-revoked.1", revoked, json!({}));
    buyer.wait_until_sent();
    seller.start();
    let (second, record) = invoice(&seller, &buyer, "R-2", AMOUNT + 1);
    wait_until_read(&buyer, &second, &record, &amount(AMOUNT + 1));
    clerk.wait_until(&json!({ "call": "mailbox" }), "the refusal", |page| {
        page["validators"][0]["problem"]["code"] == "mailbox.not-a-member"
    });
    assert!(!holds(&clerk.folder.0, &(AMOUNT + 1).to_string()));
    for sum in [PRICE, AMOUNT, AMOUNT + 1] {
        assert!(!holds(&scanner.folder.0, &sum.to_string()), "{sum}");
    }
}

#[test]
fn old_backup_gets_everything_back_but_what_was_erased() {
    let mut network = TestNetwork::new(1);
    let (mut seller, _) = join_and_list(&network);
    let mut buyer = network.join("Rhine Home", "DE", "buyer");
    let backup = buyer.call(json!({ "call": "backup" }))["path"].clone();
    let subject = buyer.subject("order", "O-1");
    let offer = order(&buyer, &seller, "O-1", PRICE);
    accept(&seller, &buyer, &offer);
    let erased = order(&buyer, &seller, "O-2", PRICE + 1);
    wait_until_read(&seller, &buyer.subject("order", "O-2"), &erased, &prices(PRICE + 1));
    let (invoice, record) = invoice(&seller, &buyer, "R-1", AMOUNT);
    wait_until_read(&buyer, &invoice, &record, &amount(AMOUNT));
    seller.stop();

    // The validator loses its mailbox, and the buyer alone fills it again.
    buyer.stop();
    network.validators[0].stop();
    for file in ["mailbox.db", "mailbox.db-wal", "mailbox.db-shm"] {
        std::fs::remove_file(network.validators[0].folder.0.join(file)).unwrap_or_default();
    }
    network.validators[0].start();
    buyer.start();
    wait_for("the mailbox is filled", || is_complete(&buyer, 1));
    let workspace = buyer.app().workspace().unwrap();
    workspace
        .network()
        .unwrap()
        .erase(&erased.parse().unwrap(), "prices")
        .unwrap();
    assert_eq!(workspace.private.openings(&erased.parse().unwrap()).unwrap(), []);
    drop(workspace);
    buyer.wait_until_sent();
    buyer.stop();

    let restored = restore(&backup);
    wait_until_read(&restored, &subject, &offer, &prices(PRICE));
    wait_until_read(&restored, &invoice, &record, &amount(AMOUNT));
    assert!(!holds(&restored.folder.0, &(PRICE + 1).to_string()));
}
