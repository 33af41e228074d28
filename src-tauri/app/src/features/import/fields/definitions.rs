//! Lists the importable fields of each sheet type. Their headers are in `assets/import/headers.tsv`.

use super::{CellType, Field, field, private};

/// The fields of a shipment row.
pub(super) const SHIPMENTS: &[Field] = &[
    field("number", true, CellType::Code),
    field("consignor", true, CellType::Text),
    field("consignee", true, CellType::Text),
    field("from", true, CellType::Text),
    field("via", false, CellType::Text),
    field("to", true, CellType::Text),
    field("mode", false, CellType::Text),
    field("departs", false, CellType::Date),
    field("due", false, CellType::Date),
    field("eta", false, CellType::Date),
    field("container", false, CellType::Code),
    field("tracking", false, CellType::Code),
    private("ordered", CellType::Date),
    private("order", CellType::Code),
    private("goods", CellType::Text),
    private("quantity", CellType::Number),
    private("weight", CellType::Mass),
    private("freight", CellType::Number),
    field("consignor_country", false, CellType::Text),
    field("consignee_country", false, CellType::Text),
    field("bill_of_lading", false, CellType::Code),
    field("reference", false, CellType::Code),
    field("carrier", false, CellType::Text),
    field("conveyance", false, CellType::Text),
    field("packages", false, CellType::Number),
    private("seal", CellType::Code),
    private("container_type", CellType::Text),
    private("booking", CellType::Code),
    private("voyage", CellType::Code),
    private("incoterm", CellType::Text),
    private("volume", CellType::Number),
    private("notify_party", CellType::Text),
    private("customer", CellType::Text),
    private("remarks", CellType::Text),
];

/// The fields of a product row.
pub(super) const PRODUCTS: &[Field] = &[
    field("number", true, CellType::Code),
    field("name", false, CellType::Text),
    field("name.en", false, CellType::Text),
    field("name.zh", false, CellType::Text),
    field("name.de", false, CellType::Text),
    field("description", false, CellType::Text),
    field("material", false, CellType::Text),
    field("gtin", false, CellType::Code),
    field("unit", true, CellType::Text),
    field("net_kg", false, CellType::Mass),
    field("net_g", false, CellType::Mass),
    field("hs", false, CellType::Code),
    field("net_unit", false, CellType::Text),
    field("group", false, CellType::Text),
];
