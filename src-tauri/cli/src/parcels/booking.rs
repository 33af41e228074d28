//! `sealroad parcels book` and `template`.

use super::Selection;
use super::batch::{make_folder, report, save};
use crate::alliance::governance::{list_field, text_field};
use crate::client::Client;
use crate::output::outln;
use crate::pairs::parse_pair;
use crate::{CliContext, print_output};
use app::{ErrorCode, Result};
use base::convert::encode_base64;
use base::files::read_file;
use clap::Args;
use parcels::booking::types::{BookingColumn, BookingField, BookingService, BookingTemplate};
use serde_json::json;
use std::path::PathBuf;

#[derive(Debug, Args)]
pub(crate) struct BookArgs {
    #[command(flatten)]
    selection: Selection,
    /// The folder for the sheet.
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
    /// A template that `parcels template` has saved; without it, the standard sheet.
    #[arg(long, value_name = "NAME")]
    template: Option<String>,
    /// Also the parcels that have a tracking number, or whose address has changed since shipping.
    #[arg(long)]
    force: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Args)]
pub(crate) struct TemplateArgs {
    /// The template; without it, all are listed.
    name: Option<String>,
    #[command(flatten)]
    changes: TemplateChanges,
    /// Save what is shown.
    #[arg(long, requires = "name")]
    save: bool,
    /// Remove the template.
    #[arg(long, requires = "name", conflicts_with = "save")]
    remove: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Args)]
struct TemplateChanges {
    /// The carrier's empty template, as a workbook or CSV.
    #[arg(long, requires = "name")]
    file: Option<PathBuf>,
    /// The row of the first parcel, if notes stand below the headers.
    #[arg(long, value_name = "ROW", requires = "file")]
    first_row: Option<u32>,
    /// What a column holds, by its number or header: 4=town, 9=quantity:2 for the second item, 7=weight:g, or 5= for nothing.
    #[arg(long, value_name = "COLUMN=FIELD", value_parser = parse_column, requires = "name")]
    column: Vec<BookingColumn>,
    /// The text of a column that has no value.
    #[arg(long, value_name = "COLUMN=TEXT", value_parser = parse_pair::<String>, requires = "name")]
    text: Vec<(String, String)>,
    /// The carrier's code for shipping methods that contain a text. An empty one removes it.
    #[arg(long, value_name = "METHOD=CODE", value_parser = parse_pair::<String>, requires = "name")]
    service: Vec<(String, String)>,
    /// Whether a parcel has a row for each item.
    #[arg(long, requires = "name")]
    item_rows: Option<bool>,
}

fn parse_column(text: &str) -> Result<BookingColumn, String> {
    let (header, value) = parse_pair::<String>(text)?;
    let mut parts = value.split(':');
    let name = parts.next().filter(|name| !name.is_empty());
    let field: Option<BookingField> = base::json::from_value(json!(name)).map_err(|error| error.to_string())?;
    let mut column = BookingColumn {
        header,
        field,
        ..BookingColumn::default()
    };
    for part in parts {
        match part.parse() {
            Ok(item) => column.item = Some(item),
            Err(_) if part == "g" => column.in_grams = true,
            Err(_) => return Err("expected an item's number or g after the colon".to_owned()),
        }
    }
    Ok(column)
}

fn column_named<'a>(template: &'a mut BookingTemplate, name: &str) -> Result<&'a mut BookingColumn> {
    let expected = format!("1–{}", template.columns.len());
    let mut numbered = (1_u32..).zip(&mut template.columns);
    let found = numbered.find(|(number, column)| number.to_string() == name || column.header == name);
    let unknown = || {
        ErrorCode::UnknownChoice
            .at("column")
            .with("value", name)
            .with("expected", expected)
    };
    found.map(|(_, column)| column).ok_or_else(unknown)
}

impl TemplateChanges {
    fn apply(&self, template: &mut BookingTemplate) -> Result<()> {
        for given in &self.column {
            let column = column_named(template, &given.header)?;
            column.field = given.field;
            column.item = given.item;
            column.in_grams = given.in_grams;
        }
        for (name, text) in &self.text {
            column_named(template, name)?.text.clone_from(text);
        }
        for (method, code) in self.service.iter().cloned() {
            template.services.retain(|service| service.method != method);
            if !code.is_empty() {
                template.services.push(BookingService { method, code });
            }
        }
        template.has_item_rows = self.item_rows.unwrap_or(template.has_item_rows);
        Ok(())
    }
}

fn print_template(context: &CliContext, template: &BookingTemplate) {
    for (number, column) in (1_u32..).zip(&template.columns) {
        let field = json!(column.field);
        let field = field.as_str().unwrap_or("-");
        let item = column.item.map(|item| format!(":{item}")).unwrap_or_default();
        let unit = if column.in_grams { ":g" } else { "" };
        let header = column.header.replace(char::is_control, " ");
        outln!("{number}\t{header}\t{field}{item}{unit}\t{}", column.text);
    }
    for service in &template.services {
        outln!("{}={}", service.method, service.code);
    }
    if template.has_item_rows {
        context.print("booking.item-rows", &[]);
    }
}

pub(super) fn template(context: &CliContext, args: &TemplateArgs) -> Result<u8> {
    let client = Client::open_readable(context)?;
    if args.remove {
        client.call(json!({ "call": "booking-template-remove", "name": args.name }))?;
    }
    let saved: Vec<BookingTemplate> = client.call_as(json!({ "call": "booking-templates" }))?;
    let Some(name) = args.name.as_ref().filter(|_| !args.remove) else {
        return print_output(&saved, args.json, |all| {
            all.iter().for_each(|one| outln!("{}", one.name))
        });
    };
    let known = saved.iter().find(|one| one.name.to_lowercase() == name.to_lowercase());
    let mut template: BookingTemplate = match &args.changes.file {
        Some(path) => {
            let content = encode_base64(&read_file(path)?);
            let first_row = args.changes.first_row;
            client.call_as(
                json!({ "call": "booking-template-read", "name": name, "content": content, "first_row": first_row }),
            )?
        }
        None => known
            .cloned()
            .ok_or_else(|| ErrorCode::BookingNoTemplate.with("value", name))?,
    };
    args.changes.apply(&mut template)?;
    if args.save {
        client.call(json!({ "call": "booking-template-save", "template": template }))?;
    } else if known != Some(&template) {
        context.eprint("booking.hint-save", &[]);
    }
    print_output(&template, args.json, |template| print_template(context, template))
}

pub(super) fn book(context: &CliContext, args: &BookArgs) -> Result<u8> {
    let client = Client::open_readable(context)?;
    let orders = args.selection.orders_or_todays(&client)?;
    let mut reply = client
        .call(json!({ "call": "parcels-booking", "orders": orders, "template": args.template, "force": args.force }))?;
    make_folder(&args.out)?;
    let file = reply.as_object_mut().and_then(|members| members.remove("file"));
    reply["files"] = save(file.iter().filter(|file| !file.is_null()), &args.out)?;
    super::papers::report_gaps(context, &reply, "booking.gaps-cli");
    let hint = match list_field(&reply, "forceable").next() {
        Some(_) => Some("booking.hint-force"),
        None => (args.selection.is_default() && orders.is_empty()).then_some("parcel-batch.hint-day"),
    };
    let parcels = text_field(&reply, "parcels").parse().unwrap_or(0);
    report(context, &reply, args.json, ("booking.written", parcels), hint)
}
