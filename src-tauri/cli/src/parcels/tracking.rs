//! `sealroad parcels track`.

use super::Selection;
use super::orders::print_columns;
use crate::alliance::governance::text_field;
use crate::client::Client;
use crate::output::errln;
use crate::{CliContext, print_output};
use app::Result;
use clap::{ArgGroup, Args};
use serde_json::{Value, json};

#[derive(Debug, Args)]
#[command(group(ArgGroup::new("named").args(["numbers", "day"]).required(true).multiple(true)))]
pub(crate) struct TrackArgs {
    #[command(flatten)]
    selection: Selection,
    /// Enter this status.
    #[arg(long, value_name = "STATUS", value_parser = ["announced", "in-transit", "in-customs", "with-last-mile",
        "out-for-delivery", "at-pickup-point", "attempt-failed", "delivered", "returning", "returned", "lost",
        "held-by-customs", "damaged"])]
    set: Option<String>,
    /// The day of that status; defaults to today.
    #[arg(long, value_name = "DAY", requires = "set")]
    on: Option<String>,
    /// Remove the newest event first.
    #[arg(long)]
    remove_last: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

pub(super) fn track(context: &CliContext, args: &TrackArgs) -> Result<u8> {
    let client = if args.set.is_some() || args.remove_last {
        Client::open_unlocked(context)?
    } else {
        Client::open_readable(context)?
    };
    let list = |request: Value| -> Result<Vec<Value>> { client.call_as(request) };
    let events = |order: &str| list(json!({ "call": "parcel-events", "order": order }));
    let orders = args.selection.orders(&client, None)?;
    let mut problems = Vec::new();
    let mut parcels = Vec::new();
    for order in orders.iter().filter(|_| args.remove_last) {
        if let Some(last) = events(order)?.last() {
            let at = &last["at"];
            let reported = &last["reported"];
            problems.extend(list(
                json!({ "call": "parcel-remove-event", "order": order, "at": at, "reported": reported }),
            )?);
        }
    }
    if let Some(status) = &args.set {
        problems.extend(list(
            json!({ "call": "parcels-set-status", "orders": orders, "status": status, "day": args.on }),
        )?);
    }
    for order in &orders {
        let events = events(order)?;
        let number = order.rsplit(':').next().unwrap_or_default().to_owned();
        if events.is_empty() && !args.json {
            print_columns(&[number.clone(), context.translate("parcel-tracking.none", &[])]);
        }
        for event in events.iter().filter(|_| !args.json) {
            let key = event["status"]
                .as_str()
                .map(|status| format!("parcels.status.{status}"));
            let status = context.translate(key.as_deref().unwrap_or("parcel-tracking.late"), &[]);
            let [at, place, text] = ["at", "place", "text"].map(|name| text_field(event, name));
            print_columns(&[number.clone(), at, status, place, text]);
        }
        parcels.push(json!({ "order": order, "events": events }));
    }
    print_output(&json!({ "parcels": parcels, "problems": problems }), args.json, |_| {
        for problem in &problems {
            errln!("{}: {}", text_field(problem, "number"), text_field(problem, "reason"));
        }
    })?;
    Ok(u8::from(!problems.is_empty()))
}
