//! Defines the fields that a sheet can fill, and maps columns to them from headers in three languages.

mod definitions;
pub mod firm_columns;
mod grammar;
mod headers;
mod names;
mod packing_ends;
mod reading;
mod route_columns;
mod terms_place;
#[cfg(test)]
mod tests;
mod words;

pub use grammar::{Header, TaxBasis};
pub use headers::detect_language;

use crate::table::Mapping;
use definitions::{
    EVENT_FIELDS, INVOICE_FIELDS, LOT_FIELDS, ORDER_FIELDS, PACKING_FIELDS, PARTNER_FIELDS, PRODUCT_FIELDS,
    SHIPMENT_FIELDS, SUPPLIER_INVOICE_FIELDS,
};

/// The type of a sheet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SheetKind {
    /// One shipment per row.
    Shipments,
    /// One product per row.
    Products,
    /// One partner per row; further rows add contact persons.
    Partners,
    /// One lot per row.
    Lots,
    /// One order line per row.
    Orders,
    /// One product in a range of cartons per row.
    Packing,
    /// One invoice, line or instalment per row, issued before the firm used Sealroad.
    Invoices,
    /// Likewise the invoices and credit notes of suppliers.
    SupplierInvoices,
    /// Status events: one per row, or one per milestone column.
    Events,
}

/// How a cell is parsed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CellType {
    /// Plain text.
    Text,
    /// A code: text with leading zeros preserved.
    Code,
    Number,
    /// A weight, with its unit in the cell or the header.
    Mass,
    /// An amount, perhaps with its currency.
    Money,
    Date,
}

/// An importable field.
#[derive(Clone, Copy, Debug)]
pub struct Field {
    /// Its name in mappings and reports.
    pub name: &'static str,
    /// A row without it is refused.
    pub required: bool,
    /// How its cells are read.
    pub cell_type: CellType,
    /// The value is confidential: the record holds a commitment (protocol, section 11) and the local store holds the
    /// opening.
    pub private: bool,
}

/// The fields that products and packing lists have for one carton.
pub const CARTON_FIELDS: [&str; 4] = ["per_carton", "net_each", "gross_each", "size"];

const fn optional(name: &'static str, cell_type: CellType) -> Field {
    Field {
        name,
        required: false,
        cell_type,
        private: false,
    }
}

const fn required(name: &'static str, cell_type: CellType) -> Field {
    Field {
        required: true,
        ..optional(name, cell_type)
    }
}

const fn private_field(name: &'static str, cell_type: CellType) -> Field {
    Field {
        private: true,
        ..optional(name, cell_type)
    }
}

impl SheetKind {
    /// The types that are told apart by their mapped columns and have a template.
    pub const ALL: [Self; 8] = [
        Self::Shipments,
        Self::Products,
        Self::Orders,
        Self::Packing,
        Self::Lots,
        Self::Partners,
        Self::Invoices,
        Self::SupplierInvoices,
    ];

    /// Whether it lists invoices, ours or our suppliers'.
    pub const fn has_invoices(self) -> bool {
        matches!(self, Self::Invoices | Self::SupplierInvoices)
    }

    /// Whether several rows may form one document.
    pub const fn has_documents(self) -> bool {
        !matches!(self, Self::Shipments | Self::Products | Self::Events)
    }

    /// Whether a later import cannot add a value that this one leaves out.
    pub const fn is_final(self) -> bool {
        matches!(self, Self::Lots | Self::Orders | Self::Packing) || self.has_invoices()
    }

