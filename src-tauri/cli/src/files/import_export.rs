//! `sealroad import | template | export`: imports and exports files.

use super::{import_questions, import_readings, partner_files};
use crate::alliance::governance::{list_field, text_field};
use crate::client::Client;
use crate::output::outln;
use crate::{CliContext, print_json, read_file};
use ::partner_files::types::PartnerFileReport;
use app::{ErrorCode, Result, UserError};
use base::convert::{decode_base64, encode_base64, in_language};
use base::i18n::Language;
use clap::Args;
use import::files::types::ImportOptions;
use node::NodeError;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::time::Duration;
use systems::shared::goods::LocalText;

/// Polling interval for the progress of a running import.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// `sealroad import`.
#[derive(Debug, Args)]
pub(crate) struct ImportArgs {
    /// The file to import.
    file: PathBuf,
    /// The kind of data in the file.
    #[arg(long = "as", value_parser = ["epcis", "events", "shipments", "products", "partners", "lots", "orders", "shop-orders", "packing", "invoices", "supplier-invoices", "evidence"])]
    kind: String,
    /// For evidence: the anchor of the sender's network, which confirms a new sender.
    #[arg(long, value_name = "FILE")]
    anchor: Option<PathBuf>,
    /// For evidence: our partner that a new sender is; defaults to the one of its name, or a new one.
    #[arg(long, value_name = "PARTNER")]
    partner: Option<String>,
    /// For evidence: replace the sender that was confirmed for the partner, or a document that the file is in conflict with.
    #[arg(long)]
    replace_sender: bool,
    /// For evidence: the number of the shipment that we have entered for the sender's, or "new"; defaults to the likeliest.
    #[arg(long, value_name = "NUMBER")]
    shipment: Option<String>,
    /// For evidence: whether lots with the numbers that we have shipped to the sender are our goods that come back.
    #[arg(long, value_name = "true|false")]
    returned: Option<bool>,
    /// Column mapping: {"columns":{header:field},"defaults":{field:value}}.
    #[arg(long, value_name = "FILE")]
    mapping: Option<PathBuf>,
    /// The sheet of a workbook; defaults to the one named for the type, else the first with the required columns.
    #[arg(long, value_name = "NAME")]
    sheet: Option<String>,
    /// The encoding of a CSV file, such as utf-8, gbk, big5, windows-1252, windows-1250; detected by default.
    #[arg(long, value_name = "NAME")]
    encoding: Option<String>,
    /// The row on which the header starts; detected by default.
    #[arg(long, value_name = "ROW")]
    header_row: Option<u32>,
    /// The decimal mark of ambiguous numbers: point or comma; for one column FIELD=point.
    #[arg(long, value_name = "[FIELD=]MARK")]
    decimal: Vec<String>,
    /// The order of ambiguous dates: dmy, mdy or ymd; for one column FIELD=dmy.
    #[arg(long, value_name = "[FIELD=]ORDER")]
    date_order: Vec<String>,
    /// The mode of transport of new shipments whose row states none.
    #[arg(long, value_parser = ["rail", "sea", "air", "road", "barge"])]
    mode: Option<String>,
    /// A value for every row that has none, such as customer=Weber, currency=EUR or order=SO-7.
    #[arg(long, value_name = "FIELD=VALUE", value_parser = parse_assignment)]
    set: Vec<(String, String)>,
    /// What a packing list's weights stand for where their headers do not say.
    #[arg(long, value_parser = ["per-row", "per-carton"])]
    weights: Option<String>,
    /// Answer a question of the report, which prints this flag. An empty answer forgets the remembered one.
    #[arg(long, value_name = "QUESTION=ANSWER", value_parser = parse_answer)]
    answer: Vec<(String, String)>,
    /// Sign all or nothing: no row while another is refused or a question is open.
    #[arg(long)]
    strict: bool,
    /// Print how each column and status is read, with samples and the resulting totals.
    #[arg(long)]
    show_reading: bool,
    /// Confirm that mapping for the whole firm. A column that was recognised by its values alone needs this.
    #[arg(long, conflicts_with = "confirmed_only")]
    confirm: bool,
    /// Hold the rows whose columns or status are read in a way that nobody has confirmed.
    #[arg(long)]
    confirmed_only: bool,
    /// Import hidden and filtered rows too.
    #[arg(long)]
    hidden_rows: bool,
    /// Use the file's values even where they replace a manual correction or contradict a signed event.
    #[arg(long)]
    overwrite: bool,
    /// Store the events of an EPCIS file, and create no products, lots or serial numbers from them.
    #[arg(long)]
    events_only: bool,
    /// Sign nothing, only report.
    #[arg(long)]
    dry_run: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

fn parse_assignment(text: &str) -> Result<(String, String), &'static str> {
    let (field, value) = text.split_once('=').ok_or("expected FIELD=VALUE")?;
    Ok((field.to_owned(), value.to_owned()))
}

