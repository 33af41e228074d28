//! Queries for marketplace offers (listings, products, certificates). Full nodes list them for light nodes, which
//! follow them in addition to their own firms' subjects.

use super::light::parse_subject;
use super::{Sql, Store, from_sql_int, to_sql_int};
use crate::error::Result;
use ledger::light::page::{OFFERS, Offer, OffersRequest};
use ledger::{Party, Subject};
use rusqlite::{Params, params};

impl Store {
    /// Listings, products and certificates of any owner that changed in the requested range, newest first.
    pub(crate) fn offers(&self, request: &OffersRequest) -> Result<Vec<Offer>> {
        // The type ranges must be written as in the partial index, or SQLite does not use it.
        let sql = "SELECT changed, name FROM subjects
             WHERE (name >= 'certificate:' AND name < 'certificate;' OR name >= 'listing:' AND name < 'listing;'
               OR name >= 'product:' AND name < 'product;')
             AND changed > ?1 AND changed <= ?2 AND (changed < ?2 OR name > ?3) ORDER BY changed DESC, name LIMIT ?4";
        let after = request.after.as_ref();
        let (height, name) = after.map_or((i64::MAX, ""), |last| (to_sql_int(last.changed), last.subject.as_str()));
        let page_size = u32::try_from(OFFERS).unwrap_or(u32::MAX);
        self.connection.query_all(
            sql,
            params![to_sql_int(request.above), height, name, page_size],
            |row| {
                Ok(Offer {
                    changed: from_sql_int(row.get(0)?),
                    subject: parse_subject(&row.get::<_, String>(1)?)?,
                })
            },
        )
    }

    /// Starts following an offered subject, unless it is already followed.
    pub(crate) fn follow_offer(&self, subject: &Subject) -> Result<()> {
        self.connection.execute_cached(
            "INSERT OR IGNORE INTO followed(subject, seen, at, step, offered) VALUES(?1, 0, 0, 0, 1)",
            [subject.as_str()],
        )?;
        Ok(())
    }

    /// Marks a followed subject as changed, so that it is requested again.
    pub(crate) fn mark_for_refetch(&self, subject: &Subject) -> Result<()> {
        self.connection
            .execute_cached("UPDATE followed SET at = 0 WHERE subject = ?1", [subject.as_str()])?;
        Ok(())
    }

    /// Whether a subject is followed only as an offer or as a dependency of one.
    pub(crate) fn is_offered(&self, subject: &Subject) -> Result<bool> {
        let mut statement = self
            .connection
            .prepare_cached("SELECT 1 FROM followed WHERE subject = ?1 AND offered = 1")?;
        Ok(statement.exists([subject.as_str()])?)
    }

    /// Stops following a subject that was followed only as an offer. Returns false if it is followed for another
    /// reason.
    pub(crate) fn unfollow_offer(&self, subject: &Subject) -> Result<bool> {
        let deleted = self.connection.execute_cached(
            "DELETE FROM followed WHERE subject = ?1 AND offered = 1",
            [subject.as_str()],
        )?;
        Ok(deleted > 0)
    }

    /// Counts the subjects followed as offers or as their dependencies.
    pub(crate) fn count_offered(&self) -> Result<u64> {
        self.connection
            .query_u64("SELECT count(*) FROM followed WHERE offered = 1", [])
    }

    /// Counts the followed listings and tenders of a firm.
    pub(crate) fn count_listings(&self, seller: &Party) -> Result<u64> {
        let sql = "SELECT count(*) FROM followed WHERE subject >= ?1 AND subject < ?2";
        let range = |of: &str| [format!("{of}:{seller}:"), format!("{of}:{seller};")];
        Ok(self.connection.query_u64(sql, range("listing"))? + self.connection.query_u64(sql, range("tender"))?)
    }

    /// Offers that need fetching. A partly fetched one comes first, because it ended the previous response.
    pub(crate) fn offers_due(&self, limit: u32) -> Result<Vec<Subject>> {
        self.query_subjects(
            "SELECT subject FROM followed WHERE offered = 1 AND at = 0 ORDER BY seen, subject LIMIT ?1",
            [limit],
        )
    }

    /// Up to `limit` followed subjects that are not offers, least recently requested first.
    pub(crate) fn watched_subjects(&self, limit: u32) -> Result<Vec<Subject>> {
        self.query_subjects(
            "SELECT subject FROM followed WHERE offered = 0 ORDER BY at LIMIT ?1",
            [limit],
        )
    }

    /// Followed subjects of one type that are not offers, most recently changed first.
    pub(crate) fn watched_subjects_of_type(&self, subject_type: &str, limit: u32) -> Result<Vec<Subject>> {
        self.query_subjects(
            "SELECT subject FROM followed WHERE offered = 0 AND subject >= ?1 AND subject < ?2 ORDER BY step DESC LIMIT ?3",
            params![format!("{subject_type}:"), format!("{subject_type};"), limit],
        )
    }

    pub(super) fn query_subjects(&self, sql: &str, values: impl Params) -> Result<Vec<Subject>> {
        self.connection
            .query_all(sql, values, |row| parse_subject(&row.get::<_, String>(0)?))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::SecretKey;

    #[test]
    fn pages_list_each_offer_once_newest_first() {
        let folder = std::env::temp_dir().join(format!("sealroad-offers-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        let store = Store::open(&folder).unwrap();
        let seller = Party::of(SecretKey::from_seed(&[7; 32]).public());
        store.begin().unwrap();
        for number in 0..1_500_i64 {
            // A page may end in the middle of a block with many offers.
            let subject_type = ["listing", "lot", "product"][usize::try_from(number % 3).unwrap()];
            let name = Subject::owned(subject_type, &seller, &number.to_string()).unwrap();
            let sql = "INSERT INTO subjects VALUES(?1, x'', ?2, 1, 0, ?3, x'', x'')";
            let row = params![number + 1, name.as_str(), number / 700];
            store.connection.execute(sql, row).unwrap();
        }
        store.commit().unwrap();
        let mut listed = Vec::new();
        let mut after = None;
        loop {
            let page = store.offers(&OffersRequest { above: 0, after }).unwrap();
            listed.extend(page.iter().cloned());
            if page.len() < OFFERS {
                break;
            }
            after = page.last().cloned();
        }
        assert!(listed.len() > OFFERS && listed.iter().all(|offer| offer.changed > 0));
        let sort_key = |offer: &Offer| (std::cmp::Reverse(offer.changed), offer.subject.clone());
        assert!(listed.windows(2).all(|pair| sort_key(&pair[0]) < sort_key(&pair[1])));
        let lots = (700..1_500).filter(|number| number % 3 == 1).count();
        assert_eq!(listed.len(), 800 - lots);
        drop(store);
        std::fs::remove_dir_all(&folder).unwrap();
    }
}
