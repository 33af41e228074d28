//! Puts claims and disputes on Home, as money for those who know the prices. A claim is a share of the contract's
//! value. A set-off pays it by deduction from an invoice, so what a set-off covers is not asked for again.

use super::{actions, disputes};
use crate::billing::query::book::OrderBook;
use crate::billing::set_off::query::{Penalty, penalties};
use crate::billing::set_off::types::SetOffStep;
use base::convert::parse_party;
use base::error::Result;
use print::values;
use systems::contracts::view::ClauseView;
use systems::contracts::wording;
use systems::shared::goods::{LocalText, PartyRef};
use systems::shared::money::Money;
use systems::view::{ContractView, DisputeView};
use workspace::hooks::effects::order_total;
use workspace::hooks::home_entries::entry_with_party;
use workspace::hooks::system::{HomeColumn, HomeNote};
use workspace::query::names;
use workspace::query::view_types::View;
use workspace::read_model::Derivation;

pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    if !derivation.is_open() {
        return Ok(());
    }
    let notes = match derivation.view()? {
        Some(View::Contract(view)) => contract_notes(derivation, view)?,
        Some(View::Dispute(view)) if !derivation.is_dormant() => Vec::from_iter(dispute_note(derivation, view)?),
        _ => Vec::new(),
    };
    for note in notes {
        derivation.expire_after_each(&note.until);
        let party = names::display_name(derivation.workspace, &note.party)?;
        let mut entry = entry_with_party(note.code, derivation.row, note.until, party);
        entry
            .names
            .extend(note.values.into_iter().map(|(name, text)| (name.to_owned(), text)));
        derivation.add_task(note.column, entry);
    }
    Ok(())
}

fn dispute_note(derivation: &Derivation<'_>, view: &DisputeView) -> Result<Option<HomeNote>> {
    let Some(mut note) = disputes::home_note(view, &derivation.workspace.party()) else {
        return Ok(None);
    };
    if let Some(share) = view.share {
        let mut value = None;
        if let Some(order) = &view.order
            && let Some(View::Order(order)) = derivation.pending.view(order)?
        {
            value = disputes::order_value(derivation.workspace, derivation.subject, &order)?;
        }
        note.values
            .push(("amount", values::share_of_value(share, value.as_ref())));
    }
    Ok(Some(note))
}

fn contract_notes(derivation: &Derivation<'_>, view: &ContractView) -> Result<Vec<HomeNote>> {
    let us = derivation.workspace.party().to_string();
    let other = if us == view.buyer { &view.seller } else { &view.buyer };
    let is_side = us == view.buyer || us == view.seller;
    let has_news =
        |clause: &ClauseView| clause.claim.is_some() || actions::clause_note(clause, clause.debtor == us).is_some();
    if !is_side || !actions::binding_clauses(view).any(has_news) {
        return Ok(Vec::new());
    }
    let Some(party) = parse_party(other) else {
        return Ok(Vec::new());
    };
    // An order that cannot be read hides no claim.
    let book = derivation
        .or_mark_unreadable(OrderBook::find(derivation.pending, &view.order))?
        .flatten();
    let mut value = None;
    let mut claimed = Vec::new();
    if let Some(book) = &book {
        value = order_total(derivation.workspace, &book.view)?;
        claimed = penalties(derivation.pending, book)?;
    }
    let mut notes = Vec::from_iter(claimed.iter().filter_map(|penalty| set_off_note(penalty, &party)));
    for (index, clause) in (0_u8..).zip(&view.clauses) {
        let owes = clause.debtor == us;
        let mut clause_notes = Vec::from_iter(actions::due_part_note(clause, owes));
        // A claim that is referred to a third party has the entry of its dispute instead.
        if !actions::is_referred(clause) {
            clause_notes.extend(actions::clause_note(clause, owes));
        }
        let penalty = claimed.iter().find(|penalty| penalty.source.clause == index);
        // A set-off covers the part that is due first.
        let mut covered = penalty.map_or(0, Penalty::covered);
        for note in clause_notes {
            let actions::ClauseNote {
                code,
                column,
                share,
                until,
            } = note;
            let mut amount = values::share_of_value(share, value.as_ref());
            if let Some(penalty) = penalty
                && covered > 0
            {
                covered -= share.of(penalty.value.amount);
                // The set-off covers this note in full. Otherwise the note shows only the uncovered rest.
                if covered >= 0 {
                    continue;
                }
                amount = money(-covered, penalty);
            }
            notes.push(HomeNote {
                code,
                column,
                party: party.clone(),
                values: vec![
                    ("clause", clause.title.clone()),
                    ("share", wording::share_text(share)),
                    ("amount", amount),
                ],
                until,
            });
        }
    }
    Ok(notes)
}

/// The most urgent note about a penalty's set-off: too much is set off, we must confirm it, or it covers the claim and
/// we wait for the other side.
fn set_off_note(penalty: &Penalty<'_>, party: &PartyRef) -> Option<HomeNote> {
    let shown = penalty.describe(None);
    let (code, column, amount) = if shown.excess > 0 {
        ("set-off-excess", HomeColumn::Now, shown.excess)
    } else if shown.step == Some(SetOffStep::Confirm) {
        ("set-off-to-confirm", HomeColumn::Now, shown.amount)
    } else if penalty.is_covered() {
        ("set-off-awaited", HomeColumn::Waiting, penalty.covered())
    } else {
        return None;
    };
    Some(HomeNote {
        code,
        column,
        party: party.clone(),
        values: vec![("clause", shown.title), ("amount", money(amount, penalty))],
        until: None,
    })
}

fn money(amount: i64, penalty: &Penalty<'_>) -> LocalText {
    values::money(&Money {
        amount,
        currency: penalty.value.currency.clone(),
    })
}
