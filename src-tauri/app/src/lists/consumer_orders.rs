//! Shows consumers' orders in the list of all orders, by their sealed stage and amounts.

use base::error::Result;
use formats::cell_value::{ImportValue, money_value};
use import::files::field_values::{self, FieldValues};
use node::{RowPage, RowQuery};
use systems::view::Row;
use systems::{HasSubjectType, SubjectType};
use trade::consumers;
use trade::consumers::roles::{PARCEL_STAGE, SEALED};
use trade::consumers::types::{ConsumerOrder, ShopLine};
use trade::orders::roles::{BUSINESS, CHIPS, CONSUMER, ORDER_KIND, SORT_KEYS};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::read_model;

/// A page of orders, with the chips that only the read model can tell. A firm without a shop waits for it only
/// if all chips are counted, or the rows or their order depend on it.
pub(super) fn rows(workspace: &Workspace, mut query: RowQuery, all_chips: bool) -> Result<RowPage> {
    if consumers::shop_partners(workspace)?.is_empty() {
        if query.chip == BUSINESS {
            query.chip.clear();
        }
        let needs_model = SEALED.fixed_chips.contains(&query.chip.as_str())
            || CHIPS.contains(&query.chip.as_str())
            || SORT_KEYS.contains(&query.sort.as_str());
        if needs_model || all_chips {
            query.documents.sealed = Some(SEALED);
        }
        return read_model::rows(workspace, &query);
    }
    query.documents.sealed = Some(SEALED);
    query.documents.sealed_terms = consumers::search::recipient_terms(&query.text);
    let role = match query.chip.as_str() {
        CONSUMER => ORDER_KIND,
        "unpaid" | "to-ship" | "shipped" => PARCEL_STAGE,
        _ => return read_model::rows(workspace, &query),
    };
    query
        .documents
        .related
        .push((role.name, vec![std::mem::take(&mut query.chip)]));
    read_model::rows(workspace, &query)
}

/// If the order cannot be read, its facts say so.
pub(crate) fn show_stage(pending: &PendingView<'_>, row: &mut Row) {
    if row.is_a(SubjectType::Order)
        && consumers::is_shop_subject(pending, &row.subject) == Ok(true)
        && let Ok(Some(order)) = consumers::read(pending, &row.subject)
    {
        row.set_status(order.stage);
        row.due = None;
        row.single_sourced = false;
    }
}

/// Amounts and freight are net; the total is the shop's, with VAT. Goods count in the parcel that holds them.
pub(super) fn lines(order: &ConsumerOrder, head: &FieldValues) -> Vec<FieldValues> {
    let sale = &order.sale;
    let money = |amount: i64| Some(money_value(amount, &sale.currency));
    let text = |text: &str| Some(ImportValue::Text(text.to_owned()));
    let mut once = field_values::collect(vec![
        ("freight", money(sale.amounts.shipping)),
        ("total", money(sale.amounts.total)),
    ]);
    let line = |(line, held): (&ShopLine, ShopLine)| {
        let mut values = head.clone();
        values.append(&mut once);
        values.extend(field_values::collect(vec![
            ("ordered", head.get("date").cloned()),
            ("customer", head.get("other").cloned()),
            ("seller", head.get("owner").cloned()),
            ("customer_country", text(&sale.country)),
            ("currency", text(&sale.currency)),
            (
                "product",
                text(&line.product.as_ref().map_or_else(|| line.sku.clone(), names::number_of)),
            ),
            ("name", text(&line.title)),
            ("quantity", Some(ImportValue::Number(held.quantity.to_string()))),
            // The first order holds the amounts of a further parcel.
            ("amount", money(line.net).filter(|_| sale.follows.is_none())),
        ]));
        values
    };
    sale.lines.iter().zip(order.parcel_lines()).map(line).collect()
}
