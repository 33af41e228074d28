//! Tests that issued documents reprint as they were, and how they are revised, cancelled and erased.

use super::{Export, PICTURE};
use crate::testing::network::Machine;
use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::trade::pieces;
use crate::testing::{TestFolder, call_error_code, call_ok};
use calamine::{Reader as _, Xlsx};
use serde_json::{Value, json};
use std::io::Cursor;

pub(super) fn codes(reply: &Value) -> Vec<&str> {
    let warnings = reply["warnings"].as_array().into_iter().flatten();
    warnings.map(|warning| warning["code"].as_str().unwrap()).collect()
}

impl Export {
    /// The reply for a workbook, with the text of its cells as `text`.
    pub(super) fn reprint(&self, paper: &str, subject: &str, revision: Option<&str>) -> Value {
        let mut call = json!({ "call": "paper", "paper": paper, "subject": subject, "language": "en+zh",
            "format": "xlsx", "revision": revision });
        let mut reply = self.firm.call(call.clone());
        let file = base::convert::decode_base64(reply["content"].take().as_str().unwrap(), "").unwrap();
        let cells = Xlsx::new(Cursor::new(file))
            .unwrap()
            .worksheet_range_at(0)
            .unwrap()
            .unwrap();
        reply["text"] = json!(Vec::from_iter(cells.used_cells().map(|(_, _, cell)| cell.to_string())).join("|"));
        if std::env::var_os("SEALROAD_DOCUMENTS").is_some() {
            self.keep_stored_forms();
            call["format"] = json!("pdf");
            self.file(
                call,
                &format!("{}{}", revision.unwrap_or("issued"), codes(&reply).concat()),
            );
        }
        reply
    }

    /// Keeps the private fields of what is issued, from which the fixture of a new stored form is made.
    fn keep_stored_forms(&self) {
        let workspace = self.firm.app().workspace().unwrap();
        let issued = |opening: &ledger::Opening| (opening.name == "paper_body").then_some(opening.record);
        for record in workspace.private.find_own(&workspace.party(), issued).unwrap() {
            let fields = workspace::records::private::readable_fields(&workspace, &record).unwrap();
            let file = format!("{}/{record}.json", std::env::var("SEALROAD_DOCUMENTS").unwrap());
            std::fs::write(file, json!(fields).to_string()).unwrap();
        }
    }

    pub(super) fn set(&self, revision: Option<&str>) -> Value {
        let call = json!({ "call": "paper-set", "shipment": self.subject("shipment"), "language": "en", "revision": revision });
        json!({ "warnings": self.firm.call(call)["warnings"] })
    }

    pub(super) fn edit(&self, subject: &str, change: impl FnOnce(&mut Value)) {
        let mut amendment = self.firm.call(json!({ "call": "open", "subject": subject }))["amendment"].take();
        change(&mut amendment["body"]["details"]);
        self.sign(json!({ "call": "review", "payloads": [amendment] }));
    }

    fn reclassify(&self) {
        self.edit(&self.firm.subject("product", "MH-0001"), |product| {
            (product["hs"], product["net_grams"]) = (json!("940529"), json!(170));
        });
    }

    /// The firm on another computer, from a backup; it is locked.
    fn restored(self) -> Self {
        let backup = self.firm.call(json!({ "call": "backup" }));
        let folder = TestFolder::new();
        let app = folder.open();
        call_ok(
            &app,
            json!({ "call": "restore", "folder": backup["path"], "passphrase": "correct horse" }),
        );
        drop(app);
        Self {
            firm: Machine::new(folder.open(), folder),
            lines: self.lines,
        }
    }

    fn unlock(&self) {
        self.firm
            .call(json!({ "call": "unlock", "passphrase": "correct horse" }));
    }
}

#[track_caller]
pub(super) fn assert_has(found: &Value, wanted: &[&str]) {
    let text = found.to_string();
    for part in wanted {
        assert!(text.contains(part), "no {part} in {text}");
    }
}

fn invoiced() -> Export {
    let export = Export::ordered(2);
    export.set_up_documents();
    export.ship(None);
    export.invoice();
    export
}

/// Changes product, address, bank and letterhead, and adds the bill of lading.
fn change_master_data(export: &Export) {
    export.reclassify();
    export.edit(&export.firm.subject("partner", "K1"), |partner| {
        partner["profile"]["address"] = json!("Kai 17, Bremen")
    });
    export.edit(&export.subject("shipment"), |plan| {
        plan["bill_of_lading"] = json!("COSU6271184520")
    });
    let mut old = export.firm.call(json!({ "call": "bank-accounts" }))[0].take();
    old["account"]["number"] = json!("999958327710");
    export.sign(json!({ "call": "bank-account-review", "account": old["account"], "withdraws": old["id"] }));
    export
        .firm
        .call(json!({ "call": "letterhead-save", "letterhead": { "logo": PICTURE, "signatory": "Wang Fang" } }));
}

