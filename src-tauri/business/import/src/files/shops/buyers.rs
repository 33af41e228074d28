//! Asks whether the orders of a sheet are consumers', before each buyer becomes a business partner. A legal form such
//! as `GmbH` tells a firm's name from a person's.

use crate::files::source::ImportFile;
use crate::files::source::mappings::saved_mapping;
use base::error::Result;
use formats::answers::{Answers, Question, question_id};
use formats::fields::SheetKind;
use formats::firm_names::has_legal_form;
use formats::shop_layouts::ShopLayout;
use formats::table::Table;
use workspace::open_ledger::Workspace;

pub(super) const TOPIC: &str = "buyers";
pub(super) const CONSUMERS: &str = "consumers";

fn question(layout: &str) -> Question<'_> {
    Question {
        topic: TOPIC,
        value: layout,
        choices: &[CONSUMERS, "businesses"],
        is_remembered: true,
        ..Question::default()
    }
}

/// Returns whether the question has an answer. If so, lists it, so that the answer is remembered and can be changed.
pub(super) fn note_answer(answers: &Answers, layout: &str) -> bool {
    let is_answered = answers.has_answer(&question_id(TOPIC, layout));
    if is_answered {
        answers.require(question(layout));
    }
    is_answered
}

/// Whether the rows have postal addresses, and most of their buyers no legal form.
fn names_persons(file: &ImportFile, table: &Table) -> bool {
    let columns = ShopLayout::custom()
        .map(|custom| custom.columns(&table.headers))
        .unwrap_or_default();
    let is_customer = |header: &String| {
        file.mapping
            .columns
            .get(header)
            .is_some_and(|field| field == "customer")
    };
    let customer = table.headers.iter().position(is_customer);
    let Some(buyer) = customer.or_else(|| columns.get("recipient")?.first().copied()) else {
        return false;
    };
    let names = table
        .rows
        .iter()
        .map(|(_, row)| row.text(buyer))
        .filter(|name| !name.is_empty());
    let (firms, persons): (Vec<&str>, Vec<&str>) = names.partition(|name| has_legal_form(name));
    columns.contains_key("address") && persons.len() > firms.len()
}

/// Asks whether the buyers are consumers, if their names suggest it. A sheet with signs of trade between firms, or
/// that names its customers and was imported as business orders before, is not asked about.
pub(in crate::files) fn ask_if_persons(workspace: &Workspace, file: &ImportFile, table: &Table) -> Result<()> {
    let id = file.layout_id.as_str();
    let mapping = &file.mapping;
    let has = |field: &str| mapping.defaults.contains_key(field) || mapping.columns.values().any(|own| own == field);
    // One customer for all rows, a supplier or an Incoterm does not occur in sales to consumers.
    let is_business = mapping.defaults.contains_key("customer") || has("supplier") || has("incoterm");
    if note_answer(&file.answers, id) || is_business || !names_persons(file, table) {
        return Ok(());
    }
    let names_customers = has("customer") || has("customer_number");
    if !names_customers || saved_mapping(&workspace.local_store, SheetKind::Orders, &table.headers)?.is_none() {
        file.answers.require(question(id));
    }
    Ok(())
}
