//! The forged evidence files, grouped by the part that is tampered with.

use serde_json::{Value, json};

use super::fixtures::EvidenceFixtures;
use super::{Forgery, array_of, index_of, is_kind, writes_subject};

const RECALL_KIND: &str = "supply-chain.recalled.1";

fn is_recall_of(entry: &Value, subject: &str) -> bool {
    is_kind(entry, RECALL_KIND) && writes_subject(entry, subject)
}

/// Changes the first character of a string; hexadecimal stays hexadecimal.
fn alter_first_char(text: &Value) -> String {
    let text = text.as_str().unwrap();
    let other = if text.starts_with('0') { "1" } else { "0" };
    format!("{other}{}", &text[1..])
}

fn subject_index(file: &Value, name: &str) -> usize {
    index_of(file, "subjects", |entry| entry["subject"] == name)
}

/// Forgeries that hide a recall from the buyer.
pub fn recall_forgeries(fixtures: &EvidenceFixtures) -> Vec<Forgery> {
    let [piece, lot, cloth] = &fixtures.recalled;
    let dropped = |name, subject: &str| {
        Forgery::new(name, "completeness", &fixtures.good).without_records(|entry| is_recall_of(entry, subject))
    };
    let at = subject_index(&fixtures.good, piece);
    let before = subject_index(&fixtures.older, piece);
    let count = fixtures.good["subjects"][at]["value"]["count"].as_u64().unwrap();
    vec![
        dropped("the recall of the piece left out", piece),
        dropped("the recall of its lot left out", lot),
        // This recall is in the last block; under the older head, the blocks of the other recalls are in the future.
        Forgery::new(
            "the recall of the cloth left out with its block",
            "history",
            &fixtures.good,
        )
        .retain("records", |entry| !is_recall_of(entry, cloth))
        .set("/head", fixtures.older["head"].clone()),
        Forgery::new(
            "the recall of the cloth left out, the head kept",
            "completeness",
            &fixtures.good,
        )
        .retain("records", |entry| !is_recall_of(entry, cloth)),
        dropped("the recall of the piece left out and not counted", piece)
            .set(&format!("/subjects/{at}/value/count"), count - 1),
        dropped("the piece as it stood before its recall", piece)
            .set(&format!("/subjects/{at}"), fixtures.older["subjects"][before].clone()),
        Forgery::new("every recall left out", "completeness", &fixtures.good)
            .without_records(|entry| is_kind(entry, RECALL_KIND)),
    ]
}

/// Forgeries that alter or omit signed records.
pub fn record_forgeries(fixtures: &EvidenceFixtures) -> Vec<Forgery> {
    let good = &fixtures.good;
    let delivered = index_of(good, "records", |entry| is_kind(entry, "logistics.delivered.1"));
    let arrived = index_of(good, "records", |entry| is_kind(entry, "logistics.arrived.1"));
    let proof = |at: usize| format!("/records/{at}/record/proof/proofValue");
    let record = |at: usize, member: &str| format!("/records/{at}/record/{member}");
    let registered = good["records"][0]["record"].clone();
    let dropped =
        |name, kind: &str| Forgery::new(name, "completeness", good).without_records(|entry| is_kind(entry, kind));
    vec![
        dropped("no delivery", "logistics.delivered.1"),
        dropped("no damage", "logistics.exception-raised.1"),
        dropped("no inspection", "supply-chain.inspected.1"),
        Forgery::new("fewer packages delivered", "signature", good).set(&record(delivered, "body/packages"), 2),
        Forgery::new("delivered a day earlier", "signature", good)
            .set(
                &record(delivered, "claimed"),
                good["records"][arrived]["record"]["claimed"].clone(),
            )
            .set(
                &record(delivered, "until"),
                good["records"][arrived]["record"]["until"].clone(),
            ),
        Forgery::new("a signature copied from another record", "signature", good).set(
            &proof(delivered),
            good["records"][arrived]["record"]["proof"]["proofValue"].clone(),
        ),
        Forgery::new("attributed to another party", "signature", good)
            .set(&record(delivered, "party"), registered["party"].clone()),
        Forgery::new("about another shipment", "signature", good)
            .set(&record(delivered, "nonce"), registered["nonce"].clone()),
    ]
}

