//! Pick lists, packing slips, CN22 and CN23.
