//! Checks a declaration to the EU for completeness and exports it, and loads the user's rule pack and duty rates.
//!
//! A data set is the list of data elements that EU law asks for: H7 for low-value consignments, H1 for other imports,
//! and ENS for the entry summary declaration that precedes the goods' arrival. An item is a line of goods. The rule
//! pack holds legal rules as data. The XML follows the WCO's model, as Britain or Denmark (DMS) uses it.

pub mod calls;
pub mod duty_rates;
mod pack;
pub mod types;

pub use pack::read_pack;

use crate::cases::filings::find_filing;
use crate::cases::types::{CustomsRules, FilingInput};
use crate::cases::{import_form, rule_files};
use crate::data_sets::elements::{Column, numbered};
use crate::data_sets::review::{danish_problems, review};
use crate::data_sets::types::DataElement;
use crate::data_sets::wco::{british, danish};
use crate::messages::eu::Declaration;
use crate::packs::Packs;
use base::convert::{decode_base64, parse_language};
use base::error::{ErrorCode, Result, UserError};
use base::i18n::{Language, translate};
use base::replies::GeneratedFile;
use formats::day::Day;
use formats::decimal::Decimal;
use formats::list_file::{Cell, Sheet, xlsx};
use ledger::Subject;
use serde_json::{Value, json};
use types::{CustomsRulesPart, FilingData, FilingFormat};
use workspace::open_ledger::Workspace;

/// The elements in the currency of the invoice.
const AMOUNTS: [&str; 4] = ["goods", "freight", "customs_value", "total"];

/// Compares a declaration to the EU, typed or filed, with its data set and that of the entry summary declaration.
pub(crate) fn data(workspace: &Workspace, typed: Option<&FilingInput>, filing: Option<&Subject>) -> Result<FilingData> {
    let declaration = match (typed, filing) {
        (Some(input), _) => import_form::typed_elements(workspace, input)?,
        (None, Some(filing)) => import_form::filed_elements(workspace, &find_filing(workspace, filing)?)?,
        (None, None) => return Err(ErrorCode::BadSubject.at("subject").with("value", "")),
    };
    let packs = rule_files::packs(workspace)?;
    let listed = |column: Column| {
        let mut all = review(&declaration, column, &packs);
        // The header is listed in full, but of the items, which may be many, only what is wrong.
        all.retain(|element| element.item.is_none() || element.problem.is_some());
        all
    };
    Ok(FilingData {
        data_set: declaration.data_set,
        elements: listed(declaration.data_set.into()),
        summary: listed(Column::Ens),
    })
}

/// The name of an element in words, with its item.
#[must_use]
pub fn element_label(element: &DataElement, language: Language) -> String {
    let name = translate(language, &format!("filings.elements.{}", element.name), &[]);
    match element.item {
        Some(item) => translate(
            language,
            "filings.of-item",
            &[("item", &item.to_string()), ("name", &name)],
        ),
        None => name,
    }
}

/// A file of a filing.
pub(crate) fn file(
    workspace: &Workspace,
    filing: &Subject,
    format: FilingFormat,
    language: &str,
) -> Result<GeneratedFile> {
    let view = find_filing(workspace, filing)?;
    let language = parse_language(language)?;
    let declaration = import_form::filed_elements(workspace, &view)?;
    let packs = rule_files::packs(workspace)?;
    let all = |column: Column| review(&declaration, column, &packs);
    let (ending, content) = match format {
        FilingFormat::Wco => (".xml", xml_file(&declaration, format, &packs, language)?),
        FilingFormat::Dms => ("-DMS.xml", xml_file(&declaration, format, &packs, language)?),
        FilingFormat::Sheet => (".xlsx", element_sheet(&all(declaration.data_set.into()), language)?),
        FilingFormat::EnsSheet => ("-ENS.xlsx", element_sheet(&all(Column::Ens), language)?),
        FilingFormat::Ens => ("-ENS.json", pretty(&entry_summary(&all(Column::Ens)))?),
    };
    Ok(GeneratedFile::inline(format!("{}{ending}", view.number), &content))
}

/// The XML in Denmark's profile, or else in the British layout.
fn xml_file(declaration: &Declaration, format: FilingFormat, packs: &Packs, language: Language) -> Result<Vec<u8>> {
    Ok(CheckedXml::new(declaration, format, packs, language)?.write())
}

/// A declaration that has passed the checks for an XML file. A preview runs the checks without writing the file.
pub struct CheckedXml<'a> {
    declaration: &'a Declaration,
    format: FilingFormat,
}

impl<'a> CheckedXml<'a> {
    /// A malformed value blocks both layouts. Gaps block only where Denmark's schemas would refuse the file, since a
    /// broker may fill the others.
    pub fn new(declaration: &'a Declaration, format: FilingFormat, packs: &Packs, language: Language) -> Result<Self> {
        let is_danish = format == FilingFormat::Dms;
        let found = if is_danish {
            danish_problems(declaration, packs)
        } else {
            review(declaration, declaration.data_set.into(), packs)
        };
        // An element with a problem is malformed if it has a value, and a gap if it has none.
        let mut stated = found.iter().filter(|element| !element.value.is_empty());
        if let Some((wrong, problem)) = stated.find_map(|element| Some((element, element.problem.as_ref()?))) {
            let error = ErrorCode::FilingsMalformed.with("element", element_label(wrong, language));
            return Err(error.with("why", problem.http_message(language)));
        }
        if is_danish && !found.is_empty() {
            let names: Vec<String> = found.iter().map(|gap| element_label(gap, language)).collect();
            return Err(ErrorCode::FilingsDanishGaps.with("what", names.join("; ")));
        }
        Ok(Self { declaration, format })
    }

