//! Benchmarks the pages of a trading firm through the calls of the UI, on its ledger and on one a tenth of the size.

mod fill;
mod move_phases;
pub mod moving;
mod purchases;
pub mod travel;

use super::BenchArgs;
use super::app_calls::{PASSPHRASE, call, open, timed};
use super::large_ledger::elapsed_ms;
use super::measure::{quantile, round_to_thousandths};
use super::network::bench_error;
use super::solo::scratch_path;
use app::{App, Options, UserError};
use membership::alliance::connect::NodeOptions;
use serde_json::{Map, Value, json};
use std::path::Path;
use std::time::Instant;

/// How often each call is measured after its first use.
const RUNS: usize = 5;
/// The pages are opened this long after the filling, when half of the unpaid invoices are overdue.
const DAYS_LATER: u16 = 30;
/// Begins the names of the pages about suppliers.
const SUPPLIERS: &str = "suppliers.";
/// The columns that every list can be sorted by.
const COMMON_SORTS: &str = "at number name status";
/// Each list that has rows, with its further columns.
const LISTS: [(&str, &str); 6] = [
    ("orders", "other due date amount days_late reference"),
    (
        "invoices",
        "other due date amount balance days_late order container bill_of_lading",
    ),
    (
        "shipments",
        "other place due expected quantity code date days_late order reference bill_of_lading conveyance consignor consignee carrier",
    ),
    ("lots", "owner place quantity date"),
    ("products", "owner code hs"),
    ("parties", "place code"),
];

/// `bench firm`: fills two solo ledgers, unless the folder of `--keep` has them already, and measures them in turn.
pub fn run(bench: &BenchArgs) -> Result<Value, UserError> {
    in_folder(bench, "firm", |folder, orders| measure(folder, orders, bench.purchases))
}

