//! Fixtures for the PDF tests: one trade with long names, mixed scripts and more lines than fit a page.

use super::case::customs_case;
use app::internals::{PdfContent, PdfDocument};
use finance::credit::render::{CreditReport, Reason, Score, ScoredRole};
use ledger::{Hash, Party, Subject, Time};
use print::letterhead::Letterhead;
use print::report::{DocumentSource, SourceRecord};
use systems::contracts::records::Side;
use systems::credit::records::Purpose;
use systems::credit::score::{CreditFacts, ScoreSummary};
use systems::parties::records::{Identifier, IdentifierScheme};
use systems::shared::goods::{LocalText, Place, Quantity, Unit};
use systems::shared::money::{Bps, Money};
use trade::contracts::penalties::{Claim, ClaimStatus, Penalties};

pub(super) fn parse_time(text: &str) -> Time {
    text.parse().unwrap()
}

pub(super) fn record_id(number: u8) -> Hash {
    Hash::of(&[number])
}

pub(crate) fn local_text(en: &str, zh: &str, de: &str) -> LocalText {
    let some = |text: &str| Some(text.to_owned());
    LocalText {
        en: some(en),
        zh: some(zh),
        de: some(de),
    }
}

pub(super) fn place(name: &str, locode: &str) -> Place {
    Place {
        name: name.to_owned(),
        country: Some(locode[..2].to_owned()),
        locode: Some(locode.to_owned()),
        gln: None,
        point: None,
    }
}

fn identifier(scheme: IdentifierScheme, value: &str) -> Identifier {
    Identifier {
        scheme,
        value: value.to_owned(),
    }
}

pub(crate) fn seller() -> Letterhead {
    let english = "Jilin Xuerong Home Textiles Import & Export Co., Ltd.";
    Letterhead {
        name: local_text(english, "吉林雪绒家用纺织品进出口有限公司", english),
        address: Some(
            "吉林省长春市净月高新技术产业开发区生态大街3688号 · 3688 Shengtai Street, Changchun 130117".to_owned(),
        ),
        country: "CN".to_owned(),
        tax_number: None,
        identifiers: vec![
            identifier(IdentifierScheme::Uscc, "91220101MA0Y3KXH4T"),
            identifier(IdentifierScheme::CnCustoms, "2201961234"),
        ],
    }
}

pub(crate) fn buyer() -> Letterhead {
    Letterhead {
        name: LocalText::in_all_languages("Müller & Söhne Heimtextilien-Großhandelsgesellschaft mbH & Co. KG"),
        address: Some("Ruhrorter Straße 187, 47119 Duisburg".to_owned()),
        country: "DE".to_owned(),
        tax_number: None,
        identifiers: vec![
            identifier(IdentifierScheme::EuVat, "DE136695976"),
            identifier(IdentifierScheme::Eori, "DE4711087"),
        ],
    }
}

pub(crate) fn pieces(count: i64) -> Quantity {
    Quantity {
        value: count,
        scale: 0,
        unit: Unit::H87,
    }
}

pub(super) fn penalties() -> Penalties {
    let late = local_text(
        "If the goods have not all arrived at Duisburg by 18 December 2026, 22:59 UTC, the seller owes 0.5% of the contract value for each started day of delay, at most 5% in all.",
        "如货物未于2026年12月18日22:59（UTC）前全部运抵杜伊斯堡，每逾期一日（不足一日按一日计），卖方应支付合同总价0.5%的违约金，累计不超过5%。",
        "Ist die Ware bis zum 18. Dezember 2026 um 22:59 Uhr (UTC) nicht vollständig in Duisburg eingetroffen, schuldet der Verkäufer für jeden angefangenen Tag 0,5 % des Vertragswerts, insgesamt höchstens 5 %.",
    );
    let claim = |clause, status, share, outstanding| Claim {
        clause,
        text: late.clone(),
        debtor: Side::Seller,
        steps: vec![
            local_text(
                "3 started days late, 1 of them free.",
                "逾期3日（不足一日按一日计），其中1日为宽限期。",
                "3 angefangene Tage Verspätung, davon 1 frei.",
            ),
            local_text("2 × 0.5% = 1%", "2 × 0.5% = 1%", "2 × 0,5 % = 1 %"),
        ],
        is_earlier_part: false,
        claimed_before: Bps(if status == ClaimStatus::Running { 50 } else { 0 }),
        share: Bps(share),
        outstanding: Bps(outstanding),
        status,
        until: (status == ClaimStatus::Open).then(|| parse_time("2027-01-08T12:00:00.000Z")),
        records: vec![record_id(2), record_id(77)],
    };
    Penalties {
        contract: "V-2026-08".to_owned(),
        order: "PO-2026-0117".to_owned(),
        seller: seller(),
        buyer: buyer(),
        value: Some(Money {
            amount: 7_505_402,
            currency: "EUR".to_owned(),
        }),
        claims: vec![
            claim(1, ClaimStatus::Due, 100, 100),
            claim(2, ClaimStatus::Open, 250, 250),
            claim(4, ClaimStatus::Met, 50, 0),
            claim(4, ClaimStatus::Running, 75, 75),
        ],
    }
}

