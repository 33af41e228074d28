//! Tests the mailbox against validators that are dead, lie, or refuse for quota.

use super::*;
use crate::testing::call_error_code;
use crate::testing::network::PASSPHRASE;
use ledger::{DeviceCertificate, Hash, Party, PublicKey, SecretKey};
use node::fuzzing::{Deposit, Envelope, MailboxAction, MailboxRequest, MailboxResponse, Position};
use node::transport::{Limits, PeerRequest, PeerService, Reply, Role, Transport, TransportConfig};
use node::{DataFolder, KeyLock, Keystore};
use std::sync::{Arc, Mutex};
use workspace::keys::NODE_KEY;

const QUESTION: &str = "Can you ship before the third of May?";
/// The reading key of a device that the liar invents.
const INVENTED_READING: [u8; 32] = [9; 32];

fn send_message(from: &Machine, subject: &str, to: &Machine, text: &str) {
    from.wait_until(&json!({ "call": "open", "subject": subject }), "the page", |page| {
        page["conversation"].is_object()
    });
    from.call(json!({ "call": "message-send", "subject": subject, "to": to.party, "text": text }));
}

fn messages(machine: &Machine, subject: &str) -> Value {
    machine.call(json!({ "call": "open", "subject": subject }))["conversation"]["messages"].clone()
}

#[test]
fn desktops_that_never_run_together_trade_with_a_validator_dead() {
    let mut network = TestNetwork::new(4);
    let (mut seller, picture) = join_and_list(&network);
    seller.stop();
    let mut buyer = network.join("Rhine Home", "DE", "buyer");
    network.validators[3].stop();
    let call = json!({ "call": "picture", "hash": picture, "seller": seller.party });
    let address = format!("data:image/jpeg;base64,{}", encode_base64(PICTURE));
    buyer.wait_until(&call, "the picture", |shown| shown["address"] == address);
    let subject = buyer.subject("order", "O-1");
    let offer = order(&buyer, &seller, "O-1", PRICE);
    send_message(&buyer, &subject, &seller, QUESTION);
    let to_stranger =
        json!({ "call": "message-send", "subject": subject, "to": network.validators[0].party, "text": "?" });
    assert_eq!(call_error_code(buyer.app(), to_stranger), "message.recipient");
    buyer.wait_until_sent();
    buyer.stop();

    seller.start();
    let home = json!({ "call": "home" });
    let page = seller.wait_until(&home, "the message", |page| {
        home_entry(page, "message-unread").is_some()
    });
    assert_eq!(home_entry(&page, "message-unread").unwrap()["subject"], subject);
    let message = messages(&seller, &subject)[0].clone();
    assert_eq!((&message["text"], &message["mine"]), (&json!(QUESTION), &json!(false)));
    seller.call(json!({ "call": "messages-read", "ids": [message["id"]] }));
    assert_eq!(home_entry(&seller.call(home), "message-unread"), None);
    accept(&seller, &buyer, &offer);
    let (invoice, record) = invoice(&seller, &buyer, "R-1", AMOUNT);
    // The author's disk dies the moment that the invoice is confirmed.
    wait_for("the invoice", || is_confirmed(&network.validators[0], &record));
    seller.stop();

    buyer.start();
    wait_until_read(&buyer, &invoice, &record, &amount(AMOUNT));
    network.validators[3].start();
    wait_for("the fourth validator gets it too", || is_complete(&buyer, 4));
    for text in [PRICE.to_string(), AMOUNT.to_string(), QUESTION.to_owned()] {
        assert!(holds(&buyer.folder.0, &text), "{text}");
        assert!(
            network.validators.iter().all(|one| !holds(&one.folder.0, &text)),
            "{text}"
        );
    }
}

/// Acknowledges and drops everything, hides all devices, invents others, and serves garbage.
struct Liar {
    network: Hash,
    deposits: Arc<Mutex<Vec<Deposit>>>,
}

impl PeerService for Liar {
    fn role(&self, _peer: &PublicKey) -> Role {
        Role::Validator
    }

