//! Tests that a firm moves after its root key was replaced, recovered or stolen.

use super::{fill, labels, lists, read_note, solo_firm, start, wait_for};
use crate::testing::network::{Machine, PASSPHRASE, TestNetwork};
use crate::testing::trade::{pieces, place};
use crate::testing::{call_error_code, recovery_phrase};
use base::convert::{decode_base64, encode_base64};
use goods::labels::address::LabelData;
use goods::supply_chain::foreign_keys::foreign_key;
use goods::supply_chain::serial_numbers::{is_hidden_code, made};
use ledger::DAY_MILLIS;
use node::{Clock as _, SystemClock};
use serde_json::{Value, json};
use workspace::call::Host as _;
use workspace::keys;

fn replacement(firm: &Machine) -> Value {
    let workspace = firm.app().workspace().unwrap();
    let key = workspace.keys().as_mut().unwrap().get_or_create("root-2").unwrap();
    json!({ "key": key, "reason": "routine" })
}

/// Returns the new key.
pub(super) fn replace_root(firm: &Machine, is_stolen: bool) -> String {
    let mut body = replacement(firm);
    body["suspected_since"] = json!(is_stolen.then(|| SystemClock.now().plus_millis(-DAY_MILLIS)));
    firm.sign("parties.root-replaced.1", body.clone(), json!({}));
    firm.wait_until_sent();
    body["key"].as_str().unwrap().to_owned()
}

/// Returns the preview.
fn move_under_new_party(firm: &mut Machine, network: &TestNetwork) -> Value {
    let invitation = encode_base64(network.invitation.to_text().as_bytes());
    let preview = firm.call(json!({ "call": "move-preview", "invitation": invitation }));
    assert_eq!(preview["obstacles"], json!([]));
    preview["new_party"].as_str().unwrap().clone_into(&mut firm.party);
    network.vote(&firm.party, "admitted");
    start(firm, network);
    // The former attempt's obstacle may show once more.
    firm.wait_until(&json!({ "call": "move-status" }), "the move", |status| {
        status["stage"] == "done"
    });
    firm.wait_until_sent();
    preview
}

fn recover(firm: &mut Machine) {
    let kit = firm.call(json!({ "call": "kit-make", "to": firm.folder.0, "language": "en" }));
    let words = recovery_phrase(&std::fs::read_to_string(kit["file"]["path"].as_str().unwrap()).unwrap());
    firm.call(json!({ "call": "kit-try", "words": words }));
    firm.sign("parties.recovery-named.1", json!({ "key": kit["key"] }), json!({}));
    firm.stop();
    let app = firm.folder.open();
    let review = app.call(json!({ "call": "recover", "words": words, "reason": "lost", "passphrase": PASSPHRASE }));
    app.call(json!({ "call": "sign", "review": review.unwrap()["review"], "draft": null }))
        .unwrap();
    drop(app);
    firm.start();
}

fn enter_order_in_parts(firm: &Machine) {
    let numbers = || (0..60).map(|number| format!("N{number}"));
    let products = Vec::from_iter(numbers().map(|number| crate::testing::product_payload(&number)));
    let review = firm.call(json!({ "call": "review", "payloads": products }));
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    let lines = numbers().map(|number| json!({ "product": firm.subject("product", &number), "quantity": pieces(5) }));
    let by = SystemClock.now().plus_millis(9 * DAY_MILLIS);
    let order = json!({ "number": "L", "seller": { "party": firm.party }, "lines": Vec::from_iter(lines),
        "buyer": { "partner": firm.subject("partner", "K") },
        "delivery": { "by": by, "place": place("Hamburg", "DEHAM"), "incoterm": "DAP" } });
    let prices = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": vec![100; 60] } });
    firm.sign("marketplace.order-entered.1", order, prices);
}

#[test]
fn a_recovered_firm_keeps_its_lists_and_printed_labels() {
    let mut firm = solo_firm();
    let network = TestNetwork::new(1);
    fill(&firm);
    enter_order_in_parts(&firm);
    let printed = String::from_utf8(decode_base64(labels(&firm).as_str().unwrap(), "").unwrap()).unwrap();
    recover(&mut firm);
    let known = |firm: &Machine| {
        let key = foreign_key(&firm.app().workspace().unwrap(), &firm.subject("partner", "K")).unwrap();
        json!([lists(firm), key]).to_string().replace(&firm.party, "us")
    };
    let before = known(&firm);
    let former = firm.party.clone();
    let preview = move_under_new_party(&mut firm, &network);
    assert!(
        preview["suspect"] == 0 && preview["kinds"]["marketplace.part"] == 2,
        "{preview}"
    );
    // As on a computer that is added later.
    firm.app().local_store().clear(workspace::alias::NAME).unwrap();
    firm.stop();
    firm.start();
    assert_eq!(known(&firm), before);
    read_note(&firm, "test report");
    let workspace = firm.app().workspace().unwrap();
    let lot = firm.subject("lot", "A").parse().unwrap();
    let cells: Vec<&str> = printed.lines().nth(1).unwrap().split(',').collect();
    assert!(made(&workspace, &lot, cells[3]).unwrap().is_made());
    assert!(is_hidden_code(&workspace, &lot, cells[3], cells[5]).unwrap());
    assert_eq!(LabelData::parse(cells[4]).unwrap().find(&workspace).unwrap(), Some(lot));

    let site = crate::testing::TestFolder::new();
    let publish =
        json!({ "call": "passport-publish", "subject": "A", "base_url": "https://lamps.example", "out": site.0 });
    firm.wait_until(&publish, "the site", |_| true);
    let path = cells[4]
        .trim_start_matches("https://lamps.example/")
        .split('?')
        .next()
        .unwrap();
    assert!(site.0.join(path).join("index.html").exists());
    let document = goods::passport::did_web::did_document(&workspace, "https://lamps.example").unwrap();
    assert!(document["alsoKnownAs"].to_string().contains(&former));
}

#[test]
fn only_a_theft_interrupts_a_move_and_its_records_stay_marked() {
    let mut firm = solo_firm();
    let network = TestNetwork::new(1);
    super::define(&firm, "P");
    start(&firm, &network);
    wait_for(&firm, "applying");
    let routine =
        json!({ "call": "review", "payloads": [{ "kind": "parties.root-replaced.1", "body": replacement(&firm) }] });
    assert_eq!(call_error_code(firm.app(), routine.clone()), "move.under-way");
    firm.call(json!({ "call": "move-cancel" }));
    assert!(firm.call(routine).to_string().contains("consequence.move-left-behind"));
    start(&firm, &network);
    replace_root(&firm, true);
    super::define(&firm, "Q");
    firm.wait_until(&json!({ "call": "move-status" }), "the obstacle", |status| {
        status["obstacle"]["why"]["code"] == "move.root-replaced"
    });
    firm.stop();
    firm.start();
    assert_eq!(move_under_new_party(&mut firm, &network)["suspect"], 2);
    let workspace = firm.app().workspace().unwrap();
    let marked = ["P", "Q"].map(|number| {
        let first = workspace
            .node
            .creation(&firm.subject("product", number).parse().unwrap());
        let party = keys::party_state(&workspace, &workspace.party()).unwrap();
        keys::is_suspect(&party.unwrap(), &first.unwrap().unwrap())
    });
    assert_eq!(marked, [true, false]);
}