/// The question quotes a cell, which may hold `=` itself.
pub(crate) fn parse_answer(text: &str) -> Result<(String, String), &'static str> {
    let (question, answer) = text.rsplit_once('=').ok_or("expected QUESTION=ANSWER")?;
    Ok((question.to_owned(), answer.to_owned()))
}

impl ImportArgs {
    fn is_all_or_nothing(&self) -> bool {
        self.strict || crate::client::is_strict()
    }

    fn options(&self) -> ImportOptions {
        let formats = [("numbers", &self.decimal), ("dates", &self.date_order)];
        let formats = formats.into_iter().flat_map(|(all, values)| {
            values.iter().map(move |one| {
                let (field, format) = one.split_once('=').unwrap_or((all, one));
                (field.to_owned(), format.to_owned())
            })
        });
        let mode = self.mode.clone().map(|mode| ("mode".to_owned(), mode));
        let weights = self.weights.clone().map(|weights| ("weights".to_owned(), weights));
        ImportOptions {
            defaults: Some(self.set.iter().cloned().collect()),
            answers: Some(self.answer.iter().cloned().collect()),
            sheet: self.sheet.clone(),
            encoding: self.encoding.clone(),
            header_row: self.header_row,
            formats: Some(formats.chain(mode).chain(weights).collect()),
            confirm: Some(self.confirm),
            confirmed_only: Some(self.confirmed_only),
            hidden_rows: Some(self.hidden_rows),
            overwrite_all: Some(self.overwrite),
            events_only: Some(self.events_only),
            // All problems, but not with every report of progress.
            max_problems: Some(u32::MAX),
            ..ImportOptions::default()
        }
    }
}

/// `sealroad template`.
#[derive(Debug, Args)]
pub(crate) struct TemplateArgs {
    /// The kind of data that the workbook is for.
    #[arg(long = "as", value_parser = ["shipments", "products", "partners", "lots", "orders", "packing", "invoices", "supplier-invoices"])]
    kind: String,
    /// XLSX file to write.
    #[arg(long, value_name = "FILE")]
    out: PathBuf,
}

/// Writes an empty workbook to fill in and import; needs no ledger.
pub(crate) fn write_template(context: &CliContext, template: &TemplateArgs) -> Result<u8> {
    context.save(
        &template.out,
        &import::files::template::template_bytes(&template.kind, context.language)?,
    )?;
    Ok(0)
}

/// `sealroad export`.
#[derive(Debug, Args)]
pub(crate) struct ExportArgs {
    /// The subject to export.
    #[arg(long, value_name = "ID")]
    subject: Option<String>,
    /// A single record to export instead.
    #[arg(long, value_name = "ID", conflicts_with = "subject")]
    record: Option<String>,
    /// The format; defaults to evidence. The anchor covers the whole network and needs neither subject nor record.
    /// `credential` is a W3C Verifiable Credential; `vc` is the same for a subject, and the signed record itself for a
    /// record.
    #[arg(long = "as", value_parser = ["evidence", "epcis", "epcis-xml", "epcis-xml-1.2", "credential", "vc", "customs-data", "dcsa", "efti", "untp", "untp-jose", "anchor"])]
    kind: Option<String>,
    /// Whom evidence, EPCIS events or a credential are for: `public`, or a party or partner by id or name. Suppliers and
    /// other customers are then withheld; `full` withholds nothing. Defaults to the one recipient, or else `public`.
    #[arg(long = "for", value_name = "AUDIENCE", conflicts_with = "anchor")]
    audience: Option<String>,
    /// Export the network's anchor instead.
    #[arg(long, conflicts_with_all = ["subject", "record"])]
    anchor: bool,
    /// Export a list instead, as XLSX or CSV by the ending of the file's name.
    #[arg(long, conflicts_with_all = ["subject", "record", "kind", "audience", "anchor"])]
    #[arg(value_parser = ["products", "lots", "partners", "orders", "invoices", "shipments"])]
    table: Option<String>,
    /// Only the rows of the list in this status.
    #[arg(long, requires = "table")]
    #[arg(value_parser = ["active", "archived", "cancelled", "recalled", "late", "unpaid", "settled", "quoted", "agreed", "delivered",
        "open", "departing", "in-transit", "arriving", "in-house", "held", "to-ship", "shipped", "consumer", "business",
        "working-departing", "working-in-transit", "working-arriving", "working-in-house"])]
    status: Option<String>,
    /// Only the rows of the list from this day on, such as 2027-03-01.
    #[arg(long, requires = "table", value_name = "DAY")]
    from: Option<String>,
    /// Only the rows of the list up to this day.
    #[arg(long, requires = "table", value_name = "DAY")]
    to: Option<String>,
    /// Only the rows of the list with these words.
    #[arg(long, requires = "table", value_name = "TEXT")]
    filter: Option<String>,
    /// File to write.
    #[arg(long, value_name = "FILE")]
    out: PathBuf,
}

