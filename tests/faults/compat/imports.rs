//! Tests that the folder of an early release asks what a new one asks.

use super::{assert_runs, confirm_clock, extract, read_text, run};

#[test]
fn a_similar_article_number_is_asked_about_in_a_folder_of_the_second_release() {
    let scratch = extract("5fc36cd6.zip", "similar-number");
    confirm_clock(&scratch, "firm");
    std::fs::write(scratch.join("products.csv"), "SKU,Name,Unit\nAB-12,Cable,pcs\n").unwrap();
    std::fs::write(scratch.join("lots.csv"), "Lot,SKU,Quantity,Origin\nNEW-1,AB12,5,CN\n").unwrap();
    assert_runs(&scratch, "import products.csv --as products --data firm");
    let has_lot = || {
        assert_runs(&scratch, "export --table lots --out exported.csv --data firm");
        read_text(&scratch, "exported.csv").contains("NEW-1")
    };

    let asked = run(&scratch, "import lots.csv --as lots --data firm");
    let report = String::from_utf8_lossy(&asked.stdout);
    assert_eq!(asked.status.code(), Some(1), "{report}");
    assert!(report.contains("--answer 'similar-product:ab12=AB-12"), "{report}");
    assert!(!has_lot());

    assert_runs(
        &scratch,
        "import lots.csv --as lots --answer similar-product:ab12=AB-12 --data firm",
    );
    assert!(has_lot());
}
