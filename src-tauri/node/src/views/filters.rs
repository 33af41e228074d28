//! Finds the rows that pass the filters of a table. Each filter reads one narrow index into a set of ids, or checks the
//! few rows that earlier filters have left.

use super::id_set::{FEW_ROWS, IN_LIST, IdSet};
use super::participants::party_column;
use super::query::RowQuery;
use super::text_search::TextQuery;
use super::{hidden, offers, shipments};
use crate::error::Result;
use crate::store::Sql;
use ledger::{DAY_MILLIS, Party, Subject, Time};
use rusqlite::types::Value;
use rusqlite::{Connection, params, params_from_iter};
use systems::SubjectType;
use systems::access;
use systems::marketplace::view::OfferFilter;

/// Matches rows that are finished or lapsed but could be reopened by a return, claim or appeal. They leave the open
/// list after a time.
const DORMANT_CONDITION: &str = "(type = 'shipment' AND status = 'delivered' AND exceptions = 0 OR type || ' ' || status IN ('order received', 'order delivered', 'order cancelled', 'contract binding',
    'contract cancelled', 'filing released', 'filing refused', 'filing withdrawn', 'inquiry asked', 'inquiry consented',
    'inquiry proved', 'opinion flag', 'tender seeking', 'tender gathering', 'guarantee offered', 'guarantee standing',
    'loan proposed', 'finance declined'))";
/// Time after its last record and its due date at which a row is dormant: half a year, in milliseconds.
const DORMANT_AFTER_MILLIS: i64 = 182 * DAY_MILLIS;

/// What a subject is to a party.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Participation {
    /// It is closed, or the business of others.
    None,
    /// Open business.
    Open,
    /// Finished or lapsed business, which is dormant after this time.
    Until(Time),
}

pub fn participation(views: &Connection, subject: &Subject, party: &Party) -> Result<Participation> {
    let sql = format!(
        "SELECT iif({DORMANT_CONDITION}, max(at, due), '') FROM rows CROSS JOIN parts USING(id) WHERE subject = ?1 AND party = ?2"
    );
    let last: Option<String> =
        views.query_optional(&sql, params![subject.as_str(), party_column(&party.to_string())])?;
    Ok(match last.map(|last| last.parse::<Time>()) {
        None => Participation::None,
        Some(Ok(last)) => Participation::Until(last.plus_millis(DORMANT_AFTER_MILLIS)),
        Some(Err(_)) => Participation::Open,
    })
}

/// The rows that have passed the filters so far; `None` for all. Some may be of other types than those requested.
struct Selection<'a> {
    views: &'a Connection,
    ids: Option<IdSet>,
}

/// The rows that pass all filters but the chip, and the numbers that no row has.
pub fn apply(views: &Connection, query: &RowQuery) -> Result<(Option<IdSet>, Vec<String>)> {
    let filter = &query.filter;
    let mut not_found = Vec::new();
    let mut selection = Selection { views, ids: None };
    if let Some(numbers) = &filter.numbers {
        let mut ids = Vec::new();
        for number in numbers {
            let mut found = ids_numbered(views, query, number)?;
            if let Some(index) = query.documents.sealed {
                found.extend(index.numbered(views, number)?.iter());
            }
            not_found.extend(found.is_empty().then(|| number.clone()));
            ids.extend(found);
        }
        selection.keep(ids.into_iter().collect());
    }
    for subjects in [&query.among, &filter.subjects].into_iter().flatten() {
        let sql = "SELECT rows.id FROM json_each(?) CROSS JOIN rows ON subject = value";
        selection.keep(IdSet::query(views, sql, [serde_json::json!(subjects).to_string()])?);
    }
    let conveyance = filter.conveyance.as_deref();
    let conveyance = conveyance.map(|name| shipments::conveyance_key(name, filter.run.as_deref()));
    if let Some(key) = conveyance {
        selection.keep_where("keys", "key = ?", vec![Value::from(key)])?;
    }
    if let Some(party) = &filter.party {
        selection.keep(ids_with_party(views, query, party)?);
    }
    for ids in query.documents.matches(views, &query.type_filter)? {
        selection.keep(ids);
    }
    if let Some(times) = query.changed {
        let (of_types, mut values) = query.type_condition();
        values.extend(times.map(|time| Value::from(time.to_string())));
        selection.keep_where("rows", &format!("{of_types} AND at BETWEEN ? AND ?"), values)?;
    }
    if let Some(text) = TextQuery::parse(&query.text) {
        let mut found = text.matches(views, &query.types(), selection.ids.as_ref())?;
        if let Some(index) = query.documents.sealed {
            found.insert_all(&index.containing(views, &query.text)?);
            found.insert_all(&index.containing_all(views, &query.documents.sealed_terms)?);
        }
        selection.keep(found);
    }
    if query.open {
        selection.keep_open(query)?;
    }
    if !query.by.is_empty() {
        selection.keep_created_by(query)?;
    }
    if let Some([first, last]) = query.days.clone() {
        let values = vec![Value::from(first), Value::from(last)];
        selection.keep_where("rows", "type = 'shipment' AND day BETWEEN ? AND ?", values)?;
    }
    selection.keep_offers(&query.offers, &query.now)?;
    if let Some(kept) = &query.of_others {
        selection.hide_others(query, kept)?;
    }
    selection.hide_partners(query.hidden_partners)?;
    selection.leave_out(&hidden::ids(views)?)?;
    Ok((selection.ids, not_found))
}

