//! Types of the calls that start a recall, follow it and close it.

use crate::impact::types::{ImpactGap, ImpactHolder, ImpactLine, ImpactLot, RecallBalance};
use goods::supply_chain::recalls::recall_types::{RecallAnswer, RecallClosing, RecallScope, RecallStatus, RecallTerms};
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::shared::goods::{LocalText, Quantity};
use ts_rs::TS;
use workspace::query::parties::is_shop;
use workspace::signing::types::Review;

/// The terms proposed for a common risk.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct RecallTemplate {
    /// Its code; its name is the message `recall.risk.CODE`.
    pub risk: String,
    /// The terms, in all three languages.
    pub terms: RecallTerms,
}

/// How much of one product a holder got, and how much of that is recovered.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct RecallAmount {
    /// The product's subject, or the lot's if that is not disclosed to us.
    pub product: Subject,
    /// Its article number.
    pub article: String,
    /// Its name.
    pub name: LocalText,
    /// What the holder has or is about to get, and what it has sent back unless we have sold or processed that.
    pub affected: Quantity,
    /// What we have entered, and at least what recorded shipments took back.
    pub recovered: Quantity,
    /// What else is in our own stock: returns from customers. The other two figures count them with those customers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub taken_back: Option<Quantity>,
    /// What it got besides from unknown lots. It is in no sum.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub possible: Option<Quantity>,
}

/// What a customer with the application reports. It names nobody; quantities are summed by unit.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct RecallTotals {
    /// It has closed its own recall.
    pub closed: bool,
    /// Its stock of the goods and of what it made from them.
    pub in_stock: Vec<Quantity>,
    /// What it has sent on of these.
    pub sent_on: Vec<Quantity>,
    /// The firms beyond it, in all tiers.
    pub firms: u32,
    /// How many of them have acknowledged.
    pub acknowledged: u32,
    /// What it and those firms have recovered.
    pub recovered: Vec<Quantity>,
}

/// Our firm or one of its direct customers, with the affected goods that it has.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct RecallHolding {
    /// A did:key, or the subject of a partner.
    pub id: String,
    /// Its name.
    pub name: LocalText,
    /// ISO 3166-1 alpha-2; empty if unknown.
    pub country: String,
    /// The language of its letter.
    pub language: String,
    /// Whether notices reach it in the application.
    pub has_app: bool,
    /// True for one of our web shops, whose consumers get the notice and no dealer's letter.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub is_shop: Option<bool>,
    /// By product.
    pub amounts: Vec<RecallAmount>,
    /// By lot and shipment. Their serial numbers are only in files.
    pub lines: Vec<ImpactLine>,
    /// What we have entered or it has reported, whichever is further.
    pub answer: RecallAnswer,
    /// Our remark.
    pub note: String,
    /// What it has reported.
    pub reported: Option<RecallTotals>,
}

/// Who has how much.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct RecallHoldings {
    /// The affected lots, by tier.
    pub lots: Vec<ImpactLot>,
    /// Where the goods of these lots are, by the number on their cartons.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<RecallBalance>>", optional)]
    pub balances: Vec<RecallBalance>,
    /// Where the records leave doubt.
    pub gaps: Vec<ImpactGap>,
    /// The gaps that a person has answered with "not the same lot".
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<ImpactGap>>", optional)]
    pub excluded: Vec<ImpactGap>,
    /// What is with us.
    pub own: RecallHolding,
    /// Our direct customers, by name.
    pub customers: Vec<RecallHolding>,
    /// Who got goods of these products whose lot is unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub possible_holders: Option<Vec<ImpactHolder>>,
    /// Those of them that are not among `customers`, with their progress and without lines.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<RecallHolding>>", optional)]
    pub possible: Vec<RecallHolding>,
}

impl RecallHoldings {
    /// The companies that get a letter only because they may hold the goods.
    pub fn possible_customers(&self) -> impl Iterator<Item = &RecallHolding> {
        self.possible
            .iter()
            .filter(|holder| !holder.id.parse().is_ok_and(|partner| is_shop(&partner)))
    }

    /// All who must be told, whether or not their lot is known.
    pub(crate) fn addressees(&self) -> impl Iterator<Item = &RecallHolding> {
        self.customers.iter().chain(&self.possible)
    }

    /// The lots of which only single items are affected.
    pub(crate) fn partial_lots(&self) -> BTreeSet<&Subject> {
        let partial = self.lots.iter().filter(|lot| !lot.whole);
        partial.filter_map(|lot| lot.goods.lot.as_ref()).collect()
    }
}

/// A recall that is ready to be signed.
#[derive(Clone, Debug, Serialize, TS)]
pub struct RecallReview {
    /// The id that it will have; null under rule set 1, which keeps no case with letters and progress.
    pub id: Option<String>,
    /// Its records.
    pub review: Review,
    /// Who has how much.
    pub holdings: RecallHoldings,
}

/// The supplier whose notice a recall rests on.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct RecallSupplier {
    /// Its name.
    pub name: LocalText,
    /// The stage of its own recall.
    pub status: RecallStatus,
    /// The time of its newest file, if it is on another ledger.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub as_of: Option<String>,
    /// Our partner for it, if our answer goes by file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub partner: Option<Subject>,
    /// Serial numbers that it recalls and that are no items here, so that their whole lots are affected.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<String>>", optional)]
    pub unlocated: Vec<String>,
    /// We have released the goods in spite of its notice.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub released: Option<bool>,
}

/// A recall of ours, or a notice to us.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct RecallSummary {
    /// Its id.
    pub id: String,
    /// Its number; of a notice, the supplier's.
    pub number: String,
    /// Its stage.
    pub status: RecallStatus,
    /// When it was started.
    pub since: String,
    /// What it tells holders.
    pub terms: RecallTerms,
    /// The supplier, if it came from one.
    pub supplier: Option<RecallSupplier>,
    /// How many direct customers it has, or had when it ended.
    pub customers: u32,
    /// How many of them have acknowledged.
    pub acknowledged: u32,
}

/// The page of a recall or notice.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct RecallPage {
    /// Its heading.
    pub summary: RecallSummary,
    /// The goods from which it starts.
    pub scope: RecallScope,
    /// Who has how much now, and how far each has come.
    pub holdings: RecallHoldings,
    /// How it ended, if it has.
    pub closing: Option<RecallClosing>,
}

/// The documents of a recall.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum RecallPaper {
    /// A PDF for each customer in a ZIP file, or the PDF for one.
    Letters,
    /// The notice for shops and web sites, as PDF.
    Notice,
    /// The report on its progress, or its closing report, as PDF.
    Report,
}
