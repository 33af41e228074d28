//! Samples the resident memory of the soak's processes. The first third of a run is warm-up, in which caches fill;
//! growth is the median of the last third against that of the middle one.

use super::alliance::Alliance;
use crate::measure::{quantile, round_to_thousandths};
use app::UserError;
use serde_json::{Map, Value, json};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

const SAMPLE_INTERVAL: Duration = Duration::from_secs(1);
const MIB: f64 = 1_048_576.0;

/// Samples until `is_over`, and returns a summary for each process, by name.
///
/// # Errors
/// If a process ends that was not killed.
pub fn watch(alliance: &Alliance, is_over: &AtomicBool) -> Result<Map<String, Value>, UserError> {
    let mut series: Vec<_> = alliance
        .processes()
        .map(|process| (process, Vec::<f64>::new()))
        .collect();
    while !is_over.load(Ordering::Relaxed) {
        for (process, samples) in &mut series {
            samples.extend(process.resident_bytes()?.map(|bytes| bytes / MIB));
        }
        std::thread::sleep(SAMPLE_INTERVAL);
    }
    let summaries = series
        .iter()
        .map(|(process, samples)| (process.name(), summarise(samples)));
    Ok(summaries.collect())
}

/// The median of each of `parts` equal stretches.
fn medians(samples: &[f64], parts: usize) -> Vec<f64> {
    let median = |part: usize| {
        let mut sorted = samples[part * samples.len() / parts..(part + 1) * samples.len() / parts].to_vec();
        sorted.sort_by(f64::total_cmp);
        round_to_thousandths(quantile(&sorted, 0.5))
    };
    (0..parts).map(median).collect()
}

fn summarise(samples: &[f64]) -> Value {
    let thirds = medians(samples, 3);
    json!({
        "thirds_mib": thirds,
        "tenths_mib": medians(samples, 10).iter().map(|mib| mib.round()).collect::<Vec<_>>(),
        "peak_mib": samples.iter().copied().fold(0.0, f64::max).round(),
        // Null, which fails every threshold, where memory cannot be measured.
        "growth": round_to_thousandths(thirds[2] / thirds[1]),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn growth_ignores_warm_up_and_spikes_but_shows_a_leak() {
        let mut flat: Vec<f64> = (0..900_u32).map(|second| f64::from(second.min(300))).collect();
        flat[800] = 5_000.0;
        assert_eq!(summarise(&flat)["growth"], 1.0);
        assert_eq!(summarise(&flat)["peak_mib"], 5_000.0);
        let leaking: Vec<f64> = (0..900).map(|second| 150.0 + f64::from(second)).collect();
        assert_eq!(summarise(&leaking)["growth"], 1.5);
        assert_eq!(summarise(&[0.0; 9])["growth"], Value::Null);
    }
}
