//! Lists the importable fields of each sheet type. Their headers are in `assets/import/headers.tsv`.

use super::CellType::{Code, Date, Mass, Number, Text};
use super::{Field, optional, private, required};

/// The fields of a shipment row.
pub(super) const SHIPMENTS: &[Field] = &[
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
    private("ordered", Date),
    private("order", Code),
    private("goods", Text),
    private("quantity", Number),
    private("weight", Mass),
    private("freight", Number),
    optional("consignor_country", Text),
    optional("consignee_country", Text),
    optional("bill_of_lading", Code),
    optional("reference", Code),
    optional("carrier", Text),
    optional("conveyance", Text),
    optional("packages", Number),
    private("seal", Code),
    private("container_type", Text),
    private("booking", Code),
    private("voyage", Code),
    private("incoterm", Text),
    private("volume", Number),
    private("notify_party", Text),
    private("customer", Text),
    private("remarks", Text),
];

/// The fields of a product row.
pub(super) const PRODUCTS: &[Field] = &[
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
