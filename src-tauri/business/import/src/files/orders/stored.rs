//! Compares the rows of an order with the stored one, and cancels it if their status says so.

use super::lines::Line;
use crate::files::documents::context::Context;
use crate::files::documents::{Build, Document};
use crate::files::field_values;
use crate::files::rows::group::RowGroup;
use crate::files::rows::order_status::Status;
use crate::files::rows::parser::RowParser;
use crate::files::types::ImportChange;
use base::convert::in_language;
use base::error::{Result, UserError};
use base::i18n::{self, Language};
use formats::cell_value::{self, ImportValue};
use formats::spelling::article_key;
use formats::values::Decimal;
use ledger::{Hash, Subject};
use std::collections::{BTreeMap, BTreeSet};
use systems::marketplace::records::{Change, ChangeAnswered, ChangeOffered, Declined};
use systems::marketplace::state::OrderStage;
use systems::shared::goods::PartyRef;
use systems::{Payload, Violation};
use trade::orders::types::{CustomerTerms, OrderSheet};
use trade::pricing::SellingUnit;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::records::compose::PrivateValues;
use workspace::records::private::{INTERNAL_NOTE, PARTNER_NOTE, readable_fields};

fn stage_label(stage: OrderStage, language: Language) -> String {
    i18n::translate(language, &format!("states.{stage:?}").to_lowercase(), &[])
}

/// The terms (all but the lines) in which the rows differ from the stored order, each as a field and its stored value.
pub(in crate::files) fn other_terms(
    group: &mut RowGroup<'_>,
    stored: &OrderSheet,
    stated: &CustomerTerms,
    freight: Option<i64>,
    language: Language,
) -> Vec<(&'static str, String)> {
    let mut kept = Vec::new();
    if Status::of_stage(stored.view.stage) != Status::Order {
        kept.push(("status", stage_label(stored.view.stage, language)));
    }
    if let Some(delivery) = &stored.view.delivery {
        if stated.incoterm.is_some_and(|new| new != delivery.incoterm) {
            kept.push(("incoterm", format!("{:?}", delivery.incoterm)));
        }
        if (stated.place.as_ref()).is_some_and(|new| !field_values::same_place(new, &delivery.place)) {
            kept.push(("place", delivery.place.name.clone()));
        }
        // A deadline is the end of a day at its place, or on the computer that entered it.
        let day = match field_values::time_value(delivery.by, Some(&delivery.place)) {
            Some(ImportValue::Day(day)) => day,
            _ => days::day_of(delivery.by).to_string(),
        };
        let due = group.rows.iter_mut().filter_map(|row| row.parse_day("due")).max();
        if due.is_some_and(|new| new.to_string() != day) {
            kept.push(("due", day));
        }
    }
    // An order signed by an earlier version may have its payment terms in its note.
    let worded = stored
        .payment_terms
        .iter()
        .flat_map(|terms| terms.texts().map(ToString::to_string));
    let is_same = worded
        .chain(stored.note.clone())
        .any(|text| Some(text) == stated.payment_text)
        || (stated.schedule.is_some() && stated.schedule == stored.terms.schedule);
    if stated.payment_text.is_some() && !is_same {
        let old = stored.payment_terms.as_ref();
        kept.push((
            "payment_terms",
            old.map_or("", |old| in_language(old, language)).to_owned(),
        ));
    }
    let ordered = days::day_of(stored.date);
    if (group.stating("ordered").parse_day("ordered")).is_some_and(|new| new != ordered) {
        kept.push(("ordered", ordered.to_string()));
    }
    let reference = group.stating("reference").given_code("reference");
    if reference.is_some() && reference != stored.terms.reference {
        kept.push(("reference", stored.terms.reference.clone().unwrap_or_default()));
    }
    let currency = stored.currency.as_deref().unwrap_or_default();
    if freight.is_some_and(|new| new != stored.freight)
        && let ImportValue::Number(old) = cell_value::money_value(stored.freight, currency)
    {
        kept.push(("freight", old));
    }
    kept
}

/// Warns of the rows whose remark is in none of the stored order's notes; true if there are any.
pub(super) fn warn_of_remarks(workspace: &Workspace, group: &mut RowGroup<'_>, stored: &OrderSheet) -> Result<bool> {
    if group.rows.iter().all(|row| row.given_text("remarks").is_none()) {
        return Ok(false);
    }
    let mut notes = Vec::from_iter(stored.agreed.lines.iter().filter_map(|line| line.text.clone()));
    for decoded in workspace.pending().history(&stored.view.subject)? {
        let fields = readable_fields(workspace, &decoded.stored.record.id())?;
        for name in [INTERNAL_NOTE, PARTNER_NOTE, "note"] {
            notes.extend(fields.get(name).and_then(serde_json::Value::as_str).map(str::to_owned));
        }
    }
    let old = notes.last().map_or("—", String::as_str);
    let mut differs = false;
    for row in &mut group.rows {
        if let Some(new) = row.given_text("remarks")
            && !notes.iter().any(|note| note.contains(&new))
        {
            row.warn_of_stored("remarks", &new, "import.value-kept", old.to_owned());
            differs = true;
        }
    }
    Ok(differs)
}

