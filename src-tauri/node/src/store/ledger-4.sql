-- Version 4: direct exchange between desktops, and rejected records.

-- Peers' copies of our outbox records. at: the wall-clock time of the acknowledgement, in milliseconds.
CREATE TABLE held(id BLOB NOT NULL, node BLOB NOT NULL, at INTEGER NOT NULL, PRIMARY KEY(id, node)) WITHOUT ROWID;
-- Peers' records that conflict with one in the outbox (against: its id), until the user decides. kept: the user chose ours,
-- which is stored so that the conflict is not raised again.
CREATE TABLE rivals(id BLOB PRIMARY KEY, record BLOB NOT NULL, node BLOB NOT NULL, against BLOB NOT NULL, kept INTEGER NOT NULL,
  at INTEGER NOT NULL) WITHOUT ROWID;
-- Our records that no block can include any more or that the user withdrew, until the user has reviewed them.
-- why: the violated rule, as JSON.
CREATE TABLE aside(id BLOB PRIMARY KEY, record BLOB NOT NULL, why BLOB NOT NULL, at INTEGER NOT NULL) WITHOUT ROWID;
