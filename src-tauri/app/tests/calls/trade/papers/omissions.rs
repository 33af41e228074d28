//! Leaves out each optional input of a sale in turn, as the window would send it. The papers may then lose words, but
//! gain only those that follow from the other inputs or that an import has shown as its proposal.

use super::Export;
use crate::import::files::run::import;
use crate::testing::network::Machine;
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, call_ok};
use base::convert::encode_base64;
use serde_json::json;
use std::collections::BTreeMap;

/// In place of the words that follow: nothing is signed until the input is given.
const ASKED: &str = "?";

/// An input, and the words that the papers gain without it.
type Omission = (&'static str, &'static str);

#[rustfmt::skip]
const TYPED: &[Omission] = &[
    ("/order/currency", ASKED),
    ("/order/delivery", ASKED),
    ("/order/terms/reference", ""),
    ("/order/terms/ship_to", ""),
    // The trade's words for no further party.
    ("/order/terms/notify", "as consignee same"),
    ("/order/terms/schedule", ""),
    ("/order/note", ""),
    ("/packing/legs/0/departs", ""),
    ("/packing/conveyance", "by sea transport"),
    ("/packing/bill_of_lading", ""),
    ("/packing/containers/0/seal", ""),
    ("/packing/containers/0/kind", ""),
    // No marks, which is also listed as a gap.
    ("/packing/marks", "n/m"),
    ("/packing/rows/0/net_grams", ""),
    ("/packing/rows/0/gross_grams", ""),
    ("/packing/rows/0/size", ""),
    ("/invoice/vat_treatment", ASKED),
    // Both follow from the entered departure.
    ("/invoice/supply_day", "2098-11-03"),
    ("/invoice/due", "2098-11-03"),
    ("/invoice/letter_of_credit", ""),
    ("/invoice/note", ""),
];

/// The kind of each file, with its columns and their only row.
#[rustfmt::skip]
const FILES: [(&str, &str, &str); 4] = [
    ("orders", "Order,Customer,SKU,Quantity,Price,Currency,Incoterm,Delivery date", "O,Lumen SA,P,100,10,EUR,FOB Ningbo,2099-01-01"),
    ("packing", "Order,Shipment,SKU,Cartons,Qty/Ctn,N.W./Ctn,G.W./Ctn,Container No.,Shipping marks,From,To,Mode",
        "O,S,P,5,20,9,11,CSQU3054383,LUMEN,Ningbo,Hamburg,sea"),
    ("shipments", "Shipment,Shipper,Consignee,From,To,Mode,ETD,Vessel,B/L,Commodity,Pkgs,Gross weight",
        "J,Weber,Lumen SA,Ningbo,Hamburg,sea,2098-11-03,ARIES,COSU77,Lamps,7,83"),
    ("invoices", "Invoice No.,Invoice date,Customer,Currency,Amount,Due date", "R,2026-03-02,Lumen SA,EUR,700,2026-04-01"),
];

#[rustfmt::skip]
const IMPORTED: &[Omission] = &[
    ("orders Currency", ASKED),
    ("orders Incoterm", ASKED),
    ("orders Delivery date", ASKED),
    ("packing N.W./Ctn", ""),
    ("packing G.W./Ctn", ""),
    ("packing Container No.", ""),
    ("packing Shipping marks", ""),
    ("packing From", ""),
    ("packing To", ASKED),
    ("packing Mode", ""),
    ("shipments Mode", ""),
    ("shipments ETD", ""),
    ("shipments Vessel", "by sea transport"),
    ("shipments B/L", ""),
    ("shipments Pkgs", ""),
    ("shipments Gross weight", ""),
    ("invoices Invoice date", ASKED),
    ("invoices Currency", ASKED),
    ("invoices Due date", ASKED),
];

/// How often each word occurs.
type WordCounts = BTreeMap<String, usize>;

/// The words of each paper, and what the imports have proposed.
struct Outcome {
    papers: BTreeMap<String, WordCounts>,
    proposed: WordCounts,
}

