//! A shipment's temperature series and limits, as sealed details shared with its parties, and the excursions in them. A
//! *series* is the readings of one data logger, each a time in seconds and a temperature. An *excursion* is a stretch
//! beyond a limit.

pub mod calls;
pub mod logger;
pub(crate) mod types;

use base::convert::decode_base64;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use ledger::{Party, Subject};
use logger::{BELIEVABLE, LoggerSetting, MAX_READINGS, Period, Series};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeSet;
use systems::Payload;
use systems::shared::annotation::Annotation;
use systems::shared::goods::LocalText;
use types::{
    LoggerFile, LoggerFileReport, TemperatureExcursion, TemperatureInput, TemperatureLimits, TemperaturePage,
    TemperatureSeries,
};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::view_types::View;
use workspace::records::details::{self, Declaration, Details, DetailsReader, Merge, MergeRules, parse_merged};
use workspace::records::merge::rows;
use workspace::records::shape::Shape;
use workspace::signing::review;
use workspace::signing::types::SignResult;

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[
    Declaration::of::<types::TemperatureLimits>(),
    Declaration::of::<TemperatureLog>(),
];

/// Maximum series of one firm for one shipment.
const MAX_SERIES: usize = 20;

/// Concurrent changes merge field by field, as long as the minimum does not exceed the maximum.
impl Details for TemperatureLimits {
    const NAME: &'static str = "temperature_limits";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    const MERGE: Merge = Merge::Custom(&MergeRules {
        is_consistent: |_, _, limits| {
            let range = limits["min"].as_i64().zip(limits["max"].as_i64());
            Ok(range.is_none_or(|(min, max)| min <= max))
        },
        ..MergeRules::of(Shape::FLAT)
    });
    const IS_SHARED: bool = true;
}

/// One firm's series for a shipment.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct TemperatureLog {
    series: Vec<StoredSeries>,
}

impl TemperatureLog {
    fn push(&mut self, mut new: StoredSeries) {
        // Two loggers may start alike and export under one name.
        while self.series.iter().any(|old| old.id() == new.id()) {
            new.name.push('′');
        }
        self.series.push(new);
    }

    /// The log without the series that another one continues, as when two computers have read the same logger.
    pub fn without_repeats(&self) -> Self {
        let mut log = Self::default();
        for series in &self.series {
            let continues =
                |other: &StoredSeries| other.steps.len() > series.steps.len() && other.steps.starts_with(&series.steps);
            if !self.series.iter().any(continues) {
                log.push(series.clone());
            }
        }
        log
    }

    pub fn check_size(&self) -> Result<()> {
        if self.series.len() > MAX_SERIES {
            return Err(ErrorCode::TemperatureTooManySeries.at("file").with("most", MAX_SERIES));
        }
        if self.series.iter().map(|series| series.steps.len()).sum::<usize>() > MAX_READINGS {
            return Err(ErrorCode::TemperatureTooMany.at("file").with("most", MAX_READINGS));
        }
        Ok(())
    }
}

/// Concurrent changes merge as a set of series, without those that another continues, if the result is not too large.
impl Details for TemperatureLog {
    const NAME: &'static str = "temperature_log";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    const MERGE: Merge = Merge::Custom(&MergeRules {
        shape: Shape::Group(&[("readings", Shape::Set)]),
        to_fields: |value| json!({ "readings": value["series"] }),
        to_value: |fields| json!({ "series": rows(&fields["readings"]) }),
        is_consistent: |_, _, value| Ok(parse_merged::<Self>(value)?.without_repeats().check_size().is_ok()),
        changes: Some(|workspace, shipment, value| {
            let log = parse_merged::<Self>(value)?.without_repeats();
            Ok(vec![details::change(workspace, shipment, &log)?])
        }),
        readable: |_, readings| rows(readings).iter().map(|series| series["name"].clone()).collect(),
    });
    const IS_SHARED: bool = true;
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct StoredSeries {
    name: String,
    /// Seconds since the reading before (the first: since 1970), and temperature. Differences halve the size.
    steps: Vec<(i64, i32)>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    periods: Vec<Period>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    /// How many of its values may hide an excursion.
    unclear: Option<u32>,
}

impl StoredSeries {
    fn new(name: String, series: Series) -> Self {
        let mut before = 0;
        let step = |&(time, value): &(i64, i32)| {
            let seconds = time - before;
            before = time;
            (seconds, value)
        };
        Self {
            name,
            steps: series.readings.iter().map(step).collect(),
            periods: series.periods,
            unclear: Some(series.unclear).filter(|count| *count > 0),
        }
    }

    /// A later download from the same logger has the same id.
    fn id(&self) -> String {
        let (time, value) = self.steps.first().copied().unwrap_or_default();
        format!("{time} {value} {}", self.name)
    }

