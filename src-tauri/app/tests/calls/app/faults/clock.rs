//! Tests a solo ledger whose system clock jumps both ways, using `faketime`.

use super::*;
use crate::import::files::misread::{correct_all, misread_a_delivery};
use crate::testing::call_error_code;
use crate::testing::pdf::read_pages;
use base::convert::decode_base64;
use ledger::DAY_MILLIS;
use workspace::local::import_history::UNDONE_NAMESPACE;
use workspace::query::days::day_of;
use workspace::signing::sign::submit_if_valid;

/// A killed `faketime` leaves shared memory that stops a later one with the same process id.
const FAKE_CLOCK: &str = r#"echo +0d > "$0/offset"; rm -f /dev/shm/sem.faketime_sem_$$ /dev/shm/faketime_shm_$$
    exec faketime -m --exclude-monotonic -f +0d \
    env -u FAKETIME FAKETIME_TIMESTAMP_FILE="$0/offset" FAKETIME_NO_CACHE=1 NO_FAKE_STAT=1 "$@""#;

/// Sets the clock to so many days from the true time.
fn set_clock(scratch: &Path, days: i64) {
    std::fs::write(scratch.join("next"), format!("{days:+}d\n")).unwrap();
    node::fs::rename(&scratch.join("next"), &scratch.join("offset")).unwrap();
}

fn restart_at(firm: &mut Machine, scratch: &Path, days: i64) {
    firm.stop();
    set_clock(scratch, days);
    firm.start();
}

fn define_product(firm: &Machine, number: &str) -> Result<Value, Value> {
    review_and_sign(firm, json!({ "call": "review", "payloads": [product_payload(number)] }))
}