/// Chinese repeats the English labels, so it is left out.
fn count_words(text: &str) -> WordCounts {
    let mut counts = WordCounts::new();
    for word in text.split(|c: char| !c.is_ascii_alphanumeric() && !"-./".contains(c)) {
        let word = word.trim_matches(['-', '.', '/']);
        if !word.is_empty() {
            *counts.entry(word.to_lowercase()).or_default() += 1;
        }
    }
    counts
}

/// A German trader with Chinese lamps, of which no mass is known, and a French customer.
fn trader() -> Export {
    let folder = TestFolder::new();
    let app = folder.open();
    let profile = |name: &str, country: &str| json!({ "name": { "en": name }, "country": country, "roles": ["buyer"], "address": "Market 1", "identifiers": [] });
    call_ok(
        &app,
        json!({ "call": "set-up", "profile": profile("Weber", "DE"), "passphrase": "correct horse" }),
    );
    let firm = Machine::new(app, folder);
    let customer = json!({ "number": "K", "profile": profile("Lumen SA", "FR") });
    firm.sign("parties.partner-named.1", customer, json!({}));
    let product = json!({ "number": "P", "name": { "en": "Lamp" }, "unit": "H87" });
    firm.sign("supply-chain.product-defined.1", product, json!({}));
    let lot = json!({ "number": "L", "product": firm.subject("product", "P"), "quantity": pieces(100), "origin": "CN",
        "place": place("Ningbo", "CNNBO"), "at": { "time": "2026-01-05T04:00:00.000Z", "zone": "+08:00" } });
    firm.sign("supply-chain.lot-made.1", lot, json!({}));
    Export {
        firm,
        lines: Vec::new(),
    }
}

fn printed(export: &Export, subjects: &[(&str, &str)], proposed: &str) -> Outcome {
    let mut papers = BTreeMap::new();
    for (of, number) in subjects {
        let subject = export.firm.subject(of, number);
        let options = export.firm.call(json!({ "call": "paper-options", "subject": subject }));
        let kinds = options["papers"].as_array().unwrap().iter();
        let kinds = kinds.map(|choice| choice["paper"].as_str().unwrap());
        for paper in kinds.filter(|paper| *paper != "invoice" || *of == "invoice") {
            let reply = export.reprint(paper, &subject, None);
            papers.insert(
                format!("{paper} {number}"),
                count_words(reply["text"].as_str().unwrap()),
            );
        }
    }
    Outcome {
        papers,
        proposed: count_words(proposed),
    }
}

/// `None` if the input is asked for.
fn typed(omitted: &str) -> Option<Outcome> {
    let export = trader();
    let firm = &export.firm;
    let address = |name: &str| json!({ "name": name, "address": "Quay 4" });
    let order = json!({ "purpose": "sale", "number": "O", "currency": "EUR", "note": "Blue boxes",
        "party": { "partner": firm.subject("partner", "K") },
        "lines": [{ "product": { "known": firm.subject("product", "P") }, "quantity": pieces(100), "price": 100_000 }],
        "terms": { "reference": "PO-77", "ship_to": address("Depot"), "notify": address("Broker"),
            "schedule": [{ "share": 10_000, "due": "bl-copy" }] },
        "delivery": { "incoterm": "FOB", "place": place("Ningbo", "CNNBO"), "by": "2099-01-01T00:00:00.000Z" } });
    let packing = json!({ "subject": firm.subject("order", "O"), "number": "S", "marks": "LUMEN",
        "legs": [{ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel",
            "departs": "2098-11-03T12:00:00.000Z" }],
        "conveyance": "ARIES", "bill_of_lading": "COSU77",
        "containers": [{ "number": "CSQU3054383", "kind": "20GP", "seal": "Z81" }],
        "rows": [{ "product": firm.subject("product", "P"), "cartons": 5, "per_carton": "20", "net_grams": 9_000,
            "gross_grams": 11_000, "size": { "length_mm": 600, "width_mm": 400, "height_mm": 300 } }] });
    let invoice = json!({ "about": firm.subject("shipment", "S"), "number": "R", "due": "2099-02-01",
        "vat_treatment": "outside-scope", "supply_day": "2026-03-02", "letter_of_credit": "LC-5", "note": "Thanks" });
    let mut inputs = json!({ "order": order, "packing": packing, "invoice": invoice });
    if let Some((parent, member)) = omitted.rsplit_once('/') {
        let parent = inputs.pointer_mut(parent).unwrap().as_object_mut().unwrap();
        parent.remove(member).unwrap();
    }
    for (step, call) in [
        ("order", "order-review"),
        ("packing", "packing-review"),
        ("invoice", "billing-review"),
    ] {
        let request = json!({ "call": call, "input": inputs[step], "strict": true });
        let reply = firm
            .app()
            .call(request)
            .inspect_err(|error| assert!(!omitted.is_empty(), "{error}"))
            .ok()?;
        let review = if reply["review"].is_object() {
            &reply["review"]
        } else {
            &reply
        };
        assert_eq!(review["problems"], json!([]), "{omitted}");
        firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    }
    Some(printed(
        &export,
        &[("order", "O"), ("shipment", "S"), ("invoice", "R")],
        "",
    ))
}