pub(crate) fn import(context: &CliContext, import: &ImportArgs) -> Result<u8> {
    let bytes = read_file(&import.file)?;
    let mapping: Option<Value> = match &import.mapping {
        Some(path) => {
            let bad = |error: serde_json::Error| ErrorCode::ImportBadMapping.with("what", error);
            Some(serde_json::from_slice(&read_file(path)?).map_err(bad)?)
        }
        None => None,
    };
    let client = Client::open_unlocked(context)?;
    let name = import
        .file
        .file_name()
        .map(|name| name.to_string_lossy().into_owned())
        .unwrap_or_default();
    if import.kind == "evidence" {
        return import_evidence(context, &client, import, &name, &bytes);
    }
    // The report stands between our own lines. Without `--lang`, JSON keeps the language of the settings.
    let language = Language::current_override().or((!import.json).then_some(context.language));
    let options = ImportOptions {
        language: language.map(|language| language.tag().to_owned()),
        ..import.options()
    };
    let mut request = json!({
        "call": "import-preview",
        "name": name,
        "as": import.kind,
        "mapping": mapping,
        "options": options,
    });
    request["file"] = Value::String(encode_base64(&bytes));
    drop(bytes);
    let mut preview = client.call(request)?;
    import_questions::check_answers(&preview["report"])?;
    let open_formats = import_questions::open_formats(context, &preview);
    let has_open = list_field(&preview["report"], "questions").any(|question| question["answer"].is_null());
    let is_open = !open_formats.is_empty() || (has_open && import.is_all_or_nothing());
    let id = text_field(&preview, "import");
    let mut report = preview["report"].take();
    drop(preview);
    let is_held = !import.dry_run && !run_import(context, &client, &id, import.is_all_or_nothing(), &mut report)?;
    import_questions::add_flags(&mut report, open_formats);
    print_outcome(context, import, &mut report)?;
    if is_held {
        context.eprint("terminal.import-held", &[]);
    } else if !import.dry_run {
        ensure_not_halted(&client)?;
    }
    let refused = list_field(&report, "refused").count();
    let accepted = report["accepted"].as_u64().unwrap_or_default();
    Ok(match (refused, accepted) {
        (0, _) => u8::from(is_open),
        // Row 0 stands for the file as a whole, which could not be read.
        (_, 0) if list_field(&report, "refused").all(|problem| problem["row"] == 0) => 2,
        _ => 1,
    })
}

fn print_outcome(context: &CliContext, import: &ImportArgs, report: &mut Value) -> Result<()> {
    if !import.show_reading {
        import_readings::keep_new(report);
    }
    if import.json {
        print_json(&*report)?;
        return Ok(());
    }
    print_report(context, report);
    import_questions::print(context, report);
    if import.show_reading {
        import_readings::print(context, report);
    } else if !import.confirm {
        import_readings::warn_of_new(context, report);
    }
    Ok(())
}

fn import_evidence(context: &CliContext, client: &Client, import: &ImportArgs, name: &str, bytes: &[u8]) -> Result<u8> {
    let choices = json!({
        "anchor": import.anchor.as_deref().map(read_file).transpose()?.map(|anchor| encode_base64(&anchor)),
        "partner": import.partner.as_ref().map(|text| partner_files::partner(client, text)).transpose()?,
        "replace": import.replace_sender,
        "shipment": import.shipment,
        "returned": import.returned,
        "products": import.options().defaults,
    });
    let mut request = json!({ "call": "partner-file-preview", "file": encode_base64(bytes), "choices": choices });
    let mut report: PartnerFileReport = client.call_as(request.clone())?;
    let is_held = import.is_all_or_nothing() && !report.warnings.is_empty();
    if !import.dry_run && !is_held {
        (request["call"], request["name"]) = (json!("partner-file-import"), json!(name));
        report = client.call_as(request)?;
        ensure_not_halted(client)?;
    }
    partner_files::print_report(context, &report, import.json)?;
    if is_held {
        context.eprint("terminal.import-held", &[]);
    }
    Ok(u8::from(
        is_held || (report.conflict.is_some() && !import.replace_sender),
    ))
}

