//! Tests that nothing more arrives from a connected partner that is erased.

use super::*;

#[test]
fn erasing_a_connected_partner_ends_the_connection() {
    let pair = Pair::apart();
    let to_seller = pair.connect();
    sell(&pair.seller, "S-1", &pair.to_buyer, 10);
    pair.settle();
    let preview = pair
        .buyer
        .call(json!({ "call": "erase-preview", "subject": to_seller }));
    let mentions = Vec::from_iter(preview["mentions"].as_array().unwrap().iter().map(|one| &one["field"]));
    pair.buyer
        .call(json!({ "call": "erase", "subject": to_seller, "mentions": mentions }));
    let orders = rows(&pair.buyer, "orders").len();

    sell(&pair.seller, "S-2", &pair.to_buyer, 20);
    for firm in [&pair.seller, &pair.buyer, &pair.seller] {
        sync(firm);
    }
    assert_eq!(sync(&pair.buyer), Value::Null);
    assert_eq!(rows(&pair.buyer, "orders").len(), orders);
    assert!(preview["unfinished"]["connection"].is_array(), "{preview:#}");
    for file in ["desk.db", "views.db"] {
        let content = crate::testing::unlocked_content(&pair.buyer.folder.0.join(file));
        let found = content.find("Ningbo Lamps");
        assert_eq!(
            found.map(|at| &content[content.floor_char_boundary(at.saturating_sub(600))..at]),
            None,
            "{file}"
        );
    }
}
