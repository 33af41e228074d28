//! `sealroad partners`: connects with partners by a link, and exchanges letters with them.

use crate::alliance::governance::list_field;
use crate::client::Client;
use crate::files::partner_files::{partner, print_report};
use crate::output::{errln, outln};
use crate::pairs::parse_pair;
use crate::storage_args::StorageArgs;
use crate::{CliContext, print_output};
use app::sign_again::types::ReturnedDocuments;
use app::{ErrorCode, Result, UserError};
use base::convert::in_language;
use base::i18n::translate;
use clap::{Args, Subcommand};
use formats::currencies::money_text;
use partner_files::connections::types::{ConnectionStage, PartnerConnection, PartnerConnections};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use systems::SubjectType;
use systems::shared::goods::LocalText;

#[derive(Debug, Args)]
pub(crate) struct PartnersArgs {
    #[command(subcommand)]
    command: PartnersCommand,
    /// Print JSON.
    #[arg(long, global = true)]
    json: bool,
}

/// A PARTNER is given by its subject, number or name.
#[derive(Debug, Subcommand)]
enum PartnersCommand {
    /// Test S3-compatible storage, and keep letters there instead of in the website's. Options that are left out keep
    /// their saved values.
    Storage {
        #[command(flatten)]
        storage: Box<StorageArgs>,
        /// The public address of the bucket or folder, if its own address is not public.
        #[arg(long, value_name = "URL")]
        base_url: Option<String>,
    },
    /// Print the link by which a partner connects. It works once, for 7 days.
    Invite {
        /// Its subject, number or name.
        partner: String,
    },
    /// Accept a partner's link. Letters flow once it has confirmed you.
    Accept {
        /// The link.
        link: String,
        /// Our partner that the inviter is; by default the one of its name, or a new one.
        #[arg(long)]
        partner: Option<String>,
        /// Go on although that partner's files have come from another sender.
        #[arg(long)]
        replace: bool,
    },
    /// Confirm the firm that has accepted your link. `partners sync` shows beforehand who that is.
    Confirm {
        /// Its subject, number or name.
        partner: String,
        /// Confirm only if this is the code that the partner sees.
        #[arg(long)]
        code: Option<String>,
        /// Go on although this partner's files have come from another sender.
        #[arg(long)]
        replace: bool,
    },
    /// Collect and send letters: exit 1 if a connection is stuck.
    Sync {
        /// Only with this partner.
        partner: Option<String>,
    },
    /// Show the connections and the letters that wait for you, without asking any storage.
    List,
    /// Enter or ignore a letter that waits for you.
    Answer(AnswerArgs),
    /// After a restore: show our documents that partners have returned. Exit 1 if any is left that needs you.
    Returned {
        /// Enter them again under their numbers.
        #[arg(long, conflicts_with = "discard")]
        accept: bool,
        /// Leave our records as they are.
        #[arg(long)]
        discard: bool,
    },
    /// End a connection, or withdraw a link.
    Disconnect {
        /// Its subject, number or name.
        partner: String,
    },
}

#[derive(Debug, Args)]
struct AnswerArgs {
    /// The letter's id, as `partners list` shows it.
    id: String,
    /// Leave our records as they are.
    #[arg(long)]
    ignore: bool,
    /// Our order that the partner's is, or `new`.
    #[arg(long, value_name = "NUMBER")]
    order: Option<String>,
    /// Our shipment that the partner's is, or `new`.
    #[arg(long, value_name = "NUMBER")]
    shipment: Option<String>,
    /// Whether lots with our own numbers are our goods that come back.
    #[arg(long, value_name = "BOOL")]
    returned: Option<bool>,
    /// Our article number for one of the partner's. Repeat it for each.
    #[arg(long, value_name = "THEIRS=OURS", value_parser = parse_pair::<String>)]
    product: Vec<(String, String)>,
}

