//! Opens the application and calls it as the UI does.

use super::large_ledger::elapsed_ms;
use super::measure::round_to_thousandths;
use super::network::bench_error;
use app::{App, Options, UserError};
use serde_json::{Value, json};
use std::path::Path;
use std::time::Instant;

pub const PASSPHRASE: &str = "only to measure";

pub fn open(path: &Path) -> Result<App, UserError> {
    App::open(Options {
        data: Some(path.to_path_buf()),
    })
}

pub fn call(app: &App, request: Value) -> Result<Value, UserError> {
    app.call(request).map_err(bench_error)
}

/// Reviews and signs payloads.
pub fn sign(app: &App, payloads: &[Value]) -> Result<(), UserError> {
    let review = call(app, json!({ "call": "review", "payloads": payloads }))?;
    call(
        app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    )?;
    Ok(())
}

/// The reply to a call and the milliseconds it took.
pub fn timed(app: &App, request: Value) -> Result<(Value, f64), UserError> {
    let start = Instant::now();
    let reply = call(app, request)?;
    Ok((reply, round_to_thousandths(elapsed_ms(start))))
}
