//! The little that unit tests need to start an application. Tests that use only its calls are in `tests/calls`.

use crate::lifecycle::app::{App, Options};
use serde_json::{Value, json};
use test_support::TempFolder;

pub fn open_app(folder: &TempFolder) -> App {
    let data = Some(folder.0.clone());
    App::open(Options { data }).unwrap()
}

/// A call that must succeed.
pub fn call_ok(app: &App, request: Value) -> Value {
    app.call(request.clone())
        .unwrap_or_else(|error| panic!("{request}: {error}"))
}

/// The code of a call that must fail.
pub fn call_error_code(app: &App, request: Value) -> String {
    app.call(request).unwrap_err()["code"].as_str().unwrap().to_owned()
}

pub fn test_profile() -> Value {
    json!({ "name": { "en": "Test firm" }, "country": "DE", "identifiers": [], "roles": ["exporter"] })
}

/// Opens an application and sets up a firm on a solo ledger.
pub fn app_with_firm(folder: &TempFolder) -> App {
    let app = open_app(folder);
    call_ok(
        &app,
        json!({ "call": "set-up", "profile": test_profile(), "passphrase": "correct horse" }),
    );
    app
}