pub(crate) fn run(context: &CliContext, args: &PartnersArgs) -> Result<u8> {
    let client = match args.command {
        PartnersCommand::List => Client::open_readable(context)?,
        PartnersCommand::Invite { .. } | PartnersCommand::Accept { .. } | PartnersCommand::Confirm { .. } => {
            Client::open_with_passphrase(context)?
        }
        _ => Client::open_unlocked(context)?,
    };
    let find = |text: &Option<String>| text.as_ref().map(|text| partner(&client, text)).transpose();
    let one = |request: Value| {
        let connection: PartnerConnection = client.call_as(request)?;
        print_output(&connection, args.json, |connection| {
            print_connection(context, connection)
        })
    };
    let done = |reply: Value, key: &str| print_output(&reply, args.json, |_| context.print(key, &[]));
    match &args.command {
        PartnersCommand::Storage { storage, base_url } => {
            let setting = storage.setting(&client.request("partner-connections")?["storage"], base_url.as_deref());
            done(
                storage.call(context, &client, "partner-storage", &setting)?,
                "terminal.partners.storage",
            )
        }
        PartnersCommand::Invite { partner: text } => {
            let invited: PartnerConnection =
                client.call_as(json!({ "call": "partner-invite", "partner": partner(&client, text)? }))?;
            print_output(&invited, args.json, |invited| {
                outln!("{}", invited.link.as_deref().unwrap_or_default());
                context.eprint(
                    "terminal.partners.invited",
                    &[("name", in_language(&invited.name, context.language))],
                );
            })
        }
        PartnersCommand::Accept { link, partner, replace } => {
            one(json!({ "call": "partner-accept", "link": link, "partner": find(partner)?, "replace": replace }))
        }
        PartnersCommand::Confirm {
            partner: text,
            code,
            replace,
        } => {
            let partner = partner(&client, text)?;
            one(json!({ "call": "partner-confirm", "partner": partner, "code": code, "replace": replace }))
        }
        PartnersCommand::Sync { partner } => {
            let all: PartnerConnections =
                client.call_as(json!({ "call": "partner-sync", "partner": find(partner)? }))?;
            print_all(context, &client, &all, args.json)?;
            Ok(u8::from(
                all.connections.iter().any(|connection| connection.problem.is_some()),
            ))
        }
        PartnersCommand::List => {
            let all = client.call_as(json!({ "call": "partner-connections" }))?;
            print_all(context, &client, &all, args.json).map(|()| 0)
        }
        PartnersCommand::Answer(answer) => {
            let products = BTreeMap::from_iter(answer.product.iter().cloned());
            let request = json!({ "call": "partner-mail-answer", "id": answer.id, "accept": !answer.ignore,
                "order": answer.order, "shipment": answer.shipment, "returned": answer.returned,
                "products": Some(products).filter(|products| !products.is_empty()) });
            done(client.call(request)?, "terminal.partners.answered")
        }
        PartnersCommand::Returned { accept, discard } => {
            let (request, heading) = if *accept || *discard {
                let request = json!({ "call": "returned-documents-answer", "accept": accept });
                (request, "terminal.partners.returned-left")
            } else {
                (json!({ "call": "returned-documents" }), "terminal.partners.returned")
            };
            let returned: ReturnedDocuments = client.call_as(request)?;
            print_output(&returned, args.json, |returned| {
                print_returned(context, heading, returned)
            })?;
            Ok(u8::from(!returned.documents.is_empty()))
        }
        PartnersCommand::Disconnect { partner: text } => {
            let request = json!({ "call": "partner-disconnect", "partner": partner(&client, text)? });
            done(client.call(request)?, "terminal.partners.disconnected")
        }
    }
}

