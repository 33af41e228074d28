//! Delivers an air job in parts. It is delivered once they add up to its packages.

use crate::answers::same;
use crate::office::{Office, Outcome};
use serde_json::json;

#[test]
fn part_deliveries_equal_the_model() -> Outcome {
    let office = Office::named("Forwarder");
    let job = "Job No,Shipper,Consignee,Mode,From,To,Goods,Pkgs\nN0,Lux,Weber,Air,PVG,FRA,Bearings,5\n";
    office.import("shipments", job, &json!({}))?;
    let day = |ago: i64| (chrono::Local::now().date_naive() - chrono::TimeDelta::days(ago)).to_string();
    let mut rows = vec![format!(
        "Job No,Status,Location,Date,Pieces\nN0,Departed,PVG,{},5",
        day(6)
    )];
    let mut left = 5;
    for (ago, pieces) in [(4, 3), (3, 1), (2, 1)] {
        left -= pieces;
        rows.push(format!("N0,Delivered,FRA,{},{pieces}", day(ago)));
        office.import("events", &rows.join("\n"), &json!({}))?;
        let page = office.call(json!({ "call": "open", "subject": office.subject("shipment", 0) }))?;
        same(
            ("delivered with so many left", left),
            page["view"]["stage"] == "delivered",
            left == 0,
        )?;
    }
    Ok(())
}
