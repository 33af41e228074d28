//! `sealroad parcels list`, `edit`, `refunded`, `mark` and `shop`.

use super::Selection;
use crate::alliance::governance::{list_field, text_field};
use crate::client::Client;
use crate::output::{errln, outln};
use crate::{CliContext, print_output};
use app::{ErrorCode, Result, UserError};
use clap::{ArgGroup, Args};
use serde::{Deserialize as _, Serialize};
use serde_json::{Value, json};
use systems::shared::money::minor_digits;

const PAGE_ROWS: usize = 500;

#[derive(Debug, Args)]
pub(crate) struct ListArgs {
    #[command(flatten)]
    selection: Selection,
    /// Only the orders in this stage.
    #[arg(long, value_parser = ["unpaid", "on-hold", "to-ship", "shipped", "delivered", "returned", "shipped-elsewhere", "cancelled"])]
    stage: Option<String>,
    /// Only the parcels with this status of the carrier.
    #[arg(long, value_parser = ["stuck", "announced", "in-transit", "in-customs", "with-last-mile", "out-for-delivery",
        "at-pickup-point", "attempt-failed", "delivered", "returning", "returned", "lost", "held-by-customs", "damaged",
        "coming-back", "to-settle", "unreported", "exception", "unwanted", "unprinted", "recalled"])]
    status: Option<String>,
    /// Only the orders with this in a number, SKU, name, postcode, town or mail address.
    #[arg(long, value_name = "TEXT")]
    filter: Option<String>,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Args)]
pub(crate) struct EditArgs {
    /// The shop's number of the order, ours, or a tracking number.
    order: String,
    #[command(flatten)]
    address: Address,
    /// The country of destination, such as DE.
    #[arg(long)]
    country: Option<String>,
    /// Ship this product and quantity for a line, such as 2=LAMP-01:3. With the quantity 0, nothing is shipped for it.
    /// The number after the last adds a line, free of charge.
    #[arg(long, value_name = "LINE=PRODUCT:QUANTITY", value_parser = parse_line)]
    line: Vec<Value>,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Args, Serialize)]
struct Address {
    /// The recipient.
    #[arg(long)]
    name: Option<String>,
    /// The recipient's company.
    #[arg(long)]
    company: Option<String>,
    /// Street and house number; repeat it for further lines.
    #[arg(long)]
    street: Option<Vec<String>>,
    /// The postcode.
    #[arg(long)]
    postcode: Option<String>,
    /// The town.
    #[arg(long)]
    town: Option<String>,
    /// The state or province.
    #[arg(long)]
    region: Option<String>,
    /// The mail address.
    #[arg(long)]
    email: Option<String>,
    /// The telephone number.
    #[arg(long)]
    phone: Option<String>,
}

#[derive(Debug, Args)]
#[command(group(ArgGroup::new("pieces").args(["line", "none"]).required(true)))]
pub(crate) struct RefundedArgs {
    /// The shop's number of the order, or ours.
    order: String,
    /// So many pieces of this line, counted from 1, were refunded and are not shipped.
    #[arg(long, value_name = "LINE=QUANTITY", value_parser = super::batch::parse_line)]
    line: Vec<(u32, u32)>,
    /// The refund was for no pieces, but for shipping or as a discount.
    #[arg(long)]
    none: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Args)]
pub(crate) struct MarkArgs {
    /// What is said of the orders. "reopened" takes back the two before it.
    #[arg(value_parser = ["paid", "unpaid", "cancelled", "shipped-elsewhere", "reopened"])]
    mark: String,
    /// The orders, by the shop's number, ours, or a tracking number.
    #[arg(value_name = "ORDER", required = true)]
    numbers: Vec<String>,
}

#[derive(Debug, Args)]
pub(crate) struct ShopArgs {
    /// The code of the shop. An empty value removes one of its settings.
    code: Option<String>,
    #[command(flatten)]
    settings: ShopSettings,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Args, Serialize)]
