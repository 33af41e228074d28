//! Indexes listings by the marketplace filters: origin, seller, HS chapter and claims backed by evidence.

use crate::error::Result;
use crate::store::{Sql, hash_prefix};
use ledger::{Hash, Subject};
use rusqlite::{Connection, params};
use systems::marketplace::records::ClaimAbout;
use systems::marketplace::state::ListingState;
use systems::marketplace::view::claim_backings;
use systems::view::{Row, RowOffer};
use systems::{Lookup, Payload, State};

/// The stored name of a claim's topic.
pub const fn topic_name(about: ClaimAbout) -> &'static str {
    match about {
        ClaimAbout::Origin => "origin",
        ClaimAbout::Quality => "quality",
        ClaimAbout::Safety => "safety",
        ClaimAbout::Material => "material",
        ClaimAbout::Environment => "environment",
    }
}

/// The HS code of the listed product.
pub fn hs_code(listing: &ListingState, lookup: &Lookup<'_>) -> Option<String> {
    let product = lookup(listing.offered_product()?)?;
    let facts = product.product()?;
    facts.hs.map(str::to_owned)
}

/// Adds the picture and list price of a listing's page to its row. Returns the words of that page, or of a tender.
pub fn complete_row(row: &mut Row, published: Option<Payload>) -> Vec<String> {
    let page = match published {
        Some(Payload::Listed(listed)) => listed.page,
        Some(Payload::ListingChanged(changed)) => changed.page,
        Some(Payload::TenderOpened(tender)) => return tender.search_terms().map(str::to_owned).collect(),
        _ => return Vec::new(),
    };
    row.offer = Some(Box::new(RowOffer {
        picture: page.pictures.first().map(|picture| picture.hash.to_string()),
        price: page.price.clone(),
        price_per: page.price_per.unwrap_or(1),
    }));
    page.search_terms().map(str::to_owned).collect()
}

/// The column `seller` for the owner of a subject, `TYPE:did:key:KEY:NUMBER`.
pub fn seller_column(subject: &str) -> Option<i64> {
    Some(hash_prefix(&Hash::of(subject.split(':').nth(3)?.as_bytes())))
}

/// The columns `seller` of a country's firms, as a JSON array.
pub fn sellers_in(views: &Connection, country: &str) -> Result<String> {
    let sql = "SELECT subject FROM rows WHERE type = 'party' AND members ->> 'country' = ?1";
    let parties: Vec<String> = views.query_column(sql, [country])?;
    Ok(serde_json::Value::from_iter(parties.iter().filter_map(|party| seller_column(party))).to_string())
}

/// The listings with a claim on this topic that is backed at `now`, each with its evidence.
pub fn backed(views: &Connection, topic: ClaimAbout, now: &str) -> Result<Vec<(String, String)>> {
    let sql = "SELECT subject, evidence FROM backed JOIN rows ON id = offer
                 WHERE backed.about = ?1 AND ?2 BETWEEN backed.since AND backed.until";
    views.query_all(sql, [topic_name(topic), now], |row| Ok((row.get(0)?, row.get(1)?)))
}

/// Writes the filter columns of the listing with this row id.
pub fn write_filters(
    views: &Connection,
    id: i64,
    subject: &Subject,
    listing: &ListingState,
    lookup: &Lookup<'_>,
) -> Result<()> {
    let hs = hs_code(listing, lookup).unwrap_or_default();
    let sql = "INSERT OR REPLACE INTO offers(id, origin, chapter, seller) VALUES(?1, ?2, ?3, ?4)";
    views.execute_cached(
        sql,
        params![
            id,
            listing.origin,
            hs.get(..2).unwrap_or_default(),
            seller_column(subject.as_str())
        ],
    )?;
    write_backings(views, id, subject, listing, lookup)
}

fn write_backings(
    views: &Connection,
    id: i64,
    subject: &Subject,
    listing: &ListingState,
    lookup: &Lookup<'_>,
) -> Result<()> {
    views.execute_cached("DELETE FROM backed WHERE offer = ?1", [id])?;
    let sql = "INSERT INTO backed(offer, evidence, about, since, until) VALUES(?1, ?2, ?3, ?4, ?5)";
    let mut insert = views.prepare_cached(sql)?;
    for backing in claim_backings(subject, listing, lookup) {
        // Evidence that backs nothing now may do so after later records. It is stored with empty times, which match no
        // time.
        let times = backing
            .times
            .map(|(since, until)| (since.to_string(), until.to_string()));
        let (since, until) = times.unwrap_or_default();
        insert.execute(params![
            id,
            backing.evidence.as_str(),
            topic_name(backing.about),
            since,
            until
        ])?;
    }
    Ok(())
}

/// Recomputes the claims that changed evidence backs. Listings are notified of a revoked certificate, but not of an
/// inspection.
pub fn refresh_backings(views: &Connection, evidence: &Subject, lookup: &Lookup<'_>) -> Result<()> {
    let sql = "SELECT DISTINCT id, subject FROM backed JOIN rows ON id = offer WHERE evidence = ?1";
    let found: Vec<(i64, String)> = views.query_all(sql, [evidence.as_str()], |row| Ok((row.get(0)?, row.get(1)?)))?;
    for (id, subject) in found {
        let Ok(subject) = subject.parse::<Subject>() else {
            continue;
        };
        if let Some(State::Listing(listing)) = lookup(&subject).as_deref() {
            write_backings(views, id, &subject, listing, lookup)?;
        }
    }
    Ok(())
}
