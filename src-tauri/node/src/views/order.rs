//! Sorts the chosen rows of a table. A large table gets an index for each order in which it is listed, on first use,
//! so that imports and validators do not maintain a hundred that nobody reads.

use super::Views;
use super::documents::{DocumentFilter, OF_LISTED_ROWS, ROW_ID, day_number};
use super::id_set::{FEW_ROWS, IdSet};
use super::query::RowQuery;
use crate::calendar::day_of;
use crate::error::Result;
use crate::folding::UMLAUTS;
use crate::store::Sql;
use ledger::Hash;
use ledger::Subject;
use rusqlite::types::Value;
use rusqlite::{Connection, params_from_iter};
use systems::SubjectType;

/// The types whose subjects have a [`DocumentRow`](super::documents::DocumentRow).
pub const DOCUMENT_TYPES: [SubjectType; 8] = [
    SubjectType::Order,
    SubjectType::Invoice,
    SubjectType::Shipment,
    SubjectType::Lot,
    SubjectType::Finance,
    SubjectType::Loan,
    SubjectType::Guarantee,
    SubjectType::Filing,
];

/// Shipped goods are where their shipment is.
const SHIPMENT_PLACE: &str =
    "coalesce((SELECT carrying.place FROM rows AS carrying WHERE carrying.subject = model.shipment), place)";

/// What can be packed of our stocks of a lot; NULL if we have none.
const LOT_STOCK: &str = "(SELECT sum(max(held - max(blocked, 0) - max(awaiting_delivery, 0)
      - iif(received_in = 0, 0, max(in_transit, 0)), 0))
    FROM identifiers CROSS JOIN stocks ON lot = identifiers.number WHERE text = model.subject AND product IS NOT NULL)";

/// Rows of a table that one index holds in order. A sort order is one such run, or two that are merged.
struct SortedRun {
    table: &'static str,
    /// Without parameters, as a partial index needs it.
    condition: String,
    /// The indexed expression.
    indexed: String,
    /// The key to sort by, if the index does not give the order. It then only covers the key's columns.
    computed: Option<String>,
    /// What is added to the key before two runs are merged.
    shift: Option<i32>,
}

fn literal(text: &str) -> String {
    format!("'{}'", text.replace('\'', "''"))
}

/// Amounts are grouped by currency. Adding 10^18 makes negative ones sort as text.
fn money_key(amount: &str) -> String {
    format!("iif({amount} IS NULL, NULL, currency || printf('%019d', {amount} + 1000000000000000000))")
}

/// Names sort whatever their case, and umlauts with their plain letters.
fn name_key(name: &str) -> String {
    UMLAUTS
        .iter()
        .fold(format!("lower({name})"), |key, ([small, capital], [plain, _])| {
            format!("replace(replace({key}, '{small}', '{plain}'), '{capital}', '{plain}')")
        })
}

impl RowQuery {
    /// Whether the read model must be current for this query.
    #[must_use]
    pub fn needs_model(&self) -> bool {
        self.documents != DocumentFilter::default() || self.document_key().is_some()
    }

    /// Rows without a value come last in both directions: NULL sorts first, and a blob last.
    fn missing_last(&self, key: &str) -> String {
        let missing = if self.descending { "NULL" } else { "x''" };
        format!("coalesce({key}, {missing})")
    }

    fn document_key(&self) -> Option<String> {
        let [row_type] = &self.type_filter[..] else { return None };
        if self
            .documents
            .sealed
            .is_some_and(|index| index.sort_keys.contains(&self.sort.as_str()))
        {
            return Some(self.missing_last(&format!("sort_keys ->> '{}'", self.sort)));
        }
        let key = match (*row_type, self.sort.as_str()) {
            (other, _) if !DOCUMENT_TYPES.contains(&other) => return None,
            (SubjectType::Shipment, "date") => return None,
            (_, "amount") => return Some(money_key("total")),
            (_, "balance") => return Some(money_key("open")),
            (_, "date") => "day",
            (_, "order") => "orders",
            (_, column @ ("days_late" | "container"))
            | (SubjectType::Order | SubjectType::Shipment, column @ "reference")
            | (SubjectType::Invoice, column @ "bill_of_lading") => column,
            _ => return None,
        };
        Some(key.to_owned())
    }

