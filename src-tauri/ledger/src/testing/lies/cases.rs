//! The forged evidence cases, grouped by the check that must reject them.

use serde_json::{Value, json};

use super::{Change, Lie, ValidEvidence, add_op, forgery, good, remove_op, replace_op};
use crate::evidence::Evidence;
use crate::ids::Subject;
use crate::testing::{MemoryLedger, party, sample};
use crate::validators::Clock;

pub(super) fn form_cases(valid: &ValidEvidence<'_>, bytes: &[u8]) -> Vec<Lie> {
    let check = "canonical bytes";
    let text = String::from_utf8(bytes.to_vec()).unwrap();
    let raw = |name, text: String| Lie {
        change: Change::Text(text),
        ..forgery(name, check, Vec::new())
    };
    let shipment = valid.subject_index(&valid.sample.shipment);
    let deep = (0..9).fold(json!(1), |inner, _| json!([inner]));
    vec![
        raw("a space after a comma", text.replacen(",\"blocks\"", ", \"blocks\"", 1)),
        raw("a line break at the end", format!("{text}\n")),
        raw(
            "a member twice",
            text.replacen("{\"about\"", "{\"about\":\"gs1:01/1\",\"about\"", 1),
        ),
        raw("a needless escape", text.replacen("Sample", "S\\u0061mple", 1)),
        raw(
            "a number with a fraction",
            text.replacen("\"amount\":125000", "\"amount\":125000.0", 1),
        ),
        raw("cut off", text[..text.len() / 2].to_owned()),
        forgery("an unknown member", check, vec![add_op("/note", "")]),
        forgery("no openings member", check, vec![remove_op("/openings")]),
        forgery("another form", check, vec![replace_op("/form", "sealroad-evidence.2")]),
        forgery(
            "a name with a text-direction override",
            check,
            vec![replace_op("/genesis/name", "a\u{202E}b")],
        )
        .into_raw_text(bytes),
        forgery("a record at height 0", check, vec![replace_op("/records/0/height", 0)]),
        forgery(
            "records not sorted",
            check,
            vec![
                replace_op("/records/0", valid.value["records"][1].clone()),
                replace_op("/records/1", valid.value["records"][0].clone()),
            ],
        ),
        forgery(
            "a subject twice",
            check,
            vec![add_op("/subjects/0", valid.value["subjects"][0].clone())],
        ),
        forgery(
            "a value without a state",
            check,
            vec![replace_op(&format!("/subjects/{shipment}/state"), Value::Null)],
        ),
        forgery(
            "an opening nine levels deep",
            check,
            vec![replace_op("/openings/0/value", deep)],
        ),
        forgery(
            "a certificate without signatures",
            check,
            vec![replace_op("/commit/signatures", json!([]))],
        ),
        forgery(
            "a small-order vote key",
            check,
            vec![replace_op(
                "/commit/signatures/0/key",
                crate::testing::vectors::small_order(),
            )],
        ),
    ]
}

pub(super) fn record_cases(valid: &ValidEvidence<'_>) -> Vec<Lie> {
    let (booked, _) = valid.find_record("logistics.booked.1");
    let (departed, record) = valid.find_record("logistics.departed.1");
    let carrier = valid.subject_index(&Subject::party(record.party()));
    let outsider = Subject::party(&party("stranger"));
    let from = format!("/subjects/{carrier}/state/keys/0");
    vec![
        forgery(
            "a body changed after signing",
            "signature",
            vec![replace_op(&format!("/records/{booked}/record/body/boxes"), 41)],
        ),
        forgery(
            "a signature of another record",
            "signature",
            vec![replace_op(
                &format!("/records/{booked}/record/proof/proofValue"),
                valid.value[&"records"][departed]["record"]["proof"]["proofValue"].clone(),
            )],
        ),
        forgery(
            "signed by a stranger's key",
            "mandate",
            vec![valid.resign_booking("stranger", |_| ())],
        ),
        forgery(
            "spoken by a party that is not in the file",
            "mandate",
            vec![valid.resign_booking("stranger", |draft| draft.party = *outsider.owner().as_ref().unwrap())],
        ),
        forgery(
            "a mandate for another kind",
            "mandate",
            vec![replace_op(&format!("{from}/kinds"), json!(["parties.*"]))],
        ),
        forgery(
            "a mandate that begins with the block",
            "mandate",
            vec![replace_op(&format!("{from}/from"), 4)],
        ),
        forgery(
            "a mandate revoked before",
            "mandate",
            vec![replace_op(&format!("{from}/revoked"), 3)],
        ),
        forgery(
            "a mandate that ended before",
            "mandate",
            vec![replace_op(&format!("{from}/until"), "2026-01-01T00:00:39.999Z")],
        ),
        forgery(
            "a mandate of a key without its last day",
            "mandate",
            vec![remove_op(&format!("{from}/until"))],
        ),
        forgery(
            "a record of a block that is not in the file",
            "mandate",
            vec![remove_op("/blocks/3")],
        ),
    ]
}

