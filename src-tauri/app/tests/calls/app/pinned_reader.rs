//! Tests that a thread which has pinned its reader sees one block, and all that is new afterwards.

use crate::testing::{TestFolder, app_with_firm, product_payload, sign};
use ledger::Subject;

#[test]
fn a_pinned_reader_stays_at_its_block_and_within_its_ledger() {
    let folders = [TestFolder::new(), TestFolder::new()];
    let [app, other] = folders.each_ref().map(app_with_firm);
    let has_product = |app: &app::App, number: &str| {
        let workspace = app.workspace().unwrap();
        let product = Subject::owned("product", &workspace.party(), number).unwrap();
        workspace.node.entry(&product).unwrap().is_some()
    };
    sign(&app, product_payload("P-1"));
    sign(&other, product_payload("P-2"));
    let workspace = app.workspace().unwrap();
    let pinned = workspace.node.pin_reader().unwrap();
    assert!(has_product(&app, "P-1"));
    std::thread::scope(|scope| drop(scope.spawn(|| sign(&app, product_payload("P-3")))));
    assert!(!has_product(&app, "P-3"));
    assert!(has_product(&other, "P-2"));
    drop(pinned);
    assert!(has_product(&app, "P-3"));
}
