-- Version 5: a two-level hash index. Hashes arrive in random order, so every block touches nearly all pages of a table sorted
-- by them. New entries are appended in arrival order and merged in once there are enough of them (see hash_index.rs).

-- The newest records, until they are merged into `records`.
CREATE TABLE recent_records(number INTEGER PRIMARY KEY, prefix INTEGER NOT NULL);
-- Index by subject; prefix is the first eight bytes of its index key, as a signed big-endian integer.
CREATE TABLE keys(prefix INTEGER NOT NULL, number INTEGER NOT NULL, PRIMARY KEY(prefix, number)) WITHOUT ROWID;
CREATE TABLE recent_keys(number INTEGER PRIMARY KEY, prefix INTEGER NOT NULL);

INSERT INTO keys SELECT
    (instr('123456789ABCDEF', substr(hex, 1, 1)) << 60) | (instr('123456789ABCDEF', substr(hex, 2, 1)) << 56)
  | (instr('123456789ABCDEF', substr(hex, 3, 1)) << 52) | (instr('123456789ABCDEF', substr(hex, 4, 1)) << 48)
  | (instr('123456789ABCDEF', substr(hex, 5, 1)) << 44) | (instr('123456789ABCDEF', substr(hex, 6, 1)) << 40)
  | (instr('123456789ABCDEF', substr(hex, 7, 1)) << 36) | (instr('123456789ABCDEF', substr(hex, 8, 1)) << 32)
  | (instr('123456789ABCDEF', substr(hex, 9, 1)) << 28) | (instr('123456789ABCDEF', substr(hex, 10, 1)) << 24)
  | (instr('123456789ABCDEF', substr(hex, 11, 1)) << 20) | (instr('123456789ABCDEF', substr(hex, 12, 1)) << 16)
  | (instr('123456789ABCDEF', substr(hex, 13, 1)) << 12) | (instr('123456789ABCDEF', substr(hex, 14, 1)) << 8)
  | (instr('123456789ABCDEF', substr(hex, 15, 1)) << 4) | instr('123456789ABCDEF', substr(hex, 16, 1)), number
  FROM (SELECT hex(key) AS hex, number FROM subjects) ORDER BY 1, 2;

-- Rebuilds `subjects` without the unique index on key.
CREATE TABLE subjects_5(
  number INTEGER PRIMARY KEY, key BLOB NOT NULL, name TEXT NOT NULL, count INTEGER NOT NULL, turn INTEGER NOT NULL,
  changed INTEGER NOT NULL, frontier BLOB NOT NULL, state BLOB NOT NULL);
INSERT INTO subjects_5 SELECT number, key, name, count, turn, changed, frontier, state FROM subjects;
DROP TABLE subjects;
ALTER TABLE subjects_5 RENAME TO subjects;
CREATE INDEX subjects_governing ON subjects(name) WHERE name >= 'alliance:' AND name < 'alliance;';
