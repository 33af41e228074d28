//! Paged table listings and the global search field.

use crate::api::{Rows, SearchResults, Table};
use crate::core::workspace::Workspace;
use crate::error::{ErrorCode, UserError};
use crate::query::names;
use crate::reference::gs1::{self, Label, ResolvedCode};
use crate::{App, pdf};
use ledger::{Hash, Subject};
use node::RowQuery;
use std::collections::BTreeSet;
use systems::marketplace::view::OfferFilter;
use systems::shared::codes::{ContainerNumber, Gtin, S10, Sscc};
use systems::view::Row;

/// A request for one page of a table.
pub(crate) struct PageRequest {
    /// Which table.
    pub(crate) table: Table,
    /// Search text.
    pub(crate) text: String,
    /// Filter by owning party.
    pub(crate) by: Option<String>,
    /// Filter for listings.
    pub(crate) offers: Option<OfferFilter>,
    /// Selected filter chip.
    pub(crate) chip: String,
    /// Sort column.
    pub(crate) sort: String,
    /// Largest first.
    pub(crate) descending: bool,
    /// Index of the first row.
    pub(crate) offset: u32,
    /// Maximum number of rows.
    pub(crate) limit: u32,
}

fn subject_types(table: Table) -> Vec<String> {
    let types: &[&str] = match table {
        Table::Products => &["product"],
        Table::Lots => &["lot"],
        Table::Items => &["item"],
        Table::Shipments => &["shipment"],
        Table::Parties => &["party", "partner"],
        Table::Listings => &["listing"],
        Table::Certificates => &["certificate"],
        Table::Orders => &["order"],
        Table::Invoices => &["invoice"],
        Table::Contracts => &["contract"],
        Table::Filings => &["filing"],
        Table::Inquiries => &["inquiry"],
        Table::Guarantees => &["guarantee"],
        Table::Finance => &["finance"],
    };
    types.iter().map(|kind| (*kind).to_owned()).collect()
}

/// One page of a table.
pub(crate) fn list(app: &App, page: PageRequest) -> Result<Rows, UserError> {
    let workspace = app.workspace()?;
    let query = RowQuery {
        type_filter: subject_types(page.table),
        text: page.text,
        by: page.by.unwrap_or_default(),
        offers: page.offers.unwrap_or_default(),
        chip: page.chip,
        sort: page.sort,
        descending: page.descending,
        offset: page.offset,
        limit: check_limit(page.limit, 500)?,
        now: workspace.clock.now().to_string(),
        reader: Some(workspace.party()),
        ..RowQuery::default()
    };
    let page = workspace.node.with_outbox(|tables| tables.rows(&query))?;
    Ok(Rows {
        rows: page.rows,
        total: page.total,
        chips: page.chips,
    })
}

/// Checks that `limit` is between 1 and `max`.
pub(crate) fn check_limit(limit: u32, max: u32) -> Result<u32, UserError> {
    let good = (1..=max).contains(&limit);
    good.then_some(limit).ok_or_else(|| {
        UserError::new(ErrorCode::BadLimit)
            .at("limit")
            .with("value", limit)
            .with("expected", max)
    })
}

/// A search text, classified by the kind of code it contains.
struct ParsedQuery {
    read_as: &'static str,
    /// The GS1 data in it.
    label: Option<Label>,
    /// The subject it may identify, if it is not a label.
    subject: Option<Subject>,
    /// The text to search for in tables.
    text: String,
}

/// Trims a search text and, for the code printed on a PDF, extracts its record id or subject.
fn normalize_query(text: &str) -> &str {
    let text = text.trim();
    let code = gs1::without_symbology(text).strip_prefix(pdf::CODE_PREFIX);
    code.map_or(text, |code| code.split('?').next().unwrap_or(code))
}

