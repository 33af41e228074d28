//! Compares the pages and counts of large tables with plain SQL over the same rows.

use super::chips::{CONDITIONAL, flag};
use super::query::{RowQuery, page_ids};
use super::row_groups::{self, GroupKey};
use super::text_search::{self, SearchText, TextQuery};
use super::{SCHEMA, documents, offers, order, text_index};
use crate::store::Sql;
use ledger::{Party, SecretKey};
use rusqlite::{Connection, params};
use std::sync::LazyLock;

const ROWS: i64 = 4_500;
const NOW: &str = "2026-12-01T00:00:00.000Z";
const NAMES: [&str; 5] = [
    "Duvet cover 被套",
    "ΟΔΟΣΑ 第7批",
    "Tea\ncaddy 12\"",
    "Öl-Lampe",
    "tea cover",
];

fn firm(number: i64) -> Party {
    static FIRMS: LazyLock<[Party; 2]> =
        LazyLock::new(|| [1, 2].map(|seed| Party::of(SecretKey::from_seed(&[seed; 32]).public())));
    FIRMS[(number % 2) as usize]
}

fn insert_row(views: &Connection, id: i64, subject: &str, row: &str) {
    let status = ["planned", "delivered", "planned", "at-place", "planned"][(id % 5) as usize];
    let is_shipment = subject.starts_with("shipment");
    let flags = flag("all").unwrap() | if id % 7 > 0 { flag("active").unwrap() } else { 0 };
    let day = format!("2026-{:02}-{:02}", 1 + id * 7 % 12, 1 + id % 28);
    let sql =
        "INSERT INTO rows(id, subject, type, number, name, status, place, at, due, expected, exceptions, single, owner,
                 other, shipment, quantity, code, recall, discrepancy, flags, late_after, keeper, day, members, row)
               VALUES(?1, ?2, substr(?2, 1, instr(?2, ':') - 1), 'N-' || ?1, ?1 % 13, ?3, '', ?4, '', '', 0, 0, '',
                 '', '', 0, '', '', 0, ?5, iif(?6, ?4, NULL), iif(?6, ?7, NULL), iif(?6, ?4, NULL), ?8, '')";
    let flags = flags | if is_shipment { CONDITIONAL } else { 0 };
    let values = params![
        id,
        subject,
        status,
        day,
        flags,
        is_shipment,
        firm(id / 3).to_string(),
        row
    ];
    views.execute_cached(sql, values).unwrap();
    set_status(views, id, status);
}

fn set_status(views: &Connection, id: i64, status: &str) {
    row_groups::remove(views, id).unwrap();
    let sql = "UPDATE rows SET status = ?2 WHERE id = ?1 RETURNING type, flags";
    let (row_type, flags): (String, u32) = views
        .query_first(sql, params![id, status], |row| row.try_into())
        .unwrap();
    let row_type = row_type.as_str();
    GroupKey {
        row_type,
        status,
        flags,
    }
    .add(views, id)
    .unwrap();
}

fn set_texts(views: &Connection, ids: impl Iterator<Item = i64>, shift: i64) {
    let change = |row: i64| {
        let row_type = ["shipment", "listing"][(row % 2) as usize].to_owned();
        let words = crate::folding::fold(&format!("N-{row} {} Jilin", NAMES[((row / 2 + shift) % 5) as usize]));
        views
            .execute_cached("REPLACE INTO phrases VALUES(?1, ' ' || ?2)", params![row, words])
            .unwrap();
        SearchText { row, row_type, words }
    };
    text_search::write(views, &Vec::from_iter(ids.map(change))).unwrap();
}

