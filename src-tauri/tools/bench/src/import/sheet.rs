//! Makes up a forwarder's sheet of open shipments: 19 columns under Chinese headers.

use crate::board::container;
use crate::network::bench_error;
use app::UserError;
use chrono::{NaiveDate, TimeDelta};
use rust_xlsxwriter::{Format, Workbook};

const HEADERS: &str = "业务编号,客户参考号,发货人,收货人,起运地,口岸,目的地,运输方式,ETD,ETA,箱号,箱型,封号,提单号,班列号,品名,件数,毛重(kg),备注";
const ORIGINS: [&str; 7] = ["西安", "成都", "重庆", "义乌", "郑州", "武汉", "Changsha"];
const BORDERS: [&str; 4] = ["阿拉山口", "霍尔果斯", "阿拉山口/Malaszewicze", "满洲里"];
const DESTINATIONS: [&str; 5] = ["Duisburg", "汉堡", "Łódź", "Tilburg", "Budapest"];
const FIRMS: [&str; 3] = ["Müller Handel", "Rhein-Ruhr Import", "Nordlicht Wohnen"];
const GOODS: [&str; 6] = [
    "纯棉被套 Duvet covers",
    "LED灯具",
    "汽车配件 Auto parts",
    "不锈钢保温杯",
    "光伏逆变器",
    "Office chairs",
];
/// On the next day, one row in so many has a later ETA.
const CHANGED_EVERY: usize = 5;

enum Cell {
    Text(String),
    Number(f64),
    Day(NaiveDate),
}

/// A sheet with a shipper and a consignee for every hundred rows, and two shipments for each container.
#[derive(Clone, Copy)]
pub struct Sheet {
    pub rows: usize,
    pub is_next_day: bool,
}

impl Sheet {
    fn row(self, index: usize) -> [Cell; 19] {
        // Neighbouring rows have nothing in common, as in a sheet that is not sorted by customer.
        let mixed = index.wrapping_mul(2_654_435_761) >> 7;
        let firms = (self.rows / 100).max(1);
        let shipper = mixed % firms;
        let consignee = mixed / 7 % firms;
        let train = index / 50;
        let departs = NaiveDate::from_ymd_opt(2027, 1, 4).unwrap_or_default() + TimeDelta::days(train as i64 % 300);
        let is_late = self.is_next_day && index.is_multiple_of(CHANGED_EVERY);
        let text = |text: &str| Cell::Text(text.to_owned());
        [
            Cell::Text(format!("XA27{index:06}")),
            Cell::Text(format!("PO-{:07}", mixed % 10_000_000)),
            Cell::Text(format!("宁波华茂{shipper}号进出口有限公司")),
            Cell::Text(format!("{} {consignee} GmbH", FIRMS[consignee % FIRMS.len()])),
            text(ORIGINS[train % ORIGINS.len()]),
            text(BORDERS[train % BORDERS.len()]),
            text(DESTINATIONS[train % DESTINATIONS.len()]),
            text("铁路"),
            Cell::Day(departs),
            Cell::Day(departs + TimeDelta::days(if is_late { 21 } else { 18 })),
            Cell::Text(container(index % self.rows.div_ceil(2) * 7_919)),
            text(if mixed.is_multiple_of(4) { "20GP" } else { "40HQ" }),
            Cell::Text(format!("CR{:07}", mixed / 3 % 10_000_000)),
            Cell::Text(format!("XIAN{:08}", index * 13)),
            Cell::Text(format!("X8{train:04}")),
            text(GOODS[mixed % GOODS.len()]),
            Cell::Number((10 + mixed % 900) as f64),
            Cell::Number((8_000 + mixed % 200_000) as f64 / 10.0),
            text(["", "到站前请通知收货人", ""][mixed % 3]),
        ]
    }

    pub fn csv(self) -> Vec<u8> {
        let mut text = format!("{HEADERS}\r\n");
        for index in 0..self.rows {
            let cells = self.row(index).map(|cell| match cell {
                Cell::Text(text) => text,
                Cell::Number(number) => number.to_string(),
                Cell::Day(day) => day.format("%Y/%-m/%-d").to_string(),
            });
            text.push_str(&cells.join(","));
            text.push_str("\r\n");
        }
        text.into_bytes()
    }

    /// With numbers and dates stored as such.
    pub fn xlsx(self) -> Result<Vec<u8>, UserError> {
        let mut book = Workbook::new();
        let date = Format::new().set_num_format("yyyy-mm-dd");
        let epoch = NaiveDate::from_ymd_opt(1899, 12, 30).unwrap_or_default();
        let sheet = book.add_worksheet();
        sheet.write_row(0, 0, HEADERS.split(',')).map_err(bench_error)?;
        for (row, index) in (1..).zip(0..self.rows) {
            for (column, cell) in (0..).zip(self.row(index)) {
                let written = match cell {
                    Cell::Text(text) => sheet.write_string(row, column, text),
                    Cell::Number(number) => sheet.write_number(row, column, number),
                    Cell::Day(day) => {
                        sheet.write_number_with_format(row, column, (day - epoch).num_days() as f64, &date)
                    }
                };
                written.map_err(bench_error)?;
            }
        }
        book.save_to_buffer().map_err(bench_error)
    }
}