    /// Its fields.
    pub const fn fields(self) -> &'static [Field] {
        match self {
            Self::Shipments => SHIPMENT_FIELDS,
            Self::Products => PRODUCT_FIELDS,
            Self::Partners => PARTNER_FIELDS,
            Self::Lots => LOT_FIELDS,
            Self::Orders => ORDER_FIELDS,
            Self::Packing => PACKING_FIELDS,
            Self::Invoices => INVOICE_FIELDS,
            Self::SupplierInvoices => SUPPLIER_INVOICE_FIELDS,
            Self::Events => EVENT_FIELDS,
        }
    }

    /// Its name in API calls.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Shipments => "shipments",
            Self::Products => "products",
            Self::Partners => "partners",
            Self::Lots => "lots",
            Self::Orders => "orders",
            Self::Packing => "packing",
            Self::Invoices => "invoices",
            Self::SupplierInvoices => "supplier-invoices",
            Self::Events => "events",
        }
    }

    /// Parses its name in API calls.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL
            .into_iter()
            .chain([Self::Events])
            .find(|sheet| sheet.name() == name)
    }

    /// The field of this name.
    pub fn public_field(self, name: &str) -> Option<&'static Field> {
        self.fields().iter().find(|field| field.name == name)
    }

    /// The fields that a header may mean, whatever stands beside it.
    pub fn fields_of(self, header: &str) -> Vec<&'static str> {
        let (_, meanings) = names::recognise(self, header);
        let general = meanings.into_iter().filter(|meaning| meaning.requires_header.is_none());
        general.map(|meaning| meaning.field).collect()
    }

    /// Guesses the sheet type by which one recognises more of the headers. Any but products and shipments must also find
    /// the columns that are typical of it.
    pub fn guess(headers: &[String]) -> Self {
        let mut best = Self::products_or_shipments(headers);
        // Products may state their usual carton, but only a packing list counts cartons.
        let packing = Self::Packing.guess_mapping(headers).columns;
        let counts_cartons = packing
            .values()
            .any(|field| field.starts_with("carton") || field == "quantity");
        let fields = best.guess_mapping(headers).columns.into_values();
        let is_typical = |field: &String| !(counts_cartons && CARTON_FIELDS.contains(&field.as_str()));
        // Orders have prices too, and packing lists the sides of cartons.
        let shared = ["price", "price_unit", "currency", "length", "width", "height"];
        let mut known = fields
            .filter(is_typical)
            .filter(|field| !shared.contains(&field.as_str()))
            .count();
        let invoices = Self::of_invoices(headers);
        let is_candidate = |sheet: &Self| sheet.has_documents() && (!sheet.has_invoices() || *sheet == invoices);
        for sheet in Self::ALL.into_iter().filter(is_candidate) {
            let mapping = sheet.guess_mapping(headers);
            // Lists of products name suppliers too.
            let typical = mapping
                .columns
                .values()
                .filter(|field| sheet.has_invoices() || !field.starts_with("supplier"));
            // Cartons speak for a packing list rather than an order.
            let count = typical
                .filter(|field| sheet != Self::Orders || !field.contains("carton"))
                .count();
            if has_required_fields(sheet, &mapping)
                && (count > known || (count == known && !best.has_required_fields(headers)))
            {
                (best, known) = (sheet, count);
            }
        }
        if best == Self::Orders && invoices.has_lines_of_invoices(headers) {
            return invoices;
        }
        let has = |sheet: Self, field: &str| sheet.guess_mapping(headers).columns.values().any(|own| own == field);
        let is_stock_list = has(Self::Lots, "product") && has(Self::Lots, "quantity") && !has(Self::Orders, "number");
        // A list of products has more to say of them than a stock list has.
        let has_only_stock = best == Self::Products && Self::Lots.guess_mapping(headers).columns.len() == headers.len();
        if is_stock_list && (has_only_stock || !best.has_required_fields(headers)) {
            return Self::Lots;
        }
        best
    }

    /// The lines of invoices have goods and quantities too, but the number and date are not those of an order.
    fn has_lines_of_invoices(self, headers: &[String]) -> bool {
        let as_orders = Self::Orders.guess_mapping(headers).columns;
        let as_invoices = self.guess_mapping(headers);
        let names_invoice =
            (as_invoices.columns.iter()).any(|(header, field)| field == "number" && !as_orders.contains_key(header));
        let names_order = as_orders.iter().any(|(header, field)| {
            matches!(field.as_str(), "number" | "ordered")
                && names::recognise(self, header)
                    .1
                    .iter()
                    .all(|meaning| meaning.field == "order")
        });
        names_invoice && !names_order && has_required_fields(self, &as_invoices)
    }

    /// Whose invoices a list has: our suppliers' if a header says so and none says customer. `Name` says neither.
    pub fn of_invoices(headers: &[String]) -> Self {
        let means = |sheet: Self, header: &str, firm: &str| {
            let (_, meanings) = names::recognise(sheet, header);
            meanings.iter().any(|meaning| meaning.field.starts_with(firm))
        };
        let mut sheet = Self::Invoices;
        for header in headers {
            let is_customer = means(Self::Invoices, header, "customer");
            let is_supplier = means(Self::SupplierInvoices, header, "supplier");
            if is_customer && !is_supplier {
                return Self::Invoices;
            }
            if is_supplier && !is_customer {
                sheet = Self::SupplierInvoices;
            }
        }
        sheet
    }

    fn products_or_shipments(headers: &[String]) -> Self {
        let products = Self::Products.guess_mapping(headers);
        let shipments = Self::Shipments.guess_mapping(headers);
        let more = products.columns.len() > shipments.columns.len();
        if !has_required_fields(Self::Shipments, &shipments) && (more || has_required_fields(Self::Products, &products))
        {
            Self::Products
        } else {
            Self::Shipments
        }
    }

    /// Whether these headers cover every required field.
    pub fn has_required_fields(self, headers: &[String]) -> bool {
        has_required_fields(self, &self.guess_mapping(headers))
    }

    /// Guesses the mapping from the headers: each field gets its best matching column, and each column at most one
    /// field.
    pub fn guess_mapping(self, headers: &[String]) -> Mapping {
        headers::guess_mapping(self, headers)
    }
}

