//! Issues SSCCs from the firm's GS1 Company Prefix, each once.
//!
//! An SSCC is GS1's 18-digit number of a carton or pallet: extension digit, prefix, serial reference and check digit.
//! Only one computer issues from a series, since two that are offline would print the same numbers.

use super::types::SsccSettings;
use base::error::{ErrorCode, Result};
use goods::labels::sscc::{IssuedSsccs, SsccRun};
use ledger::{Subject, Time};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use serde_json::json;
use systems::shared::annotation::Annotation;
use systems::shared::codes::mod10_check_digit;
use systems::{Payload, SubjectType};
use workspace::backup::last_numbers::NumberedSeries;
use workspace::backup::restores;
use workspace::backup::types::SeriesProgress;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::reads::discard_if_damaged;
use workspace::records::details::{self, Change, Details, Merge};
use workspace::signing::review::sign_changes;

/// Holds this computer's settings under the party, and the next serial reference of each series under its subject.
const STORE_NAMESPACE: &str = "sscc";
/// Digits of an SSCC before its check digit.
const SSCC_DIGITS: usize = 17;
const PREFIX_DIGITS: std::ops::RangeInclusive<usize> = 4..=12;

/// Their name among the series that a person is asked about after a restore.
const SERIES_NAME: &str = "sscc";

/// Held from reading a counter until its new value is signed.
#[derive(Default)]
pub(super) struct Issuing(pub(super) Mutex<()>);

/// The counter of one extension digit and prefix.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct Counter {
    next: u64,
    /// The signing key of the one computer that issues from it.
    key: Option<String>,
    /// The restores, by their times, after which a person has raised `next` above the labels that they may have lost.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    restores: Vec<Time>,
}

impl Details for Counter {
    const NAME: &'static str = "sscc_counter";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    /// The later counter wins whole, with the key of the computer that wrote it.
    const MERGE: Merge = Merge::Latest;
}

/// The SSCCs that begin with one extension digit and prefix.
struct Series {
    stem: String,
    subject: Subject,
    counter: Counter,
    /// Our signing key; none while it is locked.
    key: Option<String>,
}

impl Series {
    fn read(workspace: &Workspace, settings: &SsccSettings) -> Result<Self> {
        let stem = format!("{}{}", settings.extension, settings.prefix);
        let subject = SubjectType::Sscc.subject(&workspace.party(), &stem);
        let subject = subject.map_err(|error| ErrorCode::ProgramFault.with("what", error))?;
        let mut counter: Counter = details::read(workspace, &subject)?.unwrap_or_default();
        // Labels may be on cartons even if their record was rejected, or stayed behind on a solo ledger.
        let printed = workspace.local_store.get_as::<u64>(STORE_NAMESPACE, subject.as_str())?;
        counter.next = counter.next.max(printed.unwrap_or(1));
        let key = workspace.public_key(&workspace.identity().key);
        Ok(Self {
            stem,
            subject,
            counter,
            key: key.map(|key| key.to_string()),
        })
    }

    fn serial_digits(&self) -> usize {
        SSCC_DIGITS - self.stem.len()
    }

    /// The SSCC with this serial reference, without its check digit.
    fn digits(&self, serial: u64) -> String {
        format!("{}{serial:0width$}", self.stem, width = self.serial_digits())
    }

    fn sscc(&self, serial: u64) -> String {
        let mut digits = self.digits(serial);
        digits.extend(mod10_check_digit(&digits));
        digits
    }

    /// The serial reference of one of its SSCCs, as a label prints it.
    fn serial_of(&self, printed: &str) -> Result<u64> {
        let digits: String = printed.split_whitespace().collect();
        let digits = digits.strip_prefix("(00)").unwrap_or(&digits);
        let serial = digits
            .get(self.stem.len()..SSCC_DIGITS)
            .and_then(|serial| serial.parse().ok());
        serial.filter(|serial| self.sscc(*serial) == digits).ok_or_else(|| {
            let error = ErrorCode::SeriesOtherForm.at(SERIES_NAME).with("value", printed);
            error.with("expected", self.sscc(self.counter.next))
        })
    }

    /// The series from which this computer issues, if any.
    fn in_use(workspace: &Workspace) -> Result<Option<Self>> {
        let settings = settings(workspace)?;
        if settings.prefix.is_empty() {
            return Ok(None);
        }
        Ok(Some(Self::read(workspace, &settings)?).filter(|series| series.require_ours().is_ok()))
    }

    /// Notes that a person has answered for all restores so far.
    fn note_restores(&mut self, workspace: &Workspace) -> Result<()> {
        let periods = restores::lost_periods(workspace)?;
        self.counter.restores = periods.iter().map(|period| period.until).collect();
        Ok(())
    }

    fn require_ours(&self) -> Result<()> {
        match (&self.counter.key, &self.key) {
            (Some(issuer), Some(ours)) if issuer != ours => Err(ErrorCode::LabelsOtherComputer.at("extension")),
            _ => Ok(()),
        }
    }

    /// A restore forgets the labels that were printed since its backup, and they are on cartons.
    fn require_raised_since_restores(&self, workspace: &Workspace) -> Result<()> {
        let mut periods = restores::lost_periods(workspace)?.into_iter();
        match periods.rfind(|period| !self.counter.restores.contains(&period.until)) {
            Some(period) => Err(ErrorCode::LabelsAfterRestore
                .at("next")
                .with("day", days::day_of(period.after))
                .with("value", self.counter.next)),
            None => Ok(()),
        }
    }