    fn view(&self, author: Option<LocalText>, limits: Option<TemperatureLimits>) -> TemperatureSeries {
        let mut time = 0_i64;
        let reading = |(step, value): &(i64, i32)| {
            // Another firm's data is not validated, so the time is kept ascending and in range.
            time = time.saturating_add(*step.max(&0)).min(i64::from(u32::MAX));
            (time, *value)
        };
        let readings: Vec<(i64, i32)> = self.steps.iter().map(reading).collect();
        let (judged, partial) = with_periods(&readings, &self.periods, limits.unwrap_or_default());
        TemperatureSeries {
            id: self.id(),
            name: self.name.clone(),
            author,
            excursions: excursions(&judged, limits.unwrap_or_default()),
            unclear: Some(partial.saturating_add(self.unclear.unwrap_or(0))).filter(|count| *count > 0),
            readings,
        }
    }
}

/// Merges periods, of which only the extremes are known, into the readings by which excursions are judged. A period
/// with both extremes beyond a limit counts for its whole length. A period with only one counts for a moment, and the
/// number of such periods is returned too.
fn with_periods(readings: &[(i64, i32)], periods: &[Period], limits: TemperatureLimits) -> (Vec<(i64, i32)>, u32) {
    let lowest = limits.min.unwrap_or(i32::MIN);
    let highest = limits.max.unwrap_or(i32::MAX);
    let mut judged = Vec::new();
    let mut ends = BTreeSet::new();
    let mut partial = 0;
    for &Period { from, to, min, max } in periods {
        // Another firm's data is not validated.
        let [from, to] = [from, to].map(|time| time.clamp(0, i64::from(u32::MAX)));
        ends.extend([(from, min), (to, max)]);
        if min > highest || max < lowest {
            let peak = if min > highest { max } else { min };
            judged.extend([(from, peak), (to, peak)]);
        } else {
            let within = min.max(lowest);
            partial += u32::from(min < lowest || max > highest);
            judged.extend([(from, within), (to, min), (to, max), (to, within)]);
        }
    }
    judged.extend(readings.iter().filter(|reading| !ends.contains(*reading)));
    judged.order_by_key(|(time, _)| *time);
    (judged, partial)
}

/// The runs of readings beyond one limit that last at least the tolerance. A reading on the limit is within it.
fn excursions(readings: &[(i64, i32)], limits: TemperatureLimits) -> Vec<TemperatureExcursion> {
    let is_too_warm = |value: i32| match (limits.min, limits.max) {
        (_, Some(max)) if value > max => Some(true),
        (Some(min), _) if value < min => Some(false),
        _ => None,
    };
    let mut found = Vec::new();
    let mut end = 0;
    for run in readings.chunk_by(|(_, value), (_, next)| is_too_warm(*value) == is_too_warm(*next)) {
        end += run.len();
        let Some((from, first)) = run.first().copied() else {
            continue;
        };
        let Some(too_warm) = is_too_warm(first) else { continue };
        // An excursion lasts until the first reading after it.
        let to = readings.get(end).or(run.last()).map_or(from, |after| after.0);
        let values = run.iter().map(|(_, value)| *value);
        let peak = values.fold(first, if too_warm { i32::max } else { i32::min });
        if to - from >= i64::from(limits.tolerance_minutes) * 60 {
            found.push(TemperatureExcursion {
                from,
                to,
                peak,
                too_warm,
            });
        }
    }
    found
}

/// One firm's data about a shipment.
#[derive(Clone, Default)]
struct FirmData {
    limits: Option<TemperatureLimits>,
    log: TemperatureLog,
}

impl FirmData {
    fn read(workspace: &Workspace, author: &Party, shipment: &Subject) -> Result<Self> {
        let reader = DetailsReader::new(workspace)?;
        Ok(Self {
            limits: reader.read_of(author, shipment)?,
            log: reader.read_of(author, shipment)?.unwrap_or_default(),
        })
    }
}

fn build_page(workspace: &Workspace, shipment: &Subject, ours: FirmData) -> Result<TemperaturePage> {
    let mut firms = vec![(None, ours)];
    let mut readers = Vec::new();
    let mut incomplete = false;
    for party in details::other_parties(workspace, shipment)? {
        let name = names::party_name(workspace, &party)?;
        readers.push(name.clone());
        // Another firm's missing or malformed data must not hide ours.
        match FirmData::read(workspace, &party, shipment) {
            Ok(data) => firms.push((Some(name), data)),
            Err(_) => incomplete = true,
        }
    }
    // Our limits apply to all series; without any, those of the first other party that has some.
    let mut stated = firms.iter().filter_map(|(_, data)| data.limits);
    let limits = stated.find(|limits| limits.min.or(limits.max).is_some());
    let mut series = Vec::new();
    for (author, data) in &firms {
        let stored = data.log.series.iter().filter(|one| !one.steps.is_empty());
        series.extend(stored.take(MAX_SERIES).map(|one| one.view(author.clone(), limits)));
    }
    Ok(TemperaturePage {
        limits,
        series,
        incomplete,
        readers,
        file: None,
    })
}