#[test]
fn a_set_reprints_the_same_until_it_is_revised() {
    let export = invoiced();
    let invoice = export.subject("invoice");
    let shipment = export.subject("shipment");
    let texts = |export: &Export| {
        let papers = [
            ("invoice", "shipment"),
            ("packing-list", "shipment"),
            ("origin-application", "shipment"),
            ("sales-contract", "order"),
        ];
        papers.map(|(paper, of)| export.reprint(paper, &export.subject(of), None)["text"].take())
    };
    assert_has(
        &export.reprint("invoice", &invoice, Some("draft")),
        &["DRAFT", "-draft.xlsx"],
    );
    let options = json!({ "call": "paper-options", "subject": shipment });
    assert_eq!(export.firm.call(options.clone())["issued"], Value::Null);
    let issued = texts(&export);
    assert_eq!(
        export.reprint("invoice", &invoice, Some("next"))["revision"],
        "1",
        "nothing differs"
    );

    change_master_data(&export);
    let export = export.restored();
    export.unlock();
    assert_eq!(texts(&export), issued);
    assert_eq!(
        codes(&export.reprint("invoice", &invoice, None)),
        ["bank-withdrawn", "outdated"]
    );
    let changes = [
        "MH-0001 · HS code: 940521 → 940529",
        "B/L no.: – → COSU6271184520",
        "Kai 17",
        "999958327710",
        "Logo",
    ];
    assert_has(
        &export.firm.call(options)["issued"][0]["outdated"]["details"]["en"],
        &changes,
    );

    let revised = export.reprint("invoice", &invoice, Some("next"));
    assert_has(
        &revised,
        &[
            "Revision 2",
            "-rev2.xlsx",
            "940529",
            "Kai 17",
            "999958327710",
            "Wang Fang",
        ],
    );
    assert_has(
        &export.reprint("invoice", &invoice, Some("1"))["text"],
        &["SUPERSEDED by revision 2", "940521", "Li Wei"],
    );
    assert_has(&export.set(None)["warnings"][0], &["disagree", "Transport document"]);
    assert_eq!(export.set(Some("next"))["warnings"], Value::Null);
    let unknown = json!({ "call": "paper", "paper": "invoice", "subject": invoice, "language": "en", "revision": "3" });
    assert_eq!(call_error_code(export.firm.app(), unknown), "paper-revision");
}

#[test]
fn a_locked_device_keeps_what_it_prints_and_an_erasure_reaches_it() {
    let export = invoiced().restored();
    let invoice = export.subject("invoice");
    let shipment = export.subject("shipment");
    let first = export.reprint("invoice", &invoice, None);
    assert_eq!(codes(&first), ["only-here"]);
    export.reprint("packing-list", &shipment, None);
    export.unlock();
    export.reclassify();
    assert_eq!(export.reprint("invoice", &invoice, None)["text"], first["text"]);
    let workspace = export.firm.app().workspace().unwrap();
    assert_eq!(
        workspace.local_store.count("issued-papers").unwrap(),
        1,
        "the invoice is signed now"
    );

    export
        .firm
        .call(json!({ "call": "erase", "subject": export.firm.subject("partner", "K1"), "mentions": [] }));
    for (paper, subject, kept) in [("invoice", &invoice, "940521"), ("packing-list", &shipment, "MH-0002")] {
        let text = export.reprint(paper, subject, None)["text"].to_string();
        assert!(
            text.contains(kept) && !text.contains("Müller") && !text.contains("Ruhrorter"),
            "{text}"
        );
    }
}

#[test]
fn a_set_warns_of_an_invoice_for_other_quantities() {
    let export = Export::ordered(1);
    export.ship(None);
    let line = json!({ "product": export.firm.subject("product", "MH-0001"), "quantity": pieces(10), "price": 80_000 });
    let input = json!({ "about": export.subject("shipment"), "number": "INV-2026-0031", "lines": [line] });
    export.sign(json!({ "call": "billing-review", "input": input }));
    let shipment = export.subject("shipment");
    for request in [
        json!({ "call": "paper-set", "shipment": shipment, "ask_first": true }),
        json!({ "call": "paper", "paper": "packing-list", "subject": shipment, "language": "en", "dry_run": true }),
    ] {
        assert_eq!(export.firm.call(request)["unissued"], true);
    }
    let options = export
        .firm
        .call(json!({ "call": "paper-options", "subject": shipment }));
    assert_eq!(options["issued"][0], Value::Null, "a declined file issues nothing");
    assert_has(
        &export.set(None),
        &[
            "disagree",
            "MH-0001: invoiced 10 pcs, packed 16 pcs",
            "USD 8.00",
            "USD 8.456",
        ],
    );
    assert_eq!(
        codes(&export.reprint("invoice", &export.subject("invoice"), None)),
        ["disagree"]
    );
}

