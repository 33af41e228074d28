//! Plans all records of a partner's file as one sequence, which the preview and the import share. Nothing is signed
//! here. A [`Link`] is what we remember of the sender's copy of one of our subjects.

use super::advice::{Ids, Lot, Order, Side};
use super::file::{PartnerFile, sender_code};
use super::late_orders::{self, LateOrder};
use super::links::{Link, Links, Target};
use super::types::{EntryKind, PartnerFileChoices, PartnerFileEntry, PartnerFileOutcome, PartnerFileReport};
use super::{answers, documents, lots, notices, orders, products, senders, shipments};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use goods::supply_chain::foreign_keys::foreign_key;
use goods::supply_chain::products::catalog;
use ledger::{Hash, Subject, Time};
use shipping::journey::types::StatusEvent;
use std::collections::BTreeMap;
use systems::marketplace::records::Received;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, Payload, SubjectType};
use trade::purchases::invoice_match;
use workspace::query::names;
use workspace::records::compose::PrivateValues;
use workspace::records::details::{self, Details};
use workspace::signing::plan::Plan;

/// The import of one file while it is planned. In this crate, *theirs* is a subject on the sender's ledger and *ours*
/// is its counterpart on our ledger.
pub(super) struct Intake<'a> {
    pub file: &'a PartnerFile,
    /// The pinned partner, under which links are stored.
    pub partner: Subject,
    /// The firm that new records name. It differs from `partner` once that was merged into another partner.
    pub sender: PartyRef,
    /// Our product for each of the sender's products.
    pub products: BTreeMap<Subject, Subject>,
    /// The file's lots without our own goods that come back.
    pub bought: Vec<Lot>,
    pub plan: &'a mut Plan,
    /// Applied once the plan is signed.
    pub statuses: SenderStatuses,
    /// The sender's counts of our orders; signed after the statuses.
    pub receipts: Vec<Received>,
    /// Signed last, each as a correction of its own.
    pub late_orders: Vec<LateOrder>,
    pub report: PartnerFileReport,
}

/// The sender's statuses, under the number of our shipment.
#[derive(Default)]
pub(super) struct SenderStatuses {
    /// The movements of an earlier file that this one redates or withdraws.
    pub corrections: Vec<StatusEvent>,
    pub stated: Vec<StatusEvent>,
}

impl PartnerFileChoices {
    pub(super) fn overrides_conflict(&self) -> bool {
        self.replace == Some(true)
    }
}

pub(super) fn entry(kind: EntryKind, ours: &Subject, outcome: PartnerFileOutcome) -> PartnerFileEntry {
    PartnerFileEntry {
        kind,
        id: ours.to_string(),
        number: names::number_of(ours),
        outcome,
        goods: Vec::new(),
        advised: Vec::new(),
        total: None,
        versions: None,
    }
}

