//! Recall notices from and to firms on other ledgers, which travel as files. Reads the imported notices, keeps our
//! supplier's identity out of a notice that we pass on, and says what each firm is to be told of our own recalls.

use super::mail::{self, Notice};
use super::types::RecallHoldings;
use super::{file_answers, page};
use base::error::Result;
use base::sort::IndirectSort;
use goods::supply_chain::lot_identity::{LotNumber, Matches, all_numbers, carton_number};
use goods::supply_chain::recalls::recall_cases::{self, Case};
use goods::supply_chain::recalls::recall_types::RecallTerms;
use goods::supply_chain::recalls::supplier_notices::{RecalledCarton, RecalledItems, StatedRecall, SupplierNotice};
use goods::supply_chain::recalls::supplier_recalls;
use ledger::{Hash, Subject, Time};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// Shorter words are not hidden, because a short lot number could match any figure in the text.
const MIN_HIDDEN_BYTES: usize = 4;

/// The imported notices that concern lots of ours.
pub(super) fn notices(workspace: &Workspace) -> Result<Vec<Notice>> {
    let mut notices = Vec::new();
    for notice in SupplierNotice::all(workspace)? {
        let id = notice.id();
        let Matches {
            same: mut goods,
            possible,
        } = supplier_recalls::lots_of(workspace, &notice)?;
        let mut unlocated = BTreeSet::new();
        let SupplierNotice {
            supplier,
            as_of,
            recall,
        } = notice;
        for items in &recall.items {
            goods.extend(items.our_goods(workspace, &supplier, &mut unlocated)?);
        }
        let Some(first) = goods.first().or(possible.first()) else {
            continue;
        };
        let first = carton_number(&workspace.pending(), first)?;
        notices.push(Notice {
            id,
            from: PartyRef::Partner(supplier),
            recall: recall.id,
            number: recall.number.unwrap_or(first),
            status: recall.status,
            since: recall.since,
            as_of: Some(as_of),
            terms: recall.terms,
            goods,
            possible,
            unlocated,
        });
    }
    Ok(notices)
}

/// Hides our source when we pass on a notice that came by file. Removes the supplier's name and contact, and the
/// numbers of lots that no customer got, from every text that the user has left as the supplier wrote it.
pub(super) fn hide_supplier(
    workspace: &Workspace,
    id: &str,
    holdings: &RecallHoldings,
    terms: &mut RecallTerms,
) -> Result<()> {
    let Some(notice) = SupplierNotice::all(workspace)?
        .into_iter()
        .find(|notice| notice.id() == id)
    else {
        return Ok(());
    };
    let lines = holdings.customers.iter().flat_map(|customer| &customer.lines);
    let sold: BTreeSet<&Subject> = lines.filter_map(|line| line.goods.lot.as_ref()).collect();
    let name = names::display_name(workspace, &PartyRef::Partner(notice.supplier.clone()))?;
    let theirs = &notice.recall.terms;
    let mut hidden: Vec<String> = name
        .texts()
        .map(str::to_owned)
        .chain([theirs.contact.clone()])
        .collect();
    let pending = workspace.pending();
    let mut shown = BTreeSet::new();
    for lot in &notice.recall.lots {
        let carton = notice.recall.cartons.iter().find(|carton| carton.lot == *lot);
        let number = carton.map_or_else(|| names::number_of(lot), |carton| carton.number.clone());
        for ours in supplier_recalls::deliveries_of(workspace, &notice, lot)?.same {
            // A number stays readable if it is on cartons that customers got, or on our own if we sold none.
            if (sold.is_empty() || sold.contains(&ours)) && carton_number(&pending, &ours)?.starts_with(&number) {
                shown.insert(number.clone());
            }
        }
        hidden.push(number);
    }
    hidden.retain(|word| word.len() >= MIN_HIDDEN_BYTES && !shown.contains(word));
    // The longest first, since one word may contain another.
    hidden.order_by_key(|word| std::cmp::Reverse(word.len()));
    if terms.contact == theirs.contact {
        terms.contact.clear();
    }
    for (ours, original) in [
        (&mut terms.reason, &theirs.reason),
        (&mut terms.instruction, &theirs.instruction),
    ] {
        for text in [&mut ours.en, &mut ours.zh, &mut ours.de].into_iter().flatten() {
            if original.texts().any(|unedited| unedited == text.as_str()) {
                *text = hidden
                    .iter()
                    .fold(text.clone(), |text, word| text.replace(word.as_str(), "…"));
            }
        }
    }
    Ok(())
}

