//! Recognises scanned or typed codes, and resolves them to the subjects they identify, most specific first.
//!
//! `parse_query` tells what kind of code a text is. For a label, `resolve_label` looks up its public codes, and
//! `resolve_unit` adds what only lots and their series can tell. A unit was *made* if its maker has recorded its serial
//! number; one that was not may be a counterfeit.

use super::address::LabelData;
use super::deliveries::LotLabel;
use crate::publications;
use crate::supply_chain::former_labels::FormerRecall;
use crate::supply_chain::links;
use crate::supply_chain::lots::lot_numbers::qualified_number;
use crate::supply_chain::serial_numbers::{self, Made};
use crate::trace::types::UnknownGoods;
use base::error::{ErrorCode, Result};
use formats::gs1;
use formats::gs1::label::{Label, escape};
use ledger::{Hash, Subject};
use systems::shared::codes::{ContainerNumber, Gtin, S10, Sscc};
use systems::supply_chain::view::RecallView;
use systems::view::Row;
use systems::{HasSubjectType, State, SubjectType};
use workspace::open_ledger::Workspace;

/// Longer than any genuine serial number, so that a forged one can be reported too.
const MAX_SERIAL_CHARS: usize = 64;

/// The ledger subjects that match a scanned code.
#[derive(Default)]
pub struct ResolvedCode {
    /// Matching subjects, most specific first: the package's shipment, item, lot, product.
    pub known: Vec<Subject>,
    /// The lot or item on the label, if its product is known but it is not on the ledger.
    pub unknown: Option<UnknownGoods>,
    /// Set if the code is the label of a lot or unit.
    pub label: Option<ScannedLabel>,
}

/// The lot or unit on a label.
pub struct ScannedLabel {
    /// The lot, or the product if the label has only a serial number and no lot has that.
    pub goods: Option<Subject>,
    pub serial: Option<String>,
    /// Whether it was made; `None` if only its maker can tell.
    pub is_made: Option<bool>,
    /// Whether only an encrypted list of serials can tell, and the keys are locked.
    pub needs_unlock: bool,
}

/// Whether a text can be stored and published as a serial number.
pub(crate) fn is_serial(text: &str) -> bool {
    text.chars().count() <= MAX_SERIAL_CHARS
        && !text.contains(char::is_control)
        && ledger::canonical::to_bytes(&text).is_ok()
}

/// Whether a lot has a serial number; `None` if that cannot be decided here.
pub(crate) fn is_made(workspace: &Workspace, lot: &Subject, serial: &str) -> Result<Option<bool>> {
    let made = if_unlocked(serial_numbers::made(workspace, lot, serial))?;
    Ok(made.filter(|made| *made != Made::Undecided).map(|made| made.is_made()))
}

/// `None` if the read needs the keys, which are locked.
fn if_unlocked<T>(read: Result<T>) -> Result<Option<T>> {
    match read {
        Err(error) if error.code == ErrorCode::Locked => Ok(None),
        read => read.map(Some),
    }
}

/// Drops a lot or item that a correction has voided, unless it is recalled: its labels may still be on goods.
fn unless_void(workspace: &Workspace, goods: Option<Subject>) -> Result<Option<Subject>> {
    let Some(goods) = goods else { return Ok(None) };
    let is_void = match workspace.confirmed_state(&goods)?.as_deref() {
        Some(State::Lot(lot)) => lot.void,
        Some(State::Serial(item)) => item.void,
        _ => false,
    };
    let is_known =
        !is_void || !workspace::query::recalls::collect_recalls(workspace, std::slice::from_ref(&goods))?.is_empty();
    Ok(is_known.then_some(goods))
}