    fn handle(&self, _from: PublicKey, request: PeerRequest) -> Reply {
        let Some((asked, _)) = MailboxRequest::parse(&request.body) else {
            return Reply::refused(503, "node.busy", "");
        };
        let mut response = MailboxResponse {
            devices: Vec::new(),
            directory: 1,
            envelopes: Vec::new(),
            have: u64::MAX,
            position: Position {
                sequence: 1,
                session: self.network,
            },
            quota: 1,
        };
        let key = SecretKey::from_seed(&[66; 32]);
        let invent = |party: Party| DeviceCertificate::issue(self.network, party, key.public(), INVENTED_READING, &key);
        let mut chunk = Vec::new();
        match asked.action {
            MailboxAction::Collect { after, .. } => response.envelopes.push(Envelope {
                device: DeviceCertificate::parse(&request.credentials).unwrap(),
                number: after + 1,
                sealed: "garbage".to_owned(),
            }),
            MailboxAction::Devices(parties) => response.devices.extend(parties.into_iter().map(invent)),
            MailboxAction::Deposit { envelopes, .. } => self.deposits.lock().unwrap().extend(envelopes),
            MailboxAction::Download { length, .. } => chunk.resize(length as usize, 7),
            MailboxAction::Upload(_) | MailboxAction::Withdraw(_) => {}
        }
        Reply::whole(response.to_bytes(&chunk))
    }
}

/// Stops the last validator and answers with its key at its address.
fn replace_with_liar(network: &mut TestNetwork) -> (Transport, Arc<Mutex<Vec<Deposit>>>) {
    let machine = network.validators.last_mut().unwrap();
    machine.stop();
    let folder = DataFolder::open(&machine.folder.0).unwrap();
    let mut keys = Keystore::open(&folder, &KeyLock::Passphrase(PASSPHRASE.to_owned())).unwrap();
    let key = keys.take(NODE_KEY).unwrap();
    let descriptor = network.invitation.seats.iter().find(|one| one.node == key.public());
    let config = TransportConfig {
        listen: Some(descriptor.unwrap().addresses[0].to_string().parse().unwrap()),
        key: Arc::new(key),
        network: network.invitation.genesis.network(),
        workers: 1,
        limits: Limits::default(),
    };
    let deposits = Arc::new(Mutex::new(Vec::new()));
    let liar = Liar {
        network: config.network,
        deposits: Arc::clone(&deposits),
    };
    (Transport::start(config, Arc::new(liar)).unwrap(), deposits)
}

#[test]
fn lying_validator_loses_and_learns_nothing() {
    let mut network = TestNetwork::new(4);
    let (_liar, deposits) = replace_with_liar(&mut network);
    let (mut seller, _) = join_and_list(&network);
    let mut buyer = network.join("Rhine Home", "DE", "buyer");
    let subject = buyer.subject("order", "O-1");
    let offer = order(&buyer, &seller, "O-1", PRICE);
    wait_until_read(&seller, &subject, &offer, &prices(PRICE));
    buyer.stop();
    hand_over(&seller, &buyer, &document());
    seller.wait_until_sent();
    // Its acknowledgement is worth nothing, so the document is safe only once the others have it.
    wait_for("all validators have it", || is_complete(&seller, 4));
    seller.stop();
    buyer.start();
    assert!(wait_for_document(&buyer) == document());

    // Left alone with the liar, the buyer takes neither its acknowledgement nor its document.
    buyer.stop();
    network.validators[..3].iter_mut().for_each(Machine::stop);
    std::fs::remove_dir_all(buyer.folder.0.join("documents")).unwrap();
    buyer.start();
    buyer.wait_until(&json!({ "call": "documents" }), "garbage is refused", |page| {
        page["documents"][0]["failed"]["code"] == "documents.wrong-hash"
    });
    wait_for("the liar has the rest", || is_complete(&buyer, 1));
    deposits.lock().unwrap().clear();
    send_message(&buyer, &subject, &seller, QUESTION);
    wait_for("the liar is sent the message", || {
        let deposits = deposits.lock().unwrap();
        // It hides the seller's device, which the others have shown.
        deposits.iter().any(|one| one.party.to_string() == seller.party) && is_complete(&buyer, 1)
    });
    assert_eq!(messages(&buyer, &subject)[0]["unsent"], true);
    assert_eq!(buyer.call(json!({ "call": "session" }))["unsent"], 1);
    let is_invented = |one: &Deposit| one.keys.contains(&Hash(INVENTED_READING));
    assert!(!deposits.lock().unwrap().iter().any(is_invented));
    network.validators[..2].iter_mut().for_each(Machine::start);
    buyer.wait_until_sent();
    assert!(wait_for_document(&buyer) == document());
    buyer.stop();
    seller.start();
    wait_for("the message arrives", || {
        messages(&seller, &subject)[0]["text"] == QUESTION
    });
}

