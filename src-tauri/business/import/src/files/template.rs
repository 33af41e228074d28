//! Generates empty workbook templates that import without a mapping once filled in. Their columns are listed in
//! `assets/import/templates.tsv`.

use base::convert::{encode_base64, saturating_u32};
use base::error::{ErrorCode, Result};
use base::i18n::{self, Language};
use base::replies::GeneratedFile;
use formats::fields::{CellType, SheetKind};
use formats::vocabulary;
use rust_xlsxwriter::{DataValidation, Format, Workbook, XlsxError};

/// Number of rows with a drop-down list of units or modes.
const DROPDOWN_ROWS: u32 = 10_000;

/// The template for a type of sheet, as a file for the user.
pub(crate) fn template_file(kind: &str, language: &str) -> Result<GeneratedFile> {
    let language = Language::from_locale(language);
    let bytes = template_bytes(kind, language)?;
    Ok(GeneratedFile {
        name: format!("{}.xlsx", template_text(kind, language)),
        size: saturating_u32(bytes.len() as u64),
        content: encode_base64(&bytes),
        path: None,
    })
}

/// The template as XLSX.
pub fn template_bytes(kind: &str, language: Language) -> Result<Vec<u8>> {
    let sheet = SheetKind::from_name(kind).filter(|sheet| *sheet != SheetKind::Events);
    let sheet = sheet.ok_or_else(|| ErrorCode::ImportKind.at("as").with("value", kind))?;
    build_workbook(sheet, language).map_err(|error| ErrorCode::ImportDamaged.with("what", error))
}

fn template_text(name: &str, language: Language) -> String {
    i18n::translate(language, &["import", "template", name].join("."), &[])
}

fn build_workbook(sheet: SheetKind, language: Language) -> Result<Vec<u8>, XlsxError> {
    let mut book = Workbook::new();
    let worksheet = book.add_worksheet();
    worksheet
        .set_name(template_text(sheet.name(), language))?
        .set_freeze_panes(1, 1)?;
    let language_column = match language {
        Language::En => 2,
        Language::Zh => 3,
        Language::De => 4,
    };
    let lines = vocabulary::split_lines(include_str!("../../../../../assets/import/templates.tsv"));
    let columns = lines.filter(|cells| cells[0] == sheet.name()).filter_map(|cells| {
        Some((
            sheet.public_field(cells[1])?,
            *cells.get(language_column).filter(|header| !header.is_empty())?,
        ))
    });
    for (column, (field, header)) in (0_u16..).zip(columns) {
        // Required columns are yellow. So are the name, the mode and an invoice's amount, which users should always
        // fill in.
        let required = field.required
            || field.name == "name"
            || field.name == "mode"
            || (sheet.has_invoices() && field.name == "amount");
        let style = Format::new()
            .set_bold()
            .set_background_color(if required { 0x00ff_f2cc } else { 0x00ee_eeee });
        worksheet.write_string_with_format(0, column, header, &style)?;
        let format = match field.cell_type {
            // As text, a code keeps its zeros and all its digits.
            CellType::Text | CellType::Code => "@",
            CellType::Date => "yyyy-mm-dd",
            CellType::Number | CellType::Mass | CellType::Money => "General",
        };
        worksheet.set_column_format(column, &Format::new().set_num_format(format))?;
        worksheet.set_column_width(column, 24)?;
        if matches!(field.name, "unit" | "mode") {
            let choices = template_text(field.name, language);
            let list = DataValidation::new().allow_list_strings(&choices.split('|').collect::<Vec<_>>())?;
            worksheet.add_data_validation(1, column, DROPDOWN_ROWS, column, &list.show_error_message(false))?;
        }
    }
    book.save_to_buffer()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_offered_unit_and_mode_is_understood() {
        for language in [Language::En, Language::Zh, Language::De] {
            let units: std::collections::BTreeSet<_> = template_text("unit", language)
                .split('|')
                .map(|unit| vocabulary::parse_unit(unit).unwrap())
                .collect();
            let modes: std::collections::BTreeSet<_> = template_text("mode", language)
                .split('|')
                .map(|mode| vocabulary::parse_mode(mode).unwrap())
                .collect();
            assert_eq!((units.len(), modes.len()), (10, 5));
        }
    }
}