/// The temperature data of a shipment, ours and that of its other parties.
pub(crate) fn page(workspace: &Workspace, shipment: &Subject) -> Result<TemperaturePage> {
    build_page(
        workspace,
        shipment,
        FirmData::read(workspace, &workspace.party(), shipment)?,
    )
}

fn add_file(log: &mut TemperatureLog, file: &LoggerFile, setting: LoggerSetting<'_>) -> Result<LoggerFileReport> {
    let data = logger::read(&decode_base64(&file.content, "file")?, setting)?;
    if data.series.len() > MAX_SERIES {
        return Err(ErrorCode::TemperatureTooManySeries.at("file").with("most", MAX_SERIES));
    }
    let mut added = Vec::new();
    for (name, series) in data.series {
        let name = if name.is_empty() {
            logger::series_name(&file.name)
        } else {
            name
        };
        let new = StoredSeries::new(name, series);
        // A file that continues a series replaces it; one that holds only its beginning adds nothing.
        let is_known = |old: &StoredSeries| {
            old.id() == new.id()
                && old.steps.starts_with(&new.steps)
                && (old.steps != new.steps || old.unclear >= new.unclear)
        };
        if !log.series.iter().any(is_known) {
            log.series.retain(|old| !new.steps.starts_with(&old.steps));
            added.push(new);
        }
    }
    added.into_iter().for_each(|new| log.push(new));
    Ok(data.report)
}

/// Applies the input to our data.
fn apply(workspace: &Workspace, input: &TemperatureInput, ours: &mut FirmData) -> Result<Option<LoggerFileReport>> {
    let Some(View::Shipment(view)) = workspace.pending().view(&input.subject)? else {
        return Err(ErrorCode::UnknownSubject.with("value", &input.subject));
    };
    if let Some(limits) = input.limits {
        let is_believable = limits.min.iter().chain(&limits.max).all(|one| BELIEVABLE.contains(one));
        if !is_believable || limits.min.zip(limits.max).is_some_and(|(min, max)| min > max) {
            return Err(ErrorCode::TemperatureLimits.at("limits"));
        }
        ours.limits = Some(limits);
    }
    let report = input.file.as_ref().map(|file| {
        let setting = LoggerSetting {
            zone: file.zone.as_deref(),
            unit: file.unit,
            origin: view.legs.first().map(|leg| &leg.from),
            now: workspace.clock.now().millis() / 1000,
        };
        add_file(&mut ours.log, file, setting)
    });
    let report = report.transpose()?;
    let series = &mut ours.log.series;
    series.retain(|one| !input.remove.as_ref().is_some_and(|ids| ids.contains(&one.id())));
    ours.log.check_size()?;
    Ok(report)
}

/// The page as it would be after [`save`].
pub(crate) fn preview(workspace: &Workspace, input: &TemperatureInput) -> Result<TemperaturePage> {
    let shipment = &input.subject;
    let mut ours = FirmData::read(workspace, &workspace.party(), shipment)?;
    let file = apply(workspace, input, &mut ours)?;
    Ok(TemperaturePage {
        file,
        ..build_page(workspace, shipment, ours)?
    })
}

/// A preview assumes a zone and unit that the file lacks, but the caller must state them before anything is signed.
fn require_stated(file: &LoggerFile, report: &LoggerFileReport) -> Result<()> {
    if report.zone_assumed {
        return Err(ErrorCode::TemperatureNoZone.at("zone"));
    }
    if report.unit.is_some() && file.unit.is_none() {
        return Err(ErrorCode::TemperatureNoUnit.at("unit"));
    }
    Ok(())
}

/// Signs what the input changes; nothing if it changes nothing.
pub(crate) fn save(workspace: &Workspace, input: &TemperatureInput) -> Result<Option<SignResult>> {
    let shipment = &input.subject;
    let before = FirmData::read(workspace, &workspace.party(), shipment)?;
    let mut after = before.clone();
    let mut changes = Vec::new();
    if let Some((report, file)) = apply(workspace, input, &mut after)?.zip(input.file.as_ref()) {
        require_stated(file, &report)?;
    }
    if let Some(limits) = after
        .limits
        .filter(|limits| *limits != before.limits.unwrap_or_default())
    {
        changes.push(details::change(workspace, shipment, &limits)?);
    }
    if after.log != before.log {
        changes.push(details::change(workspace, shipment, &after.log)?);
    }
    if changes.is_empty() {
        return Ok(None);
    }
    review::sign_changes(workspace, changes).map(Some)
}
