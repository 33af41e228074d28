//! What each job in a firm may book: the kinds of its mandate, and its duties within these (decision 0089).

pub mod duties;
pub mod guard;

use duties::Duty;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Any import may create partners and products. Keys and bank accounts stay with the root key by rule.
const EVERY_ROLE: &str = "grants.* parties.* supply-chain.*";

/// A colleague's job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ColleagueRole {
    /// An order from its quotation to its shipment, declaration and invoice.
    Sales,
    /// Shipments, stock, customs, and parcels with their orders.
    Logistics,
    /// Invoices, payments, contracts and credit.
    Accounts,
    /// All that does not need the root key.
    All,
}

impl ColleagueRole {
    /// The patterns of its mandate, sorted.
    #[must_use]
    pub fn kinds(self) -> Vec<String> {
        let own = match self {
            Self::Sales => "contracts.* credit.inquired credit.read customs.* logistics.* marketplace.*",
            Self::Logistics => {
                "customs.* logistics.* marketplace.annotated marketplace.change-answered marketplace.change-offered \
                 marketplace.declined marketplace.order-entered marketplace.part marketplace.received marketplace.voided"
            }
            Self::Accounts => "contracts.* credit.* customs.annotated logistics.annotated marketplace.*",
            Self::All => return vec!["*".to_owned()],
        };
        let mut kinds = Vec::from_iter(own.split(' ').chain(EVERY_ROLE.split(' ')).map(str::to_owned));
        kinds.sort();
        kinds
    }

    const fn covers(self, duty: Duty) -> bool {
        match duty {
            Duty::Money => matches!(self, Self::Sales | Self::Accounts | Self::All),
            Duty::Lending => matches!(self, Self::Accounts | Self::All),
            Duty::Shipping | Duty::Customs => matches!(self, Self::Sales | Self::Logistics | Self::All),
            Duty::Common => true,
        }
    }

    /// The role whose mandate has exactly these patterns.
    #[must_use]
    pub fn with_kinds(kinds: &[String]) -> Option<Self> {
        let roles = [Self::Sales, Self::Logistics, Self::Accounts, Self::All];
        roles.into_iter().find(|role| role.kinds() == kinds)
    }
}