/// The rows that name a firm, or one of its aliases.
fn ids_with_party(views: &Connection, query: &RowQuery, party: &Subject) -> Result<IdSet> {
    let firms = query.party_aliases.iter().chain([party]);
    let keys = Vec::from_iter(firms.map(|firm| Value::from(shipments::party_key(firm.as_str()))));
    let sql = format!(
        "SELECT id FROM keys WHERE key IN ({})",
        vec!["?"; keys.len()].join(", ")
    );
    let mut ids = IdSet::query(views, &sql, rusqlite::params_from_iter(keys))?;
    // A job's customer is a sealed name.
    if let Some((index, firm)) = query
        .documents
        .sealed
        .zip(super::query::row_by_subject(views, party.as_str())?)
    {
        for name in firm.name.texts() {
            ids.insert_all(&index.numbered(views, name)?);
        }
    }
    Ok(ids)
}

impl Selection<'_> {
    fn hide_partners(&mut self, prefix: Option<&str>) -> Result<()> {
        let Some(prefix) = prefix else { return Ok(()) };
        let sql = "SELECT subject FROM rows WHERE type = 'partner' AND number BETWEEN ?1 AND ?1 || char(1114111)";
        let partners: Vec<String> = self.views.query_column(sql, [prefix])?;
        for partner in partners {
            let hidden = IdSet::query(
                self.views,
                "SELECT id FROM keys WHERE key = ?",
                [shipments::party_key(&partner)],
            )?;
            self.leave_out(&hidden)?;
        }
        Ok(())
    }

    /// A subject starts with its type and creator, so those of others are the two ranges around the reader's.
    fn hide_others(&mut self, query: &RowQuery, kept: &[Subject]) -> Result<()> {
        let sql = "SELECT rows.id FROM json_each(?) CROSS JOIN rows ON subject = value";
        let kept = IdSet::query(self.views, sql, [serde_json::json!(kept).to_string()])?;
        for of in query.types().into_iter().filter(|of| !access::is_public_type(of)) {
            let sql = "SELECT id FROM rows WHERE subject > ?1 || ':' AND subject < ?2 || ':'
                       UNION ALL SELECT id FROM rows WHERE subject > ?2 || ';' AND subject < ?1 || ';'";
            let others = IdSet::query(self.views, sql, [of.to_owned(), format!("{of}:{}", query.reader_did())])?;
            self.leave_out(&others.without(&kept))?;
        }
        Ok(())
    }

    fn leave_out(&mut self, ids: &IdSet) -> Result<()> {
        if ids.count() > 0 {
            let last: u32 = self.views.query_value("SELECT max(id) FROM rows", [])?;
            self.keep(IdSet::covering(last).without(ids));
        }
        Ok(())
    }

    fn keep(&mut self, ids: IdSet) {
        self.ids = Some(ids.within(self.ids.as_ref()));
    }

    /// Keeps the ids that meet a condition in a table.
    fn keep_where(&mut self, table: &str, condition: &str, mut values: Vec<Value>) -> Result<()> {
        let sql = match self.ids.as_ref().filter(|ids| ids.is_few()) {
            Some(few) => {
                values.push(few.as_list());
                format!("SELECT id FROM {table} NOT INDEXED WHERE ({condition}) AND {IN_LIST}")
            }
            None => format!("SELECT id FROM {table} WHERE {condition}"),
        };
        self.keep(IdSet::query(self.views, &sql, params_from_iter(values))?);
        Ok(())
    }

    /// Keeps the reader's open business.
    fn keep_open(&mut self, query: &RowQuery) -> Result<()> {
        // A forwarder has a part in very many shipments, but in few rows of other types.
        let (of_types, types) = query.type_condition();
        let sql = format!("SELECT id FROM rows WHERE {of_types} LIMIT {}", FEW_ROWS + 1);
        let first = IdSet::query(self.views, &sql, params_from_iter(&types))?;
        if first.is_few() {
            self.keep(first);
        }
        self.keep_where(
            "parts",
            "party = ?",
            vec![Value::from(party_column(&query.reader_did()))],
        )?;
        // Without a current time no row counts as dormant.
        let Ok(now) = query.now.parse::<Time>() else {
            return Ok(());
        };
        let since = Value::from(now.plus_millis(-DORMANT_AFTER_MILLIS).to_string());
        let open = self.ids.take().unwrap_or_default();
        let (select, ids) = open.select("rows_type_at");
        let sql = format!("{select} AND {of_types} AND at < ? AND due < ? AND {DORMANT_CONDITION}");
        let values = [ids].into_iter().chain(types).chain([since.clone(), since]);
        self.ids = Some(open.without(&IdSet::query(self.views, &sql, params_from_iter(values))?));
        Ok(())
    }

    /// A subject starts with its type and creator, so each type is one index range.
    fn keep_created_by(&mut self, query: &RowQuery) -> Result<()> {
        let ranges = vec!["subject BETWEEN ? AND ?"; query.type_filter.len()].join(" OR ");
        let ends = query.type_filter.iter().flat_map(|of| {
            let first = format!("{}:{}:", of.name(), query.by);
            [first.clone(), first + "\u{10FFFF}"]
        });
        if ranges.is_empty() {
            Ok(())
        } else {
            self.keep_where("rows", &ranges, ends.map(Value::from).collect())
        }
    }

    fn keep_offers(&mut self, filter: &OfferFilter, now: &str) -> Result<()> {
        let sellers = filter
            .seat
            .as_ref()
            .map(|country| offers::sellers_in(self.views, country));
        let columns = [
            (
                "seller IN (SELECT value FROM json_each(?))",
                sellers.transpose()?.map(Value::from),
            ),
            ("origin = ?", filter.origin.clone().map(Value::from)),
            ("chapter = ?", filter.chapter.clone().map(Value::from)),
        ];
        let given = columns.into_iter().filter_map(|(sql, value)| Some((sql, value?)));
        let (conditions, values): (Vec<&str>, Vec<Value>) = given.unzip();
        if !conditions.is_empty() {
            self.keep_where("offers", &conditions.join(" AND "), values)?;
        }
        if let Some(about) = filter.backed {
            let sql = "SELECT offer FROM backed WHERE about = ?1 AND ?2 BETWEEN since AND until";
            self.keep(IdSet::query(self.views, sql, [offers::topic_name(about), now])?);
        }
        Ok(())
    }
}

/// The ids of the rows of the requested types that have a number or code, as it is written or in capitals.
fn ids_numbered(views: &Connection, query: &RowQuery, number: &str) -> Result<Vec<u32>> {
    if query.type_filter == [SubjectType::Shipment] {
        let found = shipments::ids_numbered(views, number)?;
        return Ok(found.into_iter().map(|(_, id)| id).collect());
    }
    let sql = "SELECT id FROM rows INDEXED BY rows_type_number
                 WHERE type IN (SELECT value FROM json_each(?2)) AND number IN (?1, upper(?1)) AND id NOT IN hidden
               UNION SELECT id FROM rows WHERE code <> '' AND code IN (?1, upper(?1), substr('000000' || ?1, -14))
                 AND +type IN (SELECT value FROM json_each(?2)) AND id NOT IN hidden";
    views.query_column(
        sql,
        params![number.trim(), serde_json::json!(query.type_filter).to_string()],
    )
}
