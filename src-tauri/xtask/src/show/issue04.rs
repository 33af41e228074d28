//! What issue 04 promised, each promise with the command that shows it.

use super::{Check, LONG, PLAIN, judge::Judge};

/// In the order of the issue. Tests are named within the whole workspace: for one package alone its libraries would be built once more.
pub const CHECKS: &[Check] = &[
    Check {
        name: "1-story",
        promise: "`sealroad story` tells the whole trade on four validators: every record moves what it must, the penalty is the same to the byte \
                  on all four and in the evidence, and no private word is in their files. Then all that is derived is thrown away and made \
                  anew from the records, with equal hashes; and three verifiers believe the evidence of the settled contract, and none a \
                  changed one.",
        command: "cargo test --workspace --test network --test evidence whole_story",
        judges: &[Judge::Cargo(1)],
        ..PLAIN
    },
    Check {
        name: "1-windows",
        promise: "The same trade in six real windows over four validators, in Chinese and English, by keyboard alone: from the offer to the \
                  recall, with order and contract concluded while no validator is in reach. No file of a validator holds what went \
                  from desktop to desktop.",
        command: "cargo test --workspace --test network --test e2e_desktop one_trade_through_all_rooms",
        environment: LONG,
        minutes: 40,
        judges: &[Judge::Cargo(1), Judge::Wrote(PICTURES, 20_000)],
        ..PLAIN
    },
    Check {
        name: "2-contracts",
        promise: "Stories of contracts: on time, early, late over a month's end, capped, grace, held, corrected, two clauses at once; and those \
                  who cheat gain nothing.",
        command: "cargo test --workspace --lib contracts::",
        judges: &[Judge::Cargo(25)],
        ..PLAIN
    },
    Check {
        name: "2-customs",
        promise: "Honest declarations are never held up, and the lie of each check is found.",
        command: "cargo test --workspace --lib customs::",
        judges: &[Judge::Cargo(25)],
        ..PLAIN
    },
    Check {
        name: "2-credit",
        promise: "What a score is made of, and that rings, whitewash and slander gain nothing.",
        command: "cargo test --workspace --lib credit::",
        judges: &[Judge::Cargo(25)],
        ..PLAIN
    },
    Check {
        name: "4-ceb",
        promise: "Exports for China's customs are valid by the published schemas; the published samples are read, and what contradicts itself \
                  in them is found.",
        command: "cargo test --workspace --test ceb_corpus",
        needs: &["SEALROAD_CORPUS"],
        judges: &[Judge::Cargo(4)],
        ..PLAIN
    },
    Check {
        name: "4-export",
        promise: "What `sealroad ceb export` writes of filings on the ledger under 9610, 9710 and 9810 is valid by the published schema.",
        command: "cargo test --workspace --test terminal customs::",
        needs: &["SEALROAD_CORPUS"],
        judges: &[Judge::Cargo(4)],
        ..PLAIN
    },
    Check {
        name: "5-landed",
        promise: "What it costs to land goods in the EU, in worked cases before and after each date, each naming its rule.",
        command: "cargo test --workspace --lib customs::duty",
        judges: &[Judge::Cargo(3)],
        ..PLAIN
    },
    Check {
        name: "6-promise",
        promise: "The promise model agrees with direct summation in 200,000 random cases, and U=3, C=2, δ=1 breaks the promise.",
        command: "cargo test --workspace --lib credit::promise",
        judges: &[Judge::Cargo(3)],
        ..PLAIN
    },
    Check {
        name: "7-private",
        promise: "Prices and words go from desktop to desktop only; no validator's file holds them.",
        command: "cargo test --workspace --lib desks::private",
        judges: &[Judge::Cargo(1)],
        ..PLAIN
    },
    Check {
        name: "8-pages",
        promise: "All pages and their words in three languages; axe finds nothing.",
        command: "npm --prefix ui run test",
        judges: &[Judge::Vitest(900)],
        ..PLAIN
    },
    Check {
        name: "8-pictures",
        promise: "The story goes on through every form of the four rooms. Each screen is pictured in three languages (screens/) and each paper \
                  made in them (papers/), for a person to judge; axe finds nothing in the real window, colours included.",
        command: "cargo test --workspace --test network --test e2e_desktop every_screen_and_paper",
        environment: LONG,
        minutes: 60,
        judges: &[Judge::Cargo(1)],
        ..PLAIN
    },
    Check {
        name: "9-rooms",
        promise: "A record that moves five rooms costs at most twice a plain one; a score with its reasons takes less than 50 ms, the check of a \
                  declaration of 200 lines less than 200.",
        command: "cargo run --quiet --release -p app --bin sealroad -- bench rooms --json",
        minutes: 60,
        judges: &[
            Judge::AtMost("/ratio", 2.0),
            Judge::AtMost("/score_ms", 50.0),
            Judge::AtMost("/score_first_look_ms", 50.0),
            Judge::AtMost("/check_ms", 200.0),
        ],
        ..PLAIN
    },
    Check {
        name: "9-search",
        promise: "A search among 100,000 products takes less than 100 ms.",
        command: "cargo run --quiet --release -p app --bin sealroad -- bench market --records 200000 --json",
        minutes: 60,
        judges: &[Judge::AtLeast("/products", 100_000.0), Judge::AtMost("/p99_ms", 100.0)],
        ..PLAIN
    },
    Check {
        name: "9-solo",
        promise: "One node alone commits real records of all rooms, mixed, at no less than four fifths of what issue 02 asked for.",
        command: "cargo run --quiet --release -p app --bin sealroad -- bench solo --records 200000 --rooms --json",
        minutes: 60,
        judges: &[
            Judge::AtLeast("/committed_per_s", 8_000.0),
            Judge::AtLeast("/bound_ratio", 0.32),
            Judge::AtLeast("/fsck_clean", 1.0),
        ],
        ..PLAIN
    },
    Check {
        name: "9-mixed",
        promise: "Four validators commit real records of all rooms, mixed, at no less than four fifths of what issue 03 asked for.",
        command: "cargo run --quiet --release -p app --bin sealroad -- bench network --validators 4 --seconds 120 --rooms --json",
        minutes: 60,
        judges: &[
            Judge::AtLeast("/committed_per_s", 8_000.0),
            Judge::AtLeast("/kinds", 20.0),
            Judge::AtLeast("/checked/fsck_clean", 1.0),
            Judge::AtLeast("/checked/roots_equal", 1.0),
        ],
        ..PLAIN
    },
];

/// The windows at the points that matter.
#[rustfmt::skip]
const PICTURES: &[&str] = &[
    "target/show/04/story-offer-zh.png", "target/show/04/story-report-en.png", "target/show/04/story-contract-zh.png",
    "target/show/04/story-contract-en.png", "target/show/04/story-apart-en.png", "target/show/04/story-contradiction-en.png",
    "target/show/04/story-worklist-en.png", "target/show/04/story-hold-en.png", "target/show/04/story-moved-zh.png",
    "target/show/04/story-late-zh.png", "target/show/04/story-settled-en.png", "target/show/04/story-repaid-en.png",
    "target/show/04/story-recall-en.png", "target/show/04/story-credit-zh.png",
];