/// Completes a result with what public codes cannot find: a lot by a label of our own form, or a serial number in a
/// series. Also says whether the scanned unit was ever made.
fn resolve_unit(workspace: &Workspace, data: &LabelData, resolved: &mut ResolvedCode) -> Result<()> {
    let first = |wanted| resolved.known.iter().find(|subject| subject.is_a(wanted)).cloned();
    let item = first(SubjectType::Item);
    let lot = first(SubjectType::Lot);
    let product = first(SubjectType::Product);
    let serial = data.serial.clone().filter(|serial| is_serial(serial));
    if let Some(item) = item {
        let goods = links::unit_of(workspace, &item)?.map(|(lot, _)| lot);
        // A genuine serial number under another lot's number would escape that lot's recall.
        let is_made = Some(resolved.unknown.is_none() && (lot.is_none() || lot == goods));
        resolved.label = Some(ScannedLabel {
            goods,
            serial,
            is_made,
            needs_unlock: false,
        });
        return Ok(());
    }
    let goods = match lot {
        None => {
            let Some(found) = if_unlocked(data.find(workspace))? else {
                resolved.ask_to_unlock(None, serial);
                return Ok(());
            };
            unless_void(workspace, found)?
        }
        lot => lot,
    };
    if let Some(goods) = goods.as_ref().filter(|goods| !resolved.known.contains(goods)) {
        // The product is the least specific, so it stays last.
        let at = resolved.known.len() - usize::from(product.is_some());
        resolved.known.insert(at, goods.clone());
    }
    // A product's label names no lot or unit that could be judged.
    if data.lot.is_none() && data.serial.is_none() {
        return Ok(());
    }
    judge_label(workspace, data, resolved, goods, product, serial)
}

/// Says whether the lot or unit on a label was ever made. `goods` is the label's lot, if it was found.
fn judge_label(
    workspace: &Workspace,
    data: &LabelData,
    resolved: &mut ResolvedCode,
    mut goods: Option<Subject>,
    product: Option<Subject>,
    serial: Option<String>,
) -> Result<()> {
    let mut is_made = Some(goods.is_some());
    if let Some(lot) = &goods {
        resolved.unknown = None;
        if let Some(number) = &data.serial {
            let Some(made) = if_unlocked(serial_numbers::made(workspace, lot, number))? else {
                resolved.ask_to_unlock(Some(lot.clone()), serial);
                return Ok(());
            };
            is_made = (made != Made::Undecided).then(|| made.is_made());
            let product = links::product_of(workspace, lot)?;
            resolved.unknown = (!made.is_made()).then(|| UnknownGoods {
                r#type: SubjectType::Item,
                number: number.clone(),
                product: Row::from_subject(product.as_ref().unwrap_or(lot)).number,
            });
            if let Made::AsItem(item) = made {
                resolved.known.insert(0, item);
            }
        }
    }

    // No lot has the label's serial number, so the product stands in.
    if goods.is_none()
        && data.lot.is_none()
        && let Some(product) = product
    {
        // Another firm's product may have lots that we do not see.
        if product.owner() != Some(workspace.party()) {
            is_made = None;
        }
        goods = Some(product);
    }
    resolved.label = Some(ScannedLabel {
        goods,
        serial,
        is_made,
        needs_unlock: false,
    });
    Ok(())
}

impl ResolvedCode {
    /// The subject that the code identifies. A product is never substituted for an unknown lot or item.
    pub fn exact_subject(&self) -> Option<&Subject> {
        if self.unknown.is_some() || self.needs_unlock() {
            return None;
        }
        self.known.first()
    }

    /// Whether its serial number cannot be checked until the keys are unlocked.
    pub(crate) fn needs_unlock(&self) -> bool {
        self.label.as_ref().is_some_and(|label| label.needs_unlock)
    }

    fn ask_to_unlock(&mut self, goods: Option<Subject>, serial: Option<String>) {
        self.unknown = None;
        self.label = Some(ScannedLabel {
            goods,
            serial,
            is_made: None,
            needs_unlock: true,
        });
    }
}

/// Looks up everything that a label names.
fn resolve_label(workspace: &Workspace, label: &Label) -> Result<ResolvedCode> {
    let mut resolved = ResolvedCode::default();
    if let Some(sscc) = label.sscc() {
        resolved.known.extend(find_shipment(workspace, sscc)?);
    }
    let Some(gtin) = label.gtin() else { return Ok(resolved) };
    let products = code_claimants(workspace, &format!("gs1:01/{gtin}"))?;
    let item = match label.serial() {
        Some(serial) => find_item(workspace, gtin, serial)?,
        None => None,
    };
    let find = |number: &str| {
        let stored = find_lot(workspace, &products, number)?;
        let found = LotLabel { gtin, number, stored }.find_scanned(workspace, label.serial())?;
        unless_void(workspace, found)
    };
    let lot = match label.lot() {
        Some(number) => find(number)?,
        None => None,
    };
    // The most specific thing that the label names and no public code has found. `resolve_unit` may still find it.
    let missing = match (label.serial(), label.lot()) {
        (Some(serial), _) if item.is_none() => Some((SubjectType::Item, serial)),
        (_, Some(number)) if lot.is_none() => Some((SubjectType::Lot, number)),
        _ => None,
    };
    resolved.unknown = missing
        .zip(products.first())
        .map(|((kind, number), product)| UnknownGoods {
            r#type: kind,
            number: number.to_owned(),
            product: Row::from_subject(product).number,
        });
    let product = products.into_iter().next();
    resolved.known.extend([item, lot, product].into_iter().flatten());
    Ok(resolved)
}

