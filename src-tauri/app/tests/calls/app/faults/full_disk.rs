//! Tests that answers stay true when the disk fills. Each action is repeated with one more database page of room, so
//! that each of its writes is the first to fail.

use super::*;
use std::collections::BTreeSet;
use std::fs::File;
use std::io::Write as _;

const SMALL_DISK: &str = r#"exec unshare --user --map-root-user --mount \
    sh -c 'mount -t tmpfs -o size=160m sealroad "$0" && exec "$@"' "$0" "$@""#;
const PAGE_BYTES: u64 = 8_192;
const AMPLE_PAGES: u64 = 400;

/// A file that takes up the free space.
struct Ballast(File);

impl Ballast {
    fn new(disk: &Path) -> Self {
        Self(
            File::options()
                .create(true)
                .append(true)
                .open(disk.join("ballast"))
                .unwrap(),
        )
    }

    fn leave_pages(&mut self, pages: u64) {
        let block = vec![1; 1 << 16];
        while self.0.write_all(&block).is_ok() {}
        self.0
            .set_len(self.0.metadata().unwrap().len() - pages * PAGE_BYTES)
            .unwrap();
    }

    /// Runs `action` with little room. Also returns the halt that the session then reports, or an empty text.
    fn squeeze<T>(&mut self, firm: &Machine, pages: u64, action: impl FnOnce() -> T) -> (T, String) {
        assert!(pages < AMPLE_PAGES, "the action never ran through");
        self.leave_pages(pages);
        let answer = action();
        let halt = session(firm)["halted"].as_str().unwrap_or_default().to_owned();
        self.leave_pages(AMPLE_PAGES);
        (answer, halt)
    }
}

