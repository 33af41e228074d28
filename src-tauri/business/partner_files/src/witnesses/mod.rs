//! Our witness statements for other firms' passports. They follow from our own records, once we have agreed to it. A
//! statement says, for example, that we carried a shipment. The *brand* is the firm whose passport shows it.

pub(crate) mod acts;

use crate::advice::Vouched;
use acts::Witnessed;
use base::error::Result;
use goods::labels::address::base_url;
use goods::passport::witnesses::statement::Statement;
use ledger::{Hash, Party};
use workspace::open_ledger::Workspace;
use workspace::records::compose::Signer;

/// Statements about one shipment, which should still fit into a mail.
pub(crate) const MAX_STATEMENTS: usize = 60;

/// Signs statements that only `brand` can show.
pub(crate) fn sign(
    workspace: &Workspace,
    brand: Party,
    shipment: Option<Hash>,
    all: Vec<Witnessed>,
) -> Result<Vec<Vouched>> {
    let signer = Signer::new(workspace, &workspace.identity());
    let website = base_url(workspace)?;
    let mut vouched = Vec::new();
    for Witnessed { act, lot, stops } in all.into_iter().take(MAX_STATEMENTS) {
        let statement = Statement {
            act,
            brand,
            key: signer.key()?.public(),
            // The number of our own lot would tell the brand's customers where to buy.
            lot: lot.clone().filter(|lot| lot.owner() == Some(brand)),
            shipment,
            stops,
            website: website.clone(),
        };
        let signed = statement.sign(signer.key()?)?;
        vouched.push(Vouched { lot, signed });
    }
    Ok(vouched)
}
