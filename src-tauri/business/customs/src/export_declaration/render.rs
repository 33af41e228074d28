//! Lays out a draft of China's export declaration (出口货物报关单), after the form in use since August 2018.
//!
//! The form exists only in Chinese, so its labels are not in the catalogue.

use super::types::{DeclarationForm, DeclarationFormat, DeclarationItem, DeclaredAmount};
use crate::cases::types::DeclarationBox as B;
use base::error::Result;
use base::i18n::Language;
use formats::decimal::Decimal;
use ledger::Time;
use print::page::{Cell, Column, Paper, Section, SectionKind, Sheet, Style, fitted_column, left_column, right_column};
use print::{form, xlsx};
use systems::shared::money::minor_digits;

/// The form's name in the footer and on its tab.
const NAME: &str = "出口货物报关单（草单）";
/// The duty treatment (征免) of goods in general trade.
const DUTY: &str = "照章征税";
const UNIT_PRICE_DECIMALS: usize = 4;

/// The PDF, or the sheet for the broker. `notice` is printed below the title.
pub(crate) fn write(form: &DeclarationForm, notice: &str, format: DeclarationFormat, time: Time) -> Result<Vec<u8>> {
    let layout = Layout { form };
    let (paper, items) = match format {
        DeclarationFormat::Pdf => (Paper::Landscape, layout.printed_items()),
        DeclarationFormat::Xlsx => (Paper::Spread, layout.tabular_items()),
    };
    let mut sheet = Sheet::form(NAME, &form.number, paper);
    let title = Cell::new(Style::FormTitle, "中华人民共和国海关出口货物报关单（草单）");
    sheet.add_form_title(title);
    sheet.add_text(Cell::new(Style::CompactStrong, notice));
    layout.add_head(&mut sheet);
    sheet.add_table(items);
    layout.add_foot(&mut sheet);
    match format {
        DeclarationFormat::Pdf => form::to_pdf(&sheet, Language::Zh, time, None),
        DeclarationFormat::Xlsx => xlsx::write(&[sheet], Language::Zh),
    }
}

struct Layout<'a> {
    form: &'a DeclarationForm,
}

/// A value; a blank one keeps its line and its column, for the broker to fill in.
fn text(value: &str) -> Cell {
    Cell::new(Style::Compact, if value.is_empty() { " " } else { value })
}

fn labelled(label: &str, value: &str) -> Cell {
    Cell::new(Style::Muted, label).with_lines_of(text(value))
}

/// A number with at least `decimals` decimals.
fn digits(number: Option<Decimal>, decimals: usize) -> String {
    let Some(number) = number.map(String::from) else {
        return String::new();
    };
    let (whole, part) = number.split_once('.').unwrap_or((&number, ""));
    format!("{whole}.{part:0<decimals$}").trim_end_matches('.').to_owned()
}

/// A cell that a spreadsheet stores as a number.
fn number(number: Option<Decimal>, decimals: usize) -> Cell {
    let digits = digits(number, decimals);
    let scale = digits.split_once('.').map_or(0, |(_, part)| part.len());
    match digits.replace('.', "").parse::<i128>() {
        Ok(value) => text(&digits).with_number(value, scale),
        Err(_) => text(""),
    }
}

fn amount(amount: Option<&DeclaredAmount>) -> String {
    amount.map_or_else(String::new, |amount| format!("{}{}", amount.quantity, amount.unit))
}

fn stacked(lines: [String; 3]) -> Cell {
    let add = |cell: Cell, line: String| cell.with_lines_of(text(&line));
    lines.into_iter().fold(Cell::default(), add)
}

fn grid(columns: &[(Column, &str)], rows: Vec<Vec<Cell>>) -> Section {
    let columns = columns.iter().map(|(column, name)| (*column, (*name).to_owned()));
    Section::grid(columns.collect(), rows)
}

