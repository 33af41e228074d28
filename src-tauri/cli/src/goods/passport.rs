//! `sealroad passport`: writes product passports as one file or as a static site, or serves them.

use super::{lot_numbers, website};
use crate::client::Client;
use crate::servers::passport_server;
use crate::{CliContext, absolute_path, print_output};
use app::Result;
use base::convert::{decode_base64, in_language};
use clap::Subcommand;
use goods::passport::types::{PassportSite, Untranslated};
use serde_json::json;
use std::path::PathBuf;

/// The subcommands of `passport`.
#[derive(Debug, Subcommand)]
pub(crate) enum PassportCommand {
    /// Write the passport of a product, lot or item as one HTML file that can be mailed.
    File {
        /// The goods, or the number of a lot or product.
        subject: String,
        /// One serial number of the lot.
        #[arg(long)]
        serial: Option<String>,
        /// File to write.
        #[arg(long, value_name = "FILE")]
        out: PathBuf,
    },
    /// Write the passport of a product or lot into a folder for any web host; other passports there stay.
    Publish {
        /// The goods, or the number of a lot or product.
        #[arg(required_unless_present = "outdated")]
        subject: Option<String>,
        /// Also write all published passports that are out of date.
        #[arg(long)]
        outdated: bool,
        /// The address at which the folder will be served; defaults to that of the labels.
        #[arg(long, value_name = "URL")]
        base_url: Option<String>,
        /// Folder to write into.
        #[arg(long, value_name = "DIR")]
        out: PathBuf,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Serve parcels' pages and the passports of labelled and published goods, for an HTTPS proxy; prints one JSON line {url}.
    Serve(passport_server::ServeArgs),
    #[command(flatten)]
    Website(website::WebsiteCommand),
}

/// Runs a subcommand.
pub(crate) fn run(context: &CliContext, command: &PassportCommand) -> Result<u8> {
    match command {
        PassportCommand::Serve(args) => passport_server::run(context, args),
        PassportCommand::Website(command) => website::run(context, command),
        PassportCommand::File { subject, serial, out } => {
            let client = Client::open_unlocked(context)?;
            let subject = if let Some(serial) = serial {
                lot_numbers::with_serial(context, &client, subject, serial)?
            } else {
                lot_numbers::note_later_deliveries(context, &client, subject)?;
                subject.clone()
            };
            let call = json!({ "call": "passport-file", "subject": subject, "serial": serial });
            let file = client.call(call)?;
            let content = decode_base64(file["content"].as_str().unwrap_or_default(), "content")?;
            context.save(out, &content).map(|()| 0)
        }
        PassportCommand::Publish {
            subject,
            outdated,
            base_url,
            out,
            json,
        } => {
            let folder = absolute_path(Some(out.as_path()))?;
            let call = json!({ "call": "passport-publish", "subject": subject, "outdated": outdated,
                "base_url": base_url, "out": folder });
            let client = Client::open_unlocked(context)?;
            let mut site: PassportSite = client.call_as(call)?;
            let deliveries = subject
                .as_ref()
                .map(|text| lot_numbers::deliveries(context, &client, text));
            for delivery in deliveries.transpose()?.unwrap_or_default().iter().skip(1) {
                let call =
                    json!({ "call": "passport-publish", "subject": delivery, "base_url": base_url, "out": folder });
                let mut later: PassportSite = client.call_as(call)?;
                later.urls.retain(|url| !site.urls.contains(url));
                site.urls.extend(later.urls);
                site.files = site.files.saturating_add(later.files);
                site.needs_error_page |= later.needs_error_page;
                if let Some(kept) = later.kept {
                    site.kept.get_or_insert_default().extend(kept);
                }
            }
            for url in site.other_sites.iter().flatten() {
                context.eprint("passport.other-site", &[("url", url.as_str())]);
            }
            if let Some(subject) = subject {
                warn_of_untranslated(context, &client, subject);
            }
            website::warn_of_lost_recalls(context, &client)?;
            print_output(&site, *json, |site| {
                print_site(context, site, &out.display().to_string())
            })
        }
    }
}

/// The pages are written by now, so a failure to list these texts is no failure of the command.
fn warn_of_untranslated(context: &CliContext, client: &Client, subject: &str) {
    let reply = client.call(json!({ "call": "passport-translations", "subject": subject }));
    let groups: Option<Vec<Untranslated>> = reply
        .ok()
        .and_then(|mut reply| base::json::from_value(reply["untranslated"].take()).ok());
    for Untranslated { languages, texts } in groups.unwrap_or_default() {
        let texts = Vec::from_iter(texts.iter().map(|text| in_language(text, context.language)));
        context.eprint(
            "passport.untranslated",
            &[("languages", &languages.join(", ")), ("texts", &texts.join(" · "))],
        );
    }
}

fn print_site(context: &CliContext, site: &PassportSite, folder: &str) {
    for url in &site.urls {
        context.print("terminal.passport-page", &[("url", url.as_str())]);
    }
    context.print("terminal.passport-upload", &[("path", folder)]);
    if site.needs_error_page {
        context.print("passport.needs-error-page", &[]);
    }
}
