//! The fuzz target for the pattern of a number series, and its seeds.

use app::fuzzing::{Example, Pattern, infer};

/// Reads the text as a pattern, and as a number to learn one from. Either can be saved, and reads its own numbers.
pub fn fuzz_series(bytes: &[u8]) {
    let Ok(day) = "2026-12-20".parse() else { return };
    let example = Example {
        number: String::from_utf8_lossy(bytes).into_owned(),
        day,
    };
    for pattern in Pattern::parse(&example.number).into_iter().chain(infer(&example, &[])) {
        assert_eq!(Pattern::parse(&pattern.to_string()).ok().as_ref(), Some(&pattern));
        let affixes = pattern.on(example.day, "R1");
        for counter in [1, 10, 999_999_999] {
            assert_eq!(affixes.counter(&affixes.number(counter)), Some(counter));
        }
    }
}

/// Patterns and numbers.
pub fn seeds() -> Vec<Vec<u8>> {
    let texts = [
        "RE-{YYYY}-{####}",
        "{INVOICE}-C{#}",
        "发{yy}{MM}{DD}{##}号",
        "FV/080/12/2026",
        "FA2612-0007",
    ];
    texts.map(|text| text.as_bytes().to_vec()).into()
}
