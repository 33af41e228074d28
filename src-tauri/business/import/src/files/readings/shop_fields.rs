//! Lists the meanings that a column of a shop's export can be given.

/// What a column can mean. One that fills two fields is shown with the first.
const FIELDS: &str = "number ordered status product name variant quantity price amount discount tax currency total \
    subtotal discounted_subtotal order_discount freight freight_discount freight_tax total_tax duties charges \
    line_freight line_freight_discount line_freight_tax line_charges refunded refunded_at recipient company address \
    house address_2 postcode city state country email phone remarks shipping_method carrier tracking parcel paid_at \
    shipped_at cancelled_at line_status fulfilled_by is_physical shop platform platform_id line_id listing_id ioss \
    items refunds billing_recipient billing_company billing_address billing_address_2 billing_postcode billing_city \
    billing_state billing_country record mark";

pub(in crate::files) fn column_fields() -> impl Iterator<Item = &'static str> {
    FIELDS.split(' ')
}