/// Records that are not at the position the file claims.
pub(super) fn inclusion_cases(valid: &ValidEvidence<'_>) -> Vec<Lie> {
    let (departed, _) = valid.find_record("logistics.departed.1");
    let outside = vec![replace_op(&format!("/records/{departed}/height"), 5)];
    vec![
        forgery("a record moved to the head", "inclusion", outside),
        forgery(
            "a record at another place",
            "inclusion",
            vec![replace_op("/records/0/index", 2), remove_op("/records/1")],
        ),
        forgery(
            "a path with one hash changed",
            "inclusion",
            vec![valid.flip_digit("/records/0/path/0")],
        ),
        forgery(
            "a path with one hash more",
            "inclusion",
            vec![add_op("/records/0/path/0", "00".repeat(32))],
        ),
        forgery(
            "another body, signed again by its author",
            "inclusion",
            vec![valid.resign_booking("exporter", |draft| draft.body = json!({ "boxes": 41 }))],
        ),
    ]
}

pub(super) fn block_cases(valid: &ValidEvidence<'_>) -> Vec<Lie> {
    let ledger = &valid.sample.ledger;
    let few = |signers| serde_json::to_value(ledger.certificate(ledger.head(), signers)).unwrap();
    let mut later = ledger.head().clone();
    later.rules = crate::Hash::of(b"other rules");
    let other_ledger = MemoryLedger::new("Another", &["port"], Clock::System);
    let mut foreign = ledger.head().clone();
    foreign.validators = other_ledger.genesis.validators().hash();
    let certified = serde_json::to_value(other_ledger.certificate(&foreign, 1)).unwrap();
    vec![
        forgery(
            "a block with another time",
            "history",
            vec![replace_op("/blocks/1/header/time", "2026-01-01T00:00:20.001Z")],
        ),
        forgery(
            "a block with a wrong path",
            "history",
            vec![valid.flip_digit("/blocks/0/path/0")],
        ),
        forgery(
            "a head with other rules",
            "quorum",
            vec![replace_op("/head", serde_json::to_value(&later).unwrap())],
        ),
        forgery(
            "a head whose certificate is of another block",
            "quorum",
            vec![replace_op(
                "/commit",
                serde_json::to_value(ledger.certificate(&later, 4)).unwrap(),
            )],
        ),
        forgery("half of the validators", "quorum", vec![replace_op("/commit", few(2))]),
        forgery(
            "a vote changed",
            "quorum",
            vec![valid.flip_digit("/commit/signatures/0/signature")],
        ),
        forgery("another round", "quorum", vec![replace_op("/commit/round", 1)]),
        forgery(
            "another height in the certificate",
            "quorum",
            vec![replace_op("/commit/height", 4)],
        ),
        forgery(
            "a genesis with another name",
            "quorum",
            vec![replace_op("/genesis/name", "Sample")],
        ),
        forgery(
            "validators of another network",
            "quorum",
            vec![
                replace_op("/head", serde_json::to_value(&foreign).unwrap()),
                replace_op("/commit", certified),
            ],
        ),
        Lie {
            other_network: true,
            ..forgery("true, but of another network than expected", "network", Vec::new())
        },
    ]
}

