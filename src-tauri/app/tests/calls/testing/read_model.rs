//! Checks that the read model derives all that has changed, and no more.

use app::App;
use ledger::Subject;
use serde_json::Value;
use workspace::read_model::{current, derived_types, preview};

/// All rows of the current read model, as text.
pub(crate) fn model_rows(app: &App) -> Vec<String> {
    let workspace = app.workspace().unwrap();
    current(&workspace, &derived_types(&workspace)).unwrap().dump().unwrap()
}

/// Call it after each step of a test, while nothing else changes the ledger.
#[track_caller]
pub(crate) fn assert_equals_rebuilt(app: &App) {
    let grown = model_rows(app);
    app.workspace().unwrap().node.read_model().discard().unwrap();
    let rebuilt = model_rows(app);
    let outdated = Vec::from_iter(grown.iter().filter(|row| rebuilt.binary_search(row).is_err()));
    let missing = Vec::from_iter(rebuilt.iter().filter(|row| grown.binary_search(row).is_err()));
    assert!(grown == rebuilt, "outdated: {outdated:#?}\nmissing: {missing:#?}");
}

/// Whether each further record of a lot, such as a packing, would make a subject stale.
pub(crate) fn depends_on_whole_lot(app: &App, subject: &Value, lot: &str) -> bool {
    let workspace = app.workspace().unwrap();
    let subject: Subject = subject.as_str().unwrap().parse().unwrap();
    let lot: Subject = lot.parse().unwrap();
    let whole_lot = node::record_inputs(|| assert!(workspace.node.entry(&lot).unwrap().is_some()));
    assert!(!whole_lot.is_empty());
    let rows = preview(&workspace.pending(), &subject).unwrap();
    whole_lot.is_subset(&rows.inputs)
}