fn confirm_if_asked(firm: &Machine) {
    if session(firm)["clock_jump"]["stops_signing"] == true {
        firm.call(json!({ "call": "confirm-clock" }));
    }
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: faketime")]
fn no_block_is_made_after_a_jump_until_the_clock_is_corrected() {
    run_in_child(FAKE_CLOCK, |scratch| {
        let firm = firm_in(scratch);
        for days in [365, 8, -365, -8] {
            let import = preview(&firm, "products", "SKU,Name,Unit\nB,Lamp,pcs\n");
            let height = session(&firm)["height"].take();
            set_clock(scratch, days);
            assert_eq!(define_product(&firm, "B").unwrap_err()["code"], "node.clock-jump");
            assert_eq!(run_import(&firm, &import)["error"]["code"], "node.clock-jump");
            let payload = serde_json::from_value(product_payload("B")).unwrap();
            let in_background = submit_if_valid(&firm.app().workspace().unwrap(), payload);
            assert_eq!(in_background.unwrap_err().code, "node.clock-jump");
            assert_eq!(session(&firm)["clock_jump"]["stops_signing"], true);
            assert_eq!(session(&firm)["height"], height);
            set_clock(scratch, 0);
            assert_eq!(session(&firm)["clock_jump"], Value::Null);
            define_product(&firm, &format!("P{days}")).unwrap();
        }
    });
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: faketime")]
fn a_refused_correction_of_a_misread_status_leaves_nothing_behind() {
    run_in_child(FAKE_CLOCK, |scratch| {
        let firm = firm_in(scratch);
        misread_a_delivery(firm.app());
        // The clock jumps after the correction is checked, when it announces its waiting events.
        let caller = std::thread::current().id();
        let jump = std::sync::Once::new();
        let folder = scratch.to_owned();
        firm.app().subscribe(Box::new(move |_| {
            if std::thread::current().id() == caller {
                jump.call_once(|| set_clock(&folder, 8));
            }
        }));
        let correct = json!({ "call": "import-misread-correct", "subjects": [firm.subject("shipment", "J1")] });
        assert_eq!(call_error_code(firm.app(), correct), "node.clock-jump");
        assert_eq!(firm.call(json!({ "call": "status-problems" }))["total"], 0);
        let workspace = firm.app().workspace().unwrap();
        assert_eq!(workspace.local_store.count(UNDONE_NAMESPACE).unwrap(), 0);
        set_clock(scratch, 0);
        assert_eq!(correct_all(firm.app()), ["J1: delivered > gate-out"]);
    });
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: faketime")]
fn a_holiday_is_no_jump_and_a_year_is_confirmed_once() {
    run_in_child(FAKE_CLOCK, |scratch| {
        let mut firm = firm_in(scratch);
        restart_at(&mut firm, scratch, 42);
        define_product(&firm, "B").unwrap();
        restart_at(&mut firm, scratch, 400);
        assert_eq!(define_product(&firm, "C").unwrap_err()["code"], "node.clock-jump");
        firm.call(json!({ "call": "confirm-clock" }));
        firm.start();
        define_product(&firm, "C").unwrap();
    });
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: faketime")]
fn an_invoice_dated_a_year_ahead_is_credited_today() {
    run_in_child(FAKE_CLOCK, |scratch| {
        let mut firm = firm_in(scratch);
        restart_at(&mut firm, scratch, 365);
        confirm_if_asked(&firm);
        let input = json!({ "about": invoice_a_sale(&firm), "reduction": invoice_sheet(&firm)["balance"]["open"] });
        restart_at(&mut firm, scratch, 0);
        review_and_sign(&firm, json!({ "call": "billing-review", "input": input })).unwrap();
        assert_eq!(invoice_sheet(&firm)["balance"]["open"], 0);
    });
}

fn assert_true_dates_are_shown(firm: &Machine) {
    let as_of: Time = session(firm)["time"].as_str().unwrap().parse().unwrap();
    let page = firm.call(json!({ "call": "open", "subject": firm.subject("product", "A") }));
    let entries = page["timeline"].as_array().unwrap().iter();
    let amendments = entries.filter(|entry| entry["payload"]["kind"] == "supply-chain.product-amended.1");
    let self_dated = amendments.filter(|entry| entry["self_dated"] == true).count();
    assert_eq!((as_of <= in_days(0), self_dated), (true, 1));
}

/// Renames the product with the clock ahead, and then trades with the clock corrected.
fn trade_after_a_wrong_date(scratch: &Path, days_ahead: i64) {
    let mut firm = firm_in(scratch);
    restart_at(&mut firm, scratch, days_ahead);
    confirm_if_asked(&firm);
    let rename = |firm: &Machine, name: &str| {
        let mut amendment =
            firm.call(json!({ "call": "open", "subject": firm.subject("product", "A") }))["amendment"].take();
        amendment["body"]["details"]["name"] = json!({ "en": name });
        sign(firm.app(), amendment);
    };
    rename(&firm, "Lantern");
    let [wrong_day, wrong_day_in_words] = ["%F", " %-d %B %Y"].map(|form| day_of(in_days(0)).format(form).to_string());
    restart_at(&mut firm, scratch, 0);

    let import = preview(&firm, "products", "SKU,Name,Unit\nB,Lamp,pcs\n");
    assert_eq!(run_import(&firm, &import)["report"]["accepted"], 1);
    let started = in_days(0);
    sell(&firm, "quotation", "Q-1");
    let invoice = invoice_a_sale(&firm);
    rename(&firm, "Torch");
    let sheet = invoice_sheet(&firm);
    let made: Time = sheet["made"].as_str().unwrap().parse().unwrap();
    assert!((started..in_days(0)).contains(&made), "{sheet}");
    assert_eq!(sheet["due"], day_of(made.plus_millis(3 * DAY_MILLIS)).to_string());
    assert!(!list_table(firm.app(), "orders", "all").to_string().contains(&wrong_day));
    let paper = firm.call(json!({ "call": "paper", "paper": "invoice", "subject": invoice, "language": "en+zh" }));
    let evidence = firm.call(json!({ "call": "export", "subject": invoice, "as": "evidence", "for": "full" }));
    let verdict = firm.call(json!({ "call": "verify", "file": evidence["content"] }));
    assert_eq!(verdict["report"]["verdict"], "accepted");
    assert_true_dates_are_shown(&firm);
    let text = read_pages(&decode_base64(paper["content"].as_str().unwrap(), "").unwrap())
        .concat()
        .concat()
        .join(" ");
    assert!(
        text.contains("Lantern") && text.contains(&day_of(made).to_string()),
        "{text}"
    );
    assert!(
        !text.contains(&wrong_day) && !text.contains(&wrong_day_in_words),
        "{text}"
    );

    let is_overdue = |firm: &Machine| {
        firm.call(json!({ "call": "home" }))
            .to_string()
            .contains("invoice-overdue")
    };
    assert!(!is_overdue(&firm));
    let opening = json!({ "call": "open-to-others", "address": "127.0.0.1:1" });
    assert_eq!(call_error_code(firm.app(), opening), "open-ledger-ahead");
    restart_at(&mut firm, scratch, 5);
    assert!(is_overdue(&firm));
    assert_eq!(invoice_sheet(&firm)["balance"]["days_late"], 2);
    review_and_sign(
        &firm,
        json!({ "call": "payment-review", "input": { "about": invoice, "amount": 1_000_000 } }),
    )
    .unwrap();
    assert!(!is_overdue(&firm));
    assert_intact(&firm);
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: faketime")]
fn a_ledger_a_year_ahead_signs_with_true_dates() {
    run_in_child(FAKE_CLOCK, |scratch| trade_after_a_wrong_date(scratch, 365));
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: faketime")]
fn a_ledger_eight_days_ahead_signs_with_true_dates() {
    run_in_child(FAKE_CLOCK, |scratch| trade_after_a_wrong_date(scratch, 8));
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: faketime")]
fn a_folder_of_the_second_release_asks_after_a_jump() {
    run_in_child(FAKE_CLOCK, |scratch| {
        let archive = include_bytes!("../../../../../../tests/fixtures/released/5fc36cd6.zip");
        zip::ZipArchive::new(std::io::Cursor::new(archive))
            .unwrap()
            .extract(scratch)
            .unwrap();
        let folder = TestFolder(scratch.join("firm"));
        let firm = Machine::new(folder.open(), folder);
        let newest: Time = session(&firm)["time"].as_str().unwrap().parse().unwrap();
        let written = (newest.millis() - in_days(0).millis()) / DAY_MILLIS;
        set_clock(scratch, written - 365);
        firm.call(json!({ "call": "unlock", "passphrase": "only to try it out" }));
        confirm_if_asked(&firm);
        define_product(&firm, "EARLIER").unwrap();

        set_clock(scratch, written + 365);
        assert_eq!(define_product(&firm, "LATER").unwrap_err()["code"], "node.clock-jump");
        firm.call(json!({ "call": "confirm-clock" }));
        define_product(&firm, "LATER").unwrap();
        assert_intact(&firm);
    });
}
