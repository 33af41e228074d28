//! Benchmarks the search among many products through the calls of the UI: the marketplace, the list of products and the
//! search box.

use super::BenchArgs;
use super::app_calls::{PASSPHRASE, call, open};
use super::large_ledger::elapsed_ms;
use super::measure::{quantile, round_to_thousandths};
use super::solo::{ensure_confirmed, scratch_path};
use super::traffic::{FIRM_COUNT, Traffic, build_payload};
use app::{App, ErrorCode, UserError};
use ledger::{DAY_MILLIS, Party, Record};
use node::{Clock, SystemClock};
use serde_json::{Value, json};
use std::path::Path;
use std::time::Instant;

/// Repetitions of each query.
const QUERY_RUNS: usize = 25;
/// Products submitted per batch.
const PRODUCTS_PER_BATCH: usize = 2_000;
/// The listed goods: names in three languages, HS code, material.
const LISTED_GOODS: [([&str; 3], &str, &str); 4] = [
    (["Duvet cover", "被套", "Bettbezug"], "630221", "cotton"),
    (["Tea caddy", "茶叶罐", "Teedose"], "732399", "steel"),
    (["Running shoe", "跑鞋", "Laufschuh"], "640411", "polyester"),
    (["Desk lamp", "台灯", "Schreibtischlampe"], "940521", "bamboo"),
];
const ORIGINS: [&str; 3] = ["CN", "VN", "DE"];
/// Rare and common words in three languages, a first keystroke, and words that every row contains.
const TEXTS: [&str; 8] = [
    "被套",
    "laufschuh",
    "tea caddy",
    "6302.21",
    "p",
    "jilin",
    "jilin home textiles",
    "吉林",
];
/// Two common words that no row has together, and a misspelt one.
const FRUITLESS_TEXTS: [&str; 2] = ["schreibtischlampe caddy", "schreibtishlampe"];
const YEAR_MS: i64 = 365 * DAY_MILLIS;

