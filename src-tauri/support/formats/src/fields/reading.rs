//! Decides which parts of a header a field can use. Any other part would be ignored, so it has to be asked about.

use super::{CellType, Field, Header, SheetKind, words};
use crate::units::{Dimension, Measure, Per};

impl Field {
    /// Whether a header can change what its cells mean.
    pub fn is_measured(&self) -> bool {
        !matches!(self.cell_type, CellType::Text | CellType::Code) || self.name == "size"
    }

    fn is_about(&self, words: &[&str]) -> bool {
        words.iter().any(|word| self.name.contains(word))
    }

    fn is_price(&self) -> bool {
        self.name.ends_with("price")
    }

    fn takes_unit(&self, unit: Measure, has_product: bool) -> bool {
        match (self.name, unit.dimension) {
            ("unit" | "net_unit" | "price_unit", _) => true,
            ("quantity" | "per_carton", _) if has_product => unit.counts_goods(),
            ("quantity", Dimension::Pieces) => true,
            ("quantity", _) => unit.is_single_item(),
            ("packages" | "cartons" | "pallets" | "pallet", _) => unit.is_package() || unit == Measure::PIECE,
            (_, Dimension::Mass) => self.cell_type == CellType::Mass,
            (_, Dimension::Length) => self.is_about(&["size", "length", "width", "height"]),
            (_, Dimension::Volume) => self.is_about(&["size", "volume"]),
            (_, Dimension::Percent) => self.is_about(&["discount", "tax", "rate", "surcharge", "material"]),
            ("payment_terms", Dimension::Time) => true,
            (_, Dimension::Time) => self.is_about(&["days"]) && unit.size == 86_400,
            _ => false,
        }
    }

    fn takes_per(&self, per: Per) -> bool {
        self.is_price()
            || (per.is_carton() && self.is_about(&["_each", "per_carton", "size", "length", "width", "height"]))
            || (per.is_single_item() && self.is_about(&["net_kg", "net_g", "gross_kg", "_piece"]))
    }
}

impl Header {
    /// The header with the parts that a user typed for it, such as `50 kg` or `USD per t`, if its field can use them.
    pub fn explained(&self, sheet: SheetKind, field: &Field, answer: &str) -> Option<Self> {
        let mut typed = match Measure::parse(answer) {
            None => Self::parse(answer),
            unit => Self {
                unit,
                ..Self::plain("")
            },
        };
        let is_whole = typed.fit(field, sheet != SheetKind::Shipments) && typed.unknown.is_empty();
        let is_header =
            typed.name != answer && Self::of_field(sheet, field, answer).1 && self.text.starts_with(&typed.name);
        let has_scale = typed.unit.is_some() || typed.currency.is_some() || typed.multiple > 1;
        (is_whole && (typed.name.is_empty() || is_header)).then(|| Self {
            unit: typed.unit.or(self.unit),
            multiple: if has_scale { typed.multiple } else { self.multiple },
            currency: typed.currency.or(self.currency.clone()),
            per: typed.per.or(self.per),
            zone: typed.zone.or(self.zone.clone()),
            tax: typed.tax.or(self.tax),
            date_order: typed.date_order.or(self.date_order),
            unknown: Vec::new(),
            ..self.clone()
        })
    }

    /// Whether its name has a word for this concept of `assets/import/header-words.tsv`.
    pub fn mentions(&self, concept: &str) -> bool {
        words::concepts(&self.name).contains(concept)
    }

    /// A `Carton price` is per carton, and a quantity under `Cartons` counts them.
    fn take_carton_from_name(&mut self, field: &Field) {
        let is_bare = self.unit.is_none() && self.per.is_none();
        if is_bare && field.is_price() && self.mentions("carton") {
            self.per = Some(Per {
                quantity: 1,
                unit: Some(Measure::CARTON),
            });
        } else if is_bare && field.name == "quantity" && self.mentions("carton") && !self.mentions("per") {
            self.unit = Some(Measure::CARTON);
        }
    }

    /// Settles what depends on the field, removes the parts that it cannot use, and says whether there were none.
    pub(super) fn fit(&mut self, field: &Field, has_product: bool) -> bool {
        if has_product {
            self.take_carton_from_name(field);
        }
        // `Price (kg)` is per kilogram, but `Price (pounds)` need not be per pound.
        if field.is_price() && self.per.is_none() && self.multiple == 1 && !self.text.to_lowercase().contains("pound") {
            let unit = self.unit.take_if(|unit| unit.counts_goods());
            self.per = unit.map(|_| Per { quantity: 1, unit });
        }
        // `重量/kg` is in kilograms.
        if let Some(per) = self
            .per
            .filter(|per| per.quantity == 1 && !field.takes_per(*per) && self.text.contains('/'))
            && let Some(unit) = per
                .unit
                .filter(|unit| !unit.is_package() && field.takes_unit(*unit, has_product))
            && self.unit.is_none()
        {
            (self.unit, self.per) = (Some(unit), None);
        }
        // `Qty Ctn` and `Weight (pc)` say whose value it is.
        self.unit.take_if(|unit| {
            !field.is_price()
                && field.takes_per(Per {
                    quantity: 1,
                    unit: Some(*unit),
                })
        });
        let is_money =
            field.cell_type == CellType::Money || field.is_about(&["freight", "discount", "rate", "currency"]);
        let is_date = field.cell_type == CellType::Date
            || ["clock", "departed", "arrived", "delivered", "eta", "best_before"].contains(&field.name);
        let takes_multiple = matches!(field.cell_type, CellType::Number | CellType::Mass | CellType::Money)
            && (!field.is_price() || (self.currency.is_some() && self.unit.is_none()));
        let misfits = [
            self.unit
                .take_if(|unit| !field.takes_unit(*unit, has_product))
                .is_some(),
            self.per.take_if(|per| !field.takes_per(*per)).is_some(),
            self.currency.take_if(|_| !is_money).is_some(),
            self.tax.take_if(|_| !is_money).is_some(),
            self.incoterm
                .take_if(|_| !is_money && !field.is_about(&["incoterm", "place"]))
                .is_some(),
            self.zone.take_if(|_| !is_date).is_some(),
            self.date_order.take_if(|_| !is_date).is_some(),
            !takes_multiple && std::mem::replace(&mut self.multiple, 1) != 1,
        ];
        !misfits.contains(&true)
    }
}
