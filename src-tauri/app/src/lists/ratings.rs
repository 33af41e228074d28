//! Filters and sorts listings by their stars. These depend on who vouches for each buyer, so no table holds them.

use base::error::Result;
use node::RowQuery;
use std::collections::BTreeSet;
use trade::marketplace::ratings::RatingReader;
use workspace::open_ledger::Workspace;

pub(super) fn apply(workspace: &Workspace, query: &mut RowQuery) -> Result<()> {
    let is_sorted = query.sort == "rating";
    if !is_sorted && query.offers.stars.is_none() {
        return Ok(());
    }
    let mut rated = RatingReader::new(workspace)?.of_all()?;
    if let Some(stars) = query.offers.stars {
        rated.retain(|(_, ratings)| ratings.reaches(stars));
        let passed = BTreeSet::from_iter(rated.iter().map(|(listing, _)| listing.clone()));
        match &mut query.among {
            Some(among) => among.retain(|listing| passed.contains(listing)),
            None => query.among = Some(Vec::from_iter(passed)),
        }
    }
    if is_sorted {
        rated.sort_by_key(|(_, ratings)| ratings.sort_key());
        if query.descending {
            rated.reverse();
        }
        query.leading = rated.iter().map(|(listing, _)| listing.clone()).collect();
    }
    Ok(())
}
