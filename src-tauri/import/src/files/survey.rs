//! A first pass over a sheet of products or shipments, which collects what one row needs to know of the others. After
//! it, the sheet can be read in independent sections.

use super::partners::named::PartnerCountries;
use super::rows::SheetReader;
use formats::fields::SheetKind;
use formats::table::Cell;
use std::collections::{BTreeMap, HashMap};
use systems::shared::codes::Gtin;

/// Rows that are held in memory and checked together.
pub const SECTION_ROWS: usize = 1_000;

/// The first row of each group of variants, with its names and description.
pub(super) type VariantGroups = BTreeMap<String, (u32, BTreeMap<&'static str, Cell>)>;

/// What holds for the whole sheet.
#[derive(Default)]
pub(super) struct Survey {
    pub(super) countries: PartnerCountries,
    pub(super) groups: VariantGroups,
    /// The rows whose GTIN another row claims too, with its fourteen digits.
    pub(super) shared_gtins: BTreeMap<u32, String>,
    /// Positions in the table's rows. Rows with the same number are in one section, however far apart they are.
    pub(super) sections: Vec<Vec<usize>>,
}

impl Survey {
    pub(super) fn of(reader: &SheetReader<'_>) -> Self {
        let mut survey = Self::default();
        let mut sections = HashMap::new();
        let mut gtins = BTreeMap::new();
        for (position, (number, cells)) in reader.table.rows.iter().enumerate() {
            let mut row = reader.row(*number, cells);
            if survey.sections.last().is_none_or(|last| last.len() >= SECTION_ROWS) {
                survey.sections.push(Vec::new());
            }
            let last = survey.sections.len() - 1;
            let section = row
                .text("number")
                .map_or(last, |id| *sections.entry(id).or_insert(last));
            survey.sections[section].push(position);
            if reader.sheet == SheetKind::Shipments {
                row.collect_countries(&mut survey.countries);
            } else if !reader.skips(*number) {
                row.open_group(&mut survey.groups);
                if let Some(Ok(gtin)) = row.parse_gtin().as_deref().map(Gtin::parse) {
                    let first = *gtins.entry(gtin.as_str().to_owned()).or_insert(*number);
                    let rows = [first, *number].into_iter().filter(|_| first != *number);
                    survey
                        .shared_gtins
                        .extend(rows.map(|row| (row, gtin.as_str().to_owned())));
                }
            }
        }
        survey
    }
}
