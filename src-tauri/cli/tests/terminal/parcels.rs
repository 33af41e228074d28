//! Tests that `sealroad parcels` leaves out what the window does, and names the answer.

use super::{sealroad_command, set_up, stdout_json};
use std::process::Output;
use test_support::TempFolder;

const PRODUCTS: &str = "SKU,Name,Unit\nTEA,Tea,pcs\nKETTLE,Kettle,pcs\n";
const LOTS: &str =
    "Lot,SKU,Quantity,Origin,Made,Expires\nT1,TEA,10,CN,2019-01-10,2020-01-31\nK1,KETTLE,10,CN,2019-01-10,\n";
/// Four of the six kettles are refunded.
const ORDERS: &str = "Name,Financial Status,Fulfillment Status,Created at,Currency,Subtotal,Shipping,Taxes,Total,\
    Refunded Amount,Lineitem quantity,Lineitem name,Lineitem price,Lineitem sku,Shipping Name,Shipping Address1,\
    Shipping City,Shipping Zip,Shipping Country\n\
    #1,paid,unfulfilled,2025-03-01,EUR,10,0,0,10,0,1,Tea,10,TEA,Ada,Weg 1,Ulm,89073,DE\n\
    #2,partially_refunded,unfulfilled,2025-03-01,EUR,120,0,0,120,80,6,Kettle,20,KETTLE,Bo,Weg 2,Ulm,89073,DE\n";

#[track_caller]
fn run(folder: &TempFolder, line: &str, code: i32) -> Output {
    let words = Vec::from_iter(line.split(' ').chain(["--data", "data"]));
    let mut command = sealroad_command(&words);
    let output = command.current_dir(folder.path()).output().unwrap();
    assert_eq!(output.status.code(), Some(code), "{line}: {output:?}");
    output
}

fn shop_with(orders: &str) -> TempFolder {
    let folder = TempFolder::new("parcels");
    set_up(&folder.path_of("data"));
    for (kind, sheet) in [("products", PRODUCTS), ("lots", LOTS), ("orders", orders)] {
        std::fs::write(folder.join("sheet.csv"), sheet).unwrap();
        run(&folder, &format!("import sheet.csv --as {kind}"), 0);
    }
    folder
}

#[test]
fn orders_share_a_tracking_number_only_when_told() {
    let folder = shop_with(&ORDERS.replace("Bo,Weg 2", "Ada,Weg 1"));
    let numbers = "parcels numbers --set #1=YT260001 --set #2=YT260001";
    let asked = run(&folder, numbers, 1);
    assert!(
        String::from_utf8_lossy(&asked.stderr).contains("--share-box"),
        "{asked:?}"
    );
    run(&folder, &format!("{numbers} --share-box"), 0);
}

#[test]
fn expired_and_refunded_goods_are_not_shipped() {
    let folder = shop_with(ORDERS);
    let first = run(&folder, "parcels ship --out papers", 1);
    assert!(
        String::from_utf8_lossy(&first.stdout).contains("Shipped: 0"),
        "{first:?}"
    );
    for said in ["lot T1", "--as lots", "parcels refunded '#2' --line", "1: 6 × KETTLE"] {
        assert!(
            String::from_utf8_lossy(&first.stderr).contains(said),
            "{said}: {first:?}"
        );
    }

    run(&folder, "parcels refunded #1 --none", 2);
    let order = stdout_json(&run(&folder, "parcels refunded #2 --line 1=4 --json", 0));
    assert_eq!(order["sale"]["lines"][0]["quantity"], 2);
    let second = stdout_json(&run(&folder, "parcels ship --out papers --json", 1));
    assert_eq!(second["shipped"], serde_json::json!([order["order"]]));
    assert_eq!(second["problems"][0]["number"], "#1");
}
