//! Lays out a statement of account once, and writes it as PDF or workbook.

use super::statement::{CurrencyAccount, OpenItem, Statement, StatementEntry};
use base::convert::{encode_base64, saturating_u32};
use base::error::Result;
use base::i18n::Language;
use base::platform::file_name;
use base::replies::GeneratedFile;
use chrono::NaiveDate;
use print::format::LocaleFormat;
use print::page::{Cell, Column, Paper, Section, Sheet, Style, left_column, right_column};
use systems::Payload;
use systems::shared::goods::PartyRef;
use systems::shared::money::minor_digits;
use trade::billing::entries::EntryKind;
use trade::billing::query::invoice::TRANSFER_FIELD;
use trade::billing::types::{AccountSide, BankTransfer};
use trade::papers::letterhead::stationery;
use trade::papers::report_data::letterhead;
use trade::papers::types::PaperFormat;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::private::{find_record, read_private_field};
use workspace::records::subjects::parse_payload;

/// All tables have these columns, so that they line up in a workbook.
const COLUMNS: [Column; 6] = [
    left_column(1.0),
    left_column(1.5),
    left_column(2.1),
    right_column(1.2),
    right_column(1.2),
    right_column(1.2),
];

/// The greatest width and height of the logo, in points.
const LOGO_BOUNDS: [u16; 2] = [150, 50];

fn text(text: impl Into<String>) -> Cell {
    Cell::new(Style::Compact, text)
}

/// The labels that read differently on a supplier's statement.
const SUPPLIER_LABELS: [&str; 5] = ["closing-credit", "customer", "in-favour", "on-account", "waiver"];

fn label_key(side: AccountSide, code: &str) -> String {
    if side == AccountSide::Supplier && SUPPLIER_LABELS.contains(&code) {
        format!("account.supplier.{code}")
    } else {
        format!("account.{code}")
    }
}

/// The number of an entry's own document, and what it refers to. A supplier's credit note is entered on its invoice and
/// has its own number in `reference`, so the two change places.
fn numbers_of(entry: &StatementEntry) -> (&str, &str) {
    if entry.kind == EntryKind::CreditNote.name() && !entry.reference.is_empty() {
        (&entry.reference, &entry.document.number)
    } else {
        (&entry.document.number, &entry.reference)
    }
}

struct Tables<'a> {
    workspace: &'a Workspace,
    f: LocaleFormat,
    side: AccountSide,
    account: &'a CurrencyAccount,
}

impl Tables<'_> {
    fn translate(&self, code: &str) -> String {
        self.f.message(&label_key(self.side, code))
    }

    fn label(&self, code: &str) -> Cell {
        Cell::new(Style::CompactStrong, self.translate(code))
    }

    fn day(&self, day: NaiveDate) -> Cell {
        text(
            day.format(self.f.pick(["%Y-%m-%d", "%Y-%m-%d", "%d.%m.%Y"]))
                .to_string(),
        )
    }

    fn amount(&self, style: Style, amount: i64) -> Cell {
        let currency = &self.account.currency;
        Cell::new(style, self.f.amount(amount, currency)).with_number(amount, minor_digits(currency).into())
    }

    fn table(&self, head: [&str; 6], rows: Vec<Vec<Cell>>) -> Section {
        Section::ruled(COLUMNS.into(), head.map(|code| self.label(code)).into(), rows)
    }

    /// What has happened, with the number of a credit note or the particulars of a transfer.
    fn description(&self, entry: &StatementEntry) -> Result<Cell> {
        let is_any = |kinds: &[EntryKind]| kinds.iter().any(|kind| kind.name() == entry.kind);
        // An imported credit note is a negative invoice.
        let is_opening_credit = is_any(&[EntryKind::Invoice]) && entry.amount < 0;
        let kind = if is_opening_credit {
            EntryKind::CreditNote.name()
        } else {
            entry.kind.as_str()
        };
        let mut words = vec![self.translate(kind), numbers_of(entry).1.to_owned()];
        if is_any(&[EntryKind::CreditNote])
            && let Some(id) = entry.record
            && let Some(Payload::Credited(note)) = find_record(self.workspace, &id)?.as_ref().and_then(parse_payload)
        {
            words.push(note.number);
        }
        let transfers = [
            EntryKind::Payment,
            EntryKind::SetOff,
            EntryKind::Deposit,
            EntryKind::OnAccount,
            EntryKind::Refund,
            EntryKind::Reversal,
            EntryKind::Move,
        ];
        if is_any(&transfers)
            && let Some(id) = entry.record
            && let Some(transfer) = read_private_field::<BankTransfer>(self.workspace, &id, TRANSFER_FIELD)?
        {
            words.extend(
                transfer
                    .foreign
                    .map(|foreign| self.f.money(foreign.amount, &foreign.currency)),
            );
            words.push(transfer.reference);
        }
        if is_any(&transfers)
            && let Some(sent) = &entry.transferred
        {
            let amount = self.f.money(sent.amount, &sent.currency);
            words.push(self.f.translate("account.transferred", &[("amount", amount.as_str())]));
        }
        words.retain(|word| !word.is_empty());
        Ok(text(words.join(", ")))
    }

    fn entries(&self) -> Result<Section> {
        let mut balance = self.account.opening;
        let mut rows = vec![vec![
            self.label("opening").spanning(5),
            self.amount(Style::CompactStrong, balance),
        ]];
        for entry in &self.account.entries {
            balance += entry.amount;
            // An invoice debits a customer's account, but credits a supplier's.
            let debit = match self.side {
                AccountSide::Customer => entry.amount,
                AccountSide::Supplier => -entry.amount,
            };
            let column = |amount: i64| {
                if amount > 0 {
                    self.amount(Style::Compact, amount)
                } else {
                    Cell::default()
                }
            };
            let mut row = vec![self.day(entry.day), text(numbers_of(entry).0), self.description(entry)?];
            row.extend([column(debit), column(-debit), self.amount(Style::Compact, balance)]);
            rows.push(row);
        }
        let mut table = self.table(["date", "document", "description", "debit", "credit", "balance"], rows);
        let closing = if self.account.closing < 0 {
            "closing-credit"
        } else if self.account.closing > 0 && self.side == AccountSide::Supplier {
            "supplier.closing"
        } else {
            "closing"
        };
        table.add_total_row(
            self.label(closing),
            vec![self.amount(Style::CompactStrong, self.account.closing)],
        );
        Ok(table)
    }

    fn open_items(&self) -> Section {
        let row = |item: &OpenItem| {
            let (day, due) = item
                .dates
                .map(|(day, due)| (self.day(day), self.day(due)))
                .unwrap_or_default();
            let late = match item.days_late {
                0 => Cell::default(),
                days => text(self.f.count(days)).with_number(days, 0),
            };
            vec![
                day,
                text(&item.document.number),
                text(self.translate(item.document.kind.name())),
                due,
                late,
                self.amount(Style::Compact, item.amount),
            ]
        };
        let rows = self.account.open_items.iter().map(row).collect();
        let mut table = self.table(["date", "document", "description", "due", "days-late", "open"], rows);
        let ages = ["not-due", "late-30", "late-60", "late-90", "late-more", "in-favour"];
        for (code, sum) in ages.into_iter().zip(self.account.ageing()).filter(|(_, sum)| *sum != 0) {
            table.add_total_row(text(self.translate(code)), vec![self.amount(Style::Compact, sum)]);
        }
        table.add_total_row(
            self.label("balance"),
            vec![self.amount(Style::CompactStrong, self.account.closing)],
        );
        table
    }
}

