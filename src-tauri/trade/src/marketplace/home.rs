//! Home page entries for expiring certificates and for claims that their evidence no longer supports.

use base::convert::parse_subject;
use base::error::Result;
use ledger::{Subject, Time};
use node::RowQuery;
use systems::State;
use systems::marketplace::view::{ClaimStatus, evaluate_claims};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::HomeEntry;
use workspace::open_ledger::Workspace;
use workspace::query::rows::{MAX_ROWS_SCANNED, newest_created_by};
use workspace::reads::Lookups;

/// A certificate is flagged for 90 days before and after it expires.
const EXPIRY_WARNING_MILLIS: i64 = 90 * 24 * 60 * 60 * 1000;

/// Home entries for certificates of our goods that expire soon or just expired, and for our listings with claims that
/// their evidence no longer supports.
pub fn warning_entries(workspace: &Workspace, now: Time) -> Result<Vec<HomeEntry>> {
    let us = workspace.party();
    let [from, to] = [-EXPIRY_WARNING_MILLIS, EXPIRY_WARNING_MILLIS].map(|millis| now.plus_millis(millis).to_string());
    let mut found = Vec::new();
    let covering = RowQuery {
        type_filter: vec!["certificate".to_owned()],
        text: us.to_string(),
        // Certificates that will have expired by then, latest first.
        chip: "expired".to_owned(),
        now: to.clone(),
        sort: "due".to_owned(),
        descending: true,
        limit: MAX_ROWS_SCANNED,
        ..RowQuery::default()
    };
    for row in workspace.node.rows(&covering)?.rows {
        let ends = row.due.clone().filter(|due| (&from..=&to).contains(&due));
        // Skip certificates we issued: the issuer does not own the goods.
        if ends.is_some() && parse_subject(&row.subject)?.owner() != Some(us) {
            found.push(home_entry("cover-ending", Some(row), ends, &[]));
        }
    }

    for row in newest_created_by(workspace, "listing", &us)? {
        let subject = parse_subject(&row.subject)?;
        let state = workspace.try_state(&subject)?;
        let Some(State::Listing(listing)) = state.as_deref() else {
            continue;
        };
        let claims = Lookups::run(|lookups| {
            let lookup = |subject: &Subject| lookups.value(workspace.try_state(subject));
            evaluate_claims(&subject, listing, now, &lookup)
        })?;
        let lost = claims.iter().filter(|claim| is_unsupported(claim.standing)).count();
        if lost > 0 && listing.is_on_offer() {
            found.push(home_entry(
                "claims-lost",
                Some(row),
                None,
                &[("count", lost.to_string())],
            ));
        }
    }
    Ok(found)
}

/// Whether the claim's evidence has lapsed or contradicts it.
const fn is_unsupported(claim_status: ClaimStatus) -> bool {
    matches!(
        claim_status,
        ClaimStatus::Expired | ClaimStatus::Revoked | ClaimStatus::Contradicted
    )
}
