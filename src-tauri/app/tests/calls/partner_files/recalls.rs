//! A recall through three ledgers.

use super::*;
use base::convert::decode_base64;
use std::path::Path;

pub(super) fn recall(firm: &Machine, request: Value) -> Value {
    let mut prepared = firm.call(request);
    sign(firm, &prepared["review"]);
    prepared["id"].take()
}

pub(super) fn case(firm: &Machine, id: &Value) -> Value {
    firm.call(json!({ "call": "recall-case", "id": id }))
}

/// Imports a recall and passes it on in the supplier's words.
pub(super) fn pass_on(firm: &Machine, file: &Value) -> Value {
    let id = take(firm, file)["entries"][0]["id"].take();
    let notice = case(firm, &id);
    assert!(notice["summary"]["supplier"]["as_of"].is_string());
    if notice["scope"]["subjects"][0]
        .as_str()
        .is_some_and(|goods| goods.starts_with("lot:"))
    {
        let list = json!({ "call": "list", "table": "lots", "text": "", "chip": "recalled", "sort": "number",
        "descending": false, "offset": 0, "limit": 50 });
        let listed = firm.call(list);
        let first = &listed["rows"][0];
        assert_eq!(first["status"], "recalled", "before the notice is acknowledged");
        assert_eq!(listed["chips"]["recalled"], listed["total"]);
        let page = firm.call(json!({ "call": "open", "subject": first["subject"] }));
        assert_eq!(page["row"]["status"], "recalled");
    }
    recall(
        firm,
        json!({ "call": "recall-review", "scope": notice["scope"], "terms": notice["summary"]["terms"], "notice": id }),
    )
}

fn read_all(folder: &Path) -> String {
    let read = |path: &Path| {
        if path.is_dir() {
            read_all(path)
        } else {
            crate::testing::unlocked_content(path)
        }
    };
    std::fs::read_dir(folder)
        .unwrap()
        .map(|entry| read(&entry.unwrap().path()))
        .collect()
}

/// The name, lot numbers, network, keys and record ids of the mill.
fn marks_of(mill: &Machine) -> Vec<String> {
    let node = &mill.app().workspace().unwrap().node;
    let mut marks = vec!["Keqiao".to_owned(), "KQ-77".to_owned(), node.network().to_string()];
    for stored in node.records_between(None, None, None, 0, 500).unwrap().0 {
        let record = stored.record;
        marks.extend([
            record.id().to_string(),
            record.key().to_string(),
            record.party().to_string(),
        ]);
    }
    marks.sort();
    marks.dedup();
    marks
}

fn sell(importer: &Machine) {
    for (name, lots) in [
        ("Albers", [("C-1", 70), ("C-3", 5)]),
        ("Brandt", [("C-1", 31), ("C-2", 90)]),
    ] {
        ship(importer, name, &partner(importer, name, name, "DE"), &lots);
    }
    ship(
        importer,
        "I-3",
        &partner(importer, "C", "Clausen", "DE"),
        &[("C-2", 10)],
    );
}

fn assert_unknown(mill: &Machine, importer: &mut Machine, files: [Value; 2]) {
    let folder = importer.app().workspace().unwrap().path.clone();
    importer.stop();
    let mailed = files.map(|file| String::from_utf8(decode_base64(file.as_str().unwrap(), "").unwrap()).unwrap());
    let all = read_all(&folder) + &mailed.concat();
    assert!(all.contains("Azo dye"));
    assert_eq!(
        marks_of(mill).into_iter().find(|mark| all.contains(mark.as_str())),
        None
    );
}

fn sew(factory: &Machine, cover: &str) {
    for (input, number, count) in [("KQ-771", "C-1", 300), ("KQ-772", "C-2", 200), ("KQ-771/2", "C-3", 100)] {
        let step = json!({ "inputs": [{ "lot": factory.subject("lot", input), "quantity": pieces(count) }],
            "outputs": [{ "number": number, "product": cover, "quantity": pieces(count) }] });
        event(factory, "supply-chain.processed.1", step);
    }
}