    /// Signs the counter, and then these records.
    fn sign(mut self, workspace: &Workspace, next: u64, others: Vec<Change>) -> Result<()> {
        let end = 10_u64.pow(self.serial_digits() as u32);
        if next > end {
            return Err(ErrorCode::LabelsUsedUp.at("next").with("most", end - 1));
        }
        self.counter.next = next;
        self.counter.key = self.key.take();
        let counter = details::change(workspace, &self.subject, &self.counter)?;
        sign_changes(workspace, std::iter::once(counter).chain(others).collect())?;
        Ok(workspace
            .local_store
            .put(STORE_NAMESPACE, self.subject.as_str(), &json!(next))?)
    }
}

/// This computer's settings, with the next serial reference.
pub(crate) fn settings(workspace: &Workspace) -> Result<SsccSettings> {
    let stored = workspace
        .local_store
        .get_as::<SsccSettings>(STORE_NAMESPACE, &workspace.party().to_string())?;
    let mut settings: SsccSettings = stored.unwrap_or_default();
    settings.next = if settings.prefix.is_empty() {
        1
    } else {
        Series::read(workspace, &settings)?.counter.next
    };
    Ok(settings)
}

/// Checks and stores new settings. A series that another computer issues from is taken over only on request.
pub(crate) fn save(workspace: &Workspace, mut new: SsccSettings, takes_over: bool) -> Result<SsccSettings> {
    let issuing = workspace.extension::<Issuing>();
    let _guard = issuing.0.lock();
    new.prefix.retain(|one| !one.is_whitespace());
    if new.extension > 9 {
        let error = ErrorCode::UnknownChoice.at("extension");
        return Err(error.with("value", new.extension).with("expected", "0–9"));
    }
    if !new.prefix.is_empty() {
        if !PREFIX_DIGITS.contains(&new.prefix.len()) || !new.prefix.bytes().all(|byte| byte.is_ascii_digit()) {
            return Err(ErrorCode::LabelsPrefix.at("prefix").with("value", &new.prefix));
        }
        let mut series = Series::read(workspace, &new)?;
        if !takes_over {
            series.require_ours()?;
        }
        if new.next > series.counter.next {
            series.note_restores(workspace)?;
        }
        let next = series.counter.next.max(new.next);
        series.sign(workspace, next, Vec::new())?;
    }
    workspace
        .local_store
        .put(STORE_NAMESPACE, &workspace.party().to_string(), &json!(new))?;
    settings(workspace)
}

/// Issues SSCCs for packages or pallets. Each need is a shipment, the SSCCs that it has, and how many more it gets.
/// The caller must hold [`Issuing`].
pub(super) fn issue(workspace: &Workspace, needs: Vec<(Subject, IssuedSsccs, u32)>, on_pallets: bool) -> Result<()> {
    let settings = settings(workspace)?;
    if settings.prefix.is_empty() {
        return Err(ErrorCode::LabelsNoPrefix.into());
    }
    let series = Series::read(workspace, &settings)?;
    series.require_ours()?;
    series.require_raised_since_restores(workspace)?;
    let mut next = series.counter.next;
    let mut changes = Vec::new();
    for (shipment, mut issued, count) in needs {
        let first = series.digits(next);
        let runs = if on_pallets {
            &mut issued.pallets
        } else {
            &mut issued.packages
        };
        runs.push(SsccRun { first, count });
        changes.push(details::change(workspace, &shipment, &issued)?);
        next += u64::from(count);
    }
    series.sign(workspace, next, changes)
}

/// The SSCCs in the register of numbers that leave the firm.
pub struct Ssccs;

impl NumberedSeries for Ssccs {
    fn has_series(&self, name: &str) -> bool {
        name == SERIES_NAME
    }

    fn progress(&self, workspace: &Workspace) -> Result<Vec<SeriesProgress>> {
        let progress = |series: Series| SeriesProgress {
            series: SERIES_NAME.to_owned(),
            last: (series.counter.next > 1).then(|| series.sscc(series.counter.next - 1)),
            next: series.sscc(series.counter.next),
        };
        Ok(Vec::from_iter(Series::in_use(workspace)?.map(progress)))
    }

    fn check_last(&self, workspace: &Workspace, _: &str, number: &str) -> Result<()> {
        let series = Series::in_use(workspace)?.ok_or(ErrorCode::LabelsNoPrefix)?;
        series.serial_of(number).map(drop)
    }

    fn go_on_after(&self, workspace: &Workspace, _: &str, number: Option<&str>) -> Result<()> {
        let issuing = workspace.extension::<Issuing>();
        let _guard = issuing.0.lock();
        let Some(mut series) = Series::in_use(workspace)? else {
            return Ok(());
        };
        let last = number.map_or(Ok(0), |number| series.serial_of(number))?;
        let next = series.counter.next.max(last + 1);
        series.note_restores(workspace)?;
        series.sign(workspace, next, Vec::new())
    }
}

/// Deletes damaged settings, and a damaged note of what was printed. The counter on the ledger stays.
pub fn reset_damaged(workspace: &Workspace) -> Result<()> {
    let local = &workspace.local_store;
    let key = workspace.party().to_string();
    discard_if_damaged::<SsccSettings>(local, STORE_NAMESPACE, &key)?;
    let stored = local.get_as::<SsccSettings>(STORE_NAMESPACE, &key)?.unwrap_or_default();
    if stored.prefix.is_empty() {
        return Ok(());
    }
    let subject = SubjectType::Sscc.subject(&workspace.party(), &format!("{}{}", stored.extension, stored.prefix));
    let subject = subject.map_err(|error| ErrorCode::ProgramFault.with("what", error))?;
    discard_if_damaged::<u64>(local, STORE_NAMESPACE, subject.as_str())
}
