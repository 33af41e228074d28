//! `sealroad parcels`: consumers' orders, from the day's batch to the return.

mod after_sale;
mod batch;
mod booking;
mod declare;
mod lots;
mod orders;
mod page;
mod papers;
mod tracking;

use crate::CliContext;
use crate::client::Client;
use crate::files::import_export::{ImportArgs, import};
use app::Result;
use clap::{Args, Subcommand};
use node::calendar::day_of;
use node::{Clock as _, SystemClock};
use serde_json::{Value, json};

/// The verbs of `sealroad parcels`.
#[derive(Debug, Subcommand)]
pub(super) enum ParcelsCommand {
    /// List consumers' orders, oldest first.
    List(orders::ListArgs),
    /// Correct an order's address or lines.
    Edit(Box<orders::EditArgs>),
    /// Say which pieces of an unshipped order a refund was for.
    Refunded(orders::RefundedArgs),
    /// Write the consumers' pages that are new or have changed into a folder for any web host.
    Pages(page::PagesArgs),
    /// Write pick list, packing slips, and CN22 or CN23; by default for the parcels shipped today.
    Print(papers::PrintArgs),
    /// Write the 9610 messages and H7 files; by default for undeclared parcels under way. Exit code 1 if some stay open.
    Declare(declare::DeclareArgs),
    /// Mark orders as paid, cancelled or shipped elsewhere, or take that back.
    Mark(orders::MarkArgs),
    /// Import a carrier's sheet of statuses: exit 0 all rows good, 1 some refused, 2 unreadable.
    #[command(mut_args(hide_unless_for_statuses))]
    Status(Box<ImportArgs>),
    /// Show the events of parcels, or enter or remove a status by hand.
    Track(tracking::TrackArgs),
    /// Book the return and refund of an order, or correct the last one.
    Return(after_sale::ReturnArgs),
    /// Erase one consumer's personal data from all their orders.
    Erase(after_sale::EraseArgs),
    /// Show or set the period after which all consumers' data is erased.
    Retention(after_sale::RetentionArgs),
    /// List the shops, or change the settings of one.
    Shop(orders::ShopArgs),
    /// Ship all paid, unshipped orders from the oldest lots, and write their documents.
    Ship(batch::ShipArgs),
    /// Take back parcels that have not left, which puts their goods back into stock.
    Unship(batch::UnshipArgs),
    /// List what was shipped with its lot unknown, to consumers or firms, or name the lot.
    Lots(lots::LotsArgs),
    /// Move some goods of an unshipped order into a parcel of their own.
    #[command(mut_arg("line", |flag| flag.required(true)))]
    Split(batch::FurtherArgs),
    /// Put a part back into the order that it was split off.
    Rejoin(batch::NamedArgs),
    /// Enter a replacement for lost, returned or damaged goods, to be shipped with the next batch.
    Resend(batch::FurtherArgs),
    /// Write the sheet that books parcels with a carrier, by default those shipped today.
    Book(booking::BookArgs),
    /// List the carriers' booking templates, or show, map or remove one.
    Template(Box<booking::TemplateArgs>),
    /// Save tracking numbers, before or after shipping.
    Numbers(batch::NumbersArgs),
    /// Write each shop's confirmation file, by default of the parcels shipped today.
    Confirm(batch::ConfirmArgs),
}

fn hide_unless_for_statuses(flag: clap::Arg) -> clap::Arg {
    match flag.get_id().as_str() {
        "kind" => flag.required(false).default_value("events").hide(true),
        "decimal" | "mode" | "weights" | "overwrite" | "events_only" => flag.hide(true),
        _ => flag,
    }
}

/// The orders that a verb applies to.
#[derive(Debug, Args)]
pub(super) struct Selection {
    /// Only these orders, by the shop's number, ours, or a tracking number.
    #[arg(value_name = "ORDER")]
    numbers: Vec<String>,
    /// Only the orders of the shop with this code or name.
    #[arg(long)]
    shop: Option<String>,
    /// Only the orders shipped on this day, such as 2027-03-01.
    #[arg(long)]
    day: Option<String>,
}

impl Selection {
    /// Whether neither orders nor a day are named, so that a command's default applies.
    fn is_default(&self) -> bool {
        self.numbers.is_empty() && self.day.is_none()
    }

    /// The filter of the calls. The default stage applies unless orders or a day are named.
    fn filter(&self, default_stage: Option<&str>) -> Value {
        let numbers = Some(&self.numbers).filter(|numbers| !numbers.is_empty());
        let stage = default_stage.filter(|_| self.is_default());
        json!({ "numbers": numbers, "shop": self.shop, "day": self.day, "stage": stage })
    }

    /// The subjects of the orders, oldest first.
    fn orders(&self, client: &Client, default_stage: Option<&str>) -> Result<Vec<String>> {
        client.call_as(json!({ "call": "parcels-select", "filter": self.filter(default_stage) }))
    }

    /// Like [`Self::orders`], by default those that were shipped today.
    fn orders_or_todays(&self, client: &Client) -> Result<Vec<String>> {
        let mut filter = self.filter(None);
        if self.is_default() {
            filter["day"] = json!(day_of(SystemClock.now()).to_string());
        }
        client.call_as(json!({ "call": "parcels-select", "filter": filter }))
    }
}

/// Runs `sealroad parcels`.
pub(super) fn run(context: &CliContext, command: &ParcelsCommand) -> Result<u8> {
    match command {
        ParcelsCommand::List(args) => orders::list(context, args),
        ParcelsCommand::Edit(args) => orders::edit(context, args),
        ParcelsCommand::Refunded(args) => orders::refunded(context, args),
        ParcelsCommand::Pages(args) => page::pages(context, args),
        ParcelsCommand::Print(args) => papers::print(context, args),
        ParcelsCommand::Declare(args) => declare::run(context, args),
        ParcelsCommand::Lots(args) => lots::run(context, args),
        ParcelsCommand::Mark(args) => orders::mark(context, args),
        ParcelsCommand::Status(args) => import(context, args),
        ParcelsCommand::Track(args) => tracking::track(context, args),
        ParcelsCommand::Return(args) => after_sale::book_return(context, args),
        ParcelsCommand::Erase(args) => after_sale::erase(context, args),
        ParcelsCommand::Retention(args) => after_sale::retention(context, args),
        ParcelsCommand::Shop(args) => orders::shop(context, args),
        ParcelsCommand::Ship(args) => batch::ship(context, args),
        ParcelsCommand::Unship(args) => batch::unship(context, args),
        ParcelsCommand::Split(args) => batch::further(context, args, false),
        ParcelsCommand::Rejoin(args) => batch::rejoin(context, args),
        ParcelsCommand::Resend(args) => batch::further(context, args, true),
        ParcelsCommand::Book(args) => booking::book(context, args),
        ParcelsCommand::Template(args) => booking::template(context, args),
        ParcelsCommand::Numbers(args) => batch::numbers(context, args),
        ParcelsCommand::Confirm(args) => batch::confirm(context, args),
    }
}