fn parse_query(scanned: &str) -> ParsedQuery {
    let plain = |read_as, prefix: &str, text: &str| ParsedQuery {
        read_as,
        label: None,
        subject: format!("{prefix}{text}").parse().ok(),
        text: text.to_owned(),
    };
    let labelled = |read_as, label: Label| ParsedQuery {
        read_as: if label.sscc().is_some() { "sscc" } else { read_as },
        text: label.search_term().to_owned(),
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
    let compact: String = text.chars().filter(|c| !c.is_whitespace() && *c != '-').collect();
    let compact = compact.to_ascii_uppercase();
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
pub(crate) fn resolve(workspace: &Workspace, text: &str) -> Result<ResolvedCode, UserError> {
    parse_query(normalize_query(text)).resolve(workspace)
}

impl ParsedQuery {
    fn resolve(&self, workspace: &Workspace) -> Result<ResolvedCode, UserError> {
        if let Some(label) = &self.label {
            return gs1::resolve(workspace, label);
        }
        let mut resolved = ResolvedCode::default();
        if let Some(subject) = &self.subject
            && let Some(entry) = workspace.node.entry(subject)?
        {
            let claim = match &*entry.state {
                systems::State::Code(code) => code.claims.first(),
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
    fn is_exact_match(&self, row: &Row) -> bool {
        let has_gtin = self.label.as_ref().is_some_and(|label| label.gtin().is_some());
        self.read_as != "words" && (!has_gtin || row.r#type == "event")
    }
}

/// Searches by free text, number, code, scanned label or record id.
pub(crate) fn search(app: &App, text: &str, limit: u32) -> Result<SearchResults, UserError> {
    let workspace = app.workspace()?;
    let limit = check_limit(limit, 100)?;
    let query = parse_query(normalize_query(text));
    let text = gs1::without_symbology(normalize_query(text));
    let mut resolved = query.resolve(&workspace)?;
    let mut exact = resolved.exact().map(ToString::to_string);
    let mut rows = Vec::new();
    if let Some(subject) = resolved.known.first() {
        rows.push(names::row(&workspace, subject)?);
    }
    // A light node does not store subjects unrelated to it, so list a bare row; its page fetches the subject.
    let named_subject = text.parse::<Subject>().ok().filter(|subject| subject.owner().is_some());
    if let Some(subject) = named_subject.filter(|_| exact.is_none())
        && workspace.node.is_light()?
    {
        rows.push(names::row(&workspace, &subject)?);
    }
    let id = text.parse::<Hash>().ok().filter(|_| query.read_as == "record");
    if let Some(stored) = id.map(|id| workspace.node.record(&id)).transpose()?.flatten() {
        exact = Some(text.to_owned());
        for subject in stored.record.subjects() {
            rows.push(names::row(&workspace, subject)?);
        }
    }
    let mut found = workspace.node.with_outbox(|tables| {
        names::refresh(&workspace, tables, &mut rows)?;
        let mut found = tables.search(&query.text, limit)?;
        if query.text != text {
            // A firm's own number may look like a code.
            found.extend(tables.search(text, limit)?);
        }
        Ok(found
            .into_iter()
            .map(|row| row.for_reader(&workspace.party()))
            .collect::<Vec<Row>>())
    })?;
    found.sort_by_key(|row| !row.number.eq_ignore_ascii_case(text));
    rows.extend(found);
    let mut seen = BTreeSet::new();
    rows.retain(|row| row.r#type != "code" && seen.insert(row.subject.clone()));
    if let ([row], true) = (rows.as_slice(), exact.is_none() && resolved.known.is_empty()) {
        exact = query.is_exact_match(row).then(|| row.subject.clone());
        if exact.is_some() || query.label.is_none() {
            resolved.known.push(names::parse_subject(&row.subject)?);
        }
    }
    rows.truncate(limit as usize);
    Ok(SearchResults {
        rows,
        read_as: query.read_as.to_owned(),
        exact,
        recalls: Some(gs1::recalls(&workspace, &resolved.known)?).filter(|recalls| !recalls.is_empty()),
        unknown: resolved.unknown,
        sscc: query.label.as_ref().and_then(Label::sscc).map(str::to_owned),
    })
}
