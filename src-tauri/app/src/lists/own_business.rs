//! Keeps the lists of a firm that validates to what it would see as an ordinary member.

use base::error::Result;
use ledger::Subject;
use node::RowQuery;
use parking_lot::Mutex;
use std::collections::BTreeSet;
use systems::HasSubjectType;
use systems::access::Reading;
use workspace::open_ledger::Workspace;

/// The other firms' subjects that we may read, as of a height.
#[derive(Default)]
struct Readable(Mutex<(u64, BTreeSet<Subject>)>);

/// Leaves out the business of others, unless the query names its subjects or their creator.
pub(super) fn restrict(workspace: &Workspace, query: &mut RowQuery) -> Result<()> {
    let is_named = query.filter.subjects.is_some() || !query.by.is_empty();
    if is_named || !workspace.is_alliance() || workspace.node.is_light()? {
        return Ok(());
    }
    let readable = workspace.extension::<Readable>();
    let (known_height, subjects) = &mut *readable.0.lock();
    let height = workspace.height();
    if *known_height != height {
        for (subject, reading) in workspace.node.stakes_changed_above(&workspace.party(), *known_height)? {
            if reading >= Reading::Disclosure {
                subjects.insert(subject);
            } else {
                subjects.remove(&subject);
            }
        }
        *known_height = height;
    }
    let is_listed = |subject: &&Subject| query.type_filter.contains(&subject.subject_type());
    query.of_others = Some(subjects.iter().filter(is_listed).cloned().collect());
    Ok(())
}
