//! `sealroad recall`: lists what a recall reaches, or signs the recall and writes its letters.

use super::trace::{quantity_text, resolve, resolve_goods};
use crate::admin::maintenance;
use crate::client::Client;
use crate::output::outln;
use crate::{CliContext, print_output};
use app::{ErrorCode, Result, UserError};
use base::convert::{decode_base64, in_language};
use base::files::write_file;
use clap::Args;
use goods::supply_chain::recalls::recall_types::RecallScope;
use parcels::after_sale::types::ParcelRecall;
use recall::cases::types::{RecallPage, RecallTemplate};
use recall::impact::types::{ImpactGap, ImpactHolder, RecallImpact};
use serde_json::{Value, json};
use std::path::{Path, PathBuf};

/// The codes of the call `recall-templates`.
const RISKS: [&str; 8] = [
    "shock",
    "fire",
    "chemical",
    "choking",
    "contamination",
    "injury",
    "requirements",
    "quality",
];

/// Arguments of `recall`.
#[derive(Debug, Args)]
pub(crate) struct RecallArgs {
    /// The faulty products, lots or items: subjects, numbers or labels.
    #[arg(value_name = "SUBJECT", required_unless_present_any = ["supplier", "site", "from", "to", "case"])]
    subjects: Vec<String>,
    /// Only goods made or delivered by this firm: its name, number or identifier.
    #[arg(long, value_name = "FIRM")]
    supplier: Option<String>,
    /// Only goods made at this place: its name, UN/LOCODE or GLN.
    #[arg(long, value_name = "PLACE")]
    site: Option<String>,
    /// Only goods made on or after this day.
    #[arg(long, value_name = "YYYY-MM-DD")]
    from: Option<String>,
    /// Only goods made on or before this day.
    #[arg(long, value_name = "YYYY-MM-DD")]
    to: Option<String>,
    /// The days are those on which we received the goods.
    #[arg(long)]
    received: bool,
    /// List the affected lots and their holders, and sign nothing.
    #[arg(long, conflicts_with_all = ["risk", "letters"])]
    dry_run: bool,
    /// Show a recall that is signed already, by its number, and write its files again.
    #[arg(long, value_name = "NUMBER")]
    #[arg(conflicts_with_all = ["subjects", "supplier", "site", "from", "to", "received", "dry_run", "risk"])]
    case: Option<String>,
    /// Sign that a lot which the recall asks about holds its goods: its number or subject.
    #[arg(long, value_name = "LOT", requires = "case")]
    include: Vec<String>,
    /// Sign that such a lot is not the same, so that it is picked again.
    #[arg(long, value_name = "LOT", requires = "case")]
    exclude: Vec<String>,
    /// Take back an exclusion.
    #[arg(long, value_name = "LOT", requires = "case")]
    ask_again: Vec<String>,
    /// The risk, which sets the hazard and standard texts in three languages.
    #[arg(long, value_parser = RISKS, required_unless_present_any = ["dry_run", "case"])]
    risk: Option<String>,
    /// Your own reason instead of the standard one. It becomes public.
    #[arg(long, value_name = "TEXT", requires = "risk")]
    reason: Option<String>,
    /// Your own instructions for holders instead of the standard ones. They become public.
    #[arg(long, value_name = "TEXT", requires = "risk")]
    instruction: Option<String>,
    /// A free telephone number or a web address for questions.
    #[arg(long, value_name = "TEXT", requires = "risk")]
    contact: Option<String>,
    /// Write a letter for each customer into this ZIP file.
    #[arg(long, value_name = "FILE.zip")]
    letters: Option<PathBuf>,
    /// Write the mailing list of your shops' consumers and their notices into this ZIP file.
    #[arg(long, value_name = "FILE.zip", conflicts_with = "dry_run")]
    consumers: Option<PathBuf>,
    /// Write who has how much to this workbook.
    #[arg(long, value_name = "FILE.xlsx")]
    list: Option<PathBuf>,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

impl RecallArgs {
    fn scope(&self, context: &CliContext, client: &Client) -> Result<RecallScope> {
        let goods = |text: &String| resolve_goods(context, client, text, &["lot", "item", "product"]);
        let supplier = self.supplier.as_ref();
        let supplier = supplier.map(|text| resolve(client, text, &["partner", "party"]));
        Ok(RecallScope {
            subjects: self.subjects.iter().map(goods).collect::<Result<Vec<_>>>()?.concat(),
            supplier: supplier.transpose()?,
            site: self.site.clone(),
            from: self.from.clone(),
            to: self.to.clone(),
            received: self.received.then_some(true),
        })
    }
}

/// The subjects of the gaps that these numbers or subjects name.
fn asked_lots(gaps: &[ImpactGap], texts: &[String]) -> Result<Vec<String>> {
    let mut lots = Vec::new();
    for text in texts {
        let named = Vec::from_iter(gaps.iter().filter(|gap| gap.number == *text || gap.subject == *text));
        if named.is_empty() {
            return Err(ErrorCode::UnknownSubject.at("lot").with("value", text));
        }
        lots.extend(named.into_iter().map(|gap| gap.subject.clone()));
    }
    Ok(lots)
}

/// Signs the answers to the questions of a recall, if any are given, and reads it.
fn answer_and_read(client: &Client, id: &str, args: &RecallArgs) -> Result<RecallPage> {
    let read = json!({ "call": "recall-case", "id": id });
    let page: RecallPage = client.call_as(read.clone())?;
    if args.include.is_empty() && args.exclude.is_empty() && args.ask_again.is_empty() {
        return Ok(page);
    }
    let gaps = [page.holdings.gaps, page.holdings.excluded].concat();
    let included = asked_lots(&gaps, &args.include)?;
    let answers = [
        (asked_lots(&gaps, &args.exclude)?, true),
        (asked_lots(&gaps, &args.ask_again)?, false),
    ];
    for (lots, excluded) in answers.iter().filter(|(lots, _)| !lots.is_empty()) {
        client.call(json!({ "call": "recall-exclude", "id": id, "lots": lots, "excluded": excluded }))?;
    }
    if !included.is_empty() {
        let prepared = client.call(json!({ "call": "recall-extend", "id": id, "subjects": included }))?;
        client.call(json!({ "call": "sign", "review": prepared["review"]["review"], "draft": null }))?;
    }
    client.call_as(read)
}

/// Runs the command.
pub(crate) fn run(context: &CliContext, args: &RecallArgs) -> Result<u8> {
    let (client, _copy) = if args.dry_run {
        maintenance::open_existing(context)?
    } else {
        (Client::open_unlocked(context)?, None)
    };
    let read_case = |id: &Value| -> Result<RecallPage> { client.call_as(json!({ "call": "recall-case", "id": id })) };
    let known = args
        .case
        .as_ref()
        .map(|number| answer_and_read(&client, number, args))
        .transpose()?;
    let scope = match &known {
        Some(page) => page.scope.clone(),
        None => args.scope(context, &client)?,
    };
    let mut impact: RecallImpact = client.call_as(json!({ "call": "recall-impact", "scope": scope }))?;
    if let Some(page) = &known {
        impact.gaps.clone_from(&page.holdings.gaps);
        impact.possible_holders.clone_from(&page.holdings.possible_holders);
    }
    if let Some(path) = &args.list {
        let id = known.as_ref().map(|page| &page.summary.id);
        let call = json!({ "call": "recall-list", "scope": scope, "id": id, "language": context.language.tag() });
        save(&client, call, path)?;
    }
    if args.dry_run {
        return print_output(&impact, args.json, |impact| print_impact(context, impact));
    }
    args.letters.as_deref().map(require_file_path).transpose()?;
    args.consumers.as_deref().map(require_file_path).transpose()?;
    let page = match known {
        Some(page) => page,
        None => {
            let terms = terms(context, &client, args)?;
            if terms["hazard"] != "quality" && terms["contact"] == "" {
                context.eprint("recall.contact-missing", &[]);
            }
            let prepared = client.call(json!({ "call": "recall-review", "scope": scope, "terms": terms }))?;
            client.call(json!({ "call": "sign", "review": prepared["review"]["review"], "draft": null }))?;
            if prepared["id"].is_null() {
                context.eprint("recall.without-case", &[]);
                return print_output(&impact, args.json, |impact| print_impact(context, impact));
            }
            read_case(&prepared["id"])?
        }
    };
    // Printed first, so that a file that cannot be written does not hide that the recall is signed.
    let code = print_output(&page, args.json, |page| {
        print_impact(context, &impact);
        if args.case.is_none() {
            context.print("recall.signed", &[("number", &page.summary.number)]);
        }
    })?;
    let has_letters = !page.holdings.customers.is_empty() || page.holdings.possible_customers().next().is_some();
    match &args.letters {
        Some(_) if !has_letters => context.eprint("errors.recall.no-customer", &[]),
        Some(path) => {
            let call = json!({ "call": "recall-paper", "id": page.summary.id, "paper": "letters" });
            save(&client, call, path)?;
        }
        None => {}
    }
    reach_consumers(context, &client, &page, args)?;
    Ok(code)
}

/// Says which consumers are affected, and saves their mailing list if that is asked for.
fn reach_consumers(context: &CliContext, client: &Client, page: &RecallPage, args: &RecallArgs) -> Result<()> {
    let id = &page.summary.id;
    if args.consumers.is_none() && (args.json || args.case.is_some()) {
        return Ok(());
    }
    let reached: ParcelRecall = client.call_as(json!({ "call": "parcels-recall", "id": id }))?;
    let counts = [
        ("after-sale.mailing-why", reached.orders),
        ("after-sale.mailing-untraced", reached.untraced),
        ("after-sale.mailing-no-email", reached.without_email),
        ("after-sale.mailing-erased", reached.erased),
    ];
    for (code, orders) in counts.into_iter().filter(|(_, orders)| *orders > 0) {
        context.eprint(
            code,
            &[
                ("orders", &orders.to_string()),
                ("languages", &reached.languages.join(", ")),
            ],
        );
    }
    if !reached.in_english.is_empty() {
        context.eprint(
            "after-sale.mailing-english",
            &[("countries", &reached.in_english.join(", "))],
        );
    }
    if !reached.untranslated.is_empty() {
        context.eprint(
            "after-sale.mailing-untranslated",
            &[("languages", &reached.untranslated.join(", "))],
        );
    }
    let call = json!({ "call": "parcels-recall-mailing", "id": id, "language": context.language.tag() });
    match (&args.consumers, reached.orders) {
        (None, 0) => {}
        (None, _) => context.eprint("after-sale.mailing-command", &[("number", &page.summary.number)]),
        (Some(_), 0) => context.eprint("errors.recall.no-customer", &[]),
        (Some(path), _) => save(client, call, path)?,
    }
    Ok(())
}

/// Refuses a mistyped path before anything is signed.
fn require_file_path(path: &Path) -> Result<()> {
    if path.is_dir() {
        return Err(UserError::file(path, &std::io::ErrorKind::IsADirectory.into()));
    }
    match path
        .parent()
        .filter(|folder| !folder.as_os_str().is_empty() && !folder.is_dir())
    {
        Some(folder) => Err(UserError::file(folder, &std::io::ErrorKind::NotFound.into())),
        None => Ok(()),
    }
}

fn save(client: &Client, call: Value, path: &Path) -> Result<()> {
    let file = client.call(call)?;
    write_file(
        path,
        &decode_base64(file["content"].as_str().unwrap_or_default(), "content")?,
    )
}

/// The standard terms of the risk, with the user's own texts in the CLI's language.
fn terms(context: &CliContext, client: &Client, args: &RecallArgs) -> Result<Value> {
    let templates: Vec<RecallTemplate> = client.call_as(json!({ "call": "recall-templates" }))?;
    let template = templates.into_iter().find(|one| Some(&one.risk) == args.risk.as_ref());
    let mut terms = json!(template.ok_or_else(|| ErrorCode::UnknownChoice.at("risk"))?.terms);
    for (name, text) in [("reason", &args.reason), ("instruction", &args.instruction)] {
        if let Some(text) = text {
            terms[name] = json!({ context.language.tag(): text });
        }
    }
    if let Some(contact) = &args.contact {
        terms["contact"] = json!(contact);
    }
    Ok(terms)
}

/// The message of a variant that is serialised as a code.
fn label(context: &CliContext, prefix: &str, code: impl serde::Serialize, values: &[(&str, &str)]) -> String {
    context.translate(
        &format!("{prefix}.{}", json!(code).as_str().unwrap_or_default()),
        values,
    )
}

fn print_impact(context: &CliContext, impact: &RecallImpact) {
    if impact.lots.is_empty() {
        context.print("impact.nothing", &[]);
    }
    for lot in &impact.lots {
        let tier = lot.tier.to_string();
        let quantity = quantity_text(context, &lot.quantity);
        let name = in_language(&lot.goods.name, context.language);
        let values = [
            ("tier", tier.as_str()),
            ("number", lot.goods.number.as_str()),
            ("name", name),
            ("quantity", quantity.as_str()),
        ];
        context.print("impact.lot-line", &values);
    }
    impact.holders.iter().for_each(|holder| print_holder(context, holder));
    if let Some(holders) = &impact.possible_holders {
        outln!("\n{}", context.translate("unknown-lots.possible-holders", &[]));
        holders.iter().for_each(|holder| print_holder(context, holder));
    }
    for gap in &impact.gaps {
        outln!(
            "\n{}",
            label(context, "impact.gap", gap.code, &[("number", &gap.number)])
        );
    }
    if impact.unconfirmed {
        context.print("impact.unconfirmed", &[]);
    }
}

fn print_holder(context: &CliContext, holder: &ImpactHolder) {
    let country = holder.country.as_deref().unwrap_or_default();
    outln!("\n{}  {country}", in_language(&holder.name, context.language));
    for line in holder.lines.iter().filter(|line| line.quantity.value > 0) {
        let shipment = line.shipment.as_ref().map(|one| {
            let day = one.delivered.as_ref().or(one.day.as_ref());
            format!("  {}  {}", one.number, day.map_or("", String::as_str))
        });
        outln!(
            "  {}  {}  {}  {}{}",
            line.goods.number,
            in_language(&line.goods.name, context.language),
            quantity_text(context, &line.quantity),
            label(context, "impact.stage", line.stage, &[]),
            shipment.unwrap_or_default()
        );
    }
}