impl<'a> Intake<'a> {
    /// Plans the sender first, then products, order, shipment, lots and recalls, because each refers to those before
    /// it. Stops at a conflict about the sender or a number, unless the user has chosen to override it.
    pub fn plan(plan: &'a mut Plan, file: &'a PartnerFile, choices: &PartnerFileChoices) -> Result<Self> {
        let advice = &file.advice;
        let workspace = plan.after();
        // The tables and the read model must not see planned records, so they are read first.
        let namesake = senders::known_partner(workspace, &advice.head.sender)?;
        // Our partners for the consignor and the consignee, where these are third firms that we know.
        let mut third_parties = [None, None];
        for (known, side) in third_parties.iter_mut().zip(advice.head.sides.iter().flatten()) {
            if let Side::Other(firm) = side {
                *known = senders::known_partner(workspace, firm)?;
            }
        }
        let our_products = if advice.products.is_empty() {
            Vec::new()
        } else {
            catalog::products(workspace, None)?
        };
        let mut report = PartnerFileReport {
            sender: advice.head.sender.name.clone(),
            recipient: advice.head.recipient.clone(),
            code: sender_code(&file.network, &file.party),
            as_of: file.as_of.to_string(),
            ..PartnerFileReport::default()
        };
        let partner = senders::identify(plan, file, choices, namesake, &mut report)?;
        let sender = names::survivor(plan.after(), &PartyRef::Partner(partner.clone()))?;
        let mut intake = Self {
            file,
            partner,
            sender,
            products: BTreeMap::new(),
            bought: advice.lots.clone(),
            plan,
            statuses: SenderStatuses::default(),
            receipts: Vec::new(),
            late_orders: Vec::new(),
            report,
        };
        if intake.report.conflict.is_none() {
            intake.report.conflict = documents::reused_number(&intake)?;
        }
        if intake.report.conflict.is_some() && !choices.overrides_conflict() {
            return Ok(intake);
        }
        let forgotten = documents::forgotten_by_sender(&intake)?;
        products::map_to_ours(&mut intake, our_products, &choices.products.clone().unwrap_or_default())?;
        if let Some(order) = &advice.order {
            intake.import_order(order)?;
        }
        lots::choose_numbers(&mut intake, choices.own_lot_numbers)?;
        if let Some(shipment) = &advice.shipment {
            shipments::import_shipment(&mut intake, shipment, third_parties, choices)?;
        }
        lots::import_lots(&mut intake)?;
        crate::data_sheets::import_sheets(&mut intake)?;
        crate::statements::import_statements(&mut intake)?;
        notices::import_notices(&mut intake)?;
        if let Some(answer) = &advice.answer {
            answers::import_answer(&mut intake, answer)?;
        }
        if let Some(report) = &advice.report {
            answers::import_report(&mut intake, report)?;
        }
        // A sender that has lost its last file in a restore may undo it unawares, so a person must confirm.
        if let Some(number) = forgotten
            && documents::revises(&intake)
        {
            let conflict = ErrorCode::PartnerFileSenderRestored.with("number", number);
            intake.report.conflict.get_or_insert(conflict);
        }
        intake.report_invoice_differences()?;
        Ok(intake)
    }

    fn report_invoice_differences(&mut self) -> Result<()> {
        // An invoice's entry has the id of its order, and a file has one order, so the first entry serves for all.
        let mut entries = self.report.entries.iter();
        if let Some(invoice) = entries.find(|entry| entry.kind == EntryKind::Invoice) {
            let differences = invoice_match::warnings(self.plan.after(), &parse_subject(&invoice.id)?)?;
            self.report.invoice_differences.extend(differences);
        }
        Ok(())
    }

    fn import_order(&mut self, order: &Order) -> Result<()> {
        let is_first = self.find(&order.ids)?.is_none();
        orders::import_order(self, order)?;
        if is_first && !order.cancelled {
            late_orders::plan(self, &order.ids)?;
        }
        Ok(())
    }

    pub fn add(&mut self, payload: Payload) -> Result<()> {
        self.plan.add(vec![(payload, PrivateValues::new())]).map(drop)
    }

    pub fn store<T: Details>(&mut self, about: &Subject, value: &T) -> Result<()> {
        self.plan
            .add(vec![details::change(self.plan.after(), about, value)?])
            .map(drop)
    }

    pub fn product(&self, theirs: &Subject) -> Result<Subject> {
        self.products
            .get(theirs)
            .cloned()
            .ok_or_else(|| ErrorCode::PartnerFileUnreadable.with("what", theirs))
    }

    /// Fails if `known`, the time of a file that was already imported, has overtaken this file.
    pub fn require_newer(&self, known: Option<Time>, number: &str) -> Result<()> {
        if known.is_some_and(|known| self.file.is_overtaken_by(known)) {
            Err(ErrorCode::PartnerFileOlder.with("number", number))
        } else {
            Ok(())
        }
    }

    /// Like [`Self::require_newer`]. A file that follows a restore is newer than all that the restore has lost, whatever
    /// the clocks said.
    pub fn require_newer_than(&self, link: &Link, ours: &Subject) -> Result<()> {
        let standing = link.as_of.filter(|_| !documents::has_forgotten(self.file, link));
        self.require_newer(standing, &names::number_of(ours))
    }

    /// Notes in a link that it is of this file.
    pub fn stamp(&self, link: &mut Link) {
        link.as_of = Some(self.file.as_of);
        // Plain evidence says nothing of restores.
        if !self.file.is_plain {
            link.restores = Some(self.file.advice.head.lost.iter().map(|period| period.until).collect());
        }
    }

    /// The subject under which we store our counterpart of `theirs`.
    pub fn key(&self, theirs: &Subject) -> Result<Subject> {
        foreign_key(self.plan.after(), &format!("{} {theirs}", self.partner))
    }