/// `None` if the column is asked for.
fn imported(omitted: &str) -> Option<Outcome> {
    let export = trader();
    let mut proposed = Vec::new();
    for (kind, head, row) in FILES {
        let cells = head.split(',').zip(row.split(','));
        let (head, row): (Vec<&str>, Vec<&str>) = cells.filter(|(name, _)| format!("{kind} {name}") != omitted).unzip();
        let file = encode_base64(format!("{}\n{}\n", head.join(","), row.join(",")).as_bytes());
        let mut request = json!({ "call": "import-preview", "name": "a.csv", "file": file, "as": kind,
            "mapping": null, "options": { "confirm": true, "language": "en" }, "strict": true });
        let mut preview = export.firm.call(request.clone());
        if kind == "packing" {
            // The route's columns are not recognised in a packing list, so the user maps them.
            request["mapping"] = preview["mapping"].take();
            for name in head.iter().filter(|name| ["From", "To", "Mode"].contains(*name)) {
                request["mapping"]["columns"][*name] = json!(name.to_lowercase());
            }
            preview = export.firm.call(request);
        }
        let report = &preview["report"];
        let mut questions = preview["questions"].as_array().into_iter().flatten();
        if report["accepted"] != 1 || questions.any(|question| question["chosen"].is_null()) {
            assert!(
                !omitted.is_empty(),
                "{kind}: {} {}",
                report["refused"],
                preview["questions"]
            );
            return None;
        }
        let notes = report["notes"].as_array().into_iter().flatten();
        proposed.extend(notes.map(|note| note["value"].to_string()));
        assert_eq!(import(export.firm.app(), &preview, json!([]))["state"], "done");
    }
    let subjects = [("order", "O"), ("shipment", "S"), ("shipment", "J"), ("invoice", "R")];
    Some(printed(&export, &subjects, &proposed.join(" ")))
}

/// The words that a paper has more often than with all inputs, except those that were proposed. The present day is
/// called `today`.
fn gained(complete: &Outcome, without: &Outcome, today: &str) -> String {
    let mut found = Vec::new();
    for (paper, words) in &without.papers {
        let before = |word: &String| complete.papers.get(paper).and_then(|words| words.get(word)).copied();
        let is_gained = |(word, count): &(&String, &usize)| {
            **count > before(word).unwrap_or(0) && !without.proposed.contains_key(*word)
        };
        found.extend(
            words
                .iter()
                .filter(is_gained)
                .map(|(word, _)| word.replace(today, "today")),
        );
    }
    found.sort();
    found.dedup();
    found.join(" ")
}

fn check(omissions: &[Omission], run: fn(&str) -> Option<Outcome>) {
    let today = workspace::query::days::today(&trader().firm.app().workspace().unwrap()).to_string();
    let complete = run("").unwrap();
    let mut wrong = Vec::new();
    for (omitted, expected) in omissions {
        let found = run(omitted).map_or_else(|| ASKED.to_owned(), |without| gained(&complete, &without, &today));
        if found != *expected {
            wrong.push(format!("{omitted}: {found:?} instead of {expected:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn papers_invent_nothing_for_an_input_that_is_not_typed() {
    check(TYPED, typed);
}

#[test]
fn papers_invent_nothing_for_a_column_that_is_not_imported() {
    check(IMPORTED, imported);
}