impl Layout<'_> {
    fn value(&self, name: B) -> &str {
        self.form.boxes.get(&name).map_or("", String::as_str)
    }

    fn cell(&self, label: &str, name: B) -> Cell {
        labelled(label, self.value(name))
    }

    /// A firm, with its codes beside the label.
    fn firm(&self, label: &str, name: B, codes: &[B]) -> Cell {
        let codes = codes.iter().filter_map(|code| self.form.boxes.get(code));
        let label = codes.fold(label.to_owned(), |label, code| format!("{label} ({code})"));
        self.cell(&label, name)
    }

    fn decimals(&self) -> usize {
        minor_digits(&self.form.currency).into()
    }

    /// The duty treatment. Only general trade has a levy box, so other regimes leave it blank.
    fn duty(&self) -> Cell {
        text(if self.form.boxes.contains_key(&B::Levy) {
            DUTY
        } else {
            ""
        })
    }

    fn add_head(&self, sheet: &mut Sheet) {
        let internal_number = format!("企业内部编号：{}", self.form.number);
        let numbers = ["预录入编号：", "海关编号：", &internal_number].map(|label| Cell::new(Style::Muted, label));
        sheet.add_row(SectionKind::Text, &[1.0; 3], numbers.to_vec());
        let has_office = self.form.boxes.contains_key(&B::ExitOffice);
        let row = vec![
            self.firm("境内发货人", B::Shipper, &[B::CreditCode, B::CustomsCode]),
            self.cell("出境关别", if has_office { B::ExitOffice } else { B::Border }),
            labelled("出口日期", ""),
            labelled("申报日期", ""),
            labelled("备案号", ""),
        ];
        let five_widths = [6.0, 3.0, 3.0, 3.0, 3.0];
        sheet.add_boxes(&five_widths, row);
        let row = vec![
            self.cell("境外收货人", B::Consignee),
            self.cell("运输方式", B::Transport),
            self.cell("运输工具名称及航次号", B::Conveyance),
            self.cell("提运单号", B::Bill),
        ];
        let four_widths = [6.0, 3.0, 3.0, 6.0];
        sheet.add_boxes(&four_widths, row);
        let row = vec![
            self.firm("生产销售单位", B::Producer, &[B::ProducerCode]),
            self.cell("监管方式", B::Mode),
            self.cell("征免性质", B::Levy),
            self.cell("许可证号", B::Licence),
        ];
        sheet.add_boxes(&four_widths, row);
        let row = vec![
            self.cell("合同协议号", B::Contract),
            self.cell("贸易国（地区）", B::TradeCountry),
            self.cell("运抵国（地区）", B::Destination),
            self.cell("指运港", B::Port),
            self.cell("离境口岸", B::ExitPort),
        ];
        sheet.add_boxes(&five_widths, row);
        let row = vec![
            self.cell("包装种类", B::PackageKind),
            self.cell("件数", B::Packages),
            self.cell("毛重（千克）", B::Gross),
            self.cell("净重（千克）", B::Net),
            self.cell("成交方式", B::Terms),
            self.cell("运费", B::Freight),
            self.cell("保费", B::Insurance),
            self.cell("杂费", B::OtherCosts),
        ];
        sheet.add_boxes(&[6.0, 1.2, 1.8, 1.6, 1.4, 2.0, 2.0, 2.0], row);
        sheet.add_boxes(&[1.0], vec![self.cell("随附单证及编号", B::Documents)]);
        let mut remarks = Cell::new(Style::Muted, "标记唛码及备注");
        for (label, name) in [("", B::Marks), ("备注：", B::Remarks), ("集装箱号：", B::Containers)] {
            if let Some(value) = self.form.boxes.get(&name) {
                remarks = remarks.with_line(Style::Compact, format!("{label}{value}"));
            }
        }
        sheet.add_boxes(&[1.0], vec![remarks]);
    }

    /// The items as the form prints them, three lines each.
    fn printed_items(&self) -> Section {
        let row = |(item_number, item): (u32, &DeclarationItem)| {
            let quantities = [item.statutory.first(), item.statutory.get(1), Some(&item.sold)];
            let prices = [
                digits(item.price, UNIT_PRICE_DECIMALS),
                digits(item.total, self.decimals()),
                self.form.currency.clone(),
            ];
            vec![
                text(&item_number.to_string()),
                text(&item.code),
                text(&item.name).with_line(Style::Compact, item.elements.as_str()),
                stacked(quantities.map(amount)),
                stacked(prices),
                text(&item.origin),
                text(self.value(B::Destination)),
                text(self.value(B::SourceRegion)),
                self.duty(),
            ]
        };
        let columns = [
            (left_column(0.5), "项号"),
            (left_column(1.3), "商品编号"),
            (left_column(5.4), "商品名称及规格型号"),
            (right_column(1.6), "数量及单位"),
            (right_column(1.6), "单价/总价/币制"),
            (left_column(1.4), "原产国（地区）"),
            (left_column(1.7), "最终目的国（地区）"),
            (left_column(1.7), "境内货源地"),
            (left_column(1.0), "征免"),
        ];
        grid(&columns, (1..).zip(&self.form.items).map(row).collect())
    }

    /// The items with a column for each value, from which a broker copies them into the Single Window.
    fn tabular_items(&self) -> Section {
        let row = |(item_number, item): (u32, &DeclarationItem)| {
            let mut row = vec![
                number(Some(item_number.into()), 0),
                text(&item.code),
                text(&item.name),
                text(&item.elements),
            ];
            for amount in [Some(&item.sold), item.statutory.first(), item.statutory.get(1)] {
                row.push(number(amount.map(|amount| amount.quantity), 0));
                row.push(text(amount.map_or("", |amount| amount.unit.as_str())));
            }
            row.extend([
                number(item.price, UNIT_PRICE_DECIMALS),
                number(item.total, self.decimals()),
                text(&self.form.currency),
                number(item.net, 0),
                text(&item.origin),
                text(self.value(B::Destination)),
                text(self.value(B::SourceRegion)),
                self.duty(),
                text(&item.articles.join(", ")),
            ]);
            row
        };
        let figure = fitted_column(true);
        let word = fitted_column(false);
        let columns = [
            (figure, "项号"),
            (word, "商品编号"),
            (left_column(2.0), "商品名称"),
            (left_column(4.0), "申报要素"),
            (figure, "成交数量"),
            (word, "成交单位"),
            (figure, "法一数量"),
            (word, "法一单位"),
            (figure, "法二数量"),
            (word, "法二单位"),
            (figure, "单价"),
            (figure, "总价"),
            (word, "币制"),
            (figure, "净重（千克）"),
            (word, "原产国"),
            (word, "最终目的国"),
            (left_column(1.5), "境内货源地"),
            (word, "征免"),
            (left_column(1.5), "货号"),
        ];
        grid(&columns, (1..).zip(&self.form.items).map(row).collect())
    }

    fn add_foot(&self, sheet: &mut Sheet) {
        let money = |label: &str, amount: Option<Decimal>| {
            let amount =
                amount.map(|amount| format!("{} {}", self.form.currency, digits(Some(amount), self.decimals())));
            Cell::new(Style::CompactStrong, format!("{label}：{}", amount.unwrap_or_default()))
        };
        let count = Cell::new(Style::CompactStrong, format!("共 {} 项", self.form.items.len()));
        let sums = vec![
            count,
            money("总价合计", self.form.total),
            money("FOB 总价", self.form.fob),
        ];
        sheet.add_boxes(&[1.0; 3], sums);
        let confirmations = [
            "特殊关系确认：",
            "价格影响确认：",
            "支付特许权使用费确认：",
            "自报自缴：",
        ];
        sheet.add_boxes(
            &[1.0; 4],
            confirmations.map(|label| Cell::new(Style::Muted, label)).to_vec(),
        );
        let agent = self.firm("申报单位", B::Agent, &[B::AgentCode]);
        let row = vec![
            labelled("报关人员　　　　　报关人员证号　　　　　电话", "").with_lines_of(agent),
            labelled("兹申明对以上内容承担如实申报、依法纳税之法律责任", "")
                .with_line(Style::Muted, "申报单位（签章）"),
            labelled("海关批注及签章", ""),
        ];
        sheet.add_boxes(&[1.0; 3], row);
    }
}
