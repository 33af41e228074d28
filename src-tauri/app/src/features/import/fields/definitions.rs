//! Lists the importable fields of each sheet type. Their headers are in `assets/import/headers.tsv`.

use super::CellType::{Code, Date, Mass, Number, Text};
use super::{Field, optional, private_field, required};

/// The fields of a shipment row.
pub(super) const SHIPMENT_FIELDS: &[Field] = &[
    required("number", Code),
    required("consignor", Text),
    required("consignee", Text),
    required("from", Text),
    optional("via", Text),
    required("to", Text),
    optional("mode", Text),
    optional("departs", Date),
    optional("due", Date),
    optional("eta", Date),
    optional("container", Code),
    optional("tracking", Code),
    private_field("ordered", Date),
    private_field("order", Code),
    private_field("goods", Text),
    private_field("quantity", Number),
    private_field("weight", Mass),
    private_field("freight", Number),
    optional("consignor_country", Text),
    optional("consignee_country", Text),
    optional("bill_of_lading", Code),
    optional("reference", Code),
    optional("carrier", Text),
    optional("conveyance", Text),
    optional("packages", Number),
    private_field("seal", Code),
    private_field("container_type", Text),
    private_field("booking", Code),
    private_field("voyage", Code),
    private_field("incoterm", Text),
    private_field("volume", Number),
    private_field("notify_party", Text),
    private_field("customer", Text),
    private_field("remarks", Text),
    private_field("from_address", Text),
    private_field("to_address", Text),
];

/// The fields of a product row.
pub(super) const PRODUCT_FIELDS: &[Field] = &[
    required("number", Code),
    optional("name", Text),
    optional("name.en", Text),
    optional("name.zh", Text),
    optional("name.de", Text),
    optional("description", Text),
    optional("material", Text),
    optional("gtin", Code),
    required("unit", Text),
    optional("net_kg", Mass),
    optional("net_g", Mass),
    optional("hs", Code),
    optional("net_unit", Text),
    optional("group", Text),
];
