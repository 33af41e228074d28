//! Tests the grammar of payment terms.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use systems::shared::money::Bps;
use trade::orders::payment_terms::schedule::schedule_wording;
use trade::orders::payment_terms::{Milestone, PaymentTerms, wording};
use trade::orders::types::Instalment;
use trade::orders::types::PaymentTrigger::{BeforeShipment, BlCopy, Deposit, LetterOfCredit, Net};

/// The schedule, or else the due day of an invoice of 10 January, and the texts that give it.
const TERMS: [(&str, &str); 21] = [
    (
        "50 Deposit 0, 50 BlCopy 30",
        "下单付50%，开船后30天付50%|50% with order, 50% 30 days after shipment",
    ),
    (
        "30 Deposit 0, 70 BlCopy 0",
        "30% T/T deposit 70% against B/L copy|预付30％，余款见提单副本|三成定金，七成尾款见提单复印件付清|\
        T/T, 30% in advance and the balance 70% against copy of B/L|30 % Anzahlung, Rest gegen B/L-Kopie|30%TT+70%见提单COPY",
    ),
    (
        "30 Deposit 0, 70 BeforeShipment 0",
        "30% T/T, balance before shipment|定金30%发货前付70%|百分之三十定金，发货前付清|\
        deposit 30% balance prior to shipment|30% bei Auftragserteilung / 70% vor Versand|30% down, 70% balance before loading",
    ),
    (
        "30 Deposit 0, 70 BeforeShipment 10",
        "30% deposit, 70% 10 days before shipment",
    ),
    (
        "30 Deposit 7, 70 BlCopy 14",
        "合同签订后7日内支付30%，余款提单日后两周内付清",
    ),
    (
        "30 Deposit 0, 70 Net 60",
        "30% Now, Balance 60 Days|30% deposit, 70% O/A 60 days",
    ),
    (
        "100 Net 30",
        "Net 30|N30|n/30|thirty (30) days from date of invoice|账期30天|Zahlbar innerhalb von dreißig Tagen ohne Abzug",
    ),
    (
        "100 Net 45",
        "45 Tage|net forty-five|fünfundvierzig Tage netto|开票后四十五天|OA45",
    ),
    (
        "100 Net 0",
        "Due on receipt|Immediate Payment|zahlbar sofort und ohne Abzug",
    ),
    ("100 Deposit 0", "Vorkasse|100% T/T in advance|前TT|Cash with order"),
    ("100 BeforeShipment 0", "款到发货|full payment before shipment"),
    (
        "100 BlCopy 120",
        "one hundred and twenty days after B/L date|提单日后一百二十天",
    ),
    ("100 LetterOfCredit 0", "L/C at sight|即期信用证|Sichtakkreditiv"),
    ("100 LetterOfCredit 90", "Usance L/C 90 days|90天远期信用证"),
    ("2027-03-10", "Net 2 months|zwei Monate nach Rechnungsdatum|账期两个月"),
    ("2027-03-02", "月结30天|EOM+30|30 days after end of month"),
    (
        "2027-02-09",
        "2/10 Net 30|2/10,1/20,n/30|2% 10 net 30|14 Tage 2% Skonto, 30 Tage netto|10 Tage 2,5%, 30 Tage netto",
    ),
    ("2028-02-14", "Net 400"),
    ("2027-01-10", "T/T"),
    (
        "words",
        "30% deposit|Deposit|L/C|D/P at sight|D/A 60 days|CAD|Kasse gegen Dokumente|货到付款|次月25日|Net 30 EOM|T/T 30/70|\
        L/C 60 days after B/L date|L/C 30 days before shipment|10 working days after invoice|14 Tage 2% Skonto|T/T or L/C|\
        30 Tage nach Wareneingang|30 days after order|30 days in advance|7 days before B/L|USD 5,000 deposit, balance net 30|\
        15th of the following month|bis zum 15. des Folgemonats|1/3 bei Auftrag, 2/3 bei Lieferung|3月15日前付款|within a month",
    ),
    (
        "unknown",
        "|%%%|0001|30-60 days|no deposit|Net 30?|50% deposit, 70% before shipment|not before shipment|T/T 30",
    ),
];

