//! Parses the sample story in `assets/sample`: its parties, their timed steps, and the steps left for the guided tour.

use base::error::{ErrorCode, Result};
use ledger::{DAY_MILLIS, Time};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::fmt;
use std::sync::LazyLock;
use workspace::records::compose::PrivateValues;

/// One minute in milliseconds.
pub const MINUTE_MS: i64 = 60_000;

/// A step of the story.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Step {
    /// Message code of the step in the guided tour.
    #[serde(default)]
    pub code: String,
    /// In the tour, the subject whose history shows whether the step was taken.
    #[serde(default)]
    pub(super) about: String,
    /// The subject to start from, if this step creates `about`.
    #[serde(default)]
    pub(super) from: Option<String>,
    /// Name of the signing key.
    pub r#as: String,
    /// Day offset from the day of loading and local time, as in `-3 18:00`; empty for now.
    #[serde(default)]
    pub(super) at: String,
    /// UTC offset of the local time.
    pub(super) zone: String,
    /// Record kind; empty for a call.
    #[serde(default)]
    pub say: String,
    /// The call that the step makes instead of one record, with the body as its members.
    #[serde(default)]
    pub(super) call: Option<String>,
    /// Body with the placeholders that [`ScriptResolver`](super::script::ScriptResolver) fills in.
    pub(super) body: Value,
    /// Private fields by name, with the same placeholders.
    #[serde(default)]
    pub(super) private: PrivateValues,
    /// Name under which later steps find the record.
    #[serde(default)]
    pub(super) name: Option<String>,
    /// Signed while no validator is reachable: two firms exchange this step and adjacent `apart` steps directly.
    #[serde(default)]
    pub apart: bool,
    /// Types of the subjects that this record must change, regardless of their owner.
    #[serde(default)]
    pub moves: Vec<String>,
}

impl Step {
    /// Whether the step has no scripted time and happens now.
    pub const fn is_today(&self) -> bool {
        self.at.is_empty()
    }

    /// Whether both steps happen on the same day of the story.
    pub fn is_on_day_of(&self, other: &Self) -> bool {
        self.at.split(' ').next() == other.at.split(' ').next()
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} {} {}",
            self.at,
            self.r#as,
            self.call.as_ref().unwrap_or(&self.say)
        )
    }
}

/// The whole story.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Story {
    /// Name of the network.
    pub(crate) network: String,
    /// The serialised item whose journey the demo proves.
    pub(super) travelled: String,
    /// Names of the parties' root keys.
    pub(crate) parties: Vec<String>,
    /// The party that runs the validator.
    pub(crate) operator: String,
    /// The parties that only the full sample has.
    pub(super) more_parties: Vec<String>,
    /// Whether the passport of its goods is completed on loading.
    #[serde(skip)]
    pub(super) has_witnesses: bool,
    /// The listings' pictures by name.
    #[serde(skip)]
    pub(super) pictures: &'static [(&'static str, &'static [u8])],
    /// The steps up to yesterday, in chronological order.
    #[serde(skip)]
    pub steps: Vec<Step>,
    /// Today's steps, which form the guided tour.
    #[serde(skip)]
    pub thread: Vec<Step>,
}

impl Story {
    /// One minute before the first step.
    pub fn start_time(&self, today: Time) -> Result<Time> {
        let first = self.steps.first().map(|step| resolve_time(&step.at, &step.zone, today));
        Ok(first.unwrap_or(Ok(today))?.plus_millis(-MINUTE_MS))
    }

    /// The past steps, grouped by day. Each call is a group of its own.
    pub(super) fn batches(&self) -> impl Iterator<Item = &[Step]> {
        self.steps
            .chunk_by(|one, next| one.is_on_day_of(next) && one.call.is_none() && next.call.is_none())
    }

    /// A step without a time comes last.
    pub(super) fn sort_steps(&mut self) {
        self.steps
            .sort_by_cached_key(|step| offset_minutes(&step.at, &step.zone).unwrap_or(i64::MAX));
    }
}

macro_rules! asset {
    ($name:literal) => {
        include_str!(concat!("../../../../assets/sample/", $name, ".json"))
    };
}

static STORY: LazyLock<Result<Story, String>> = LazyLock::new(|| {
    let mut story: Story = parse_json(asset!("story"))?;
    for part in [asset!("goods"), asset!("trade")] {
        story.steps.extend(parse_json::<Vec<Step>>(part)?);
    }
    story.sort_steps();
    story.thread = parse_json(asset!("thread"))?;
    Ok(story)
});

pub(super) fn parse_json<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    serde_json::from_str(text).map_err(|error| error.to_string())
}

/// The sample story, parsed on first use.
pub fn sample_story() -> Result<&'static Story> {
    STORY.as_ref().map_err(|what| ErrorCode::BadSample.with("what", what))
}

/// Names of the small sample's root keys. The first is the initial identity and runs the validator.
pub fn root_key_names() -> Vec<&'static str> {
    sample_story()
        .map(|story| story.parties.iter().map(String::as_str).collect())
        .unwrap_or_default()
}

/// Names of the root keys that a sample of either size may hold.
pub(crate) fn all_root_key_names() -> Vec<&'static str> {
    let more = sample_story().into_iter().flat_map(|story| &story.more_parties);
    root_key_names().into_iter().chain(more.map(String::as_str)).collect()
}

/// The start of the UTC day that contains `now`.
pub fn start_of_day(now: Time) -> Time {
    now.plus_millis(-now.millis().rem_euclid(DAY_MILLIS))
}

/// Converts a time like `-3 18:00` in a zone like `+01:00` to minutes from midnight UTC of the day of loading.
fn offset_minutes(at: &str, zone: &str) -> Option<i64> {
    let parse_minutes = |text: &str| -> Option<i64> {
        let (hours, minutes) = text.split_once(':')?;
        Some(hours.parse::<i64>().ok()? * 60 + minutes.parse::<i64>().ok()?)
    };
    let (day, clock) = at.split_once(' ')?;
    let offset = parse_minutes(zone.trim_start_matches(['+', '-']))?;
    let offset = if zone.starts_with('-') { -offset } else { offset };
    Some(day.parse::<i64>().ok()? * 24 * 60 + parse_minutes(clock)? - offset)
}

/// Like [`offset_minutes`], but as an absolute time counted from `today` (midnight UTC).
pub(super) fn resolve_time(at: &str, zone: &str, today: Time) -> Result<Time> {
    let minutes = offset_minutes(at, zone).ok_or_else(|| ErrorCode::BadSample.with("what", at))?;
    Ok(today.plus_millis(minutes * MINUTE_MS))
}
