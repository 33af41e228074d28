//! Makes the files of a recall: the spreadsheet of holders, the letters, the notice for consumers and the report.

use super::render::{RecallPapers, needs_spreadsheet};
use super::types::{RecallHolding, RecallPage, RecallPaper};
use super::wording::Wording;
use super::{holdings, page, untraced};
use crate::impact::impact_of_case;
use crate::impact::types::ImpactLine;
use base::convert::{decode_base64, in_language, parse_language};
use base::error::{ErrorCode, Result};
use base::i18n::{Language, translate};
use base::platform::file_name;
use base::replies::GeneratedFile;
use formats::list_file::{self, Cell, Sheet};
use goods::passport;
use goods::supply_chain::recalls::recall_cases;
use goods::supply_chain::recalls::recall_types::RecallScope;
use ledger::Subject;
use print::letterhead::Letterhead;
use print::picture::Picture;
use serde_json::json;
use std::collections::BTreeSet;
use systems::shared::goods::{LocalText, PartyRef, Quantity};
use trade::papers::letterhead;
use trade::papers::set::zip_files;
use workspace::open_ledger::Workspace;
use workspace::query::days::today;
use workspace::reads::Lookups;

/// The headings of the spreadsheet.
const COLUMNS: [&str; 15] = [
    "recall.held-by",
    "recall.country",
    "recall.where",
    "recall.article",
    "fields.product",
    "fields.lot",
    "fields.quantity",
    "paper.unit",
    "paper.recall.returned",
    "fields.shipment",
    "recall.orders",
    "recall.sent",
    "impact.stage.delivered",
    "recall.destination",
    "fields.serial",
];
/// Serial numbers of up to 60 characters that fit into one cell.
const SERIALS_PER_ROW: usize = 500;
/// Characters of a customer's name in the name of its letter.
const NAME_CHARS: usize = 40;

/// The rows of a line: one, and further ones with only the serial numbers that do not fit into it.
fn rows((name, country): (&LocalText, &str), line: &ImpactLine, language: Language) -> Vec<Vec<Cell>> {
    let text = |text: &str| Cell::Text(text.to_owned());
    let number =
        |quantity: &Quantity| Cell::Number(quantity.to_string().split(' ').next().unwrap_or_default().to_owned());
    let day = |day: Option<&String>| day.and_then(|day| day.parse().ok()).map_or(Cell::Empty, Cell::Day);
    let shipment = line.shipment.as_ref();
    let stage = json!(line.stage);
    let lot = if line.goods.lot.is_none() {
        translate(language, "after-sale.list.lot-unknown", &[])
    } else {
        line.goods.numbers()
    };
    let row = |(at, serials): (usize, &[String])| {
        // Quantities stand only in a line's first row, so that their columns add up.
        let once = |cell: Cell| if at == 0 { cell } else { Cell::Empty };
        vec![
            text(in_language(name, language)),
            text(country),
            text(&translate(
                language,
                &format!("impact.stage.{}", stage.as_str().unwrap_or_default()),
                &[],
            )),
            text(&line.goods.article),
            text(in_language(&line.goods.name, language)),
            text(&lot),
            once(number(&line.quantity)),
            text(&translate(language, &format!("units.{:?}", line.quantity.unit), &[])),
            once(number(&line.returned)),
            shipment.map_or(Cell::Empty, |one| text(&one.number)),
            shipment.map_or(Cell::Empty, |one| text(&one.orders.join(", "))),
            day(shipment.and_then(|one| one.day.as_ref())),
            day(shipment.and_then(|one| one.delivered.as_ref())),
            shipment.map_or(Cell::Empty, |one| text(in_language(&one.destination, language))),
            text(&serials.join(", ")),
        ]
    };
    if line.serials.is_empty() {
        return vec![row((0, &[]))];
    }
    line.serials.chunks(SERIALS_PER_ROW).enumerate().map(row).collect()
}

