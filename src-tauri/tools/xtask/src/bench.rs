//! `cargo xtask bench`: the benchmarks and the thresholds that their results must meet.

use crate::{
    Result,
    process::Cmd,
    seaweedfs,
    setup::{self, Level},
    step::{self, Step, StepKind},
    threshold::{Metric::Json, Threshold},
};

const TIMEOUT_MINUTES: u64 = 120;

/// A name, what to run, and the thresholds for its JSON report.
type Benchmark = (&'static str, BenchCommand, &'static [Threshold]);

enum BenchCommand {
    /// `sealroad bench` with these arguments, in a release build.
    Release(&'static str),
    Shell(&'static str),
}

use BenchCommand::{Release, Shell};

const fn at_least(pointer: &'static str, limit: f64) -> Threshold {
    Threshold::Min(Json(pointer), limit)
}

const fn at_most(pointer: &'static str, limit: f64) -> Threshold {
    Threshold::Max(Json(pointer), limit)
}

/// A new light node syncs to the newest header, then fetches the records it follows.
const LIGHT_SYNC_THRESHOLDS: &[Threshold] = &[
    at_least("/set_changes", 20.0),
    at_most("/ms", 1_000.0),
    at_most("/bytes", 100_000.0),
    at_least("/followed_records", 10_000.0),
    at_most("/catch_up_ms", 5_000.0),
];

const SPREAD_THRESHOLDS: &[Threshold] = &[
    at_least("/open_trades", 10_000.0),
    at_least("/signing_firms", 200.0),
    at_most("/checked/steps_sharing_a_block", 0.0),
    at_least("/checked/fsck_clean", 1.0),
    // Only reported.
    at_least("/cpu_ms_per_record", 0.0),
];

#[rustfmt::skip]
const BENCHMARKS: &[Benchmark] = &[
    ("solo", Release("solo --records 200000"), &[
        at_least("/committed_per_s", 10_000.0),
        at_least("/bound_ratio", 0.40),
        at_most("/disk_ratio", 1.6),
        at_most("/rss_ratio", 1.1),
        at_most("/p99_ms", 500.0),
        at_least("/fsck_clean", 1.0),
        at_least("/verified_by_evidence", 1_000.0),
        // 70 % of the reference machine: on slower hardware the other figures are not comparable.
        at_least("/bound_parts/verify_batch_256_one_thread_per_s", 53_900.0),
        at_least("/bound_parts/insert_indexed_full_groups_1000_per_s", 45_430.0),
    ]),
    ("solo-mixed", Release("solo --records 200000 --rooms"), &[
        at_least("/committed_per_s", 8_000.0),
        at_least("/fsck_clean", 1.0),
    ]),
    ("catch-up", Release("catch-up --rooms"), &[
        at_least("/replay_ratio", 2.0),
        at_least("/blocks_signed_after_return", 1.0),
    ]),
    ("network", Release("network --validators 4 --seconds 120 --soak 600"), &[
        at_least("/committed_per_s", 10_000.0),
        at_least("/soak_per_s", 4_500.0),
        at_least("/checked/fsck_clean", 1.0),
        at_least("/checked/roots_equal", 1.0),
        at_least("/checked/verified_by_evidence", 1_000.0),
        // Only reported.
        at_least("/bound_ratio", 0.0),
        at_least("/cpu_ms_per_record", 0.0),
    ]),
    ("solo-spread", Release("solo --records 310500 --rooms --spread --fsck"), SPREAD_THRESHOLDS),
    ("network-spread", Release("network --records 310500 --rooms --spread --fsck"), SPREAD_THRESHOLDS),
    ("network-mixed", Release("network --validators 4 --seconds 120 --rooms"), &[
        at_least("/committed_per_s", 10_000.0),
        at_least("/checked/rule_set", 2.0),
        at_most("/reader_index_lag_s", 5.0),
        at_least("/kinds", 20.0),
        at_least("/checked/fsck_clean", 1.0),
        at_least("/checked/roots_equal", 1.0),
    ]),
    // Memory is judged on the validator and the desktop that are never killed.
    ("soak", Release("soak --seconds 1800"), &[
        at_least("/acknowledged/load", 300_000.0),
        at_least("/acknowledged/desktops", 2_000.0),
        at_least("/sealed/sent/private_fields", 1_000.0),
        at_least("/sealed/sent/attachments", 500.0),
        at_least("/sealed/sent/messages", 500.0),
        at_least("/faults/validator_kills", 50.0),
        at_least("/faults/desktop_kills", 15.0),
        at_least("/drained", 1.0),
        at_most("/checked/lost", 0.0),
        at_most("/sealed/lost", 0.0),
        at_most("/double_votes", 0.0),
        at_least("/checked/roots_equal", 1.0),
        at_least("/checked/fsck_clean", 1.0),
        at_most("/memory/validator-1/growth", 1.10),
        at_most("/memory/desktop-1/growth", 1.10),
    ]),
    ("light-1000", Release("light --blocks 1000"), LIGHT_SYNC_THRESHOLDS),
    ("light-10000", Release("light --blocks 10000"), LIGHT_SYNC_THRESHOLDS),
    ("light-100000", Release("light --blocks 100000"), LIGHT_SYNC_THRESHOLDS),
    ("light-1000000", Release("light --blocks 1000000"), LIGHT_SYNC_THRESHOLDS),
    // From signing to confirmation, on the author's light node.
    ("confirmation", Release("desktop"), &[at_least("/records", 200.0), at_most("/p50_ms", 300.0), at_most("/p99_ms", 1_000.0)]),
    // The same in an open network, during a flood without stamps against without one.
    ("flood", Release("flood"), &[at_least("/flood/records_per_s", 10_000.0), at_most("/flood/accepted_requests", 0.0), at_most("/ratio", 1.25)]),
    // From the request to the file on a light desktop, with four validators; and checking it offline.
    ("credit-proof", Release("credit-proof"), &[at_least("/held", 20.0), at_most("/prove_most_ms", 3_000.0), at_most("/check_most_ms", 500.0)]),
    ("startup", Release("start --records 1000000"), &[at_most("/added_ms", 300.0)]),
    ("search", Release("search --records 1000000"), &[at_most("/search_p99_ms", 50.0), at_most("/open_p99_ms", 50.0)]),
    ("product-search", Release("market --records 200000"), &[
        at_least("/products", 100_000.0),
        at_most("/market/p99_ms", 50.0),
        at_most("/product_list/p99_ms", 50.0),
        at_most("/search_box/p99_ms", 50.0),
    ]),
    // Confirming a record while large exports run, against the same without them.
    ("exports", Release("exports"), &[at_least("/exports", 5.0), at_most("/ratio", 2.0)]),
    ("import", Release("import --records 100000"), &[
        at_least("/columns_read", 19.0),
        at_least("/listed", 100_000.0),
        at_most("/stored_seconds", 30.0),
        at_least("/peak_mb", 1.0),
        at_most("/peak_mb", 400.0),
        at_least("/disk_mb", 1.0),
        at_most("/disk_mb", 600.0),
        at_most("/ratio", 12.0),
        at_most("/preview_bytes", 2_000_000.0),
        at_least("/xlsx/listed", 100_000.0),
        at_most("/xlsx/stored_seconds", 30.0),
        at_most("/xlsx/peak_mb", 400.0),
        at_least("/next_day/accepted", 20_000.0),
        at_most("/next_day/accepted", 20_000.0),
        at_most("/next_day/stored_seconds", 30.0),
        at_most("/next_day/peak_mb", 400.0),
    ]),
    ("order", Release("order"), &[at_least("/lines", 500.0), at_most("/sign_s", 2.0), at_most("/open_s", 2.0), at_most("/print_s", 2.0)]),
    ("oversized", Release("oversized"), &[at_most("/slowest_s", 2.0)]),
    ("travel", Release("travel --orders 3000"), &[at_most("/abroad_to_rebuilt", 0.2), at_most("/logs_mb/idle", 20.0)]),
    ("board", Release("board --shipments 100000 --events 1000000"), &[
        at_least("/shipments", 100_000.0),
        at_least("/records", 1_100_000.0),
        at_most("/open_ms", 100.0),
        at_most("/slowest_filter_ms", 100.0),
        at_most("/scan_p99_ms", 50.0),
        at_least("/milestone/shipments", 500.0),
        at_most("/milestone/sign_ms", 1_000.0),
        at_most("/home_ms", 100.0),
    ]),
    ("firm", Release("firm --orders 30000"), &[
        at_least("/overdue_on_home", 1_500.0),
        at_most("/slowest_ms", 100.0),
    ]),
    ("suppliers", Release("firm --orders 100 --purchases 10000"), &[
        at_least("/unpaid_purchases", 1_000.0),
        at_most("/slowest_supplier_ms", 100.0),
    ]),
    ("parcels", Release("parcels"), &[
        at_least("/days/9/declared", 3000.0),
        at_most("/slowest_seconds", 60.0),
        at_most("/peak_mb", 500.0),
        at_most("/ratio", 1.3),
        at_least("/delivered/parcels", 3000.0),
        at_most("/delivered/bytes_each", 30_000.0),
    ]),
    ("website", Release("website --pages 30000"), &[
        at_least("/pages", 30_000.0),
        at_least("/sheet/current_pages", 300.0),
        at_most("/sheet/page_uploads", 300.0),
        // The marker that keeps an older ledger from overwriting the site.
        at_most("/sheet/other_files", 1.0),
        at_most("/recall/seconds", 10.0),
        at_most("/idle/uploads", 0.0),
    ]),
    ("partners", Release("partners"), &[
        at_most("/slowest_change_seconds", 60.0),
        at_most("/idle/cpu_percent", 1.0),
        at_most("/idle/daily_requests_each", 300.0),
    ]),
    ("recall", Release("recall --tiers 7 --units 100000"), &[
        at_least("/items/units", 100_000.0),
        at_least("/items/exact", 1.0),
        at_most("/items/seconds", 2.0),
        at_least("/series/units", 100_000.0),
        at_least("/series/exact", 1.0),
        at_most("/series/seconds", 2.0),
    ]),
    // A record that affects five systems against a plain one; a credit score; checking a declaration of 200 lines.
    ("systems", Release("rooms"), &[
        at_most("/ratio", 2.0),
        at_most("/score_ms", 50.0),
        at_most("/score_first_look_ms", 50.0),
        at_most("/check_ms", 200.0),
    ]),
    ("verify", Release("verify --records 100"), &[at_most("/p50_ms", 30.0)]),
    ("verify-browser", Shell("cargo test --workspace --test evidence -- --nocapture hundred_records"), &[
        at_least("/p50_ms", 1.0),
        at_most("/p50_ms", 300.0),
    ]),
    ("passport", Shell("cargo test --workspace --test evidence -- --nocapture printed_label"), &[
        at_most("/bytes", 300_000.0),
        at_least("/answered_ms", 1.0),
        at_most("/answered_ms", 1_000.0),
    ]),
    ("idle-window", Shell(
        "set -- --package sealroad --package sealroad-desktop --release
         cargo build \"$@\" --bins --example empty-window &&
         cargo test \"$@\" --test e2e_desktop -- --include-ignored --nocapture idle::"
    ), &[
        at_least("/seconds", 60.0),
        at_most("/cpu_percent", 1.0),
        at_most("/pss_mib", 300.0),
        at_most("/above_empty_mib", 25.0),
    ]),
];

/// All benchmarks, or the one with this name.
pub fn select_benchmarks(name: Option<&str>) -> Result<Vec<Step>> {
    let selected = |benchmark: &&Benchmark| name.is_none_or(|name| name == benchmark.0);
    let steps: Vec<Step> = BENCHMARKS.iter().filter(selected).map(to_step).collect();
    if steps.is_empty() {
        let known: Vec<&str> = BENCHMARKS.iter().map(|(name, ..)| *name).collect();
        return Err(format!("unknown benchmark; choose from {}", known.join(", ")));
    }
    Ok(steps)
}

fn to_step((name, run, thresholds): &Benchmark) -> Step {
    let sealroad = |args| {
        let line = format!("cargo run --quiet --release -p sealroad --bin sealroad -- bench {args} --json");
        Cmd::new(&line, TIMEOUT_MINUTES).env("PATH", setup::path_with_test_tools())
    };
    let cmd = match run {
        Release(args) => sealroad(args),
        Shell(script) => Cmd::new("sh -c", TIMEOUT_MINUTES).arg(script),
    };
    Step::new(&format!("bench {name}"), StepKind::Benchmark, cmd).require(thresholds.iter().cloned())
}

/// Returns whether every threshold was met.
pub fn run(benchmarks: Vec<Step>) -> Result<bool> {
    setup::prepare(Level::Tests)?;
    seaweedfs::install()?;
    let counts = step::run_serial(benchmarks);
    println!("logs are in {}\n{counts}", step::LOG_DIR);
    Ok(counts.failed == 0)
}
