//! The rule pack and the duty rates in use: the user's own, or else the built-in pack and no rates.
//!
//! A rule pack states customs law as dated rules. The user's pack replaces the built-in one as a whole, so that it is
//! clear which rule applies. No rates are built in, since a user notices a missing rate but not a stale one.

use super::types::{CustomsRules, DutyRatesInfo};
use crate::duty::Goods;
use crate::packs::{Basis, EuRules, ExportMode, KeywordRules, Packs};
use base::error::{Result, UserError};
use formats::day::Day;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::sync::LazyLock;
use systems::shared::money::Bps;
use workspace::open_ledger::Workspace;

pub(super) const NAMESPACE: &str = "customs-rules";
const PACK_KEY: &str = "pack";
pub(super) const RATES_KEY: &str = "rates";

/// A rule pack as a file.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct PackFile {
    /// The day up to which it states the law.
    pub(crate) edition: Day,
    eu: EuRules,
    cn: Vec<ExportMode>,
    bases: Vec<Basis>,
    words: KeywordRules,
}

impl From<PackFile> for Packs {
    fn from(file: PackFile) -> Self {
        Self {
            eu: file.eu,
            cn: file.cn,
            bases: file.bases,
            words: file.words,
        }
    }
}

/// A row of the user's duty rates.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct DutyRate {
    /// The first digits of the tariff codes that it is for.
    pub code: String,
    /// Only for goods of this origin.
    pub origin: Option<String>,
    /// `None` for a duty that is no plain percentage.
    pub rate: Option<Bps>,
    /// The duty as it was written, if it is no plain percentage.
    pub text: Option<String>,
    /// First and last day.
    pub from: Option<Day>,
    pub to: Option<Day>,
}

fn load<T: DeserializeOwned>(workspace: &Workspace, key: &str) -> Result<Option<T>> {
    let stored = workspace.local_store.get(NAMESPACE, key)?.unwrap_or_default();
    base::json::from_value(stored).map_err(UserError::bad_reply)
}

/// The newest day on which a rule was reviewed.
fn last_review(rules: &Value) -> Option<Day> {
    match rules {
        Value::Array(list) => list.iter().filter_map(last_review).max(),
        Value::Object(members) => match members.get("read").and_then(Value::as_str) {
            Some(day) => Day::parse(day).ok(),
            None => members.values().filter_map(last_review).max(),
        },
        _ => None,
    }
}

static BUNDLED_EDITION: LazyLock<Day> =
    LazyLock::new(|| last_review(&json!(Packs::bundled())).unwrap_or_else(|| Day::from_time(ledger::Time::MIN)));

/// The rules in use.
pub fn packs(workspace: &Workspace) -> Result<Cow<'static, Packs>> {
    let own = load::<PackFile>(workspace, PACK_KEY)?;
    Ok(own.map_or(Cow::Borrowed(Packs::bundled()), |own| Cow::Owned(own.into())))
}

/// The rules in use, as their file has them.
pub(crate) fn pack_file(workspace: &Workspace) -> Result<PackFile> {
    Ok(load(workspace, PACK_KEY)?.unwrap_or_else(|| {
        let Packs { eu, cn, bases, words } = Packs::bundled().clone();
        PackFile {
            edition: *BUNDLED_EDITION,
            eu,
            cn,
            bases,
            words,
        }
    }))
}

/// The dates of the rules and rates in use.
pub(crate) fn status(workspace: &Workspace) -> Result<CustomsRules> {
    let own = load::<PackFile>(workspace, PACK_KEY)?.map(|own| own.edition);
    Ok(CustomsRules {
        edition: own.unwrap_or(*BUNDLED_EDITION),
        custom: own.is_some(),
        bundled: *BUNDLED_EDITION,
        rates: load(workspace, RATES_KEY)?,
    })
}

/// Replaces the rule pack; `None` restores the built-in one.
pub(crate) fn save_pack(workspace: &Workspace, pack: Option<&PackFile>) -> Result<()> {
    Ok(workspace.local_store.put(NAMESPACE, PACK_KEY, &json!(pack))?)
}

/// Rates are stored by chapter of the tariff, so that a lookup reads few.
fn chapter_key(code: &str) -> String {
    format!("{RATES_KEY}-{}", code.get(..2).unwrap_or_default())
}

fn chapter_keys() -> impl Iterator<Item = String> {
    (0..100).map(|chapter| format!("{RATES_KEY}-{chapter:02}"))
}

/// Replaces all duty rates at once.
pub(crate) fn save_rates(workspace: &Workspace, rates: &[DutyRate]) -> Result<()> {
    let count = |rows: usize| u32::try_from(rows).unwrap_or(u32::MAX);
    let info = (!rates.is_empty()).then(|| DutyRatesInfo {
        loaded: Day::local(workspace.clock.now()),
        count: count(rates.len()),
        specific: count(rates.iter().filter(|row| row.rate.is_none()).count()),
    });
    let mut chapters: BTreeMap<String, Vec<&DutyRate>> = chapter_keys().map(|key| (key, Vec::new())).collect();
    for rate in rates {
        chapters.entry(chapter_key(&rate.code)).or_default().push(rate);
    }
    let entries = chapters.into_iter().map(|(key, rows)| (key, json!(rows)));
    let entries = entries.chain([(RATES_KEY.to_owned(), json!(info))]);
    Ok(workspace.local_store.put_all(NAMESPACE, entries)?)
}

/// All duty rates, by chapter.
pub(crate) fn rates(workspace: &Workspace) -> Result<Vec<DutyRate>> {
    let mut all = Vec::new();
    for key in chapter_keys() {
        all.extend(load::<Vec<DutyRate>>(workspace, &key)?.unwrap_or_default());
    }
    Ok(all)
}

/// Gives each line without a duty rate the best row in force: one for its origin, then the longest code, then the
/// newest.
pub(super) fn fill_rates(workspace: &Workspace, goods: &mut [Goods], day: Day) -> Result<()> {
    let mut chapters: BTreeMap<String, Vec<DutyRate>> = BTreeMap::new();
    for line in goods.iter_mut().filter(|line| line.rate.is_none()) {
        let rows = match chapters.entry(chapter_key(&line.tariff)) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => {
                let rows = load(workspace, new.key())?;
                new.insert(rows.unwrap_or_default())
            }
        };
        let fits = |row: &&DutyRate| {
            let is_in_force = row.from <= Some(day) && row.to.is_none_or(|to| day <= to);
            is_in_force && line.tariff.starts_with(&row.code) && (row.origin.is_none() || row.origin == line.origin)
        };
        let best = rows.iter().filter(fits);
        let best = best.max_by_key(|row| (row.origin.is_some(), row.code.len(), row.from));
        line.rate = best.and_then(|row| row.rate);
    }
    Ok(())
}
