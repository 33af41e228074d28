//! Tests imports that wait for their turn.

use super::run::preview;
use crate::testing::{TestFolder, app_with_firm, call_ok};
use serde_json::{Value, json};
use std::sync::{Arc, Mutex, mpsc};

#[test]
fn further_imports_evict_none_that_runs() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let look = |number: u32| {
        let text = format!("SKU,Name,Unit\nA-{number},Cup,pcs\n");
        preview(&app, "a.csv", text.as_bytes(), Some("products"))["import"].clone()
    };
    let start = |import: &Value| {
        call_ok(
            &app,
            json!({ "call": "import-start", "import": import, "mapping": null, "mended": [] }),
        );
    };
    // The first import stops at its first report of progress, and the others queue behind it.
    let gate = Arc::new(Mutex::new(()));
    let closed = gate.lock().unwrap();
    let listener = Arc::clone(&gate);
    let (reached, has_reached) = mpsc::channel();
    app.subscribe(Box::new(move |event| {
        if event["event"] == "import" {
            reached.send(()).unwrap_or_default();
            drop(listener.lock());
        }
    }));
    let mut imports = vec![look(0)];
    start(&imports[0]);
    has_reached.recv().unwrap();
    for number in 1..10 {
        let import = look(number);
        start(&import);
        imports.push(import);
    }
    drop(closed);
    for import in imports {
        test_support::wait_until("the import ends", || {
            call_ok(&app, json!({ "call": "import-progress", "import": import }))["state"] == "done"
        });
    }
}
