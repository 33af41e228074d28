//! A table of declarations in any authority's layout, with the meaning of the columns that have a known header.
//!
//! Each row is one line of goods. Officers import such tables to rank their declarations and to train the risk model.
//! Columns without a known meaning are kept, since the model may learn from them.

use base::error::{ErrorCode, Result};
use formats::decimal::Decimal;
use formats::spelling::{spelling_key, tokenize};
use formats::text_table;
use serde::{Deserialize, Serialize};

/// The meaning of a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Field {
    Id,
    Mrn,
    Date,
    Declarant,
    Importer,
    Eori,
    Exporter,
    Tariff,
    Goods,
    Origin,
    Value,
    Currency,
    Net,
    Gross,
    Quantity,
    Unit,
}

/// The headers of each field, as spelling keys, the most fitting first.
#[rustfmt::skip]
const HEADERS: [(Field, &str); 16] = [
    (Field::Id, "declarationid declarationno declarationnumber declaration entryno entrynumber lrn reference ref id number no \
        anmeldung anmeldenummer anmeldungsnummer bezugsnummer nummer nr 报关单号 报关单编号 申报单号 清单编号 单号 编号"),
    (Field::Mrn, "mrn masterreferencenumber movementreferencenumber registriernummer 海关编号"),
    (Field::Date, "date declarationdate acceptancedate entrydate datum anmeldedatum annahmedatum 申报日期 日期"),
    (Field::Declarant, "declarant declarantid declarantname broker anmelder 申报单位 申报人 报关行"),
    (Field::Importer, "importer importername consignee importerid buyer einfuhrer importeur empfanger 境内收货人 收货人 进口商"),
    (Field::Eori, "eori eorino eorinumber importereori consigneeeori eorinr eorinummer eori号"),
    (Field::Exporter, "exporter exportername seller consignor shipper supplier exporterid sellerid ausfuhrer versender verkaufer \
        境外发货人 发货人 出口商"),
    (Field::Tariff, "hscode hs hs6code hs6 hs8 hs10 hs10code commoditycode tariffcode tariff taric tariccode cncode warennummer \
        zolltarifnummer codenummer 商品编号 商品编码 税则号列 税号 hs编码"),
    (Field::Goods, "goodsdescription descriptionofgoods description goods warenbezeichnung warenbeschreibung ware 商品名称 货物名称 品名"),
    (Field::Origin, "countryoforigin origin origincountry ursprungsland ursprung 原产国 原产国地区 原产地"),
    (Field::Value, "customsvalue declaredvalue invoicevalue value totalvalue cifvalue itemprice amount zollwert warenwert \
        rechnungsbetrag wert 完税价格 申报价值 总价 货值 金额"),
    (Field::Currency, "currency invoicecurrency wahrung 币制 币种"),
    (Field::Net, "netmass netweight net weight mass eigenmasse nettogewicht gewicht 净重 重量"),
    (Field::Gross, "grossmass grossweight gross rohmasse bruttogewicht 毛重"),
    (Field::Quantity, "quantity qty menge 数量 成交数量"),
    (Field::Unit, "unit uom einheit mengeneinheit 单位 计量单位"),
];

/// Words of a header that only name a unit.
const UNIT_WORDS: &str = "in kg kgs eur euro usd cny rmb gbp 千克 公斤 元 美元 欧元 人民币";

impl Field {
    /// The field and the header's rank among those of the field.
    fn of_header(header: &str) -> Option<(Self, usize)> {
        let mut words = tokenize(header);
        words.retain(|word| !UNIT_WORDS.split(' ').any(|unit| unit == word));
        let key = words.concat();
        let rank = |known: &str| known.split_whitespace().position(|known| known == key);
        HEADERS.iter().find_map(|(field, known)| Some((*field, rank(known)?)))
    }

    pub(crate) const fn is_amount(self) -> bool {
        matches!(self, Self::Value | Self::Net | Self::Gross | Self::Quantity)
    }

    /// Its serialised name.
    pub fn name(self) -> String {
        serde_json::json!(self).as_str().unwrap_or_default().to_owned()
    }
}

/// A column's header and meaning.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Column {
    pub name: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub field: Option<Field>,
}

impl From<Field> for Column {
    fn from(field: Field) -> Self {
        Self {
            name: field.name(),
            field: Some(field),
        }
    }
}

/// Lines of declarations, as text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Declarations {
    pub columns: Vec<Column>,
    /// The cells of each row, with the row's number in the sheet.
    pub rows: Vec<(u32, Vec<String>)>,
}

impl Declarations {
    /// Reads a workbook or separated values.
    ///
    /// # Errors
    /// The file is no table, or exceeds the limits of an import.
    pub fn read(bytes: &[u8]) -> Result<Self> {
        let is_code = |header: &str| Field::of_header(header).is_some_and(|(field, _)| !field.is_amount());
        let table = text_table::read(bytes, is_code)?;
        let found: Vec<_> = table.headers.iter().map(|header| Field::of_header(header)).collect();
        let mut columns = Vec::new();
        for (at, name) in table.headers.into_iter().enumerate() {
            // If several columns could mean one field, the best-ranked header gets it, and among equals the leftmost.
            let is_best = |&(field, rank): &(Field, usize)| {
                !found.iter().enumerate().any(|(rival_at, rival)| {
                    rival.is_some_and(|(rival_field, rival_rank)| {
                        rival_field == field && (rival_rank, rival_at) < (rank, at)
                    })
                })
            };
            let field = found[at].filter(is_best).map(|(field, _)| field);
            columns.push(Column { name, field });
        }
        let mut read = Self {
            columns,
            rows: table.rows,
        };
        let value_currency = read.position(Field::Value).and_then(|at| table.currencies[at]);
        read.complete_currencies(value_currency);
        Ok(read)
    }

