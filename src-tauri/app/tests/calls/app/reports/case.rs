//! Fixture: the customs case of the sample trade used in the PDF tests.

use super::samples::{buyer, local_text, order_subject, parse_time, pieces, place, record_id, seller};
use customs::report::{CustomsCase, Origin};
use customs::trade_documents::{NamedParty, Persons};
use print::letterhead::Letterhead;
use systems::customs::records::{Decision, Declaration, FilingLine, Regime};
use systems::customs::view::{
    FilingAppealView, FilingClockView, FilingDecisionView, FilingRequestView, FilingStatus, FilingVersionView,
    FilingView,
};
use systems::marketplace::records::Identifiers;
use systems::shared::goods::EventTime;
use systems::shared::money::Prices;

fn sample_declaration() -> Declaration {
    let line = |place: usize| FilingLine {
        product: "gs1:01/04012345123456".parse().unwrap(),
        tariff: "6302310090".to_owned(),
        description: "Bed linen of cotton, woven, not printed 棉制机织床上用品".to_owned(),
        origin: "CN".to_owned(),
        quantity: pieces(600),
        net_grams: 625_000,
        gross_grams: 660_250,
        procedures: vec!["F48".to_owned()],
        identifiers: Identifiers {
            merchant: Some(format!("JL-{place}")),
            manufacturer: None,
            standard: Some("04012345123456".to_owned()),
        },
        certificates: Vec::new(),
    };
    Declaration {
        regime: Regime::EuH1,
        authority: None,
        transport_document: "CIM 80 55 0117 4711".to_owned(),
        packages: 40,
        gross_grams: 2_112_000,
        lines: (0..4).map(line).collect(),
        rules: "eu-2026-11-01".to_owned(),
        parts: None,
    }
}

fn sample_filing() -> FilingView {
    let version = |number, reason: Option<&str>| FilingVersionView {
        record: record_id(number).to_string(),
        at: "2026-12-16T08:00:00.000Z".to_owned(),
        reason: reason.map(str::to_owned),
        changes: Vec::new(),
    };
    let decision = |number, decision, appeal| FilingDecisionView {
        is_corrected: None,
        correctable_until: None,
        record: record_id(number).to_string(),
        decision,
        declaration: record_id(0).to_string(),
        basis: "Regulation (EU) No 952/2013, Article 188".to_owned(),
        reason: local_text(
            "The gross mass differs from the waybill.",
            "毛重与运单不符。",
            "Die Bruttomasse weicht vom Frachtbrief ab.",
        ),
        at_fault: decision == Decision::Hold,
        place: None,
        at: EventTime {
            time: parse_time("2026-12-17T10:00:00.000Z"),
            zone: "+01:00".to_owned(),
        },
        until: None,
        appeal,
    };
    let appeal = FilingAppealView {
        record: record_id(3).to_string(),
        at: "2026-12-17T12:00:00.000Z".to_owned(),
        grounds: local_text(
            "The scale was not calibrated.",
            "磅秤未经校准。",
            "Die Waage war nicht geeicht.",
        ),
        upheld: Some(true),
        reason: Some(local_text("Weighed again.", "已重新称重。", "Neu gewogen.")),
    };
    FilingView {
        subject: order_subject(),
        number: "JL0117-H1".to_owned(),
        owner: String::new(),
        shipment: "tracking:1".parse().unwrap(),
        status: FilingStatus::Released,
        declaration: sample_declaration(),
        versions: vec![version(0, None), version(1, Some("A digit was wrong."))],
        requests: vec![FilingRequestView {
            record: record_id(2).to_string(),
            what: local_text("The weighing slip", "过磅单", "Den Wiegeschein"),
            until: "2026-12-20T10:00:00.000Z".to_owned(),
            open: false,
            answer: None,
        }],
        decisions: vec![
            decision(4, Decision::Hold, Some(appeal)),
            decision(5, Decision::Release, None),
        ],
        withdrawn: None,
        clock: Some(FilingClockView {
            since: "2026-12-16T08:00:00.000Z".to_owned(),
            waited: 3_127,
            held: 1_500,
        }),
    }
}

pub(super) fn customs_case() -> CustomsCase {
    let authority = Letterhead {
        tax_number: None,
        name: local_text(
            "Main Customs Office Duisburg",
            "杜伊斯堡海关总署",
            "Hauptzollamt Duisburg",
        ),
        address: None,
        country: "DE".to_owned(),
        identifiers: Vec::new(),
    };
    CustomsCase {
        filing: sample_filing(),
        declarant: buyer(),
        authority: Some(authority),
        shipment: "JL-0117".to_owned(),
        values: Some(Prices {
            currency: "EUR".to_owned(),
            freight: 0,
            lines: vec![1_234_567; 4],
        }),
        customs_value: Some((
            customs::valuation::Basis::EuBorder,
            systems::shared::money::Money {
                amount: 5_120_000,
                currency: "EUR".to_owned(),
            },
        )),
        persons: Some(Persons {
            exporter: Some(NamedParty {
                name: Some("Zhao Minghua 赵明华".to_owned()),
                phone: Some("+86 431 8888 0117".to_owned()),
                ..NamedParty::default()
            }),
            ..Persons::default()
        }),
        findings: vec![local_text(
            "The waybill says 2,112 kg, the declaration 2,641 kg.",
            "运单为2,112千克，申报为2,641千克。",
            "Der Frachtbrief sagt 2 112 kg, die Anmeldung 2 641 kg.",
        )],
        origins: vec![Origin {
            name: local_text(
                "Duvet cover, cotton, 220 × 240 cm",
                "纯棉被套 220×240厘米",
                "Bettbezug, Baumwolle, 220 × 240 cm",
            ),
            lot: "L-26-001".to_owned(),
            maker: seller().name,
            place: Some(place("吉林雪绒工厂", "CNCGC")),
            at: Some(parse_time("2026-10-02T08:00:00.000Z")),
            record: Some(record_id(6)),
        }],
    }
}
