//! Makes every reading call of the application about every target.

use super::marks::{Marks, USED};
use super::target::Target;
use super::trade::{CONTAINER, now};
use ledger::Subject;
use node::transport::{Limits, Path};
use sealroad_tests::desktop::Desktop;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::time::{Duration, Instant};

/// The calls that read nothing from the ledger, or that change something.
const OTHER_CALLS: &str = "set-up join-firm restore load-sample leave-sample step-into unlock tariff places locate \
    letterhead-save \
    passport-save passport-journey passport-publish passport-responsible recall-report-decline merge-jobs \
    tracking-link-set passport-partner passport-partner-save passport-translate \
    data-sheet-save data-sheet-import data-sheet-list-units \
    parcels-pages parcels-site parcels-site-save parcels-responsible parcel-request-set \
    feeds-check feed-folder feed-save feed-remove \
    printed-codes printed-codes-dismiss \
    sanctions-import sanctions-remove sanctions-clear sanctions-export \
    customs-receipts-import customs-rules customs-rules-change customs-rules-file \
    parcels-declare parcels-declare-saved parcels-customs-save parcels-customs-mark parcels-sent-from \
    set-idle-time lock unlock-with-kit window-activity passphrase-change key-change-close backups-in restore-notice-close \
    storage storage-test storage-connect storage-disconnect \
    website-status website-sync website-publish website-check website-recall \
    website-lost-recalls website-read-recalls last-numbers last-numbers-confirm former-keys-open \
    returned-documents returned-documents-answer sscc-save reset-damaged \
    credit-prove credit-prove-review credit-check credit-entry-dismiss \
    serials-issue serials-withdraw shipment-serials-save labels \
    conformity-rules conformity-change supplier-claim-save supplier-claims-send ticket-save \
    recall-review recall-extend recall-exclude recall-progress recall-end recall-allow \
    sighting-record serials-mark \
    loan-preview loan-review lending-limit-save finance-request-review \
    status-resolve \
    count-scan count-change count-sign count-correct \
    temperature-save \
    colleague-invite colleague-save colleague-withdraw \
    unknown-lots-settle \
    parcels-ship parcels-unship parcels-further parcels-rejoin parcels-numbers parcels-set-status parcel-remove-event \
    declarations-open declarations-remove declaration-decide mrn-save risk-model risk-train risk-model-remove \
    bank-account-review save-draft drafts discard-draft sign verify set-usual-packing \
    pin-network unpin-network pinned import-preview import-template \
    import-misread import-misread-correct import-misread-keep \
    import-history import-undo-preview import-undo import-undo-progress similar-partners \
    partner-file partner-file-preview partner-file-import sender-code supplier-invoice-mark supplier-invoice-save \
    supplier-posting-add supplier-posting-remove supplier-lines-confirm supplier-invoice-move \
    import-answers import-answer-forget import-readings import-readings-confirm feed-confirmed-only feed-file \
    import-start import-progress import-cancel settings change-settings change-time-zone \
    backup fsck repair confirm-votes-lost keep-main-computer \
    partner-connections partner-storage partner-invite partner-link-preview partner-accept partner-confirm \
    partner-sync partner-disconnect partner-send partner-deliveries network-addresses address-reach \
    partner-mail-answer review-goods-receipt review-goods-receipt-void goods-receipt-keep-stock \
    bulk-sign sign-again edit-conflict-seen edit-conflict-take firm-data-replaced-seen \
    confirm-clock record-again-today set-folder-access review-lot-correction review-stock-entry \
    review-count-settlement review-lot-origins review-processing \
    move-preview move-start move-status move-cancel move-bring-all \
    booking-templates booking-template-read booking-template-save booking-template-remove parcels-print-saved \
    shop-save parcel-edit parcel-refund-assign parcels-mark \
    our-article our-article-save number-series-save \
    order-review order-correction-review order-amounts pricing-amounts customer-terms-save price-list-save \
    approve-rules open-to-others seat-make trust bring-look bring desk-listen desk-meet desk-forget desk-choose \
    aside-done document-attach document-detach picture-keep kit-make kit-try kit-forget next-root recover promise about \
    credit-reworded \
    found-network apply decide erase proxy set-proxy test-connection mailbox-quota message-send messages-read \
    parcel-return parcel-return-correct parcels-erase parcels-retention parcels-retention-set \
    updates set-automatic-updates check-update download-update install-update script-access set-script-access \
    daily-backup set-daily-backup note-add note-share note-remove review-lot";

