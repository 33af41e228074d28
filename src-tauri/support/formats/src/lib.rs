//! File formats, codes and reference data, without a ledger: tables and their cells, EPCIS, GS1, places and tariff.

#[cfg(not(any(test, feature = "bindings")))]
extern crate no_bindings as ts_rs;

pub mod address;
pub mod answers;
pub mod carton_marks;
pub mod cell_value;
pub mod columns;
pub mod countries;
pub mod csv;
pub mod currencies;
pub mod dangerous_goods;
pub mod dates;
pub mod day;
pub mod decimal;
pub mod epcis;
pub mod fields;
pub mod firm_names;
pub mod freight_words;
pub mod gazetteer;
pub mod gs1;
pub mod incoterms;
pub mod list_file;
pub mod places;
pub mod postcodes;
pub mod serial_list;
pub mod serial_ranges;
pub mod shop_headers;
pub mod shop_layouts;
pub mod spelling;
pub mod status_layout;
pub mod status_words;
pub mod table;
pub mod tariff;
pub mod tax_numbers;
pub mod text;
pub mod text_table;
pub mod totals;
pub mod units;
pub mod unread_columns;
pub mod values;
pub mod vat;
pub mod vocabulary;
pub mod xml_tree;
pub mod zones;
