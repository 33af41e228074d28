//! `sealroad parcels return`, `erase` and `retention`.

use crate::client::Client;
use crate::output::{errln, outln};
use crate::{CliContext, print_output};
use app::{ErrorCode, Result};
use clap::Args;
use formats::currencies::money_text;
use parcels::after_sale::types::{ParcelErasure, ParcelRetention, ParcelReturn, ParcelReturnReason, ParcelReturns};
use serde_json::{Value, json};
use systems::shared::money::minor_digits;

#[derive(Debug, Args)]
pub(crate) struct ReturnArgs {
    /// The order, by the shop's number, ours, or a tracking number.
    order: String,
    /// What came back; may be repeated. Defaults to what the consumer has announced, or else all.
    #[arg(long, value_name = "SKU=QUANTITY", value_parser = parse_line)]
    line: Vec<(String, u32)>,
    /// Why; defaults to the consumer's reason, the carrier's status, or withdrawal.
    #[arg(long, value_parser = ["withdrawal", "defect", "wrong", "description", "recall", "undelivered", "lost"])]
    reason: Option<String>,
    /// Whether the goods go back into stock; by default, unless they are defective, recalled or of an unknown lot.
    #[arg(long)]
    restock: Option<bool>,
    /// The lot that came back, if the parcel held several or was shipped elsewhere.
    #[arg(long, conflicts_with_all = ["no_goods", "correct", "undo"])]
    lot: Option<String>,
    /// The refund, such as 23.80; defaults to the goods' price, and the delivery costs once all are back.
    #[arg(long, value_name = "AMOUNT")]
    refund: Option<String>,
    /// Book a refund without goods.
    #[arg(long, requires = "refund", conflicts_with_all = ["line", "restock"])]
    no_goods: bool,
    /// Change the refund of the order's last return.
    #[arg(long, requires = "refund", conflicts_with_all = ["line", "reason", "restock", "no_goods"])]
    correct: bool,
    /// Take back the order's last return.
    #[arg(long, conflicts_with_all = ["line", "reason", "restock", "refund", "correct", "no_goods"])]
    undo: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Args)]
pub(crate) struct EraseArgs {
    /// The consumer's e-mail address, or the number of one of their orders.
    person: String,
    /// Erase, which cannot be undone; without it, only list the orders.
    #[arg(long)]
    yes: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Args)]
pub(crate) struct RetentionArgs {
    /// Days after shipping, 30 to 7300, or 0 to keep all; defaults to the saved period.
    days: Option<u32>,
    /// Save the period and erase the older consumers, which cannot be undone; without it, only count them.
    #[arg(long)]
    yes: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

fn parse_line(text: &str) -> Result<(String, u32), &'static str> {
    let line = text
        .rsplit_once('=')
        .and_then(|(sku, quantity)| Some((sku.to_owned(), quantity.parse().ok()?)));
    line.ok_or("expected a SKU and a whole number, such as LAMP=2")
}

fn minor_units(text: &str, currency: &str) -> Result<i64> {
    let (whole, fraction) = text.split_once(['.', ',']).unwrap_or((text, ""));
    let digits = usize::from(minor_digits(currency));
    let amount = format!("{whole}{fraction:0<digits$}").parse().ok();
    amount
        .filter(|_| !whole.is_empty() && fraction.len() <= digits)
        .ok_or_else(|| ErrorCode::DeclarationNumber.at("refund").with("value", text))
}

fn lines_of(args: &ReturnArgs, known: &ParcelReturns) -> Result<Vec<Value>> {
    let entry = |line: u32, quantity: u32| json!({ "line": line, "quantity": quantity, "restock": args.restock, "lot": args.lot });
    let proposed = known
        .next
        .lines
        .iter()
        .filter(|_| args.line.is_empty() && !args.no_goods);
    let mut lines: Vec<Value> = proposed.map(|one| entry(one.line, one.quantity)).collect();
    for (sku, quantity) in &args.line {
        let matching = Vec::from_iter(
            known
                .lines
                .iter()
                .filter(|one| one.sku.eq_ignore_ascii_case(sku) || one.title == *sku),
        );
        let Some((last, earlier)) = matching.split_last() else {
            let names = known.lines.iter().map(|one| {
                if one.sku.is_empty() {
                    one.title.as_str()
                } else {
                    &one.sku
                }
            });
            return Err(ErrorCode::UnknownChoice
                .at("line")
                .with("value", sku)
                .with("expected", Vec::from_iter(names).join(", ")));
        };
        let mut wanted = *quantity;
        for one in earlier {
            lines.push(entry(one.line, wanted.min(one.left)));
            wanted = wanted.saturating_sub(one.left);
        }
        lines.push(entry(last.line, wanted));
    }
    Ok(lines)
}

fn print_return(context: &CliContext, known: &ParcelReturns, one: &ParcelReturn) {
    let reason = format!("after-sale.reason.{}", json!(one.reason).as_str().unwrap_or_default());
    let reason = context.translate(
        if one.lines.is_empty() && one.reason != ParcelReturnReason::Lost {
            "after-sale.refund"
        } else {
            &reason
        },
        &[],
    );
    outln!("{}  {reason}  {}", one.at, money_text(one.refund, &known.currency));
    for back in &one.lines {
        let title = known
            .lines
            .iter()
            .find(|line| line.line == back.line)
            .map_or("", |line| &line.title);
        let code = if known.is_elsewhere {
            "after-sale.not-restocked"
        } else {
            "stock.written-off"
        };
        let fate = (back.restock == Some(false)).then(|| context.translate(code, &[]));
        outln!("  {} × {title}  {}", back.quantity, fate.unwrap_or_default());
    }
}

