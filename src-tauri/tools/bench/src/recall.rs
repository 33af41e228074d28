//! Benchmarks the recall of one dye lot through several tiers, and compares what it finds with what was planted.

mod fill;

use super::BenchArgs;
use super::measure::round_to_thousandths;
use super::network::bench_error;
use super::solo::scratch_path;
use crate::app_calls::{PASSPHRASE, open};
use app::UserError;
use fill::{Form, Outcome};
use recall::impact::types::RecallImpact;
use serde_json::{Value, json};
use std::path::Path;
use std::time::Instant;

/// How often the recall is measured; the first run follows a restart.
const RUNS: usize = 3;

/// `bench recall`: once with a subject for each unit, and once with series.
pub fn run(bench: &BenchArgs) -> Result<Value, UserError> {
    run_sized(bench.tiers, bench.units)
}

fn run_sized(tiers: u32, units: usize) -> Result<Value, UserError> {
    let mut report = json!({ "tiers": tiers.max(1) });
    for (name, form) in [("items", Form::Items), ("series", Form::Series)] {
        let path = scratch_path("recall")?;
        let outcome = measure(&path, form, tiers.max(1), units);
        let _ignored = std::fs::remove_dir_all(&path);
        report[name] = outcome?;
    }
    Ok(report)
}

/// An impact in the form in which it was planted.
fn outcome(impact: RecallImpact) -> Outcome {
    let mut found = Outcome::default();
    for lot in impact.lots {
        for series in &lot.series {
            let serials = (0..series.count).filter_map(|position| Some(series.range.as_ref()?.serial(position)));
            found
                .units
                .extend(serials.map(|serial| (serial, lot.goods.number.clone())));
        }
        found.lots.insert(lot.goods.number, (lot.tier, lot.quantity.value));
    }
    for holder in impact.holders {
        let name = holder.name.en.unwrap_or_default();
        for line in holder.lines {
            *found.held.entry((name.clone(), line.goods.number)).or_default() += line.quantity.value;
            found
                .units
                .extend(line.serials.into_iter().map(|serial| (serial, name.clone())));
        }
    }
    found.units.sort();
    found
}

fn measure(path: &Path, form: Form, tiers: u32, units: usize) -> Result<Value, UserError> {
    let start = Instant::now();
    let (dye, planted) = fill::fill(&open(path)?, form, tiers, units)?;
    let fill_s = start.elapsed().as_secs();
    let app = open(path)?;
    app.unlock_for_reading(PASSPHRASE)?;
    app.workspace()?.node.wait_for_views();
    let timed = |request: Value| -> Result<(Value, f64), UserError> {
        let start = Instant::now();
        let reply = app.call(request).map_err(bench_error)?;
        Ok((reply, round_to_thousandths(start.elapsed().as_secs_f64())))
    };
    let mut runs = Vec::new();
    let mut reply = Value::Null;
    for _ in 0..RUNS {
        let (impact, seconds) = timed(json!({ "call": "recall-impact", "scope": { "subjects": [dye] } }))?;
        runs.push(seconds);
        reply = impact;
    }
    let (_, trace_s) = timed(json!({ "call": "trace", "subject": dye, "whole": true }))?;
    let impact: RecallImpact = serde_json::from_value(reply).map_err(bench_error)?;
    let holders = impact.holders.len();
    let has_gaps = !impact.gaps.is_empty();
    let found = outcome(impact);
    Ok(json!({
        "lots": found.lots.len(),
        "units": found.units.len(),
        "holders": holders,
        "exact": u8::from(found == planted && !has_gaps),
        "seconds": runs.iter().copied().fold(0.0, f64::max),
        "runs_s": runs,
        "trace_s": trace_s,
        "fill_s": fill_s,
    }))
}

#[cfg(test)]
mod tests {
    #[test]
    fn recall_finds_exactly_what_was_planted() {
        // Enough for shipments that are packed with reservations.
        let report = super::run_sized(3, 320).unwrap();
        for form in ["items", "series"] {
            let found = ["exact", "units", "lots"].map(|name| report[form][name].as_u64());
            assert_eq!(found, [Some(1), Some(320), Some(13)], "{report}");
        }
    }
}