fn outcome(text: &str) -> String {
    let Some(terms) = PaymentTerms::parse(text) else {
        return "unknown".to_owned();
    };
    let part = |part: &Instalment| format!("{} {:?} {}", part.share.0 / 100, part.due, part.days);
    match (terms.schedule(), terms.due_day("2027-01-10".parse().unwrap())) {
        (Some(schedule), _) => schedule.iter().map(part).collect::<Vec<_>>().join(", "),
        (None, day) => day.map_or("words".to_owned(), |day| day.to_string()),
    }
}

fn cases() -> impl Iterator<Item = (&'static str, &'static str)> {
    TERMS
        .iter()
        .flat_map(|(expected, texts)| texts.split('|').map(|text| (text, *expected)))
}

#[test]
fn terms_give_a_schedule_or_a_day_only_if_they_say_so() {
    let wrong = cases().filter(|(text, expected)| outcome(text) != *expected);
    let wrong: Vec<_> = wrong.map(|(text, _)| (text, outcome(text))).collect();
    assert!(wrong.is_empty(), "{wrong:?}");
}

#[test]
fn one_clear_payment_needs_no_schedule() {
    for (is_enough, period, texts) in [
        (
            true,
            None,
            "14 Tage 2% Skonto, 30 Tage netto|8 Tg. 2,5 %, 30 Tg. rein netto|月结60天|60 days end of month",
        ),
        (
            true,
            None,
            "1.5% discount if paid within 14 days, otherwise net 60|30 Tage zum Monatsende",
        ),
        (
            true,
            None,
            "10天内付款享2%现金折扣，30天内全额付款|D/A 45 days after sight|Kasse gegen Dokumente",
        ),
        (true, Some((Milestone::Delivery, 0)), "Cash on delivery|COD|货到付款"),
        (
            true,
            Some((Milestone::Delivery, 45)),
            "45 Tage nach Wareneingang|收货后45天付款|within 45 days of receipt of goods",
        ),
        (
            true,
            Some((Milestone::Arrival, 14)),
            "14 Tage nach Ankunft im Hafen|货到港后14天",
        ),
        (
            false,
            Some((Milestone::Arrival, 30)),
            "20% down payment, 80% within 30 days after arrival",
        ),
        (
            false,
            None,
            "2/10 Net 30|Net 2 months|Vorkasse abzgl. 2 % Skonto|7 days before arrival|50% on delivery|到货前付清",
        ),
    ] {
        for text in texts.split('|') {
            let terms = PaymentTerms::parse(text).expect(text);
            assert_eq!(
                (terms.needs_no_schedule(), terms.period_after()),
                (is_enough, period),
                "{text}"
            );
            assert_eq!(terms.schedule(), None, "{text}");
        }
    }
}

#[test]
fn reads_its_own_wording_in_every_language() {
    let part = |share, due, days| Instalment {
        share: Bps(share),
        due,
        days,
    };
    for due in [Deposit, BeforeShipment, BlCopy, LetterOfCredit, Net] {
        for days in [0, 30] {
            let written = vec![part(2_050, Deposit, 0), part(7_950, due, days)];
            for text in schedule_wording(&written).texts() {
                let read = PaymentTerms::parse(text).and_then(|terms| terms.schedule());
                assert_eq!(read.as_ref(), Some(&written), "{text}");
            }
        }
    }
    let printed = wording(Some(&[part(10_000, BlCopy, 30)]), Some("提单日后三十天")).unwrap();
    assert_eq!(printed.zh.unwrap(), "提单日后三十天");
    assert_eq!(printed.en.unwrap(), "100% within 30 days of the B/L date");
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn an_unknown_word_is_never_passed_over(
        (text, _) in prop::sample::select(cases().collect::<Vec<_>>()),
        place: prop::sample::Index,
        word in "zq[a-z]{2,6}|[甲乙丙非未勿]{1,2}|not|nicht|except",
    ) {
        let mut chars: Vec<String> = text.chars().map(String::from).collect();
        chars.insert(place.index(chars.len() + 1), format!(" {word} "));
        prop_assert_eq!(outcome(&chars.concat()), "unknown");
    }
}
