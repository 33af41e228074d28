//! Compares the read model as it has grown with one that is built at once.

use app::App;
use workspace::read_model::{current, derived_types};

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
