//! The record body with which a verified buyer flags or endorses a seller or a listing, and the seller replies.

use super::check_order;
use crate::shared::check;
use crate::shared::context::{AccessSet, Result, require};
use crate::shared::goods::LocalText;
use crate::shared::order_parts::Closing;
use crate::shared::record_body::{RecordBody, own_subject};
use ledger::{Party, Subject};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// What a firm states about a seller or a listing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum OpinionStance {
    /// A buyer warns others.
    Flag,
    /// A buyer recommends it.
    Endorse,
    /// The author takes back what it has stated.
    Withdraw,
    /// The seller replies to its buyers.
    Reply,
}

/// `marketplace.opinion-stated.1`: replaces the author's opinion of a seller or a listing. Subject: [`opinion_subject`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct OpinionStated {
    /// The seller's `party` subject, or a listing.
    #[ts(type = "string")]
    pub about: Subject,
    /// What is stated.
    pub stance: OpinionStance,
    /// With a flag or an endorsement: the order under which the author received the goods.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub order: Option<Subject>,
    /// Public text, at most 500 code points per language. A flag and a reply need one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub text: Option<LocalText>,
    /// If the order is a large document. The composer sets it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(skip)]
    pub parts: Option<Box<Closing>>,
}

/// `opinion:AUTHOR:KEY`, where KEY is the index key of `about`: a firm has one voice, however many orders.
///
/// # Errors
/// None in practice: a key and a hash fit in a subject.
pub fn opinion_subject(author: &Party, about: &Subject) -> Result<Subject> {
    own_subject("opinion", author, &about.index_key().to_string())
}

impl RecordBody for OpinionStated {
    fn validate(&self) -> Result<()> {
        check::subject(&self.about, &["listing", "party"], "about")?;
        let is_buyers = matches!(self.stance, OpinionStance::Flag | OpinionStance::Endorse);
        require(is_buyers == self.order.is_some(), "marketplace.opinion-bought", "order")?;
        self.order.iter().try_for_each(check_order)?;
        match &self.text {
            Some(text) => check::local_text(text, 500, "text"),
            None => {
                let may_be_silent = matches!(self.stance, OpinionStance::Endorse | OpinionStance::Withdraw);
                require(may_be_silent, "marketplace.opinion-text", "text")
            }
        }
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        let is_seller = self.about.owner() == Some(*author);
        let may_state = is_seller || self.stance != OpinionStance::Reply;
        require(may_state, "marketplace.opinion-reply", "about")?;
        access.upserts(opinion_subject(author, &self.about)?);
        access.reads(&self.about);
        access.reads.extend(self.about.owner().as_ref().map(Subject::party));
        access.reads.extend(self.order.clone());
        Ok(())
    }
}
