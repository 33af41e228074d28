//! Tests pick lists, packing slips, CN22 and CN23.
