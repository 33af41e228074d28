//! Opens the application and calls it as the UI does.

use super::network::bench_error;
use app::{App, Options, UserError};
use serde_json::Value;
use std::path::Path;

pub const PASSPHRASE: &str = "only to measure";

pub fn open(path: &Path) -> Result<App, UserError> {
    App::open(Options {
        data: Some(path.to_path_buf()),
    })
}

pub fn call(app: &App, request: Value) -> Result<Value, UserError> {
    app.call(request).map_err(bench_error)
}
