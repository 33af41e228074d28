//! Tests that a pinned handle sees one block, while others see all that is new.

use crate::testing::{TestFolder, app_with_firm, product_payload, sign};
use ledger::Subject;

#[test]
fn a_pinned_reader_stays_at_its_block() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let workspace = app.workspace().unwrap();
    let has_product = |node: &node::Node, number: &str| {
        let product = Subject::owned("product", &workspace.party(), number).unwrap();
        node.entry(&product).unwrap().is_some()
    };
    sign(&app, product_payload("P-1"));
    let pinned = workspace.node.pinned().unwrap();
    assert!(has_product(&pinned, "P-1"));
    sign(&app, product_payload("P-3"));
    assert!(!has_product(&pinned, "P-3"));
    assert!(has_product(&workspace.node, "P-3"));
    drop(pinned);
    assert!(has_product(&workspace.node, "P-3"));
}