fn workbook(rows: Vec<Vec<Cell>>, language: Language) -> Result<Vec<u8>> {
    let sheet = Sheet {
        title: translate(language, "recall.title", &[]),
        headers: COLUMNS.map(|key| translate(language, key, &[])).into(),
        rows,
    };
    list_file::xlsx(&sheet).map_err(|error| ErrorCode::ProgramFault.with("what", error))
}

/// The spreadsheet of who has how much.
pub(crate) fn spreadsheet(
    workspace: &Workspace,
    scope: &RecallScope,
    id: Option<&str>,
    language: &str,
) -> Result<GeneratedFile> {
    let language = parse_language(language)?;
    let case = id.map_or(Ok(None), |id| recall_cases::find(workspace, id))?;
    let impact = impact_of_case(workspace, scope, case.as_ref())?;
    let mut all = Vec::new();
    for holder in impact.holders.iter().chain(impact.possible_holders.iter().flatten()) {
        let who = (&holder.name, holder.country.as_deref().unwrap_or_default());
        all.extend(holder.lines.iter().flat_map(|line| rows(who, line, language)));
    }
    let content = workbook(all, language)?;
    let name = file_name("recall", &today(workspace).to_string(), "xlsx");
    Ok(GeneratedFile::inline(name, &content))
}

fn papers<'a>(workspace: &Workspace, page: &'a RecallPage) -> Result<RecallPapers<'a>> {
    let gtin = |lookups: &Lookups, product: &Subject| {
        let state = lookups.value(workspace.confirmed_state(product))?;
        Some((product.clone(), state.product()?.gtin?.to_owned()))
    };
    // A picture that is missing or cannot be printed must not hold up a recall.
    let picture = |product: &Subject| {
        let content = passport::content::picture(workspace, Some(product)).ok()?;
        let picture = Picture::parse(decode_base64(&content, "").ok()?)?;
        picture.is_printable().then(|| (product.clone(), picture))
    };
    let untraced = untraced::lines(workspace, page)?;
    let lots = page.holdings.lots.iter();
    let goods = lots
        .map(|lot| &lot.goods)
        .chain(untraced.iter().map(|line| &line.goods));
    let products: BTreeSet<Subject> = goods.filter_map(|one| one.product.clone()).collect();
    Ok(RecallPapers {
        page,
        firm: trade::orders::letterhead::letterhead(workspace, &PartyRef::Party(workspace.party()), None)?,
        stationery: letterhead::stationery(workspace)?,
        pictures: products.iter().filter_map(picture).collect(),
        gtins: Lookups::run(|lookups| products.iter().filter_map(|product| gtin(lookups, product)).collect())?,
        time: workspace.clock.now(),
        untraced,
        evidence: None,
    })
}

/// A customer's letter, and the spreadsheet of its own goods if the letter refers to one.
fn letter(
    workspace: &Workspace,
    papers: &RecallPapers<'_>,
    customer: &RecallHolding,
    language: Option<Language>,
) -> Result<Vec<(String, Vec<u8>)>> {
    let language = language.map_or_else(|| parse_language(&customer.language), Ok)?;
    let to = match holdings::holder_ref(&customer.id) {
        Some(who) => trade::orders::letterhead::letterhead(workspace, &who, None)?,
        None => Letterhead {
            name: customer.name.clone(),
            ..Letterhead::default()
        },
    };
    let name: String = in_language(&customer.name, language).chars().take(NAME_CHARS).collect();
    let mut stem = format!("{}-{name}", papers.page.summary.number);
    let has_spreadsheet = customer.lines.iter().any(needs_spreadsheet);
    if has_spreadsheet {
        // Names may be alike, and the spreadsheet must not go out with another customer's letter.
        let before = papers
            .page
            .holdings
            .customers
            .iter()
            .take_while(|one| one.id != customer.id);
        stem = format!("{stem}-{}", before.count() + 1);
    }
    let named = |extension: &str| file_name("recall", &stem, extension);
    let mut files = vec![(named("pdf"), papers.letter(customer, &to, language)?)];
    if has_spreadsheet {
        let who = (&customer.name, customer.country.as_str());
        let all = customer.lines.iter().flat_map(|line| rows(who, line, language));
        files.push((named("xlsx"), workbook(all.collect(), language)?));
    }
    Ok(files)
}

