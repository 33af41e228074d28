//! Tests that patterns are parsed, written and inferred.

use super::infer::{Example, infer};
use super::pattern::Pattern;
use chrono::{Days, NaiveDate};
use ledger::Hash;

fn inferred(numbers: &[&str], day: &str) -> String {
    let examples = Vec::from_iter(numbers.iter().map(|number| Example {
        number: (*number).to_owned(),
        day: day.parse().unwrap(),
    }));
    infer(&examples[0], &examples).map_or_else(String::new, |pattern| pattern.to_string())
}

#[test]
fn one_number_gives_its_pattern() {
    for (number, pattern) in [
        ("HT26-091", "HT{YY}-{###}"),
        ("FV/080/2026", "FV/{###}/{YYYY}"),
        ("FV/26/2026", "FV/{##}/{YYYY}"),
        ("FV/7/12/2026", "FV/{#}/{MM}/{YYYY}"),
        ("FA2612-0007", "FA{YY}{MM}-{####}"),
        ("RE20260041", "RE{YYYY}{####}"),
        ("RE20261201", "RE{YYYY}{####}"),
        ("发票20261220003号", "发票{YYYY}{MM}{DD}{###}号"),
        ("S4-2026-12", "S4-{YYYY}-{##}"),
        ("EXP/014/26-27", "EXP/{###}/26-27"),
        ("2026", "{####}"),
        ("K2019-7", "K2019-{#}"),
        ("RE-17a", ""),
        ("SAMPLE", ""),
    ] {
        assert_eq!(inferred(&[number], "2026-12-20"), pattern);
    }
}

#[test]
fn other_numbers_decide_between_readings() {
    assert_eq!(inferred(&["26001", "26000", "25999"], "2026-12-20"), "{#####}");
    assert_eq!(inferred(&["12/12/2026", "9/12/2026"], "2026-12-20"), "{#}/{MM}/{YYYY}");
}

#[test]
fn random_patterns_round_trip_and_are_learnt_from_their_numbers() {
    const TEXTS: [&str; 6] = ["RE-", "", "发票", "F[*?]/", "A B.", "HT"];
    const DATES: [&str; 6] = ["", "{YYYY}", "{YY}", "{YY}{MM}", "{YYYY}/{MM}", "{YYYY}{MM}{DD}"];
    let first_day = NaiveDate::from_ymd_opt(2024, 1, 1).unwrap();
    for seed in 0..300_u32 {
        let random = Hash::of(&seed.to_be_bytes()).0;
        let text = TEXTS[usize::from(random[0]) % TEXTS.len()];
        let date = DATES[usize::from(random[1]) % DATES.len()];
        let counter = format!("{{{}}}", "#".repeat(3 + usize::from(random[2] % 4)));
        let source = match random[3] % 3 {
            0 => format!("{text}{date}{counter}"),
            1 => format!("{text}{date}-{counter}"),
            _ => format!("{text}{counter}/{date}"),
        };
        let pattern = Pattern::parse(&source).unwrap();
        assert_eq!(pattern.to_string(), source, "seed {seed}");
        let examples = [2_u8, 1, 0].map(|step| {
            let day = first_day + Days::new(u64::from(random[4]) * 7 + u64::from(step) * 500);
            let counter = u32::from(random[5]) + u32::from(step) + 1;
            let number = pattern.on(day, "").number(counter);
            assert_eq!(pattern.on_any_day().counter(&number), Some(counter), "seed {seed}");
            assert_eq!(
                pattern.with_letter(Some("B")).on_any_day().counter(&number),
                None,
                "seed {seed}"
            );
            Example { number, day }
        });
        assert_eq!(infer(&examples[0], &examples), Some(pattern), "seed {seed}");
    }
}
