//! Tests the text, layout and bytes of the generated PDFs.

mod case;
pub(crate) mod samples;

use crate::testing::pdf;
use app::internals::{PdfContent, PdfDocument, render};
use base::i18n::Language;
use print::fonts::FontSet;
use print::layout::{self, Page};
use print::page::{Cell, SectionKind, Sheet, Style};
use print::writer;
use samples::{all_documents, document, local_text};
use systems::shared::money::Bps;

const LANGUAGES: [Language; 3] = [Language::En, Language::Zh, Language::De];

fn build_sheet(document: &PdfDocument, language: Language) -> Sheet {
    document.build_sheet(&document.locale_format(language), true)
}

/// All the text of a document, in reading order.
fn text_of(document: &PdfDocument, language: Language) -> String {
    sheet_text(&build_sheet(document, language))
}

pub(crate) fn sheet_text(sheet: &Sheet) -> String {
    let cells = sheet
        .sections
        .iter()
        .flat_map(|section| section.head.iter().chain(section.rows.iter().flatten()));
    let texts: Vec<&str> = cells
        .flat_map(|cell| &cell.lines)
        .map(|(_, text)| text.as_str())
        .collect();
    texts.join("\n")
}

#[test]
fn credit_report_shows_operators_contests_and_counted_partners_apart() {
    let text = |report| text_of(&document(PdfContent::CreditReport(report)), Language::En);
    let mut report = samples::credit_report();
    let earlier = text(report.clone());
    let score = &mut report.scores[0];
    let mut counted = score.facts;
    counted.orders = 17;
    score.summary.counted = Some(counted);
    score.summary.operators = Some(1);
    score.summary.overdue_orders = Some(2);
    score.summary.contested = Some(3);
    let current = text(report);
    for added in [
        "operators behind this score: 1",
        "Overdue orders: 2",
        "contested by this company: 3",
        "count for the score:\nOrders that both sides signed\n17",
        "all partners:\nOrders that both sides signed\n34",
        "whole ordered quantity",
    ] {
        assert!(current.contains(added), "{added}\n{current}");
        assert!(!earlier.contains(added), "{added}\n{earlier}");
    }
}

#[test]
fn every_document_shows_party_title_and_amount_in_each_language() {
    let titles = [
        [
            "Statement of penalties V-2026-08",
            "违约金结算单 V-2026-08",
            "Vertragsstrafen-Abrechnung V-2026-08",
        ],
        ["Credit report", "信用报告", "Bonitätsauskunft"],
        ["Customs case JL0117-H1", "海关案卷 JL0117-H1", "Zollvorgang JL0117-H1"],
    ];
    let amounts = [
        ["EUR\u{a0}750.54", "EUR\u{a0}750.54", "750,54\u{a0}EUR"],
        ["612", "612", "612"],
        ["Article 188", "2,112 kg", "2\u{a0}112 kg"],
    ];
    for (((name, document), title), amount) in all_documents().iter().zip(titles).zip(amounts) {
        for (place, language) in LANGUAGES.into_iter().enumerate() {
            let text = text_of(document, language);
            for expected in ["Müller & Söhne", title[place], amount[place]] {
                assert!(text.contains(expected), "{name} {language:?}: {expected}\n{text}");
            }
            assert!(
                !text.contains("paper."),
                "{name} {language:?} lacks a translation:\n{text}"
            );
        }
    }
}

#[test]
fn document_says_when_requested_evidence_is_missing() {
    let (_, mut document) = all_documents().into_iter().next().unwrap();
    let says_so = |document: &PdfDocument| text_of(document, Language::En).contains("No evidence is attached");
    assert!(!says_so(&document));
    document.source.evidence_omitted = true;
    assert!(says_so(&document));
}

#[test]
fn output_is_deterministic_and_embeds_evidence() {
    // Incompressible data.
    let evidence: Vec<u8> = (0_u32..2_000)
        .flat_map(|at| *ledger::Hash::of(&at.to_be_bytes()).as_bytes())
        .collect();
    for ((name, document), language) in all_documents().iter().zip(LANGUAGES.into_iter().cycle()) {
        let rendered = || render(document, language, Some(&evidence)).unwrap();
        let file = rendered();
        pdf::assert_regular_tables(&file);
        assert!(file.starts_with(b"%PDF-1.7") && file.len() > evidence.len(), "{name}");
        assert!(file == rendered(), "{name} is another file each time");
    }
    let (_, document) = &all_documents()[0];
    let too_large = vec![b' '; writer::MAX_EVIDENCE_BYTES + 1];
    let refusal = render(document, Language::En, Some(&too_large)).unwrap_err();
    assert_eq!(refusal.code, "paper-evidence-too-large");
}

