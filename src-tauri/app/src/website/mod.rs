//! Keeps the passports and parcel pages on the connected website current (decision 0099).

pub(crate) mod background;
mod batch;
pub(crate) mod calls;
mod existing;
mod marker;
mod retries;
mod transfer;
mod uploader;