/// What a customer is told of our recall; none if it got none of the goods.
pub fn stated_to(workspace: &Workspace, case: &Case, customer: &Subject) -> Result<Option<StatedRecall>> {
    let holdings = page::read(workspace, &case.details.id)?.holdings;
    let member = names::id_of(&names::resolve(workspace, &PartyRef::Partner(customer.clone()))?);
    let find = |id: &str| holdings.customers.iter().find(|holder| holder.id == id);
    let Some(holder) = find(customer.as_str()).or_else(|| find(&member)) else {
        return Ok(None);
    };
    // Serial numbers are listed only for lots of which single items are recalled.
    let partial = holdings.partial_lots();
    let mut items = BTreeSet::new();
    for line in &holder.lines {
        if let (Some(lot), Some(shipment)) = (&line.goods.lot, &line.shipment)
            && partial.contains(lot)
        {
            items.insert(RecalledItems {
                lot: lot.clone(),
                shipment: shipment.subject.clone(),
                serials: line.serials.clone(),
            });
        }
    }
    let pending = workspace.pending();
    let articles: BTreeMap<Subject, &String> = holder
        .lines
        .iter()
        .filter_map(|line| Some((line.goods.lot.clone()?, &line.goods.article)))
        .collect();
    let mut cartons = Vec::new();
    for (lot, article) in articles {
        let LotNumber { number, former } = all_numbers(&pending, &lot)?;
        cartons.push(RecalledCarton {
            lot,
            article: article.clone(),
            number,
            former,
        });
    }
    Ok(Some(StatedRecall {
        id: case.details.id.clone(),
        number: Some(case.details.number.clone()),
        status: case.status(),
        since: case.since,
        terms: case.details.terms.clone(),
        lots: cartons.iter().map(|carton| carton.lot.clone()).collect(),
        items,
        cartons,
    }))
}

/// One of our recalls, and a firm that must hear of it: a customer, or the supplier of its goods.
pub struct AddressedRecall {
    pub id: String,
    /// The subject of a partner, or the id of a member.
    pub firm: String,
    pub ended: Option<Time>,
    /// Changes whenever the firm may have something new to hear.
    pub marker: Hash,
}

/// All recalls with their addressees. An unchanged recall is not traced again for this.
pub fn addressed(workspace: &Workspace) -> Result<Vec<AddressedRecall>> {
    let cases = recall_cases::all(workspace)?;
    if cases.is_empty() {
        return Ok(Vec::new());
    }
    let notices = mail::notices(workspace)?;
    let mut all = Vec::new();
    for case in &cases {
        let details = &case.details;
        let customers = match details.closing {
            None => page::present_customers(workspace, case, &notices)?,
            // An ended recall is not traced. Its stored customers get a constant in place of their deliveries'
            // checksum.
            Some(_) => details.customers.iter().map(|id| (id.clone(), 0)).collect(),
        };
        let mut news = Vec::from_iter(customers.iter().map(|(id, deliveries)| (id.clone(), json!(deliveries))));
        // The supplier whose notice we pass on gets our totals, so any progress is news to it.
        if let Some(notice) = page::notice_of(case, &notices)
            && let Some(supplier) = file_answers::addressee(workspace, notice)?
        {
            let progress = json!([customers, case.progress, case.filed]);
            news.retain(|(id, _)| id != supplier.as_str());
            news.push((supplier.to_string(), progress));
        }
        // The suppliers of goods that we recall on our own account hear only of changes to the recall itself.
        for (supplier, _) in &details.suppliers {
            let id = names::id_of(&names::survivor(workspace, supplier)?);
            if news.iter().all(|(known, _)| *known != id) {
                news.push((id, json!(null)));
            }
        }
        let recall = Hash::of(json!(details).to_string().as_bytes());
        all.extend(news.into_iter().map(|(firm, news)| AddressedRecall {
            id: details.id.clone(),
            firm,
            ended: details.closing.as_ref().and_then(|closing| closing.at.parse().ok()),
            marker: Hash::of(json!([recall, news]).to_string().as_bytes()),
        }));
    }
    Ok(all)
}
