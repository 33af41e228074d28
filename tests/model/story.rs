//! Prints the steps of one firm, decides when it has taken enough, and reports what differs from the model.

use crate::office::Outcome;
use crate::{Counts, count_step, setting};
use std::fmt::Debug;
use std::time::{Duration, Instant};
use test_support::TIMEOUT;

pub struct Story {
    length: usize,
    taken: usize,
    /// Words that no step has had yet.
    missing: Vec<&'static str>,
    differences: Vec<String>,
}

impl Story {
    /// After `default_length` steps, it takes only those with a required word that is still missing.
    pub fn new(default_length: u32, required: &[&'static str]) -> Self {
        println!("a new firm");
        Self {
            length: setting("SEALROAD_STEPS", default_length) as usize,
            taken: 0,
            missing: required.to_vec(),
            differences: Vec::new(),
        }
    }

    pub fn takes(&mut self, step: &impl Debug, counts: &mut Counts) -> bool {
        let text = format!("{step:?}");
        if self.taken >= self.length && !self.missing.iter().any(|word| text.contains(*word)) {
            return false;
        }
        println!("  {text}");
        count_step(counts, &text);
        self.missing.retain(|word| !text.contains(*word));
        self.taken += 1;
        true
    }

    /// With `waits`, compares until other computers' records have arrived.
    pub fn expect(&mut self, waits: bool, compare: impl Fn() -> Vec<Outcome>) -> Outcome {
        let seconds = setting("SEALROAD_KEEP_GOING", 0);
        let patience = if seconds == 0 {
            TIMEOUT
        } else {
            Duration::from_secs(seconds.into())
        };
        let started = Instant::now();
        let found = loop {
            let mut found = Vec::from_iter(compare().into_iter().filter_map(Result::err));
            found.retain(|difference| !self.differences.contains(difference));
            if found.is_empty() || !waits || started.elapsed() > patience {
                break found;
            }
            std::thread::sleep(started.elapsed() / 4);
        };
        if seconds == 0 && !found.is_empty() {
            return Err(found.join("\n"));
        }
        for difference in found {
            println!("    ! {difference}");
            self.differences.push(difference);
        }
        Ok(())
    }

    pub fn finish(self) -> Outcome {
        let is_default = ["SEALROAD_SEED", "SEALROAD_STEPS"]
            .iter()
            .all(|name| std::env::var_os(name).is_none());
        if !self.differences.is_empty() {
            Err(format!("{} differences", self.differences.len()))
        } else if is_default && !self.missing.is_empty() {
            Err(format!("this seed never tries {:?}", self.missing))
        } else {
            Ok(())
        }
    }
}
