//! Adds up what an import will sign, so that a person can compare it with what they expect.

use crate::files::changes::existing::ExistingRow;
use crate::files::check::ready::ReadyRow;
use crate::files::documents::Document;
use crate::files::field_values::{self, FieldValues, code_of};
use crate::files::report::labels::field_label;
use crate::files::statuses::sums::status_total;
use crate::files::types::readings::ReadingTotal;
use base::i18n::Language;
use formats::cell_value::ImportValue;
use formats::decimal::Decimal;
use std::collections::{BTreeMap, BTreeSet};

/// The unit code of UN/ECE Recommendation 20.
const KILOGRAMS: &str = "KGM";
const AMOUNTS: [&str; 5] = ["total", "amount", "paid", "balance", "refunded"];
const MEASURES: [&str; 6] = ["quantity", "cartons", "packages", "weight", "net_total", "gross_total"];

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct SumKey {
    /// The label of the documents' status, so that cancelled orders are not added to paid ones.
    status: String,
    /// The field's place in `AMOUNTS` and `MEASURES`, which orders the sums.
    position: usize,
    field: &'static str,
    unit: String,
}

/// Sums over the new documents of a sheet.
#[derive(Default)]
pub(in crate::files) struct Sums {
    /// None if a value is too long to be added exactly; no sum is shown then.
    fields: BTreeMap<SumKey, Option<Decimal>>,
    /// The number of documents by the label of their status.
    pub(in crate::files) statuses: BTreeMap<String, u32>,
}

fn text_of(values: &FieldValues, field: &str) -> Option<String> {
    match values.get(field)? {
        ImportValue::Text(text) => Some(text.clone()),
        ImportValue::Unit(unit) => Some(code_of(unit)),
        _ => None,
    }
}

impl Sums {
    pub(super) fn of_documents(documents: &[Document]) -> Self {
        let mut sums = Self::default();
        // Only a stored document has `differences`.
        for document in documents.iter().filter(|document| document.differences.is_none()) {
            sums.add(&document.values);
        }
        sums
    }

    pub(super) fn add_shipments(&mut self, ready: &[ReadyRow], existing: &[ExistingRow]) {
        let stored: BTreeSet<u32> = existing.iter().map(|row| row.row).collect();
        for row in ready.iter().filter(|row| !stored.contains(&row.row)) {
            self.add(&[field_values::public_values(&row.payload)]);
        }
    }

    /// Adds the rows of one document. Its currency and status are the first that any of its rows states.
    fn add(&mut self, rows: &[FieldValues]) {
        let of_document = |field: &str| rows.iter().find_map(|row| text_of(row, field)).unwrap_or_default();
        let currency = of_document("currency");
        let status = of_document("status");
        let first_unit = of_document("unit");
        if !status.is_empty() {
            *self.statuses.entry(status.clone()).or_default() += 1;
        }
        for row in rows {
            for (position, field) in AMOUNTS.into_iter().chain(MEASURES).enumerate() {
                let (number, unit) = match row.get(field) {
                    Some(ImportValue::Mass(number)) => (number, KILOGRAMS.to_owned()),
                    Some(ImportValue::Number(number)) if AMOUNTS.contains(&field) => (number, currency.clone()),
                    Some(ImportValue::Number(number)) if field == "quantity" => {
                        (number, text_of(row, "unit").unwrap_or_else(|| first_unit.clone()))
                    }
                    Some(ImportValue::Number(number)) => (number, String::new()),
                    _ => continue,
                };
                let key = SumKey {
                    status: status.clone(),
                    position,
                    field,
                    unit,
                };
                let sum = self.fields.entry(key).or_insert(Some(Decimal::ZERO));
                // One value that cannot be parsed leaves the sum `None` for good.
                *sum = sum
                    .zip(Decimal::parse(number).ok())
                    .map(|(before, added)| before + added);
            }
        }
    }

    pub(super) fn into_totals(self, language: Language) -> Vec<ReadingTotal> {
        let has_several = self.statuses.len() > 1;
        let sums = self.fields.into_iter().filter_map(|(key, sum)| {
            let mut label = field_label(key.field.trim_end_matches("_total"), language);
            if has_several && !key.status.is_empty() {
                label = format!("{label} · {}", key.status);
            }
            Some(ReadingTotal {
                name: key.field.to_owned(),
                label,
                value: sum?.to_string(),
                unit: key.unit,
            })
        });
        let counts = self.statuses.into_iter();
        sums.chain(counts.map(|(label, count)| status_total(label, String::new(), count)))
            .collect()
    }
}
