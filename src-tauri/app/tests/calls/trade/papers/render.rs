//! Tests the text and the pages of trade documents that are built by hand.

use crate::app::reports::samples::{buyer, local_text, order_subject, pieces, seller};
use crate::app::reports::{page_lines, sheet_text};
use print::columns::Margins;
use print::fonts::FontSet;
use print::layout::{Page, paginate};
use trade::papers::render::consignment::{Charges, Consignment, LineTerms, TradeLine};
use trade::papers::render::{ContractTerms, Marks, Printer, Stationery, TradeDocument, TradeKind};
use trade::pricing::unit_price::UnitPrice;
use trade::wording::Languages;
use workspace::query::plan_fields::Measures;

fn line(position: usize) -> TradeLine {
    TradeLine {
        product: order_subject(),
        number: format!("JL-{position:04}"),
        name: local_text(
            "Bath towel of organic cotton terry, 600 g/m², with woven border and hanging loop",
            "有机棉毛巾布浴巾，600克/平方米，织边带挂环",
            "Badetuch aus Bio-Baumwollfrottier, 600 g/m², mit gewebter Bordüre und Aufhänger",
        ),
        tariff: Some("630260".to_owned()),
        origins: vec!["CN".to_owned()],
        quantity: pieces(1_200),
        price: None,
        amount: Some(1_234_567),
        measures: Measures::default(),
        present_name: None,
        terms: LineTerms::default(),
    }
}

fn invoice(lines: usize) -> TradeDocument {
    let total = 1_234_567 * lines as i64;
    let date = "2026-12-01".parse().unwrap();
    TradeDocument {
        kind: TradeKind::Invoice { due: date },
        number: "JL-2026-117".to_owned(),
        date,
        consignment: Consignment {
            seller: seller(),
            buyer: buyer(),
            lines: (1..=lines).map(line).collect(),
            charges: Some(Charges {
                currency: "EUR".to_owned(),
                total,
                payable: total,
                ..Charges::default()
            }),
            ..Consignment::default()
        },
        printer: Printer::Seller(Stationery::default()),
        marks: Marks::default(),
    }
}

fn text_of(document: &TradeDocument) -> String {
    sheet_text(&document.build_sheet(Languages::parse("en").unwrap()))
}

#[test]
fn unit_price_gives_the_amount_again() {
    let price = |amount, count, agreed: Option<i64>| {
        let line = TradeLine {
            quantity: pieces(count),
            amount: Some(amount),
            price: agreed.map(UnitPrice),
            ..line(1)
        };
        line.unit_price("EUR").unwrap()
    };
    assert_eq!(price(1_000, 3, None), (3_333, 3));
    assert_eq!(price(1_000, 4, Some(25_000)), (250, 2));
    assert_eq!(price(4, 1, Some(385)), (385, 4));
    // 1,200 × 10.2881 is 12,345.72.
    assert_eq!(price(1_234_567, 1_200, Some(102_881)), (1_028_806, 5));
}

#[test]
fn unknown_values_omit_their_labels_and_columns() {
    let mut document = invoice(2);
    document.consignment.charges = None;
    document
        .consignment
        .lines
        .iter_mut()
        .for_each(|line| line.tariff = None);
    let text = text_of(&document);
    for gone in [
        "Unit price",
        "Amount",
        "HS code",
        "Net wt.",
        "Port of",
        "Contract",
        "in words",
    ] {
        assert!(!text.contains(gone), "{gone} appears in\n{text}");
    }
    assert!(text.contains("Prices are not shown"), "{text}");
}

#[test]
fn pledged_invoice_names_payee_instead_of_seller() {
    let mut document = invoice(2);
    let at_the_seller = "agreed on with the seller";
    assert!(text_of(&document).contains(at_the_seller));
    let mut lender = seller();
    lender.name = local_text("Duisburg Trade Bank", "杜伊斯堡贸易银行", "Duisburger Handelsbank");
    document.consignment.payee = Some(lender);
    let text = text_of(&document);
    assert!(
        text.contains("Payee\nDuisburg Trade Bank") && !text.contains(at_the_seller),
        "{text}"
    );
}