#[group(requires = "code")]
struct ShopSettings {
    /// The name that consumers know.
    #[arg(long)]
    name: Option<String>,
    /// The currency of exports that state none.
    #[arg(long)]
    currency: Option<String>,
    /// The IOSS number.
    #[arg(long)]
    ioss: Option<String>,
    /// The usual carrier.
    #[arg(long)]
    carrier: Option<String>,
    /// The UN numbers that its carriers accept, such as 3480,3481. Other dangerous goods stop a parcel.
    #[arg(long, value_name = "UN_NUMBERS")]
    dangerous_goods: Option<String>,
    /// The mail or web address for consumers.
    #[arg(long)]
    contact: Option<String>,
    /// Where consumers send returns.
    #[arg(long)]
    return_address: Option<String>,
    /// The withdrawal period, 14 to 100 days.
    #[arg(long)]
    withdrawal_days: Option<u32>,
    /// What names an order in WooCommerce's confirmation, where its number is not its ID.
    #[arg(long, value_parser = ["number", "id"])]
    confirm_by: Option<String>,
}

fn parse_line(text: &str) -> std::result::Result<Value, &'static str> {
    let parsed = text.split_once('=').and_then(|(line, rest)| {
        let (product, quantity) = rest.rsplit_once(':')?;
        let line: u32 = line.parse().ok()?;
        let quantity: u32 = quantity.parse().ok()?;
        Some(json!({ "line": line, "product": product, "quantity": quantity }))
    });
    parsed.ok_or("write it like 2=LAMP-01:3")
}

/// The flags that were given, by name.
fn given(flags: &impl Serialize) -> Vec<(String, Value)> {
    let flags = json!(flags).as_object().cloned().unwrap_or_default();
    flags.into_iter().filter(|(_, value)| !value.is_null()).collect()
}

/// What consumers have typed must neither break the line nor steer the terminal.
pub(super) fn print_columns(columns: &[String]) {
    outln!(
        "{}",
        Vec::from_iter(columns.iter().map(|text| text.replace(char::is_control, " "))).join("\t")
    );
}

fn message(context: &CliContext, error: &Value) -> String {
    UserError::deserialize(error)
        .unwrap_or_else(UserError::bad_reply)
        .message(context.language)
}

fn print_order(context: &CliContext, number: String, order: &Value) {
    let sale = &order["sale"];
    let currency = text_field(&order["sale"], "currency");
    let digits = usize::from(minor_digits(&currency));
    let mut total = format!("{:0>1$}", text_field(&sale["amounts"], "total"), digits + 1);
    if digits > 0 {
        total.insert(total.len() - digits, '.');
    }
    print_columns(&[
        number,
        text_field(sale, "ordered_on"),
        context.translate(&format!("states.{}", text_field(order, "stage")), &[]),
        format!("{total} {currency}"),
        text_field(sale, "country"),
        text_field(&order["consumer"], "name"),
        text_field(&order["numbers"], "tracking"),
    ]);
}

pub(super) fn list(context: &CliContext, args: &ListArgs) -> Result<u8> {
    let client = Client::open_readable(context)?;
    let mut filter = args.selection.filter(None);
    let mut rows = Vec::new();
    (filter["stage"], filter["status"], filter["text"]) = (json!(args.stage), json!(args.status), json!(args.filter));
    for offset in (0_usize..).step_by(PAGE_ROWS) {
        let page =
            client.call(json!({ "call": "parcels-list", "filter": filter, "offset": offset, "limit": PAGE_ROWS }))?;
        for row in list_field(&page, "rows") {
            match &row["order"] {
                _ if args.json => rows.push(row.clone()),
                Value::Null => print_columns(&[text_field(row, "number"), message(context, &row["unreadable"])]),
                order => print_order(context, text_field(row, "number"), order),
            }
        }
        if list_field(&page, "rows").count() < PAGE_ROWS {
            break;
        }
    }
    print_output(&Value::Array(rows), args.json, |_| ())?;
    Ok(0)
}