#[test]
fn a_first_set_is_up_to_date_and_repacking_outdates_its_invoice() {
    let export = invoiced();
    let firm = &export.firm;
    let shipment = export.subject("shipment");
    export.edit(&firm.subject("partner", "K1"), |partner| {
        partner["profile"]["address"] = json!("Kai 17, Bremen")
    });
    assert_eq!(export.set(None)["warnings"], Value::Null);
    assert_has(&export.reprint("invoice", &shipment, None)["text"], &["Kai 17"]);

    let mut draft = firm.call(json!({ "call": "packing-draft", "subject": shipment }));
    let row = &mut draft["input"]["rows"][1];
    (row["to"], row["per_carton"], row["gross_grams"]) = (json!(3), json!("27"), json!(9_000));
    let call = json!({ "call": "packing-review", "input": draft["input"], "corrects": { "record": draft["packing"] } });
    assert_has(
        &firm.call(call)["review"]["correction"],
        &["Commercial invoice INV-2026-0031"],
    );
}

/// Signs an import declaration from the records, or amends this one, and returns its subject.
fn declare(export: &Export, amends: Option<&str>) -> String {
    let firm = &export.firm;
    let mut draft =
        firm.call(json!({ "call": "filing-draft", "shipment": export.subject("shipment"), "regime": "eu-h1" }));
    let mut body = draft["body"].take();
    let private = draft["private"].take();
    body["declaration"]["transport_document"] = json!("COSU1");
    let subject = firm.subject("filing", body["number"].as_str().unwrap());
    let amendment = json!({ "filing": amends, "declaration": body["declaration"], "reason": "Short-loaded" });
    match amends {
        Some(_) => firm.sign("customs.amended.1", amendment, private),
        None => firm.sign("customs.filed.1", body, private),
    };
    subject
}

#[test]
fn a_short_load_names_and_flags_documents_and_filings() {
    let export = invoiced();
    let firm = &export.firm;
    let invoice = export.subject("invoice");
    let shipment = export.subject("shipment");
    let [amended, settled] = [declare(&export, None), declare(&export, None)];
    export.reprint("invoice", &invoice, None);
    export.reprint("packing-list", &shipment, None);
    let flagged = || {
        let home = firm.call(json!({ "call": "home" }));
        home["now"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|entry| entry["code"] == "filing-outdated")
            .count()
    };
    assert_eq!(flagged(), 0);

    let mut draft = firm.call(json!({ "call": "packing-draft", "subject": shipment }));
    draft["input"]["rows"][1]["to"] = json!(4);
    let call = json!({ "call": "packing-review", "input": draft["input"], "corrects": { "record": draft["packing"] } });
    let named = [
        "papers-cancelled",
        "Commercial invoice INV-2026-0031",
        "papers-outdated",
        "Packing list SH-2026-0004",
        "filing-outdated",
    ];
    assert_has(&firm.call(call.clone())["review"]["correction"], &named);
    export.sign(call);
    assert_has(
        &export.reprint("invoice", &invoice, None),
        &["CANCELLED", "|27|", "\"cancelled\""],
    );
    assert_has(
        &export.reprint("invoice", &shipment, None),
        &["Replaces INV-2026-0031", "paid for INV-2026-0031 counts", "|18|"],
    );
    assert_has(&export.set(None), &["MH-0002: invoiced 18 pcs, packed 27 pcs"]);

    let case = firm.call(json!({ "call": "customs-check", "filing": amended }));
    assert_has(
        &case[0]["outdated"]["en"],
        &["Value: declared", "MH-0002: declared 27 pcs, now 18 pcs"],
    );
    assert_eq!(flagged(), 2);
    assert!(!case[0]["agreed"].to_string().contains("value"));
    declare(&export, Some(&amended));
    assert_eq!(flagged(), 1);
    firm.call(json!({ "call": "filing-settle", "filing": settled }));
    assert_eq!(flagged(), 0);
    assert_equals_rebuilt(firm.app());

    for (mrn, noted) in [("18GB0000601001EB15", true), ("", false)] {
        firm.call(json!({ "call": "mrn-save", "id": settled, "mrn": mrn }));
        assert_eq!(
            firm.call(json!({ "call": "filing-mrn", "filing": settled }))
                .is_string(),
            noted
        );
    }
    let view = || firm.call(json!({ "call": "open", "subject": settled }))["view"].take();
    export.sign(json!({ "call": "review-void", "record": view()["versions"][0]["record"] }));
    assert_eq!(view()["status"], "withdrawn");
}

