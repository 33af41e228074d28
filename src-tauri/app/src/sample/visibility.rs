//! Keeps other firms' business out of the full sample's lists and search. Its firms share one ledger, whereas a
//! member's desktop holds only what the member may read.

use super::full::OPERATOR;
use base::convert::parse_subject;
use base::error::Result;
use node::RowQuery;
use systems::access::Reading;
use systems::view::Row;
use workspace::open_ledger::Workspace;
use workspace::query::list_types::Table;
use workspace::query::parties::SHOP_PREFIX;

fn is_full_sample(workspace: &Workspace) -> bool {
    workspace.is_sample() && workspace.public_key(OPERATOR).is_some()
}

fn may_read(workspace: &Workspace, subject: &str) -> Result<bool> {
    let us = workspace.party();
    let subject = parse_subject(subject)?;
    Ok(subject.owner() == Some(us) || workspace.node.may_read(Some(&us), &subject)? >= Reading::Disclosure)
}

/// Removes the results of a search that the acting firm may not read. It changes nothing outside the full sample.
pub(crate) fn hide_others_results(workspace: &Workspace, rows: &mut Vec<Row>) -> Result<()> {
    if !is_full_sample(workspace) {
        return Ok(());
    }
    for row in std::mem::take(rows) {
        // Goods stay, since anybody can scan their labels.
        let is_business =
            ["order", "invoice", "shipment", "filing", "contract", "partner"].contains(&row.r#type.as_str());
        if !is_business || may_read(workspace, &row.subject)? {
            rows.push(row);
        }
    }
    Ok(())
}

/// Narrows a query to the rows that the acting firm may read. It changes nothing outside the full sample.
pub(crate) fn hide_others_business(workspace: &Workspace, table: Table, query: &mut RowQuery) -> Result<()> {
    let is_business = matches!(
        table,
        Table::Orders
            | Table::Invoices
            | Table::Shipments
            | Table::Filings
            | Table::Lots
            | Table::Contracts
            | Table::Products
    );
    if !is_business || !is_full_sample(workspace) {
        return Ok(());
    }
    // The board shows parcels once they are named, as `among` would name them.
    let hides_parcels = table == Table::Shipments && query.text.is_empty();
    let all = workspace.node.current_page(&RowQuery {
        type_filter: query.type_filter.clone(),
        reader: query.reader,
        hidden_partners: hides_parcels.then_some(SHOP_PREFIX),
        chip: "all".to_owned(),
        sort: "number".to_owned(),
        limit: u32::MAX,
        now: query.now.clone(),
        ..RowQuery::default()
    })?;
    let us = workspace.party();
    // Anybody may read listed products, but a maker's desktop fetches them only when asked.
    let own_products = format!("product:{us}:");
    let is_maker = all.rows.iter().any(|row| row.subject.starts_with(&own_products));
    if table == Table::Products {
        if is_maker && query.by.is_empty() && query.text.is_empty() {
            query.by = us.to_string();
        }
        return Ok(());
    }
    let mut readable = Vec::new();
    for row in all.rows {
        if may_read(workspace, &row.subject)? {
            readable.push(row.subject);
        }
    }
    query.among = Some(readable);
    Ok(())
}
