//! `sealroad conformity`: checks goods against the rules of a market, and replaces the rules.

use crate::client::Client;
use crate::output::outln;
use crate::{CliContext, print_json, print_output, read_file};
use app::Result;
use base::convert::{decode_base64, encode_base64, in_language};
use clap::{Args, Subcommand};
use formats::day::Day;
use goods::conformity::types::{ConformityReport, ConformityStatus};
use serde_json::json;
use std::path::PathBuf;

/// Arguments of `conformity`.
#[derive(Debug, Args)]
pub(crate) struct ConformityArgs {
    #[command(subcommand)]
    command: ConformityCommand,
}

#[derive(Debug, Subcommand)]
enum ConformityCommand {
    /// Check certificates: exit 0 if all goods are conforming, 1 if any is not or is not assessed.
    Check {
        /// Products or lots, or one shipment, by id or number; defaults to all your products.
        subjects: Vec<String>,
        /// A market or country, such as EU or DE; defaults to a shipment's destination, or else your markets.
        #[arg(long)]
        market: Option<String>,
        /// The day, such as 2027-03-31; defaults to a shipment's arrival, or else today.
        #[arg(long, value_name = "DAY", value_parser = |text: &str| Day::parse(text).map_err(|error| error.to_string()))]
        on: Option<Day>,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Print the rules in use, as a file that can be edited and loaded.
    Rules {
        /// Use the rules in this file from now on.
        #[arg(long, value_name = "FILE", conflicts_with = "reset")]
        load: Option<PathBuf>,
        /// Return to the bundled rules.
        #[arg(long)]
        reset: bool,
    },
    /// Print the suppliers' claims of a lot and its inputs as JSON: exit 1 if any is missing.
    Claims {
        /// The lot or product, by id or number.
        subject: String,
        /// Write the buyer's file instead: the plots if FILE ends in .geojson, otherwise a workbook.
        #[arg(long, value_name = "FILE")]
        out: Option<PathBuf>,
    },
}

/// Runs a subcommand.
pub(crate) fn run(context: &CliContext, args: &ConformityArgs) -> Result<u8> {
    match &args.command {
        ConformityCommand::Check {
            subjects,
            market,
            on,
            json,
        } => {
            let query = json!({ "subjects": subjects, "market": market, "day": on });
            let report: ConformityReport =
                Client::open_readable(context)?.call_as(json!({ "call": "conformity", "query": query }))?;
            print_output(&report, *json, |report| print_report(context, report))?;
            let mut markets = report.goods.iter().flat_map(|goods| &goods.markets);
            Ok(u8::from(
                report.goods.is_empty() || markets.any(|one| one.status != ConformityStatus::Conforming),
            ))
        }
        ConformityCommand::Rules { load, reset } => {
            let file = load
                .as_deref()
                .map(read_file)
                .transpose()?
                .map(|bytes| encode_base64(&bytes));
            let client = if file.is_some() || *reset {
                Client::open_unlocked(context)?
            } else {
                Client::open_readable(context)?
            };
            if file.is_some() || *reset {
                client.call(json!({ "call": "conformity-change", "input": { "change": "pack", "file": file } }))?;
            }
            print_json(&client.request("conformity-rules")?["pack"]).map(|()| 0)
        }
        ConformityCommand::Claims { subject, out } => {
            let client = Client::open_readable(context)?;
            super::lot_numbers::note_later_deliveries(context, &client, subject)?;
            let page = client.call(json!({ "call": "supplier-claims", "subject": subject }))?;
            match out {
                None => print_json(&page)?,
                Some(path) => {
                    let is_plots = path
                        .extension()
                        .is_some_and(|ending| ending.eq_ignore_ascii_case("geojson"));
                    let format = if is_plots { "geojson" } else { "xlsx" };
                    let file = client.call(json!({ "call": "supplier-claims-export", "subject": subject,
                        "format": format, "language": context.language.tag() }))?;
                    context.save(
                        path,
                        &decode_base64(file["content"].as_str().unwrap_or_default(), "content")?,
                    )?;
                }
            }
            Ok(u8::from(page["gaps"] != json!([])))
        }
    }
}

fn print_report(context: &CliContext, report: &ConformityReport) {
    let label = |group: &str, value: serde_json::Value, day: Option<Day>| {
        let key = value.as_str().unwrap_or_default();
        let day = day.map(String::from).unwrap_or_default();
        context.translate(&format!("conformity.{group}.{key}"), &[("day", &day)])
    };
    for goods in &report.goods {
        for market in &goods.markets {
            let name = in_language(&goods.name, context.language);
            let status = json!(market.status);
            outln!(
                "{}\t{name}\t{}\t{}",
                goods.number,
                market.market,
                label("status", status, None)
            );
            for one in &market.requirements {
                let state = label("state", json!(one.state), one.day);
                outln!("  {}\t{state}", in_language(&one.name, context.language));
            }
        }
    }
}