    /// Our copy of the sender's document. A file can name only a subject that came from the sender or was sent to it. A
    /// copy of another document with the same number is returned last, so that the conflict can be reported.
    pub fn find(&self, ids: &Ids) -> Result<Option<Subject>> {
        let workspace = self.plan.after();
        let target = details::read::<Target>(workspace, &self.key(&ids.id)?)?.map(|Target(ours)| ours);
        let named = documents::named_copy(workspace, ids)?;
        let mut with_reused_number = None;
        for ours in target.iter().chain(&named) {
            let links = Links::read(workspace, ours)?;
            // Only a subject that is linked to this sender, and of the same type, can be the copy.
            let Some(link) = links
                .of(&self.partner)
                .filter(|_| ours.type_name() == ids.id.type_name())
            else {
                continue;
            };
            match link.about(&ids.id) {
                Some(known) if documents::differ(&known.document, &ids.document) => {
                    with_reused_number.get_or_insert_with(|| ours.clone());
                }
                Some(_) => return Ok(Some(ours.clone())),
                // We have sent this subject, and this is the sender's first answer about it.
                None if named.as_ref() == Some(ours) => return Ok(Some(ours.clone())),
                None => {}
            }
        }
        Ok(with_reused_number)
    }

    pub fn stored_link(&self, ours: &Subject) -> Result<Link> {
        let links = Links::read(self.plan.after(), ours)?;
        Ok(links.of(&self.partner).cloned().unwrap_or_default())
    }

    /// The link of our subject to the sender's copy. Fails if a newer file has written it.
    pub fn link(&self, ours: &Subject) -> Result<Link> {
        let link = self.stored_link(ours)?;
        self.require_newer_than(&link, ours)?;
        Ok(link)
    }

    pub fn save_link(&mut self, ours: &Subject, theirs: &Subject, mut link: Link, thread: Option<Hash>) -> Result<()> {
        // Lots are found through their deliveries.
        if link.theirs.as_ref() != Some(theirs) && !ours.is_a(SubjectType::Lot) {
            self.store(&self.key(theirs)?, &Target(ours.clone()))?;
        }
        // Plain evidence and files of earlier releases state no document id, so the known id is kept.
        let known = link.document.take().filter(|_| link.theirs.as_ref() == Some(theirs));
        link.document = documents::stated_id(&self.file.advice, theirs).cloned().or(known);
        link.theirs = Some(theirs.clone());
        self.stamp(&mut link);
        self.store_link(ours, link, thread)
    }

    /// Notes which of our shipments has the file that also covers `part`.
    pub fn set_part_of(&mut self, part: &Subject, whole: Option<&Subject>) -> Result<()> {
        let mut links = Links::read(self.plan.after(), part)?;
        links.part_of = whole.cloned();
        self.store(part, &links)
    }

    pub fn store_link(&mut self, ours: &Subject, link: Link, thread: Option<Hash>) -> Result<()> {
        let mut links = Links::read(self.plan.after(), ours)?;
        if links.of(&self.partner) == Some(&link) {
            return Ok(());
        }
        links.by.insert(self.partner.clone(), link);
        links.thread = links.thread.or(thread);
        self.store(ours, &links)
    }

    /// Reports our subject as changed if the report so far lists it as unchanged.
    pub fn report_change(&mut self, ours: &Subject) {
        let is_unchanged =
            |entry: &&mut PartnerFileEntry| entry.id == ours.as_str() && entry.outcome == PartnerFileOutcome::Same;
        for entry in self.report.entries.iter_mut().filter(is_unchanged) {
            entry.outcome = PartnerFileOutcome::Changed;
        }
    }

    /// Turns a change that our own records forbid into a warning, so that the rest of the file, such as a recall,
    /// still counts. Returns whether it was made.
    pub fn or_warn(&mut self, ours: &Subject, changed: Result<()>) -> Result<bool> {
        match changed {
            Err(error) if error.is_storage_failure() || error.code == ErrorCode::DetailsNotHere => Err(error),
            Err(error) => {
                self.report
                    .warnings
                    .extend([ErrorCode::PartnerFileKept.with("number", names::number_of(ours)), error]);
                Ok(false)
            }
            Ok(()) => Ok(true),
        }
    }
}
