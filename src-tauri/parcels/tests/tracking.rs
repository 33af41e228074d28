//! Tests carriers' statuses of parcels.