/// The names that the application lists when it is given an unknown one.
fn known_names(desktop: &Desktop, call: Value) -> Vec<String> {
    let error = desktop.try_call(call).unwrap_err();
    let (_, names) = error["values"]["what"]
        .as_str()
        .unwrap()
        .split_once("expected one of")
        .unwrap();
    names.split('`').skip(1).step_by(2).map(str::to_owned).collect()
}

fn list_call(table: &str) -> Value {
    json!({ "call": "list", "table": table, "text": "", "chip": "all", "sort": "number", "descending": false,
        "offset": 0, "limit": 500 })
}

fn general_calls(desktop: &Desktop) -> Vec<Value> {
    let pages = [
        "session",
        "home",
        "parties",
        "network",
        "invite",
        "desks",
        "documents",
        "keys",
        "grants",
        "credit-entries",
        "mailbox",
        "feeds",
        "sanctions-screen",
        "erasures",
        "letterhead",
        "report-customers",
        "sscc-settings",
        "status-problems",
        "applications",
        "bank-accounts",
        "trains",
        "recall-cases",
        "recall-templates",
        "lending-book",
    ];
    let mut calls = Vec::from(pages.map(|call| json!({ "call": call })));
    calls.extend(
        known_names(desktop, list_call("?"))
            .iter()
            .map(|table| list_call(table)),
    );
    for table in ["orders", "invoices", "shipments", "lots", "parties"] {
        let mut page = list_call(table);
        page["trade"] = json!(true);
        let query = json!({ "table": table, "text": "", "chip": "all", "sort": "date", "descending": false });
        calls.extend([
            page,
            json!({ "call": "save-view", "view": { "name": "All", "query": query } }),
            json!({ "call": "saved-views", "table": table }),
            json!({ "call": "delete-view", "table": table, "name": "All" }),
            json!({ "call": "export-list", "query": query, "format": "csv", "language": "en" }),
        ]);
    }
    calls.extend([USED, CONTAINER, "Duvet"].map(|text| json!({ "call": "search", "text": text, "limit": 100 })));
    calls.extend([
        json!({ "call": "party-choices", "text": "" }),
        json!({ "call": "verify-code", "code": CONTAINER }),
        json!({ "call": "order-draft", "purpose": "sale" }),
        json!({ "call": "train-page", "offset": 0, "limit": 10 }),
        json!({ "call": "shipment-map", "text": "" }),
        json!({ "call": "order-products" }),
        json!({ "call": "order-lines", "source": { "text": "Duvet cover\t5" } }),
        json!({ "call": "price-lists" }),
        json!({ "call": "number-series", "series": "invoice" }),
        json!({ "call": "shops" }),
        json!({ "call": "parcels-list", "filter": {}, "offset": 0, "limit": 100 }),
        json!({ "call": "parcels-select", "filter": {} }),
        json!({ "call": "parcels-export", "filter": {}, "format": "csv", "language": "en" }),
        json!({ "call": "account-balances", "side": "supplier" }),
        json!({ "call": "account-balances-export", "side": "customer", "format": "csv", "language": "en" }),
        json!({ "call": "payables-export", "unpaid": false, "text": "", "format": "csv", "language": "en" }),
        json!({ "call": "supplier-payment", "payment": "0" }),
        json!({ "call": "supplier-payment-void", "payment": "0" }),
        json!({ "call": "sales-report", "query": { "by": "product" } }),
        json!({ "call": "sales-export", "query": { "by": "customer" }, "format": "csv", "language": "en" }),
        json!({ "call": "lending-export", "format": "csv", "language": "en" }),
        json!({ "call": "status-report", "customer": "Nobody", "language": "en", "format": "html" }),
        json!({ "call": "blocks", "below": null, "limit": 200 }),
        json!({ "call": "records", "from": null, "to": null, "height": null, "offset": 0, "limit": 500 }),
        json!({ "call": "customs-check", "typed": null, "filing": null }),
        json!({ "call": "worklist", "query": {}, "limit": 200 }),
        json!({ "call": "worklist-export", "query": { "closed": true }, "format": "csv", "language": "en" }),
    ]);
    calls
}