/// Forgeries that misplace a record or a block.
pub fn inclusion_forgeries(fixtures: &EvidenceFixtures) -> Vec<Forgery> {
    let good = &fixtures.good;
    // The first block registers all parties, so its Merkle paths have siblings.
    let sibling = |from: usize| good["records"][from]["path"][0].clone();
    let path = |at: usize| good["blocks"][at]["path"].clone();
    let root = |name: &str| alter_first_char(&good["blocks"][1]["header"][name]);
    let recalled = index_of(good, "records", |entry| is_recall_of(entry, &fixtures.recalled[0]));
    let time = good["blocks"][2]["header"]["time"].clone();
    vec![
        Forgery::new("a sibling swapped", "inclusion", good).set("/records/0/path/0", sibling(2)),
        Forgery::new("a path cut short", "inclusion", good).set("/records/0/path", json!([sibling(0)])),
        Forgery::new("two records in each other's place", "inclusion", good)
            .set("/records/0/record", good["records"][1]["record"].clone())
            .set("/records/1/record", good["records"][0]["record"].clone()),
        Forgery::new("a record position out of range", "inclusion", good).set(&format!("/records/{recalled}/index"), 1),
        Forgery::new("records of another root", "inclusion", good)
            .set("/blocks/1/header/records_root", root("records_root")),
        Forgery::new("a block at another time", "history", good).set("/blocks/1/header/time", time),
        Forgery::new("a block with another index", "history", good)
            .set("/blocks/1/header/index_root", root("index_root")),
        Forgery::new("the path of another block", "history", good).set("/blocks/1/path", path(2)),
        Forgery::new("a block left out", "mandate", good).retain("blocks", |block| {
            block["header"]["height"] != good["blocks"][1]["header"]["height"]
        }),
        Forgery::new("a block that holds nothing shown", "completeness", good).merge(
            "blocks",
            &fixtures.other,
            |block| (block["header"]["height"].as_u64().unwrap(), 0, String::new()),
        ),
    ]
}

/// Forgeries that mix ledger states of different heights.
pub fn head_forgeries(fixtures: &EvidenceFixtures) -> Vec<Forgery> {
    let good = &fixtures.good;
    let older = &fixtures.older;
    let height = older["head"]["height"].as_u64().unwrap();
    let earlier = alter_first_char(&good["head"]["index_root"]);
    vec![
        Forgery::new("an older certificate", "quorum", good).set("/commit", older["commit"].clone()),
        Forgery::new("an older header and its certificate", "mandate", good)
            .set("/head", older["head"].clone())
            .set("/commit", older["commit"].clone()),
        Forgery::new("an older ledger with newer subjects", "completeness", older)
            .set("/subjects", good["subjects"].clone()),
        Forgery::new("a newer ledger with older subjects", "completeness", good)
            .set("/subjects", older["subjects"].clone()),
        Forgery::new("older evidence under the newest head", "inclusion", older)
            .set("/head", good["head"].clone())
            .set("/head/height", height)
            .set("/commit", good["commit"].clone()),
        Forgery::new("another index under the certificate", "quorum", good).set("/head/index_root", earlier),
        Forgery::new("a head at another time", "quorum", good).set("/head/time", older["head"]["time"].clone()),
        Forgery::new("a certificate of another round", "quorum", good).set("/commit/round", 1),
    ]
}

/// Forgeries that use a look-alike network with the same names.
pub fn network_forgeries(fixtures: &EvidenceFixtures) -> Vec<Forgery> {
    let good = &fixtures.good;
    let lookalike = &fixtures.lookalike;
    let older = &fixtures.older;
    vec![
        Forgery::new("a look-alike, whole", "network", lookalike),
        Forgery::new("the look-alike's founding document", "quorum", good)
            .set("/genesis", lookalike["genesis"].clone()),
        Forgery::new("the look-alike's certificate", "quorum", older).set("/commit", lookalike["commit"].clone()),
        Forgery::new("the look-alike under our founding document", "quorum", lookalike)
            .set("/genesis", good["genesis"].clone()),
        Forgery::new("the look-alike's head", "inclusion", older)
            .set("/head", lookalike["head"].clone())
            .set("/commit", lookalike["commit"].clone()),
        Forgery::new("a record of the look-alike", "mandate", good)
            .set("/records/0/record", lookalike["records"][0]["record"].clone()),
        Forgery::new("a vote that weighs more", "quorum", good).set("/genesis/validators/0/weight", 2),
        Forgery::new("a validator of the look-alike's", "quorum", good)
            .set("/genesis/validators", lookalike["genesis"]["validators"].clone()),
    ]
}

/// Forgeries of the mandate of a signing key.
pub fn mandate_forgeries(fixtures: &EvidenceFixtures) -> Vec<Forgery> {
    let good = &fixtures.good;
    let delivered = index_of(good, "records", |entry| is_kind(entry, "logistics.delivered.1"));
    let buyer = format!(
        "party:{}:self",
        good["records"][delivered]["record"]["party"].as_str().unwrap()
    );
    let keys = format!("/subjects/{}/state/keys", subject_index(good, &buyer));
    let founded = good["blocks"][0]["header"]["time"].clone();
    let forge = |name, check, member: &str, value: Value| {
        Forgery::new(name, check, good).set(&format!("{keys}/0/{member}"), value)
    };
    vec![
        forge("a mandate that expired", "mandate", "until", founded),
        forge("a mandate that was revoked", "mandate", "revoked", json!(2)),
        forge(
            "a mandate for other record kinds",
            "mandate",
            "kinds",
            json!(["parties.*"]),
        ),
        forge(
            "a mandate that came later",
            "mandate",
            "from",
            good["head"]["height"].clone(),
        ),
        Forgery::new("no mandate at all", "mandate", good).set(&keys, json!([])),
        Forgery::new("a party that is not shown", "mandate", good)
            .retain("subjects", |entry| entry["subject"] != buyer.as_str()),
        forge(
            "a mandate that reaches further than the true one",
            "state",
            "label",
            json!("everything"),
        ),
    ]
}

