//! Decides the country of origin of a new lot: the stated one, else its product's, else a question.

use base::error::Result;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::Payload;
use systems::shared::annotation::Annotation;
use workspace::context::is_strict;
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::query::amendment::private_fields;
use workspace::query::names::{self, number_of};
use workspace::query::pending::PendingView;
use workspace::reads::if_here;
use workspace::records::details::{self, Change, Details, Merge};
use workspace::signing::types::SigningEffect;

/// The code of an [`assumption`].
pub const ORIGIN_ASSUMED: &str = "consequence.stock-origin-assumed";

/// What is known of the origin of a new lot. Countries are ISO 3166-1 alpha-2.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    Stated(String),
    OfProduct(String),
    /// Nobody has said yet that lots of the product may come from the stated country.
    Contradicted {
        stated: String,
        of_product: String,
    },
    /// What released scripts get in place of a question. The caller warns of it.
    Assumed(String),
    Unknown,
}

impl Origin {
    /// `guess` is the country that a released script would have got, if not that of our firm.
    pub fn decide(
        pending: &PendingView<'_>,
        product: &Subject,
        stated: Option<String>,
        guess: Option<&str>,
    ) -> Result<Self> {
        let workspace = pending.workspace;
        let Some(stated) = stated else {
            return match of_product(pending, product)? {
                Some(country) => Ok(Self::OfProduct(country)),
                None => Self::unstated(workspace, guess),
            };
        };
        // A stated origin stands, also where the product's has not reached this computer.
        Ok(match if_here(of_product(pending, product))?.flatten() {
            Some(of_product) if of_product != stated && !other_origins(workspace, product)?.contains(&stated) => {
                Self::Contradicted { stated, of_product }
            }
            _ => Self::Stated(stated),
        })
    }

    /// That of a lot for which neither it nor its product states one.
    pub fn unstated(workspace: &Workspace, guess: Option<&str>) -> Result<Self> {
        if is_strict() {
            return Ok(Self::Unknown);
        }
        let home = names::row(workspace, &Subject::party(&workspace.party()))?.country;
        Ok(guess.map(str::to_owned).or(home).map_or(Self::Unknown, Self::Assumed))
    }

    /// The country to sign if nobody is asked.
    #[must_use]
    pub fn country(&self) -> Option<&str> {
        match self {
            Self::Stated(country)
            | Self::OfProduct(country)
            | Self::Assumed(country)
            | Self::Contradicted { stated: country, .. } => Some(country),
            Self::Unknown => None,
        }
    }
}

/// The country in which a product is usually made.
pub fn of_product(pending: &PendingView<'_>, product: &Subject) -> Result<Option<String>> {
    let Some(found) = pending.find_with_outbox(product)? else {
        return Ok(None);
    };
    let stated = private_fields(pending.workspace, &found.records)?.remove("origin");
    Ok(stated.and_then(|value| formats::countries::parse_exact(value.as_str()?)))
}

/// The countries beside its own from which, as the firm has confirmed, lots of a product come.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct OtherOrigins(BTreeSet<String>);

impl Details for OtherOrigins {
    const NAME: &'static str = "other_origins";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Latest;
}

pub(super) fn other_origins(workspace: &Workspace, product: &Subject) -> Result<BTreeSet<String>> {
    let stored = if_here(details::read::<OtherOrigins>(workspace, product))?;
    Ok(stored.flatten().unwrap_or_default().0)
}

/// The record that confirms these origins for the lots of a product, so that nobody is asked again.
pub fn confirm(workspace: &Workspace, product: &Subject, countries: &BTreeSet<String>) -> Result<Change> {
    let mut all = other_origins(workspace, product)?;
    all.extend(countries.iter().cloned());
    details::change(workspace, product, &OtherOrigins(all))
}

/// Tells a script which origin it has been given.
#[must_use]
pub fn assumption(product: &Subject, country: &str) -> SigningEffect {
    effect_message(ORIGIN_ASSUMED, [])
        .with_value("article", number_of(product))
        .with_value("origin", country)
}

/// Warns of a lot whose origin contradicts its product.
pub(crate) fn warnings(signing: &SigningContext<'_>) -> Result<Option<SigningEffect>> {
    let Payload::LotMade(lot) = signing.payload else {
        return Ok(None);
    };
    let pending = PendingView::new(signing.workspace);
    let origin = Origin::decide(&pending, &lot.product, Some(lot.origin.clone()), None)?;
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