/// The subjects that claim a public code, earliest claim first.
fn code_claimants(workspace: &Workspace, code: &str) -> Result<Vec<Subject>> {
    let Ok(code) = code.parse::<Subject>() else {
        return Ok(Vec::new());
    };
    Ok(match workspace.confirmed_state(&code)?.as_deref() {
        Some(State::Code(code)) => code.claims.iter().map(|claim| claim.subject.clone()).collect(),
        _ => Vec::new(),
    })
}

/// The one shipment that has a package with this mark.
fn find_shipment(workspace: &Workspace, sscc: &str) -> Result<Option<Subject>> {
    let mut rows = workspace.node.search(sscc, u32::MAX)?;
    rows.retain(|row| row.is_a(SubjectType::Shipment));
    Ok(match rows.as_slice() {
        [row] => Some(row.subject.clone()),
        _ => None,
    })
}

/// The item with this serial number, unless a correction voided it.
fn find_item(workspace: &Workspace, gtin: &str, serial: &str) -> Result<Option<Subject>> {
    let code = format!("01/{gtin}/21/{}", escape(serial));
    let mut first = code_claimants(workspace, &format!("gs1:{code}"))?.into_iter().next();
    if first.is_none() {
        // The code of a withheld item is known only from its disclosure.
        let code = ledger::ids::decode(&code);
        let mut rows = workspace.node.with_confirmed(|tables| tables.numbered(&code))?;
        rows.retain(|row| row.is_a(SubjectType::Item) && row.code.as_ref() == Some(&code));
        first = rows.into_iter().next().map(|row| row.subject);
    }
    unless_void(workspace, first)
}

/// Finds a lot by number, since lots have no public code: first the product owner's, then any other party's lot of that
/// product.
fn find_lot(workspace: &Workspace, products: &[Subject], number: &str) -> Result<Option<Subject>> {
    let rows = workspace.node.with_confirmed(|tables| tables.numbered(number))?;
    let numbered = rows
        .iter()
        .filter(|row| row.is_a(SubjectType::Lot) && row.number == number);
    let other_lots: Vec<Subject> = numbered.map(|row| row.subject.clone()).collect();
    for product in products {
        let numbers = [
            number.to_owned(),
            qualified_number(number, &Row::from_subject(product).number),
        ];
        let owners_lots = numbers
            .iter()
            .filter_map(|number| SubjectType::Lot.subject(&product.owner()?, number).ok());
        for lot in owners_lots.chain(other_lots.iter().cloned()) {
            if let Some(State::Lot(state)) = workspace.confirmed_state(&lot)?.as_deref()
                && state.links.contains(product)
                && unless_void(workspace, Some(lot.clone()))?.is_some()
            {
                return Ok(Some(lot));
            }
        }
    }
    Ok(None)
}

/// A search text, classified by the kind of code it contains.
pub struct ParsedQuery {
    /// The kind of code that was recognised, such as `gtin` or `container`; `words` if there is none.
    pub read_as: &'static str,
    /// The GS1 data in it.
    pub label: Option<Label>,
    /// The goods on it, in GS1's form or ours. A package's label has none.
    goods: Option<LabelData>,
    /// The subject it may identify, if it is not a label.
    subject: Option<Subject>,
    /// The text to search for in tables.
    pub text: String,
}

/// Trims a search text and, for the code printed on a PDF, extracts its record id or subject.
pub fn normalize_query(text: &str) -> &str {
    let text = text.trim();
    let code = gs1::without_symbology(text).strip_prefix(print::report::CODE_PREFIX);
    code.map_or(text, |code| code.split('?').next().unwrap_or(code))
}