    fn row_key(&self) -> String {
        match self.sort.as_str() {
            // The reader's counterparty; for a certificate, its holder.
            "other" => {
                let reader = literal(&self.reader_did());
                format!("iif(type = 'certificate' OR instr(subject, {reader}) > 0, other, owner)")
            }
            "bill_of_lading" | "reference" | "hs" | "conveyance" | "carrier" | "consignor" | "consignee" => {
                format!("members ->> '{}'", self.sort)
            }
            "price" => self.missing_last("members ->> 'price'"),
            "date" if self.type_filter == [SubjectType::Shipment] => "day".to_owned(),
            "number" | "name" | "status" | "place" | "due" | "expected" | "owner" | "quantity" | "code" => {
                self.sort.clone()
            }
            _ => "at".to_owned(),
        }
    }

    /// Without a stock, a lot of ours has the ledger's balance.
    fn lot_quantity_key(&self) -> String {
        let reader = literal(&self.reader_did());
        let of_others = if self.is_our_stock {
            format!("coalesce({LOT_STOCK}, -1)")
        } else {
            "quantity".to_owned()
        };
        format!("iif(instr(subject, {reader}) = length('lot:') + 1, coalesce({LOT_STOCK}, quantity), {of_others})")
    }

    fn sorted_runs(&self) -> Vec<SortedRun> {
        let types = Vec::from_iter(self.types().into_iter().map(literal)).join(", ");
        let run = |table, condition: &str, indexed: &str| SortedRun {
            table,
            condition: format!("type IN ({types}){condition}"),
            indexed: indexed.to_owned(),
            computed: None,
            shift: None,
        };
        match self.document_key().as_deref() {
            Some("days_late") => {
                let mut growing = run("documents", " AND late_since IS NOT NULL", "-late_since");
                growing.shift = self.now.parse().ok().map(day_of).map(day_number);
                vec![growing, run("documents", " AND late_since IS NULL", "days_late")]
            }
            Some(key) => vec![run("documents", "", key)],
            None if self.sort == "place" && ["lot", "item"].iter().any(|goods| self.types().contains(goods)) => {
                let mut shipped = run("rows", " AND shipment <> ''", "shipment, place");
                shipped.computed = Some(SHIPMENT_PLACE.to_owned());
                vec![shipped, run("rows", " AND shipment = ''", "place")]
            }
            None if self.sort == "quantity" && self.type_filter == [SubjectType::Lot] => {
                let mut lots = run("rows", "", "subject, quantity");
                lots.computed = Some(self.lot_quantity_key());
                vec![lots]
            }
            None if matches!(
                &*self.sort,
                "name" | "owner" | "other" | "place" | "carrier" | "consignor" | "consignee"
            ) =>
            {
                vec![run("rows", "", &name_key(&self.row_key()))]
            }
            None => vec![run("rows", "", &self.row_key())],
        }
    }
}

impl SortedRun {
    fn definition(&self) -> String {
        format!("{}({}) WHERE {}", self.table, self.indexed, self.condition)
    }

    fn index_name(&self, query: &RowQuery) -> String {
        match (self.table, self.indexed.as_str(), query.type_filter.len()) {
            ("rows", column @ ("at" | "number"), 1) => format!("rows_type_{column}"),
            ("documents", "day", 1) => "documents_day".to_owned(),
            _ => format!("sort_{}", hex::encode(&Hash::of(self.definition().as_bytes()).0[..8])),
        }
    }

    /// The query for the rows `?1` in order, with their keys.
    fn select(&self, views: &Connection, query: &RowQuery, is_few: bool, direction: &str) -> Result<String> {
        let Self { table, condition, .. } = self;
        let is_document = *table == "documents";
        let index = self.index_name(query);
        let row_id = if is_document { ROW_ID } else { "id" };
        let source = if is_few && is_document {
            format!("NOT INDEXED WHERE {OF_LISTED_ROWS}")
        } else if is_few {
            "NOT INDEXED WHERE id IN (SELECT value FROM json_each(?1))".to_owned()
        } else {
            let fallback = if is_document { "documents_day" } else { "rows_chips" };
            let index = if has_index(views, &index)? { &index } else { fallback };
            format!("INDEXED BY {index} WHERE substr(?1, {row_id} + 1, 1) = x'01'")
        };
        let key = self.computed.as_ref().unwrap_or(&self.indexed);
        let shift = self.shift.map(|days| format!(" + {days}")).unwrap_or_default();
        Ok(format!(
            "SELECT {row_id} AS found, {key}{shift} AS sort_key, id FROM {table} AS model {source} AND {condition}
             ORDER BY {key} {direction}, id {direction}"
        ))
    }
}

