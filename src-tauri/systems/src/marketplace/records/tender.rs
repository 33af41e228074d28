//! Record bodies of tenders: open requests for quotation, and group orders.

use super::Delivery;
use crate::shared::check;
use crate::shared::context::{AccessSet, Result, require};
use crate::shared::goods::{LocalText, Quantity};
use crate::shared::record_body::{RecordBody, own_subject};
use crate::shared::state_parts::subject_number;
use ledger::{Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Maximum pledges to one group order, withdrawn ones included.
pub const MAX_PLEDGES: u32 = 200;

/// Goods that a buyer asks for. They are described in words, since every seller has its own products.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct TenderLine {
    /// What it is; at most 100 code points per language.
    pub name: LocalText,
    /// How much.
    pub quantity: Quantity,
}

/// `marketplace.tender-opened.1`: a buyer publishes a request for quotation (`lines`), or a group order (`listing` and
/// `target`). Subject `tender:<us>:<number>`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct TenderOpened {
    /// Our own number, 1–60 code points. Quotations name it as their reference.
    pub number: String,
    /// The goods asked for: 1–50 lines.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub lines: Option<Vec<TenderLine>>,
    /// The listing to be ordered together.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub listing: Option<Subject>,
    /// The quantity that the group aims for, in the product's unit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub target: Option<Quantity>,
    /// The delivery terms that prices are asked for.
    pub delivery: Delivery,
    /// Witnessed time until which quotations or pledges are invited.
    #[ts(type = "string")]
    pub until: Time,
    /// Further requirements; at most 1,000 code points per language.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub text: Option<LocalText>,
}

impl TenderOpened {
    /// The seller of a group order, and its product, which has the number of its listing.
    pub(crate) fn seller_and_product(&self) -> Option<(Party, Subject)> {
        let listing = self.listing.as_ref()?;
        let seller = listing.owner()?;
        Some((seller, own_subject("product", &seller, &subject_number(listing)).ok()?))
    }

    /// Its texts and the id of its listing, for searching.
    pub fn search_terms(&self) -> impl Iterator<Item = &str> {
        let names = self.lines.iter().flatten().map(|line| &line.name);
        let texts = names.chain(&self.text).flat_map(LocalText::texts);
        texts.chain(self.listing.iter().map(Subject::as_str))
    }
}

impl RecordBody for TenderOpened {
    fn validate(&self) -> Result<()> {
        check::text(&self.number, 1, 60, "number")?;
        let is_one_form = self.lines.is_some() != self.listing.is_some();
        let is_one_form = is_one_form && self.listing.is_some() == self.target.is_some();
        require(is_one_form, "marketplace.tender-form", "")?;
        if let Some(lines) = &self.lines {
            check::list(lines, 1, 50, "lines")?;
            for (i, line) in lines.iter().enumerate() {
                check::local_text(&line.name, 100, &format!("lines.{i}.name"))?;
                check::positive_quantity(&line.quantity, &format!("lines.{i}.quantity"))?;
            }
        }
        if let (Some(listing), Some(target)) = (&self.listing, &self.target) {
            check::subject(listing, &["listing"], "listing")?;
            check::positive_quantity(target, "target")?;
        }
        check::place(&self.delivery.place, "delivery.place")?;
        require(self.until <= self.delivery.by, "marketplace.tender-dates", "until")?;
        let text = self.text.as_ref();
        text.map_or(Ok(()), |text| check::local_text(text, 1000, "text"))
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.creates(own_subject("tender", author, &self.number)?);
        access.reads.extend(self.listing.clone());
        if let Some((seller, product)) = self.seller_and_product() {
            require(seller != *author, "marketplace.same-sides", "listing")?;
            access.reads(&Subject::party(&seller));
            access.reads(&product);
        }
        Ok(())
    }
}

/// `marketplace.tender-closed.1`: its author, or the seller of a group order, ends a tender.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct TenderClosed {
    /// The tender.
    #[ts(type = "string")]
    pub tender: Subject,
}

impl RecordBody for TenderClosed {
    fn validate(&self) -> Result<()> {
        check::subject(&self.tender, &["tender"], "tender")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_exclusive(&self.tender);
        Ok(())
    }
}

/// `pledges:SELLER:KEY`, where KEY is the index key of the group order. It holds the pledges, and only the seller reads
/// it; written to the public tender, they would name its customers.
///
/// # Errors
/// None in practice: a key and a hash fit in a subject.
pub fn pledges_subject(seller: &Party, tender: &Subject) -> Result<Subject> {
    own_subject("pledges", seller, &tender.index_key().to_string())
}
