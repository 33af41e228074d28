//! Types of the calls that draft, sign and print an export declaration to China's customs (出口货物报关单).

use crate::cases::types::{AssumedGoods, CaseFinding, DeclarationBox, DeclarationCell};
use crate::messages::ceb::KnownUnit;
use crate::packs::ExportMode;
use crate::trade_documents::costs::Cost;
use crate::valuation::Valuation;
use base::error::UserError;
use formats::decimal::Decimal;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use systems::customs::records::Regime;
use systems::shared::goods::{LocalText, Quantity};
use ts_rs::TS;
use workspace::signing::types::Review;

/// What the user has entered. Everything else comes from the records, or from earlier declarations.
#[derive(Clone, Debug, Default, Deserialize, TS)]
#[serde(default, deny_unknown_fields)]
pub struct DeclarationInput {
    /// One of China's regimes; none: that of our open filing, or the one that fits the sale.
    #[ts(optional)]
    pub regime: Option<Regime>,
    /// Boxes. Those that the records fill are ignored.
    pub boxes: BTreeMap<DeclarationBox, String>,
    /// Cells by product subject.
    pub goods: BTreeMap<String, BTreeMap<DeclarationCell, String>>,
    /// What the shipment holds of the draft's `assumed` goods. Ignored once it is packed.
    #[ts(optional)]
    pub quantities: Option<Vec<AssumedGoods>>,
    /// Costs between the invoice and the FOB value, as decimals.
    pub costs: BTreeMap<Cost, String>,
    /// The deciding authority, or empty for none; absent: the only one in the alliance.
    #[ts(optional)]
    pub authority: Option<String>,
    /// Why an open filing is amended.
    #[ts(optional)]
    pub reason: Option<String>,
}

/// The form as it is printed, in Chinese.
#[derive(Clone, Debug, Serialize, TS)]
pub struct DeclarationForm {
    /// Our reference.
    pub number: String,
    /// The boxes that have a value.
    pub boxes: BTreeMap<DeclarationBox, String>,
    /// The items, equal goods merged.
    pub items: Vec<DeclarationItem>,
    /// ISO 4217 code of all amounts; empty without prices.
    pub currency: String,
    /// The sum of the items, which is the invoice price under the declared terms.
    pub total: Option<Decimal>,
    /// The FOB value.
    pub fob: Option<Decimal>,
}

/// An item (项) of the form.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct DeclarationItem {
    /// The article numbers of its products.
    pub articles: Vec<String>,
    /// Commodity code.
    pub code: String,
    /// Name.
    pub name: String,
    /// Declaration elements.
    pub elements: String,
    /// The quantities in the first and second statutory unit; empty until they are known.
    pub statutory: Vec<DeclaredAmount>,
    /// The quantity sold.
    pub sold: DeclaredAmount,
    /// Unit price, to four decimals.
    pub price: Option<Decimal>,
    /// Total price.
    pub total: Option<Decimal>,
    /// Net mass in kilograms.
    pub net: Option<Decimal>,
    /// Country of origin, by name.
    pub origin: String,
}

/// A quantity in one of the units of China's customs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct DeclaredAmount {
    /// How many.
    pub quantity: Decimal,
    /// The unit's Chinese name, or its code if we know no name.
    pub unit: String,
}

/// How much a box matters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum BoxNeed {
    /// Signing needs it.
    Required,
    /// The messages need it.
    Messages,
    /// The records lack it, or it spares typing.
    Useful,
    /// It is seldom changed.
    Rare,
}

/// A product in the grid of a draft.
#[derive(Clone, Debug, Serialize, TS)]
pub struct DeclarationRow {
    /// The product's subject.
    pub product: Subject,
    /// Its article number.
    pub number: String,
    /// How much is shipped.
    pub quantity: Quantity,
    /// Its cells, as entered, remembered or proposed.
    pub cells: BTreeMap<DeclarationCell, String>,
}

/// A declaration as it stands with the input so far.
#[derive(Clone, Debug, Serialize, TS)]
pub struct DeclarationDraft {
    /// Its regime.
    pub regime: Regime,
    /// The regimes to choose from.
    pub modes: Vec<ExportMode>,
    /// Our open filing that signing would amend.
    pub amends: Option<Subject>,
    /// The authorities to choose from, with their names.
    pub authorities: Vec<(String, LocalText)>,
    /// The boxes that can be entered.
    pub asked: Vec<(DeclarationBox, BoxNeed)>,
    /// The cells that can be entered.
    pub columns: Vec<DeclarationCell>,
    /// The products.
    pub rows: Vec<DeclarationRow>,
    /// What the shipment is taken to hold, while nothing is packed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub assumed: Option<Vec<AssumedGoods>>,
    /// The statutory units to choose from.
    pub units: Vec<KnownUnit>,
    /// The steps to the FOB value; null without prices or an Incoterm.
    pub valuation: Option<Valuation>,
    /// The form.
    pub form: DeclarationForm,
    /// What prevents signing, at `boxes.BOX`, `goods.ROW.CELL`, `costs.COST` or another member of the input.
    pub problems: Vec<UserError>,
    /// What does not prevent it, at the same fields.
    pub warnings: Vec<UserError>,
    /// The findings of the checks that every declaration gets.
    pub findings: Vec<CaseFinding>,
    /// The aspects that were compared and agree.
    #[ts(type = "Array<string>")]
    pub agreed: Vec<&'static str>,
    /// The body of `customs.filed`, as far as it is known.
    pub body: Value,
    /// Its private fields.
    #[ts(type = "Record<string, unknown>")]
    pub private: BTreeMap<String, Value>,
}

/// The review of a new or amended declaration.
#[derive(Clone, Debug, Serialize, TS)]
pub struct DeclarationReview {
    /// The record.
    pub review: Review,
    /// The filing's subject.
    pub filing: Subject,
}

/// The file formats of the form.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum DeclarationFormat {
    /// Laid out like the official form.
    Pdf,
    /// A sheet for the broker, with a column for each value.
    Xlsx,
}
