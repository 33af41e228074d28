-- views.db: everything derived from ledger.db for tables and search. May be deleted at any time.
CREATE TABLE progress(height INTEGER NOT NULL, code TEXT NOT NULL, network BLOB NOT NULL);
CREATE TABLE rows(
  id INTEGER PRIMARY KEY, subject TEXT NOT NULL UNIQUE, type TEXT NOT NULL, number TEXT NOT NULL, name TEXT NOT NULL,
  status TEXT NOT NULL, place TEXT NOT NULL, at TEXT NOT NULL, due TEXT NOT NULL, expected TEXT NOT NULL,
  exceptions INTEGER NOT NULL, single INTEGER NOT NULL, owner TEXT NOT NULL, other TEXT NOT NULL, shipment TEXT NOT NULL,
  quantity INTEGER NOT NULL, code TEXT NOT NULL,
  -- recall: 'own', 'inherited' from a source, of some of its 'lots', or empty.
  recall TEXT NOT NULL, discrepancy INTEGER NOT NULL, pending INTEGER NOT NULL, row TEXT NOT NULL, words TEXT NOT NULL);
CREATE INDEX rows_type_at ON rows(type, at);
-- What the chips count, without reading the rows.
CREATE INDEX rows_chips ON rows(type, status, due, expected, exceptions, single, recall, discrepancy, pending);
CREATE INDEX rows_code ON rows(code) WHERE code <> '';
CREATE INDEX rows_number ON rows(number);
-- By the mark of a package its shipment is found.
CREATE TABLE marks(mark TEXT NOT NULL, subject TEXT NOT NULL, PRIMARY KEY(mark, subject)) WITHOUT ROWID;
-- Who has a part in what firms still wait for each other on: each finds its own without opening everybody's.
CREATE TABLE parts(party TEXT NOT NULL, id INTEGER NOT NULL, PRIMARY KEY(party, id)) WITHOUT ROWID;
CREATE INDEX parts_id ON parts(id);
-- What lots and items are made of and what shipments hold: the paths of a recall, and where goods are that travelled.
CREATE TABLE sources(derived TEXT NOT NULL, source TEXT NOT NULL, PRIMARY KEY(derived, source)) WITHOUT ROWID;
CREATE INDEX sources_source ON sources(source, derived);
-- The recalled lots and items of each product.
CREATE TABLE recalled(product TEXT NOT NULL, lot TEXT NOT NULL, goods TEXT NOT NULL, PRIMARY KEY(product, lot, goods)) WITHOUT ROWID;
-- The latest count of a shipment's packages; NULL after packing.
CREATE TABLE counts(shipment TEXT PRIMARY KEY, at TEXT NOT NULL, packages INTEGER) WITHOUT ROWID;
-- Rows that a light node made before it had all that they name.
CREATE TABLE awaited(missing TEXT NOT NULL, subject TEXT NOT NULL, PRIMARY KEY(missing, subject)) WITHOUT ROWID;
-- What goods on offer are chosen by, beside the wide rows: 100,000 of them are looked through in milliseconds.
CREATE TABLE offers(
  id INTEGER PRIMARY KEY, origin TEXT NOT NULL, chapter TEXT NOT NULL, seller TEXT NOT NULL, rating INTEGER NOT NULL);
-- Between which times what was given for a claim on them backs it. That a certificate runs out is said by nobody.
CREATE TABLE backed(
  offer INTEGER NOT NULL, evidence TEXT NOT NULL, about TEXT NOT NULL, since TEXT NOT NULL, until TEXT NOT NULL);
CREATE INDEX backed_offer ON backed(offer);
CREATE INDEX backed_evidence ON backed(evidence);
-- Trigrams: parts of numbers are found, and Chinese without word breaks; words hold short forms too (short.rs). Written beside
-- the rows and not by triggers: a statement with triggers makes FTS5 write its tables out after every row.
CREATE VIRTUAL TABLE search USING fts5(words, content='rows', content_rowid='id', tokenize='trigram');
-- What the app folded out of a subject's records; `code` says by which code.
CREATE TABLE folded(subject TEXT PRIMARY KEY, code TEXT NOT NULL, body BLOB NOT NULL);
