//! Writes the files of a web shop's day: its export, and the carrier's numbers and statuses.

use ledger::Time;

const PRODUCTS: usize = 20;
const TOWNS: [&str; 4] = [
    "Dresden,01067,DE",
    "Nice,06000,FR",
    "Roma,00184,IT",
    "Utrecht,3511 AB,NL",
];

fn table(header: &str, rows: impl Iterator<Item = String>) -> String {
    rows.fold(format!("{header}\n"), |text, row| text + &row + "\n")
}

pub fn products() -> String {
    let row = |index| format!("P{index},Desk lamp {index},台灯{index},pcs,940521,0.42,CN");
    table(
        "SKU,Name,中文品名,Unit,HS code,Net weight (kg),Country of origin",
        (0..PRODUCTS).map(row),
    )
}

/// One lot of each product lasts for all days, so its history grows.
pub fn lots() -> String {
    let row = |index| format!("L{index},P{index},1000000,2026-01-15,Shenzhen,CN");
    table(
        "Lot,SKU,Quantity,Production date,Place,Country of origin",
        (0..PRODUCTS).map(row),
    )
}

/// The orders with these numbers.
pub struct Day(pub std::ops::Range<usize>);

impl Day {
    /// Shopify's layout. Every third order has two lines.
    pub fn export(&self, at: Time) -> String {
        let order = |number: usize| {
            let line = |shift: usize| format!("#{number},1,Desk lamp,24.00,P{}", (number + shift) % PRODUCTS);
            let (amounts, second) = match number % 3 {
                0 => ("48.00,6.00,9.00,54.00", format!("\n{}{}", line(7), ",".repeat(14))),
                _ => ("24.00,6.00,5.00,30.00", String::new()),
            };
            let town = TOWNS.get(number % TOWNS.len()).unwrap_or(&"");
            let person = format!(
                "buyer{number}@example.org,Buyer {number},Main Street {},{town}",
                number % 200 + 1
            );
            format!("{},paid,unfulfilled,{at},EUR,{amounts},{person}{second}", line(0))
        };
        let header = "Name,Lineitem quantity,Lineitem name,Lineitem price,Lineitem sku,Financial Status,\
            Fulfillment Status,Created at,Currency,Subtotal,Shipping,Taxes,Total,Email,Shipping Name,\
            Shipping Address1,Shipping City,Shipping Zip,Shipping Country";
        table(header, self.0.clone().map(order))
    }

    pub fn numbers(&self) -> String {
        let row = |number| format!("#{number},YT{number:016},YunExpress");
        table("Order number,Tracking number,Carrier", self.0.clone().map(row))
    }

    pub fn statuses(&self, status: &str, place: &str, at: Time) -> String {
        let row = |number| format!("YT{number:016},{at},{place},{status}");
        table(
            "WayBillNumber,ProcessDate,ProcessLocation,ProcessContent",
            self.0.clone().map(row),
        )
    }
}