/// Warns of the rows whose customer's number or selling unit the stored order does not have; true if there are any.
pub(super) fn warn_of_line_details(group: &mut RowGroup<'_>, stored: &OrderSheet, lines: &[Line]) -> bool {
    let mut differs = false;
    for line in lines {
        let Some(row) = group.rows.iter_mut().find(|row| row.line == line.row) else {
            continue;
        };
        let same_product = || {
            stored
                .agreed
                .lines
                .iter()
                .filter(|old| old.product == line.agreed.product)
        };
        let numbers = Vec::from_iter(same_product().filter_map(|old| old.customer_article.as_deref()));
        if let Some(new) = row.given_code("customer_article")
            && numbers.iter().all(|old| article_key(old) != article_key(&new))
        {
            let old = numbers.first().copied().unwrap_or("—");
            row.warn_of_stored("customer_article", &new, "import.value-kept", old.to_owned());
            differs = true;
        }
        // Earlier versions stored the same rows without their cartons.
        let units = Vec::from_iter(same_product().filter_map(|old| old.selling_unit.as_ref()));
        if let Some((new, old)) = line.agreed.selling_unit.as_ref().zip(units.first())
            && units.iter().all(|old| old.size() != new.size())
        {
            let text = |unit: &SellingUnit| {
                Decimal {
                    digits: unit.content.value,
                    scale: unit.content.scale,
                }
                .to_text()
            };
            row.warn_of_stored("per_carton", &text(new), "import.value-kept", text(old));
            differs = true;
        }
    }
    differs
}

/// Applies a status such as "cancelled" to the stored order. Only a cancellation is signed. It is final, so it is a
/// conflict if a shipment, invoice or contract rests on the order, or if the rows name other products than the order
/// has.
pub(in crate::files) fn apply_status(
    context: &Context<'_>,
    group: &mut RowGroup<'_>,
    stored: &OrderSheet,
    status: Status,
) -> Result<Option<Document>> {
    let view = &stored.view;
    let language = context.language;
    let old = stage_label(view.stage, language);
    // Between two members of the network, the other firm must sign its own consent to a cancellation.
    let needs_consent = view.stage == OrderStage::Agreed
        && matches!((&view.buyer, &view.seller), (PartyRef::Party(_), PartyRef::Party(_)));
    if status != Status::Cancelled || needs_consent {
        return Ok(Document::keeping(group, vec![("status", old)]));
    }
    let has_products = |row: &&mut RowParser<'_>| row.cell("product").or(row.cell("name")).is_some();
    let products = group.rows.iter_mut().filter(has_products);
    let products: BTreeSet<Subject> = products.filter_map(|row| Some(context.product(row)?.subject)).collect();
    let ordered: BTreeSet<Subject> = stored.lines.iter().map(|line| line.product.clone()).collect();
    let obstacle = if !view.shipments.is_empty() || !view.invoices.is_empty() || view.contract.is_some() {
        Some("import.cancel-begun")
    } else if !(products.is_empty() || products == ordered) {
        Some("import.cancel-partial")
    } else {
        None
    };
    let row = group.first();
    // The user may overrule a conflict in the preview.
    let applied = obstacle.is_none() || context.overwrites(row.line, "status");
    let mut document = match obstacle.filter(|_| !applied) {
        Some(code) => {
            row.warn("status", &row.text("status").unwrap_or_default(), code);
            Document::default()
        }
        None => cancellation(view.subject.clone(), view.stage),
    };
    document.differences = Some(vec![ImportChange {
        field: "status".to_owned(),
        old: Some(ImportValue::Text(old)),
        new: Some(ImportValue::Text(stage_label(OrderStage::Cancelled, language))),
        conflict: obstacle.is_some(),
        applied,
    }]);
    Ok(Some(document))
}

/// Whether the stored order has this status already.
pub(in crate::files) fn has_status(stored: &OrderSheet, status: Status) -> bool {
    Status::of_stage(stored.view.stage) == status
}

/// An order that is not agreed is declined. An agreed one is cancelled as on its page: we propose it, and enter the
/// consent of the partner, who has no key to sign with.
fn cancellation(order: Subject, stage: OrderStage) -> Document {
    let signing = |payload: Payload| -> Build { Box::new(move |_| Ok(vec![(payload.clone(), PrivateValues::new())])) };
    if stage != OrderStage::Agreed {
        return Document {
            build: Some(signing(Payload::OrderDeclined(Declined { order }))),
            ..Document::default()
        };
    }
    let (proposal, consent) = agreed_change(order, Change::Cancel {});
    Document {
        build: Some(signing(proposal)),
        follow_up: Some(consent),
        ..Document::default()
    }
}

/// Our proposal of a change, and the consent that is signed after it for a partner without a key.
pub(super) fn agreed_change(order: Subject, change: Change) -> (Payload, Build) {
    let proposal = Payload::ChangeOffered(ChangeOffered {
        order: order.clone(),
        change: change.clone(),
        parts: None,
    });
    let consent: Build = Box::new(move |workspace: &Workspace| {
        let open = trade::orders::query::order_sheet(workspace, &order)?.view.change;
        let offer = open.and_then(|open| open.record.parse::<Hash>().ok());
        let gone = || {
            UserError::from(Violation {
                rule: "marketplace.offer-gone",
                field: "offer".to_owned(),
                values: BTreeMap::new(),
            })
        };
        let answer = ChangeAnswered {
            order: order.clone(),
            offer: offer.ok_or_else(gone)?,
            agreed: Some(change.clone()),
            parts: None,
        };
        Ok(vec![(Payload::ChangeAnswered(answer), PrivateValues::new())])
    });
    (proposal, consent)
}
