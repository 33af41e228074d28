//! Reads a document's revisions beside its present data, and compares the two.
//!
//! Issuing a document stores what it says as a numbered revision. If the records later give something else, the
//! document is outdated and a new revision is due.

use super::store::{self, Stored};
use super::{differences, form};
use crate::billing::query::bank::bank_accounts;
use crate::billing::query::read_invoice;
use crate::billing::types::BankStanding;
use crate::papers::build::{Builder, Content, is_ours};
use crate::papers::consignment;
use crate::papers::types::{PaperChoice, PaperWarning, PaperWarningCode as Code, PdfKind};
use crate::wording::in_each_language;
use base::convert::in_language;
use base::error::{ErrorCode, Result};
use base::i18n::translate;
use base::sort::IndirectSort;
use ledger::Subject;
use systems::shared::goods::LocalText;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;

/// Devices that do not see each other may give two revisions one number. Neither is renumbered, since both may have been
/// sent: the first on the ledger counts, and the other is its rival.
pub(super) struct Revision {
    pub(super) number: u32,
    /// How many others of this number came before it.
    pub(super) rival: u8,
    pub(super) stored: Stored,
}

impl Revision {
    /// `2` for revision 2, and `2b` for its first rival.
    pub(super) fn label(&self) -> String {
        match ('a'..='z').nth(self.rival.into()) {
            Some(letter) if self.rival > 0 => format!("{}{letter}", self.number),
            _ => self.number.to_string(),
        }
    }
}

/// The revisions of one document among those of its subject, by rising number.
pub(super) fn revisions_of(all: Vec<Stored>, choice: &PaperChoice) -> Vec<Revision> {
    let mut revisions = Vec::<Revision>::new();
    for stored in all.into_iter().filter(|stored| stored.paper == choice.paper) {
        let head = stored.head.as_ref();
        // The head holds the document's number, which tells an invoice's credit notes apart.
        let is_other = head
            .zip(choice.number.as_ref())
            .is_some_and(|(head, number)| head.number != *number);
        if is_other || revisions.iter().any(|known| known.stored.repeats(&stored)) {
            continue;
        }
        let number = head.map_or_else(|| next_number(&revisions), |head| head.revision);
        let rivals = revisions.iter().filter(|known| known.number == number).count();
        revisions.push(Revision {
            number,
            rival: u8::try_from(rivals).unwrap_or(u8::MAX),
            stored,
        });
    }
    revisions.order_by_key(|revision| revision.number);
    revisions
}

pub(super) fn next_number(revisions: &[Revision]) -> u32 {
    revisions
        .iter()
        .map(|revision| revision.number.saturating_add(1))
        .max()
        .unwrap_or(1)
}

/// One trade document: its issued revisions, and what it would say today.
pub(super) struct Document {
    /// The subject under which it is stored.
    pub(super) home: Subject,
    pub(super) paper: PdfKind,
    /// What the records give now, or why they give nothing.
    pub(super) present: Result<Content>,
    pub(super) revisions: Vec<Revision>,
}

impl Document {
    pub(super) fn read(builder: &Builder<'_>, choice: &PaperChoice, subject: &Subject) -> Result<Self> {
        let (home, stored_as) = builder.home(choice, subject)?;
        let revisions = revisions_of(store::read(&builder.pending, &home)?, &stored_as);
        let mut present = builder.content(choice, subject);
        match &mut present {
            Ok(content) => form::reduce(content),
            Err(error) => {
                // An issued document stays readable when its trade is cancelled or its data is missing on this device.
                let is_gone = error.code == ErrorCode::PaperTooEarly || error.code == ErrorCode::DetailsNotHere;
                if !is_gone || revisions.is_empty() {
                    return Err(error.clone());
                }
                // `PaperTooEarly` would show the document as cancelled, which is wrong for an invoice or credit note
                // whose amounts are merely missing on this device.
                if home.is_a(SubjectType::Invoice)
                    && (stored_as.paper == PdfKind::Invoice
                        || read_invoice(&builder.pending, &home)?.is_incomplete.is_some())
                {
                    *error = ErrorCode::DetailsNotHere.into();
                }
            }
        }
        Ok(Self {
            home,
            paper: stored_as.paper,
            present,
            revisions,
        })
    }

    /// The latest revision that is no rival.
    pub(super) fn in_force(&self) -> Option<&Revision> {
        self.revisions.iter().rfind(|revision| revision.rival == 0)
    }

    fn has_rival(&self) -> bool {
        self.revisions.last().is_some_and(|revision| revision.rival > 0)
    }

