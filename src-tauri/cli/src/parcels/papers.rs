//! `sealroad parcels print`: pick list, packing slips, and CN22 or CN23.

use super::Selection;
use crate::CliContext;
use crate::alliance::governance::{list_field, text_field};
use crate::client::Client;
use crate::output::errln;
use app::{Result, UserError};
use base::convert::decode_base64;
use clap::Args;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};

#[derive(Debug, Args)]
pub(crate) struct PrintArgs {
    #[command(flatten)]
    selection: Selection,
    /// Only these papers. `customs` is CN22 or CN23 by value and weight; `cn23` is CN23 for every parcel.
    #[arg(long, value_delimiter = ',', value_parser = ["pick-list", "slips", "customs", "cn23"])]
    only: Option<Vec<String>>,
    /// Lay out the packing slips for labels of 100 × 150 mm instead of A4.
    #[arg(long)]
    thermal: bool,
    /// The parcels that this computer has shipped without saving their papers, of any day.
    #[arg(long)]
    missing: bool,
    /// Folder to write into.
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
}

pub(super) fn print(context: &CliContext, args: &PrintArgs) -> Result<u8> {
    let client = Client::open_readable(context)?;
    let orders: Vec<String> = if args.missing {
        let mut filter = args.selection.filter(None);
        filter["status"] = json!("unprinted");
        client.call_as(json!({ "call": "parcels-select", "filter": filter }))?
    } else {
        args.selection.orders_or_todays(&client)?
    };
    if orders.is_empty() {
        errln!("{}", context.translate("parcel-papers.none", &[]));
        return Ok(1);
    }
    let stock = args.thermal.then_some("thermal");
    let reply =
        client.call(json!({ "call": "parcels-print", "orders": orders, "papers": args.only, "stock": stock }))?;
    save(context, &reply, &args.out)?;
    client.call(json!({ "call": "parcels-print-saved", "orders": reply["printed"] }))?;
    Ok(u8::from(list_field(&reply, "problems").next().is_some()))
}

fn save(context: &CliContext, reply: &Value, out: &Path) -> Result<()> {
    std::fs::create_dir_all(out).map_err(|error| UserError::file(out, &error))?;
    for file in list_field(reply, "files") {
        let path = out.join(text_field(file, "name"));
        context.save(&path, &decode_base64(&text_field(file, "content"), "content")?)?;
    }
    report(context, reply);
    Ok(())
}

/// Says what the papers lack, on standard error.
pub(super) fn report(context: &CliContext, reply: &Value) {
    for problem in list_field(reply, "problems") {
        errln!("{}\t{}", text_field(problem, "number"), text_field(problem, "reason"));
    }
    for note in list_field(reply, "notes") {
        errln!("{}", note.as_str().unwrap_or_default());
    }
    if reply["needs_website"] == true {
        errln!("{}", context.translate("parcel-papers.no-website-cli", &[]));
    }
    if let Some(count) = reply["missing_pages"].as_u64().filter(|count| *count > 0) {
        context.eprint("parcel-page.not-online-cli", &[("parcels", &count.to_string())]);
    }
    report_gaps(context, reply, "parcel-papers.gaps-cli");
}

/// Lists the missing entries as the flags that set them.
pub(super) fn report_gaps(context: &CliContext, reply: &Value, title: &str) {
    let gaps: Vec<&Value> = list_field(reply, "gaps").collect();
    if !gaps.is_empty() {
        errln!("{}", context.translate(title, &[]));
    }
    for gap in gaps {
        let [owner, name, label] = ["owner", "name", "label"].map(|member| text_field(gap, member));
        let colon = if owner.is_empty() { "" } else { ":" };
        errln!("  --set {owner}{colon}{name}=…\t{label}");
    }
}
