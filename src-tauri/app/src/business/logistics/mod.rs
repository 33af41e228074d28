//! Logistics use cases: packing, moving and handing over shipments.

pub(crate) mod package_marks;
#[cfg(test)]
pub(crate) mod tests;
