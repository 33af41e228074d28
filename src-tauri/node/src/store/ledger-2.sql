-- Version 2: the validator sets after genesis. height: the first block that the set certifies.
CREATE TABLE sets(height INTEGER PRIMARY KEY, validators BLOB NOT NULL);
