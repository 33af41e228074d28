//! Amendments of products, partners and shipments: the owner signs a corrected copy of the original body (rule set 2).
//!
//! Every version stays in the history. Amendments do not advance the turn, so they do not invalidate records that a
//! carrier signed offline; `revision` keeps two edits from overwriting each other.

use super::check;
use super::context::{AccessSet, Context, RecordMeta, Result, Rule, require, type_of};
use super::record_body::{RecordBody, own_subject};
use super::rules::rule;
use crate::KindId;
use crate::rule_set::deserialize_later_member;
use ledger::{Hash, Party, Record, Subject};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Public codes that one version may claim.
const MAX_CODES: usize = 24;

/// Whether something is in use.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Lifecycle {
    /// In use.
    #[default]
    Active,
    /// A product or partner that is no longer offered for new records.
    Archived,
    /// A cancelled shipment.
    Cancelled,
}

impl Lifecycle {
    fn is_active(&self) -> bool {
        *self == Self::Active
    }
}

/// A new version of one of our own subjects, or of a shipment that we forward.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Amendment<T> {
    /// 1 for the first amendment, then one more each time.
    pub revision: u32,
    /// The complete new details; `number` identifies the subject.
    pub details: T,
    /// Whether it is in use.
    pub lifecycle: Lifecycle,
    /// Public codes of the previous version, sorted. Claims on those missing from `details` are released.
    #[ts(type = "Array<string>")]
    pub former_codes: Vec<Subject>,
    /// Why, 1–500 code points.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub reason: Option<String>,
    /// The planner of a shipment, by which its forwarder names it; from rule set 6 on.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional, type = "string")]
    pub owner: Option<Party>,
}

/// A state's pointer to the record that holds its current details.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Version {
    /// Whether it is in use. Omitted while active, because the largest shipment state has few bytes to spare.
    #[serde(default, skip_serializing_if = "Lifecycle::is_active")]
    pub lifecycle: Lifecycle,
    /// RecordId.
    pub record: Hash,
    /// The amendment's revision; 0 for the original record.
    pub revision: u32,
}

/// The body of a creating record that can be amended.
pub trait Amendable {
    /// Type of the subject.
    const SUBJECT_TYPE: &'static str;
    /// Its lifecycle when not in use.
    const INACTIVE: Lifecycle;

    /// The owner's number for it.
    fn number(&self) -> &str;

    /// The public codes it claims, sorted.
    fn codes(&self) -> Vec<Subject> {
        Vec::new()
    }
}

impl<T: Amendable> Amendment<T> {
    /// A no-op amendment that follows `version`, for the caller to edit.
    pub fn following(version: Option<Version>, details: T) -> Self {
        Self {
            revision: next_revision(version),
            lifecycle: version.map_or(Lifecycle::Active, |version| version.lifecycle),
            former_codes: details.codes(),
            details,
            reason: None,
            owner: None,
        }
    }

    /// The subject that it amends.
    ///
    /// # Errors
    /// `shared.subject-long`.
    pub fn subject(&self, author: &Party) -> Result<Subject> {
        own_subject(T::SUBJECT_TYPE, self.owner_or(author), self.details.number())
    }

    /// The owner of that subject.
    pub(crate) fn owner_or<'a>(&'a self, author: &'a Party) -> &'a Party {
        self.owner.as_ref().unwrap_or(author)
    }

    /// The version that the amended state stores.
    pub(crate) const fn version(&self, meta: &RecordMeta<'_>) -> Version {
        Version {
            lifecycle: self.lifecycle,
            record: meta.id,
            revision: self.revision,
        }
    }

    /// Looks up the amended state and requires that `revision` is its next one.
    pub(crate) fn target_state<'a>(&self, meta: &RecordMeta<'_>, ctx: &Context<'a>) -> Result<&'a crate::State> {
        let state = ctx.require_state(&self.subject(meta.party)?, "details.number")?;
        require(
            self.revision == next_revision(state.version()),
            "shared.stale",
            "revision",
        )?;
        Ok(state)
    }
}

/// The product, partner or shipment that a record amends, if it is an amendment.
#[must_use]
pub fn amended_subject(record: &Record) -> Option<&Subject> {
    let kinds = [KindId::ProductAmended, KindId::PartnerAmended, KindId::ShipmentAmended];
    kinds.iter().find(|kind| kind.text() == record.kind().as_str())?;
    record
        .subjects()
        .iter()
        .find(|subject| matches!(type_of(subject), "product" | "partner" | "shipment"))
}

fn next_revision(version: Option<Version>) -> u32 {
    version.map_or(1, |version| version.revision.saturating_add(1))
}

impl<T: Amendable + RecordBody> RecordBody for Amendment<T> {
    fn validate(&self) -> Result<()> {
        self.details
            .validate()
            .map_err(|violation| violation.with_prefix("details"))?;
        require_unchanged(self.details.provenance().is_none(), "brought")?;
        require(
            self.owner.is_none() || T::SUBJECT_TYPE == "shipment",
            "shared.body",
            "owner",
        )?;
        let fits = [Lifecycle::Active, T::INACTIVE].contains(&self.lifecycle);
        require(fits, "shared.body", "lifecycle")?;
        check::list(&self.former_codes, 0, MAX_CODES, "former_codes")?;
        check::sorted(&self.former_codes, "former_codes")?;
        let is_code = |code: &Subject| matches!(type_of(code), "gs1" | "container" | "tracking");
        require(
            self.former_codes.iter().all(is_code),
            "shared.subject-type",
            "former_codes",
        )?;
        check::optional_text(self.reason.as_ref(), 1, 500, "reason")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        // It reads what the original record reads, but writes only the subject and its codes.
        let mut original = AccessSet::default();
        self.details.declare_access(self.owner_or(author), &mut original)?;
        access.reads = original.reads;
        access.writes_commuting(&self.subject(author)?);
        for code in self.details.codes().iter().chain(&self.former_codes) {
            access.writes_commuting(code);
        }
        Ok(())
    }
}

/// Rejects a change to a detail that other records depend on.
pub(crate) fn require_unchanged(is_unchanged: bool, field: &str) -> Result<()> {
    require(is_unchanged, "shared.amendment-fixed", &format!("details.{field}"))
}

/// The rules of every amendment.
pub const RULES: &[Rule] = &[rule!(
    "shared.amendment-fixed",
    "Fields on which other records depend cannot be amended.",
    "protocol section 21"
)];
