//! Chooses what a request to print gets, and issues it if it is new.
//!
//! To issue a document is to store what it says as a numbered revision, so that every reprint says the same.

use super::document::{Document, Revision, next_number};
use super::form;
use super::store::{self, Head, Storage, Stored};
use crate::papers::agreement::{count_chinese_names, disagreement, price_disagreement};
use crate::papers::build::{Builder, Content, is_ours};
use crate::papers::render::{Marks, TradeDocument};
use crate::papers::types::{PaperChoice, PaperWarning, PaperWarningCode as Code};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use std::sync::{Mutex, PoisonError};
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;

/// Which state of a document is printed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Wanted<'a> {
    /// The revision in force; the first is issued if there is none.
    InForce,
    /// A new revision, unless nothing differs.
    Next,
    /// The present data, which is not stored.
    Draft,
    /// The revision with this label.
    Earlier(&'a str),
}

impl<'a> Wanted<'a> {
    pub fn parse(revision: Option<&'a str>) -> Self {
        match revision {
            None | Some("issued") => Self::InForce,
            Some("next") => Self::Next,
            Some("draft") => Self::Draft,
            Some(label) => Self::Earlier(label),
        }
    }
}

/// Documents that are ready to be written.
#[derive(Default)]
pub struct Printing {
    pub documents: Vec<TradeDocument>,
    pub warnings: Vec<PaperWarning>,
    /// Some are new revisions that were not stored.
    pub is_unissued: bool,
}

/// Keeps two windows of one program from issuing the same number.
#[derive(Default)]
struct Issuing(Mutex<()>);

/// Passes the documents to `write`, and stores the new revisions once it has succeeded, unless `must_ask` says that the
/// user may yet decline the file.
pub fn print<T>(
    workspace: &Workspace,
    papers: &[(PaperChoice, Subject)],
    wanted: Wanted<'_>,
    must_ask: impl FnOnce(&[PaperWarning]) -> bool,
    write: impl FnOnce(&[TradeDocument]) -> Result<T>,
) -> Result<(T, Printing)> {
    let issuing = workspace.extension::<Issuing>();
    let _exclusive = issuing.0.lock().unwrap_or_else(PoisonError::into_inner);
    let builder = Builder::new(workspace);
    let mut printing = Printing::default();
    let mut documents = Vec::new();
    for (choice, subject) in papers {
        let mut document = Document::read(&builder, choice, subject)?;
        // A document that is first printed alone names firms and products as at the time of its record. The records of
        // a set have different times, so its documents all take the present names.
        let is_first_in_set = papers.len() > 1 && wanted == Wanted::InForce && document.in_force().is_none();
        let new = to_issue(&builder, &document, if is_first_in_set { Wanted::Next } else { wanted })?;
        let is_new = new.is_some();
        if let Some(content) = new {
            add_revision(&builder, &mut document, content)?;
        }
        printing.add(&builder, &document, wanted)?;
        documents.push((document, is_new));
    }
    printing.warnings.splice(..0, price_disagreement(&printing.documents));
    printing.warnings.splice(..0, disagreement(&printing.documents));
    let written = write(&printing.documents)?;
    printing.is_unissued = documents.iter().any(|(_, is_new)| *is_new) && must_ask(&printing.warnings);
    if printing.is_unissued {
        return Ok((written, printing));
    }
    // Documents with and without prices are signed separately, since this device's mandate may allow only one kind.
    for is_logistics in [false, true] {
        printing.warnings.extend(save(workspace, &documents, is_logistics));
    }
    Ok((written, printing))
}

/// Whether we issue the document. A carrier, lender or customs officer only views the documents of others.
fn takes_part(workspace: &Workspace, document: &Document, content: &Content) -> bool {
    let us = workspace.party();
    let mut sides = content.consignment.sides.iter().flatten();
    document.home.owner() == Some(us) || sides.any(|side| *side == PartyRef::Party(us))
}

/// The content of the new revision that this request issues, if it issues one.
fn to_issue(builder: &Builder<'_>, document: &Document, wanted: Wanted<'_>) -> Result<Option<Content>> {
    let workspace = builder.pending.workspace;
    let Some(present) = document
        .issuable()
        .filter(|content| takes_part(workspace, document, content))
    else {
        return Ok(None);
    };
    match (wanted, document.in_force()) {
        // A Latin name that was added to make the document printable is newer than the record, so present names apply.
        (Wanted::InForce, None) if present.consignment.unprintable_partner().is_some() => document.revised(workspace),
        (Wanted::InForce, None) => {
            // Present names also apply if a name that was only Chinese has been translated since.
            let is_translated = |revised: &Content| {
                count_chinese_names(&revised.consignment) < count_chinese_names(&present.consignment)
            };
            Ok(document
                .revised(workspace)?
                .filter(is_translated)
                .or_else(|| Some(present.clone())))
        }
        // The revision in force is readable here and up to date, so another would only repeat it.
        (Wanted::Next, Some(issued))
            if issued.stored.content().is_some() && document.reason_to_revise(builder)?.is_none() =>
        {
            Ok(None)
        }
        (Wanted::Next, _) => document.revised(workspace),
        _ => Ok(None),
    }
}