/// Listings and shipments of two firms, in turn; some texts and statuses were changed later.
fn filled_views() -> Connection {
    let views = Connection::open_in_memory().unwrap();
    views.execute_batch(SCHEMA).unwrap();
    views
        .execute_batch("BEGIN; CREATE TABLE phrases(id INTEGER PRIMARY KEY, words TEXT)")
        .unwrap();
    let firms = [firm(0), firm(1)];
    for id in 1..=ROWS {
        let row_type = ["shipment", "listing"][(id % 2) as usize];
        let owner = usize::from(id % 3 == 0);
        insert_row(&views, id, &format!("{row_type}:{}:N-{id}", firms[owner]), "{}");
    }
    for (id, firm, country) in [(ROWS + 1, firms[0], "CN"), (ROWS + 2, firms[1], "DE")] {
        let row = format!(r#"{{"country":"{country}"}}"#);
        insert_row(&views, id, &format!("party:{firm}:self"), &row);
        let sql = "UPDATE rows SET number = ?2 WHERE id = ?1";
        views.execute(sql, params![id, firm.to_string()]).unwrap();
    }
    let sql = "INSERT INTO offers SELECT id, iif(id % 10 > 1, 'CN', 'VN'), '63', iif(id % 3 > 0, ?1, ?2)
               FROM rows WHERE type = 'listing'";
    let sellers = firms.map(|firm| offers::seller_column(&format!("listing:{firm}:N")));
    views.execute(sql, sellers).unwrap();
    let sql = "INSERT INTO parts SELECT ?1, id FROM rows WHERE id % 11 > 0";
    views
        .execute(sql, [super::participants::party_column(&firms[0].to_string())])
        .unwrap();
    (1..=ROWS).step_by(17).for_each(|id| set_status(&views, id, "at-place"));
    set_texts(&views, 1..=ROWS, 0);
    set_texts(&views, (1..=ROWS).step_by(9), 1);
    set_texts(&views, (1..=ROWS).step_by(101), 2);
    views
}

/// The rows that hold each word anywhere, or a short one that is not Chinese at the start of a word.
fn text_condition(text: &str) -> String {
    let text = crate::folding::fold(text).replace('\0', "");
    let tests = text.split_whitespace().map(|word| {
        if word.chars().count() > 2 || word == "套" {
            format!(" AND instr(words, '{word}')")
        } else {
            format!(" AND words GLOB '*[^a-z0-9]{word}*'")
        }
    });
    format!("id IN (SELECT id FROM phrases WHERE 1{})", String::from_iter(tests))
}

#[test]
fn the_index_follows_changed_texts_in_any_segment() {
    let views = Connection::open_in_memory().unwrap();
    views.execute_batch(SCHEMA).unwrap();
    let write = |row: i64, words: &str| {
        let row_type = "lot".to_owned();
        let words = crate::folding::fold(words);
        text_search::write(&views, &[SearchText { row, row_type, words }]).unwrap();
    };
    let found = |text: &str| TextQuery::parse(text).unwrap().newest(&views, 9).unwrap();
    for row in [1, 8_191, 8_192, 30_000] {
        write(row, "weber 第7批 öl x");
    }
    text_index::index_all_but(&views, 0).unwrap();
    write(8_191, "roth");
    for _ in ["before indexing", "after it"] {
        for text in ["ebe", "w", "we", "7", "批", "7批", "ö", "öl", "x"] {
            assert_eq!(found(text), [30_000, 8_192, 1], "{text}");
        }
        assert_eq!(found("roth"), [8_191]);
        text_index::index_all_but(&views, 0).unwrap();
    }
    let blocks = text_index::candidates(&views, [b"weber".as_slice()].into_iter()).unwrap();
    assert_eq!(Vec::from_iter(blocks.iter()), [0, 512, 1_875]);
}

fn assert_as_plain_sql(views: &Connection, query: &RowQuery, condition: &str) {
    let row_type = query.type_filter[0].name();
    let text = text_condition(&query.text);
    let matching = format!("FROM rows WHERE type = '{row_type}' AND {text} AND {condition}");
    let active = format!("flags & {}", flag("active").unwrap());
    let late = format!("late_after < '{NOW}'");
    let kept = format!("keeper = '{}'", firm(0));
    for (chip, sql, sort, column) in [
        ("all", "1", "number", "number"),
        ("active", active.as_str(), "at", "at"),
        ("planned", "status = 'planned'", "name", "name"),
        ("late", late.as_str(), "date", "day"),
        ("in-house", kept.as_str(), "at", "at"),
    ] {
        let mut query = query.clone();
        (query.chip, query.sort) = (chip.to_owned(), sort.to_owned());
        // Other lists have no date but that of the last change.
        let column = if row_type != "shipment" && sort == "date" {
            "at"
        } else {
            column
        };
        let all = format!("SELECT id {matching} AND {sql} ORDER BY {column} DESC, id DESC");
        let all: Vec<u32> = views.query_column(&all, []).unwrap();
        let (ids, page) = page_ids(views, &query).unwrap();
        let expected: Vec<u32> = all.iter().copied().skip(2).take(50).collect();
        assert_eq!((ids, page.total as usize), (expected, all.len()), "{query:?}");
        views
            .execute_batch(&order::missing_indexes(views, &query).unwrap())
            .unwrap();
    }
}

#[test]
fn large_tables_give_the_same_rows_as_plain_sql() {
    let views = filled_views();
    let table = |row_type: &str, text: &str| RowQuery {
        type_filter: vec![systems::SubjectType::named(row_type)],
        text: text.to_owned(),
        reader: Some(firm(0)),
        descending: true,
        offset: 2,
        limit: 50,
        now: NOW.to_owned(),
        ..RowQuery::default()
    };
    let texts = "|JILIN|tea cover|ea|co|套|7|οδος|öl|12\"|n-12|duvet caddy|jil\0in|covex|n 1";
    for text in texts.split('|') {
        assert_as_plain_sql(&views, &table("shipment", text), "1");
        let sql = format!(
            "SELECT id FROM rows WHERE {} ORDER BY id DESC LIMIT 20",
            text_condition(text)
        );
        if let Some(query) = TextQuery::parse(text) {
            let expected: Vec<u32> = views.query_column(&sql, []).unwrap();
            assert_eq!(query.newest(&views, 20).unwrap(), expected, "{text}");
        }
    }
    for text in ["", "jilin", "n-12"] {
        let mut offered = table("listing", text);
        assert_as_plain_sql(&views, &offered, "1");
        (offered.offers.origin, offered.offers.seat) = (Some("CN".to_owned()), Some("CN".to_owned()));
        assert_as_plain_sql(&views, &offered, "id % 10 > 1 AND id % 3 > 0");
        let mut own = table("shipment", text);
        (own.by, own.days) = (
            firm(0).to_string(),
            Some(["2026-02-01", "2026-11-15"].map(str::to_owned)),
        );
        assert_as_plain_sql(&views, &own, "id % 3 > 0 AND day BETWEEN '2026-02-01' AND '2026-11-15'");
        let mut open = table("shipment", text);
        open.open = true;
        assert_as_plain_sql(
            &views,
            &open,
            "id % 11 > 0 AND NOT (status = 'delivered' AND at < '2026-06-02T')",
        );
    }
}

#[test]
fn documents_sort_alike_with_and_without_an_index_and_with_unconfirmed_ones() {
    let views = filled_views();
    let today = documents::day_number(crate::calendar::day_of(NOW.parse().unwrap()));
    let sql = format!(
        "INSERT INTO unconfirmed SELECT -id, subject FROM rows WHERE type = 'shipment' AND id % 22 = 0;
         INSERT INTO documents(id, type, currency, total, late_since, days_late, is_cancelled)
         SELECT iif(id % 22 = 0, -id, id), type, iif(id % 4, 'EUR', 'USD'), nullif(id * 37 % 1001 - 500, 7),
           iif(id % 3 = 0, {today} - id % 900, NULL), iif(id % 3 = 1, id % 901, NULL), id % 10 = 0
         FROM rows WHERE type = 'shipment'"
    );
    views.execute_batch(&sql).unwrap();
    let delay = format!("coalesce({today} - late_since, days_late) @");
    for (sort, key) in [
        (
            "amount",
            "total IS NOT NULL @, iif(total IS NULL, 0, currency) @, total @",
        ),
        ("days_late", &delay),
    ] {
        for (descending, is_cancelled) in [(true, false), (true, false), (false, false), (true, true)] {
            let mut query = RowQuery {
                type_filter: vec![systems::SubjectType::Shipment],
                sort: sort.to_owned(),
                descending,
                offset: 2,
                limit: 900,
                now: NOW.to_owned(),
                ..RowQuery::default()
            };
            query.documents.is_cancelled = Some(is_cancelled);
            let plain = format!(
                "SELECT abs(id) FROM documents WHERE is_cancelled = ?1 ORDER BY {key}, id @ LIMIT 900 OFFSET 2"
            );
            let plain = plain.replace('@', if descending { "DESC" } else { "ASC" });
            let expected: Vec<u32> = views.query_column(&plain, [is_cancelled]).unwrap();
            assert_eq!(page_ids(&views, &query).unwrap().0, expected, "{query:?}");
            views
                .execute_batch(&order::missing_indexes(&views, &query).unwrap())
                .unwrap();
        }
    }
    assert_eq!(
        views
            .query_u64("SELECT count(*) FROM sqlite_schema WHERE name LIKE 'sort%'", [])
            .unwrap(),
        3
    );
}
