//! `sealroad erase` and `sealroad erasures`: erases a person, and lists the receipts.

use crate::client::Client;
use crate::output::outln;
use crate::{CliContext, print_output};
use app::{ErrorCode, Result};
use base::convert::in_language;
use clap::{Args, ValueEnum};
use membership::sealed::types::{ErasureLine, ErasurePreview, Mention};
use serde::Deserialize;
use serde_json::{Value, json};
use systems::sealed_texts::{TEXTS_FIELD, is_token};
use systems::shared::goods::LocalText;
use systems::view::Row;

/// The person to erase.
#[derive(Debug, Args)]
pub(crate) struct EraseArgs {
    /// One of your partners, by subject, number or name; defaults to your own company.
    #[arg(required_unless_present = "contact")]
    partner: Option<String>,
    /// The name of one of its contact persons; without it, the partner itself is erased.
    #[arg(long, value_name = "NAME")]
    contact: Option<String>,
    /// Its e-mail address, if several contact persons have that name; without it, all of them are erased.
    #[arg(long, value_name = "ADDRESS", requires = "contact")]
    email: Option<String>,
    /// Which other confidential fields that mention the person are destroyed too.
    #[arg(long, value_enum, default_value = "notes")]
    mentions: Mentions,
    /// Erase, which cannot be undone; without it, only show what would be destroyed.
    #[arg(long)]
    yes: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Mentions {
    /// None of them.
    None,
    /// Notes and other texts.
    Notes,
    /// Also your own copies of business documents.
    All,
}

impl Mentions {
    fn include(self, mention: &Mention) -> bool {
        self == Self::All || (self == Self::Notes && !mention.retained)
    }
}

/// Shows or carries out an erasure.
pub(crate) fn erase(context: &CliContext, args: &EraseArgs) -> Result<u8> {
    let client = if args.yes {
        Client::open_unlocked(context)?
    } else {
        Client::open_readable(context)?
    };
    let subject = find_subject(&client, args.partner.as_deref())?;
    let contact = &args.contact;
    let person = args
        .email
        .as_deref()
        .map(|email| find_contact(&client, &subject, email))
        .transpose()?;
    let preview: ErasurePreview =
        client.call_as(json!({ "call": "erase-preview", "subject": subject, "contact": contact, "person": person }))?;
    if !args.yes {
        return print_output(&preview, args.json, |preview| {
            print_preview(context, preview, args.mentions)
        });
    }
    let chosen = preview.mentions.iter().filter(|mention| args.mentions.include(mention));
    let mentions: Vec<_> = chosen.map(|mention| &mention.field).collect();
    let lines: Vec<ErasureLine> = client.call_as(
        json!({ "call": "erase", "subject": subject, "contact": contact, "person": person, "mentions": mentions }),
    )?;
    print_output(&lines, args.json, |lines| print_lines(context, lines))
}

/// Lists the erasures with their receipts.
pub(crate) fn list(context: &CliContext, as_json: bool) -> Result<u8> {
    let lines: Vec<ErasureLine> = Client::open_readable(context)?.call_as(json!({ "call": "erasures" }))?;
    print_output(&lines, as_json, |lines| print_lines(context, lines))
}

/// The contact person of a profile with this e-mail address.
fn find_contact(client: &Client, subject: &str, email: &str) -> Result<Value> {
    let page = client.call(json!({ "call": "open", "subject": subject }))?;
    let mut contacts = page["view"]["profile"]["contacts"].as_array().into_iter().flatten();
    let found = contacts.find(|person| {
        person["email"]
            .as_str()
            .is_some_and(|own| own.eq_ignore_ascii_case(email))
    });
    found
        .cloned()
        .ok_or_else(|| ErrorCode::ErasureUnknownContact.at("email").with("value", email))
}

/// The subject of our own party, or of the one partner that the argument names.
fn find_subject(client: &Client, partner: Option<&str>) -> Result<String> {
    let session = client.request("session")?;
    let us = session["party"].as_str().unwrap_or_default();
    let Some(text) = partner else {
        return Ok(format!("party:{us}:self"));
    };
    let prefix = format!("partner:{us}:");
    if text.starts_with(&prefix) {
        return Ok(text.to_owned());
    }
    let found = client.call(json!({ "call": "search", "text": text, "limit": 100 }))?;
    let mut rows = Vec::<Row>::deserialize(&found["rows"]).unwrap_or_default();
    let is_named = |row: &Row| row.number == text || row.name.texts().any(|name| name == text);
    rows.retain(|row| row.subject.as_str().starts_with(&prefix) && is_named(row));
    match rows.as_slice() {
        [only] => Ok(only.subject.to_string()),
        _ => Err(ErrorCode::ErasureNoPerson.at("partner").with("value", text)),
    }
}

fn join_names(context: &CliContext, names: &[LocalText]) -> String {
    let names: Vec<&str> = names.iter().map(|name| in_language(name, context.language)).collect();
    names.join(", ")
}

fn print_preview(context: &CliContext, preview: &ErasurePreview, mentions: Mentions) {
    context.print("erasure.destroyed", &[("versions", &preview.versions.to_string())]);
    preview.values.iter().for_each(|value| outln!("  {value}"));
    for mention in &preview.mentions {
        let code = if mentions.include(mention) {
            "terminal.mention-destroyed"
        } else {
            "terminal.mention-stays"
        };
        let number = mention.row.as_ref().map_or("", |row| row.number.as_str());
        let field = if is_token(&mention.field.name) {
            TEXTS_FIELD
        } else {
            &mention.field.name
        };
        context.print(code, &[("number", number), ("field", field), ("text", &mention.text)]);
    }
    if preview.local_entries > 0 {
        context.print("erasure.local", &[("entries", &preview.local_entries.to_string())]);
    }
    if preview.holders.is_empty() {
        context.print("erasure.no-holders", &[]);
    } else {
        context.print("erasure.holders", &[("names", &join_names(context, &preview.holders))]);
    }
    for (kind, numbers) in &preview.unfinished {
        context.print(
            &format!("erasure.unfinished.{kind}"),
            &[("numbers", &numbers.join(", "))],
        );
    }
    if preview.in_clear {
        context.print("erasure.in-clear", &[]);
    }
    if !preview.set_aside.is_empty() {
        context.print("erasure.set-aside", &[("folders", &preview.set_aside.join(", "))]);
    }
    if preview.backups > 0 {
        context.print("erasure.backups", &[("backups", &preview.backups.to_string())]);
    }
    context.print("erasure.unknowable", &[]);
    context.print("terminal.erase-confirm", &[]);
}

fn print_lines(context: &CliContext, lines: &[ErasureLine]) {
    for line in lines {
        let code = if line.row.subject.as_str().starts_with("order:") {
            "after-sale.erasure-title"
        } else if line.contact {
            "erasure.of-contact"
        } else {
            "erasure.of-partner"
        };
        let title = context.translate(
            code,
            &[
                ("name", in_language(&line.row.name, context.language)),
                ("number", &line.row.number),
            ],
        );
        outln!("{}  {title}  ({})", line.time, in_language(&line.by, context.language));
        for holder in &line.holders {
            let name = in_language(&holder.name, context.language);
            if holder.receipts.is_empty() {
                outln!("  {name}: {}", context.translate("erasure.awaited", &[]));
            }
            for receipt in &holder.receipts {
                let code = if receipt.retained > 0 {
                    "erasure.receipt-retained"
                } else {
                    "erasure.receipt"
                };
                let retained = receipt.retained.to_string();
                let values = [("time", receipt.time.as_str()), ("retained", retained.as_str())];
                outln!("  {name}: {}", context.translate(code, &values));
            }
        }
    }
    context.print(
        if lines.is_empty() {
            "erasure.none"
        } else {
            "erasure.unknowable"
        },
        &[],
    );
}