fn has_index(views: &Connection, name: &str) -> Result<bool> {
    Ok(views.query_value("SELECT EXISTS(SELECT 1 FROM sqlite_schema WHERE name = ?1)", [name])?)
}

/// The ids of the page that a query asks for, out of the `chosen` rows.
pub(super) fn page_ids(views: &Connection, query: &RowQuery, chosen: &IdSet) -> Result<Vec<u32>> {
    if query.leading.is_empty() && query.trailing.is_empty() {
        return sorted_ids(views, query, chosen, query.offset);
    }
    let leading = chosen_ids(views, &query.leading, chosen)?;
    let trailing = chosen_ids(views, &query.trailing, chosen)?;
    let ranked: IdSet = leading.iter().chain(&trailing).copied().collect();
    let others = chosen.clone().without(&ranked);
    let others_offset = query
        .offset
        .saturating_sub(u32::try_from(leading.len()).unwrap_or(u32::MAX));
    let trailing_offset = others_offset.saturating_sub(others.count());
    let mut ids = Vec::from_iter(leading.into_iter().skip(query.offset as usize));
    ids.extend(sorted_ids(views, query, &others, others_offset)?);
    ids.extend(trailing.into_iter().skip(trailing_offset as usize));
    ids.truncate(query.limit as usize);
    Ok(ids)
}

/// The ids of those subjects that are chosen, in the subjects' order.
fn chosen_ids(views: &Connection, subjects: &[Subject], chosen: &IdSet) -> Result<Vec<u32>> {
    let sql =
        "SELECT rows.id FROM json_each(?1) AS listed CROSS JOIN rows ON subject = listed.value ORDER BY listed.key";
    let mut ids: Vec<u32> = views.query_column(sql, [serde_json::json!(subjects).to_string()])?;
    ids.retain(|id| chosen.contains(*id));
    Ok(ids)
}

fn sorted_ids(views: &Connection, query: &RowQuery, chosen: &IdSet, offset: u32) -> Result<Vec<u32>> {
    let is_few = chosen.is_few();
    let direction = if query.descending { "DESC" } else { "ASC" };
    let runs = query.sorted_runs().into_iter();
    let selects: Vec<String> = runs
        .map(|run| run.select(views, query, is_few, direction))
        .collect::<Result<_>>()?;
    let sql = match &selects[..] {
        [first, second] => format!(
            "SELECT * FROM ({first} LIMIT ?2 + ?3) UNION ALL SELECT * FROM ({second} LIMIT ?2 + ?3)
             ORDER BY sort_key {direction}, id {direction}"
        ),
        only => only.concat(),
    };
    let ids = if is_few { chosen.as_list() } else { chosen.as_mask() };
    let values = [ids, Value::from(query.limit), Value::from(offset)];
    views.query_column(&format!("{sql} LIMIT ?2 OFFSET ?3"), params_from_iter(values))
}

/// The statements that create the indexes which a query lacks.
pub(super) fn missing_indexes(views: &Connection, query: &RowQuery) -> Result<String> {
    let mut statements = String::new();
    for run in query.sorted_runs() {
        let name = run.index_name(query);
        let (of_types, types) = query.type_condition();
        let is_large = format!("SELECT 1 FROM rows WHERE {of_types} LIMIT 1 OFFSET {FEW_ROWS}");
        if !has_index(views, &name)? && views.prepare_cached(&is_large)?.exists(params_from_iter(types))? {
            statements += &format!("CREATE INDEX IF NOT EXISTS {name} ON {};", run.definition());
        }
    }
    Ok(statements)
}

impl Views {
    /// Creates the indexes for the order of a query, if its table is large.
    pub fn index_order(&self, query: &RowQuery) -> Result<()> {
        let statements = self.read(|views| missing_indexes(views, query))?;
        if statements.is_empty() {
            return Ok(());
        }
        self.write(|views| Ok(views.execute_batch(&statements)?))
    }
}