fn subject_calls(subject: &Subject) -> Vec<Value> {
    let late = json!({ "when": { "short": {} }, "owes": { "in-proportion": { "times": 10_000, "cap": 2_000 } } });
    let mut calls = vec![
        json!({ "call": "open", "subject": subject }),
        json!({ "call": "lots-numbered", "number": subject }),
        json!({ "call": "trace", "subject": subject }),
        json!({ "call": "readers", "subject": subject }),
        json!({ "call": "concerns", "subject": subject }),
        json!({ "call": "last-lot", "product": subject }),
        json!({ "call": "tracking-link", "shipment": subject }),
        json!({ "call": "stock-on-hand", "subject": subject }),
        json!({ "call": "stock-list", "subject": subject }),
        json!({ "call": "list-figures", "table": "orders", "subjects": [subject] }),
        json!({ "call": "list-figures", "table": "products", "subjects": [subject] }),
        json!({ "call": "list-figures", "table": "parties", "subjects": [subject] }),
        json!({ "call": "stock-list-export", "language": "en" }),
        json!({ "call": "stock-movements", "subject": subject }),
        json!({ "call": "stock-export", "subject": subject, "language": "en" }),
        json!({ "call": "recall-preview", "scope": { "subjects": [subject] } }),
        json!({ "call": "recall-list", "scope": { "subjects": [subject] }, "language": "en" }),
        json!({ "call": "parcel-return-preview", "order": subject, "entry": {} }),
        json!({ "call": "parcels-erase-preview", "person": subject }),
        json!({ "call": "parcels-recall", "id": subject }),
        json!({ "call": "parcels-recall-mailing", "id": subject, "language": "en" }),
        json!({ "call": "recall-case", "id": subject }),
        json!({ "call": "recall-paper", "id": subject, "paper": "report" }),
        json!({ "call": "recall-impact", "scope": { "subjects": [subject] } }),
        json!({ "call": "parcels-ship-preview", "orders": [subject] }),
        json!({ "call": "unknown-lots", "product": subject }),
        json!({ "call": "unknown-lots-total", "product": subject }),
        json!({ "call": "parcels-booking", "orders": [subject] }),
        json!({ "call": "booking-template-sample", "order": subject, "template": { "name": "", "head": [], "services": [],
            "format": { "kind": "xlsx", "sheet": "A" }, "columns": [{ "field": "name" }], "has_item_rows": false } }),
        json!({ "call": "parcels-confirmation", "orders": [subject] }),
        json!({ "call": "parcels-print", "orders": [subject] }),
        json!({ "call": "epc", "id": subject }),
        json!({ "call": "temperature", "subject": subject }),
        json!({ "call": "temperature-preview", "input": { "subject": subject } }),
        json!({ "call": "audiences", "subject": subject }),
        json!({ "call": "passport", "subject": subject }),
        json!({ "call": "passport-translations", "subject": subject }),
        json!({ "call": "data-sheet", "subject": subject, "language": "en" }),
        json!({ "call": "data-sheet-file", "subject": subject, "language": "en" }),
        json!({ "call": "battery-pass", "subject": subject, "serial": "1" }),
        json!({ "call": "parcel-page", "order": subject }),
        json!({ "call": "parcel-goods", "order": subject }),
        json!({ "call": "parcel-events", "order": subject }),
        json!({ "call": "parcel-page-preview", "order": subject }),
        json!({ "call": "website-pages", "subjects": [subject] }),
        json!({ "call": "passport-file", "subject": subject }),
        json!({ "call": "export", "subject": subject, "record": null, "as": "evidence", "for": "public" }),
        json!({ "call": "search", "text": subject, "limit": 100 }),
        json!({ "call": "verify-code", "code": subject }),
        json!({ "call": "notes", "subject": subject }),
        json!({ "call": "edit-conflicts", "subject": subject }),
        json!({ "call": "sightings", "subject": subject }),
        json!({ "call": "void-request", "request": subject }),
        json!({ "call": "review-void-answer", "request": subject, "agreed": true }),
        json!({ "call": "loan", "subject": subject }),
        json!({ "call": "finance-balance", "subject": subject }),
        json!({ "call": "finance-checks", "subject": subject }),
        json!({ "call": "finance-share-review", "finance": subject }),
        json!({ "call": "guarantee", "subject": subject }),
        json!({ "call": "guarantee-payment-review", "input": { "guarantee": subject, "clause": 0, "step": "paid",
            "amount": { "amount": 1, "currency": "EUR" } } }),
        json!({ "call": "lending-assessment", "subject": subject }),
        json!({ "call": "lending-export", "loan": subject, "format": "csv", "language": "en" }),
        json!({ "call": "loan-step-review", "input": { "loan": subject, "step": "accepted" } }),
        json!({ "call": "edit-rows", "subjects": [subject], "change": { "archived": true } }),
    ];
    let packing = json!({ "subject": subject, "number": "S", "legs": [], "containers": [], "rows": [] });
    calls.extend([
        json!({ "call": "bulk-draft", "shipments": [subject] }),
        json!({ "call": "bulk-preview", "input": { "shipments": [subject], "action": { "depart": { "at": now() } } } }),
        json!({ "call": "packing-draft", "subject": subject }),
        json!({ "call": "packing-preview", "input": packing }),
        json!({ "call": "packing-review", "input": packing }),
        json!({ "call": "packing-list", "shipment": subject }),
        json!({ "call": "shipment-outlook", "shipment": subject }),
        json!({ "call": "count", "of": { "shipment": subject } }),
        json!({ "call": "count-preview", "of": { "shipment": subject }, "input": { "at": { "time": "2026-01-01T00:00:00.000Z", "zone": "+00:00" } } }),
        json!({ "call": "receipts", "shipment": subject }),
        json!({ "call": "shipment-progress", "shipment": subject }),
        json!({ "call": "free-time", "shipment": subject }),
        json!({ "call": "cargo-loss", "shipment": subject }),
        json!({ "call": "review-cargo-loss", "shipment": subject, "found": true }),
        json!({ "call": "review-status", "shipment": subject, "entry": { "containers": [], "kind": "discharged" } }),
        json!({ "call": "review-split", "shipment": subject, "input": { "containers": [], "packages": 1 } }),
        json!({ "call": "review-split-undo", "shipment": subject }),
        json!({ "call": "eta-slip-reopen", "shipment": subject }),
        json!({ "call": "eta-slip-settle", "shipment": subject, "is_mistake": false }),
        json!({ "call": "rollovers-settle", "shipment": subject }),
        json!({ "call": "shipped", "order": subject }),
        json!({ "call": "usual-packing", "product": subject }),
        json!({ "call": "serials", "subject": subject, "draft": true }),
        json!({ "call": "serial-check", "subject": subject, "serial": "1" }),
        json!({ "call": "shipment-serials", "shipment": subject }),
        json!({ "call": "label-preview", "request": { "subject": subject, "base_url": "a.example" } }),
    ]);
    calls.extend([
        json!({ "call": "conformity", "query": { "subjects": [subject] } }),
        json!({ "call": "badges", "subject": subject }),
        json!({ "call": "supplier-claims", "subject": subject }),
        json!({ "call": "supplier-claims-export", "subject": subject, "format": "geojson", "language": "en" }),
        json!({ "call": "tickets", "subject": subject }),
        json!({ "call": "credit-proof", "inquiry": subject }),
        json!({ "call": "billing", "subject": subject }),
        json!({ "call": "set-offs", "subject": subject }),
        json!({ "call": "set-off-review", "subject": subject, "contract": subject, "clause": 0 }),
        json!({ "call": "customer-account", "subject": subject }),
        json!({ "call": "receipt-draft", "input": { "about": subject } }),
        json!({ "call": "receipt-review", "input": { "about": subject, "amount": 1 } }),
        json!({ "call": "statement-export", "customer": subject, "format": "xlsx", "language": "en" }),
        json!({ "call": "billing-draft", "input": { "about": subject } }),
        json!({ "call": "billing-review", "input": { "about": subject } }),
        json!({ "call": "unshipped-goods", "subject": subject }),
        json!({ "call": "goods-issue-lots", "lines": [], "day": "2026-01-01" }),
        json!({ "call": "goods-issue-review", "subject": subject, "goods": { "has_left": false } }),
        json!({ "call": "payment-review", "input": { "about": subject, "amount": 1 } }),
    ]);
    calls.extend(market_calls(subject));
    let export = |form: &str| json!({ "call": "export", "subject": subject, "record": null, "as": form });
    calls.push(export("evidence"));
    calls.push(json!({ "call": "export", "subject": subject, "as": "evidence", "for": "full" }));
    let paper = |paper: &str| json!({ "call": "paper", "paper": paper, "subject": subject, "language": "en" });
    let inspection = json!({ "kind": "supply-chain.inspected.1",
        "body": { "about": subject, "outcome": "passed", "at": now() } });
    calls.extend(match subject.as_str().split(':').next().unwrap() {
        "lot" => vec![
            export("epcis"),
            export("credential"),
            json!({ "call": "check", "payload": inspection }),
            json!({ "call": "review", "payloads": [inspection] }),
        ],
        "order" => vec![
            paper("quotation"),
            paper("order-confirmation"),
            paper("pro-forma"),
            json!({ "call": "parcel-declared", "order": subject }),
            json!({ "call": "parcels-customs-status", "orders": [subject] }),
            json!({ "call": "parcels-declare-preview", "orders": [subject], "mode": "again" }),
            json!({ "call": "paper-options", "subject": subject }),
            json!({ "call": "parcel", "order": subject }),
            json!({ "call": "goods-receipt-draft", "order": subject }),
            json!({ "call": "invoice-match", "order": subject }),
            json!({ "call": "goods-receipts", "order": subject }),
            json!({ "call": "order-sheet", "order": subject }),
            json!({ "call": "supplier-invoices", "order": subject, "unpaid": false, "text": "", "offset": 0, "limit": 9 }),
            json!({ "call": "payable-book", "subject": subject }),
            json!({ "call": "payable-history", "subject": subject }),
            json!({ "call": "payables", "unpaid": false, "text": "", "offset": 0, "limit": 9 }),
            json!({ "call": "supplier-returnable", "order": subject }),
            json!({ "call": "review-supplier-return", "order": subject }),
            json!({ "call": "review-bought-return", "shipment": subject, "returned": true }),
            json!({ "call": "review-rejected-scrap", "order": subject }),
            json!({ "call": "recall-release", "notice": subject, "released": true }),
            json!({ "call": "returnable-lots", "order": subject }),
            json!({ "call": "return-review", "order": subject, "goods": [] }),
            json!({ "call": "invoice-reminder-dismiss", "order": subject }),
            json!({ "call": "order-step-review", "orders": [subject], "step": "cancel" }),
            json!({ "call": "contract-templates", "order": subject }),
            json!({ "call": "contract-clause", "order": subject, "clause": late }),
        ],
        "contract" => vec![
            paper("contract"),
            paper("penalties"),
            json!({ "call": "contract-replay", "contract": subject, "height": null }),
        ],
        "shipment" => vec![
            paper("packing-list"),
            export("dcsa"),
            export("efti"),
            json!({ "call": "transport-options", "shipment": subject }),
            json!({ "call": "transport-paper", "paper": "manifest", "shipments": [subject], "language": "en" }),
            json!({ "call": "paper-options", "subject": subject }),
            json!({ "call": "paper-set", "shipment": subject }),
            json!({ "call": "filing-draft", "shipment": subject, "regime": null }),
            json!({ "call": "declaration-draft", "shipment": subject, "input": null }),
            json!({ "call": "declaration-review", "shipment": subject, "input": null }),
            json!({ "call": "declaration-file", "subject": subject, "input": null, "format": "xlsx" }),
        ],
        "filing" => vec![
            paper("customs-case"),
            json!({ "call": "filing-documents", "filing": subject }),
            json!({ "call": "certificate-files", "subject": subject }),
            json!({ "call": "certificate-files-send", "subject": subject }),
            json!({ "call": "filing-concerns", "filing": subject }),
            json!({ "call": "filing-concerns-settle", "filing": subject }),
            json!({ "call": "filing-settle", "filing": subject }),
            json!({ "call": "officer-case", "id": subject }),
            json!({ "call": "filing-mrn", "filing": subject }),
            json!({ "call": "customs-check", "typed": null, "filing": subject }),
            json!({ "call": "declaration-file", "subject": subject, "input": null, "format": "xlsx" }),
            json!({ "call": "ceb-export", "filing": subject, "particulars": null }),
            json!({ "call": "filing-data", "filing": subject }),
            json!({ "call": "filing-file", "filing": subject, "format": "wco", "language": "en" }),
            json!({ "call": "customs-receipts", "filing": subject }),
        ],
        "invoice" => vec![paper("invoice")],
        "partner" => vec![json!({ "call": "erase-preview", "subject": subject })],
        _ => Vec::new(),
    });
    calls
}