/// `bench market`: uses `records / 2` products, since each takes one record to define and one to list.
pub fn run(bench: &BenchArgs) -> Result<Value, UserError> {
    if let Some(path) = &bench.keep {
        return measure(path, bench.records / 2);
    }
    let path = scratch_path("market")?;
    let outcome = measure(&path, bench.records / 2);
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

fn measure(path: &Path, products: usize) -> Result<Value, UserError> {
    let app = filled_app(path, products)?;
    let products = call(&app, list("listings", "", json!({})))?["total"]
        .as_u64()
        .unwrap_or(0);
    let mut report = json!({ "products": products });
    let mut everything = Vec::new();
    let mut searches = serde_json::Map::new();
    for (screen, queries) in search_queries(products) {
        let mut all = Vec::new();
        for (name, request) in queries {
            let (found, latencies) = measure_query(&app, &request)?;
            if (found == 0) != FRUITLESS_TEXTS.contains(&name.as_str()) {
                return Err(UserError::new(ErrorCode::BenchNotFound).with("value", name));
            }
            let p50 = round_to_thousandths(quantile(&latencies, 0.5));
            let name = if screen == "market" {
                name
            } else {
                format!("{screen}: {name}")
            };
            searches.insert(name, json!({"found": found, "p50_ms": p50}));
            all.extend(latencies);
        }
        add_percentiles(&mut report[screen], &mut all);
        everything.extend(all);
    }
    add_percentiles(&mut report, &mut everything);
    report["searches"] = searches.into();
    Ok(report)
}

fn add_percentiles(report: &mut Value, latencies: &mut [f64]) {
    latencies.sort_by(f64::total_cmp);
    for (name, share) in [("p50_ms", 0.5), ("p99_ms", 0.99)] {
        report[name] = round_to_thousandths(quantile(latencies, share)).into();
    }
}

/// The number of rows found, and the sorted milliseconds.
fn measure_query(app: &App, request: &Value) -> Result<(u64, Vec<f64>), UserError> {
    let mut reply = Value::Null;
    let mut latencies = Vec::with_capacity(QUERY_RUNS);
    for _ in 0..QUERY_RUNS {
        let start = Instant::now();
        reply = call(app, request.clone())?;
        latencies.push(elapsed_ms(start));
    }
    latencies.sort_by(f64::total_cmp);
    let shown = reply["rows"].as_array().map_or(0, Vec::len) as u64;
    Ok((reply["total"].as_u64().unwrap_or(shown), latencies))
}

/// Opens a solo ledger in which the firms of [`Traffic`] list products. It is filled unless it exists.
pub fn filled_app(path: &Path, products: usize) -> Result<App, UserError> {
    let is_new = !path.join("ledger.db").exists();
    let app = open(path)?;
    if is_new {
        let profile = json!({ "name": { "en": "Bench" }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
        call(
            &app,
            json!({ "call": "set-up", "profile": profile, "passphrase": PASSPHRASE }),
        )?;
        list_products(&app.workspace()?.node, products)?;
    } else {
        call(&app, json!({ "call": "unlock", "passphrase": PASSPHRASE }))?;
    }
    app.workspace()?.node.wait_for_views();
    Ok(app)
}

fn list_products(node: &node::Node, products: usize) -> Result<(), UserError> {
    let mut traffic = Traffic::new(node.network(), SystemClock.now(), 1)?;
    let sellers = traffic.operators(FIRM_COUNT);
    for batch in traffic.setup_records()? {
        ensure_confirmed(node.submit(batch)?)?;
    }
    for first in (0..products).step_by(PRODUCTS_PER_BATCH) {
        let mut batch = Vec::with_capacity(2 * PRODUCTS_PER_BATCH);
        for number in first..products.min(first + PRODUCTS_PER_BATCH) {
            batch.extend(listing_records(&mut traffic, &sellers, number)?);
        }
        ensure_confirmed(node.submit(batch)?)?;
    }
    Ok(())
}

/// The records that define and list a product; every tenth has a safety claim backed by a certificate.
fn listing_records(traffic: &mut Traffic, firms: &[Party], number: usize) -> Result<Vec<Record>, UserError> {
    let ([en, zh, de], hs, material) = LISTED_GOODS[number % LISTED_GOODS.len()];
    let seller = number % firms.len();
    let certifier = (number + 1) % firms.len();
    let own = format!("P-{number}");
    let product = format!("product:{}:{own}", firms[seller]);
    let defined = json!({"number": own, "name": {"en": en, "zh": zh, "de": de}, "unit": "H87", "hs": hs});
    let mut drafts = vec![(seller, "supply-chain.product-defined.1", defined)];
    let mut claims = Vec::new();
    if number.is_multiple_of(10) {
        let certified = json!({"number": own, "standard": "EN 71-3", "holder": firms[seller], "scope": [product],
            "about": ["safety"], "valid_from": SystemClock.now(), "valid_until": SystemClock.now().plus_millis(YEAR_MS)});
        drafts.push((certifier, "marketplace.certified.1", certified));
        let evidence = format!("certificate:{}:{own}", firms[certifier]);
        claims.push(json!({"about": "safety", "text": {"en": "Harms nobody."}, "evidence": evidence}));
    }
    let page = json!({"brand": format!("Brand {}", number % 500), "origin": ORIGINS[number % ORIGINS.len()],
        "materials": [{"name": {"en": material}, "percent": 100}], "pictures": [], "identifiers": {}, "claims": claims});
    drafts.push((
        seller,
        "marketplace.listed.1",
        json!({"product": product, "page": page}),
    ));
    drafts
        .into_iter()
        .map(|(signer, kind, body)| traffic.sign(signer, &build_payload(kind, body)?))
        .collect()
}

/// The first page of a table as the UI asks for it, with some members replaced.
fn list(table: &str, text: &str, changes: Value) -> Value {
    let (chip, sort) = if table == "listings" {
        ("on-offer", "at")
    } else {
        ("active", "number")
    };
    let mut request = json!({ "call": "list", "table": table, "text": text, "chip": chip, "sort": sort,
        "descending": sort == "at", "offset": 0, "limit": 100 });
    for (name, value) in changes.as_object().into_iter().flatten() {
        request[name] = value.clone();
    }
    request
}

/// Requests by name.
type Queries = Vec<(String, Value)>;

fn search_queries(products: u64) -> [(&'static str, Queries); 3] {
    let number = format!("P-{}", products / 2);
    let by_text = |more: &[&str], request: &dyn Fn(&str) -> Value| -> Queries {
        let texts = [&TEXTS[..], &FRUITLESS_TEXTS[..], &[number.as_str()][..], more].concat();
        texts.into_iter().map(|text| (text.to_owned(), request(text))).collect()
    };
    let mut market = by_text(&["", "steel caddy", "brand 77"], &|text| {
        list("listings", text, json!({}))
    });
    for (name, text, offers) in [
        (
            "cotton, from Vietnam, sold by who sits in China",
            "cotton",
            json!({ "origin": "VN", "seat": "CN" }),
        ),
        ("jilin, seller in China", "jilin", json!({ "seat": "CN" })),
        (
            "chapter 63, borne out to be safe",
            "",
            json!({ "chapter": "63", "backed": "safety" }),
        ),
    ] {
        market.push((name.to_owned(), list("listings", text, json!({ "offers": offers }))));
    }
    let search = |text: &str| json!({ "call": "search", "text": text, "limit": 20 });
    [
        ("market", market),
        (
            "product_list",
            by_text(&[""], &|text| list("products", text, json!({}))),
        ),
        ("search_box", by_text(&[], &search)),
    ]
}
