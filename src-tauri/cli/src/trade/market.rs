//! `sealroad market`: shows and states buyers' opinions of a seller, and lists the answers to a tender.

use crate::alliance::governance::{require_accepted, sign_review, text_field};
use crate::client::Client;
use crate::output::outln;
use crate::{CliContext, print_output};
use app::Result;
use base::convert::in_language;
use base::i18n::Language;
use clap::{Args, Subcommand};
use serde_json::{Value, json};
use systems::shared::goods::LocalText;
use systems::shared::money::{Money, minor_digits};
use trade::buyers::types::OpinionsPage;
use trade::pricing::unit_price::UnitPrice;

/// Market subcommands.
#[derive(Debug, Subcommand)]
pub(crate) enum MarketCommand {
    /// Show the flags and endorsements of a seller (its did:key) or a listing, and which of them count.
    Opinions(About),
    /// Flag or endorse a seller or a listing, withdraw that, or reply as the seller. This publishes that you buy from it.
    State {
        #[command(flatten)]
        about: About,
        /// What to state.
        #[arg(long, value_parser = ["flag", "endorse", "withdraw", "reply"])]
        stance: String,
        /// The public text, in the language of --lang; a flag and a reply need one.
        #[arg(long)]
        text: Option<String>,
    },
    /// List the quotations or pledges of a tender of which you are a side.
    Tender(About),
}

/// Names a subject.
#[derive(Debug, Args)]
pub(crate) struct About {
    /// Its id.
    subject: String,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

impl About {
    fn subject(&self) -> String {
        if self.subject.starts_with("did:key:") {
            format!("party:{}:self", self.subject)
        } else {
            self.subject.clone()
        }
    }

    fn opinions(&self, client: &Client) -> Result<OpinionsPage> {
        client.call_as(json!({ "call": "opinions", "about": self.subject() }))
    }
}

/// Runs a market subcommand.
pub(crate) fn run(context: &CliContext, command: &MarketCommand) -> Result<u8> {
    match command {
        MarketCommand::Opinions(about) => {
            let page = about.opinions(&Client::open_readable(context)?)?;
            print_output(&page, about.json, |page| print_opinions(context, page))
        }
        MarketCommand::State { about, stance, text } => {
            let client = Client::open_unlocked(context)?;
            let mut body = json!({ "about": about.subject(), "stance": stance });
            let order = about.opinions(&client)?.order;
            if let Some(order) = order.filter(|_| matches!(stance.as_str(), "flag" | "endorse")) {
                body["order"] = json!(order);
            }
            if let Some(text) = text {
                body["text"] = match context.language {
                    Language::En => json!({ "en": text }),
                    Language::Zh => json!({ "zh": text }),
                    Language::De => json!({ "de": text }),
                };
            }
            let payloads = json!([{ "kind": "marketplace.opinion-stated.1", "body": body }]);
            let receipt = sign_review(
                &client,
                &client.call(json!({ "call": "review", "payloads": payloads }))?,
            )?;
            require_accepted(&receipt)?;
            print_output(&receipt, about.json, |receipt| {
                context.print_fields("terminal.opinion-signed", receipt, &["record"]);
            })
        }
        MarketCommand::Tender(about) => {
            let call = json!({ "call": "tender-orders", "subject": about.subject });
            let orders: Vec<Value> = Client::open_readable(context)?.call_as(call)?;
            print_output(&orders, about.json, |orders| {
                orders.iter().for_each(|order| print_order(context, order));
            })
        }
    }
}

fn print_opinions(context: &CliContext, page: &OpinionsPage) {
    if !page.current {
        context.print("buyers.not-current", &[]);
    }
    let Some(tally) = &page.tally else {
        return;
    };
    let local = |text: &LocalText| in_language(text, context.language).to_owned();
    for (key, count) in [
        ("buyers.flag.count", &tally.flags),
        ("buyers.endorse.count", &tally.endorsements),
    ] {
        let counted = count.counted.to_string();
        let quorum = tally.quorum.to_string();
        context.print(key, &[("counted", &counted), ("quorum", &quorum)]);
        for voice in &count.voices {
            let status = format!("buyers.status.{}", json!(voice.status).as_str().unwrap_or_default());
            let text = voice.text.as_ref().map(local).unwrap_or_default();
            outln!(
                "  {}  ({})  {text}",
                local(&voice.name),
                context.translate(&status, &[])
            );
        }
    }
    if let Some(reply) = &tally.reply {
        context.print("terminal.opinion-reply", &[("text", &local(&reply.text))]);
    }
}

fn print_order(context: &CliContext, order: &Value) {
    let firm: LocalText = base::json::from_value(order["firm"].clone()).unwrap_or_default();
    let total = base::json::from_value::<Money>(order["sheet"]["total"].clone()).ok();
    let total = total.map(|Money { amount, currency }| {
        let scale = 10_i64.pow(u32::from(UnitPrice::SCALE - minor_digits(&currency)));
        format!(
            "{} {currency}",
            UnitPrice(amount.saturating_mul(scale)).to_text(&currency)
        )
    });
    outln!(
        "{}  {}  {}  {}",
        text_field(order, "number"),
        in_language(&firm, context.language),
        context.translate(&format!("states.{}", text_field(order, "stage")), &[]),
        total.unwrap_or_default()
    );
}
