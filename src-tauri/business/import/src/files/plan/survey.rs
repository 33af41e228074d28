//! A first pass over a sheet of products or shipments, which collects what one row needs to know of the others. After
//! it, the sheet can be read in independent sections.

use crate::files::firms::named::PartnerCountries;
use crate::files::rows::parser::RowParser;
use crate::files::rows::reader::SheetReader;
use formats::fields::SheetKind;
use formats::table::Cell;
use node::number_key;
use std::collections::{BTreeMap, HashMap};
use systems::shared::codes::Gtin;

/// Rows that are held in memory and checked together.
pub const SECTION_ROWS: usize = 1_000;

/// The variants of one product in a shop's export.
pub(in crate::files) struct VariantGroup {
    pub(super) first_row: u32,
    /// The names, description and material in the first row, which hold for all variants.
    pub(super) shared: BTreeMap<&'static str, Cell>,
}

pub(in crate::files) type VariantGroups = BTreeMap<String, VariantGroup>;

/// What holds for the whole sheet.
#[derive(Default)]
pub(in crate::files) struct Survey {
    pub(super) countries: PartnerCountries,
    pub(in crate::files) groups: VariantGroups,
    /// The rows whose GTIN another product claims too, with its fourteen digits.
    pub(super) shared_gtins: BTreeMap<u32, String>,
    /// Positions in the table's rows. Rows of one number or job are in one section, however far apart they are.
    pub(in crate::files) sections: Vec<Vec<usize>>,
}

/// The numbers that identify a shipping job under any job number. It takes a bill of lading, or both a container and a
/// reference; otherwise the result is `None`.
fn job_numbers(row: &RowParser<'_>) -> Option<[Option<String>; 3]> {
    let numbers = ["bill_of_lading", "container", "reference"].map(|field| row.text(field).as_deref().map(number_key));
    matches!(numbers, [Some(_), _, _] | [_, Some(_), Some(_)]).then_some(numbers)
}

impl Survey {
    pub(in crate::files) fn of(reader: &SheetReader<'_>) -> Self {
        let mut survey = Self::default();
        let mut sections = HashMap::new();
        let mut jobs = HashMap::new();
        let mut above = 0;
        let mut gtins = BTreeMap::new();
        for (position, (number, cells)) in reader.table.rows.iter().enumerate() {
            let mut row = reader.row(*number, cells);
            if survey.sections.last().is_none_or(|last| last.len() >= SECTION_ROWS) {
                survey.sections.push(Vec::new());
            }
            let last = survey.sections.len() - 1;
            // Rows that can conflict must share a section: those of one number, and of one job under several numbers.
            let section = match row.text("number") {
                Some(id) => *sections
                    .entry(id)
                    .or_insert_with(|| job_numbers(&row).map_or(last, |job| *jobs.entry(job).or_insert(last))),
                None if row.only_adds_container() => above,
                None => last,
            };
            above = section;
            survey.sections[section].push(position);
            if reader.sheet == SheetKind::Shipments {
                row.collect_countries(&mut survey.countries);
            } else if !reader.skips(*number) {
                row.open_group(&mut survey.groups);
                // If two article numbers claim one GTIN, both rows are refused, since either may be the wrong one.
                if let Some(Ok(gtin)) = row.parse_gtin().as_deref().map(Gtin::parse) {
                    let product = row.text("number");
                    let (first, holder) = gtins
                        .entry(gtin.as_str().to_owned())
                        .or_insert((*number, product.clone()));
                    if *holder != product {
                        survey.shared_gtins.insert(*first, gtin.as_str().to_owned());
                        survey.shared_gtins.insert(*number, gtin.as_str().to_owned());
                    }
                }
            }
        }
        survey
    }
}
