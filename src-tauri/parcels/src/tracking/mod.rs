//! Carriers' statuses of parcels.