/// Measures in the folder that is to be kept, or else in a scratch folder.
fn in_folder(
    bench: &BenchArgs,
    name: &str,
    measure: impl Fn(&Path, usize) -> Result<Value, UserError>,
) -> Result<Value, UserError> {
    if let Some(path) = &bench.keep {
        return measure(path, bench.orders);
    }
    let path = scratch_path(name)?;
    let outcome = measure(&path, bench.orders);
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

fn list(table: &str, sort: &str, descending: bool) -> Value {
    json!({ "call": "list", "table": table, "text": "", "chip": "active", "sort": sort, "descending": descending,
        "offset": 0, "limit": 100, "trade": true })
}

/// The calls of each page, by its name.
fn pages(app: &App, has_purchases: bool) -> Result<Vec<(String, Vec<Value>)>, UserError> {
    let customer = fill::subject(&app.workspace()?.party(), "partner", 0)?;
    let mut pages = Vec::new();
    let mut add = |name: &str, calls: &[Value]| pages.push((name.to_owned(), calls.to_vec()));
    add("home", &[json!({ "call": "home", "limit": 10, "by_subject": true })]);
    add(
        "customer",
        &[
            json!({ "call": "open", "subject": customer }),
            json!({ "call": "customer-account", "subject": customer, "limit": 25 }),
            json!({ "call": "customer-terms", "customer": { "partner": customer } }),
        ],
    );
    add("picker.firms", &[json!({ "call": "party-choices", "text": "" })]);
    add(
        "picker.firms.typed",
        &[json!({ "call": "party-choices", "text": "Custom" })],
    );
    add("picker.order-products", &[json!({ "call": "order-products" })]);
    for table in ["products", "lots", "orders", "shipments"] {
        let mut typed = list(table, "at", true);
        (typed["text"], typed["limit"], typed["trade"]) = (json!("00001"), json!(20), json!(false));
        add(&format!("picker.{table}.typed"), &[typed]);
    }
    for (table, sorts) in LISTS {
        for sort in COMMON_SORTS.split(' ').chain(sorts.split(' ')) {
            add(&format!("{table}.{sort}.ascending"), &[list(table, sort, false)]);
            add(&format!("{table}.{sort}.descending"), &[list(table, sort, true)]);
        }
    }
    if has_purchases {
        for (name, calls) in purchases::pages(&app.workspace()?.party())? {
            add(&format!("{SUPPLIERS}{name}"), &calls);
        }
    }
    Ok(pages)
}

/// Opens a ledger of this size with a current read model, and describes it.
fn prepare(folder: &Path, orders: usize, purchases: usize) -> Result<(App, Value), UserError> {
    let path = folder.join(if purchases == 0 {
        orders.to_string()
    } else {
        format!("{orders}-{purchases}")
    });
    let start = Instant::now();
    let is_new = !path.join("ledger.db").exists();
    if is_new {
        let app = open(&path)?;
        fill::fill(&app, orders, false)?;
        let workspace = app.workspace()?;
        purchases::fill(&workspace, purchases)?;
    }
    let fill_s = is_new.then(|| start.elapsed().as_secs());
    let later = NodeOptions {
        days_ahead: DAYS_LATER,
        ..NodeOptions::default()
    };
    let app = App::open_with(Options { data: Some(path) }, later)?;
    call(&app, json!({ "call": "unlock", "passphrase": PASSPHRASE }))?;
    // From here, since a long backlog is derived in the background as soon as the ledger is open.
    let opened = Instant::now();
    let home = call(&app, json!({ "call": "home" }))?;
    let catch_up_ms = round_to_thousandths(elapsed_ms(opened));
    let invoices = call(&app, list("invoices", "at", true))?;
    if invoices["total"] != orders || call(&app, purchases::list(false, ""))?["total"] != purchases {
        return Err(bench_error("the kept ledger is incomplete"));
    }
    let entries = home["now"].as_array().into_iter().flatten();
    let overdue = entries.filter(|entry| entry["code"] == "invoice-overdue").count();
    let to_pay = call(&app, purchases::list(true, ""))?;
    let description = json!({ "orders": orders, "unpaid": invoices["chips"]["unpaid"], "overdue_on_home": overdue,
        "purchases": purchases, "unpaid_purchases": to_pay["total"], "fill_s": fill_s, "catch_up_ms": catch_up_ms });
    Ok((app, description))
}

/// The first use of a page may create an index, so it is reported apart.
fn compare(sides: [(&App, &[Value]); 2]) -> Result<Value, UserError> {
    let mut times = [Vec::new(), Vec::new()];
    for _ in 0..=RUNS {
        for ((app, calls), times) in sides.iter().zip(&mut times) {
            let each = calls.iter().map(|request| Ok(timed(app, request.clone())?.1));
            times.push(round_to_thousandths(each.sum::<Result<f64, UserError>>()?));
        }
    }
    let first_ms = times[0][0];
    let [ms, tenth_ms] = times.map(|mut times| {
        times[1..].sort_by(f64::total_cmp);
        quantile(&times[1..], 0.5)
    });
    Ok(json!({ "ms": ms, "tenth_ms": tenth_ms, "ratio": round_to_thousandths(ms / tenth_ms), "first_ms": first_ms }))
}

fn measure(folder: &Path, orders: usize, purchases: usize) -> Result<Value, UserError> {
    let orders = orders.max(10);
    let (small, tenth) = prepare(folder, orders / 10, purchases.div_ceil(10))?;
    let (large, mut report) = prepare(folder, orders, purchases)?;
    let mut times = Map::new();
    for ((name, calls), (_, small_calls)) in pages(&large, purchases > 0)?
        .into_iter()
        .zip(pages(&small, purchases > 0)?)
    {
        times.insert(name, compare([(&large, &calls), (&small, &small_calls)])?);
    }
    for (name, member) in [
        ("slowest_ms", "ms"),
        ("slowest_first_ms", "first_ms"),
        ("highest_ratio", "ratio"),
    ] {
        report[name] = json!(
            times
                .values()
                .filter_map(|page| page[member].as_f64())
                .fold(0.0, f64::max)
        );
    }
    let of_suppliers = times.iter().filter(|(name, _)| name.starts_with(SUPPLIERS));
    let slowest = of_suppliers
        .filter_map(|(_, page)| page["ms"].as_f64())
        .reduce(f64::max);
    report["slowest_supplier_ms"] = json!(slowest);
    (report["tenth"], report["pages"]) = (tenth, times.into());
    Ok(report)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tenth_of_the_invoices_stay_unpaid_and_the_pages_find_rows() {
        let folder = scratch_path("firm-test").unwrap();
        let (app, ledger) = prepare(&folder, 20, 12).unwrap();
        assert_eq!((&ledger["unpaid"], &ledger["overdue_on_home"]), (&json!(2), &json!(1)));
        assert_eq!(ledger["unpaid_purchases"], 2);
        let all = pages(&app, true).unwrap().into_iter().enumerate();
        let tried = all.filter(|(at, (name, _))| at.is_multiple_of(2) || name.starts_with(SUPPLIERS));
        for request in tried.flat_map(|(_, (_, calls))| calls) {
            assert_ne!(call(&app, request.clone()).unwrap()["total"], 0, "{request}");
        }
        drop(app);
        std::fs::remove_dir_all(folder).unwrap();
    }
}