#[test]
fn table_without_a_header_or_with_short_rows_is_tagged_as_a_rectangle() {
    use print::page::{Section, left_column};
    use print::writer::{PdfMetadata, write};
    let mut sheet = Sheet::new("", "T".to_owned(), "");
    let cell = || Cell::from("x");
    let rows = vec![
        vec![cell(); 3],
        vec![cell()],
        vec![cell().spanning(2)],
        vec![cell(), cell().spanning(5)],
    ];
    sheet.add_table(Section::ruled(vec![left_column(1.0); 3], Vec::new(), rows));
    let meta = PdfMetadata {
        language: Language::De,
        time: samples::parse_time("2026-12-31T23:30:00.000Z"),
        code: None,
        evidence: None,
    };
    let file = write(&sheet, &Default::default(), &meta).unwrap();
    pdf::assert_regular_tables(&file);
    let tags = ["/S/Table/", "/S/TR/", "/S/TD/"].map(|tag| String::from_utf8_lossy(&file).matches(tag).count());
    assert_eq!(tags, [1, 4, 10]);
}

#[test]
fn days_and_times_are_local() {
    let mut document = document(PdfContent::Penalties(samples::penalties()));
    document.source.utc_offset = |_| 8 * 3600;
    let f = document.locale_format(Language::En);
    let time = samples::parse_time("2026-12-31T23:30:00.000Z");
    assert_eq!(f.local_date(time), "1 January 2027");
    assert_eq!(f.date_time(time), "1 January 2027, 07:30\u{a0}UTC+08:00");
}

#[test]
fn unsupported_characters_do_not_fail_rendering() {
    let strange = "😀 𠮷野家 شركة \u{feff}\u{202e}\u{e000}\u{0}\t\u{fe0f}e\u{301}";
    let mut penalties = samples::penalties();
    penalties.contract = strange.to_owned();
    penalties.seller.name = local_text(strange, strange, strange);
    let document = document(PdfContent::Penalties(penalties));
    for language in LANGUAGES {
        render(&document, language, None).unwrap();
    }
    assert_eq!(
        FontSet::bundled().unwrap().sanitize("a\u{200b}b\u{e000}\tc 서울"),
        "ab[?] c [SeoUl]"
    );
}

#[test]
fn accrual_after_claim_shows_previously_claimed_share() {
    let text = text_of(&document(PdfContent::Penalties(samples::penalties())), Language::En);
    assert_eq!(text.matches("0.5% of it was claimed before").count(), 1, "{text}");
}

/// The lines of a page, from top to bottom.
pub(crate) fn page_lines(page: &Page) -> Vec<&str> {
    page.lines.iter().map(|line| line.text.trim_end()).collect()
}

#[test]
fn heading_is_never_last_on_a_page() {
    for count in 1..16 {
        let mut penalties = samples::penalties();
        penalties.claims = vec![penalties.claims[0].clone(); count];
        let sheet = build_sheet(&document(PdfContent::Penalties(penalties)), Language::En);
        let pages = layout::paginate(&sheet, &Default::default(), FontSet::bundled().unwrap());
        for page in pages {
            let last = page
                .lines
                .iter()
                .filter_map(|line| line.position)
                .map(|[section, ..]| section)
                .max()
                .unwrap();
            assert!(
                sheet.sections[last].kind != SectionKind::Heading,
                "{count}: {:?}",
                sheet.sections[last]
            );
        }
    }
}

#[test]
fn cell_longer_than_page_continues_on_next() {
    let mut sheet = Sheet::new("", "T".to_owned(), "");
    let text: Vec<String> = (0..150).map(|line| format!("line {line}")).collect();
    sheet.add_text(Cell::new(Style::Plain, text.join("\n")));
    let pages = layout::paginate(&sheet, &Default::default(), FontSet::bundled().unwrap());
    let found: Vec<&str> = pages
        .iter()
        .flat_map(page_lines)
        .filter(|line| line.starts_with("line"))
        .collect();
    assert_eq!((pages.len(), found), (3, text.iter().map(String::as_str).collect()));
}

#[test]
fn values_follow_each_languages_trade_format() {
    let (_, document) = &all_documents()[0];
    let time = document.source.time;
    let grams = 1_234_567;
    let all = LANGUAGES.map(|language| {
        let f = document.locale_format(language);
        [
            f.money(-123_456_789, "CNY"),
            f.money(1_234, "JPY"),
            f.kilograms(grams),
            f.percent(Bps(1_250)),
            f.date_time(time),
            f.country("DE"),
        ]
        .join(" | ")
        .replace('\u{a0}', " ")
    });
    let expected = [
        "CNY −1,234,567.89 | JPY 1,234 | 1,234.567 | 12.5% | 20 December 2026, 14:02 UTC | Germany (DE)",
        "CNY −1,234,567.89 | JPY 1,234 | 1,234.567 | 12.5% | 2026年12月20日14:02（UTC） | 德国 (DE)",
        "−1.234.567,89 CNY | 1.234 JPY | 1 234,567 | 12,5 % | 20. Dezember 2026, 14:02 Uhr (UTC) | Deutschland (DE)",
    ];
    assert_eq!(all, expected);
}
