//! Finds what tells a firm from others of its name: its number, else its country, else its address.

use super::names;
use super::party_types::NamesakeMarks;
use super::pending::PendingView;
use super::view_types::View;
use crate::local::import_history::UNDONE_MARK;
use crate::open_ledger::Workspace;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::{LocalText, PartyRef};
use systems::view::Row;
use systems::{HasSubjectType, RowStatus, State, SubjectType};

/// The firms that share one of the names on a page.
pub(crate) struct Namesakes<'a> {
    pending: PendingView<'a>,
    /// At least two for each name.
    by_name: BTreeMap<String, Vec<Row>>,
    /// The marks given so far, by subject.
    marks: BTreeMap<Subject, String>,
}

impl<'a> Namesakes<'a> {
    pub(crate) fn load<'n>(workspace: &'a Workspace, shown: impl Iterator<Item = &'n LocalText>) -> Result<Self> {
        let texts: BTreeSet<&str> = shown.flat_map(LocalText::texts).collect();
        let mut by_name = BTreeMap::<String, Vec<Row>>::new();
        if !texts.is_empty() {
            by_name = workspace.node.with_outbox(|tables| {
                texts
                    .iter()
                    .map(|text| Ok(((*text).to_owned(), tables.firms_named(text)?)))
                    .collect()
            })?;
        }
        for firms in by_name.values_mut() {
            remove_linked(workspace, firms)?;
        }
        by_name.retain(|_, firms| firms.len() > 1);
        Ok(Self {
            pending: workspace.pending(),
            by_name,
            marks: BTreeMap::new(),
        })
    }

    /// The mark of the first of `candidates` that shares this name with another firm.
    pub(crate) fn mark(&mut self, name: &LocalText, candidates: &[Subject]) -> Result<Option<String>> {
        let firms: Vec<&Row> = name
            .texts()
            .filter_map(|text| self.by_name.get(text))
            .flatten()
            .collect();
        let row_of = |subject: &Subject| firms.iter().copied().find(|firm| firm.subject == *subject);
        let Some(firm) = candidates.iter().find_map(row_of) else {
            return Ok(None);
        };
        if let Some(mark) = self.marks.get(&firm.subject) {
            return Ok(Some(mark.clone()));
        }
        let others = || firms.iter().filter(|other| other.subject != firm.subject);
        let country = firm.country.as_ref().filter(|country| !country.is_empty());
        let mark = if firm.is_a(SubjectType::Partner) && firm.generated_number != Some(true) {
            firm.number.clone()
        } else if let Some(country) = country.filter(|_| others().all(|other| other.country != firm.country)) {
            country.clone()
        } else {
            let is_unused = |address: &String| others().all(|other| self.marks.get(&other.subject) != Some(address));
            self.address(firm)?
                .filter(is_unused)
                .unwrap_or_else(|| firm.number.clone())
        };
        self.marks.insert(firm.subject.clone(), mark.clone());
        Ok(Some(mark))
    }

    fn address(&self, firm: &Row) -> Result<Option<String>> {
        match self.pending.view(&firm.subject) {
            Ok(Some(View::Party(view) | View::Partner(view))) => Ok(view.profile.address),
            // Its own page reports the damage, and its number still tells it apart.
            Err(error) if error.code == ErrorCode::NodeDamaged => Ok(None),
            other => other.map(|_| None),
        }
    }

    fn marks_of(&mut self, row: &Row) -> Result<NamesakeMarks> {
        let mut marks = NamesakeMarks::default();
        if !firm_names(row)
            .flat_map(LocalText::texts)
            .any(|text| self.by_name.contains_key(text))
        {
            return Ok(marks);
        }
        let workspace = self.pending.workspace;
        let subject = row.subject.clone();
        let Some(other) = &row.other else {
            marks.name = self.mark(&row.name, &[subject])?;
            return Ok(marks);
        };
        let sides = match workspace.pending().state(&subject)?.as_deref() {
            Some(State::Shipment(shipment)) => [&shipment.consignee, &shipment.consignor]
                .map(names::subject_of)
                .to_vec(),
            Some(State::Order(order)) => [&order.buyer, &order.seller].map(names::subject_of).to_vec(),
            Some(State::Invoice(invoice)) => vec![names::subject_of(&invoice.payer)],
            Some(state) => state.links(),
            None => Vec::new(),
        };
        if let (Some(transport), [consignee, consignor]) = (&row.transport, sides.as_slice()) {
            marks.consignee = self.mark(&transport.consignee, std::slice::from_ref(consignee))?;
            marks.consignor = self.mark(&transport.consignor, std::slice::from_ref(consignor))?;
        }
        let us = Subject::party(&workspace.party());
        let owner = subject.owner().map(|owner| Subject::party(&owner));
        let counterparties: Vec<Subject> = owner.into_iter().chain(sides).filter(|firm| *firm != us).collect();
        marks.other = self.mark(other, &counterparties)?;
        Ok(marks)
    }
}

/// A partner is no namesake of the member that it is linked to, and a merged one of nobody.
fn remove_linked(workspace: &Workspace, firms: &mut Vec<Row>) -> Result<()> {
    firms.retain(|firm| !firm.has_status(RowStatus::Archived) || !firm.number.starts_with(UNDONE_MARK));
    let members = firms.iter().filter(|firm| firm.is_a(SubjectType::Party));
    let members: Vec<String> = members.map(|member| member.number.clone()).collect();
    let mut linked = BTreeSet::new();
    for firm in firms
        .iter()
        .filter(|firm| (!members.is_empty() || firm.has_status(RowStatus::Archived)) && firm.is_a(SubjectType::Partner))
    {
        let partner = PartyRef::Partner(firm.subject.clone());
        let is_merged = names::survivor(workspace, &partner)? != partner;
        if is_merged || members.contains(&names::id_of(&names::resolve(workspace, &partner)?)) {
            linked.insert(firm.subject.clone());
        }
    }
    firms.retain(|firm| !linked.contains(&firm.subject));
    Ok(())
}

fn firm_names(row: &Row) -> impl Iterator<Item = &LocalText> {
    let own = matches!(row.subject_type(), SubjectType::Party | SubjectType::Partner).then_some(&row.name);
    let ends = row
        .transport
        .iter()
        .flat_map(|transport| [&transport.consignor, &transport.consignee]);
    own.into_iter().chain(&row.other).chain(ends)
}

/// The marks of each row; none if no firm in them has a namesake.
pub fn mark_rows(workspace: &Workspace, rows: &[Row]) -> Result<Option<Vec<NamesakeMarks>>> {
    let mut namesakes = Namesakes::load(workspace, rows.iter().flat_map(firm_names))?;
    if namesakes.by_name.is_empty() {
        return Ok(None);
    }
    rows.iter()
        .map(|row| namesakes.marks_of(row))
        .collect::<Result<Vec<_>>>()
        .map(Some)
}