fn print_connection(context: &CliContext, connection: &PartnerConnection) {
    let language = context.language;
    let stage = format!(
        "connections.stage.{}",
        json!(connection.stage).as_str().unwrap_or_default()
    );
    let detail = |key: &str, values: &[(&str, &str)]| outln!("  {}", translate(language, key, values));
    outln!(
        "{}\t{}",
        in_language(&connection.name, language),
        translate(language, &stage, &[])
    );
    if let Some(name) = &connection.accepted_by {
        detail(
            "terminal.partners.accepted-by",
            &[("name", in_language(name, language))],
        );
    }
    match (&connection.heard, &connection.code) {
        (Some(time), _) if connection.stage == ConnectionStage::Connected => {
            detail(
                "terminal.partners.heard",
                &[("time", time), ("waiting", &connection.waiting.to_string())],
            );
        }
        (_, Some(code)) => detail("terminal.partners.code", &[("code", code)]),
        _ => {}
    }
    for error in connection.conflict.iter().chain(&connection.problem) {
        errln!("  {}", error.message(language));
    }
}

fn print_returned(context: &CliContext, heading: &str, returned: &ReturnedDocuments) {
    if returned.documents.is_empty() {
        return context.print("terminal.partners.returned-none", &[]);
    }
    context.print(heading, &[]);
    for document in &returned.documents {
        let number = in_language(&document.subject.name, context.language);
        let is_named = document.subject.generated_number.is_some() || document.subject.r#type == SubjectType::Partner;
        outln!("{}", if is_named { number } else { &document.subject.number });
        for entry in &document.entries {
            let kind = translate(context.language, &format!("kinds.{}", entry.kind), &[]);
            let amount = entry
                .amount
                .as_ref()
                .map(|money| money_text(money.amount, &money.currency));
            outln!("  {:.10}\t{kind}\t{}", entry.signed, amount.unwrap_or_default());
        }
        if let Some(problem) = &document.problem {
            outln!("  {}", problem.message(context.language));
        }
    }
}

/// Prints an entry of Home, if it is a letter that waits for a person or could not be written.
fn print_letter(context: &CliContext, entry: &Value) -> Result<()> {
    let text = |name: &str| entry["values"][name].as_str();
    let name: Option<LocalText> =
        base::json::from_value(entry["names"]["party"].clone()).map_err(UserError::bad_reply)?;
    let name = name.unwrap_or_default();
    let number = entry["row"]["number"].as_str().unwrap_or_default();
    let code = entry["code"].as_str().unwrap_or_default();
    let party = in_language(&name, context.language);
    if code == "connection-returned" {
        context.print("terminal.partners.returned-waiting", &[]);
    }
    if matches!(
        code,
        "letter-unsent"
            | "letter-ignored"
            | "letter-gap"
            | "letter-receipt-gap"
            | "partner-mail-withdrawn"
            | "connection-recall"
    ) {
        let documents = text("documents").unwrap_or_default();
        let values = [("party", party), ("number", number), ("documents", documents)];
        context.print(&format!("home.entries.{code}"), &values);
        if let Some(error) = text("error").and_then(|error| serde_json::from_str::<UserError>(error).ok()) {
            outln!("  {}", error.message(context.language));
        }
    }
    if let Some((id, report)) = text("id")
        .zip(text("report"))
        .filter(|_| code.starts_with("partner-mail-"))
    {
        context.print("terminal.partners.question", &[("name", party), ("id", id)]);
        print_report(
            context,
            &serde_json::from_str(report).map_err(UserError::bad_reply)?,
            false,
        )?;
    }
    if let Some(orders) = text("orders") {
        outln!(
            "{}",
            ErrorCode::ConnectionsWhichOrder
                .with("expected", orders)
                .message(context.language)
        );
    }
    Ok(())
}

fn print_all(context: &CliContext, client: &Client, all: &PartnerConnections, as_json: bool) -> Result<()> {
    print_output(all, as_json, |all| {
        if all.connections.is_empty() {
            context.print("terminal.partners.none", &[]);
        }
        all.connections
            .iter()
            .for_each(|connection| print_connection(context, connection));
    })?;
    if !as_json {
        list_field(&client.request("home")?, "now").try_for_each(|entry| print_letter(context, entry))?;
    }
    Ok(())
}
