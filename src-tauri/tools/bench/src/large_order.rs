//! Benchmarks signing, opening and printing an order with the most lines.

use super::measure::round_to_thousandths;
use super::solo::scratch_path;
use app::{App, ErrorCode, Options, UserError};
use ledger::{Party, Subject};
use serde_json::{Value, json};
use std::time::Instant;
use systems::shared::order_parts::MAX_LINES;

/// `bench order`: enters an order of 500 lines on a new ledger.
pub fn run() -> Result<Value, UserError> {
    let path = scratch_path("order")?;
    let outcome = measure(&path);
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

fn failure(what: impl std::fmt::Display) -> UserError {
    UserError::new(ErrorCode::BenchCall).with("what", what)
}

fn call(app: &App, request: Value) -> Result<Value, UserError> {
    app.call(request).map_err(failure)
}

/// Reviews and signs payloads.
fn sign(app: &App, payloads: &[Value], private: &[Value]) -> Result<Value, UserError> {
    let review = call(app, json!({"call": "review", "payloads": payloads, "private": private}))?;
    call(app, json!({"call": "sign", "review": review["review"], "draft": null}))
}

/// The reply of `action` and the seconds it took.
fn timed(action: impl FnOnce() -> Result<Value, UserError>) -> Result<(Value, f64), UserError> {
    let start = Instant::now();
    let reply = action()?;
    Ok((reply, round_to_thousandths(start.elapsed().as_secs_f64())))
}

fn measure(path: &std::path::Path) -> Result<Value, UserError> {
    let app = App::open(Options {
        data: Some(path.to_path_buf()),
    })?;
    let profile = |name: &str| json!({"name": {"en": name}, "country": "CN", "identifiers": [], "roles": ["exporter"]});
    call(
        &app,
        json!({"call": "set-up", "profile": profile("Bench"), "passphrase": "bench bench"}),
    )?;
    let session = call(&app, json!({"call": "session"}))?;
    let us: Party = serde_json::from_value(session["party"].clone()).map_err(failure)?;
    let own = |subject_type: &str, number: &str| Subject::owned(subject_type, &us, number).map_err(failure);
    let customer = json!({"number": "C-1", "profile": profile("Customer")});
    let mut master_data = vec![json!({"kind": "parties.partner-named.1", "body": customer})];
    let mut lines = Vec::new();
    for line in 0..MAX_LINES {
        let number = format!("{line:06}");
        let name = json!({"en": format!("Duvet cover {line}"), "zh": format!("被套 {line}")});
        let product = json!({"number": number, "name": name, "unit": "H87", "hs": "630221", "net_grams": 900});
        master_data.push(json!({"kind": "supply-chain.product-defined.1", "body": product}));
        lines.push(json!({"product": own("product", &number)?, "quantity": {"value": 120, "scale": 0, "unit": "H87"}}));
    }
    sign(&app, &master_data, &[])?;

    let delivery = json!({"incoterm": "FOB", "place": {"name": "Dalian"}, "by": "2099-01-01T00:00:00.000Z"});
    let entered = json!({"kind": "marketplace.order-entered.1", "body": {"number": "SO-1", "lines": lines,
        "buyer": {"partner": own("partner", "C-1")?}, "seller": {"party": us}, "delivery": delivery}});
    let prices = json!({"prices": {"currency": "EUR", "freight": 0, "lines": vec![123_600; MAX_LINES]}});
    let order = own("order", "SO-1")?;
    let (_, sign_s) = timed(|| sign(&app, &[entered], &[prices]))?;
    let (page, open_s) = timed(|| call(&app, json!({"call": "open", "subject": order})))?;
    let print = json!({"call": "paper", "paper": "order-confirmation", "subject": order, "language": "zh"});
    let (_, print_s) = timed(|| call(&app, print))?;
    let shown = page["view"]["lines"].as_array().map_or(0, Vec::len);
    Ok(json!({"lines": shown, "sign_s": sign_s, "open_s": open_s, "print_s": print_s}))
}