    #[must_use]
    pub fn write(&self) -> Vec<u8> {
        let write = if self.format == FilingFormat::Dms {
            danish::write
        } else {
            british::write
        };
        write(&numbered(self.declaration)).into_bytes()
    }
}

fn pretty(value: &impl serde::Serialize) -> Result<Vec<u8>> {
    serde_json::to_vec_pretty(value).map_err(UserError::bad_reply)
}

/// The JSON of the entry summary declaration (ENS). `all` lists the header's elements first, then those of each item.
fn entry_summary(all: &[DataElement]) -> Value {
    let listed = |elements: &[DataElement]| -> Vec<Value> {
        let known = elements.iter().filter(|element| !element.value.is_empty());
        known
            .map(|element| json!({ "element": element.number, "name": element.name, "value": element.value }))
            .collect()
    };
    let problem = |element: &DataElement| {
        let problem = element.problem.as_ref()?;
        Some(json!({ "item": element.item, "name": element.name, "code": problem.code }))
    };
    let mut parts = all.chunk_by(|element, next| element.item == next.item).map(listed);
    let header = parts.next();
    json!({
        // The level of one consignor's goods, as opposed to the carrier's whole load.
        "entry_summary": "house",
        "elements": header,
        "items": parts.collect::<Vec<_>>(),
        "problems": all.iter().filter_map(problem).collect::<Vec<_>>(),
    })
}

fn workbook(title: &str, columns: &[&str], rows: Vec<Vec<Cell>>, language: Language) -> Result<Vec<u8>> {
    let header = |name: &&str| translate(language, &format!("filings.columns.{name}"), &[]);
    let sheet = Sheet {
        title: translate(language, title, &[]),
        headers: columns.iter().map(header).collect(),
        rows,
    };
    xlsx(&sheet).map_err(UserError::bad_reply)
}

/// A workbook of the elements that are required or filled in, each with its problem.
fn element_sheet(all: &[DataElement], language: Language) -> Result<Vec<u8>> {
    let currency = all
        .iter()
        .find(|element| element.name == "currency")
        .map_or("", |element| &element.value);
    let row = |element: &DataElement| {
        let is_amount = !element.value.is_empty() && AMOUNTS.contains(&element.name.as_str());
        // Tells the reader whether the element's number was compared with a national guide or customs software.
        let basis = if element.compared {
            "filings.compared"
        } else {
            "filings.unchecked"
        };
        let cells = [
            element_label(element, language),
            element.number.clone(),
            if is_amount {
                format!("{} {currency}", element.value)
            } else {
                element.value.clone()
            },
            element
                .problem
                .as_ref()
                .map(|problem| problem.message(language))
                .unwrap_or_default(),
            translate(language, basis, &[]),
        ];
        Vec::from(cells.map(Cell::Text))
    };
    let shown = all
        .iter()
        .filter(|element| element.required || !element.value.is_empty());
    let columns = ["element", "number", "value", "problem", "annex"];
    workbook("filings.data", &columns, shown.map(row).collect(), language)
}

/// Replaces the rule pack or the duty rates by a file; without one, restores what is built in.
pub(crate) fn change_rules(workspace: &Workspace, part: CustomsRulesPart, file: Option<&str>) -> Result<CustomsRules> {
    let bytes = file.map(|file| decode_base64(file, "file")).transpose()?;
    match part {
        CustomsRulesPart::Pack => {
            let pack = bytes.as_deref().map(pack::parse).transpose()?;
            rule_files::save_pack(workspace, pack.as_ref())?;
        }
        CustomsRulesPart::Rates => {
            let rates = bytes.as_deref().map(duty_rates::read).transpose()?;
            rule_files::save_rates(workspace, &rates.unwrap_or_default())?;
        }
    }
    rule_files::status(workspace)
}

/// The rule pack or the duty rates in use, as a file that can be edited and loaded again.
pub(crate) fn rules_file(workspace: &Workspace, part: CustomsRulesPart, language: &str) -> Result<GeneratedFile> {
    if part == CustomsRulesPart::Pack {
        let pack = rule_files::pack_file(workspace)?;
        return Ok(GeneratedFile::inline(
            format!("customs-rules-{}.json", pack.edition),
            &pretty(&pack)?,
        ));
    }
    let row = |row: rule_files::DutyRate| {
        let percent = row
            .rate
            .map(|rate| format!("{} %", Decimal::from_minor(rate.0.into(), 2)));
        let cells = [
            Some(row.code),
            percent.or(row.text),
            row.origin,
            row.from.map(String::from),
            row.to.map(String::from),
        ];
        Vec::from(cells.map(|text| text.map_or(Cell::Empty, Cell::Text)))
    };
    let rows = rule_files::rates(workspace)?.into_iter().map(row).collect();
    let columns = ["code", "rate", "origin", "from", "to"];
    let content = workbook("filings.rates", &columns, rows, parse_language(language)?)?;
    let loaded = rule_files::status(workspace)?.rates.map(|rates| rates.loaded);
    let day = loaded.unwrap_or_else(|| Day::local(workspace.clock.now()));
    Ok(GeneratedFile::inline(format!("duty-rates-{day}.xlsx"), &content))
}
