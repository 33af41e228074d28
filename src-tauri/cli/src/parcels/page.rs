//! `sealroad parcels pages`: writes the consumers' pages as a static site.

use crate::client::Client;
use crate::{CliContext, absolute_path, print_output};
use ::parcels::page::types::ParcelSite;
use app::Result;
use serde_json::json;
use std::path::PathBuf;

/// Arguments of `sealroad parcels pages`.
#[derive(Debug, clap::Args)]
pub(crate) struct PagesArgs {
    /// Folder to write into; other files there stay.
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
    /// The address at which the folder will be served. It is kept for packing slips and labels.
    #[arg(long, value_name = "URL")]
    base_url: Option<String>,
    /// Also write the pages that have not changed.
    #[arg(long)]
    all: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

pub(super) fn pages(context: &CliContext, args: &PagesArgs) -> Result<u8> {
    let out = absolute_path(Some(args.out.as_path()))?;
    let call = json!({ "call": "parcels-pages", "out": out, "base_url": args.base_url, "all": args.all });
    let client = Client::open_unlocked(context)?;
    let site: ParcelSite = client.call_as(call)?;
    crate::goods::website::warn_of_lost_recalls(context, &client)?;
    let products = Vec::from_iter(site.gaps.products.iter().map(|(_, number)| number.clone()));
    for (key, names) in [
        ("parcel-page.no-responsible", &products),
        ("parcel-page.no-responsible-foreign", &site.gaps.foreign_products),
        ("parcel-page.no-contact", &site.gaps.shops),
    ] {
        if !names.is_empty() {
            context.eprint(key, &[("names", names.join(", ").as_str())]);
        }
    }
    print_output(&site, args.json, |site| {
        let pages = site.pages.to_string();
        let lots = site.lots.to_string();
        let name = args.out.display().to_string();
        let values = [
            ("pages", &pages),
            ("lots", &lots),
            ("name", &name),
            ("url", &site.base_url),
        ];
        context.print(
            "parcel-page.written",
            &values.map(|(name, value)| (name, value.as_str())),
        );
    })
}
