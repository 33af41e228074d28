//! `sealroad customs check | form | tariff` and `sealroad ceb export`: checks trade documents before filing, looks up
//! tariff codes, and writes the form and the messages for China Customs.

use super::filings;
use crate::admin::maintenance;
use crate::alliance::governance::{list_field, text_field};
use crate::output::{errln, outln};
use crate::{CliContext, file_error, print_json, read_file};
use app::{Result, UserError};
use base::convert::{decode_base64, in_language};
use clap::{Args, Subcommand};
use customs::data_sets::CustomsFiles;
use customs::data_sets::types::DataElement;
use customs::filings::types::FilingData;
use customs::filings::{element_label, read_pack};
use customs::messages::error::FormatError;
use customs::packs::Packs;
use customs::trade_documents::TradeDocuments;
use customs::{checks, checks::Finding};
use formats::tariff;
use serde::Serialize;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};

/// Maximum number of tariff lines shown.
const MAX_TARIFF_LINES: usize = 20;

/// Customs subcommands.
#[derive(Debug, Subcommand)]
pub(crate) enum CustomsCommand {
    /// Check customs documents for inconsistencies: exit 0 none, 1 some, 2 unreadable.
    Check {
        /// Files, of one consignment or many; or a declaration on the ledger: `filing:did:key:…:NUMBER`.
        #[arg(required = true, value_name = "FILE|ID")]
        papers: Vec<PathBuf>,
        /// Print JSON.
        #[arg(long)]
        json: bool,
        /// Also list the data elements that a declaration to the EU lacks.
        #[arg(long)]
        complete: bool,
        /// Check files with this rule pack instead of the built-in one.
        #[arg(long, value_name = "FILE")]
        rules: Option<PathBuf>,
    },
    /// Write a declaration to the EU as XML (British or Danish layout) or a sheet, or its entry summary data.
    Data(filings::DataArgs),
    /// Read the receipts of China's system: exit 0 all matched, 1 not, 2 unreadable.
    Receipts(filings::ReceiptsArgs),
    /// Show the date of the rule pack, write it to a file, or replace it.
    Rules(filings::RulesArgs),
    /// Show the date of the duty rates, write them to a sheet, or replace them.
    Rates(filings::RulesArgs),
    /// Write the draft of China's export declaration, for a shipment or a filing.
    Form {
        /// `shipment:did:key:…:NUMBER` or `filing:did:key:…:NUMBER`.
        id: String,
        /// File to write: a sheet for the broker if it ends in `.xlsx`, otherwise a PDF.
        #[arg(long, value_name = "FILE")]
        out: PathBuf,
    },
    /// Find a tariff code by product name, or look up a code: exit 0 found, 1 not.
    Tariff {
        /// The name of the goods, in English, Chinese or German; or the beginning of a number.
        #[arg(required = true)]
        words: Vec<String>,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
}

/// Subcommands for documents in the format of China Customs.
#[derive(Debug, Subcommand)]
pub(crate) enum CebCommand {
    /// Write order, waybill and declaration of a filing for the customs client, which signs them: exit 0 all, 1 something is missing.
    Export(CebExportArgs),
}

/// `sealroad ceb export`.
#[derive(Debug, Args)]
pub(crate) struct CebExportArgs {
    /// The declaration: `filing:did:key:…:NUMBER`.
    id: String,
    /// Folder to write to.
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
    /// Details that only the customs client needs: offices, port, codes. Defaults to those used last.
    #[arg(long, value_name = "FILE")]
    particulars: Option<PathBuf>,
}

/// A finding, in the stable format that scripts rely on.
#[derive(Serialize)]
struct FindingOutput {
    check: String,
    field: String,
    records: Vec<String>,
    reason: String,
    /// The consignment's order or declaration number; for a format error, the file name.
    of: String,
}

/// Runs a customs subcommand.
pub(crate) fn run(context: &CliContext, command: &CustomsCommand) -> Result<u8> {
    match command {
        CustomsCommand::Check {
            papers: documents,
            json,
            complete,
            rules,
        } => check(context, documents, *json, *complete, rules.as_deref()),
        CustomsCommand::Data(args) => filings::write_data(context, args),
        CustomsCommand::Receipts(args) => filings::run_receipts(context, args),
        CustomsCommand::Rules(args) => filings::run_rules(context, "pack", args),
        CustomsCommand::Rates(args) => filings::run_rules(context, "rates", args),
        CustomsCommand::Form { id, out } => write_form(context, id, out),
        CustomsCommand::Tariff { words: query, json } => look_up_tariff(context, &query.join(" "), *json),
    }
}

fn check(
    context: &CliContext,
    documents: &[PathBuf],
    as_json: bool,
    complete: bool,
    rules: Option<&Path>,
) -> Result<u8> {
    let filing = match documents {
        [one] => one.to_str().filter(|id| id.starts_with("filing:")),
        _ => None,
    };
    let findings = match filing {
        Some(id) => check_filing(context, id, complete)?,
        None => check_files(context, documents, complete, rules)?,
    };
    if as_json {
        print_json(&json!({ "findings": findings }))?;
    } else {
        for found in &findings {
            outln!("{}  {}: {}", found.of, found.field, found.reason);
        }
        if findings.is_empty() {
            context.print("terminal.customs-clean", &[]);
        }
    }
    Ok(u8::from(!findings.is_empty()))
}

/// The inconsistencies between a declaration and the ledger, as the officer's screen shows them.
fn check_filing(context: &CliContext, id: &str, complete: bool) -> Result<Vec<FindingOutput>> {
    let (client, _copy) = maintenance::open_existing(context)?;
    let cases: Vec<Value> = client.call_as(json!({ "call": "customs-check", "typed": null, "filing": id }))?;
    let findings = cases.iter().flat_map(|case| list_field(case, "findings"));
    let found = findings.map(|finding| FindingOutput {
        check: text_field(finding, "check"),
        field: text_field(finding, "field"),
        records: list_field(finding, "records")
            .filter_map(Value::as_str)
            .map(str::to_owned)
            .collect(),
        reason: text_field(&finding["reason"], context.language.tag()),
        of: id.to_owned(),
    });
    let mut found: Vec<FindingOutput> = found.collect();
    let regime = cases
        .first()
        .map(|case| text_field(&case["file"]["papers"]["declaration"], "regime"));
    if complete && regime.is_some_and(|regime| regime.starts_with("eu")) {
        let data: FilingData = client.call_as(json!({ "call": "filing-data", "filing": id }))?;
        found.extend(
            data.elements
                .iter()
                .filter_map(|element| gap_finding(context, id, element)),
        );
    }
    Ok(found)
}

/// A finding for a data element that is missing or malformed.
fn gap_finding(context: &CliContext, of: &str, element: &DataElement) -> Option<FindingOutput> {
    let message = element.problem.as_ref()?.message(context.language);
    Some(FindingOutput {
        check: "form".to_owned(),
        field: match element.item {
            Some(item) => format!("items.{}.{}", item.saturating_sub(1), element.name),
            None => format!("elements.{}", element.name),
        },
        records: Vec::new(),
        reason: format!("{}: {message}", element_label(element, context.language)),
        of: of.to_owned(),
    })
}

fn check_files(
    context: &CliContext,
    paths: &[PathBuf],
    complete: bool,
    rules: Option<&Path>,
) -> Result<Vec<FindingOutput>> {
    let own = rules.map(|path| read_pack(&read_file(path)?)).transpose()?;
    let packs = own.as_ref().unwrap_or(Packs::bundled());
    let files = paths
        .iter()
        .map(|path| Ok((path.display().to_string(), read_file(path)?)));
    let files = files.collect::<Result<Vec<(String, Vec<u8>)>>>()?;
    let named: Vec<(&str, &[u8])> = files
        .iter()
        .map(|(name, bytes)| (name.as_str(), bytes.as_slice()))
        .collect();
    let read = CustomsFiles::read(&named)?;
    let mut found = Vec::new();
    if complete {
        let gaps = read.gaps(packs);
        found.extend(
            gaps.iter()
                .filter_map(|(file, element)| gap_finding(context, file, element)),
        );
    }
    let reading = read.parsed;
    for documents in &reading.consignments {
        let findings = checks::check_with_packs(documents, packs).into_iter();
        found.extend(findings.map(|finding| contradiction_finding(context, documents, finding)));
    }
    for deviation in reading.deviations {
        if deviation.rule == "format.reply" {
            // A customs reply has nothing to compare, which is not a defect of the file.
            errln!("{}", UserError::from(deviation).message(context.language));
        } else {
            found.push(format_finding(context, deviation));
        }
    }
    Ok(found)
}

fn contradiction_finding(context: &CliContext, documents: &TradeDocuments, finding: Finding) -> FindingOutput {
    let declared = documents.declaration.as_ref();
    let declared = declared.and_then(|declaration| declaration.order.as_ref().or(declaration.number.as_ref()));
    let ordered = || documents.orders.first().and_then(|order| order.number.as_ref());
    let carried = || documents.waybill.as_ref().and_then(|waybill| waybill.number.as_ref());
    FindingOutput {
        check: finding.check.to_owned(),
        records: finding.records.iter().map(ToString::to_string).collect(),
        reason: in_language(&finding.reason, context.language).to_owned(),
        of: declared.or_else(ordered).or_else(carried).cloned().unwrap_or_default(),
        field: finding.field,
    }
}

/// A finding for a file that customs would reject as malformed.
fn format_finding(context: &CliContext, deviation: FormatError) -> FindingOutput {
    let error = UserError::from(deviation);
    FindingOutput {
        check: "form".to_owned(),
        field: error.field.clone().unwrap_or_default(),
        records: Vec::new(),
        reason: error.message(context.language),
        of: error.values.get("file").cloned().unwrap_or_default(),
    }
}

fn write_form(context: &CliContext, id: &str, out: &Path) -> Result<u8> {
    let is_sheet = out
        .extension()
        .is_some_and(|ending| ending.eq_ignore_ascii_case("xlsx"));
    let format = if is_sheet { "xlsx" } else { "pdf" };
    let (client, _copy) = maintenance::open_existing(context)?;
    let file = client.call(json!({ "call": "declaration-file", "subject": id, "input": null, "format": format }))?;
    context.save(out, &decode_base64(&text_field(&file, "content"), "content")?)?;
    Ok(0)
}

fn look_up_tariff(context: &CliContext, query: &str, as_json: bool) -> Result<u8> {
    let lines = tariff::search(query, context.language, MAX_TARIFF_LINES);
    if as_json {
        print_json(&lines)?;
    } else {
        for line in &lines {
            let heading = in_language(&line.heading, context.language);
            let inside = line.subheading.as_ref();
            let inside = inside.map(|name| format!(": {}", in_language(name, context.language)));
            outln!("{}  {heading}{}", line.code, inside.unwrap_or_default());
        }
        if lines.is_empty() {
            context.print("terminal.tariff-none", &[]);
        }
    }
    Ok(u8::from(lines.is_empty()))
}

/// Runs `sealroad ceb export`.
pub(crate) fn run_ceb(context: &CliContext, command: &CebCommand) -> Result<u8> {
    let CebCommand::Export(export) = command;
    let provided = export.particulars.as_deref().map(read_particulars).transpose()?;
    let (client, _copy) = maintenance::open_existing(context)?;
    let call = json!({ "call": "ceb-export", "filing": export.id, "particulars": provided });
    let exported = client.call(call)?;
    std::fs::create_dir_all(&export.out).map_err(|error| UserError::file(&export.out, &error))?;
    let put = |name: &str, content: &[u8]| context.save(&export.out.join(name), content);
    for file in list_field(&exported, "files") {
        put(
            &text_field(file, "name"),
            &decode_base64(&text_field(file, "content"), "content")?,
        )?;
    }
    let mut problems = list_field(&exported, "problems").peekable();
    if problems.peek().is_none() {
        return Ok(0);
    }
    for problem in problems {
        let problem: UserError = base::json::from_value(problem.clone()).map_err(UserError::bad_reply)?;
        let field = problem.field.as_deref().unwrap_or_default();
        errln!("{field}: {}", problem.message(context.language));
    }
    if provided.is_none() {
        // Write a template prefilled with the known values.
        let known = serde_json::to_vec_pretty(&exported.get("particulars")).map_err(UserError::bad_reply)?;
        put("particulars.json", &known)?;
        context.eprint("terminal.ceb-particulars", &[]);
    }
    Ok(1)
}

fn read_particulars(path: &Path) -> Result<Value> {
    serde_json::from_slice(&read_file(path)?).map_err(|error| file_error(path.display(), error))
}