/// Forgeries that omit a dependency or include an unrelated subject.
pub fn closure_forgeries(fixtures: &EvidenceFixtures) -> Vec<Forgery> {
    let good = &fixtures.good;
    let [piece, lot, cloth] = &fixtures.recalled;
    let at = subject_index(good, lot);
    let links: Vec<Value> = array_of(&good["subjects"][at]["state"], "links").clone();
    let remaining: Vec<Value> = links.into_iter().filter(|link| link != cloth.as_str()).collect();
    let cut = |name, removed: &str| {
        Forgery::new(name, "closure", good)
            .retain("subjects", |entry| entry["subject"] != removed)
            .retain("records", |entry| entry["record"]["subjects"] != json!([removed]))
            .without_empty_blocks()
    };
    let unknown = piece.replace("DC1101-0014", "DC1101-0015");
    vec![
        cut("the cloth and its recall cut off", cloth),
        // The other lot in the shipment is made of the same cloth, so the closure is the same.
        Forgery::new("a lot without its inputs", "state", good).set(&format!("/subjects/{at}/state/links"), remaining),
        Forgery::new("about a piece that is not shown", "closure", good).set("/about", unknown),
        Forgery::new("the whole file of another shipment beside it", "closure", good)
            .merge("subjects", &fixtures.other, |entry| {
                (0, 0, entry["subject"].as_str().unwrap().to_owned())
            })
            .merge("records", &fixtures.other, |entry| {
                (
                    entry["height"].as_u64().unwrap(),
                    entry["index"].as_u64().unwrap(),
                    String::new(),
                )
            })
            .merge("blocks", &fixtures.other, |block| {
                (block["header"]["height"].as_u64().unwrap(), 0, String::new())
            }),
    ]
}

/// Forgeries of a subject's state.
pub fn state_forgeries(fixtures: &EvidenceFixtures) -> Vec<Forgery> {
    let good = &fixtures.good;
    let [piece, ..] = &fixtures.recalled;
    let at = subject_index(good, piece);
    let before = subject_index(&fixtures.older, piece);
    let shipment = index_of(good, "subjects", |entry| {
        entry["subject"].as_str().unwrap().starts_with("shipment:")
    });
    let value = |member: &str| format!("/subjects/{at}/value/{member}");
    vec![
        Forgery::new("the piece without its recall", "state", good).set(
            &format!("/subjects/{at}/state"),
            fixtures.older["subjects"][before]["state"].clone(),
        ),
        Forgery::new("a shipment that is still under way", "state", good)
            .set(&format!("/subjects/{shipment}/state/stage"), "under-way"),
        Forgery::new("changed earlier", "completeness", good).set(&value("changed"), 1),
        Forgery::new("another turn", "completeness", good).set(&value("turn"), 77),
        Forgery::new("a state of another hash", "completeness", good).set(
            &value("state"),
            alter_first_char(&good["subjects"][at]["value"]["state"]),
        ),
        Forgery::new("nothing was ever recorded about it", "completeness", good)
            .set(&format!("/subjects/{at}/state"), Value::Null)
            .set(&format!("/subjects/{at}/value"), Value::Null),
        Forgery::new("an opening without a commitment", "openings", good).set(
            "/openings",
            json!([{"name": "price", "record": "0".repeat(64), "salt": "0".repeat(64), "value": 1}]),
        ),
    ]
}

/// Forgeries with a non-canonical encoding or structure.
pub fn encoding_forgeries(fixtures: &EvidenceFixtures) -> Vec<Forgery> {
    let good = &fixtures.good;
    let forge = |name| Forgery::new(name, "canonical bytes", good);
    let mut noted = forge("a note added");
    noted.file["note"] = json!("checked by customs");
    let twice: Vec<Value> = array_of(good, "records")
        .iter()
        .flat_map(|entry| [entry.clone(), entry.clone()])
        .collect();
    let backwards: Vec<Value> = array_of(good, "records").iter().rev().cloned().collect();
    vec![
        noted,
        forge("each record twice").set("/records", twice),
        forge("records in reverse order").set("/records", backwards),
        forge("an invalid key").set("/commit/signatures/0/key", "did:key:z6Mk"),
        forge("an unknown form version").set("/form", "sealroad-evidence.2"),
    ]
}