fn recall_crosses_three_ledgers(is_plain: bool) {
    let mill = firm("Keqiao Mill", "CN");
    let factory = firm("Ningbo Home", "CN");
    let mut importer = firm("Rhein Import", "DE");
    let to_factory = partner(&mill, "F", "Ningbo Home", "CN");
    let to_importer = partner(&factory, "I", "Rhein Import", "DE");
    let cloth = product(&mill, "CLOTH", "Cloth");
    let cover = product(&factory, "COVER", "Cover");
    let file = if is_plain { plain_evidence } else { send };
    make(&mill, "KQ-771", &cloth, 900);
    make(&mill, "KQ-772", &cloth, 900);
    let first = ship(&mill, "M-1", &to_factory, &[("KQ-771", 300), ("KQ-772", 200)]);
    assert_eq!(
        outcomes(&take(&factory, &file(&mill, &first, &to_factory))),
        "shipment new, lot new, lot new"
    );
    take(
        &factory,
        &file(&mill, &ship(&mill, "M-2", &to_factory, &[("KQ-771", 100)]), &to_factory),
    );
    sew(&factory, &cover);
    let export = ship(
        &factory,
        "F-1",
        &to_importer,
        &[("C-1", 250), ("C-2", 200), ("C-3", 60)],
    );
    let goods = file(&factory, &export, &to_importer);
    take(&importer, &goods);
    sell(&importer);

    let terms = json!({ "hazard": "serious", "reason": { "en": "Azo dye in KQ-771" },
        "instruction": { "en": "Return it to Keqiao Mill" }, "contact": "Keqiao 0575 1" });
    let id = recall(
        &mill,
        json!({ "call": "recall-review", "scope": { "subjects": [mill.subject("lot", "KQ-771")] }, "terms": terms }),
    );
    let letter = if is_plain {
        file(&mill, &first, &to_factory)
    } else {
        send_pdf(&mill, &id, &to_factory)
    };
    let passed = pass_on(&factory, &letter);
    let notice = file(&factory, if is_plain { &export } else { &passed }, &to_importer);
    let holdings = case(&importer, &pass_on(&importer, &notice))["holdings"].take();
    let holders = holdings["customers"]
        .as_array()
        .unwrap()
        .iter()
        .chain([&holdings["own"]]);
    let held = Value::from_iter(holders.map(|one| json!([one["name"]["en"], one["amounts"][0]["affected"]["value"]])));
    assert_eq!(held, json!([["Albers", 75], ["Brandt", 31], ["Rhein Import", 204]]));

    assert_unknown(&mill, &mut importer, [goods, notice]);

    sign(
        &mill,
        &mill.call(json!({ "call": "recall-end", "id": id, "note": "Wrong sample", "withdrawn": true })),
    );
    take(&factory, &file(&mill, if is_plain { &first } else { &id }, &to_factory));
    assert_eq!(case(&factory, &passed)["summary"]["supplier"]["status"], "withdrawn");
    assert_eq!(
        import(&factory, &letter, &json!({})).unwrap_err()["code"],
        "partner-file.older"
    );
}

#[test]
fn a_mills_recall_reaches_the_importers_customers_without_naming_the_mill() {
    recall_crosses_three_ledgers(false);
}

#[test]
fn verify_warns_of_an_imported_recall_that_an_older_file_lacks() {
    let mill = firm("Keqiao Mill", "CN");
    let factory = firm("Ningbo Home", "CN");
    let to_factory = partner(&mill, "F", "Ningbo Home", "CN");
    let cloth = product(&mill, "CLOTH", "Cloth");
    let [faulty, sound] = ["KQ-771", "KQ-772"].map(|number| {
        make(&mill, number, &cloth, 900);
        mill.subject("lot", number)
    });
    let shipment = ship(&mill, "M-1", &to_factory, &[("KQ-771", 300), ("KQ-772", 200)]);
    take(&factory, &send(&mill, &shipment, &to_factory));
    let passport = |lot: &str| mill.call(json!({ "call": "passport-file", "subject": lot }))["content"].take();
    let full = |lot: &str| {
        mill.call(json!({ "call": "export", "subject": lot, "as": "evidence", "for": "full" }))["content"].take()
    };
    let files = [
        passport(&faulty),
        full(&faulty),
        plain_evidence(&mill, &shipment, &to_factory),
        passport(&sound),
        full(&sound),
    ];
    let warned = || {
        let verdict = |file: &Value| factory.call(json!({ "call": "verify", "file": file }));
        files.each_ref().map(|file| verdict(file)["recalled_since"] == true)
    };
    let terms = json!({ "hazard": "serious", "reason": { "en": "Azo dye" },
        "instruction": { "en": "Return it" }, "contact": "0575 1" });
    let id = recall(
        &mill,
        json!({ "call": "recall-review", "scope": { "subjects": [faulty] }, "terms": terms }),
    );
    assert_eq!(warned(), [false; 5]);
    take(&factory, &send(&mill, &id, &to_factory));
    assert_eq!(warned(), [true, true, true, false, false]);

    let withdrawal = json!({ "call": "recall-end", "id": id, "note": "Wrong sample", "withdrawn": true });
    sign(&mill, &mill.call(withdrawal));
    take(&factory, &send(&mill, &id, &to_factory));
    assert_eq!(warned(), [false; 5]);
}

#[test]
fn plain_evidence_carries_goods_and_recalls_too() {
    recall_crosses_three_ledgers(true);
}
