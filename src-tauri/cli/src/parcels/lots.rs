//! `sealroad parcels lots`: lists what was shipped with its lot unknown, and names the lot.

use super::batch::report;
use crate::alliance::governance::{list_field, text_field};
use crate::client::Client;
use crate::goods::trace::quantity_text;
use crate::output::outln;
use crate::{CliContext, print_output};
use app::{Result, UserError};
use base::error::ErrorCode;
use clap::{ArgGroup, Args};
use serde_json::{Value, json};
use systems::shared::goods::Quantity;

#[derive(Debug, Args)]
#[command(group(ArgGroup::new("answer").requires("numbers")))]
pub(crate) struct LotsArgs {
    /// Only these shipments and orders, by their numbers in the list.
    #[arg(value_name = "NUMBER")]
    numbers: Vec<String>,
    /// The lot that a product came from. Repeat it for further products, or for the next lot to use up.
    #[arg(long, value_name = "PRODUCT=LOT", group = "answer")]
    lot: Vec<String>,
    /// The goods did not leave.
    #[arg(long, group = "answer")]
    stayed: bool,
    /// The goods were shipped elsewhere, and the stock was entered without them.
    #[arg(long, group = "answer")]
    deducted: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

fn named_lot(list: &Value, text: &str) -> Result<Value> {
    let found = text.split_once('=').and_then(|(number, lot)| {
        let product = list_field(list, "products").find(|product| product["number"] == number)?;
        Some(json!({ "product": product["product"], "lot": lot }))
    });
    found.ok_or_else(|| ErrorCode::UnknownSubject.at("lot").with("value", text))
}

fn line(context: &CliContext, list: &Value, row: &Value) -> Result<String> {
    let product = list_field(list, "products").find(|product| product["product"] == row["product"]);
    let quantity: Quantity = base::json::from_value(row["quantity"].clone()).map_err(UserError::bad_reply)?;
    let line = format!(
        "{}  {}  {}  {}",
        text_field(row, "number"),
        text_field(row, "day"),
        text_field(product.unwrap_or(&Value::Null), "number"),
        quantity_text(context, &quantity)
    );
    Ok(line.replace(char::is_control, " "))
}

pub(super) fn run(context: &CliContext, args: &LotsArgs) -> Result<u8> {
    let client = Client::open_unlocked(context)?;
    let list = client.call(json!({ "call": "unknown-lots" }))?;
    let mut rows = Vec::from_iter(list_field(&list, "rows"));
    if let Some(number) = args
        .numbers
        .iter()
        .find(|number| rows.iter().all(|row| row["number"] != **number))
    {
        return Err(ErrorCode::UnknownSubject.at("number").with("value", number));
    }
    rows.retain(|row| args.numbers.is_empty() || args.numbers.iter().any(|number| row["number"] == *number));
    let answers = [
        ("named", !args.lot.is_empty()),
        ("stayed", args.stayed),
        ("deducted", args.deducted),
    ];
    let Some((answer, _)) = answers.into_iter().find(|(_, is_given)| *is_given) else {
        let lines = rows
            .iter()
            .map(|row| line(context, &list, row))
            .collect::<Result<Vec<_>>>()?;
        print_output(&rows, args.json, |_| {
            if lines.is_empty() {
                context.print("unknown-lots.none", &[]);
            }
            for line in &lines {
                outln!("{line}");
            }
        })?;
        return Ok(0);
    };
    let lots = args
        .lot
        .iter()
        .map(|text| named_lot(&list, text))
        .collect::<Result<Vec<_>>>()?;
    let subjects = Vec::from_iter(rows.iter().map(|row| &row["subject"]));
    let reply =
        client.call(json!({ "call": "unknown-lots-settle", "subjects": subjects, "answer": answer, "lots": lots }))?;
    let settled = base::json::from_value(reply["settled"].clone()).map_err(UserError::bad_reply)?;
    report(context, &reply, args.json, ("unknown-lots.settled", settled), None)
}
