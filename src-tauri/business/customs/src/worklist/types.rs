//! Types of the officer's worklist.

use crate::risk::types::PriceComparison;
use serde::{Deserialize, Serialize};
use systems::customs::records::Decision;
use systems::shared::goods::LocalText;
use systems::shared::money::Money;
use systems::view::Row;
use ts_rs::TS;

/// Which cases to list.
#[derive(Clone, Debug, Default, Deserialize, TS)]
#[serde(default, deny_unknown_fields)]
pub struct WorklistQuery {
    /// Closed cases, newest first, instead of open ones by risk.
    pub closed: bool,
    /// Words that all occur in the case: an MRN, an EORI number, a name, goods.
    pub text: String,
    /// Only the cases from this source.
    #[ts(optional)]
    pub source: Option<OfficerCaseSource>,
}

/// Where a case comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum OfficerCaseSource {
    /// A filing on the ledger.
    Ledger,
    /// A table that was opened here.
    Table,
}

/// An authority's cases.
#[derive(Clone, Debug, Serialize, TS)]
pub struct WorklistPage {
    /// The first of those asked for.
    pub cases: Vec<OfficerCase>,
    /// Open cases that match the words.
    pub open: usize,
    /// Closed cases that match them.
    pub closed: usize,
    /// The names of the tables that have undecided declarations.
    pub tables: Vec<String>,
    /// Whether there are cases from both sources, matching or not.
    pub is_mixed: bool,
}

/// A declaration on the ledger or from a table, as its authority assesses it.
#[derive(Clone, Debug, Serialize, TS)]
pub struct OfficerCase {
    /// The filing, or the key of a declaration from a table.
    pub id: String,
    /// The declarant's reference.
    pub number: String,
    /// Its master reference number.
    pub mrn: Option<String>,
    /// The importer, or else the declarant.
    pub firm: String,
    /// The importer's EORI number.
    pub eori: Option<String>,
    /// The descriptions or tariff codes of its first lines.
    pub goods: String,
    /// The value of all lines, if they have one currency.
    pub value: Option<Money>,
    /// The sum of the reasons' points.
    pub points: u32,
    /// Why it is worth opening, the weightiest first.
    pub reasons: Vec<RiskReason>,
    /// Each line's price against that of the same goods in other declarations.
    pub prices: Vec<PriceComparison>,
    /// The names of its parties that have a hit on a sanctions list, cleared or not.
    pub sanctions_names: Vec<String>,
    /// The decisions, oldest first.
    pub decisions: Vec<NotedDecision>,
    /// The filing's row; null for a declaration from a table.
    pub row: Option<Row>,
    /// The name of the table that first had it; null for a filing.
    pub table: Option<String>,
    /// Minutes for which an open filing has waited.
    pub waited: Option<i64>,
    /// The grounds of unanswered appeals.
    pub appeals: Vec<LocalText>,
    /// For one declaration from a table: each header with its cell in every line.
    pub cells: Vec<(String, Vec<String>)>,
}

/// A reason to open a case.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct RiskReason {
    /// Where it comes from.
    pub source: RiskSource,
    /// Its part of the case's points.
    pub points: u32,
    /// The reason in words.
    pub text: LocalText,
}

/// Where a reason comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum RiskSource {
    /// The comparison of the documents.
    Finding,
    /// The firm's earlier cases.
    History,
    /// The prices of the same goods.
    Price,
    /// A malformed MRN or EORI number.
    Identifier,
    /// A sanctions list.
    Sanctions,
    /// The trained model.
    Model,
    /// What stands against the goods, such as a recall.
    Concern,
}

/// A decision on a case.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct NotedDecision {
    /// The outcome.
    pub decision: Decision,
    /// Whether the declaration was found to be wrong.
    pub at_fault: bool,
    /// The officer's note, or the signed reason.
    pub note: String,
    /// RFC 3339.
    pub at: String,
}

/// The result of opening a table of declarations.
#[derive(Clone, Debug, Serialize, TS)]
pub struct OpenedDeclarations {
    /// Declarations that were added or updated.
    pub added: usize,
    /// Those of them that an earlier table had.
    pub known: usize,
    /// The numbers of the known ones for which this table states something else.
    pub changed: Vec<String>,
    /// Those left as they were, since they have a decision.
    pub decided: usize,
    /// The headers whose meaning is not known. Only a model can use them.
    pub unknown: Vec<String>,
}

/// The result of removing a table of declarations.
#[derive(Clone, Debug, Serialize, TS)]
pub struct RemovedDeclarations {
    /// Declarations that no other table had.
    pub removed: usize,
    /// Those that stay, since they have a decision or are in another table.
    pub kept: usize,
}