pub(super) fn book_return(context: &CliContext, args: &ReturnArgs) -> Result<u8> {
    let client = Client::open_unlocked(context)?;
    let order = &args.order;
    let read = || -> Result<ParcelReturns> {
        client.call_as(json!({ "call": "parcel-return-preview", "order": order, "entry": { "reason": args.reason } }))
    };
    let known = read()?;
    let refund = args
        .refund
        .as_deref()
        .map(|text| minor_units(text, &known.currency))
        .transpose()?;
    if args.undo || args.correct {
        let (record, _) = known.booked.last().ok_or(ErrorCode::AfterSaleChanged)?;
        client.call(json!({ "call": "parcel-return-correct", "order": order, "record": record, "refund": refund }))?;
        if let Some(year) = known.earlier_year {
            errln!(
                "{}",
                context.translate("after-sale.earlier-year", &[("year", &year.to_string())])
            );
        }
    } else if known.lines.is_empty() && !args.no_goods {
        return Err(ErrorCode::AfterSaleNotShipped.with("value", order));
    } else {
        let entry = json!({ "reason": args.reason, "lines": lines_of(args, &known)?, "refund": refund });
        client
            .call(json!({ "call": "parcel-return", "order": order, "entry": entry, "booked": known.booked.len() }))?;
    }
    print_output(&read()?, args.json, |now| {
        now.booked.iter().for_each(|(_, one)| print_return(context, now, one));
        let [refunded, paid] = [now.refunded, now.paid].map(|amount| money_text(amount, &now.currency));
        context.print("after-sale.refunded", &[("refunded", &refunded), ("paid", &paid)]);
        if known.only_in_shop > 0 && !args.undo {
            context.print(
                "after-sale.in-shop",
                &[("amount", &money_text(known.only_in_shop, &now.currency))],
            );
        }
        if now.is_elsewhere && args.restock.is_none() && args.lot.is_none() && !args.no_goods && !args.correct {
            context.print("after-sale.elsewhere", &[]);
        }
        for line in now.lines.iter().filter(|line| !line.recalled.is_empty()) {
            context.print(
                "after-sale.recalled",
                &[("name", &line.title), ("lots", &line.recalled.join(", "))],
            );
        }
        context.print("after-sale.pay-in-shop", &[]);
    })
}

fn open(context: &CliContext, is_writing: bool) -> Result<Client> {
    if is_writing {
        Client::open_unlocked(context)
    } else {
        Client::open_readable(context)
    }
}

pub(super) fn erase(context: &CliContext, args: &EraseArgs) -> Result<u8> {
    let client = open(context, args.yes)?;
    let found: ParcelErasure = client.call_as(json!({ "call": "parcels-erase-preview", "person": args.person }))?;
    let (chosen, kept): (Vec<_>, Vec<_>) = found.orders.iter().partition(|one| one.is_certain && !one.is_open);
    let orders = Vec::from_iter(chosen.iter().map(|one| &one.order));
    let erased = if args.yes {
        client.call(json!({ "call": "parcels-erase", "orders": orders }))?
    } else {
        json!(0)
    };
    print_output(
        &json!({ "erased": erased, "chosen": chosen, "kept": kept, "backups": found.backups }),
        args.json,
        |_| {
            chosen
                .iter()
                .for_each(|one| outln!("{}  {}", one.number, one.values.join(", ")));
            for one in chosen.iter().filter(|one| one.is_recalled) {
                context.print("after-sale.erase-recalled", &[("number", &one.number)]);
            }
            for one in &kept {
                let why = context.translate(
                    if one.is_open {
                        "after-sale.erase-open"
                    } else {
                        "after-sale.erase-unsure"
                    },
                    &[],
                );
                context.print("after-sale.erase-kept", &[("number", &one.number), ("why", &why)]);
            }
            context.print("after-sale.erase-limits", &[]);
            if found.backups > 0 {
                context.print("after-sale.erase-backups", &[("backups", &found.backups.to_string())]);
            }
            let code = if args.yes {
                "after-sale.erased"
            } else {
                "terminal.erase-confirm"
            };
            if !chosen.is_empty() {
                context.print(code, &[("orders", &erased.to_string())]);
            }
        },
    )
}

pub(super) fn retention(context: &CliContext, args: &RetentionArgs) -> Result<u8> {
    let client = open(context, args.yes)?;
    let mut found: ParcelRetention = client.call_as(json!({ "call": "parcels-retention", "days": args.days }))?;
    if args.yes {
        found = client.call_as(json!({ "call": "parcels-retention-set", "days": found.days }))?;
    }
    print_output(&found, args.json, |found| {
        let days = found.days.to_string();
        let orders = found.orders.to_string();
        let code = match (found.days, args.yes) {
            (0, _) => "after-sale.retention-none",
            (_, true) => "after-sale.retention-saved",
            (_, false) => "after-sale.retention-due",
        };
        context.print(code, &[("days", &days), ("orders", &orders)]);
        if found.days > 0 {
            context.print("after-sale.erase-limits", &[]);
        }
        if !args.yes && (args.days.is_some() || found.orders > 0) {
            context.print("terminal.erase-confirm", &[]);
        }
    })
}
