//! Limits on the figures that a command prints.

use serde_json::Value;

use crate::counts;

/// Where a figure is in a command's output.
#[derive(Clone, Copy)]
pub enum Metric {
    /// A JSON pointer into the last line that is a JSON object; `true` counts as 1.
    Json(&'static str),
    /// The largest number directly before this label, as in `17 caught`.
    Before(&'static str),
}

/// A condition on a command's output. A figure that is missing fails it.
#[derive(Clone)]
pub enum Threshold {
    Min(Metric, f64),
    Max(Metric, f64),
    Contains(String),
}

impl Metric {
    fn measure(self, output: &str) -> Option<f64> {
        match self {
            Self::Json(pointer) => {
                let object = |line| serde_json::from_str(line).ok().filter(Value::is_object);
                let report = output.lines().rev().find_map(object)?;
                let value = report.pointer(pointer)?;
                value.as_f64().or(value.as_bool().map(f64::from))
            }
            Self::Before(label) => {
                let numbers = output.lines().filter_map(|line| counts::number_before(line, label));
                numbers.max().map(|number| number as f64)
            }
        }
    }
}

impl Threshold {
    /// Whether the output meets the threshold, and a line that compares the two.
    pub fn check(&self, output: &str) -> (bool, String) {
        let (metric, bound, limit, allowed) = match *self {
            Self::Min(metric, limit) => (metric, "at least", limit, limit..=f64::INFINITY),
            Self::Max(metric, limit) => (metric, "at most", limit, f64::NEG_INFINITY..=limit),
            Self::Contains(ref text) => return (output.contains(text), format!("output contains \"{text}\"")),
        };
        let (Metric::Json(name) | Metric::Before(name)) = metric;
        let name = name.trim_matches(['/', ',']);
        match metric.measure(output) {
            Some(value) => (allowed.contains(&value), format!("{name} = {value} ({bound} {limit})")),
            None => (false, format!("{name} was not measured ({bound} {limit})")),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Metric::*, Threshold::*};

    #[test]
    fn compares_figures_with_their_limits() {
        let output = "31 caught\n{\"solo\":{\"rate\":12000.5},\"clean\":true,\"equal\":false}\nnoise";
        for (threshold, expected) in [
            (Min(Json("/solo/rate"), 10_000.0), true),
            (Min(Json("/solo/rate"), 13_000.0), false),
            (Max(Json("/solo/rate"), 13_000.0), true),
            (Max(Json("/solo/rate"), 10_000.0), false),
            (Min(Json("/clean"), 1.0), true),
            (Min(Json("/equal"), 1.0), false),
            (Min(Before("caught"), 31.0), true),
            (Min(Before("caught"), 32.0), false),
            (Contains("noise".into()), true),
        ] {
            let (met, line) = threshold.check(output);
            assert_eq!(met, expected, "{line}");
        }
    }

    #[test]
    fn a_missing_figure_fails() {
        for threshold in [
            Min(Json("/x"), 0.0),
            Max(Json("/x"), 1e9),
            Min(Before("caught"), 0.0),
            Contains("done".into()),
        ] {
            let (met, line) = threshold.check("{}");
            assert!(!met, "{line}");
        }
    }
}