#[test]
#[ignore = "needs mount namespaces"]
fn payments_retried_as_told_are_booked_once() {
    run_in_child(SMALL_DISK, |disk| {
        let firm = firm_in(disk);
        let mut ballast = Ballast::new(disk);
        let payment = json!({ "call": "payment-review", "input": { "about": invoice_a_sale(&firm), "amount": 100 } });
        let booked = || invoice_sheet(&firm)["payments"].as_array().unwrap().len() as u64;
        let mut outcomes = BTreeSet::new();
        for pages in 0.. {
            let draft = firm.call(json!({ "call": "save-draft", "id": null, "form": {}, "kind": "payment" }));
            let sign = json!({ "call": "sign", "review": firm.call(payment.clone())["review"], "draft": draft["id"] });
            let (answer, halt) = ballast.squeeze(&firm, pages, || firm.app().call(sign.clone()));
            match &answer {
                Ok(signed) => drop(outcomes.insert(signed["records"][0][1].to_string())),
                Err(error) => {
                    assert_eq!((&error["code"], booked()), (&json!("node.disk-full"), pages));
                    firm.call(sign);
                }
            }
            assert_eq!((booked(), &session(&firm)["drafts"]), (pages + 1, &json!(0)));
            if answer.is_ok() && halt.is_empty() {
                break;
            }
        }
        assert_eq!(Vec::from_iter(outcomes), [r#""confirmed""#, r#""signed""#]);
        assert_intact(&firm);
    });
}

/// Imports two new rows at a time; `file` has `#` where they differ from the earlier ones.
fn import_on_a_filling_disk(disk: &Path, sheet: &str, file: &str) {
    let firm = firm_in(disk);
    let mut ballast = Ballast::new(disk);
    for pages in 0.. {
        let before = row_count(&firm, sheet, "all");
        let file = file.replace('#', &pages.to_string());
        let import = preview(&firm, sheet, &file);
        let (progress, halt) = ballast.squeeze(&firm, pages, || run_import(&firm, &import));
        let stored = row_count(&firm, sheet, "all") - before;
        assert_eq!(progress["report"]["accepted"], stored, "{pages}: {progress}");
        if progress["state"] == "failed" {
            assert_eq!((&progress["error"]["code"], stored), (&json!("node.disk-full"), 0));
            run_import(&firm, &preview(&firm, sheet, &file));
        }
        assert_eq!(row_count(&firm, sheet, "all"), before + 2, "{progress}");
        if progress["state"] == "done" && halt.is_empty() {
            break;
        }
    }
    assert_intact(&firm);
}

#[test]
#[ignore = "needs mount namespaces"]
fn an_import_of_rows_reports_what_counts() {
    let file = "SKU,Name,Unit\nB-#,Lamp,pcs\nC-#,Shade,pcs\n";
    run_in_child(SMALL_DISK, |disk| import_on_a_filling_disk(disk, "products", file));
}

#[test]
#[ignore = "needs mount namespaces"]
fn an_import_of_documents_reports_what_counts() {
    let file = "Order No,Customer,SKU,Qty,Unit price,Currency,Incoterm,Delivery date\n\
        B-#,Rhine,A,1,7,USD,FOB Ningbo,2090-06-30\nC-#,Rhine,A,2,7,USD,FOB Ningbo,2090-06-30\n";
    run_in_child(SMALL_DISK, |disk| import_on_a_filling_disk(disk, "orders", file));
}

#[test]
#[ignore = "needs mount namespaces"]
fn an_interrupted_import_says_how_much_counts_and_is_completed() {
    run_in_child(SMALL_DISK, |disk| {
        let firm = firm_in(disk);
        let mut ballast = Ballast::new(disk);
        let rows: Vec<String> = (0..600).map(|row| format!("P-{row},Lamp,pcs")).collect();
        let file = format!("SKU,Name,Unit\n{}", rows.join("\n"));
        let import = preview(&firm, "products", &file);
        let (progress, _) = ballast.squeeze(&firm, 80, || run_import(&firm, &import));
        assert_eq!(progress["error"]["code"], "partly-signed", "{progress}");
        // The tables may still be behind the ledger.
        test_support::wait_until("the list has as many products as the error says", || {
            let stored = (row_count(&firm, "products", "all") - 1).to_string();
            progress["error"]["values"]["records"] == stored
        });
        ballast.0.set_len(0).unwrap();
        run_import(&firm, &preview(&firm, "products", &file));
        assert_eq!(row_count(&firm, "products", "all"), 601);
    });
}

#[test]
#[ignore = "needs mount namespaces"]
fn a_bulk_action_fails_only_if_nothing_counts() {
    run_in_child(SMALL_DISK, |disk| {
        let firm = firm_in(disk);
        let mut ballast = Ballast::new(disk);
        for pages in 0.. {
            let number = format!("S-{pages}");
            let plan = json!({ "number": number, "consignor": { "party": firm.party },
                "consignee": { "partner": firm.subject("partner", "K1") },
                "legs": [{ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" }] });
            firm.sign("logistics.shipment-planned.1", plan, json!({}));
            let input = json!({ "shipments": [firm.subject("shipment", &number)], "action": { "cancel": { "reason": "Withdrawn" } } });
            let cancel = json!({ "call": "bulk-sign", "input": input });
            let (answer, halt) = ballast.squeeze(&firm, pages, || firm.app().call(cancel.clone()));
            assert_eq!(firm.call(cancel)["changed"], u8::from(answer.is_err()), "{answer:?}");
            if answer.is_ok() && halt.is_empty() {
                break;
            }
        }
        assert_intact(&firm);
    });
}

#[test]
#[ignore = "needs mount namespaces"]
fn derived_answers_refuse_until_indexing_resumes() {
    run_in_child(SMALL_DISK, |disk| {
        let firm = firm_in(disk);
        let mut ballast = Ballast::new(disk);
        let node = std::sync::Arc::clone(&firm.app().workspace().unwrap().node);
        let height = session(&firm)["height"].take();
        // Stops with just enough room for the block, and none for its vote or its rows.
        for pages in 0..AMPLE_PAGES {
            let review = firm.call(json!({ "call": "review", "payloads": [product_payload("B")] }));
            ballast.leave_pages(pages.min(1));
            // The call would first note each attempt, and so use up every page that is left.
            let id = review["review"].as_str().unwrap();
            let answer = workspace::signing::review::sign(&firm.app().workspace().unwrap(), id, None);
            if answer.is_ok() || session(&firm)["height"] != height {
                break;
            }
        }
        node.wait_for_views();
        for call in [
            json!({ "call": "home" }),
            json!({ "call": "search", "text": "Thing", "limit": 5 }),
            json!({ "call": "customer-account", "subject": firm.subject("partner", "K1") }),
        ] {
            assert_eq!(firm.app().call(call).unwrap_err()["code"], "node.not-indexed");
        }
        ballast.leave_pages(AMPLE_PAGES);
        firm.wait_until(&json!({ "call": "session" }), "the halt ends", |session| {
            session["halted"].is_null()
        });
        assert!(
            node.block(node.head().unwrap().height)
                .unwrap()
                .unwrap()
                .certificate
                .is_some()
        );
        assert_eq!(row_count(&firm, "products", "all"), 2);
        assert_intact(&firm);
    });
}
