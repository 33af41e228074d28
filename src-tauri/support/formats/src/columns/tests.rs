//! Tests what the values of a column show. The headers `Zq`, `Zr` and `Zs` mean nothing.

use super::{KnownValues, propose};
use crate::fields::SheetKind::{self, Invoices, Lots, Orders, Packing, Partners, Shipments};
use crate::table::{self, ReadOptions, Table};
use crate::unread_columns::suspects;

fn read(text: &str) -> Table {
    let options = ReadOptions {
        header_row: Some(1),
        ..ReadOptions::default()
    };
    table::read(text.as_bytes(), &options).unwrap()
}

fn doubted(kind: SheetKind, text: &str) -> String {
    let table = read(text);
    let found = suspects(kind, &table, &kind.guess_table_mapping(&table));
    Vec::from_iter(found.iter().map(|suspect| table.headers[suspect.column].as_str())).join(" ")
}

#[test]
fn columns_are_found_by_their_values() {
    for (kind, text, expected) in [
        (Shipments, "Job No,Zq,Zr\nS-1,CSQU3054383,CSQU3054384", "container - -"),
        (Shipments, "Job No,Zq,Zr\nS-1,CSQU3054383,CSQU3054383", "- - -"),
        (
            Partners,
            "Country,Zq,Zr\nDE,Weber GmbH,a@weber.example\nDE,Lux AG,b@lux.example",
            "name email -",
        ),
        (Orders, "SKU,Price,Amount,Zq,Zr\nA,2.5,10,3,4", "- - -"),
        (Invoices, "Invoice No,Zq,Zr,Zs\nA,100.00,19.00,119.00", "- - amount"),
        (Invoices, "Invoice No,Zq,Zr\nA,100.00,780.00", "- - -"),
        (Invoices, "Invoice No,Zq,Zr\nA,Weber GmbH,Supplier", "- - -"),
        (
            Invoices,
            "Amount,Zq,Zr,Zs\n5,2025-03-31,2025-03-01,R-1\n6,2025-03-16,2025-03-02,R-2",
            "due_date date number",
        ),
    ] {
        let table = read(text);
        let mut mapping = kind.guess_table_mapping(&table);
        propose(kind, &table, &mut mapping, &KnownValues::default(), &|_| false);
        let fields = ["Zq", "Zr", "Zs"].map(|header| mapping.columns.get(header).map_or("-", String::as_str));
        assert_eq!(fields.join(" "), expected, "{text}");
    }
}

#[test]
fn harmless_columns_hold_no_invoice() {
    for [header, first, second] in [
        ["Zq", "10000.00", "20000.00"],
        ["Zq", "1900.00", "1400.00"],
        ["Zq", "11900.00", "33300.00"],
        ["Zq", "8400", "8300"],
        ["Zq", "28", "9"],
        ["Zq", "2025-02-20", ""],
        ["Zq", "2025-03-09", "2025-03-09"],
        ["Zq", "yes", "yes"],
        ["Zq", "-", "-"],
        ["Zq", "CN", "DE"],
        ["Zq", "50000.00", "50000.00"],
        ["31-60", "11900.00", ""],
        ["Letzte Mahnung", "2025-04-09", ""],
        ["已打印", "是", "否"],
        ["Base amount", "92820.00", "166920.00"],
        ["Zq (USD)", "12852.00", "23112.00"],
    ] {
        let text = format!(
            "Invoice No,Date,Currency,Amount,{header}\nA,2025-03-01,EUR,11900.00,{first}\nB,2025-03-02,EUR,21400.00,{second}"
        );
        assert_eq!(doubted(Invoices, &text), "", "{text}");
    }
}

#[test]
fn figures_that_contradict_a_quantity_or_price_are_doubted() {
    for (kind, text, expected) in [
        (Orders, "SKU,Qty,Price,Zq\nA,20,5,100\nB,30,2,60", ""),
        (Orders, "SKU,Qty,Price,Zq\nA,20,5,17\nB,30,2,4", ""),
        (Orders, "SKU,Qty,Price,Zq\nA,20,5,100\nB,30,2,54", "Zq"),
        (Orders, "SKU,Qty,Price,Zq\nA,2000,5,100\nB,3000,2,60", "Zq"),
        (Orders, "SKU,Qty,Price,Zq,Zr\nA,20,5,5,95\nB,30,2,10,54", "Zq"),
        (Lots, "Lot,SKU,Qty,Zq,Zr\nL1,A,20,24,480\nL2,B,3,12,36", "Zr"),
        (Lots, "Lot,SKU,Qty,Zq,Zr\nL1,A,20,2.5,50\nL2,B,3,12,36", ""),
        (Packing, "SKU,Cartons,Qty/ctn,Zq\nA,10,24,240\nB,3,12,30", "Zq"),
    ] {
        assert_eq!(doubted(kind, text), expected, "{text}");
    }
}