/// The buyer is the only validator's own firm.
#[test]
fn full_mailbox_refuses_by_name_and_holds_the_record() {
    let network = TestNetwork::new(1);
    let operator = &network.validators[0];
    let (mut seller, _) = join_and_list(&network);
    let quota = |mib: u32| json!({ "call": "mailbox-quota", "mib": mib });
    assert_eq!(call_error_code(seller.app(), quota(0)), "mailbox.not-a-validator");
    seller.stop();
    let first = order(operator, &seller, "O-1", PRICE);
    operator.wait_until_sent();
    assert_eq!(operator.call(quota(0))["own"], json!({ "used_mib": 1, "quota_mib": 0 }));
    let second = order(operator, &seller, "O-2", AMOUNT);
    seller.start();
    accept(&seller, operator, &first);
    let (invoice, record) = invoice(&seller, operator, "R-1", AMOUNT);
    for (machine, held) in [(operator, &second), (&seller, &record)] {
        let is_named = |page: &Value| home_entry(page, "mailbox-full").is_some();
        let page = machine.wait_until(&json!({ "call": "home" }), "the refusal", is_named);
        assert_eq!(
            home_entry(&page, "mailbox-full").unwrap()["values"]["validators"],
            "Operator 1"
        );
        // A later record that does not depend on it is confirmed.
        let product = json!({ "number": "P-2", "name": { "en": "Pillow" }, "unit": "H87" });
        let later = machine.sign("supply-chain.product-defined.1", product, json!({}));
        wait_for("the product", || is_confirmed(operator, &later));
        assert!(!is_confirmed(operator, held));
    }
    operator.call(quota(1));
    wait_until_read(&seller, &operator.subject("order", "O-2"), &second, &prices(AMOUNT));
    wait_until_read(operator, &invoice, &record, &amount(AMOUNT));
}

#[test]
fn a_damaged_queue_still_reaches_the_network_and_says_what_it_lost() {
    let mut network = TestNetwork::new(1);
    let (seller, _) = join_and_list(&network);
    let mut buyer = network.join("Rhine Home", "DE", "buyer");
    let subject = buyer.subject("order", "O-1");
    let first = order(&buyer, &seller, "O-1", PRICE);
    wait_until_read(&seller, &subject, &first, &prices(PRICE));
    buyer.wait_until_sent();
    network.validators[0].stop();
    let second = order(&buyer, &seller, "O-2", AMOUNT);
    send_message(&buyer, &subject, &seller, QUESTION);
    buyer.stop();
    let store = node::open_connection(buyer.folder.0.join("desk.db")).unwrap();
    let sql = "UPDATE desk SET value = '[]' WHERE space IN ('mail-unsent', 'mail-logs') OR instr(value, ?1)";
    store.execute(sql, [QUESTION]).unwrap();
    buyer.start();
    assert_eq!(buyer.call(json!({ "call": "session" }))["unsent"], 2);
    network.validators[0].start();
    wait_until_read(&seller, &buyer.subject("order", "O-2"), &second, &prices(AMOUNT));
    buyer.wait_until_sent();
    wait_for("the logs are sent", || is_complete(&buyer, 1));
    let notice = || home_entry(&buyer.call(json!({ "call": "home" })), "mail-damaged");
    assert_eq!(notice().unwrap()["values"]["total"], "1");
    buyer.call(json!({ "call": "reset-damaged", "settings": "mail" }));
    assert_eq!((notice(), messages(&buyer, &subject)), (None, json!([])));
}
