//! The part of `sealroad print` for transport documents, labels and status reports.

use crate::client::Client;
use app::{ErrorCode, Result};
use clap::Args;
use serde_json::{Value, json};

/// The documents that this module asks for.
pub(crate) const DOCUMENTS: [&str; 8] = [
    "cmr",
    "cim-smgs",
    "manifest",
    "pallet-list",
    "labels",
    "pallet-labels",
    "proof-of-delivery",
    "status-report",
];

/// Their arguments.
#[derive(Debug, Args)]
pub(crate) struct TransportArgs {
    /// For a transport document: the open shipments of this train or voyage.
    #[arg(long, value_name = "NAME")]
    conveyance: Option<String>,
    /// The day of its run, if it has several.
    #[arg(long, value_name = "YYYY-MM-DD", requires = "conveyance")]
    run: Option<String>,
    /// The customer of a status report, by name.
    #[arg(long, value_name = "NAME", required_if_eq("document", "status-report"), conflicts_with_all = ["subject", "conveyance"])]
    customer: Option<String>,
    /// What labels are printed on.
    #[arg(long, value_parser = ["a4", "thermal"], default_value = "a4")]
    stock: String,
    /// Store this GS1 Company Prefix for SSCCs first.
    #[arg(long, value_name = "DIGITS")]
    gs1_prefix: Option<String>,
    /// Go on with this serial reference of an SSCC, as after a restore.
    #[arg(long, value_name = "NUMBER")]
    next_sscc: Option<u64>,
    /// Print labels without issuing SSCCs.
    #[arg(long, conflicts_with_all = ["gs1_prefix", "next_sscc"])]
    without_sscc: bool,
}

impl TransportArgs {
    /// The call for one of [`DOCUMENTS`] in the format of this file ending.
    pub(crate) fn call(&self, document: &str, shipments: &[String], language: &str, ending: &str) -> Result<Value> {
        let endings: &[&str] = match document {
            "status-report" => &["pdf", "xlsx", "html"],
            "labels" | "pallet-labels" => &["pdf"],
            _ => &["pdf", "xlsx"],
        };
        if !endings.contains(&ending) {
            let error = ErrorCode::UnknownChoice.at("out");
            return Err(error.with("value", ending).with("expected", endings.join(", ")));
        }
        Ok(match document {
            "status-report" => {
                json!({ "call": "status-report", "customer": self.customer, "language": language, "format": ending })
            }
            _ => json!({ "call": "transport-paper", "paper": document, "shipments": shipments, "language": language,
                "format": ending, "conveyance": self.conveyance, "run": self.run, "stock": self.stock,
                "without_sscc": self.without_sscc }),
        })
    }

    /// Stores the prefix and the next serial reference, as far as they are given.
    pub(crate) fn store_sscc_settings(&self, client: &Client) -> Result<()> {
        if self.gs1_prefix.is_none() && self.next_sscc.is_none() {
            return Ok(());
        }
        let mut settings = client.call(json!({ "call": "sscc-settings" }))?;
        if let Some(prefix) = &self.gs1_prefix {
            settings["prefix"] = json!(prefix);
        }
        if let Some(next) = self.next_sscc {
            settings["next"] = json!(next);
        }
        client.call(json!({ "call": "sscc-save", "settings": settings }))?;
        Ok(())
    }
}