    /// Writes currencies as codes. A row without a known one gets `value_currency`, which the value column names.
    fn complete_currencies(&mut self, value_currency: Option<&str>) {
        if let Some(at) = self.position(Field::Currency) {
            for (_, cells) in &mut self.rows {
                if let Some(code) = text_table::currency(&cells[at]).or(value_currency.map(str::to_owned)) {
                    cells[at] = code;
                }
            }
        } else if let Some(currency) = value_currency {
            self.columns.push(Field::Currency.into());
            for (_, cells) in &mut self.rows {
                cells.push(currency.to_owned());
            }
        }
    }

    /// Each row's identifier: its cell under `header` (by default the id or MRN), or else its number in the sheet.
    ///
    /// # Errors
    /// There is no such header.
    pub fn ids(&self, header: Option<&str>) -> Result<Vec<String>> {
        let column = match header {
            Some(header) => Some(self.named(header, "id")?),
            None => self.position(Field::Id).or(self.position(Field::Mrn)),
        };
        let id = |(row, cells): &(u32, Vec<String>)| {
            let cell = column.and_then(|at| cells.get(at)).filter(|id| !id.is_empty());
            cell.cloned().unwrap_or_else(|| row.to_string())
        };
        Ok(self.rows.iter().map(id).collect())
    }

    /// The first value or net mass that has digits but is no number, as its row in the sheet, header and text.
    #[must_use]
    pub fn unreadable_amount(&self) -> Option<(u32, &str, &str)> {
        let columns = [Field::Value, Field::Net].map(|field| self.position(field));
        columns.into_iter().flatten().find_map(|at| {
            self.rows.iter().find_map(|(row, cells)| {
                let text = cells.get(at)?.as_str();
                let is_unreadable = text.contains(char::is_numeric) && Decimal::parse(text).is_err();
                is_unreadable.then(|| (*row, self.columns[at].name.as_str(), text))
            })
        })
    }

    pub fn position(&self, field: Field) -> Option<usize> {
        self.columns.iter().position(|column| column.field == Some(field))
    }

    /// The position of the column that corresponds to another table's column: by meaning, or else by header.
    pub(crate) fn matching(&self, other: &Column) -> Option<usize> {
        let by_name = || (self.columns.iter()).position(|column| column.name.eq_ignore_ascii_case(&other.name));
        other.field.and_then(|field| self.position(field)).or_else(by_name)
    }

    /// The column that the user names in an option.
    pub fn named(&self, header: &str, option: &str) -> Result<usize> {
        let key = spelling_key(header);
        let found = self.columns.iter().position(|column| spelling_key(&column.name) == key);
        found.ok_or_else(|| {
            let error = ErrorCode::RiskColumn.at(option).with("value", header);
            error.with("expected", self.headers())
        })
    }

    pub fn headers(&self) -> String {
        let names: Vec<&str> = self.columns.iter().map(|column| column.name.as_str()).collect();
        names.join(", ")
    }

    pub fn cell(&self, row: usize, column: usize) -> Option<&str> {
        let text = self.rows.get(row)?.1.get(column)?;
        Some(text.as_str()).filter(|text| !text.is_empty())
    }

    pub fn text(&self, row: usize, field: Field) -> Option<&str> {
        self.cell(row, self.position(field)?)
    }

    pub fn number(&self, row: usize, field: Field) -> Option<Decimal> {
        Decimal::parse(self.text(row, field)?).ok()
    }

    /// The digits of the tariff code. Codes have an even length, so an odd one gets back the leading zero that a
    /// spreadsheet drops. `None` if it is shorter than a heading (four digits).
    pub fn tariff(&self, row: usize) -> Option<String> {
        let text = self.text(row, Field::Tariff)?;
        let mut digits: String = text.chars().filter(char::is_ascii_digit).collect();
        // Germany's code numbers have eleven digits.
        if digits.len() % 2 == 1 && digits.len() < 11 {
            digits.insert(0, '0');
        }
        Some(digits).filter(|digits| digits.len() >= 4)
    }

    /// The value divided by the net mass or the quantity.
    pub fn price_per(&self, row: usize, field: Field) -> Option<Decimal> {
        let amount = self.number(row, field).filter(|amount| *amount > Decimal::ZERO)?;
        Some(self.number(row, Field::Value)?.pro_rata(1.into(), amount))
    }

    /// Adds another table's rows, and the columns that this one lacks.
    pub fn append(&mut self, other: &Self) {
        let mut positions = Vec::new();
        for column in &other.columns {
            let known = self.matching(column);
            positions.push(known.unwrap_or(self.columns.len()));
            if known.is_none() {
                self.columns.push(column.clone());
            }
        }
        for (row, cells) in &other.rows {
            let mut moved = vec![String::new(); self.columns.len()];
            for (at, cell) in positions.iter().zip(cells) {
                moved[*at].clone_from(cell);
            }
            self.rows.push((*row, moved));
        }
    }
}