/// Fails if the ledger is halted, because the signed records are then still in the outbox.
fn ensure_not_halted(client: &Client) -> Result<()> {
    let halted = match client.request("session") {
        // A window has locked during the import.
        Err(mut error) if error.code == ErrorCode::WindowLocked => error.values.remove("halted"),
        session => session?["halted"].as_str().map(str::to_owned),
    };
    match halted.as_deref() {
        // After these two, the rows that were reported are in blocks.
        None | Some("halt.disk-full" | "halt.not-indexed") => Ok(()),
        Some(halt) => Err(ErrorCode::ImportUnconfirmed.with("halt", halt)),
    }
}

/// Replaces the preview's report with that of the import. Returns false if the file is held as a whole.
fn run_import(context: &CliContext, client: &Client, id: &str, strict: bool, report: &mut Value) -> Result<bool> {
    let start = json!({ "call": "import-start", "import": id, "mapping": null, "mended": [], "strict": strict });
    match client.call(start).and_then(|_| wait_for_report(client, id)) {
        Ok(last) => *report = last,
        Err(error) if error.code == ErrorCode::ImportFormatOpen || error.code == ErrorCode::ImportIncomplete => {
            report["accepted"] = json!(0);
            // The tally is that of an import which did not take place.
            report.as_object_mut().map(|members| members.remove("tally"));
            return Ok(false);
        }
        Err(error) => {
            if error.code == ErrorCode::InstanceSilent {
                context.eprint("terminal.import-interrupted", &[]);
            }
            return Err(error);
        }
    }
    Ok(true)
}

fn wait_for_report(client: &Client, id: &str) -> Result<Value> {
    loop {
        let mut progress = client.call(json!({ "call": "import-progress", "import": id }))?;
        match progress["state"].as_str() {
            Some("running") => std::thread::sleep(POLL_INTERVAL),
            Some("failed") => {
                let error = progress["error"].clone();
                return Err(base::json::from_value(error).unwrap_or_else(|_| UserError::new(ErrorCode::ImportFailed)));
            }
            _ => return Ok(progress["report"].take()),
        }
    }
}

fn print_report(context: &CliContext, report: &Value) {
    if let Some(when) = report["already_imported"].as_str() {
        context.print("terminal.already-imported", &[("time", when)]);
    }
    // A row may have several problems.
    let count = |name: &str| {
        let rows = list_field(report, name).map(|problem| problem["row"].as_u64());
        rows.collect::<BTreeSet<_>>().len().to_string()
    };
    context.print(
        "terminal.imported",
        &[
            ("rows", &text_field(report, "rows")),
            ("accepted", &text_field(report, "accepted")),
            ("refused", &count("refused")),
            ("doubtful", &count("doubtful")),
        ],
    );
    if let Some(status) = report.get("status") {
        let counts = ["new", "repeats", "conflicts", "unmatched"].map(|name| (name, text_field(status, name)));
        context.print(
            "terminal.status-counts",
            &counts.each_ref().map(|(name, count)| (*name, count.as_str())),
        );
    }
    if let Some(goods) = report.get("goods") {
        print_goods(context, goods);
    }
    for note in list_field(report, "notes") {
        outln!("{}", text_field(note, "reason"));
    }
    for problem in list_field(report, "refused").chain(list_field(report, "doubtful")) {
        let columns = ["row", "id", "field", "value", "reason"].map(|name| text_field(problem, name));
        outln!("  {}", columns.join("\t"));
    }
}

/// Prints what EPCIS events come to, and each remark with the flag that answers it.
fn print_goods(context: &CliContext, goods: &Value) {
    let counts = ["products", "lots", "serials", "changed", "matched", "skipped"];
    let counts = counts.map(|name| (name, text_field(goods, name)));
    context.print(
        "terminal.event-goods",
        &counts.each_ref().map(|(name, count)| (*name, count.as_str())),
    );
    for line in list_field(goods, "lines").filter(|line| line["reason"].is_string()) {
        let flag = line["option"].as_str().map(|option| format!("\t--set {option}=…"));
        let columns = ["number", "product", "reason"].map(|name| text_field(line, name));
        outln!("  {}{}", columns.join("\t"), flag.unwrap_or_default());
    }
}

