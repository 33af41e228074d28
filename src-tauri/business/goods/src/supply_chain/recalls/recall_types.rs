//! The stored scope, terms and progress of a recall.

use serde::{Deserialize, Serialize};
use systems::shared::goods::{LocalText, Quantity};
use systems::supply_chain::records::{Hazard, RecallRemedy};
use ts_rs::TS;

/// The faulty goods: those that meet every given condition, of which there must be one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct RecallScope {
    /// Any of these products, lots and items, ours or a supplier's. Without any: all lots that we made or received.
    #[serde(default)]
    pub subjects: Vec<String>,
    /// Made or delivered to us by this firm: a did:key, or the subject of a party or partner.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub supplier: Option<String>,
    /// Made at this place: a UN/LOCODE, a GLN or its name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub site: Option<String>,
    /// The first day of the time window.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// Its last day.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// True if the window is that of our receipt of the goods; otherwise it is that of their making.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub received: Option<bool>,
}

/// What a recall tells the holders of the goods.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct RecallTerms {
    /// Severity.
    pub hazard: Hazard,
    /// The defect and its risk, 1–1,000 code points in each language. It becomes public.
    pub reason: LocalText,
    /// What holders are to do, likewise.
    pub instruction: LocalText,
    /// The remedies on offer. They become public.
    #[serde(default)]
    pub remedies: Vec<RecallRemedy>,
    /// A free telephone number or a web address for questions, at most 300 code points. It becomes public.
    #[serde(default)]
    pub contact: String,
}

/// How far a holder has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum RecallAnswer {
    /// No answer yet.
    #[default]
    Awaited,
    /// It has confirmed the notice.
    Acknowledged,
    /// It has done all that it can.
    Done,
}

/// What we have entered about one holder.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
pub struct RecallProgress {
    /// Its answer.
    #[serde(default)]
    pub answer: RecallAnswer,
    /// What was returned, destroyed or set aside so far, by product.
    #[serde(default)]
    pub recovered: Vec<(String, Quantity)>,
    /// A remark of at most 1,000 code points.
    #[serde(default)]
    pub note: String,
}

/// The stage of a recall.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum RecallStatus {
    /// A supplier's notice that we have not acknowledged.
    Received,
    /// Under way.
    Open,
    /// Finished. The goods stay recalled.
    Closed,
    /// Taken back as unfounded. The goods are released.
    Withdrawn,
}

/// How a recall ended.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct RecallClosing {
    /// When.
    pub at: String,
    /// The cause and the measures taken, or why it was withdrawn.
    pub note: String,
    /// Whether it was unfounded.
    pub withdrawn: bool,
}