fn has_required_fields(sheet: SheetKind, mapping: &Mapping) -> bool {
    let named = || mapping.columns.values().chain(mapping.defaults.keys());
    let has_any = |fields: &[&str]| named().any(|name| fields.contains(&name.as_str()));
    // A single order or packing list has its number above the table.
    match sheet {
        SheetKind::Partners => {
            has_any(&["name", "name.en", "name.zh", "name.de", "last_name"])
                && has_any(&["country", "address", "city", "contact", "email", "phone", "vat", "role"])
        }
        SheetKind::Orders => {
            let is_priced = has_any(&["price", "gross_price"]);
            let is_counted = has_any(&["quantity"]) || (is_priced && has_any(&["cartons"]));
            has_any(&["product", "customer_article"]) && is_counted && (is_priced || has_any(&["customer"]))
        }
        // A number alone could be that of anything.
        SheetKind::Products => has_any(&["number"]) && has_any(&["unit"]),
        SheetKind::Invoices | SheetKind::SupplierInvoices => {
            has_any(&["number"]) && has_any(&["date", "due_date"]) && has_any(&["amount", "balance", "foreign_amount"])
        }
        // Without a number it may be a list of products.
        SheetKind::Lots => ["number", "product", "quantity"].iter().all(|field| has_any(&[*field])),
        SheetKind::Packing => {
            has_any(&["product"]) && has_any(&["carton_numbers", "carton_from", "cartons", "per_carton"])
        }
        _ => {
            let mut required = sheet.fields().iter().filter(|field| field.required);
            required.all(|field| has_any(&[field.name]))
        }
    }
}

/// Whether a field of orders holds the part of the ordered quantity that is delivered, open or invoiced.
#[must_use]
pub fn is_progress_quantity(field: &str) -> bool {
    matches!(field, "delivered_quantity" | "open_quantity" | "invoiced_quantity")
}
