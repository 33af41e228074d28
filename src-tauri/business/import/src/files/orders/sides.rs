//! Tells purchases from sales in a sheet of orders, and finds the other firm. A sheet may name a customer, a supplier
//! or both, and either may be our own firm. Where both are other firms, the order is taken as a sale and the report
//! says so.

use crate::files::documents::context::Context;
use crate::files::documents::document_firms::FirmCells;
use crate::files::firms::Firm;
use crate::files::rows::firm_cells::join_address;
use crate::files::rows::group::RowGroup;
use base::error::Result;
use membership::parties::new_partner::new_partner;
use systems::parties::records::Role;
use systems::shared::goods::PartyRef;
use trade::orders::types::OrderSheet;

/// What the other firm of an order is to us.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::files) enum OtherSide {
    Customer,
    Supplier,
}

impl OtherSide {
    /// An order is a purchase if it names a supplier, and we are its customer or the sheet has none.
    pub(in crate::files) fn read(context: &mut Context<'_>, group: &RowGroup<'_>) -> Self {
        let stated = |field: &str| group.rows.iter().find_map(|row| row.given_text(field));
        let has = |field: &'static str| context.header(field).is_some() || stated(field).is_some();
        if !has("supplier") && !has("supplier_number") {
            return Self::Customer;
        }
        let us = PartyRef::Party(context.workspace.party());
        let is_us = |name: String| {
            let named = new_partner(&name, Role::Buyer, String::new());
            context.firms.named_like(&named, None).contains(&us)
        };
        if stated("supplier").is_some_and(is_us) {
            return Self::Customer;
        }
        if !(has("customer") || has("customer_number")) || stated("customer").is_some_and(is_us) {
            return Self::Supplier;
        }
        if stated("supplier").is_some() {
            context.note("import.taken-as-sales", group.id.clone());
        }
        Self::Customer
    }

    /// The field that holds the other firm's name.
    pub(in crate::files) const fn field(self) -> &'static str {
        match self {
            Self::Customer => "customer",
            Self::Supplier => "supplier",
        }
    }

    pub(in crate::files) const fn of(self, order: &OrderSheet) -> &PartyRef {
        match self {
            Self::Customer => &order.view.buyer,
            Self::Supplier => &order.view.seller,
        }
    }

    /// The other firm of the order, as the rows describe it.
    pub(in crate::files) fn firm(
        self,
        context: &mut Context<'_>,
        group: &mut RowGroup<'_>,
        stored: Option<&OrderSheet>,
    ) -> Result<Option<Firm>> {
        // Columns headed just "Country" or "Address" describe the customer, or the supplier if no customer is named.
        let has_plain = self == Self::Customer || group.stating("customer").cell("customer").is_none();
        let (role, number_field) = match self {
            Self::Customer => (Role::Buyer, "customer_number"),
            Self::Supplier => (Role::Manufacturer, "supplier_number"),
        };
        let mut country = None;
        if self == Self::Supplier {
            country = group.stating("supplier_country").parse_country("supplier_country");
        }
        if country.is_none() && has_plain {
            country = group.stating("customer_country").parse_country("customer_country");
        }
        let number = group.stating(number_field).given_code(number_field);
        let part = |field: &str| group.rows.iter().find_map(|row| row.given_text(field));
        let address = join_address(country.as_deref().unwrap_or_default(), part)
            .filter(|_| has_plain)
            .map(|text| text.split_whitespace().collect::<Vec<_>>().join(" "));
        let row = group.stating(self.field());
        if number.is_none() && row.require(self.field()).is_none() {
            return Ok(None);
        }
        let cells = FirmCells {
            field: self.field(),
            role,
            number,
            country: country.unwrap_or_default(),
            address,
            is_seat: true,
            stored: stored.map(|stored| self.of(stored)),
        };
        context.firm(row, &cells)
    }
}