/// The notice for consumers in each of these languages, as a PDF and as the text of an e-mail.
pub fn consumer_notices(
    workspace: &Workspace,
    page: &RecallPage,
    languages: &[String],
) -> Result<Vec<(String, Vec<u8>)>> {
    let papers = papers(workspace, page)?;
    let mut files = Vec::new();
    for language in languages {
        files.push((format!("notice-{language}.pdf"), papers.notice(Wording(language))?));
        files.push((
            format!("mail-{language}.txt"),
            papers.mail(Wording(language)).into_bytes(),
        ));
    }
    Ok(files)
}

fn archive(number: &str, files: Vec<(String, Vec<u8>)>) -> Result<(String, Vec<u8>)> {
    let content = zip_files(files).map_err(|error| ErrorCode::ProgramFault.with("what", error))?;
    Ok((file_name("recall-letters", number, "zip"), content))
}

/// One customer's letter: the PDF alone, or a ZIP file if a spreadsheet goes with it.
fn single_letter(
    workspace: &Workspace,
    papers: &RecallPapers<'_>,
    id: &str,
    language: Option<Language>,
) -> Result<(String, Vec<u8>)> {
    let customer = papers
        .page
        .holdings
        .customers
        .iter()
        .chain(papers.page.holdings.possible_customers())
        .find(|customer| customer.id == id);
    let customer = customer.ok_or_else(|| ErrorCode::RecallHolder.at("customer").with("value", id))?;
    match <[_; 1]>::try_from(letter(workspace, papers, customer, language)?) {
        Ok([only]) => Ok(only),
        Err(files) => archive(&papers.page.summary.number, files),
    }
}

/// A customer's letter with evidence embedded.
pub fn letter_with(workspace: &Workspace, id: &str, customer: &str, evidence: &[u8]) -> Result<GeneratedFile> {
    let page = page::read(workspace, id)?;
    let papers = RecallPapers {
        evidence: Some(evidence),
        ..papers(workspace, &page)?
    };
    let (name, content) = single_letter(workspace, &papers, customer, None)?;
    Ok(GeneratedFile::inline(name, &content))
}

/// A paper of one of our recalls. Without a language, letters are in their customers' and the others in English.
pub(crate) fn paper(
    workspace: &Workspace,
    id: &str,
    paper: RecallPaper,
    (customer, language): (Option<&str>, Option<&str>),
) -> Result<GeneratedFile> {
    let language = language.map(parse_language).transpose()?;
    let page = page::read(workspace, &recall_cases::require(workspace, id)?.details.id)?;
    let papers = papers(workspace, &page)?;
    let number = &page.summary.number;
    // A firm that got the product from an unknown lot may hold the goods, so it gets a letter too.
    let customers = Vec::from_iter(page.holdings.customers.iter().chain(page.holdings.possible_customers()));
    let chosen = language.unwrap_or_default();
    let named = |kind: &str| file_name(kind, &format!("{number}-{}", chosen.tag()), "pdf");
    let (name, content) = match (paper, customer) {
        (RecallPaper::Notice, _) => (named("recall-notice"), papers.notice(Wording(chosen.tag()))?),
        (RecallPaper::Report, _) => (named("recall-report"), papers.report(chosen)?),
        (RecallPaper::Letters, Some(id)) => single_letter(workspace, &papers, id, language)?,
        (RecallPaper::Letters, None) if customers.is_empty() => {
            return Err(ErrorCode::RecallNoCustomer.into());
        }
        (RecallPaper::Letters, None) => {
            let mut files = Vec::new();
            for customer in customers {
                files.extend(letter(workspace, &papers, customer, language)?);
            }
            archive(number, files)?
        }
    };
    Ok(GeneratedFile::inline(name, &content))
}