    pub(super) fn number(&self) -> String {
        let head = self.in_force().and_then(|revision| revision.stored.head.as_ref());
        let present = self.present.as_ref().ok().map(|content| &content.number);
        head.map(|head| &head.number).or(present).cloned().unwrap_or_default()
    }

    /// Its type and number.
    pub(super) fn title(&self) -> LocalText {
        let key = format!("paper.{}", self.paper.code());
        in_each_language(|language| format!("{} {}", translate(language, &key, &[]), self.number()))
    }

    /// Whether the document's order, invoice or shipment is void or cancelled.
    pub(super) fn is_cancelled(&self) -> bool {
        match &self.present {
            Ok(content) => content.consignment.is_void || content.consignment.is_cancelled,
            Err(error) => error.code == ErrorCode::PaperTooEarly,
        }
    }

    /// The present data, if this device has all of it and it can be issued.
    pub(super) fn issuable(&self) -> Option<&Content> {
        let present = self.present.as_ref().ok();
        present.filter(|content| !content.consignment.lacks_fields && !self.is_cancelled())
    }

    /// What a new revision would hold: the present data, with the present names of firms and products.
    pub(super) fn revised(&self, workspace: &Workspace) -> Result<Option<Content>> {
        let mut content = self.issuable().cloned();
        if let Some(content) = &mut content {
            consignment::use_present_names(workspace, &mut content.consignment)?;
        }
        Ok(content)
    }

    /// A revision's stored content with the present status of its trade, such as void or credited.
    pub(super) fn content_of(&self, revision: &Revision) -> Option<Content> {
        let mut content = revision.stored.content()?;
        match &self.present {
            Ok(present) => content.consignment.take_status_of(&present.consignment),
            Err(_) => content.consignment.is_void = self.is_cancelled(),
        }
        Some(content)
    }

    /// What a new revision would change.
    pub(super) fn differences(&self, builder: &Builder<'_>) -> Result<Option<LocalText>> {
        let Some(issued) = self.in_force().and_then(|revision| self.content_of(revision)) else {
            return Ok(None);
        };
        let Some(mut revised) = self.revised(builder.pending.workspace)? else {
            return Ok(None);
        };
        // A later date is no reason to revise, nor is a changed notice on the same bank account.
        revised.date = issued.date;
        if let (Some(now), Some(then)) = (&mut revised.consignment.bank, &issued.consignment.bank)
            && now.account == then.account
        {
            now.clone_from(then);
        }
        if serde_json::to_vec(&issued).ok() == serde_json::to_vec(&revised).ok() {
            return Ok(None);
        }
        Ok(differences::between(
            &builder.document(issued)?,
            &builder.document(revised)?,
        ))
    }

    /// The number of the account on a revision, if it must no longer be paid into.
    pub(super) fn withdrawn_account(&self, workspace: &Workspace, issued: &Content) -> Result<Option<String>> {
        let (Some(then), Some(present)) = (&issued.consignment.bank, self.issuable()) else {
            return Ok(None);
        };
        let number = &then.account.number;
        // If the present data names another account, the printed one may still be valid. Only the seller can tell, by
        // whether it is still among its own.
        let is_withdrawn = match &present.consignment.bank {
            Some(now) if now.account.number == *number => now.standing == BankStanding::Withdrawn,
            _ if !is_ours(workspace, &issued.consignment) => false,
            _ => bank_accounts(workspace)?
                .iter()
                .all(|own| own.account.number != *number),
        };
        Ok(is_withdrawn.then(|| number.clone()))
    }

    /// A warning that names the document. `value` fills the message's placeholder of that name.
    pub(super) fn warning(&self, code: Code, value: &str) -> PaperWarning {
        let title = self.title();
        let text = |language| {
            translate(
                language,
                &code.message_key(),
                &[("paper", in_language(&title, language)), ("value", value)],
            )
        };
        PaperWarning {
            code,
            text: in_each_language(text),
            details: None,
        }
    }

    /// Why it should be revised, if it should.
    pub(super) fn reason_to_revise(&self, builder: &Builder<'_>) -> Result<Option<PaperWarning>> {
        let (Some(in_force), Some(_)) = (self.in_force(), self.issuable()) else {
            return Ok(None);
        };
        let details = self.differences(builder)?;
        let code = match &details {
            _ if self.has_rival() => Code::IssuedTwice,
            Some(_) => Code::Outdated,
            None => return Ok(None),
        };
        Ok(Some(PaperWarning {
            details,
            ..self.warning(code, &in_force.label())
        }))
    }
}
