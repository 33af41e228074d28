//! Reply types of the migration from a solo ledger.

use base::error::UserError;
use serde::Serialize;
use systems::shared::goods::Quantity;
use systems::view::Row;
use ts_rs::TS;

/// The goods of a solo ledger, and which can be migrated to the open one.
#[derive(Clone, Debug, Serialize, TS)]
pub struct MigrationPreview {
    /// The source ledger's name.
    pub network: String,
    /// Its products and lots.
    pub lines: Vec<MigrationLine>,
}

/// A product or lot of the source ledger.
#[derive(Clone, Debug, Serialize, TS)]
pub struct MigrationLine {
    /// Its table row there.
    pub row: Row,
    /// `ready`; `here` (already migrated); or why it is skipped: `gone` (no stock left), `recalled`, `foreign` (made
    /// from another owner's goods).
    pub state: String,
    /// For a lot, the amount to migrate.
    pub amount: Option<Quantity>,
    /// Numbers of the subjects that migrate with it.
    pub along: Vec<String>,
    /// What its labels need: `missing` (migrate it again), `locked` (migrate it with the source ledger's passphrase) or
    /// `stay` (only the source ledger answers for them).
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub labels: Option<String>,
}

/// The result of a migration.
#[derive(Clone, Debug, Serialize, TS)]
pub struct MigrationResult {
    /// Records that were signed.
    pub records: u32,
    /// Subjects that were rejected.
    pub refused: Vec<MigrationRefusal>,
    /// The updated migration page.
    pub page: MigrationPreview,
}

/// A subject that could not be migrated.
#[derive(Clone, Debug, Serialize, TS)]
pub struct MigrationRefusal {
    /// Its number.
    pub number: String,
    /// The reason.
    pub why: UserError,
}