/// Recognises a record id, a label, a bare SSCC or GTIN, a container number or a postal tracking number, in this order.
pub fn parse_query(scanned: &str) -> ParsedQuery {
    let plain = |read_as, prefix: &str, text: &str| ParsedQuery {
        read_as,
        label: None,
        goods: None,
        subject: format!("{prefix}{text}").parse().ok(),
        text: text.to_owned(),
    };
    let labelled = |read_as, label: Label| ParsedQuery {
        read_as: if label.sscc().is_some() { "sscc" } else { read_as },
        text: label.search_term().to_owned(),
        goods: LabelData::parse(scanned).filter(|_| label.sscc().is_none()),
        label: Some(label),
        subject: None,
    };
    let text = gs1::without_symbology(scanned);
    if text.len() == 64 && text.parse::<Hash>().is_ok() {
        return plain("record", "", text);
    }
    if let Some(label) = Label::parse(scanned) {
        return labelled("digital-link", label);
    }
    if let Some(goods) = LabelData::parse(scanned) {
        return ParsedQuery {
            goods: Some(goods),
            subject: None,
            ..plain("label", "", text)
        };
    }
    let compact: String = text.chars().filter(|c| !c.is_whitespace() && *c != '-').collect();
    let compact = compact.to_ascii_uppercase();
    // Bare digits are read as a label with the GS1 application identifier of an SSCC (00) or a GTIN (01).
    let key = Sscc::parse(&compact)
        .map(|_| "00")
        .or_else(|_| Gtin::parse(&compact).map(|_| "01"));
    if let Some(label) = key.ok().and_then(|ai| Label::parse(&format!("({ai}){compact}"))) {
        return labelled("gtin", label);
    }
    if let Ok(container) = ContainerNumber::parse(&compact) {
        return plain("container", "container:", container.as_str());
    }
    if S10::parse(&compact).is_ok() {
        return plain("tracking", "tracking:", &compact);
    }
    plain("words", "", text)
}

/// Resolves a code or identifier to ledger subjects.
pub fn resolve(workspace: &Workspace, text: &str) -> Result<ResolvedCode> {
    parse_query(normalize_query(text)).resolve(workspace)
}

impl ParsedQuery {
    pub fn resolve(&self, workspace: &Workspace) -> Result<ResolvedCode> {
        let resolved = self.label.as_ref().map(|label| resolve_label(workspace, label));
        let mut resolved = resolved.transpose()?.unwrap_or_default();
        if let Some(goods) = &self.goods {
            resolve_unit(workspace, goods, &mut resolved)?;
        }
        if let Some(subject) = &self.subject
            && let Some(state) = workspace.confirmed_state(subject)?
        {
            // A public code, such as a tracking number, stands for the subject that claimed it first.
            let claim = match &*state {
                State::Code(code) => code.claims.first(),
                _ => None,
            };
            resolved
                .known
                .push(claim.map_or(subject, |claim| &claim.subject).clone());
        }
        Ok(resolved)
    }

    /// Whether the only row found is an exact match. Goods that merely share a number with a label's lot or serial are
    /// not.
    pub fn is_exact_match(&self, row: &Row) -> bool {
        let names_goods = self.goods.is_some() || self.label.as_ref().is_some_and(|label| label.gtin().is_some());
        self.read_as != "words" && (!names_goods || row.is_a(SubjectType::Event))
    }
}

/// The recalls that the unit of a label had on its old ledger.
pub fn recalls_of_unit(workspace: &Workspace, label: Option<&ScannedLabel>) -> Result<Vec<RecallView>> {
    let Some((lot, serial)) = label.and_then(|label| label.goods.as_ref().zip(label.serial.as_ref())) else {
        return Ok(Vec::new());
    };
    let all = publications::read::<FormerRecall>(workspace, lot)?.into_iter();
    let of_unit = all.filter(|(_, recall)| recall.serials.iter().any(|recalled| recalled == serial));
    Ok(of_unit
        .map(|(record, recall)| RecallView {
            record,
            hazard: recall.hazard,
            reason: recall.reason,
            instruction: recall.instruction,
            since: recall.since,
        })
        .collect())
}
