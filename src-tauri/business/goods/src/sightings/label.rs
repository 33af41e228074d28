//! Answers a label that is scanned in the window, and records the scan.
//!
//! The scan is a "sighting". Sightings that one real unit cannot have caused raise alarms for the goods' owner, who may
//! publish them as warnings for everybody.

use super::alarms::{Sighting, Source};
use super::store::Unit;
use super::types::{LabelAnswer, LabelState, SerialMark, SightingAct as Act};
use super::{members, warnings};
use crate::labels::codes::{self, ScannedLabel};
use crate::serials;
use crate::serials::warnings::SerialWarnings;
use base::error::{ErrorCode, Result};
use base::replies::Done;
use systems::shared::places::country_name;
use workspace::open_ledger::Workspace;

/// What is known of a label, whether from our ledger or from evidence.
pub(crate) struct Findings<'a> {
    pub(crate) serial: Option<&'a str>,
    /// Whether the lot, and the serial if there is one, was made; `None` if only the maker can tell.
    pub(crate) is_made: Option<bool>,
    pub(crate) is_recalled: bool,
    pub(crate) warnings: &'a SerialWarnings,
}

impl Findings<'_> {
    /// The one answer: what must stop a buyer comes first.
    pub(crate) fn answer(&self) -> LabelAnswer {
        let serial = self.serial.unwrap_or_default();
        let warnings = self.warnings;
        let is_made = self.is_made.or(warnings.never_made.contains(serial).then_some(false));
        let is_destroyed = warnings.destroyed.contains(serial);
        let is_copied = warnings.copied.contains(serial);
        // A warning about a serial shows that it was made.
        let is_known = is_made.unwrap_or(is_destroyed || is_copied);
        let states = [
            (LabelState::Unknown, !is_known),
            (LabelState::Recalled, self.is_recalled),
            (LabelState::Destroyed, is_destroyed),
            (LabelState::Copied, is_copied),
        ];
        let mut states = states.into_iter().filter(|(_, holds)| *holds).map(|(state, _)| state);
        LabelAnswer {
            state: states.next().unwrap_or(LabelState::Genuine),
            also: states.collect(),
            serial: self.serial.map(str::to_owned),
            is_own: None,
            is_undecided: is_made.is_none() && !is_known,
            needs_unlock: None,
            alarms: Vec::new(),
            sold: None,
        }
    }
}

/// The answer to a label from our ledger and our sightings.
pub fn answer(workspace: &Workspace, label: &ScannedLabel, is_recalled: bool) -> Result<LabelAnswer> {
    let mut warnings = SerialWarnings::default();
    let serial = label.serial.as_deref();
    let is_own = (label.goods.as_ref()).map(|goods| goods.owner() == Some(workspace.party()));
    let mut alarms = Vec::new();
    let mut sold = None;
    if let (Some(goods), Some(serial)) = (&label.goods, serial) {
        warnings = serials::warnings::read(workspace, goods)?;
        let unit = Unit {
            workspace,
            goods,
            serial,
        };
        let open = unit.open_alarms()?;
        // A proved copy counts before its warning is published.
        if open.is_proved {
            warnings.copied.insert(serial.to_owned());
        }
        alarms.extend(open.alarms);
        sold = unit.first(&[Act::Sale, Act::Claim])?.map(|time| time.to_string());
    }
    let findings = Findings {
        serial,
        is_made: label.is_made,
        is_recalled,
        warnings: &warnings,
    };
    let answer = findings.answer();
    Ok(LabelAnswer {
        needs_unlock: (label.needs_unlock && answer.is_undecided).then_some(true),
        is_own,
        alarms,
        sold,
        ..answer
    })
}

/// Records the scan of a label of ours, or reports that of another firm's to it. Destroying ours publishes a warning.
pub(crate) fn record(workspace: &Workspace, code: &str, act: Act, country: Option<&str>) -> Result<Done> {
    // Only a buyer claims a unit, by entering its hidden code on the served page.
    if act == Act::Claim {
        let error = ErrorCode::UnknownChoice.at("act").with("value", "claim");
        return Err(error.with("expected", "scan, sale, destruction"));
    }
    if let Some(country) = country.filter(|country| country_name(country).is_none()) {
        return Err(ErrorCode::SightingsCountry.at("country").with("value", country));
    }
    let label = codes::resolve(workspace, code)?.label;
    let unknown = || ErrorCode::UnknownCode.at("code").with("value", code);
    let ScannedLabel {
        goods,
        serial,
        is_made,
        needs_unlock,
    } = label.ok_or_else(unknown)?;
    if needs_unlock && goods.is_none() {
        return Err(ErrorCode::Locked.into());
    }
    // A serial number that was never made is worth a sighting, but a lot that was never made is not.
    if serial.is_none() && is_made != Some(true) {
        return Err(unknown());
    }
    let goods = goods.ok_or_else(unknown)?;
    let serial = serial.unwrap_or_default();
    // A lot's label is on many units, so it cannot say which one was sold or destroyed.
    if serial.is_empty() && act != Act::Scan {
        return Err(ErrorCode::SightingsNoSerial.at("code"));
    }
    // Destroying a unit that was never made is only a sighting of a fake. An undecided unit counts as made.
    if goods.owner() != Some(workspace.party()) {
        members::report(workspace, &goods, &serial, act, country)?;
    } else if act == Act::Destruction && is_made != Some(false) {
        warnings::mark(workspace, &goods, &[serial], SerialMark::Destroyed)?;
    } else {
        let unit = Unit {
            workspace,
            goods: &goods,
            serial: &serial,
        };
        let sighting = Sighting::now(workspace, act, Source::Own, country);
        unit.record(is_made != Some(false), sighting)?;
    }
    Ok(Done {})
}
