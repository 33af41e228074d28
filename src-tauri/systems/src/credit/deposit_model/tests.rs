//! Checks the deposit model's closed forms against payoffs summed period by period.

use super::wording::NOTE_CASE_COUNTS;
use super::{CurveParameter, Trade, WHOLE, deposit_curve, propose_deposit};

const CERTAIN_TRADE: Trade = Trade {
    worth: 3,
    cost: 2,
    discount: WHOLE,
    survival: WHOLE,
    detection: WHOLE,
};

/// A deterministic linear congruential generator.
struct Lcg(u64);

impl Lcg {
    fn in_range(&mut self, from: i64, to: i64) -> i64 {
        self.0 = self
            .0
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        from + i64::try_from(self.0 >> 33).unwrap() % (to - from + 1)
    }
}

/// The payoffs of always performing and of one breach with this deposit, summed period by period.
fn summed_payoffs(trade: &Trade, deposit: i64) -> (f64, f64) {
    let share = |millionths: i64| millionths as f64 / WHOLE as f64;
    let worth = trade.worth as f64;
    let cost = trade.cost as f64;
    let factor = share(trade.survival) / (1.0 + share(trade.discount));
    let mut later = 0.0;
    let mut period = (worth - cost) / 2.0 * factor;
    while period.abs() > worth * 1e-13 {
        later += period;
        period *= factor;
    }
    let detected = share(trade.detection);
    let keeping = (worth - cost) / 2.0 + later;
    (
        keeping,
        worth - cost / 2.0 + (1.0 - detected) * later - detected * deposit as f64,
    )
}

#[test]
fn worked_example_needs_a_deposit() {
    let proposal = propose_deposit(&CERTAIN_TRADE).unwrap();
    assert!(!proposal.keeps);
    // 3/2 − 1/2 = 1 makes both alike; anything above it decides.
    assert_eq!((proposal.threshold, proposal.deposit), (333_334, 2));
    let (keeping, breaking) = summed_payoffs(&CERTAIN_TRADE, 0);
    assert!(
        (keeping - 1.0).abs() < 1e-9 && (breaking - 2.0).abs() < 1e-9,
        "{keeping} {breaking}"
    );
    let patient = Trade {
        discount: 333_333,
        ..CERTAIN_TRADE
    };
    assert!(propose_deposit(&patient).unwrap().keeps);
}

#[test]
fn closed_form_matches_direct_sums_on_random_cases() {
    let mut rng = Lcg(1);
    let mut wrong = 0;
    let mut silent = 0;
    for case in 0..NOTE_CASE_COUNTS[0] {
        let worth = rng.in_range(2, 1_000_000);
        let chance = |rng: &mut Lcg| {
            if case % 2 == 0 {
                WHOLE
            } else {
                rng.in_range(WHOLE / 10, WHOLE)
            }
        };
        let trade = Trade {
            worth,
            cost: rng.in_range(1, worth - 1),
            discount: rng.in_range(20_000, 3 * WHOLE),
            survival: chance(&mut rng),
            detection: chance(&mut rng),
        };
        let proposal = propose_deposit(&trade).unwrap();
        assert_eq!(proposal.keeps, trade.discount < proposal.threshold, "{trade:?}");
        assert_eq!(proposal.keeps, proposal.deposit == 0, "{trade:?}");
        let (keeping, breaking) = summed_payoffs(&trade, proposal.deposit);
        let least = worth as f64 * 1e-9;
        assert!(keeping > breaking - least, "{trade:?} {proposal:?}");
        if !proposal.keeps {
            let (keeping, breaking) = summed_payoffs(&trade, proposal.deposit - 1);
            assert!(keeping < breaking + least, "{trade:?} {proposal:?}");
        }
        // The paper's thresholds, on its own game: a breach is always detected, and firms never exit.
        let plain = Trade {
            survival: WHOLE,
            detection: WHOLE,
            ..trade
        };
        let worth = i128::from(trade.worth) * i128::from(WHOLE);
        let cost = i128::from(trade.cost);
        let discount = i128::from(trade.discount);
        let predicts_keep = discount * cost < worth;
        let predicts_break = (discount - i128::from(WHOLE)) * cost > worth;
        match propose_deposit(&plain).unwrap().keeps {
            _ if !predicts_keep && !predicts_break => silent += 1,
            keeps => wrong += u32::from(keeps != predicts_keep),
        }
    }
    assert_eq!([NOTE_CASE_COUNTS[0], wrong, silent], NOTE_CASE_COUNTS);
}

#[test]
fn low_survival_or_detection_raises_deposit() {
    let trade = Trade {
        worth: 10_000,
        cost: 2_000,
        discount: 100_000,
        ..CERTAIN_TRADE
    };
    // q > (1 + δ) · U / (2U − C) = 0.6111…
    let deposit = |survival, detection| {
        propose_deposit(&Trade {
            survival,
            detection,
            ..trade
        })
        .unwrap()
        .deposit
    };
    assert_eq!(deposit(611_112, WHOLE), 0);
    assert!(deposit(611_111, WHOLE) > 0);
    assert!(deposit(611_111, WHOLE / 2) > deposit(611_111, WHOLE));
}

#[test]
fn rejects_out_of_range_parameters_and_handles_extremes() {
    let most = crate::shared::check::MAX_MILLIONTHS;
    for bad in [
        Trade {
            worth: 0,
            ..CERTAIN_TRADE
        },
        Trade {
            cost: -1,
            ..CERTAIN_TRADE
        },
        Trade {
            discount: 0,
            ..CERTAIN_TRADE
        },
        Trade {
            survival: WHOLE + 1,
            ..CERTAIN_TRADE
        },
        Trade {
            detection: 0,
            ..CERTAIN_TRADE
        },
    ] {
        assert_eq!(propose_deposit(&bad), None, "{bad:?}");
    }
    let great = Trade {
        worth: most,
        cost: most,
        discount: 100 * WHOLE,
        survival: 1,
        detection: 1,
    };
    assert_eq!(propose_deposit(&great).unwrap().deposit, most);
}

#[test]
fn deposit_falls_as_detection_rises() {
    let points = deposit_curve(&CERTAIN_TRADE, CurveParameter::Detection, (0, WHOLE), 4);
    let found: Vec<(i64, i64)> = points.iter().map(|point| (point.at, point.deposit)).collect();
    // P* = 3/2p − 1/2; at 0 there is none.
    assert_eq!(found, [(250_000, 6), (500_000, 3), (750_000, 2), (1_000_000, 2)]);
    assert_eq!(deposit_curve(&CERTAIN_TRADE, CurveParameter::Cost, (0, 3), 3).len(), 4);
}

#[test]
fn explanations_exist_in_three_languages() {
    let cheap = Trade {
        discount: 100_000,
        ..CERTAIN_TRADE
    };
    for text in [
        propose_deposit(&CERTAIN_TRADE).unwrap().explanation,
        propose_deposit(&cheap).unwrap().explanation,
        super::threshold_note(),
    ] {
        assert_eq!(text.texts().count(), 3, "{text:?}");
    }
    let explanation = propose_deposit(&cheap).unwrap().explanation.de.unwrap();
    assert!(
        explanation.contains(" 50\u{A0}%") && explanation.contains("166,6\u{A0}%"),
        "{explanation}"
    );
    // The explanation omits the deposit, which would otherwise be rounded in two ways on one screen.
    let explanation = propose_deposit(&CERTAIN_TRADE).unwrap().explanation.de.unwrap();
    let found = (
        explanation.matches('%').count(),
        explanation.contains("einer Anzahlung"),
    );
    assert_eq!(found, (2, true), "{explanation}");
}
