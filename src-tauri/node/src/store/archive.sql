-- archive.db: the copies of a moved firm's records, in their original order. Written once.

-- The block of the firm's registration, in which all copies are shown.
CREATE TABLE origin(network BLOB NOT NULL, height INTEGER NOT NULL, time INTEGER NOT NULL);
-- deal: 0 for a copy that was submitted during the move.
CREATE TABLE records(number INTEGER PRIMARY KEY, id BLOB NOT NULL UNIQUE, deal INTEGER NOT NULL, body BLOB NOT NULL);
CREATE INDEX records_deal ON records(deal, number, id);
-- The subjects that a finished deal writes, after all copies.
CREATE TABLE subjects(
  number INTEGER PRIMARY KEY, name TEXT NOT NULL UNIQUE, count INTEGER NOT NULL, turn INTEGER NOT NULL, state BLOB NOT NULL);
CREATE TABLE touches(subject INTEGER NOT NULL, place INTEGER NOT NULL, record INTEGER NOT NULL, PRIMARY KEY(subject, place)) WITHOUT ROWID;
-- The deals that write one of the firm's subjects, or read a product.
CREATE TABLE deals(subject TEXT NOT NULL, deal INTEGER NOT NULL, PRIMARY KEY(subject, deal)) WITHOUT ROWID;
PRAGMA user_version = 1;
