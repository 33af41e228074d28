//! Warns on Home of exposures above our limits. An exposure sums many positions, so the warning cannot be stored as the
//! task of a single subject.

use super::query::exposure::Exposures;
use super::roles::IN_BOOK;
use base::error::Result;
use print::values;
use systems::shared::money::Money;
use workspace::hooks::home_entries::{entry_with_party, home_entry};
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::names;

pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    if IN_BOOK.first(workspace, "")?.is_none() {
        return Ok(());
    }
    let exposures = Exposures::read(workspace)?;
    if exposures.has_unchecked() {
        home.watch.push(home_entry("lending-limits-unchecked", None, None, &[]));
    }
    for exposure in exposures.select(|exposure| exposure.exceeds_with(0))? {
        let row = names::row(workspace, &names::subject_of(&exposure.firm.id))?;
        let mut line = entry_with_party("lending-limit", &row, None, exposure.firm.name.clone());
        for (name, amount) in [
            ("amount", exposure.total),
            ("limit", exposure.limit.unwrap_or_default()),
        ] {
            let currency = exposure.currency.clone();
            line.names
                .insert(name.to_owned(), values::money(&Money { amount, currency }));
        }
        home.watch.push(line);
    }
    Ok(())
}