fn build_sheet(workspace: &Workspace, statement: &Statement, f: LocaleFormat) -> Result<Sheet> {
    let title = f.message("account.title");
    let stationery = stationery(workspace)?;
    let mut sheet = Sheet::form(&title, &statement.to.to_string(), Paper::Portrait);
    let seller = letterhead(workspace, &PartyRef::Party(workspace.party()))?.to_cell(&f);
    let logo = Cell::default().with_picture(stationery.logo.as_ref(), LOGO_BOUNDS);
    sheet.add_parties([
        seller.with_line(Style::Muted, stationery.contact),
        logo.aligned(print::page::Align::Right),
    ]);
    sheet.add_form_title(Cell::new(Style::FormTitle, title));
    let period = [statement.from, statement.to]
        .map(|day| f.long_date(&day.to_string()))
        .join(" – ");
    let customer = letterhead(workspace, &statement.firm)?.to_cell(&f);
    sheet.add_boxes(
        &[4.6, 3.6],
        vec![
            f.labelled_cell(&label_key(statement.side, "customer"), customer),
            f.labelled_cell("account.period", period),
        ],
    );
    for account in &statement.currencies {
        let tables = Tables {
            workspace,
            f,
            side: statement.side,
            account,
        };
        let currency = [("currency", account.currency.as_str())];
        sheet.add_heading(f.translate("account.entries", &currency));
        sheet.add_table(tables.entries()?);
        if !account.open_items.is_empty() {
            sheet.add_heading(f.translate("account.open-items", &currency));
            sheet.add_table(tables.open_items());
        }
    }
    sheet.add_text(f.message(if statement.currencies.is_empty() {
        "account.empty"
    } else {
        "account.check"
    }));
    Ok(sheet)
}

pub(super) fn statement_file(
    workspace: &Workspace,
    statement: &Statement,
    format: PaperFormat,
    language: Language,
) -> Result<GeneratedFile> {
    let f = LocaleFormat::new(language);
    let sheet = build_sheet(workspace, statement, f)?;
    let (bytes, extension) = match format {
        PaperFormat::Pdf => (
            print::form::to_pdf(&sheet, language, workspace.clock.now(), None)?,
            "pdf",
        ),
        PaperFormat::Xlsx => (print::xlsx::write(&[sheet], language)?, "xlsx"),
    };
    let customer = names::display_name(workspace, &statement.firm)?;
    Ok(GeneratedFile {
        name: file_name(
            "statement",
            &format!("{}-{}", statement.to, f.localize(&customer)),
            extension,
        ),
        size: saturating_u32(bytes.len() as u64),
        content: encode_base64(&bytes),
        path: None,
    })
}
