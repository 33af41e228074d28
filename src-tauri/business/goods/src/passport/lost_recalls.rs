//! Keeps a published page whose recall the ledger lacks, as after a restore, and offers that recall for entering again
//! (decision 0099).
//!
//! For example, a lot is recalled and its page published on Tuesday, and then Monday's backup is restored. Publishing
//! again would take the warning from consumers. A *notice* is a recall as the page's evidence states it, and a
//! parameter `page` is the product or lot whose page it is.

use super::types::LostRecall;
use crate::site_files::embedded_data;
use crate::supply_chain::lot_identity::{self, carton_number};
use crate::supply_chain::recalls::recall_types::RecallTerms;
use crate::verified::verified_disclosure;
use base::error::Result;
use ledger::disclosure::Disclosure;
use ledger::{Header, Subject, Trust};
use node::StoredRecord;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use systems::projection::{AttestedFacts, AttestedNotice, NoticeKind};
use systems::{KindId, Payload};
use workspace::backup::restores;
use workspace::open_ledger::Workspace;
use workspace::query::origins::nearest_origins;
use workspace::query::recalls;
use workspace::query::searches;
use workspace::records::subjects::parse_payload;

/// The shared namespace of the recalls that a page shows and the ledger lacks, by the page's goods.
pub(super) const NAMESPACE: &str = "website-lost-recalls";

/// The evidence in a file of the site: a passport, the file of an item, or the part of a lot on parcel pages.
pub(super) struct PublishedEvidence {
    text: String,
    pub(super) file: Disclosure,
}

fn evidence_text(content: &[u8]) -> Option<String> {
    if Disclosure::is_form(content) {
        return Some(String::from_utf8_lossy(content).into_owned());
    }
    // The part that the parcel pages of a lot share is a script of the form `NAME=JSON`.
    let in_part = || {
        let json = content.splitn(2, |byte| *byte == b'=').nth(1)?;
        serde_json::from_slice::<Value>(json)
            .ok()?
            .get_mut("passport")
            .map(Value::take)
    };
    let page = Some(embedded_data(content, "passport-data")).filter(Value::is_object);
    Some(page.or_else(in_part)?["evidence"].as_str()?.to_owned())
}

impl PublishedEvidence {
    /// `None` if the file holds no evidence of this ledger. The evidence is not verified yet.
    pub(super) fn read(workspace: &Workspace, content: &[u8]) -> Option<Self> {
        let text = evidence_text(content)?;
        let file = Disclosure::parse(text.as_bytes()).ok()?;
        (file.head.network == workspace.node.network()).then_some(Self { text, file })
    }

    fn is_verified(&self) -> bool {
        let report = ledger::verify(self.text.as_bytes(), &Trust::Nothing, None);
        verified_disclosure(&report, self.text.as_bytes()).is_some()
    }
}

/// Whether a block that a page shows is one that a restore has taken from this ledger.
pub(super) fn is_lost(workspace: &Workspace, head: &Header) -> Result<bool> {
    // With several validators a node is only ever behind.
    if workspace.node.validators_of(u64::MAX)?.validators().len() > 1 {
        return Ok(false);
    }
    // A light node holds no blocks to compare, so it goes by the time.
    if workspace.node.is_light()? {
        let periods = restores::lost_periods(workspace)?;
        return Ok(periods.iter().any(|period| period.contains(head.time)));
    }
    let ours = workspace.node.block(head.height)?;
    Ok(ours.is_none_or(|block| block.header.id() != head.id()))
}

/// The goods that a file of the site shows, if the file differs from what this computer remembers: its evidence is from
/// a lost block or older than the `remembered` version, or no version is remembered. This happens after a restore.
/// `None` too if the ledger lacks the goods.
pub fn goods_of_other_version(
    workspace: &Workspace,
    content: &[u8],
    remembered: impl FnOnce(&Subject) -> Result<Option<Value>>,
) -> Result<Option<Subject>> {
    let Some(PublishedEvidence { file, .. }) = PublishedEvidence::read(workspace, content) else {
        return Ok(None);
    };
    let goods = file.statement.about;
    if workspace.confirmed_state(&goods)?.is_none() {
        return Ok(None);
    }
    let height = remembered(&goods)?.and_then(|version| version["height"].as_u64());
    let is_other = height.is_none_or(|height| file.head.height < height) || is_lost(workspace, &file.head)?;
    Ok(is_other.then_some(goods))
}

/// Whether a file of the site holds evidence from Sealroad, of any ledger, and so is not the firm's own.
pub fn is_page(content: &[u8]) -> bool {
    evidence_text(content).is_some()
}

/// The recalls of goods and their origins that a notice may mean: open ones, and ended ones no older than the notice. A
/// recall that is older and has ended is another incident.
fn candidates(workspace: &Workspace, goods: &Subject, notice: &AttestedNotice) -> Result<Vec<StoredRecord>> {
    let mut found = Vec::new();
    for subject in nearest_origins(workspace, goods, usize::MAX)?.iter().chain([goods]) {
        let open = recalls::direct_recalls(workspace, subject)?;
        for stored in searches::of_kinds(workspace, subject, &[KindId::Recalled])? {
            let id = stored.record.id();
            let is_open = open.iter().any(|recall| recall.record == id.to_string());
            if is_open || stored.time >= notice.since || Some(id) == notice.record {
                found.push(stored);
            }
        }
    }
    Ok(found)
}

/// A recall that is entered again gets a new record id, so it is recognised by its reason.
fn has_reason_of(stored: &StoredRecord, notice: &AttestedNotice) -> bool {
    let (Some(Payload::Recalled(recall)), Some(shown)) = (parse_payload(&stored.record), &notice.reason) else {
        return false;
    };
    shown
        .texts()
        .any(|text| recall.reason.texts().any(|own| own.trim() == text.trim()))
}

