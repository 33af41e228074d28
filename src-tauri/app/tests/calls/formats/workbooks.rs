//! Tests the readers of workbooks that have no preview in which to name what they leave out.

use crate::testing::workbooks::xlsx;
use formats::table::raw::read_sheets;
use formats::{serial_list, text_table};

#[test]
fn no_further_sheet_is_left_out_in_silence() {
    let pages = xlsx(&[("A", "SN|Value\nS1|1"), ("B", "SN|Value\nS2|2")]);
    assert_eq!(
        serial_list::from_file(&pages).unwrap_err().code,
        "import.several-sheets"
    );
    assert_eq!(
        text_table::read(&pages, |_| false).err().unwrap().values["value"],
        "A, B"
    );
    let names = Vec::from_iter((1..=12).map(|number| format!("Page {number}")));
    let many = xlsx(&Vec::from_iter(names.iter().map(|name| (name.as_str(), "a|b"))));
    assert_eq!(read_sheets(&many, 10).unwrap().len(), 12);
}

#[test]
fn serial_numbers_are_those_that_the_sheet_shows() {
    let filtered = xlsx(&[("A", "SN\n7~\"S\"0\n!S8\nS9"), ("!Old", "SN\nS1")]);
    assert_eq!(serial_list::from_file(&filtered).unwrap(), ["S7", "S9"]);
}

#[test]
fn duty_rates_come_from_every_sheet_as_they_are_shown() {
    let first = "HS code|Rate\n630221|0.12~0%\n630222|0.08~0%\n630229|2.7";
    let file = xlsx(&[("A", first), ("B", "HS code|Rate\n940521|0.5~0.0\"%\"")]);
    let rates = customs::filings::duty_rates::read(&file).unwrap();
    let points = Vec::from_iter(rates.iter().map(|rate| rate.rate.unwrap().0));
    assert_eq!(points, [1_200, 800, 270, 50]);
}
