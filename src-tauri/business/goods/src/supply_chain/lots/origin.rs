//! Decides the country of origin of a new lot: the stated country, or else the product's. The user is asked if neither
//! is known, or if the two differ.

use super::lot_records::LotRecords;
use base::error::Result;
use formats::gazetteer::known_country;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::shared::annotation::Annotation;
use systems::shared::facts::GoodsFacts;
use systems::{Payload, State};
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::query::amendment::private_fields;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Change, Details, Merge};
use workspace::signing::types::SigningEffect;

/// What is known of the origin of a new lot. Countries are ISO 3166-1 alpha-2.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    Stated(String),
    OfProduct(String),
    /// The stated country is not the product's, and nobody has confirmed that its lots may come from there.
    Contradicted {
        stated: String,
        of_product: String,
    },
    Unknown,
}

impl Origin {
    /// Weighs what was stated for the lot against its product's origin.
    pub fn decide(pending: &PendingView<'_>, product: &Subject, stated: Option<String>) -> Result<Self> {
        let workspace = pending.workspace;
        let Some(stated) = stated else {
            return Ok(of_product(pending, product)?.map_or(Self::Unknown, Self::OfProduct));
        };
        // A stated origin stands, also where the product's has not reached this computer.
        Ok(match if_on_this_device(of_product(pending, product))?.flatten() {
            Some(of_product) if of_product != stated && !other_origins(workspace, product)?.contains(&stated) => {
                Self::Contradicted { stated, of_product }
            }
            _ => Self::Stated(stated),
        })
    }

    /// The country to sign if nobody is asked.
    #[must_use]
    pub fn country(&self) -> Option<&str> {
        match self {
            Self::Stated(country) | Self::OfProduct(country) | Self::Contradicted { stated: country, .. } => {
                Some(country)
            }
            Self::Unknown => None,
        }
    }
}

/// A lot's country of origin. The state of a processed lot has it only if the place of processing has a code; otherwise
/// it is read from the lot's records.
pub fn lot_origin(pending: &PendingView<'_>, lot: &Subject, state: &State) -> Result<Option<String>> {
    Ok(match state.goods() {
        Some(GoodsFacts::Lot {
            origin: Some(origin), ..
        }) => Some(origin.to_owned()),
        Some(GoodsFacts::Lot { .. }) => {
            LotRecords::read(pending, lot)?.and_then(|made| known_country(&made.making.place?))
        }
        _ => None,
    })
}

/// The country in which a product is usually made.
pub fn of_product(pending: &PendingView<'_>, product: &Subject) -> Result<Option<String>> {
    let Some(found) = pending.find(product)? else {
        return Ok(None);
    };
    let stated = private_fields(pending.workspace, &found.records)?.remove("origin");
    Ok(stated.and_then(|value| formats::countries::parse_exact(value.as_str()?)))
}

/// The further countries from which the firm has confirmed that lots of a product may come.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct OtherOrigins(BTreeSet<String>);

impl Details for OtherOrigins {
    const NAME: &'static str = "other_origins";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    /// Of two concurrent confirmations the later stands; at worst, the user is asked again.
    const MERGE: Merge = Merge::Latest;
}

pub(crate) fn other_origins(workspace: &Workspace, product: &Subject) -> Result<BTreeSet<String>> {
    let stored = if_on_this_device(details::read::<OtherOrigins>(workspace, product))?;
    Ok(stored.flatten().unwrap_or_default().0)
}

/// The record that confirms these origins for the lots of a product, so that nobody is asked again.
pub fn confirm(workspace: &Workspace, product: &Subject, countries: &BTreeSet<String>) -> Result<Change> {
    let mut all = other_origins(workspace, product)?;
    all.extend(countries.iter().cloned());
    details::change(workspace, product, &OtherOrigins(all))
}

/// Warns of a lot whose origin contradicts its product.
pub(crate) fn warnings(signing: &SigningContext<'_>) -> Result<Option<SigningEffect>> {
    let Payload::LotMade(lot) = signing.payload else {
        return Ok(None);
    };
    let pending = signing.workspace.pending();
    let origin = Origin::decide(&pending, &lot.product, Some(lot.origin.clone()))?;
    let Origin::Contradicted { stated, of_product } = origin else {
        return Ok(None);
    };
    Ok(Some(
        effect_message("consequence.stock-origin-differs", [])
            .with_value("article", number_of(&lot.product))
            .with_value("origin", stated)
            .with_value("usual", of_product),
    ))
}