/// Resolves the export format from the arguments, rejecting contradictory ones.
fn export_format(export: &ExportArgs) -> Result<&str> {
    let about = export.subject.is_some() || export.record.is_some();
    match (export.kind.as_deref(), export.anchor) {
        (None | Some("anchor"), true) | (Some("anchor"), false) if !about => Ok("anchor"),
        (_, true) | (Some("anchor"), false) => Err(UserError::new(ErrorCode::ExportAnchorAlone)),
        (..) if !about => Err(ErrorCode::ExportOne.at("subject")),
        (kind, false) => Ok(kind.unwrap_or("evidence")),
    }
}

/// The call that exports a list, sorted by number.
fn list_call(context: &CliContext, export: &ExportArgs, table: &str) -> Result<Value> {
    let ending = export
        .out
        .extension()
        .unwrap_or_default()
        .to_string_lossy()
        .to_lowercase();
    if ending != "xlsx" && ending != "csv" {
        return Err(ErrorCode::ListFileType.with("path", export.out.display()));
    }
    let has_period = export.from.is_some() || export.to.is_some();
    let (table, sort) = if table == "partners" {
        ("parties", "name")
    } else {
        (table, "number")
    };
    let query = json!({
        "table": table,
        "text": export.filter.as_deref().unwrap_or_default(),
        "chip": export.status.as_deref().unwrap_or("all"),
        "sort": sort,
        "descending": false,
        "period": has_period.then(|| json!({ "from": export.from, "to": export.to })),
    });
    Ok(json!({ "call": "export-list", "query": query, "format": ending, "language": context.language.tag() }))
}

/// Exports a subject, a record, the anchor or a list to a file.
pub(crate) fn export(context: &CliContext, export: &ExportArgs) -> Result<u8> {
    let mut call = match &export.table {
        Some(table) => list_call(context, export, table)?,
        None => {
            json!({ "call": "export", "subject": export.subject, "record": export.record, "as": export_format(export)? })
        }
    };
    let folder = export.out.parent().filter(|folder| !folder.as_os_str().is_empty());
    if let Some(folder) = folder.filter(|folder| !folder.is_dir()) {
        return Err(ErrorCode::FolderMissing.with("path", folder.display()));
    }
    let (client, _copy) = crate::admin::maintenance::open_existing(context)?;
    if matches!(export.kind.as_deref(), Some("dcsa" | "efti" | "untp" | "untp-jose")) {
        client.ensure_ready(context)?;
    }
    if let Some(audience) = &export.audience {
        // The names of partners are sealed.
        if audience != "full" {
            client.ensure_ready(context)?;
        }
        call["for"] = json!(audience);
    }
    let exported = match client.call(call.clone()) {
        // The keys sign a statement for an audience, or the request for one, and open a list of serial numbers.
        Err(error) if error.code == ErrorCode::Locked || error.code == NodeError::NoAttestingKey.code() => {
            client.ensure_ready(context)?;
            client.call(call)?
        }
        exported => exported?,
    };
    let content = exported["content"].as_str().unwrap_or_default();
    context.save(&export.out, &decode_base64(content, "content")?)?;
    print_audience(context, &exported["made_for"]);
    Ok(0)
}

fn print_audience(context: &CliContext, audience: &Value) {
    match audience["id"].as_str() {
        None => {}
        Some("full") => context.print("terminal.written-for-full", &[]),
        Some("public") => context.print("terminal.written-for-public", &[]),
        Some(_) => {
            let name: LocalText = base::json::from_value(audience["name"].clone()).unwrap_or_default();
            let name = in_language(&name, context.language);
            context.print("terminal.written-for-party", &[("name", name)]);
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::{Arguments, Command};
    use clap::Parser as _;
    use serde_json::json;

    #[test]
    fn format_flags_apply_to_all_columns_or_one() {
        let line = "sealroad import a.csv --as shipments --decimal point --decimal weight=comma --date-order mdy --mode rail --overwrite";
        let Command::Import(import) = Arguments::parse_from(line.split(' ')).command else {
            panic!("not an import");
        };
        let options = import.options();
        assert_eq!(
            json!(options.formats),
            json!({ "numbers": "point", "weight": "comma", "dates": "mdy", "mode": "rail" })
        );
        assert_eq!((options.overwrite_all, options.hidden_rows), (Some(true), Some(false)));
    }
}
