//! Writes workbooks from short texts. `|` separates cells, and `500~0" g"` is a number with its format. In XLSX, a
//! leading `!` hides a sheet, a row, or with `!!` the column of a cell.

use rust_xlsxwriter::{Format, Workbook};
use std::io::Write as _;

/// An XLSX file of these names and texts.
pub fn xlsx(sheets: &[(&str, &str)]) -> Vec<u8> {
    let mut book = Workbook::new();
    for (name, text) in sheets {
        let sheet = book.add_worksheet();
        sheet.set_name(name.trim_start_matches('!')).unwrap();
        sheet.set_hidden(name.starts_with('!'));
        for (row, line) in (0..).zip(text.lines()) {
            if line.starts_with('!') && !line.starts_with("!!") {
                sheet.set_row_hidden(row).unwrap();
            }
            for (column, cell) in (0..).zip(line.split('|')) {
                if cell.starts_with("!!") {
                    sheet.set_column_hidden(column).unwrap();
                }
                let cell = cell.trim_start_matches('!');
                let (value, format) = cell.split_once('~').unwrap_or((cell, "General"));
                let format = Format::new().set_num_format(format);
                match value.parse::<f64>() {
                    Ok(number) => sheet.write_number_with_format(row, column, number, &format),
                    Err(_) => sheet.write_string_with_format(row, column, value, &format),
                }
                .unwrap();
            }
        }
    }
    book.save_to_buffer().unwrap()
}

/// An ODS file of one sheet, in which `500~500 g` is a number with the text that it shows.
pub fn ods(styles: &str, columns: &str, text: &str) -> Vec<u8> {
    let cell = |cell: &str| match cell.split_once('~') {
        Some((value, shown)) => format!(
            r#"<table:table-cell office:value-type="float" office:value="{value}"><text:p>{shown}</text:p></table:table-cell>"#
        ),
        None => format!("<table:table-cell><text:p>{cell}</text:p></table:table-cell>"),
    };
    let row = |line: &str| {
        format!(
            "<table:table-row>{}</table:table-row>",
            String::from_iter(line.split('|').map(cell))
        )
    };
    let rows = String::from_iter(text.lines().map(row));
    let mut zip = zip::ZipWriter::new(std::io::Cursor::new(Vec::new()));
    zip.start_file("content.xml", zip::write::SimpleFileOptions::default())
        .unwrap();
    write!(zip, r#"<office:document-content>{styles}<table:table table:name="A">{columns}{rows}</table:table></office:document-content>"#).unwrap();
    zip.finish().unwrap().into_inner()
}
