-- Version 3: the tables of a light node, which stores only the records of followed subjects. Empty on a full node.

-- A record's position in its block. path: its inclusion path, as concatenated hashes.
CREATE TABLE places(number INTEGER PRIMARY KEY, height INTEGER NOT NULL, place INTEGER NOT NULL, path BLOB NOT NULL);
CREATE UNIQUE INDEX places_height ON places(height, place);
-- Followed subjects. seen: the height up to which all its records are stored, 0 before the first response. at: the wall-clock
-- time of that response, in milliseconds. step: the number of the last response that delivered records of it, 0 before the
-- first. value: the hash of its index entry at that time.
CREATE TABLE followed(subject TEXT PRIMARY KEY, seen INTEGER NOT NULL, at INTEGER NOT NULL, step INTEGER NOT NULL,
  value BLOB) WITHOUT ROWID;
CREATE INDEX followed_at ON followed(at);
CREATE INDEX followed_step ON followed(step);

-- The governance subjects, which a new node requests by prefix.
CREATE INDEX subjects_governing ON subjects(name) WHERE name >= 'alliance:' AND name < 'alliance;';