#[test]
fn invoice_reconciles_its_total_with_the_amount_due() {
    let with = |deductions| {
        let mut document = invoice(2);
        let charges = document.consignment.charges.as_mut().unwrap();
        (charges.payable, charges.deductions) = (2_000_000, deductions);
        text_of(&document)
    };
    let text = with(Vec::new());
    assert!(
        text.contains("24,691.34\nNot charged with this invoice\n−4,691.34\nAmount due\n20,000.00"),
        "{text}"
    );
    let text = with(vec![(local_text("Deposit", "预付款", "Anzahlung"), 469_134)]);
    assert!(text.contains("Deposit\n−4,691.34\nAmount due\n20,000.00"), "{text}");
}

#[test]
fn copy_names_its_maker_and_has_no_signature() {
    let mut document = invoice(2);
    let own = text_of(&document);
    assert!(own.contains("Signature and stamp") && !own.contains("Copy"), "{own}");
    document.printer = Printer::Buyer(Stationery::default());
    let copy = text_of(&document);
    assert!(copy.contains("Copy, made by Müller & Söhne"), "{copy}");
    assert!(
        copy.starts_with("Jilin Xuerong") && !copy.contains("Signature and stamp"),
        "{copy}"
    );
}

#[test]
fn contract_has_the_agreed_clauses_or_else_the_firms_or_else_the_standard_ones() {
    let contract = |is_concluded: Option<bool>, own: &str| {
        let terms = is_concluded.map(|is_concluded| ContractTerms {
            is_concluded,
            clauses: vec![local_text("Delay costs 1%.", "逾期罚1%。", "Verzug kostet 1 %.")],
            dispute_days: 14,
            law: "DE".to_owned(),
            forum: "CIETAC".to_owned(),
            third_party: None,
            amendments: Vec::new(),
        });
        let text = text_of(&TradeDocument {
            kind: TradeKind::SalesContract(terms),
            printer: Printer::Seller(Stationery {
                contract_terms: own.to_owned(),
                ..Stationery::default()
            }),
            ..invoice(1)
        });
        ["CISG", "2\nNo returns.", "Delay costs", "not yet accepted"].map(|part| text.contains(part))
    };
    let own = "Title passes on payment.\n\nNo returns.";
    assert_eq!(contract(None, ""), [true, false, false, false]);
    assert_eq!(contract(None, own), [false, true, false, false]);
    assert_eq!(contract(Some(true), own), [false, false, true, false]);
    assert_eq!(contract(Some(false), ""), [false, false, true, true]);
}

#[test]
fn long_table_repeats_header_and_never_orphans_totals() {
    let fonts = FontSet::bundled().unwrap();
    for count in (4..12).chain([60]) {
        let sheet = invoice(count).build_sheet(Languages::parse("de+zh").unwrap());
        let pages = paginate(&sheet, &["{page}/{pages}".to_owned(), String::new()], fonts);
        let has_goods = |page: &&Page| page_lines(page).contains(&"630260");
        let with_goods: Vec<Vec<&str>> = pages.iter().filter(has_goods).map(page_lines).collect();
        assert!(with_goods.len() > count / 30, "{count}");
        assert!(with_goods.iter().all(|lines| lines.contains(&"Menge")), "{count}");
        let last = with_goods.last().unwrap();
        assert!(
            last.contains(&"Gesamt / 合计") && last.contains(&&*format!("JL-{count:04}")),
            "{last:?}"
        );
        let margins = Margins::of(sheet.paper);
        for (number, page) in pages.iter().enumerate() {
            assert!(page_lines(page).contains(&&*format!("{}/{}", number + 1, pages.len())));
            for line in &page.lines {
                let end = line.at[0] + fonts.unshaped_width(line.text.trim_end(), line.style.size());
                assert!(
                    end < margins.right + 2.0 && line.at[1] < margins.page[1] - 20.0,
                    "{line:?}"
                );
            }
        }
    }
}

#[test]
fn equal_documents_give_equal_files() {
    let languages = Languages::parse("zh+en").unwrap();
    let file = || invoice(2).to_pdf(languages, ledger::Time::MIN, None).unwrap();
    assert!(file() == file());
}