fn market_calls(subject: &Subject) -> [Value; 5] {
    [
        json!({ "call": "opinions", "about": subject }),
        json!({ "call": "tender-orders", "subject": subject }),
        json!({ "call": "tender-export", "subject": subject, "language": "en" }),
        json!({ "call": "pledge-totals", "subject": subject }),
        json!({ "call": "tender-review", "subject": subject, "step": { "close": {} } }),
    ]
}

fn calls_about(desktop: &Desktop, target: &Target) -> Vec<Value> {
    match target {
        Target::Any => general_calls(desktop),
        Target::Subject(subject) | Target::Published(subject) => subject_calls(subject),
        Target::Record(id) => vec![
            json!({ "call": "record", "id": id }),
            json!({ "call": "consequences", "record": id }),
            json!({ "call": "void-consents", "record": id }),
            json!({ "call": "review-void-request", "record": id, "reason": "wrong" }),
            json!({ "call": "correction", "record": id }),
            json!({ "call": "review-void", "record": id }),
            json!({ "call": "export", "subject": null, "record": id, "as": "vc" }),
            json!({ "call": "document-save", "record": id, "place": "document.1", "to": desktop.folder.with_extension("txt") }),
            json!({ "call": "vote-results", "records": [id] }),
            json!({ "call": "proposal-dismiss", "id": id }),
            json!({ "call": "picture", "hash": id, "seller": desktop.party }),
        ],
        Target::Party(party) => {
            let subject = Subject::party(party);
            vec![
                json!({ "call": "credit", "about": party }),
                json!({ "call": "vouchers", "party": party }),
                json!({ "call": "supplier-articles", "seller": party, "numbers": ["A"] }),
                json!({ "call": "customer-terms", "customer": { "party": party } }),
                json!({ "call": "partner-language", "partner": format!("party:{party}:self") }),
                json!({ "call": "paper", "paper": "credit-report", "subject": subject, "language": "en" }),
            ]
        }
    }
}

