//! Tests which recovery kits get this computer's keys, and the warnings when none has them.

use crate::app::protection::new_kit;
use crate::testing::network::Machine;
use crate::testing::{TestFolder, app_with_firm};
use base::convert::encode_base64;
use ledger::SecretKey;
use membership::parties::phrase;
use serde_json::{Value, json};
use workspace::backup::escrow;

fn firm() -> Machine {
    let folder = TestFolder::new();
    Machine::new(app_with_firm(&folder), folder)
}

fn ask(firm: &Machine, name: &str) -> Value {
    firm.call(json!({ "call": name }))
}

fn keys_opened_by(firm: &Machine, seed: &[u8; 32]) -> Vec<&'static str> {
    let store = &firm.app().workspace().unwrap().local_store;
    let opened = escrow::open(store, &SecretKey::from_seed(seed).public(), seed).unwrap();
    opened.into_iter().map(|(name, _)| name).collect()
}

#[test]
fn a_kit_gets_later_keys_without_its_words_and_never_the_root_key() {
    let firm = firm();
    let seed = phrase::parse(&new_kit(firm.app(), &firm.folder)).unwrap().seed;
    assert_eq!(keys_opened_by(&firm, &seed), ["vote", "reading"]);
    assert_eq!(ask(&firm, "daily-backup")["is_due"], Value::Null);

    let _colleague = firm.add_colleague("Li Na");
    assert_eq!(keys_opened_by(&firm, &seed), ["vote", "node", "reading"]);
    assert!(!ask(&firm, "home").to_string().contains("kit-untried"));
    assert_eq!(ask(&firm, "daily-backup")["is_due"], true);
    ask(&firm, "backup");
    assert_eq!(ask(&firm, "daily-backup")["is_due"], Value::Null);
}

#[test]
fn a_kit_that_is_newer_than_the_backups_asks_for_another() {
    let firm = firm();
    ask(&firm, "backup");
    new_kit(firm.app(), &firm.folder);
    assert_eq!(ask(&firm, "daily-backup")["is_due"], true);
}

#[test]
fn neither_a_replaced_kit_nor_one_that_was_only_named_opens_anything() {
    let firm = firm();
    let replaced = phrase::parse(&new_kit(firm.app(), &firm.folder)).unwrap().seed;
    let file = encode_base64(b"report");
    let attach = json!({ "call": "document-attach", "name": "report.txt", "media_type": "", "file": file });
    firm.call(attach.clone());
    assert_eq!(ask(&firm, "backup")["warnings"], Value::Null);

    let untested = [7; 32];
    let named = json!({ "key": SecretKey::from_seed(&untested).public() });
    firm.sign("parties.recovery-named.1", named, json!({}));
    // The ledger was opened anew, which drops the files of forms that have no draft.
    firm.call(attach);
    for call in ["backup", "fsck"] {
        assert_eq!(
            ask(&firm, call)["warnings"][0]["code"],
            "backup-kit-incomplete",
            "{call}"
        );
    }
    for seed in [&*replaced, &untested] {
        assert!(keys_opened_by(&firm, seed).is_empty());
    }
}