/// The goods that a notice names, as far as the ledger has them, or else those of its page.
fn recalled_goods(workspace: &Workspace, page: &Subject, notice: &AttestedNotice) -> Result<Vec<Subject>> {
    let mut known = Vec::new();
    for goods in &notice.names {
        if workspace.confirmed_state(goods)?.is_some() {
            known.push(goods.clone());
        }
    }
    Ok(if known.is_empty() { vec![page.clone()] } else { known })
}

/// Those of a page's notices for which the ledger has no recall.
fn unknown(workspace: &Workspace, page: &Subject, notices: Vec<AttestedNotice>) -> Result<Vec<AttestedNotice>> {
    let mut matched = BTreeSet::new();
    let mut unknown = Vec::new();
    let (hidden, named): (Vec<_>, Vec<_>) = notices.into_iter().partition(|notice| notice.hidden);
    for notice in named {
        let mut is_known = true;
        for goods in recalled_goods(workspace, page, &notice)? {
            let mut found = candidates(workspace, &goods, &notice)?;
            // A lot that replaces another may have been recalled in its place.
            found.extend(candidates(
                workspace,
                &lot_identity::successor(workspace, goods)?,
                &notice,
            )?);
            found.retain(|stored| has_reason_of(stored, &notice));
            is_known &= !found.is_empty();
            matched.extend(found.iter().map(|stored| stored.record.id()));
        }
        if !is_known {
            unknown.push(notice);
        }
    }
    // A hidden notice names neither the recalled input nor the reason, so any recall not yet matched accounts for it.
    for notice in hidden {
        let mut found = candidates(workspace, page, &notice)?.into_iter();
        if !found.any(|stored| matched.insert(stored.record.id())) {
            unknown.push(notice);
        }
    }
    Ok(unknown)
}

/// The recalls on the page of goods that the ledger still lacks.
fn missing(workspace: &Workspace, page: &Subject) -> Result<Vec<AttestedNotice>> {
    let noted: Option<Vec<AttestedNotice>> = workspace.local_store.get_as(NAMESPACE, page.as_str())?;
    noted.map_or(Ok(Vec::new()), |notices| unknown(workspace, page, notices))
}

/// Whether the pages of goods must stay as they are, because they show a recall that the ledger lacks.
pub fn is_kept(workspace: &Workspace, page: &Subject) -> Result<bool> {
    Ok(!missing(workspace, page)?.is_empty())
}

/// Reads a file that the page of our goods has on the site, and notes the recalls in it that the ledger lacks.
pub fn note(workspace: &Workspace, page: &Subject, content: &[u8]) -> Result<()> {
    let us = Some(workspace.party());
    let shown = PublishedEvidence::read(workspace, content);
    let Some(shown) = shown.filter(|shown| page.owner() == us && shown.file.statement.about.owner() == us) else {
        return Ok(());
    };
    let mut notices = AttestedFacts::of(&shown.file.statement).map_or(Vec::new(), |facts| facts.notices);
    notices.retain(|notice| notice.kind == NoticeKind::Recall);
    // If the ledger still has the page's block, it also has the page's recalls.
    if notices.is_empty() || !is_lost(workspace, &shown.file.head)? {
        return Ok(());
    }
    // Only verified evidence may freeze a page, since whoever can write to the site could invent a recall.
    if unknown(workspace, page, notices.clone())?.is_empty() || !shown.is_verified() {
        return Ok(());
    }
    let mut noted: Vec<AttestedNotice> = workspace
        .local_store
        .get_as(NAMESPACE, page.as_str())?
        .unwrap_or_default();
    // An item's file repeats the recalls of its lot.
    let is_same = |one: &AttestedNotice, other: &AttestedNotice| {
        (one.record, one.since, &one.names) == (other.record, other.since, &other.names)
    };
    notices.retain(|notice| !noted.iter().any(|known| is_same(known, notice)));
    if !notices.is_empty() {
        noted.extend(notices);
        workspace.local_store.put(NAMESPACE, page.as_str(), &json!(noted))?;
        workspace.listeners.emit_session_changed();
    }
    Ok(())
}

/// The recalls to enter again, each once.
pub fn all(workspace: &Workspace) -> Result<Vec<LostRecall>> {
    let mut all: Vec<LostRecall> = Vec::new();
    for key in workspace.local_store.newest_keys(NAMESPACE, u32::MAX)? {
        let Ok(page) = key.parse::<Subject>() else { continue };
        for notice in missing(workspace, &page)? {
            let record = notice.record.map(|record| record.to_string());
            let position = all.iter().position(|known| record.is_some() && known.record == record);
            let position = position.unwrap_or_else(|| {
                all.push(describe(&notice));
                all.len() - 1
            });
            for goods in recalled_goods(workspace, &page, &notice)? {
                if !all[position].about.contains(&goods) {
                    all[position].numbers.push(carton_number(&workspace.pending(), &goods)?);
                    all[position].about.push(goods);
                }
            }
        }
    }
    Ok(all)
}

fn describe(notice: &AttestedNotice) -> LostRecall {
    LostRecall {
        record: notice.record.map(|record| record.to_string()),
        since: notice.since.to_string(),
        about: Vec::new(),
        numbers: Vec::new(),
        terms: terms_of(notice),
    }
}

/// What prefills the recall's form; `None` if the page withholds it.
fn terms_of(notice: &AttestedNotice) -> Option<RecallTerms> {
    Some(RecallTerms {
        hazard: notice.hazard?,
        reason: notice.reason.clone()?,
        instruction: notice.instruction.clone()?,
        remedies: notice.remedies.clone().unwrap_or_default(),
        contact: notice.contact.clone().unwrap_or_default(),
    })
}