/// The reply or the error, as text.
fn send(desktop: &Desktop, call: Value) -> String {
    let started = Instant::now();
    let reply = desktop.try_call(call.clone());
    let fetches = ["export", "paper", "verify-code"]
        .iter()
        .any(|name| call["call"] == *name);
    if fetches && call["record"].is_null() {
        // A validator bans a desktop that asks for evidence faster than the route allows.
        let interval = Duration::from_secs(60) / Limits::default().route(Path::Evidence).per_minute;
        std::thread::sleep(interval.saturating_sub(started.elapsed()));
    }
    match reply {
        // The rest of a review is random.
        Ok(review) if call["call"] == "review" => review["problems"].to_string(),
        Ok(reply) => reply.to_string(),
        Err(error) => {
            // A call that was not understood, or that no validator answered, would prove nothing.
            let code = error["code"].as_str().unwrap();
            assert!(code != "bad-call" && !code.contains("unreachable"), "{call}: {error}");
            error.to_string()
        }
    }
}

/// Fails if the application has a call that is neither made here nor known to read nothing.
pub fn assert_no_call_is_forgotten(desktop: &Desktop, targets: &[Target]) {
    let calls = targets.iter().flat_map(|target| calls_about(desktop, target));
    let mut covered: BTreeSet<String> = calls.map(|call| call["call"].as_str().unwrap().to_owned()).collect();
    covered.extend(OTHER_CALLS.split_whitespace().map(str::to_owned));
    // Another test keeps the bindings up to date.
    let variants = include_str!("../../../ui/src/api/generated/index.ts").split(r#"| { "call": ""#);
    let mut all = Vec::from_iter(variants.skip(1).filter_map(|variant| variant.split('"').next()));
    assert!(all.contains(&"sign-again"));
    all.retain(|call| !covered.contains(*call));
    assert_eq!(all, [""; 0], "make these calls here, or list them as reading nothing");
}

/// Makes the desktop request the targets and their twins from the validators.
pub fn request_all(desktop: &Desktop, targets: &[Target]) {
    let twins: Vec<Target> = targets.iter().filter_map(Target::absent_twin).collect();
    for target in targets.iter().chain(&twins) {
        match target {
            Target::Subject(subject) | Target::Published(subject) => {
                send(desktop, json!({ "call": "open", "subject": subject }));
            }
            Target::Any | Target::Record(_) | Target::Party(_) => {}
        }
    }
}

/// What the replies give away, by target.
pub fn survey(desktop: &Desktop, targets: &[Target], marks: &Marks) -> Vec<(Target, String)> {
    let mut findings = Vec::new();
    for target in targets {
        for (at, call) in calls_about(desktop, target).iter().enumerate() {
            let ask = |target: &Target| send(desktop, calls_about(desktop, target).swap_remove(at));
            let found = if call["call"] == "search" && is_named_after_id(target) {
                let held = marks.in_text(&ask(target));
                (!held.is_empty()).then(|| format!("holds {held:?}"))
            } else {
                target.disclosed_by(marks, ask)
            };
            findings.extend(found.map(|what| (target.clone(), format!("{} {what}", call["call"]))));
        }
    }
    findings
}

/// Whether a search result's name is made from the id that was typed, so that no two are the same.
fn is_named_after_id(target: &Target) -> bool {
    let Target::Subject(subject) = target else {
        return false;
    };
    matches!(subject.as_str().split(':').next(), Some("partner" | "credit"))
}