fn add_revision(builder: &Builder<'_>, document: &mut Document, content: Content) -> Result<()> {
    let workspace = builder.pending.workspace;
    let number = next_number(&document.revisions);
    let is_ours = is_ours(workspace, &content.consignment);
    let head = Head {
        number: content.number.clone(),
        revision: number,
        at: workspace.clock.now(),
        of: store::creation(&builder.pending, &document.home)?,
    };
    let (body, persons) = form::write(content, is_ours)?;
    let stored = Stored {
        paper: document.paper,
        head: Some(head),
        body: Some(body),
        persons: Some(persons),
        is_signed: false,
    };
    document.revisions.push(Revision {
        number,
        rival: 0,
        stored,
    });
    Ok(())
}

/// Stores the unsigned revisions without prices (`is_logistics`) or those with them, and warns of new ones that other
/// devices will not have. Each document comes with whether this request added a revision.
fn save(workspace: &Workspace, documents: &[(Document, bool)], is_logistics: bool) -> Vec<PaperWarning> {
    let mut unsigned = Vec::new();
    let mut new = Vec::new();
    for (document, is_new) in documents {
        let stored = document.revisions.iter().map(|revision| &revision.stored);
        let stored = stored.filter(|stored| !stored.is_signed && stored.is_logistics() == is_logistics);
        let before = unsigned.len();
        unsigned.extend(stored.map(|stored| (&document.home, stored)));
        if *is_new && unsigned.len() > before {
            new.push(document);
        }
    }
    if unsigned.is_empty() {
        return Vec::new();
    }
    let code = match store::save(workspace, &unsigned) {
        Storage::Ledger => return Vec::new(),
        Storage::Device => Code::OnlyHere,
        Storage::Nowhere => Code::NotStored,
    };
    new.iter().map(|document| document.warning(code, "")).collect()
}

impl Printing {
    fn add(&mut self, builder: &Builder<'_>, document: &Document, wanted: Wanted<'_>) -> Result<()> {
        let revision = match wanted {
            Wanted::Draft => None,
            Wanted::InForce | Wanted::Next => document.in_force(),
            Wanted::Earlier(label) => {
                let found = document.revisions.iter().find(|revision| revision.label() == label);
                let found = found.filter(|revision| revision.stored.content().is_some());
                Some(found.ok_or_else(|| ErrorCode::PaperRevision.at("revision").with("value", label))?)
            }
        };
        let issued = revision.and_then(|revision| Some((revision, document.content_of(revision)?)));
        let (content, marks) = match issued {
            Some((revision, content)) => {
                let marks = self.check_revision(builder, document, revision, &content)?;
                (content, marks)
            }
            None => self.unissued(builder.pending.workspace, document, wanted)?,
        };
        if document.is_cancelled() {
            self.warnings.push(document.warning(Code::Cancelled, ""));
        }
        self.documents.push(TradeDocument {
            marks,
            ..builder.document(content)?
        });
        Ok(())
    }

    /// Warns of what has happened since a revision, and returns its marks.
    fn check_revision(
        &mut self,
        builder: &Builder<'_>,
        document: &Document,
        revision: &Revision,
        content: &Content,
    ) -> Result<Marks> {
        if let Some(account) = document.withdrawn_account(builder.pending.workspace, content)? {
            self.warnings.push(document.warning(Code::BankWithdrawn, &account));
        }
        let in_force = document.in_force().map(Revision::label);
        let superseded_by = in_force.filter(|label| *label != revision.label());
        if superseded_by.is_none() {
            self.warnings.extend(document.reason_to_revise(builder)?);
        }
        // This device lacks some of the present data, so it cannot tell whether the revision is outdated.
        if document.issuable().is_none() && !document.is_cancelled() {
            self.warnings.push(document.warning(Code::NotCompared, ""));
        }
        Ok(Marks {
            revision: Some(revision.label()),
            superseded_by,
            is_draft: false,
        })
    }

    /// The present data, for when no stored revision is printed. If a revision exists that this device cannot read, the
    /// printout is marked as a draft, so that it cannot pass for that revision.
    fn unissued(&mut self, workspace: &Workspace, document: &Document, wanted: Wanted<'_>) -> Result<(Content, Marks)> {
        let mut content = document.present.clone()?;
        if wanted == Wanted::Draft {
            content = document.revised(workspace)?.unwrap_or(content);
        } else if let Some(unread) = document.in_force() {
            self.warnings.push(document.warning(Code::NotHere, &unread.label()));
        } else if !document.is_cancelled() && takes_part(workspace, document, &content) {
            self.warnings.push(document.warning(Code::NotStored, ""));
        }
        let is_draft = wanted == Wanted::Draft || !document.revisions.is_empty();
        let marks = Marks {
            is_draft,
            ..Marks::default()
        };
        Ok((content, marks))
    }
}