#[test]
fn a_corrected_origin_outdates_its_statement_and_filing() {
    let export = Export::ordered(1);
    export.ship(None);
    let firm = &export.firm;
    let shipment = export.subject("shipment");
    let filing = declare(&export, None);
    export.reprint("origin-statement", &shipment, None);
    let is_on_home = || {
        firm.call(json!({ "call": "home" }))["now"]
            .to_string()
            .contains("filing-origin")
    };
    assert!(!is_on_home());
    let list = firm.call(json!({ "call": "packing-list", "shipment": shipment }));
    let call = json!({ "call": "review-lot-correction", "lot": list["ranges"][0]["contents"][0]["goods"][0],
        "details": { "origin": "VN" } });
    let review = firm.call(call.clone());
    export.sign(call);
    assert!(is_on_home());
    declare(&export, Some(&filing));
    assert!(!is_on_home());
    assert_has(
        &review,
        &["Statement of origin SH-2026-0004", "China (CN), now Vietnam"],
    );
}

#[test]
fn a_corrected_tariff_code_outdates_the_filings_that_have_the_former() {
    let export = invoiced();
    let firm = &export.firm;
    let [amended, settled] = [declare(&export, None), declare(&export, None)];
    let outdated = |filing: &str| firm.call(json!({ "call": "customs-check", "filing": filing }))[0]["outdated"].take();
    let is_on_home = || {
        let home = firm.call(json!({ "call": "home" }));
        home["now"].to_string().contains("filing-outdated")
    };
    export.edit(&firm.subject("product", "MH-0001"), |product| {
        product["tariff"] = json!("9405210010");
    });
    assert_eq!(outdated(&amended), Value::Null, "further digits contradict nothing");
    assert!(!is_on_home());

    export.edit(&firm.subject("product", "MH-0001"), |product| {
        product["hs"] = json!("940529");
        product["tariff"] = json!("9405290000");
    });
    assert_eq!(outdated(&amended)["en"], "MH-0001: declared 940521, now 9405290000");
    assert!(is_on_home());
    declare(&export, Some(&amended));
    firm.call(json!({ "call": "filing-settle", "filing": settled }));
    assert_eq!([outdated(&amended), outdated(&settled)], [Value::Null, Value::Null]);
    assert!(!is_on_home());
    assert_equals_rebuilt(firm.app());
}

/// The fixture is never made again: it stands for the documents that firms have issued.
#[test]
fn documents_in_the_first_stored_form_still_print() {
    let path = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../tests/fixtures/issued-documents-1.json"
    );
    let fixture: Vec<Value> = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();
    let export = invoiced();
    let workspace = export.firm.app().workspace().unwrap();
    for mut stored in fixture {
        let subject = export.subject(stored["about"].as_str().unwrap());
        let created = workspace.node.creation(&subject.parse().unwrap()).unwrap().unwrap();
        stored["head"]["of"] = json!(created.record.id());
        let key = format!("{} {subject}", export.firm.party);
        workspace
            .local_store
            .put("issued-papers", &key, &json!([stored]))
            .unwrap();
        let shows = Vec::from_iter(stored["shows"].as_array().unwrap().iter().filter_map(Value::as_str));
        assert_has(
            &export.reprint(stored["paper"].as_str().unwrap(), &subject, Some("1"))["text"],
            &shows,
        );
    }
}

#[test]
fn naming_the_vessel_is_no_change_of_the_mode() {
    let export = invoiced();
    let shipment = export.subject("shipment");
    export.edit(&shipment, |plan| {
        plan.as_object_mut().unwrap().remove("conveyance");
    });
    export.set(None);
    export.edit(&shipment, |plan| plan["conveyance"] = json!("EVER ACE"));
    let options = export
        .firm
        .call(json!({ "call": "paper-options", "subject": shipment }));
    let details = options["issued"][0]["outdated"]["details"]["en"].to_string();
    assert!(details.contains("EVER ACE") && !details.contains("→ –"), "{details}");
}