pub(super) fn completeness_cases(valid: &ValidEvidence<'_>) -> Vec<Lie> {
    let at = |subject: &Subject| valid.subject_index(subject);
    let shipment = at(&valid.sample.shipment);
    let lot = at(&valid.sample.lot);
    let (departed, _) = valid.find_record("logistics.departed.1");
    let (origin, _) = valid.find_record("supply-chain.origin.1");
    let value = format!("/subjects/{shipment}/value");
    let absent_entry =
        |name| json!({ "proof": { "leaf": null, "siblings": [] }, "state": null, "subject": name, "value": null });
    vec![
        forgery(
            "the departure withheld",
            "completeness",
            vec![remove_op(&format!("/records/{departed}")), remove_op("/blocks/3")],
        ),
        forgery(
            "a record withheld and the count lowered",
            "completeness",
            vec![
                remove_op(&format!("/records/{departed}")),
                remove_op("/blocks/3"),
                replace_op(&format!("{value}/count"), 1),
            ],
        ),
        forgery(
            "a turn changed",
            "completeness",
            vec![replace_op(&format!("{value}/turn"), 0)],
        ),
        forgery(
            "a sibling changed",
            "completeness",
            vec![valid.flip_digit(&format!("/subjects/{shipment}/proof/siblings/0"))],
        ),
        forgery(
            "a sibling more",
            "completeness",
            vec![add_op(
                &format!("/subjects/{shipment}/proof/siblings/0"),
                "00".repeat(32),
            )],
        ),
        forgery(
            "a subject said to be absent",
            "completeness",
            vec![replace_op(
                &format!("/subjects/{shipment}"),
                absent_entry(valid.sample.shipment.as_str()),
            )],
        ),
        forgery(
            "a record that writes nothing listed",
            "completeness",
            vec![remove_op(&format!("/subjects/{lot}"))],
        ),
        forgery(
            "a block that holds no record shown",
            "completeness",
            vec![
                remove_op(&format!("/records/{origin}")),
                remove_op(&format!("/subjects/{lot}")),
            ],
        ),
    ]
}

/// Subject lists that are not the closure of the evidence's subject, and altered states.
pub(super) fn closure_cases(valid: &ValidEvidence<'_>) -> Vec<Lie> {
    let at = |subject: &Subject| valid.subject_index(subject);
    let shipment = at(&valid.sample.shipment);
    let lot = at(&valid.sample.lot);
    let (origin, _) = valid.find_record("supply-chain.origin.1");
    let shown = |subject: &Subject| {
        let subjects = vec![valid.sample.ledger.shown_subject(subject)];
        let alone = Evidence {
            subjects,
            records: Vec::new(),
            ..valid.good.clone()
        };
        let value: Value = serde_json::from_slice(&alone.to_bytes().unwrap()).unwrap();
        value["subjects"][0].clone()
    };
    let absent = Subject::owned("zebra", &party("exporter"), "none").unwrap();
    let container = Subject::code("container", "MSKU1234565").unwrap();
    let last = valid.good.subjects.len();
    vec![
        forgery(
            "a linked subject left out",
            "closure",
            vec![
                remove_op(&format!("/records/{origin}")),
                remove_op(&format!("/subjects/{lot}")),
                remove_op("/blocks/1"),
            ],
        ),
        forgery(
            "a subject over",
            "closure",
            vec![add_op("/subjects/0", shown(&container))],
        ),
        forgery(
            "an absent subject over",
            "closure",
            vec![add_op(&format!("/subjects/{last}"), shown(&absent))],
        ),
        forgery(
            "about another subject",
            "closure",
            vec![replace_op("/about", absent.as_str())],
        ),
        forgery(
            "about a subject that explains only a part",
            "closure",
            vec![replace_op("/about", valid.sample.lot.as_str())],
        ),
        forgery(
            "a state told otherwise",
            "state",
            vec![replace_op(&format!("/subjects/{shipment}/state/stage"), "arrived")],
        ),
        forgery(
            "a mandate widened",
            "state",
            vec![replace_op(
                &format!(
                    "/subjects/{}/state/keys/0/kinds",
                    at(&Subject::party(&party("carrier")))
                ),
                json!(["*"]),
            )],
        ),
    ]
}

pub(super) fn other_cases(valid: &ValidEvidence<'_>) -> Vec<Lie> {
    let backwards = sample(
        &["carrier", "chamber", "exporter", "port"],
        Clock::System,
        [10, 20, 30, 60, 50],
    );
    let whole = good(&backwards).to_bytes().unwrap();
    let mut unknown = valid.value["openings"][0].clone();
    unknown["record"] = json!(crate::Hash::of(b"nowhere"));
    vec![
        Lie {
            not_before: Some(6),
            ..forgery("older than demanded", "freshness", Vec::new())
        },
        Lie {
            change: Change::Text(String::from_utf8(whole).unwrap()),
            ..forgery("a block later than the head", "freshness", Vec::new())
        },
        forgery(
            "an opening with another value",
            "openings",
            vec![replace_op("/openings/0/value/amount", 1)],
        ),
        forgery(
            "an opening with another salt",
            "openings",
            vec![valid.flip_digit("/openings/0/salt")],
        ),
        forgery(
            "an opening of another name",
            "openings",
            vec![replace_op("/openings/0/name", "cost")],
        ),
        forgery(
            "an opening of a record not in the file",
            "openings",
            vec![replace_op("/openings/0", unknown)],
        ),
    ]
}
