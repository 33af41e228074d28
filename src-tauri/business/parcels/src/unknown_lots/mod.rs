//! Lists what was shipped with its lot unknown, to consumers and to firms, and books it once a person names the lot.

pub mod calls;
mod list;
mod naming;
mod overdrawn;
mod settle;
mod shelf;
pub mod types;
pub mod warning;
