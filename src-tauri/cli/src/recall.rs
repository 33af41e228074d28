//! `sealroad recall`: lists what a recall reaches.

use super::client::Client;
use super::trace::{quantity_text, resolve};
use super::{CliContext, maintenance, print_output};
use crate::output::outln;
use app::Result;
use app::api::{ImpactHolder, RecallImpact, RecallScope};
use app::core::convert::in_language;
use clap::Args;
use serde_json::json;

/// Arguments of `recall`.
#[derive(Debug, Args)]
pub(super) struct RecallArgs {
    /// The faulty products, lots or items: subjects, numbers or labels.
    #[arg(value_name = "SUBJECT", required_unless_present_any = ["supplier", "site", "from", "to"])]
    subjects: Vec<String>,
    /// Only goods made or delivered by this firm: its name, number or identifier.
    #[arg(long, value_name = "FIRM")]
    supplier: Option<String>,
    /// Only goods made at this place: its name, UN/LOCODE or GLN.
    #[arg(long, value_name = "PLACE")]
    site: Option<String>,
    /// Only goods made on or after this day.
    #[arg(long, value_name = "YYYY-MM-DD")]
    from: Option<String>,
    /// Only goods made on or before this day.
    #[arg(long, value_name = "YYYY-MM-DD")]
    to: Option<String>,
    /// The days are those on which we received the goods.
    #[arg(long)]
    received: bool,
    /// List the affected lots and their holders, and sign nothing.
    #[arg(long, required = true)]
    dry_run: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

impl RecallArgs {
    fn scope(&self, client: &Client) -> Result<RecallScope> {
        let goods = |text: &String| resolve(client, text, &["lot", "item", "product"]);
        let supplier = self.supplier.as_ref();
        let supplier = supplier.map(|text| resolve(client, text, &["partner", "party"]));
        Ok(RecallScope {
            subjects: self.subjects.iter().map(goods).collect::<Result<_>>()?,
            supplier: supplier.transpose()?,
            site: self.site.clone(),
            from: self.from.clone(),
            to: self.to.clone(),
            received: self.received.then_some(true),
        })
    }
}

/// Runs the command.
pub(super) fn run(context: &CliContext, args: &RecallArgs) -> Result<u8> {
    let (client, _copy) = maintenance::open_existing(context)?;
    let scope = args.scope(&client)?;
    let impact: RecallImpact = client.call_as(json!({ "call": "recall-impact", "scope": scope }))?;
    print_output(&impact, args.json, |impact| print_impact(context, impact))
}

/// The message of a variant that is serialised as a code.
fn label(context: &CliContext, prefix: &str, code: impl serde::Serialize, values: &[(&str, &str)]) -> String {
    context.translate(
        &format!("{prefix}.{}", json!(code).as_str().unwrap_or_default()),
        values,
    )
}

fn print_impact(context: &CliContext, impact: &RecallImpact) {
    if impact.lots.is_empty() {
        context.print("impact.nothing", &[]);
    }
    for lot in &impact.lots {
        let (tier, quantity) = (lot.tier.to_string(), quantity_text(context, &lot.quantity));
        let name = in_language(&lot.goods.name, context.language);
        let values = [
            ("tier", tier.as_str()),
            ("number", lot.goods.number.as_str()),
            ("name", name),
            ("quantity", quantity.as_str()),
        ];
        context.print("impact.lot-line", &values);
    }
    impact.holders.iter().for_each(|holder| print_holder(context, holder));
    for gap in &impact.gaps {
        outln!(
            "\n{}",
            label(context, "impact.gap", gap.code, &[("number", &gap.number)])
        );
    }
    if impact.unconfirmed {
        context.print("impact.unconfirmed", &[]);
    }
}

fn print_holder(context: &CliContext, holder: &ImpactHolder) {
    let country = holder.country.as_deref().unwrap_or_default();
    outln!("\n{}  {country}", in_language(&holder.name, context.language));
    for line in holder.lines.iter().filter(|line| line.quantity.value > 0) {
        let shipment = line.shipment.as_ref().map(|one| {
            let day = one.delivered.as_ref().or(one.day.as_ref());
            format!("  {}  {}", one.number, day.map_or("", String::as_str))
        });
        outln!(
            "  {}  {}  {}  {}{}",
            line.goods.number,
            in_language(&line.goods.name, context.language),
            quantity_text(context, &line.quantity),
            label(context, "impact.stage", line.stage, &[]),
            shipment.unwrap_or_default()
        );
    }
}
