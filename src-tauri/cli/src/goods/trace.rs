//! `sealroad trace`: prints what goods were made from and where they went.

use super::lot_numbers;
use crate::admin::maintenance;
use crate::alliance::governance::{list_field, localized_name, text_field};
use crate::client::Client;
use crate::output::outln;
use crate::{CliContext, print_output};
use app::{ErrorCode, Result};
use clap::Args;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use systems::shared::goods::Quantity;

/// Arguments of `trace`.
#[derive(Debug, Args)]
pub(crate) struct TraceArgs {
    /// A lot, item or shipment: its subject, number or label.
    subject: String,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// The subjects of these types that an identifier, a number, a name or a label may stand for.
fn candidates(client: &Client, text: &str, types: &[&str]) -> Result<Vec<String>> {
    if text.contains("did:key:") && !text.contains("://") {
        return Ok(vec![text.to_owned()]);
    }
    let found = client.call(json!({ "call": "search", "text": text, "limit": 100 }))?;
    let is_named = |row: &Value| {
        let mut names = row["name"].as_object().into_iter().flat_map(|names| names.values());
        // Lots and items bear the name of their product.
        row["type"] != "lot" && row["type"] != "item" && names.any(|name| *name == text)
    };
    let rows = list_field(&found, "rows").filter(|row| types.iter().any(|of| row["type"] == *of));
    let (matching, others): (Vec<&Value>, Vec<&Value>) =
        rows.partition(|row| row["subject"] == found["exact"] || row["number"] == text || is_named(row));
    // Several lots can have one carton number. The one that is stored under the text is meant.
    let is_stored = |row: &Value| {
        let subject = text_field(row, "subject");
        row["type"] == "lot"
            && subject
                .rsplit(':')
                .next()
                .is_some_and(|number| ledger::ids::decode(number) == text)
    };
    let meant: Vec<&Value> = if matching.is_empty() {
        others.into_iter().filter(|row| is_stored(row)).collect()
    } else if matching.iter().any(|row| is_stored(row)) {
        matching
            .into_iter()
            .filter(|row| row["type"] != "lot" || is_stored(row))
            .collect()
    } else {
        matching
    };
    Ok(meant.into_iter().map(|row| text_field(row, "subject")).collect())
}

/// The one subject of these types that a text stands for.
pub(crate) fn resolve(client: &Client, text: &str, types: &[&str]) -> Result<String> {
    only(text, candidates(client, text, types)?)
}

/// Like [`resolve`], but the number of one of our lots stands for all its deliveries.
pub(crate) fn resolve_goods(context: &CliContext, client: &Client, text: &str, types: &[&str]) -> Result<Vec<String>> {
    let found = candidates(client, text, types)?;
    let deliveries = lot_numbers::deliveries(context, client, text)?;
    if !deliveries.is_empty() && found.iter().all(|subject| deliveries.contains(subject)) {
        return Ok(deliveries);
    }
    Ok(vec![only(text, found)?])
}

fn only(text: &str, mut subjects: Vec<String>) -> Result<String> {
    match subjects.len() {
        0 => Err(ErrorCode::UnknownSubject.at("subject").with("value", text)),
        1 => Ok(subjects.remove(0)),
        _ => Err(ErrorCode::ImpactAmbiguous
            .with("value", text)
            .with("subjects", subjects.join(", "))),
    }
}

/// A quantity with its unit in the CLI's language.
pub(crate) fn quantity_text(context: &CliContext, quantity: &Quantity) -> String {
    let plain = quantity.to_string();
    let (amount, unit) = plain.split_once(' ').unwrap_or_default();
    format!("{amount} {}", context.translate(&format!("units.{unit}"), &[]))
}

/// Runs the command.
pub(crate) fn run(context: &CliContext, args: &TraceArgs) -> Result<u8> {
    let (client, _copy) = maintenance::open_existing(context)?;
    let subjects = resolve_goods(context, &client, &args.subject, &["lot", "item", "shipment"])?;
    let trace = client
        .call(json!({ "call": "trace", "subject": subjects.first(), "also": subjects.get(1..), "whole": true }))?;
    print_output(&trace, args.json, |trace| print_trace(context, trace))
}

/// Prints each lot, item and shipment, from the raw material on, with what went into it.
fn print_trace(context: &CliContext, trace: &Value) {
    let rows = list_field(trace, "nodes").map(|node| &node["row"]);
    let numbers: BTreeMap<String, String> = rows
        .map(|row| (text_field(row, "subject"), text_field(row, "number")))
        .collect();
    let mut inputs: BTreeMap<String, Vec<&Value>> = BTreeMap::new();
    for edge in list_field(trace, "edges") {
        inputs.entry(text_field(edge, "to")).or_default().push(edge);
    }
    for node in list_field(trace, "nodes") {
        let row = &node["row"];
        let [name, firm] = [row, &node["firm"]].map(|named| localized_name(context, named));
        let [step, country, day] = ["step", "country", "day"].map(|member| text_field(node, member));
        outln!(
            "{step:>3}  {}  {name}  {firm}  {country}  {day}",
            text_field(row, "number")
        );
        for edge in inputs.remove(&text_field(row, "subject")).unwrap_or_default() {
            let amount = |value: &Value| base::json::from_value::<Quantity>(value.clone()).ok();
            let shared = amount(&edge["shared"]["quantity"]).map(|whole| {
                let quantity = quantity_text(context, &whole);
                let lots = text_field(&edge["shared"], "lots");
                context.translate("impact.shared-input", &[("quantity", &quantity), ("lots", &lots)])
            });
            let quantity = amount(&edge["quantity"]).map(|quantity| quantity_text(context, &quantity));
            let from = numbers.get(&text_field(edge, "from")).map_or("", String::as_str);
            outln!("       ← {from}  {}", quantity.or(shared).unwrap_or_default());
        }
    }
}