pub(super) fn credit_report() -> CreditReport {
    let reason = |text: LocalText, points, records: u8| Reason {
        text,
        points,
        records: (0..records).map(record_id).collect(),
    };
    let score = |role| Score {
        role,
        points: 612,
        model: "score-1".to_owned(),
        faults: 2,
        summary: ScoreSummary::default(),
        facts: CreditFacts {
            orders: 34,
            open: 1,
            settled: 33,
            in_time: Some(Bps(9_394)),
            late: 2,
            made_good: 0,
            held: 0,
            disputed: 0,
            partners: 9,
        },
        reasons: vec![
            reason(
                local_text(
                    "Where every firm begins",
                    "每家企业的起始分",
                    "Damit beginnt jede Firma",
                ),
                200,
                0,
            ),
            reason(
                local_text(
                    "Delivered in time, as others say: 31",
                    "经他方证实按时交付：31",
                    "Pünktlich geliefert, wie andere sagen: 31",
                ),
                460,
                5,
            ),
            reason(
                local_text(
                    "Orders delivered late: 2",
                    "逾期交付的订单：2",
                    "Aufträge verspätet geliefert: 2",
                ),
                -48,
                2,
            ),
        ],
    };
    CreditReport {
        about: seller(),
        as_of: parse_time("2026-12-20T14:02:31.000Z"),
        inquirer: Some((buyer().name, Purpose::Trade)),
        since: Some(parse_time("2024-03-01T00:00:00.000Z")),
        scores: vec![score(ScoredRole::Merchant), score(ScoredRole::Buyer)],
    }
}

pub(crate) fn order_subject() -> Subject {
    let party: Party = "did:key:z6MkhaXgBZDvotDkL5257faiztiGiC2QtKLGpbnnEGta2doK"
        .parse()
        .unwrap();
    format!("order:{party}:PO-2026-0117").parse().unwrap()
}

pub(super) fn document(content: PdfContent) -> PdfDocument {
    let kinds = ["filed", "amended", "requested", "appealed", "decided", "decided"];
    let source_record = |(number, kind): (usize, &str)| SourceRecord {
        record: record_id(u8::try_from(number).unwrap()),
        kind: format!("customs.{kind}"),
        about: "JL0117-H1".to_owned(),
        by: if number % 2 == 0 { buyer().name } else { seller().name },
        at: parse_time("2026-12-16T08:00:00.000Z"),
    };
    PdfDocument {
        source: DocumentSource {
            evidence_omitted: false,
            by: seller().name,
            subject: order_subject(),
            record: Some(record_id(0)),
            network: "Silk Road Alliance".to_owned(),
            network_id: record_id(9),
            height: 48_120,
            time: parse_time("2026-12-20T14:02:31.000Z"),
            utc_offset: |_| 0,
            records: kinds.into_iter().enumerate().map(source_record).collect(),
        },
        content,
    }
}

/// Every type of report by name.
pub(super) fn all_documents() -> Vec<(&'static str, PdfDocument)> {
    let contents = [
        ("penalties", PdfContent::Penalties(penalties())),
        ("credit", PdfContent::CreditReport(credit_report())),
        ("customs", PdfContent::CustomsCase(customs_case())),
    ];
    contents
        .into_iter()
        .map(|(name, content)| (name, document(content)))
        .collect()
}
