-- Version 1 is not converted: its contents are derived again.
DROP TABLE IF EXISTS indexed_to;
DROP TABLE IF EXISTS entries;
DROP TABLE IF EXISTS gains;
DROP TABLE IF EXISTS tenders;
DROP TABLE IF EXISTS partners;

CREATE TABLE indexed_to(version INTEGER NOT NULL, next INTEGER NOT NULL, last BLOB NOT NULL);

CREATE TABLE entries(number INTEGER PRIMARY KEY, subject TEXT NOT NULL, entry BLOB NOT NULL);
CREATE TABLE keys(prefix INTEGER NOT NULL, number INTEGER NOT NULL, PRIMARY KEY(prefix, number)) WITHOUT ROWID;
CREATE TABLE recent_keys(number INTEGER PRIMARY KEY, prefix INTEGER NOT NULL);

-- Only appended to: the subjects, one a line, about which a holder should ask again because of the block at a height.
CREATE TABLE gains(holder BLOB NOT NULL, height INTEGER NOT NULL, subjects TEXT NOT NULL);
CREATE INDEX gains_holder ON gains(holder, height);

-- The latest such height for anybody.
CREATE TABLE tenders(subject TEXT PRIMARY KEY, height INTEGER NOT NULL) WITHOUT ROWID;
CREATE INDEX tenders_height ON tenders(height);

CREATE TABLE partners(partner TEXT PRIMARY KEY, party BLOB NOT NULL) WITHOUT ROWID;

-- The terms of the records from the number `first` on; `block` is the id of the block that holds the last of them.
CREATE TABLE segments(first INTEGER PRIMARY KEY, block BLOB NOT NULL, postings BLOB NOT NULL);
