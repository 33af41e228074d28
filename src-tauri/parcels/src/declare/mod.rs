//! Customs declarations for a selection.
