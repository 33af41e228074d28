//! Benchmarks marketplace search: a table page with its counts, by text in three languages and by filters.

use super::large_ledger::elapsed_ms;
use super::measure::{quantile, round_to_thousandths};
use super::solo::{BenchNode, create_ledger, ensure_confirmed, scratch_path};
use super::traffic::{FIRM_COUNT, Traffic, build_payload};
use app::{ErrorCode, UserError};
use ledger::{Party, Record};
use node::{Clock, RowQuery, SystemClock};
use serde_json::{Value, json};
use std::path::Path;
use std::time::Instant;
use systems::marketplace::records::ClaimAbout;
use systems::marketplace::view::OfferFilter;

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
const YEAR_MS: i64 = 365 * 24 * 60 * 60 * 1000;

/// `bench market`: uses `records / 2` products, since each takes one record to define and one to list.
pub fn run(records: usize) -> Result<Value, UserError> {
    let path = scratch_path("market")?;
    let outcome = measure(&path, records / 2);
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

fn measure(path: &Path, products: usize) -> Result<Value, UserError> {
    let bench = filled_ledger(path, products)?;
    let mut all = Vec::new();
    let mut searches = serde_json::Map::new();
    for (name, query) in search_queries(products) {
        let mut latencies = Vec::with_capacity(QUERY_RUNS);
        let mut total = 0;
        for _ in 0..QUERY_RUNS {
            let start = Instant::now();
            total = bench.node.rows(&query)?.total;
            latencies.push(elapsed_ms(start));
        }
        if total == 0 {
            return Err(UserError::new(ErrorCode::BenchNotFound).with("value", name));
        }
        latencies.sort_by(f64::total_cmp);
        let p50 = round_to_thousandths(quantile(&latencies, 0.5));
        searches.insert(name, json!({"found": total, "p50_ms": p50}));
        all.extend(latencies);
    }
    all.sort_by(f64::total_cmp);
    let [p50, p99] = [0.5, 0.99].map(|share| round_to_thousandths(quantile(&all, share)));
    Ok(json!({"products": products, "p50_ms": p50, "p99_ms": p99, "searches": searches}))
}

fn filled_ledger(path: &Path, products: usize) -> Result<BenchNode, UserError> {
    let bench = create_ledger(path)?;
    let mut traffic = Traffic::new(bench.node.network(), SystemClock.now(), 1)?;
    let sellers = traffic.operators(FIRM_COUNT);
    for batch in traffic.setup_records()? {
        ensure_confirmed(bench.node.submit(batch)?)?;
    }
    for first in (0..products).step_by(PRODUCTS_PER_BATCH) {
        let mut batch = Vec::with_capacity(2 * PRODUCTS_PER_BATCH);
        for number in first..products.min(first + PRODUCTS_PER_BATCH) {
            batch.extend(listing_records(&mut traffic, &sellers, number)?);
        }
        ensure_confirmed(bench.node.submit(batch)?)?;
    }
    bench.node.wait_for_views();
    Ok(bench)
}

/// The records that define and list a product; every tenth has a safety claim backed by a certificate.
fn listing_records(traffic: &mut Traffic, firms: &[Party], number: usize) -> Result<Vec<Record>, UserError> {
    let ([en, zh, de], hs, material) = LISTED_GOODS[number % LISTED_GOODS.len()];
    let (seller, certifier) = (number % firms.len(), (number + 1) % firms.len());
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

fn search_queries(products: usize) -> Vec<(String, RowQuery)> {
    let query = |text: &str, offers: OfferFilter| RowQuery {
        type_filter: vec!["listing".to_owned()],
        text: text.to_owned(),
        offers,
        sort: "at".to_owned(),
        chip: "on-offer".to_owned(),
        descending: true,
        limit: 100,
        now: SystemClock.now().to_string(),
        ..RowQuery::default()
    };
    let number = format!("P-{}", products / 2);
    let texts = [
        "",
        "被套",
        "laufschuh",
        "steel caddy",
        "6302.21",
        "brand 77",
        "jilin",
        number.as_str(),
    ];
    let texts = texts.map(|text| (text.to_owned(), query(text, OfferFilter::default())));
    let origin = OfferFilter {
        origin: Some("VN".to_owned()),
        seat: Some("CN".to_owned()),
        ..OfferFilter::default()
    };
    let backed = OfferFilter {
        chapter: Some("63".to_owned()),
        backed: Some(ClaimAbout::Safety),
        ..OfferFilter::default()
    };
    let filtered = [
        (
            "cotton, from Vietnam, sold by who sits in China",
            query("cotton", origin),
        ),
        ("chapter 63, borne out to be safe", query("", backed)),
    ];
    let filtered = filtered.map(|(name, query)| (name.to_owned(), query));
    texts.into_iter().chain(filtered).collect()
}
