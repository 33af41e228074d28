//! Keeps a partner's number unique within its series. Many firms number their customers and their suppliers apart, each
//! from 1.

use base::error::{Result, UserError};
use ledger::Subject;
use node::RowQuery;
use std::collections::BTreeSet;
use systems::SubjectType;
use systems::parties::records::{PartnerNamed, Role};
use systems::view::RowFilter;
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;

/// The partners among which a number means one firm.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum NumberSeries {
    Customers,
    /// Of goods or of services.
    Suppliers,
}

impl NumberSeries {
    pub fn of(role: Role) -> Self {
        if role == Role::Buyer {
            Self::Customers
        } else {
            Self::Suppliers
        }
    }

    pub fn of_roles(roles: &[Role]) -> BTreeSet<Self> {
        roles.iter().copied().map(Self::of).collect()
    }
}

/// The roles of a firm, with unconfirmed changes.
pub fn roles_of(workspace: &Workspace, firm: &Subject) -> Result<Vec<Role>> {
    Ok(match workspace.pending().view(firm)? {
        Some(View::Party(view) | View::Partner(view)) => view.profile.roles,
        _ => Vec::new(),
    })
}

/// Refuses a number that one of our partners has in the same series. The rules cannot, since the number is sealed.
pub(super) fn require_free(workspace: &Workspace, named: &PartnerNamed) -> Result<()> {
    let query = RowQuery {
        type_filter: vec![SubjectType::Partner],
        filter: RowFilter {
            numbers: Some(vec![named.number.clone()]),
            ..RowFilter::default()
        },
        limit: u32::MAX,
        ..RowQuery::default()
    };
    let series = NumberSeries::of_roles(&named.profile.roles);
    for row in workspace.node.page(&query)?.rows {
        let holder = &row.subject;
        let has_number = row.number == named.number && holder.owner() == Some(workspace.party());
        if has_number && !NumberSeries::of_roles(&roles_of(workspace, holder)?).is_disjoint(&series) {
            return Err(UserError::relayed("shared.already-exists")
                .at("number")
                .with("subject", holder));
        }
    }
    Ok(())
}