pub(super) fn edit(context: &CliContext, args: &EditArgs) -> Result<u8> {
    let client = Client::open_unlocked(context)?;
    let found = client.call(json!({ "call": "parcels-select", "filter": { "numbers": [args.order] } }))?;
    let seen = client.call(json!({ "call": "parcel", "order": found[0] }))?;
    let mut changes = json!({ "version": seen["version"], "consumer": seen["order"]["consumer"], "country": args.country, "lines": args.line });
    for (name, value) in given(&args.address) {
        changes["consumer"][name] = value;
    }
    let sheet = client.call(json!({ "call": "parcel-edit", "order": found[0], "changes": changes }))?;
    print_sheet(context, &sheet, args.json)
}

pub(super) fn refunded(context: &CliContext, args: &RefundedArgs) -> Result<u8> {
    let client = Client::open_unlocked(context)?;
    let found = client.call(json!({ "call": "parcels-select", "filter": { "numbers": [args.order] } }))?;
    let seen = client.call(json!({ "call": "parcel", "order": found[0] }))?;
    let Some(version) = seen["refund"]["version"].as_str() else {
        return Err(ErrorCode::ConsumerNoRefund.with("value", &args.order));
    };
    let answer = json!({ "call": "parcel-refund-assign", "order": found[0], "version": version, "lines": args.line });
    print_sheet(context, &client.call(answer)?, args.json)
}

/// Prints an order with its address and lines.
fn print_sheet(context: &CliContext, sheet: &Value, as_json: bool) -> Result<u8> {
    let order = &sheet["order"];
    let person = &sheet["order"]["consumer"];
    print_output(order, as_json, |_| {
        print_order(context, text_field(&order["sale"], "number"), order);
        let street = Vec::from_iter(list_field(person, "street").filter_map(Value::as_str)).join(", ");
        print_columns(&[street, text_field(person, "postcode"), text_field(person, "town")]);
        for (position, line) in (1_u32..).zip(list_field(&order["sale"], "lines")) {
            let shipped = if line["product"].is_null() {
                "0".to_owned()
            } else {
                text_field(line, "quantity")
            };
            print_columns(&[position.to_string(), text_field(line, "sku"), shipped]);
        }
    })?;
    Ok(0)
}

pub(super) fn mark(context: &CliContext, args: &MarkArgs) -> Result<u8> {
    let client = Client::open_unlocked(context)?;
    let orders = client.call(json!({ "call": "parcels-select", "filter": { "numbers": args.numbers } }))?;
    let marked = client.call(json!({ "call": "parcels-mark", "orders": orders, "mark": args.mark }))?;
    context.print("parcels.mark.done", &[("n", &text_field(&marked, "changed"))]);
    list_field(&marked, "refused").for_each(|error| errln!("{}", message(context, error)));
    Ok(u8::from(marked["refused"] != json!([])))
}

pub(super) fn shop(context: &CliContext, args: &ShopArgs) -> Result<u8> {
    let settings = given(&args.settings);
    let client = if settings.is_empty() {
        Client::open_readable(context)?
    } else {
        Client::open_unlocked(context)?
    };
    let entries: Vec<Value> = client.call_as(json!({ "call": "shops" }))?;
    let mut shops = Vec::from_iter(entries.iter().map(|entry| entry["shop"].clone()));
    if let Some(code) = &args.code {
        let codes = Vec::from_iter(shops.iter().map(|shop| text_field(shop, "code"))).join(", ");
        shops.retain(|shop| text_field(shop, "code").eq_ignore_ascii_case(code));
        let shop = shops.first_mut().ok_or_else(|| {
            ErrorCode::ConsumerShopUnknown
                .with("value", code)
                .with("expected", codes)
        })?;
        for (name, value) in &settings {
            shop[name] = if value == "" && name != "name" {
                Value::Null
            } else {
                value.clone()
            };
        }
        if !settings.is_empty() {
            client.call(json!({ "call": "shop-save", "shop": shop }))?;
        }
    }
    print_output(&json!(shops), args.json, |_| {
        let columns = [
            "code",
            "name",
            "currency",
            "ioss",
            "carrier",
            "contact",
            "return_address",
            "withdrawal_days",
            "dangerous_goods",
        ];
        shops
            .iter()
            .for_each(|shop| print_columns(&columns.map(|name| text_field(shop, name))));
    })?;
    Ok(0)
}
