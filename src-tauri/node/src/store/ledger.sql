-- ledger.db, version 1. Append-only, except for subjects (states), tree (derived) and pending.
-- fsck compares the text of each CREATE statement with the stored one, so no statement of any migration may be edited.

-- The genesis document, the height up to which the tree is written (`tree`), and other single values.
CREATE TABLE meta(key TEXT PRIMARY KEY, value BLOB NOT NULL) WITHOUT ROWID;

-- first: the number of the block's first record. certificate: null only between saving a block and voting for it.
CREATE TABLE blocks(
  height INTEGER PRIMARY KEY, id BLOB NOT NULL, time INTEGER NOT NULL, first INTEGER NOT NULL, count INTEGER NOT NULL,
  header BLOB NOT NULL, certificate BLOB);
CREATE INDEX blocks_first ON blocks(first);
CREATE INDEX blocks_time ON blocks(time);

-- Records in order, joined into chunks by line feeds (canonical JSON has none): one small row per record would leave a
-- quarter of every page empty.
CREATE TABLE bodies(first INTEGER PRIMARY KEY, body BLOB NOT NULL);
-- Index by RecordId; prefix is its first eight bytes. Whole ids would take three times as many pages, and a full block
-- touches nearly all of them.
CREATE TABLE records(prefix INTEGER NOT NULL, number INTEGER NOT NULL, PRIMARY KEY(prefix, number)) WITHOUT ROWID;

-- key: the index key (SHA-256 of the name). frontier: of the Merkle tree over the subject's RecordIds.
CREATE TABLE subjects(
  number INTEGER PRIMARY KEY, key BLOB NOT NULL UNIQUE, name TEXT NOT NULL, count INTEGER NOT NULL, turn INTEGER NOT NULL,
  changed INTEGER NOT NULL, frontier BLOB NOT NULL, state BLOB NOT NULL);
CREATE TABLE touches(subject INTEGER NOT NULL, place INTEGER NOT NULL, record INTEGER NOT NULL, PRIMARY KEY(subject, place)) WITHOUT ROWID;

-- Inner nodes of the subject index, written lazily, and the stored hashes of the history tree.
CREATE TABLE tree(path BLOB PRIMARY KEY, node BLOB NOT NULL) WITHOUT ROWID;
CREATE TABLE history(number INTEGER PRIMARY KEY, hash BLOB NOT NULL);

-- The outbox: records signed here and not yet confirmed.
CREATE TABLE pending(place INTEGER PRIMARY KEY, id BLOB NOT NULL UNIQUE, record BLOB NOT NULL);
