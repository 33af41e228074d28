//! Tests customs declarations for a selection.
